/* rotation: the records that root keys add to this agency's chain: a charter (a root-signed restatement of its nodes) after the
   last record, or a new ROOT record with a charter. Pure. PROTOCOL.md 3.9 */
#ifndef NODE_ROTATION_H
#define NODE_ROTATION_H

#include "node/identity/request.h"

/* the number of records that must still fit into the chain for a key rotation: the new ROOT record, its charter, and one more */
#define ROTATION_ROOM 3

/* Appends a charter, a record that restates the agency's nodes, signed with the one root key that is required. ERR_SIGNATURE: more
   keys, or another key, are required. */
enum err rotation_charter(struct buf *chain, struct agency *agency, struct sign_key key, uint64_t now_ms);

/* True if the chain has no room for a new ROOT record and some years of records after it. rotation_seal then drops all records but
   the ROOT records; earlier releases of Comity cannot read a chain with such gaps. */
bool rotation_full(struct bytes chain);

/* First step of replacing the root keys; call it before drafting the chain's new ROOT record for rotation_seal. Cuts the chain in
   request->agency back to the record that the new ROOT record will follow. Nodes that the draft cannot name because of that cut are
   added to the bit set `restored`, so that rotation_seal adds them again. */
enum err rotation_follow(struct request *request, struct agency_root_draft *draft, unsigned *restored);

/* Signs a drafted ROOT record with the key that the previous one committed to, and adds it to the agency's chain with a charter (a
   restatement of its nodes). Nodes revoked by operational keys stay revoked, except those in `restored` (bit n: node n of
   request->agency), which a thief revoked. Partners that run a released version reinstate none of them. */
enum err rotation_seal(struct request *request, struct sign_key key, unsigned restored, uint64_t now_ms);

#endif
