/* case_show: shows own records to the clients that may see them. */
#ifndef NODE_CASE_SHOW_H
#define NODE_CASE_SHOW_H

#include "crypto/bytes.h"

struct client;
struct engine;

/* Appends a map {own_records: [...], stored: [...]} of what this agency holds on a value, a person or an object id, as far as the
   client may see it. Stored objects are found by the index, not by their texts. */
void case_holdings_put(struct engine *engine, struct client *client, struct buf *out, struct bytes subject);

#endif
