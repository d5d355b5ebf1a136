/* Operators' requests about accounts, and users' requests about their own accounts. */
#include "node/base/dir.h"
#include "node/access/user_jobs.h"
#include "node/control/requests_users.h"
#include "node/engine/operation/accounts/accounts_ask.h"
#include "node/engine/operation/accounts/factors.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/base/policy/giving.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/waiting_act.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/siblings/origins.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum err accounts_keep(struct engine *engine) {
    enum err err = accounts_save(engine);
    if (err == OK) access_changed(engine);
    if (err == OK) factors_sweep(engine);
    return err;
}

static enum err users_of(struct engine *engine, struct client *client, struct users **out) {
    *out = accounts_users(engine);
    return *out ? OK : server_refuse_as(client, ERR_CORRUPT, "users.unreadable", WITH(file, DIR_USERS));
}

static enum err user_named(struct engine *engine, struct client *client, struct bytes name, struct user **out) {
    struct users *users;
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    *out = users_of_name(users, name);
    if (*out) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, "user.unknown", WITH(name, name));
}

/* Finds a user whom the client may change: one who has nothing that the client lacks. */
static enum err user_to_change(struct engine *engine, struct client *client, struct bytes name, struct user **out) {
    enum err err = user_named(engine, client, name, out);
    const char *beyond = err == OK ? giving_user_beyond(engine, &client->principal, *out) : NULL;
    return beyond ? server_refuse_as(client, ERR_DENIED, "user.beyond", WITH(beyond, beyond)) : err;
}

/* Refuses a user who logs in by single sign-on, whose credentials and role come from the provider. */
static enum err local_check(struct client *client, const struct user *user) {
    return user_is_provided(user) ? server_refuse_as(client, ERR_DENIED, "user.single-sign-on", WITH(name, user->name)) : OK;
}

/* Finds a user for whom the client may make a link. With a second person, that is any user. */
static enum err user_to_link(struct engine *engine, struct client *client, struct bytes name, struct user **out) {
    const enum err err = (acting_of(engine)->first[0] ? user_named : user_to_change)(engine, client, name, out);
    return err == OK ? local_check(client, *out) : err;
}

static bool is_own(const struct client *client, const struct user *user) {
    return client->principal.role != BY_LOGIN && strcmp(client->principal.name, user->name) == 0;
}

/* Finds a user to lock or remove. That gives nobody anything, so it may be any other user. */
static enum err user_to_shut_out(struct engine *engine, struct client *client, struct bytes name, struct user **out) {
    const enum err err = user_named(engine, client, name, out);
    return err == OK && is_own(client, *out) ? server_refuse_as(client, ERR_DENIED, "user.own-account") : err;
}

static enum err save(struct engine *engine, struct client *client) {
    enum err err = accounts_keep(engine);
    if (err == OK) origins_asked_by(engine, ACCESS_USERS, client);
    if (err == OK) origins_asked_by(engine, ACCESS_RIGHTS, client);
    return err == OK ? OK : server_refuse_as(client, err, "users.unwritable", WITH(file, DIR_USERS), WITH(why, err_text(err)));
}

struct overtaken {
    struct store_batch *batch;
    const char *user, *requests;
};

static bool act_drop(void *context, const struct stored_row *row) {
    const struct overtaken *overtaken = context;
    struct waiting_act act;
    if (waiting_act_read(&act, row->value) && strcmp(act.about, overtaken->user) == 0 &&
        strncmp(act.name, overtaken->requests, strlen(overtaken->requests)) == 0)
        rows_drop(overtaken->batch, row->key);
    return true;
}

/* Drops the acts on this account that wait for a second person, if the name of their request begins with `requests`. */
static void waiting_acts_drop(struct engine *engine, const char *user, const char *requests) {
    struct overtaken overtaken = {store_batch_new(engine->store), user, requests};
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_PENDING_ACT), act_drop, &overtaken);
    if (err != OK) log_debug("actions that wait for a second person cannot be read: %s", err_text(err));
    store_commit(engine->store, overtaken.batch, 0);
    store_wait(engine->store);
}

/* --- users --- */

/* Gives the user the rights that `text` names. Only a login gives the right to confirm as second person. */
static enum err rights_read(struct client *client, struct bytes text, struct user *user) {
    unsigned rights = user->rights;
    if (text.size > 0 && !user_rights_parse(&rights, text))
        return server_refuse_as(client, ERR_FORMAT, "user.rights", WITH(rights, USER_RIGHTS_WORDS));
    if (rights & ~user->rights & RIGHT_CONFIRM && client->principal.role != BY_LOGIN)
        return server_refuse_as(client, ERR_DENIED, "user.confirm-right");
    if (user->rights & ~rights & RIGHT_ACCOUNTS && is_own(client, user))
        return server_refuse_as(client, ERR_DENIED, "user.own-account");
    user->rights = rights;
    return OK;
}

static bool names_group(const struct user *user, struct bytes group) {
    struct bytes name;
    for (struct bytes rest = user_token(user).scope; token_group_next(&rest, &name);)
        if (bytes_equal(name, group)) return true;
    return false;
}

/* A mistyped name would give the account the next group that takes it. The command line may mean just that. */
static enum err groups_check(struct engine *engine, struct client *client, const struct user *before, const struct user *user) {
    struct group_known *known;
    struct bytes name;
    for (struct bytes rest = user_token(user).scope; client->principal.role != BY_LOGIN && token_group_next(&rest, &name);)
        if (groups_named(engine, name, &known) == ERR_NOT_FOUND && !(before->scope[0] && names_group(before, name)))
            return server_refuse_as(client, ERR_DENIED, "user.unknown-group", WITH(group, name));
    return OK;
}

/* Copies the role, label, groups and rights from the request into the user. An empty text leaves its field unchanged. */
static enum err facts_read(struct engine *engine, struct client *client, const struct ask_user *ask, struct user *out) {
    const struct bytes role = ask->role, label = ask->label, scope = ask->collections;
    const struct user before = *out;
    struct token token;
    const char *wrong = NULL;
    if (role.size > 0 && !user_role_parse(&out->role, role)) wrong = "the role is reader, analyst, officer or operator";
    if (label.size > 0 && !tlp_parse(&out->label_max, label)) out->label_max = TLP_NONE;
    if (out->label_max < TLP_CLEAR || out->label_max > TLP_AMBER_STRICT)
        wrong = "the label is TLP:CLEAR, TLP:GREEN, TLP:AMBER or TLP:AMBER+STRICT; the web process never shows TLP:RED";
    if (scope.size > 0 ? collections_parse(&token, scope) != OK : !out->scope[0])
        wrong = "the groups are names with commas between, or * for all";
    if (wrong) return server_refuse_as(client, ERR_FORMAT, "user.invalid", WITH(why, wrong));
    if (scope.size > 0) snprintf(out->scope, sizeof out->scope, "%.*s", (int)scope.size, (const char *)scope.data);
    enum err err = rights_read(client, ask->rights, out);
    const char *beyond = err == OK ? giving_user_beyond(engine, &client->principal, out) : NULL;
    if (beyond) return server_refuse_as(client, ERR_DENIED, "user.would-exceed", WITH(beyond, beyond));
    return err == OK ? groups_check(engine, client, &before, out) : err;
}

/* Makes a one-time link with which the user sets a passphrase. Once it is on disk, answers with [link str]. */
static enum err link_make(struct engine *engine, struct client *client, const struct frame *frame, struct user *user,
                          const struct user *before) {
    uint8_t secret[USERS_SECRET_BYTES];
    char text[64], by[PRINCIPAL_TEXT_BYTES];
    struct buf body = {0};
    principal_text(by, &client->principal);
    user_set_up_note(user, by, users_of_name(accounts_users(engine), bytes_of_text(client->principal.name)));
    const char *first = acting_of(engine)->first;
    struct bytes asker = bytes_of_text(first);
    if (bytes_equal_text(fields_split(&asker, ' '), "user")) /* the link may well pass through the first person's hands */
        user_set_up_note(user, first, users_of_name(accounts_users(engine), asker));
    random_bytes(&engine->random, secret, sizeof secret);
    (factor_find(engine, user, &(struct factor){0}) ? user_coded_link_hash : user_link_hash)(user->link, secret);
    user->linked = true;
    user->link_ends_ms = engine_wall_ms(engine) + USERS_LINK_MS;
    enum err err = save(engine, client);
    if (err == OK) {
        sodium_bin2base64(text, sizeof text, secret, sizeof secret, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
        pack_write_array(&body, 1);
        pack_write_str(&body, bytes_of_text(text));
        server_answer(client, FRAME_ANSWER_DONE, frame->tag, bytes_of_buf(&body));
        buf_free(&body);
    } else if (before) {
        *user = *before;
    } else {
        users_remove(accounts_users(engine), bytes_of_text(user->name));
    }
    sodium_memzero(secret, sizeof secret);
    sodium_memzero(text, sizeof text);
    return err;
}

enum err accounts_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_user *ask = frame->record;
    const struct bytes name = ask->name;
    struct users *users;
    struct user user = {.made_ms = engine_wall_ms(engine)};
    enum err err = users_of(engine, client, &users);
    if (err == OK && !fields_name_valid(name)) err = server_refuse_as(client, ERR_FORMAT, "user.name");
    /* An operator who gives rights to such a name means the person whom the provider knows by it. */
    if (err == OK && client->principal.role != BY_LOGIN && name.size >= strlen(SSO_NAME_PREFIX) &&
        strncasecmp((const char *)name.data, SSO_NAME_PREFIX, strlen(SSO_NAME_PREFIX)) == 0)
        err = server_refuse_as(client, ERR_DENIED, "user.name-reserved", WITH(prefix, SSO_NAME_PREFIX));
    if (err == OK) err = facts_read(engine, client, ask, &user);
    if (err != OK) return err;
    memcpy(user.name, name.data, name.size);
    /* In the ledger, nobody would tell Anna from anna. */
    for (size_t i = 0; i < users->count; i++)
        if (strcasecmp(users->items[i].name, user.name) == 0)
            return server_refuse_as(client, ERR_EXISTS, "user.exists", WITH(name, users->items[i].name));
    random_bytes(&engine->random, user.salt, sizeof user.salt);
    err = users_add(users, &user);
    if (err == OK) return link_make(engine, client, frame, users_of_name(users, name), NULL);
    return server_refuse_as(client, err, "users.too-many", WITH(why, err_text(err)), WITH(most, USERS_MAX));
}

/* Makes a one-time link with which a user replaces a forgotten passphrase. The old passphrase stays valid until the new one is
   set. */
enum err accounts_ask_link(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct user *user;
    enum err err = user_to_link(engine, client, ask->name, &user);
    if (err != OK) return err;
    const struct user before = *user;
    return link_make(engine, client, frame, user, &before);
}

/* Takes away all credentials at once. Whoever stole the passphrase along with the device could else set up a new second factor.
   Returns how many sessions ended. */
static uint64_t credentials_drop(struct engine *engine, struct user *user) {
    user->keyed = user->linked = false;
    user->link_ends_ms = 0;
    memset(user->key, 0, sizeof user->key);
    memset(user->link, 0, sizeof user->link);
    return accounts_sessions_end(engine, user->name, 0);
}

enum err accounts_ask_reset(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct user *user;
    enum err err = user_to_link(engine, client, ask->name, &user);
    if (err != OK) return err;
    const struct user before = *user;
    credentials_drop(engine, user);
    return link_make(engine, client, frame, user, &before);
}

enum err accounts_ask_lock(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct user *user;
    enum err err = user_to_shut_out(engine, client, ask->name, &user);
    if (err == OK) err = local_check(client, user);
    if (err != OK) return err;
    const struct user before = *user;
    const uint64_t ended = credentials_drop(engine, user);
    err = save(engine, client);
    if (err == OK) return server_counts(client, frame->tag, &ended, 1);
    *user = before;
    return err;
}

enum err accounts_ask_change(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_user *ask = frame->record;
    struct user *user;
    enum err err = user_to_change(engine, client, ask->name, &user);
    if (err == OK && ask->role.size + ask->label.size + ask->collections.size > 0) err = local_check(client, user);
    if (err != OK) return err;
    const struct user before = *user;
    err = facts_read(engine, client, ask, user);
    if (err == OK) err = save(engine, client);
    if (err == OK && user->rights != before.rights) waiting_acts_drop(engine, before.name, "user change");
    if (err == OK) return server_counts(client, frame->tag, NULL, 0);
    *user = before;
    return err;
}

enum err accounts_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct user *user;
    enum err err = user_to_shut_out(engine, client, ask->name, &user);
    if (err != OK) return err;
    const struct user before = *user;
    users_remove(accounts_users(engine), bytes_of_text(before.name));
    err = save(engine, client);
    if (err != OK) {
        if (users_add(accounts_users(engine), &before) != OK) engine_fail(engine, "out of memory for users");
        return err;
    }
    waiting_acts_drop(engine, before.name, "user ");
    uint64_t ended = accounts_sessions_end(engine, before.name, 0);
    return server_counts(client, frame->tag, &ended, 1);
}

/* --- sessions --- */

static uint32_t sessions_open(struct engine *engine, const char *user) {
    uint64_t now_ms = engine_wall_ms(engine);
    uint32_t count = 0;
    for (size_t i = 0; i < ACCOUNTS_SESSIONS_MAX; i++) {
        const struct session *session = &accounts_sessions(engine)[i];
        count += !accounts_session_over(session, now_ms) && (!user || strcmp(session->user, user) == 0);
    }
    return count;
}

/* Returns a row for each open console session of `user`, or of all users if `user` is null. */
static struct document_rows sessions_of(struct engine *engine, const char *user) {
    struct document_rows rows = {0};
    uint64_t now_ms = engine_wall_ms(engine);
    for (size_t i = 0; i < ACCOUNTS_SESSIONS_MAX; i++) {
        const struct session *session = &accounts_sessions(engine)[i];
        if (accounts_session_over(session, now_ms) || (user && strcmp(session->user, user) != 0)) continue;
        document_row(&rows, KEY("address", session->address), KEY("asked_ms", session->asked_ms),
                     KEY("began_ms", session->began_ms), KEY("ends_ms", session->began_ms + ACCOUNTS_SESSION_MS),
                     KEY("number", session->number), KEY("user", session->user));
    }
    return rows;
}

enum err accounts_ask_sessions(struct engine *engine, struct client *client, const struct frame *frame) {
    struct users *users;
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    struct document_rows sessions = sessions_of(engine, NULL);
    (void)reply(client, frame, KEY("sessions", &sessions));
    buf_free(&sessions.values);
    return OK;
}

/* Ends the user's session with this number, or (0) all of the user's sessions. Answers with the number of sessions ended. */
static enum err end(struct engine *engine, struct client *client, const struct frame *frame, const char *user, uint64_t number) {
    uint64_t ended = accounts_sessions_end(engine, user, number);
    if (ended > 0 || number == 0) return server_counts(client, frame->tag, &ended, 1);
    return server_refuse_as(client, ERR_NOT_FOUND, "session.unknown", WITH(name, user), WITH(number, number));
}

enum err accounts_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_user_end *ask = frame->record;
    struct user *user;
    enum err err = user_named(engine, client, ask->name, &user);
    return err == OK ? end(engine, client, frame, user->name, ask->number) : err;
}

enum err accounts_ask_logout(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_verb_number *ask = frame->record;
    struct users *users;
    enum err err = users_of(engine, client, &users);
    return err == OK ? end(engine, client, frame, client->principal.name, ask->number) : err;
}

/* --- lists --- */

static void jobs_put(struct document_rows *jobs) {
    for (const struct user_job *job = user_jobs; job->name; job++) {
        struct document_rows rights = {0};
        rights.count = user_rights_pack(&rights.values, job->rights);
        document_row(jobs, KEY("label", tlp_name(job->label)), KEY("name", job->name), KEY("rights", &rights),
                     KEY("role", user_role_name(job->role)));
        buf_free(&rights.values);
    }
}

enum err accounts_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t now_ms = engine_wall_ms(engine);
    struct document_rows rows = {0};
    struct users *users;
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    for (size_t i = 0; i < users->count; i++) {
        const struct user *user = &users->items[i];
        bool open = user->linked && user->link_ends_ms > now_ms;
        struct buf names = {0};
        /* One text, like the collections, so that the command can print the users as a table. */
        user_rights_text(&names, user->rights);
        const struct token token = user_token(user);
        const bool within = giving_user_beyond(engine, &client->principal, user) == NULL;
        document_row(&rows, KEY_IF(giving_groups_known(engine, &client->principal, &token), KEY("collections", user->scope)),
                     KEY("factor", factor_kind(engine, user)), KEY("label", tlp_name(user->label_max)),
                     KEY("link_ends_ms", open ? user->link_ends_ms : 0), KEY("made_ms", user->made_ms), KEY("name", user->name),
                     KEY("passphrase", user->keyed), KEY("rights", bytes_of_buf(&names)), KEY("role", user_role_name(user->role)),
                     KEY("sessions", sessions_open(engine, user->name)),
                     KEY_IF(client->principal.role != BY_LOGIN, KEY("within", within)));
        rows.values.failed |= names.failed;
        buf_free(&names);
    }
    struct document_rows jobs = {0};
    jobs_put(&jobs);
    (void)reply(client, frame, KEY_IF(client->principal.role != BY_LOGIN, KEY("jobs", &jobs)), KEY("users", &rows));
    buf_free(&jobs.values);
    buf_free(&rows.values);
    return OK;
}

/* Describes the requesting user, with the sessions that this user can end. */
enum err accounts_ask_self(struct engine *engine, struct client *client, const struct frame *frame) {
    struct user *user;
    enum err err = user_named(engine, client, bytes_of_text(client->principal.name), &user);
    if (err != OK) return err;
    const struct session *session = accounts_session_numbered(engine, client->principal.session);
    struct document_rows sessions = sessions_of(engine, user->name);
    struct document_rows rights = {0};
    rights.count = user_rights_pack(&rights.values, client->principal.rights);
    (void)reply(client, frame, KEY("agency", engine->own_name), KEY("collections", user->scope),
                KEY("factor", factor_kind(engine, user)), KEY("factor_needed", (bool)!engine->settings.factor_optional),
                KEY("factor_shown_ms", session ? session->factor_ms : 0),
                KEY_IF(!node_is_complete(engine), KEY("incomplete", (bool)true)), KEY("label", tlp_name(user->label_max)),
                KEY("name", user->name), KEY("now_ms", engine_wall_ms(engine)), KEY("rights", &rights),
                KEY("role", user_role_name(user->role)), KEY("session", client->principal.session), KEY("sessions", &sessions));
    buf_free(&rights.values);
    buf_free(&sessions.values);
    return OK;
}
