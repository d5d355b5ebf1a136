/* hit_audit: the verbs `heard` and `audit` of `comity hit`. The first writes the file that the second reads. */
#ifndef NODE_HIT_AUDIT_H
#define NODE_HIT_AUDIT_H

#include "node/cmd/cli/command.h"

enum outcome hit_heard_run(const struct invocation *invocation);
enum outcome hit_audit_run(const struct invocation *invocation);

#endif
