/* outbox: acknowledged publications that wait in the store to become blocks. They wait while this node's log cannot be written, and
   while its pace (pace.h) allows no further small block; in that case the outbox *flows*. Those that waited together share blocks.

   Each record (outbox_record.h) is synced before the client gets its answer, and deleted when its blocks are durable. After a crash
   in between, its objects are published again, and the index recognises them. */
#ifndef NODE_OUTBOX_H
#define NODE_OUTBOX_H

#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/outbox_recent.h"
#include "node/engine/sharing/publish/outbox_record.h"
#include "node/engine/sharing/publish/pace.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/state.h"

#define OUTBOX_BYTES_MAX  (256u << 20) /* of all records */
#define OUTBOX_BULK_BYTES (1u << 20)   /* items of this size together are worth a block at any pace */

/* The records that are being turned into blocks (outbox_drain.c). */
struct outbox_round {
    uint64_t end;          /* the number after its last record; 0: no round is under way */
    uint64_t items, bytes; /* totals of its records */
    struct outbox_part *parts;
    size_t part_count, part_capacity, part_at;
    bool part_open; /* `publication` and `items_left` are those of the part `part_at` */
    struct publication publication;
    struct cursor items_left;
    uint64_t refused;
    char refused_why[POLICY_REASON_BYTES]; /* of the last refused item */
};

/* The records of a backup, which wait for a person (restoring/held_outbox.h). Those from `first` of the outbox on go past them. */
struct outbox_held {
    uint64_t first, end;   /* `first` is 0 until the hold begins; `end` is 0 without a hold */
    uint64_t items, bytes; /* they count in the outbox's totals too */
};

struct outbox {
    uint64_t first, next;  /* numbers of the records that wait; none when equal */
    uint64_t items, bytes; /* totals of those records */
    uint64_t settled;      /* no record with a lower number is still on its way to the disk */
    uint64_t urgent_end;   /* the records with lower numbers do not wait for the pace */
    uint64_t singly_end;   /* each partner gets a copy of its own of the records with lower numbers */
    uint64_t last_seq;     /* the last log entry with items from the outbox */
    uint64_t tickets, tickets_durable;
    uint64_t wake_ms; /* when the loop must run again for the outbox, or for a client that waits for it */
    bool stuck;       /* the first records wait for a key */
    struct outbox_held held;
    struct pace pace;
    struct outbox_recent recent; /* of the records that were added while the outbox flowed */
    struct inflight ids;         /* of the records below `ids_end`, made only for outbox_has */
    uint64_t ids_end;
    struct outbox_round round;
};
MODULE_STATE(outbox);

enum err outbox_load(struct engine *engine) MUST_USE; /* once store and core are open */
void outbox_free(struct engine *engine);
bool outbox_takes(const struct engine *engine);          /* records wait, or the log cannot be written for now */
bool outbox_flows(struct engine *engine);                /* do records become blocks without waiting for anything but the pace? */
bool outbox_awaits(struct engine *engine, uint64_t end); /* it flows, and still holds a record with a number below `end` */
bool outbox_crowded(struct engine *engine);              /* it flows, and holds so much that clients should wait */
/* publisher_flush for a client's objects: the blocks count towards the pace. */
enum err outbox_flush(struct engine *engine, struct publication *publication) MUST_USE;
enum err outbox_item(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                     struct item_verdict *verdict) MUST_USE;
bool outbox_fits(struct engine *engine, const struct publication *publication);       /* is there room for its accepted items? */
enum err outbox_put(struct engine *engine, struct publication *publication) MUST_USE; /* stores the accepted items, in one commit */
/* Adds a whole record (outbox_record.h) of the node's own, which does not wait for the pace. Commit the batch in this round. */
void outbox_add(struct engine *engine, struct store_batch *batch, struct bytes value);
/* Commits the publication's data other than its blocks; outbox_durable reports when that data is durable. */
void outbox_commit(struct engine *engine, struct publication *publication, struct store_batch *batch);
bool outbox_durable(const struct engine *engine, const struct publication *publication);
void outbox_stored(struct engine *engine, uint64_t ticket);
void outbox_drain(struct engine *engine);                          /* continues to turn records into blocks */
void outbox_wake_at(struct engine *engine, uint64_t monotonic_ms); /* holds until the next outbox_drain */
uint64_t outbox_due_ms(const struct engine *engine);
void outbox_round_close(struct engine *engine); /* gives up the round; its records stay */
/* Erases the waiting items that `takes` chooses, from all files too. No write may be in progress, and the batch must be on disk
   before the outbox continues. Without a batch nothing changes: `takes` only sees the items. */
typedef bool outbox_takes_back(void *context, const struct item *item, const struct outbox_record *record);
enum err outbox_take_back(struct engine *engine, struct store_batch *batch, outbox_takes_back *takes, void *context,
                          uint64_t *dropped) MUST_USE;
/* Says that the records below `end` are to be held. No new record gets such a number. */
void outbox_hold_later(struct engine *engine, uint64_t end);
enum err outbox_hold(struct engine *engine) MUST_USE; /* they are held also after an error, which is one of counting them */
void outbox_release(struct engine *engine);
/* Does a version of this object wait? May also be true of one that has just left. */
bool outbox_has(struct engine *engine, struct bytes id);
/* Discards the records with numbers below `end` without publishing them; returns the number of their objects. */
uint64_t outbox_drop(struct engine *engine, uint64_t end);
void outbox_again(struct engine *engine); /* trust changed: resolves the recipients of the waiting records again */

#endif
