#include "node/engine/holdings/recall/lost_recall.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/holdings/objects/object.h"

#include <stdlib.h>
#include <string.h>

/* Size of one noted item: node id, block number, index in the block, hash of the object's id. */
#define NOTE_BYTES (NODE_ID_BYTES + 8 + 4 + 8)
#define BLOCK_KEY  (NODE_ID_BYTES + 8)
/* interval at which waiting recalls of a lost node's objects are tried again, because what they wait for, such as the lost node's
   revocation, may have arrived from the mesh meanwhile */
#define AGAIN_MS 60000

SCHEMA(lost_recall, IS(1), FIXED(node_id), UINT(cause, RECALL_BY_AUTHOR, RECALL_BY_ERASURE),
       BIN(recall, RECALL_HEAD_BYTES + 1, RECALL_BODY_BYTES_MAX));

static bool text_read(struct lost_recall *lost, struct recall *recall, struct bytes text) {
    return lost_recall_read(lost, text) && recall_read(recall, INT64_MAX, lost->recall) == OK && recall->replacement == 0;
}

/* --- sending --- */

bool lost_recall_node(const struct agency *agency, const uint8_t *node_id) {
    const struct agency_node *node = agency ? agency_node_find(agency, node_id) : NULL;
    return node && node->revoked && !node->suspended;
}

bool lost_recall_of(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    return own->chartered && lost_recall_node(own, node_id);
}

void lost_recall_note(struct buf *noted, const struct page_head *head, uint64_t cursor, uint64_t id_mark) {
    buf_put_raw(noted, head->node_id, NODE_ID_BYTES);
    buf_put_u64(noted, head->seq);
    buf_put_u32(noted, head->item_first + (uint32_t)(cursor - head->cursor));
    buf_put_u64(noted, id_mark);
}

static int note_compare(const void *a, const void *b) { return memcmp(a, b, NOTE_BYTES); }

/* Sends the recall of a lost node's block to one agency, or to all if `only` is null, because this node may not know who the
   block's readers are. */
static enum err recall_send(struct engine *engine, struct store_batch *batch, struct bytes text, const struct agency *only) {
    SCOPED struct buf agencies = {0};
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (!only || agency == only) buf_put_raw(&agencies, agency->id, AGENCY_ID_BYTES);
    }
    const struct statement statement = {.type = LOST_RECALL_TYPE,
                                        .text = text,
                                        .agencies = agencies.data,
                                        .agency_count = agencies.size / AGENCY_ID_BYTES,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY};
    enum err err = buf_result(&agencies);
    if (err == OK && (!only || only == gossip_agency(engine->gossip, 0) || agencies.size > 0))
        err = recipients_say(engine, batch, &statement);
    return err;
}

static enum err text_write(struct buf *out, const uint8_t *node_id, const struct recall *recall, enum recall_cause cause) {
    struct lost_recall lost = {.cause = cause};
    SCOPED struct buf body = {0};
    memcpy(lost.node_id, node_id, NODE_ID_BYTES);
    recall_write(&body, recall);
    lost.recall = bytes_of_buf(&body);
    return body.failed ? ERR_MEMORY : lost_recall_write(out, &lost);
}

struct repeating {
    struct engine *engine;
    struct store_batch *batch;
    const struct agency *partner;
    const uint8_t *node_id;
    uint64_t since_ms;
};

/* Leaving a list is told as an expiry, because it ends no version that another list has. */
static enum recall_cause cause_told(enum recall_cause cause, struct bytes reason) {
    return cause == RECALL_BY_AUTHOR && recall_ground_of(reason) == GROUND_LEFT_LIST ? RECALL_BY_EXPIRY : cause;
}

static enum recall_cause cause_again(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    struct own_block block = {.seq = seq};
    struct own_recall recalled;
    SCOPED struct buf text = {0};
    memcpy(block.node_id, node_id, NODE_ID_BYTES);
    enum recall_cause cause = RECALL_BY_AUTHOR;
    if (recalled_get(engine, block, &recalled, &text) == OK) cause = cause_told(cause, recalled.reason);
    return cause;
}

static enum err row_repeat(void *context, const struct stored_row *stored) {
    const struct repeating *repeating = context;
    struct recall_row row;
    SCOPED struct buf text = {0};
    if (recall_row_read(&row, stored->value) != OK || row.withdrawn_ms < repeating->since_ms) return OK;
    if (!recall_for_lost(repeating->engine, repeating->node_id, &row)) return OK;
    const enum recall_cause cause = cause_again(repeating->engine, repeating->node_id, row.recall.block);
    enum err err = text_write(&text, repeating->node_id, &row.recall, cause);
    if (err == OK) err = recall_send(repeating->engine, repeating->batch, bytes_of_buf(&text), repeating->partner);
    return err;
}

enum err lost_recall_repeat(struct engine *engine, struct store_batch *batch, const struct agency *partner, uint64_t since_ms) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    enum err err = OK;
    for (const struct agency_node *node = own->nodes; err == OK && node < own->nodes + own->node_count; node++) {
        if (!lost_recall_of(engine, node->id)) continue;
        err = rows_load(engine->store, ROW_RANGE(ROW_RECALL, node->id), row_repeat,
                        &(struct repeating){engine, batch, partner, node->id, since_ms});
    }
    return err;
}

/* Stores a message that recalls items of a lost node's block, until that block has arrived here. Several messages may wait for the
   same block. */
static void waiting_put(struct engine *engine, struct store_batch *batch, const uint8_t *by, uint64_t seq, const uint8_t *node_id,
                        uint64_t block, struct bytes text) {
    SCOPED struct buf value = {0};
    buf_put_raw(&value, by, NODE_ID_BYTES);
    buf_put(&value, text);
    buf_put_u64(&value, seq);
    if (value.failed)
        engine_fail(engine, "out of memory for a recall");
    else
        rows_put(batch, ROW_KEY(ROW_LOST_RECALL, node_id, block, store_id_mark(engine->store, text)), bytes_of_buf(&value));
    recalls_of(engine)->lost_due = true;
}

/* Recalls the items selected in `recall` from one block of a lost node. */
static enum err block_make(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall,
                           enum recall_cause cause) {
    SCOPED struct buf text = {0};
    enum err err = text_write(&text, node_id, recall, cause);
    if (err == OK) err = recall_send(engine, batch, bytes_of_buf(&text), NULL);
    if (err == OK) waiting_put(engine, batch, engine->node_id, 0, node_id, recall->block, bytes_of_buf(&text));
    return err;
}

void lost_recall_make(struct engine *engine, struct buf *noted, enum recall_cause cause, struct bytes reason,
                      struct secrecy source) {
    struct store_batch *batch = noted->size > 0 ? store_batch_new(engine->store) : NULL;
    enum err err = OK;
    if (batch) qsort(noted->data, noted->size / NOTE_BYTES, NOTE_BYTES, note_compare);
    for (size_t at = 0, end; batch && err == OK && at < noted->size; at = end) {
        const uint8_t *first = noted->data + at;
        struct recall recall = {.block = get_be64(first + NODE_ID_BYTES)};
        for (end = at; end < noted->size && memcmp(first, noted->data + end, BLOCK_KEY) == 0; end += NOTE_BYTES)
            recall_mark(&recall, get_be32(noted->data + end + BLOCK_KEY));
        if (!withdraw_today(engine, first, &recall)) continue;
        err = block_make(engine, batch, first, &recall, cause_told(cause, reason));
        struct own_block block = {.seq = recall.block};
        memcpy(block.node_id, first, NODE_ID_BYTES);
        struct buf marks = {0};
        for (size_t i = at; i < end; i += NOTE_BYTES) buf_put_raw(&marks, noted->data + i + NOTE_BYTES - 8, 8);
        if (err == OK) err = buf_result(&marks);
        recalled_note(engine, batch, block, cause, reason, source, bytes_of_buf(&marks));
        buf_free(&marks);
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK) engine_event(engine, LOG_RECALL_FAILED, NULL, "a recall could not be sent to all partners: %s", err_text(err));
    buf_free(noted);
}

enum lost_items lost_items_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                               struct recall *items, const uint8_t agency_id[static AGENCY_ID_BYTES], enum owed_reason reason) {
    struct recall_place place;
    struct recall others = {0};
    if (!withdraw_today(engine, node_id, items)) return LOST_ITEMS_ENDED;
    if (!recall_place_find(engine, node_id, items->block, &place)) return LOST_ITEMS_ELSEWHERE;
    for (uint32_t i = 0; i < BLOCK_ITEMS_MAX; i++)
        if (!recall_marked(items, i)) recall_mark(&others, i);
    recall_remains_owe(engine, batch, &place, &others, agency_id, reason);
    return LOST_ITEMS_OWED;
}

struct recall lost_originals(const struct copied_run *run) {
    struct recall items = {.block = run->seq};
    for (uint32_t i = 0; i < 8 * run->map.size; i++)
        if (run->map.data[i / 8] >> i % 8 & 1) recall_mark(&items, i);
    return items;
}

struct copies_owing {
    struct engine *engine;
    struct store_batch *batch;
    const struct spans *copies;
    const uint8_t *agency_id;
};

static void originals_owe(void *context, const struct copied_run *run) {
    const struct copies_owing *owing = context;
    if (!spans_has(owing->copies, run->copy)) return;
    struct recall items = lost_originals(run);
    (void)lost_items_owe(owing->engine, owing->batch, run->node_id, &items, owing->agency_id, OWED_UNFETCHED);
}

enum err lost_copies_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                         const struct spans *copies, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (copies->count == 0) return OK;
    return copied_by(engine, node_id, originals_owe, &(struct copies_owing){engine, batch, copies, agency_id});
}

void lost_recall_lacked(struct engine *engine, struct store_batch *batch, struct own_block block,
                        const uint8_t reader[static NODE_ID_BYTES]) {
    struct gossip_log_view log;
    struct recall_place place;
    if (!sent_to_node(&address_of(engine, block.node_id, block.seq)->readers, reader)) return;
    if (!gossip_log_find(engine->gossip, reader, &log)) return;
    if (recall_place_find(engine, block.node_id, block.seq, &place)) {
        recall_remains_owe(engine, batch, &place, NULL, log.agency_id, OWED_UNFETCHED);
        return;
    }
    const uint64_t first = recall_first_block(engine, block.node_id, block.seq, NULL);
    struct spans copy = {0};
    enum err err = spans_add(&copy, first, first + 1);
    if (err == OK) err = lost_copies_owe(engine, batch, block.node_id, &copy, log.agency_id);
    spans_free(&copy);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "%s does not get what remains of a lost node's copies: %s",
                     engine_agency_name(engine, log.agency_id), err_text(err));
}

struct unserved {
    struct engine *engine;
    struct own_block block;
    const uint8_t *node;
    struct buf *blocks;
};

static void unserved_note(void *context, const struct receipt *receipt) {
    const struct unserved *unserved = context;
    if (receipt->index == RECEIPT_DIRECT && receipt->state == RECALL_ERASED && receipt->count == 0 &&
        memcmp(receipt->node_id, unserved->node, NODE_ID_BYTES) == 0)
        buf_put_u64(unserved->blocks, unserved->block.seq);
}

static enum err unserved_look(void *context, const struct stored_row *stored) {
    struct unserved *unserved = context;
    struct engine *engine = unserved->engine;
    struct recall_row row;
    if (recall_row_read(&row, stored->value) != OK || !recall_for_lost(engine, unserved->block.node_id, &row)) return OK;
    unserved->block.seq = row.recall.block;
    if (sent_to_node(&address_of(engine, unserved->block.node_id, row.recall.block)->readers, unserved->node)) return OK;
    return receipts_each(engine, unserved->block, unserved_note, unserved);
}

enum err lost_recall_unserved(struct engine *engine, const uint8_t lost[static NODE_ID_BYTES],
                              const uint8_t node[static NODE_ID_BYTES], struct buf *blocks) {
    struct unserved unserved = {.engine = engine, .node = node, .blocks = blocks};
    memcpy(unserved.block.node_id, lost, NODE_ID_BYTES);
    if (!lost_recall_of(engine, lost)) return OK;
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_RECALL, lost), unserved_look, &unserved);
    return err != OK ? err : buf_result(blocks);
}

/* --- carrying out recalls made on behalf of a lost node --- */

void lost_recall_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct lost_recall lost;
    struct recall recall;
    struct gossip_log_view log;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0 || !text_read(&lost, &recall, seen->item->text)) return;
    /* The statement recalls objects on behalf of a lost node, which must belong to the sender's own agency. Whether the sender is
       entitled to act for that node is checked later, once all data that arrived with the statement is known. */
    if (!gossip_log_find(engine->gossip, lost.node_id, &log) || memcmp(log.agency_id, seen->agency_id, AGENCY_ID_BYTES) != 0) {
        engine->counters.blocks_bad++;
        return;
    }
    waiting_put(engine, batch, seen->node_id, seen->seq, lost.node_id, recall.block, seen->item->text);
}

/* Gets the block's unheld items, together with those of `recall`. ERR_EXISTS: it adds none. */
static enum err unheld_with(struct engine *engine, const uint8_t *node_id, const struct recall *recall, struct recall *all) {
    const enum err err = recall_unheld_get(engine, node_id, recall->block, all);
    const size_t before = recall_count(all);
    for (uint32_t i = 0; i < 8u * recall->map_bytes; i++)
        if (recall_marked(recall, i)) recall_mark(all, i);
    return err == OK && recall_count(all) == before ? ERR_EXISTS : err;
}

void lost_recall_found(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct lost_recall lost;
    struct recall recall, all;
    if (!bytes_equal_text(object->item->type, LOST_RECALL_TYPE) || !text_read(&lost, &recall, object->item->text)) return;
    if (!lost_recall_node(engine_agency(engine, object->head->agency_id), lost.node_id)) return;
    if (withdraw_today(engine, lost.node_id, &recall) && unheld_with(engine, lost.node_id, &recall, &all) == OK)
        statement_arrived(engine, batch, object);
}

struct looking {
    struct engine *engine;
    /* collects the store changes from carrying out recalls of a lost node's objects; null until the first such recall is carried
       out */
    struct store_batch *batch;
    bool unreadable; /* some recall waits for the disk */
};

static void wait_for(struct engine *engine, const uint8_t *node_id, uint64_t block) {
    struct buf *blocks = &recalls_of(engine)->lost_blocks;
    buf_put_raw(blocks, node_id, NODE_ID_BYTES);
    buf_put_u64(blocks, block);
    if (blocks->failed) engine_fail(engine, "out of memory for a recall");
}

void lost_recall_came(struct engine *engine, const struct page_head *head) {
    const struct buf *blocks = &recalls_of(engine)->lost_blocks;
    for (size_t at = 0; at < blocks->size; at += BLOCK_KEY)
        if (get_be64(blocks->data + at + NODE_ID_BYTES) == head->seq &&
            memcmp(blocks->data + at, head->node_id, NODE_ID_BYTES) == 0)
            recalls_of(engine)->lost_due = true;
}

/* Has the block expired, so that none of its items can still arrive? */
static bool has_expired(struct engine *engine, const uint8_t *node_id, uint64_t block) {
    SCOPED struct buf text = {0};
    struct entry entry;
    struct block_body body;
    bool verified;
    return store_entry(engine->store, node_id, block, &text, &verified) == OK && entry_parse(&entry, bytes_of_buf(&text)) == OK &&
           entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK && body.expires_ms <= engine_wall_ms(engine);
}

bool lost_recall_needless(struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id, uint64_t block) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct recall_place place;
    return lost_recall_node(engine_agency(engine, agency_id), node_id) && has_expired(engine, node_id, block) &&
           !recall_place_find(engine, node_id, block, &place) && store_read_since(engine->store, reads) == OK;
}

/* Parses a stored recall message. Rows from older versions lack the trailing entry number; *seq is then 0. */
static bool row_read(struct lost_recall *lost, struct recall *recall, uint64_t *seq, struct bytes value) {
    const size_t size = value.size > NODE_ID_BYTES + 8 ? value.size - NODE_ID_BYTES : 0;
    *seq = size > 0 ? get_be64(value.data + value.size - 8) : 0;
    if (size > 0 && text_read(lost, recall, bytes_of(value.data + NODE_ID_BYTES, size - 8))) return true;
    *seq = 0;
    return size > 0 && text_read(lost, recall, bytes_of(value.data + NODE_ID_BYTES, size));
}

/* Is there no reason to wait for the block's pages? They are here; or it has another own node's copies for a partner; or its
   payload is not to be had, and the recalling node sends what remains of it (lost_recall_lacked). */
static bool is_settled(struct engine *engine, const struct gossip_log_view *log, uint64_t block) {
    struct recall_place place;
    bool restored;
    if (recall_place_find(engine, log->node_id, block, &place)) return true;
    if (block <= log->head_durable && copied_block(engine, log->node_id, block)) return true;
    if (gossip_payload_coming(engine->gossip, log->node_id, block)) return false;
    if (!store_payload_exists(engine->store, log->node_id, block)) return true;
    /* A relay keeps it for readers of earlier releases. A restored node's backup may open it, so that one does not. */
    if (rows_get(engine->store, ROW_KEY(ROW_LOST_EPOCHS), NULL, &restored) != OK) return false; /* the recall waits */
    return restored && recall_reads(engine, log->node_id, block) == OURS_NO;
}

static bool row_look(void *context, const struct stored_row *row) {
    struct looking *looking = context;
    struct engine *engine = looking->engine;
    struct lost_recall lost;
    struct recall recall, all;
    struct gossip_log_view log;
    uint64_t seq;
    if (!row_read(&lost, &recall, &seq, row->value)) return true;
    bool said_here = memcmp(row->value.data, engine->node_id, NODE_ID_BYTES) == 0;
    if (!gossip_log_find(engine->gossip, lost.node_id, &log) ||
        !lost_recall_node(engine_agency(engine, log.agency_id), lost.node_id) ||
        (!said_here && !gossip_speaks_for(engine->gossip, lost.node_id, row->value.data, seq))) {
        wait_for(engine, lost.node_id, recall.block);
        return true;
    }
    const bool due = withdraw_today(engine, lost.node_id, &recall);
    if (due && !withdraw_readable(engine, lost.node_id, &recall)) {
        looking->unreadable = true;
        wait_for(engine, lost.node_id, recall.block);
        return true;
    }
    looking->batch = store_batch_new(engine->store);
    bool done = !due || is_settled(engine, &log, recall.block);
    const uint64_t written_ms = object_written_ms(engine, row->value.data, seq, engine_wall_ms(engine));
    if (due && done) withdraw_for(engine, looking->batch, lost.node_id, log.agency_id, &recall, lost.cause, written_ms);
    if (!due) withdraw_said_again(engine, looking->batch, lost.node_id, recall.block);
    const enum err unheld = done ? ERR_EXISTS : unheld_with(engine, lost.node_id, &recall, &all);
    if (unheld == OK) { /* shares end now, whatever becomes of the block; the row is looked at again after the commit */
        recall_unheld_put(engine, looking->batch, lost.node_id, &all);
        modules_recalled(engine, looking->batch, lost.node_id, &recall);
        return false;
    }
    looking->unreadable |= unheld != ERR_EXISTS;
    if (!done && unheld == ERR_EXISTS) {
        /* An own node may get the epoch's secret later (restoring/lost_epochs.h). The agency's ends remove the items then, but
           a node that is being restored may have lost those too. */
        const bool sealed = recall_reads(engine, lost.node_id, recall.block) != OURS_NO ||
                            (engine->replaying && lost_recall_of(engine, lost.node_id));
        /* If a relay's request for the payload fails, only this recall ends it. */
        const bool asked = gossip_payload_coming(engine->gossip, lost.node_id, recall.block);
        done = engine->scratch_entry.size > 0 && ((!sealed && !asked) || has_expired(engine, lost.node_id, recall.block));
        if (done) withdraw_none(engine, looking->batch, lost.node_id, log.agency_id, recall.block);
    }
    if (done) {
        rows_drop(looking->batch, row->key);
        return false;
    }
    store_batch_free(looking->batch);
    looking->batch = NULL;
    wait_for(engine, lost.node_id, recall.block);
    return true;
}

void lost_recall_work(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    struct looking looking = {.engine = engine};
    uint64_t now_ms = engine_monotonic_ms(engine);
    const bool changed = recalls->lost_changes != engine->recipients_changes;
    recalls->lost_changes = engine->recipients_changes;
    if (recalls->lost_blocks.size > 0 && (changed || now_ms >= recalls->lost_again_ms)) recalls->lost_due = true;
    if (!recalls->lost_due || recalls->writing || !store_terms_ready(engine->store)) return;
    engine_settle(engine); /* makes the pages of a block that has just arrived visible */
    buf_clear(&recalls->lost_blocks);
    if (rows_each(engine->store, ROW_RANGE(ROW_LOST_RECALL), row_look, &looking) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the recalls of lost nodes' objects cannot be read");
    if (looking.batch) {
        withdraw_commit(engine, looking.batch);
        return;
    }
    recalls->lost_due = false;
    recalls->lost_again_ms = now_ms + (looking.unreadable ? RECALL_DAMAGE_MS : AGAIN_MS);
}

void lost_recall_again(struct engine *engine) { recalls_of(engine)->lost_again_ms = 0; }

bool lost_recall_waits(const struct engine *engine) { return recalls_of(engine)->lost_due; }

enum err lost_recall_load(struct engine *engine) {
    recalls_of(engine)->lost_due = true;
    return OK;
}
