/* hit_offer: `comity hit offer` and `comity hit withdraw` towards a community. */
#ifndef NODE_HIT_OFFER_H
#define NODE_HIT_OFFER_H

#include "node/cmd/cli/cmd.h"

enum outcome hit_offer_run(const struct invocation *invocation);
enum outcome hit_withdraw_run(const struct invocation *invocation);
/* Does --to name a group? */
bool hit_to_group(const struct invocation *invocation);

#endif
