/* A partner's side of gaps.h. */
#include "node/engine/sharing/restoring/gaps.h"

#include "gossip/statements/share.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/makeup.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/recalls.h"

#include <string.h>

struct serving {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *heir;
    const struct agency *agency; /* of the heir */
    const struct agency_node *retired;
    struct recall_place place;
    struct buf page;
    struct spans unread; /* the blocks for the lost node that are not stored here; their items may stand in others */
    struct spans lacked; /* those of them that are originals, and of which no copy was found */
    enum gap gap;
    uint64_t uncopied; /* the last block for the lost node that this node cannot copy */
};

enum content { CONTENT_UNREAD, CONTENT_NOTHING, CONTENT_SHARES, CONTENT_OBJECTS };

/* Objects and statements share no block, apart from the notice with which a replacement begins. A hidden group's shares count
   as nothing, since makeup_returned has them passed on again. Sets serving->place. */
static enum content content_of(struct serving *serving, uint64_t seq) {
    struct engine *engine = serving->engine;
    struct page page;
    struct item item;
    struct bytes encoded;
    if (!recall_place_find(engine, serving->retired->id, seq, &serving->place)) return CONTENT_UNREAD;
    for (uint64_t cursor = serving->place.cursor; recall_page_next(engine, &serving->place, &cursor, &page);) {
        buf_clear(&serving->page);
        buf_put(&serving->page, page.plain);
        if (serving->page.failed) return CONTENT_UNREAD;
        for (struct cursor walk = cursor_of(bytes_of_buf(&serving->page)); block_frame_next(&walk, &encoded);) {
            if (encoded.size == 0 || item_decode(&item, encoded) != OK) continue;
            if (bytes_equal_text(item.type, SHARE_TYPE) && !group_pass_has(engine, item.text)) return CONTENT_SHARES;
            if (!statement_is(item.type)) return CONTENT_OBJECTS;
        }
    }
    return CONTENT_NOTHING;
}

static void unread_note(struct serving *serving, uint64_t seq, bool over) {
    const uint8_t *node_id = serving->retired->id;
    if (spans_add(&serving->unread, seq, seq + 1) != OK) serving->gap = GAP_UNKNOWN;
    if (over || copied_block(serving->engine, node_id, seq)) return;
    if (spans_add(&serving->lacked, seq, seq + 1) != OK) serving->gap = GAP_UNKNOWN;
}

static void block_serve(void *context, const struct entry *entry, const struct block_body *body) {
    const uint8_t *node_id = entry->node_id;
    const uint64_t seq = entry->seq;
    struct serving *serving = context;
    struct engine *engine = serving->engine;
    const struct addressed *block = address_of(engine, node_id, seq);
    const bool reads = sent_to_node(&block->readers, serving->heir), known = reads || block->has_readers;
    /* makeup_returned queues what went to the agency without the lost node, but finds no copy that only the agency can read. */
    if (!reads && sent_to_agency(engine, &block->readers, serving->agency->id)) {
        const uint64_t first = recall_first_block(engine, node_id, seq, NULL);
        if (copied_block(engine, node_id, first)) unread_note(serving, first, true);
    }
    if (known && !reads) return;
    const enum content content = content_of(serving, seq);
    const bool over = body->expires_ms <= engine_wall_ms(engine) || gossip_recalled(engine->gossip, node_id, seq);
    if (content == CONTENT_UNREAD && reads) {
        unread_note(serving, recall_first_block(engine, node_id, seq, NULL), over);
        return;
    }
    if (content == CONTENT_NOTHING || (content == CONTENT_UNREAD && over)) return;
    if (!known) serving->gap = GAP_UNKNOWN;
    if (reads && content == CONTENT_OBJECTS)
        recall_remains_owe(engine, serving->batch, &serving->place, NULL, serving->agency->id, OWED_UNSENT);
    if (!reads || content != CONTENT_SHARES) return;
    const enum err err = reshare_again(engine, serving->batch, &serving->place, serving->agency->id, serving->heir);
    if (err != OK && serving->uncopied == 0) serving->uncopied = seq;
}

/* Queues the items from where this node has them: the original of a partner's copy, or its own copy of an original. */
static void originals_serve(void *context, const struct copied_run *run) {
    struct serving *serving = context;
    struct engine *engine = serving->engine;
    if (!spans_has(&serving->unread, run->copy)) return;
    struct recall items = lost_originals(run);
    const enum lost_items found = lost_items_owe(engine, serving->batch, run->node_id, &items, serving->agency->id, OWED_UNSENT);
    if (found == LOST_ITEMS_ELSEWHERE && !gossip_recalled(engine->gossip, run->node_id, items.block) &&
        copied_block(engine, serving->retired->id, run->copy))
        serving->gap = GAP_UNKNOWN;
    if (found == LOST_ITEMS_OWED && spans_remove(&serving->lacked, run->copy, run->copy + 1) != OK) serving->gap = GAP_UNKNOWN;
}

/* Without an answer the heir asks again. Secrets need ML-KEM, which costs an entry in this node's log. So does every answer, or
   relays would see whether the heir's agency has been a reader. */
static void answer(struct engine *engine, struct store_batch *batch, const struct agency *agency, const uint8_t *heir,
                   struct gaps_told told) {
    if (told.rows.size == 0) return;
    const struct statement statement = {.type = GAPS_TYPE,
                                        .schema = gaps_told_schema(),
                                        .record = &told,
                                        .agencies = agency->id,
                                        .agency_count = 1,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .only_link = true,
                                        .node_id = heir,
                                        .needs = sealing_node(engine, agency->id, heir) & STRENGTH_ML_KEM};
    (void)statement_publish(engine, batch, &statement);
}

void gaps_copy(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms) {
    struct gossip_log_view log;
    uint8_t row[GAP_TOLD_BYTES] = {[NODE_ID_BYTES] = GAP_NONE};
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    if (!agency) return;
    makeup_returned(engine, batch, agency, node_id, since_ms);
    memcpy(row, engine->node_id, NODE_ID_BYTES);
    if (agency != gossip_agency(engine->gossip, 0))
        answer(engine, batch, agency, node_id, (struct gaps_told){bytes_of(row, sizeof row)});
}

void gaps_serve(struct engine *engine, struct store_batch *batch, const uint8_t heir[static NODE_ID_BYTES], uint64_t since_ms) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct serving serving = {.engine = engine, .batch = batch, .heir = heir};
    struct gossip_log_view log;
    uint8_t rows[AGENCY_NODES_MAX * GAP_TOLD_BYTES];
    struct gaps_told told = {bytes_of(rows, 0)};
    if (!gossip_log_find(engine->gossip, heir, &log)) return;
    serving.agency = engine_agency(engine, log.agency_id);
    if (!serving.agency || serving.agency == own) return; /* an own node asks the readers (lost_epochs.h) */
    for (serving.retired = own->nodes; serving.retired < own->nodes + own->node_count; serving.retired++) {
        if (!serving.retired->revoked) continue;
        serving.uncopied = 0;
        serving.gap = GAP_NONE;
        if (!makeup_blocks(engine, serving.retired, since_ms, block_serve, &serving)) serving.gap = GAP_UNKNOWN;
        if (serving.unread.count > 0 && copied_by(engine, serving.retired->id, originals_serve, &serving) != OK)
            serving.gap = GAP_UNKNOWN;
        if (serving.lacked.count > 0) serving.gap = GAP_UNKNOWN; /* they may have only statements, or replaced versions */
        spans_free(&serving.unread);
        spans_free(&serving.lacked);
        memcpy(rows + told.rows.size, serving.retired->id, NODE_ID_BYTES);
        rows[told.rows.size + NODE_ID_BYTES] = (uint8_t)serving.gap;
        put_be64(rows + told.rows.size + GAP_ROW_BYTES, serving.uncopied);
        told.rows.size += GAP_TOLD_BYTES;
    }
    buf_free(&serving.page);
    answer(engine, batch, serving.agency, heir, told);
}
