/* publisher: entries and blocks of the own log: drafted, signed, stored, spread. publisher_open.c: may the log be written? publisher_known.c: what
   was published before? Which items may be published, publish/items.h says. */
#ifndef NODE_PUBLISHER_H
#define NODE_PUBLISHER_H

#include "gossip/action.h"
#include "gossip/audience.h"
#include "gossip/author.h"
#include "gossip/policy.h"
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
#define PUBLISHER_HITS_MAX    64 /* under one id, before memory is asked for */
#define PUBLISHER_READERS_MAX 8
#define PUBLISHER_EXPIRE_MS   (75ull * 24 * 3600 * 1000)

/* An own entry on its way: drafted, then signed, then stored and spread. */
struct draft {
    uint64_t seq; /* 0: free */
    enum entry_type type;
    struct buf entry; /* header and body, then the signature */
    struct buf payload;
    struct block *block;       /* for its pages; goes back to the pool */
    struct store_batch *batch; /* while it is being given */
    struct block_body body;
    struct buf readers;          /* EPOCH: node ids of the audience; KEM_TEXTS: for pairs_keep */
    struct buf recipients;       /* BLOCK: agency ids, for the ledger */
    struct buf withheld;         /* BLOCK: its author's word on who is left out (node/engine/ownlog/exclusion.h) */
    struct ledger_basis cause;   /* BLOCK: likewise */
    struct buf narrowed;         /* BLOCK: which older versions it takes from some of their readers (node/engine/recall/narrow.h) */
    struct buf moved;            /* BLOCK: where its items stood before */
    struct buf away;             /* BLOCK: agency ids: whom it was for, and could not be sealed to (node/engine/ownlog/owed.h) */
    bool named, everybody, copy; /* BLOCK: as of its publication */
    bool given;                  /* to the core */
    bool waits;                  /* signed, until it can be given */
    bool joined;                 /* stored together with the next one, or not at all */
    uint64_t ticket;
};

/* The items of one publication that wait for a block. */
struct builder {
    struct block *block;
    uint64_t valid_until_ms; /* latest of its items; UINT64_MAX when one has no end */
    struct ledger_basis cause;
    struct buf recent;   /* marks of its items in the publisher's table, 8 bytes each: taken out again if it is dropped */
    struct buf narrowed; /* cursors of older versions, 8 bytes each */
    struct buf moved;    /* where its items stood before, likewise; empty: nowhere */
};

/* The last decision of a publication, with all that it depended on. */
struct decision {
    uint64_t made_ms; /* 0: none */
    uint64_t facts;   /* engine->facts_changes then */
    enum tlp tlp;
    uint64_t until_ms;
    char type[ITEM_TYPE_BYTES_MAX + 1];
    uint8_t marks[256];
    size_t marks_bytes;
    bool agreements;                                       /* some reader has one */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]; /* that cover it */
    struct verdict verdict;
};

/* The user for whom a client publishes, and how much of what is held here that user may see (publish/sender.h). */
#define SENDER_SOURCE_BYTES 400 /* of the user's word on where values come from */
struct sender {
    bool set;                                 /* false: the node itself publishes again what was decided before */
    enum policy_exit exit;                    /* by which the user reads */
    unsigned labels;                          /* that the user may read: bits of enum tlp */
    char who[TOKENS_NAME_BYTES_MAX + 1];      /* a token's name; "": the node's own user */
    char by[PRINCIPAL_TEXT_BYTES];            /* for the ledger; "": the node itself */
    uint32_t uid;                             /* of the process that asked, where `by` says for whom */
    struct scope scope;                       /* of which groups */
    char own_source[SENDER_SOURCE_BYTES + 1]; /* "we have these values from a source of our own, namely ..."; "": not said */
    const char *relied; /* the last such word that a value needed, this one or the policy file's; null: none did */
    const char *told;   /* the last one that the ledger has */
};

/* A client's publication. */
struct publication {
    bool open;
    bool lint; /* only says what would be decided: nothing is published */
    enum tlp tlp;
    bool named;
    size_t recipients, rows; /* rows: of ANSWER_AUDIENCE; members of a group who cannot be sealed to count there */
    bool group_set;          /* it goes to a group: */
    uint8_t group_id[HASH_BYTES];
    uint64_t group_changes;      /* of its roster, when it was resolved */
    uint64_t recipients_changes; /* engine->recipients_changes then */
    enum tlp ceiling;            /* the lowest of all groups named */
    struct buf withheld;         /* from whom of it, for ever (node/engine/ownlog/exclusion.h); empty: from nobody */
    bool everybody;              /* for all agencies that are pinned now, and nobody was left out */
    bool copy;                   /* of objects that were published before, for who lacks them */
    struct audience audience;
    struct sender user;      /* for whom; unset: the node publishes again what was decided before */
    struct bytes references; /* of the item under way, as the client found them */
    struct bytes answers;    /* on its markings: what the ledger is told; empty: it needed none */
    struct buf answers_told; /* the last ones of a publication that goes into the outbox */
    struct decision decision;
    struct builder builders[CARRIAGE_DIRECT + 1];
    uint64_t accepted, known, refused;
    char refused_rule[COUNTERS_RULE_BYTES]; /* of the first that was refused; "" */
    uint64_t last_seq;                      /* last entry that carries its items; 0: none */
    bool boxed;                             /* it goes into the outbox */
    struct buf agencies; /* ids of all recipients, the own agency among them: what is decided for each, and for the outbox */
    struct buf away;     /* those of them whom nothing can be sealed to now: they are owed it (node/engine/ownlog/owed.h) */
    /* A client's object that stands here already goes to those alone who lack it. Of the item that was judged last: */
    bool parts;       /* it is a client's, or comes from the outbox */
    uint64_t held;    /* the own item that says the same: its cursor */
    bool unmarked;    /* that one was not published for everybody, and this one is */
    struct buf lacks; /* ids of those who lack it; empty: it goes to all, or to nobody */
    struct buf owing; /* what was noted for such (owed_note) */
    struct buf box;   /* items that were let through and stand in no record yet: flags 1, length 4, encoded item */
    uint64_t box_items;
    uint64_t box_ticket; /* of its last record */
};

struct publisher {
    struct author *author;                     /* guarded */
    struct draft drafts[PUBLISHER_DRAFTS_MAX]; /* ring, in order of seq */
    size_t first, count;
    uint64_t head; /* last drafted */
    uint8_t head_id[HASH_BYTES];
    uint64_t durable; /* last own entry that is synced */
    uint64_t joined_tickets[PUBLISHER_DRAFTS_MAX];
    size_t joined_count; /* of drafts given, whose batch is about to be committed */
    struct block *pool[2 * PUBLISHER_DRAFTS_MAX + 2 * CONTROL_CLIENTS_MAX];
    size_t pool_count, blocks_out; /* the latter: taken, and not given back yet */
    struct inflight inflight;      /* items in flight */
    uint64_t hits_few[PUBLISHER_HITS_MAX], *hits_all;
    const uint64_t *hits; /* what stands under the id that was looked up last: cursors */
    size_t hit_count;
    struct buf same;      /* those of them that say the same as an item: cursor 8, own block 8 */
    uint64_t before;      /* the own item that an item changes, by its cursor; 0: none */
    bool unmarked_change; /* it differs from the own item with the same `modified` */
    struct block_readers {
        uint64_t block, epoch;
        struct buf node_ids;
    } readers[PUBLISHER_READERS_MAX]; /* of own blocks looked up lately, the next one in turn makes room */
    size_t readers_next;
};
MODULE_STATE(publisher);

/* A block for own items, empty. Null: out of memory. */
struct block *publisher_block_take(struct engine *engine);
void publisher_block_give(struct engine *engine, struct block *block); /* null: nothing */
enum err publisher_init(struct engine *engine) MUST_USE;
void publisher_free(struct engine *engine);
/* ERR_BUSY: no draft is free, or the own log is behind: try again after publisher_progress. */
enum err publisher_entry(struct engine *engine, enum entry_type type, struct bytes body) MUST_USE;
/* A statement's item, into the publication's block; one that is published already is passed over. `cause`: of the object that it
   carries, if any. ERR_BUSY, ERR_MEMORY. */
enum err publisher_statement(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                             const struct ledger_basis *cause) MUST_USE;
/* An item that was published before, and stood at this cursor, into a block of the publication: nothing is asked. ERR_BUSY, ERR_MEMORY. */
enum err publisher_put(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                       uint64_t before) MUST_USE;
/* ERR_BUSY: there is no room for that many drafts, or the own log cannot be written now. */
enum err publisher_room(struct engine *engine, size_t drafts) MUST_USE;
/* An encoded item into the block of this carriage. */
enum err publisher_block_put(struct engine *engine, struct publication *publication, enum carriage carriage,
                             const struct item *item, struct bytes encoded) MUST_USE;
enum err publisher_flush(struct engine *engine, struct publication *publication) MUST_USE; /* closes its blocks; ERR_BUSY */
void publisher_drop(struct engine *engine, struct publication *publication);
void publisher_signed(struct engine *engine, uint64_t seq, const uint8_t *signature);
void witness_work(struct engine *engine);    /* witness.c: the end of the ledger, told to partners */
void publisher_go_on(struct engine *engine); /* drafts that waited, if the own log may be written now */
/* All drafts from this number on are stored together, or, after a crash, none of them: called before any of them can be signed. */
void publisher_join(struct engine *engine, uint64_t seq);
void publisher_stop(struct engine *engine); /* the own log was forked: what was not given to the core yet is dropped */
void publisher_key_restarted(struct engine *engine);
/* An own block, or an own entry, goes into the batch of its draft, which is returned for what else belongs there; null: the engine ends. */
struct draft *publisher_store_payload(struct engine *engine, const struct action *action, struct page_head *head);
const struct draft *publisher_store_entries(struct engine *engine, const struct action *action, struct store_batch **batch);
/* After the core heard of it. `type`: of the entry that is durable now. */
bool publisher_stored(struct engine *engine, uint64_t ticket, enum entry_type *type);
/* May the own log be written now? */
bool publisher_open(const struct engine *engine, const char **why);
/* Why this node's log may not be written, whoever can be reached; null when it may. */
const char *publisher_barred(const struct engine *engine);
/* Are publications taken, into blocks or into the outbox? `why` says why not, or what they wait for; else null. */
bool publisher_accepts(const struct engine *engine, const char **why);
/* What stands under the item's id: into `hits` (publisher_known.c). */
void publisher_find(struct engine *engine, const struct item *item);
/* Was this item published before, to everyone whom this publication addresses? Of a publication with `parts` also says who lacks it.
   (publisher_known.c) */
bool publisher_known(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags);
void publisher_known_none(struct engine *engine); /* the same answer, where it is known that nothing has the item's id */
void publisher_known_free(struct engine *engine);
/* Which own items say the same as this one; and is this node a reader of one of them (`copies`: of one that was sealed again)? */
void publisher_same(struct engine *engine, const struct item *item);
bool publisher_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], bool copies);

/* --- own_row.c --- */
/* An own block, before its batch is committed. `to`: ids of the agencies that can read it, the own one left out. */
void ledger_out(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* The agencies that this publication is sealed to, for its draft. */
void ledger_recipients(struct engine *engine, const struct publication *publication, struct buf *out);

#endif
