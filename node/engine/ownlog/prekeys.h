/* prekeys: decides when this node makes a new prekey (a short-lived key that others encrypt to), and which old ones it may delete.
   Anyone who steals the node's keys can open everything sealed to the prekeys that still exist. So the node makes a new prekey
   every day, and deletes a prekey once a newer one has been published for seven days. Only time in which the node was linked
   counts, because objects sealed to its last prekey wait for it while it is offline. Time in which it was behind counts half,
   unless only an allowance held the data back. PROTOCOL.md 4.2 */
#ifndef NODE_PREKEYS_H
#define NODE_PREKEYS_H

#include "crypto/prekey.h"
#include "node/engine/runtime/state.h"

#define PREKEYS_NOTED 16

struct engine;

/* State for rotating this node's short-lived encryption keys (prekeys). Zero-initialise. */
struct prekeys {
    uint64_t together_ms; /* total linked time that counts */
    uint64_t counted_ms;  /* monotonic time up to which together_ms is counted; 0: not counting at the last check */
    uint64_t kept_ms;     /* the value of together_ms that was last saved to the store */
    struct {
        uint32_t id;
        uint64_t at_ms;     /* the value of together_ms when this key was published */
    } noted[PREKEYS_NOTED]; /* this node's short-lived encryption keys, the newest last */
    size_t count;
    uint32_t over;    /* keys with an id below this may be deleted; 0: none */
    uint64_t gone[2]; /* the highest `over` so far, and the wall time at which it was reached; stored */
};
MODULE_STATE(prekeys);

enum err prekeys_load(struct engine *engine) MUST_USE;
/* Is it time to replace `newest`, this node's current short-lived encryption key? */
bool prekeys_due(struct engine *engine, const struct prekey *newest, uint64_t now_ms);
/* Called once a minute; `together`: the node is linked and up to date. Short-lived keys with an id below the result may be
   deleted. */
uint32_t prekeys_minute(struct engine *engine, uint64_t monotonic_ms, bool together);
/* Returns the name of a partner that forces this node to keep its old short-lived keys (prekeys) for 75 days; null: there is none.
   Such a partner has a node that runs the first release, which cannot seal objects again after their prekey was deleted. */
const char *prekeys_kept_for(const struct engine *engine);

#endif
