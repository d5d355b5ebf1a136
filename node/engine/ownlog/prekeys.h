/* prekeys: when this node makes a new prekey, and which old ones it may let go. Whoever steals its keys opens what is sealed to those that are there; so there is
   a new one every day, and one goes when a newer one has been out for seven days. Only days count on which the node was linked and up to date: while it is
   away, what partners seal to its last prekey waits for it. PROTOCOL.md 4.2 */
#ifndef NODE_PREKEYS_H
#define NODE_PREKEYS_H

#include "crypto/prekey.h"
#include "node/engine/runtime/state.h"

#define PREKEYS_NOTED 16

struct engine;

/* Zero-initialise. */
struct prekeys {
    uint64_t together_ms; /* how long this node has been linked and up to date in all */
    uint64_t counted_ms;  /* monotonic: up to when that was counted; 0: it was not, a minute ago */
    uint64_t kept_ms;     /* of it, what stands in the store */
    struct {
        uint32_t id;
        uint64_t at_ms;     /* together_ms when it was published */
    } noted[PREKEYS_NOTED]; /* own prekeys, the newest last */
    size_t count;
    uint32_t over; /* those below this id may go; 0: none */
};
MODULE_STATE(prekeys);

enum err prekeys_load(struct engine *engine) MUST_USE;
/* Is a new one due? */
bool prekeys_due(struct engine *engine, const struct prekey *newest, uint64_t now_ms);
/* Once a minute. Returns which ones may go: those below this id. */
uint32_t prekeys_minute(struct engine *engine, uint64_t monotonic_ms, bool together);
/* The partner because of which a prekey is kept for 75 days: a node of it runs the first release, which cannot seal anew what it sealed to one that is gone.
   Null: there is none. */
const char *prekeys_kept_for(const struct engine *engine);

#endif
