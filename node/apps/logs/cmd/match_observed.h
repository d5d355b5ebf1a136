/* match_observed: `comity match` on STIX observed data: finds the stored indicators whose whole pattern matches the
   observations. */
#ifndef NODE_MATCH_OBSERVED_H
#define NODE_MATCH_OBSERVED_H

#include "node/cmd/cli/command.h"

/* True if the file begins like a STIX bundle or observed data. Only regular files are examined. */
bool match_observed_likely(const char *path);

/* Runs `comity match` on files of STIX observed data, treating all of them together as one set of observations. */
enum outcome match_observed(const struct invocation *invocation, char *const *paths, size_t count) MUST_USE;

#endif
