/* statement: what a node says to other nodes by itself, as an item of a block: receipts, notices, rosters. It travels as objects do
   (sealed to whom it names, signed by the log, kept until read), and is never shown as one: search, get and feed pass over it.

   Its item has a type that begins with "comity-", an id of its own, and canonical MessagePack as its text; its form belongs to who
   handles it. No client may publish such a type. */
#ifndef NODE_STATEMENT_H
#define NODE_STATEMENT_H

#include "node/engine/ownlog/publisher.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/records.h"
#include "gossip/entry.h"
#include "gossip/item.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define STATEMENT_TEXT_BYTES_MAX (64 * 1024)
#define STATEMENT_AGENCIES_MAX   1024
#define STATEMENT_WAITING_MAX    100000                     /* records that wait for their block */
#define STATEMENT_BYTES_MAX      (64u << 20)                /* in them */
#define STATEMENT_BATCH_MAX      256                        /* of equal recipients that go into one block */
#define STATEMENT_WAIT_MS        (75ull * 24 * 3600 * 1000) /* whom nobody could seal to for so long is given up */

struct engine;
struct ledger_basis;

struct statement {
    const char *type;            /* "comity-receipt" */
    const struct schema *schema; /* what it says, as its readers take it: a record of this schema; */
    const void *record;
    struct bytes text;                /* or, without one, 1 to STATEMENT_TEXT_BYTES_MAX bytes */
    const uint8_t *agencies;          /* ids of those who shall read it, one after the other; the own agency always does */
    size_t agency_count;              /* 0: the own agency's nodes only */
    enum tlp tlp;                     /* TLP_CLEAR to TLP_RED: for the record; the carriage is given apart */
    enum carriage carriage;           /* relay, or direct */
    uint64_t valid_until_ms;          /* 0: no end */
    struct bytes marks;               /* as an object's, encoded; empty: none. Nodes of the released version pass over them */
    const uint8_t *uuid;              /* 16 bytes for the item's id; null: a random UUID */
    bool over_link;                   /* it tells who got what: no log shows it, where the readers' nodes know that (say.h) */
    const uint8_t *node_id;           /* with over_link: the only node that it is for; null: all nodes of the readers */
    const struct ledger_basis *cause; /* of an object that it carries: what let it go, for the ledger; null: it carries none */
};

/* Queues it: durable as soon as `batch` is, so that it is said exactly when what it speaks of is stored. With a null batch it is
   committed at once. All that wait for the same readers go into one block. Who is not pinned any more is left out; a statement that
   names nobody else is dropped. Does not wait, and takes no client's turn. Everything is copied.
   ERR_RANGE (type, record, sizes, label), ERR_FULL (too many wait), ERR_MEMORY. */
enum err statement_publish(struct engine *engine, struct store_batch *batch, const struct statement *statement) MUST_USE;

/* A statement that came in a block, an own one included. All views end with the call. */
struct statement_seen {
    const uint8_t *agency_id, *node_id; /* of its author */
    uint64_t seq;                       /* of the BLOCK entry */
    uint32_t index;                     /* of the item in its block */
    uint64_t arrived_ms;
    const struct item *item; /* its text is foreign bytes */
};

/* Appends the item of a statement, with an id of its own: for a block that is made elsewhere. ERR_RANGE, ERR_MEMORY. */
enum err statement_item(struct engine *engine, struct buf *out, const struct statement *statement) MUST_USE;

/* Gives it to the handler of its type; a type without one is kept and passed over (later versions). */
void statement_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* The same for one that came over a link, which not all types may: their authors' signatures count. It may come twice, and has no place in a log. */
bool statement_take_said(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* What say_keep was given: its item, false when it is too old; and into the log with it after all. */
bool statement_record_item(struct engine *engine, struct bytes record, struct bytes *item);
enum err statement_again_publish(struct engine *engine, struct store_batch *batch, struct bytes record) MUST_USE;

enum err statement_load(struct engine *engine) MUST_USE; /* once the store is open */
void statement_free(struct engine *engine);
void statement_drain(struct engine *engine); /* goes on turning what waits into blocks */
void statement_again(struct engine *engine); /* trust changed: readers are resolved anew */

/* Statements that wait for their block. */
struct statements {
    uint64_t first, next; /* numbers of the records that wait, with gaps; none when equal */
    uint64_t at;          /* the next one to be looked at */
    uint64_t bytes;       /* in them, about */
    bool passed;          /* some cannot be sealed now: all are looked at again at again_ms */
    uint64_t again_ms;
    struct buf record, readers;
    /* Those in the block under way, all to the same readers. */
    bool open;
    enum carriage carriage;
    struct publication publication;
    uint64_t taken[STATEMENT_BATCH_MAX];
    size_t taken_count;
};
MODULE_STATE(statements);

#endif
