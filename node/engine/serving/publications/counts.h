/* counts: spares a list of this agency's publications the reading of their parts. For each *tile* of cursors the store keeps its
   own objects as *sorts*: so many of one publication and block, with the same type, label and marks. The policy judges all objects
   of a sort alike, so one judgement tells whether a reader sees them. An object that needs more than that is *odd*, and is read
   each time: it has several versions or publications, or none, or has ended, or its text matters to who sees it.

   A tile is counted when a list first needs it. It is forgotten in the batch that ends, removes or repeats one of its objects. What
   changes without a write to the store, such as the register and the time, is compared when the tile is read.

   Meta key "secret/counts/TILE": a struct counts_tile. */
#ifndef NODE_COUNTS_H
#define NODE_COUNTS_H

#include "node/engine/base/runtime/state.h"
#include "node/engine/holdings/objects/walk.h"

#define COUNTS_TILE      4096 /* cursors */
#define COUNTS_UNCOUNTED 256  /* fewer objects at the store's end are read each time */

struct arrived;
struct sight;
struct withdrawn;

struct counts_sort {
    uint64_t publication, shared_sum; /* as struct registered had it then */
    uint64_t cursor, count;           /* the cursor of the first */
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, arrived_ms;
    struct bytes type, marks;
    enum tlp tlp;
    unsigned title_rank;
};
SCHEMA_FOR(counts_sort);

struct counts_tile {
    uint64_t end;                  /* the cursors before it are counted */
    uint64_t until_ms;             /* the first counted object expires then; 0: none does */
    uint64_t parts;                /* not 0: the tile holds only while the register has one part less than this */
    struct schema_list sorts, odd; /* by their cursors */
};
SCHEMA_FOR(counts_tile);

struct counts {
    bool any;           /* a tile may be stored */
    bool changing;      /* a batch that outdates a tile is not on disk yet */
    uint64_t forgotten; /* the tile that was last forgotten in this round, plus one; 0: none */
};
MODULE_STATE(counts);

/* A report names a publication best, then an actor or malware, then a value. */
unsigned counts_title_rank(const struct item *item);

/* Gets the counts of a tile, which point into `room`. *made: its objects had to be read. False: the caller has to read them
   itself. Call register_open first. */
bool counts_get(struct counts_tile *out, struct buf *room, bool *made, const struct sight *sight, uint64_t tile);
/* Does the reader see the objects of this sort? */
bool counts_shown(const struct sight *sight, const struct counts_sort *sort);

enum err counts_load(struct engine *engine);
void counts_work(struct engine *engine);
void counts_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void counts_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
