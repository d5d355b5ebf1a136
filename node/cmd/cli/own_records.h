/* own_records: asks the node for the agency's own records (node/engine/holdings/own_records/cases.h), for the commands that show or
   export them. */
#ifndef NODE_OWN_RECORDS_H
#define NODE_OWN_RECORDS_H

#include "node/cmd/cli/client.h"
#include "node/control/requests_records.h"

/* The item is decoded from told->encoded. Both are valid during the call only. */
typedef enum err own_record_visit(void *context, const struct told_own_record *told, const struct item *item);

/* Visits the records of the case `name` (empty: of all cases) that mention `value` (empty: all). */
enum outcome own_records_each(struct client *client, struct bytes name, struct bytes value, own_record_visit *visit,
                              void *context) MUST_USE;
/* Visits the records of all cases whose numbers are above `after`. */
enum outcome own_records_after(struct client *client, uint64_t after, own_record_visit *visit, void *context) MUST_USE;
/* Like own_records_each, but collects a document for each record. */
enum outcome own_records_rows(struct client *client, struct bytes name, struct bytes value, struct document_rows *rows) MUST_USE;

/* The ids that an option names, with commas between them or by repeating it. The list points into `ids`. */
struct schema_list own_records_named(const struct invocation *invocation, const char *option, struct buf *ids);
/* Appends a STIX bundle with the records that --record names, for a partner. Files bring their parts along. Records lose the
   reference to their case, and `legal_basis`, unless it is empty, replaces their own. */
enum outcome own_records_bundle(struct client *client, struct bytes legal_basis, struct buf *out) MUST_USE;
/* Replaces the case's record that has the id of this encoded item. It keeps its label and marks. */
enum outcome own_record_replace(struct client *client, struct bytes name, struct bytes encoded) MUST_USE;

#endif
