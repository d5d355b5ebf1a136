/* date_cells: a time that a table has in one cell, or in two: the day, and the time of day. Pure. */
#ifndef NODE_DATE_CELLS_H
#define NODE_DATE_CELLS_H

#include "node/formats/text/date.h"

/* As date_read. `clock` may be empty. It counts only if `day` has no time of day but midnight, as spreadsheets write a day; then
 *joined is set. It may be an hour alone, or a whole time with its day. */
enum date_said date_cells_read(struct date_told *out, bool *joined, struct bytes day, struct bytes clock, enum date_order order,
                               const struct zone *zone) MUST_USE;

#endif
