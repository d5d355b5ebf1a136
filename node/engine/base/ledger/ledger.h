/* ledger: an agency has to be able to say, years later, who got what and on which grounds. Say A1 publishes a report for B, and
   an analyst at B1 looks it up. A1 writes a row with the readers and the rules that allowed it; B1 writes one for the block, and
   one for the search. Each row has the hash of the one before, so none can be dropped unseen.

   This file: the engine's writes to the disclosure ledger: a row for each own block, each block read, each query of a local
   user, and each administrative act; and signatures over the newest row of the hash chain. The store numbers and keeps the rows
   (store_ledger.c). gossip/LEDGER.md has the layout of each kind's details. */
#ifndef NODE_LEDGER_H
#define NODE_LEDGER_H

#include "node/control/requests_ledger.h"
#include "node/base/hashtable.h"
#include "node/control/secrecy.h"
#include "gossip/records/entry.h"
#include "gossip/codec/pack.h"
#include "gossip/policy/policy.h"
#include "node/engine/base/runtime/principal.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

/* most policy rules that one block's ledger row names; the row still lists all of the block's labels */
#define LEDGER_RULES_MAX  8
#define LEDGER_RULE_BYTES 64
#define LEDGER_ASKED_MAX  1024 /* most salted hashes of queried values in one ledger row; further queries go into more rows */
/* most queries of a bulk look-up that may be answered before the ledger rows that record them are synced to disk */
#define LEDGER_AHEAD_MAX   4096
#define LEDGER_SIGN_ROWS   1000    /* the ledger's newest row is signed at least once in this many rows */
#define LEDGER_SIGN_MS     3600000 /* new ledger rows are signed at least this often, and at every export */
#define LEDGER_RUN_ROWS    256     /* most ledger rows, or log entries, that one step of a reply about the ledger reads */
#define LEDGER_COMMAND_MAX 96

struct engine;
struct client;
struct draft;
struct publication;

#define LEDGER_PURPOSES_MAX 8
#define LEDGER_GROUNDS_MAX  8
#define LEDGER_CLAUSES_MAX  64
#define LEDGER_CLAUSE_BYTES 32
/* most operator decisions on the meaning of unknown markings that the ledger row of one block records */
#define LEDGER_ANSWERS_MAX  16
#define LEDGER_ANSWER_BYTES 256

/* The disclosure basis of a block: why its items may be disclosed. Collected while the items are added. */
struct ledger_basis {
    /* name of the publishing user; "": the node itself publishes queued items. ledger_basis_write does not save this field */
    char by[PRINCIPAL_TEXT_BYTES];
    /* uid of the publishing process; `by` names the user for whom it acted. ledger_basis_write does not save this field */
    uint32_t uid;
    uint64_t personal; /* number of items marked as personal or police data */
    /* the purposes that the block's items are marked with, without duplicates; unused entries are "" */
    char purposes[LEDGER_PURPOSES_MAX][MARKS_NAME_BYTES_MAX + 1];
    /* Agreement clauses that cover the block, such as "3f2a0c11 clause 2", without duplicates; unused entries are "". */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES];
    /* the legal bases that the block's items are marked with, without duplicates; unused entries are "" */
    char grounds[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1];
    /* the case references that the block's items are marked with, without duplicates; unused entries are "" */
    char cases[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1];
    /* the TLP labels in the block: bit n is set if an item has label n */
    unsigned labels;
    char rules[LEDGER_RULES_MAX][LEDGER_RULE_BYTES]; /* policy rules that allowed the items, without duplicates */
    char answers[LEDGER_ANSWERS_MAX]
                /* the operator's decisions on what unknown markings mean, without duplicates; not saved in the store */
                [LEDGER_ANSWER_BYTES];
};
/* --- ledger_basis.c: collecting why a block's items may be disclosed --- */
/* Adds an item's label and markings, and the policy rule that allowed it, to `cause`. Either `item` or `rule` may be null. */
void ledger_basis_add(struct ledger_basis *cause, const struct item *item, const char *rule);
/* Adds the operator's decisions on unknown markings that allowed an item to be disclosed, one a line: "House: yellow =
   TLP:AMBER". */
void ledger_basis_answer(struct ledger_basis *cause, struct bytes lines);
/* Adds the agreement clause that a policy decision (`verdict`) relied on to a list, without duplicates. ledger_clauses_join adds a
   whole list. */
void ledger_clause_add(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES], const struct verdict *verdict);
/* Merges one record of why items may be disclosed (`from`) into another (`into`), including policy rules, agreement clauses,
   purposes and the count of items with personal data. */
void ledger_basis_join(struct ledger_basis *into, const struct ledger_basis *from);
/* Serializes `cause`, the record of why a block's items may be disclosed, for the store; null writes an empty record. */
void ledger_basis_write(struct buf *out, const struct ledger_basis *cause);
/* Parses the record of why a block's items may be disclosed, as ledger_basis_write wrote it; malformed data marks the cursor as
   failed. `grounds`: the data includes legal bases and case references, which earlier versions did not store. */
void ledger_basis_read(struct ledger_basis *out, struct cursor *cursor, bool grounds);
void ledger_clauses_join(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES],
                         char from[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]);

/* Users of the web, live and hook processes query repeatedly, so the ledger records their queries as sessions
   (ledger_session.c). */
/* most query sessions that the ledger tracks at once; a further one ends the session that was idle for longest */
#define LEDGER_SESSIONS_MAX    256
#define LEDGER_SESSION_IDLE_MS 5000
#define LEDGER_SESSION_MS      60000
#define LEDGER_WHO_MAX         64
struct ledger_asker {
    uint32_t pid, uid; /* process id and user id of the requesting process */
    struct principal principal;
};
struct ledger_session {
    bool used;
    enum policy_exit exit;
    char who[LEDGER_WHO_MAX + 1];
    struct ledger_asker asker;
    uint64_t began_ms, asked_ms; /* monotonic times of the session's start and of its last query */
    uint64_t ticket;             /* id of the commit that writes the ledger row for the session's start */
    uint32_t questions;
    uint64_t shown;
};

struct ledger {
    uint64_t unlabelled;             /* the rows up to this number are from releases whose acts carry no label */
    uint8_t policy_hash[HASH_BYTES]; /* hash of the policy file as it was read; zeros if there is no file */
    uint64_t tickets, tickets_durable;
    uint64_t signed_number, signed_ms; /* last ledger row that was signed; monotonic time of the last attempt to sign */
    /* monotonic time at which an unfinished erasure (erasure/erase.c) is tried again; UINT64_MAX: none is pending */
    uint64_t due_ms;
    uint64_t head_ticket;                /* id of the store commit that writes the latest signature over the ledger */
    bool asked;                          /* the key process was asked to sign the ledger's newest row (`head`) */
    uint64_t witness_ms, witness_number; /* wall time and row number of the last signed checkpoint sent to partners */
    struct disclosure_head head;
    struct ledger_session sessions[LEDGER_SESSIONS_MAX];
    uint64_t sessions_due_ms; /* monotonic time at which to check next for query sessions that have expired */
    struct hashtable listed;  /* what console sessions were shown in lists (ledger_shown.h), until this monotonic time: */
    uint64_t listed_until_ms;
};
MODULE_STATE(ledger);

/* Collects a client's latest queries and the number of objects shown to it, to be written as one ledger row. */
struct ledger_access {
    char command[LEDGER_COMMAND_MAX]; /* the command that made the queries; empty: nothing to record */
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    uint32_t questions;
    uint64_t shown;
    struct buf asked; /* salted hashes of the queried values */
    /* id of the commit of a ledger row that must be on disk before this client gets its replies; 0: the replies need not wait */
    uint64_t hold;
    uint64_t ticket;   /* id of the store commit that writes the last ledger row about this client's queries */
    uint64_t ahead;    /* number of queries that were answered although the ledger rows that record them are not on disk yet */
    struct buf places; /* uint64_t: the cursors of the objects that were shown */
};

/* State of a client's iteration over the ledger's rows, which spans several rounds of the engine's loop. */
struct ledger_walk {
    bool active;
    enum ledger_part part;
    uint64_t next, until, count;
};

/* The ledger's state for one connection. */
struct ledger_client {
    struct ledger_access look;
    struct ledger_walk walk;
    uint64_t sign_number; /* the client waits until this ledger row, or a later one, is signed */
    bool sign_waits;
};
CLIENT_STATE(ledger_client);
void ledger_left(struct engine *engine, struct client *client);

/* --- ledger_witness.c: when to send partners a signed checkpoint of the ledger --- */
void ledger_witness_load(struct engine *engine);
bool ledger_witness_due(const struct engine *engine);

/* --- ledger.c: opening, writing and signing the ledger --- */
/* Writes the ledger's first row if it is empty, and a row for the node's start. Call once the store is open and the core knows the
   pinned agencies. */
enum err ledger_open(struct engine *engine);
/* Remembers the hash of the policy file that was just read, for the ledger row that records the node's start. */
void ledger_policy(struct engine *engine);
/* At a reload, notes the hash of the policy file for the ledger. `file`: its text; empty: there is no file. True if it differs from
   the file that was in force. */
bool ledger_policy_set(struct engine *engine, struct bytes file);
bool ledger_policy_changed(const struct engine *engine); /* True if the policy file has changed since it was read. */
void ledger_tick(struct engine *engine, uint64_t monotonic_ms);
void ledger_stored(struct engine *engine, uint64_t ticket);
uint64_t ledger_due_ms(const struct engine *engine);
void ledger_key_restarted(struct engine *engine);
/* Receives the key process's signature over the ledger's newest row; null: it refused to sign. */
void ledger_signed(struct engine *engine, const uint8_t *signature);
/* Asks the key process to sign the ledger's newest row, unless that row is already signed or a signature is pending. */
void ledger_sign(struct engine *engine);

/* Appends an array of salted hashes of the ids and values of the block's items that hold personal or police data. Returns how many
   hashes did not fit. */
uint64_t ledger_values_put(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], const struct block *block);
/* The same of items that stand as in a frame of a block. */
uint64_t ledger_values_of_frame(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], struct bytes plain);
/* Adds a ledger row of this kind with these details to `batch`, and frees `details`. */
void ledger_row_put(struct engine *engine, struct store_batch *batch, enum disclosure_kind kind, struct buf *details,
                    const uint8_t salt[static DISCLOSURE_SALT_BYTES]);
/* Adds a ledger row for a block received from another node, to the batch that stores the block's items. */
void ledger_in(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block_body *body,
               size_t count);
/* Records an administrative act ("trust", "group", ...) and its subject. The actor is the client, or the node itself if `client` is
   null. The row goes into `batch`, or is committed at once if `batch` is null. `about` must not contain an observable's value. */
void ledger_act(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act, const char *about);
/* The same for an act that concerns a case: the row carries the case's label under this key. Zeros: it concerns none. */
#define LEDGER_CASE_LABEL "case_label"
void ledger_act_of(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act,
                   const char *about, struct secrecy of_case);
/* Writes who acted (the field `by`) into the details of a ledger row. */
void ledger_by_put(struct buf *details, const struct principal *principal);

/* --- ledger_access.c: recording local clients' queries --- */
/* Starts recording a client's query for the ledger. Queries by the same command share one ledger row until ledger_access_turn is
   called. */
void ledger_access(struct engine *engine, struct client *client, const char *command);
/* Notes a value that the client's current query asks for, for the ledger row that records the query. The value is an object id if
   `kind` is 0, else an observable of that kind. */
void ledger_access_asked(struct engine *engine, struct client *client, uint8_t kind, struct bytes value);
/* Writes the ledger row for the client's queries so far. If the previous row is still being written, the queries accumulate for the
   next row. */
void ledger_access_turn(struct engine *engine, struct client *client);
/* writes the ledger row for the client's queries that are not recorded yet, without delay */
void ledger_access_end(struct engine *engine, struct client *client);
/* Must replies to this client wait until the ledger row that records its queries is on disk? A single query always waits. Bulk
   queries wait once too many have been answered whose rows are not on disk yet. */
bool ledger_access_holds(const struct engine *engine, const struct client *client);
/* Writes at once one ledger row for the client's queries that are collected in `look`. `ticket` identifies the commit, as in
   store_commit. */
void ledger_access_put(struct engine *engine, struct ledger_access *look, const struct ledger_asker *asker, uint64_t ticket);

/* --- ledger_session.c: recording repeated queries as sessions --- */
/* Records that the user `who` (a token's name, at most LEDGER_WHO_MAX bytes), for whom the client's process acts, requests objects
   through the output channel `exit`. Replies wait until the ledger row for the start of the user's query session is on disk. */
void ledger_session_look(struct engine *engine, struct client *client, enum policy_exit exit, const char *who);
/* Records for the ledger that `count` objects are about to be sent to the user `who`. If the user's query session has expired
   meanwhile, a new one starts. */
void ledger_session_shown(struct engine *engine, struct client *client, enum policy_exit exit, const char *who, uint64_t count);
/* Ends the expired query sessions, by which the ledger records a user's repeated queries together. Returns the time of the next
   check. */
uint64_t ledger_sessions_tick(struct engine *engine, uint64_t monotonic_ms);
void ledger_sessions_end(struct engine *engine); /* ends all query sessions when the node stops */

/* --- ledger_ask.c: frames of the control socket --- */
void ledger_ask_pump(struct engine *engine, struct client *client);
/* Wakes the clients that wait for the ledger to be signed: a signature may be on disk now, or signing failed with `err`. */
void ledger_ask_signed(struct engine *engine, enum err err);

/* Reads the next value that a client's query asks for, encoded as [kind uint, value bin]; kind 0 means an object id. False:
   malformed, or not a valid value. */
bool ledger_asked_read(struct observable *out, struct pack_reader *reader) MUST_USE;
/* The most values that a client may ask for in one query. ledger_asked_take decodes all values of such a query into an array of
   this size. */
#define LEDGER_MEANINGS_MAX 72 /* what a text may be, and all keys of a name */
enum err ledger_asked_take(struct observable out[static LEDGER_MEANINGS_MAX], size_t *count, struct client *client,
                           const struct schema_list *values);
bool ledger_asked_tells(const struct item *item, struct observable asked);
size_t ledger_asked_find(struct store *store, struct observable asked, uint64_t *cursors, size_t max);

/* Appends an object's id, prefixed with its size (2 bytes), to `ids`, the list of the objects that an erasure has removed. */
void ledger_id_add(struct buf *ids, struct bytes id);

#endif
