/* Up to release 0.3.0 a node kept its recalls and their receipts for itself, under the number of the block. A block of a lost node
   had a keyed hash in place of the number. */
#include "node/engine/operation/migrations/recalled_import.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

SCHEMA_FOR(receipt);
LAYOUT_WITH(receipt, 5, NULL, IS8(1), U8(state, 0, RECALL_KEPT), U64(count), U64(withdrawn_ms), U64(erased_ms), FIXED(via));

struct import {
    struct engine *engine;
    const uint8_t *node_id;
    const struct row_kind *kind;
    bool kept; /* this pass takes the receipts that say "kept": they come last, since their time is not that of the withdrawal */
    enum err err;
};

static struct own_block block_of(const struct import *import, uint64_t number) {
    struct own_block block = {.seq = number};
    SCOPED struct buf lost = {0};
    const bool other = number >> 63 && rows_get_or_halt(import->engine, ROW_KEY(ROW_LOST_RECALLED, number), &lost) &&
                       lost.size == NODE_ID_BYTES + 8;
    memcpy(block.node_id, other ? lost.data : import->node_id, NODE_ID_BYTES);
    if (other) block.seq = get_be64(lost.data + NODE_ID_BYTES);
    return block;
}

/* Makes the fact of a block's recall, and the receipt of the node that made it. ERR_NOT_FOUND: it belongs to an earlier node. */
static enum err block_import(const struct import *import, uint64_t number, bool named, struct bytes reason) {
    struct engine *engine = import->engine;
    const struct own_block block = block_of(import, number);
    struct recall_row row;
    SCOPED struct buf value = {0};
    enum err err = recall_row_get(engine, block.node_id, block.seq, &row);
    if (err != OK) return err;
    struct own_recall recalled = {.time_ms = row.noted_ms, .by_seq = row.by, .named = named, .reason = reason};
    struct receipt own = {.state = row.state,
                          .count = row.count,
                          .withdrawn_ms = row.withdrawn_ms,
                          .erased_ms = row.erased_ms,
                          .index = RECEIPT_DIRECT};
    memcpy(recalled.by, import->node_id, NODE_ID_BYTES);
    memcpy(own.node_id, import->node_id, NODE_ID_BYTES);
    if (!rows_get_or_halt(engine, ROW_KEY(ROW_RECALL_SECRECY, number), &value) ||
        !secrecy_read(&recalled.source, bytes_of_buf(&value)))
        recalled.source = secrecy_unknown();
    if (own.state == RECALL_ERASED && rows_get_or_halt(engine, ROW_KEY(ROW_HOLDS_OF_BLOCK, block.node_id, block.seq), NULL))
        own.state = RECALL_KEPT;
    if (block.seq != number) err = sent_audience_of_all(engine, NULL, &recalled.told);
    if (err == OK) err = recalled_put(engine, NULL, block, &recalled);
    return err == OK ? receipt_keep(engine, NULL, block, &own) : err;
}

static bool result_note(struct import *import, enum err err) {
    if (err != ERR_NOT_FOUND) import->err = err;
    return import->err == OK;
}

/* A recall of expired objects names none. */
static bool row_take(void *context, const struct stored_row *row) {
    return result_note(context, block_import(context, row->numbers[0], false, bytes_of(NULL, 0)));
}

static bool object_take(void *context, const struct stored_row *row) {
    struct import *import = context;
    const uint64_t mark = row->numbers[0];
    const uint64_t number = row->numbers[1];
    struct recalled_object object;
    if (!recalled_object_read(&object, row->value) || object.reason.size > RECALL_REASON_BYTES_MAX) return true;
    enum err err = block_import(import, number, true, object.cause == RECALL_BY_ERASURE ? bytes_of(NULL, 0) : object.reason);
    if (err == OK) err = recalled_object_put(import->engine, NULL, block_of(import, number), mark, &object);
    return result_note(import, err);
}

/* The key's text is a relayed receipt's index, and a suffix for the state. */
static bool receipt_take(void *context, const struct stored_row *row) {
    struct import *import = context;
    struct receipt receipt;
    if (schema_read(&receipt, receipt_schema(), row->value) != OK || (receipt.state == RECALL_KEPT) != import->kept) return true;
    memcpy(receipt.node_id, row->id, NODE_ID_BYTES);
    receipt.round = 0;
    receipt.index = import->kind == ROW_RELAYED_RECEIPT ? (uint16_t)strtoul(row->text, NULL, 16) : RECEIPT_DIRECT;
    return result_note(import, receipt_keep(import->engine, NULL, block_of(import, row->numbers[0]), &receipt));
}

static void rows_take(struct import *import, struct row_range range, rows_visitor *take) {
    import->kind = range.kind;
    const enum err err = import->err == OK ? rows_each(import->engine->store, range, take, import) : OK;
    if (err != OK) import->err = err;
}

enum err recalled_import(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct import import = {.engine = engine, .node_id = node_id};
    uint64_t done = 1;
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_RECALLS_SHARED), &done, 1, &found);
    if (err != OK || found) return err;
    rows_take(&import, ROW_RANGE(ROW_RECALL, node_id), row_take);
    rows_take(&import, ROW_RANGE(ROW_RECALLED), object_take);
    for (int pass = 0; pass < 2; pass++) {
        import.kept = pass == 1;
        rows_take(&import, ROW_RANGE(ROW_RECEIPT), receipt_take);
        rows_take(&import, ROW_RANGE(ROW_RELAYED_RECEIPT), receipt_take);
    }
    if (import.err != OK) return import.err;
    memory_work(engine); /* the facts come before the flag */
    struct store_batch *batch = store_batch_new(engine->store);
    done = 1;
    rows_put_numbers(batch, ROW_KEY(ROW_RECALLS_SHARED), &done, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}
