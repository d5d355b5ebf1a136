/* recalls: what was taken back, at this node: by authors, by itself, and by time. recall_entry.c notes what RECALL entries say and knows where
   a block's items stand; withdraw.c takes them out, and tells the author; recall_receipt.c keeps what readers tell of own ones;
   recall_make.c recalls own objects; recall_ask.c answers clients; expiry.c takes out what is over.

   In the store's meta: "recall/NODE/BLOCK" what is known of a recalled block; "alias/NODE/BLOCK" a replacement whose items stand in
   the pages of the block replaced: where; "meant/NODE/BLOCK" that its author meant a recall that is dated ahead; "recall-now/BLOCK" which
   own block replaces this one now; "receipt/BLOCK/NODE" that a reader erased it, and with "/w" behind that it withdrew it;
   "third/BLOCK/NODE/INDEX" likewise of one who got the object from another reader; "secret/recalled/MARK/BLOCK" that an object was recalled, under a keyed hash of its id. */
#ifndef NODE_RECALLS_H
#define NODE_RECALLS_H

#include "gossip/recall.h"
#include "node/engine/ownlog/epochs.h"
#include "node/engine/runtime/clock_check.h"
#include "node/engine/recall/tombstones.h"
#include "node/engine/objects/recall_rows.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/policy/lifetime.h"
#include "node/engine/recall/returning.h"
#include "node/engine/runtime/records.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

#define RECALL_TICKET    (1ull << 62) /* no ticket of the core or the outbox has this bit alone */
#define RECALL_IDS_MAX   4096         /* objects in one request */
#define RECALL_ROUND_MS  500          /* from the first thing taken out to the round that erases it */
#define RECALL_AGAIN_MS  60000        /* from a round that could not rewrite all files to the next */
#define RECALLS_LEFT_MAX 64           /* tasks whose clients went away */
#define EXPIRY_PAGES_MAX 128          /* looked at in one go */

struct engine;
struct client;
struct frame;

/* A recalled block on its way: noted, until its entry is stored; withdrawn, until the round is over. */
struct recall_waiting {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t block, replacement; /* 0: none */
    uint64_t ticket;             /* of the entry's commit; 0: stored */
    uint64_t dated_ms;           /* the entry's date, when that lay ahead; 0: the core knows of the recall */
    uint64_t look_ms, pause_ms;  /* of such a one: when to look at it next, monotonic, and how long it was until then */
    bool traced;                 /* and it is noted where the items of the block that replaces it stand */
    bool came;                   /* the block has pages since a moment ago, perhaps not on the disk yet */
    bool withdrawn;
    bool begun; /* a round that erases it, or nothing has to be erased */
    uint64_t round;
};

/* An own item that is to be recalled, by the block whose pages hold it. */
struct recall_item {
    uint64_t holder;
    uint32_t index;
};
struct recall_task {
    bool active;
    enum recall_cause cause;
    struct buf reason;
    struct recall_item *items;
    size_t item_count, item_capacity, at;
    size_t sorted; /* as many are in order */
    bool failed;   /* some block could not be recalled */
    uint64_t objects, last_seq;
    uint64_t tag; /* of the client that waits */
};
CLIENT_STATE(recall_task);

/* What a reader said of a recalled block. */
struct receipt {
    enum recall_state state;
    uint64_t count, withdrawn_ms, erased_ms;
    uint8_t via[AGENCY_ID_BYTES]; /* of a third reader's: who passed it on */
};
SCHEMA_FOR(receipt);

/* An own recalled block that some reader may not have erased yet. */
struct recall_due {
    uint64_t block, noted_ms, said_ms; /* said_ms: when it was last said to be overdue; 0: never */
    uint32_t waiting;                  /* readers: pinned, not revoked, and not known to have erased it */
    uint64_t look_ms;                  /* monotonic: when to look at it next; 0: in its turn, within minutes */
    bool before;                       /* from before the start: that it is complete is no news then */
};
#define RECALL_DUE_MAX    65536 /* blocks followed; of more only `comity recall status` tells */
#define RECALL_OVERDUE_MS (24ull * 3600 * 1000)

struct recalls {
    struct recall_due *due; /* in the order of their noting */
    size_t due_count, due_capacity, due_at;
    uint64_t due_next_ms;       /* the earliest of their look_ms, or earlier; UINT64_MAX: none has one */
    uint64_t due_look_ms;       /* monotonic: when some are looked at again without a receipt */
    struct returning returning; /* returning.h: what does not come back by itself */
    struct recall_waiting *waiting;
    size_t count, capacity;
    bool writing; /* pages are being changed: one commit at a time, so that none is changed twice from the same state */
    uint64_t ticket, tickets;
    uint64_t round_due_ms;     /* 0: nothing to erase */
    uint64_t expired_until_ms; /* all that fell due before was looked at */
    uint64_t due_ms;           /* when the loop has to come back; UINT64_MAX: when something happens */
    uint64_t sweep_due_ms;     /* when what falls due is looked at next */
    uint64_t items_expired;
    uint64_t made_seq; /* the last RECALL made here: the next begins when it is stored, for it may be about the same pages */
    struct recall_task expired;                /* own objects that are over */
    struct recall_task left[RECALLS_LEFT_MAX]; /* begun by clients that went away: they are finished all the same */
    size_t left_count;
    struct records orders;  /* orders.h: what other nodes of this agency are to take back, too */
    bool orders_due;        /* some may not be carried out here yet */
    bool orders_told;       /* the other nodes are to hear of a change */
    struct records holds;   /* holds.h: what a court has ordered to keep */
    struct records notices; /* notices.h */
    struct buf keeping;     /* of that, what is leaving the pages now */
    /* lost_recall.h: */
    bool lost_due;          /* something may be there to be taken out */
    struct buf lost_blocks; /* of which something is to be taken out when they come: node 16, block 8 */
    uint64_t lost_again_ms; /* when to look for them again, although none came */
};
MODULE_STATE(recalls);

/* --- recall_entry.c --- */
enum err recalls_load(struct engine *engine) MUST_USE; /* at the start, once logs are in the core */
/* Tells the core again what was recalled of a log that it forgot: its agency is pinned again. */
enum err recalls_load_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) MUST_USE;
void recalls_free(struct engine *engine);
/* Taken out with the commit under way; noted as erased after the next round. */
/* The core hears that this node took out a block by itself, before its author's date: then it lacks it. Not from within a step. */
void recall_ended_tell(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
void recall_await_erased(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);
/* A RECALL entry that is being stored with this batch and ticket. */
void recall_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry, uint64_t ticket);
/* One that is dated ahead: does it wait for its date, or for a notice that says that its author meant it? PROTOCOL.md 5.6 */
bool recall_waits(struct engine *engine, struct recall_waiting *waiting);
void recall_truncate(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

/* Is this block sealed to this node, by another one? Unknown until the key process has looked at its epoch, which a recall that comes along
   with it does not wait for. The block's entry is in engine->scratch_entry then. */
enum ours recall_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block);

/* A block that is being read begins with this item: when it is the notice of a replacement whose items stand here already, that is noted
   in the batch, and it gets no pages; *holder is then the block whose pages they are. */
bool recall_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, struct bytes first,
                  uint64_t *holder);
/* This block gets pages now: its recall may wait for its date, and what replaces it may have come first. */
void recall_came(struct engine *engine, const struct page_head *head);
/* Likewise: are recalls under way that say where the block stands which it replaces? Then it has come too early to be read. */
bool recall_early(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes first);
/* The block in this place is being withdrawn: where what stays of it stands is noted for the block that replaces it, which may be recalled
   before its payload comes, and then never will. */
void recall_alias_ahead(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                        const struct recall_place *place, const struct recall *recall);

/* --- withdraw.c --- */
/* Takes the marked items of the holder out of its pages and the index; returns how many were there. */
size_t withdraw_items(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                      const struct recall *marked, enum tombstone_cause cause);
/* The payload goes, and out of what is counted. */
void withdraw_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
void withdraw_stored(struct engine *engine, uint64_t ticket); /* a commit has completed */
void withdraw_pump(struct engine *engine);                    /* goes on with all of it */
/* Does anything that this node recalled still stand in its pages? */
bool withdraw_waits(const struct engine *engine);
/* The block's payload could bring its items back: it goes, and is never taken again, as if its author had recalled these; nobody else hears
   of that. So for the blocks in which the author sealed again what stayed of this one. */
void withdraw_bar(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block, const struct recall *marked);
/* Takes the marked items out because another node of their author's agency says so (lost_recall.h), and says receipts. False: they are not here. */
bool withdraw_for(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], const struct recall *recall, enum recall_cause cause) MUST_USE;
/* A receipt on its way; to whom is to be filled in. */
struct statement recall_receipt_statement(const struct recall_receipt *receipt);
/* The answer of a node that holds nothing of such a block. */
void withdraw_none(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block);
/* The block that carries the marked items today, where the author's own recalls have left any. False: there are none. */
bool withdraw_today(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct recall *recall);
/* The commit that changes pages: nothing else changes any until it has completed. */
void withdraw_commit(struct engine *engine, struct store_batch *batch);

/* --- relayed_receipts.c: objects of other authors in a recalled block, which `via` had passed on --- */
/* Before the marked items leave the pages of `place`: their authors are told, and will be told that they are erased. */
void relayed_receipt_withdrawn(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               uint64_t block, const uint8_t via[static AGENCY_ID_BYTES], const struct recall_place *place,
                               const struct recall *marked);
void relayed_receipt_erased(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                            uint64_t block, const uint8_t via[static AGENCY_ID_BYTES]);

/* --- recall_make.c --- */
enum err recall_task_add(struct engine *engine, struct recall_task *task, uint64_t cursor) MUST_USE; /* an own item */
void recall_task_go_on(struct engine *engine, struct recall_task *task);
bool recall_task_done(const struct engine *engine, const struct recall_task *task); /* all its entries are stored */
void recall_task_free(struct recall_task *task);

/* --- recall_ask.c --- */
enum err recall_ask_go_on(struct engine *engine, struct client *client) MUST_USE;
/* The client goes: what it began goes on without it, in memory. After a crash in between the same request does what is left. */
void recall_ask_leave(struct engine *engine, struct client *client);
void recall_ask_pump(struct engine *engine);

/* --- recall_receipt.c --- */
void recall_receipt_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* Who this block was sealed to, the own node left out, and what each said of it. */
typedef void recall_reader(void *context, uint64_t block, const uint8_t *node_id, const struct receipt *receipt);
void recall_readers(struct engine *engine, uint64_t block, recall_reader *visit, void *context);
/* Those who said that they had something of it from one of its readers. Who has not said so is not known here. */
void recall_thirds(struct engine *engine, uint64_t block, recall_reader *visit, void *context);

/* --- recall_due.c: own recalls that readers have not answered yet --- */
void recall_due_add(struct engine *engine, uint64_t block, uint64_t noted_ms, bool before);
void recall_due_again(struct engine *engine, uint64_t block); /* a receipt came */
void recall_due_pump(struct engine *engine);
/* Blocks that wait for a reader, those of them that have for a day, and the receipts that are missing. */
struct recall_dues {
    uint64_t waiting, overdue, receipts;
};
struct recall_dues recall_due_count(const struct engine *engine);

/* --- expiry.c --- */
void expiry_pump(struct engine *engine);

/* --- retention.c --- */
/* A block that came and whose items stand in the holder's pages: its payload goes when the first of them is over. */
void retention_alias(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t holder,
                     const struct block *block);
/* A payload that is due: it goes, and does not come back where the policy ended it before its author does. */
void retention_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                       uint64_t now_ms);
/* At the start: has the policy file another maximum than at the last start? */
enum err retention_load(struct engine *engine) MUST_USE;

#endif
