/* Opens an incident, or changes its fields. A portal's revised report may add to what the team has entered, but lifts no duty. */
#include "node/apps/casework/engine/cases/case_change.h"
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/requests.h"
#include "node/base/dir.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/record_change.h"
#include "node/engine/holdings/own_records/record_show.h"

#include <stdio.h>

struct changing {
    struct engine *engine;
    struct client *client;
    const struct ask_incident *ask;
    struct case_file file;
    bool exists;
    struct incident incident;
    struct buf rules;
    char name[INCIDENT_NAME_BYTES], by[PRINCIPAL_TEXT_BYTES], countries[COUNTRIES_TEXT_BYTES];
};

/* --- the case --- */

static enum err file_take(struct changing *work) {
    struct client *client = work->client;
    const struct ask_incident *ask = work->ask;
    const struct bytes name = incident_name(work->name, client, ask->name);
    work->exists = case_named(work->engine, name, &work->file);
    if (!work->exists) {
        /* The API could open it, but no path would reach it. */
        if (client->principal.role == BY_API && name.size > 0 && memchr(name.data, '/', name.size))
            return server_refuse_as(client, ERR_FORMAT, "incident.slash");
        principal_text(work->by, &client->principal);
        work->file = (struct case_file){.state = CASE_OPEN,
                                        .tlp = ask->tlp != TLP_NONE ? ask->tlp : TLP_AMBER,
                                        .name = name,
                                        .text = ask->text,
                                        .by = bytes_of_text(work->by),
                                        .opened_ms = engine_wall_ms(work->engine),
                                        .incident = true};
        case_id_of(work->file.id, work->engine, name);
        const enum err err = case_new_check(work->engine, client, name);
        if (err != OK || incident_shown(work->engine, client, &work->file)) return err;
        return server_refuse_as(client, ERR_DENIED, "incident.label", WITH(label, tlp_name(work->file.tlp)));
    }
    /* As in "case open", a console user who gives a label means a new case. */
    const bool anew = (client->principal.role & BY_USERS) != 0 && ask->tlp != TLP_NONE;
    /* An ordinary case never becomes an incident: more users would see it, and the alarm would offer its values. */
    const bool reached = work->file.incident && incident_shown(work->engine, client, &work->file);
    if (anew || !reached) return server_refuse_as(client, ERR_EXISTS, "case.exists");
    return incident_of(work->engine, work->file.id, &work->incident) ? OK : ERR_CORRUPT;
}

/* --- the fields --- */

static enum err constituent_take(struct changing *work) {
    struct incident *incident = &work->incident;
    const struct bytes typed = bytes_trimmed(work->ask->constituent);
    const struct constituent *known = typed.size > 0 ? constituent_named(work->engine, typed) : nullptr;
    const struct bytes name = known ? known->name : typed;
    const bool keeps = client_is_portal(work->client) && incident->constituent.size > 0;
    if (name.size > 0 && !keeps && !bytes_equal(name, incident->constituent)) {
        incident->constituent = name;
        if (known && known->sector.size > 0) incident->sector = known->sector;
    }
    const bool settled = client_is_portal(work->client) && incident->sector.size > 0;
    if (work->ask->sector.size > 0 && !settled) incident->sector = bytes_trimmed(work->ask->sector);
    return incident->constituent.size > 0 ? OK : server_refuse_as(work->client, ERR_FORMAT, "incident.whose");
}

static enum err type_take(struct changing *work) {
    const struct finding_type *type = finding_type_named(work->ask->type);
    if (type) work->incident.type = bytes_of_text(type->name);
    if (type || work->ask->type.size == 0) return OK;
    if (bytes_same_any_case(work->ask->type, "ransomware"))
        return server_refuse_as(work->client, ERR_FORMAT, "incident.ransomware");
    return server_refuse_as(work->client, ERR_FORMAT, "incident.type");
}

static enum err abroad_take(struct changing *work) {
    struct incident *incident = &work->incident;
    const struct bytes typed = bytes_trimmed(work->ask->abroad);
    const bool portal = client_is_portal(work->client);
    enum incident_abroad abroad = ABROAD_UNKNOWN;
    struct countries countries = {};
    if (typed.size == 0) return OK;
    while (abroad < ABROAD_NAMED && !bytes_same_any_case(typed, incident_abroad_name(abroad))) abroad++;
    if (bytes_equal_text(typed, "NO")) abroad = ABROAD_NAMED; /* Norway */
    if (abroad == ABROAD_NAMED && (countries_add(&countries, typed).size > 0 || !countries_any(&countries)))
        return server_refuse_as(work->client, ERR_FORMAT, "incident.abroad");
    if (portal && abroad < incident->abroad) return OK;
    if (portal) (void)countries_add(&countries, incident->countries);
    incident->abroad = abroad;
    incident->countries = countries_text(work->countries, &countries);
    return OK;
}

/* The operator's file of a shipped regime's name takes its place. */
static enum err rules_load(struct changing *work, struct bytes name) {
    char path[sizeof DEADLINES_FOLDER + STEP_NAME_BYTES_MAX + 8] = "", message[YAML_TREE_ERROR_MAX];
    SCOPED struct buf text = {};
    struct bytes yaml;
    if (step_name_good(name)) snprintf(path, sizeof path, DEADLINES_FOLDER "/%.*s.yaml", (int)name.size, (const char *)name.data);
    enum err err = path[0] ? dir_read(&text, work->engine->settings.dir, path, YAML_TREE_BYTES_MAX) : ERR_NOT_FOUND;
    for (size_t i = 0; err == ERR_NOT_FOUND && deadlines_shipped(i, &yaml); i++) {
        if (!bytes_equal_text(name, deadlines_shipped(i, &yaml))) continue;
        buf_put(&text, yaml);
        err = buf_result(&text);
    }
    if (err == ERR_NOT_FOUND) {
        incident_regimes(&text, work->engine->settings.dir);
        return server_refuse_as(work->client, ERR_FORMAT, "deadlines.unknown", WITH(names, bytes_of_buf(&text)));
    }
    snprintf(message, sizeof message, "%s: %s", path, err_text(err));
    if (err == OK) err = deadlines_parse(&work->rules, bytes_of_buf(&text), path, message);
    return err == OK || err == ERR_MEMORY ? err : server_refuse_as(work->client, ERR_SYNTAX, "deadlines.file", WITH(why, message));
}

/* The same name again keeps the copy, so an edited file moves no running deadline. */
static enum err regime_take(struct changing *work) {
    struct incident *incident = &work->incident;
    const struct bytes name = work->ask->deadlines;
    const bool none = bytes_equal_text(name, "none");
    if (name.size == 0 || bytes_equal(name, incident->regime) || (client_is_portal(work->client) && incident->regime.size > 0))
        return OK;
    const enum err err = none ? OK : rules_load(work, name);
    incident->regime = none ? bytes_of_text("") : name;
    incident->rules = bytes_of_buf(&work->rules);
    return err;
}

static enum err fields_take(struct changing *work) {
    static enum err (*const takers[])(struct changing *) = {file_take, constituent_take, type_take, abroad_take, regime_take};
    const struct ask_incident *ask = work->ask;
    struct incident *incident = &work->incident;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < countof(takers); i++) err = takers[i](work);
    if (ask->cause != 0) incident->cause = bytes_of_text(incident_cause_name(ask->cause));
    const bool stays = client_is_portal(work->client) && incident->kind == INCIDENT_SIGNIFICANT;
    if (ask->kind != 0 && !stays) incident->kind = (enum incident_kind)ask->kind;
    if (incident->kind == 0) incident->kind = incident->regime.size > 0 ? INCIDENT_SIGNIFICANT : INCIDENT_PLAIN;
    if (err == OK && ask->aware_ms > engine_wall_ms(work->engine) + STEP_AHEAD_MS)
        return server_refuse_as(work->client, ERR_RANGE, "step.future");
    return err;
}

/* --- storing --- */

/* `body` is the incident's row. */
static enum err change_store(struct changing *work, struct bytes body) {
    struct engine *engine = work->engine;
    const struct incident_step aware = {.step = bytes_of_text(STEP_AWARE), .at_ms = work->ask->aware_ms};
    struct case_row row = {.kind = NOTE_INCIDENT, .body = body}, held;
    struct course course;
    memcpy(row.case_id, work->file.id, CASE_ID_BYTES);
    const bool was = work->exists && course_of(&course, engine, &work->file);
    const bool same = case_row_find(engine, row.case_id, NOTE_INCIDENT, nullptr, &held) && bytes_equal(held.body, body);
    const bool learns = !was || (aware.at_ms != 0 && !step_is_known(engine, row.case_id, &aware));
    const bool crosses = work->incident.abroad >= ABROAD_POSSIBLE;
    if (same && !learns) return OK;
    if (work->file.state != CASE_OPEN && work->client->principal.role == BY_API)
        return server_refuse_as(work->client, ERR_DENIED, "case.closed");
    if (was && learns && step_room_check(work->client, &course) != OK) return ERR_LIMIT;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = work->exists ? OK : case_put(engine, batch, &work->file);
    if (err == OK && !same) err = case_row_put(engine, batch, &row);
    if (err == OK && learns) err = step_put(engine, batch, work->client, row.case_id, aware);
    if (err == OK && crosses)
        err = step_put(engine, batch, work->client, row.case_id, (struct incident_step){.step = bytes_of_text(STEP_ABROAD)});
    return case_store_end(engine, work->client, batch, err);
}

enum err incident_ask_change(struct engine *engine, struct client *client, const struct frame *frame) {
    struct changing work = {.engine = engine, .client = client, .ask = frame->record};
    SCOPED struct buf body = {};
    enum err err = fields_take(&work);
    if (err == OK && incident_write(&body, &work.incident) != OK)
        err = server_refuse_as(client, ERR_FORMAT, "incident.texts-long", WITH(most, CONSTITUENT_NAME_BYTES_MAX));
    if (err == OK) err = change_store(&work, bytes_of_buf(&body));
    buf_free(&work.rules);
    return err == OK ? incident_answer(engine, client, frame, work.ask->name) : err;
}
