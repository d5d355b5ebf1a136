/* publish_questions: the questions that `comity publish` asks on a terminal after a run, before it reads its file again; known
   objects are not duplicated. Without a terminal, nothing is asked. */
#ifndef NODE_PUBLISH_QUESTIONS_H
#define NODE_PUBLISH_QUESTIONS_H

#include "node/cmd/publish/cmd_publish.h"

/* Where the values come from that are held here under a stricter label. False: nothing was said. */
bool publish_source_asked(const struct invocation *invocation, const struct publish_task *task,
                          char out[static AUDIENCE_SOURCE_BYTES + 1]);
/* Is what MISP events lost to be recalled, although little is left of them? */
bool publish_missing_asked(const struct invocation *invocation, const struct publish_task *task);

/* Markings that are not understood: a question each at a terminal, then a second reading for the objects that the answers let go.
   `outcome`: of the first. */
enum outcome publish_markings_settle(const struct invocation *invocation, const struct publish_task *task,
                                     enum outcome outcome) MUST_USE;

#endif
