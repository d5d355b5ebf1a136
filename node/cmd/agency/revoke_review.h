/* revoke_review: what a revoked node leaves behind: entries that only partners have, the grants that it made, and the secrets that
   it shares with other nodes. */
#ifndef NODE_REVOKE_REVIEW_H
#define NODE_REVOKE_REVIEW_H

#include "crypto/agency.h"
#include "node/cmd/cli/command.h"

/* Call before a log is cut at `seq`, its last entry here. Notes on standard error which partners the running node has no link with:
   they may have later entries. */
void revoke_absent_note(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
/* Records in this node's directory that the node `node_id` was stolen. The record has no effect until that node is revoked. */
enum outcome revoke_note_stolen(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES]) MUST_USE;
/* Asks the running node to review the access that revoked nodes granted. False: no node answers. */
bool revoke_review_ask(const struct invocation *invocation);
/* Asks the running node to review the access that a revoked node granted. Without --json, prints those grants and the secrets to
   replace. */
void revoke_review(const struct invocation *invocation, const uint8_t node_id[static NODE_ID_BYTES], bool stolen);

#endif
