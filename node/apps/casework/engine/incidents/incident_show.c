#include "node/apps/casework/engine/incidents/incident_show.h"

#include "node/apps/casework/engine/incidents/agenda.h"
#include "node/apps/casework/engine/incidents/sector.h"
#include "node/apps/casework/requests.h"
#include "node/apps/hits/engine/alarm_rows.h"
#include "node/apps/hits/engine/offer_ask.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/profile_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/country.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/param.h>

#define TEXT_SHOWN_BYTES 1000 /* of a step's text; the timeline has all of it */

static void word_add(struct document_rows *rows, struct bytes word) {
    pack_write_str(&rows->values, word);
    rows->count++;
}

const char *incident_abroad_name(enum incident_abroad abroad) {
    static const char *const names[] = {"unknown", "no", "possible", "yes"};
    return names[abroad];
}

struct bytes partner_country(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct policy_agency *declared = policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
    const struct country *country = declared ? country_of(declared->nation) : nullptr;
    const struct records *rows = profile_rows_of(engine);
    struct profile profile;
    char code[4];
    for (size_t i = 0; !country && i < rows->count; i++) {
        if (memcmp(rows->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) != 0 || !profile_at(engine, i, &profile)) continue;
        text_cut_copy(code, sizeof code, profile.country);
        country = country_of(code);
    }
    return bytes_of_text(country ? country->two : "");
}

/* --- one incident --- */

void incident_owed(struct document_rows *out, const struct course *course) {
    for (size_t i = 0; i < course->rules.count; i++)
        if (duty_open(&course->duties[i]) || course_owes_later(course, &course->duties[i]))
            word_add(out, course->rules.list[i].step);
}

static void note_text(struct buf *out, struct engine *engine, const struct client *client, const struct course *course,
                      const struct incident_step *step) {
    struct own_record record;
    struct case_row row;
    if (!case_row_find(engine, course->file.id, CASE_ROW_RECORD, step->note, &row)) return;
    uint8_t *room = own_record_shown(engine, client, &row, &record) ? malloc(record.item.text.size + 1) : nullptr;
    const struct bytes whole =
        room ? jsonpick_string(record.item.text, "description", room, record.item.text.size) : (struct bytes){};
    struct bytes text = bytes_of(whole.data, MIN(whole.size, TEXT_SHOWN_BYTES));
    while (!pack_utf8_valid(text)) text.size--;
    buf_put(out, text);
    if (text.size < whole.size) buf_put_text(out, "…");
    free(room);
}

static void steps_put(struct document_rows *out, struct engine *engine, const struct client *client, const struct course *course) {
    const bool team = !client_is_portal(client);
    for (const struct incident_step *step = course->steps; step < course->steps + course->step_count; step++) {
        SCOPED struct buf text = {};
        bool revised = false;
        if (!team && bytes_equal_text(step->step, STEP_REFERRAL)) continue;
        for (const struct incident_step *earlier = course->steps; earlier < step; earlier++)
            revised |= bytes_equal(earlier->step, step->step) && !bytes_equal_text(step->step, STEP_NOTICE);
        note_text(&text, engine, client, course, step);
        document_row(out, KEY("at_ms", step->at_ms), KEY_IF(team, KEY("by", step->by)), KEY("countries", step->countries),
                     KEY("entered_ms", step->entered_ms), KEY("recalled", step->recalled), KEY("revised", revised),
                     KEY_IF(team, KEY("sent", step->sent)), KEY("step", step->step), KEY("text", bytes_of_buf(&text)),
                     KEY_IF(team, KEY("to", step->to)));
    }
}

/* A basic node confirms nothing. One of level 0 uses no carrier, so without a link its receipt comes by its log, a day later. */
static const char *receipt_state(const struct engine *engine, struct bytes id, struct bytes agency) {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t seen_ms;
    if (!engine_agency_of_name(engine, agency, agency_id)) return "never";
    if (alert_receipt_of(engine, id, agency_id, &seen_ms)) return seen_ms != 0 ? "seen" : "received";
    return agency_is_basic(engine, agency_id) ? "never" : agency_told_level_0(engine, agency_id) ? "slow" : "awaited";
}

static void receipts_put(struct document_rows *out, const struct engine *engine, const struct course *course) {
    for (const struct incident_step *step = course->steps; step < course->steps + course->step_count; step++) {
        if (!bytes_equal_text(step->step, STEP_NOTICE) || step->sent.size == 0 || step->recalled) continue;
        for (struct bytes rest = step->to; rest.size > 0;) {
            const struct bytes agency = fields_split(&rest, ',');
            document_row(out, KEY("agency", agency), KEY("at_ms", step->at_ms), KEY("sent", step->sent),
                         KEY("state", receipt_state(engine, step->sent, agency)));
        }
    }
}

static void duties_put(struct document_rows *out, const struct course *course) {
    for (const struct duty *duty = course->duties; duty < course->duties + course->rules.count; duty++)
        document_row(out, KEY("after", duty->rule->after), KEY("at_once", duty->at_once), KEY_TIME("done", duty->done_ms),
                     KEY_TIME("due", duty->due_ms), KEY("ours", duty->rule->ours), KEY("state", duty_state_name(duty->state)),
                     KEY("step", duty->rule->step));
}

void incident_put(struct buf *out, struct engine *engine, const struct client *client, const struct course *course) {
    const struct incident *incident = &course->incident;
    const bool team = !client_is_portal(client);
    struct document_rows steps = {}, duties = {}, alarms = {}, takes = {}, owed = {}, receipts = {};
    struct bytes step;
    steps_put(&steps, engine, client, course);
    duties_put(&duties, course);
    incident_owed(&owed, course);
    if (team) receipts_put(&receipts, engine, course);
    if (team) alarm_rows_put(&alarms, engine, client, course->file.id);
    for (size_t at = 0; deadline_step_next(&course->rules, &at, &step);) word_add(&takes, step);
    document_map(out, KEY("abroad", incident_abroad_name(incident->abroad)), KEY("alarms", &alarms),
                 KEY("aware_ms", course_first_ms(course, bytes_of_text(STEP_AWARE))), KEY("cause", incident->cause),
                 KEY("constituent", incident->constituent), KEY("countries", incident->countries),
                 KEY("deadlines", incident->regime), KEY("duties", &duties), KEY("kind", incident_kind_name(incident->kind)),
                 KEY_IF(team, KEY("known", (bool)(constituent_named(engine, incident->constituent) != nullptr))),
                 KEY("name", course->file.name), KEY("opened_ms", course->file.opened_ms), KEY("owed", &owed),
                 KEY("quarter", QUARTER_OF(course)), KEY("receipts", &receipts),
                 KEY_IF(team, KEY("sector", sector_of(engine, incident))),
                 KEY_IF(team, KEY("sector_told", sector_anonymous(engine, incident))), KEY("state", case_state_name(&course->file)),
                 KEY("steps", &steps), KEY("takes", &takes), KEY("tlp", tlp_name(course->file.tlp)), KEY("type", incident->type),
                 KEY("untold", COUNTRIES(&course->untold)));
    buf_free(&steps.values);
    buf_free(&duties.values);
    buf_free(&alarms.values);
    buf_free(&takes.values);
    buf_free(&owed.values);
    buf_free(&receipts.values);
}

enum err incident_answer(struct engine *engine, struct client *client, const struct frame *frame, struct bytes name) {
    struct buf document = {};
    struct course course;
    const enum err err = course_asked(&course, engine, client, name);
    if (err != OK) return err;
    incident_put(&document, engine, client, &course);
    case_look_note(engine, client, course.file.name, 1);
    return server_document(client, frame->tag, &document);
}

enum err incident_ask_course(struct engine *engine, struct client *client, const struct frame *frame) {
    return incident_answer(engine, client, frame, ((const struct ask_named *)frame->record)->name);
}

/* --- the list --- */

struct ranked {
    uint64_t rank;
    uint8_t id[CASE_ID_BYTES];
};

static int ranked_compare(const void *one, const void *other) {
    const struct ranked *a = one, *b = other;
    return a->rank != b->rank ? (a->rank < b->rank ? -1 : 1) : memcmp(a->id, b->id, CASE_ID_BYTES);
}

static void ranked_add(struct buf *found, const struct ask_incidents *ask, uint64_t rank, const uint8_t *id) {
    struct ranked one = {.rank = rank};
    memcpy(one.id, id, CASE_ID_BYTES);
    if (rank > ask->after) buf_put_raw(found, &one, sizeof one);
}

/* The rank of the newest is the lowest, and stays while others come and go. The API takes a cursor of at most 18 digits. */
static void all_rank(struct buf *found, struct engine *engine, const struct client *client, const struct ask_incidents *ask) {
    struct case_file file;
    for (size_t at = 0; case_next(engine, &at, &file);)
        if (incident_shown(engine, client, &file))
            ranked_add(found, ask, (UINT64_C(1) << 59) - (file.opened_ms << 17 | get_be32(file.id) >> 15), file.id);
}

static void due_rank(struct buf *found, struct engine *engine, const struct client *client, const struct ask_incidents *ask) {
    const struct hashtable *lines = agenda_lines(engine);
    found->failed |= !lines;
    for (const struct agenda_line *line = nullptr; lines && (line = hashtable_each(lines, line));) {
        struct case_file file = {.tlp = line->tlp, .incident = true}; /* only a portal is judged by more */
        if ((!client_is_portal(client) || case_of_id(engine, line->case_id, &file)) && incident_shown(engine, client, &file))
            ranked_add(found, ask, line->due_ms, line->case_id);
    }
}

static void row_put(struct document_rows *rows, const struct engine *engine, const uint8_t *id) {
    struct course course;
    struct case_file file;
    if (!case_of_id(engine, id, &file) || !course_of(&course, engine, &file)) return;
    const struct duty *next = file.state == CASE_OPEN ? course_next(&course) : nullptr;
    document_row(rows, KEY("at_once", (bool)(next && next->at_once)), KEY("constituent", course.incident.constituent),
                 KEY_TIME("due", next ? next->due_ms : 0), KEY("kind", incident_kind_name(course.incident.kind)),
                 KEY("name", file.name), KEY("opened_ms", file.opened_ms), KEY("ours", (bool)(next && next->rule->ours)),
                 KEY("overdue", (bool)(next && next->state == DUTY_OVERDUE)), KEY("state", case_state_name(&file)),
                 KEY("step", next ? next->rule->step : bytes_of_text("")), KEY("tlp", tlp_name(file.tlp)));
}

enum err incident_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_incidents *ask = frame->record;
    struct document_rows rows = {};
    SCOPED struct buf found = {};
    (ask->due ? due_rank : all_rank)(&found, engine, client, ask);
    if (found.failed) return ERR_MEMORY;
    const struct ranked *list = (const void *)found.data;
    const size_t count = found.size / sizeof *list, shown = MIN(count, ask->limit > 0 ? ask->limit : INCIDENTS_SHOWN_MAX);
    if (count > 1) qsort(found.data, count, sizeof *list, ranked_compare);
    for (size_t i = 0; i < shown; i++) row_put(&rows, engine, list[i].id);
    const enum err err = reply(client, frame, KEY("cursor", shown < count && !ask->due ? list[shown - 1].rank : 0),
                               KEY("incidents", &rows), KEY("more", count - shown));
    buf_free(&rows.values);
    return err;
}

/* --- what a form offers --- */

static int is_regime(const struct dirent *entry) {
    const struct bytes name = bytes_of_text(entry->d_name);
    return bytes_ends(name, ".yaml") && step_name_good(bytes_of(name.data, name.size - strlen(".yaml")));
}

void incident_regimes(struct buf *out, const char *dir) {
    char path[DIR_PATH_MAX];
    struct dirent **entries = nullptr;
    struct bytes yaml;
    const char *name;
    for (size_t i = 0; (name = deadlines_shipped(i, &yaml)); i++) buf_put_format(out, "%s%s", i > 0 ? ", " : "", name);
    const int count = dir_path(path, dir, DEADLINES_FOLDER) == OK ? scandir(path, &entries, is_regime, alphasort) : 0;
    for (int i = 0; i < count; i++) {
        bool shipped = false;
        entries[i]->d_name[strlen(entries[i]->d_name) - strlen(".yaml")] = 0;
        for (size_t k = 0; (name = deadlines_shipped(k, &yaml)); k++) shipped |= strcmp(name, entries[i]->d_name) == 0;
        if (!shipped) buf_put_format(out, ", %s", entries[i]->d_name);
        free(entries[i]);
    }
    free(entries);
}

enum err incident_ask_choices(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows regimes = {}, types = {}, partners = {}, communities = {};
    SCOPED struct buf names = {};
    incident_regimes(&names, engine->settings.dir);
    for (struct bytes rest = bytes_of_buf(&names); rest.size > 0;) word_add(&regimes, bytes_trimmed(fields_split(&rest, ',')));
    for (const struct finding_type *type = finding_types; type->name; type++) word_add(&types, bytes_of_text(type->name));
    for (size_t i = 0; i < engine->name_count; i++) {
        const uint8_t *id = engine->names[i].agency_id;
        const struct policy_agency *declared = policy_settings_agency(&engine->policy, engine_agency_name(engine, id));
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        document_row(&partners, KEY("agency", engine_agency_name(engine, id)), KEY("country", partner_country(engine, id)),
                     KEY("police", (bool)(declared && declared->police)));
    }
    alarms_put(engine, client, &communities);
    const enum err err = reply(client, frame, KEY("communities", &communities), KEY("deadlines", &regimes),
                               KEY("partners", &partners), KEY("types", &types));
    buf_free(&regimes.values);
    buf_free(&types.values);
    buf_free(&partners.values);
    buf_free(&communities.values);
    return err;
}
