/* valueids: finds a stored value by the STIX id of its observable object (node/formats/values/scoid.h), since the id alone does not
   reveal the value. The table is built in turns when such an id is first referred to, and updated at each later query. It covers
   only items above TLP:CLEAR. */
#ifndef NODE_VALUEIDS_H
#define NODE_VALUEIDS_H

#include "gossip/records/item.h"
#include "node/engine/runtime/state.h"

#define VALUEIDS_MAX (4u * 1024 * 1024) /* the most entries: 128 MB */

struct engine;

struct valueids {
    struct valueid {
        uint64_t hash, cursor; /* cursor 0: free */
    } * slots;
    size_t count, capacity;
    uint64_t at;   /* items below this cursor are in the table */
    bool going_on; /* a caller is waiting */
    uint8_t key[16];
};
MODULE_STATE(valueids);

void valueids_free(struct valueids *ids);
/* Finds the cursor of an item that contains the value. ERR_NOT_FOUND; ERR_BUSY: retry, each call continues to build the table;
   ERR_LIMIT: too many values are stored; ERR_MEMORY; ERR_CORRUPT. */
enum err valueids_find(struct engine *engine, struct bytes id, uint64_t *cursor) MUST_USE;
/* Discards the table so that it is rebuilt, because an item that it points to is gone. */
void valueids_again(struct valueids *ids);
/* Has a caller been told to retry since the last call? Then the engine does not wait for other events. */
bool valueids_busy(struct valueids *ids);

#endif
