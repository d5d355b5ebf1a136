/* health: what a store knows of its own damage, and what it can mend while it is open. salvage.h does the rest. */
#ifndef NODE_STORE_HEALTH_H
#define NODE_STORE_HEALTH_H

#include "node/store/damage.h"
#include "node/store/store.h"

/* A store that a repair has replaced is kept in a numbered folder within STORE.damaged, until a person removes it. */
#define STORE_ASIDE_SUFFIX ".damaged"

/* The damage that reads have met since the store was opened, and that no inspection has cleared. */
void store_damage(struct store *store, struct damage *out);
uint64_t store_read_errors(struct store *store); /* its `errors` */
/* An inspection of all files has found this, and nothing else. It began when store_read_errors was `errors_before`. Families
   with damage are not merged any more: RocksDB would stop writing for good when it met it. */
void store_inspected(struct store *store, const struct damage *found, uint64_t errors_before);

/* Can store_mend make these files anew? It can the index and the summaries, from the pages; and the write-ahead log and the
   MANIFEST, from memory. */
bool store_mendable(const struct damage *found);
/* ERR_BUSY: not while a batch or an erasure is under way. After any other error the store acknowledges nothing more. */
enum err store_mend(struct store *store, const struct damage *found);

bool store_has_aside(const struct store *store); /* looks at the disk */

/* Why the last round of erasure left old bytes in files (store_erase_unfinished). */
enum erase_obstacle { ERASE_NEEDS_ROOM, ERASE_MET_DAMAGE, ERASE_FILES_ASIDE };
enum erase_obstacle store_erase_obstacle(struct store *store);

/* Does the store lack changes that it had acknowledged, because its write-ahead log was cut or lost? It can still be read, but
   whoever wrote to it would use numbers of the ledger and of the own log a second time. */
bool store_rolled_back(const struct store *store);
/* Names the node that uses the store. Returns the number of the last entry of its log that the store has ever acknowledged, as far
   as it knows; a repair does not lower it. */
uint64_t store_own_log(struct store *store, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
