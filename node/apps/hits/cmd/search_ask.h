/* search_ask: `comity search --ask group:NAME`: who in a community has seen these values? */
#ifndef NODE_SEARCH_ASK_H
#define NODE_SEARCH_ASK_H

#include "node/cmd/cli/client.h"
#include "node/formats/json/document_map.h"

/* Asks about `values`, which are texts, and prints the answers. `own`: how the search of this node has ended. Success if that has
   or a member says yes; not found only if every member that offers something has said no about every value. */
enum outcome search_ask(struct client *client, const struct document_rows *values, enum outcome own) MUST_USE;
/* The reply of the request "hit answers", for people. */
client_words search_ask_words;

#endif
