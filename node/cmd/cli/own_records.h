/* own_records: asks the node for the agency's own records (node/engine/cases/cases.h), for the commands that show or export
   them. */
#ifndef NODE_OWN_RECORDS_H
#define NODE_OWN_RECORDS_H

#include "node/cmd/cli/client.h"
#include "node/control/requests_cases.h"

/* The item is decoded from told->encoded. Both are valid during the call only. */
typedef enum err own_record_visit(void *context, const struct told_own_record *told, const struct item *item);

/* Visits the records of the case `name` (empty: of all cases) that mention `value` (empty: all). */
enum outcome own_records_each(struct client *client, struct bytes name, struct bytes value, own_record_visit *visit,
                              void *context) MUST_USE;
/* Visits the records of all cases whose numbers are above `after`. */
enum outcome own_records_after(struct client *client, uint64_t after, own_record_visit *visit, void *context) MUST_USE;
/* Like own_records_each, but collects a document for each record. */
enum outcome own_records_rows(struct client *client, struct bytes name, struct bytes value, struct document_rows *rows) MUST_USE;

/* Appends a STIX bundle with all records of a case, or (`name` empty) with those whose ids are in `ids`, as MessagePack strings.
   Files bring their parts along. Records chosen by id lose the reference to their case. */
enum outcome own_records_bundle(struct client *client, struct bytes name, struct schema_list ids, struct buf *out) MUST_USE;

#endif
