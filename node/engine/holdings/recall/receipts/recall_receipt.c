/* Sends this node's receipts for recalls, and keeps those that this agency gets. */
#include "node/engine/holdings/recall/receipts/receipts.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"

#include <string.h>

/* A receipt's key: the first bytes of the block's node 4, the block 6, the first bytes of the reader 12, the index 2. */
#define BLOCK_BYTES 10

/* The value. Its first fields only rise, so that the greater of two values is the one that has come further. */
struct kept_receipt {
    uint32_t round;
    uint8_t step;
    uint64_t erased_ms, withdrawn_ms, count;
    uint8_t node_id[NODE_ID_BYTES], via[AGENCY_ID_BYTES];
};
SCHEMA_FOR(kept_receipt);
SCHEMA(kept_receipt, UINT(round), UINT(step, 0, 4), UINT(erased_ms), UINT(withdrawn_ms), UINT(count), FIXED(node_id),
       FIXED_OR_EMPTY(via));

static const enum recall_state STEPS[] = {RECALL_NOTED, RECALL_WITHDRAWN, RECALL_KEPT, RECALL_ERASED, RECALL_DOUBTED};

static bool is_erased(enum recall_state state) { return state == RECALL_ERASED || state == RECALL_DOUBTED; }

static struct bytes block_prefix(uint8_t key[static MEMORY_KEY_BYTES_MAX], struct own_block block) {
    put_be64(key + 2, block.seq);
    memcpy(key, block.node_id, 4);
    return bytes_of(key, BLOCK_BYTES);
}

/* --- keeping --- */

enum err receipt_keep(struct engine *engine, struct store_batch *batch, struct own_block block, const struct receipt *receipt) {
    struct kept_receipt held, kept = {receipt->round, 0, receipt->erased_ms, receipt->withdrawn_ms, receipt->count, {0}, {0}};
    struct buf value = {0};
    uint8_t key[MEMORY_KEY_BYTES_MAX];
    block_prefix(key, block);
    memcpy(key + BLOCK_BYTES, receipt->node_id, 12);
    put_be16(key + 22, receipt->index);
    while (STEPS[kept.step] != receipt->state) kept.step++;
    memcpy(kept.node_id, receipt->node_id, NODE_ID_BYTES);
    memcpy(kept.via, receipt->via, AGENCY_ID_BYTES);
    enum err err = memory_get(engine, FACT_RECEIPT, bytes_of(key, sizeof key), &value);
    if (err == OK && kept_receipt_read(&held, bytes_of_buf(&value)) && held.round == kept.round) {
        if (held.step > kept.step) kept.step = held.step;
        if (held.count > kept.count) kept.count = held.count;
        if (held.erased_ms != 0) kept.erased_ms = held.erased_ms;
        if (held.withdrawn_ms != 0) kept.withdrawn_ms = held.withdrawn_ms;
    }
    buf_free(&value);
    if (err == OK || err == ERR_NOT_FOUND)
        err = memory_put_record(engine, batch, FACT_RECEIPT, bytes_of(key, sizeof key), kept_receipt_schema(), &kept);
    recall_due_again(engine, block.seq);
    return err;
}

void receipt_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    if (fact->key.size == MEMORY_KEY_BYTES_MAX) recall_due_again(engine, get_be64(fact->key.data + 2) & (UINT64_MAX >> 16));
}

struct each {
    receipt_visit *visit;
    void *context;
};

static bool each_visit(void *context, const struct memory_fact *fact) {
    const struct each *each = context;
    struct kept_receipt kept;
    if (fact->key.size != MEMORY_KEY_BYTES_MAX || !kept_receipt_read(&kept, fact->value)) return true;
    struct receipt receipt = {.round = kept.round,
                              .state = STEPS[kept.step],
                              .count = kept.count,
                              .withdrawn_ms = kept.withdrawn_ms,
                              .erased_ms = kept.erased_ms,
                              .index = (uint16_t)(fact->key.data[22] << 8 | fact->key.data[23])};
    memcpy(receipt.node_id, kept.node_id, NODE_ID_BYTES);
    memcpy(receipt.via, kept.via, AGENCY_ID_BYTES);
    each->visit(each->context, &receipt);
    return true;
}

enum err receipts_each(const struct engine *engine, struct own_block block, receipt_visit *visit, void *context) {
    struct each each = {visit, context};
    uint8_t key[MEMORY_KEY_BYTES_MAX];
    return memory_each(engine, FACT_RECEIPT, block_prefix(key, block), each_visit, &each);
}

/* A reader's copy for this node may be faster than the recall itself. */
static bool is_reader(struct engine *engine, struct own_block block, const uint8_t *node_id) {
    struct sent_readers readers = {0};
    const bool reads = sent_readers(engine, block.node_id, block.seq, &readers) == OK && sent_to_node(&readers, node_id);
    sent_readers_free(&readers);
    return reads;
}

/* Keeps a receipt if it answers a recall of this agency. A relayed one names its object by the place in an earlier block. */
static void said_keep(struct engine *engine, struct store_batch *batch, const uint8_t *reader, const struct recall_receipt *said) {
    struct own_block block = {.seq = said->block};
    struct receipt receipt = {.state = said->state, .count = said->count};
    struct own_recall recalled = {0};
    struct buf text = {0};
    const bool here = memcmp(said->node_id, engine->node_id, NODE_ID_BYTES) == 0, direct = said->form == RECALL_RECEIPT;
    uint32_t index = direct ? RECEIPT_DIRECT : said->index;
    memcpy(block.node_id, said->node_id, NODE_ID_BYTES);
    if (!here && !agency_node_find(gossip_agency(engine->gossip, 0), said->node_id)) return;
    enum err err = direct ? OK : recalled_item_find(engine, &block, &index);
    if (err == OK) err = recalled_get(engine, block, &recalled, &text);
    if (err == OK && said->state == RECALL_WITHDRAWN) recall_due_reopen(engine, block, &recalled);
    if (err == ERR_NOT_FOUND && direct && !here && is_reader(engine, block, reader)) err = OK;
    buf_free(&text);
    memcpy(receipt.node_id, reader, NODE_ID_BYTES);
    memcpy(receipt.via, said->via, AGENCY_ID_BYTES);
    receipt.round = recalled.round;
    receipt.index = (uint16_t)index;
    *(is_erased(said->state) ? &receipt.erased_ms : &receipt.withdrawn_ms) = said->time_ms;
    /* The node that recalled a copy may lack its originals, so every node that has them serves. */
    const bool serves = memcmp(recalled.by, engine->node_id, NODE_ID_BYTES) == 0 || lost_recall_of(engine, recalled.by) ||
                        copied_block(engine, block.node_id, recall_first_block(engine, block.node_id, block.seq, NULL));
    const bool unreplaced = recalled.told.count > 0 && memcmp(recalled.by, block.node_id, NODE_ID_BYTES) != 0;
    if (err == OK && direct && unreplaced && serves && said->count == 0 && said->state == RECALL_ERASED)
        lost_recall_lacked(engine, batch, block, reader);
    if (err == OK) err = receipt_keep(engine, batch, block, &receipt);
    if (err != OK && err != ERR_NOT_FOUND)
        engine_tell(engine, LOG_RECALL_FAILED, NULL, "a receipt cannot be kept: %s", err_text(err));
}

void recall_receipt_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct recall_receipt said;
    if (recall_receipt_read(&said, seen->item->text)) said_keep(engine, batch, seen->node_id, &said);
}

/* --- sending --- */

void recall_receipt_send(struct engine *engine, struct store_batch *batch, const struct recall_receipt *receipt,
                         const uint8_t *agency_id, const uint8_t *node_id, bool spare) {
    const struct statement statement = {.type = RECALL_RECEIPT_TYPE,
                                        .schema = recall_receipt_schema(),
                                        .record = receipt,
                                        .agencies = agency_id,
                                        .agency_count = memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .valid_until_ms = engine_wall_ms(engine) + PUBLISHER_EXPIRE_MS,
                                        .over_link = true,
                                        .only_link = spare,
                                        .node_id = node_id};
    const enum err err = statement_publish(engine, batch, &statement);
    if (err != OK && !spare)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "a receipt for a recall of %s cannot be sent: %s",
                     engine_agency_name(engine, agency_id), err_text(err));
}

static struct recall_receipt receipt_of(const uint8_t *node_id, const struct recall_row *row, enum recall_state state,
                                        uint64_t time_ms) {
    struct recall_receipt receipt = {
        .form = RECALL_RECEIPT, .block = row->recall.block, .count = row->count, .state = state, .time_ms = time_ms};
    memcpy(receipt.node_id, node_id, NODE_ID_BYTES);
    return receipt;
}

void recall_receipt_say(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                        const struct recall_row *row, enum recall_state state) {
    const struct recall_receipt receipt = receipt_of(node_id, row, state, engine_wall_ms(engine));
    const struct agency *agency = engine_agency(engine, row->agency_id);
    const struct agency_node *author = agency ? agency_node_find(agency, node_id) : NULL;
    const bool own = memcmp(row->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0, reads = row->reader == OURS_YES;
    const bool here = memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0, lost = author && author->revoked;
    if (!here && !reads) return;
    if (own) said_keep(engine, batch, engine->node_id, &receipt);
    if (here) return;
    recall_receipt_send(engine, batch, &receipt, row->agency_id, lost ? NULL : node_id, false);
    /* The author's node may be off or lost before it has told its siblings. */
    for (size_t i = 0; author && !lost && !own && state != RECALL_WITHDRAWN && i < agency->node_count; i++)
        if (&agency->nodes[i] != author && !agency->nodes[i].revoked && node_was_met(engine, agency->nodes[i].id))
            recall_receipt_send(engine, batch, &receipt, row->agency_id, agency->nodes[i].id, true);
}

enum recall_state recall_receipt_state(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES],
                                       const struct recall_row *row) {
    return row->state == RECALL_ERASED ? passed_on_state(engine, node_id, row->recall.block) : row->state;
}

/* --- repeating --- */

static void repeat(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall_row *row,
                   const uint8_t *to) {
    const enum recall_state state = recall_receipt_state(engine, node_id, row);
    const struct recall_receipt receipt = receipt_of(node_id, row, state, is_erased(state) ? row->erased_ms : row->withdrawn_ms);
    if (memcmp(to, engine->node_id, NODE_ID_BYTES) == 0)
        said_keep(engine, batch, to, &receipt);
    else
        recall_receipt_send(engine, batch, &receipt, row->agency_id, to, true);
}

static void ask_answer(struct engine *engine, struct store_batch *batch, const struct recall_receipt_ask *ask,
                       const uint8_t *agency_id, const uint8_t *asker) {
    struct recall_row row;
    const enum err err = recall_row_get(engine, ask->node_id, ask->block, &row);
    /* A node that had nothing of the block keeps no row, and the statement that it would answer again has expired. */
    if (err == ERR_NOT_FOUND && lost_recall_needless(engine, agency_id, ask->node_id, ask->block)) {
        row = (struct recall_row){.recall.block = ask->block, .state = RECALL_ERASED, .erased_ms = engine_wall_ms(engine)};
        memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
        repeat(engine, batch, ask->node_id, &row, asker);
    }
    if (err != OK) return;
    if (memcmp(row.agency_id, agency_id, AGENCY_ID_BYTES) != 0 || recall_only_here(engine, ask->node_id, &row)) return;
    if (row.state != RECALL_NOTED) repeat(engine, batch, ask->node_id, &row, asker);
}

bool recall_receipt_ask(struct engine *engine, struct own_block block, const struct receipt *last) {
    struct recall_receipt_ask ask = {.block = block.seq, .index = last->index};
    const uint8_t *reader = last->node_id;
    struct gossip_log_view log;
    memcpy(ask.node_id, block.node_id, NODE_ID_BYTES);
    memcpy(ask.via, last->via, AGENCY_ID_BYTES);
    if (memcmp(reader, engine->node_id, NODE_ID_BYTES) == 0) {
        ask_answer(engine, NULL, &ask, engine->agency_id, reader);
        return true;
    }
    if (!gossip_log_find(engine->gossip, reader, &log) || !log.linked) return false;
    const struct statement statement = {.type = RECALL_RECEIPT_ASK_TYPE,
                                        .schema = recall_receipt_ask_schema(),
                                        .record = &ask,
                                        .agencies = log.agency_id,
                                        .agency_count = memcmp(log.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .only_link = true,
                                        .node_id = reader};
    return statement_publish(engine, NULL, &statement) == OK;
}

/* The asker has this node's "withdrawn", and lacks its last receipt. */
static void relayed_answer(struct engine *engine, struct store_batch *batch, const struct recall_receipt_ask *ask,
                           const struct statement_seen *seen) {
    struct recall_receipt receipt = {.form = RECALL_RECEIPT_PASSED_ON,
                                     .block = ask->block,
                                     .count = 1,
                                     .state = relayed_receipt_state(engine, ask),
                                     .time_ms = engine_wall_ms(engine),
                                     .index = ask->index};
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, ask->node_id, &log) || memcmp(log.agency_id, seen->agency_id, AGENCY_ID_BYTES) != 0)
        return;
    if (log.head_durable < ask->block || receipt.state == RECALL_WITHDRAWN) return;
    memcpy(receipt.node_id, ask->node_id, NODE_ID_BYTES);
    memcpy(receipt.via, ask->via, AGENCY_ID_BYTES);
    recall_receipt_send(engine, batch, &receipt, seen->agency_id, seen->node_id, true);
}

void recall_receipt_asked(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct recall_receipt_ask ask;
    if (!recall_receipt_ask_read(&ask, seen->item->text)) return;
    if (ask.index == RECEIPT_DIRECT)
        ask_answer(engine, batch, &ask, seen->agency_id, seen->node_id);
    else
        relayed_answer(engine, batch, &ask, seen);
}

struct repeating {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *lost, *heir;
    uint64_t since_ms;
};

static bool row_repeat(void *context, const struct stored_row *stored) {
    const struct repeating *repeating = context;
    struct recall_row row;
    if (recall_row_read(&row, stored->value) != OK || row.reader != OURS_YES || row.state != RECALL_ERASED) return true;
    if (row.erased_ms >= repeating->since_ms) repeat(repeating->engine, repeating->batch, repeating->lost, &row, repeating->heir);
    return true;
}

void recall_receipts_again(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES],
                           const uint8_t heir[static NODE_ID_BYTES], uint64_t since_ms) {
    struct repeating repeating = {engine, batch, lost, heir, since_ms};
    if (rows_each(engine->store, ROW_RANGE(ROW_RECALL, lost), row_repeat, &repeating) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of recalled batches cannot be read");
}
