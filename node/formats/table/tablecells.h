/* tablecells: determines each column's meaning from its first cells, its name and the operator's choice. Pure. */
#ifndef NODE_TABLECELLS_H
#define NODE_TABLECELLS_H

#include "node/formats/table/table.h"

struct tablecells;

struct tablecells *tablecells_new(void); /* creates empty statistics of a table's cells; null if out of memory */
void tablecells_free(struct tablecells *cells);

/* The kind of value that a cell holds; OBSERVABLE_TEXT: none. */
enum observable_kind tablecells_kind(struct tablecells *cells, struct bytes cell);

/* True for a placeholder: "n/a", "-", "none". */
bool tablecells_empty(struct bytes cell);

/* Adds a row of values to the statistics. Each column must already have the meaning that its name suggests. */
void tablecells_add(struct tablecells *cells, const struct table *table, const struct csvrow *row);

/* Decides each column's meaning. False: table->reason says which columns are ambiguous, and which option resolves that. */
bool tablecells_judge(struct tablecells *cells, struct table *table, const struct column_choices *choices) MUST_USE;

/* True if the input is evidently a table, even without being declared as one. */
bool tablecells_evident_table(const struct table *table);

#endif
