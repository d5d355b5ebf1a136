#define _GNU_SOURCE /* memmem */
#include "node/engine/holdings/own_records/cases.h"

#include "gossip/codec/schema_table.h"
#include "node/base/moment.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/file_object.h"

#include <stdio.h>
#include <sys/param.h>

SCHEMA(case_file, IS(1), UINT(state, CASE_OPEN, CASE_CLOSED), UINT(tlp, TLP_CLEAR, TLP_RED), LINE(name, 1, CASE_NAME_BYTES_MAX),
       STR(text, 0, CASE_TEXT_BYTES_MAX), LINE(purpose, 0, MARKS_NAME_BYTES_MAX), LINE(legal_basis, 0, MARKS_NAME_BYTES_MAX),
       STR(by, 0, PRINCIPAL_TEXT_BYTES), UINT(opened_ms), UINT(retain_until_ms));

/* --- cases --- */

void case_id_of(uint8_t out[static CASE_ID_BYTES], const struct engine *engine, struct bytes name) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-case", bytes_of(engine->agency_id, AGENCY_ID_BYTES), name);
    memcpy(out, hash, CASE_ID_BYTES);
}

static bool file_of(const struct engine *engine, const struct case_row *row, struct case_file *out) {
    if (!case_file_read(out, row->body)) return false;
    memcpy(out->id, row->case_id, CASE_ID_BYTES);
    out->incident = case_row_find(engine, row->case_id, NOTE_INCIDENT, nullptr, &(struct case_row){});
    return true;
}

bool case_of_id(const struct engine *engine, const uint8_t id[static CASE_ID_BYTES], struct case_file *out) {
    struct case_row row;
    return case_row_find(engine, id, CASE_ROW_CASE, NULL, &row) && file_of(engine, &row, out);
}

bool case_named(const struct engine *engine, struct bytes name, struct case_file *out) {
    uint8_t id[CASE_ID_BYTES];
    case_id_of(id, engine, name);
    return case_of_id(engine, id, out);
}

bool case_next(const struct engine *engine, size_t *at, struct case_file *out) {
    struct case_row row;
    uint32_t place = (uint32_t)*at;
    bool found = false;
    while (!found && case_row_of_cases(engine, &place, &row)) found = file_of(engine, &row, out);
    *at = place;
    return found;
}

struct secrecy case_secrecy(const struct case_file *file) {
    return (struct secrecy){.tlp = file->tlp, .closed = SECRECY_OWN_RECORD};
}

struct secrecy case_file_secrecy(const struct case_file *file) {
    return (struct secrecy){.tlp = file->tlp, .closed = file->incident ? SECRECY_INCIDENT : SECRECY_OWN_RECORD};
}

static enum err asked(struct engine *engine, struct client *client, struct bytes name, struct case_file *out,
                      struct secrecy (*secrecy_of)(const struct case_file *)) {
    if (case_named(engine, name, out)) {
        const struct secrecy secrecy = secrecy_of(out);
        if (secrecy_shown(engine, &client->principal, &secrecy)) return OK;
    }
    return server_refuse_as(client, ERR_NOT_FOUND, "case.unknown");
}

enum err case_asked(struct engine *engine, struct client *client, struct bytes name, struct case_file *out) {
    return asked(engine, client, name, out, case_secrecy);
}

enum err case_file_asked(struct engine *engine, struct client *client, struct bytes name, struct case_file *out) {
    return asked(engine, client, name, out, case_file_secrecy);
}

struct secrecy cases_named_secrecy(const struct engine *engine, struct bytes body) {
    struct pack_reader reader = pack_reader_of(body);
    struct case_file file = {0};
    (void)pack_read_array(&reader);
    const struct bytes verb = pack_read_str(&reader), name = pack_read_str(&reader);
    /* The verbs that may open a case have its label behind the name. */
    const bool opens = bytes_equal_text(verb, "open") || bytes_equal_text(verb, "incident") || bytes_equal_text(verb, "report");
    const uint64_t given = opens ? pack_read_uint(&reader) : TLP_NONE;
    const enum tlp label = (enum tlp)MIN(given, TLP_RED);
    if (!case_named(engine, name, &file)) file.tlp = label != TLP_NONE ? label : TLP_AMBER;
    file.tlp = MAX(file.tlp, label);
    return case_secrecy(&file);
}

struct secrecy cases_request_secrecy(const struct engine *engine, const struct request *request, struct bytes body) {
    struct secrecy secrecy = {0};
    struct case_file file;
    if (request->flags & REQUEST_OF_CASE) return cases_named_secrecy(engine, body);
    for (size_t at = 0; (request->flags & REQUEST_FREE_TEXT) && case_next(engine, &at, &file);)
        if (memmem(body.data, body.size, file.name.data, file.name.size)) secrecy_join(&secrecy, case_secrecy(&file));
    return secrecy;
}

/* Would the case's records be erased sooner than its present row says? */
static bool retention_shortened(const struct engine *engine, const uint8_t *case_id, uint64_t until_ms) {
    struct case_file held;
    struct case_row row;
    if (until_ms == 0 || !case_of_id(engine, case_id, &held)) return false;
    return (held.retain_until_ms == 0 || until_ms < held.retain_until_ms) &&
           case_row_next(engine, case_id, CASE_ROW_RECORD, &(uint64_t){0}, &row);
}

enum err case_put(struct engine *engine, struct store_batch *batch, const struct case_file *file) {
    struct case_row row = {.kind = CASE_ROW_CASE};
    SCOPED struct buf body = {0};
    case_id_of(row.case_id, engine, file->name);
    enum err err = case_file_write(&body, file);
    if (err == OK && retention_shortened(engine, row.case_id, file->retain_until_ms)) err = acting_destroys(engine);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    return err;
}

void case_name_quoted(char out[static CASE_NAME_BYTES_MAX + 3], struct bytes name) {
    const char *quote = matter_word_good(name) ? "" : "'";
    if (memchr(name.data, '\'', name.size)) name = bytes_of_text("NAME");
    snprintf(out, CASE_NAME_BYTES_MAX + 3, "%s%.*s%s", quote, (int)name.size, (const char *)name.data, quote);
}

enum tlp case_row_label(const struct case_row *row) {
    struct case_file file;
    struct item item;
    if (row->kind == CASE_ROW_CASE) return case_file_read(&file, row->body) ? file.tlp : TLP_NONE;
    return row->kind == CASE_ROW_RECORD && item_decode(&item, row->body) == OK ? item.tlp : TLP_NONE;
}

enum err case_row_relabelled(struct buf *out, const struct case_row *row, enum tlp label) {
    struct case_file file;
    struct item item;
    const bool of_case = row->kind == CASE_ROW_CASE;
    if (of_case ? !case_file_read(&file, row->body) : item_decode(&item, row->body) != OK) return ERR_FORMAT;
    file.tlp = item.tlp = label;
    return of_case ? case_file_write(out, &file) : item_encode(out, &item);
}

/* --- own records --- */

void own_record_key(uint8_t out[static CASE_KEY_BYTES], struct bytes id) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-own-record", id, bytes_of(NULL, 0));
    memcpy(out, hash, CASE_KEY_BYTES);
}

static uint64_t earlier(uint64_t one_ms, uint64_t other_ms) {
    return one_ms == 0 || (other_ms != 0 && other_ms < one_ms) ? other_ms : one_ms;
}

/* An earlier text is no less secret than its record is now. A sibling may have it before the record. */
static void record_inherit(const struct engine *engine, const struct case_row *row, struct own_record *out) {
    struct case_row record;
    struct item item;
    struct marks marks;
    const bool known = row->about.size == CASE_KEY_BYTES &&
                       case_row_find(engine, row->case_id, CASE_ROW_RECORD, row->about.data, &record) &&
                       item_decode(&item, record.body) == OK && marks_decode(&marks, item.marks) == OK;
    out->item.tlp = known && marking_derive(&out->marks, &marks) ? MAX(out->item.tlp, item.tlp) : TLP_RED;
}

static bool tag_record_of(const struct case_row *row, struct own_record *out) {
    const struct tag *tag = &out->tag;
    struct buf text = {0};
    struct json_out json = json_out_of(&text);
    uint8_t hash[HASH_BYTES];
    if (!tag_read(&out->tag, row->body)) return false;
    hash_of(hash, "comity-tag-record", bytes_of(row->case_id, CASE_ID_BYTES), bytes_of(row->key, CASE_KEY_BYTES));
    memcpy(out->id, TAG_TYPE "--", sizeof TAG_TYPE + 1);
    hex_encode(out->id + sizeof TAG_TYPE + 1, bytes_of(hash, CASE_KEY_BYTES));
    json_out_map(&json, KEY("type", TAG_TYPE), KEY("name", tag->text), KEY_IF(tag->value.kind == 0, KEY("object_ref", tag->id)));
    const bool good = !text.failed && text.size <= sizeof out->text;
    if (good) memcpy(out->text, text.data, text.size);
    out->file = (struct case_file){.state = CASE_OPEN, .tlp = tag->secrecy.tlp, .name = bytes_of_text("private tags")};
    out->marks = (struct marks){.case_ref = out->file.name};
    out->item = (struct item){.type = bytes_of_text(TAG_TYPE),
                              .id = bytes_of_text(out->id),
                              .tlp = tag->secrecy.tlp,
                              .observables = {tag->value},
                              .observable_count = tag->value.kind != 0,
                              .text = bytes_of(out->text, text.size)};
    buf_free(&text);
    return good;
}

static bool description_item_of(const struct case_row *row, struct own_record *out) {
    SCOPED struct buf text = {0};
    struct json_out json = json_out_of(&text);
    memcpy(out->id, CASE_DESCRIPTION_TYPE "--", sizeof CASE_DESCRIPTION_TYPE + 1);
    uuid_text(out->id + sizeof CASE_DESCRIPTION_TYPE + 1, row->case_id);
    json_out_map(&json, KEY("type", CASE_DESCRIPTION_TYPE), KEY("id", (const char *)out->id), KEY("description", out->file.text));
    const bool good = out->file.text.size > 0 && !text.failed && text.size <= sizeof out->text;
    if (good) memcpy(out->text, text.data, text.size);
    out->item = (struct item){.type = bytes_of_text(CASE_DESCRIPTION_TYPE),
                              .id = bytes_of_text(out->id),
                              .modified_ms = row->changed_ms,
                              .text = bytes_of(out->text, text.size)};
    return good;
}

static bool is_personal(const struct own_record *record) {
    return record->marks.personal || record->marks.police || personal_itself(&record->item);
}

bool own_record_of(const struct engine *engine, const struct case_row *row, struct own_record *out) {
    const struct case_file *file = &out->file;
    struct marks *marks = &out->marks;
    if (row->kind == CASE_ROW_TAG) return tag_record_of(row, out);
    out->tag = (struct tag){0};
    if (!case_of_id(engine, row->case_id, &out->file)) return false;
    if (row->kind == CASE_ROW_CASE ? !description_item_of(row, out) : item_decode(&out->item, row->body) != OK) return false;
    if (marks_decode(marks, out->item.marks) != OK) return false;
    if (row->kind == CASE_ROW_EARLIER) record_inherit(engine, row, out);
    out->item.tlp = MAX(out->item.tlp, file->tlp);
    const bool bound = !file->incident || is_personal(out);
    if (bound && marks->purposes.count == 0 && file->purpose.size > 0) marks->purposes = (struct marks_names){{file->purpose}, 1};
    if (bound && marks->legal_basis.size == 0) marks->legal_basis = file->legal_basis;
    marks->case_ref = file->name;
    marks->retain_until_ms = earlier(marks->retain_until_ms, file->retain_until_ms);
    return true;
}

bool own_record_read_by(struct engine *engine, const struct principal *principal, const struct case_row *row,
                        struct own_record *out) {
    if (!own_record_of(engine, row, out)) return false;
    if (!principal || principal->role == BY_LOGIN) return true;
    struct secrecy secrecy = own_record_secrecy(engine, out);
    if (principal->scope.withheld != 0) secrecy_join(&secrecy, secrecy_of_item(engine, &out->item, engine->agency_id, NULL));
    return secrecy_shown(engine, principal, &secrecy);
}

enum err own_record_encode(struct buf *out, const struct own_record *record) {
    struct item item = record->item;
    SCOPED struct buf marks = {0};
    enum err err = marks_write(&marks, &record->marks);
    item.marks = bytes_of_buf(&marks);
    if (err == OK) err = item_encode(out, &item);
    return err;
}

enum err case_description_remove(struct engine *engine, struct store_batch *batch, const struct case_row *row, bool late) {
    struct case_file file;
    SCOPED struct buf body = {0};
    if (!file_of(engine, row, &file)) return ERR_NOT_FOUND;
    file.text = bytes_of_text("");
    enum err err = acting_destroys(engine);
    if (err == OK) err = late ? case_file_write(&body, &file) : case_put(engine, batch, &file);
    if (err == OK && late) err = case_row_amend(engine, batch, row, bytes_of_buf(&body));
    return err;
}

enum err own_record_remove(struct engine *engine, struct store_batch *batch, const struct case_row *row) {
    SCOPED struct buf parts = {0};
    struct item item;
    uint8_t key[CASE_KEY_BYTES];
    const uint32_t count = item_decode(&item, row->body) == OK ? file_object_parts(&parts, &item) : 0;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
    enum err err = buf_result(&parts);
    for (uint32_t i = 0; i < count && (err == OK || err == ERR_NOT_FOUND); i++) {
        own_record_key(key, pack_read_str(&ids));
        err = case_row_remove(engine, batch, row->case_id, CASE_ROW_RECORD, key);
    }
    return err == OK || err == ERR_NOT_FOUND ? case_row_remove(engine, batch, row->case_id, CASE_ROW_RECORD, row->key) : err;
}

struct secrecy own_record_secrecy(struct engine *engine, const struct own_record *record) {
    struct item item = {.type = record->item.type, .id = record->item.id, .tlp = record->item.tlp};
    SCOPED struct buf marks = {0};
    struct secrecy secrecy = (record->file.incident && is_personal(record) ? case_secrecy : case_file_secrecy)(&record->file);
    const bool written = marks_write(&marks, &record->marks) == OK;
    item.marks = bytes_of_buf(&marks);
    secrecy_join(&secrecy, written ? secrecy_of_item(engine, &item, engine->agency_id, NULL) : secrecy_unknown());
    if (record->tag.id.size == 0) return secrecy;
    secrecy_join(&secrecy, record->tag.secrecy);
    secrecy_join(&secrecy, object_secrecy_of_id(engine, record->tag.id, record->tag.author)); /* it may be stricter by now */
    return secrecy;
}

/* --- retention --- */

static uint64_t end_ms_of(const struct case_row *row) {
    struct case_file file;
    struct item item;
    struct marks marks;
    if (row->kind == CASE_ROW_CASE) return case_file_read(&file, row->body) ? file.retain_until_ms : 0;
    if (!case_row_has_item(row) || item_decode(&item, row->body) != OK) return 0;
    return marks_decode(&marks, item.marks) == OK ? marks.retain_until_ms : 0;
}

static void expired_erase(struct engine *engine, uint64_t erase_ms) {
    struct store_batch *batch = store_batch_new(engine->store);
    uint64_t count = 0;
    char about[64];
    const struct case_entry *entry;
    for (uint64_t after = 0; (entry = case_entry_after(engine, after));) {
        const struct case_row row = entry->row;
        const uint64_t end_ms = end_ms_of(&row);
        after = entry->number;
        if (end_ms == 0 || end_ms > erase_ms) continue;
        enum err err = row.kind == CASE_ROW_CASE ? case_rows_erase(engine, batch, row.case_id)
                                                 : case_row_remove(engine, batch, row.case_id, row.kind, row.key);
        if (err != OK) engine_fail(engine, "own records cannot be erased at the end of their retention: %s", err_text(err));
        count++;
    }
    snprintf(about, sizeof about, "%llu cases or own records", (unsigned long long)count);
    if (count > 0)
        ledger_act_of(engine, batch, NULL, "case expire", about, (struct secrecy){.tlp = TLP_CLEAR, .closed = SECRECY_OWN_RECORD});
    store_commit(engine->store, batch, 0);
    *case_expiry_of(engine) = (struct case_expiry){0};
}

void cases_expire(struct engine *engine) {
    struct case_expiry *expiry = case_expiry_of(engine);
    for (const struct case_entry *entry; (entry = case_entry_after(engine, expiry->after)); expiry->after = entry->number)
        expiry->due_ms = earlier(expiry->due_ms, end_ms_of(&entry->row));
    /* No timer is needed here, because the expiry of stored objects wakes the loop regularly. */
    if (expiry->due_ms == 0 || expiry->due_ms > engine_wall_ms(engine)) return;
    const uint64_t erase_ms = clock_erase_ms(engine);
    if (erase_ms >= expiry->due_ms) expired_erase(engine, erase_ms);
}

void cases_expiry_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct case_file file;
    for (size_t at = 0; case_next(engine, &at, &file);) {
        const uint64_t end_ms = file.retain_until_ms;
        char name[CASE_NAME_BYTES_MAX + 3], day[MOMENT_TEXT_BYTES];
        /* A case that nobody has opened is the node's own, and holds a day's questions to communities. */
        if (end_ms == 0 || end_ms > visitor->now_ms + CASE_WARNING_MS || file.by.size == 0) continue;
        struct matter matter = {.source = case_file_secrecy(&file), .deadline_ms = end_ms};
        matter.since_ms = MAX(file.opened_ms, end_ms - MIN(end_ms, CASE_WARNING_MS));
        case_name_quoted(name, file.name);
        moment_text(day, end_ms);
        /* A new date gives a new id, so that an earlier acknowledgement does not hide it. */
        const uint64_t mark = get_be64(file.id) + end_ms;
        matter_id(&matter, MATTER_RETENTION, "%016llx", (unsigned long long)mark);
        matter_cause(&matter, "case.ends",
                     "the case %s will be erased with its records on %.10s. If it is still needed, `comity case open` with "
                     "--retain-until sets a later date",
                     name, day);
        matter_command(&matter, "comity case show %s", name);
        matter_subject(&matter, ABOUT_CASE, file.name, 0);
        visitor->visit(visitor->context, &matter);
    }
}
