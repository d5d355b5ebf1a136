/* jsonlists: finds the rows in JSON that has them under a key, or as plain values: {"data": [{"ip": ...}]}, ["a.example"], and
   hands them to jsonrows.h. Several objects after each other count as an array of them. A marking outside the rows covers all of
   them. The text is held in memory. Pure. */
#ifndef NODE_JSONLISTS_H
#define NODE_JSONLISTS_H

#include "node/formats/text/input.h"

#define JSONLISTS_BYTES_MAX (1024u << 20)
#define JSONLISTS_TOP       "." /* as the key of the rows: the text's own objects */

/* True if the text begins as JSON, and has nothing of STIX so far. */
bool jsonlists_possible(struct bytes head);
/* The same, and it has a value, and an array or a second object. */
bool jsonlists_likely(struct bytes head);

/* Reads the whole text, with the results of intake_finish. */
enum err jsonlists_read(const struct intake_options *options, struct bytes text);

#endif
