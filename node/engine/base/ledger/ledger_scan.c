#include "node/engine/base/ledger/ledger_scan.h"

#include "gossip/statements/inquiry.h"
#include "gossip/statements/share.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/text/person.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/text_index.h"
#include "node/engine/base/runtime/records.h"
#include "node/control/requests_ledger.h"

#include <string.h>

#define TURN_BYTES (2u << 20) /* most bytes of pages that one step of the scan reads */
#define TURN_FOUND 256        /* a step of the scan ends early after this many matches */

static void word_put(struct buf *out, struct bytes word) {
    if (word.size > 0 && out->size > 0) buf_put_text(out, "; ");
    buf_put(out, word);
}

static void inquiry_words(struct buf *out, const struct item *item) {
    struct inquiry inquiry;
    struct inquiry_news news;
    if (bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&inquiry, item->text)) {
        word_put(out, inquiry.about_text);
        word_put(out, inquiry.text);
        word_put(out, inquiry.purpose);
        word_put(out, inquiry.legal_basis);
    } else if ((bytes_equal_text(item->type, INQUIRY_STATE_TYPE) && inquiry_news_read(&news, item->text)) ||
               (bytes_equal_text(item->type, INQUIRY_CANCEL_TYPE) && inquiry_cancel_read(&news, item->text))) {
        word_put(out, news.reason);
    }
}

bool ledger_original(struct item *out, const struct item *item) {
    struct share_facts facts;
    if (bytes_equal_text(item->type, SHARE_TYPE)) return share_read(&facts, out, item->text) == OK;
    *out = *item;
    return true;
}

struct bytes ledger_words(const struct item *item, struct buf *scratch) {
    struct share_facts facts;
    struct item original;
    if (bytes_equal_text(item->type, SHARE_TYPE))
        return share_read(&facts, &original, item->text) == OK ? file_object_words(&original, scratch) : bytes_of(NULL, 0);
    if (!statement_is(item->type)) return file_object_words(item, scratch);
    buf_clear(scratch);
    inquiry_words(scratch, item);
    return bytes_of_buf(scratch);
}

struct particular_match ledger_match(const struct person_wanted *wanted, const struct item *item, struct buf *scratch) {
    struct share_facts facts;
    struct item original;
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) item = &original;
    return particular_match_of(wanted, item, ledger_words(item, scratch));
}

/* --- one bounded step of the scan --- */

struct schema_list ledger_scan_question(struct buf *out, uint64_t cursor, struct bytes value) {
    SCOPED struct buf question = {0};
    buf_put_u64(&question, cursor);
    buf_put(&question, value);
    const struct observable asked = {(enum observable_kind)LEDGER_SCAN_KIND, bytes_of_buf(&question)};
    struct schema_list list = observables_list(out, &asked, 1);
    return list;
}

bool ledger_scan_asked(struct bytes *question, const struct schema_list *values) {
    struct pack_reader reader = pack_reader_of(values->values);
    struct observable asked;
    bool scans = values->count == 1 && schema_next(&asked, observable_schema(), &reader) && (int)asked.kind == LEDGER_SCAN_KIND;
    if (scans) *question = asked.value;
    return scans;
}

static uint64_t wanted_where(void *wanted, struct text_index_stretch *stretch) {
    return text_keys_where(wanted, text_index_places, stretch);
}

struct span_of_cursors {
    uint64_t first, end;
};

static void page_scan(struct ledger_scan *scan, const struct person_wanted *wanted, const struct page *page,
                      struct span_of_cursors span, struct buf *scratch) {
    struct cursor walk = cursor_of(page->plain);
    struct bytes encoded;
    struct item item;
    for (uint64_t cursor = page->head.cursor; cursor < span.end && block_frame_next(&walk, &encoded); cursor++) {
        if (cursor < span.first || encoded.size == 0 || item_decode(&item, encoded) != OK) continue;
        scan->read += ledger_words(&item, scratch).size > 0;
        if (ledger_match(wanted, &item, scratch).closeness == PERSON_ABSENT) continue;
        scan->take(scan->context, &page->head, cursor, encoded);
        scan->found++;
    }
}

enum err ledger_scan_turn(struct engine *engine, struct bytes question, struct ledger_scan *scan) {
    struct person_wanted wanted;
    if (question.size <= LEDGER_SCAN_HEAD_BYTES || question.size > LEDGER_SCAN_HEAD_BYTES + ITEM_VALUE_BYTES_MAX) return ERR_FORMAT;
    uint64_t cursor = get_be64(question.data);
    scan->value = bytes_of(question.data + LEDGER_SCAN_HEAD_BYTES, question.size - LEDGER_SCAN_HEAD_BYTES);
    person_wanted_of(&wanted, scan->value);
    SCOPED struct buf scratch = {0};
    enum err err = OK;
    struct text_index_scan index = {.engine = engine, .where = wanted_where, .wanted = &wanted};
    for (size_t bytes = 0; bytes < TURN_BYTES && scan->found < TURN_FOUND && !text_index_tired(&index);) {
        struct page page;
        cursor = text_index_skip(&index, cursor, store_cursor_end(engine->store));
        err = store_page_from(engine->store, cursor, &page);
        if (err != OK || page.head.item_count == 0) break;
        bytes += page.plain.size + 1;
        const uint64_t page_end = page.head.cursor + page.head.item_count, slice_end = text_index_slice_end(cursor);
        const uint64_t end = page_end < slice_end ? page_end : slice_end;
        page_scan(scan, &wanted, &page, (struct span_of_cursors){cursor, end}, &scratch);
        cursor = page.head.cursor > end ? page.head.cursor : end;
    }
    scan->read += index.texts_passed;
    scan->next = err == OK ? cursor : 0;
    return err == ERR_NOT_FOUND ? OK : err;
}

enum err ledger_scan_answer(struct client *client, uint64_t tag, const struct ledger_scan *scan, enum err err) {
    if (err == OK) return server_counts(client, tag, (uint64_t[]){scan->found, 0, scan->next, scan->read}, 4);
    if (err == ERR_FORMAT) return server_refuse_as(client, err, "question.malformed");
    return err;
}

void ledger_scan_looked(struct engine *engine, struct client *client, const char *command, const struct ledger_scan *scan) {
    if (scan->found == 0) return;
    ledger_access(engine, client, command);
    ledger_access_asked(engine, client, OBSERVABLE_TEXT, scan->value);
    ledger_client_of(client)->look.shown += scan->found;
}

/* --- stored data about a person: all of it, regardless of who may read it --- */

struct telling {
    struct engine *engine;
    struct client *client;
    uint64_t tag;
};

static void held_tell(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    const struct telling *telling = context;
    struct told_held told = {.cursor = cursor, .seq = head->seq, .arrived_ms = head->arrived_ms, .encoded = encoded};
    told.author = bytes_of_text(engine_agency_name(telling->engine, head->agency_id));
    memcpy(told.agency_id, head->agency_id, AGENCY_ID_BYTES);
    memcpy(told.node_id, head->node_id, NODE_ID_BYTES);
    server_record(telling->client, FRAME_ANSWER_HELD, telling->tag, told_held_schema(), &told);
}

enum err ledger_scan(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question) {
    struct telling telling = {engine, client, frame->tag};
    struct ledger_scan scan = {.take = held_tell, .context = &telling};
    enum err err = ledger_scan_turn(engine, question, &scan);
    ledger_scan_looked(engine, client, "subject", &scan);
    return ledger_scan_answer(client, frame->tag, &scan, err);
}
