/* rotation: what root keys add to this agency's chain: a charter after its last record, or a new ROOT with a charter. Pure.
   PROTOCOL.md 3.9 */
#ifndef NODE_ROTATION_H
#define NODE_ROTATION_H

#include "node/identity/request.h"

/* Appends a charter that restates the chain's nodes, signed with the one root key that is required. ERR_SIGNATURE: more keys, or
   another key, are required. */
enum err rotation_charter(struct buf *chain, struct agency *agency, struct sign_key key, uint64_t now_ms) MUST_USE;

/* True if the chain has no room for a new ROOT and some years of records after it. rotation_seal then drops everything but the
   ROOTs, which released versions cannot follow. */
bool rotation_full(struct bytes chain);

/* Call before drafting the ROOT for rotation_seal. Afterwards request->agency ends at the record that the ROOT follows, and nodes
   that the draft cannot name at that point are added to `restored` (see below). */
enum err rotation_follow(struct request *request, struct agency_root_draft *draft, unsigned *restored) MUST_USE;

/* Signs a drafted ROOT with the committed key, and adds it to the chain with its charter. Nodes that ops keys revoked stay revoked,
   except those in `restored` (bit n: node n of request->agency), which a thief revoked. Partners with a released version reinstate
   none of them. */
enum err rotation_seal(struct request *request, struct sign_key key, unsigned restored, uint64_t now_ms) MUST_USE;

#endif
