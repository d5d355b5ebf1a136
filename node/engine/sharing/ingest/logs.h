/* logs: loads the stored logs, fork proofs and own epochs into the core */
#ifndef NODE_LOGS_H
#define NODE_LOGS_H

#include "gossip/records/entry.h"

struct engine;

/* loads all stored logs into the gossip core; call at startup, once the pinned agencies are loaded */
enum err logs_load_all(struct engine *engine);
/* Loads the logs that the core has newly learned of because this agency (null: any agency) was pinned or its chain grew. They
   continue from their stored end. Call this before the core receives any other event. */
void logs_load_known(struct engine *engine, const uint8_t *agency_id);
/* Drops a log's stored entries from `seq` on, which belong to a discarded branch of a fork. Objects that were read from those
   entries stay in their pages. `ticket` identifies the commit, as in store_commit. */
void logs_truncate(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t ticket);
/* Call before consecutive entries of one log are stored. If different entries are stored under the same numbers, drops these and
   all later entries. */
void logs_one_branch(struct engine *engine, struct bytes entries);

#endif
