/* root_in_token: rotation to the next root key when that key, or the one after it, is in a PKCS#11 token. Each key then has a file
   of its own, including FILE.next. */
#ifndef NODE_ROOT_IN_TOKEN_H
#define NODE_ROOT_IN_TOKEN_H

#include "node/cmd/agency/signer.h"
#include "node/identity/offer.h"

/* True if this rotation involves a token. `signer` has opened FILE, which has the next root key. */
bool root_in_token(const struct invocation *invocation, const struct signer *signer);

/* Finishes an interrupted rotation, and opens the next root key, to which the chain has committed, for signing (signer->key). The
   key after it is created where
   --next-root-key says, or else as a file, and is kept as FILE.next. *offer gets both keys. */
enum outcome root_in_token_make(const struct invocation *invocation, const struct agency *agency, struct signer *signer,
                                struct offer *offer) MUST_USE;

/* For `rotate --new-ops --ops-key URL`: creates the new ops key, and keeps it as PATH.next. */
enum outcome root_in_token_ops(const struct invocation *invocation, const struct agency *agency, const char *url, const char *path,
                               uint8_t out[static SIGN_PUBLIC_BYTES]) MUST_USE;

/* Call once the chain has the new ROOT. FILE's key becomes `root`, sealed under `sealing`'s passphrase unless it lives in a token,
   and FILE.next becomes `next`. */
enum err root_in_token_settle(const struct signer *signer, const struct signer *sealing, const char *root,
                              const char *next) MUST_USE;

#endif
