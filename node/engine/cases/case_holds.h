/* case_holds: own records under a court's order (node/engine/recall/holds/holds.h, standing_holds.h). A record is removed, replaced
   and erased as usual; the hold gets its copy at that moment. */
#ifndef NODE_CASE_HOLDS_H
#define NODE_CASE_HOLDS_H

#include "node/engine/cases/case_rows.h"
#include "node/engine/recall/holds/holds.h"

struct client;

/* Call before a row leaves, while its case is still there. */
void case_holds_keep(struct engine *engine, struct store_batch *batch, const struct case_entry *entry, enum tombstone_cause cause);

/* The same before `row` takes its place. A case's description is kept only when it is erased. */
void case_holds_replaced(struct engine *engine, struct store_batch *batch, const struct case_entry *entry,
                         const struct case_row *row);

/* Visits a copy for a court of each own record with this id, as hold_copies does. Returns how many there are. */
size_t case_holds_copies(struct engine *engine, struct bytes id, hold_copy_visit *visit, void *context);

/* Does a case have a record with this id that the client may see? */
bool case_holds_record_shown(struct engine *engine, const struct client *client, struct bytes id);

/* Standing holds look at the records that were added. */
void case_holds_work(struct engine *engine);
bool case_holds_busy(const struct engine *engine);

#endif
