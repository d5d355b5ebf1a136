/* The requests that change cases and their records. Each is answered once the change is on disk. */
#include "node/apps/casework/engine/cases/case_change.h"

#include "node/access/user_rights.h"
#include "node/apps/casework/engine/cases/case_copies.h"
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/record_change.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/restated.h"
#include "node/formats/stix/roles.h"

static enum err state_answer(struct client *client, const struct frame *frame, struct bytes name, const char *state) {
    struct buf document = {0};
    document_map(&document, KEY("name", name), KEY("state", state));
    return server_document(client, frame->tag, &document);
}

/* --- cases --- */

static bool name_good(struct bytes name) {
    if (name.size == 0 || name.size > CASE_NAME_BYTES_MAX || memchr(name.data, '\'', name.size)) return false;
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] < ' ' || name.data[i] == 0x7f) return false;
    return name.data[0] != '-' && name.data[0] != ' ' && name.data[name.size - 1] != ' ';
}

static size_t cases_count(const struct engine *engine) {
    struct case_row row;
    size_t count = 0;
    for (uint32_t at = 0; case_row_of_cases(engine, &at, &row);) count++;
    return count;
}

enum err case_new_check(const struct engine *engine, struct client *client, struct bytes name) {
    if (!name_good(name)) return server_refuse_as(client, ERR_FORMAT, "case.name", WITH(most, CASE_NAME_BYTES_MAX));
    return cases_count(engine) < CASES_MAX ? OK : server_refuse_as(client, ERR_FULL, "cases.too-many", WITH(most, CASES_MAX));
}

enum err case_store_end(struct engine *engine, struct client *client, struct store_batch *batch, enum err err) {
    err = case_commit(engine, client, batch, err);
    if (err != ERR_RANGE) return err;
    return server_refuse_as(client, ERR_FORMAT, "case.texts-long", WITH(most, MARKS_NAME_BYTES_MAX),
                            WITH(text_most, CASE_TEXT_BYTES_MAX));
}

static enum err file_store(struct engine *engine, struct client *client, const struct case_file *file) {
    struct store_batch *batch = store_batch_new(engine->store);
    return case_store_end(engine, client, batch, case_put(engine, batch, file));
}

static bool records_all_shown(struct engine *engine, const struct client *client, const struct case_file *file) {
    struct own_record record;
    struct case_row row;
    for (uint64_t after = 0; case_row_next(engine, file->id, CASE_ROW_RECORD, &after, &row);)
        if (!own_record_shown(engine, client, &row, &record)) return false;
    return true;
}

static bool text_replaced(struct bytes held, struct bytes asked) {
    return held.size > 0 && asked.size > 0 && !bytes_equal(held, asked);
}

/* A case's grounds bind all its records, so a console user has to see them all. Giving what the case lacks is part of opening it;
   replacing something takes the right `grounds`. */
static enum err grounds_check(struct engine *engine, struct client *client, const struct ask_case_open *ask,
                              const struct case_file *file) {
    const bool replaces =
        text_replaced(file->text, ask->text) || text_replaced(file->purpose, ask->purpose) ||
        text_replaced(file->legal_basis, ask->legal_basis) ||
        (file->retain_until_ms != 0 && ask->retain_until_ms != 0 && file->retain_until_ms != ask->retain_until_ms);
    /* A first end of retention erases the records that the case has. */
    const bool ends = file->retain_until_ms == 0 && ask->retain_until_ms != 0 &&
                      case_row_next(engine, file->id, CASE_ROW_RECORD, &(uint64_t){0}, &(struct case_row){0});
    if (ask->retain_until_ms == 0 && ask->text.size + ask->purpose.size + ask->legal_basis.size == 0) return OK;
    if ((replaces || ends) && !(client->principal.rights & RIGHT_GROUNDS))
        return server_refuse_as(client, ERR_DENIED, "case.amend");
    return records_all_shown(engine, client, file) ? OK : server_refuse_as(client, ERR_DENIED, "case.partly-seen");
}

/* A console user opens a new case that the user may see, or changes such a case and opens it again. A label means a new case: a
   change of it could show records to those who may not see them. */
static enum err opening_check(struct engine *engine, struct client *client, const struct ask_case_open *ask) {
    struct case_file file;
    const bool exists = case_named(engine, ask->name, &file);
    if (!exists) file = (struct case_file){.tlp = ask->tlp != TLP_NONE ? ask->tlp : TLP_AMBER};
    const struct secrecy secrecy = case_file_secrecy(&file);
    const bool shown = secrecy_shown(engine, &client->principal, &secrecy);
    if (exists && (ask->tlp != TLP_NONE || !shown)) return server_refuse_as(client, ERR_EXISTS, "case.exists");
    if (!shown) return server_refuse_as(client, ERR_DENIED, "case.unseen");
    return exists ? grounds_check(engine, client, ask, &file) : OK;
}

enum err case_ask_open(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_open *ask = frame->record;
    const struct policy_settings *policy = &engine->policy;
    const uint64_t now_ms = engine_wall_ms(engine);
    char by[PRINCIPAL_TEXT_BYTES];
    struct case_file file;
    if (ask->retain_until_ms != 0 && ask->retain_until_ms <= now_ms)
        return server_refuse_as(client, ERR_DENIED, "case.retention-past");
    if (ask->purpose.size > 0 && policy->purposes.count > 0 && !policy_names_has(&policy->purposes, ask->purpose))
        return server_refuse_as(client, ERR_DENIED, "case.purpose-unknown");
    if (ask->legal_basis.size > 0 && policy->legal_bases.count > 0 && !policy_names_has(&policy->legal_bases, ask->legal_basis))
        return server_refuse_as(client, ERR_DENIED, "case.basis-unknown");
    enum err err = client->principal.role == BY_LOGIN ? OK : opening_check(engine, client, ask);
    if (err != OK) return err;
    if (!case_named(engine, ask->name, &file)) {
        if ((err = case_new_check(engine, client, ask->name)) != OK) return err;
        principal_text(by, &client->principal);
        file = (struct case_file){.tlp = TLP_AMBER, .name = ask->name, .by = bytes_of_text(by), .opened_ms = now_ms};
    }
    file.state = CASE_OPEN;
    if (ask->tlp != TLP_NONE) file.tlp = ask->tlp;
    if (ask->text.size > 0) file.text = ask->text;
    if (ask->purpose.size > 0) file.purpose = ask->purpose;
    if (ask->legal_basis.size > 0) file.legal_basis = ask->legal_basis;
    if (ask->retain_until_ms != 0) file.retain_until_ms = ask->retain_until_ms;
    err = file_store(engine, client, &file);
    return err == OK ? state_answer(client, frame, ask->name, "open") : err;
}

/* Closing ends an incident's matters, so the reply names what is owed, and a portal cannot close it before that is done. */
static enum err incident_close(struct engine *engine, struct client *client, const struct frame *frame, struct bytes name) {
    char room[INCIDENT_NAME_BYTES];
    struct document_rows owed = {};
    struct course course;
    enum err err = course_asked(&course, engine, client, name);
    if (err != OK) return err;
    const bool open = course.file.state == CASE_OPEN;
    incident_owed(&owed, &course);
    if (open && client_is_portal(client) && owed.count > 0) err = server_refuse_as(client, ERR_DENIED, "incident.owed");
    course.file.state = CASE_CLOSED;
    if (err == OK && open) err = file_store(engine, client, &course.file);
    if (err == OK)
        err = reply(client, frame, KEY("name", incident_name(room, client, name)), KEY("owed", &owed), KEY("state", "closed"));
    buf_free(&owed.values);
    return err;
}

enum err case_ask_close(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct case_file file;
    if (client->principal.role == BY_API || (case_named(engine, ask->name, &file) && file.incident))
        return incident_close(engine, client, frame, ask->name);
    enum err err = case_file_asked(engine, client, ask->name, &file);
    file.state = CASE_CLOSED;
    if (err == OK) err = file_store(engine, client, &file);
    return err == OK ? state_answer(client, frame, ask->name, "closed") : err;
}

enum err case_ask_erase(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    struct case_file file;
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    if (client->principal.role != BY_LOGIN && case_row_next_item(engine, file.id, &(uint64_t){0}, &(struct case_row){0}))
        return server_refuse_as(client, ERR_DENIED, "case.not-empty");
    struct store_batch *batch = store_batch_new(engine->store);
    err = case_commit(engine, client, batch, case_rows_erase(engine, batch, file.id));
    return err == OK ? state_answer(client, frame, ask->name, "erased") : err;
}

/* --- records --- */

/* Reads a record that is added. It keeps the roles of the one that it replaces, in `room`: only `case mark` takes one away. */
static enum err record_take(const struct engine *engine, struct case_row *row, struct item *item, struct buf *room) {
    SCOPED struct buf text = {0};
    struct case_row held;
    struct item before;
    enum err err = item_decode(item, row->body);
    if (err != OK) return err;
    own_record_key(row->key, item->id);
    if (!case_row_find(engine, row->case_id, CASE_ROW_RECORD, row->key, &held) || item_decode(&before, held.body) != OK) return OK;
    const unsigned had = roles_of(before.text), has = had != 0 ? roles_of(item->text) : 0;
    if ((had & ~has) == 0) return OK;
    err = roles_set(&text, item->text, had | has) ? OK : ERR_FORMAT;
    item->text = bytes_of_buf(&text);
    if (item->marks.size == 0) item->marks = before.marks;
    buf_clear(room);
    if (err == OK) err = item_encode(room, item);
    row->body = bytes_of_buf(room);
    return err == OK ? item_decode(item, row->body) : err;
}

static bool marks_within(struct bytes added, struct bytes held) {
    struct marks joined, more;
    SCOPED struct buf encoded = {0};
    return added.size == 0 ||
           (marks_decode(&joined, held) == OK && marks_decode(&more, added) == OK && marking_merge(&joined, &more) &&
            marks_write(&encoded, &joined) == OK && bytes_equal(bytes_of_buf(&encoded), held));
}

/* True if the case has this record already, or a later version of it. A copy may have stricter terms from its source. */
static bool is_known(const struct engine *engine, const struct case_row *row, const struct item *item) {
    struct case_row held;
    struct item before;
    if (!case_row_find(engine, row->case_id, CASE_ROW_RECORD, row->key, &held) || item_decode(&before, held.body) != OK)
        return false;
    if (before.modified_ms > item->modified_ms) return true;
    const bool terms_known = case_is_copy(engine, &held) ? before.tlp >= item->tlp && marks_within(item->marks, before.marks)
                                                         : before.tlp == item->tlp && bytes_equal(before.marks, item->marks);
    return terms_known && restated_same(before.text, item->text, true);
}

/* Asks before anything is added, so that a request that has to wait for a second person waits as a whole. */
static enum err overwriting_check(struct engine *engine, struct client *client, struct case_row row) {
    struct case_row held;
    struct item item;
    SCOPED struct buf room = {0};
    const enum err err = record_take(engine, &row, &item, &room);
    const bool overwrites =
        err == OK && case_row_find(engine, row.case_id, CASE_ROW_RECORD, row.key, &held) && !is_known(engine, &row, &item);
    if (overwrites && client->principal.role != BY_LOGIN) return server_refuse_as(client, ERR_EXISTS, "record.other-version");
    return overwrites ? acting_destroys(engine) : err;
}

enum err case_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_add *ask = frame->record;
    struct case_row row = {.kind = CASE_ROW_RECORD};
    struct case_file file;
    struct item item;
    SCOPED struct buf room = {0};
    uint64_t counts[3] = {0};
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    if (file.state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "case.closed");
    counts[2] = file.tlp;
    room_look(engine);
    if (room_barred(engine)) return server_refuse_as(client, ERR_FULL, "disk.full", WITH(why, room_barred(engine)));
    memcpy(row.case_id, file.id, CASE_ID_BYTES);
    struct pack_reader items = pack_reader_of(ask->items.values);
    for (uint32_t i = 0; i < ask->items.count && err == OK; i++) {
        row.body = pack_read_bin(&items);
        err = own_record_check(engine, client, &row);
        if (err == OK) err = overwriting_check(engine, client, row);
    }
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    items = pack_reader_of(ask->items.values);
    for (uint32_t i = 0; i < ask->items.count && err == OK; i++) {
        row.body = pack_read_bin(&items);
        if ((err = record_take(engine, &row, &item, &room)) != OK) break;
        const bool known = is_known(engine, &row, &item);
        struct case_row held;
        const bool replaces = case_row_find(engine, row.case_id, CASE_ROW_RECORD, row.key, &held);
        const bool entered = replaces && !case_is_copy(engine, &held); /* it stays the agency's own, whoever else has it */
        if (!known) err = own_record_put(engine, batch, client, &row, replaces ? &held : NULL);
        if (err == OK && !entered) err = case_sources_put(engine, batch, client, &row, ask->exported);
        counts[known]++;
    }
    err = case_commit(engine, client, batch, err);
    return err == OK ? server_counts(client, frame->tag, counts, 3) : err;
}

static bool is_file(const struct item *item) {
    return bytes_equal_text(item->type, "file") || bytes_equal_text(item->type, "artifact");
}

enum err case_ask_amend(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_amend *ask = frame->record;
    struct buf text = {0}, document = {0};
    struct own_record record;
    struct case_row row;
    struct item item;
    enum err err = own_record_asked(engine, client, ask->name, ask->id, &row, &record);
    if (err != OK) return err;
    if (ask->item.size == 0) return server_counts(client, frame->tag, NULL, 0);
    if (item_decode(&item, ask->item) != OK) return server_refuse_as(client, ERR_FORMAT, "record.correction-malformed");
    if (is_file(&record.item) || is_file(&item)) return server_refuse_as(client, ERR_DENIED, "record.file");
    err = amendment_complete(&item, &record.item, &text) ? OK : ERR_FORMAT;
    document_map(&document, KEY("id", item.id));
    if (err == OK) err = own_record_rewrite(engine, client, row, item);
    buf_free(&text);
    if (err == OK) return server_document(client, frame->tag, &document);
    buf_free(&document);
    return err;
}

static enum err step_remove(struct engine *engine, struct client *client, const struct frame *frame, const struct ask_noted *ask) {
    struct case_file file;
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    err = steps_remove(engine, client, &file, ask->note);
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, err, "record.unknown");
    return err == OK ? reply(client, frame, KEY("name", ask->name), KEY("removed", ask->note)) : err;
}

enum err case_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    struct buf document = {0};
    struct own_record record;
    struct case_row row;
    /* A record's id is longer than any step's name. */
    if (step_name_good(ask->note)) return step_remove(engine, client, frame, ask);
    enum err err = own_record_asked(engine, client, ask->name, ask->note, &row, &record);
    if (err == OK) err = acting_destroys(engine);
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    err = case_commit(engine, client, batch, own_record_remove(engine, batch, &row));
    if (err != OK) return err;
    document_map(&document, KEY("name", ask->name), KEY("removed", ask->note));
    return server_document(client, frame->tag, &document);
}
