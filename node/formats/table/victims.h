/* victims: what a table says about victims, so that `publish` blocks none of them. Pure.

   A known format (affected_layouts.h) says for each type of row which of its fields are hostile, and an unknown type has none. In
   any other table a cell such as "victim" in a column such as "role" says that its row is about a victim. */
#ifndef NODE_VICTIMS_H
#define NODE_VICTIMS_H

#include "node/formats/table/rowjudge.h"
#include "node/formats/table/table.h"
#include "node/formats/text/input.h"

struct tablecells;

/* Gives a known format's columns their meanings, and leaves out those that have victims. Call it once the operator's choices are
   applied, and before any other judgement. */
void victims_settle(struct table *table, const struct tablecells *cells, const char *file);

/* Tells the judge how each column speaks. */
void victims_judge(struct rowjudge *judge, const struct table *table);
/* The kinds of this row's values that "url|domain|ip,hash" blocks; all, if that is empty. */
unsigned victims_hostile(const struct table *table, const struct csvrow *row, struct bytes hostile);
/* Does the row's type spare this cell of a column of values, as it does the host of a phishing page? */
bool victims_spares(const struct table *table, const struct csvrow *row, size_t field, unsigned hostile);
/* Is this column of values published even from such a row, because the operator means that? */
bool victims_meant(const struct table *table, size_t field);

/* The place for the refusal of a victim's row, and whether a place is such a one. */
struct intake_place victims_place(struct intake_place place);
bool victims_placed(const struct intake_place *place);
/* Why a row is refused whose column `field` says so. */
void victims_reason(char out[static TABLE_REASON_BYTES], const struct table *table, size_t field);
/* For a row of a table that has only victims. One refusal stands for all; its place has no index, as it means the whole input. */
void victims_leave_out(const struct table *table, const struct intake_options *options, struct intake_place place, bool first);

#endif
