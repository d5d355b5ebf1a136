#include "node/cmd/query/match_cases.h"

#include "gossip/records/marks.h"
#include "node/cmd/cli/own_records.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document.h"
#include "node/formats/json/json_out.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"

#include <sodium.h>
#include <stdlib.h>
#include <xxhash.h>

/* Kinds of keys in `places`, beside those of observables. */
enum { KEY_WORDS = OBSERVABLE_KIND_COUNT, KEY_YEAR };

static uint64_t hash_of_key(const struct match_cases *cases, unsigned kind, struct bytes key) {
    return XXH3_64bits_withSeed(key.data, key.size, cases->set.seed + kind);
}

/* --- reading --- */

struct adding {
    struct match_cases *cases;
    struct match_record record;
    uint64_t offset; /* of the entry whose keys are being added */
    bool failed;
};

static void key_add(struct adding *adding, unsigned kind, struct bytes key) {
    adding->failed |= !multimap_add(&adding->cases->places, hash_of_key(adding->cases, kind, key), adding->offset);
}

static void value_add(struct adding *adding, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct observable sought = search_key_of(value, room);
    adding->failed |= !valueset_add_with_search_key(&adding->cases->set, value);
    key_add(adding, value.kind, value.value);
    if (!bytes_equal(sought.value, value.value)) key_add(adding, sought.kind, sought.value);
}

static void term_add(void *context, struct bytes term) { value_add(context, (struct observable){OBSERVABLE_TEXT, term}); }
static void year_add(void *context, struct bytes term) { key_add(context, KEY_YEAR, term); }

static void sized_put(struct buf *out, struct bytes text) {
    buf_put_u32(out, (uint32_t)text.size);
    buf_put(out, text);
}

static void particular_add(void *context, const struct particular *particular) {
    struct adding *adding = context;
    struct buf *entries = &adding->cases->entries, text = {0};
    char words[NAME_SORTED_BYTES];
    struct name name;
    particular_text(&text, particular);
    adding->offset = entries->size;
    sized_put(entries, adding->record.case_name);
    sized_put(entries, adding->record.id);
    sized_put(entries, bytes_of_buf(&text));
    buf_put_u8(entries, (uint8_t)adding->record.tlp);
    buf_put_u64(entries, adding->cases->after);
    buf_put_u64(entries, adding->record.changed_ms);
    buf_put_u32(entries, particular->born);
    adding->failed |= text.failed || entries->failed;
    buf_free(&text);
    if (particular->kind == PARTICULAR_OBSERVABLE) value_add(adding, particular->observable);
    particular_terms_of(particular, term_add, adding);
    if (particular->kind != PARTICULAR_PERSON || !name_read(&name, particular->name)) return;
    name_sorted(words, &name);
    key_add(adding, KEY_WORDS, bytes_of_text(words));
    if (particular->born != 0 && name.count > 1) term_persons(&name, particular->born / 10000, year_add, adding);
}

static enum err record_add(void *context, const struct told_own_record *told, const struct item *item) {
    struct marks marks;
    const enum err err = marks_decode(&marks, item->marks);
    if (err != OK) return err;
    struct adding adding = {
        context, {.case_name = marks.case_ref, .id = item->id, .tlp = item->tlp, .changed_ms = told->changed_ms}, 0, false};
    adding.cases->after = told->number;
    return particulars_of_item(item, particular_add, &adding) && !adding.failed ? OK : ERR_MEMORY;
}

void match_cases_free(struct match_cases *cases) {
    valueset_free(&cases->set);
    multimap_free(&cases->places);
    buf_free(&cases->entries);
    buf_free(&cases->found);
    arena_free(&cases->statuses);
    *cases = (struct match_cases){.client = cases->client};
}

enum outcome match_cases_read(struct match_cases *cases, bool anew) {
    uint64_t seed;
    if (anew) {
        match_cases_free(cases);
        randombytes_buf(&seed, sizeof seed);
        if (!valueset_init(&cases->set, seed)) return client_lost(cases->client, ERR_MEMORY);
    }
    return own_records_after(cases->client, cases->after, record_add, cases);
}

/* --- finding --- */

const struct match_record *match_cases_found(const struct match_cases *cases) { return (const void *)cases->found.data; }
static size_t found_count(const struct match_cases *cases) { return cases->found.size / sizeof(struct match_record); }

/* `undated`: only persons without a date of birth are wanted. */
static void key_find(struct match_cases *cases, unsigned kind, struct bytes key, bool possible, bool undated) {
    uint64_t offset;
    for (uint32_t at = 0; multimap_next(&cases->places, hash_of_key(cases, kind, key), &at, &offset);) {
        struct cursor in = cursor_of(bytes_of(cases->entries.data + offset, cases->entries.size - offset));
        struct match_record record = {.possible = possible};
        record.case_name = cursor_take(&in, cursor_u32(&in));
        record.id = cursor_take(&in, cursor_u32(&in));
        record.particular = cursor_take(&in, cursor_u32(&in));
        record.tlp = (enum tlp)cursor_u8(&in);
        record.number = cursor_u64(&in);
        record.changed_ms = cursor_u64(&in);
        if (!undated || cursor_u32(&in) == 0) buf_put_raw(&cases->found, &record, sizeof record);
    }
}

static int record_compare(const void *one, const void *other) {
    const struct match_record *a = one, *b = other;
    const int by_case = bytes_compare(a->case_name, b->case_name), by_id = bytes_compare(a->id, b->id);
    return by_case != 0 ? by_case : by_id != 0 ? by_id : a->possible - b->possible;
}

/* Sorts what was found by case, and keeps each record's surest match. */
static size_t found_settle(struct match_cases *cases) {
    struct match_record *list = (void *)cases->found.data;
    const size_t count = found_count(cases);
    size_t kept = 0;
    if (count > 1) qsort(list, count, sizeof *list, record_compare);
    for (size_t i = 0; i < count; i++)
        if (kept == 0 || !bytes_equal(list[kept - 1].id, list[i].id) || !bytes_equal(list[kept - 1].case_name, list[i].case_name))
            list[kept++] = list[i];
    cases->found.size = kept * sizeof *list;
    return kept;
}

/* An address is also found in each network around it. */
static void value_find(struct match_cases *cases, struct observable value, bool possible) {
    uint8_t network[17];
    key_find(cases, value.kind, value.value, possible, false);
    if (value.kind != OBSERVABLE_IPV4 && value.kind != OBSERVABLE_IPV6) return;
    const size_t last = value.value.size - 1;
    memcpy(network, value.value.data, value.value.size);
    while (network[last] > 0) {
        network[last]--;
        network[network[last] / 8] &= (uint8_t) ~(0x80u >> network[last] % 8);
        key_find(cases, value.kind, bytes_of(network, value.value.size), possible, false);
    }
}

size_t match_cases_of_value(struct match_cases *cases, struct observable value) {
    buf_clear(&cases->found);
    value_find(cases, value, false);
    return found_settle(cases);
}

static void on_scanned(void *cases, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    (void)line;
    value_find(cases, held, doubt != LOGSCAN_SURE);
}

static void on_dated(void *cases, struct bytes term) { key_find(cases, OBSERVABLE_TEXT, term, true, false); }
static void on_year(void *cases, struct bytes term) { key_find(cases, KEY_YEAR, term, true, false); }

static void on_typed(void *cases, const struct particular *particular) {
    char room[IDENTIFIER_TERM_BYTES], words[NAME_SORTED_BYTES];
    struct name name;
    if (particular->kind == PARTICULAR_OBSERVABLE) value_find(cases, particular->observable, false);
    if (particular->kind == PARTICULAR_IDENTIFIER)
        key_find(cases, OBSERVABLE_TEXT, identifier_term(&particular->identifier, room), false, false);
    if (particular->kind != PARTICULAR_PERSON || !name_read(&name, particular->name)) return;
    name_sorted(words, &name);
    key_find(cases, KEY_WORDS, bytes_of_text(words), true, particular->born != 0);
    if (particular->born % 10000 != 0) term_persons(&name, particular->born, on_dated, cases);
    if (particular->born != 0 && name.count > 1) term_persons(&name, particular->born / 10000, on_year, cases);
}

size_t match_cases_of_text(struct match_cases *cases, struct bytes text) {
    struct logscan scan = {.set = &cases->set, .found = on_scanned, .context = cases};
    buf_clear(&cases->found);
    logscan_lines(&scan, text);
    (void)!particulars_of_text(text, on_typed, cases); /* the scan alone reads a text that is no single value */
    const size_t count = found_settle(cases);
    cases->found.failed |= scan.failed;
    logscan_free(&scan);
    return count;
}

static enum err document_take(void *document, const struct frame *frame) {
    buf_put(document, frame->body);
    return buf_result(document);
}

enum outcome match_cases_status(struct match_cases *cases) {
    struct match_record *list = (void *)cases->found.data;
    SCOPED struct buf document = {0};
    enum outcome outcome = cases->found.failed ? client_lost(cases->client, ERR_MEMORY) : OUTCOME_SUCCESS;
    arena_reset(&cases->statuses);
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < found_count(cases); i++) {
        const struct ask_case_records ask = {.after = list[i].number - 1, .one = true};
        if (!person_record_type(stixid_type(list[i].id))) continue;
        buf_clear(&document);
        outcome = client_counts(cases->client, QUESTION_OF(CASE, ask_case_records, &ask), document_take, &document, NULL, 0);
        if (outcome == OUTCOME_SUCCESS && bytes_equal(document_string(bytes_of_buf(&document), "id"), list[i].id))
            list[i].status = arena_copy(&cases->statuses, document_string(bytes_of_buf(&document), "status"));
    }
    return outcome;
}

/* --- printing --- */

void match_cases_names(const struct match_cases *cases, struct buf *out) {
    const struct match_record *list = match_cases_found(cases);
    for (size_t first = 0, end = 0; first < found_count(cases); first = end) {
        bool possible = true;
        for (; end < found_count(cases) && bytes_equal(list[end].case_name, list[first].case_name); end++)
            possible &= list[end].possible;
        buf_put_text(out, first > 0 ? ", " : "");
        buf_put(out, list[first].case_name);
        buf_put_text(out, possible ? " (possible hit)" : "");
        for (size_t i = first; i < end; i++) {
            if (list[i].status.size == 0 || (i > first && bytes_equal(list[i].status, list[i - 1].status))) continue;
            buf_put_text(out, ", ");
            buf_put(out, list[i].status);
        }
    }
}

void match_cases_json(const struct match_cases *cases, struct buf *out) {
    struct json_out json = json_out_of(out);
    json_out_array(&json);
    for (size_t i = 0; i < found_count(cases); i++) {
        const struct match_record *record = &match_cases_found(cases)[i];
        json_out_map(&json, KEY("case", record->case_name), KEY("id", record->id), KEY("tlp", tlp_name(record->tlp)),
                     KEY("value", record->particular), KEY_IF(record->possible, KEY("possible", (bool)true)),
                     KEY_IF(record->status.size > 0, KEY("status", record->status)));
    }
    json_out_array_end(&json);
}

static void case_count(void *records, struct bytes row) { *(uint64_t *)records += document_number(row, "records"); }

void match_cases_left_out(struct client *client, const char *how) {
    struct link_question question = *QUESTION(CASE, ask_verb, asked_text("list"));
    SCOPED struct buf document = {0};
    struct link_end end = {0};
    uint64_t records = 0;
    question.part = document_take;
    question.context = &document;
    const bool known = link_ask(&client->link, &question, &end) == OK && end.err == OK;
    if (known) document_each(bytes_of_buf(&document), "cases", case_count, &records);
    if (!known || records > 0) command_fail(client->invocation, OUTCOME_SUCCESS, "note: own records were not compared; %s", how);
}
