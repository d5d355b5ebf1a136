/* erase_holds: does a legal hold keep something about the erased value? Then the ledger has to go on telling who searched for it,
   so the erasure leaves the rows of searches as they are. */
#ifndef NODE_ERASE_HOLDS_H
#define NODE_ERASE_HOLDS_H

#include "gossip/records/item.h"

struct engine;

/* `ids`: those of the objects and own records that the erasure takes, as by ledger_id_add. */
enum err erase_holds_keep(struct engine *engine, const struct observable *values, size_t count, struct bytes ids, bool *out);

#endif
