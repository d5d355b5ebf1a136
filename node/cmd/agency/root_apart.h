/* root_apart: the step to the next root key when that key, or the one after it, lives in a PKCS#11 token: each key has a file of
   its own, FILE.next too. */
#ifndef NODE_ROOT_APART_H
#define NODE_ROOT_APART_H

#include "node/cmd/agency/signer.h"
#include "node/identity/offer.h"

/* Does this step take that way? `signer` has opened FILE, with the next root key. */
bool root_apart(const struct invocation *invocation, const struct signer *signer);

/* Finishes a rotation that was cut short, and opens the committed key for signing (signer->key). The key after it is made where
   --next-root-key says, else as a file, and waits as FILE.next. *offer has both. */
enum outcome root_apart_make(const struct invocation *invocation, const struct agency *agency, struct signer *signer,
                             struct offer *offer) MUST_USE;

/* Of `rotate --new-ops --ops-key URL`: the new ops key, which waits as PATH.next. */
enum outcome root_apart_ops(const struct invocation *invocation, const struct agency *agency, const char *url, const char *path,
                            uint8_t out[static SIGN_PUBLIC_BYTES]) MUST_USE;

/* The chain holds the new ROOT: FILE's key becomes `root`, sealed under `sealing`'s passphrase unless it lives in a token, and
   FILE.next becomes `next`. */
enum err root_apart_settle(const struct signer *signer, const struct signer *sealing, const char *root, const char *next) MUST_USE;

#endif
