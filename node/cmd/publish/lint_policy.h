/* lint_policy: `comity lint FILE --policy FILE` shows the objects that a policy file would refuse, before any node uses the
   file. No node is asked, and nothing is counted. The other state of a running node (groups, agreements, stored objects) is
   ignored. */
#ifndef NODE_LINT_POLICY_H
#define NODE_LINT_POLICY_H

#include "gossip/records/marks.h"
#include "node/cmd/publish/audience.h"

/* Checks the input against a policy file. The exit code is 3 if anything would be refused. */
enum outcome lint_policy(const struct invocation *invocation, const struct audience_request *request,
                         const struct marks *marks) MUST_USE;

#endif
