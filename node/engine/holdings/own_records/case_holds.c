#include "node/engine/holdings/own_records/case_holds.h"

#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/filter/filter.h"
#include "node/formats/values/stixid.h"

#include <string.h>

#define TURN_RECORDS 512

/* Makes the copy of a record, with the marks that it inherits. `item` and the copy point into `room`. */
static bool copy_make(struct engine *engine, const struct case_row *row, struct buf *room, struct item *item,
                      struct evidence_copy *copy) {
    struct own_record record;
    buf_clear(room);
    if (!own_record_of(engine, row, &record)) return false;
    if (own_record_encode(room, &record) != OK || item_decode(item, bytes_of_buf(room)) != OK) {
        buf_clear(room);
        buf_put(room, row->body); /* too large with those marks */
        if (room->failed) engine_fail(engine, "out of memory for evidence");
        if (item_decode(item, bytes_of_buf(room)) != OK) return false;
    }
    *copy = (struct evidence_copy){.received_ms = row->changed_ms,
                                   .problem = bytes_of_text("it is an own record, and nobody signs those"),
                                   .item = bytes_of_buf(room)};
    memcpy(copy->agency_id, engine->agency_id, AGENCY_ID_BYTES);
    return true;
}

static void record_look(struct engine *engine, struct store_batch *batch, struct standing_row *hold, const struct item *item,
                        uint64_t changed_ms) {
    struct filter_subject subject = {.item = item,
                                     .author = bytes_of_text(engine_agency_name(engine, engine->agency_id)),
                                     .author_id = engine->agency_id,
                                     .arrived_ms = changed_ms};
    standing_hold_look(engine, batch, hold, &subject, 0);
}

/* Does a hold of this name reach into the case? */
static bool is_meant(const struct engine *engine, struct bytes name, const uint8_t case_id[static CASE_ID_BYTES]) {
    uint8_t meant[CASE_ID_BYTES];
    struct bytes case_name;
    (void)hold_object(name, &case_name);
    if (case_name.size > 0) case_id_of(meant, engine, case_name);
    return case_name.size == 0 || memcmp(meant, case_id, CASE_ID_BYTES) == 0;
}

void case_holds_keep(struct engine *engine, struct store_batch *batch, const struct case_entry *entry, enum tombstone_cause cause) {
    const struct standing_holds *standing = standing_holds_of(engine);
    const struct case_row *row = &entry->row;
    struct evidence_copy copy;
    SCOPED struct buf room = {0};
    struct item item;
    struct hold hold;
    uint64_t number;
    const bool description = row->kind == CASE_ROW_CASE;
    if ((row->kind != CASE_ROW_RECORD && !description) || row->body.size == 0 ||
        standing->count + recalls_of(engine)->holds.count == 0)
        return;
    if (copy_make(engine, row, &room, &item, &copy)) {
        for (size_t i = 0; i < standing->count; i++)
            if (description || entry->number > standing->rows[i].records)
                record_look(engine, batch, &standing->rows[i], &item, row->changed_ms);
        enum err err = OK;
        for (uint32_t at = 0; err == OK && hold_next(engine, item.id, &at, &hold, &number);)
            if (is_meant(engine, hold.id, row->case_id))
                err = hold_copy_put(engine, batch, number, CASE_CURSOR | entry->number, &copy, cause);
        if (err != OK) engine_fail(engine, "evidence cannot be kept: %s", err_text(err));
    }
}

void case_holds_replaced(struct engine *engine, struct store_batch *batch, const struct case_entry *entry,
                         const struct case_row *row) {
    struct case_file before, after;
    bool erased = row->body.size == 0;
    if (row->kind == CASE_ROW_CASE && case_file_read(&before, entry->row.body) && case_file_read(&after, row->body)) {
        if (bytes_equal(before.text, after.text)) return;
        erased = after.text.size == 0;
    }
    case_holds_keep(engine, batch, entry, erased ? TOMBSTONE_ERASURE : TOMBSTONE_NEWER);
}

/* The case's record with this id and key, or its description. Null: there is none. */
static const struct case_entry *entry_of_id(struct engine *engine, const struct case_row *file, struct bytes id,
                                            const uint8_t key[static CASE_KEY_BYTES]) {
    struct own_record record;
    const bool description = bytes_equal_text(stixid_type(id), CASE_DESCRIPTION_TYPE);
    if (description && !(own_record_of(engine, file, &record) && bytes_equal(record.item.id, id))) return NULL;
    const struct case_entry *entry =
        case_entry_find(engine, file->case_id, description ? CASE_ROW_CASE : CASE_ROW_RECORD, description ? NULL : key);
    return entry && entry->row.body.size > 0 ? entry : NULL;
}

size_t case_holds_copies(struct engine *engine, struct bytes name, hold_copy_visit *visit, void *context) {
    const struct bytes id = hold_object(name, NULL);
    struct evidence_copy copy;
    struct case_row file;
    SCOPED struct buf room = {0};
    struct item item;
    uint8_t key[CASE_KEY_BYTES];
    size_t count = 0;
    own_record_key(key, id);
    for (uint32_t at = 0; case_row_of_cases(engine, &at, &file);) {
        const struct case_entry *entry = entry_of_id(engine, &file, id, key);
        if (!entry || !is_meant(engine, name, file.case_id)) continue;
        if (visit && copy_make(engine, &entry->row, &room, &item, &copy))
            visit(context, CASE_CURSOR | entry->number, &copy, 0, TOMBSTONE_RECALL);
        count++;
    }
    return count;
}

struct record_cases case_holds_cases(struct engine *engine, const struct client *client, struct bytes name) {
    const struct bytes id = hold_object(name, NULL);
    struct record_cases cases = {0};
    struct own_record record;
    struct case_row file;
    uint8_t key[CASE_KEY_BYTES];
    own_record_key(key, id);
    for (uint32_t at = 0; case_row_of_cases(engine, &at, &file);) {
        const struct case_entry *entry = entry_of_id(engine, &file, id, key);
        if (!entry || !is_meant(engine, name, file.case_id)) continue;
        if (!own_record_shown(engine, client, &entry->row, &record)) {
            cases.hidden++;
        } else if (cases.shown++ == 0) {
            memcpy(cases.first, file.case_id, CASE_ID_BYTES);
        }
    }
    return cases;
}

void case_holds_work(struct engine *engine) {
    const struct standing_holds *standing = standing_holds_of(engine);
    for (struct standing_row *hold = standing->rows; hold < standing->rows + standing->count; hold++) {
        struct store_batch *batch = case_entry_after(engine, hold->records) ? store_batch_new(engine->store) : NULL;
        struct evidence_copy copy;
        const struct case_entry *entry;
        struct buf room = {0};
        struct item item;
        if (!batch) continue;
        for (size_t i = 0; i < TURN_RECORDS && (entry = case_entry_after(engine, hold->records)); i++) {
            const struct case_row *row = &entry->row;
            hold->records = entry->number;
            if (row->kind <= CASE_ROW_RECORD && row->body.size > 0 && copy_make(engine, row, &room, &item, &copy))
                record_look(engine, batch, hold, &item, row->changed_ms);
        }
        standing_hold_place_keep(batch, hold);
        store_commit(engine->store, batch, 0);
        buf_free(&room);
    }
}

bool case_holds_busy(const struct engine *engine) {
    const struct standing_holds *standing = standing_holds_of(engine);
    for (size_t i = 0; i < standing->count; i++)
        if (case_entry_after(engine, standing->rows[i].records)) return true;
    return false;
}
