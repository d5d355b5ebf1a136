/* former_key: the key of the lost node, in the key process of the node that was restored in its place. Partners admit only that key
   until they have the agency's new chain (node/engine/sharing/trust/courier.h). It signs the proof of a link, and nothing else.

   DIR/former.key is a node's key file without prekeys and store key. FRAME_KEY_FORMER has one of these bodies:
     nothing                  answered by the same frame, with the public and the secret CURVE key
     type 1, hash 32          answered by FRAME_KEY_SIGNED: a PROOF of the side `type` (PROTOCOL.md 6.1)
     one byte                 the key is forgotten; no answer */
#ifndef NODE_FORMER_KEY_H
#define NODE_FORMER_KEY_H

#include "crypto/keyfile.h"
#include "node/control/frame.h"

/* `key` is guarded memory; its kind stays 0 if there is no such file, or it cannot be opened. */
void former_key_load(struct keyfile *key, const char *path, struct bytes passphrase);
/* ERR_NOT_FOUND, ERR_DENIED: nothing was sent, and the request is to be refused. */
enum err former_key_answer(struct keyfile *key, struct channel *engine, const struct frame *frame);

#endif
