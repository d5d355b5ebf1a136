/* Requests that show a case, an own record, and the partners' objects that meet them. */
#include "node/apps/casework/engine/cases/case_show.h"

#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/requests.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/apps/casework/engine/cases/meetings.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>

static bool sees(const struct engine *engine, const struct client *client, struct secrecy secrecy) {
    return secrecy_shown(engine, &client->principal, &secrecy);
}

/* --- one record --- */

void own_record_whole_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row,
                          const struct own_record *record) {
    struct document_rows fields = {0}, changes = {0};
    struct case_person entered = {.at_ms = row->changed_ms};
    SCOPED struct buf more = {0};
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    own_record_row_put(out, &sight, row, record, SUBJECT_ABSENT, false);
    amendment_fields(&fields, &record->item);
    const bool known = case_entered_of(engine, row, &entered);
    const uint64_t change_count = case_history_rows(&changes, engine, client, row);
    const size_t map = document_open(&more);
    conditions_terms_put(&more, &record->marks);
    document_keys(&more, KEY_IF(known, KEY("by", entered.who)), KEY("change_count", change_count), KEY("changes", &changes),
                  KEY("entered_ms", entered.at_ms), KEY("fields", &fields), KEY("personal", record->marks.personal),
                  KEY_IF(pack_utf8_valid(record->item.text), KEY("text", record->item.text)));
    document_close(&more, map);
    out->failed |= more.failed || document_merge(out, bytes_of_buf(&more)) != OK;
    buf_free(&fields.values);
    buf_free(&changes.values);
}

enum err case_ask_record(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    struct buf document = {0};
    struct own_record record;
    struct case_row row;
    const enum err err = own_record_asked(engine, client, ask->name, ask->note, &row, &record);
    if (err != OK) return err;
    own_record_whole_put(&document, engine, client, &row, &record);
    own_record_seen(engine, client, &row);
    case_look_note(engine, client, ask->name, 1);
    ledger_access_asked(engine, client, OBSERVABLE_TEXT, ask->note);
    return server_document(client, frame->tag, &document);
}

/* --- one case --- */

static void meeting_put(const struct sight *sight, struct document_rows *rows, const struct meeting *meeting,
                        const struct case_row *row, bool seen) {
    struct engine *engine = sight->engine;
    struct status_shown status = {0};
    struct walk walk;
    SCOPED struct buf theirs = {0}, ours = {0};
    struct object_view view;
    struct item item;
    if (!walk_one(&walk, engine, meeting->cursor, &view) || item_decode(&item, row->body) != OK) {
        walk_leave(&walk);
        return;
    }
    status_show(&status, sight, &view.item, view.author);
    item_summary(&theirs, &view.item);
    item_summary(&ours, &item);
    document_row(rows, STATUS_KEYS(&status), KEY("agency", engine_agency_name(engine, meeting->author)),
                 KEY("arrived_ms", meeting->arrived_ms), KEY("match", comparison_grade_name(meeting->grade)),
                 KEY("new", (bool)!seen), KEY("object", view.item.id), KEY("object_summary", bytes_of_buf(&theirs)),
                 KEY("object_title", TITLE_OF(&view.item)), KEY("record", item.id), KEY("record_summary", bytes_of_buf(&ours)),
                 KEY("record_title", TITLE_OF(&item)));
    status_shown_free(&status);
    walk_leave(&walk);
}

/* Lists the case's meetings, the unseen ones first, and notes those as seen. Sets *count to the number of all. */
static enum err meetings_put(struct engine *engine, struct client *client, const uint8_t *case_id, struct document_rows *rows,
                             uint64_t *count) {
    const struct meetings *meetings = meetings_of(engine);
    size_t fresh[RECORDS_SHOWN_MAX], fresh_count = 0;
    struct case_row row;
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    for (int seen = 0; seen <= 1; seen++)
        for (size_t i = meetings->count; i-- > 0;) {
            const struct meeting *meeting = &meetings->list[i];
            if (!meeting_record(engine, meeting, &row) || memcmp(row.case_id, case_id, CASE_ID_BYTES) != 0) continue;
            if (meeting_seen(engine, meeting, &row) != seen || !sees(engine, client, meeting->secrecy)) continue;
            if ((*count)++ >= RECORDS_SHOWN_MAX) continue;
            meeting_put(&sight, rows, meeting, &row, seen);
            if (!seen) fresh[fresh_count++] = i;
        }
    if (fresh_count == 0) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (size_t i = 0; i < fresh_count && err == OK; i++) err = meeting_see(engine, batch, &meetings->list[fresh[i]]);
    store_commit(engine->store, batch, 0);
    return err == ERR_FULL ? OK : err;
}

static void incident_add(struct buf *document, struct engine *engine, const struct client *client, const struct case_file *file) {
    struct course course;
    if (!course_of(&course, engine, file)) return;
    pack_write_str(document, bytes_of_text("incident"));
    incident_put(document, engine, client, &course);
}

enum err case_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct document_rows records = {0}, meetings = {0};
    struct buf document = {0};
    struct own_record record;
    struct case_file file;
    struct case_row row;
    struct sight sight;
    uint64_t record_count = 0, meeting_count = 0;
    sight_of_person(&sight, engine, &client->principal);
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    for (uint64_t after = 0; case_row_next(engine, file.id, CASE_ROW_RECORD, &after, &row);) {
        if (!own_record_shown(engine, client, &row, &record) || !own_record_listed(&record.item) ||
            record_count++ >= RECORDS_SHOWN_MAX)
            continue;
        own_record_row_put(&records.values, &sight, &row, &record, SUBJECT_ABSENT, false);
        own_record_seen(engine, client, &row);
        records.count++;
    }
    err = meetings_put(engine, client, file.id, &meetings, &meeting_count);
    case_look_note(engine, client, ask->name, records.count + meetings.count);
    const size_t map = document_open(&document);
    document_keys(&document, KEY("by", file.by),
                  KEY_IF(client->principal.role == BY_LOGIN, KEY("comparing", meetings_incomplete(engine))),
                  KEY("legal_basis", file.legal_basis), KEY("meeting_count", meeting_count), KEY("meetings", &meetings),
                  KEY("name", file.name), KEY("opened_ms", file.opened_ms), KEY("owner", case_owner(engine, &file)),
                  KEY("purpose", file.purpose), KEY("record_count", record_count), KEY("records", &records),
                  KEY("retain_until_ms", file.retain_until_ms), KEY("state", case_state_name(&file)), KEY("text", file.text),
                  KEY("tlp", tlp_name(file.tlp)));
    incident_add(&document, engine, client, &file);
    document_close(&document, map);
    buf_free(&records.values);
    buf_free(&meetings.values);
    if (err == OK) return server_document(client, frame->tag, &document);
    buf_free(&document);
    return err;
}
