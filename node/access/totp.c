#include "node/access/totp.h"

#include "crypto/units.h"
#include "node/base/fields.h"

#include <nettle/hmac.h>
#include <sodium.h>

uint32_t totp_code(const uint8_t secret[static TOTP_SECRET_BYTES], uint64_t step, unsigned digits) {
    struct hmac_sha1_ctx hmac;
    uint8_t counter[8], digest[SHA1_DIGEST_SIZE];
    uint32_t modulus = 1;
    put_be64(counter, step);
    hmac_sha1_set_key(&hmac, TOTP_SECRET_BYTES, secret);
    hmac_sha1_update(&hmac, sizeof counter, counter);
    hmac_sha1_digest(&hmac, sizeof digest, digest);
    sodium_memzero(&hmac, sizeof hmac);
    while (digits-- > 0) modulus *= 10;
    /* RFC 4226, section 5.3: the digest's last four bits say where the code's 31 bits begin. */
    return (get_be32(digest + (digest[sizeof digest - 1] & 0x0f)) & 0x7fffffff) % modulus;
}

uint64_t totp_wait_ms(const struct totp_guard *guard, uint64_t now_ms) {
    if (guard->wrong < TOTP_WRONG_FREE) return 0;
    uint64_t pause_ms = TOTP_STEP_MS;
    for (uint64_t i = TOTP_WRONG_FREE; i < guard->wrong && pause_ms < DAY_MS; i++) pause_ms *= 2;
    if (pause_ms > DAY_MS) pause_ms = DAY_MS;
    /* The distance counts in both directions, so that a clock that was far ahead locks nobody out once it is corrected. */
    const uint64_t since_ms = now_ms > guard->wrong_ms ? now_ms - guard->wrong_ms : guard->wrong_ms - now_ms;
    return since_ms < pause_ms ? pause_ms - since_ms : 0;
}

static bool code_read(uint32_t *out, struct bytes typed) {
    unsigned digits = 0;
    *out = 0;
    for (size_t i = 0; i < typed.size; i++) {
        if (typed.data[i] == ' ') continue;
        if (typed.data[i] < '0' || typed.data[i] > '9' || ++digits > TOTP_DIGITS) return false;
        *out = *out * 10 + (uint32_t)(typed.data[i] - '0');
    }
    return digits == TOTP_DIGITS;
}

enum err totp_check(struct totp_guard *guard, const uint8_t secret[static TOTP_SECRET_BYTES], struct bytes typed, uint64_t now_ms) {
    const uint64_t present = now_ms / TOTP_STEP_MS;
    uint64_t found = 0;
    uint32_t code;
    if (totp_wait_ms(guard, now_ms) > 0) return ERR_LIMIT;
    const bool readable = code_read(&code, typed);
    for (uint64_t step = present - 1; readable && step != present + 2; step++)
        if (totp_code(secret, step, TOTP_DIGITS) == code) found = step;
    /* A last step that lies more than a day ahead was recorded while the clock was wrong. */
    const bool used = found <= guard->step && guard->step <= present + DAY_MS / TOTP_STEP_MS;
    if (found != 0 && used) return ERR_EXISTS;
    if (found != 0) {
        *guard = (struct totp_guard){.step = found};
        return OK;
    }
    guard->wrong++;
    guard->wrong_ms = now_ms;
    return ERR_SIGNATURE;
}

void totp_secret_text(struct buf *out, const uint8_t secret[static TOTP_SECRET_BYTES]) {
    static const char letters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    unsigned pending = 0, bits = 0;
    for (size_t i = 0; i < TOTP_SECRET_BYTES; i++) {
        pending = (pending & 0xff) << 8 | secret[i];
        for (bits += 8; bits >= 5; bits -= 5) buf_put_u8(out, (uint8_t)letters[pending >> (bits - 5) & 31]);
    }
}

/* In the label, a colon separates the issuer from the account, so the issuer may have none. */
static void issuer_put(struct buf *out, const char *agency) {
    buf_put_text(out, "Comity%20");
    for (const char *at = agency; *at; at++) fields_percent_put(out, bytes_of(*at == ':' ? " " : at, 1));
}

void totp_uri(struct buf *out, const uint8_t secret[static TOTP_SECRET_BYTES], const char *agency, struct bytes user) {
    buf_put_text(out, "otpauth://totp/");
    issuer_put(out, agency);
    buf_put_text(out, ":");
    fields_percent_put(out, user);
    buf_put_text(out, "?secret=");
    totp_secret_text(out, secret);
    buf_put_text(out, "&issuer=");
    issuer_put(out, agency);
}
