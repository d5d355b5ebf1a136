#include "node/engine/operation/accounts/sso_logins.h"

#include "node/engine/operation/accounts/accounts_ask.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/exchange/reply.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define DERIVED_BYTES 44 /* a hash in base64url, with its zero */
#define NAME_BYTES    48 /* most bytes of an account's name that come from the provider */

/* --- what follows from a browser's secret: the monotonic time of the begin (8 bytes), then random bytes --- */

static void text_of(char out[static DERIVED_BYTES], const uint8_t hash[static HASH_BYTES]) {
    sodium_bin2base64(out, DERIVED_BYTES, hash, HASH_BYTES, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

static void derive(char out[static DERIVED_BYTES], struct engine *engine, const char *label, const uint8_t *secret) {
    struct sso_logins *logins = sso_logins_of(engine);
    uint8_t hash[HASH_BYTES];
    if (!logins->keyed) random_bytes(&engine->random, logins->key, sizeof logins->key);
    logins->keyed = true;
    hash_derive(hash, logins->key, label, bytes_of(secret, SSO_SECRET_BYTES));
    text_of(out, hash);
}

static uint64_t age_ms(const struct engine *engine, const uint8_t *secret) {
    return engine_monotonic_ms(engine) - get_be64(secret);
}

/* --- to the provider --- */

static enum err file_of(struct engine *engine, struct client *client, const struct sso_file **out) {
    *out = accounts_provider(engine);
    return *out ? OK : server_refuse_as(client, ERR_NOT_FOUND, "sso.none");
}

enum err sso_ask_offer(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct sso_file *file = accounts_provider(engine);
    return reply(client, frame, KEY("agency", engine->own_name), KEY("console", file ? file->console : ""),
                 KEY("provider", file ? file->name : ""));
}

static void field_put(struct buf *url, const char *name, const char *value) {
    buf_put_format(url, "&%s=", name);
    fields_percent_put(url, bytes_of_text(value));
}

enum err sso_ask_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool fresh = ((const struct ask_verb_number *)frame->record)->number != 0;
    const char *login_url = sso_logins_of(engine)->login_url;
    const struct sso_file *file;
    uint8_t secret[SSO_SECRET_BYTES], challenge[crypto_hash_sha256_BYTES];
    char text[DERIVED_BYTES];
    SCOPED struct buf url = {0};
    enum err err = file_of(engine, client, &file);
    if (err != OK) return err;
    if (!login_url[0]) return server_refuse_as(client, ERR_IO, "sso.unreachable", WITH(provider, file->name));
    random_bytes(&engine->random, secret, sizeof secret);
    put_be64(secret, engine_monotonic_ms(engine));
    buf_put_format(&url, "%s%cresponse_type=code", login_url, strchr(login_url, '?') ? '&' : '?');
    field_put(&url, "client_id", file->client);
    field_put(&url, "redirect_uri", file->console);
    field_put(&url, "scope", file->scopes);
    if (file->acr_values[0]) field_put(&url, "acr_values", file->acr_values);
    derive(text, engine, "comity-sso-state", secret);
    field_put(&url, "state", text);
    derive(text, engine, "comity-sso-nonce", secret);
    field_put(&url, "nonce", text);
    derive(text, engine, "comity-sso-verifier", secret);
    crypto_hash_sha256(challenge, (const uint8_t *)text, strlen(text));
    text_of(text, challenge);
    field_put(&url, "code_challenge", text);
    /* With max_age, the provider has to say when the person proved who they are. */
    buf_put_format(&url, "&code_challenge_method=S256&max_age=%s", fresh ? "60&prompt=login" : "43200");
    if (!url.failed)
        server_record(client, FRAME_ANSWER_DONE, frame->tag, told_sso_begun_schema(),
                      &(struct told_sso_begun){bytes_of(secret, sizeof secret), bytes_of_buf(&url)});
    err = buf_result(&url);
    return err;
}

/* --- the account --- */

/* Names a new account "sso.NAME". If the name is taken or the provider gives none, digits of the account's salt follow. */
static void name_choose(struct user *user, const struct users *users, const char *wanted) {
    size_t size = sizeof SSO_NAME_PREFIX - 1;
    memcpy(user->name, SSO_NAME_PREFIX, size);
    for (size_t i = 0; wanted[i] && i < NAME_BYTES; i++)
        user->name[size++] = fields_name_valid(bytes_of(wanted + i, 1)) ? wanted[i] : '_';
    if (wanted[0] && !users_of_name(users, bytes_of_text(user->name))) return;
    if (wanted[0]) user->name[size++] = '-';
    hex_encode(user->name + size, bytes_of(user->salt, 4));
}

static struct user *account_find(const struct users *users, const struct user *wanted) {
    for (size_t i = 0; i < users->count; i++)
        if (memcmp(users->items[i].salt, wanted->salt, USERS_SALT_BYTES) == 0 && user_is_provided(&users->items[i]))
            return &users->items[i];
    return NULL;
}

static enum err account_add(struct engine *engine, struct users *users, struct user *user, const struct id_token *token) {
    char about[sizeof user->name + sizeof token->subject + SSO_TEXT_BYTES + 16];
    name_choose(user, users, token->name);
    enum err err = users_add(users, user);
    if (err != OK) return err;
    err = accounts_keep(engine);
    snprintf(about, sizeof about, "%s is %s at %s", user->name, token->subject, accounts_provider(engine)->issuer);
    if (err == OK) ledger_act(engine, NULL, NULL, "account from provider", about);
    if (err != OK) users_remove(users, bytes_of_text(user->name));
    return err;
}

/* Finds or creates the account of the token's subject, and gives it what the person's groups earn today. */
static enum err account_of(struct engine *engine, struct client *client, const struct id_token *token, struct user *out) {
    const struct sso_file *file = accounts_provider(engine);
    struct users *users = accounts_users(engine);
    *out = (struct user){.made_ms = engine_wall_ms(engine)};
    if (!users) return server_refuse_as(client, ERR_DENIED, "sso.users-unreadable");
    user_provided_make(out, file->issuer, token->subject);
    struct user *known = account_find(users, out);
    if (token->role == SIZE_MAX) {
        if (known) accounts_sessions_end(engine, known->name, 0);
        return server_refuse_as(client, ERR_DENIED, "sso.no-group", WITH(provider, file->name));
    }
    if (known) *out = *known;
    const struct user before = *out;
    sso_role_give(out, file, &file->roles[token->role]);
    if (known && out->role == before.role && out->label_max == before.label_max && strcmp(out->scope, before.scope) == 0) return OK;
    if (known) *known = *out;
    enum err err = known ? accounts_keep(engine) : account_add(engine, users, out, token);
    if (err != OK && known) *known = before;
    if (err != OK) return server_refuse_as(client, err, "sso.unstored", WITH(why, err_text(err)));
    origins_asked(engine, ACCESS_USERS, "single sign-on");
    return OK;
}

/* --- back from the provider --- */

static bool lives(const struct engine *engine, const struct sso_attempt *attempt) {
    return attempt->state != SSO_FREE && engine_monotonic_ms(engine) < attempt->ends_ms;
}

static enum err attempt_begin(struct engine *engine, struct client *client, const struct ask_sso_finish *ask) {
    struct sso_logins *logins = sso_logins_of(engine);
    struct sso_attempt *attempt = logins->attempts;
    while (attempt < logins->attempts + SSO_ATTEMPTS_MAX && lives(engine, attempt)) attempt++;
    if (attempt == logins->attempts + SSO_ATTEMPTS_MAX) return server_refuse_as(client, ERR_BUSY, "sso.busy");
    enum err err = accounts_attempt_charge(engine, client, ask->address);
    if (err != OK) return err;
    *attempt = (struct sso_attempt){
        .state = SSO_QUEUED, .number = ++logins->numbers, .ends_ms = engine_monotonic_ms(engine) + SSO_EXCHANGE_MS};
    memcpy(attempt->secret, ask->secret, SSO_SECRET_BYTES);
    memcpy(attempt->code, ask->code.data, ask->code.size);
    return server_refuse_as(client, ERR_BUSY, "sso.asking");
}

static enum err attempt_end(struct engine *engine, struct client *client, const struct frame *frame, struct sso_attempt *attempt) {
    const struct ask_sso_finish *ask = frame->record;
    struct sso_logins *logins = sso_logins_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool good = attempt->state == SSO_GOOD;
    struct user user;
    attempt->state = SSO_FREE;
    if (!good) return server_refuse_as(client, ERR_SIGNATURE, "sso.answer-refused");
    if (logins->used[logins->used_next].ends_ms > now_ms) return server_refuse_as(client, ERR_LIMIT, "sso.too-many");
    memcpy(logins->used[logins->used_next].secret, attempt->secret, SSO_SECRET_BYTES);
    logins->used[logins->used_next].ends_ms = now_ms + SSO_LOGIN_MS;
    logins->used_next = (logins->used_next + 1) % SSO_USED_MAX;
    enum err err = account_of(engine, client, &attempt->token, &user);
    if (err != OK) return err;
    accounts_attempt_refund(engine, ask->address);
    ledger_act(engine, NULL, client, "login by provider", user.name);
    return accounts_let_in(engine, client, frame, &user, ask->address, attempt->token.factor_ms);
}

static const char *return_fault(struct engine *engine, const struct sso_file *file, const struct ask_sso_finish *ask) {
    const struct sso_logins *logins = sso_logins_of(engine);
    char state[DERIVED_BYTES];
    derive(state, engine, "comity-sso-state", ask->secret);
    if (ask->state.size != strlen(state) || sodium_memcmp(ask->state.data, state, ask->state.size) != 0)
        return "this login was not begun in this browser, or the node has been restarted";
    if (age_ms(engine, ask->secret) >= SSO_LOGIN_MS) return "this login took more than ten minutes";
    /* RFC 9207: a provider that names itself in its answer must be the one that was asked. */
    if (ask->issuer.size > 0 && !bytes_equal_text(ask->issuer, file->issuer)) return "another provider has answered";
    const size_t origin = ask->origin.size;
    if (origin <= strlen("https://") || origin >= strlen(file->console) || memcmp(ask->origin.data, file->console, origin) != 0 ||
        file->console[origin] != '/')
        return "the console was opened under another address than " SSO_FILE " names";
    for (size_t i = 0; i < SSO_USED_MAX; i++)
        if (memcmp(logins->used[i].secret, ask->secret, SSO_SECRET_BYTES) == 0) return "this login has been used";
    return NULL;
}

enum err sso_ask_finish(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_sso_finish *ask = frame->record;
    const struct sso_file *file;
    enum err err = file_of(engine, client, &file);
    if (err != OK) return err;
    const char *fault = return_fault(engine, file, ask);
    if (fault) return server_refuse_as(client, ERR_EXPIRED, "sso.return", WITH(why, fault));
    for (size_t i = 0; i < SSO_ATTEMPTS_MAX; i++) {
        struct sso_attempt *attempt = &sso_logins_of(engine)->attempts[i];
        if (attempt->state == SSO_FREE || memcmp(attempt->secret, ask->secret, SSO_SECRET_BYTES) != 0) continue;
        if (lives(engine, attempt) && attempt->state < SSO_GOOD) return server_refuse_as(client, ERR_BUSY, "sso.asking");
        if (lives(engine, attempt)) return attempt_end(engine, client, frame, attempt);
        attempt->state = SSO_FREE;
        return server_refuse_as(client, ERR_TIMEOUT, "sso.timeout");
    }
    return attempt_begin(engine, client, ask);
}

/* --- the sso process --- */

enum err sso_ask_found(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes url = ((const struct ask_named *)frame->record)->name;
    char *known = sso_logins_of(engine)->login_url;
    known[0] = 0;
    if (url.size < SSO_ENDPOINT_BYTES && sso_address_good(url))
        snprintf(known, SSO_ENDPOINT_BYTES, "%.*s", (int)url.size, (const char *)url.data);
    return server_counts(client, frame->tag, NULL, 0);
}

static enum err job_send(struct engine *engine, struct client *client) {
    struct sso_attempt *oldest = NULL;
    char verifier[DERIVED_BYTES];
    for (size_t i = 0; i < SSO_ATTEMPTS_MAX; i++) {
        struct sso_attempt *attempt = &sso_logins_of(engine)->attempts[i];
        if (attempt->state == SSO_QUEUED && lives(engine, attempt) && (!oldest || attempt->number < oldest->number))
            oldest = attempt;
    }
    if (!oldest) return OK;
    oldest->state = SSO_SENT;
    derive(verifier, engine, "comity-sso-verifier", oldest->secret);
    server_record(client, FRAME_ANSWER_DONE, client->tag, told_sso_job_schema(),
                  &(struct told_sso_job){oldest->number, bytes_of_text(oldest->code), bytes_of_text(verifier)});
    return OK;
}

enum err sso_ask_next(struct engine *engine, struct client *client, const struct frame *frame) {
    server_later(client, frame->tag, job_send);
    return job_send(engine, client);
}

static void token_judge(struct engine *engine, struct sso_attempt *attempt, const struct ask_sso_token *told) {
    char nonce[DERIVED_BYTES], problem[400];
    const uint64_t now_ms = engine_wall_ms(engine);
    const struct id_token_expected expected = {
        accounts_provider(engine), told->keys, nonce, now_ms - age_ms(engine, attempt->secret), now_ms, told->userinfo};
    derive(nonce, engine, "comity-sso-nonce", attempt->secret);
    log_escape(problem, sizeof problem, told->problem);
    const char *fault = told->problem.size > 0 ? problem : id_token_check(&attempt->token, told->token, &expected);
    attempt->state = fault ? SSO_BAD : SSO_GOOD;
    /* Login attempts are limited for each address, so these warnings cannot flood the log. */
    if (fault)
        log_event(LOG_LOGIN_REFUSED, LOG_FIELDS(LOG_TEXT("user", "")), "a single sign-on was refused: %s: %s",
                  fault == problem ? "no token" : "the token is bad", fault);
    else if (attempt->token.role == SIZE_MAX)
        log_event(LOG_LOGIN_REFUSED, LOG_FIELDS(LOG_TEXT("user", "")), "a single sign-on was refused: %s gets no role: %s",
                  attempt->token.subject, attempt->token.lack);
    else if (attempt->token.lack[0])
        log_info("the single sign-on of %s shows no second factor: %s", attempt->token.subject, attempt->token.lack);
}

enum err sso_ask_token(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_sso_token *told = frame->record;
    for (size_t i = 0; accounts_provider(engine) && i < SSO_ATTEMPTS_MAX; i++) {
        struct sso_attempt *attempt = &sso_logins_of(engine)->attempts[i];
        if (attempt->state == SSO_SENT && attempt->number == told->number) token_judge(engine, attempt, told);
    }
    return server_counts(client, frame->tag, NULL, 0);
}
