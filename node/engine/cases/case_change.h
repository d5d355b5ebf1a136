/* case_change: the requests that change cases and their records. Each is answered once the change is on disk. */
#ifndef NODE_CASE_CHANGE_H
#define NODE_CASE_CHANGE_H

#include "node/engine/cases/cases.h"

/* Commits the batch and waits for the disk, also after the error `err`: the table in memory has its rows already. Returns the
   error, and tells the client if the cases are full. */
enum err case_commit(struct engine *engine, struct client *client, struct store_batch *batch, enum err err) MUST_USE;

#endif
