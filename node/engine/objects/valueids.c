#include "node/engine/objects/valueids.h"

#include "node/engine/objects/walk.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/scoid.h"
#include "node/engine/ownlog/publisher.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define TURN_ITEMS     2048
#define FIRST_CAPACITY 4096

void valueids_free(struct valueids *ids) {
    free(ids->slots);
    ids->slots = NULL;
    ids->count = ids->capacity = 0;
    ids->at = 0;
    ids->going_on = false;
}

void valueids_again(struct valueids *ids) { valueids_free(ids); }

bool valueids_busy(struct valueids *ids) {
    bool busy = ids->going_on;
    /* clear the flag at each call: the client that was told to retry may have disconnected, and must not keep the engine's loop
       awake */
    ids->going_on = false;
    return busy;
}

static uint64_t hash_of_id(const struct valueids *ids, struct bytes id) {
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash(hash, id.data, id.size, ids->key);
    return get_be64(hash);
}

static size_t slot_of(const struct valueid *slots, size_t capacity, uint64_t hash) {
    size_t at = hash & (capacity - 1);
    while (slots[at].cursor != 0 && slots[at].hash != hash) at = (at + 1) & (capacity - 1);
    return at;
}

static enum err put(struct valueids *ids, uint64_t hash, uint64_t cursor) {
    if (ids->count == VALUEIDS_MAX) return ERR_LIMIT;
    if (2 * (ids->count + 1) > ids->capacity) {
        size_t capacity = ids->capacity ? 2 * ids->capacity : FIRST_CAPACITY;
        struct valueid *grown = calloc(capacity, sizeof *grown);
        if (!grown) return ERR_MEMORY;
        for (size_t i = 0; i < ids->capacity; i++)
            if (ids->slots[i].cursor != 0) grown[slot_of(grown, capacity, ids->slots[i].hash)] = ids->slots[i];
        free(ids->slots);
        ids->slots = grown;
        ids->capacity = capacity;
    }
    struct valueid *slot = &ids->slots[slot_of(ids->slots, ids->capacity, hash)];
    ids->count += slot->cursor == 0;
    *slot = (struct valueid){hash, cursor};
    return OK;
}

/* Adds the STIX ids of an item's values to the table that finds a stored value by its STIX id. */
static enum err item_put(struct valueids *ids, const struct item *item, uint64_t cursor) {
    char id[SCOID_BYTES_MAX];
    enum err err = OK;
    if (item->tlp <= TLP_CLEAR) return OK;
    for (size_t i = 0; i < item->observable_count && err == OK; i++)
        if (scoid_of(id, item->observables[i])) err = put(ids, hash_of_id(ids, bytes_of_text(id)), cursor);
    return err;
}

/* Continues to build the table that finds a stored value by its STIX id: adds the values of a bounded number of further stored
   items. ERR_BUSY: call again. */
static enum err go_on(struct engine *engine) {
    struct valueids *ids = valueids_of(engine);
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED, .after = ids->at, .items_max = TURN_ITEMS};
    struct object_view view;
    enum err err = OK;
    while (err == OK && walk_next(&walk, &view)) err = item_put(ids, &view.item, view.cursor);
    if (err != OK) walk_back(&walk);
    const enum err read = walk_end(&walk);
    ids->at = walk.after;
    if (err != OK || read != OK) return err != OK ? err : read;
    return walk.done ? OK : ERR_BUSY;
}

enum err valueids_find(struct engine *engine, struct bytes id, uint64_t *cursor) {
    struct valueids *ids = valueids_of(engine);
    enum err err = go_on(engine);
    ids->going_on = err == ERR_BUSY;
    if (err != OK) return err;
    if (ids->capacity == 0) return ERR_NOT_FOUND;
    const struct valueid *slot = &ids->slots[slot_of(ids->slots, ids->capacity, hash_of_id(ids, id))];
    *cursor = slot->cursor;
    return slot->cursor != 0 ? OK : ERR_NOT_FOUND;
}
