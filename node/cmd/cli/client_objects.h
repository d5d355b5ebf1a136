/* client_objects: a question whose answer is objects, each printed as it comes: as lines of JSON with --json, else as lines for people. */
#ifndef NODE_CLIENT_OBJECTS_H
#define NODE_CLIENT_OBJECTS_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

/* The whole of a command that only asks, with its own lines for people; `counts`: the first numbers that the engine says at the end, of which one tells how
   many objects there were. In place of answer_line's JSON, a terminal gets rows (object_row.h). */
typedef void client_objects_words(struct buf *out, const struct answer *answer);
enum outcome client_objects(const struct invocation *invocation, const struct link_question *question, client_objects_words *words,
                            uint64_t *counts, size_t count) MUST_USE;

#endif
