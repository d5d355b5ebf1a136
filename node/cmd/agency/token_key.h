/* token_key: a signing key in a PKCS#11 token at work for a command: found or made there, after a login with its user's PIN. */
#ifndef NODE_TOKEN_KEY_H
#define NODE_TOKEN_KEY_H

#include "node/cmd/cli/command.h"
#include "node/identity/keyref.h"
#include "node/identity/passphrase.h"
#include "node/identity/pkcs11_key.h"

/* An option of commands that may open a token. */
#define TOKEN_PIN_OPTION                                                                                                           \
    { "pin-file", "[TOKEN=]FILE", "take the PIN of a PKCS#11 token from FILE instead of the terminal; once for each token" }

struct token_key {
    struct pkcs11_key key;
    struct keyref ref;
};

/* PINs come from --pin-file, which the command needs in its table, as passphrases do from theirs (node/identity/passphrase.h).
   The key that a file refers to: the one with the public half that stands in it, and no other. Says so when that fails; release
   with token_key_close. */
enum outcome token_key_open(struct token_key *out, const struct invocation *invocation, const struct keyref *ref) MUST_USE;
/* The key that a URL names, for a new keyref without an agency; made when the token has none. */
enum outcome token_key_make(struct token_key *out, const struct invocation *invocation, const char *url,
                            enum keyfile_kind kind) MUST_USE;
/* For a process that is to use the key in this file of the directory: the PIN of its token. None where the key is no token's, or
   nobody gives a PIN. */
enum outcome token_pin_get(const struct invocation *invocation, const char *name, struct passphrase *out) MUST_USE;
/* In the place of a key file: what says where the key is. ERR_EXISTS: there is one. */
enum err token_key_write(struct token_key *key, const char *dir, const char *name,
                         const uint8_t agency_id[static AGENCY_ID_BYTES]) MUST_USE;
void token_key_close(struct token_key *key);

/* For crypto/sign_key.h; borrows the key. If the token does not sign, its error goes to standard error. */
struct sign_key token_key_signing(struct token_key *key);

#endif
