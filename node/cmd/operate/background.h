/* background: `comity run --background`: the node goes on in a session of its own, and the command returns when the node is ready
   or has failed. */
#ifndef NODE_BACKGROUND_H
#define NODE_BACKGROUND_H

#include "node/cmd/cli/command.h"

#define BACKGROUND_LOG "node.log" /* name of the log file in the node's directory */

/* The descriptors of a node that starts in the background. Both are -1 except in the child of background_fork; with -1 the
   background_ functions do nothing. */
struct background {
    int ready; /* a pipe on which the node in the background sends one byte to tell the waiting parent process that it is ready */
    int log;
};

/* Forks. The child returns with success and out->ready >= 0, and runs the node. The parent returns the command's outcome once the
   child is ready or has ended; after a failure it has printed what the child logged. */
enum outcome background_fork(const struct invocation *invocation, struct background *out) MUST_USE;
/* Detaches the background node from the terminal, which it needed only to ask for the passphrase. From now on its output is
   appended to its log file. */
void background_detach(struct background *background);
/* Lets the parent return with success. */
void background_ready(struct background *background);

#endif
