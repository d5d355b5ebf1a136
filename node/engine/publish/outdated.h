/* outdated: inputs that are older than an act of the agency, although their date does not show it. A list or table has the date of
   its reading, a correction that of its making, and a new label may keep the date. The source knows of neither act. */
#ifndef NODE_OUTDATED_H
#define NODE_OUTDATED_H

#include "node/engine/publish/items.h"

/* Passes over an item that would undo a correction or a stricter label, and refuses a corrected person's namesake. Otherwise
   leaves the verdict as it is. `flags`: CONTROL_ITEM_ bits. Views end. */
void outdated_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    struct item_verdict *verdict);

/* Call for an accepted item, after its judging: records for later nodes what it overrules (overruled.h). Views end. */
void outdated_note(struct engine *engine, const struct item *item, unsigned flags);

/* For an item that is stored in this form: does the same version count under another label by now? Views end. */
bool outdated_relabelled(struct engine *engine, const struct item *item, unsigned flags);

/* Does the item revoke a version that has only been corrected since? Then sets *upto_ms to the `modified` of the last correction.
   Views end. */
bool outdated_revokes(struct engine *engine, const struct sender *sender, const struct item *item, uint64_t *upto_ms);

#endif
