/* ledger: what the engine writes into the disclosure ledger: a row for each own block, each block read, each question of a local user,
   and each administrative act; and the chain's end, signed. The store numbers rows and keeps them (store_ledger.c); the layout of
   each kind's details is in deploy/audit/LEDGER.md. */
#ifndef NODE_LEDGER_H
#define NODE_LEDGER_H

#include "node/control/requests/ledger.h"
#include "gossip/entry.h"
#include "gossip/pack.h"
#include "gossip/policy.h"
#include "node/engine/runtime/principal.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define LEDGER_RULES_MAX   8 /* told for one block; what it says of labels is complete */
#define LEDGER_RULE_BYTES  64
#define LEDGER_ASKED_MAX   1024         /* commitments in one row; more questions at once make more rows */
#define LEDGER_AHEAD_MAX   4096         /* questions asked in bulk that may be answered ahead of the sync of their rows */
#define LEDGER_SIGN_ROWS   1000         /* the end is signed at least so often, */
#define LEDGER_SIGN_MS     3600000      /* at least once an hour when there are new rows, and at every export */
#define LEDGER_TICKET      (1ull << 61) /* of commits that somebody waits for; no other ticket has this bit alone */
#define LEDGER_RUN_ROWS    256          /* handed to a client in one go */
#define LEDGER_COMMAND_MAX 96

struct engine;
struct client;
struct draft;
struct publication;

#define LEDGER_PURPOSES_MAX 8
#define LEDGER_GROUNDS_MAX  8
#define LEDGER_CLAUSES_MAX  64
#define LEDGER_CLAUSE_BYTES 32
#define LEDGER_ANSWERS_MAX  16 /* told for one block */
#define LEDGER_ANSWER_BYTES 256

/* Why the items of a block may leave; collected while they are added to it. */
struct ledger_basis {
    char by[PRINCIPAL_TEXT_BYTES]; /* who published them; "": the node itself, of what waited. Not in the store */
    uint32_t uid;                  /* of the process that published them, where `by` says for whom. Not in the store */
    uint64_t personal;             /* items marked as personal or police data */
    char purposes[LEDGER_PURPOSES_MAX][MARKS_NAME_BYTES_MAX + 1]; /* each once; empty ones at the end */
    char clauses[LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES];        /* of agreements that cover it, likewise: "3f2a0c11 clause 2" */
    char grounds[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1];   /* legal bases, likewise */
    char cases[LEDGER_GROUNDS_MAX][MARKS_NAME_BYTES_MAX + 1];     /* likewise */
    unsigned labels;                                              /* bit n: an item with label n */
    char rules[LEDGER_RULES_MAX][LEDGER_RULE_BYTES];              /* each once; empty ones at the end */
    char answers[LEDGER_ANSWERS_MAX]
                [LEDGER_ANSWER_BYTES]; /* what the operator said that markings mean, likewise; not in the store */
};
/* --- ledger_basis.c --- */
/* Either may be null: an item's rule is told apart from its marks. */
void ledger_basis_add(struct ledger_basis *cause, const struct item *item, const char *rule);
/* Answers by which an item left, a line each: "House: yellow = TLP:AMBER". */
void ledger_basis_answer(struct ledger_basis *cause, struct bytes lines);
/* Clauses of agreements, each once: by what one verdict says, and all of one list into another. */
void ledger_clause_add(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES], const struct verdict *verdict);
/* All that is in another one, too: with its rules, clauses, purposes and count of personal data. */
void ledger_basis_join(struct ledger_basis *into, const struct ledger_basis *from);
/* As bytes of the store; null: none. Reading sets the cursor to failed on what is not of that form. */
void ledger_basis_write(struct buf *out, const struct ledger_basis *cause);
/* `grounds`: with legal bases and cases, which earlier versions did not keep. */
void ledger_basis_read(struct ledger_basis *out, struct cursor *cursor, bool grounds);
void ledger_clauses_join(char list[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES],
                         char from[static LEDGER_CLAUSES_MAX][LEDGER_CLAUSE_BYTES]);

/* A user of an outer process who looks again and again (ledger_session.c). */
#define LEDGER_SESSIONS_MAX    256 /* beyond, whoever asked longest ago begins anew */
#define LEDGER_SESSION_IDLE_MS 5000
#define LEDGER_SESSION_MS      60000
#define LEDGER_WHO_MAX         64
struct ledger_asker {
    uint32_t pid, uid; /* of the process that asks */
    struct principal principal;
};
struct ledger_session {
    bool used;
    enum policy_exit exit;
    char who[LEDGER_WHO_MAX + 1];
    struct ledger_asker asker;
    uint64_t began_ms, asked_ms; /* monotonic */
    uint64_t ticket;             /* of the row that tells that it began */
    uint32_t questions;
    uint64_t shown;
};

struct ledger {
    uint8_t policy_hash[HASH_BYTES]; /* of the policy file as it was read; zeros without one */
    uint64_t tickets, tickets_durable;
    uint64_t signed_number, signed_ms;   /* last signed end; monotonic time of the last attempt */
    uint64_t due_ms;                     /* when an erasure that waits is tried again; UINT64_MAX: none does */
    uint64_t head_ticket;                /* of the commit of the last signed end */
    bool asked;                          /* the key process was asked to sign `head` */
    uint64_t witness_ms, witness_number; /* wall clock, and the row: what partners were told last */
    struct disclosure_head head;
    struct ledger_session sessions[LEDGER_SESSIONS_MAX];
    uint64_t sessions_due_ms; /* monotonic: one may be over then */
};
MODULE_STATE(ledger);

/* What a client asked in this turn and saw of it: one row. */
struct ledger_access {
    char command[LEDGER_COMMAND_MAX]; /* empty: nothing to be told */
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    uint32_t questions;
    uint64_t shown;
    struct buf asked; /* commitments */
    uint64_t hold;    /* answers wait for this ticket; 0: for none */
    uint64_t ticket;  /* of the last row */
    uint64_t ahead;   /* questions in rows that are not durable, answered all the same */
};

/* A walk over the ledger for a client, in turns. */
struct ledger_walk {
    bool active;
    enum ledger_part part;
    uint64_t next, until, count;
};

/* Of one connection. */
struct ledger_client {
    struct ledger_access look;
    struct ledger_walk walk;
    uint64_t sign_number; /* waits for the ledger's end, signed at or behind this row */
    bool sign_waits;
};
CLIENT_STATE(ledger_client);
void ledger_left(struct engine *engine, struct client *client);

/* --- ledger_witness.c --- */
void ledger_witness_load(struct engine *engine);
bool ledger_witness_due(const struct engine *engine);
#define LEDGER_WITNESS_KEY "ledger-witness" /* when partners were told last, ms 8; of which row, 8 */

/* --- ledger.c --- */
/* Once the store is open and the core knows who is pinned: the first row ever, and that the node starts. */
enum err ledger_open(struct engine *engine) MUST_USE;
/* The policy file was read: which one is told at the start. */
void ledger_policy(struct engine *engine);
bool ledger_policy_changed(const struct engine *engine); /* the file is another one than was read then */
void ledger_tick(struct engine *engine, uint64_t monotonic_ms);
void ledger_stored(struct engine *engine, uint64_t ticket);
void ledger_key_restarted(struct engine *engine);
/* The key process's answer; null: refused. */
void ledger_signed(struct engine *engine, const uint8_t *signature);
/* Asks for a signature of the end as it stands, unless it is signed already or a signature is on its way. */
void ledger_sign(struct engine *engine);

/* Appends an array of salted marks: the ids and values of the block's items with personal or police data. Returns how many found no place. */
uint64_t ledger_values_put(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], const struct block *block);
/* A row with these details, which are freed. */
void ledger_row_put(struct engine *engine, struct store_batch *batch, enum disclosure_kind kind, struct buf *details,
                    const uint8_t salt[static DISCLOSURE_SALT_BYTES]);
/* A block of another node whose pages are in the batch. */
void ledger_in(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block_body *body,
               size_t count);
/* An administrative act ("trust", "group", ...) and what it is about, by whoever has the client's end of the socket; null: the node itself.
   Into `batch`, or with null committed at once. `about` has no value of an observable in it. */
void ledger_act(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act, const char *about);
/* The field `by` of a row's details. */
void ledger_by_put(struct buf *details, const struct principal *principal);

/* --- ledger_access.c --- */
/* A question begins; those of one turn by the same command share a row. */
void ledger_access(struct engine *engine, struct client *client, const char *command);
/* It asks for this: kind 0 an object id, else an observable. */
void ledger_access_asked(struct engine *engine, struct client *client, uint8_t kind, struct bytes value);
/* The turn is over: the row is written, unless the one before is on its way; then questions gather for the next. */
void ledger_access_turn(struct engine *engine, struct client *client);
void ledger_access_end(struct engine *engine, struct client *client); /* written in any case */
/* Answers to this client wait until the row that tells of them is on disk: always for a question asked alone, and in bulk when too many
   run ahead. */
bool ledger_access_holds(const struct engine *engine, const struct client *client);
/* The row itself, at once; `ticket` as for store_commit. */
void ledger_access_put(struct engine *engine, const struct ledger_access *look, const struct ledger_asker *asker, uint64_t ticket);

/* --- ledger_session.c --- */
/* This user (a token's name, at most LEDGER_WHO_MAX bytes) asks through the client's process, to see objects by this exit. What is
   answered waits until the row of the session's begin is on disk. */
void ledger_session_look(struct engine *engine, struct client *client, enum policy_exit exit, const char *who);
/* So much is about to be sent to this user. Where the session is over meanwhile, another one begins. */
void ledger_session_shown(struct engine *engine, struct client *client, enum policy_exit exit, const char *who, uint64_t count);
/* Ends those that are over; returns when to come again. */
uint64_t ledger_sessions_tick(struct engine *engine, uint64_t monotonic_ms);
void ledger_sessions_end(struct engine *engine); /* all: the node stops */

/* --- ledger_ask.c: frames of the control socket --- */
void ledger_ask_pump(struct engine *engine, struct client *client);
void ledger_ask_signed(struct engine *engine, enum err err); /* an end is perhaps signed and durable, or (err) will not be */

/* The next [kind uint, value bin] of a question; kind 0 stands for an object's id. False: it is not well formed, or no value. */
bool ledger_asked_read(struct observable *out, struct pack_reader *reader) MUST_USE;
/* All of a question, at most so many. */
#define LEDGER_MEANINGS_MAX 16
enum err ledger_asked_take(struct observable out[static LEDGER_MEANINGS_MAX], size_t *count, struct client *client,
                           const struct schema_list *values) MUST_USE;
/* Ends a question for values: DONE with these numbers, if the index could be read. A miss that is none is worse than no answer. */
enum err ledger_asked_done(const struct engine *engine, struct client *client, uint64_t tag, const uint64_t *counts,
                           uint32_t count) MUST_USE;
bool ledger_asked_tells(const struct item *item, struct observable asked);
size_t ledger_asked_find(struct store *store, struct observable asked, uint64_t *cursors, size_t max);

/* Notes the id of an object that is erased: behind its size (2 bytes). */
void ledger_id_add(struct buf *ids, struct bytes id);

#endif
