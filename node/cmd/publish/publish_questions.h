/* publish_questions: the questions that `comity publish` asks on a terminal after a first pass over its file. The file is then read
   again with the answers; objects that are already published are not duplicated. Without a terminal, nothing is asked. */
#ifndef NODE_PUBLISH_QUESTIONS_H
#define NODE_PUBLISH_QUESTIONS_H

#include "node/cmd/publish/cmd_publish.h"

/* Values that this node holds under a stricter label may be published only if the agency also got them from elsewhere. Asks the
   user to name that other source; false if none was given. */
bool publish_source_asked(const struct invocation *invocation, const struct publish_task *task,
                          char out[static AUDIENCE_SOURCE_BYTES + 1]);
/* Asks whether to recall the attributes that vanished from MISP events, although so many did that the export may be broken. */
bool publish_missing_asked(const struct invocation *invocation, const struct publish_task *task);
/* Likewise whether what was recalled shall go all the same. */
bool publish_recalled_asked(const struct invocation *invocation, const struct publish_task *task);

/* Asks about each unknown marking at a terminal, then reads the input again for the objects that the answers allow. `outcome`: that
   of the first pass. */
enum outcome publish_markings_settle(const struct invocation *invocation, const struct publish_task *task,
                                     enum outcome outcome) MUST_USE;
/* After a run that has left a whole input out, because its MISP events are drafts: shall they go? */
bool publish_drafts_asked(const struct invocation *invocation, const struct publish_task *task);

#endif
