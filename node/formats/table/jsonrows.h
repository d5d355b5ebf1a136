/* jsonrows: the reader of JSON objects that are the rows of a table, one per line or in an array ({"cidr": "192.0.2.0/24", "rir":
   "..."}). The paths of their cells (jsoncells.h) are the names of the columns, and csv.h reads the table. A marking or a status
   in a nested member counts for its row, whether or not that member is a column. Each record in a nested list of values is a
   row of its own. Pure. */
#ifndef NODE_JSONROWS_H
#define NODE_JSONROWS_H

#include "node/formats/markings/textlabel.h"
#include "node/formats/text/input.h"

struct jsonrows;

/* Create a reader of JSON rows, feed it chunks, and finish it, like csv_new, csv_feed and csv_finish. */
struct jsonrows *jsonrows_new(const struct intake_options *options, uint64_t offset_first);
void jsonrows_free(struct jsonrows *rows);
enum err jsonrows_feed(struct jsonrows *rows, struct bytes chunk);
enum err jsonrows_finish(struct jsonrows *rows);

/* For rows that are found inside a larger text. First: the `label` that stands outside them, which is borrowed. Then, in place of
   jsonrows_feed: each row's cells, and those of the objects `around` it. */
void jsonrows_within(struct jsonrows *rows, const struct textlabel *label);
enum err jsonrows_row(struct jsonrows *rows, struct bytes cells, struct bytes around, const struct intake_place *place);

/* True if the input begins with a JSON object that is evidently a row, and neither STIX nor MISP. Sets *more if the first object
   is incomplete. */
bool jsonrows_likely(struct bytes head, bool *more);
/* The size of the object at the start of the text; 0 if it is incomplete. */
size_t jsonrows_object_size(struct bytes text);

#endif
