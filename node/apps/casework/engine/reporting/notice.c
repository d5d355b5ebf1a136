#include "node/apps/casework/engine/reporting/notice.h"

#include "gossip/statements/alert.h"
#include "node/apps/casework/engine/cases/case_copies.h"
#include "node/apps/casework/engine/incidents/incident_show.h"
#include "node/apps/casework/engine/incidents/sector.h"
#include "node/apps/casework/requests.h"
#include "node/apps/hits/engine/offered.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/holdings/own_records/victim.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/extract.h"
#include "node/formats/values/observable.h"

#include <stdlib.h>

struct drafting {
    struct engine *engine;
    struct client *client;
    const struct course *course;
    bool known; /* the table has the victim, and so its hosts */
    struct buf text;
    enum tlp least; /* the strictest label of its records */
    uint64_t values;
};

enum err notice_countries(const struct engine *engine, struct client *client, struct schema_list to, struct bytes typed,
                          struct countries *out) {
    struct pack_reader names = pack_reader_of(to.values);
    uint8_t id[AGENCY_ID_BYTES];
    if (countries_add(out, typed).size > 0) return server_refuse_as(client, ERR_FORMAT, "notice.countries");
    for (uint32_t i = 0; i < to.count; i++) {
        const struct bytes name = pack_read_str(&names);
        if (!engine_agency_of_name(engine, name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            return server_refuse_as(client, ERR_DENIED, "notice.recipient", WITH(agency, name));
        (void)countries_add(out, partner_country(engine, id));
    }
    return OK;
}

/* --- what may not leave --- */

static enum err trace_refuse(const struct drafting *draft, enum victim_trace trace, const struct buf *found) {
    if (trace == VICTIM_ABSENT) return OK;
    return server_refuse_as(draft->client, ERR_DENIED,
                            trace == VICTIM_NAME      ? "notice.name"
                            : trace == VICTIM_CONTACT ? "notice.contact"
                                                      : "notice.host",
                            WITH(found, bytes_of_buf(found)));
}

static enum err stranger_refuse(const struct drafting *draft) {
    return server_refuse_as(draft->client, ERR_DENIED, "notice.stranger", WITH(constituent, draft->course->incident.constituent));
}

static void host_note(void *found, const struct extract_value *value) {
    const enum observable_kind kind = value->value.kind;
    *(bool *)found |= kind == OBSERVABLE_IPV4 || kind == OBSERVABLE_IPV6 || kind == OBSERVABLE_DOMAIN || kind == OBSERVABLE_URL ||
                      kind == OBSERVABLE_EMAIL;
}

/* A portal's own number for the case counts without the prefix. */
static bool names_case(const struct drafting *draft, struct bytes text) {
    const struct bytes name = draft->course->file.name;
    const uint8_t *colon = memchr(name.data, ':', name.size);
    const struct bytes rest = colon ? bytes_of(colon + 1, name.size - (size_t)(colon + 1 - name.data)) : name;
    return victim_words_in(text, rest.size >= 4 ? rest : name);
}

/* Checks and appends words that a person has typed. */
static enum err words_add(struct drafting *draft, const char *before, struct bytes words) {
    SCOPED struct buf found = {};
    bool hosts = false;
    words = bytes_trimmed(words);
    if (words.size == 0) return OK;
    enum err err = trace_refuse(draft, victim_in_text(draft->engine, &draft->course->incident, words, &found), &found);
    if (err == OK && names_case(draft, words)) err = server_refuse_as(draft->client, ERR_DENIED, "notice.case");
    if (err == OK && !draft->known) err = extract_text(words, host_note, &hosts);
    buf_put_text(&draft->text, before);
    buf_put(&draft->text, words);
    return err == OK && hosts ? stranger_refuse(draft) : err;
}

static enum err value_add(struct drafting *draft, struct observable value) {
    SCOPED struct buf found = {};
    const enum err err = trace_refuse(draft, victim_in_value(draft->engine, &draft->course->incident, value, &found), &found);
    if (err != OK) return err;
    observable_text(&found, value);
    if (neverblock_explain(draft->engine, value).word == LISTS_STOPPED)
        return server_refuse_as(draft->client, ERR_DENIED, "notice.allowlisted", WITH(value, bytes_of_buf(&found)));
    if (!draft->known) return stranger_refuse(draft);
    buf_put_format(&draft->text, "%s- `%.*s`", draft->values++ == 0 ? "\n\n" : "\n", (int)found.size, (const char *)found.data);
    return buf_result(&found);
}

/* --- records --- */

/* By its id, or by one of its values. */
static bool record_find(const struct drafting *draft, struct bytes name, struct case_row *row, struct own_record *out) {
    const uint8_t *case_id = draft->course->file.id;
    struct observable sought;
    struct arena arena = {};
    uint8_t key[CASE_KEY_BYTES];
    const char *reason;
    bool found = false;
    own_record_key(key, name);
    if (case_row_find(draft->engine, case_id, CASE_ROW_RECORD, key, row))
        return own_record_shown(draft->engine, draft->client, row, out);
    const bool valued = observable_of_list(&sought, name, &arena, &reason) == OK;
    for (uint64_t after = 0; valued && !found && case_row_next(draft->engine, case_id, CASE_ROW_RECORD, &after, row);) {
        if (!own_record_shown(draft->engine, draft->client, row, out)) continue;
        for (const struct observable *own = out->item.observables; own < out->item.observables + out->item.observable_count; own++)
            found |= own->kind == sought.kind && bytes_equal(own->value, sought.value);
    }
    arena_free(&arena);
    return found;
}

/* A notice has a label and no other marks. The words of a partner's object stay its own. */
static enum err record_add(struct drafting *draft, struct bytes name) {
    const uint64_t before = draft->values;
    struct own_record record;
    struct case_row row;
    enum err err = OK;
    if (!record_find(draft, name, &row, &record))
        return server_refuse_as(draft->client, ERR_NOT_FOUND, "notice.record-unknown", WITH(record, name));
    const struct item *item = &record.item;
    const bool plain = !personal_itself(item) && !offered_record_bound(record.marks) && !item->revoked;
    for (size_t i = 0; plain && err == OK && i < item->observable_count; i++)
        if (item->observables[i].kind != OBSERVABLE_TEXT && !observable_doubles(item, i))
            err = value_add(draft, item->observables[i]);
    if (err == OK && draft->values == before)
        return server_refuse_as(draft->client, ERR_DENIED, "notice.record", WITH(record, name));
    draft->least = tlp_stricter(draft->least, item->tlp);
    if (err != OK || case_is_copy(draft->engine, &row)) return err;
    uint8_t *room = malloc(item->text.size + 1);
    err = room ? words_add(draft, ": ", jsonpick_string(item->text, "description", room, item->text.size)) : ERR_MEMORY;
    free(room);
    return err;
}

/* --- the draft --- */

static enum err text_write(struct drafting *draft, const struct ask_notice *ask) {
    const struct incident *incident = &draft->course->incident;
    struct pack_reader records = pack_reader_of(ask->records.values);
    char aware[MOMENT_TEXT_BYTES];
    moment_text(aware, course_first_ms(draft->course, bytes_of_text(STEP_AWARE)));
    buf_put_text(&draft->text, "Notice of an incident that may concern ");
    buf_put(&draft->text, incident->countries.size > 0 ? incident->countries : bytes_of_text("other states"));
    buf_put_text(&draft->text, ".\n");
    const struct bytes sector = sector_anonymous(draft->engine, incident);
    if (sector.size > 0) buf_put_format(&draft->text, "\n- Sector: %.*s", (int)sector.size, (const char *)sector.data);
    if (incident->type.size > 0)
        buf_put_format(&draft->text, "\n- Type: %.*s", (int)incident->type.size, (const char *)incident->type.data);
    buf_put_format(&draft->text, "\n- Known since: %.10s %.5s UTC", aware, aware + 11);
    if (ask->text.size > STEP_TEXT_BYTES_MAX || ask->records.count > STEP_VALUES_MAX) return ERR_TOO_BIG;
    enum err err = words_add(draft, "\n\n", ask->text);
    for (uint32_t i = 0; err == OK && i < ask->records.count; i++) err = record_add(draft, pack_read_str(&records));
    return err == OK ? buf_result(&draft->text) : err;
}

/* A notice for a file passes no publication, so what partners have restricted is judged here, for readers that nobody knows. */
static enum err file_judge(const struct drafting *draft, const struct ask_notice *ask, enum tlp tlp) {
    const struct item item = {.type = bytes_of_text(STRICTER_WORDS_TYPE), .tlp = tlp};
    static const uint8_t stranger[AGENCY_ID_BYTES];
    struct stricter_answer answer;
    struct sender user;
    if (!sender_take(&user, &(struct ask_publish){.own_source = ask->own_source})) return ERR_RANGE;
    if (draft->client->principal.role != BY_LOGIN) return server_refuse_as(draft->client, ERR_DENIED, "notice.nobody");
    stricter_judge(draft->engine,
                   &(struct stricter_question){.user = &user,
                                               .item = &item,
                                               .readers = bytes_of(stranger, sizeof stranger),
                                               .more_readers = true,
                                               .words = bytes_of_buf(&draft->text)},
                   &answer);
    if (answer.err == OK) stricter_record(draft->engine, nullptr, draft->client, &user);
    return answer.err != ERR_DENIED ? answer.err
                                    : server_refuse_as(draft->client, ERR_DENIED, "notice.restricted", WITH(why, answer.reason));
}

static enum err draft_answer(struct drafting *draft, const struct frame *frame, enum tlp tlp, const struct countries *told) {
    const uint64_t now_ms = engine_wall_ms(draft->engine);
    char id[sizeof ALERT_TYPE "--" + UUID_CHARS] = ALERT_TYPE "--";
    uint8_t random[UUID_BYTES], uuid[UUID_BYTES];
    struct countries untold = draft->course->untold;
    SCOPED struct buf object = {};
    struct json_out json = json_out_of(&object);
    random_bytes(&draft->engine->random, random, sizeof random);
    uuid_v5(uuid, draft->engine->agency_id, bytes_of(random, sizeof random));
    uuid_text(id + strlen(id), uuid);
    json_out_map(&json, KEY("type", ALERT_TYPE), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", now_ms),
                 KEY_MOMENT("modified", now_ms), KEY("alert_kind", "warning"), KEY(ABOUT_PERSON_KEY, (bool)false),
                 KEY(ALERT_NOTICE_KEY, (bool)true), KEY("description", bytes_of_buf(&draft->text)));
    countries_remove(&untold, told);
    if (object.failed) return ERR_MEMORY;
    return reply(draft->client, frame, KEY("countries", COUNTRIES(told)), KEY("id", id), KEY("object", bytes_of_buf(&object)),
                 KEY("text", bytes_of_buf(&draft->text)), KEY("tlp", tlp_name(tlp)), KEY("untold", COUNTRIES(&untold)),
                 KEY("values", draft->values));
}

enum err incident_ask_notice(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notice *ask = frame->record;
    struct countries told = {};
    struct course course;
    enum err err = course_asked(&course, engine, client, ask->name);
    if (err != OK) return err;
    if (course.file.state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "case.closed");
    struct drafting draft = {.engine = engine,
                             .client = client,
                             .course = &course,
                             .known = constituent_named(engine, course.incident.constituent) != nullptr,
                             .text = {.size_max = ALERT_TEXT_BYTES_MAX}};
    neverblock_fresh(engine);
    err = step_room_check(client, &course);
    if (err == OK) err = notice_countries(engine, client, ask->to, ask->countries, &told);
    if (err == OK) err = text_write(&draft, ask);
    if (err == ERR_TOO_BIG)
        err = server_refuse_as(client, err, "notice.long", WITH(most, STEP_TEXT_BYTES_MAX), WITH(values, STEP_VALUES_MAX));
    const enum tlp tlp = ask->tlp != TLP_NONE ? ask->tlp : tlp_stricter(tlp_stricter(TLP_AMBER, course.file.tlp), draft.least);
    if (err == OK && tlp < draft.least)
        err = server_refuse_as(client, ERR_DENIED, "notice.label", WITH(label, tlp_name(draft.least)));
    if (err == OK && ask->to.count == 0) err = file_judge(&draft, ask, tlp);
    if (err == OK) case_look_note(engine, client, course.file.name, 1 + draft.values);
    if (err == OK) err = draft_answer(&draft, frame, tlp, &told);
    buf_free(&draft.text);
    return err;
}
