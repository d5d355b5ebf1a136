#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/engine/holdings/own_records/case_subject.h"

#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"

#include <assert.h>
#include <stdio.h>

#define SUMMARY_BYTES 160

/* --- finding --- */

bool case_sought_of(struct case_sought *out, struct bytes value) {
    *out = (struct case_sought){.value = value};
    return subject_meanings_guess(&out->meanings, value);
}

void case_sought_free(struct case_sought *sought) { arena_free(&sought->meanings.arena); }

enum subject_match case_sought_in(const struct case_sought *sought, const struct item *item) {
    for (size_t i = 0; i < sought->meanings.count; i++)
        if (ledger_asked_tells(item, sought->meanings.list[i])) return SUBJECT_EXACT;
    return subject_in_item(item, &sought->meanings.wanted);
}

void item_summary(struct buf *out, const struct item *item) {
    static const char *const members[] = {"name", "value", "pattern", "abstract", "description", "content", "relationship_type"};
    uint8_t room[2 * ITEM_VALUE_BYTES_MAX];
    struct bytes text = {0};
    for (size_t i = 0; text.size == 0 && i < countof(members); i++)
        text = jsonpick_string(item->text, members[i], room, sizeof room);
    const bool cut = text.size > SUMMARY_BYTES;
    if (cut) text.size = SUMMARY_BYTES;
    while (text.size > 0 && !pack_utf8_valid(text)) text.size--;
    buf_put(out, text);
    if (cut) buf_put_text(out, "...");
}

/* --- erasing --- */

/* A note has a person's name only together with the year of birth, so one without the erased person's year is a namesake's. */
static bool namesakes_note(struct bytes note, struct bytes value) {
    struct bytes name;
    uint32_t born;
    char year[12];
    if (!name_split_birth(value, &name, &born) || born == 0) return false;
    snprintf(year, sizeof year, "%04u", born / 10000);
    return !memmem(note.data, note.size, year, 4);
}

struct erased_values {
    struct observable list[ERASED_VALUES_MAX];
    struct person_wanted wanted[ERASED_VALUES_MAX]; /* of those that are texts */
    size_t count;
};

static void values_read(struct erased_values *out, struct schema_list values) {
    struct pack_reader reader = pack_reader_of(values.values);
    assert(values.count <= ERASED_VALUES_MAX);
    for (out->count = 0; out->count < values.count && ledger_asked_read(&out->list[out->count], &reader); out->count++)
        if (out->list[out->count].kind == OBSERVABLE_TEXT) person_wanted_of(&out->wanted[out->count], out->list[out->count].value);
}

static bool row_mentions(const struct engine *engine, const struct case_row *row, const struct erased_values *values) {
    struct own_record record;
    struct item *item = &record.item;
    if (!case_row_has_item(row))
        *item = (struct item){.text = row->body};
    else if (row->kind == CASE_ROW_TAG || row->kind == CASE_ROW_CASE ? !own_record_of(engine, row, &record)
                                                                     : item_decode(item, row->body) != OK)
        return false;
    for (size_t i = 0; i < values->count; i++) {
        const struct observable value = values->list[i];
        if (ledger_asked_tells(item, value)) return true;
        const enum subject_match match = value.kind == OBSERVABLE_TEXT ? subject_in_item(item, &values->wanted[i]) : SUBJECT_ABSENT;
        /* An own record is erased only on an exact match, because a person can review those with a similar name. Nobody reviews
           notes, so a similar name is enough to erase one. */
        if (match == SUBJECT_EXACT) return true;
        if (match != SUBJECT_ABSENT && !case_row_has_item(row) && !namesakes_note(row->body, value.value)) return true;
    }
    return false;
}

/* The tags follow the cases. */
static const struct case_entry *entry_after(const struct engine *engine, uint64_t after) {
    const struct case_entry *entry = case_entry_after(engine, after);
    return entry || after >= CASE_TAGS_AFTER ? entry : case_entry_after(engine, CASE_TAGS_AFTER);
}

/* Whoever changes a case here before the order has come writes its old description again. */
static bool is_covered(struct erasure_bound bound, const struct case_entry *entry) {
    if (bound.before_ms == 0 || entry->row.changed_ms <= bound.before_ms) return true;
    return entry->row.kind == CASE_ROW_CASE && bound.own_end == ERASURE_FIRST && entry->from == 0;
}

enum err case_subject_each(struct engine *engine, const struct ask_erase *asked,
                           enum err (*visit)(void *context, struct case_row row), void *context) {
    struct pack_reader cursors = pack_reader_of(asked->cursors.values);
    const struct case_entry *entry;
    struct case_row row;
    struct erased_values values;
    enum err err = OK;
    values_read(&values, asked->values);
    for (uint32_t i = 0; i < asked->cursors.count && err == OK; i++) {
        const uint64_t cursor = pack_read_uint(&cursors);
        if ((cursor & CASE_CURSOR) && case_row_at(engine, cursor & ~CASE_CURSOR, &row) && case_row_has_item(&row))
            err = visit(context, row);
    }
    for (uint64_t after = 0; err == OK && (entry = entry_after(engine, after));) {
        row = entry->row;
        after = entry->number;
        if (row.body.size == 0 || (!case_row_has_item(&row) && row.kind < CASE_ROW_NOTE)) continue;
        if (row.kind == NOTE_SOURCE) continue; /* without it, a copy would outlive the erased object */
        if (!is_covered(asked->bound, entry)) continue;
        if (row_mentions(engine, &row, &values)) err = visit(context, row);
    }
    return err;
}
