/* slots: the secrets that go into each reader's slot, and the strength that results. Every epoch and every session of a link gets
   its readers' secrets here, so the strength is that of the slots which are written. PROTOCOL.md 5.18

   Meta key "secret/strength/SEQ": the strength of an epoch of this node, 1 byte. Earlier releases stored none; their epochs
   have a slot that X25519 alone opens. A block has such a row if a recall has sealed its objects in another epoch too. */
#ifndef NODE_SLOTS_H
#define NODE_SLOTS_H

#include "gossip/core/audience.h"
#include "gossip/records/strength.h"
#include "node/engine/runtime/state.h"

struct engine;
struct store_batch;

/* What the blocks with objects were sealed with, since this node started. Zero-initialise. */
struct slots {
    uint64_t used_ms[STRENGTH_ALL + 1]; /* wall time of the last block of each strength; 0: none */
    unsigned weakened;                  /* what an epoch lacked only because of this agency's own nodes */
};
MODULE_STATE(slots);

/* Moves readers to their node's current prekey, if that has an ML-KEM key. An audience can be older than a prekey. */
void slots_renew(const struct engine *engine, struct audience *audience);
/* Sets the reader's pair secret from the secrets that are shared with it now. Returns the strength of its slot. */
unsigned slots_fill_one(const struct engine *engine, struct epoch_reader *reader);
/* The same for all readers. Sets the audience's `strength` and `slots`. */
void slots_fill(const struct engine *engine, struct audience *audience);
/* Do the slots of a filled audience have what the policy file requires for its partners, and for objects with these labels (bits of
   enum tlp)? Keys can change between the policy's decision and the block. */
bool slots_allowed(const struct engine *engine, const struct audience *audience, unsigned labels);
/* If the audience has several partners, takes out those that require a pre-shared key, because each gets an epoch of its own.
   Appends their ids to `apart`. Call it before audience_seal. */
void slots_apart(const struct engine *engine, struct audience *audience, struct buf *apart);

/* Records that a block with objects was sealed to this filled audience. */
void slots_used(struct engine *engine, const struct audience *audience);
/* The strength of the weakest such block of the last day. False: there was none. */
bool slots_weakest(struct engine *engine, unsigned *strength);

void slots_keep(struct store_batch *batch, uint64_t seq, unsigned strength);
/* The stored strength of one of this node's epochs, or of the weakest epoch that has carried the objects of one of its blocks. */
unsigned slots_of_epoch(struct engine *engine, uint64_t epoch);
unsigned slots_of_block(struct engine *engine, uint64_t block);

#endif
