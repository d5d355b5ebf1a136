#include "node/engine/sharing/restoring/gaps.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>
#include <sys/param.h>

#define LOOK_MS      20000
#define SILENT_MS    60000 /* after a start, in which a missing answer is no matter */
#define PAUSE_MAX_MS DAY_MS

static bool rows_sound(const void *record) { return ((const struct gaps_told *)record)->rows.size % GAP_TOLD_BYTES == 0; }
SCHEMA_WITH(gaps_told, 0, rows_sound, IS(1), BIN(rows, 0, (uint64_t)GAP_TOLD_BYTES *AGENCY_NODES_MAX));
SCHEMA(gaps_kept, IS(1), FIXED(node_id), UINT(restored_ms), RECORD(heir, heir), BIN(rows));

/* --- the rows --- */

enum err gaps_load(struct engine *engine) {
    struct gaps *gaps = gaps_of(engine);
    struct gaps_kept kept;
    SCOPED struct buf value = {0};
    enum err err = rows_get(engine->store, ROW_KEY(ROW_GAPS), &value, NULL);
    if (err == OK && gaps_kept_read(&kept, bytes_of_buf(&value)) && memcmp(kept.node_id, engine->node_id, NODE_ID_BYTES) == 0) {
        gaps->restored_ms = kept.restored_ms;
        gaps->heir = kept.heir;
        buf_put_raw(&gaps->rows, kept.rows.data, kept.rows.size / GAP_ROW_BYTES * GAP_ROW_BYTES);
        err = buf_result(&gaps->rows);
    }
    return err;
}

void gaps_free(struct engine *engine) {
    buf_free(&gaps_of(engine)->rows);
    buf_free(&gaps_of(engine)->silent);
}

/* With a null batch it is committed at once. */
static void gaps_keep(struct engine *engine, struct store_batch *batch) {
    const struct gaps *gaps = gaps_of(engine);
    struct gaps_kept kept = {.restored_ms = gaps->restored_ms, .heir = gaps->heir, .rows = bytes_of_buf(&gaps->rows)};
    struct store_batch *used = batch ? batch : store_batch_new(engine->store);
    SCOPED struct buf value = {0};
    memcpy(kept.node_id, engine->node_id, NODE_ID_BYTES);
    if (!gaps->rows.failed && gaps_kept_write(&value, &kept) == OK)
        rows_put(used, ROW_KEY(ROW_GAPS), bytes_of_buf(&value));
    else
        engine_fail(engine, "out of memory for what a restored node lacks");
    if (!batch) store_commit(engine->store, used, 0);
}

/* Points at the node's enum gap; null: it has no row. */
static uint8_t *row_of(const struct gaps *gaps, const uint8_t *node_id) {
    for (size_t at = 0; at < gaps->rows.size; at += GAP_ROW_BYTES)
        if (memcmp(gaps->rows.data + at, node_id, NODE_ID_BYTES) == 0) return gaps->rows.data + at + NODE_ID_BYTES;
    return NULL;
}

/* True if that is news. */
static bool row_raise(struct gaps *gaps, const uint8_t *node_id, enum gap gap) {
    uint8_t *row = row_of(gaps, node_id);
    if (row && *row >= gap) return false;
    if (row) {
        *row = (uint8_t)gap;
    } else {
        buf_put_raw(&gaps->rows, node_id, NODE_ID_BYTES);
        buf_put_u8(&gaps->rows, (uint8_t)gap);
    }
    return true;
}

void gaps_begin(struct engine *engine, struct store_batch *batch, const struct heir *heir) {
    struct gaps *gaps = gaps_of(engine);
    gaps->restored_ms = engine_wall_ms(engine);
    gaps->heir = *heir;
    gaps->ask_ms = engine_monotonic_ms(engine) + (heirs_is_unsigned(heir) ? 0 : LOOK_MS);
    gaps->pause_ms = 0;
    gaps_keep(engine, batch);
}

bool gaps_unsigned(const struct engine *engine) {
    return gaps_of(engine)->restored_ms != 0 && heirs_is_unsigned(&gaps_of(engine)->heir);
}

void gaps_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct agency *agency = engine_agency(engine, seen->agency_id);
    struct gaps_told told;
    bool news = false;
    if (gaps_of(engine)->restored_ms == 0 || !agency || !gaps_told_read(&told, seen->item->text)) return;
    for (size_t at = 0; at < told.rows.size; at += GAP_TOLD_BYTES) {
        const uint8_t *row = told.rows.data + at;
        const uint64_t block = get_be64(row + GAP_ROW_BYTES);
        struct recall_place place;
        if (!agency_node_find(agency, row)) continue;
        const bool lacks = block != 0 && !recall_place_find(engine, row, block, &place);
        news |= row_raise(gaps_of(engine), row, lacks ? GAP_CERTAIN : row[NODE_ID_BYTES] == GAP_NONE ? GAP_NONE : GAP_UNKNOWN);
    }
    if (news) gaps_keep(engine, batch);
}

bool gaps_answered(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    return row_of(gaps_of(engine), node_id) != NULL;
}

enum gap gaps_with(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct gaps *gaps = gaps_of(engine);
    const struct agency *agency = gaps->restored_ms != 0 && !gaps->over ? engine_agency(engine, agency_id) : NULL;
    enum gap worst = GAP_NONE;
    for (size_t i = 0; agency && i < agency->node_count && worst != GAP_CERTAIN; i++) {
        const uint8_t *row = row_of(gaps, agency->nodes[i].id);
        if (row && *row != GAP_NONE && (worst != GAP_UNKNOWN || *row == GAP_CERTAIN)) worst = (enum gap) * row;
    }
    return worst;
}

/* --- asking --- */

/* May the node have sealed something to the lost node since the backup? */
static bool wrote_meanwhile(struct engine *engine, const struct agency_node *node) {
    const struct gaps *gaps = gaps_of(engine);
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node->id, &log)) return false;
    const uint64_t last = node->revoked ? MIN(log.head_durable, node->revoked_seq) : log.head_durable;
    return last > 0 && object_written_ms(engine, node->id, last, 0) >= MAX(gaps->heir.since_ms, 1) &&
           (node->revoked || object_written_ms(engine, node->id, 1, 0) <= gaps->restored_ms);
}

const struct agency_node *gaps_silent(struct engine *engine, const struct agency *agency) {
    const struct gaps *gaps = gaps_of(engine);
    if (gaps->restored_ms == 0 || gaps->over || agency == gossip_agency(engine->gossip, 0)) return NULL;
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++)
        if (!row_of(gaps, node->id) && !node->revoked && wrote_meanwhile(engine, node)) return node;
    return NULL;
}

/* Asks the linked nodes that have not answered for themselves, or for their retired siblings. True if there are any. */
static bool agency_ask(struct engine *engine, const struct agency *agency) {
    const bool open = gaps_with(engine, agency->id) != GAP_NONE;
    struct gossip_log_view log;
    bool asked = false;
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
        if (node->revoked || node_is_basic(engine, node->id)) continue; /* each question would stay in the log */
        if ((!open && row_of(gaps_of(engine), node->id)) || !gossip_log_find(engine->gossip, node->id, &log) || !log.linked)
            continue;
        asked |= heirs_tell(engine, NULL, &gaps_of(engine)->heir, agency, node->id) == OK;
    }
    return asked;
}

void gaps_work(struct engine *engine) {
    struct gaps *gaps = gaps_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    bool news = false;
    if (gaps->restored_ms == 0 || now_ms < gaps->look_ms) return;
    gaps->look_ms = now_ms + LOOK_MS;
    gaps->over = clock_erase_ms(engine) > gaps->restored_ms + PUBLISHER_EXPIRE_MS;
    buf_clear(&gaps->silent);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip) && !gaps->over; i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        const struct agency_node *silent = now_ms >= engine->started_monotonic_ms + SILENT_MS ? gaps_silent(engine, agency) : NULL;
        if (silent) buf_put_raw(&gaps->silent, silent->id, NODE_ID_BYTES);
        for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++)
            if (node->revoked && !row_of(gaps, node->id) && wrote_meanwhile(engine, node))
                news |= row_raise(gaps, node->id, GAP_UNANSWERED);
    }
    if (news) {
        gaps_keep(engine, NULL);
        gaps->ask_ms = gaps->patient_ms = now_ms + LOOK_MS; /* the answer to the first announcement may be on its way */
        gaps->patient_ms += LOOK_MS;
        gaps->pause_ms = 0;
    }
    if (now_ms < gaps->ask_ms) return;
    bool asked = gaps_unsigned(engine) && heirs_ask(engine, &gaps->heir);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip) && !gaps_unsigned(engine); i++)
        asked |= agency_ask(engine, gossip_agency(engine->gossip, i));
    if (!asked) return;
    gaps->pause_ms = MIN(MAX(4 * gaps->pause_ms, LOOK_MS), PAUSE_MAX_MS);
    gaps->ask_ms = now_ms + gaps->pause_ms;
}

static void silent_tell(struct engine *engine, const struct matter_visitor *visitor, const uint8_t *node_id) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = gaps_of(engine)->restored_ms};
    struct gossip_log_view log;
    char hex[17];
    if (row_of(gaps_of(engine), node_id) || !gossip_log_find(engine->gossip, node_id, &log)) return;
    const char *name = engine_agency_name(engine, log.agency_id);
    hex_encode(hex, bytes_of(node_id, 8));
    memcpy(matter.agency_id, log.agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_DELIVERY, "unanswered-%s", hex);
    matter_cause(
        &matter, "restored.unanswered",
        "this restored node may lack objects and newer versions from %s, until its node %s runs and has confirmed this one", name,
        hex);
    matter_command(&matter, "comity verify --with %s", name);
    visitor->visit(visitor->context, &matter);
}

void gaps_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct gaps *gaps = gaps_of(engine);
    for (size_t at = 0; at < gaps->silent.size; at += NODE_ID_BYTES) silent_tell(engine, visitor, gaps->silent.data + at);
    for (size_t i = 1; gaps->restored_ms != 0 && i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        const enum gap gap = gaps_with(engine, id);
        struct matter matter = {.source = secrecy_of_agency(), .since_ms = gaps->restored_ms};
        char hex[17];
        if (gap == GAP_NONE || (gap == GAP_UNANSWERED && engine_monotonic_ms(engine) < gaps->patient_ms)) continue;
        const char *name = engine_agency_name(engine, id);
        hex_encode(hex, bytes_of(id, 8));
        memcpy(matter.agency_id, id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_DELIVERY, "retired-%s", hex);
        if (gap == GAP_CERTAIN)
            matter_cause(&matter, "restored.lacks",
                         "this restored node lacks objects that a retired node of %s sent since the backup: ask that agency "
                         "to publish them again",
                         name);
        else
            matter_cause(&matter, "restored.may-lack",
                         "this restored node may lack objects that a retired node of %s sent since the backup: no other "
                         "node of that agency has told it so far",
                         name);
        matter_command(&matter, "comity verify --with %s", name);
        visitor->visit(visitor->context, &matter);
    }
}
