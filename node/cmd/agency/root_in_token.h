/* root_in_token: rotation to the next root key when that key, or the one after it, is in a PKCS#11 token. Each key then has a file
   of its own; the newest key's file has the suffix ".next" until the rotation is finished. */
#ifndef NODE_ROOT_IN_TOKEN_H
#define NODE_ROOT_IN_TOKEN_H

#include "node/cmd/agency/signer.h"
#include "node/identity/offer.h"

/* True if this rotation of the root key involves a PKCS#11 token. `signer` has opened the key file with the next root key. */
bool root_in_token(const struct invocation *invocation, const struct signer *signer);

/* Prepares a rotation of the root key that involves a PKCS#11 token, after finishing any interrupted one. Opens for signing
   (signer->key) the key that the chain announced as the next root key. Creates that key's successor where --next-root-key says, or
   else as a file, and saves it under the name of the signer's key file plus ".next". *offer gets both keys. */
enum outcome root_in_token_make(const struct invocation *invocation, const struct agency *agency, struct signer *signer,
                                struct offer *offer) MUST_USE;

/* For `rotate --new-ops --ops-key URL`: creates the new ops key in the PKCS#11 token at `url`, and writes a reference to it to the
   file `path` plus ".next". */
enum outcome root_in_token_ops(const struct invocation *invocation, const struct agency *agency, const char *url, const char *path,
                               uint8_t out[static SIGN_PUBLIC_BYTES]) MUST_USE;

/* Ends a rotation of the root key, once the chain has the new ROOT record, by moving the key files. The new root key, in the
   signer's file, goes to the path `root`, sealed under the passphrase of `sealing` unless it is in a PKCS#11 token. Its successor,
   in the file with the suffix ".next", goes to the path `next`. */
enum err root_in_token_settle(const struct signer *signer, const struct signer *sealing, const char *root, const char *next);

#endif
