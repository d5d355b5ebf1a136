#include "node/engine/operation/accounts/factors.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <inttypes.h>
#include <sodium.h>

/* A secret can arrive from a sibling node before the user's line that names it, so an unused one is kept for this long. */
#define UNUSED_MS DAY_MS

SCHEMA(totp_guard, UINT(step), UINT(wrong), UINT(wrong_ms));
SCHEMA(factor, IS(1), FIXED(secret), FIXED(passphrase), RECORD(guard, totp_guard));

bool factor_fresh(const struct engine *engine, uint64_t shown_ms) {
    const uint64_t now_ms = engine_wall_ms(engine);
    return shown_ms != 0 && shown_ms <= now_ms && now_ms - shown_ms < FACTOR_FRESH_MS;
}

enum err second_factor_check(struct engine *engine, struct client *client, bool fresh) {
    if (!(client->principal.role & BY_USERS) || engine->settings.factor_optional) return OK;
    const struct session *session = accounts_session_numbered(engine, client->principal.session);
    if (!session || session->factor_ms == 0) return server_refuse_as(client, ERR_PASSPHRASE, "factor.needed");
    if (!fresh || factor_fresh(engine, session->factor_ms)) return OK;
    return server_refuse_as(client, ERR_PASSPHRASE, "factor.stale");
}

static void key_of(uint8_t out[static HASH_BYTES], const struct factor *factor) {
    hash_of(out, "comity-user-factor", bytes_of(factor->secret, sizeof factor->secret), bytes_of(factor->passphrase, HASH_BYTES));
}

bool factor_find(const struct engine *engine, const struct user *user, struct factor *out) {
    struct access_line line;
    uint8_t key[HASH_BYTES];
    if (!user->keyed || !access_said(engine, ACCESS_FACTOR, bytes_of(user->key, HASH_BYTES), &line)) return false;
    if (!factor_read(out, line.text)) return false;
    key_of(key, out);
    return sodium_memcmp(key, user->key, HASH_BYTES) == 0;
}

const char *factor_kind(const struct engine *engine, const struct user *user) {
    struct factor factor;
    return factor_find(engine, user, &factor) ? "code" : user_is_provided(user) ? "provider" : "none";
}

static enum err keep(struct engine *engine, const struct factor *factor) {
    uint8_t key[HASH_BYTES];
    struct access_line line;
    SCOPED struct buf text = {0};
    key_of(key, factor);
    enum err err = factor_write(&text, factor);
    if (err == OK) access_say(engine, ACCESS_FACTOR, bytes_of(key, sizeof key), bytes_of_buf(&text), false);
    store_wait(engine->store);
    const bool kept =
        access_said(engine, ACCESS_FACTOR, bytes_of(key, sizeof key), &line) && bytes_equal(line.text, bytes_of_buf(&text));
    if (text.data) sodium_memzero(text.data, text.size);
    return err == OK && !kept ? ERR_FULL : err;
}

enum err factor_give(struct engine *engine, struct user *user, const struct factor *factor) {
    enum err err = keep(engine, factor);
    if (err == OK) key_of(user->key, factor);
    return err;
}

enum err factor_refuse(struct client *client, enum err err, uint64_t wait_ms) {
    if (err == ERR_LIMIT) return server_refuse_as(client, err, "code.too-many", WITH(seconds, wait_ms / 1000 + 1));
    if (err == ERR_EXISTS) return server_refuse_as(client, err, "code.used");
    if (err == ERR_SIGNATURE) return server_refuse_as(client, err, "code.wrong");
    return server_refuse_as(client, err, "code.unrecorded", WITH(why, err_text(err)));
}

enum err factor_check(struct engine *engine, struct client *client, const struct user *user, struct factor *factor,
                      struct bytes typed) {
    const uint64_t now_ms = engine_wall_ms(engine);
    enum err err = totp_check(&factor->guard, factor->secret, typed, now_ms);
    if (err == ERR_SIGNATURE) {
        ledger_act(engine, NULL, client, "wrong code", user->name);
        engine_tell(engine, LOG_LOGIN_REFUSED, LOG_FIELDS(LOG_TEXT("user", user->name)),
                    "a one-time code for the console was wrong; whoever typed it has the user's passphrase, link or session");
    }
    const enum err kept = err == OK || err == ERR_SIGNATURE ? keep(engine, factor) : OK;
    if (kept != OK) err = kept;
    return err == OK ? OK : factor_refuse(client, err, totp_wait_ms(&factor->guard, now_ms));
}

static bool in_use(const struct users *users, struct bytes key) {
    for (size_t i = 0; i < users->count; i++)
        if (bytes_equal(bytes_of(users->items[i].key, HASH_BYTES), key)) return true;
    return false;
}

void factors_sweep(struct engine *engine) {
    const struct users *users = accounts_users(engine);
    struct access_line line;
    uint8_t key[HASH_BYTES];
    for (size_t i = 0; users && access_each(engine, ACCESS_FACTOR, &i, &line); i++) {
        if (line.text.size == 0 || line.key.size != sizeof key || line.changed_ms + UNUSED_MS > engine_wall_ms(engine)) continue;
        memcpy(key, line.key.data, sizeof key);
        if (!in_use(users, line.key)) access_say(engine, ACCESS_FACTOR, bytes_of(key, sizeof key), bytes_of(NULL, 0), false);
    }
}
