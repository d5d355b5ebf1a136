/* Answers questions from other nodes of this agency one after the other, one step in each round of the loop. */
#include "node/engine/law/nodes/ledger_look.h"
#include "node/engine/law/nodes/questions.h"
#include "node/engine/law/nodes/subject_look.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/control/requests_ledger.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOOKS_MAX    16 /* most questions from other nodes that can be queued */
#define ANSWER_BYTES ((size_t)ANSWER_PART_BYTES * ANSWER_PARTS_MAX)

struct look {
    uint8_t id[QUESTION_ID_BYTES], node_id[NODE_ID_BYTES]; /* id: the id of the question. node_id: the sibling node that asked it */
    enum question_what what;
    char by[FIELDS_NAME_BYTES_MAX + 1];
    struct buf value, known;
    bool entries; /* the asker knows entries of other stores (ledger/person_data.h) */
};

struct looks {
    struct look waiting[LOOKS_MAX]; /* queue of questions from other nodes; the first is being answered */
    size_t count;
    struct subject_look *subject;
    struct ledger_look *ledger;
    uint64_t next_row; /* of a question about transfers: the ledger's row that is read next; 0: it has not begun */
    struct buf answer;
    bool cut; /* the answer to the other node's question was truncated, because it became too long */
};

struct looks *looks_new(void) {
    return calloc(1, sizeof(struct looks));
}

static void first_end(struct looks *looks) {
    buf_free(&looks->waiting[0].value);
    buf_free(&looks->waiting[0].known);
    memmove(looks->waiting, looks->waiting + 1, --looks->count * sizeof *looks->waiting);
    subject_look_free(looks->subject);
    looks->subject = NULL;
    if (looks->ledger) ledger_check_free(&looks->ledger->check);
    free(looks->ledger);
    looks->ledger = NULL;
    looks->next_row = 0;
    buf_free(&looks->answer);
    looks->cut = false;
}

void looks_free(struct looks *looks) {
    while (looks && looks->count > 0) first_end(looks);
    free(looks);
}

bool looks_busy(const struct looks *looks) { return looks->count > 0; }

/* --- the answer --- */

static void frame_put(struct looks *looks, enum frame_type type, struct bytes body) {
    looks->cut |= looks->answer.size + body.size + 64 > ANSWER_BYTES;
    if (looks->cut) return;
    pack_write_uint(&looks->answer, type);
    pack_write_bin(&looks->answer, body);
}

static bool known_there(const struct look *look, struct bytes encoded) {
    struct item item;
    const uint64_t mark = item_decode(&item, encoded) == OK ? question_version_mark(&item) : 0;
    for (size_t at = 0; at < look->known.size; at += 8)
        if (get_be64(look->known.data + at) == mark) return true;
    return false;
}

static void found(void *context, const struct subject_look *subject, const struct frame *frame) {
    struct looks *looks = context;
    struct told_held told;
    if (subject->part == SUBJECT_ENTRIES && !looks->waiting[0].entries) return;
    bool held = frame->type == FRAME_ANSWER_HELD || frame->type == FRAME_ANSWER_KEPT;
    if (held && (!told_held_read(&told, frame->body) || known_there(&looks->waiting[0], told.encoded))) return;
    frame_put(looks, frame->type, frame->body);
}

/* Sends the whole answer to the node that asked the question. With an empty text, only announces that an answer will follow. */
static enum err answer_say(struct engine *engine, struct store_batch *batch, const struct look *look, struct bytes text) {
    struct node_answer answer = {.parts = (text.size + ANSWER_PART_BYTES - 1) / ANSWER_PART_BYTES};
    enum err err = OK;
    memcpy(answer.id, look->id, sizeof answer.id);
    do {
        answer.text = bytes_of(text.data, text.size > ANSWER_PART_BYTES ? ANSWER_PART_BYTES : text.size);
        err = nodes_say(engine, batch, ANSWER_TYPE, node_answer_schema(), &answer, look->node_id, QUESTION_LASTS_MS);
        text = bytes_of(text.data + answer.text.size, text.size - answer.text.size);
    } while (err == OK && ++answer.part < answer.parts);
    return err;
}

enum err looks_add(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                   const struct node_question *question) {
    struct looks *looks = questions_looks(engine);
    struct look look = {.what = question->what, .entries = node_has_level(engine, node_id)};
    if (looks->count == LOOKS_MAX) return ERR_FULL;
    for (size_t i = 0; i < looks->count; i++) /* this question is already queued: ignore the duplicate */
        if (memcmp(looks->waiting[i].id, question->id, sizeof look.id) == 0) return OK;
    memcpy(look.id, question->id, sizeof look.id);
    memcpy(look.node_id, node_id, sizeof look.node_id);
    (void)snprintf(look.by, sizeof look.by, "%.*s", (int)question->by.size, (const char *)question->by.data);
    buf_put(&look.value, question->value);
    buf_put(&look.known, question->known);
    enum err err = look.value.failed || look.known.failed ? ERR_MEMORY : answer_say(engine, batch, &look, bytes_of(NULL, 0));
    if (err == OK)
        looks->waiting[looks->count++] = look;
    else {
        buf_free(&look.value);
        buf_free(&look.known);
    }
    return err;
}

/* --- transfers of personal data --- */

/* Adds a row that records a transfer in the period, or may have: one that cannot be read is the asker's to report. */
static bool transfer_put(void *context, uint64_t number, const struct disclosure_record *record) {
    struct looks *looks = context;
    static const uint8_t no_salt[DISCLOSURE_SALT_BYTES];
    struct cursor period = cursor_of(bytes_of_buf(&looks->waiting[0].value));
    const uint64_t since_ms = cursor_u64(&period), until_ms = cursor_u64(&period);
    SCOPED struct buf details = {0}, body = {0};
    struct disclosure_row row;
    const bool readable =
        record->row_state == DISCLOSURE_GOOD && disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) == OK;
    if (readable && (row.kind != DISCLOSURE_OUT || row.time_ms < since_ms || row.time_ms >= until_ms)) return true;
    if (readable && record->details_state == DISCLOSURE_GOOD) {
        if (ledger_details_transferred(bytes_of_buf(&record->details)) == 0) return true;
        ledger_details_without(&details, bytes_of_buf(&record->details), "asked");
    }
    const struct told_ledger_row told = {.number = number,
                                         .row_state = record->row_state,
                                         .row = bytes_of(record->row, sizeof record->row),
                                         .details_state = record->details_state,
                                         .written = bytes_of(record->written, sizeof record->written),
                                         .salt = bytes_of(no_salt, sizeof no_salt),
                                         .details = bytes_of_buf(&details)};
    looks->answer.failed |= details.failed || told_ledger_row_write(&body, &told) != OK;
    frame_put(looks, FRAME_ANSWER_LEDGER, bytes_of_buf(&body));
    return true;
}

static enum err transfers_turn(struct engine *engine, struct looks *looks) {
    uint8_t hash[HASH_BYTES];
    store_wait(engine->store); /* a row that is still being written would be reported as unreadable */
    const uint64_t last = store_disclosure_last(engine->store, hash), from = looks->next_row;
    if (from > last || looks->cut) return OK;
    looks->next_row = last - from < LEDGER_RUN_ROWS ? last + 1 : from + LEDGER_RUN_ROWS;
    const enum err err = store_disclosures(engine->store, from, looks->next_row - 1, transfer_put, looks);
    return err == OK ? ERR_BUSY : err;
}

/* --- processing --- */

static enum err begin(struct engine *engine, struct looks *looks) {
    const struct look *look = &looks->waiting[0];
    if (look->what == QUESTION_SUBJECT) {
        looks->subject = subject_look_new(engine, bytes_of_buf(&look->value), bytes_of_text(look->by), found, looks);
        return looks->subject ? ERR_BUSY : ERR_MEMORY;
    }
    if (look->what == QUESTION_TRANSFERS) {
        looks->next_row = 1;
        ledger_act(engine, NULL, NULL, "ledger transfers", look->by);
        return ERR_BUSY;
    }
    looks->ledger = calloc(1, sizeof *looks->ledger);
    if (!looks->ledger) return ERR_MEMORY;
    ledger_look_begin(engine, looks->ledger);
    ledger_act(engine, NULL, NULL, "ledger verify", look->by);
    return ERR_BUSY;
}

static void summary_put(struct engine *engine, struct looks *looks) {
    SCOPED struct buf document = {0};
    if (looks->ledger) {
        ledger_check_document(&document, &looks->ledger->check);
    } else if (looks->next_row > 0) {
        document_map(&document, KEY("more", looks->cut));
        looks->cut = false;
    } else {
        ledger_access_end(engine, &looks->subject->client);
        document_map(&document, KEY("more", (bool)(looks->subject->more || looks->cut)), KEY("texts_read", looks->subject->read));
        looks->cut = false; /* clear the truncation flag, so that the closing summary is appended even to a truncated answer */
    }
    frame_put(looks, FRAME_ANSWER_DOCUMENT, bytes_of_buf(&document));
    looks->answer.failed |= document.failed;
}

void looks_work(struct engine *engine, struct looks *looks) {
    enum err err;
    if (looks->count == 0) return;
    if (looks->subject)
        err = subject_look_turn(engine, looks->subject);
    else if (looks->ledger)
        err = ledger_look_turn(engine, looks->ledger);
    else if (looks->next_row > 0)
        err = transfers_turn(engine, looks);
    else
        err = begin(engine, looks);
    if (err == ERR_BUSY) return;
    if (err == OK) summary_put(engine, looks);
    if (err == OK) err = buf_result(&looks->answer);
    if (err == OK) err = answer_say(engine, NULL, &looks->waiting[0], bytes_of_buf(&looks->answer));
    if (err != OK) engine_notice(engine, "a query from another node of this agency cannot be answered: %s", err_text(err));
    first_end(looks);
}
