/* search: the current objects that have a value or an id, for `comity search`, `comity get` and the console. There may be any
   number of them, so a reply takes turns (turns.h). */
#ifndef NODE_QUERY_SEARCH_H
#define NODE_QUERY_SEARCH_H

#include "node/assess/verdict.h"
#include "node/control/bodies.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/state.h"

struct client;

/* An unfinished reply. */
struct search_reply {
    bool active;
    enum search_kind { SEARCH_VALUES, SEARCH_ID, SEARCH_CONSOLE } kind;
    struct buf terms; /* what was asked, as a list of observables; the kind 0 stands for an id */
    uint32_t term_count;
    bool folds; /* as in struct sight */
    bool author_named;
    uint8_t author[AGENCY_ID_BYTES];
    struct found found;
    struct value_verdict verdict;
    uint64_t after, before; /* the cursors that are left */
    uint64_t count;         /* of the objects so far; the console is sent only the newest */
};
CLIENT_STATE(search_reply);

void search_pump(struct engine *engine, struct client *client);
void search_left(struct engine *engine, struct client *client);

#endif
