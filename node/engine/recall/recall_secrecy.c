#include "node/engine/recall/recall_secrecy.h"

#include "node/engine/objects/object.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"
#include "node/engine/policy/groups.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEY_FORMAT META_RECALL_SECRECY "%016" PRIx64

static bool stored(struct engine *engine, uint64_t block, struct secrecy *out) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    snprintf(key, sizeof key, KEY_FORMAT, block);
    const bool found = store_meta(engine->store, key, &value) == OK && secrecy_read(out, bytes_of_buf(&value));
    buf_free(&value);
    return found;
}

void recall_secrecy_keep(struct engine *engine, struct store_batch *batch, uint64_t block, struct secrecy source) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    struct secrecy before;
    if (stored(engine, block, &before)) secrecy_join(&source, before);
    snprintf(key, sizeof key, KEY_FORMAT, block);
    if (secrecy_write(&value, &source) == OK)
        store_batch_meta(batch, key, bytes_of_buf(&value));
    else
        engine_fail(engine, "out of memory for a recall");
    buf_free(&value);
}

struct secrecy recall_secrecy(struct engine *engine, uint64_t block) {
    struct secrecy secrecy;
    return stored(engine, block, &secrecy) ? secrecy : secrecy_unknown();
}

struct joining {
    struct engine *engine;
    struct secrecy secrecy;
};

static bool block_join(void *context, const char *key, struct bytes value) {
    struct joining *joining = context;
    (void)value;
    secrecy_join(&joining->secrecy, recall_secrecy(joining->engine, strtoull(key + strlen(key) - 16, NULL, 16)));
    return true;
}

struct secrecy recall_secrecy_of_id(struct engine *engine, struct bytes id) {
    struct joining joining = {engine, object_secrecy_of_id(engine, id, engine->agency_id)};
    char prefix[STORE_META_KEY_BYTES_MAX + 1];
    snprintf(prefix, sizeof prefix, META_RECALLED "%016" PRIx64 "/", store_id_mark(engine->store, id));
    return store_meta_each(engine->store, prefix, block_join, &joining) == OK ? joining.secrecy : secrecy_unknown();
}

bool recall_conceals(struct engine *engine, uint64_t block, const uint8_t node_id[static NODE_ID_BYTES],
                     const uint8_t via[static AGENCY_ID_BYTES]) {
    static const uint8_t stranger[AGENCY_ID_BYTES];
    const struct secrecy source = recall_secrecy(engine, block);
    struct gossip_log_view log;
    const uint8_t *agency_id = gossip_log_find(engine->gossip, node_id, &log) ? log.agency_id : stranger;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const bool meant = source.any_group ? group_admin(known, via) : memcmp(source.group_id, known->id, HASH_BYTES) == 0;
        if (meant && group_conceals(engine, known, agency_id)) return true;
    }
    return false;
}
