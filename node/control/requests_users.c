/* The field tables (schemas) by which the request and reply bodies of requests_console.h are encoded and decoded. */
#include "node/control/requests_users.h"

#include "gossip/codec/schema_table.h"

SCHEMA_SHORT(ask_user, 5, NULL, STR(verb), STR(name), STR(role), STR(label), STR(collections), STR(rights));
SCHEMA(ask_user_end, WORD("end"), STR(name), UINT(number));

static bool ask_login_sound(const void *record) {
    const struct ask_login *ask = record;
    return ask->key.size > 0 || !bytes_equal_text(ask->verb, "login");
}
SCHEMA_SHORT(ask_login, 4, ask_login_sound, STR(verb), STR(name), STR(address), BIN(device),
             BIN(key, USERS_SECRET_BYTES, USERS_SECRET_BYTES), STR(code));

static bool ask_welcome_sound(const void *record) {
    const struct ask_welcome *ask = record;
    return ask->key.size > 0 || !bytes_equal_text(ask->verb, "passphrase");
}
SCHEMA_SHORT(ask_welcome, 4, ask_welcome_sound, STR(verb), BIN(link, USERS_SECRET_BYTES, USERS_SECRET_BYTES), STR(address),
             BIN(device), BIN(key, USERS_SECRET_BYTES, USERS_SECRET_BYTES), STR(code));

SCHEMA(ask_newest, WORD("newest"), UINT(before), UINT(after), UINT(limit), STR(filter), STR(words));
