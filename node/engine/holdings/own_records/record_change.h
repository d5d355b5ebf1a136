/* record_change: changes own records for a client. Each error comes with its message. */
#ifndef NODE_RECORD_CHANGE_H
#define NODE_RECORD_CHANGE_H

#include "node/engine/holdings/own_records/cases.h"

/* Commits the batch and waits for the disk, also after the error `err`: the table in memory has its rows already. Returns the
   error, and tells the client if the cases are full. */
enum err case_commit(struct engine *engine, struct client *client, struct store_batch *batch, enum err err);
/* May the client store this record: is it well formed, has it its grounds, and would the client see it? */
enum err own_record_check(struct engine *engine, struct client *client, const struct case_row *row);
/* Replaces the record of this row by `item`, which may have another id, and waits for the disk. */
enum err own_record_rewrite(struct engine *engine, struct client *client, struct case_row row, struct item item);

#endif
