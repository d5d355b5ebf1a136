/* narrow: a newer version of an own object is for fewer agencies than an older one was. Who is not among its readers would show the older one
   for ever: so that one is recalled, once the newer one is on the disk. Its other readers keep the object, in its newer version.

   Meta: "secret/narrowed/BLOCK" the cursors, 8 bytes each, of what the own block BLOCK narrows; written with that block, and gone when the
   recalls are on the disk: a crash in between loses none of them. */
#ifndef NODE_NARROW_H
#define NODE_NARROW_H

#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/state.h"

struct engine;
struct publication;

struct narrowing {
    size_t blocks; /* whose recalls are to be made */
    uint64_t block;
    struct recall_task task; /* of this one */
    /* The last answer: was the epoch of an own block for somebody whom a publication leaves out? */
    uint64_t asked_block, asked_epoch;
    uint8_t asked_audience[HASH_BYTES];
    bool left_out;
};
MODULE_STATE(narrowing);

enum err narrow_load(struct engine *engine) MUST_USE;
void narrow_free(struct engine *engine);
/* An item that was looked up last (publisher_find) went into a block of this publication: the cursors of older versions that it narrows are
   appended to `out`, 8 bytes each. `flags`: CONTROL_ITEM_ bits. */
void narrow_note(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                 struct buf *out);
/* The own block that carries the newer versions is being stored with this batch. */
void narrow_keep(struct engine *engine, struct store_batch *batch, uint64_t block, struct bytes narrowed);
void narrow_pump(struct engine *engine);

#endif
