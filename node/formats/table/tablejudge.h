/* tablejudge: decides each column's meaning. The operator's choice takes precedence, then a layout, then a known format, then the
   column's name, then the look of its first cells. Pure. */
#ifndef NODE_TABLEJUDGE_H
#define NODE_TABLEJUDGE_H

#include "node/formats/table/tablecells.h"

/* False: table->reason says which columns are ambiguous, and which option resolves that. */
bool tablejudge_columns(struct tablecells *cells, struct table *table, const struct column_choices *choices) MUST_USE;

/* True if the input is evidently a table, even without being declared as one. */
bool tablejudge_evident(const struct table *table);

#endif
