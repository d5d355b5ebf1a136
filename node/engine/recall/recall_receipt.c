#include "node/engine/runtime/runtime.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/recall/lost_recall.h"
#include "node/engine/recall/recalls.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <string.h>

/* Stores the readers' receipts for blocks that this node recalled. */

/* A reader's receipts may arrive in any order, and the second may arrive while the first is being written. So each state has its
   own key, and none overwrites another: the bare key for "erased", and a suffix for "withdrawn" and "kept". */
static const char *const suffixes[] = {[RECALL_WITHDRAWN] = "/w", [RECALL_ERASED] = "", [RECALL_KEPT] = "/k"};

static void receipt_name(char out[static 72], uint64_t block, const uint8_t *node_id, enum recall_state state) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, 72, META_RECEIPT "%016llx/%s%s", (unsigned long long)block, hex, suffixes[state]);
}

static void relayed_receipt_name(char out[static 72], uint64_t block, const uint8_t *node_id, uint32_t index,
                                 enum recall_state state) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, 72, META_RELAYED_RECEIPT "%016llx/%s/%04x%s", (unsigned long long)block, hex, index, suffixes[state]);
}

LAYOUT_WITH(receipt, 5, NULL, IS8(1), U8(state, 0, RECALL_KEPT), U64(count), U64(withdrawn_ms), U64(erased_ms), FIXED(via));

/* Merges two receipts of one reader. */
static void receipt_join(struct receipt *into, const struct receipt *from) {
    static const unsigned order[] = {[RECALL_NOTED] = 0, [RECALL_WITHDRAWN] = 1, [RECALL_KEPT] = 2, [RECALL_ERASED] = 3};
    if (order[into->state] < order[from->state]) into->state = from->state;
    if (into->count < from->count) into->count = from->count;
    if (into->withdrawn_ms == 0) into->withdrawn_ms = from->withdrawn_ms;
    if (into->erased_ms == 0) into->erased_ms = from->erased_ms;
    memcpy(into->via, from->via, AGENCY_ID_BYTES);
}

static void receipt_get(struct engine *engine, uint64_t block, const uint8_t *node_id, struct receipt *out) {
    static const enum recall_state said[] = {RECALL_WITHDRAWN, RECALL_KEPT, RECALL_ERASED};
    *out = (struct receipt){0};
    for (size_t i = 0; i < sizeof said / sizeof *said; i++) {
        struct buf value = {0};
        struct receipt receipt;
        char name[72];
        receipt_name(name, block, node_id, said[i]);
        if (store_meta(engine->store, name, &value) == OK && receipt_read(&receipt, bytes_of_buf(&value)))
            receipt_join(out, &receipt);
        buf_free(&value);
    }
}

/* A relayed receipt names an object by its position in an earlier block. Finds the block and index at which the object was
   recalled. False: it was not recalled. */
static bool relayed_receipt_place(struct engine *engine, uint64_t *block, uint32_t *index) {
    struct recall_row row;
    while (recall_row_get(engine, engine->node_id, *block, &row) == OK) {
        if (recall_marked(&row.recall, *index)) return true;
        if (row.recall.replacement <= *block) return false; /* block numbers must increase, so the loop ends */
        *index = recall_index_behind(&row.recall, *index);
        *block = row.recall.replacement;
    }
    return false;
}

/* Did this node make the recall? A recall for a lost node is stored under the block's mark (lost_recall.h). */
static bool asked_for(struct engine *engine, struct recall_receipt *said) {
    struct recall_row row;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t block;
    if (memcmp(said->node_id, engine->node_id, NODE_ID_BYTES) != 0) {
        said->block = lost_recall_mark(engine, said->node_id, said->block);
        return said->form == RECALL_RECEIPT && lost_recall_block(engine, said->block, node_id, &block);
    }
    if (said->form == RECALL_RECEIPT_PASSED_ON && !relayed_receipt_place(engine, &said->block, &said->index)) return false;
    return recall_row_get(engine, engine->node_id, said->block, &row) == OK;
}

void recall_receipt_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct recall_receipt said;
    struct receipt receipt = {0};
    struct buf value = {0};
    char name[72];
    if (!recall_receipt_read(&said, seen->item->text) || !asked_for(engine, &said)) return;
    if (said.form == RECALL_RECEIPT_PASSED_ON)
        relayed_receipt_name(name, said.block, seen->node_id, said.index, said.state);
    else
        receipt_name(name, said.block, seen->node_id, said.state);
    receipt.state = said.state, receipt.count = said.count;
    *(said.state == RECALL_ERASED ? &receipt.erased_ms : &receipt.withdrawn_ms) = said.time_ms;
    memcpy(receipt.via, said.via, AGENCY_ID_BYTES);
    receipt_write(&value, &receipt);
    if (!value.failed) store_batch_meta(batch, name, bytes_of_buf(&value));
    buf_free(&value);
    recall_due_again(engine, said.block);
}

/* --- reading the receipts of a recalled block --- */

/* The readers of a lost node's block are not known: all nodes were told of the recall, and all send receipts. */
static void nodes_put(const struct engine *engine, struct buf *out) {
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; k < agency->node_count; k++)
            if (!agency->nodes[k].revoked) buf_put_raw(out, agency->nodes[k].id, NODE_ID_BYTES);
    }
}

void recall_readers(struct engine *engine, uint64_t block, recall_reader *visit, void *context) {
    struct buf readers = {0};
    uint8_t lost[NODE_ID_BYTES];
    uint64_t seq = block;
    if (lost_recall_block(engine, block, lost, &seq))
        nodes_put(engine, &readers);
    else if (recall_block_readers(engine, block, &readers) != OK)
        buf_clear(&readers);
    for (size_t at = 0; at + NODE_ID_BYTES <= readers.size; at += NODE_ID_BYTES) {
        struct receipt receipt;
        if (memcmp(readers.data + at, engine->node_id, NODE_ID_BYTES) == 0) continue;
        receipt_get(engine, block, readers.data + at, &receipt);
        visit(context, seq, readers.data + at, &receipt);
    }
    buf_free(&readers);
}

struct reader_state recall_reader_state(const struct engine *engine, const uint8_t *node_id, const struct receipt *receipt) {
    static const char *const texts[] = {"not reached", "withdrawn", "erased", "kept: court order"};
    struct gossip_log_view log;
    const bool answered = receipt->state == RECALL_ERASED || receipt->state == RECALL_KEPT;
    if (answered || memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return (struct reader_state){texts[receipt->state], !answered};
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const struct agency_node *node = agency ? agency_node_find(agency, node_id) : NULL;
    if (!node) return (struct reader_state){"not pinned: may still have it", false};
    if (node->revoked) return (struct reader_state){"revoked: may still have it", false};
    return (struct reader_state){texts[receipt->state], true};
}

#define THIRD_READER_CHARS (sizeof META_RELAYED_RECEIPT - 1 + 17)           /* characters before the reader's id in a key */
#define THIRD_NAME_CHARS   (THIRD_READER_CHARS + 2 * NODE_ID_BYTES + 1 + 4) /* key length without the state suffix */

/* The receipts for one reader and object have consecutive keys. */
struct thirds {
    uint64_t block;
    recall_reader *visit;
    void *context;
    char name[THIRD_NAME_CHARS + 1]; /* key of the receipts read last; empty: none yet */
    struct receipt receipt;
};

static void relayed_receipt_visit(const struct thirds *thirds) {
    uint8_t node_id[NODE_ID_BYTES];
    if (thirds->name[0] && hex_decode(node_id, NODE_ID_BYTES, bytes_of(thirds->name + THIRD_READER_CHARS, 2 * NODE_ID_BYTES)))
        thirds->visit(thirds->context, thirds->block, node_id, &thirds->receipt);
}

static bool relayed_receipt_join(void *context, const char *key, struct bytes value) {
    struct thirds *thirds = context;
    struct receipt receipt;
    if (strlen(key) < THIRD_NAME_CHARS || !receipt_read(&receipt, value)) return true;
    if (strncmp(thirds->name, key, THIRD_NAME_CHARS) != 0) {
        relayed_receipt_visit(thirds);
        snprintf(thirds->name, sizeof thirds->name, "%.*s", (int)THIRD_NAME_CHARS, key);
        thirds->receipt = (struct receipt){0};
    }
    receipt_join(&thirds->receipt, &receipt);
    return true;
}

void recall_thirds(struct engine *engine, uint64_t block, recall_reader *visit, void *context) {
    struct thirds thirds = {.block = block, .visit = visit, .context = context};
    char prefix[64];
    snprintf(prefix, sizeof prefix, META_RELAYED_RECEIPT "%016llx/", (unsigned long long)block);
    if (store_meta_each(engine->store, prefix, relayed_receipt_join, &thirds) != OK)
        engine_notice(engine, "the relayed receipts cannot be read");
    relayed_receipt_visit(&thirds);
}
