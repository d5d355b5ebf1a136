/* health: what a store knows of its own damage. */
#ifndef NODE_STORE_HEALTH_H
#define NODE_STORE_HEALTH_H

#include "node/store/store.h"

/* Does the store lack changes that it had acknowledged, because its write-ahead log was cut or lost? It can still be read, but
   whoever wrote to it would use numbers of the ledger and of the own log a second time. */
bool store_rolled_back(const struct store *store);

#endif
