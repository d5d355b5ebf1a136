/* following: a comment follows its subject. When the subject ends, each node ends the comment itself, for the comment's writer may
   never hear of that: it may have been expelled, or only this agency has erased the subject. When the subject gets a stricter label
   or a further restriction, an own comment that went out is recalled, and an internal one takes the new terms. An own
   dispute stays as an internal comment. */
#ifndef NODE_COMMENT_FOLLOWING_H
#define NODE_COMMENT_FOLLOWING_H

#include "node/apps/discussions/engine/comments/said.h"

/* Compares the row's comment with its subject, and acts. Returns whether the row was changed. Views end. */
bool following_look(struct engine *engine, struct store_batch *batch, struct said *said, struct remark *row);

#endif
