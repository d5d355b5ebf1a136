/* dials: every link that the engine dials: for the gossip core, for joining.h and for courier.h. The parent resolves the name, or
   the proxy's; the network process then dials its addresses in turn (node/net/address_walk.h). Whoever has begun a dial hears one
   frame with its tag: FRAME_NET_UP, or FRAME_NET_DOWN once no address is left. */
#ifndef NODE_DIALS_H
#define NODE_DIALS_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"
#include "node/net/address_walk.h"

struct frame;

/* All is copied. */
struct dial_target {
    const char *endpoint;
    const uint8_t *key;                         /* the CURVE key of its listener */
    const uint8_t *guest_public, *guest_secret; /* to dial with; null: this node's own keys */
    bool invited; /* the listener is an invitation's: no card vouches for a private or local address */
};

struct dial {
    uint64_t tag;
    uint64_t again_ms; /* monotonic: the end of a pause; 0: there is none */
    char endpoint[ENDPOINT_BYTES_MAX];
    uint8_t key[CURVE_KEY_BYTES], guest_keys[2 * CURVE_KEY_BYTES];
    bool guest, invited;
    struct address_walk walk; /* without addresses until the parent has answered */
};

/* Where the next dial of a name with several addresses begins. */
struct dial_start {
    char endpoint[ENDPOINT_BYTES_MAX], address[ADDRESS_BYTES];
};

struct dials {
    struct dial **list; /* those under way */
    size_t count, capacity;
    struct dial_start *starts;
    size_t start_count, start_capacity;
};
MODULE_STATE(dials);

void dials_begin(struct engine *engine, uint64_t tag, const struct dial_target *target);
/* Closes the link with this tag, or gives up its dial. */
void dials_close(struct engine *engine, uint64_t tag);

/* Shows the module a frame of the network process, or FRAME_RESOLVED. True: pass *frame on, which may have become FRAME_NET_DOWN
   with another reason. False: the dial goes on. */
bool dials_on_frame(struct engine *engine, struct frame *frame) MUST_USE;
/* Forgets all dials, as their owners do when the network process has restarted. */
void dials_drop(struct engine *engine);
void dials_work(struct engine *engine);
void dials_free(struct engine *engine);

#endif
