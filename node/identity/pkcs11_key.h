/* pkcs11_key: an Ed25519 key in a PKCS#11 token: found, or made there so that it never leaves it, and signing. */
#ifndef NODE_PKCS11_KEY_H
#define NODE_PKCS11_KEY_H

#include "crypto/sign_key.h"
#include "node/identity/pkcs11_token.h"

struct pkcs11_key {
    struct pkcs11_token token;
    CK_OBJECT_HANDLE handle;
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    bool extractable; /* the token would give it away: it was made elsewhere, or carelessly */
    bool pin_each;    /* it wants the PIN for each signature (CKA_ALWAYS_AUTHENTICATE), as a PIV card's signature key does */
};

/* The key that the token's URL names; after a login. ERR_NOT_FOUND: there is none, and pkcs11_key_make may make it. ERR_RANGE:
   several, or one of another kind. `problem` as in pkcs11_open. */
enum err pkcs11_key_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) MUST_USE;
/* Makes it: sensitive, never extractable. ERR_RANGE: the token does not make Ed25519 keys. */
enum err pkcs11_key_make(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) MUST_USE;

/* Signs a string (crypto/sign.h) and verifies the signature. A signature from a token that is broken or has another key is
   refused. ERR_PASSPHRASE: the key wants the PIN again, and there is none, or the token refused it. */
enum err pkcs11_key_sign(struct pkcs11_key *key, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES],
                         char problem[static PKCS11_PROBLEM_MAX]) MUST_USE;

/* Is the token still there, with the key in it? */
enum err pkcs11_key_there(const struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) MUST_USE;

#endif
