/* publisher: drafts, signs, stores and distributes the entries and blocks of this node's log. publisher_open.c decides whether the
   log may be written. publisher_known.c finds items that were published before. publish/items.h decides which items may be
   published. */
#ifndef NODE_PUBLISHER_H
#define NODE_PUBLISHER_H

#include "gossip/core/action.h"
#include "gossip/core/audience.h"
#include "gossip/core/author.h"
#include "gossip/policy/policy.h"
#include "node/access/tokens.h"
#include "node/control/scope.h"
#include "node/engine/runtime/principal.h"
#include "node/control/protocol.h"
#include "node/engine/ownlog/inflight.h"
#include "node/engine/runtime/counters.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/runtime/state.h"

struct engine;
struct client;

#define PUBLISHER_DRAFTS_MAX  8
#define PUBLISHER_HITS_MAX    64 /* index matches for one object id that fit without a heap allocation */
#define PUBLISHER_READERS_MAX 8
#define PUBLISHER_EXPIRE_MS   (75ull * 24 * 3600 * 1000)

/* An entry of this node's log in progress: drafted, then signed, then stored and distributed. */
struct draft {
    uint64_t seq; /* the entry's sequence number in the log; 0: free slot */
    enum entry_type type;
    struct buf entry; /* the encoded entry: header and body, then the signature */
    struct buf payload;
    struct block *block;       /* the plaintext items, kept to build the store's pages; returned to the pool afterwards */
    struct store_batch *batch; /* the store batch to write into; set only while the gossip core processes the draft */
    struct block_body body;
    struct buf readers;        /* for an EPOCH entry, the recipients' node ids; for KEM_TEXTS, the secrets for pairs_keep */
    unsigned strength;         /* for EPOCH and BLOCK entries: the kinds of keys that protect the epoch for every recipient */
    struct buf recipients;     /* for a BLOCK entry: the recipients' agency ids, for the ledger */
    struct buf withheld;       /* for a BLOCK entry: the group members excluded from it (ownlog/exclusion.h) */
    struct ledger_basis cause; /* for a BLOCK entry: why its items may be disclosed, for the ledger */
    /* for a BLOCK entry: older versions to recall, as the new ones go to fewer agencies (recall/narrow.h) */
    struct buf narrowed;
    struct buf moved;            /* for a BLOCK entry with republished items: their previous store positions */
    struct buf away;             /* for a BLOCK entry: ids of recipients that we cannot encrypt for yet (ownlog/owed.h) */
    bool named, everybody, copy; /* for a BLOCK entry: the flags of the same names in its struct publication */
    bool given;                  /* the entry has been passed to the gossip core */
    bool waits;                  /* the entry is signed, and waits to be passed to the gossip core */
    bool joined;                 /* the entry must be stored atomically with the next draft */
    uint64_t ticket;
};

/* Collects items of one publication until they are sealed into a block. */
struct builder {
    struct block *block;
    uint64_t valid_until_ms; /* the latest expiry of its items; UINT64_MAX if one has no end */
    struct ledger_basis cause;
    struct buf recent;   /* its items' 8-byte hashes in publisher->inflight; removed there if the builder is dropped */
    struct buf narrowed; /* store positions (8 bytes each) of older versions to recall, as the new ones go to fewer agencies */
    struct buf moved;    /* previous store positions of republished items, 8 bytes each; empty: none */
};

/* The cached last policy decision of a publication, with all its inputs. */
struct decision {
    uint64_t made_ms; /* when the decision was made; 0: nothing is cached */
    uint64_t facts;   /* engine->facts_changes when the decision was made */
    enum tlp tlp;
    uint64_t until_ms;
    char type[ITEM_TYPE_BYTES_MAX + 1];
    uint8_t marks[256];
    size_t marks_bytes;
    bool agreements;                                       /* there is a sharing agreement with at least one recipient */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]; /* the agreement clauses that cover the item */
    struct verdict verdict;
};

/* The user for whom a client publishes, and which stored objects that user may see (publish/sender.h). */
#define SENDER_SOURCE_BYTES 400 /* size limit of the user's declaration of where values come from */
struct sender {
    bool set; /* false: the node itself republishes items that were approved before */
    /* the output channel (command line, web ...) whose policy limits what the user reads */
    enum policy_exit exit;
    unsigned labels;                          /* the labels that the user may read, as bits of enum tlp */
    char who[TOKENS_NAME_BYTES_MAX + 1];      /* name of the user's access token; "": the account that the node runs under */
    char by[PRINCIPAL_TEXT_BYTES];            /* the user's name in the ledger; "": the node itself */
    uint32_t uid;                             /* uid of the requesting process, if `by` is set */
    struct scope scope;                       /* the groups that the user may see */
    char own_source[SENDER_SOURCE_BYTES + 1]; /* the user's statement of where the values were independently obtained; "": none */
    /* The strictest label, and the groups, of stored objects that the user may replace with a newer version. */
    enum tlp replace_max;
    struct scope replace_scope;
    /* the last statement of an independent source (the user's or the policy file's) that let a value pass; null: none */
    const char *relied;
    const char *told; /* the last statement of an independent source that was written to the ledger */
};

/* Are there objects that the user may not replace? */
static inline bool sender_limited(const struct sender *sender) { return sender->set && sender->who[0] != 0; }
/* May the user replace this item, and so have it recalled from readers that the new version leaves out? */
bool sender_replaces(const struct sender *sender, const struct item *held);

/* One publish operation: its recipients, its label, and the state of the items submitted so far. */
struct publication {
    bool open;
    bool lint; /* dry run: report the policy's decisions, but publish nothing */
    enum tlp tlp;
    bool named;
    /* rows: agencies listed in the ANSWER_AUDIENCE reply, including group members that we cannot encrypt for */
    size_t recipients, rows;
    bool group_set; /* the publication goes to a group */
    uint8_t group_id[HASH_BYTES];
    uint64_t group_changes;      /* the group's change counter when the recipients were resolved */
    uint64_t recipients_changes; /* engine->recipients_changes when the recipients were resolved */
    enum tlp ceiling;            /* the strictest label that all of the named groups allow */
    struct buf withheld;         /* group members that are excluded for good (ownlog/exclusion.h); empty: nobody */
    bool everybody;              /* the publication goes to all currently pinned agencies, without exception */
    bool copy;                   /* it resends objects published before, to agencies that lack them */
    bool acknowledged;           /* its objects come from the outbox, so the client was already told that they are accepted */
    struct audience audience;
    unsigned needs;          /* the kinds of keys (ML-KEM, pre-shared) that must protect its blocks */
    struct sender user;      /* who publishes; unset: the node republishes items that were approved before */
    struct bytes references; /* the current item's references to other objects, as the client extracted them */
    struct bytes answers;    /* the operator's decisions on the item's unknown markings, for the ledger; empty: none were needed */
    struct buf answers_told; /* the value of `answers` that was last written to a ledger row of its own */
    struct decision decision;
    struct builder builders[CARRIAGE_DIRECT + 1];
    uint64_t accepted, known, refused;
    char refused_rule[COUNTERS_RULE_BYTES]; /* the rule that refused the first refused item; "": none */
    uint64_t last_seq;                      /* the last log entry that carries items of this publication; 0: none */
    bool boxed;                             /* the publication is queued in the outbox */
    struct buf agencies; /* ids of all recipients, including this agency: for the policy decisions and the outbox */
    struct buf away;     /* recipients that we cannot encrypt for now; they get the objects later (ownlog/owed.h) */
    /* An object that is already stored goes only to the agencies that lack it. These fields describe the item that was checked
       last. */
    bool parts;       /* the item comes from a client or the outbox, so it may go to only some recipients */
    uint64_t held;    /* store position of this node's earlier item with the same content */
    bool unmarked;    /* the item is now published to all agencies, but its stored duplicate was not */
    struct buf lacks; /* ids of the agencies that lack the item; empty: it goes to all, or to nobody */
    struct buf owing; /* already stored items that some recipients must still get (struct owed_note) */
    struct buf box;   /* accepted items that are in no outbox record yet: flags (1 byte), length (4), encoded item */
    uint64_t box_items;
    uint64_t box_ticket; /* id of the commit that writes the publication's last outbox record */
};

struct publisher {
    struct author *author;                     /* this node's state for sealing blocks, in guarded memory */
    struct draft drafts[PUBLISHER_DRAFTS_MAX]; /* ring buffer of entries in progress, ordered by seq */
    size_t first, count;
    uint64_t head; /* sequence number of the last entry that was drafted */
    uint8_t head_id[HASH_BYTES];
    uint64_t shared_seq; /* sequence number of the last drafted entry with ML-KEM ciphertexts (KEM_TEXTS) */
    uint64_t durable;    /* sequence number of this node's last entry that is synced to disk */
    uint64_t joined_tickets[PUBLISHER_DRAFTS_MAX];
    size_t joined_count; /* drafts passed to the gossip core whose common batch is about to be committed */
    struct block *pool[2 * PUBLISHER_DRAFTS_MAX + 2 * CONTROL_CLIENTS_MAX];
    size_t pool_count, blocks_out; /* blocks_out: blocks taken from the pool and not yet returned */
    struct inflight inflight;      /* hashes of items that are accepted but not stored yet, to detect duplicates */
    uint64_t hits_few[PUBLISHER_HITS_MAX], *hits_all;
    const uint64_t *hits; /* store positions of the items with the id that was looked up last */
    size_t hit_count;
    struct buf same;      /* the `hits` with the same content as the new item: store position (8 bytes), block number (8) */
    uint64_t before;      /* store position of this node's item that the new item updates; 0: none */
    bool unmarked_change; /* the new item differs from our stored version, but has the same `modified` time */
    struct block_readers {
        uint64_t block, epoch;
        struct buf node_ids;
    } readers[PUBLISHER_READERS_MAX]; /* cache of the recipient nodes of this node's blocks, replaced round-robin */
    size_t readers_next;
};
MODULE_STATE(publisher);

/* Returns an empty block for this node's items. Null: out of memory. */
struct block *publisher_block_take(struct engine *engine);
void publisher_block_give(struct engine *engine, struct block *block); /* returns a block to the pool; accepts null */
enum err publisher_init(struct engine *engine) MUST_USE;
void publisher_free(struct engine *engine);
/* Starts a new entry of this node's log. ERR_BUSY: too many entries are in progress, or this node's log is behind: try again
   later. */
enum err publisher_entry(struct engine *engine, enum entry_type type, struct bytes body) MUST_USE;
/* Prepares to encrypt for these recipients: drafts the log entries that share ML-KEM secrets with new ones, then sets each
   recipient's secrets (slots.h). ERR_BUSY: too many log entries are in progress to draft those now. */
enum err publisher_slots(struct engine *engine, struct audience *audience) MUST_USE;
/* Adds an encoded control message to the publication's block, unless it is already published. `cause`: why the object that the
   message carries may be disclosed, if it carries one. ERR_BUSY, ERR_MEMORY. */
enum err publisher_statement(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                             const struct ledger_basis *cause) MUST_USE;
/* Adds an item that was published earlier, at store position `before`, to a block of the publication, without any checks. ERR_BUSY,
   ERR_MEMORY. */
enum err publisher_put(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                       uint64_t before) MUST_USE;
/* Checks that `drafts` more log entries can be started. ERR_BUSY: too many are in progress, or this node's log cannot be written
   now. */
enum err publisher_room(struct engine *engine, size_t drafts) MUST_USE;
/* Adds an encoded item to the publication's open block for this delivery mode (`carriage`: relayed or direct). */
enum err publisher_block_put(struct engine *engine, struct publication *publication, enum carriage carriage,
                             const struct item *item, struct bytes encoded) MUST_USE;
/* Turns the publication's open blocks into log entries. ERR_BUSY: try later. ERR_DENIED: a recipient's keys have changed, and no
   longer meet the policy. */
enum err publisher_flush(struct engine *engine, struct publication *publication) MUST_USE;
void publisher_drop(struct engine *engine, struct publication *publication);
void publisher_signed(struct engine *engine, uint64_t seq, const uint8_t *signature);
void witness_work(struct engine *engine);    /* witness.c: publishes a signed checkpoint of the ledger to partners */
void publisher_go_on(struct engine *engine); /* resumes waiting log entries, if this node's log may be written now */
/* Makes all pending log entries from number `seq` on atomic: after a crash, all or none are stored. Call it before any of them can
   be signed. */
void publisher_join(struct engine *engine, uint64_t seq);
/* call when this node's log has forked: drops the entries not yet passed to the gossip core */
void publisher_stop(struct engine *engine);
void publisher_key_restarted(struct engine *engine);
/* Adds a payload or an entry of this node to the batch of its draft. Returns the draft, so that the caller can add more to the
   batch. Null: the engine is stopping. */
struct draft *publisher_store_payload(struct engine *engine, const struct action *action, struct page_head *head);
const struct draft *publisher_store_entries(struct engine *engine, const struct action *action, struct store_batch **batch);
/* Handles a completed commit; call it after the gossip core was told. Sets `type` to the type of this node's entry that is now
   durable. */
bool publisher_stored(struct engine *engine, uint64_t ticket, enum entry_type *type);
/* May this node's log be written now? */
bool publisher_open(const struct engine *engine, const char **why);
/* Returns a reason why this node's log may not be written, whichever peers are reachable; null: there is none. */
const char *publisher_barred(const struct engine *engine);
/* Are publications accepted, into blocks or into the outbox? `why` is the reason for a refusal or a wait; otherwise null. */
bool publisher_accepts(const struct engine *engine, const char **why);
/* Looks up the item's id in the index, and puts the matching store positions into publisher->hits. */
void publisher_find(struct engine *engine, const struct item *item);
/* Was this item published before to all recipients of this publication? If publication->parts is set, also lists the agencies that
   lack it in publication->lacks. */
bool publisher_known(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags);
void publisher_known_none(struct engine *engine); /* call instead of publisher_known if no stored item has the item's id */
void publisher_known_free(struct engine *engine);
/* publisher_same finds this node's items with the same content as `item`. publisher_reads checks whether `node_id` is a reader of
   one of them; with `copies`, only items that were sealed again count. */
void publisher_same(struct engine *engine, const struct item *item);
bool publisher_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], bool copies);

/* --- own_row.c: ledger rows for this node's blocks --- */
/* Adds the ledger row for a block of this node, before its batch is committed. The row's `to` lists the other agencies that can
   read the block. */
void ledger_out(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Writes the ids of the agencies that this publication is encrypted for to `out`, for the ledger row of its block. */
void ledger_recipients(struct engine *engine, const struct publication *publication, struct buf *out);

#endif
