/* csvseen: when a row's value was seen, for the observation or indicator that is made of it (generate.h). Pure. */
#ifndef NODE_CSVSEEN_H
#define NODE_CSVSEEN_H

#include "node/formats/table/generate.h"
#include "node/formats/table/table.h"
#include "node/formats/table/tablecells.h"

/* Finds the columns of times and their order of day and month: for indicators, only if there is a "first seen" or "last seen".
   Call it last of all. */
void csvseen_settle(struct table *table, const struct tablecells *cells);
/* Sets the source's times. Returns the column whose cell is no clear time; table->count: there is none. */
size_t csvseen_read(const struct table *table, const struct csvrow *row, struct generate_source *source);

#endif
