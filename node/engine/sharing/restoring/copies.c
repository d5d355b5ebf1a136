#include "node/engine/sharing/restoring/copies.h"

#include "crypto/units.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define TRANSIT_MS MINUTE_MS /* an epoch from shortly before the copy may not have reached the sibling by then */
#define SECRETS_MS 15000     /* a node sends the secrets ten seconds after its answer (late_epochs.c) */

/* --- the sibling's jobs --- */

static const struct row_kind *const JOBS[] = {
    /* What waits to be sent. */
    ROW_OUTBOX, ROW_STATEMENT, ROW_LINK_STATEMENT, ROW_OWED, ROW_FORKED, ROW_LATE_OWED, ROW_HEIR, ROW_LOST_EPOCHS_ASK,
    /* What it fetches, and writes for another network. */
    ROW_FETCHED_LIST, ROW_OUTWARD, ROW_OUTWARD_SETS,
    /* Who works with it. */
    ROW_TOKEN_USE, ROW_SESSION, ROW_PENDING_ACT, ROW_CONSTITUENT_LINK};

struct dropping {
    struct store_batch *batch;
    const struct row_kind *kind;
};

static bool job_drop(void *context, const struct stored_row *row) {
    const struct dropping *dropping = context;
    if (dropping->kind != ROW_OWED || !owed_row_is_set(row->value)) rows_erase(dropping->batch, row->key);
    return true;
}

enum err copy_jobs_drop(struct engine *engine) {
    enum err err = OK;
    if (!restored_beside(engine)) return OK;
    struct dropping dropping = {.batch = store_batch_new(engine->store)};
    for (size_t i = 0; err == OK && i < countof(JOBS); i++) {
        dropping.kind = JOBS[i];
        err = rows_each(engine->store, ROW_RANGE_AS(JOBS[i]), job_drop, &dropping);
    }
    store_commit(engine->store, dropping.batch, 0);
    return err;
}

/* --- catching up --- */

struct unopened {
    struct engine *engine;
    const uint8_t *node_id;
    uint64_t since_ms;
    bool found;
};

static bool epoch_look(void *context, const struct stored_row *row) {
    struct unopened *unopened = context;
    struct engine *engine = unopened->engine;
    const uint64_t epoch = row->numbers[0];
    unopened->found = !epochs_row_ours(row->value) &&
                      object_written_ms(engine, unopened->node_id, epoch, 0) >= unopened->since_ms &&
                      epochs_needed(engine, unopened->node_id, epoch, engine_wall_ms(engine), copied_block);
    return !unopened->found;
}

/* Has the node begun an epoch since the copy that this node cannot open? It may be for other readers: only its author knows. */
static bool has_unopened(struct engine *engine, const struct agency_node *node) {
    struct unopened unopened = {engine, node->id, restored_of(engine)->note.backup_ms - TRANSIT_MS, false};
    struct gossip_log_view log;
    if (node->revoked || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0 || node_is_basic(engine, node->id)) return false;
    if (!gossip_log_find(engine->gossip, node->id, &log) || log.head_durable == 0) return false;
    if (object_written_ms(engine, node->id, log.head_durable, 0) < unopened.since_ms) return false;
    return rows_each(engine->store, ROW_RANGE(ROW_EPOCH, node->id), epoch_look, &unopened) != OK || unopened.found;
}

bool copy_caught_up(struct engine *engine) {
    struct copies *copies = copies_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    bool any = false;
    copies->waits = false;
    if (engine->replaying) return false;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip) && !copies->waits; i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count && !copies->waits; node++) {
            if (!has_unopened(engine, node)) continue;
            any = true;
            copies->waits = !gaps_answered(engine, node->id);
            memcpy(copies->awaited, gaps_unsigned(engine) ? restored_of(engine)->note.lost : node->id, NODE_ID_BYTES);
        }
    }
    if (copies->waits || copies->answered_ms == 0) copies->answered_ms = now_ms;
    if (copies->waits || (any && now_ms < copies->answered_ms + SECRETS_MS)) return false;
    return late_epochs_of(engine)->taken_ms == 0;
}
