/* routes: the verbs of `comity notify` that keep the routing table (node/apps/victims/engine/routing/routing.h). */
#ifndef NODE_CMD_ROUTES_H
#define NODE_CMD_ROUTES_H

#include "node/cmd/cli/command.h"

/* The first argument of each. */
struct bytes routes_group(const struct invocation *invocation);

enum outcome routes_list(const struct invocation *invocation);
enum outcome routes_review(const struct invocation *invocation);
enum outcome routes_load(const struct invocation *invocation);
enum outcome routes_unroute(const struct invocation *invocation);

#endif
