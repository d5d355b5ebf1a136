#include "node/engine/base/policy/preshared_keys.h"

#include "node/engine/base/runtime/runtime.h"

#include <sodium.h>
#include <string.h>

struct preshared_key *preshared_find(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < preshared_of(engine)->count; i++)
        if (memcmp(preshared_of(engine)->keys[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &preshared_of(engine)->keys[i];
    return NULL;
}

const uint8_t *preshared_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct preshared_key *key = preshared_find(engine, agency_id);
    return key && !sodium_is_zero(key->keys[0], PRESHARED_BYTES) ? key->keys[0] : NULL;
}

struct preshared_told *preshared_told_by(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    for (size_t i = 0; i < preshared_of(engine)->told_count; i++)
        if (memcmp(preshared_of(engine)->told[i].node_id, node_id, NODE_ID_BYTES) == 0) return &preshared_of(engine)->told[i];
    return NULL;
}

bool preshared_same(const struct engine *engine, const struct preshared_told *told, const uint8_t key[static PRESHARED_BYTES]) {
    uint8_t proof[HASH_BYTES];
    pair_proof(proof, key, told->agency_id, told->node_id, engine->agency_id);
    return sodium_memcmp(proof, told->proof, sizeof proof) == 0;
}

bool preshared_held(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const uint8_t node_id[static NODE_ID_BYTES]) {
    const uint8_t *key = preshared_with(engine, agency_id);
    if (!key) return false;
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return true;
    const struct preshared_told *told = preshared_told_by(engine, node_id);
    return told && preshared_same(engine, told, key);
}
