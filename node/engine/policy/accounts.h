/* accounts: people who use the console, from a link that works once to the session that stands for them. The engine keeps DIR/web.users and the
   sessions: the web process, which has the browser at its other end, shows what the browser holds, and learns neither who else may log in nor
   what a user may see. Sessions outlive the engine: meta "secret/session/PLACE", with a hash of what the browser holds. */
#ifndef NODE_ACCOUNTS_H
#define NODE_ACCOUNTS_H

#include "gossip/schema.h"
#include "node/access/users.h"
#include "node/engine/runtime/state.h"

#define ACCOUNTS_SESSIONS_MAX      1024
#define ACCOUNTS_SESSIONS_MAX_EACH 16 /* of one user: beyond, the oldest ends */
#define ACCOUNTS_SESSION_MS        (12ull * 3600 * 1000)
#define ACCOUNTS_IDLE_MS           (2ull * 3600 * 1000) /* without a request */
#define ACCOUNTS_ASKED_MS          (10ull * 60 * 1000)  /* so exactly the disk knows of the last request */
#define ACCOUNTS_ADDRESS_BYTES     46
#define ACCOUNTS_NOTED_MAX         4

struct client;
struct engine;

struct session {
    uint64_t number; /* 0: free */
    uint8_t hash[HASH_BYTES];
    uint8_t key[HASH_BYTES]; /* the user's, when it began: another passphrase ends it, also one that was set at another node */
    char user[FIELDS_NAME_BYTES_MAX + 1];
    char address[ACCOUNTS_ADDRESS_BYTES];
    uint64_t began_ms, asked_ms;
    /* Not kept: */
    uint64_t kept_ms; /* asked_ms, as it stands on the disk */
    struct {
        const char *command;
        uint64_t at_ms;
    } noted[ACCOUNTS_NOTED_MAX]; /* when the ledger was last told that it looks at sums or lists */
};
SCHEMA_FOR(session);

struct accounts; /* accounts_of(engine) */

enum err accounts_load(struct engine *engine) MUST_USE;
void accounts_free(struct engine *engine);
/* The user whose session has this hash, and its number; it lasts on by that. Null: it is over, or there is none. */
const struct user *accounts_session(struct engine *engine, const uint8_t hash[static HASH_BYTES], uint64_t *number);

/* A user asks for sums or a list, as pages do again and again: the ledger gets a row for the first question in a quarter of an hour. `command`: a
   literal. Of others it does not tell. */
void accounts_look(struct engine *engine, struct client *client, const char *command);

/* --- for those who change them: node/engine/query/accounts_ask.h --- */
struct users *accounts_users(struct engine *engine);      /* null: DIR/web.users cannot be read, and nobody is let in */
struct session *accounts_sessions(struct engine *engine); /* ACCOUNTS_SESSIONS_MAX */
struct login_limits *accounts_limits(struct engine *engine);
bool accounts_session_over(const struct session *session, uint64_t now_ms); /* also of a free place */
/* A new one; `secret`: what the browser holds. */
void accounts_session_begin(struct engine *engine, const struct user *user, struct bytes address,
                            uint8_t secret[static USERS_SECRET_BYTES]);
/* One of this user by its number, or (0) all. Returns how many ended, once that is on the disk. */
size_t accounts_sessions_end(struct engine *engine, const char *user, uint64_t number);
enum err accounts_save(struct engine *engine) MUST_USE;
/* Another node of this agency changed something, and the file says so now. */
void accounts_again(struct engine *engine);

MODULE_LATE_STATE(accounts);

#endif
