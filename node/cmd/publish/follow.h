/* follow: `comity publish --follow`. Publishes the lines of a stream that stays open, and prints which are on disk. */
#ifndef NODE_FOLLOW_H
#define NODE_FOLLOW_H

#include "node/cmd/publish/cmd_publish.h"

#define FOLLOW_OPTION                                                                                                              \
    { "follow", NULL, "FILE is a stream that stays open: publish each line as it comes, and print what is on disk" }

/* Returns at the end of the stream, or after SIGINT or SIGTERM. While the node is down it waits, and reads nothing. */
enum outcome follow_run(const struct invocation *invocation, const struct publish_task *task) MUST_USE;

#endif
