/* Erases all data held about a value. The objects that contain it end, with their older versions (recall/ends/ending.h): this agency's
   are recalled, and those of others are removed with the payloads that could restore them. So are objects, requests and shares that
   wait to be sent, the details of ledger rows that contain the value, and what the finders of other stores erase
   (ledger/person_data.h). A ledger row records the erasure, without the value. */
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/holdings/recall/ends/belongings.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/formats/json/document_map.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/law/erasure/erase.h"
#include "node/control/requests_ledger.h"
#include "node/engine/sharing/publish/recall_ask.h"
#include "node/engine/holdings/objects/object.h"
#include "gossip/statements/inquiry.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/formats/stix/about.h"
#include "node/formats/text/person.h"
#include "node/formats/text/uuid.h"
#include "node/base/ids.h"
#include "node/engine/law/erasure/erase_holds.h"
#include "node/engine/law/erasure/erasing.h"

#include <stdlib.h>
#include <string.h>

#define RETRY_MS 50

/* --- parsing the request --- */

static bool question_read(struct erasing *erasing, struct bytes body) {
    if (!ask_erase_read(&erasing->asked, body)) return false;
    struct pack_reader values = pack_reader_of(erasing->asked.values.values);
    uint32_t count = erasing->asked.values.count;
    if (count == 0 || count > ERASED_VALUES_MAX) return false;
    while (erasing->candidate_count < count)
        if (!ledger_asked_read(&erasing->candidates[erasing->candidate_count++], &values)) return false;
    return true;
}

static struct subject_asked asked_of(const struct erasing *erasing) {
    return (struct subject_asked){erasing->candidates, erasing->candidate_count};
}

/* --- erasing only some of what is found --- */

static bool is_marked(void *context, const struct erasure_thing *thing) {
    const struct erasing *erasing = context;
    uint8_t mark[ERASURE_MARK_BYTES];
    erasure_mark(mark, erasing->engine, thing);
    return ids_have(bytes_of_buf(&erasure_asked_of(erasing->client)->marks), mark, sizeof mark);
}

static bool goes(const struct erasing *erasing, struct erasure_thing thing) {
    return !erasing->takes || erasing->takes(erasing->context, &thing);
}

/* --- finding stored items --- */

/* `part`: the item only belongs to one with the value. False: it stays. */
static bool item_add(struct erasing *erasing, const struct page_head *head, uint64_t cursor, const uint8_t *author,
                     const struct item *item, bool part) {
    if (!ledger_erase_covers(erasing->engine, erasing->asked.bound, head->node_id, head->seq, item)) return false;
    if (!goes(erasing, (struct erasure_thing){.author = author, .item = item, .number = part ? 0 : cursor})) return false;
    ledger_id_add(&erasing->ids, item->id);
    belongings_erased(&erasing->belongings, erasing->engine, author, item);
    buf_put_u64(&erasing->found, cursor);
    char reply[sizeof INQUIRY_STATE_TYPE "--" + UUID_CHARS] = INQUIRY_STATE_TYPE "--";
    if (!erasing->takes || !bytes_equal_text(item->type, INQUIRY_TYPE) || item->id.size < UUID_CHARS) return true;
    memcpy(reply + strlen(reply), item->id.data + item->id.size - UUID_CHARS, UUID_CHARS);
    pack_write_str(&erasing->replies, bytes_of_text(reply));
    return true;
}

static int mark_compare(const void *a, const void *b) { return memcmp(a, b, sizeof(uint64_t)); }

/* An object is found once for each of its versions and each meaning of the value, but counts once. */
static void own_count(struct erasing *erasing) {
    const struct buf *marks = &erasing->own_marks;
    const size_t width = sizeof(uint64_t);
    erasing->err = buf_result(marks);
    if (marks->size > width) qsort(marks->data, marks->size / width, width, mark_compare);
    for (size_t at = 0; at < marks->size; at += width)
        erasing->own += at == 0 || mark_compare(marks->data + at - width, marks->data + at) != 0;
}

/* Finds items whose text contains the value, including requests for information and their answers. */
static void named_find(struct erasing *erasing) {
    struct item item;
    struct object_view view;
    struct pack_reader cursors = pack_reader_of(erasing->asked.cursors.values);
    struct buf words = {0};
    const struct read_mark mark = store_read_mark(erasing->engine->store);
    for (uint32_t i = 0; i < erasing->asked.cursors.count && erasing->err == OK; i++) {
        struct page_head head;
        struct bytes encoded;
        uint64_t cursor = pack_read_uint(&cursors);
        bool held = !(cursor & CASE_CURSOR) && store_item(erasing->engine->store, cursor, &head, &item, &encoded) == OK;
        if (!held || ledger_words(&item, &words).size == 0) continue;
        const bool share = bytes_equal_text(item.type, SHARE_TYPE);
        kept_head(erasing->engine, &head, &item);
        if (item_add(erasing, &head, cursor, head.agency_id, &item, false) && share &&
            object_view_at(erasing->engine, &view, cursor) == OK)
            belongings_erased(&erasing->belongings, erasing->engine, view.author, &view.item);
    }
    erasing->err = store_read_since(erasing->engine->store, mark);
    buf_free(&words);
}

static void held_find(struct erasing *erasing, struct observable asked) {
    struct walk walk = {.engine = erasing->engine, .depth = WALK_STORED};
    struct object_view view;
    walk_find(&walk, asked);
    while (walk_next(&walk, &view))
        if (!statement_is(view.item.type) && ledger_asked_tells(&view.item, asked))
            item_add(erasing, &view.head, view.cursor, view.author, &view.item, false);
    erasing->err = walk_end(&walk);
}

static void part_find(struct erasing *erasing, struct observable key) {
    struct walk walk = {.engine = erasing->engine, .depth = WALK_UNVERIFIED};
    struct object_view view;
    if (erasing->err != OK) return;
    walk_find(&walk, key);
    while (walk_next(&walk, &view))
        if (belongings_erase_takes(&erasing->belongings, erasing->engine, view.author, &view.item))
            item_add(erasing, &view.head, view.cursor, view.author, &view.item, true);
    erasing->err = walk_end(&walk);
}

/* Copies the id that stands at *at, because the list may move. */
static struct bytes id_next(uint8_t room[static ITEM_ID_BYTES_MAX], const struct buf *ids, size_t *at) {
    struct pack_reader rest = pack_reader_of(bytes_of(ids->data + *at, ids->size - *at));
    const struct bytes id = pack_read_str(&rest);
    *at = ids->size - rest.cursor.left;
    return bytes_of(memcpy(room, id.data, id.size), id.size);
}

static void parts_find(struct erasing *erasing) {
    const struct buf *ids = &erasing->belongings.ids, *wholes = &erasing->belongings.wholes;
    uint8_t room[ITEM_ID_BYTES_MAX];
    char term[ABOUT_TERM_BYTES];
    for (size_t id_at = 0, whole_at = 0; erasing->err == OK;) {
        if (ids->failed || wholes->failed) {
            erasing->err = ERR_MEMORY;
        } else if (id_at < ids->size) {
            part_find(erasing, (struct observable){0, id_next(room, ids, &id_at)});
        } else if (whole_at < wholes->size) {
            const struct bytes id = id_next(room, wholes, &whole_at);
            part_find(erasing, (struct observable){OBSERVABLE_TEXT, id});
            part_find(erasing, (struct observable){OBSERVABLE_TEXT, about_id_term(term, id)});
        } else {
            break;
        }
    }
}

/* A request's row ends with it, and the replies' words with the row. So a preview has to show them. */
static void replies_find(struct erasing *erasing) {
    struct object_view view;
    struct buf words = {0};
    if (erasing->replies.failed) erasing->err = ERR_MEMORY;
    for (size_t at = 0; erasing->err == OK && at < erasing->replies.size;) {
        uint8_t room[ITEM_ID_BYTES_MAX];
        struct walk walk = {.engine = erasing->engine, .depth = WALK_STORED};
        walk_find(&walk, (struct observable){0, id_next(room, &erasing->replies, &at)});
        while (walk_next(&walk, &view))
            if (ledger_words(&view.item, &words).size > 0)
                item_add(erasing, &view.head, view.cursor, view.author, &view.item, true);
        erasing->err = walk_end(&walk);
    }
    buf_free(&words);
}

/* --- their ends --- */

typedef void found_visit(struct erasing *erasing, const struct page_head *head, uint64_t cursor, const struct item *item);

/* Visits each item once, although it may be found under several meanings of the value. */
static void found_each(struct erasing *erasing, found_visit *visit) {
    const struct buf *found = &erasing->found;
    const size_t width = sizeof(uint64_t);
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (found->failed) erasing->err = ERR_MEMORY;
    if (found->size > width) qsort(found->data, found->size / width, width, mark_compare);
    for (size_t at = 0; at < found->size && erasing->err == OK; at += width) {
        const uint64_t cursor = get_be64(found->data + at);
        if (at > 0 && cursor == get_be64(found->data + at - width)) continue;
        erasing->err = store_item(erasing->engine->store, cursor, &head, &item, &encoded);
        if (erasing->err != OK) break;
        kept_head(erasing->engine, &head, &item);
        visit(erasing, &head, cursor, &item);
    }
}

static void item_count(struct erasing *erasing, const struct page_head *head, uint64_t cursor, const struct item *item) {
    (void)cursor;
    if (memcmp(head->node_id, erasing->engine->node_id, NODE_ID_BYTES) != 0) {
        erasing->others++;
        return;
    }
    buf_put_u64(&erasing->own_marks, store_id_mark(erasing->engine->store, item->id));
    recall_block_note(&erasing->blocks, head->node_id, head->seq);
}

/* The operator's own reason may name the person who asked, and is for the ledger alone. */
static struct ending_reason reason_told(void) { return (struct ending_reason){.text = bytes_of_text("it was erased")}; }

/* A version that contains the value. */
struct ended {
    struct {
        uint8_t author[AGENCY_ID_BYTES], id[ITEM_ID_BYTES_MAX];
    } name;
    size_t id_bytes;
    uint64_t modified_ms, said;
};

static void ended_add(struct erasing *erasing, struct object_name name, const struct item *object) {
    struct engine *engine = erasing->engine;
    struct ended ended = {.id_bytes = name.id.size, .modified_ms = object->modified_ms};
    memcpy(ended.name.author, name.author, AGENCY_ID_BYTES);
    memcpy(ended.name.id, name.id.data, name.id.size);
    if (author_is_ours(engine, name.author)) ended.said = ends_said(engine, erasing->batch, object);
    buf_put_raw(&erasing->ended, (const uint8_t *)&ended, sizeof ended);
}

static void rests_make(struct erasing *erasing, const struct arrived *object) {
    EACH_PERSON_ANSWER (answer, erasing->engine)
        if (answer->rest) answer->rest(&erasing->rests, erasing->engine, object, asked_of(erasing));
}

/* An erasure does not fail for the sake of the other rows. */
static void rests_queue(struct engine *engine, struct store_batch *batch, const struct buf *records) {
    if (records->failed)
        engine_notice(engine, "out of memory: an erasure has also taken the rows that were sent with the erased ones");
    for (struct cursor rest = cursor_of(bytes_of_buf(records)); !records->failed && rest.left > 0;)
        outbox_add(engine, batch, cursor_take(&rest, cursor_u32(&rest)));
}

static void item_end(struct erasing *erasing, const struct page_head *head, uint64_t cursor, const struct item *item) {
    struct engine *engine = erasing->engine;
    struct object_view view;
    const bool passed_on = bytes_equal_text(item->type, SHARE_TYPE) && object_view_at(engine, &view, cursor) == OK;
    const struct item *object = passed_on ? &view.item : item;
    const struct object_name name = {passed_on ? view.author : head->agency_id, object->id};
    /* The messages about one request share an id, and are no versions of each other. A share that is not shown may be forged. */
    if (statement_is(object->type) && !bytes_equal_text(object->type, INQUIRY_TYPE)) {
        ending_one(engine, erasing->batch, name, cursor, RECALL_BY_ERASURE, reason_told());
        return;
    }
    const bool sends = erasing->asked.bound.before_ms == 0 || memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    if (sends) rests_make(erasing, &(struct arrived){head, cursor, item});
    ended_add(erasing, name, object);
}

static int name_compare(const struct ended *a, const struct ended *b) {
    return a->id_bytes != b->id_bytes ? (a->id_bytes < b->id_bytes ? -1 : 1) : memcmp(&a->name, &b->name, sizeof a->name);
}

static int ended_compare(const void *a, const void *b) {
    const struct ended *x = a, *y = b;
    const int order = name_compare(x, y);
    return order != 0 ? order : x->modified_ms < y->modified_ms ? -1 : x->modified_ms > y->modified_ms;
}

/* An object gets one end, at the latest version that contains the value. */
static void objects_end(struct erasing *erasing) {
    found_each(erasing, item_end);
    struct ended *list = (struct ended *)(void *)erasing->ended.data;
    const size_t count = erasing->ended.size / sizeof *list;
    if (erasing->ended.failed) erasing->err = ERR_MEMORY;
    if (count > 1) qsort(list, count, sizeof *list, ended_compare);
    for (size_t i = 0; i < count; i++) {
        if (i + 1 < count && name_compare(&list[i], &list[i + 1]) == 0) continue;
        const struct object_name name = {list[i].name.author, bytes_of(list[i].name.id, list[i].id_bytes)};
        struct end end = ending_upto(erasing->engine, name, END_ERASED, list[i].modified_ms);
        end.said = list[i].said;
        relatives_bar(erasing->engine, erasing->batch, name, &end);
        ending_put(erasing->engine, erasing->batch, name, &end, reason_told());
    }
}

/* --- what waits to be sent --- */

/* The key of the ends is in use at once, so it must not be made in a batch that a refusal drops. */
static void key_ensure(struct engine *engine) {
    if (end_table_of(engine)->key_count != 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    (void)ends_key(engine, batch);
    store_commit(engine->store, batch, 0);
}

static bool waiting_goes(struct erasing *erasing, const struct item *item, uint8_t author[static AGENCY_ID_BYTES]) {
    kept_author(author, erasing->engine, item);
    return (belongings_erase_takes(&erasing->belongings, erasing->engine, author, item) || subject_told(asked_of(erasing), item)) &&
           goes(erasing, (struct erasure_thing){.author = author, .item = item, .waits = true});
}

/* What came into the outbox after a sibling's erasure was first carried out is new data. */
static void outbox_each(struct erasing *erasing, struct store_batch *batch, outbox_takes_back *takes) {
    const struct erasure_bound bound = erasing->asked.bound;
    if (erasing->err != OK || (bound.before_ms != 0 && bound.own_end != ERASURE_FIRST)) return;
    erasing->err = outbox_take_back(erasing->engine, batch, takes, erasing, &erasing->waited);
}

/* A whole may stand behind its parts, so this is a pass of its own. */
static bool waiting_parts_add(void *context, const struct item *item, const struct outbox_record *record) {
    (void)record;
    struct erasing *erasing = context;
    uint8_t author[AGENCY_ID_BYTES];
    if (waiting_goes(erasing, item, author)) belongings_erased(&erasing->belongings, erasing->engine, author, item);
    return false;
}

static bool waiting_erase(void *context, const struct item *item, const struct outbox_record *record) {
    (void)record;
    struct erasing *erasing = context;
    uint8_t author[AGENCY_ID_BYTES];
    if (!waiting_goes(erasing, item, author)) return false;
    ledger_id_add(&erasing->ids, item->id);
    key_ensure(erasing->engine);
    rests_make(erasing, &(struct arrived){.item = item});
    ended_add(erasing, (struct object_name){author, item->id}, item);
    return true;
}

/* The attachments of a request that was not sent yet. */
static bool statement_parts_add(void *context, const struct item *item) { return waiting_parts_add(context, item, NULL); }

/* The end of a request also removes its row, at all nodes of the agency. */
static bool statement_erase(void *context, const struct item *item) {
    struct erasing *erasing = context;
    const bool request = bytes_equal_text(item->type, INQUIRY_TYPE);
    const struct object_name name = {erasing->engine->agency_id, item->id};
    struct buf words = {0};
    const bool has_words = ledger_words(item, &words).size > 0;
    buf_free(&words);
    const bool taken = request ? waiting_goes(erasing, item, (uint8_t[AGENCY_ID_BYTES]){0})
                               : has_words && subject_told(asked_of(erasing), item) &&
                                     goes(erasing, (struct erasure_thing){.author = name.author, .item = item, .waits = true});
    if (!taken || !erasing->batch) return false;
    if (!request) {
        inquiry_withdrawn(erasing->engine, erasing->batch, &(struct withdrawn){.item = item, .author = name.author});
        return true;
    }
    const struct end end = ending_upto(erasing->engine, name, END_ERASED, item->modified_ms);
    ending_put(erasing->engine, erasing->batch, name, &end, reason_told());
    return true;
}

/* A request to an agency that was unpinned meanwhile stands only in its row, from which it would be sent later. */
static void unsent_each(struct erasing *erasing, statement_takes_back *takes) {
    struct engine *engine = erasing->engine;
    char id[sizeof INQUIRY_TYPE + 2 + UUID_CHARS] = INQUIRY_TYPE "--";
    struct inquiry_row row;
    struct buf text = {0};
    uint64_t cursor;
    for (size_t i = 0; erasing->err == OK && (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        if (row.head.of_us || row.received_ms != 0) continue;
        if (erasing->asked.bound.before_ms > 0 && row.inquiry.asked_ms > erasing->asked.bound.before_ms) continue;
        uuid_text(id + strlen(INQUIRY_TYPE "--"), row.inquiry.id);
        const struct object_name name = {engine->agency_id, bytes_of_text(id)};
        if (store_find_id(engine->store, name.id, &cursor, 1) > 0 || ends_of(engine, name).count > 0) continue;
        buf_clear(&text);
        erasing->err = inquiry_write(&text, &row.inquiry);
        const struct item item = {
            .type = bytes_of_text(INQUIRY_TYPE), .id = name.id, .modified_ms = engine_wall_ms(engine), .text = bytes_of_buf(&text)};
        if (erasing->err == OK) erasing->waited += takes(erasing, &item);
    }
    buf_free(&text);
}

/* --- own records --- */

static bool row_goes(const struct erasing *erasing, const struct case_row *row) {
    const struct case_entry *entry =
        case_row_has_item(row) ? case_entry_find(erasing->engine, row->case_id, row->kind, row->key) : NULL;
    return goes(erasing,
                (struct erasure_thing){.author = erasing->engine->agency_id, .row = row, .number = entry ? entry->number : 0});
}

static enum err record_parts_add(void *context, struct case_row row) {
    struct erasing *erasing = context;
    struct item item;
    if (!row_goes(erasing, &row)) return OK;
    if (row.kind == CASE_ROW_RECORD && item_decode(&item, row.body) == OK && person_record_type(item.type))
        belongings_erased(&erasing->belongings, erasing->engine, erasing->engine->agency_id, &item);
    return OK;
}

static enum err row_erase(void *context, struct case_row row) {
    struct erasing *erasing = context;
    if (!row_goes(erasing, &row)) return OK;
    erasing->records += case_row_has_item(&row);
    if (row.kind != CASE_ROW_RECORD && row.kind != CASE_ROW_CASE)
        return case_row_remove(erasing->engine, erasing->rows_batch, row.case_id, row.kind, row.key);
    struct own_record record;
    if (own_record_of(erasing->engine, &row, &record)) ledger_id_add(&erasing->ids, record.item.id);
    if (row.kind == CASE_ROW_RECORD) return own_record_remove(erasing->engine, erasing->rows_batch, &row);
    return case_description_remove(erasing->engine, erasing->rows_batch, &row, erasing->asked.bound.before_ms != 0);
}

/* They leave the table in memory at once, so their batch is committed whatever follows. */
static void records_erase(struct erasing *erasing) {
    struct store_batch *batch = erasing->rows_batch = store_batch_new(erasing->engine->store);
    erasing->err = case_subject_each(erasing->engine, &erasing->asked, row_erase, erasing);
    store_commit(erasing->engine->store, batch, 0);
}

/* --- the other stores --- */

static bool entry_goes(void *context, const struct person_found *found) {
    struct erasing *erasing = context;
    const struct erasure_thing thing = {.author = erasing->engine->agency_id, .item = found->item, .number = found->number};
    return found->wanted && !found->stays && goes(erasing, thing);
}

/* Without a client, it only looks. */
static void entries_erase(struct erasing *erasing) {
    struct person_query query = {.engine = erasing->engine,
                                 .asked = asked_of(erasing),
                                 .chosen = erasing->asked.cursors,
                                 .visit = entry_goes,
                                 .context = erasing,
                                 .eraser = erasing->client,
                                 .batch = erasing->batch,
                                 .erased_ids = bytes_of_buf(&erasing->ids)};
    erasing->err = erasing->ids.failed ? ERR_MEMORY : person_data_each(&query);
    erasing->records += query.erased;
    erasing->statuses += query.unlisted;
}

/* --- the request --- */

static enum err refuse(struct erasing *erasing) {
    store_batch_free(erasing->batch);
    if (erasing->err == ERR_FORMAT) return server_refuse_as(erasing->client, ERR_FORMAT, "erasure.malformed");
    return server_refuse_as(erasing->client, erasing->err, "erasure.failed", WITH(why, err_text(erasing->err)));
}

static enum err answer(struct erasing *erasing) {
    struct client *client = erasing->client;
    /* A console user could tell from the number of searches that something stays above the user's label. */
    const uint64_t rows = client->principal.role & BY_USERS ? 0 : erasing->asked.rows.count;
    const struct told_erased told = {erasing->others, rows, erasing->waited, erasing->statuses, erasing->records};
    server_record(client, FRAME_ANSWER_LEDGER, client->tag, told_erased_schema(), &told);
    /* The reply continues once the objects are gone. */
    recall_asked_of(client)->objects = erasing->own;
    recall_asked_of(client)->wait.own = erasing->own > 0;
    recall_blocks_count(recall_asked_of(client), &erasing->blocks);
    server_later(client, client->tag, recall_ask_go_on);
    return recall_ask_go_on(erasing->engine, client);
}

/* Pages are changed by one commit at a time. */
static bool busy(struct engine *engine) { return recalls_of(engine)->writing || !store_terms_ready(engine->store); }

void ledger_erase_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&erasure_asked_of(client)->request);
    buf_free(&erasure_asked_of(client)->marks);
}

static void all_find(struct erasing *erasing) {
    for (size_t i = 0; i < erasing->candidate_count && erasing->err == OK; i++) held_find(erasing, erasing->candidates[i]);
    if (erasing->err == OK) named_find(erasing);
    if (erasing->err == OK) erasing->err = case_subject_each(erasing->engine, &erasing->asked, record_parts_add, erasing);
    /* A request may be about a record that waits, and have attachments that wait. */
    for (int round = 0; round < 2; round++) {
        if (erasing->err == OK) unsent_each(erasing, statement_parts_add);
        outbox_each(erasing, NULL, waiting_parts_add);
    }
    if (erasing->err == OK) parts_find(erasing);
    replies_find(erasing);
}

static void erasing_free(struct erasing *erasing) {
    buf_free(&erasing->found);
    buf_free(&erasing->ended);
    buf_free(&erasing->rests);
    buf_free(&erasing->replies);
    buf_free(&erasing->blocks);
    belongings_free(&erasing->belongings);
    buf_free(&erasing->own_marks);
    buf_free(&erasing->ids);
}

enum err ledger_erase_try(struct engine *engine, struct bytes request, erasure_takes *takes, void *context) {
    struct erasing erasing = {.engine = engine, .takes = takes, .context = context};
    engine_settle(engine);
    erasing.err = question_read(&erasing, request) ? OK : ERR_FORMAT;
    all_find(&erasing);
    if (erasing.err == OK) erasing.err = statement_take_back(engine, NULL, statement_erase, &erasing, &erasing.waited);
    if (erasing.err == OK) entries_erase(&erasing);
    erasing_free(&erasing);
    return erasing.err;
}

enum err ledger_erase_go_on(struct engine *engine, struct client *client) {
    struct erasing erasing = {.engine = engine, .client = client, .context = &erasing};
    if (erasure_asked_of(client)->marks.size > 0) erasing.takes = is_marked;
    if (busy(engine)) {
        ledger_of(engine)->due_ms = engine_monotonic_ms(engine) + RETRY_MS;
        return OK;
    }
    ledger_of(engine)->due_ms = UINT64_MAX;
    engine_settle(engine);
    *recall_asked_of(client) = (struct recall_asked){.wait.first = ending_of(engine)->next};
    erasing.batch = store_batch_new(engine->store);
    erasing.err = question_read(&erasing, bytes_of_buf(&erasure_asked_of(client)->request)) ? OK : ERR_FORMAT;
    all_find(&erasing);
    found_each(&erasing, item_count);
    if (erasing.err == OK) own_count(&erasing);
    outbox_each(&erasing, erasing.batch, waiting_erase);
    if (erasing.err == OK) erasing.err = statement_take_back(engine, erasing.batch, statement_erase, &erasing, &erasing.waited);
    if (erasing.err == OK) unsent_each(&erasing, statement_erase);
    if (erasing.err == OK) records_erase(&erasing);
    if (erasing.err == OK) entries_erase(&erasing);
    if (erasing.err == OK) erasing_record(&erasing);
    if (erasing.err == OK) {
        objects_end(&erasing);
        if (erasing.err != OK) engine_fail(engine, "an object cannot be read again for its erasure: %s", err_text(erasing.err));
        erasing.err = OK;
        rests_queue(engine, erasing.batch, &erasing.rests);
        recall_asked_of(client)->wait.end = ending_of(engine)->next;
        withdraw_commit(engine, erasing.batch);
        engine_settle(engine); /* the erasure is complete before it is reported, and the outbox rereads its records */
        struct gossip_log_view log;
        erasure_asked_of(client)->own_end = gossip_log_find(engine->gossip, engine->node_id, &log) ? log.head + 1 : 1;
    }
    enum err err = erasing.err == OK ? answer(&erasing) : refuse(&erasing);
    erasing_free(&erasing);
    ledger_erase_left(engine, client);
    return err;
}

enum err ledger_erase_marked(struct engine *engine, struct client *client, uint64_t tag, struct bytes request, struct bytes marks) {
    struct erasure_asked *asked = erasure_asked_of(client);
    ledger_erase_left(engine, client);
    buf_put(&asked->request, request);
    buf_put(&asked->marks, marks);
    if (asked->request.failed || asked->marks.failed) return ERR_MEMORY;
    server_later(client, tag, ledger_erase_go_on);
    return ledger_erase_go_on(engine, client);
}

enum err ledger_erase_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    return ledger_erase_marked(engine, client, frame->tag, frame->body, bytes_of(NULL, 0));
}
