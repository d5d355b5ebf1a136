/* hooks: connects the hook process with the clients that ask about hooks. */
#ifndef NODE_HOOKS_H
#define NODE_HOOKS_H

#include "node/engine/runtime/answer.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;

/* The state that the hook process has reported. */
struct hook_desk {
    struct buf document; /* the output of `comity hook list`; empty: there is no hook process */
    uint64_t count, failing;
    uint64_t number; /* of the last request that was forwarded */
    /* The reload in progress. */
    struct client *reloader; /* the requesting client; null: it has disconnected, or there is no request */
    uint64_t reload_tag, reload_number;
    uint32_t reload_count;           /* number of hooks in the new file */
    bool reload_waits, reload_fresh; /* waiting for a newly started hook process; that process has attached */
};
MODULE_STATE(hook_desk);

/* Per-connection state. */
struct hook_client {
    bool on; /* this client is the hook process */
    uint64_t tag;
};
CLIENT_STATE(hook_client);

void hooks_leave(struct engine *engine, struct client *client);        /* the client disconnects */
void hooks_reloaded(struct engine *engine, const struct frame *frame); /* FRAME_RELOADED from the parent */

#endif
