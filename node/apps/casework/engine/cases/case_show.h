/* case_show: shows a case, and one of its records in full. */
#ifndef NODE_CASE_SHOW_H
#define NODE_CASE_SHOW_H

#include "node/engine/holdings/own_records/record_show.h"

/* Appends the record as the request "case record" gives it. */
void own_record_whole_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row,
                          const struct own_record *record);

#endif
