/* revoke_review: what a revoked node leaves behind: the grants that it made, and the secrets that it shares with other nodes. */
#ifndef NODE_REVOKE_REVIEW_H
#define NODE_REVOKE_REVIEW_H

#include "crypto/agency.h"
#include "node/cmd/cli/command.h"

/* Notes in DIR that the node was stolen. The note has no effect until the node is revoked. */
enum outcome revoke_note_stolen(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES]) MUST_USE;
/* Has the running node review the grants. False: no node answers. */
bool revoke_review_ask(const struct invocation *invocation);
/* The same; without --json, it also prints the grants, and the secrets to replace. */
void revoke_review(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES], bool stolen);

#endif
