#include "node/engine/base/policy/accounts.h"

#include "gossip/codec/schema_table.h"
#include "node/access/login_limits.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/barred.h"
#include "node/sso/rules/sso_file.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define LOOK_MS (15ull * 60 * 1000)

SCHEMA_SHORT(session, 8, NULL, IS(1), UINT(number), FIXED(hash), FIXED(key), CHARS(user), CHARS(address), UINT(began_ms),
             UINT(asked_ms), UINT(factor_ms));

struct accounts {
    struct users users;
    bool unreadable; /* DIR/web.users is unreadable: it is neither used nor overwritten */
    struct session sessions[ACCOUNTS_SESSIONS_MAX];
    uint64_t numbers; /* how many console sessions have been numbered so far; gives each new session its number */
    struct login_limits limits;
    struct sso_file provider; /* its issuer is empty if there is none */
};

/* Loads DIR/web.users and DIR/web.rights. If either cannot be read, nobody can log in. */
static void file_read(struct engine *engine) {
    struct accounts *accounts = accounts_of(engine);
    SCOPED struct buf file = {0};
    const char *name = DIR_USERS;
    size_t line = 0;
    users_free(&accounts->users);
    enum err err = dir_read(&file, engine->settings.dir, DIR_USERS, USERS_FILE_BYTES_MAX);
    barred_lines_drop(engine, ACCESS_USERS, &file);
    if (err == OK) err = users_parse(&accounts->users, bytes_of_buf(&file), &line);
    if (err == OK) {
        name = USER_RIGHTS_FILE;
        line = 0;
        buf_clear(&file);
        err = dir_read(&file, engine->settings.dir, name, USERS_FILE_BYTES_MAX);
        barred_lines_drop(engine, ACCESS_RIGHTS, &file);
    }
    if (err == OK && !user_rights_read(&accounts->users, bytes_of_buf(&file), &line)) err = ERR_SYNTAX;
    accounts->unreadable = err != OK && err != ERR_NOT_FOUND;
    if (accounts->unreadable)
        engine_event(engine, LOG_TOKENS_BAD, NULL,
                     "%s:%zu: %s: nobody can log in to the console until it is corrected and the node started again", name, line,
                     err_text(err));
}

/* Loads DIR/sso.yaml. The parent has checked it, and starts no node with a faulty one. */
static void provider_read(struct engine *engine) {
    struct sso_file *provider = &accounts_of(engine)->provider;
    char message[YAML_TREE_ERROR_MAX];
    SCOPED struct buf file = {0};
    if (dir_read(&file, engine->settings.dir, SSO_FILE, SSO_FILE_BYTES_MAX) == OK &&
        sso_file_parse(provider, bytes_of_buf(&file), message) != OK) {
        engine_notice(engine, "single sign-on is off: %s", message);
        provider->issuer[0] = 0;
    }
}

const struct sso_file *accounts_provider(const struct engine *engine) {
    return accounts_of(engine) && accounts_of(engine)->provider.issuer[0] ? &accounts_of(engine)->provider : NULL;
}

/* --- sessions on disk, by slot --- */

/* Saves a console session to the store, or deletes it from the store if the session has ended (its number is 0). */
static void session_keep(struct engine *engine, struct session *session) {
    struct store_batch *batch = store_batch_new(engine->store);
    const struct row_key key = ROW_KEY(ROW_SESSION, session - accounts_of(engine)->sessions);
    session->kept_ms = session->asked_ms;
    if (session->number == 0)
        rows_drop(batch, key);
    else if (rows_put_record(batch, key, session_schema(), session) != OK)
        engine_fail(engine, "out of memory for sessions of the console");
    store_commit(engine->store, batch, 0);
}

static bool session_take(void *context, const struct stored_row *row) {
    struct accounts *accounts = context;
    size_t place = row->numbers[0];
    if (place >= ACCOUNTS_SESSIONS_MAX) return true;
    struct session *session = &accounts->sessions[place];
    if (schema_read(session, session_schema(), row->value) != OK) *session = (struct session){0};
    session->kept_ms = session->asked_ms;
    if (session->number > accounts->numbers) accounts->numbers = session->number;
    return true;
}

/* Ends the sessions whose user's passphrase has changed, on this or another node of the agency. */
static void sessions_look(struct engine *engine) {
    const struct users *users = accounts_users(engine);
    for (size_t i = 0; users && i < ACCOUNTS_SESSIONS_MAX; i++) {
        struct session *session = &accounts_of(engine)->sessions[i];
        const struct user *user = session->number != 0 ? users_of_name(users, bytes_of_text(session->user)) : NULL;
        if (session->number == 0 || (user && sodium_memcmp(session->key, user->key, HASH_BYTES) == 0)) continue;
        *session = (struct session){0};
        session_keep(engine, session);
    }
}

enum err accounts_load(struct engine *engine) {
    accounts_set(engine, calloc(1, sizeof *accounts_of(engine)));
    if (!accounts_of(engine)) return ERR_MEMORY;
    file_read(engine);
    provider_read(engine);
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_SESSION), session_take, accounts_of(engine));
    if (err == OK) sessions_look(engine);
    return err;
}

void accounts_again(struct engine *engine) {
    if (!accounts_of(engine)) return;
    file_read(engine);
    sessions_look(engine);
}

void accounts_free(struct engine *engine) {
    if (!accounts_of(engine)) return;
    users_free(&accounts_of(engine)->users);
    sodium_memzero(accounts_of(engine), sizeof *accounts_of(engine));
    free(accounts_of(engine));
    accounts_set(engine, NULL);
}

struct users *accounts_users(struct engine *engine) {
    return accounts_of(engine) && !accounts_of(engine)->unreadable ? &accounts_of(engine)->users : NULL;
}

struct session *accounts_sessions(struct engine *engine) {
    return accounts_of(engine)->sessions;
}
struct login_limits *accounts_limits(struct engine *engine) {
    return &accounts_of(engine)->limits;
}

enum err accounts_save(struct engine *engine) {
    SCOPED struct buf file = {0}, rights = {0};
    users_write(&file, &accounts_of(engine)->users);
    user_rights_write(&rights, &accounts_of(engine)->users);
    enum err err = rights.failed ? ERR_MEMORY : buf_result(&file);
    /* The file of rights is written first, so that no crash leaves a new login link without the record of who made it. */
    if (err == OK) err = dir_write(engine->settings.dir, USER_RIGHTS_FILE, bytes_of_buf(&rights), 0600);
    if (err == OK) err = dir_write(engine->settings.dir, DIR_USERS, bytes_of_buf(&file), 0600);
    if (file.data) sodium_memzero(file.data, file.size);
    return err;
}

/* --- sessions --- */

bool accounts_session_over(const struct session *session, uint64_t now_ms) {
    return session->number == 0 || now_ms >= session->began_ms + ACCOUNTS_SESSION_MS ||
           now_ms >= session->asked_ms + ACCOUNTS_IDLE_MS;
}

const struct user *accounts_session(struct engine *engine, const uint8_t hash[static HASH_BYTES], bool extends, uint64_t *number) {
    const struct users *users = accounts_users(engine);
    uint64_t now_ms = engine_wall_ms(engine);
    struct session *found = NULL;
    for (size_t i = 0; users && i < ACCOUNTS_SESSIONS_MAX; i++) {
        struct session *session = &accounts_of(engine)->sessions[i];
        if (session->number != 0 && sodium_memcmp(session->hash, hash, HASH_BYTES) == 0) found = session;
    }
    if (!found || accounts_session_over(found, now_ms)) return NULL;
    const struct user *user = users_of_name(users, bytes_of_text(found->user));
    const struct sso_file *provider = accounts_provider(engine);
    if (user && user_is_provided(user) && !(provider && sso_file_allows(provider, user))) return NULL;
    if (extends) found->asked_ms = now_ms;
    if (extends && now_ms >= found->kept_ms + ACCOUNTS_ASKED_MS) session_keep(engine, found);
    *number = found->number;
    return user;
}

struct session *accounts_session_numbered(struct engine *engine, uint64_t number) {
    for (size_t i = 0; number != 0 && accounts_of(engine) && i < ACCOUNTS_SESSIONS_MAX; i++)
        if (accounts_of(engine)->sessions[i].number == number) return &accounts_of(engine)->sessions[i];
    return NULL;
}

void accounts_look(struct engine *engine, struct client *client, const char *command) {
    uint64_t now_ms = engine_wall_ms(engine);
    struct session *session = accounts_session_numbered(engine, client->principal.session);
    size_t at = 0, oldest = 0;
    if (client->principal.role == BY_API) ledger_session_look(engine, client, POLICY_TAXII, client->principal.name);
    if (!session) return;
    for (; at < ACCOUNTS_NOTED_MAX && session->noted[at].command != command; at++)
        if (session->noted[at].at_ms < session->noted[oldest].at_ms) oldest = at;
    if (at == ACCOUNTS_NOTED_MAX) {
        at = oldest;
    } else if (now_ms < session->noted[at].at_ms + LOOK_MS) {
        return;
    }
    session->noted[at].command = command;
    session->noted[at].at_ms = now_ms;
    ledger_access(engine, client, command);
}

/* Returns the slot for a new console session: that of the user's oldest session if the user has the most sessions allowed; else a
   free slot; else that of the oldest session of any user. */
static struct session *place_for(struct accounts *accounts, const char *user, uint64_t now_ms) {
    struct session *own = NULL, *oldest = &accounts->sessions[0], *open = NULL;
    size_t count = 0;
    for (size_t i = 0; i < ACCOUNTS_SESSIONS_MAX; i++) {
        struct session *session = &accounts->sessions[i];
        if (accounts_session_over(session, now_ms)) {
            if (!open) open = session;
            continue;
        }
        if (session->number < oldest->number) oldest = session;
        if (strcmp(session->user, user) != 0) continue;
        if (!own || session->number < own->number) own = session;
        count++;
    }
    return count >= ACCOUNTS_SESSIONS_MAX_EACH ? own : open ? open : oldest;
}

struct session *accounts_session_begin(struct engine *engine, const struct user *user, struct bytes address,
                                       uint8_t secret[static USERS_SECRET_BYTES]) {
    uint64_t now_ms = engine_wall_ms(engine);
    struct session *session = place_for(accounts_of(engine), user->name, now_ms);
    *session = (struct session){.number = ++accounts_of(engine)->numbers, .began_ms = now_ms, .asked_ms = now_ms};
    random_bytes(&engine->random, secret, USERS_SECRET_BYTES);
    user_session_hash(session->hash, secret);
    snprintf(session->user, sizeof session->user, "%s", user->name);
    snprintf(session->address, sizeof session->address, "%.*s", (int)address.size,
             address.size > 0 ? (const char *)address.data : "");
    memcpy(session->key, user->key, HASH_BYTES);
    session_keep(engine, session);
    return session;
}

void accounts_factor_shown(struct engine *engine, struct session *session, uint64_t at_ms) {
    session->factor_ms = at_ms;
    session_keep(engine, session);
}

size_t accounts_sessions_end(struct engine *engine, const char *user, uint64_t number) {
    size_t ended = 0;
    for (size_t i = 0; i < ACCOUNTS_SESSIONS_MAX; i++) {
        struct session *session = &accounts_of(engine)->sessions[i];
        if (session->number == 0 || (number != 0 && session->number != number) || strcmp(session->user, user) != 0) continue;
        ended += !accounts_session_over(session, engine_wall_ms(engine));
        *session = (struct session){0};
        session_keep(engine, session);
    }
    if (ended > 0) store_wait(engine->store);
    return ended;
}
