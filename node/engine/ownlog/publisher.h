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
#define PUBLISHER_HITS_MAX    64 /* hits for one id that need no allocation */
#define PUBLISHER_READERS_MAX 8
#define PUBLISHER_EXPIRE_MS   (75ull * 24 * 3600 * 1000)

/* An entry of this node in progress: drafted, then signed, then stored and distributed. */
struct draft {
    uint64_t seq; /* 0: free */
    enum entry_type type;
    struct buf entry; /* header and body, then the signature */
    struct buf payload;
    struct block *block;       /* for its pages; goes back to the pool */
    struct store_batch *batch; /* set while the draft is being passed to the core */
    struct block_body body;
    struct buf readers;          /* EPOCH: node ids of the audience; KEM_TEXTS: for pairs_keep */
    unsigned strength;           /* EPOCH, BLOCK: of the epoch's weakest slot */
    struct buf recipients;       /* BLOCK: agency ids, for the ledger */
    struct buf withheld;         /* BLOCK: the exclusion list (node/engine/ownlog/exclusion.h) */
    struct ledger_basis cause;   /* BLOCK: the disclosure basis, for the ledger */
    struct buf narrowed;         /* BLOCK: older versions that some of their readers lose (node/engine/recall/narrow.h) */
    struct buf moved;            /* BLOCK: the previous cursors of its items */
    struct buf away;             /* BLOCK: ids of recipients that could not be sealed to (node/engine/ownlog/owed.h) */
    bool named, everybody, copy; /* BLOCK: copied from its publication */
    bool given;                  /* passed to the core */
    bool waits;                  /* signed, and waiting to be passed to the core */
    bool joined;                 /* stored atomically with the next draft */
    uint64_t ticket;
};

/* The items of one publication that wait for a block. */
struct builder {
    struct block *block;
    uint64_t valid_until_ms; /* the latest expiry of its items; UINT64_MAX if one has no end */
    struct ledger_basis cause;
    struct buf recent;   /* its items' marks in the inflight table, 8 bytes each; removed if the builder is dropped */
    struct buf narrowed; /* cursors of older versions, 8 bytes each */
    struct buf moved;    /* the previous cursors of its items, 8 bytes each; empty: none */
};

/* The cached last policy decision of a publication, with all its inputs. */
struct decision {
    uint64_t made_ms; /* 0: none */
    uint64_t facts;   /* engine->facts_changes at that time */
    enum tlp tlp;
    uint64_t until_ms;
    char type[ITEM_TYPE_BYTES_MAX + 1];
    uint8_t marks[256];
    size_t marks_bytes;
    bool agreements;                                       /* some reader has an agreement */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]; /* the clauses that cover the item */
    struct verdict verdict;
};

/* The user for whom a client publishes, and which stored objects that user may see (publish/sender.h). */
#define SENDER_SOURCE_BYTES 400 /* size limit of the user's declaration of where values come from */
struct sender {
    bool set;                                 /* false: the node itself republishes items that were approved before */
    enum policy_exit exit;                    /* the exit through which the user reads */
    unsigned labels;                          /* the labels that the user may read: bits of enum tlp */
    char who[TOKENS_NAME_BYTES_MAX + 1];      /* a token's name; "": the node's own user */
    char by[PRINCIPAL_TEXT_BYTES];            /* for the ledger; "": the node itself */
    uint32_t uid;                             /* of the requesting process, if `by` is set */
    struct scope scope;                       /* the groups that the user may see */
    char own_source[SENDER_SOURCE_BYTES + 1]; /* the user's declaration of an independent source for the values; "": none */
    /* The stored objects that the user may replace with a newer version: */
    enum tlp replace_max;
    struct scope replace_scope;
    const char *relied; /* the last declaration that a value needed, the user's or the policy file's; null: none */
    const char *told;   /* the last declaration that was written to the ledger */
};

/* Are there objects that the user may not replace? */
static inline bool sender_limited(const struct sender *sender) { return sender->set && sender->who[0] != 0; }
/* May the user replace this item, and so have it recalled from readers that the new version leaves out? */
bool sender_replaces(const struct sender *sender, const struct item *held);

/* A client's publication. */
struct publication {
    bool open;
    bool lint; /* only reports the decisions: nothing is published */
    enum tlp tlp;
    bool named;
    size_t recipients, rows; /* rows: of ANSWER_AUDIENCE, including group members that cannot be sealed to */
    bool group_set;          /* the publication goes to a group */
    uint8_t group_id[HASH_BYTES];
    uint64_t group_changes;      /* changes of the group's roster when it was resolved */
    uint64_t recipients_changes; /* engine->recipients_changes at that time */
    enum tlp ceiling;            /* the lowest of all groups named */
    struct buf withheld;         /* the permanent exclusion list (node/engine/ownlog/exclusion.h); empty: nobody */
    bool everybody;              /* for all agencies that are pinned now, and nobody was left out */
    bool copy;                   /* a copy of objects published before, for agencies that lack them */
    bool acknowledged;           /* its objects come from the outbox */
    struct audience audience;
    unsigned needs;          /* the strength without which no block is made */
    struct sender user;      /* unset: the node republishes items that were approved before */
    struct bytes references; /* of the current item, as the client found them */
    struct bytes answers;    /* answers about the item's markings, for the ledger; empty: none were needed */
    struct buf answers_told; /* the last answers of a publication that goes into the outbox */
    struct decision decision;
    struct builder builders[CARRIAGE_DIRECT + 1];
    uint64_t accepted, known, refused;
    char refused_rule[COUNTERS_RULE_BYTES]; /* the rule that refused the first refused item; "": none */
    uint64_t last_seq;                      /* last entry that carries its items; 0: none */
    bool boxed;                             /* the publication is queued in the outbox */
    struct buf agencies; /* ids of all recipients, including this agency: for the policy decisions and the outbox */
    struct buf away;     /* recipients that cannot be sealed to now; the objects are owed to them (node/engine/ownlog/owed.h) */
    /* A client's object that is already stored goes only to the agencies that lack it. For the item that was checked last: */
    bool parts;       /* the item comes from a client or from the outbox */
    uint64_t held;    /* the cursor of this node's item with the same content */
    bool unmarked;    /* the stored item was not published for everybody, but this one is */
    struct buf lacks; /* ids of the agencies that lack the item; empty: it goes to all, or to nobody */
    struct buf owing; /* the notes about those agencies (owed_note) */
    struct buf box;   /* accepted items that are in no outbox record yet: flags (1 byte), length (4), encoded item */
    uint64_t box_items;
    uint64_t box_ticket; /* of its last record */
};

struct publisher {
    struct author *author;                     /* guarded */
    struct draft drafts[PUBLISHER_DRAFTS_MAX]; /* ring, in order of seq */
    size_t first, count;
    uint64_t head; /* last drafted */
    uint8_t head_id[HASH_BYTES];
    uint64_t shared_seq; /* last KEM_TEXTS entry that was drafted */
    uint64_t durable;    /* last own entry that is synced */
    uint64_t joined_tickets[PUBLISHER_DRAFTS_MAX];
    size_t joined_count; /* drafts passed to the core whose batch is about to be committed */
    struct block *pool[2 * PUBLISHER_DRAFTS_MAX + 2 * CONTROL_CLIENTS_MAX];
    size_t pool_count, blocks_out; /* blocks_out: taken, and not given back yet */
    struct inflight inflight;      /* items in flight */
    uint64_t hits_few[PUBLISHER_HITS_MAX], *hits_all;
    const uint64_t *hits; /* the cursors found for the id that was looked up last */
    size_t hit_count;
    struct buf same;      /* the hits with the same content as the item: cursor (8 bytes), block (8) */
    uint64_t before;      /* the cursor of this node's item that the new item updates; 0: none */
    bool unmarked_change; /* the item differs from this node's item with the same `modified` */
    struct block_readers {
        uint64_t block, epoch;
        struct buf node_ids;
    } readers[PUBLISHER_READERS_MAX]; /* cache for this node's blocks, replaced in round-robin order */
    size_t readers_next;
};
MODULE_STATE(publisher);

/* Returns an empty block for this node's items. Null: out of memory. */
struct block *publisher_block_take(struct engine *engine);
void publisher_block_give(struct engine *engine, struct block *block); /* accepts null */
enum err publisher_init(struct engine *engine) MUST_USE;
void publisher_free(struct engine *engine);
/* Drafts an entry. ERR_BUSY: no draft is free, or this node's log is behind: try again later. */
enum err publisher_entry(struct engine *engine, enum entry_type type, struct bytes body) MUST_USE;
/* Prepares the audience for sealing: drafts the entries that share ML-KEM secrets with new readers, then fills the slots
   (slots.h). ERR_BUSY: no draft is free for those entries now. */
enum err publisher_slots(struct engine *engine, struct audience *audience) MUST_USE;
/* Adds a statement's item to the publication's block, unless it is already published. `cause`: the disclosure basis of the object
   that the statement carries, if any. ERR_BUSY, ERR_MEMORY. */
enum err publisher_statement(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                             const struct ledger_basis *cause) MUST_USE;
/* Adds an item that was published earlier, at cursor `before`, to a block of the publication, without any checks. ERR_BUSY,
   ERR_MEMORY. */
enum err publisher_put(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                       uint64_t before) MUST_USE;
/* ERR_BUSY: there is no room for that many drafts, or this node's log cannot be written now. */
enum err publisher_room(struct engine *engine, size_t drafts) MUST_USE;
/* Adds an encoded item to the block for this carriage. */
enum err publisher_block_put(struct engine *engine, struct publication *publication, enum carriage carriage,
                             const struct item *item, struct bytes encoded) MUST_USE;
/* Closes the publication's blocks. ERR_BUSY. ERR_DENIED: a reader's keys have changed, and no longer meet the requirements. */
enum err publisher_flush(struct engine *engine, struct publication *publication) MUST_USE;
void publisher_drop(struct engine *engine, struct publication *publication);
void publisher_signed(struct engine *engine, uint64_t seq, const uint8_t *signature);
void witness_work(struct engine *engine);    /* witness.c: publishes the end of the ledger to partners */
void publisher_go_on(struct engine *engine); /* continues waiting drafts, if this node's log may be written now */
/* Makes all drafts from this number on atomic: after a crash, all or none are stored. Call it before any of them can be signed. */
void publisher_join(struct engine *engine, uint64_t seq);
void publisher_stop(struct engine *engine); /* this node's log has forked: drops drafts not yet passed to the core */
void publisher_key_restarted(struct engine *engine);
/* Adds a payload or an entry of this node to the batch of its draft. Returns the draft, so that the caller can add more to the
   batch. Null: the engine is stopping. */
struct draft *publisher_store_payload(struct engine *engine, const struct action *action, struct page_head *head);
const struct draft *publisher_store_entries(struct engine *engine, const struct action *action, struct store_batch **batch);
/* Call it after the core was told of the commit. `type`: the type of the entry that is now durable. */
bool publisher_stored(struct engine *engine, uint64_t ticket, enum entry_type *type);
/* May this node's log be written now? */
bool publisher_open(const struct engine *engine, const char **why);
/* Returns a reason why this node's log may not be written, whichever peers are reachable; null: there is none. */
const char *publisher_barred(const struct engine *engine);
/* Are publications accepted, into blocks or into the outbox? `why` is the reason for a refusal or a wait; otherwise null. */
bool publisher_accepts(const struct engine *engine, const char **why);
/* Looks up the item's id, and puts the cursors into `hits` (publisher_known.c). */
void publisher_find(struct engine *engine, const struct item *item);
/* Was this item published before to all recipients of this publication? If the publication has `parts`, also fills its `lacks`.
   (publisher_known.c) */
bool publisher_known(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags);
void publisher_known_none(struct engine *engine); /* replaces publisher_known when no stored item has the item's id */
void publisher_known_free(struct engine *engine);
/* publisher_same finds this node's items with the same content as `item`. publisher_reads checks whether `node_id` is a reader of
   one of them; with `copies`, only items that were sealed again count. */
void publisher_same(struct engine *engine, const struct item *item);
bool publisher_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], bool copies);

/* --- own_row.c --- */
/* Adds the ledger row for a block of this node, before its batch is committed. The row's `to` lists the other agencies that can
   read the block. */
void ledger_out(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Collects the agencies that this publication is sealed to, for its draft. */
void ledger_recipients(struct engine *engine, const struct publication *publication, struct buf *out);

#endif
