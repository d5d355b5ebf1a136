/* console_login: logins and passphrases of console users. This process computes Argon2id, one hash at a time. So login attempts
   take at most 64 MiB, and attempts from unknown browsers occupy at most one thread. */
#include "node/apps/console/web/console.h"

#include "node/access/users.h"
#include "node/base/clock.h"
#include "node/control/requests_users.h"
#include "node/control/requests_login.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/access/login_turn.h"

#include <qrencode.h>
#include <sodium.h>

/* Argon2id's number of passes and its memory for hashing passphrases, as RFC 9106, section 4, recommends where memory is
   limited. */
#define ARGON_PASSES       3
#define ARGON_MEMORY_BYTES (64u * 1024 * 1024)
#define PASSPHRASE_MIN     12 /* minimum length in characters */
#define QR_BYTES_MAX       600
#define SSO_SECONDS        600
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
    const struct bytes code = key ? console_text(ask, "code") : bytes_of(NULL, 0);
    if (!link) {
        const struct ask_login by_name = {asked_text(key ? "login" : "salt"), console_text(ask, "name"), from, shown, proof, code};
        return console_engine_alone(ask, QUESTION_OF(USER, ask_login, &by_name), done, out);
    }
    const struct ask_welcome by_link = {
        asked_text(key ? "passphrase" : "welcome"), bytes_of(link, USERS_SECRET_BYTES), from, shown, proof, code};
    return console_engine_alone(ask, QUESTION_OF(USER, ask_welcome, &by_link), done, out);
}

/* Derives the key from the passphrase in this field, with the salt that the engine has for the user. */
static bool key_derive(struct console_ask *ask, const uint8_t *link, const char *field, uint8_t key[static USERS_SECRET_BYTES],
                       struct buf *out) {
    struct buf done = {0};
    if (!question(ask, link, NULL, &done, out)) return false;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&done));
    pack_read_array(&reader);
    if (link) pack_read_str(&reader);
    const struct bytes salt = pack_read_bin(&reader);
    const bool known = link || pack_read_bool(&reader); /* the browser has a valid link, or has logged in to this account before */
    enum err err = key_make(key, console_field(ask, field), salt, known);
    buf_free(&done);
    if (err != OK) console_refuse_as(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, err, "login.busy");
    return err == OK;
}

void console_session_set(struct console_ask *ask, struct buf *done, struct buf *out) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(done));
    pack_read_array(&reader);
    console_cookie_write(ask, CONSOLE_SESSION, pack_read_bin(&reader), SESSION_SECONDS);
    console_cookie_write(ask, CONSOLE_DEVICE, pack_read_bin(&reader), DEVICE_SECONDS);
    buf_put_text(out, "{}");
    if (done->data) sodium_memzero(done->data, done->size);
}

/* A stranger's connection is cut when its time is over, and a browser then sends its request again, whose link or code would be
   used up. So the connection counts as known while the attempt runs. */
static void enter(struct console_ask *ask, const uint8_t *link, struct buf *out) {
    uint8_t key[USERS_SECRET_BYTES];
    SCOPED struct buf done = {0};
    web_request_known(ask->request, web_address_key(ask->request));
    if (key_derive(ask, link, "passphrase", key, out) && question(ask, link, key, &done, out)) console_session_set(ask, &done, out);
    web_limiter_doubt(ask->web->door, web_guest_of(ask->request), clock_monotonic_ms());
    sodium_memzero(key, sizeof key);
}

/* Responds with what the login page says to strangers. */
void console_front(struct console_ask *ask, struct buf *out) {
    SCOPED struct buf told = {0};
    struct json_out json = json_out_of(out);
    const struct link_question offer = {ASK(SSO, ask_verb, asked_text("offer")), .part = link_document, .context = &told};
    if (console_engine_alone(ask, &offer, NULL, out))
        json_out_map(&json, KEY("agency", document_string(bytes_of_buf(&told), "agency")),
                     KEY("console", document_string(bytes_of_buf(&told), "console")),
                     KEY("provider", document_string(bytes_of_buf(&told), "provider")));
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
    console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "login.link-incomplete");
    return false;
}

/* Responds with the name of the user to whom a one-time login link belongs, and whether that user has to give a code. */
void console_welcome(struct console_ask *ask, struct buf *out) {
    uint8_t link[USERS_SECRET_BYTES];
    struct buf done = {0};
    struct json_out json = json_out_of(out);
    if (!link_read(ask, link, out) || !question(ask, link, NULL, &done, out)) return;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&done));
    pack_read_array(&reader);
    const struct bytes name = pack_read_str(&reader);
    pack_read_bin(&reader);
    const bool coded = pack_read_bool(&reader);
    json_out_map(&json, KEY("name", name), KEY_IF(coded, KEY("code", coded)));
    buf_free(&done);
}

static bool long_enough(struct console_ask *ask, const char *field, struct buf *out) {
    const struct bytes text = console_field(ask, field);
    size_t characters = 0;
    for (size_t i = 0; i < text.size; i++) characters += (text.data[i] & 0xc0) != 0x80;
    if (characters < PASSPHRASE_MIN) console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "login.passphrase-short");
    return characters >= PASSPHRASE_MIN;
}

void console_passphrase(struct console_ask *ask, struct buf *out) {
    uint8_t link[USERS_SECRET_BYTES];
    if (link_read(ask, link, out) && long_enough(ask, "passphrase", out)) enter(ask, link, out);
}

void console_own_passphrase(struct console_ask *ask, struct buf *out) {
    char address[CONSOLE_ADDRESS_BYTES];
    SCOPED struct buf done = {0};
    console_address(ask->request, address);
    struct ask_own_passphrase change = {.address = bytes_of_text(address)};
    if (long_enough(ask, "new", out) && key_derive(ask, NULL, "passphrase", change.key, out) &&
        key_derive(ask, NULL, "new", change.new_key, out) &&
        console_engine(ask, QUESTION_OF(FACTOR, ask_own_passphrase, &change), &done, out))
        console_session_set(ask, &done, out);
    sodium_memzero(&change, sizeof change);
}

/* Ends one of the user's sessions by its number; 0: all of them. */
void console_logout(struct console_ask *ask, struct buf *out) {
    const struct ask_verb_number logout = {asked_text("logout"), console_number(ask, "number", 0)};
    if (console_engine(ask, QUESTION_OF(USER, ask_verb_number, &logout), NULL, out)) buf_put_text(out, "{}");
}

/* --- one-time codes --- */

void console_enrol(struct console_ask *ask, struct buf *out) {
    char address[CONSOLE_ADDRESS_BYTES];
    SCOPED struct buf done = {0};
    console_address(ask->request, address);
    struct ask_enrol enrol = {.code = console_text(ask, "code"), .address = bytes_of_text(address)};
    if (key_derive(ask, NULL, "passphrase", enrol.key, out) &&
        console_engine(ask, QUESTION_OF(FACTOR, ask_enrol, &enrol), &done, out))
        console_session_set(ask, &done, out);
    sodium_memzero(enrol.key, sizeof enrol.key);
}

/* Responds with the QR code of the field `text`: a string for each row, in which 1 is a dark module. */
void console_qr(struct console_ask *ask, struct buf *out) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* libqrencode may be built without locks for its tables */
    const struct bytes text = console_field(ask, "text");
    QRcode *code = NULL;
    pthread_mutex_lock(&lock);
    if (text.size > 0 && text.size <= QR_BYTES_MAX) code = QRcode_encodeData((int)text.size, text.data, 0, QR_ECLEVEL_L);
    pthread_mutex_unlock(&lock);
    if (!code) {
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "console.qr-size");
        return;
    }
    for (int y = 0; y < code->width; y++) {
        buf_put_text(out, y == 0 ? "[\"" : "\",\"");
        for (int x = 0; x < code->width; x++) buf_put_u8(out, (uint8_t)('0' + (code->data[y * code->width + x] & 1)));
    }
    buf_put_text(out, "\"]");
    QRcode_free(code);
}

/* --- single sign-on. The provider sends the browser back to the page, which then makes the second request; so the cookies can be
   SameSite=Strict, although the return itself comes from another site. --- */

void console_sso_begin(struct console_ask *ask, struct buf *out) {
    struct told_sso_begun begun;
    struct buf done = {0};
    struct json_out json = json_out_of(out);
    if (!console_engine_alone(ask, QUESTION(SSO, ask_verb_number, asked_text("begin"), console_number(ask, "fresh", 0)), &done,
                              out))
        return;
    if (told_sso_begun_read(&begun, bytes_of_buf(&done))) {
        console_cookie_write(ask, CONSOLE_SSO, begun.secret, SSO_SECONDS);
        json_out_map(&json, KEY("url", begun.url));
    } else {
        console_refuse_as(ask, out, MHD_HTTP_INTERNAL_SERVER_ERROR, ERR_FORMAT, "console.answer-unreadable");
    }
    buf_free(&done);
}

void console_sso_finish(struct console_ask *ask, struct buf *out) {
    char address[CONSOLE_ADDRESS_BYTES];
    SCOPED struct buf done = {0};
    console_address(ask->request, address);
    struct ask_sso_finish finish = {.state = console_text(ask, "state"),
                                    .code = console_text(ask, "code"),
                                    .issuer = console_field(ask, "iss"),
                                    .origin = asked_text(web_header(ask->request, "Origin")),
                                    .address = bytes_of_text(address)};
    if (!console_cookie_read(ask->request, CONSOLE_SSO, finish.secret, sizeof finish.secret)) {
        console_refuse_as(ask, out, MHD_HTTP_FORBIDDEN, ERR_EXPIRED, "sso.other-browser");
    } else if (console_engine_alone(ask, QUESTION_OF(SSO, ask_sso_finish, &finish), &done, out)) {
        console_session_set(ask, &done, out);
        console_cookie_write(ask, CONSOLE_SSO, bytes_of(NULL, 0), 0);
    }
}
