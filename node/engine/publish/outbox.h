/* outbox: data that waits in the store to become blocks: clients' publications (outbox.c) and this node's own statements
   (node/engine/ownlog/statement.h). */
#ifndef NODE_OUTBOX_H
#define NODE_OUTBOX_H

#include "node/engine/publish/items.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/ownlog/publisher.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

struct outbox {
    uint64_t first, next;  /* numbers of the records that wait; none when equal */
    uint64_t items, bytes; /* totals of those records */
    uint64_t tickets, tickets_durable;
    /* The first record, while it is turned into blocks. */
    bool open;
    struct buf record;
    struct cursor items_left;
    uint64_t record_items, refused;
    char refused_why[POLICY_REASON_BYTES]; /* of the last refused item */
    struct publication publication;
};
MODULE_STATE(outbox);

enum err outbox_load(struct engine *engine) MUST_USE; /* once store and core are open */
void outbox_free(struct engine *engine);
bool outbox_takes(const struct engine *engine); /* must a publication that opens now go into the outbox? */
enum err outbox_item(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                     struct item_verdict *verdict) MUST_USE;
enum err outbox_put(struct engine *engine, struct publication *publication) MUST_USE; /* stores the accepted items as a record */
/* Commits the publication's data other than its blocks; outbox_durable reports when that data is durable. */
void outbox_commit(struct engine *engine, struct publication *publication, struct store_batch *batch);
bool outbox_durable(const struct engine *engine, const struct publication *publication);
void outbox_stored(struct engine *engine, uint64_t ticket);
void outbox_drain(struct engine *engine); /* continues to turn records into blocks */
/* Erases the waiting items that contain any of these observables, from all files too, and adds their ids to `ids` (ledger_id_add).
   No write may be in progress, and the batch must be on disk before the outbox continues. */
enum err outbox_erase(struct engine *engine, struct store_batch *batch, const struct observable *asked, size_t asked_count,
                      struct buf *ids, uint64_t *dropped) MUST_USE;
/* Discards all waiting objects without publishing them; returns their number. */
uint64_t outbox_drop(struct engine *engine);
void outbox_again(struct engine *engine); /* trust changed: resolves the current record's recipients again */

#endif
