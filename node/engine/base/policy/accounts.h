/* accounts: console users, from the one-time link to the session. The engine keeps DIR/web.users and the sessions. The web process
   only presents the browser's credentials; it learns neither the other users nor a user's rights. Sessions survive a restart of the
   engine: meta "secret/session/PLACE", with a hash of the browser's secret.

   In accounts/, accounts_login.c checks passphrases, factors.h one-time codes, and sso_logins.h single sign-on. giving.h keeps
   users from granting more than they have. */
#ifndef NODE_ACCOUNTS_H
#define NODE_ACCOUNTS_H

#include "crypto/units.h"
#include "gossip/codec/schema.h"
#include "node/access/totp.h"
#include "node/access/users.h"
#include "node/engine/base/runtime/state.h"

#define ACCOUNTS_SESSIONS_MAX      1024
#define ACCOUNTS_SESSIONS_MAX_EACH 16 /* most sessions of one user; a further one ends the oldest */
#define ACCOUNTS_SESSION_MS        (12 * HOUR_MS)
#define ACCOUNTS_IDLE_MS           (2 * HOUR_MS) /* a session ends after this long without a request */
/* the time of a session's last request is saved to disk at most this often */
#define ACCOUNTS_ASKED_MS      (10ull * 60 * 1000)
#define ACCOUNTS_ADDRESS_BYTES 46
#define ACCOUNTS_NOTED_MAX     8

struct client;
struct sso_file;
struct engine;

struct session {
    uint64_t number; /* the session's serial number; 0: free slot */
    uint8_t hash[HASH_BYTES];
    /* the user's passphrase key as it was at login; the session ends when the user's key differs, even if the new passphrase was
       set at another node */
    uint8_t key[HASH_BYTES];
    char user[FIELDS_NAME_BYTES_MAX + 1];
    char address[ACCOUNTS_ADDRESS_BYTES];
    uint64_t began_ms, asked_ms;
    uint64_t factor_ms; /* when the second factor was last shown in this session; 0: never */
    /* The following fields of a console session are kept in memory only, not saved to the store. */
    uint64_t kept_ms;                   /* the time of the session's last request (asked_ms) as it was last saved to disk */
    uint8_t offered[TOTP_SECRET_BYTES]; /* the secret for one-time codes that the user is about to confirm; zeros: none */
    struct {
        const char *command;
        uint64_t at_ms;
        /* for each console command that asks for totals or a list: when the ledger last recorded that command for this session,
           so that repeating it soon needs no new ledger row */
    } noted[ACCOUNTS_NOTED_MAX];
};
SCHEMA_FOR(session);

struct accounts; /* the console's users and their sessions; opaque, get it with accounts_of(engine) */

enum err accounts_load(struct engine *engine);
void accounts_free(struct engine *engine);
/* Returns the user whose session has this hash, sets the session's number, and may extend the session. Null: expired or unknown. */
const struct user *accounts_session(struct engine *engine, const uint8_t hash[static HASH_BYTES], bool extends, uint64_t *number);

/* Records in the ledger that a console user asked for totals or a list. The console's pages repeat such requests, so only the first
   one in 15 minutes gets a row. `command` must be a string literal. Does nothing for clients without a console session. */
void accounts_look(struct engine *engine, struct client *client, const char *command);

/* --- for the code that changes accounts: node/engine/operation/accounts/accounts_ask.h --- */
/* returns the console's users; null: DIR/web.users cannot be read, and nobody can log in */
struct users *accounts_users(struct engine *engine);
/* returns the table of console sessions, which has ACCOUNTS_SESSIONS_MAX slots */
struct session *accounts_sessions(struct engine *engine);
const struct sso_file *accounts_provider(const struct engine *engine); /* null: this node has no single sign-on */
struct login_limits *accounts_limits(struct engine *engine);
/* Has the session expired? Also true for a free slot. */
bool accounts_session_over(const struct session *session, uint64_t now_ms);
/* Starts a session; `secret` is set to the secret for the browser. */
struct session *accounts_session_begin(struct engine *engine, const struct user *user, struct bytes address,
                                       uint8_t secret[static USERS_SECRET_BYTES]);
struct session *accounts_session_numbered(struct engine *engine, uint64_t number); /* null: there is none */
void accounts_factor_shown(struct engine *engine, struct session *session, uint64_t at_ms);
/* Ends one session of this user by its number, or (0) all. Returns how many ended, once the change is on disk. */
size_t accounts_sessions_end(struct engine *engine, const char *user, uint64_t number);
enum err accounts_save(struct engine *engine);
/* Reloads DIR/web.users after a change from another node of this agency was written to it. */
void accounts_again(struct engine *engine);

MODULE_LATE_STATE(accounts);

#endif
