/* token_key: a command's use of a signing key in a PKCS#11 token: logs in with the user's PIN, then finds or creates the key. */
#ifndef NODE_TOKEN_KEY_H
#define NODE_TOKEN_KEY_H

#include "node/cmd/cli/command.h"
#include "node/identity/keyref.h"
#include "node/identity/passphrase.h"
#include "node/identity/pkcs11_key.h"

/* The option --pin-file, for commands that may open a PKCS#11 token. */
#define TOKEN_PIN_OPTION                                                                                                           \
    { "pin-file", "[TOKEN=]FILE", "take the PIN of a PKCS#11 token from FILE instead of the terminal; once for each token" }

struct token_key {
    struct pkcs11_key key;
    struct keyref ref;
};

/* PINs come from --pin-file, which must be among the command's options, in the same way as passphrases
   (node/identity/passphrase.h). token_key_open opens the key that a file refers to, and accepts only the key whose public half is
   in that file. It prints an error on failure; release with token_key_close. */
enum outcome token_key_open(struct token_key *out, const struct invocation *invocation, const struct keyref *ref) MUST_USE;
/* Opens the key that a PKCS#11 URL names, or creates it if the hardware token has none. The agency id in out->ref is not filled
   in. */
enum outcome token_key_make(struct token_key *out, const struct invocation *invocation, const char *url,
                            enum keyfile_kind kind) MUST_USE;
/* Gets the PIN of the PKCS#11 token that the key file `name` in the node's directory refers to, for the process that will sign with
   the key. The PIN is empty if the key is not in a token, or if no PIN is given. */
enum outcome token_pin_get(const struct invocation *invocation, const char *name, struct passphrase *out) MUST_USE;
/* Writes a reference to the token's key in place of a key file. ERR_EXISTS: the file exists. */
enum err token_key_write(struct token_key *key, const char *dir, const char *name, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void token_key_close(struct token_key *key);

/* Wraps the token's key as a struct sign_key (crypto/sign_key.h), without taking ownership. If signing fails, the token's error
   goes to standard error. */
struct sign_key token_key_signing(struct token_key *key);

#endif
