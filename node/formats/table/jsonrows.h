/* jsonrows: generates indicators from JSON objects that are the rows of a table, one per line or in one array ({"cidr":
   "192.0.2.0/24", "rir": "..."}), as feeds publish them besides CSV. The keys are the column names, and csv.h reads the resulting
   table. Pure. */
#ifndef NODE_JSONROWS_H
#define NODE_JSONROWS_H

#include "node/formats/text/input.h"

struct jsonrows;

/* Create a reader of JSON rows, feed it chunks, and finish it, like csv_new, csv_feed and csv_finish. An object with nested objects
   is not a row, and is refused. */
struct jsonrows *jsonrows_new(const struct intake_options *options, uint64_t offset_first);
void jsonrows_free(struct jsonrows *rows);
enum err jsonrows_feed(struct jsonrows *rows, struct bytes chunk) MUST_USE;
enum err jsonrows_finish(struct jsonrows *rows) MUST_USE;
/* In place of jsonrows_feed: takes one object. */
enum err jsonrows_row(struct jsonrows *rows, struct bytes text, const struct intake_place *place) MUST_USE;

/* True if the input begins with a flat JSON object that can be a table's row, and is neither STIX nor MISP. Sets *more if the first
   object is incomplete. */
bool jsonrows_likely(struct bytes head, bool *more);

#endif
