/* host_index: writes the rows of notified hosts (publish/notified_hosts.h) with each part of findings, and drops them with it. The
   parts that an earlier release has stored get theirs in turns. */
#ifndef NODE_HOST_INDEX_H
#define NODE_HOST_INDEX_H

#include "node/engine/sharing/publish/notified_hosts.h"
#include "node/engine/base/runtime/module.h"
#include "node/formats/affected/finding.h"

#define FINDING_VALUES_MAX 3
/* Gives the row's address, name and account as values, and returns how many it has. */
size_t finding_values(struct observable out[static FINDING_VALUES_MAX], const struct finding *row);

enum err host_index_load(struct engine *engine);
void host_index_work(struct engine *engine);
void host_index_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void host_index_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
