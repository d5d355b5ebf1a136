/* returning: keeps objects that this node recalled from being republished automatically. A file that is published repeatedly still
   contains the objects that its publisher has recalled. Such an object is skipped until somebody publishes it on purpose (`comity
   publish --again ID`) or its author changes it. A STIX object or a part of a MISP event counts as changed if it has a later
   `modified` and different content. An object generated from a list or a table has no versions, and stays recalled whatever its row
   contains. An object that was recalled because a MISP event marked it as deleted comes back with the event.

   The records last as long as the store, because a file may be published again at any time. A record takes 32 bytes and reveals
   nothing about the object: it has a keyed hash of the id and a keyed hash of the text.

   Meta keys:
     "secret/returning/MARK": modified in ms (8 bytes), hash of the text (8). Empty: the object was published again on purpose.
     "returning": recalls that are older than these records have been imported. */
#ifndef NODE_RETURNING_H
#define NODE_RETURNING_H

#include "gossip/records/item.h"
#include "node/store/store.h"

struct engine;

struct returning_row {
    uint64_t mark; /* keyed hash of the object's id; 0: free slot */
    uint64_t modified_ms, said;
    bool barred;
};

struct returning {
    /* hash table of the objects that this agency recalled, keyed by a hash of the object's id (`mark`), with linear probing; the
       capacity is a power of two */
    struct returning_row *rows;
    size_t count, capacity;
};

enum err returning_load(struct engine *engine) MUST_USE; /* call once the store is open */
void returning_free(struct engine *engine);

/* Adds an item of this node to `items` when somebody has asked for its recall. When the recall is made, pass `items` to
   returning_bar, which keeps them from being republished automatically. */
void returning_note(const struct engine *engine, struct buf *items, const struct item *item);
void returning_bar(struct engine *engine, struct store_batch *batch, const struct buf *items);
/* Keeps the recalled `items` from being republished automatically, like returning_bar but in a store commit of its own, and frees
   `items`. */
void returning_keep(struct engine *engine, struct buf *items);
/* True if the item must not be published again automatically, because its object was recalled and the item says nothing newer than
   the recalled version did. `flags`: CONTROL_ITEM_ bits. */
bool returning_barred(const struct engine *engine, const struct item *item, unsigned flags);
/* Allows a recalled object to be published again, because a user asked for that explicitly. */
void returning_lift(struct engine *engine, struct bytes id);

#endif
