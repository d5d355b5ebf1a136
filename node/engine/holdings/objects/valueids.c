#include "node/engine/holdings/objects/valueids.h"

#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/scoid.h"
#include "node/engine/base/ownlog/publisher.h"

#include <sodium.h>
#include <string.h>

#define TURN_ITEMS 2048

struct valueid {
    uint64_t hash, cursor; /* hash of a STIX id, and the store position of an item with that value */
};

void valueids_free(struct valueids *ids) {
    hashtable_free(&ids->rows);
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

static enum err put(struct valueids *ids, uint64_t hash, uint64_t cursor) {
    if (ids->rows.count == VALUEIDS_MAX) return ERR_LIMIT;
    struct valueid *row = hashtable_put(&ids->rows, sizeof *row, hash);
    if (row) row->cursor = cursor;
    return row ? OK : ERR_MEMORY;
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
    const struct valueid *row = hashtable_find(&ids->rows, hash_of_id(ids, id));
    *cursor = row ? row->cursor : 0;
    return row ? OK : ERR_NOT_FOUND;
}
