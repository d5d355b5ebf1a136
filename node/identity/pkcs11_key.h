/* pkcs11_key: an Ed25519 key in a PKCS#11 token: finds it, generates it so that it cannot be exported, and signs with it. */
#ifndef NODE_PKCS11_KEY_H
#define NODE_PKCS11_KEY_H

#include "crypto/sign_key.h"
#include "node/identity/pkcs11_token.h"

struct pkcs11_key {
    struct pkcs11_token token;
    CK_OBJECT_HANDLE handle;
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    bool extractable; /* the key can be exported: it was generated elsewhere, or carelessly */
    bool pin_each;    /* the key needs the PIN for each signature (CKA_ALWAYS_AUTHENTICATE), as a PIV card's signature key does */
};

/* Finds the key that the token's URL names; log in first. ERR_NOT_FOUND: there is none, and pkcs11_key_make may create it.
   ERR_RANGE: there are several, or it is of another type. `problem` as in pkcs11_open. */
enum err pkcs11_key_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]);
/* Generates the key as sensitive and never extractable. ERR_RANGE: the token cannot generate Ed25519 keys. */
enum err pkcs11_key_make(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]);

/* Signs a string (crypto/sign.h) and verifies the signature. A signature from a token that is broken or has another key is
   refused. ERR_PASSPHRASE: the key wants the PIN again, and there is none, or the token refused it. */
enum err pkcs11_key_sign(struct pkcs11_key *key, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES],
                         char problem[static PKCS11_PROBLEM_MAX]);

/* Reads an Ed25519 public key from an attribute's value. Tokens give its 32 bytes bare, in an octet string, in a bit string, or in
   a SubjectPublicKeyInfo (RFC 8410). */
bool pkcs11_point_parse(uint8_t out[static SIGN_PUBLIC_BYTES], struct bytes value) MUST_USE;

/* Is the token still there, with the key in it? */
enum err pkcs11_key_there(const struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]);

#endif
