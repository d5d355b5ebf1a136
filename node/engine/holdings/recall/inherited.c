#include "node/engine/holdings/recall/inherited.h"

#include "node/engine/base/memory/address.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/recall/ends/relatives.h"

#include <string.h>

bool inherited_from(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (sibling_index(engine, node_id) == SIZE_MAX) return address_retired(engine, node_id);
    /* A lost node is revoked only after the restore. */
    const bool former = engine->replaying || memcmp(node_id, memory_sync_of(engine)->former, NODE_ID_BYTES) == 0;
    return former && !sibling_linked(engine, node_id);
}

bool inherited_gone(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (sibling_index(engine, node_id) == SIZE_MAX) return true;
    return memcmp(node_id, memory_sync_of(engine)->former, NODE_ID_BYTES) == 0 && !sibling_linked(engine, node_id);
}

/* Has the agency a third node, which may have the lost one's ends? */
static bool has_witness(const struct engine *engine, const uint8_t *lost) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (memcmp(node->id, lost, NODE_ID_BYTES) != 0 && !inherited_gone(engine, node->id)) return true;
    return false;
}

static bool is_by_person(const struct recall_notice *notice) {
    const enum recall_ground ground = recall_ground_of(notice->reason);
    return notice->cause != RECALL_BY_EXPIRY && ground != GROUND_LEFT_LIST && ground != GROUND_GROUP_OVER;
}

void inherited_end(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES], struct bytes id,
                   const struct end *end) {
    const struct object_name name = {engine->agency_id, id};
    if (has_witness(engine, lost))
        ends_add(engine, batch, name, end);
    else
        ends_share(engine, batch, name, end, bytes_of(NULL, 0));
}

void inherited_bar(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES], struct list_id list,
                   struct bytes id) {
    const struct end bar = {.kind = END_RECALLED, .at_ms = END_UNDATED, .said = END_SAID_NOTHING};
    char text[ITEM_ID_BYTES_MAX + 1];
    if (list_kept(list)) return;
    inherited_end(engine, batch, lost, relatives_turn(text, id, list), &bar);
}

static void values_bar(struct engine *engine, struct store_batch *batch, const uint8_t *lost, const struct recall_notice *notice) {
    const struct list_id list = list_of_block(engine, lost, notice->block);
    struct pack_reader ids = pack_reader_of(notice->ids.values);
    if (!is_by_person(notice)) return;
    for (uint32_t i = 0; i < notice->ids.count; i++) inherited_bar(engine, batch, lost, list, pack_read_str(&ids));
}

void inherited_notice(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                      const struct recall_notice *notice) {
    const struct recalled_object object = {notice->time_ms, notice->cause, notice->reason};
    struct pack_reader ids = pack_reader_of(notice->ids.values);
    struct own_block block = {.seq = notice->block};
    enum err err = OK;
    if (!inherited_from(engine, head->node_id) || revocation_hides(engine, head->node_id, head->seq)) return;
    memcpy(block.node_id, head->node_id, NODE_ID_BYTES);
    if (recalled_known(engine, block) == ERR_NOT_FOUND) values_bar(engine, batch, head->node_id, notice);
    for (uint32_t i = 0; err == OK && i < notice->ids.count; i++)
        err = recalled_object_put(engine, batch, block, recalled_mark(engine, batch, pack_read_str(&ids)), &object);
    if (err != OK) engine_event(engine, LOG_RECALL_FAILED, NULL, "a lost node's recall cannot be recorded: %s", err_text(err));
}

struct adopting {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *node_id;
};

static enum err row_adopt(void *context, const struct stored_row *stored) {
    const struct adopting *adopting = context;
    struct engine *engine = adopting->engine;
    struct recall_row row;
    struct own_recall recalled;
    SCOPED struct buf text = {0};
    if (recall_row_read(&row, stored->value) != OK || row.noted_ms + PUBLISHER_EXPIRE_MS < engine_wall_ms(engine)) return OK;
    if (recall_only_here(engine, adopting->node_id, &row)) return OK;
    struct own_block block = {.seq = row.recall.block};
    memcpy(block.node_id, adopting->node_id, NODE_ID_BYTES);
    enum err err = recalled_known(engine, block);
    if (err != ERR_NOT_FOUND) return err;
    err = recalled_get(engine, block, &recalled, &text);
    if (err == OK && !address_of(engine, block.node_id, block.seq)->has_readers)
        err = sent_audience_of_all(engine, adopting->batch, &recalled.told);
    if (err == OK) err = recalled_put(engine, adopting->batch, block, &recalled);
    if (err == OK) recall_due_add(engine, block, &recalled, true);
    return err;
}

enum err inherited_recalls(struct engine *engine, struct store_batch *batch) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    enum err err = OK;
    for (const struct agency_node *node = own->nodes; err == OK && node < own->nodes + own->node_count; node++) {
        if (!node->revoked) continue;
        err = rows_load(engine->store, ROW_RANGE(ROW_RECALL, node->id), row_adopt, &(struct adopting){engine, batch, node->id});
    }
    return err;
}
