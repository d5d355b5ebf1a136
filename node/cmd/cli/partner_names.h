/* partner_names: the partners that an option names: "a,b", or "all" that are pinned. */
#ifndef NODE_PARTNER_NAMES_H
#define NODE_PARTNER_NAMES_H

#include "node/cmd/cli/command.h"

/* Appends their names as an array, `except` left out (null: nobody); a null list is an empty one. Says what is wrong with it. */
enum outcome partner_names_put(const struct invocation *invocation, const char *option, const char *list, const char *except,
                               struct buf *out) MUST_USE;

#endif
