/* jsonlists: JSON that has its values or rows in an array, at the top or under a key: ["a.example"], {"data": [{"ip": ...}]}. It
   finds the list, and hands its entries to jsonrows.h. A marking anywhere inside a row covers that row, and one outside the rows
   covers all of them. The text is held in memory. Pure. */
#ifndef NODE_JSONLISTS_H
#define NODE_JSONLISTS_H

#include "node/formats/text/input.h"

#define JSONLISTS_BYTES_MAX (1024u << 20)
#define JSONLISTS_STATUS    "status within" /* the added column that has what a row's nested members say of its status */

/* True if the text begins as JSON, and has nothing of STIX so far. */
bool jsonlists_possible(struct bytes head);
/* The same, and it has an array and a value. */
bool jsonlists_likely(struct bytes head);

/* Reads the whole text, with the results of intake_finish. */
enum err jsonlists_read(const struct intake_options *options, struct bytes text) MUST_USE;

#endif
