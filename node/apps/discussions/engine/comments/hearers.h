/* hearers: who may get a comment that its writer wants the object's other readers to see. Say B comments on a report that A has
   published to a group. B does not know whom A has left out, so it judges the comment for every member, and names them in the text
   that it signs. A's node passes it on to those of them that have the report (onward.h). PROTOCOL.md 5.11 */
#ifndef NODE_HEARERS_H
#define NODE_HEARERS_H

#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/sharing/publish/stricter.h"

/* Zero-initialise. */
struct hearers {
    struct buf digits;   /* `readers` of the comment: the pinned members */
    struct buf agencies; /* the ids of those that may get it. Of an own object, only its readers */
    uint64_t unpinned;   /* members that get nothing, because they are not pinned here */
    /* Why it goes to the author alone; rule null: it does not. */
    struct {
        const char *rule;
        char agency[80]; /* "": it is about no single member */
        char reason[STRICTER_REASON_BYTES];
    } alone;
};
void hearers_free(struct hearers *hearers);

/* The group in which the item can be discussed. Null: it has none, or a hidden one, or this agency is not in it now. */
const struct group_known *hearers_group(const struct engine *engine, const struct item *item);
/* Finds the members for a comment on this subject. Views end. */
enum err hearers_find(struct hearers *hearers, struct engine *engine, const struct group_known *known,
                      const struct comment_subject *subject);
/* Asks the policy for each of them, and publish/stricter.h for all. A refusal is no error: it sets `alone`. */
enum err hearers_judge(struct hearers *hearers, struct engine *engine, struct sender *user, const struct item *comment);
/* Appends their names as MessagePack strings, and returns how many. */
uint32_t hearers_names(const struct hearers *hearers, const struct engine *engine, struct buf *out);
/* Writes the ledger's row that names them. */
void hearers_record(const struct hearers *hearers, struct engine *engine, const struct client *client, struct bytes comment_id);

/* Appends the ids of the other agencies to which the current version of an own subject was sealed, and that may still have it. An
   agency that only waits for it is not among them. Views end. */
enum err hearers_of_own(struct engine *engine, const struct comment_subject *subject, struct buf *out);

#endif
