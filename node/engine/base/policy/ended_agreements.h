/* ended_agreements: an expired agreement blocks the sharing that it covered until somebody decides how to continue: with a new
   agreement, with another legal basis for a single object, or by ending the agreement permanently. With `on_end: policy` the
   parties agreed that the policy file alone decides after expiry. */
#ifndef NODE_ENDED_AGREEMENTS_H
#define NODE_ENDED_AGREEMENTS_H

#include "node/engine/base/policy/agreements.h"

/* An agreement stores the setting `on_end: policy` (after expiry, the policy file alone decides) as a pseudo-row with this key in
   its table of equivalent classification levels. Releases that do not know the setting keep the row and ignore it. */
#define AGREEMENT_ON_END        "comity:on-end"
#define AGREEMENT_ON_END_POLICY "policy"

/* Call at start-up. An expired agreement blocks the sharing that it covered, unless it expired before this node first ran a release
   that has this rule. Such older agreements block nothing, and are only reported to the operator once. */
enum err ended_agreements_load(struct engine *engine);

bool ended_agreements_has(const struct engine *engine, const struct agreement_known *known, uint64_t now_ms);

#endif
