/* statement: a control message that a node sends to other nodes, as an item of a block: receipts, notices, rosters. It travels like
   an object (sealed to its recipients, signed through the log, kept until read), but search, get and feed never show it.

   Its item has a type that begins with "comity-", its own id, and canonical MessagePack as its text. The handler of the type
   defines the format. No client may publish such a type. */
#ifndef NODE_STATEMENT_H
#define NODE_STATEMENT_H

#include "node/engine/ownlog/publisher.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/records.h"
#include "gossip/records/entry.h"
#include "gossip/records/item.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define STATEMENT_TEXT_BYTES_MAX (64 * 1024)
#define STATEMENT_AGENCIES_MAX   1024
#define STATEMENT_WAITING_MAX    100000                     /* records that wait for their block */
#define STATEMENT_BYTES_MAX      (64u << 20)                /* total size of those records */
#define STATEMENT_BATCH_MAX      256                        /* statements with the same recipients that go into one block */
#define STATEMENT_WAIT_MS        (75ull * 24 * 3600 * 1000) /* a statement that cannot be sealed for this long is dropped */

struct engine;
struct ledger_basis;

struct statement {
    const char *type;            /* "comity-receipt" */
    const struct schema *schema; /* the content is either `record`, in this schema, */
    const void *record;
    struct bytes text;                /* or, without a schema, 1 to STATEMENT_TEXT_BYTES_MAX bytes */
    const uint8_t *agencies;          /* concatenated ids of the recipients; this node's agency is always included */
    size_t agency_count;              /* 0: only the nodes of this node's agency */
    enum tlp tlp;                     /* TLP_CLEAR to TLP_RED: only recorded; the carriage is set separately */
    enum carriage carriage;           /* relay, or direct */
    uint64_t valid_until_ms;          /* 0: no end */
    struct bytes marks;               /* encoded like an object's; empty: none. Nodes of the released version ignore them */
    const uint8_t *uuid;              /* 16 bytes for the item's id; null: a random UUID */
    bool over_link;                   /* it reveals who received what: keep it out of the log if the readers support that (say.h) */
    const uint8_t *node_id;           /* with over_link: the only recipient node; null: all nodes of the readers */
    unsigned needs;                   /* it waits until it can be sealed with this strength (gossip/records/strength.h) */
    const struct ledger_basis *cause; /* the disclosure basis of the object that it carries, for the ledger; null: no object */
};

/* Queues the statement. It is durable as soon as `batch` is, so it is sent if and only if the data that it refers to is stored.
   With a null batch it is committed at once. Queued statements for the same readers go into one block. Agencies that are no longer
   pinned are left out; if no recipient is left, the statement is dropped. Does not block, and takes no client's turn. Everything is
   copied.
   ERR_RANGE (type, record, sizes, label), ERR_FULL (the queue is full), ERR_MEMORY. */
enum err statement_publish(struct engine *engine, struct store_batch *batch, const struct statement *statement) MUST_USE;

/* A statement that arrived in a block, which may be this node's own. All views are valid only during the call. */
struct statement_seen {
    const uint8_t *agency_id, *node_id; /* the author's agency and node */
    uint64_t seq;                       /* of the BLOCK entry */
    uint32_t index;                     /* of the item in its block */
    uint64_t arrived_ms;
    const struct item *item; /* its text is untrusted input */
};

/* Appends the statement's item, with its own id, for a block that is built elsewhere. ERR_RANGE, ERR_MEMORY. */
enum err statement_item(struct engine *engine, struct buf *out, const struct statement *statement) MUST_USE;

/* Passes the statement to the handler of its type. A type without a handler (from a later version) is stored and ignored. */
void statement_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
void statement_arrived(struct engine *engine, struct store_batch *batch,
                       const struct arrived *object); /* calls it for statements */
/* Like statement_take, for a statement that arrived over a link. It may arrive twice, and has no position in a log. Types that
   depend on their author's signature are not allowed over a link. */
bool statement_take_said(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* For a record that say_keep queued: statement_record_item returns its item and the strength that it needs, or false if it is too
   old. statement_again_publish queues it for the log instead. */
bool statement_record_item(struct engine *engine, struct bytes record, struct bytes *item, unsigned *needs);
enum err statement_again_publish(struct engine *engine, struct store_batch *batch, struct bytes record) MUST_USE;

enum err statement_load(struct engine *engine) MUST_USE; /* once the store is open */
void statement_free(struct engine *engine);
void statement_drain(struct engine *engine); /* continues to turn queued statements into blocks */
void statement_again(struct engine *engine); /* trust changed: resolves the readers again */

/* Statements that wait for their block. */
struct statements {
    uint64_t first, next; /* numbers of the queued records, with gaps; equal: the queue is empty */
    uint64_t at;          /* the next record to check */
    uint64_t bytes;       /* approximate size of the queued records */
    bool passed;          /* some cannot be sealed now: all are checked again at again_ms */
    uint64_t again_ms;
    struct buf record, readers;
    /* The statements in the current block, which all go to the same readers. */
    bool open;
    enum carriage carriage;
    struct publication publication;
    uint64_t taken[STATEMENT_BATCH_MAX];
    size_t taken_count;
};
MODULE_STATE(statements);

#endif
