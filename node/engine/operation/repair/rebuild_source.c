#include "node/engine/operation/repair/rebuild.h"

#include "node/engine/operation/repair/losses.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"

/* An unreadable row fails the repair, which would otherwise fetch recalled items again. */
static bool row_get(struct rebuild_source *source, struct row_key key) {
    bool found;
    buf_clear(&source->row);
    const enum err err = rows_get(source->store, key, &source->row, &found);
    if (source->err == OK) source->err = err;
    return found;
}

static bool entry_get(struct rebuild_source *source, struct salvage_block *out, uint64_t seq, struct block_body *body) {
    struct entry entry;
    bool verified;
    buf_clear(&source->entry);
    if (store_entry(source->store, out->node_id, seq, &source->entry, &verified) != OK ||
        entry_parse(&entry, bytes_of_buf(&source->entry)) != OK || entry.type != ENTRY_BLOCK ||
        block_body_read(body, entry.body) != OK)
        return false;
    memcpy(out->agency_id, entry.agency_id, AGENCY_ID_BYTES);
    if (out->time_ms == 0) out->time_ms = entry.time_ms < source->now_ms ? entry.time_ms : source->now_ms;
    out->expires_ms = body->expires_ms;
    return true;
}

static bool payload_open(struct rebuild_source *source, const uint8_t *node_id, uint64_t seq, const struct block_body *body) {
    buf_clear(&source->payload);
    block_reset(source->block);
    const uint8_t *secret =
        row_get(source, ROW_KEY(ROW_EPOCH, node_id, body->epoch_seq)) ? epochs_row_secret(bytes_of_buf(&source->row)) : NULL;
    return secret && store_payload(source->store, node_id, seq, &source->payload) == OK &&
           block_open(source->block, bytes_of_buf(&source->payload), &body->seal, secret, body->index) == OK;
}

/* A replacement begins with a notice. Its alias has the holder's number, and the place there of each of its other items. */
static bool items_take(struct rebuild_source *source, struct salvage_block *out, uint64_t seq) {
    const bool own = seq == out->seq;
    struct bytes item;
    uint32_t index = 0;
    if (!own && !row_get(source, ROW_KEY(ROW_ALIAS, out->node_id, seq))) return false;
    struct cursor alias = cursor_of(bytes_of_buf(&source->row));
    if (!own && cursor_u64(&alias) != out->seq) return false;
    for (size_t i = 0; i < block_frame_count(source->block); i++) {
        const struct rank rank = rank_of_note(block_note_of(block_frame_at(source->block, i).packed));
        for (struct cursor items = cursor_of(block_frame_plain(source->block, i)); block_frame_next(&items, &item); index++) {
            const uint32_t place = own ? index : index > 0 && alias.left >= 2 ? cursor_u16(&alias) : UINT32_MAX;
            if (place >= out->count) continue;
            out->items[place] = item;
            out->ranks[place] = rank;
        }
    }
    return true;
}

/* --- what is not found --- */

/* Did this node make the row itself, when it removed some of the block's items? Then the author still has the payload. */
static bool barred_here(struct rebuild_source *source, const uint8_t *node_id, const struct recall_row *row) {
    struct recall recall;
    struct entry entry;
    bool verified;
    buf_clear(&source->entry);
    const bool by_author = store_entry(source->store, node_id, row->by, &source->entry, &verified) == OK &&
                           entry_parse(&entry, bytes_of_buf(&source->entry)) == OK && entry.type == ENTRY_RECALL &&
                           recall_read(&recall, entry.seq, entry.body) == OK && recall.block == row->recall.block;
    return row->by == row->recall.block + 1 && !by_author;
}

/* Would all that this node has removed of the block be removed again? Not if ends are lost, or an earlier release kept none. Nor
   after a limit of retention, which counts from the arrival. */
static bool removals_repeat(struct rebuild_source *source, const struct salvage_block *block, const struct recall_row *row) {
    uint64_t converted[3] = {0}, limits_ms[TLP_RED + 1] = {0};
    if (source->state_lost || row->reader == OURS_YES) return false;
    if (rows_get_numbers(source->store, ROW_KEY(ROW_CONVERTED), converted, 3, NULL) != OK) return false;
    if (rows_get_numbers(source->store, ROW_KEY(ROW_RETENTION), limits_ms, TLP_RED + 1, NULL) != OK) return false;
    for (size_t label = 0; label <= TLP_RED; label++)
        if (limits_ms[label] != 0 && block->time_ms + limits_ms[label] <= source->now_ms) return false;
    return row->noted_ms >= converted[1];
}

static uint64_t marked_count(const struct recall *recall) {
    uint64_t count = 0;
    for (size_t i = 0; i < recall->map_bytes; i++) count += (uint64_t)__builtin_popcount(recall->map[i]);
    return count;
}

static uint64_t epoch_ms(struct rebuild_source *source, const struct salvage_block *block, uint64_t epoch) {
    struct entry entry;
    bool verified;
    buf_clear(&source->entry);
    const bool known = store_entry(source->store, block->node_id, epoch, &source->entry, &verified) == OK &&
                       entry_parse(&entry, bytes_of_buf(&source->entry)) == OK;
    return known ? entry.time_ms : block->time_ms;
}

/* The items are missing, and last stood in block `seq`. `body`: null if its entry is missing too. `row`: its bar, or null. */
static enum salvage_answer loss_note(struct rebuild_source *source, const struct salvage_block *block, uint64_t seq,
                                     const struct block_body *body, const struct recall_row *row) {
    const uint64_t removed = row ? marked_count(&row->recall) : 0;
    if (removed >= block->count) return SALVAGE_GONE;
    const bool fetched = (!body || body->expires_ms > source->now_ms) && (!row || (body && removals_repeat(source, block, row)));
    struct loss loss = {.block = block->seq,
                        .awaited = fetched ? seq : 0,
                        .count = fetched ? block->count - removed : block->lacking,
                        .written_ms = body ? epoch_ms(source, block, body->epoch_seq) : 0,
                        .repaired_ms = source->now_ms};
    memcpy(loss.node_id, block->node_id, NODE_ID_BYTES);
    if (body) memcpy(loss.agency_id, block->agency_id, AGENCY_ID_BYTES);
    if (row) loss.barred = bytes_of(row->recall.map, row->recall.map_bytes);
    if (source->err != OK) return SALVAGE_GONE;
    struct store_batch *batch = store_batch_new(source->store);
    loss_put(batch, &loss);
    if (fetched) store_batch_payload_delete(batch, block->node_id, seq); /* only a payload that arrives is read */
    if (fetched && row) rows_drop(batch, ROW_KEY(ROW_RECALL, block->node_id, seq));
    const enum err err = salvage_commit(source->store, batch);
    if (source->err == OK) source->err = err;
    return fetched ? SALVAGE_FETCH : SALVAGE_GONE;
}

/* What came by a one-way link comes again by rotation. */
static enum salvage_answer carried_loss_note(struct rebuild_source *source) {
    struct store_batch *batch = store_batch_new(source->store);
    rows_put(batch, ROW_KEY(ROW_INWARD_REPAIRED), bytes_of_text("1"));
    const enum err err = salvage_commit(source->store, batch);
    if (source->err == OK) source->err = err;
    return SALVAGE_GONE;
}

enum salvage_answer rebuild_source_find(void *context, struct salvage_block *out) {
    struct rebuild_source *source = context;
    struct block_body body;
    struct recall_row row;
    uint64_t cursor;
    uint32_t items;
    out->time_ms = 0;
    if (store_carried(out->node_id)) return carried_loss_note(source);
    for (uint64_t seq = out->seq;; seq = row.recall.replacement) {
        /* A replacement with pages of its own has all that is left. */
        if (seq != out->seq && store_block(source->store, out->node_id, seq, &cursor, &items)) return SALVAGE_HERE;
        const bool known = entry_get(source, out, seq, &body);
        if (known && payload_open(source, out->node_id, seq, &body) && items_take(source, out, seq)) return SALVAGE_HERE;
        if (!row_get(source, ROW_KEY(ROW_RECALL, out->node_id, seq)) || recall_row_read(&row, bytes_of_buf(&source->row)) != OK)
            return loss_note(source, out, seq, known ? &body : NULL, NULL);
        if (row.recall.replacement > seq) continue;
        return barred_here(source, out->node_id, &row) ? loss_note(source, out, seq, known ? &body : NULL, &row) : SALVAGE_GONE;
    }
}
