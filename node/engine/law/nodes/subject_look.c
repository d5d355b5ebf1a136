#include "node/engine/law/nodes/subject_look.h"

#include "node/base/ids.h"
#include "gossip/records/proof.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/control/requests_ledger.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BLOCK_BYTES (NODE_ID_BYTES + 8)
#define ERASURE_MS  2000 /* what was erased within this time went together */

struct subject_look *subject_look_new(struct engine *engine, struct bytes value, struct bytes by, subject_found *found,
                                      void *context) {
    struct subject_look *look = calloc(1, sizeof *look);
    if (!look) return NULL;
    look->modules = engine->modules;
    if (modules_client_new(look->modules, &look->client) != OK) {
        modules_client_end(look->modules, &look->client);
        free(look);
        return NULL;
    }
    look->found = found;
    look->context = context;
    /* this internal client has no socket; any fd but -1 makes the engine queue its replies, which are read from the queue and never
       sent */
    look->client.channel.fd = 0;
    look->client.number = ++engine->counters.sessions;
    look->client.principal = (struct principal){.role = BY_NODE};
    (void)snprintf(look->client.principal.name, sizeof look->client.principal.name, "%.*s", (int)by.size, (const char *)by.data);
    buf_put(&look->value, value);
    if (!look->value.failed && subject_meanings_guess(&look->meanings, bytes_of_buf(&look->value))) return look;
    subject_look_free(look);
    return NULL;
}

void subject_look_free(struct subject_look *look) {
    if (!look) return;
    buf_free(&look->client.channel.out);
    buf_free(&ledger_client_of(&look->client)->look.asked);
    modules_client_end(look->modules, &look->client);
    buf_free(&look->value);
    buf_free(&look->cursors);
    buf_free(&look->blocks);
    arena_free(&look->meanings.arena);
    free(look);
}

/* --- results --- */

enum err subject_blocks_each(struct engine *engine, const struct told_held *told, subject_block_visit *visit, void *context) {
    struct object_recall recall = {};
    struct item item;
    char observed[MISP_ID_BYTES];
    visit(context, told->node_id, told->seq, nullptr);
    if (told->seq == 0 || item_decode(&item, told->encoded) != OK) return OK;
    visit(context, told->node_id, recall_first_block(engine, told->node_id, told->seq, nullptr), nullptr);
    enum err err = object_recall_get(engine, item.id, &recall);
    misp_id(observed, MISP_OBSERVED, stixid_uuid(item.id)); /* as which a stale value of the archive is shared */
    if (err == OK && bytes_equal_text(item.type, "indicator")) err = object_recall_get(engine, bytes_of_text(observed), &recall);
    for (size_t i = 0; err == OK && i < recall.count; i++) {
        const struct own_block *block = &recall.blocks[i].block;
        visit(context, block->node_id, block->seq, &recall.blocks[i].source);
        visit(context, block->node_id, recall_first_block(engine, block->node_id, block->seq, nullptr), &recall.blocks[i].source);
    }
    object_recall_free(&recall);
    return err;
}

static void block_note(void *context, const uint8_t *node_id, uint64_t seq, const struct secrecy *) {
    struct subject_look *look = context;
    uint8_t block[BLOCK_BYTES];
    memcpy(block, node_id, NODE_ID_BYTES);
    put_be64(block + NODE_ID_BYTES, seq);
    if (!ids_have(bytes_of_buf(&look->blocks), block, sizeof block)) buf_put_raw(&look->blocks, block, sizeof block);
}

static void held_found(struct engine *engine, struct subject_look *look, const struct frame *frame) {
    struct told_held told;
    uint8_t cursor[8];
    if (!told_held_read(&told, frame->body)) return;
    put_be64(cursor, told.cursor);
    /* Skip an item that the index has already yielded, under any interpretation of the value. */
    if (ids_have(bytes_of_buf(&look->cursors), cursor, sizeof cursor)) return;
    if (look->part == SUBJECT_INDEX) buf_put_raw(&look->cursors, cursor, sizeof cursor);
    const enum err err = subject_blocks_each(engine, &told, block_note, look);
    if (err != OK) look->err = err;
    look->found(look->context, look, frame);
}

/* True if the ledger row concerns the searched value, or a block in which the search found that value. */
static bool row_concerns(const struct subject_look *look, const struct disclosure_row *row, struct bytes salt,
                         struct bytes details) {
    uint8_t block[BLOCK_BYTES];
    uint64_t seq;
    if (salt.size == DISCLOSURE_SALT_BYTES && subject_in_row(&look->meanings, details, salt.data)) return true;
    if (subject_in_reason(&look->meanings, details)) return true;
    if (!subject_row_block(row, details, block, &seq)) return false;
    put_be64(block + NODE_ID_BYTES, seq);
    return ids_have(bytes_of_buf(&look->blocks), block, sizeof block);
}

static void row_found(struct subject_look *look, const struct frame *frame) {
    struct told_ledger_row told;
    struct disclosure_row row;
    if (!told_ledger_row_read(&told, frame->body) || told.details_state != DISCLOSURE_GOOD) return;
    if (disclosure_row_read(&row, told.row) == OK && row_concerns(look, &row, told.salt, told.details))
        look->found(look->context, look, frame);
}

/* Processes the replies queued for the internal client. `counts` receives the numbers in the final reply (FRAME_ANSWER_DONE). */
static void answers_take(struct engine *engine, struct subject_look *look, uint64_t *counts, size_t count) {
    struct bytes left = bytes_of_buf(&look->client.channel.out);
    struct frame frame;
    for (size_t used; frame_parse(left, &frame, &used) == OK; left = bytes_of(left.data + used, left.size - used)) {
        struct pack_reader error = pack_reader_of(frame.body);
        if (frame.type == FRAME_ANSWER_HELD) held_found(engine, look, &frame);
        if (frame.type == FRAME_ANSWER_LEDGER) row_found(look, &frame);
        if (frame.type == FRAME_ANSWER_DONE && !told_counts_read(counts, count, frame.body)) look->err = ERR_FORMAT;
        if (frame.type != FRAME_ANSWER_ERROR) continue;
        (void)pack_read_array(&error);
        look->err = (enum err)pack_read_uint(&error);
    }
    buf_clear(&look->client.channel.out);
    if (look->client.closing || look->cursors.failed || look->blocks.failed) look->err = ERR_MEMORY;
}

/* --- the requests --- */

static void index_turn(struct engine *engine, struct subject_look *look) {
    SCOPED struct buf list = {0};
    uint64_t counts[2] = {0};
    const struct ask_values ask = {observables_list(&list, look->meanings.list, look->meanings.count)};
    const struct frame frame = {.type = FRAME_ASK_SUBJECT, .record = &ask, .fd = -1};
    look->err = ledger_ask_subject(engine, &look->client, &frame);
    answers_take(engine, look, counts, 2);
    look->more = counts[1] != 0;
    look->part = SUBJECT_TEXTS;
}

static void texts_turn(struct engine *engine, struct subject_look *look) {
    SCOPED struct buf list = {0};
    uint64_t counts[4] = {0};
    const struct ask_values ask = {ledger_scan_question(&list, look->next, bytes_of_buf(&look->value))};
    const struct frame frame = {.type = FRAME_ASK_SUBJECT, .record = &ask, .fd = -1};
    look->err = ledger_ask_subject(engine, &look->client, &frame);
    answers_take(engine, look, counts, 4);
    look->next = counts[2];
    look->read += counts[3];
    if (look->next == 0) look->part = SUBJECT_KEPT;
}

struct keeping {
    struct engine *engine;
    struct subject_look *look;
    struct buf erased; /* uint64_t: when the copies that have the value were erased */
    bool files;        /* the second pass over the copies */
};

/* A file's text goes when the file is erased. Its copy concerns the person if it went in one erasure with the person's data. */
static bool erased_along(const struct keeping *keeping, uint64_t gone_ms) {
    for (size_t at = 0; at < keeping->erased.size; at += sizeof gone_ms) {
        const uint64_t other_ms = get_be64(keeping->erased.data + at);
        if (gone_ms <= other_ms + ERASURE_MS && other_ms <= gone_ms + ERASURE_MS) return true;
    }
    return false;
}

/* Callback for each object that was removed from the store's pages but is kept under an evidence hold: reports it if it contains
   the searched value. */
static void kept_visit(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                       enum tombstone_cause cause) {
    struct item item;
    struct keeping *keeping = context;
    struct subject_look *look = keeping->look;
    struct told_held told = {.cursor = cursor, .arrived_ms = copy->received_ms, .encoded = copy->item};
    struct proof proof;
    SCOPED struct buf body = {0};
    if (told.encoded.size == 0 && proof_decode(&proof, copy->proof) == OK) told.encoded = proof.item;
    if (gone_ms == 0 || item_decode(&item, told.encoded) != OK) return;
    const bool erased = cause == TOMBSTONE_ERASURE;
    if (keeping->files && !(erased && bytes_equal_text(item.type, "file") && erased_along(keeping, gone_ms))) return;
    const enum subject_match match = subject_in_kept(&item, bytes_of_buf(&look->value));
    if (erased && match == SUBJECT_EXACT && !erased_along(keeping, gone_ms)) buf_put_u64(&keeping->erased, gone_ms);
    if ((match == SUBJECT_ABSENT) == keeping->files) {
        told.author = bytes_of_text(engine_agency_name(keeping->engine, copy->agency_id));
        memcpy(told.agency_id, copy->agency_id, AGENCY_ID_BYTES);
        if (told_held_write(&body, &told) == OK)
            look->found(look->context, look, &(struct frame){.type = FRAME_ANSWER_KEPT, .body = bytes_of_buf(&body), .fd = -1});
    }
}

static void kept_turn(struct engine *engine, struct subject_look *look) {
    const struct records *records = &recalls_of(engine)->holds;
    struct keeping keeping = {.engine = engine, .look = look};
    do
        for (size_t i = 0; i < records->count && look->err == OK; i++)
            look->err = hold_copies(engine, records->rows[i].number, kept_visit, &keeping);
    while ((keeping.files = !keeping.files) && keeping.erased.size > 0);
    if (keeping.erased.failed) look->err = ERR_MEMORY;
    buf_free(&keeping.erased);
    look->part = SUBJECT_ENTRIES;
}

static bool entry_visit(void *context, const struct person_found *found) {
    const struct keeping *keeping = context;
    struct subject_look *look = keeping->look;
    struct told_held told = {
        .cursor = found->number, .author = bytes_of_text(keeping->engine->own_name), .encoded = found->encoded};
    SCOPED struct buf body = {};
    memcpy(told.agency_id, keeping->engine->agency_id, AGENCY_ID_BYTES);
    if (told_held_write(&body, &told) == OK)
        look->found(look->context, look, &(struct frame){.type = FRAME_ANSWER_HELD, .body = bytes_of_buf(&body), .fd = -1});
    else
        look->err = ERR_MEMORY;
    return false;
}

static void entries_turn(struct engine *engine, struct subject_look *look) {
    struct person_query query = {.engine = engine,
                                 .asked = {look->meanings.list, look->meanings.count},
                                 .visit = entry_visit,
                                 .context = &(struct keeping){.engine = engine, .look = look}};
    const enum err err = person_data_each(&query);
    if (err != OK) look->err = err;
    look->part = SUBJECT_ROWS;
}

/* Searches the next ledger rows for the value. The search reads them as an internal client of the engine, so, as for any client,
   the reading pauses when its output queue is full. */
static void rows_turn(struct engine *engine, struct subject_look *look) {
    uint64_t counts[2];
    if (ledger_client_of(&look->client)->walk.part == 0) {
        const struct ask_ledger ask = {.part = LEDGER_ROWS};
        look->err = ledger_ask(engine, &look->client, &(struct frame){.type = FRAME_ASK_LEDGER, .record = &ask, .fd = -1});
    } else {
        ledger_ask_pump(engine, &look->client);
    }
    answers_take(engine, look, counts, 2);
}

enum err subject_look_turn(struct engine *engine, struct subject_look *look) {
    const struct read_mark mark = store_read_mark(engine->store);
    switch (look->part) {
    case SUBJECT_INDEX: index_turn(engine, look); break;
    case SUBJECT_TEXTS: texts_turn(engine, look); break;
    case SUBJECT_KEPT: kept_turn(engine, look); break;
    case SUBJECT_ENTRIES: entries_turn(engine, look); break;
    case SUBJECT_ROWS: rows_turn(engine, look); break;
    }
    if (look->err == OK) look->err = store_read_since(engine->store, mark);
    if (look->err != OK) return look->err;
    return look->part != SUBJECT_ROWS || ledger_client_of(&look->client)->walk.part == 0 ||
                   ledger_client_of(&look->client)->walk.active
               ? ERR_BUSY
               : OK;
}
