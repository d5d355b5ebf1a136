/* rotation: root keys at work on the own agency's chain: a charter beside its last record, and a new ROOT with one. Pure.
   PROTOCOL.md 3.9 */
#ifndef NODE_ROTATION_H
#define NODE_ROTATION_H

#include "node/identity/request.h"

/* Puts a new charter behind the last record, signed with the only root key that it takes; it says what the chain says.
   ERR_SIGNATURE: it takes more, or another. */
enum err rotation_charter(struct buf *chain, struct agency *agency, struct sign_key key, uint64_t now_ms) MUST_USE;

/* Is there no room for a new ROOT and the records of some years behind it? Then rotation_seal leaves out all but ROOTs, which
   released versions cannot follow. */
bool rotation_full(struct bytes chain);

/* To be called before the ROOT is drafted that rotation_seal takes: request->agency then ends where it follows, and nodes that the
   draft cannot name there are added to `restored`, as below. */
enum err rotation_follow(struct request *request, struct agency_root_draft *draft, unsigned *restored) MUST_USE;

/* Signs a drafted ROOT with the committed key, and puts it into the chain with its charter. Nodes that ops keys revoked stay so,
   but for these (bit n: node n of request->agency), which a thief of such a key revoked. Partners with a released version take none
   of them back. */
enum err rotation_seal(struct request *request, struct sign_key key, unsigned restored, uint64_t now_ms) MUST_USE;

#endif
