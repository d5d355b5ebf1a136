#include "node/engine/base/ownlog/carriage.h"

#include "gossip/core/carriers.h"
#include "gossip/records/limits.h"
#include "gossip/statements/sighting.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

bool carriage_community(const struct engine *engine, const struct group_known *known) {
    return known->group && !group_hidden(known) && group_takes_place(engine, known) && follows_group(engine, known->id, NULL);
}

static bool community_has(const struct engine *engine, const uint8_t *one, const uint8_t *other) {
    const struct groups *groups = groups_of(engine);
    for (size_t i = 0; i < groups->count; i++) {
        const struct group_known *known = groups->list[i];
        if (carriage_community(engine, known) && group_standing(engine, known, one) == ROSTER_MEMBER &&
            group_standing(engine, known, other) == ROSTER_MEMBER)
            return true;
    }
    return false;
}

static bool names_a_used_carrier(const struct engine *engine, const struct level *level) {
    for (size_t i = 0; i < level->carrier_count; i++)
        if (gossip_terms(engine->gossip, level->carriers[i]).used) return true;
    return false;
}

/* Can the reader fetch from one of this node's carriers? One that it does not name may be a third country to it, so that one counts
   only if a pipe remains. */
static bool carrier_in_common(const struct engine *engine, const struct epoch_reader *reader) {
    const struct level *ours = gossip_level(engine->gossip, engine->node_id),
                       *theirs = gossip_level(engine->gossip, reader->node_id);
    const bool uses_others = !theirs->listed && names_a_used_carrier(engine, theirs);
    struct gossip_log_view carrier;
    for (size_t i = 0; theirs->number > 0 && i < ours->carrier_count; i++) {
        if (!gossip_terms(engine->gossip, ours->carriers[i]).used ||
            !gossip_log_find(engine->gossip, ours->carriers[i], &carrier) ||
            memcmp(carrier.node_id, reader->node_id, NODE_ID_BYTES) == 0)
            continue;
        if (level_names(theirs, carrier.node_id) || (uses_others && community_has(engine, carrier.agency_id, reader->agency_id)))
            return true;
    }
    return false;
}

/* The audience is sorted by node, so an agency is counted at its first node. */
static size_t partners_among(const struct engine *engine, const struct audience *audience) {
    size_t count = 0;
    for (const struct epoch_reader *reader = audience->readers; reader < audience->readers + audience->count; reader++) {
        const struct epoch_reader *first = audience->readers;
        while (memcmp(first->agency_id, reader->agency_id, AGENCY_ID_BYTES) != 0) first++;
        count += first == reader && memcmp(reader->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    }
    return count;
}

bool carriage_like_object(struct bytes type, const struct ledger_basis *cause) {
    if (bytes_equal_text(type, SIGHTING_TYPE) || bytes_equal_text(type, SIGHTING_TOLD_TYPE)) return true;
    return cause && (cause->labels != 0 || cause->rules[0][0]);
}

bool carriage_by_carriers(const struct engine *engine, const struct audience *audience, size_t payload_bytes) {
    if (engine->policy.carriers.mode != CARRIERS_AUTO) return engine->policy.carriers.mode == CARRIERS_LISTED;
    /* Flooding hides the readers best, and a small block costs little. */
    if (payload_bytes <= LIMIT_SMALL_BYTES) return false;
    /* Of a block for this agency alone, partners hold the only copy from which a restored node could get it back. */
    const size_t partners = partners_among(engine, audience);
    if (partners == 0 || 2 * partners > engine->name_count) return false;
    for (const struct epoch_reader *reader = audience->readers; reader < audience->readers + audience->count; reader++) {
        if (memcmp(reader->node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        /* A carrier would learn who is in a hidden group. */
        if (gossip_terms(engine->gossip, reader->node_id).circles != 0 || !carrier_in_common(engine, reader)) return false;
    }
    return true;
}

bool carriage_was_by_carriers(struct engine *engine, uint64_t seq) {
    return rows_get_or_halt(engine, ROW_KEY(ROW_HANDED, seq), NULL);
}

bool carriage_slots_apart(const struct engine *engine, struct audience *audience) {
    bool any = false;
    for (struct epoch_reader *reader = audience->readers; reader < audience->readers + audience->count; reader++) {
        reader->apart = audience->count > CARRIAGE_READERS_FEW && (gossip_features(engine->gossip) & FEATURE_LEVEL) &&
                        memcmp(reader->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
                        node_has_level(engine, reader->node_id);
        any |= reader->apart;
    }
    return any;
}
