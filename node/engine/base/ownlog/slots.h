/* slots: an epoch's secret is encrypted once for each recipient node, in that node's *slot*. This module picks the keys for each
   slot, and reports their *strength*: which of X25519, ML-KEM and a pre-shared key are used. Every epoch and every session key for
   direct messages gets its readers' secrets here, so the reported strength is that of the slots which are really written.
   PROTOCOL.md 5.18 Meta key "secret/strength/SEQ": the strength of an epoch of this node, 1 byte. Earlier releases stored none;
   their epochs have a slot that X25519 alone opens. A block has such a row too if, after a recall of some of its objects, the rest
   were sealed again in another epoch. */
#ifndef NODE_SLOTS_H
#define NODE_SLOTS_H

#include "gossip/core/audience.h"
#include "gossip/records/strength.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct store_batch;

/* Which kinds of keys have protected the blocks of objects published since this node started. Zero-initialise. */
struct slots {
    /* for each combination of kinds of keys (STRENGTH_ bits, such as ML-KEM and pre-shared), the wall time at which a block was
       last sealed with it; 0: never */
    uint64_t used_ms[STRENGTH_ALL + 1];
    /* kinds of keys (STRENGTH_ bits) that an epoch lacked only because one of this agency's own nodes did not have them */
    unsigned weakened;
};
MODULE_STATE(slots);

/* Updates a list of recipient nodes, which may have been made before their newest prekeys arrived: each recipient is switched to
   its newest prekey, provided that an ML-KEM key is known for that prekey. */
void slots_renew(struct engine *engine, struct audience *audience);
/* Sets reader->pair_secret from the ML-KEM and pre-shared secrets now shared with that node. Returns the kinds of keys used, as
   STRENGTH_ bits. */
unsigned slots_fill_one(const struct engine *engine, struct epoch_reader *reader);
/* Sets the ML-KEM and pre-shared secrets of every recipient node (slots_fill_one). Also sets audience->strength, the kinds of keys
   that protect all recipients, and audience->slots, a hash that changes when a recipient's kinds of keys or pre-shared key
   change. */
void slots_fill(const struct engine *engine, struct audience *audience);
/* Do the recipients' keys (ML-KEM, pre-shared) meet what the policy file requires for these partners, and for objects with these
   labels (bits of enum tlp)? Call it after slots_fill. The check is repeated here because keys can change between the policy's
   decision and the sealing of the block. */
bool slots_allowed(const struct engine *engine, const struct audience *audience, unsigned labels);
/* Is this a new partner, whose first ML-KEM key has yet to arrive? A card has none, so objects wait for the first link, or for the
   partner's log through a relay. A basic partner never has one, and waits no longer once that is known. */
bool slots_await_first_kem(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Takes out the partners whose copies are sealed later: new ones and, among several, those that require a pre-shared key, because
   each gets an epoch of its own. Appends their ids to `apart`. Call it before audience_seal. */
void slots_apart(const struct engine *engine, struct audience *audience, struct buf *apart);

/* Records, for status reports, which kinds of keys protected a block of objects sent to these recipients. Call after slots_fill. */
void slots_used(struct engine *engine, const struct audience *audience);
/* Gets the kinds of keys that protected the most weakly encrypted block of objects in the last day. False: there was no such
   block. */
bool slots_weakest(struct engine *engine, unsigned *strength);

void slots_keep(struct store_batch *batch, uint64_t seq, unsigned strength);
/* slots_of_epoch returns the kinds of keys (STRENGTH_ bits) that protected one of this node's epochs. slots_of_block returns those
   of the weakest epoch that has carried the objects of one of this node's blocks. */
unsigned slots_of_epoch(struct engine *engine, uint64_t epoch);
unsigned slots_of_block(struct engine *engine, uint64_t block);

/* What a relay sees of an author's keys and epochs must not depend on who is in an audience. So before anything is sealed, ML-KEM
   secrets are shared with all nodes that could be readers, and a change among these nodes ends all epochs. PROTOCOL.md 5.15 */
struct slots_all {
    uint8_t mark[HASH_BYTES];          /* a hash of those nodes and their kinds of keys */
    uint64_t facts_changes, looked_ms; /* of the last look, by the monotonic clock */
};
MODULE_STATE(slots_all);
/* Lists those nodes in `out`. False: that was done a moment ago, and nothing has changed. */
bool slots_all_due(struct engine *engine, struct audience *out);
/* Call once their secrets are shared. */
void slots_all_shared(struct engine *engine, struct audience *all);
/* Call after slots_fill: the audience gets a new epoch whenever the mark changes, also if its own nodes are the same. */
void slots_all_bind(const struct engine *engine, struct audience *audience);

#endif
