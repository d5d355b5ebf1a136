/* preshared: a key that two agencies exchanged out of band is mixed into the sealing of epochs between their nodes, in addition to
   X25519 and ML-KEM. Each node tells the other agency that it holds the key. Only then is the key used to seal to that node.
   The key with the node's own agency is the agency's secret (node/identity/agency_secret.h). PROTOCOL.md 5.17

   Meta keys:
     "secret/preshared/AGENCY" (16 bytes of a partner's id): the partner's id (32 bytes), this node's id (16), the key in use (32;
       zeros: none), former keys (32 each, the newest first). Former keys open epochs that were still in transit.
     "secret/preshared-told/NODE" (a partner's node): its agency (32 bytes), its proof (32). */
#ifndef NODE_PRESHARED_H
#define NODE_PRESHARED_H

#include "gossip/statements/preshared.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/preshared_keys.h"

enum err preshared_load(struct engine *engine);
void preshared_free(struct engine *engine);
void preshared_work(struct engine *engine);
statement_handler preshared_take;

/* Appends a count (1 byte) and the current and former keys pre-shared with this agency, in the format of FRAME_KEY_OPEN. */
void preshared_give(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct buf *out);

/* Replaces the key that is pre-shared with this agency; an empty `wanted` leaves none in use. ERR_NOT_FOUND: `wanted` is empty and
   the agency had no key. ERR_DENIED: the agency's secret cannot be removed. ERR_FULL, ERR_MEMORY, and the errors of
   statement_publish. */
enum err preshared_set(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes wanted);

#endif
