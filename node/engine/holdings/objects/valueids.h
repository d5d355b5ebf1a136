/* valueids: finds a stored value by the STIX id of its observable object (node/formats/values/scoid.h), since the id alone does not
   reveal the value. The table is built incrementally when such an id is first referred to, and updated at each later query. It
   covers only items above TLP:CLEAR. */
#ifndef NODE_VALUEIDS_H
#define NODE_VALUEIDS_H

#include "gossip/records/item.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"

#define VALUEIDS_MAX (4u * 1024 * 1024) /* most entries in the hash table: 128 MB */

struct engine;

struct valueids {
    struct hashtable rows;
    uint64_t at; /* the values of the items up to this store position have been added to the table of STIX ids */
    /* a caller was told to retry its look-up, because the table of the stored values' STIX ids is still being built */
    bool going_on;
    uint8_t key[16];
};
MODULE_STATE(valueids);

void valueids_free(struct valueids *ids);
/* Finds the store position of an item that contains the value with this STIX id. ERR_NOT_FOUND; ERR_BUSY: retry, each call
   continues to build the table; ERR_LIMIT: too many values are stored; ERR_MEMORY; ERR_CORRUPT. */
enum err valueids_find(struct engine *engine, struct bytes id, uint64_t *cursor);
/* Discards the table of the stored values' STIX ids so that it is rebuilt; call when an item that the table points to is gone. */
void valueids_again(struct valueids *ids);
/* Has valueids_find told a caller to retry since the last call of this function? If so, the engine's loop must not sleep. */
bool valueids_busy(struct valueids *ids);

#endif
