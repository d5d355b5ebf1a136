#include "node/apps/discussions/engine/objections/own_objections.h"

#include "node/engine/holdings/blocking/lifted.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/formats/values/stixid.h"

#define ROWS_PER_MS 64 /* after reading the rows, the module rests a millisecond for so many of them */

/* The agency's latest opinion on an object. */
struct opinion_row {
    uint64_t key, at_ms, opinion;
};

static uint64_t key_of(const uint8_t *author, struct bytes id) { return hashtable_hash(id) ^ get_be64(author); }

/* Counts this agency's stolen nodes, or with `node_id` only that one. A thief's objections lift no block. */
static size_t stolen_count(const struct engine *engine, const uint8_t *node_id) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    size_t count = 0;
    for (size_t i = 0; i < own->node_count; i++)
        count += suspensions_of(engine)->stolen[i] && (!node_id || memcmp(own->nodes[i].id, node_id, NODE_ID_BYTES) == 0);
    return count;
}

static bool is_own_dispute(struct engine *engine, const struct remark *remark) {
    if (remark->kind != REMARK_COMMENT || !agency_is_own(engine, remark->agency_id)) return false;
    if (!bytes_equal_text(stixid_type(remark->id), "opinion")) return false;
    if (stolen_count(engine, NULL) == 0) return true;
    const struct stored_version *stored = stored_current(stored_versions(engine, remark->id), remark->agency_id);
    return stored && stolen_count(engine, stored->node_id) == 0;
}

static bool own_sighting_at(const struct engine *engine, size_t index, struct sighting_told *row) {
    return sighting_row_read(row, records_at(sighting_rows_of(engine), index)) && agency_is_own(engine, row->agency_id) &&
           stolen_count(engine, row->node_id) == 0;
}

static void opinions_gather(struct engine *engine, struct hashtable *opinions) {
    struct sighting_told row;
    for (size_t i = 0; i < sighting_rows_of(engine)->count; i++) {
        if (!own_sighting_at(engine, i, &row) || row.sighting.kind != SIGHTING_OPINION) continue;
        struct opinion_row *latest = hashtable_put(opinions, sizeof *latest, key_of(row.sighting.author, row.sighting.object_id));
        if (!latest) engine_fail(engine, "out of memory for this agency's objections");
        if (latest && row.sighting.last_ms >= latest->at_ms)
            *latest = (struct opinion_row){latest->key, row.sighting.last_ms, row.sighting.total};
    }
}

/* A later agreement takes the objection back. */
static void objection_tell(struct engine *engine, const struct hashtable *opinions, struct object_name name, uint64_t at_ms,
                           uint64_t harmless) {
    const struct opinion_row *latest = hashtable_find(opinions, key_of(name.author, name.id));
    if (latest && latest->at_ms >= at_ms && latest->opinion >= OPINION_AGREE) return;
    own_word_objection(engine, name.author, name.id, at_ms, harmless);
    lifted_objected(engine, name.author, name.id);
}

static void objections_tell(struct engine *engine) {
    const struct records *remarks = &remarks_of(engine)->rows;
    struct hashtable opinions = {0};
    struct sighting_told row;
    struct remark remark;
    opinions_gather(engine, &opinions);
    own_word_begin(engine);
    for (size_t i = 0; i < sighting_rows_of(engine)->count; i++) {
        const struct sighting *said = &row.sighting;
        if (!own_sighting_at(engine, i, &row)) continue;
        const struct object_name name = {said->author, said->object_id};
        if (said->kind == SIGHTING_FALSE_POSITIVE) objection_tell(engine, &opinions, name, said->last_ms, HARMLESS_ONLY);
        if (said->kind == SIGHTING_OPINION && said->total < OPINION_NEUTRAL)
            objection_tell(engine, &opinions, name, said->last_ms, HARMLESS_NONE);
    }
    for (size_t i = 0; i < remarks->count; i++)
        if (remarks_at(engine, i, &remark) && is_own_dispute(engine, &remark))
            objection_tell(engine, &opinions, (struct object_name){remark.about_author, remark.about}, remark.at_ms,
                           remark.harmless);
    own_word_end(engine);
    hashtable_free(&opinions);
}

void own_objections_work(struct engine *engine) {
    struct own_objections *own = own_objections_of(engine);
    const struct records *sightings = sighting_rows_of(engine), *remarks = &remarks_of(engine)->rows;
    const uint64_t stamp =
        1 + ((sightings->writes + remarks->writes + stolen_count(engine, NULL)) << 32) + sightings->count + remarks->count;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (stamp == own->stamp) return;
    if (now_ms < own->next_ms) {
        engine_wake_at(engine, own->next_ms);
        return;
    }
    objections_tell(engine);
    *own = (struct own_objections){stamp, now_ms + (sightings->count + remarks->count) / ROWS_PER_MS};
}
