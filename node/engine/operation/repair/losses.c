#include "node/engine/operation/repair/losses.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define LOOK_MS     10000
#define NAMES_BYTES 80

SCHEMA(loss, IS(1), FIXED(node_id), FIXED(agency_id), UINT(block), UINT(awaited), UINT(count), UINT(written_ms), UINT(repaired_ms),
       BOOL(asked), BIN(barred, 0, BLOCK_ITEMS_MAX / 8));

void loss_put(struct store_batch *batch, const struct loss *loss) {
    SCOPED struct buf value = {0};
    const struct row_key key = ROW_KEY(ROW_LOST_PAGES, loss->node_id, loss->block);
    if (loss->count == 0)
        rows_drop(batch, key);
    else if (loss_write(&value, loss) == OK)
        rows_put(batch, key, bytes_of_buf(&value));
}

static void row_put(struct store_batch *batch, const struct loss_row *row) {
    struct loss loss = row->loss;
    loss.barred = bytes_of_buf(&row->barred);
    loss_put(batch, &loss);
}

static enum err row_load(void *context, const struct stored_row *stored) {
    struct losses *losses = context;
    struct loss_row row = {0};
    if (!loss_read(&row.loss, stored->value)) return ERR_CORRUPT;
    struct loss_row *grown = array_room(losses->rows, losses->count, &losses->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    buf_put(&row.barred, row.loss.barred);
    row.loss.barred = bytes_of(NULL, 0);
    losses->rows = grown;
    losses->rows[losses->count++] = row;
    return buf_result(&row.barred);
}

enum err losses_load(struct engine *engine) {
    return rows_load(engine->store, ROW_RANGE(ROW_LOST_PAGES), row_load, losses_of(engine));
}

void losses_free(struct engine *engine) {
    for (size_t i = 0; i < losses_of(engine)->count; i++) buf_free(&losses_of(engine)->rows[i].barred);
    free(losses_of(engine)->rows);
}

/* --- what comes back --- */

static bool is_barred(const struct loss_row *row, uint64_t index) {
    struct recall marks = {.map_bytes = (uint16_t)row->barred.size};
    if (row->barred.size > 0) memcpy(marks.map, row->barred.data, row->barred.size);
    return recall_marked(&marks, (uint32_t)index);
}

/* A copy says in which block its original stood. An erased message has no end that would remove it again. */
void losses_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *head = object->head;
    for (size_t i = 0; i < losses_of(engine)->count; i++) {
        struct loss_row *row = &losses_of(engine)->rows[i];
        if (row->loss.count == 0) continue;
        if (row->loss.block == head->rank.seq && memcmp(row->loss.node_id, head->rank.node_id, NODE_ID_BYTES) == 0) {
            row->loss.count--;
            row_put(batch, row);
        }
        if (row->loss.awaited == head->seq && memcmp(row->loss.node_id, head->node_id, NODE_ID_BYTES) == 0 &&
            is_barred(row, head->item_first + object->cursor - head->cursor))
            ending_one(engine, batch, (struct object_name){head->agency_id, object->item->id}, object->cursor, RECALL_BY_ERASURE,
                       (struct ending_reason){0});
    }
}

/* Has the block, or what its author's recalls have left of it, pages again? */
static bool is_back(struct engine *engine, const struct loss *loss) {
    struct recall_row recalled;
    uint64_t cursor;
    uint32_t items;
    for (uint64_t seq = loss->awaited; seq != 0; seq = recalled.recall.replacement) {
        if (store_block(engine->store, loss->node_id, seq, &cursor, &items)) return true;
        if (recall_row_get(engine, loss->node_id, seq, &recalled) != OK) return false;
        if (recalled.recall.replacement <= seq) return true;
    }
    return false;
}

static void matter_name(const struct losses *losses, struct matter *matter) {
    uint64_t newest_ms = 0;
    for (size_t i = 0; i < losses->count; i++) newest_ms = MAX(newest_ms, losses->rows[i].loss.repaired_ms);
    matter_id(matter, MATTER_DELIVERY, "lost-%" PRIu64, newest_ms / 1000);
}

static bool given_up(struct engine *engine) {
    struct acknowledgements all = {0};
    struct matter matter = {0};
    matter_name(losses_of(engine), &matter);
    const bool found = acknowledgements_read(&all, engine->store) == OK && acknowledgements_find(&all, matter.id);
    acknowledgements_free(&all);
    return found;
}

/* Rows stay in memory until the next start, with a count of 0. */
static void losses_review(struct engine *engine) {
    struct losses *losses = losses_of(engine);
    if (losses->count == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    const bool over = given_up(engine);
    bool open = false;
    for (struct loss_row *row = losses->rows; row < losses->rows + losses->count; row++) {
        struct loss *loss = &row->loss;
        if (loss->count == 0) continue;
        const bool ends = over || is_back(engine, loss), asks = !ends && !loss->asked;
        if (ends) loss->count = 0;
        if (asks && memcmp(loss->node_id, engine->node_id, NODE_ID_BYTES) != 0)
            late_epochs_ask(engine, batch, loss->node_id, MAX(loss->written_ms, 1));
        loss->asked = true;
        if (ends || asks) row_put(batch, row);
        open |= !ends;
    }
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
    losses->look_ms = open ? engine_monotonic_ms(engine) + LOOK_MS : UINT64_MAX;
}

void losses_work(struct engine *engine) {
    if (losses_of(engine)->count == 0) return;
    if (engine_monotonic_ms(engine) >= losses_of(engine)->look_ms) losses_review(engine);
    engine_wake_at(engine, losses_of(engine)->look_ms);
}

/* --- telling --- */

uint64_t losses_count(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    uint64_t count = 0;
    for (size_t i = 0; i < losses_of(engine)->count; i++) {
        const struct loss *loss = &losses_of(engine)->rows[i].loss;
        if (loss->count > 0 && memcmp(loss->agency_id, agency_id, AGENCY_ID_BYTES) == 0 && !is_back(engine, loss))
            count += loss->count;
    }
    return count;
}

void losses_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct losses *losses = losses_of(engine);
    struct matter matter = {.source = secrecy_unknown(), .once = true};
    struct short_names authors = {0};
    uint64_t count = 0;
    for (size_t i = 0; i < losses->count; i++) count += losses->rows[i].loss.count;
    for (size_t k = 0; count > 0 && k < gossip_agency_count(engine->gossip); k++) {
        const uint8_t *id = gossip_agency(engine->gossip, k)->id;
        bool any = false;
        for (size_t i = 0; i < losses->count && !any; i++)
            any = losses->rows[i].loss.count > 0 && memcmp(losses->rows[i].loss.agency_id, id, AGENCY_ID_BYTES) == 0;
        if (any) short_names_add(&authors, bytes_of_text(k == 0 ? engine->own_name : engine_agency_name(engine, id)), NAMES_BYTES);
    }
    if (count == 0) return;
    matter_name(losses, &matter);
    matter_cause(&matter, "damage.lost",
                 "up to %" PRIu64 " objects that a repair lost are still missing, of %s. The node has asked for them. If they do "
                 "not return, have their authors publish them again, or restore a backup. Acknowledge this to give them up",
                 count, short_names_end(&authors));
    matter_command(&matter, "comity verify --with NAME");
    visitor->visit(visitor->context, &matter);
}
