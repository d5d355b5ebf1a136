/* outdated: a source does not know what the agency has done to its objects since. A CERT publishes a table every hour, and corrects
   one row with `comity correct`. An hour later the wrong row comes again, with a later date than the correction, and would replace
   it. So it is with a recalled attribute of a MISP event, and with the file from before a stricter label.

   This file finds the act that an input would undo. ownlog/novelty.h says whether the input has changed since. */
#ifndef NODE_OUTDATED_H
#define NODE_OUTDATED_H

#include "node/engine/sharing/publish/items.h"

/* Passes over an item that would undo a correction or a stricter label, and refuses a corrected person's namesake. Otherwise
   leaves the verdict as it is. `flags`: CONTROL_ITEM_ bits. Views end. */
void outdated_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    struct item_verdict *verdict);

/* Must the item stay out, because it was recalled or erased and has not changed since? Views end. */
bool outdated_ended(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags);

/* For an input that was passed over: if its object is corrected, appends the item that takes its place. That is the corrected
   version with the input's label, marks, tags and event. False: there is none. Views end. */
bool outdated_carry(struct engine *engine, const struct publication *publication, const struct item *input, unsigned flags,
                    struct buf *out);

/* Is the item a row whose value this agency has corrected to another? Then appends that value, if the sender may see it. Views
   end. */
bool outdated_value(struct engine *engine, const struct sender *sender, const struct item *item, unsigned flags, struct buf *right);
/* The correction has kept such a row's id, so the old value needs another one to go as well. Appends the row under that id, if the
   sender insists or has done so before. Views end. */
bool outdated_anew(struct engine *engine, const struct publication *publication, const struct item *row, unsigned flags,
                   struct buf *out);

/* Call for an accepted item, after its judging: records for later nodes what it overrules (overruled.h). Views end. */
void outdated_note(struct engine *engine, const struct item *item, unsigned flags);

/* For an item that is stored in this form: does the same version count under another label by now? Views end. */
bool outdated_relabelled(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags);

/* Does the item revoke a version that has only been corrected since? Then sets *upto_ms to the `modified` of the last correction.
   Views end. */
bool outdated_revokes(struct engine *engine, const struct sender *sender, const struct item *item, uint64_t *upto_ms);

#endif
