/* console_login: logins and passphrases of console users. This process computes Argon2id, one hash at a time. So login attempts
   take at most 64 MiB, and attempts from unknown browsers occupy at most one thread. */
#include "node/web/console/console.h"

#include "node/access/users.h"
#include "node/control/requests_console.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/access/login_turn.h"

#include <sodium.h>

/* Argon2id's number of passes and its memory for hashing passphrases, as RFC 9106, section 4, recommends where memory is
   limited. */
#define ARGON_PASSES       3
#define ARGON_MEMORY_BYTES (64u * 1024 * 1024)
#define PASSPHRASE_MIN     12 /* minimum length in characters */
#define SESSION_SECONDS    (12ull * 3600)
/* lifetime of the cookie that identifies a browser: the longest that browsers allow */
#define DEVICE_SECONDS (400ull * 24 * 3600)

static struct login_turn argon = LOGIN_TURN_INIT;

/* Derives the login key from a passphrase with Argon2id. ERR_BUSY: another key is being derived, and the browser is not `known`, so
   it may not wait. */
static enum err key_make(uint8_t out[static USERS_SECRET_BYTES], struct bytes passphrase, struct bytes salt, bool known) {
    if (salt.size != USERS_SALT_BYTES) return ERR_FORMAT;
    if (!login_turn_take(&argon, known)) return ERR_BUSY;
    int failed = crypto_pwhash(out, USERS_SECRET_BYTES, (const char *)passphrase.data, passphrase.size, salt.data, ARGON_PASSES,
                               ARGON_MEMORY_BYTES, crypto_pwhash_ALG_ARGON2ID13);
    login_turn_end(&argon);
    return failed ? ERR_MEMORY : OK;
}

/* Sends one step of a login to the engine. The user is identified by name, or by the one-time `link` if that is given. With a null
   `key`, asks for the user's salt. */
static bool question(struct console_ask *ask, const uint8_t *link, const uint8_t *key, struct buf *done, struct buf *out) {
    char address[CONSOLE_ADDRESS_BYTES];
    uint8_t device[USERS_DEVICE_BYTES];
    const bool known = console_cookie_read(ask->request, CONSOLE_DEVICE, device, sizeof device);
    console_address(ask->request, address);
    const struct bytes from = bytes_of_text(address), shown = bytes_of(device, known ? sizeof device : 0),
                       proof = bytes_of(key, key ? USERS_SECRET_BYTES : 0);
    if (!link) {
        const struct ask_login by_name = {asked_text(key ? "login" : "salt"), console_text(ask, "name"), from, shown, proof};
        return console_engine_alone(ask, QUESTION_OF(USER, ask_login, &by_name), done, out);
    }
    const struct ask_welcome by_link = {asked_text(key ? "passphrase" : "welcome"), bytes_of(link, USERS_SECRET_BYTES), from, shown,
                                        proof};
    return console_engine_alone(ask, QUESTION_OF(USER, ask_welcome, &by_link), done, out);
}

/* Asks the engine for the user's salt and, when logging in by one-time link, the user's name. Sets *known if the browser has a
   valid link, or has logged in to this account before. */
static bool salt_ask(struct console_ask *ask, const uint8_t *link, struct buf *salt, struct buf *name, bool *known,
                     struct buf *out) {
    struct buf done = {0};
    if (!question(ask, link, NULL, &done, out)) return false;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&done));
    pack_read_array(&reader);
    if (link) buf_put(name, pack_read_str(&reader));
    buf_put(salt, pack_read_bin(&reader));
    *known = link || pack_read_bool(&reader);
    buf_free(&done);
    return true;
}

static void session_set(struct console_ask *ask, struct bytes done, struct buf *out) {
    struct pack_reader reader = pack_reader_of(done);
    pack_read_array(&reader);
    console_cookie_write(ask, CONSOLE_SESSION, pack_read_bin(&reader), SESSION_SECONDS);
    console_cookie_write(ask, CONSOLE_DEVICE, pack_read_bin(&reader), DEVICE_SECONDS);
    buf_put_text(out, "{}");
}

static void enter(struct console_ask *ask, const uint8_t *link, struct buf *out) {
    uint8_t key[USERS_SECRET_BYTES];
    struct buf salt = {0}, name = {0}, done = {0};
    bool known;
    if (!salt_ask(ask, link, &salt, &name, &known, out)) return;
    enum err err = key_make(key, console_field(ask, "passphrase"), bytes_of_buf(&salt), known);
    buf_free(&salt);
    buf_free(&name);
    if (err != OK) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, err, "somebody else is logging in at this moment: try again");
        return;
    }
    if (question(ask, link, key, &done, out)) session_set(ask, bytes_of_buf(&done), out);
    sodium_memzero(key, sizeof key);
    if (done.data) sodium_memzero(done.data, done.size);
    buf_free(&done);
}

void console_login(struct console_ask *ask, struct buf *out) { enter(ask, NULL, out); }

static bool link_read(struct console_ask *ask, uint8_t link[static USERS_SECRET_BYTES], struct buf *out) {
    struct bytes text = console_field(ask, "link");
    size_t size = 0;
    if (text.size > 0 &&
        sodium_base642bin(link, USERS_SECRET_BYTES, (const char *)text.data, text.size, NULL, &size, NULL,
                          sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0 &&
        size == USERS_SECRET_BYTES)
        return true;
    console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "this link is incomplete: copy all of it");
    return false;
}

/* Responds with the name of the user to whom a one-time login link belongs. */
void console_welcome(struct console_ask *ask, struct buf *out) {
    uint8_t link[USERS_SECRET_BYTES];
    struct buf salt = {0}, name = {0};
    struct json_out json = json_out_of(out);
    bool known;
    if (!link_read(ask, link, out) || !salt_ask(ask, link, &salt, &name, &known, out)) return;
    json_out_map(&json, KEY("name", bytes_of_buf(&name)));
    buf_free(&salt);
    buf_free(&name);
}

static size_t characters(struct bytes text) {
    size_t count = 0;
    for (size_t i = 0; i < text.size; i++) count += (text.data[i] & 0xc0) != 0x80;
    return count;
}

void console_passphrase(struct console_ask *ask, struct buf *out) {
    uint8_t link[USERS_SECRET_BYTES];
    if (!link_read(ask, link, out)) return;
    if (characters(console_field(ask, "passphrase")) < PASSPHRASE_MIN)
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "the passphrase must have at least 12 characters");
    else
        enter(ask, link, out);
}

/* Ends one of the user's sessions by its number; 0: all of them. */
void console_logout(struct console_ask *ask, struct buf *out) {
    const struct ask_verb_number logout = {asked_text("logout"), console_number(ask, "number", 0)};
    if (console_engine(ask, QUESTION_OF(USER, ask_verb_number, &logout), NULL, out)) buf_put_text(out, "{}");
}
