/* A user's requests about the own one-time codes and passphrase. */
#include "node/control/requests_users.h"
#include "node/control/requests_login.h"
#include "node/engine/operation/accounts/accounts_ask.h"
#include "node/engine/operation/accounts/factors.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/exchange/reply.h"

#include <sodium.h>

struct asking {
    struct user *user;
    struct session *session;
};

static enum err asking_of(struct engine *engine, struct client *client, struct asking *out) {
    const struct users *users = accounts_users(engine);
    out->user = users ? users_of_name(users, bytes_of_text(client->principal.name)) : NULL;
    out->session = accounts_session_numbered(engine, client->principal.session);
    return out->user && out->session ? OK : server_refuse_as(client, ERR_DENIED, "session.ended");
}

enum err factors_ask_offer(struct engine *engine, struct client *client, const struct frame *frame) {
    struct asking asking;
    SCOPED struct buf key = {0}, uri = {0};
    enum err err = asking_of(engine, client, &asking);
    if (err != OK) return err;
    random_bytes(&engine->random, asking.session->offered, TOTP_SECRET_BYTES);
    totp_secret_text(&key, asking.session->offered);
    totp_uri(&uri, asking.session->offered, engine->own_name, bytes_of_text(asking.user->name));
    err = key.failed || uri.failed ? ERR_MEMORY
                                   : reply(client, frame, KEY("key", bytes_of_buf(&key)), KEY("uri", bytes_of_buf(&uri)));
    return err;
}

/* A session alone changes no credential: the user gives the passphrase, and has just shown a code if there are codes. */
static enum err owner_check(struct engine *engine, struct client *client, const struct asking *asking, const uint8_t *key,
                            struct bytes address) {
    const struct ask_login login = {
        .name = bytes_of_text(asking->user->name), .address = address, .key = bytes_of(key, USERS_SECRET_BYTES)};
    if (factor_find(engine, asking->user, &(struct factor){0}) && !factor_fresh(engine, asking->session->factor_ms))
        return server_refuse_as(client, ERR_UNCONFIRMED, "factor.old-device");
    return accounts_passphrase_check(engine, client, asking->user, &login);
}

enum err factors_ask_enrol(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_enrol *ask = frame->record;
    const uint64_t now_ms = engine_wall_ms(engine);
    struct asking asking;
    struct factor factor = {0};
    enum err err = asking_of(engine, client, &asking);
    if (err != OK) return err;
    if (sodium_is_zero(asking.session->offered, TOTP_SECRET_BYTES))
        return server_refuse_as(client, ERR_EXPIRED, "factor.restarted");
    err = owner_check(engine, client, &asking, ask->key, ask->address);
    if (err != OK) return err;
    memcpy(factor.secret, asking.session->offered, TOTP_SECRET_BYTES);
    err = totp_check(&factor.guard, factor.secret, ask->code, now_ms);
    err = err == OK ? accounts_credentials_set(engine, client, asking.user, ask->key, &factor) : factor_refuse(client, err, 0);
    sodium_memzero(&factor, sizeof factor);
    if (err != OK) return err;
    origins_asked_by(engine, ACCESS_USERS, client);
    return accounts_let_in(engine, client, frame, asking.user, ask->address, now_ms);
}

enum err factors_ask_passphrase(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_own_passphrase *ask = frame->record;
    struct asking asking;
    struct factor factor;
    enum err err = asking_of(engine, client, &asking);
    if (err == OK) err = owner_check(engine, client, &asking, ask->key, ask->address);
    if (err != OK) return err;
    const uint64_t factor_ms = asking.session->factor_ms;
    err = accounts_credentials_set(engine, client, asking.user, ask->new_key,
                                   factor_find(engine, asking.user, &factor) ? &factor : NULL);
    sodium_memzero(&factor, sizeof factor);
    if (err != OK) return err;
    origins_asked_by(engine, ACCESS_USERS, client);
    return accounts_let_in(engine, client, frame, asking.user, ask->address, factor_ms);
}

enum err factors_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct asking asking;
    struct factor factor;
    enum err err = asking_of(engine, client, &asking);
    if (err != OK) return err;
    if (!factor_find(engine, asking.user, &factor)) return server_refuse_as(client, ERR_NOT_FOUND, "factor.none");
    err = factor_check(engine, client, asking.user, &factor, ask->name);
    sodium_memzero(&factor, sizeof factor);
    if (err != OK) return err;
    accounts_factor_shown(engine, asking.session, engine_wall_ms(engine));
    return server_counts(client, frame->tag, NULL, 0);
}
