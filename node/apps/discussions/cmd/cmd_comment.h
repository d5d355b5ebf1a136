/* cmd_comment: what `comity comment` and `comity objection` share. */
#ifndef NODE_CMD_COMMENT_H
#define NODE_CMD_COMMENT_H

#include "node/cmd/cli/command.h"

/* Sends a comment on the argument behind the verb. The command has the options of `comment dispute`. */
enum outcome comment_write_run(const struct invocation *invocation, bool disputes);
/* A false-positive report names no value. So an internal dispute says which of the several values of arguments[0] is harmless. */
enum outcome comment_harmless_keep(const struct invocation *invocation, const char *value);

#define HARMLESS_OPTIONS(verbs)                                                                                                    \
    {"harmless", "VALUE", "this value of the indicator is harmless: stop blocking it here", verbs},                                \
        {"unblock", NULL, "all values of the indicator are harmless", verbs}, {                                                    \
        "keep-blocking", NULL, "the value that you name is malicious, and something else is wrong", verbs                          \
    }

#endif
