/* valueids: where a value is held, by the id that STIX gives its observable object (node/formats/scoid.h): from the id alone nobody can tell the value.
   Made when somebody first refers to such an id, in turns, and kept up from then on at each question. Only what is held above TLP:CLEAR is in it. */
#ifndef NODE_VALUEIDS_H
#define NODE_VALUEIDS_H

#include "gossip/item.h"
#include "node/engine/runtime/state.h"

#define VALUEIDS_MAX (4u * 1024 * 1024) /* 128 MB */

struct engine;

struct valueids {
    struct valueid {
        uint64_t hash, cursor; /* cursor 0: free */
    } * slots;
    size_t count, capacity;
    uint64_t at;   /* items below this cursor are in it */
    bool going_on; /* somebody waits */
    uint8_t key[16];
};
MODULE_STATE(valueids);

void valueids_free(struct valueids *ids);
/* The cursor of an item that tells of the value. ERR_NOT_FOUND; ERR_BUSY: ask again, it goes on with every question; ERR_LIMIT: too many values are
   held; ERR_MEMORY; ERR_CORRUPT. */
enum err valueids_find(struct engine *engine, struct bytes id, uint64_t *cursor) MUST_USE;
/* An item that it named is gone: it begins anew. */
void valueids_again(struct valueids *ids);
/* Has somebody to ask again since this was asked last? Then the engine does not wait for anything else. */
bool valueids_busy(struct valueids *ids);

#endif
