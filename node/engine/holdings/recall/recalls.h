/* recalls: an object that was sent cannot be fetched back. Its author can only tell the readers to remove it, and collect their
   word that they have. And since a block has many objects, the others in it have to stay.

   Say A1 recalls one of 100 indicators that B1 and C1 have got. B1 removes it and sends its receipts. C1 is off, so the recall
   is not complete until C1 is back, or is revoked or unpinned. If a recall never completes, recall_readers in recall_readers.c
   says who is awaited, and reader_tell there how each receipt counts. PROTOCOL.md 5.6

   A recall goes through these steps:
     1. ending.h records that an object has ended, and finds this node's copies of it.
     2. recall_make.c publishes a *replacement* (a block with a notice and the remaining items), then a RECALL entry for the old
       block.
     3. At every node, recall_entry.c records the RECALL entry, and tracks which pages contain a block's items. The block that owns
       those pages is the *holder*: a replacement gets no pages if the pages of the replaced block are here.
     4. withdraw.c removes the items from the pages (*withdrawn*). An erase round then removes them from all files (*erased*). A
       reader sends the author a receipt for each of the two states.
     5. The author's nodes keep the recall (recalled.h) and its receipts (receipts.h) in the agency's memory.
   expiry.c removes expired objects.

   Meta keys:
     "recall/NODE/BLOCK": the state of a recalled block.
     "alias/NODE/BLOCK": for a replacement without pages, the positions of its items in the holder's pages.
     "meant/NODE/BLOCK": a notice has confirmed that the author intended this future-dated recall.
     "ended/NODE/BLOCK": the agency of a lost node recalled items of this block, and this node removed others on its own.
     "recall-now/BLOCK": the block of this node's log that now carries the items of the holder BLOCK. */
#ifndef NODE_RECALLS_H
#define NODE_RECALLS_H

#include "crypto/units.h"
#include "gossip/records/recall.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/runtime/clock_check.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/state.h"
#include "node/control/secrecy.h"

#define RECALL_IDS_MAX   4096  /* most objects in one recall request */
#define RECALL_ROUND_MS  500   /* delay from the first removal of an object until the store's files are rewritten to erase it */
#define RECALL_AGAIN_MS  60000 /* delay before erasure is retried if not all store files could be rewritten */
#define EXPIRY_PAGES_MAX 128   /* most pages checked for expired objects in one pass */

struct engine;
struct client;
struct frame;

/* A block whose recall is being carried out: first the RECALL entry is stored, then the items are removed from the pages
   (withdrawn), then they are erased from all files. */
struct recall_waiting {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t block, replacement; /* the recalled block, and the block that republishes its remaining items (0: none) */
    uint64_t ticket;             /* id of the commit that stores the RECALL entry; 0: it is stored */
    /* if the RECALL entry is dated in the future, so that the recall has to wait: that date. 0: the recall does not wait, and has
       been reported to the gossip core */
    uint64_t dated_ms;
    /* for a recall that waits because it is dated in the future: the monotonic time at which it is next checked whether it can be
       carried out, and the current interval between such checks */
    uint64_t look_ms, pause_ms;
    /* used while a recall waits because it is dated in the future. The block's items that are not recalled get republished in a new
       block; true: it has been recorded, for that new block, where these items are stored */
    bool traced;
    /* the items of the block that is being recalled have only just arrived at this node, and may not be on disk yet */
    bool came;
    uint64_t again_ms; /* some of the block could not be read: the monotonic time of the next attempt; otherwise 0 */
    bool withdrawn;
    bool begun; /* the erasure of the recalled items from the store's files has begun, or this recall leaves nothing to erase */
    uint64_t round;
};

/* An item of this node that is to be recalled, identified by the block whose pages contain it. */
struct recall_item {
    uint64_t holder;
    uint32_t index;
};
struct recall_task {
    bool active;
    enum recall_cause cause;
    struct buf reason;
    /* combined access restrictions of all items being recalled; they decide who may see the recall's reason, which may mention any
       of the items */
    struct secrecy source;
    struct recall_item *items;
    size_t item_count, item_capacity, at;
    size_t sorted; /* number of entries of `items` that are already sorted */
    bool failed;   /* at least one block of this recall task could not be recalled */
    uint64_t last_seq;
};

/* A block that this agency recalled and that some reader may not have erased yet. */
struct recall_due {
    struct own_block block;
    struct secrecy source;
    uint64_t noted_ms, said_ms; /* said_ms: when the recall was last reported as overdue; 0: never */
    uint32_t waiting;           /* number of pinned, unrevoked readers not known to have erased the block */
    /* monotonic time at which the receipts for this recalled block are next checked; 0: at the next periodic check of all recalled
       blocks */
    uint64_t look_ms;
    /* the recall was made by another node, or before this one last started, so the operator gets no notice when it completes */
    bool before;
    bool passed_on;            /* it takes back what this agency had passed on (passed_on.h) */
    uint64_t grace_ms;         /* how much longer the awaited receipts take because they can only come through the log */
    uint64_t ask_ms, pause_ms; /* when the readers that have not answered are asked next, and the pause before that */
};
/* most unconfirmed recalled blocks that are tracked; only `comity recall status` shows further ones */
#define RECALL_DUE_MAX    65536
#define RECALL_OVERDUE_MS DAY_MS
static inline bool recall_overdue(const struct recall_due *due, uint64_t now_ms) {
    return due->waiting > 0 && now_ms >= due->noted_ms + RECALL_OVERDUE_MS + due->grace_ms;
}

struct recalls {
    struct recall_due *due; /* the recalled blocks that still lack receipts, oldest first */
    size_t due_count, due_capacity, due_at;
    /* when to check the recalled blocks in `due` for receipts next: at or before their earliest look_ms; UINT64_MAX: no check is
       scheduled */
    uint64_t due_next_ms;
    /* monotonic time of the next periodic check of the recalled blocks that still lack receipts (`due`); this check runs even if no
       receipt arrives */
    uint64_t due_look_ms;
    bool passed_on_due; /* a receipt that was held back may be due (passed_on.h) */
    struct recall_waiting *waiting;
    size_t count, capacity;
    /* a commit that changes stored pages is in progress; only one may run at a time, or two commits could start from the same old
       page and one would undo the other */
    bool writing;
    uint64_t ticket, tickets;
    uint64_t round_due_ms;     /* monotonic time at which removed objects are next erased from the files; 0: nothing to erase */
    uint64_t expired_until_ms; /* the expiry sweep has handled all objects that expired before this time */
    uint64_t sweep_due_ms;     /* time of the next expiry sweep */
    uint64_t sweep_late_ms;    /* when the sweep stops waiting for the node to catch up; 0: it has caught up */
    uint64_t items_expired;
    /* Number of this node's last RECALL entry. The next recall waits until it is stored, because both may change the same pages. */
    uint64_t made_seq;
    struct recall_task expired; /* the task that recalls this node's expired objects */
    struct records orders;      /* orders.h: objects that the other nodes of this agency must recall too */
    bool orders_due;            /* some recall orders from the agency's other nodes may still be pending here */
    /* this node's recall orders (objects that the agency's other nodes must recall too) have changed, and must be sent to those
       nodes */
    bool orders_told;
    struct records holds;   /* holds.h: objects that a court has ordered this node to keep */
    struct records notices; /* notices.h: who recalled which object, when and why */
    struct buf keeping;     /* items under a legal hold that are being removed from the pages now */
    bool lost_due;          /* items recalled on behalf of a lost node may be waiting for removal (lost_recall.h) */
    struct buf lost_blocks; /* lost nodes' recalled blocks that have not arrived yet: node id (16 bytes), block (8) */
    /* when to retry the recalls that wait for blocks of lost nodes (`lost_blocks`), even if none of these blocks has arrived */
    uint64_t lost_again_ms;
    uint64_t lost_changes; /* those of the pinned agencies at the last look: a revocation may arrive after the recall */
};
MODULE_STATE(recalls);

/* --- recall_entry.c: recording RECALL entries --- */
/* Loads the stored recalls. Call it at startup, once the gossip core has loaded the logs. */
enum err recalls_load(struct engine *engine);
/* Reports a node's stored recalls to the gossip core again. Needed when its agency is pinned again, after the core forgot its
   log. */
enum err recalls_load_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
void recalls_free(struct engine *engine);
/* Tells the gossip core that this node removed a block by its own decision, before the expiry date that the author set, and
   therefore lacks a block that other nodes have. Must not be called from within a step of the core. */
void recall_ended_tell(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
/* Does this row record a recall that another node of the author's agency made on behalf of a lost node (withdraw_for)? All nodes
   remove such a block, as after a recall by the author itself, so a node without the block is not regarded as lacking data. */
bool recall_for_lost(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall_row *row);
/* Did this node make the row when it removed items by its own decision (withdraw_bar)? */
bool recall_only_here(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall_row *row);
/* Records that this node removed items of a block by its own decision, in addition to items that were recalled on behalf of the
   block's lost author node. The recall alone removes the same items at all nodes; after this further removal, this node counts as
   lacking data that others have. */
void recall_ended_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t block);
/* Schedules a block, whose items the current commit removes, to be recorded as erased once the store's files have been
   rewritten. */
void recall_await_erased(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
/* Records a RECALL entry that is being stored with this batch and ticket. */
void recall_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry, uint64_t ticket);
/* Must this future-dated recall still wait? It waits for its date, or for a message that confirms that the author intended it.
   PROTOCOL.md 5.6 */
bool recall_waits(struct engine *engine, struct recall_waiting *waiting);
void recall_truncate(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

/* Did another node seal this block to this node? The result is unknown until the key process has checked the block's epoch; a
   recall that arrives together with the epoch does not wait for that. Leaves the block's entry in engine->scratch_entry. */
enum ours recall_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);

/* Avoids storing items twice. After a partial recall, the author republishes the block's remaining items in a new block that begins
   with a recall notice. If `first`, the first item of the block being read, is such a notice and the remaining items are already
   stored here, records in `batch` that the new block refers to their existing pages, and returns true. *holder is then the number
   of the block that those pages belong to. */
bool recall_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, struct bytes first,
                  uint64_t *holder);
/* Call when a block's items have been stored. Makes any recall that waits for this block look for the items again. A recall that is
   dated in the future can be waiting like this, and the block that republishes the items that were not recalled may even have
   arrived first. */
void recall_came(struct engine *engine, const struct page_head *head);
/* True if reading block `seq` must wait. When only some items of a block are recalled, the author republishes the rest in a new
   block. Such a block waits while recalls are in progress that will record where the old block's items are stored. `first`: the
   first item of block `seq`, which shows whether it is such a block. */
bool recall_early(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes first);
/* Called while recalled items are removed from the block at `place`. The author republishes the block's other items in a new block;
   this function records now, for that new block, where those items are stored. It cannot wait for the new block's payload, which
   never arrives if the new block is itself recalled first. */
void recall_alias_ahead(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                        const struct recall_place *place, const struct recall *recall);

/* --- withdraw.c: removing and erasing objects --- */
/* Removes the items selected in `marked` from the store's pages, which `place` locates, and from the index. Returns the number of
   items removed. */
size_t withdraw_items(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                      const struct recall *marked, enum tombstone_cause cause);
/* Erases the encrypted payload of block `seq`, and subtracts it from the count of blocks read and from the payload bytes that its
   author has stored here. */
void withdraw_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* call when the store commit `ticket` is on disk, so that the recalls and erasures that waited for that commit can continue */
void withdraw_stored(struct engine *engine, uint64_t ticket);
void withdraw_pump(struct engine *engine); /* continues all pending withdrawals and erasures */
/* True if objects that this node has recalled may still be in the store's pages. */
bool withdraw_waits(const struct engine *engine);
/* Erases a block's encrypted payload at this node, because the items selected in `marked` could be restored from it, and refuses
   that payload from then on, as if the author had recalled the items. Does the same for later blocks that republish the block's
   items. No other node is told. */
void withdraw_bar(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block, const struct recall *marked);
/* Repeats the receipt for a recall in a lost node's place. Two nodes may have made the same one, and the later waits anew. */
void withdraw_said_again(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t block);
#define RECALL_DAMAGE_MS 1000 /* between attempts to read a recalled block */
/* Carries out the recalls that have waited for the disk, if it can be read again. Call before objects are shown: until then,
   what such a recall has ended counts. */
void withdraw_retry(struct engine *engine);
/* Can the pages be read from which the recall removes items, and those with shares of them? */
bool withdraw_readable(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct recall *recall);
/* Carries out a recall that an agency makes on behalf of its lost node, which published the items (lost_recall.h): removes the
   items selected in `recall`, drops the payload, and sends receipts. `written_ms`: the date of the statement. */
void withdraw_for(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], const struct recall *recall, enum recall_cause cause,
                  uint64_t written_ms);
/* Answers a recall made on behalf of a lost node with a receipt that says that this node holds none of the block's items. */
void withdraw_none(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block);
/* Partial recalls move a block's remaining items to a new block. Follows these moves, and updates `recall` to the block that now
   carries its items. False: none of them is left. */
bool withdraw_today(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct recall *recall);
/* Commits a batch that changes pages. No other commit may change pages until this one has completed. */
void withdraw_commit(struct engine *engine, struct store_batch *batch);

/* --- relayed_receipts.c: receipts to the original authors of objects that agency `via` forwarded in a block now recalled --- */
/* Call before the items selected in `marked`, which the agency `via` passed on as shares, are removed from the pages at `place`.
   Sends their original authors a "withdrawn" receipt; the "erased" receipt follows later. */
void relayed_receipt_withdrawn(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               uint64_t block, const uint8_t via[static AGENCY_ID_BYTES], const struct recall_place *place,
                               const struct recall *marked);
/* How far this node has come with its shares of that item. RECALL_WITHDRAWN also if it cannot tell. */
enum recall_state relayed_receipt_state(struct engine *engine, const struct recall_receipt_ask *ask);
/* Sends the "erased" receipts that no longer wait for this agency's own readers. */
enum err relayed_receipts_release(struct engine *engine, struct store_batch *batch);
/* Call when the block is erased from the files, apart from what a hold keeps. */
void relayed_receipt_erased(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                            uint64_t block, const uint8_t via[static AGENCY_ID_BYTES]);

/* --- recall_make.c: writing this node's RECALL entries --- */
/* The block of this node's log that now carries the items in the holder's pages. */
uint64_t recall_carrier(struct engine *engine, uint64_t holder);
/* Adds this node's item at store position `cursor` to the items that the task recalls. */
enum err recall_task_add(struct engine *engine, struct recall_task *task, uint64_t cursor);
void recall_task_go_on(struct engine *engine, struct recall_task *task);
/* True once all RECALL entries that this recall task has to write to this node's log are stored. */
bool recall_task_done(const struct engine *engine, const struct recall_task *task);
void recall_task_free(struct recall_task *task);

/* --- recall_due.c: this agency's recalls that some reader has not answered yet --- */
/* At the start, and when a reader is pinned again: no recall has waited for it meanwhile. */
enum err recall_due_load(struct engine *engine);
void recall_due_add(struct engine *engine, struct own_block block, const struct own_recall *recalled, bool before);
memory_handler recall_due_learned;
memory_handler recall_due_heir; /* call when a restored reader becomes known: it may reopen a recall */
/* call when a reader's receipt for the recalled block has arrived: schedules a new check of which readers have not answered yet */
void recall_due_again(struct engine *engine, uint64_t block);
/* A reader that was not known when the recall was complete has yet to erase: it is asked like any other. */
void recall_due_reopen(struct engine *engine, struct own_block block, const struct own_recall *recalled);
void recall_due_pump(struct engine *engine);
/* Counts of recalled blocks that still lack a receipt, of those overdue by a day, and of the missing receipts. */
struct recall_dues {
    uint64_t waiting, overdue, receipts;
};
struct recall_dues recall_due_count(const struct engine *engine);

/* --- expiry.c: removing expired objects --- */
void expiry_pump(struct engine *engine);

/* --- retention.c: the policy's limits on how long received objects are kept --- */
/* For a received block that has no pages of its own, because its items are already stored in the pages of block `holder`: schedules
   the received block's payload for erasure when the first of those items expires. */
void retention_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t holder,
                     const struct block *block);
/* Erases a block's payload whose retention time is over. If this node's policy ended the retention before the expiry date that the
   author set, the payload is never accepted from the mesh again. */
void retention_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                       uint64_t now_ms);
/* At startup: if the retention limits in the policy file changed since the last start, schedules other agencies' pages for a
   check. */
enum err retention_load(struct engine *engine);
void expiry_anew(
    /* Makes the sweep for expired objects start over at once. Call after retention_load in a running node, so that objects whose
       new retention dates are long past are removed too. */
    struct engine *engine);

#endif
