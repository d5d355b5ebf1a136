/* courier: a restored node brings its agency's new chain to the nodes that do not know it yet.

   Node a2 is restored from a1's backup. Partner b admits only a1, and only a link could tell it of a2. So when b refuses a2, the
   courier calls b as a1, with the key from the backup (node/process/former_key.h). It asks for b's chain of the agency, sends the
   longer one, and hangs up. b then admits a2's next dial. For a partner that only dials out, the courier listens as a1, with the
   listener of invitations. It uses the messages of every release, and ignores whatever else the partner sends. PROTOCOL.md 6.10

   If b's chain has nodes or revocations that the backup lacks, nothing is sent, since the new chain might overrule them.

   A copy of a running sibling (restoring/copies.h) calls that sibling too. It asks for a link that carries only chains,
   which leaves the sibling's links alone, and forgets the key at its own first link.

   The key's file is deleted at the first link under the new key. The key stays in memory for the agencies that were not heard yet,
   for a day at most, because they may have no link with that first one. */
#ifndef NODE_COURIER_H
#define NODE_COURIER_H

#include "gossip/core/handshake.h"
#include "node/engine/base/runtime/state.h"

/* A flag in the tags of FRAME_RESOLVE and of the network process, as JOINING_LINK. */
#define COURIER_LINK (UINT64_C(1) << 41)

struct frame;
struct matter_visitor;

/* One exchange with one node. */
struct courier_call {
    enum { CALL_NONE, CALL_OPENING, CALL_GREETED, CALL_ASKED, CALL_DELIVERED } step;
    uint64_t tag;     /* new for each link, so that late answers are ignored */
    uint64_t ends_ms; /* monotonic */
    uint8_t agency_id[AGENCY_ID_BYTES];
    size_t next;      /* the index of the log whose node is looked at next */
    uint64_t next_ms; /* monotonic */
    struct handshake link;
};

struct courier {
    enum { COURIER_OFF, COURIER_ASKING, COURIER_ARMED } phase;
    uint8_t curve[2 * CURVE_KEY_BYTES]; /* of the lost node: public, secret */
    uint64_t tags;
    uint64_t linked_ms; /* monotonic: since when another node knows this one; 0: none does */
    struct courier_call out, in;
    struct buf refusing;               /* the ids of agencies that refuse the lost node's key too */
    bool outdated;                     /* the backup's chain is, */
    uint8_t newer_at[AGENCY_ID_BYTES]; /* and this agency has the newer one */
};
MODULE_STATE(courier);

enum err courier_load(struct engine *engine);
void courier_free(struct engine *engine);
void courier_work(struct engine *engine);
void courier_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Takes a frame of the parent or the network process whose tag has COURIER_LINK. */
void courier_on_link(struct engine *engine, const struct frame *frame);
/* Takes FRAME_NET_INVITED or FRAME_NET_GUEST. False: it is an invitation's. */
bool courier_on_guest(struct engine *engine, const struct frame *frame);
/* Takes the key process's answer to a frame with KEY_TAG_FORMER. */
void courier_on_key(struct engine *engine, uint64_t which, const struct frame *frame);

/* --- courier_call.c: the messages of a call --- */
void courier_greet(struct engine *engine, struct courier_call *call);
/* False: the call is over. */
bool courier_hear(struct engine *engine, struct courier_call *call, struct bytes message);
void courier_prove(struct engine *engine, struct courier_call *call, const uint8_t signature[static SIGN_BYTES]);

#endif
