/* statement: a statement that a node sends to other nodes, as an item of a block: receipts, notices, rosters. It travels like
   an object (sealed to its recipients, signed through the log, kept until read), but search, get and feed never show it.

   Its item has a type that begins with "comity-", its own id, and canonical MessagePack as its text. The handler of the type
   defines the format. No client may publish such a type. */
#ifndef NODE_STATEMENT_H
#define NODE_STATEMENT_H

#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/records.h"
#include "gossip/records/entry.h"
#include "gossip/records/item.h"
#include "gossip/records/limits.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

/* It fits into a block without compression. The largest are a part of a file, and a full roster. */
#define STATEMENT_TEXT_BYTES_MAX (240 * 1024)
#define STATEMENT_LIST_BYTES     (32 * 1024) /* a list of ids that may be of any length is sent in parts of this size */
#define STATEMENT_AGENCIES_MAX   LIMIT_AGENCIES
/* most statements that may wait in the queue to be sealed into a block of this node's log */
#define STATEMENT_WAITING_MAX 100000
/* limit on the total size of the statements that wait to be sealed into a block of this node's log. The cards of a full
   roster, each with the ids of all its readers, take 130 MiB. */
#define STATEMENT_BYTES_MAX (192u << 20)
/* most statements with the same recipients that go into one block */
#define STATEMENT_BATCH_MAX 256
/* The only statement that a restored node writes before it has caught up (siblings/common_records.h). */
#define COMMON_ASK_TYPE "comity-common-ask"

struct engine;
struct ledger_basis;

struct statement {
    const char *type;            /* the message type, such as "comity-receipt" */
    const struct schema *schema; /* how to encode `record` as the content; null: `text` is the content */
    const void *record;
    /* the statement's content as 1 to STATEMENT_TEXT_BYTES_MAX bytes; used only if `schema` is null, so that there is no record to
       encode */
    struct bytes text;
    const uint8_t *agencies; /* concatenated ids of the recipients; this node's agency is always included */
    size_t agency_count;     /* number of ids in `agencies`; 0: send only to this agency's own nodes */
    /* the message's label, TLP_CLEAR to TLP_RED; it does not decide whether the message may be relayed (`carriage` does) */
    enum tlp tlp;
    enum carriage carriage;  /* delivery mode: through relaying nodes, or only directly */
    uint64_t valid_until_ms; /* when the message expires; 0: never */
    uint64_t modified_ms;    /* of a later issue under the same UUID; otherwise 0 */
    struct bytes marks;      /* handling markings, encoded like an object's; empty: none */
    const uint8_t *uuid;     /* the UUID (16 bytes) in the id of the item that carries the statement; null: a random UUID is used */
    /* send the message directly over links (say.h) instead of through the log, if the recipients support that; for messages that
       would reveal who received what */
    bool over_link;
    bool only_link;         /* with over_link: a message that cannot go over the link is dropped, and so is one that has expired */
    const uint8_t *node_id; /* if over_link is set, the only recipient node; null: all nodes of the recipients */
    /* the kinds of keys, such as ML-KEM or pre-shared, that must protect the message (gossip/records/strength.h); the message stays
       queued until those keys are available */
    unsigned needs;
    /* for the ledger: why the object in the message may be disclosed; null: it carries no object */
    const struct ledger_basis *cause;
    bool judged; /* the whole of it has passed publish/stricter.h already */
};

/* Queues a statement for this node's log. The statement is durable as soon as `batch` is, so it is sent if and only if the data
   that it refers to is stored. With a null batch it is committed at once. Queued statements for the same readers go into one block.
   Agencies that are no longer pinned are left out; if no recipient is left, the statement is dropped. Does not block, and delays no
   client. Everything is copied. ERR_RANGE (type, record, sizes, label), ERR_FULL (the queue is full), ERR_MEMORY;
   ERR_DENIED, with its message, if a text of the running request may not leave (publish/outgoing.h).
   It waits until all its agencies can be sealed to, so use recipients_say for more than one. */
enum err statement_publish(struct engine *engine, struct store_batch *batch, const struct statement *statement);

/* A statement that arrived in a block, as it is passed to its handler; the block may be this node's own. The pointers are valid
   only during the handler's call. */
struct statement_seen {
    const uint8_t *agency_id, *node_id; /* the author's agency and node */
    uint64_t seq;                       /* sequence number of the log entry of the message's block */
    uint32_t index;                     /* the message's index within its block */
    uint64_t arrived_ms;
    const struct item *item; /* the message; its text is untrusted input */
};

/* Encodes a statement as an item with its own id and appends it to `out`, for a caller that builds the block itself. Fails with
   ERR_RANGE or ERR_MEMORY. */
enum err statement_item(struct engine *engine, struct buf *out, const struct statement *statement);

/* The row of this type in the table of messages; null: there is none. */
const struct message_type *statement_type(const struct engine *engine, struct bytes type);

/* Passes a received statement to the handler of its type. A statement whose type has no handler (because it is from a later
   release) is stored and ignored. */
void statement_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
void statement_arrived(struct engine *engine, struct store_batch *batch,
                       /* Called for each newly stored item: if the item is a statement, passes it to the handler of its type
                          (statement_take). */
                       const struct arrived *object);
/* Passes a statement that arrived directly over a link to its handler. Such a statement may arrive twice, and has no position in a
   log. Types of statement whose handlers rely on the author's signature in a log are not accepted this way. */
bool statement_take_said(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* In both of the next functions, `record` is a statement that say_keep queued for delivery over a direct link.
   statement_record_item gets the statement's item and the kinds of keys that must protect it; it returns false if the statement is
   too old. statement_again_publish queues the statement for this node's log instead. */
bool statement_record_item(struct engine *engine, struct bytes record, struct bytes *item, unsigned *needs);
enum err statement_again_publish(struct engine *engine, struct store_batch *batch, struct bytes record);
uint64_t statement_record_ms(struct bytes record); /* when it was queued, by the wall clock; 0: it is damaged */

/* Reads the queued statement with this number; `record` holds it. ERR_NOT_FOUND: it has left the queue, or will never be sent. */
enum err statement_queued(const struct engine *engine, uint64_t number, struct buf *record, struct item *out);

/* Removes the queued statements for which `takes` is true, and adds their number to *dropped. Call engine_settle before, and again
   when the batch is committed. Without a batch, `takes` only sees them. */
typedef bool statement_takes_back(void *context, const struct item *item);
enum err statement_take_back(struct engine *engine, struct store_batch *batch, statement_takes_back *takes, void *context,
                             uint64_t *dropped);

/* loads the queue of statements that wait to be published; call once the store is open */
enum err statement_load(struct engine *engine);
void statement_free(struct engine *engine);
void statement_drain(struct engine *engine); /* continues to pack the queued statements into blocks of this node's log */
void statement_again(struct engine *engine); /* call when trust or keys change: resolves the queued messages' recipients again */

/* The queue of statements that wait to be packed into a block of this node's log. */
/* Queued statements with a number below `end` wait if they disclose something (restoring/held_outbox.h). 0 ends that. */
void statement_hold(struct engine *engine, uint64_t end);
/* As statement_take_back, for those that wait so. */
enum err statement_held_each(struct engine *engine, struct store_batch *batch, statement_takes_back *takes, void *context);

struct statements {
    /* the queued statements are numbered from `first` to before `next`, with gaps; if both are equal, the queue is empty */
    uint64_t first, next;
    uint64_t at;    /* serial number of the queued statement that is examined next for packing into a block */
    uint64_t bytes; /* approximate total size of the statements that are queued for this node's log */
    /* some queued statements were skipped because they cannot be encrypted for their recipients yet; the whole queue is tried again
       at again_ms */
    bool passed;
    uint64_t again_ms;
    uint64_t held_end; /* see statement_hold */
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
