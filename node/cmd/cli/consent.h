/* consent: before an act that cannot be undone, a person at a terminal sees what it would do, and is asked. A script is not. */
#ifndef NODE_CONSENT_H
#define NODE_CONSENT_H

#include "node/cmd/cli/command.h"

#define CONSENT_OPTION(verbs)                                                                                                      \
    { "yes", NULL, "do not ask at a terminal", verbs }

/* Is there a person to ask? Not with --yes or --json. */
bool consent_wanted(const struct invocation *invocation);
/* If so, shows `outlook` on standard error and asks the question. Any answer but yes is a refusal. */
enum outcome consent_ask(const struct invocation *invocation, struct bytes outlook, const char *question) MUST_USE;

#endif
