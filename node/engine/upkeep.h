/* upkeep: start-up and periodic tasks. */
#ifndef NODE_UPKEEP_H
#define NODE_UPKEEP_H

#include "crypto/bytes.h"

struct engine;

/* Opens the store; loads the agencies' key records, the logs and the epochs into the gossip core. */
enum err upkeep_open(struct engine *engine, char why[static 256]);
void upkeep_tick(struct engine *engine);
void upkeep_new_prekey(struct engine *engine, struct bytes body);
void upkeep_key_file(struct engine *engine, struct bytes file);
void upkeep_prekey_stored(struct engine *engine);

#endif
