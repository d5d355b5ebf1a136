/* Enters a step, with its text as a note and its values as records: all of it or nothing, and nothing twice. */
#include "gossip/statements/alert.h"
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/engine/reporting/notice.h"
#include "node/apps/casework/requests.h"
#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/holdings/own_records/record_change.h"
#include "node/formats/intake.h"
#include "node/formats/stix/message.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>

struct adding {
    struct engine *engine;
    struct client *client;
    const struct ask_step *ask;
    const struct course *course;
    struct incident_step step;
    struct buf items; /* the encoded records that the case lacks, each as a bin */
    struct buf to;
    size_t read; /* items of the value that is being read */
    char why[INTAKE_REASON_BYTES], countries[COUNTRIES_TEXT_BYTES];
};

/* --- records --- */

static struct case_row record_row(const struct adding *adding, struct bytes id, struct bytes body) {
    struct case_row row = {.kind = CASE_ROW_RECORD, .body = body};
    memcpy(row.case_id, adding->course->file.id, CASE_ID_BYTES);
    own_record_key(row.key, id);
    return row;
}

/* A token's repeated call does not bring back what the team has removed. */
static enum err item_add(struct adding *adding, const struct item *item) {
    SCOPED struct buf body = {};
    enum err err = item_encode(&body, item);
    const struct case_row row = record_row(adding, item->id, bytes_of_buf(&body));
    const struct case_entry *held = case_entry_find(adding->engine, row.case_id, CASE_ROW_RECORD, row.key);
    if (err != OK || (held && (held->row.body.size > 0 || adding->client->principal.role == BY_API))) return err;
    if (!client_is_portal(adding->client)) err = own_record_check(adding->engine, adding->client, &row);
    pack_write_bin(&adding->items, row.body);
    return err == OK ? buf_result(&adding->items) : err;
}

/* A notice may be stricter than its case, by a value or by choice. Its text then begins with a line that has its label, which this
   takes off `text`. */
static enum tlp note_label(const struct adding *adding, struct bytes *text) {
    struct bytes rest = *text;
    enum tlp own = TLP_NONE;
    const bool labelled = bytes_equal_text(adding->ask->step, STEP_NOTICE) && bytes_begins(rest, "TLP:") &&
                          tlp_parse(&own, fields_split(&rest, '\n')) && rest.size > 1;
    if (!labelled) return adding->course->file.tlp;
    *text = bytes_trimmed_of(rest, "\n");
    return tlp_stricter(own, adding->course->file.tlp);
}

static enum err note_add(struct adding *adding) {
    struct bytes text = adding->ask->text;
    const enum tlp tlp = note_label(adding, &text);
    const uint64_t now_ms = engine_wall_ms(adding->engine);
    char id[sizeof OWN_NOTE_TYPE "--" + UUID_CHARS] = OWN_NOTE_TYPE "--";
    SCOPED struct buf object = {}, marks = {};
    struct json_out json = json_out_of(&object);
    uint8_t uuid[UUID_BYTES];
    if (text.size == 0) return OK;
    if (text.size > (bytes_equal_text(adding->ask->step, STEP_NOTICE) ? ALERT_TEXT_BYTES_MAX : STEP_TEXT_BYTES_MAX))
        return server_refuse_as(adding->client, ERR_RANGE, "step.text-long", WITH(most, STEP_TEXT_BYTES_MAX));
    uuid_v5(uuid, adding->engine->agency_id, adding->ask->text);
    uuid_text(id + strlen(id), uuid);
    own_record_key(adding->step.note, bytes_of_text(id));
    json_out_map(&json, KEY("type", OWN_NOTE_TYPE), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", now_ms),
                 KEY_MOMENT("modified", now_ms), KEY("description", text));
    const bool personal = adding->ask->personal && !client_is_portal(adding->client);
    if (object.failed || (personal && marks_write(&marks, &(struct marks){.personal = true}) != OK)) return ERR_MEMORY;
    return item_add(adding, &(struct item){.type = bytes_of_text(OWN_NOTE_TYPE),
                                           .id = bytes_of_text(id),
                                           .modified_ms = now_ms,
                                           .tlp = tlp,
                                           .text = bytes_of_buf(&object),
                                           .marks = bytes_of_buf(&marks)});
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *) {
    struct adding *adding = context;
    adding->read++;
    return item_add(adding, item);
}

static void on_refuse(void *context, const struct intake_place *, const char *, const char *reason) {
    struct adding *adding = context;
    text_cut_copy(adding->why, sizeof adding->why, bytes_of_text(reason));
}

static enum err values_add(struct adding *adding) {
    struct pack_reader values = pack_reader_of(adding->ask->values.values);
    struct intake_options options = {.format = INTAKE_LIST,
                                     .now_ms = engine_wall_ms(adding->engine),
                                     .tlp = adding->course->file.tlp,
                                     .own_records = true,
                                     .context = adding,
                                     .accept = on_accept,
                                     .refuse = on_refuse};
    enum err err = OK;
    memcpy(options.agency_id, adding->engine->agency_id, AGENCY_ID_BYTES);
    if (adding->ask->values.count > STEP_VALUES_MAX)
        return server_refuse_as(adding->client, ERR_LIMIT, "texts.too-many", WITH(most, STEP_VALUES_MAX));
    for (uint32_t i = 0; err == OK && i < adding->ask->values.count; i++) {
        const struct bytes value = pack_read_str(&values);
        adding->read = 0;
        if (value.size > 0 && !memchr(value.data, '\n', value.size)) err = intake_read(&options, intake_input_of(&value), nullptr);
        if (adding->why[0] || adding->read == 0)
            return server_refuse_as(adding->client, ERR_FORMAT, "record.value", WITH(value, value),
                                    WITH(why, adding->why[0] ? adding->why : "it is no domain, URL, address or hash"));
    }
    return err;
}

/* --- the step --- */

/* An incident without deadlines takes a step of any name. */
static enum err name_check(const struct adding *adding) {
    const struct deadline_rules *rules = &adding->course->rules;
    const struct bytes name = adding->ask->step;
    SCOPED struct buf names = {};
    struct bytes step;
    bool known = rules->count == 0 && step_name_good(name) && !bytes_equal_text(name, STEP_ABROAD);
    bool ours = bytes_equal_text(name, STEP_NOTICE) || bytes_equal_text(name, STEP_REFERRAL);
    for (size_t at = 0; deadline_step_next(rules, &at, &step);) {
        known |= bytes_equal(step, name);
        buf_put_format(&names, "%s%.*s", names.size > 0 ? ", " : "", (int)step.size, (const char *)step.data);
    }
    for (const struct deadline_rule *rule = rules->list; rule < rules->list + rules->count; rule++)
        ours |= rule->ours && (bytes_equal(rule->step, name) || bytes_equal(rule->instead, name));
    if (!known) return server_refuse_as(adding->client, ERR_FORMAT, "step.unknown", WITH(names, bytes_of_buf(&names)));
    return ours && client_is_portal(adding->client) ? server_refuse_as(adding->client, ERR_DENIED, "step.ours") : OK;
}

/* The earliest time of a step counts, so a mistyped date would move its deadlines and the incident's quarter. */
static enum err time_check(const struct adding *adding) {
    const struct ask_step *ask = adding->ask;
    const uint64_t aware_ms = course_first_ms(adding->course, bytes_of_text(STEP_AWARE));
    char aware[MOMENT_TEXT_BYTES];
    if (ask->at_ms > engine_wall_ms(adding->engine) + STEP_AHEAD_MS)
        return server_refuse_as(adding->client, ERR_RANGE, "step.future");
    if (ask->at_ms == 0 || ask->at_ms + STEP_EARLY_MS >= aware_ms || bytes_equal_text(ask->step, STEP_AWARE)) return OK;
    moment_text(aware, aware_ms);
    return server_refuse_as(adding->client, ERR_RANGE, "step.early", WITH(day, bytes_of(aware, sizeof "2027-01-08" - 1)));
}

/* A notice that names neither recipients nor countries was given to all. */
static enum err recipients_take(struct adding *adding) {
    const struct ask_step *ask = adding->ask;
    const bool notice = bytes_equal_text(ask->step, STEP_NOTICE);
    struct pack_reader names = pack_reader_of(ask->to.values);
    struct countries told = {};
    if (!notice && !bytes_equal_text(ask->step, STEP_REFERRAL))
        return ask->countries.size > 0 ? server_refuse_as(adding->client, ERR_FORMAT, "step.not-notice") : OK;
    const enum err err = notice_countries(adding->engine, adding->client, ask->to, ask->countries, &told);
    if (ask->to.count + ask->countries.size == 0) (void)countries_add(&told, adding->course->incident.countries);
    for (uint32_t i = 0; i < ask->to.count; i++) {
        const struct bytes name = pack_read_str(&names);
        if (adding->to.size + name.size + 1 > STEP_TO_BYTES_MAX) break;
        if (i > 0) buf_put_u8(&adding->to, ',');
        buf_put(&adding->to, name);
    }
    if (notice) adding->step.countries = countries_text(adding->countries, &told);
    adding->step.to = bytes_of_buf(&adding->to);
    adding->step.sent = ask->sent;
    return err;
}

/* The alert may still wait in the outbox, where "case tie" would not find it. */
static enum err notice_file(const struct adding *adding, struct store_batch *batch) {
    struct engine *engine = adding->engine;
    struct case_row row = record_row(adding, adding->step.sent, (struct bytes){});
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, &adding->client->principal);
    row.kind = NOTE_TIE;
    return case_note_put(engine, batch, row, case_tie_schema(),
                         &(struct case_tie){.kind = CASE_TIE_PUBLICATION,
                                            .id = adding->step.sent,
                                            .author = bytes_of_text(engine->own_name),
                                            .secrecy = {.tlp = TLP_CLEAR}, /* the step shows its id too */
                                            .by = bytes_of_text(by),
                                            .at_ms = engine_wall_ms(engine)});
}

static enum err all_store(struct adding *adding, bool steps) {
    struct engine *engine = adding->engine;
    struct store_batch *batch = store_batch_new(engine->store);
    struct item item;
    enum err err = steps ? step_put(engine, batch, adding->client, adding->course->file.id, adding->step) : OK;
    if (err == OK && steps && bytes_equal_text(stixid_type(adding->step.sent), ALERT_TYPE)) err = notice_file(adding, batch);
    for (struct pack_reader items = pack_reader_of(bytes_of_buf(&adding->items)); err == OK && items.cursor.left > 0;) {
        const struct bytes body = pack_read_bin(&items);
        if ((err = item_decode(&item, body)) != OK) break;
        const struct case_row row = record_row(adding, item.id, body);
        if (!case_row_find(engine, row.case_id, CASE_ROW_RECORD, row.key, &(struct case_row){}))
            err = own_record_put(engine, batch, adding->client, &row, nullptr);
    }
    return case_commit(engine, adding->client, batch, err);
}

static enum err step_add(struct adding *adding) {
    struct client *client = adding->client;
    const struct ask_step *ask = adding->ask;
    if (ask->step.size + ask->text.size + ask->values.count == 0) return server_refuse_as(client, ERR_FORMAT, "step.empty");
    enum err err = time_check(adding);
    if (err == OK && ask->step.size > 0) err = name_check(adding);
    if (err == OK) err = recipients_take(adding);
    if (err == OK) err = note_add(adding);
    if (err == OK) err = values_add(adding);
    const bool steps = ask->step.size > 0 && !step_is_known(adding->engine, adding->course->file.id, &adding->step);
    if (err != OK || (!steps && adding->items.size == 0)) return err;
    if (adding->course->file.state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "case.closed");
    room_look(adding->engine);
    const char *barred = adding->items.size > 0 ? room_barred(adding->engine) : nullptr;
    if (barred) return server_refuse_as(client, ERR_FULL, "disk.full", WITH(why, barred));
    if (steps) err = step_room_check(client, adding->course);
    return err == OK ? all_store(adding, steps) : err;
}

enum err incident_ask_step(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_step *ask = frame->record;
    struct course course;
    struct adding adding = {
        .engine = engine, .client = client, .ask = ask, .course = &course, .step = {.step = ask->step, .at_ms = ask->at_ms}};
    enum err err = course_asked(&course, engine, client, ask->name);
    if (err == OK) err = step_add(&adding);
    buf_free(&adding.items);
    buf_free(&adding.to);
    return err == OK ? incident_answer(engine, client, frame, ask->name) : err;
}
