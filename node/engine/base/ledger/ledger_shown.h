/* ledger_shown: which objects a look has shown. Say Anna opens a delivery from her inbox, and has asked for none of its values. An
   officer who later asks "who has seen this value?" must still find her. So a look's row has the *places* of what was shown: the
   objects' cursors, which tell nothing of their content.

   The server passes each reply through here, so a new page is recorded without a line of its own: an object counts as shown if the
   reply carries it, or if a document names its id. A handler calls ledger_shown only for what it shows without an id. */
#ifndef NODE_LEDGER_SHOWN_H
#define NODE_LEDGER_SHOWN_H

#include "crypto/bytes.h"

#define LEDGER_PLACES "places" /* the key in a row's details: the first cursor and the length of each run, ascending */

struct client;
struct engine;

/* Ends the client's row if it is full, and goes on with the same look in a new one. Defined in ledger_access.c. */
void ledger_access_room(struct engine *engine, struct client *client);
void ledger_shown(struct engine *engine, struct client *client, uint64_t cursor);
/* Call after each turn of a request that only reads. `queued`: the bytes that the turn has added to the client's channel. If the
   turn has begun no look, a console user gets a row for what the session has not been shown within the hour. */
void ledger_shown_turn(struct engine *engine, struct client *client, size_t queued);
void ledger_shown_free(struct engine *engine);

/* Adds the key to a row's details, unless there is no cursor. The cursors get sorted. */
void ledger_places_put(struct buf *details, uint64_t *list, size_t count);
/* The first of these cursors, which ascend, that the row's look has shown; 0: none. */
uint64_t ledger_places_find(struct bytes details, const uint64_t *cursors, size_t count);

#endif
