/* unblocking: an agency that disputes an indicator need not wait for its author. It publishes the same pattern as benign, to no
   partner, and its own verdict becomes "harmless" (blocking/verdicts.h). The new indicator has the label and group of the disputed
   one, so every tool that blocked the value sees it. It has none of the author's words, but the pattern is a copy. So it follows
   the disputed indicator as an internal comment does (following.h). */
#ifndef NODE_UNBLOCKING_H
#define NODE_UNBLOCKING_H

#include "node/engine/comments/draft.h"
#include "node/engine/comments/said.h"
#include "node/formats/text/uuid.h"

/* Begins as zeros. */
struct unblocking {
    struct publication publication;
    char id[sizeof "indicator--" + UUID_CHARS];
};

/* Fills the publication, which the caller commits (draft_commit). An error comes with its message. */
enum err unblocking_make(struct engine *engine, struct client *client, const struct comment_subject *subject,
                         const struct sender *user, struct unblocking *out) MUST_USE;
void unblocking_drop(struct engine *engine, struct unblocking *unblocking);

/* Is this own item such an indicator? Then `row` gets what it is about, with the id in `room`. */
bool unblocking_read(struct remark *row, uint8_t room[static ITEM_ID_BYTES_MAX], const struct item *item) MUST_USE;

#endif
