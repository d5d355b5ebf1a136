#include "node/engine/sharing/community/told.h"

#include "gossip/codec/schema_table.h"
#include "gossip/core/audience.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/health.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <string.h>

SCHEMA(told_row, IS(1), FIXED(group_id), UINT(kind, TOLD_CARDS, TOLD_ROSTERS), BIN(marks, 0, 8 * LIMIT_GROUP_MEMBERS));

enum err told_load(struct engine *engine) {
    return records_load(told_rows_of(engine), engine->store, ROW_GROUP_TOLD, engine->agency_id);
}

void told_free(struct engine *engine) { records_free(told_rows_of(engine)); }

/* 0: the agency cannot be told now. */
static uint64_t mark_of(const struct engine *engine, size_t index, uint64_t version) {
    const struct agency *agency = gossip_agency(engine->gossip, index);
    struct audience audience = {0};
    uint64_t mark = version + agency_is_basic(engine, agency->id); /* so it is told again after its upgrade */
    const bool told =
        !partner_suspended(engine, agency->id) && audience_add(&audience, engine->gossip, index, engine_wall_ms(engine)) == OK;
    for (size_t i = 0; i < audience.count; i++) mark += get_be64(audience.readers[i].node_id);
    audience_free(&audience);
    return told ? mark : 0;
}

static bool has_mark(struct bytes marks, uint64_t mark) {
    for (size_t at = 0; at + 8 <= marks.size; at += 8)
        if (get_be64(marks.data + at) == mark) return true;
    return false;
}

bool told_begin(struct engine *engine, struct told_round *out, const struct group_known *known, enum told_kind kind,
                uint64_t version) {
    const struct records *rows = told_rows_of(engine);
    struct told_row held;
    struct bytes before = {0};
    size_t size = 0;
    const bool needs_level = (kind == TOLD_HANDOVERS || kind == TOLD_ROSTERS) && roster_large(&known->group->roster);
    *out = (struct told_round){.row.kind = kind, .index = SIZE_MAX};
    memcpy(out->row.group_id, known->id, HASH_BYTES);
    for (size_t i = 0; i < rows->count && out->index == SIZE_MAX; i++) {
        if (!told_row_read(&held, records_at(rows, i)) || held.kind != kind || memcmp(held.group_id, known->id, HASH_BYTES) != 0)
            continue;
        out->index = i;
        before = held.marks;
    }
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        const uint64_t mark = group_place(known->group, id) == ROSTER_MEMBER ? mark_of(engine, i, version) : 0;
        if (mark == 0 || (needs_level && !agency_has_level(engine, id))) continue;
        put_be64(out->marks + size, mark);
        size += 8;
        const bool fresh = !has_mark(before, mark);
        out->own |= i == 0 && fresh;
        if (i == 0) continue;
        const size_t at = fresh ? out->fresh++ : out->count;
        memmove(out->ids[out->count++], out->ids[at], AGENCY_ID_BYTES);
        memcpy(out->ids[at], id, AGENCY_ID_BYTES);
    }
    out->row.marks = bytes_of(out->marks, size);
    return out->fresh > 0 || out->own || size != before.size;
}

/* Commits are ordered, so this row is stored after the statements that it counts. */
void told_end(struct engine *engine, const struct told_round *round, bool sent) {
    struct store_batch *batch = sent ? store_batch_new(engine->store) : NULL;
    const struct records_cause cause = {.agency_id = engine->agency_id};
    if (!batch) return;
    const enum err err = records_keep(told_rows_of(engine), batch, round->index, told_row_schema(), &round->row, &cause);
    store_commit(engine->store, batch, 0);
    if (err != OK) engine_fail(engine, "what a group's members were told cannot be kept: %s", err_text(err));
}
