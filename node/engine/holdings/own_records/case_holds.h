/* case_holds: own records under a court's order (node/engine/holdings/recall/holds/holds.h, standing_holds.h). A record is removed,
   replaced and erased as usual; the hold gets its copy at that moment. */
#ifndef NODE_CASE_HOLDS_H
#define NODE_CASE_HOLDS_H

#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/holdings/recall/holds/holds.h"

struct client;

/* Call before a row leaves, while its case is still there. */
void case_holds_keep(struct engine *engine, struct store_batch *batch, const struct case_entry *entry, enum tombstone_cause cause);

/* The same before `row` takes its place. A case's description is kept only when it is erased. */
void case_holds_replaced(struct engine *engine, struct store_batch *batch, const struct case_entry *entry,
                         const struct case_row *row);

/* Visits a copy for a court of each own record that a hold of this name would keep, as hold_copies does. Returns their number. */
size_t case_holds_copies(struct engine *engine, struct bytes name, hold_copy_visit *visit, void *context);

/* The cases with a record that a hold of this name would keep, by whether the client may see the record. */
struct record_cases {
    size_t shown, hidden;
    uint8_t first[CASE_ID_BYTES]; /* of those that are shown */
};
struct record_cases case_holds_cases(struct engine *engine, const struct client *client, struct bytes name);

/* Standing holds look at the records that were added. */
void case_holds_work(struct engine *engine);
bool case_holds_busy(const struct engine *engine);

#endif
