/* partner_names: parses an option that names partners: "a,b", or "all" for all pinned agencies. */
#ifndef NODE_PARTNER_NAMES_H
#define NODE_PARTNER_NAMES_H

#include "node/cmd/cli/command.h"

/* Parses `list`, the comma-separated partner names given to `option`, and appends them as an array, without the name `except` (may
   be null). A null list gives an empty array. Prints an error if the list is invalid. */
enum outcome partner_names_put(const struct invocation *invocation, const char *option, const char *list, const char *except,
                               struct buf *out) MUST_USE;

#endif
