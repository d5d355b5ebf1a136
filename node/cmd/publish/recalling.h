/* recalling: what the commands that recall have in common (cmd_recall.c). */
#ifndef NODE_RECALLING_H
#define NODE_RECALLING_H

#include "node/cmd/cli/client.h"

/* Checks --reason. */
enum outcome recalling_reason(const struct invocation *invocation) MUST_USE;
/* Connects for a recall. Says so if the node was restored and may lack some of what the recall means. */
enum outcome recalling_open(struct client *client, const struct invocation *invocation) MUST_USE;
/* For a command that has searched the agency's objects: says so if this node is incomplete. */
void recalling_earlier_tell(struct client *client);
/* Says so if the node's answer tells that a sibling has to recall, and is not linked. */
void recalling_unlinked_tell(const struct invocation *invocation, struct bytes answer);

#endif
