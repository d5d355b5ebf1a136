/* answer_pipe: the objects of a long answer, read and judged by a thread of its own while its caller writes those before them: what a
   large export costs is spread over two processors. The order stays. */
#ifndef NODE_ANSWER_PIPE_H
#define NODE_ANSWER_PIPE_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

struct answer_pipe;

/* After link_send: takes over the client's connection until answer_pipe_free. Null without memory or a thread. */
struct answer_pipe *answer_pipe_new(struct client *client);

/* The next object, whose views live until the next call. Null: there is no next one, and `err` and `end` tell why, as of link_answer. */
const struct answer *answer_pipe_next(struct answer_pipe *pipe, enum err *err, struct link_end *end);

/* Also in the middle: the connection is of no use then. May be null. */
void answer_pipe_free(struct answer_pipe *pipe);

#endif
