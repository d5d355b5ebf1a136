/* trust_accept: `comity trust accept`: pins an agency that partners introduce, or confirms one that the policy file has
   accepted. */
#ifndef NODE_TRUST_ACCEPT_H
#define NODE_TRUST_ACCEPT_H

#include "node/cmd/cli/command.h"

enum outcome trust_accept(const struct invocation *invocation) MUST_USE;

#endif
