#include "node/engine/base/policy/sealing.h"

#include "gossip/core/audience.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <string.h>

#define NAMED_MAX 4 /* most nodes that one message lists by name */

bool sealing_kem_known(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint32_t prekey_id) {
    for (size_t i = 0; i < kem_keys_of(engine)->count; i++) {
        const struct pair_key *key = &kem_keys_of(engine)->list[i];
        if (memcmp(key->node_id, node_id, NODE_ID_BYTES) == 0) return key->prekey_id == prekey_id;
    }
    return false;
}

unsigned sealing_node(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                      const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct prekey *prekey = gossip_prekey(engine->gossip, node_id);
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return STRENGTH_ALL;
    return (prekey && sealing_kem_known(engine, node_id, prekey->id) ? STRENGTH_ML_KEM : 0) |
           (preshared_held(engine, agency_id, node_id) ? STRENGTH_PRESHARED : 0);
}

/* Lists the agency's nodes that a new epoch would be encrypted for. If nothing can be encrypted for the agency now, lists instead
   its unrevoked nodes that have a prekey. */
static size_t nodes_find(struct engine *engine, const uint8_t *agency_id, uint8_t out[static AGENCY_NODES_MAX][NODE_ID_BYTES]) {
    struct audience audience = {0};
    size_t index = 0;
    size_t count = 0;
    while (index < gossip_agency_count(engine->gossip) &&
           memcmp(gossip_agency(engine->gossip, index)->id, agency_id, AGENCY_ID_BYTES) != 0)
        index++;
    if (index == gossip_agency_count(engine->gossip)) return 0;
    const struct agency *agency = gossip_agency(engine->gossip, index);
    const bool away = audience_add(&audience, engine->gossip, index, engine_wall_ms(engine)) != OK;
    for (size_t i = 0; !away && i < audience.count; i++) memcpy(out[count++], audience.readers[i].node_id, NODE_ID_BYTES);
    for (size_t i = 0; away && i < agency->node_count; i++)
        if (!agency->nodes[i].revoked && gossip_prekey(engine->gossip, agency->nodes[i].id))
            memcpy(out[count++], agency->nodes[i].id, NODE_ID_BYTES);
    audience_free(&audience);
    return count;
}

unsigned sealing_agency(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    uint8_t nodes[AGENCY_NODES_MAX][NODE_ID_BYTES];
    const size_t count = nodes_find(engine, agency_id, nodes);
    unsigned strength = count > 0 || agency_is_own(engine, agency_id) ? STRENGTH_ALL : STRENGTH_X25519;
    for (size_t i = 0; i < count; i++) strength &= sealing_node(engine, agency_id, nodes[i]);
    return strength;
}

bool sealing_weak_nodes(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned needed,
                        char out[static SEALING_NAMES_BYTES]) {
    uint8_t nodes[AGENCY_NODES_MAX][NODE_ID_BYTES];
    const size_t count = nodes_find(engine, agency_id, nodes);
    size_t weak = 0;
    size_t at = 0;
    out[0] = 0;
    for (size_t i = 0; i < count; i++) {
        char hex[9];
        if (strength_covers(sealing_node(engine, agency_id, nodes[i]), needed) || ++weak > NAMED_MAX) continue;
        hex_encode(hex, bytes_of(nodes[i], 4));
        at += (size_t)snprintf(out + at, SEALING_NAMES_BYTES - at, "%s%s", weak == 1 ? "node " : ", ", hex);
    }
    if (weak > 0)
        snprintf(out + at, SEALING_NAMES_BYTES - at, "%s of %s", weak > NAMED_MAX ? " and others" : "",
                 engine_agency_name(engine, agency_id));
    return weak > 0;
}

/* --- which keys the policy requires --- */

bool sealing_needs_key(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    bool any = false;
    for (size_t i = 0; i < engine->policy.agency_count; i++) any = any || engine->policy.agencies[i].preshared;
    if (!any || agency_is_own(engine, agency_id)) return any;
    const struct policy_agency *agency = policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
    return agency && agency->preshared;
}

bool sealing_awaits_key(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return sealing_needs_key(engine, agency_id) &&
           !(sealing_agency(engine, agency_id) & sealing_agency(engine, engine->agency_id) & STRENGTH_PRESHARED);
}

bool sealing_awaits_kem(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], unsigned labels) {
    const struct policy_agency *agency = policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
    bool required = agency && agency->ml_kem;
    for (unsigned label = 0; label <= TLP_RED; label++)
        required = required || ((labels >> label & 1) && engine->policy.labels[label].ml_kem);
    return required && !agency_is_own(engine, agency_id) && !(sealing_agency(engine, agency_id) & STRENGTH_ML_KEM);
}

static bool any_partner_key(const struct engine *engine) {
    for (size_t i = 0; i < preshared_of(engine)->count; i++) {
        const uint8_t *agency_id = preshared_of(engine)->keys[i].agency_id;
        if (!agency_is_own(engine, agency_id) && preshared_with(engine, agency_id)) return true;
    }
    return false;
}

unsigned sealing_expected(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    if (!agency || !any_partner_key(engine)) return STRENGTH_ML_KEM;
    for (size_t i = 0; i < agency->node_count; i++)
        if (preshared_held(engine, agency_id, agency->nodes[i].id)) return STRENGTH_ALL;
    return STRENGTH_ML_KEM;
}
