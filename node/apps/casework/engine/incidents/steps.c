#include "node/apps/casework/engine/incidents/steps.h"

#include "gossip/codec/schema_table.h"
#include "gossip/statements/alert.h"
#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/record_change.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

SCHEMA(incident_step, IS(1), LINE(step, 1, STEP_NAME_BYTES_MAX), UINT(at_ms, 1), STR(by, 1, PRINCIPAL_TEXT_BYTES), UINT(entered_ms),
       FIXED_OR_EMPTY(note), LINE(countries, 0, INCIDENT_COUNTRIES_BYTES_MAX), LINE(to, 0, STEP_TO_BYTES_MAX),
       LINE(sent, 0, ITEM_ID_BYTES_MAX), BOOL(recalled));

/* Steps are about the incident's row, whose key this is, so that the index finds them. */
static const uint8_t INCIDENT_KEY[CASE_KEY_BYTES];

static bool step_next(const struct engine *engine, const uint8_t *case_id, uint32_t *at, struct case_row *row,
                      struct incident_step *out) {
    struct case_row incident = {};
    memcpy(incident.case_id, case_id, CASE_ID_BYTES);
    while (case_row_about(engine, &incident, at, row))
        if (row->kind == NOTE_STEP && incident_step_read(out, row->body)) return true;
    return false;
}

/* --- the course --- */

static int step_compare(const void *one, const void *other) {
    const struct incident_step *a = one, *b = other;
    if (a->at_ms != b->at_ms) return a->at_ms < b->at_ms ? -1 : 1;
    return a->entered_ms != b->entered_ms ? (a->entered_ms < b->entered_ms ? -1 : 1) : bytes_compare(a->step, b->step);
}

uint64_t course_first_ms(const struct course *course, struct bytes step) {
    const bool abroad = bytes_equal_text(step, STEP_ABROAD);
    if (abroad && course->incident.abroad < ABROAD_POSSIBLE) return 0;
    if (bytes_equal_text(step, STEP_NOTICE) && countries_any(&course->untold)) return 0;
    for (size_t i = 0; i < course->step_count; i++)
        if (!course->steps[i].recalled && bytes_equal(course->steps[i].step, step)) return course->steps[i].at_ms;
    return abroad || bytes_equal_text(step, STEP_AWARE) ? course->file.opened_ms : 0;
}

static uint64_t first_of(const void *course, struct bytes step) { return course_first_ms(course, step); }

/* An opening without `aware` enters its own time. Once the true one is known, that is no revision of it. */
static void guess_drop(struct course *course) {
    size_t kept = 0;
    bool known = false;
    for (size_t i = 0; i < course->step_count; i++) {
        const bool aware = bytes_equal_text(course->steps[i].step, STEP_AWARE);
        if (!(aware && known && course->steps[i].at_ms == course->steps[i].entered_ms)) course->steps[kept++] = course->steps[i];
        known |= aware;
    }
    course->step_count = kept;
}

bool course_of(struct course *out, const struct engine *engine, const struct case_file *file) {
    struct countries told = {};
    struct case_row row;
    out->file = *file;
    if (!file->incident || !incident_of(engine, out->file.id, &out->incident)) return false;
    if (out->incident.rules.size == 0 || !deadline_rules_read(&out->rules, out->incident.rules)) out->rules.count = 0;
    out->step_count = 0;
    for (uint32_t at = 0; out->step_count < countof(out->steps); out->step_count++) {
        struct incident_step *step = &out->steps[out->step_count];
        if (!step_next(engine, out->file.id, &at, &row, step)) break;
        if (!step->recalled && bytes_equal_text(step->step, STEP_NOTICE)) (void)countries_add(&told, step->countries);
    }
    qsort(out->steps, out->step_count, sizeof *out->steps, step_compare);
    guess_drop(out);
    out->untold = (struct countries){};
    (void)countries_add(&out->untold, out->incident.countries);
    countries_remove(&out->untold, &told);
    const uint64_t now_ms = engine_wall_ms(engine);
    for (size_t i = 0; i < out->rules.count; i++) out->duties[i] = duty_of(&out->rules.list[i], first_of, out, now_ms);
    return true;
}

const struct duty *course_next(const struct course *course) {
    const struct duty *next = nullptr;
    for (const struct duty *duty = course->duties; duty < course->duties + course->rules.count; duty++)
        if (duty_open(duty) && (!next || duty->due_ms < next->due_ms)) next = duty;
    return next;
}

bool course_owes_later(const struct course *course, const struct duty *duty) {
    const struct deadline_rule *rule = duty->rule;
    if (duty->state != DUTY_WAITING || (rule->instead.size > 0 && course_first_ms(course, rule->instead) != 0)) return false;
    for (struct bytes rest = rule->after; rest.size > 0;) {
        const struct bytes step = fields_split(&rest, ',');
        if (!bytes_equal_text(step, STEP_HANDLED) && course_first_ms(course, step) == 0) return false;
    }
    return true;
}

struct bytes course_quarter(char room[static QUARTER_TEXT_BYTES], const struct course *course) {
    char day[MOMENT_TEXT_BYTES];
    uint64_t first_ms = course->file.opened_ms;
    for (const struct incident_step *step = course->steps; step < course->steps + course->step_count; step++)
        if (!bytes_equal_text(step->step, STEP_AWARE)) first_ms = MIN(first_ms, step->at_ms);
    moment_text(day, first_ms);
    snprintf(room, QUARTER_TEXT_BYTES, "%.4s-Q%c", day, '0' + ((day[5] - '0') * 10 + day[6] - '0' + 2) / 3);
    return bytes_of_text(room);
}

/* --- who reaches an incident --- */

bool client_is_portal(const struct client *client) {
    return client->principal.role == BY_API && !(client->principal.rights & RIGHT_RECORDS);
}

static bool has_prefix(const struct client *client, struct bytes name) {
    const size_t size = strlen(client->principal.name);
    return name.size > size + 1 && bytes_begins(name, client->principal.name) && name.data[size] == ':';
}

struct bytes incident_name(char room[static INCIDENT_NAME_BYTES], const struct client *client, struct bytes name) {
    if (!client_is_portal(client) || has_prefix(client, name)) return name;
    const size_t size = (size_t)snprintf(room, INCIDENT_NAME_BYTES, "%s:", client->principal.name);
    const size_t more = MIN(name.size, CASE_NAME_BYTES_MAX); /* a longer name stays too long */
    if (more > 0) memcpy(room + size, name.data, more);
    return bytes_of(room, more > 0 ? size + more : 0);
}

bool incident_shown(const struct engine *engine, const struct client *client, const struct case_file *file) {
    struct secrecy secrecy = case_file_secrecy(file);
    char by[PRINCIPAL_TEXT_BYTES];
    if (client_is_portal(client)) {
        principal_text(by, &client->principal);
        if (!bytes_equal_text(file->by, by) || !has_prefix(client, file->name)) return false;
        secrecy.closed &= ~SECRECY_INCIDENT;
    }
    return file->incident && secrecy_shown(engine, &client->principal, &secrecy);
}

enum err course_asked(struct course *out, struct engine *engine, struct client *client, struct bytes name) {
    char room[INCIDENT_NAME_BYTES];
    struct case_file file;
    name = incident_name(room, client, name);
    if (case_named(engine, name, &file) && incident_shown(engine, client, &file) && course_of(out, engine, &file)) return OK;
    if (client->principal.role == BY_API || case_file_asked(engine, client, name, &file) != OK) {
        (void)server_refuse_as(client, ERR_NOT_FOUND, "case.unknown");
        return ERR_NOT_FOUND;
    }
    (void)server_refuse_as(client, ERR_DENIED, "incident.not-one");
    return ERR_DENIED;
}

/* --- changes --- */

/* It has the time only if somebody gave one, so a repeated call finds the same row. */
static void step_key(uint8_t out[static CASE_KEY_BYTES], const struct incident_step *step) {
    uint8_t facts[8 + CASE_KEY_BYTES], hash[HASH_BYTES], inner[HASH_BYTES];
    put_be64(facts, step->at_ms);
    memcpy(facts + 8, step->note, CASE_KEY_BYTES);
    hash_of(hash, "comity-incident-step", bytes_of(facts, sizeof facts), step->step);
    hash_of(inner, "comity-incident-step", bytes_of(hash, sizeof hash), step->countries);
    hash_of(hash, "comity-incident-step", bytes_of(inner, sizeof inner), step->sent);
    memcpy(out, hash, CASE_KEY_BYTES);
}

bool step_is_known(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], const struct incident_step *step) {
    uint8_t key[CASE_KEY_BYTES];
    step_key(key, step);
    return case_row_find(engine, case_id, NOTE_STEP, key, &(struct case_row){});
}

enum err step_room_check(struct client *client, const struct course *course) {
    const size_t most = client->principal.role == BY_API ? STEPS_MAX / 2 : STEPS_MAX;
    return course->step_count < most ? OK : server_refuse_as(client, ERR_LIMIT, "steps.too-many", WITH(most, most));
}

enum err step_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                  const uint8_t case_id[static CASE_ID_BYTES], struct incident_step step) {
    struct case_row row = {.kind = NOTE_STEP, .about = bytes_of(INCIDENT_KEY, CASE_KEY_BYTES)};
    char by[PRINCIPAL_TEXT_BYTES];
    if (step_is_known(engine, case_id, &step)) return OK;
    memcpy(row.case_id, case_id, CASE_ID_BYTES);
    step_key(row.key, &step);
    principal_text(by, &client->principal);
    step.by = bytes_of_text(by);
    step.entered_ms = engine_wall_ms(engine);
    if (step.at_ms == 0) step.at_ms = step.entered_ms;
    return case_note_put(engine, batch, row, incident_step_schema(), &step);
}

enum err steps_remove(struct engine *engine, struct client *client, const struct case_file *file, struct bytes name) {
    SCOPED struct buf keys = {};
    struct incident_step step;
    struct case_row row;
    for (uint32_t at = 0; step_next(engine, file->id, &at, &row, &step);)
        if (bytes_equal(step.step, name)) buf_put_raw(&keys, row.key, CASE_KEY_BYTES);
    enum err err = keys.failed ? ERR_MEMORY : keys.size == 0 ? ERR_NOT_FOUND : acting_destroys(engine);
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t at = 0; err == OK && at < keys.size; at += CASE_KEY_BYTES)
        err = case_row_remove(engine, batch, file->id, NOTE_STEP, keys.data + at);
    return case_commit(engine, client, batch, err);
}

void steps_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct incident_step step;
    struct case_row row;
    if (object->cause != TOMBSTONE_RECALL || !bytes_equal_text(object->item->type, ALERT_TYPE)) return;
    if (memcmp(object->author, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    for (uint64_t after = 0; case_row_next(engine, nullptr, NOTE_STEP, &after, &row);) {
        SCOPED struct buf body = {};
        if (!incident_step_read(&step, row.body) || step.recalled || !bytes_equal(step.sent, object->item->id)) continue;
        step.recalled = true;
        if (incident_step_write(&body, &step) != OK || case_row_amend(engine, batch, &row, bytes_of_buf(&body)) != OK)
            engine_notice(engine, "the recall of a notice cannot be noted in its incident");
    }
}
