#include "node/engine/base/policy/places.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <string.h>

SCHEMA(place_refusal, IS(1), UINT(kind, ROOM_GROUP, ROOM_AGREEMENT), FIXED(id), FIXED(agency_id), FIXED(node_id),
       UINT(state, REFUSAL_UNTOLD, REFUSAL_LIFTED), UINT(since_ms));

static void place_count(struct places *places, bool its, bool runs, bool recent) {
    places->all += runs;
    places->of_one += its && runs;
    places->recent += its && recent;
}

struct places places_count(const struct engine *engine, enum room_kind kind, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const uint64_t now_ms = engine_wall_ms(engine);
    struct places places = {0};
    for (size_t i = 0; kind == ROOM_GROUP && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const bool its = !known->carried && memcmp(known->introducer, agency_id, AGENCY_ID_BYTES) == 0;
        place_count(&places, its, group_takes_place(engine, known), known->heard_ms + PLACES_PACE_MS > now_ms);
    }
    for (size_t i = 0; kind == ROOM_AGREEMENT && i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        const bool its = memcmp(known->introducer, agency_id, AGENCY_ID_BYTES) == 0;
        place_count(&places, its, agreement_takes_place(engine, known), known->heard_ms + PLACES_PACE_MS > now_ms);
    }
    return places;
}

bool places_allow(const struct engine *engine, enum room_kind kind, const uint8_t agency_id[static AGENCY_ID_BYTES], bool runs) {
    const struct places places = places_count(engine, kind, agency_id);
    if (runs && places.all >= PLACES_MAX) return false;
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return true;
    return places.recent < PLACES_PACE_MAX && (!runs || places.of_one < PLACES_OF_ONE_MAX);
}

/* --- refusals --- */

enum err places_load(struct engine *engine) {
    return records_load(&no_room_of(engine)->rows, engine->store, ROW_PLACE_REFUSED, engine->agency_id);
}

void places_free(struct engine *engine) { records_free(&no_room_of(engine)->rows); }

size_t places_refusal_find(const struct engine *engine, const struct place_refusal *refusal) {
    const struct records *rows = &no_room_of(engine)->rows;
    struct place_refusal row;
    for (size_t i = 0; i < rows->count; i++) {
        if (memcmp(rows->rows[i].agency_id, refusal->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (!place_refusal_read(&row, records_at(rows, i)) || row.kind != refusal->kind) continue;
        if (memcmp(row.id, refusal->id, HASH_BYTES) == 0 && memcmp(row.node_id, refusal->node_id, NODE_ID_BYTES) == 0) return i;
    }
    return SIZE_MAX;
}

void places_refusal_keep(struct engine *engine, struct store_batch *batch, size_t index, const struct place_refusal *refusal) {
    struct no_room *refusals = no_room_of(engine);
    const struct records_cause cause = {.agency_id = refusal->agency_id};
    const enum err err = records_keep(&refusals->rows, batch, index, place_refusal_schema(), refusal, &cause);
    refusals->changes++;
    if (err != OK)
        engine_notice(engine, "a group or agreement with %s was refused for a limit, and will not be sent again: %s",
                      engine_agency_name(engine, refusal->agency_id), err_text(err));
}

bool places_admit(struct engine *engine, struct store_batch *batch, enum room_kind kind, const uint8_t id[static HASH_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], bool runs) {
    if (places_allow(engine, kind, agency_id, runs)) return true;
    struct place_refusal refusal = {.kind = kind, .state = REFUSAL_UNTOLD, .since_ms = engine_wall_ms(engine)};
    memcpy(refusal.id, id, HASH_BYTES);
    memcpy(refusal.agency_id, agency_id, AGENCY_ID_BYTES);
    memcpy(refusal.node_id, engine->node_id, NODE_ID_BYTES);
    if (places_refusal_find(engine, &refusal) == SIZE_MAX) places_refusal_keep(engine, batch, SIZE_MAX, &refusal);
    return false;
}
