#include "node/engine/holdings/objects/recall_text.h"

#include "gossip/records/item.h"
#include "gossip/codec/schema_table.h"

struct schema_list recall_items_pack(struct buf *out, const uint8_t *marked) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < BLOCK_ITEMS_MAX; i++)
        if (marked[i / 8] >> i % 8 & 1) {
            pack_write_uint(out, i);
            count++;
        }
    return (struct schema_list){count, bytes_of_buf(out)};
}

SCHEMA(recalled_object, UINT(time_ms), UINT(cause), STR(reason));

static bool notice_sound(const void *record) {
    const struct recall_notice *notice = record;
    struct pack_reader items = pack_reader_of(notice->items.values);
    for (uint64_t i = 0, least = 0; i < notice->items.count; i++) {
        uint64_t item = pack_read_uint(&items);
        if (item < least) return false;
        least = item + 1;
    }
    return true;
}

SCHEMA_WITH(recall_notice, 0, notice_sound, IS(1), UINT(block, 1), UINT(cause, RECALL_BY_AUTHOR, RECALL_BY_ERASURE), UINT(time_ms),
            STR(reason, 0, RECALL_REASON_BYTES_MAX), UINTS(items, 0, BLOCK_ITEMS_MAX - 1), STRS(ids, 0, ITEM_ID_BYTES_MAX));

static bool receipt_sound(const void *record) {
    static const uint8_t none[AGENCY_ID_BYTES];
    const struct recall_receipt *receipt = record;
    bool via = memcmp(receipt->via, none, AGENCY_ID_BYTES) != 0;
    return receipt->form == RECALL_RECEIPT_PASSED_ON ? via : !via && receipt->index == 0;
}

SCHEMA_EITHER(recall_receipt, 6, receipt_sound, UINT(form, RECALL_RECEIPT, RECALL_RECEIPT_PASSED_ON), FIXED(node_id), UINT(block),
              UINT(count), UINT(state, RECALL_WITHDRAWN, RECALL_DOUBTED), UINT(time_ms), FIXED(via),
              UINT(index, 0, BLOCK_ITEMS_MAX - 1));

SCHEMA(recall_receipt_ask, IS(1), FIXED(node_id), UINT(block), FIXED_OR_EMPTY(via), UINT(index, 0, UINT16_MAX));
