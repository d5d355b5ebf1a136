/* jsonrows: JSON objects that are the rows of a table, one a line or in one array ({"cidr": "192.0.2.0/24", "rir": "..."}), as
   feeds publish them beside their CSV; generated indicators out. The keys are the names of the columns: csv.h reads the table that
   they make. Pure. */
#ifndef NODE_JSONROWS_H
#define NODE_JSONROWS_H

#include "node/formats/text/input.h"

struct jsonrows;

/* As csv_new, csv_feed and csv_finish. An object that holds other objects is no row, and is refused. */
struct jsonrows *jsonrows_new(const struct intake_options *options, uint64_t offset_first);
void jsonrows_free(struct jsonrows *rows);
enum err jsonrows_feed(struct jsonrows *rows, struct bytes chunk) MUST_USE;
enum err jsonrows_finish(struct jsonrows *rows) MUST_USE;

/* Does JSON begin here whose first object is such a row, and neither STIX nor MISP? *more: its end is still to come. */
bool jsonrows_likely(struct bytes head, bool *more);

#endif
