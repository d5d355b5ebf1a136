/* Login from a browser. The web process requests the salt, derives a key from the passphrase with Argon2id, and presents the key.
   (Argon2id needs more memory than the engine can spare.) For an unknown name the web process gets a salt too, and the same reply
   as for a wrong passphrase. */
#include "node/access/login_limits.h"
#include "node/base/dir.h"
#include "node/control/requests_users.h"
#include "node/engine/operation/accounts/accounts_ask.h"
#include "node/engine/operation/accounts/factors.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/sharing/siblings/origins.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

static enum err users_of(struct engine *engine, struct client *client, struct users **out) {
    *out = accounts_users(engine);
    return *out ? OK : server_refuse_as(client, ERR_DENIED, "login.users-unreadable", WITH(file, DIR_USERS));
}

static uint64_t key_of(const char *purpose, struct bytes text) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, purpose, text, bytes_of(NULL, 0));
    return get_be64(hash) | 1; /* set the low bit so that the rate-limit key is never 0, which means "no key" */
}

/* The key under which login attempts from this address are limited. For IPv6 it is the /64 network, since one host can use all its
   addresses. */
static uint64_t address_key(struct bytes address) {
    char text[ACCOUNTS_ADDRESS_BYTES];
    uint8_t six[16];
    snprintf(text, sizeof text, "%.*s", (int)address.size, address.size > 0 ? (const char *)address.data : "");
    return key_of("comity-login-address", inet_pton(AF_INET6, text, six) == 1 ? bytes_of(six, 8) : address);
}

/* Builds the rate-limit keys of a login attempt. Unknown names are limited too, so that the limit does not reveal which exist. A
   name's key is a secret hash, so that nobody can pick names that collide in the table. */
static struct login_try try_of(const struct engine *engine, const struct user *user, const struct ask_login *ask) {
    struct login_try by = {.address = address_key(ask->address), .account = store_id_mark(engine->store, ask->name) | 1};
    if (user && user_device_good(user, ask->device)) by.device = key_of("comity-login-device", ask->device);
    return by;
}

static enum err refuse_wait(struct client *client, uint64_t wait_ms) {
    uint64_t seconds = wait_ms / 1000 + 1;
    return server_refuse_as(client, ERR_LIMIT, "login.too-many", WITH(seconds, seconds));
}

enum err accounts_attempt_charge(struct engine *engine, struct client *client, struct bytes address) {
    const struct login_try by = {.address = address_key(address)};
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (login_limits_take(accounts_limits(engine), &by, now_ms)) return OK;
    return refuse_wait(client, login_limits_wait(accounts_limits(engine), &by, now_ms));
}

void accounts_attempt_refund(struct engine *engine, struct bytes address) {
    login_limits_good(accounts_limits(engine), &(struct login_try){.address = address_key(address)});
}

static enum err answer(struct client *client, const struct frame *frame, struct buf *body) {
    server_answer(client, FRAME_ANSWER_DONE, frame->tag, bytes_of_buf(body));
    if (body->data) sodium_memzero(body->data, body->size);
    buf_free(body);
    return OK;
}

/* Derives a fake passphrase salt for a user name that does not exist. The salt is the same at each request, so it does not reveal
   that there is no such user. */
static void salt_of_nobody(const struct engine *engine, uint8_t out[static USERS_SALT_BYTES], struct bytes name) {
    uint8_t hash[HASH_BYTES], mark[8];
    put_be64(mark, store_id_mark(engine->store, name));
    hash_of(hash, "comity-user-none", bytes_of(mark, sizeof mark), name);
    memcpy(out, hash, USERS_SALT_BYTES);
}

enum err accounts_ask_salt(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_login *told = frame->record;
    struct users *users;
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    const struct user *user = users_of_name(users, told->name);
    struct login_try by = try_of(engine, user, told);
    uint64_t wait_ms = login_limits_wait(accounts_limits(engine), &by, engine_monotonic_ms(engine));
    uint8_t bytes[USERS_SALT_BYTES];
    struct buf body = {0};
    if (wait_ms > 0) return refuse_wait(client, wait_ms);
    salt_of_nobody(engine, bytes, told->name);
    if (user) memcpy(bytes, user->salt, sizeof bytes);
    pack_write_array(&body, 2);
    pack_write_bin(&body, bytes_of(bytes, sizeof bytes));
    pack_write_bool(&body, by.device != 0);
    return answer(client, frame, &body);
}

enum err accounts_let_in(struct engine *engine, struct client *client, const struct frame *frame, const struct user *user,
                         struct bytes address, uint64_t factor_ms) {
    uint8_t secret[USERS_SECRET_BYTES], device[USERS_DEVICE_BYTES], random[USERS_SALT_BYTES];
    struct buf body = {0};
    struct session *session = accounts_session_begin(engine, user, address, secret);
    if (factor_ms != 0) accounts_factor_shown(engine, session, factor_ms);
    random_bytes(&engine->random, random, sizeof random);
    user_device_make(device, user, random);
    pack_write_array(&body, 3);
    pack_write_bin(&body, bytes_of(secret, sizeof secret));
    pack_write_bin(&body, bytes_of(device, sizeof device));
    pack_write_uint(&body, engine_wall_ms(engine) + ACCOUNTS_SESSION_MS);
    sodium_memzero(secret, sizeof secret);
    return answer(client, frame, &body);
}

enum err accounts_passphrase_check(struct engine *engine, struct client *client, const struct user *user,
                                   const struct ask_login *ask) {
    struct login_limits *limits = accounts_limits(engine);
    struct login_try by = try_of(engine, user, ask);
    struct factor factor = {0};
    uint64_t now_ms = engine_monotonic_ms(engine);
    uint8_t hash[HASH_BYTES];
    if (!login_limits_take(limits, &by, now_ms)) return refuse_wait(client, login_limits_wait(limits, &by, now_ms));
    if (user && !factor_find(engine, user, &factor)) memcpy(factor.passphrase, user->key, HASH_BYTES);
    user_key_hash(hash, ask->key.data);
    if (sodium_memcmp(hash, factor.passphrase, HASH_BYTES) == 0 && user && user->keyed) {
        login_limits_good(limits, &by);
        return OK;
    }
    engine_tell(engine, LOG_LOGIN_REFUSED, LOG_FIELDS(LOG_TEXT("user", user ? user->name : "")),
                "a login to the console was refused: the name or the passphrase is wrong");
    return server_refuse_as(client, ERR_PASSPHRASE, "login.wrong");
}

/* Checks the code of a login, if the user has one-time codes. *coded says whether so, and `factor` is then the user's. */
static enum err code_check(struct engine *engine, struct client *client, const struct user *user, struct bytes code,
                           struct factor *factor, bool *coded) {
    *coded = factor_find(engine, user, factor);
    if (!*coded) return OK;
    if (code.size == 0) return server_refuse_as(client, ERR_UNCONFIRMED, "login.code-needed");
    return factor_check(engine, client, user, factor, code);
}

enum err accounts_ask_login(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_login *told = frame->record;
    struct users *users;
    struct factor factor;
    bool coded = false;
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    const struct user *user = users_of_name(users, told->name);
    err = accounts_passphrase_check(engine, client, user, told);
    if (err != OK || !user) return err;
    err = code_check(engine, client, user, told->code, &factor, &coded);
    if (err != OK) return err;
    ledger_act(engine, NULL, client, coded ? "login with code" : "login", user->name);
    return accounts_let_in(engine, client, frame, user, told->address, coded ? engine_wall_ms(engine) : 0);
}

/* The user's login link is cancelled even if only one-time codes are added, because a node of a release without codes would accept
   the link without a code. */
enum err accounts_credentials_set(struct engine *engine, struct client *client, struct user *user, const uint8_t *key,
                                  struct factor *factor) {
    const struct user before = *user;
    user_key_hash(factor ? factor->passphrase : user->key, key);
    enum err err = factor ? factor_give(engine, user, factor) : OK;
    user->keyed = true;
    user->linked = false;
    user->link_ends_ms = 0;
    if (err == OK) err = accounts_keep(engine);
    if (err != OK) {
        *user = before;
        return server_refuse_as(client, err, "login.unstored", WITH(why, err_text(err)));
    }
    accounts_sessions_end(engine, user->name, 0);
    return OK;
}

/* --- a link that works once --- */

static enum err linked(struct engine *engine, struct client *client, const struct ask_welcome *ask, struct user **out) {
    struct users *users;
    uint8_t hash[HASH_BYTES];
    enum err err = users_of(engine, client, &users);
    if (err != OK) return err;
    user_link_hash(hash, ask->link.data);
    *out = users_of_link(users, hash, engine_wall_ms(engine));
    if (*out) return OK;
    user_coded_link_hash(hash, ask->link.data);
    *out = users_of_link(users, hash, engine_wall_ms(engine));
    if (*out && factor_find(engine, *out, &(struct factor){0})) return OK;
    return server_refuse_as(client, ERR_EXPIRED, "login.link-spent");
}

enum err accounts_ask_welcome(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    struct user *user;
    enum err err = linked(engine, client, frame->record, &user);
    if (err != OK) return err;
    pack_write_array(&body, 3);
    pack_write_str(&body, bytes_of_text(user->name));
    pack_write_bin(&body, bytes_of(user->salt, sizeof user->salt));
    pack_write_bool(&body, factor_find(engine, user, &(struct factor){0}));
    return answer(client, frame, &body);
}

/* A link replaces the passphrase alone: a user who has one-time codes needs one here, and keeps them. */
enum err accounts_ask_passphrase(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_welcome *told = frame->record;
    struct user *user;
    struct factor factor;
    bool coded = false;
    enum err err = linked(engine, client, told, &user);
    if (err == OK) err = code_check(engine, client, user, told->code, &factor, &coded);
    if (err != OK) return err;
    err = accounts_credentials_set(engine, client, user, told->key.data, coded ? &factor : NULL);
    if (err != OK) return err;
    origins_asked(engine, ACCESS_USERS, "the holder of the user's link");
    ledger_act(engine, NULL, client, "passphrase", user->name);
    return accounts_let_in(engine, client, frame, user, told->address, coded ? engine_wall_ms(engine) : 0);
}
