/* totp: one-time codes as authenticator apps make them (RFC 6238: HMAC-SHA-1, six digits, a new code every 30 seconds), and the
   rules that keep a code from being used twice or guessed. Pure. */
#ifndef NODE_TOTP_H
#define NODE_TOTP_H

#include "crypto/bytes.h"

#define TOTP_SECRET_BYTES 20
#define TOTP_STEP_MS      30000
#define TOTP_DIGITS       6
#define TOTP_WRONG_FREE   5 /* wrong codes in a row before the pauses begin */

/* What is remembered between the attempts of one user. */
struct totp_guard {
    uint64_t step;     /* the time step of the last accepted code; no code of this or an earlier step is accepted again */
    uint64_t wrong;    /* wrong codes since the last accepted one */
    uint64_t wrong_ms; /* the time of the last wrong code */
};

/* The code of a time step, with `digits` digits (6 to 8). */
uint32_t totp_code(const uint8_t secret[static TOTP_SECRET_BYTES], uint64_t step, unsigned digits);

/* How long the next attempt has to wait. After TOTP_WRONG_FREE wrong codes the pause is 30 seconds, and each further one doubles
   it, up to a day. */
uint64_t totp_wait_ms(const struct totp_guard *guard, uint64_t now_ms);

/* Judges a typed code, which may contain spaces, and updates the guard. The codes of the step before and after the present one
   count too. ERR_LIMIT: the attempt has to wait, and was not judged. ERR_EXISTS: the code is right, but was used already.
   ERR_SIGNATURE: it is wrong. */
enum err totp_check(struct totp_guard *guard, const uint8_t secret[static TOTP_SECRET_BYTES], struct bytes typed, uint64_t now_ms);

/* Appends the secret in base 32 (RFC 4648), as a person types it into an app. */
void totp_secret_text(struct buf *out, const uint8_t secret[static TOTP_SECRET_BYTES]);
/* Appends the otpauth:// address that an app reads from a QR code. */
void totp_uri(struct buf *out, const uint8_t secret[static TOTP_SECRET_BYTES], const char *agency, struct bytes user);

#endif
