/* outbox: what waits in the store to become blocks: publications of clients (outbox.c), and what this node says itself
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
    uint64_t items, bytes; /* in them */
    uint64_t tickets, tickets_durable;
    /* The first one, while it is turned into blocks. */
    bool open;
    struct buf record;
    struct cursor items_left;
    uint64_t record_items, refused;
    const char *refused_why;
    struct publication publication;
};
MODULE_STATE(outbox);

enum err outbox_load(struct engine *engine) MUST_USE; /* once store and core are open */
void outbox_free(struct engine *engine);
bool outbox_takes(const struct engine *engine); /* must a publication that is opened now go there? */
enum err outbox_item(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                     struct item_verdict *verdict) MUST_USE;
enum err outbox_put(struct engine *engine, struct publication *publication) MUST_USE; /* what was let through becomes a record */
/* What the publication brought beside its blocks: durable when outbox_durable says so. */
void outbox_commit(struct engine *engine, struct publication *publication, struct store_batch *batch);
bool outbox_durable(const struct engine *engine, const struct publication *publication);
void outbox_stored(struct engine *engine, uint64_t ticket);
void outbox_drain(struct engine *engine); /* goes on turning records into blocks */
/* What waits and tells of any of these goes, out of all files too; nothing may be under way to the disk, and the batch is to be on it before
   the outbox goes on. Their ids are noted (ledger_id_add). */
enum err outbox_erase(struct engine *engine, struct store_batch *batch, const struct observable *asked, size_t asked_count,
                      struct buf *ids, uint64_t *dropped) MUST_USE;
/* Nothing of what waits is published; returns how many objects that were. */
uint64_t outbox_drop(struct engine *engine);
void outbox_again(struct engine *engine); /* the recipients of the record under way are resolved anew: trust changed */

#endif
