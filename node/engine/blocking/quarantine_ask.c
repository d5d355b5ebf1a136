/* Handles FRAME_ASK_QUARANTINE: lists the quarantine's entries, each with examples of the objects that it holds back, and records a
   person's decisions on entries. */
#include "node/control/requests_node.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/observable.h"
#include "node/engine/blocking/quarantine.h"
#include "node/engine/objects/object.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/records.h"

#include <stdio.h>
#include <string.h>

#define LIST_MAX     100 /* most quarantine entries in one reply; the client requests the rest */
#define EXAMPLES_MAX 3
#define PAGES_MAX    8 /* most store pages that are read to find example objects for one quarantine entry */
#define HITS_MAX     16

/* --- reasons --- */

static void value_text(char *out, size_t size, const struct quarantine_entry *entry) {
    struct buf text = {0};
    const struct observable value = {.kind = (enum observable_kind)entry->kind,
                                     .value = bytes_of(entry->value, entry->value_bytes)};
    if (entry->kind != 0) observable_text(&text, value);
    snprintf(out, size, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
    buf_free(&text);
}

void quarantine_why(const struct engine *engine, char out[static QUARANTINE_WHY_BYTES], const struct quarantine_verdict *verdict) {
    const struct quarantine_entry *entry = verdict->entry;
    char value[QUARANTINE_VALUE_BYTES_MAX + 1] = "";
    if (entry) value_text(value, sizeof value, entry);
    switch (verdict->reason) {
    case QUARANTINE_JUMP:
        snprintf(out, QUARANTINE_WHY_BYTES, "%.64s published far more than ever before; a usual day has at most %u values",
                 entry ? engine_agency_name(engine, entry->agency_id) : "its source", entry ? (unsigned)entry->usual : 0);
        break;
    case QUARANTINE_FLAGGED:
        if (entry && value[0])
            snprintf(out, QUARANTINE_WHY_BYTES, "the list %.64s flags %.150s", entry->list, value);
        else
            snprintf(out, QUARANTINE_WHY_BYTES, "a list flags its value, which may be popular or harmless");
        break;
    case QUARANTINE_SOURCES:
        snprintf(out, QUARANTINE_WHY_BYTES, "fewer agencies assert the value than min_sources of the policy requires");
        break;
    case QUARANTINE_ERRORS:
        if (entry)
            quarantine_errors_why(engine, out, QUARANTINE_WHY_BYTES, entry);
        else
            snprintf(out, QUARANTINE_WHY_BYTES, "many reports of its source are false");
        break;
    default: out[0] = 0;
    }
}

/* --- examples --- */

struct examples {
    struct buf rows;
    uint32_t count;
};

static void example_put(struct examples *examples, const struct item *item) {
    struct buf text = {0};
    if (item->observable_count > 0) observable_text(&text, item->observables[0]);
    document_map(&examples->rows, KEY("id", item->id), KEY("value", bytes_of_buf(&text)));
    examples->count++;
    buf_free(&text);
}

/* Collects the first objects in the quarantine entry's range of cursors, as examples to show with the entry. */
static void examples_range(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct item item;
    uint64_t next = entry->first;
    struct page page;
    for (size_t pages = 0; pages < PAGES_MAX && next <= entry->last; pages++) {
        enum err err = store_page_from(engine->store, next, &page);
        if ((err != OK && err != ERR_CORRUPT) || page.head.item_count == 0) return;
        next = page.head.cursor + page.head.item_count;
        if (err != OK || memcmp(page.head.agency_id, entry->agency_id, AGENCY_ID_BYTES) != 0) continue;
        struct cursor walk = cursor_of(page.plain);
        struct bytes encoded;
        for (uint64_t cursor = page.head.cursor; examples->count < EXAMPLES_MAX && block_frame_next(&walk, &encoded); cursor++) {
            const struct quarantine_object object = {&page.head, page.head.agency_id, cursor, &item};
            if (encoded.size == 0 || item_decode(&item, encoded) != OK || statement_is(item.type)) continue;
            if (item.observable_count > 0 && quarantine_range_has(entry, &object)) example_put(examples, &item);
        }
        if (examples->count == EXAMPLES_MAX) return;
    }
}

static void examples_value(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct object_view view;
    uint64_t cursors[HITS_MAX];
    const struct observable value = {.kind = (enum observable_kind)entry->kind,
                                     .value = bytes_of(entry->value, entry->value_bytes)};
    size_t count = store_find_value(engine->store, value, cursors, HITS_MAX);
    for (size_t i = 0; i < count && examples->count < EXAMPLES_MAX; i++)
        if (object_view_at(engine, &view, cursors[i]) == OK && memcmp(view.author, entry->agency_id, AGENCY_ID_BYTES) == 0)
            example_put(examples, &view.item);
}

/* Collects the quarantine entry's first and last object as examples to show. Objects stored between those two may be from another
   agency, so they are not used. */
static void examples_ends(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct object_view view;
    if (object_view_at(engine, &view, entry->first) == OK) example_put(examples, &view.item);
    if (entry->last != entry->first && object_view_at(engine, &view, entry->last) == OK) example_put(examples, &view.item);
}

/* --- documents --- */

static void entry_put(struct engine *engine, struct buf *out, const struct quarantine_entry *entry) {
    struct examples examples = {0};
    char why[QUARANTINE_WHY_BYTES], value[QUARANTINE_VALUE_BYTES_MAX + 1];
    const struct quarantine_verdict verdict = {entry->reason, entry};
    if (entry->state != QUARANTINE_ALWAYS && (entry->reason == QUARANTINE_JUMP || entry->reason == QUARANTINE_ERRORS))
        examples_range(engine, entry, &examples);
    if (entry->state != QUARANTINE_ALWAYS && entry->reason == QUARANTINE_SOURCES) examples_ends(engine, entry, &examples);
    if (entry->state != QUARANTINE_ALWAYS && entry->kind != 0) examples_value(engine, entry, &examples);
    quarantine_why(engine, why, &verdict);
    value_text(value, sizeof value, entry);
    document_map(out, KEY_HEX("agency_id", entry->agency_id, AGENCY_ID_BYTES), KEY("decided_ms", entry->decided_ms),
                 KEY("entry", entry->number), KEY("examples", ((struct schema_list){examples.count, bytes_of_buf(&examples.rows)})),
                 KEY("from", engine_agency_name(engine, entry->agency_id)), KEY("list", entry->list),
                 KEY("objects", entry->objects), KEY("reason", quarantine_reason_name(entry->reason)),
                 KEY("since_ms", entry->since_ms), KEY("state", quarantine_state_name(entry->state)), KEY("value", value),
                 KEY("why", why));
    buf_free(&examples.rows);
}

/* Returns the quarantine entry with the lowest number above `after`; null: there is none. */
static const struct quarantine_entry *entry_next(const struct quarantine *all, uint32_t after) {
    const struct quarantine_entry *next = NULL;
    for (size_t i = 0; i < all->count; i++)
        for (size_t j = 0; j < all->sources[i]->count; j++) {
            const struct quarantine_entry *entry = &all->sources[i]->entries[j];
            if (entry->number > after && (!next || entry->number < next->number)) next = entry;
        }
    return next;
}

static enum err list(struct engine *engine, struct client *client, const struct frame *frame, uint64_t after) {
    const uint64_t tag = frame->tag;
    const struct quarantine_entry *entry = NULL;
    struct buf body = {0};
    uint32_t number = after > UINT32_MAX ? UINT32_MAX : (uint32_t)after;
    for (size_t i = 0; i < LIST_MAX && (entry = entry_next(quarantine_of(engine), number)); i++) {
        buf_clear(&body);
        entry_put(engine, &body, entry);
        server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&body));
        number = entry->number;
    }
    buf_free(&body);
    const struct told_quarantine end = {number, entry != NULL};
    server_record(client, FRAME_ANSWER_DONE, tag, told_quarantine_schema(), &end);
    return OK;
}

static enum err decide(struct engine *engine, struct client *client, const struct frame *frame, uint64_t number,
                       enum quarantine_decision decision) {
    struct quarantine_entry entry;
    struct buf body = {0};
    enum err err = number > UINT32_MAX ? ERR_NOT_FOUND : quarantine_decide(engine, client, (uint32_t)number, decision, &entry);
    if (err == ERR_NOT_FOUND)
        return server_refuse(client, err, "there is no entry %llu; `comity held` lists them", (unsigned long long)number);
    if (err == ERR_EXISTS) return server_refuse(client, err, "entry %llu is already in that state", (unsigned long long)number);
    if (err != OK) return server_refuse(client, err, "nothing was decided: %s", err_text(err));
    if (quarantine_of(engine)->decided) quarantine_of(engine)->decided(engine, &entry);
    entry_put(engine, &body, &entry);
    return server_document(client, frame->tag, &body);
}

enum err quarantine_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    static const char *const verbs[] = {[QUARANTINE_RELEASE] = "release",
                                        [QUARANTINE_RELEASE_ALWAYS] = "always",
                                        [QUARANTINE_REFUSE] = "refuse",
                                        [QUARANTINE_UNDO] = "undo"};
    const struct ask_verb_number *ask = frame->record;
    if (bytes_equal_text(ask->verb, "list")) return list(engine, client, frame, ask->number);
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
        if (bytes_equal_text(ask->verb, verbs[i])) return decide(engine, client, frame, ask->number, (enum quarantine_decision)i);
    return server_refuse(client, ERR_FORMAT, "the quarantine request is not well formed");
}
