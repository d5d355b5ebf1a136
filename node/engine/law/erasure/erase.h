/* erase: removes all data about a person or a value from this node. */
#ifndef NODE_ERASE_H
#define NODE_ERASE_H

#include "crypto/agency.h"
#include "node/control/requests_ledger.h"
#include "node/engine/base/runtime/state.h"

struct case_row;
struct client;
struct engine;

/* A client's pending request for an erasure. */
struct erasure_asked {
    /* the encoded erasure request, kept while it waits for another job that rewrites the store's pages to finish */
    struct buf request;
    struct buf marks; /* if there are any, only things with one of these marks are erased */
    uint64_t own_end; /* the number of this node's next log entry when the request was carried out; 0: it was not */
};
CLIENT_STATE(erasure_asked);

/* Is the item of this block within the bound? */
bool ledger_erase_covers(struct engine *engine, struct erasure_bound bound, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t seq, const struct item *item);

/* Something that an erasure would take. */
struct erasure_thing {
    const uint8_t *author;
    const struct item *item;    /* stored, waiting to be sent, or an entry (ledger/person_data.h); null for a row */
    const struct case_row *row; /* an own record, or a note that lies with a case */
    uint64_t number;            /* its cursor, or its row's number; 0: a note, or it waits, or it only belongs to something else */
    bool waits;
};
/* A keyed hash that stands for the thing with its content. */
#define ERASURE_MARK_BYTES 8
void erasure_mark(uint8_t out[static ERASURE_MARK_BYTES], const struct engine *engine, const struct erasure_thing *thing);

typedef bool erasure_takes(void *context, const struct erasure_thing *thing);
/* Searches as the erasure `request` (a struct ask_erase) would, and changes nothing. `takes` may get a thing several times, and
   must read no page. What belongs to a thing that it turns down is not looked for. */
enum err ledger_erase_try(struct engine *engine, struct bytes request, erasure_takes *takes, void *context);

/* Answers the client's request with an erasure of only the things with these marks (privacy/erase_shown.h); of all, if there are
   none. */
enum err ledger_erase_marked(struct engine *engine, struct client *client, uint64_t tag, struct bytes request, struct bytes marks);

enum err ledger_erase_go_on(struct engine *engine, struct client *client);
void ledger_erase_left(struct engine *engine, struct client *client);

#endif
