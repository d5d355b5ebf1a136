/* prekeys: decides when this node makes a new prekey (a short-lived key that others encrypt to), and which old ones it may delete.
   Anyone who steals the node's keys can open everything sealed to the prekeys that still exist. So the node makes a new prekey
   every day, and deletes a prekey once a newer one has been published for seven days. Only time in which the node was linked counts
   towards those days, because objects sealed to its last prekey wait for it while it is offline. Time in which it still lacked data
   that peers had announced counts half, unless only an allowance held the data back. PROTOCOL.md 4.2 */
#ifndef NODE_PREKEYS_H
#define NODE_PREKEYS_H

#include "crypto/prekey.h"
#include "node/engine/base/runtime/state.h"

#define PREKEYS_NOTED 16
/* for every this many nodes in the mesh, a prekey is used a day longer, because each new prekey costs one ML-KEM ciphertext from
   every node that seals to this one */
#define PREKEYS_NODES_EACH 100

struct engine;

/* State for rotating this node's short-lived encryption keys (prekeys). Zero-initialise. */
struct prekeys {
    /* total time for which this node has been linked (counted half while it was catching up); old prekeys are deleted by this
       clock */
    uint64_t together_ms;
    /* monotonic time at which together_ms, the total time for which this node has been linked, was last updated; 0: the node was
       not linked at the last check */
    uint64_t counted_ms;
    uint64_t kept_ms; /* the node's total linked time (together_ms) as it was last saved to the store */
    struct {
        uint32_t id;
        uint64_t at_ms;     /* the node's total linked time (together_ms) when this prekey was published */
    } noted[PREKEYS_NOTED]; /* this node's short-lived encryption keys, the newest last */
    size_t count;
    uint32_t over; /* prekeys with an id below this may be deleted; 0: none */
    /* gone[0]: prekeys with a lower id than this may be deleted; this limit never falls. gone[1]: the wall time at which the limit
       was set. Both are saved in the store */
    uint64_t gone[2];
};
MODULE_STATE(prekeys);

enum err prekeys_load(struct engine *engine);
/* Is it time to replace `newest`, this node's current short-lived encryption key? */
bool prekeys_due(struct engine *engine, const struct prekey *newest, uint64_t now_ms);
/* Called once a minute to add up the time for which this node has been linked to the mesh, which decides when old prekeys expire.
   `together`: the node is linked now. Returns a prekey id: prekeys with lower ids may be deleted. */
uint32_t prekeys_minute(struct engine *engine, uint64_t monotonic_ms, bool together);

#endif
