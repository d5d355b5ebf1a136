/* match_observed: `comity match` on STIX observed data: which held indicators' patterns match what was observed, all their
   conditions taken together. */
#ifndef NODE_MATCH_OBSERVED_H
#define NODE_MATCH_OBSERVED_H

#include "node/cmd/cli/command.h"

/* Does this file begin as STIX does: a bundle, or observed data? Only regular files are looked at. */
bool match_observed_likely(const char *path);

/* The whole of the command for these files: they are one set of observations. */
enum outcome match_observed(const struct invocation *invocation, char *const *paths, size_t count) MUST_USE;

#endif
