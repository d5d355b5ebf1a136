/* ledger: the engine's writes to the disclosure ledger: a row for each own block, each block read, each query of a local user, and
   each administrative act; and signatures over the newest row of the hash chain. The store numbers and keeps the rows
   (store_ledger.c). deploy/manual/LEDGER.md has the layout of each kind's details. */
#ifndef NODE_LEDGER_H
#define NODE_LEDGER_H

#include "node/control/requests_ledger.h"
#include "gossip/records/entry.h"
#include "gossip/codec/pack.h"
#include "gossip/policy/policy.h"
#include "node/engine/runtime/principal.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

/* most policy rules that one block's ledger row names; the row still lists all of the block's labels */
#define LEDGER_RULES_MAX   8
#define LEDGER_RULE_BYTES  64
#define LEDGER_ASKED_MAX   1024    /* most salted hashes of queried values in one ledger row; further queries go into more rows */
#define LEDGER_AHEAD_MAX   4096    /* bulk queries that may be answered before their rows are synced */
#define LEDGER_SIGN_ROWS   1000    /* the ledger's newest row is signed at least once in this many rows */
#define LEDGER_SIGN_MS     3600000 /* new ledger rows are signed at least this often, and at every export */
#define LEDGER_RUN_ROWS    256     /* ledger rows sent to a client in one go */
#define LEDGER_COMMAND_MAX 96

struct engine;
struct client;
struct draft;
struct publication;

#define LEDGER_PURPOSES_MAX 8
#define LEDGER_GROUNDS_MAX  8
#define LEDGER_CLAUSES_MAX  64
#define LEDGER_CLAUSE_BYTES 32
#define LEDGER_ANSWERS_MAX  16 /* most operator decisions on the meaning of markings that one block's row records */
#define LEDGER_ANSWER_BYTES 256

/* The disclosure basis of a block: why its items may be disclosed. Collected while the items are added. */
struct ledger_basis {
    char by[PRINCIPAL_TEXT_BYTES]; /* name of the publishing user; "": the node itself, for queued items. Not saved in the store */
    uint32_t uid;                  /* uid of the publishing process; `by` names the user it acted for. Not in the store */
    uint64_t personal;             /* number of items marked as personal or police data */
    /* the items' purposes, without duplicates; unused entries are "" */
    char purposes[LEDGER_PURPOSES_MAX][MARKS_NAME_BYTES_MAX + 1];
    /* Agreement clauses that cover the block, such as "3f2a0c11 clause 2", without duplicates; unused entries are "". */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES];
    char grounds[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1]; /* legal bases, without duplicates; unused entries are "" */
    char cases[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1];   /* case references, without duplicates; unused entries are "" */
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
/* Adds the agreement clause of one verdict to a list, without duplicates. ledger_clauses_join adds a whole list. */
void ledger_clause_add(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES], const struct verdict *verdict);
/* Merges `from` into `into`, including rules, clauses, purposes and the count of personal data. */
void ledger_basis_join(struct ledger_basis *into, const struct ledger_basis *from);
/* Serializes `cause` for the store; null writes an empty basis. */
void ledger_basis_write(struct buf *out, const struct ledger_basis *cause);
/* Parses what ledger_basis_write wrote; malformed data marks the cursor as failed. `grounds`: the data includes legal bases and
   case references, which earlier versions did not store. */
void ledger_basis_read(struct ledger_basis *out, struct cursor *cursor, bool grounds);
void ledger_clauses_join(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES],
                         char from[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]);

/* Users of the web, live and hook processes query repeatedly, so the ledger records their queries as sessions
   (ledger_session.c). */
#define LEDGER_SESSIONS_MAX    256 /* when all session slots are in use, the longest idle session ends */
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
    uint8_t policy_hash[HASH_BYTES]; /* hash of the policy file as it was read; zeros if there is no file */
    uint64_t tickets, tickets_durable;
    uint64_t signed_number, signed_ms;   /* last ledger row that was signed; monotonic time of the last attempt to sign */
    uint64_t due_ms;                     /* when a pending erasure is retried; UINT64_MAX: none is pending */
    uint64_t head_ticket;                /* id of the commit that stores the latest signature */
    bool asked;                          /* the key process was asked to sign `head` */
    uint64_t witness_ms, witness_number; /* wall time and row number of the last signed checkpoint sent to partners */
    struct disclosure_head head;
    struct ledger_session sessions[LEDGER_SESSIONS_MAX];
    uint64_t sessions_due_ms; /* monotonic time at which the next session may expire */
};
MODULE_STATE(ledger);

/* Collects a client's latest queries and the number of objects shown to it, to be written as one ledger row. */
struct ledger_access {
    char command[LEDGER_COMMAND_MAX]; /* the command that made the queries; empty: nothing to record */
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    uint32_t questions;
    uint64_t shown;
    struct buf asked; /* salted hashes of the queried values */
    uint64_t hold;    /* id of the commit that must be durable before replies are sent; 0: no wait */
    uint64_t ticket;  /* id of the commit that writes the last ledger row */
    uint64_t ahead;   /* queries that were answered although their rows are not durable yet */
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
enum err ledger_open(struct engine *engine) MUST_USE;
/* Notes the hash of the policy file that was just read, for the start row. */
void ledger_policy(struct engine *engine);
/* The same for a reload, from the file's text; empty: there is no file. True if it differs from the file that was in force. */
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
/* Adds a row with these details, and frees the details. */
void ledger_row_put(struct engine *engine, struct store_batch *batch, enum disclosure_kind kind, struct buf *details,
                    const uint8_t salt[static DISCLOSURE_SALT_BYTES]);
/* Adds a ledger row for a block received from another node, to the batch that stores the block's items. */
void ledger_in(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block_body *body,
               size_t count);
/* Records an administrative act ("trust", "group", ...) and its subject. The actor is the client, or the node itself if `client` is
   null. The row goes into `batch`, or is committed at once if `batch` is null. `about` must not contain an observable's value. */
void ledger_act(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act, const char *about);
/* Writes who acted (the field `by`) into the details of a ledger row. */
void ledger_by_put(struct buf *details, const struct principal *principal);

/* --- ledger_access.c: recording local clients' queries --- */
/* Starts recording a query. Queries by the same command share one ledger row until ledger_access_turn is called. */
void ledger_access(struct engine *engine, struct client *client, const char *command);
/* Records a value that the query asks for: an object id if `kind` is 0, else an observable. */
void ledger_access_asked(struct engine *engine, struct client *client, uint8_t kind, struct bytes value);
/* Writes the ledger row for the client's queries so far. If the previous row is still being written, the queries accumulate for the
   next row. */
void ledger_access_turn(struct engine *engine, struct client *client);
void ledger_access_end(struct engine *engine, struct client *client); /* writes the row for pending queries without delay */
/* Must replies to this client wait until their ledger row is on disk? A single query always waits. Bulk queries wait when too many
   are ahead of the disk. */
bool ledger_access_holds(const struct engine *engine, const struct client *client);
/* Writes the ledger row for the queries in `look` at once. `ticket` identifies the commit, as in store_commit. */
void ledger_access_put(struct engine *engine, const struct ledger_access *look, const struct ledger_asker *asker, uint64_t ticket);

/* --- ledger_session.c: recording repeated queries as sessions --- */
/* Records that this user (a token's name, at most LEDGER_WHO_MAX bytes) requests objects through the output channel `exit`, through
   the client's process. Replies wait until the row for the session's start is on disk. */
void ledger_session_look(struct engine *engine, struct client *client, enum policy_exit exit, const char *who);
/* Records that `count` objects are about to be sent to this user. If the session has expired meanwhile, a new one starts. */
void ledger_session_shown(struct engine *engine, struct client *client, enum policy_exit exit, const char *who, uint64_t count);
/* Ends expired sessions; returns the time of the next check. */
uint64_t ledger_sessions_tick(struct engine *engine, uint64_t monotonic_ms);
void ledger_sessions_end(struct engine *engine); /* ends all query sessions when the node stops */

/* --- ledger_ask.c: frames of the control socket --- */
void ledger_ask_pump(struct engine *engine, struct client *client);
/* Wakes the clients that wait for the ledger to be signed: a signature may be on disk now, or signing failed with `err`. */
void ledger_ask_signed(struct engine *engine, enum err err);

/* Reads the next [kind uint, value bin] of a query; kind 0 means an object id. False: malformed, or not a valid value. */
bool ledger_asked_read(struct observable *out, struct pack_reader *reader) MUST_USE;
/* Reads all values of a query, at most LEDGER_MEANINGS_MAX. */
#define LEDGER_MEANINGS_MAX 16
enum err ledger_asked_take(struct observable out[static LEDGER_MEANINGS_MAX], size_t *count, struct client *client,
                           const struct schema_list *values) MUST_USE;
/* Ends a query for values with a final reply (DONE) that carries `counts`. If the index cannot be read, returns an error, not "not
   found". */
enum err ledger_asked_done(const struct engine *engine, struct client *client, uint64_t tag, const uint64_t *counts,
                           uint32_t count) MUST_USE;
bool ledger_asked_tells(const struct item *item, struct observable asked);
size_t ledger_asked_find(struct store *store, struct observable asked, uint64_t *cursors, size_t max);

/* Appends the id of an erased object, prefixed with its size (2 bytes). */
void ledger_id_add(struct buf *ids, struct bytes id);

#endif
