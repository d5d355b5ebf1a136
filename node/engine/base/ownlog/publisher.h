/* publisher: all that a node says to the mesh is an entry in its one log, and an entry that has left cannot be changed. Say a
   user at A1 publishes ten indicators for B. A1 starts an epoch that only the nodes of A and B can open (epochs.h), seals the
   ten into a block, has the key process sign its entry, and acknowledges when that is on disk.

   This file: drafts, signs, stores and distributes the entries and blocks of this node's log. publisher_open.c decides whether
   the log may be written. publisher_known.c finds items that were published before. publish/items.h decides which items may be
   published. */
#ifndef NODE_PUBLISHER_H
#define NODE_PUBLISHER_H

#include "crypto/units.h"
#include "gossip/core/action.h"
#include "gossip/core/audience.h"
#include "gossip/core/author.h"
#include "gossip/policy/policy.h"
#include "gossip/records/list_id.h"
#include "gossip/records/rank.h"
#include "node/access/tokens.h"
#include "node/control/scope.h"
#include "node/engine/base/runtime/principal.h"
#include "node/control/protocol.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/runtime/counters.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct client;
struct page_head;

#define PUBLISHER_DRAFTS_MAX 8
/* number of index matches for one object id that fit into a fixed array; more need a heap allocation */
#define PUBLISHER_HITS_MAX    64
#define PUBLISHER_READERS_MAX 8
#define PUBLISHER_EXPIRE_MS   ABSENCE_MS_MAX

/* An entry of this node's log in progress: drafted, then signed, then stored and distributed. */
struct draft {
    uint64_t seq;         /* the entry's sequence number in the log; 0: free slot */
    enum entry_type type; /* ENTRY_KEM_TEXTS also for a BLOCK entry whose payload is keys */
    struct buf entry;     /* the encoded entry: header and body, then the signature */
    struct buf payload;
    struct block *block;       /* the plaintext items, kept to build the store's pages; returned to the pool afterwards */
    struct store_batch *batch; /* the store batch to write into; set only while the gossip core processes the draft */
    struct block_body body;
    /* for an EPOCH entry, and a block that goes by carriers: the recipients' node ids; for a KEM_TEXTS entry: the new ML-KEM
       secrets, which pairs_keep saves when the entry is stored */
    struct buf readers;
    unsigned strength;         /* for EPOCH and BLOCK entries: the kinds of keys that protect the epoch for every recipient */
    struct buf recipients;     /* for a BLOCK entry: the recipients' agency ids, for the ledger */
    struct buf withheld;       /* for a BLOCK entry: the group members excluded from it (ownlog/exclusion.h) */
    struct ledger_basis cause; /* for a BLOCK entry: why its items may be disclosed, for the ledger */
    struct buf effects;        /* for a BLOCK entry: as in struct builder */
    struct buf originals;      /* likewise */
    struct buf moved;          /* for a BLOCK entry with republished items: their previous store positions */
    /* for a BLOCK entry: ids of the recipient agencies for which this node cannot encrypt yet; they get the objects later
       (owed/owed.h) */
    struct buf away;
    uint8_t group_id[HASH_BYTES]; /* for a BLOCK entry: the group of its publication, or zeros */
    /* For a BLOCK entry, flags of its publication. named: the publisher named the recipients. everybody: it goes to all pinned
       agencies. copy: it resends earlier objects to agencies that lack them. */
    bool named, everybody, copy, for_siblings;
    bool by_carriers;    /* for a BLOCK entry: it goes `direct`, and carriers may keep it (carriage.h) */
    bool exception;      /* as in struct publication */
    struct list_id list; /* likewise */
    uint64_t returns;    /* likewise */
    bool given;          /* the entry has been passed to the gossip core */
    bool waits;          /* the entry is signed, and waits to be passed to the gossip core */
    bool joined;         /* this new entry of the node's own log must be stored atomically with the entry that follows it */
    uint64_t ticket;
};

/* Collects items of one publication until they are sealed into a block. */
struct builder {
    struct block *block;
    uint64_t valid_until_ms; /* the latest expiry time among the block's items; UINT64_MAX if one of them never expires */
    struct ledger_basis cause;
    uint64_t hashes;  /* ledger_values_count of the block's items */
    bool objects;     /* it has an object, or a statement that carries one */
    bool by_carriers; /* of a `direct` block: it replaces one that carriers might keep */
    /* 8-byte hashes of the items in this unfinished block. The hashes are also in publisher->inflight, the set that detects
       duplicates, and are removed from that set if the block is abandoned */
    struct buf recent;
    /* for each newly published object, a byte that says what it does to older versions (memory/address.h); empty for other blocks
       */
    struct buf effects;
    struct buf originals; /* for each copy, a struct item_place (memory/copied.h); empty for other blocks */
    /* for items that are published again in this block: the store positions that they had before, 8 bytes each; empty: there are no
       such items */
    struct buf moved;
};

/* The cached last policy decision of a publication, with all its inputs. */
struct decision {
    uint64_t made_ms; /* when the cached policy decision was made; 0: no decision is cached */
    /* the value of engine->facts_changes (a counter of changes to the policy's inputs) when the cached decision was made */
    uint64_t facts;
    enum tlp tlp;
    uint64_t until_ms;
    char type[ITEM_TYPE_BYTES_MAX + 1];
    uint8_t marks[256];
    size_t marks_bytes;
    bool agreements;                                       /* there is a sharing agreement with at least one recipient */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]; /* the agreement clauses that cover the item */
    struct verdict verdict;
    bool split; /* an acknowledged item is refused, although some of its recipients may have it */
};

/* struct sender describes the user for whom a client publishes, and which stored objects that user may see (publish/sender.h). */
/* Size limit of the text in which a user names the agency's own source for published values (--own-source). Such a source allows
   publishing values that this node also holds under a stricter label. */
#define SENDER_SOURCE_BYTES 400
struct sender {
    bool set; /* true: a user publishes; false: the node itself republishes items that were approved before, and there is no user */
    /* the output channel (command line, web ...) whose policy limits what the user reads */
    enum policy_exit exit;
    unsigned labels;                     /* the labels that the user may read, as bits of enum tlp */
    unsigned group_labels;               /* further ones, for the objects of a group */
    char who[TOKENS_NAME_BYTES_MAX + 1]; /* name of the user's access token; "": the account that the node runs under */
    char by[PRINCIPAL_TEXT_BYTES];       /* the user's name in the ledger; "": the node itself */
    uint32_t uid;                        /* uid of the requesting process, if `by` is set */
    struct scope scope;                  /* the groups that the user may see */
    /* Where the agency found the published values by itself, as the user states it (--own-source), such as "our own sinkhole". This
       allows publishing values that this node also holds under a stricter label. "": none */
    char own_source[SENDER_SOURCE_BYTES + 1];
    /* The strictest label, and the groups, of stored objects that the user may replace with a newer version. */
    enum tlp replace_max;
    struct scope replace_scope;
    bool fetches;  /* it is a fetch process, which replaces only objects of its own list */
    bool notifies; /* it sends findings by `notify`, which has had each of their rows judged */
    /* A value that this node holds under a stricter label may still be published under a weaker one if the user or the policy file
       names an independent origin of the value, such as the agency's own sinkhole. This is the origin that last justified such a
       value; null: none */
    const char *relied;
    /* the source last recorded in the ledger as the place where the agency found published values by itself, although this node
       also holds them under a stricter label */
    const char *told;
};

/* True if the publishing user acts through an access token, and so may replace only some stored objects with a newer version. */
static inline bool sender_limited(const struct sender *sender) { return sender->set && sender->who[0] != 0; }
/* May the user replace this stored item with a newer version? That also recalls the item from readers that the new version leaves
   out. */
bool sender_replaces(const struct sender *sender, const struct item *held);

/* One publish operation: its recipients, its label, and the state of the items submitted so far. */
struct publication {
    bool open;
    bool lint; /* dry run: report the policy's decisions, but publish nothing */
    enum tlp tlp;
    bool named;
    bool inside;    /* it is meant to have no recipient but this agency, as a comment for colleagues is */
    bool exception; /* its personal data may go without an agreement (policy_reader.exception), also if they have to wait */
    /* rows: number of agencies in the reply that tells the client the publication's audience (ANSWER_AUDIENCE), including group
       members that we cannot encrypt for */
    size_t recipients, rows;
    bool group_set; /* the publication goes to a group */
    uint8_t group_id[HASH_BYTES];
    /* the group's counter of membership changes when the recipients were resolved, to detect a later change */
    uint64_t group_changes;
    /* the value of the counter engine->recipients_changes when the recipients were resolved, to detect that they may have changed
       since */
    uint64_t recipients_changes;
    enum tlp ceiling; /* the strictest label that all of the named groups allow */
    /* group members from which the publication is permanently withheld (ownlog/exclusion.h); empty: nobody */
    struct buf withheld;
    bool everybody;    /* the publication goes to all currently pinned agencies, without exception */
    bool copy;         /* the publication resends objects that were published before, to agencies that lack them */
    bool for_siblings; /* those copies are sealed to other nodes of this agency, perhaps besides a partner */
    /* the publication's objects come from the outbox, so the client was already told that they are accepted */
    bool acknowledged;
    struct list_id list;    /* to which its objects belong */
    struct block_note note; /* for the frames whose items have no rank (objects/list_note.h) */
    uint64_t valid_for_ms;  /* the client has given its indicators an end so far ahead; 0: it has not */
    struct audience audience;
    uint64_t returns;        /* publisher->returns when the audience was chosen */
    unsigned needs;          /* the kinds of keys (ML-KEM, pre-shared) that must protect the publication's blocks */
    struct sender user;      /* the user who publishes; unset if the node itself publishes items again that were approved before */
    struct rank rank;        /* of the current item, if that was published before */
    struct bytes references; /* the current item's references to other objects, as the client extracted them */
    struct buf words, wordless; /* what the current item's file names, and the item without that (formats/stix/file_words.h) */
    struct bytes answers; /* the operator's decisions on the item's unknown markings, for the ledger; empty: none were needed */
    /* the operator's decisions on unknown markings that were last written to the ledger as a separate row, so that they are not
       written twice */
    struct buf answers_told;
    struct decision decision;
    struct builder builders[CARRIAGE_DIRECT + 1];
    uint64_t accepted, known, refused;
    char refused_rule[COUNTERS_RULE_BYTES]; /* the rule that refused the first refused item; "": none */
    uint64_t last_seq;                      /* the last log entry that carries items of this publication; 0: none */
    bool boxed;                             /* the publication is queued in the outbox */
    struct buf agencies; /* ids of all recipients, including this agency: for the policy decisions and the outbox */
    /* the publication's recipient agencies for which this node cannot encrypt at present; they get the objects later
       (owed/owed.h) */
    struct buf away;
    /* An item that was published before goes only to the recipients that lack it. The following fields hold the result of that
       check for the last item. */
    /* the item comes from a client or the outbox, so if it was published before, it may be sent to only those recipients that do
       not have it yet */
    bool parts;
    /* store position of an item that this node published earlier with the same content as the item now being published */
    uint64_t held;
    /* the item is being published to all agencies, and an identical item published earlier is stored but not yet flagged as
       published to all */
    bool unmarked;
    /* ids of the recipients that do not have the item yet, if only some of them got it in an earlier publication; empty if all
       recipients lack it, or none does */
    struct buf lacks;
    struct buf by_name; /* ids of the recipients that the publisher named one by one */
    struct buf omitted; /* struct omitted_note (publish/omitted.h) */
    struct buf owing;   /* already stored items that some recipients must still get (struct owed_note) */
    /* accepted items that have yet to be written to the outbox on disk; for each: flags (1 byte), length (4), encoded item */
    struct buf box;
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
    uint64_t returns;    /* how often since the start a node has become one that can be sealed to (delivery/makeup.h) */
    uint64_t joined_tickets[PUBLISHER_DRAFTS_MAX];
    /* number of drafted log entries that were passed to the gossip core and are about to be stored atomically, in one batch */
    size_t joined_count;
    struct block *pool[2 * PUBLISHER_DRAFTS_MAX + 2 * CONTROL_CLIENTS_MAX];
    /* pool_count: number of unused block buffers in the pool. blocks_out: number of those taken from the pool and not yet
       returned */
    size_t pool_count, blocks_out;
    struct inflight inflight; /* hashes of items that are accepted but not stored yet, to detect duplicates */
    uint64_t hits_few[PUBLISHER_HITS_MAX], *hits_all;
    /* store positions of the stored items that have the same object id as the item that was looked up last (publisher_find) */
    const uint64_t *hits;
    size_t hit_count;
    /* the stored items that have the same id and content as the item being published: for each, store position (8 bytes) and block
       number (8) */
    struct buf same;
    uint64_t before;      /* store position of this node's item that the new item updates; 0: none */
    bool unmarked_change; /* the new item differs from our stored version, but has the same `modified` time */
    struct block_readers {
        uint64_t block;
        struct buf node_ids;
        size_t replaced;              /* so many bytes of them are the readers of a block that has a replacement */
    } readers[PUBLISHER_READERS_MAX]; /* cache of the recipient nodes of this node's blocks, replaced round-robin */
    size_t readers_next;
    /* Appends the ids of the nodes that can read a block of another node of this agency. learners_load sets it. */
    enum err (*sibling_readers)(struct engine *engine, const uint8_t *node_id, uint64_t seq, struct buf *out);
};
MODULE_STATE(publisher);

/* Returns an empty block for this node's items. Null: out of memory. */
struct block *publisher_block_take(struct engine *engine);
void publisher_block_give(struct engine *engine, struct block *block); /* returns a block to the pool; accepts null */
enum err publisher_init(struct engine *engine);
void publisher_free(struct engine *engine);
/* Starts a new entry of this node's log. ERR_BUSY: too many entries are in progress, or this node has not caught up with its own
   log yet: try again later. */
enum err publisher_entry(struct engine *engine, enum entry_type type, struct bytes body);
/* Prepares to encrypt for these recipients: drafts the log entries that share ML-KEM secrets with recipients that have none yet,
   then sets each recipient's secrets (slots.h). ERR_BUSY: too many log entries are in progress to draft those now. */
enum err publisher_slots(struct engine *engine, struct audience *audience, enum pairs_form form);
/* Adds an encoded statement to the publication's block, unless it is already published. If the statement carries an object, `cause`
   gives the grounds on which that object may be disclosed. Fails with ERR_BUSY or ERR_MEMORY. */
enum err publisher_statement(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                             const struct ledger_basis *cause);
/* Adds an item that was published earlier, at store position `before`, to a block of the publication, without any checks. ERR_BUSY,
   ERR_MEMORY. */
enum err publisher_put(struct engine *engine, struct publication *publication, struct bytes encoded, enum carriage carriage,
                       uint64_t before);
/* Checks that `drafts` more log entries with objects can be started. ERR_BUSY: too many are in progress, or not
   publisher_discloses. */
enum err publisher_room(struct engine *engine, size_t drafts);
/* Adds an encoded item to the publication's open block for this delivery mode (`carriage`: relayed or direct). */
enum err publisher_block_put(struct engine *engine, struct publication *publication, enum carriage carriage,
                             const struct item *item, struct bytes encoded);
/* Turns the publication's open blocks into log entries. ERR_BUSY: try later. ERR_DENIED: a recipient's keys have changed, and no
   longer meet the policy. */
enum err publisher_flush(struct engine *engine, struct publication *publication);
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
/* These two functions add a payload, or an entry, of this node's log to the store batch of its draft (the log entry in progress).
   They return the draft, so that the caller can add more to the batch. Null: the engine is stopping. */
struct draft *publisher_store_payload(struct engine *engine, const struct action *action, struct page_head *head);
const struct draft *publisher_store_entries(struct engine *engine, const struct action *action, struct store_batch **batch);
/* Call when the store commit `ticket` is on disk, after telling the gossip core. If the commit stored an entry of this node's log,
   releases the entry's draft, describes the entry in `out`, and returns true. */
struct own_entry {
    enum entry_type type;
    uint64_t seq, returns; /* as in struct draft */
};
bool publisher_stored(struct engine *engine, uint64_t ticket, struct own_entry *out);
/* May this node append entries to its own log now? If not, *why gets the reason. */
bool publisher_open(const struct engine *engine, const char **why);
/* The same for entries without content. A restored node writes those while it catches up, which may depend on them. */
bool publisher_signs(const struct engine *engine, const char **why);
/* Returns a reason that forbids writing this node's log even if all peers were reachable; null: there is none. */
const char *publisher_barred(const struct engine *engine);
#define PUBLISHER_UNBRIEFED "this node was restored, and does not know yet what its agency has changed since the backup"
/* publisher_open, for objects. */
bool publisher_discloses(const struct engine *engine, const char **why);
/* Does the node accept publications now, either into blocks or into the outbox? *why is set to the reason why they are refused or
   must wait, and otherwise to null. */
bool publisher_accepts(const struct engine *engine, const char **why);
/* Looks up the item's id in the index, and puts the matching store positions into publisher->hits. */
void publisher_find(struct engine *engine, const struct item *item);
/* Was this item published before to all recipients of this publication? If publication->parts is set, also lists the agencies that
   lack it in publication->lacks. Only the stored items count that `counts` accepts; null: all. It must read no page. */
typedef bool publisher_counts(struct engine *engine, const struct publication *publication, const struct page_head *head,
                              uint64_t cursor, const struct item *held);
bool publisher_known(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                     publisher_counts *counts);
/* Names the publication's readers and its list: an item that is on its way under this key need not be sent again. */
void publisher_key(uint8_t out[static HASH_BYTES], const struct publication *publication);
/* Clears the results of the previous check whether an item was published before. Call instead of publisher_known if no stored item
   has the new item's id. */
void publisher_known_none(struct engine *engine);
void publisher_known_free(struct engine *engine);
/* publisher_same finds this node's stored items with the same content as `item`. publisher_reads then checks whether `node_id` is a
   reader of one of those items; with `copies`, it considers only copies that were sealed later for agencies that lacked the
   object, and that can still be fetched. */
void publisher_same(struct engine *engine, const struct item *item);
bool publisher_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], bool copies);
/* Can a reader that is just back still fetch a payload that expires at this time? */
bool publisher_fetchable(const struct engine *engine, uint64_t expires_ms);
/* Call when stored blocks have gained readers. */
void publisher_readers_forget(struct engine *engine);
/* May any node of the agency have one of those items? Unlike publisher_reads, this counts blocks that were replaced since. */
bool publisher_agency_reads(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* --- own_row.c: ledger rows for this node's blocks --- */
/* Adds the ledger row for a block of this node, before its batch is committed. The row's `to` lists the other agencies that can
   read the block. */
void ledger_out(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Writes the ids of the agencies that this publication is encrypted for to `out`, for the ledger row of its block. */
void ledger_recipients(struct engine *engine, const struct publication *publication, struct buf *out);

#endif
