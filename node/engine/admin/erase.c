/* Erases all data held about a value. This node's own objects are recalled. Objects in the outbox and objects of other nodes are
   removed here, with the payloads that could restore them. The details of ledger rows that contain the value are removed, and so is
   the value in the status documents of posts. A ledger row records the erasure, without the value. */
#include "node/engine/cases/case_subject.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/formats/stix/file_object.h"
#include "node/engine/recall/lost_recall.h"
#include "node/engine/recall/orders.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/admin/post_store.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/admin/erase.h"
#include "node/engine/recall/recalls.h"
#include "node/control/requests_ledger.h"

#include <stdlib.h>
#include <string.h>

#define HITS_MAX       4096
#define CANDIDATES_MAX 16
#define ROWS_MAX       20000
#define RETRY_MS       50

/* An item of another node, identified by its position in its block. */
struct target {
    uint8_t node_id[NODE_ID_BYTES], agency_id[AGENCY_ID_BYTES];
    uint64_t holder, cursor;
    uint32_t index;
};

struct erasing {
    struct engine *engine;
    struct client *client;
    struct store_batch *batch;
    struct observable candidates[CANDIDATES_MAX];
    size_t candidate_count;
    struct target *targets;
    size_t target_count, target_capacity;
    struct ask_erase asked;
    struct buf ids;                         /* of objects that mention the value, each preceded by its size */
    struct buf noted;                       /* this node's own items: returning.h */
    struct buf own_marks;                   /* the store_id_mark of each of them */
    struct buf sisters;                     /* items published by other nodes of this agency: orders.h */
    struct buf lost;                        /* items published by lost nodes: lost_recall.h */
    uint64_t own, others, waited, statuses; /* statuses: rows of status documents */
    uint64_t records;                       /* own records */
    struct buf parts;                       /* ids of the parts of the files among the objects */
    uint32_t part_count;
    enum err err;
};

/* --- parsing the request --- */

static bool question_read(struct erasing *erasing, struct bytes body) {
    if (!ask_erase_read(&erasing->asked, body)) return false;
    struct pack_reader values = pack_reader_of(erasing->asked.values.values);
    uint32_t count = erasing->asked.values.count;
    if (count == 0 || count > CANDIDATES_MAX || erasing->asked.rows.count > ROWS_MAX) return false;
    while (erasing->candidate_count < count)
        if (!ledger_asked_read(&erasing->candidates[erasing->candidate_count++], &values)) return false;
    return true;
}

/* --- finding stored items --- */

static void target_add(struct erasing *erasing, const struct page_head *head, uint64_t cursor) {
    for (size_t i = 0; i < erasing->target_count; i++)
        if (erasing->targets[i].cursor == cursor) return; /* already found under another meaning of the value */
    struct target *grown = array_room(erasing->targets, erasing->target_count, &erasing->target_capacity, sizeof *grown);
    if (!grown) {
        erasing->err = ERR_MEMORY;
        return;
    }
    erasing->targets = grown;
    struct target *target = &erasing->targets[erasing->target_count++];
    *target = (struct target){.holder = head->seq, .cursor = cursor, .index = head->item_first + (uint32_t)(cursor - head->cursor)};
    memcpy(target->node_id, head->node_id, NODE_ID_BYTES);
    memcpy(target->agency_id, head->agency_id, AGENCY_ID_BYTES);
}

uint64_t ledger_written_ms(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct buf text = {0};
    struct entry entry;
    bool verified,
        known = store_entry(engine->store, node_id, seq, &text, &verified) == OK && entry_parse(&entry, bytes_of_buf(&text)) == OK;
    buf_free(&text);
    return known ? entry.time_ms : 0;
}

/* An item of this node is recalled; any other item is removed here. */
static void item_add(struct erasing *erasing, const struct page_head *head, uint64_t cursor, const struct item *item) {
    const uint64_t before_ms = erasing->asked.before_ms;
    if (before_ms > 0 && ledger_written_ms(erasing->engine, head->node_id, head->seq) > before_ms) return;
    ledger_id_add(&erasing->ids, item->id);
    erasing->part_count += file_object_parts(&erasing->parts, item);
    if (memcmp(head->node_id, erasing->engine->node_id, NODE_ID_BYTES) != 0) {
        target_add(erasing, head, cursor);
        if (lost_recall_of(erasing->engine, head->node_id))
            lost_recall_note(&erasing->lost, head, cursor, store_id_mark(erasing->engine->store, item->id));
        else if (memcmp(head->agency_id, erasing->engine->agency_id, AGENCY_ID_BYTES) == 0)
            orders_note(&erasing->sisters, item);
        return;
    }
    enum err err = recall_task_add(erasing->engine, recall_task_of(erasing->client), cursor);
    if (err == ERR_MEMORY) erasing->err = err;
    if (err != OK) return;
    buf_put_u64(&erasing->own_marks, store_id_mark(erasing->engine->store, item->id));
    returning_note(erasing->engine, &erasing->noted, item);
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
    struct pack_reader cursors = pack_reader_of(erasing->asked.cursors.values);
    struct buf words = {0};
    for (uint32_t i = 0; i < erasing->asked.cursors.count && erasing->err == OK; i++) {
        struct page_head head;
        struct bytes encoded;
        uint64_t cursor = pack_read_uint(&cursors);
        bool held = !(cursor & CASE_CURSOR) && store_item(erasing->engine->store, cursor, &head, &item, &encoded) == OK;
        if (held && ledger_words(&item, &words).size > 0) item_add(erasing, &head, cursor, &item);
    }
    buf_free(&words);
}

static void held_find(struct erasing *erasing, struct observable asked) {
    static uint64_t cursors[HITS_MAX];
    struct item item;
    struct store *store = erasing->engine->store;
    size_t hits = ledger_asked_find(store, asked, cursors, HITS_MAX);
    if (store_find_result(store) != OK) erasing->err = store_find_result(store);
    for (size_t i = 0; i < hits && erasing->err == OK; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(store, cursors[i], &head, &item, &encoded) != OK) continue;
        if (statement_is(item.type) || !ledger_asked_tells(&item, asked)) continue;
        item_add(erasing, &head, cursors[i], &item);
    }
}

/* The content of an erased photograph is in other objects. */
static void parts_find(struct erasing *erasing) {
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&erasing->parts));
    erasing->err = buf_result(&erasing->parts);
    for (uint32_t i = 0; i < erasing->part_count && erasing->err == OK; i++)
        held_find(erasing, (struct observable){.value = pack_read_str(&ids)});
}

/* --- items of other nodes --- */

static int target_compare(const void *a, const void *b) {
    const struct target *x = a, *y = b;
    int order = memcmp(x->node_id, y->node_id, NODE_ID_BYTES);
    if (order != 0) return order;
    return x->holder < y->holder ? -1 : x->holder > y->holder;
}

static void others_erase(struct erasing *erasing) {
    struct recall_place place;
    struct recall marked;
    if (erasing->target_count > 1) qsort(erasing->targets, erasing->target_count, sizeof *erasing->targets, target_compare);
    for (size_t at = 0; at < erasing->target_count;) {
        const struct target *target = &erasing->targets[at];
        marked = (struct recall){0};
        for (; at < erasing->target_count && target_compare(target, &erasing->targets[at]) == 0; at++)
            recall_mark(&marked, erasing->targets[at].index);
        if (!recall_place_find(erasing->engine, target->node_id, target->holder, &place)) continue;
        erasing->others += withdraw_items(erasing->engine, erasing->batch, &place, &marked, TOMBSTONE_ERASURE);
        withdraw_bar(erasing->engine, erasing->batch, target->node_id, target->agency_id, target->holder, &marked);
    }
}

/* --- status documents of posts to the web process --- */

static void statuses_erase(struct erasing *erasing) {
    struct buf values = {0};
    const struct post_subject subject = {observables_list(&values, erasing->candidates, erasing->candidate_count),
                                         bytes_of_buf(&erasing->ids)};
    erasing->err = values.failed ? ERR_MEMORY : buf_result(&erasing->ids);
    if (erasing->err == OK) erasing->err = post_store_erase(erasing->engine, erasing->batch, &subject, &erasing->statuses);
    buf_free(&values);
}

/* --- own records --- */

/* They leave the table in memory at once, so their batch is committed whatever follows. */
static void records_erase(struct erasing *erasing) {
    struct store_batch *batch = store_batch_new(erasing->engine->store);
    erasing->err = batch ? case_subject_erase(erasing->engine, batch, &erasing->asked, &erasing->records) : ERR_MEMORY;
    if (batch) store_commit(erasing->engine->store, batch, 0);
}

/* --- the ledger row --- */

static void record(struct erasing *erasing) {
    uint8_t salt[DISCLOSURE_SALT_BYTES], asked[DISCLOSURE_ASKED_BYTES];
    const struct client *client = erasing->client;
    const struct schema_list numbers = erasing->asked.rows;
    struct buf details = {0}, commitments = {0};
    struct pack_reader rows = pack_reader_of(numbers.values);
    random_bytes(&erasing->engine->random, salt, sizeof salt);
    for (size_t i = 0; i < erasing->candidate_count; i++) {
        disclosure_asked(asked, salt, (uint8_t)erasing->candidates[i].kind, erasing->candidates[i].value);
        buf_put_raw(&commitments, asked, sizeof asked);
    }
    for (uint32_t i = 0; i < numbers.count; i++) store_batch_disclosure_unsalt(erasing->batch, pack_read_uint(&rows));
    pack_write_map(&details, 10 + (erasing->records > 0));
    document_put_bins(&details, "asked", bytes_of_buf(&commitments), sizeof asked);
    ledger_by_put(&details, &client->principal);
    document_keys(&details, KEY("others", erasing->others), KEY("own", erasing->own), KEY("pid", client->pid),
                  KEY("reason", erasing->asked.reason), KEY_IF(erasing->records > 0, KEY("records", erasing->records)),
                  KEY("rows", numbers), KEY("statuses", erasing->statuses), KEY("uid", client->uid),
                  KEY("waited", erasing->waited));
    if (details.failed || commitments.failed) erasing->err = ERR_MEMORY;
    store_batch_disclosure(erasing->batch, DISCLOSURE_ERASE, engine_wall_ms(erasing->engine), salt, bytes_of_buf(&details));
    buf_free(&details), buf_free(&commitments);
    log_event(LOG_ADMIN_ACT, LOG_FIELDS(LOG_TEXT("act", "erase"), LOG_NUMBER("uid", client->uid), LOG_NUMBER("pid", client->pid)),
              "user %u: erase", (unsigned)client->uid);
}

/* --- the request --- */

static enum err refuse(struct erasing *erasing) {
    store_batch_free(erasing->batch);
    tombstones_dropped(erasing->engine);
    recall_task_free(recall_task_of(erasing->client));
    if (erasing->err == ERR_FORMAT) return server_refuse(erasing->client, ERR_FORMAT, "the erasure is not well formed");
    return server_refuse(erasing->client, erasing->err, "nothing was erased: %s", err_text(erasing->err));
}

static enum err answer(struct erasing *erasing) {
    struct client *client = erasing->client;
    const struct told_erased told = {erasing->others, erasing->asked.rows.count, erasing->waited, erasing->statuses,
                                     erasing->records};
    server_record(client, FRAME_ANSWER_LEDGER, client->tag, told_erased_schema(), &told);
    /* If own objects are recalled, the reply continues once their RECALL entries are stored; see recall_ask.c. */
    recall_task_of(client)->cause = RECALL_BY_ERASURE;
    recall_task_of(client)->objects = erasing->own;
    buf_put(&recall_task_of(client)->reason, erasing->asked.reason);
    recall_task_of(client)->active = true;
    server_later(client, client->tag, recall_ask_go_on);
    return recall_ask_go_on(erasing->engine, client);
}

/* Pages are changed by one commit at a time. */
static bool busy(struct engine *engine) { return recalls_of(engine)->writing || !store_terms_ready(engine->store); }

void ledger_erase_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&erasure_asked_of(client)->request);
}

enum err ledger_erase_go_on(struct engine *engine, struct client *client) {
    struct erasing erasing = {.engine = engine, .client = client};
    if (busy(engine)) {
        ledger_of(engine)->due_ms = engine_monotonic_ms(engine) + RETRY_MS;
        return OK;
    }
    ledger_of(engine)->due_ms = UINT64_MAX;
    store_wait(engine->store);
    recall_task_free(recall_task_of(client));
    erasing.batch = store_batch_new(engine->store);
    erasing.err = !erasing.batch                                                              ? ERR_MEMORY
                  : question_read(&erasing, bytes_of_buf(&erasure_asked_of(client)->request)) ? OK
                                                                                              : ERR_FORMAT;
    for (size_t i = 0; i < erasing.candidate_count && erasing.err == OK; i++) held_find(&erasing, erasing.candidates[i]);
    if (erasing.err == OK) named_find(&erasing);
    if (erasing.err == OK) parts_find(&erasing);
    if (erasing.err == OK) own_count(&erasing);
    if (erasing.err == OK) others_erase(&erasing);
    if (erasing.err == OK)
        erasing.err =
            outbox_erase(engine, erasing.batch, erasing.candidates, erasing.candidate_count, &erasing.ids, &erasing.waited);
    if (erasing.err == OK) statuses_erase(&erasing);
    if (erasing.err == OK) records_erase(&erasing);
    if (erasing.err == OK) record(&erasing);
    if (erasing.err == OK) {
        lost_recall_make(engine, &erasing.lost, RECALL_BY_ERASURE, erasing.asked.reason, secrecy_unknown());
        returning_bar(engine, erasing.batch, &erasing.noted);
        withdraw_commit(engine, erasing.batch);
        /* Objects that another node of this agency published are withdrawn from partners by that node's own recall. */
        orders_give_noted(engine, &erasing.sisters, RECALL_BY_ERASURE, erasing.asked.reason);
        engine_settle(engine); /* the erasure is complete before it is reported, and the outbox rereads its records */
    }
    enum err err = erasing.err == OK ? answer(&erasing) : refuse(&erasing);
    free(erasing.targets);
    buf_free(&erasing.parts);
    buf_free(&erasing.own_marks);
    buf_free(&erasing.ids), buf_free(&erasing.noted), buf_free(&erasing.sisters), buf_free(&erasing.lost);
    buf_free(&erasure_asked_of(client)->request);
    return err;
}

enum err ledger_erase_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    buf_clear(&erasure_asked_of(client)->request);
    buf_put(&erasure_asked_of(client)->request, frame->body);
    if (erasure_asked_of(client)->request.failed) return ERR_MEMORY;
    server_later(client, frame->tag, ledger_erase_go_on);
    return ledger_erase_go_on(engine, client);
}
