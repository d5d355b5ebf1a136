/* out_option: --out FILE for the commands that print a file, or name it in their last argument. */
#ifndef NODE_CMD_OUT_OPTION_H
#define NODE_CMD_OUT_OPTION_H

#include "node/cmd/cli/command.h"

typedef enum outcome out_run(const struct invocation *invocation);

/* With --out, what `run` prints goes to that file, which is replaced only if `run` succeeds. */
enum outcome out_printed(const struct invocation *invocation, out_run *run) MUST_USE;
/* The same for a file that everybody may read, such as a card. */
enum outcome out_printed_public(const struct invocation *invocation, out_run *run) MUST_USE;

/* The value of --out becomes the last argument, the one of this index. `needed`: one of the two must be given. */
enum outcome out_as_argument(const struct invocation *invocation, size_t index, bool needed, out_run *run) MUST_USE;

#endif
