/* reply: answers a client with a document: reply(client, frame, KEY("count", count), KEY("by", AGENCY(engine, agency_id))). */
#ifndef NODE_REPLY_H
#define NODE_REPLY_H

#include "crypto/agency.h"
#include "node/formats/json/document_map.h"

struct client;
struct engine;
struct frame;

enum err reply_keys(struct client *client, const struct frame *frame, const struct document_key *keys);
#define reply(client, frame, ...) reply_keys(client, frame, (const struct document_key[]){__VA_ARGS__, {0}})

/* The name under which an agency is pinned, or its id in hexadecimal. */
const char *reply_agency(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                         char hex[static 2 * AGENCY_ID_BYTES + 1]);
#define AGENCY(engine, agency_id) reply_agency(engine, agency_id, (char[2 * AGENCY_ID_BYTES + 1]){0})

#endif
