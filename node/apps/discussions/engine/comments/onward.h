/* onward: the author's node passes a comment on to the object's other readers, for only it knows them. Say A has published a report
   to its group without D, and B comments for all members (hearers.h). A's node sends C the comment as a share, so C checks B's own
   signature, and B's recall ends it there. D gets nothing. Then A tells B what became of it. PROTOCOL.md 5.11 */
#ifndef NODE_ONWARD_H
#define NODE_ONWARD_H

#include "node/apps/discussions/engine/comments/said.h"

/* Passes the loaded comment on if that is due, and tells its writer. Returns whether the row was changed. Views end. */
bool onward_look(struct engine *engine, struct store_batch *batch, const struct said *said, struct remark *row);
/* What this node would do with a comment for the readers of this own subject: COMMENT_PASSED, COMMENT_CLOSED or COMMENT_EARLIER.
   COMMENT_WAITS: that cannot be read now. */
enum fate_of_comment onward_setting(struct engine *engine, const struct comment_subject *subject);
/* "waits", "passed", "closed", "earlier" or "held". */
const char *onward_fate_name(enum fate_of_comment fate);
statement_handler onward_fate_take;

#endif
