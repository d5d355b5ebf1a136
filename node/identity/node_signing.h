/* node_signing: a node's signing key. Either its seed is in node.key, or the key is in a PKCS#11 token and signing.key says
   where. */
#ifndef NODE_NODE_SIGNING_H
#define NODE_NODE_SIGNING_H

#include "crypto/keyfile.h"

/* True if the node's signing key is in a PKCS#11 hardware token. */
bool node_signing_in_token(const struct keyfile *keys);
/* Gets the public signing key; `dir` is the node's directory. If signing.key has to be read, returns the errors of reading it. */
enum err node_signing_public(uint8_t out[static SIGN_PUBLIC_BYTES], const char *dir, const struct keyfile *keys);

#endif
