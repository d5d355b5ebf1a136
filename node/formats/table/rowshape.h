/* rowshape: what a row of CSV shows before its columns have a meaning. Pure. */
#ifndef NODE_ROWSHAPE_H
#define NODE_ROWSHAPE_H

#include "node/formats/text/csvrow.h"

/* What is wrong, and what to do; null for CSVROW_GOOD. */
const char *rowshape_fault(enum csvrow_fault fault);
/* How many fields it has. Empty ones behind the table's last column say nothing. */
size_t rowshape_count(const struct csvrow *row, size_t columns);
/* Its only cell; empty if it has several. */
struct bytes rowshape_alone(const struct csvrow *row);
/* Some of Shadowserver's reports write a quote inside a field as \". Reads the row again from `line`, with these quotes doubled. */
enum err rowshape_mend(struct csvrow *row, struct buf *line);
/* Reads the line into `row`. Is one of its cells an address? */
bool rowshape_has_address(struct csvrow *row, struct bytes line);

#endif
