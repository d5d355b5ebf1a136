#include "node/apps/hits/engine/answerer.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/apps/hits/engine/hit_link.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#define LOOK_MS 1000
#define SETTING bytes_of_text("node")

SCHEMA(answerer_seen, IS(1), FIXED(node_id), UINT(generation), UINT(spent_day));

enum err answerer_load(struct engine *engine) {
    struct answerer *answerer = answerer_of(engine);
    SCOPED struct buf value = {0};
    enum err err = rows_get(engine->store, ROW_KEY(ROW_HIT_ANSWERER), &value, &answerer->stored);
    if (answerer->stored && !answerer_seen_read(&answerer->seen, bytes_of_buf(&value))) err = ERR_CORRUPT;
    return err;
}

static const struct agency_node *node_chosen(const struct engine *engine, const struct agency *own, uint64_t *generation) {
    struct access_line line;
    const bool said = access_said(engine, ACCESS_ANSWERER, SETTING, &line) && line.text.size == NODE_ID_BYTES;
    const struct agency_node *node = said ? agency_node_find(own, line.text.data) : NULL;
    *generation = said ? line.generation : 0;
    if (node && !node->revoked) return node;
    for (size_t i = 0; i < own->node_count; i++)
        if (!own->nodes[i].revoked) return &own->nodes[i];
    return NULL;
}

void answerer_look(struct engine *engine) {
    struct answerer *answerer = answerer_of(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct answerer_seen now = {.spent_day = answerer->seen.spent_day};
    const struct agency_node *node = node_chosen(engine, own, &now.generation);
    /* A new node does not know the operator's choice until it has its agency's records. */
    if (node && !agreements_of(engine)->awaited) memcpy(now.node_id, node->id, NODE_ID_BYTES);
    answerer->due_ms = engine_monotonic_ms(engine) + LOOK_MS;
    if (answerer->stored && memcmp(&now, &answerer->seen, sizeof now) == 0) return;
    const bool first_ever = !answerer->stored && node == own->nodes && now.generation == 0 && !engine->replaying;
    if (memcmp(now.node_id, engine->node_id, NODE_ID_BYTES) == 0 && !first_ever) now.spent_day = engine_wall_ms(engine) / DAY_MS;
    struct store_batch *batch = store_batch_new(engine->store);
    if (rows_put_record(batch, ROW_KEY(ROW_HIT_ANSWERER), answerer_seen_schema(), &now) != OK)
        engine_fail(engine, "out of memory for the state of hit/no-hit");
    store_commit(engine->store, batch, 0);
    answerer->seen = now;
    answerer->stored = true;
}

void answerer_work(struct engine *engine) {
    if (engine_monotonic_ms(engine) >= answerer_of(engine)->due_ms) answerer_look(engine);
}

bool answerer_is_here(const struct engine *engine) {
    return memcmp(answerer_of(engine)->seen.node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

bool answerer_took_over_today(const struct engine *engine) {
    return answerer_of(engine)->seen.spent_day >= engine_wall_ms(engine) / DAY_MS;
}

void answerer_take(struct engine *engine) {
    answerer_look(engine);
    if (answerer_is_here(engine)) return;
    access_say(engine, ACCESS_ANSWERER, SETTING, bytes_of(engine->node_id, NODE_ID_BYTES), false);
    answerer_look(engine);
}
