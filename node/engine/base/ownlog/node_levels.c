#include "node/engine/base/ownlog/node_levels.h"

#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/advice_objects.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/request_object.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* A stored row has the features, and a byte that says how they were heard. Earlier releases wrote 0 for the log, and no byte for a
   link. */
#define FEATURES_BYTES 4
enum { HEARD_IN_LOG = 1, HEARD_ON_LINK };
#define FEATURES_0_6_0   0x3faedff3u
#define LEVEL_KEPT_BYTES 256 /* of an entry's body */

static struct level_row *find(const struct engine *engine, const uint8_t *node_id) {
    const struct node_levels *levels = node_levels_of(engine);
    for (size_t i = 0; i < levels->count; i++)
        if (memcmp(levels->rows[i].node_id, node_id, NODE_ID_BYTES) == 0) return &levels->rows[i];
    return NULL;
}

/* Returns the node's row if it has changed. */
static const struct level_row *note(struct engine *engine, const uint8_t *node_id, uint32_t features, bool met) {
    struct node_levels *levels = node_levels_of(engine);
    struct level_row *row = find(engine, node_id);
    if (row && row->features == features && (row->met || !met)) return NULL;
    if (node_is_basic(engine, node_id) == features_full(features)) engine->facts_changes++;
    if (!row) {
        struct level_row *grown = array_room(levels->rows, levels->count, &levels->capacity, sizeof *grown);
        if (!grown) {
            engine_fail(engine, "out of memory for the levels of nodes");
            return NULL;
        }
        levels->rows = grown;
        row = &levels->rows[levels->count++];
        *row = (struct level_row){0};
        memcpy(row->node_id, node_id, NODE_ID_BYTES);
    }
    row->features = features;
    row->met |= met;
    return row;
}

static void keep(struct store_batch *batch, const struct level_row *row) {
    uint8_t value[FEATURES_BYTES + 1] = {[FEATURES_BYTES] = row->met ? HEARD_ON_LINK : HEARD_IN_LOG};
    put_be32(value, row->features);
    rows_put(batch, ROW_KEY(ROW_FEATURES, row->node_id), bytes_of(value, sizeof value));
}

/* A and B upgrade from 0.6.0 on the same day, and A's store remembers B's old features. If B now counted as basic, A would drop the
   comments and findings that wait for it. So a node that an earlier release has stored as full stays so until it is heard again. */
static bool row_load(void *context, const struct stored_row *row) {
    if (row->value.size < FEATURES_BYTES) return true;
    const bool short_row = row->value.size == FEATURES_BYTES;
    const uint8_t heard = short_row ? 0 : row->value.data[FEATURES_BYTES];
    uint32_t features = get_be32(row->value.data);
    if (heard == 0 && features == FEATURES_0_6_0) features = FEATURES_FULL;
    (void)note(context, row->id, features, short_row || heard == HEARD_ON_LINK);
    return true;
}

enum err node_levels_load(struct engine *engine) { return rows_each(engine->store, ROW_RANGE(ROW_FEATURES), row_load, engine); }

void node_levels_free(struct engine *engine) {
    free(node_levels_of(engine)->rows);
    *node_levels_of(engine) = (struct node_levels){0};
}

/* --- hearing and stating --- */

void node_levels_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct gossip_link_view view;
    node_levels_of(engine)->changes++;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        if (!view.open || memcmp(view.node_id, node_id, NODE_ID_BYTES) != 0) continue;
        const struct level_row *row = note(engine, node_id, (uint32_t)view.features, true);
        if (!row) return;
        struct store_batch *batch = store_batch_new(engine->store);
        keep(batch, row);
        store_commit(engine->store, batch, 0);
        return;
    }
}

/* An entry may be old, so what an open link has announced stands. */
void node_levels_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    struct gossip_log_view log;
    if (entry->body.size < FEATURES_BYTES) return;
    rows_put(batch, ROW_KEY(ROW_LEVEL, entry->node_id), bytes_of(entry->body.data, MIN(entry->body.size, LEVEL_KEPT_BYTES)));
    node_levels_of(engine)->changes++;
    if (memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0) node_levels_of(engine)->stating = false;
    if (gossip_log_find(engine->gossip, entry->node_id, &log) && log.linked && node_was_met(engine, entry->node_id)) return;
    const struct level_row *row = note(engine, entry->node_id, get_be32(entry->body.data), false);
    if (row) keep(batch, row);
}

bool node_levels_state(struct engine *engine, const struct level *level) {
    struct node_levels *levels = node_levels_of(engine);
    SCOPED struct buf body = {0};
    if (levels->stating || level_equal(level, gossip_level(engine->gossip, engine->node_id))) return true;
    level_write(&body, level);
    levels->stating = !body.failed && publisher_entry(engine, ENTRY_LEVEL, bytes_of_buf(&body)) == OK;
    return levels->stating;
}

static bool newest_take(void *context, uint64_t, bool, struct bytes bytes) {
    struct entry entry;
    if (bytes.size <= ENTRY_HEADER_BYTES || bytes.data[1] != ENTRY_LEVEL || entry_parse(&entry, bytes) != OK) return true;
    buf_clear(context);
    buf_put_raw(context, entry.body.data, MIN(entry.body.size, LEVEL_KEPT_BYTES));
    return true;
}

void node_levels_stored(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out) {
    SCOPED struct buf heard = {0};
    bool found = false;
    if (rows_get(engine->store, ROW_KEY(ROW_LEVEL, node_id), out, &found) != OK) found = false;
    if (found || rows_get(engine->store, ROW_KEY(ROW_FEATURES, node_id), &heard, NULL) != OK) return;
    if (heard.size < FEATURES_BYTES || !(get_be32(heard.data) & FEATURE_LEVEL)) return;
    /* It had upgraded before this node did, whose earlier release kept only the features. */
    if (store_entries(engine->store, node_id, 1, newest_take, out) != OK || out->size == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_LEVEL, node_id), bytes_of_buf(out));
    store_commit(engine->store, batch, 0);
}

/* --- questions --- */

bool node_level_known(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    return find(engine, node_id) != NULL;
}

bool node_was_met(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct level_row *row = find(engine, node_id);
    return row && row->met;
}

bool node_is_basic(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct level_row *row = find(engine, node_id);
    return row && !features_full(row->features) && memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0;
}

bool node_has_level(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct level_row *row = find(engine, node_id);
    return memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0 || (row && (FEATURES_HERE & ~row->features) == 0);
}

/* A node that was lost and never revoked must not hold its agency back for good. */
static bool is_sealed_to(const struct engine *engine, const struct agency_node *node) {
    const struct prekey *prekey = node->revoked ? nullptr : gossip_prekey(engine->gossip, node->id);
    return prekey && prekey_sealable(prekey, engine_wall_ms(engine));
}

bool agency_has_level(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    bool any = false;
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const bool has = !agency->nodes[i].revoked && node_has_level(engine, agency->nodes[i].id);
        if (!has && is_sealed_to(engine, &agency->nodes[i])) return false;
        any |= has;
    }
    return any;
}

bool agency_told_level_0(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        if (node_level_known(engine, node->id) && !node_has_level(engine, node->id) && is_sealed_to(engine, node)) return true;
    }
    return false;
}

bool agency_is_basic(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++)
        if (!agency->nodes[i].revoked && node_is_basic(engine, agency->nodes[i].id)) return true;
    return false;
}

/* --- sealing --- */

enum level_reach level_reach_of(const struct engine *engine, const struct item *item) {
    if (bytes_equal_text(item->type, REQUEST_OBJECT_TYPE) || totals_are(item)) return GOES_TO_FULL;
    if (!statement_is(item->type)) return finding_part_is(item) || comment_is(item) ? GOES_TO_FULL : GOES_TO_ALL;
    const struct message_type *message = statement_type(engine, item->type);
    return message ? message->reach : GOES_TO_FULL;
}

bool level_leave_out(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct item *item,
                     struct verdict *out) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 || level_reach_of(engine, item) != GOES_TO_FULL) return false;
    if (!agency_is_basic(engine, agency_id)) return false;
    *out = (struct verdict){.rule = LEVEL_RULE};
    snprintf(out->reason, sizeof out->reason,
             "%s runs a small node or a release before 0.7.0, and gets only objects, rosters and recalls: ask it to upgrade",
             engine_agency_name(engine, agency_id));
    return true;
}

bool level_says(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], const struct item *item) {
    if (!node_is_basic(engine, node_id)) return true;
    return (find(engine, node_id)->features & FEATURE_SAY) && level_reach_of(engine, item) == GOES_TO_ALL;
}
