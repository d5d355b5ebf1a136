/* hooks: connects the hook process with the clients that ask about hooks. */
#ifndef NODE_HOOKS_H
#define NODE_HOOKS_H

#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/state.h"

struct client;
struct engine;

/* The state that the hook process has reported. */
struct hook_desk {
    struct buf document; /* the hook process's last report, which `comity hook list` prints; empty: there is no hook process */
    uint64_t count, failing;
    uint64_t number; /* sequence number of the last request that was forwarded to the hook process */
    /* The following fields describe the reload of hooks.yaml that is in progress. */
    struct client *reloader; /* the client that asked for the reload; null: it has disconnected, or there is no reload */
    uint64_t reload_tag, reload_number;
    uint32_t reload_count; /* number of hooks in the new file */
    /* reload_waits: the reload waits for a new hook process; reload_fresh: that process has connected */
    bool reload_waits, reload_fresh;
    /* with_policy: the reload of hooks.yaml is part of `comity reload`, which also puts the policy file in force once the parent
       process has accepted the hooks */
    bool with_policy, by_signal, policy_changed;
};
MODULE_STATE(hook_desk);

/* Whether a connection to the control socket is the hook process, and the tag for frames sent to it. */
struct hook_client {
    bool on; /* this client is the hook process */
    uint64_t tag;
};
CLIENT_STATE(hook_client);

void hooks_leave(struct engine *engine, struct client *client); /* call when a client disconnects */
/* handles FRAME_RELOADED, the parent's report that it has read hooks.yaml again */
/* Has the hook run now. Returns the number of that run; 0: there is no hook process. */
uint64_t hooks_run(struct engine *engine, struct bytes name);
void hooks_reloaded(struct engine *engine, const struct frame *frame);

#endif
