#include "node/engine/admin/rebuild.h"

#include "node/engine/objects/recall_rows.h"
#include "node/engine/ownlog/epochs.h"
#include "node/store/keys.h"

static bool row_get(struct rebuild_source *source, const char *prefix, const uint8_t *node_id, uint64_t seq) {
    char name[RECALL_META_BYTES + 1];
    recall_meta_name(name, prefix, node_id, seq);
    buf_clear(&source->row);
    return store_meta(source->store, name, &source->row) == OK;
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
        row_get(source, META_EPOCH, node_id, body->epoch_seq) ? epochs_row_secret(bytes_of_buf(&source->row)) : NULL;
    return secret && store_payload(source->store, node_id, seq, &source->payload) == OK &&
           block_open(source->block, bytes_of_buf(&source->payload), &body->seal, secret, body->index) == OK;
}

/* A replacement begins with a notice. Its alias has the holder's number, and the place there of each of its other items. */
static bool items_take(struct rebuild_source *source, struct salvage_block *out, uint64_t seq) {
    const bool own = seq == out->seq;
    struct bytes item;
    uint32_t index = 0;
    if (!own && !row_get(source, META_ALIAS, out->node_id, seq)) return false;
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

enum salvage_answer rebuild_source_find(void *context, struct salvage_block *out) {
    struct rebuild_source *source = context;
    struct block_body body;
    struct recall_row row;
    uint64_t cursor;
    uint32_t items;
    out->time_ms = 0;
    for (uint64_t seq = out->seq;; seq = row.recall.replacement) {
        /* A replacement with pages of its own has all that is left. */
        if (seq != out->seq && store_block(source->store, out->node_id, seq, &cursor, &items)) return SALVAGE_HERE;
        const bool known = entry_get(source, out, seq, &body);
        if (known && payload_open(source, out->node_id, seq, &body) && items_take(source, out, seq)) return SALVAGE_HERE;
        if (!row_get(source, META_RECALL, out->node_id, seq) || recall_row_read(&row, bytes_of_buf(&source->row)) != OK) {
            if (known && body.expires_ms <= source->now_ms) return SALVAGE_GONE;
            /* Only a payload that arrives is read. */
            struct store_batch *batch = store_batch_new(source->store);
            if (batch) store_batch_payload_delete(batch, out->node_id, seq);
            if (source->err == OK) source->err = salvage_commit(source->store, batch);
            return SALVAGE_FETCH;
        }
        if (row.recall.replacement <= seq) return SALVAGE_GONE;
    }
}
