#include "node/control/bodies.h"
#include "node/engine/sharing/delivery/forked.h"

#include "gossip/records/fork.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/store/read_failures.h"

#include <string.h>

#define RECORD_BYTES_MAX (1u << 20) /* size limit of one outbox record */

/* --- at the first start with a new key --- */

/* Returns the first sequence number at which the log of this node's earlier key has two different entries; 0: no fork is known. */
static uint64_t fork_seq(struct engine *engine, const uint8_t *old_node) {
    SCOPED struct buf proof = {0};
    struct message message;
    struct fork fork;
    uint64_t seq = 0;
    if (rows_get_or_halt(engine, ROW_KEY(ROW_FORK, old_node), &proof) && wire_decode(&message, bytes_of_buf(&proof)) == OK &&
        message.kind == MESSAGE_FORK && fork_read(&fork, message.fork.runs[0], message.fork.runs[1]) == OK)
        seq = fork.seq;
    return seq;
}

struct forked_row {
    struct bytes readers; /* concatenated ids of the block's recipient nodes */
    uint64_t cursor;      /* store position of the block's first item */
    uint32_t items;
};
SCHEMA_FOR(forked_row);
LAYOUT(forked_row, IS8(1), IDS16(readers, NODE_ID_BYTES), U64(cursor), U32(items));

static void block_keep(struct engine *engine, struct store_batch *batch, const uint8_t *old_node, uint64_t seq,
                       const struct block_body *body) {
    SCOPED struct buf readers = {0}, value = {0};
    struct forked_row row;
    if (store_block(engine->store, old_node, seq, &row.cursor, &row.items) &&
        rows_get_or_halt(engine, ROW_KEY(ROW_AUDIENCE, body->epoch_seq), &readers)) {
        row.readers = bytes_of_buf(&readers);
        if (forked_row_write(&value, &row) == OK) rows_put(batch, ROW_KEY(ROW_FORKED, seq), bytes_of_buf(&value));
    }
}

enum err forked_keep(struct engine *engine, const uint8_t old_node[static NODE_ID_BYTES]) {
    uint64_t seq = fork_seq(engine, old_node);
    if (seq == 0) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    for (;; seq++) {
        struct entry entry;
        struct block_body body;
        bool verified;
        buf_clear(&engine->scratch_entry);
        if (store_entry(engine->store, old_node, seq, &engine->scratch_entry, &verified) != OK) break;
        if (entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK) break;
        if (entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK) block_keep(engine, batch, old_node, seq, &body);
    }
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    return OK;
}

/* --- listing and republishing the objects from after the fork --- */

struct work {
    struct engine *engine;
    struct publication publication; /* collects the items to publish again that have the same readers as the current block */
    struct buf readers;
    /* batch that deletes the stored records of the blocks that were published again; null: only list the objects, and publish
       nothing */
    struct store_batch *done;
    struct buf ids, agencies;
    uint64_t count, listed, agency_count;
    enum err err;
};

/* Reads the object at this cursor, to publish it again. False: the item is a statement, was recalled, or has expired. */
static bool object_at(struct engine *engine, uint64_t cursor, struct item *item, struct bytes *encoded) {
    struct page_head head;
    return store_item(engine->store, cursor, &head, item, encoded) == OK && encoded->size > 0 && !statement_is(item->type) &&
           !ends_bar(engine, item, false) && !lifetime_over(item, engine_wall_ms(engine));
}

static void record_put(struct work *work) {
    if (work->publication.box_items > 0 && work->err == OK) work->err = outbox_put(work->engine, &work->publication);
}

/* Sets the recipients of the objects that are published again after a fork: the agencies of the nodes in `readers`, each once.
   Agencies that are no longer pinned are dropped later by the outbox, which tells the operator. */
static void readers_set(struct work *work, struct bytes readers) {
    struct buf *agencies = &work->publication.agencies;
    if (bytes_equal(bytes_of_buf(&work->readers), readers) && agencies->size > 0) return;
    record_put(work);
    buf_clear(&work->readers);
    buf_put(&work->readers, readers);
    buf_clear(agencies);
    for (size_t at = 0; at < readers.size; at += NODE_ID_BYTES) {
        struct gossip_log_view log;
        bool known = !gossip_log_find(work->engine->gossip, readers.data + at, &log);
        for (size_t i = 0; i < agencies->size && !known; i += AGENCY_ID_BYTES)
            known = memcmp(agencies->data + i, log.agency_id, AGENCY_ID_BYTES) == 0;
        if (!known) buf_put_raw(agencies, log.agency_id, AGENCY_ID_BYTES);
    }
}

static bool row_work(void *context, const struct stored_row *stored) {
    struct item item;
    struct work *work = context;
    struct forked_row row;
    struct bytes encoded;
    if (!forked_row_read(&row, stored->value)) return true;
    readers_set(work, row.readers);
    for (uint32_t i = 0; i < row.items && work->err == OK; i++) {
        const struct read_mark reads = store_read_mark(work->engine->store);
        const bool due = object_at(work->engine, row.cursor + i, &item, &encoded);
        work->err = store_read_since(work->engine->store, reads);
        if (!due) continue;
        work->count++;
        if (work->listed < FORKED_IDS_MAX) {
            pack_write_str(&work->ids, item.id);
            work->listed++;
        }
        if (!work->done) continue;
        buf_put_u8(&work->publication.box, 0);
        buf_put_u32(&work->publication.box, (uint32_t)encoded.size);
        buf_put(&work->publication.box, encoded);
        work->publication.box_items++;
        if (work->publication.box.size >= RECORD_BYTES_MAX) record_put(work);
    }
    if (work->done) rows_drop(work->done, stored->key);
    return work->err == OK;
}

static bool row_count(void *context, const struct stored_row *stored) {
    struct forked_row row;
    if (forked_row_read(&row, stored->value)) *(uint64_t *)context += row.items;
    return true;
}

uint64_t forked_count(const struct engine *engine) {
    uint64_t count = 0;
    return rows_each(engine->store, ROW_RANGE(ROW_FORKED), row_count, &count) == OK ? count : 0;
}

enum err forked_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool publish = ((const struct ask_flag *)frame->record)->on;
    struct work work = {.engine = engine};
    struct buf body = {0};
    const char *why = publish ? publisher_barred(engine) : NULL;
    if (why) return server_refuse_as(client, ERR_DENIED, "node.barred", WITH(why, why));
    work.publication.named = true;
    work.done = publish ? store_batch_new(engine->store) : NULL;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_FORKED), row_work, &work);
    record_put(&work);
    if (err == OK) err = work.err;
    /* Delete the records of the forked blocks only once their objects are on disk in the outbox. After a crash in between, the
       objects are published again and recognised as duplicates. */
    if (err == OK && work.done) {
        store_wait(engine->store);
        store_commit(engine->store, work.done, 0);
        work.done = NULL;
        store_wait(engine->store);
        ledger_act(engine, NULL, client, "forked", "");
    }
    const size_t map = document_open(&body);
    document_put_uint(&body, "count", work.count);
    document_put_list(&body, "objects", work.listed, bytes_of_buf(&work.ids));
    document_put_uint(&body, "published", publish ? work.count : 0);
    document_close(&body, map);
    if (err == OK) err = buf_result(&body);
    store_batch_free(work.done);
    publisher_drop(engine, &work.publication);
    buf_free(&work.readers);
    buf_free(&work.ids);
    if (err == OK) return server_document(client, frame->tag, &body);
    buf_free(&body);
    return server_refuse_as(client, err, "fork.unpublished", WITH(why, err_text(err)));
}
