/* recall_screen: `comity recall status` at a terminal: a line for each recipient, with its node that is furthest behind. */
#ifndef NODE_RECALL_SCREEN_H
#define NODE_RECALL_SCREEN_H

#include "node/cmd/cli/client.h"

/* Asks for the recall that `asked` names, and prints it under `name`. With "" for both, it lists the open ones. */
enum outcome recall_screen(const struct invocation *invocation, const char *asked, const char *name) MUST_USE;

#endif
