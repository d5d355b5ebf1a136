/* narrow: a newer version of one of this node's objects goes to fewer agencies than an older version did. The agencies that are
   left out would show the older version for ever, so it is recalled once the newer version is on disk. The other readers keep the
   object in its newer version. The same holds for agencies that would get the older version later: those that are away, new
   partners and a group's new members.

   Meta key "secret/narrowed/BLOCK": the cursors (8 bytes each) of the older versions that this node's block BLOCK narrows. The key
   is written with that block and deleted when their ends are recorded (ending.h), so a crash in between loses no recall. */
#ifndef NODE_NARROW_H
#define NODE_NARROW_H

#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/state.h"

struct engine;
struct publication;

struct narrowing {
    bool due; /* some rows may wait to become ends */
    /* The block and epoch of the last check, cached with its result: did that epoch include a reader that the current publication
       leaves out? */
    uint64_t asked_block, asked_epoch;
    uint8_t asked_audience[HASH_BYTES];
    bool left_out;
};
MODULE_STATE(narrowing);

enum err narrow_load(struct engine *engine) MUST_USE;
/* Finds older versions of an item that must be recalled because they went to agencies that this publication leaves out, and appends
   their store positions to `out`, 8 bytes each. Call it after the item was looked up with publisher_find and added to a block of
   this publication. `flags`: CONTROL_ITEM_ bits. */
void narrow_note(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                 struct buf *out);
/* Saves `narrowed`, the positions of older versions to recall, in the batch that stores this node's block with the newer
   versions. */
void narrow_keep(struct engine *engine, struct store_batch *batch, uint64_t block, struct bytes narrowed);
void narrow_pump(struct engine *engine);

#endif
