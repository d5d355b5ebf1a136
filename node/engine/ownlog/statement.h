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
#define STATEMENT_WAITING_MAX    100000      /* most control messages that may be queued for a block */
#define STATEMENT_BYTES_MAX      (64u << 20) /* limit on the total size of the queued control messages */
/* most control messages with the same recipients that go into one block */
#define STATEMENT_BATCH_MAX 256
/* a control message that cannot be encrypted for this long is dropped */
#define STATEMENT_WAIT_MS (75ull * 24 * 3600 * 1000)

struct engine;
struct ledger_basis;

struct statement {
    const char *type;            /* the message type, such as "comity-receipt" */
    const struct schema *schema; /* how to encode `record` as the content; null: `text` is the content */
    const void *record;
    struct bytes text;       /* the content if `schema` is null: 1 to STATEMENT_TEXT_BYTES_MAX bytes */
    const uint8_t *agencies; /* concatenated ids of the recipients; this node's agency is always included */
    size_t agency_count;     /* number of ids in `agencies`; 0: send only to this agency's own nodes */
    enum tlp tlp;            /* the message's label, TLP_CLEAR to TLP_RED; it does not affect `carriage` */
    enum carriage carriage;  /* delivery mode: through relaying nodes, or only directly */
    uint64_t valid_until_ms; /* when the message expires; 0: never */
    struct bytes marks;      /* handling markings, encoded like an object's; empty: none. The first release ignores them */
    const uint8_t *uuid;     /* 16 bytes for the item's id; null: a random UUID */
    /* send directly (say.h), not through the log, if the recipients can: the message reveals who received what */
    bool over_link;
    const uint8_t *node_id; /* if over_link is set, the only recipient node; null: all nodes of the recipients */
    /* kinds of keys that must protect the message; it waits for them (gossip/records/strength.h) */
    unsigned needs;
    /* for the ledger: why the object in the message may be disclosed; null: it carries no object */
    const struct ledger_basis *cause;
};

/* Queues a control message (statement) for this node's log. It is durable as soon as `batch` is, so it is sent if and only if the
   data that it refers to is stored. With a null batch it is committed at once. Queued statements for the same readers go into one
   block. Agencies that are no longer pinned are left out; if no recipient is left, the statement is dropped. Does not block, and
   delays no client. Everything is copied.
   ERR_RANGE (type, record, sizes, label), ERR_FULL (the queue is full), ERR_MEMORY. */
enum err statement_publish(struct engine *engine, struct store_batch *batch, const struct statement *statement) MUST_USE;

/* A control message that arrived in a block, which may be this node's own. Its pointers are valid only during the handler's
   call. */
struct statement_seen {
    const uint8_t *agency_id, *node_id; /* the author's agency and node */
    uint64_t seq;                       /* sequence number of the log entry of the message's block */
    uint32_t index;                     /* the message's index within its block */
    uint64_t arrived_ms;
    const struct item *item; /* the message; its text is untrusted input */
};

/* Encodes a control message as an item with its own id and appends it to `out`, for a block that is built elsewhere. ERR_RANGE,
   ERR_MEMORY. */
enum err statement_item(struct engine *engine, struct buf *out, const struct statement *statement) MUST_USE;

/* Passes a received control message to the handler of its type. A type without a handler (from a later version) is stored and
   ignored. */
void statement_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
void statement_arrived(struct engine *engine, struct store_batch *batch,
                       const struct arrived *object); /* Calls statement_take if the newly stored item is a control message. */
/* Passes a control message that arrived directly over a link to its handler. It may arrive twice, and has no position in a log.
   Types that depend on their author's signature are not allowed over a link. */
bool statement_take_said(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* Both take a control message that say_keep queued for direct delivery. statement_record_item returns its item and the kinds of
   keys that must protect it, or false if it is too old. statement_again_publish queues it for the log instead. */
bool statement_record_item(struct engine *engine, struct bytes record, struct bytes *item, unsigned *needs);
enum err statement_again_publish(struct engine *engine, struct store_batch *batch, struct bytes record) MUST_USE;

enum err statement_load(struct engine *engine) MUST_USE; /* call once the store is open */
void statement_free(struct engine *engine);
void statement_drain(struct engine *engine); /* continues to pack queued control messages into blocks */
void statement_again(struct engine *engine); /* call when trust changes: resolves the queued messages' recipients again */

/* The queue of control messages that wait to be packed into a block. */
struct statements {
    uint64_t first, next; /* numbers of the queued records, with gaps; equal: the queue is empty */
    uint64_t at;          /* number of the next queued record to check */
    uint64_t bytes;       /* approximate size of the queued records */
    bool passed;          /* some messages were skipped as they cannot be encrypted yet; all are retried at again_ms */
    uint64_t again_ms;
    struct buf record, readers;
    /* True while a block is being filled with messages that all go to the same recipients. */
    bool open;
    enum carriage carriage;
    struct publication publication;
    uint64_t taken[STATEMENT_BATCH_MAX];
    size_t taken_count;
};
MODULE_STATE(statements);

#endif
