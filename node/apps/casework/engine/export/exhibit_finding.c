#include "node/apps/casework/engine/export/exhibit_finding.h"

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/apps/casework/engine/cases/case_show.h"
#include "node/apps/casework/engine/cases/meetings.h"
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/engine/incidents/sector.h"
#include "node/apps/casework/requests.h"
#include "node/base/moment.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/hits/engine/finds.h"
#include "node/apps/casework/engine/cases/filed.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/roles.h"

#include <stdio.h>
#include <stdlib.h>

#define TURN_ROWS 256

/* --- an incident's fields and steps, with which its closing report begins --- */

static struct bytes word_of(struct exhibits *exhibits, const char *list, struct bytes word) {
    return word.size > 0 ? exhibits_word(exhibits, list, word) : word;
}

static const char *step_word(char out[static STEP_NAME_BYTES_MAX + 16], struct bytes step) {
    snprintf(out, STEP_NAME_BYTES_MAX + 16, "incident.step.%.*s", (int)step.size, (const char *)step.data);
    return out;
}
#define STEP_WORD(step) step_word((char[STEP_NAME_BYTES_MAX + 16]){}, step)

/* It says what is missing or came late. */
static void duty_add(struct exhibits *exhibits, const struct course *course, const struct duty *duty) {
    char due[MOMENT_TEXT_BYTES], text[MOMENT_TEXT_BYTES];
    if (course_owes_later(course, duty))
        FACT(exhibits, STEP_WORD(duty->rule->step), .word = bytes_of_text("incident.report.waiting"));
    if (duty->state != DUTY_LATE && !duty_open(duty)) return;
    moment_text(due, duty->due_ms);
    snprintf(text, sizeof text, "%.10s %.8s UTC", due, due + 11);
    FACT(exhibits, STEP_WORD(duty->rule->step), .value = bytes_of_text(text),
         .word = word_of(exhibits, "incident.report.", bytes_of_text(duty->at_once ? "at-once" : duty_state_name(duty->state))));
}

static void incident_add(struct exhibit_finding *finding, const struct case_file *file) {
    struct exhibits *exhibits = finding->exhibits;
    struct course course;
    if (!course_of(&course, finding->engine, file)) return;
    const struct incident *incident = &course.incident;
    const struct bytes abroad = bytes_of_text(incident->countries.size > 0 ? "" : incident_abroad_name(incident->abroad));
    FACT(exhibits, "incident.constituent", .value = incident->constituent, .typed = true);
    FACT(exhibits, "incident.sector", .value = sector_of(finding->engine, incident), .typed = true);
    FACT(exhibits, "incident.kind", .word = word_of(exhibits, "incident.kind.", bytes_of_text(incident_kind_name(incident->kind))));
    FACT(exhibits, "incident.type", .word = word_of(exhibits, "findings.type.", incident->type));
    FACT(exhibits, "incident.cause", .word = word_of(exhibits, "incident.cause.", incident->cause));
    FACT(exhibits, "incident.abroad", .value = incident->countries, .word = word_of(exhibits, "incident.abroad.", abroad));
    FACT(exhibits, "incident.deadlines", .value = incident->regime);
    for (const struct incident_step *step = course.steps; step < course.steps + course.step_count; step++) {
        const bool revised = step->at_ms > course_first_ms(&course, step->step) && !bytes_equal_text(step->step, STEP_NOTICE) &&
                             !bytes_equal_text(step->step, STEP_ABROAD);
        const char *remark = step->recalled ? "recalled" : revised ? "revised" : "";
        FACT(exhibits, STEP_WORD(step->step), .value = step->to.size > 0 ? step->to : step->countries, .time_ms = step->at_ms,
             .word = word_of(exhibits, "incident.", bytes_of_text(remark)));
    }
    for (size_t i = 0; i < course.rules.count; i++) duty_add(exhibits, &course, &course.duties[i]);
}

/* A note says of which step it is the text. */
static void step_add(struct exhibit_finding *finding, const struct case_row *row, const struct own_record *record) {
    struct course course;
    if (!case_entry_is(&record->item) || !course_of(&course, finding->engine, &record->file)) return;
    for (const struct incident_step *step = course.steps; step < course.steps + course.step_count; step++)
        if (memcmp(step->note, row->key, CASE_KEY_BYTES) == 0)
            FACT(finding->exhibits, STEP_WORD(step->step), .time_ms = step->at_ms);
}

/* --- the case --- */

void exhibit_finding_begin(struct exhibit_finding *finding, const struct case_file *file) {
    struct exhibits *exhibits = finding->exhibits;
    incident_add(finding, file);
    exhibits_deed(exhibits, "case.owner", case_owner(finding->engine, file), 0);
    exhibits_deed(exhibits, "case.opened", file->by, file->opened_ms);
    FACT(exhibits, "case.purpose", .value = file->purpose, .typed = true);
    FACT(exhibits, "case.basis", .value = file->legal_basis, .typed = true);
    FACT(exhibits, "case.until", .time_ms = file->retain_until_ms);
    exhibits_add(exhibits, (struct exhibit){EXHIBIT_NAME, EXHIBIT_NONE, .heading = bytes_of_text("case"), .title = file->name,
                                            .tlp = file->tlp});
    if (file->text.size == 0) return;
    exhibits_add(exhibits, (struct exhibit){EXHIBIT_ABOUT, EXHIBIT_NONE, .heading = bytes_of_text("case.text"), .text = file->text,
                                            .tlp = file->tlp});
}

void exhibit_finding_free(struct exhibit_finding *finding) {
    if (finding->sorting) sorting_free(finding->sorting);
    free(finding->sorting);
    multimap_free(&finding->records);
}

/* --- own records --- */

enum seeing { UNSEEN, SEEN, WITHHELD };

/* A token gets the records of persons only by name, and an incident's user only with own records. Those that they do not get
   still protect their persons. */
static enum seeing record_read(const struct exhibit_finding *finding, const struct case_row *row, struct own_record *out) {
    struct principal principal = finding->client->principal;
    if (own_record_read_by(finding->engine, &principal, row, out)) return SEEN;
    principal.scope.withheld = 0;
    if (!own_record_of(finding->engine, row, out) || roles_of(out->item.text) == 0) return UNSEEN;
    struct secrecy secrecy = own_record_secrecy(finding->engine, out);
    if (out->file.incident) secrecy.closed &= ~SECRECY_OWN_RECORD;
    return secrecy_shown(finding->engine, &principal, &secrecy) ? WITHHELD : UNSEEN;
}

static size_t record_add(struct exhibit_finding *finding, const struct own_record *record, struct exhibit exhibit) {
    struct marks marks = record->marks;
    SCOPED struct buf encoded = {0};
    marks.case_ref = bytes_of(NULL, 0);
    if (exhibit.kind == EXHIBIT_RECORD) exhibits_conditions(finding->exhibits, &marks);
    finding->exhibits->failed |= own_record_encode(&encoded, record) != OK;
    exhibit.encoded = bytes_of_buf(&encoded);
    memcpy(exhibit.author, finding->engine->agency_id, AGENCY_ID_BYTES);
    return exhibits_add(finding->exhibits, exhibit);
}

/* Gives the record a fact for each change or, once it has a place, a child for each earlier text. */
static void changes_add(struct exhibit_finding *finding, const struct case_row *record, size_t place) {
    SCOPED struct buf keys = {0};
    struct own_record earlier;
    struct case_change change;
    struct case_row row, text;
    case_history_keys(&keys, finding->engine, record);
    for (size_t at = 0; at < keys.size; at += CASE_KEY_BYTES) {
        if (!case_row_find(finding->engine, record->case_id, NOTE_CHANGE, keys.data + at, &row)) continue;
        const bool kept = case_row_find(finding->engine, record->case_id, CASE_ROW_EARLIER, row.key, &text);
        const enum seeing seeing = kept ? record_read(finding, &text, &earlier) : SEEN;
        if (!case_change_read(&change, row.body) || seeing == UNSEEN) continue;
        if (place == EXHIBIT_NONE && seeing == SEEN) {
            exhibits_deed(finding->exhibits, "export.changed", change.by, change.at_ms);
            exhibits_deed(finding->exhibits, "export.confirmed", change.confirmed_by, 0);
        }
        if (place == EXHIBIT_NONE || !kept) continue;
        exhibits_deed(finding->exhibits, "export.replaced", change.by, change.at_ms);
        record_add(finding, &earlier,
                   (struct exhibit){EXHIBIT_EARLIER, place, .key = bytes_of(row.key, CASE_KEY_BYTES),
                                    .heading = bytes_of_text("export.earlier"), .hidden = seeing == WITHHELD});
    }
    finding->exhibits->failed |= keys.failed;
}

static void record_take(struct exhibit_finding *finding, const struct case_row *row) {
    struct case_person entered = {.at_ms = row->changed_ms};
    struct own_record record;
    const enum seeing seeing = record_read(finding, row, &record);
    if (seeing == UNSEEN || !own_record_listed(&record.item)) return;
    const bool known = case_entered_of(finding->engine, row, &entered);
    step_add(finding, row, &record);
    exhibits_deed(finding->exhibits, known ? "record.entered" : "modified", entered.who, entered.at_ms);
    changes_add(finding, row, EXHIBIT_NONE);
    const size_t place = record_add(finding, &record,
                                    (struct exhibit){EXHIBIT_RECORD, EXHIBIT_NONE, .key = record.item.id, .time_ms = entered.at_ms,
                                                     .hidden = seeing == WITHHELD});
    if (place == EXHIBIT_NONE) return;
    finding->exhibits->failed |= !multimap_add(&finding->records, get_be64(row->key), place);
    changes_add(finding, row, place);
}

static size_t record_place(const struct exhibit_finding *finding, const uint8_t key[static CASE_KEY_BYTES]) {
    uint64_t place;
    return multimap_next(&finding->records, get_be64(key), &(uint32_t){0}, &place) ? (size_t)place : EXHIBIT_NONE;
}

/* --- what has ended, and what partners know --- */

static void end_take(struct exhibit_finding *finding, const struct case_row *row) {
    SCOPED struct buf document = {0};
    if (filed_end_put(&document, finding->engine, finding->client, row))
        exhibit_end_add(finding, bytes_of(row->key, CASE_KEY_BYTES), bytes_of_buf(&document));
    finding->exhibits->failed |= document.failed;
}

static void hit_take(struct exhibit_finding *finding, const struct case_row *row) {
    struct engine *engine = finding->engine;
    struct exhibits *exhibits = finding->exhibits;
    struct hit_subject subject;
    struct hit_found found;
    struct case_file file;
    struct case_row asked;
    if (!hit_found_read(&found, row->body) || !case_row_find(engine, row->case_id, NOTE_SUBJECT, found.subject, &asked)) return;
    if (!hit_subject_read(&subject, asked.body) || !case_of_id(engine, row->case_id, &file)) return;
    const struct secrecy secrecy = find_secrecy(engine, &file, asked.about);
    const size_t record = asked.about.size > 0 ? record_place(finding, asked.about.data) : EXHIBIT_NONE;
    if (!secrecy_shown(engine, &finding->client->principal, &secrecy) || (asked.about.size > 0 && record == EXHIBIT_NONE)) return;
    FACT(exhibits, "agency", .value = bytes_of_text(AGENCY(engine, found.agency_id)), .time_ms = found.found_ms);
    FACT(exhibits, "hits.grade", .word = exhibits_word(exhibits, "hits.grade.", bytes_of_text(comparison_grade_name(found.grade))));
    exhibits_add(exhibits, (struct exhibit){EXHIBIT_HIT, record, .key = bytes_of(row->key, CASE_KEY_BYTES),
                                            .heading = bytes_of_text("case.event.hit"), .title = subject.text,
                                            .time_ms = found.found_ms, .tlp = secrecy.tlp});
}

static void matches_turn(struct exhibit_finding *finding) {
    struct engine *engine = finding->engine;
    const struct meetings *meetings = meetings_of(engine);
    struct object_view view;
    struct case_row row;
    for (size_t taken = 0; taken < TURN_ROWS && finding->after < meetings->count; finding->after++) {
        const struct meeting *meeting = &meetings->list[finding->after];
        if (!meeting_record(engine, meeting, &row) || memcmp(row.case_id, finding->case_id, CASE_ID_BYTES) != 0) continue;
        const size_t record = record_place(finding, row.key);
        if (record == EXHIBIT_NONE || !secrecy_shown(engine, &finding->client->principal, &meeting->secrecy)) continue;
        if (object_view_at(engine, &view, meeting->cursor) != OK) continue;
        FACT(finding->exhibits, "case.match",
             .word = exhibits_word(finding->exhibits, "case.match.", bytes_of_text(comparison_grade_name(meeting->grade))));
        exhibit_object_add(finding, &view, (struct exhibit){EXHIBIT_MATCH, record, .heading = bytes_of_text("case.event.meeting")});
        taken++;
    }
    if (finding->after >= meetings->count) finding->step = FINDING_DONE;
}

/* --- the turns --- */

static void rows_turn(struct exhibit_finding *finding) {
    static const uint64_t kinds[] = {CASE_ROW_RECORD, NOTE_TIE, NOTE_END, NOTE_HIT};
    struct case_row row;
    for (size_t i = 0; i < TURN_ROWS && finding->tie == 0; i++) {
        if (!case_row_next(finding->engine, finding->case_id, kinds[finding->step], &finding->after, &row)) {
            finding->step = finding->own ? FINDING_DONE : finding->step + 1;
            finding->after = 0;
            return;
        }
        if (finding->step == FINDING_RECORDS) record_take(finding, &row);
        if (finding->step == FINDING_FILED) finding->tie = finding->after;
        if (finding->step == FINDING_ENDS) end_take(finding, &row);
        if (finding->step == FINDING_HITS) hit_take(finding, &row);
    }
    finding->parent = EXHIBIT_NONE;
}

enum err exhibit_finding_turn(struct exhibit_finding *finding) {
    enum err err = OK;
    if (finding->tie != 0)
        err = exhibit_filed_turn(finding);
    else if (finding->step == FINDING_MATCHES)
        matches_turn(finding);
    else if (finding->step != FINDING_DONE)
        rows_turn(finding);
    return err == OK && finding->exhibits->failed ? ERR_MEMORY : err;
}

struct stored_file exhibit_file(const struct exhibit_finding *finding, const struct exhibit *exhibit) {
    return (struct stored_file){finding->engine, &finding->client->principal, exhibit->cursor == 0 ? finding->case_id : NULL,
                                exhibit->author};
}
