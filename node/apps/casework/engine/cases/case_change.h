/* case_change: what opening an incident shares with opening any case. Each error comes with its message. */
#ifndef NODE_CASE_CHANGE_H
#define NODE_CASE_CHANGE_H

#include "node/engine/holdings/own_records/cases.h"

/* Can there be a new case of this name? */
enum err case_new_check(const struct engine *engine, struct client *client, struct bytes name);
/* case_commit for a batch with a case_put, whose texts may have been too long. */
enum err case_store_end(struct engine *engine, struct client *client, struct store_batch *batch, enum err err);

#endif
