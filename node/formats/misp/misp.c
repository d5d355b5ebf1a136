#include "node/formats/misp/misp.h"

#include "node/base/texts.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_private.h"
#include "node/formats/stix/stix.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/text/advice.h"
#include "node/formats/json/jsonpick.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ABOUT_PEOPLE    FOR_SHELL("about people: published only with --personal", "about people: published only as personal data")
#define NEED_TERMS      "attributes about people, which are kept only as personal data"
#define WITHDRAWN       ": withdrawn, if they were published"
#define NO_OBSERVABLE   "without to_ids it is not an indicator, and STIX has no observable for it"
#define REASON_BYTES    256
#define SHOWN_BYTES_MAX 60

/* --- what is told --- */

void misp_refuse(struct misp *misp, struct bytes uuid, const char *reason) {
    char id[UUID_CHARS + 1] = "";
    if (uuid_valid(uuid)) memcpy(id, uuid.data, UUID_CHARS);
    const bool narrow = misp_distribution_keeps_back(reason);
    struct intake_place place = narrow ? intake_retracted(misp->place) : misp->place;
    if (narrow) place.sound = "events and attributes whose distribution is 0 (your organisation only) or 4 (a sharing group)";
    misp->options->refuse(misp->options->context, &place, id[0] ? id : NULL, reason);
}

/* `type` is of an attribute, or empty. */
static void leave_out(struct misp *misp, uint64_t count, struct bytes type, const char *reason) {
    char text[REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES_MAX)];
    snprintf(text, sizeof text, "%s%s%s%s", type.size ? "attributes of type " : "", excerpt(shown, SHOWN_BYTES_MAX, type),
             type.size ? ": " : "", reason);
    left_out_add(&misp->left, text, count);
}

static void list_tell(const struct intake_options *options, const struct intake_place *place, struct left_out *left) {
    for (size_t i = 0; i < left->count && options->leave_out; i++)
        options->leave_out(options->context, place, left->list[i].reason, left->list[i].count);
    left->count = 0;
}

static void left_tell(struct misp *misp, const struct intake_place *place) {
    list_tell(misp->options, place, &misp->withdrawn);
    list_tell(misp->options, place, &misp->left);
}

void misp_withdraw(struct misp *misp, enum misp_form form, struct bytes uuid) {
    char id[MISP_ID_BYTES];
    misp_id(id, form, uuid);
    if (misp->options->withdraw) misp->options->withdraw(misp->options->context, &misp->place, id);
}

static void withdraw_all(struct misp *misp, struct bytes uuid) {
    for (int form = 0; form < MISP_OTHER + misp_keeps(misp); form++) misp_withdraw(misp, (enum misp_form)form, uuid);
}

/* MISP raises an event's time when a distribution changes. */
static bool repeated(struct misp *misp) {
    return misp->options->misp_repeated && misp->options->misp_repeated(misp->options->context);
}

/* --- one object out --- */

enum err misp_deliver(struct misp *misp) {
    if (buf_result(&misp->text) == ERR_TOO_BIG) {
        misp_refuse(misp, bytes_of(NULL, 0), "the resulting object exceeds the size limit; split it");
        buf_clear(&misp->text);
        return OK;
    }
    if (misp->text.failed) return ERR_MEMORY;
    enum err err = stix_feed(misp->stix, bytes_of_buf(&misp->text));
    buf_clear(&misp->text);
    return err;
}

static enum err on_item(void *context, const struct item *item, const struct intake_place *place) {
    struct misp *misp = context;
    struct intake_place listed = misp->place;
    listed.converted = true;
    listed.references = place->references;
    listed.listed = place->listed;
    return misp->options->accept(misp->options->context, item, &listed);
}

static void on_inner_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct misp *misp = context;
    (void)place;
    misp->refused = true;
    misp->options->refuse(misp->options->context, &misp->place, id, reason);
}

static void on_inner_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                            size_t count) {
    struct misp *misp = context;
    (void)place;
    misp->refused = true;
    misp->options->unsure(misp->options->context, &misp->place, id, unsure, count);
}

static void on_inner_answered(void *context, const struct answer *answer, struct bytes source) {
    struct misp *misp = context;
    misp->options->answered(misp->options->context, answer, source);
}

/* An event's attributes come one by one, each with the labels of all that it stands in. */
static bool on_inner_containers(void *context) {
    (void)context;
    return false;
}

static enum err sightings_take(struct misp *misp, const struct misp_put *put) {
    const struct misp_span span = put->attribute->sightings;
    enum err err = OK;
    for (size_t i = 0; i < span.count && err == OK; i++) {
        const struct misp_sighting *sighting = &put->event->sightings[span.first + i];
        uint64_t moment_ms = misp_timestamp_ms(sighting->date);
        if (bytes_equal_text(sighting->type, "2")) { /* the creator's date is the end of the object itself */
            if (!misp->archive.event && !misp_event_by_creator(put->event, sighting))
                leave_out(misp, 1, bytes_of(NULL, 0), "expiration sightings that are not the event's creator's; they end nothing");
            continue;
        }
        if (moment_ms == 0 || moment_ms > misp->options->now_ms) {
            leave_out(misp, 1, bytes_of(NULL, 0), "sightings without a date, or with a future date");
            continue;
        }
        misp_put_sighting(&misp->text, put, sighting, moment_ms);
        err = misp_deliver(misp);
    }
    return err;
}

/* --- one attribute --- */

static void value_refuse(struct misp *misp, const struct misp_attribute *attribute, const char *why) {
    char reason[REASON_BYTES], value[EXCERPT_BYTES(SHOWN_BYTES_MAX)], type[EXCERPT_BYTES(SHOWN_BYTES_MAX)];
    snprintf(reason, sizeof reason, "\"%s\" as %s: %s", excerpt(value, SHOWN_BYTES_MAX, attribute->value),
             excerpt(type, SHOWN_BYTES_MAX, attribute->type), why);
    misp_refuse(misp, attribute->uuid, reason);
}

/* Why an attribute that has nothing to match is left out. */
static const char *unused_reason(const struct misp *misp, const struct misp_put *put) {
    const enum person_field field = misp_person_field(put->attribute->type, put->attribute->relation);
    if (!put->type) return "it is not known here";
    if (put->identifies && !intake_personal(misp->options)) return ABOUT_PEOPLE;
    if (misp_type_use(put->type) <= MISP_USE_RULE) return NO_OBSERVABLE;
    if (field != PERSON_FIELD_NONE && (misp_type_use(put->type) == MISP_USE_PRIVATE || put->object))
        return intake_personal(misp->options) ? "it is published only in a `person` object that has a name" : ABOUT_PEOPLE;
    return misp_type_use(put->type) == MISP_USE_PRIVATE ? "data of persons and victims are not taken from events"
                                                        : "nothing to match or search by";
}

/* Does an attribute go that is not kept with its event? If not, why was told. The engine judges drafts, since they still take back
   what they lack; distributions were judged before. */
static bool attribute_leaves(struct misp *misp, const struct misp_put *put, const char *invalid) {
    const struct misp_wanted wanted = {.persons = intake_personal(misp->options), .drafts = true};
    const enum misp_stay stay = misp_leaving(put, &wanted, misp->options->now_ms, &(enum misp_form){put->form});
    if (stay == MISP_GOES || misp_stay_release(stay)) return true;
    if (stay >= MISP_VICTIM)
        leave_out(misp, 1, bytes_of(NULL, 0), misp_stay_text(stay));
    else if (invalid && (!put->identifies || wanted.persons))
        value_refuse(misp, put->attribute, invalid);
    else
        leave_out(misp, 1, put->attribute->type, unused_reason(misp, put));
    return false;
}

static bool attribute_is_kept(struct misp *misp, const struct misp_put *put) {
    const bool kept = !misp_put_needs_terms(put) || intake_personal(misp->options);
    if (kept && put->to_ids && misp_role(put->attribute, put->object) != MISP_GOES)
        leave_out(misp, 1, bytes_of(NULL, 0),
                  "IDS flags of victims, recipients, internal references and credentials: these are kept, and block nothing");
    misp->persons += !kept;
    return kept;
}

/* Handles an attribute that its author withdrew, or that may no longer be kept here. */
static bool gone(struct misp *misp, const struct misp_put *put, const char *bar) {
    const struct misp_attribute *attribute = put->attribute;
    if (misp_yes(attribute->deleted) || (put->object && misp_yes(put->object->deleted))) {
        left_out_add(&misp->withdrawn, "attributes deleted in MISP" WITHDRAWN, 1);
    } else if (bar) {
        misp_refuse(misp, attribute->uuid, bar);
        if (repeated(misp)) return true;
    } else if (misp_put_expired(put, misp->options->now_ms) && !misp->archive.event) {
        left_out_add(&misp->withdrawn, "attributes that a sighting says have expired" WITHDRAWN, 1);
    } else {
        return false;
    }
    withdraw_all(misp, attribute->uuid);
    return true;
}

static void place_set(struct misp *misp, const struct misp_attribute *attribute) {
    misp->index++;
    if (attribute->offset > 0) misp->place = json_locate(misp->json, attribute->offset);
    misp->place.index = misp->index;
    arena_reset(&misp->arena);
}

static enum err attribute_take(struct misp *misp, const struct misp_event *event, const struct misp_attribute *attribute,
                               bool of_person) {
    struct misp_put put = {.event = event, .attribute = attribute, .personal = of_person};
    const uint64_t now_ms = misp->options->now_ms;
    const char *invalid;
    place_set(misp, attribute);
    if (attribute->object > 0) put.object = &event->objects[attribute->object - 1];
    if (!uuid_valid(attribute->uuid)) {
        misp_refuse(
            misp, bytes_of(NULL, 0),
            attribute->uuid.size == UUID_CHARS
                ? "uuid: the attribute's is not one of RFC 4122 (its version or variant does not exist): give it a new one in MISP"
                : "uuid: the attribute has none, so its later versions could not be identified");
        return OK;
    }
    const char *bar = misp_label_find(misp, &put);
    misp_put_begin(&put, now_ms);
    if (gone(misp, &put, bar)) return OK;
    const bool may_block = !misp->archive.draft && !misp_put_expired(&put, now_ms) && misp_role(attribute, put.object) == MISP_GOES;
    enum err err = misp_form_find(&put, may_block, &misp->arena, &invalid);
    if (err != OK) return err;
    if (misp->archive.event && !attribute_is_kept(misp, &put)) return OK;
    if (!misp->archive.event && !attribute_leaves(misp, &put, invalid)) {
        const bool had_form = put.form < MISP_OTHER || (put.type && misp_type_use(put.type) <= MISP_USE_RULE);
        if (had_form && (!put.identifies || intake_personal(misp->options))) withdraw_all(misp, attribute->uuid);
        return OK;
    }
    if (put.to_ids && misp_judgement(&put) > JUDGED_HOSTILE)
        leave_out(misp, 1, bytes_of(NULL, 0),
                  "IDS flags of an attack's targets, and of the creator's false positives: these block nothing");
    /* Its earlier form. An attribute that was a CVE number is too rare to ask about each time. */
    for (enum misp_form form = MISP_INDICATOR; form <= (misp_keeps(misp) ? MISP_OTHER : MISP_OBSERVED); form++)
        if (form != put.form && form != MISP_VULNERABILITY) misp_withdraw(misp, form, attribute->uuid);
    misp->refused = false;
    if (!misp_marks_find(misp, &put)) return OK;
    if (!misp->archive.event) misp_put_part(&misp->text, &put, attribute->uuid);
    err = misp->archive.event ? misp_archive_attribute(misp, &put) : misp_deliver(misp);
    return err == OK && !misp->refused ? sightings_take(misp, &put) : err;
}

/* --- one person --- */

static void person_withdraw(struct misp *misp, const struct misp_event *event, const struct misp_attribute *attribute) {
    char id[MISP_ID_BYTES];
    const struct bytes uuid = misp_person_uuid(event, attribute);
    misp_person_id(id, uuid);
    if (uuid.size > 0 && misp->options->withdraw) misp->options->withdraw(misp->options->context, &misp->place, id);
}

/* May the attribute be part of its person's record? If so, `whole` gets its label. */
static bool part_stays(struct misp *misp, struct misp_put *whole, const struct misp_attribute *attribute) {
    struct misp_put put = {.event = whole->event, .attribute = attribute, .object = whole->object};
    const bool stays = !misp_label_find(misp, &put) && !misp_yes(attribute->deleted) &&
                       !(put.object && misp_yes(put.object->deleted)) &&
                       (misp->archive.event || misp_role(attribute, put.object) == MISP_GOES);
    if (stays) whole->tlp = tlp_stricter(whole->tlp, put.tlp);
    return stays;
}

/* Takes `count` attributes of one MISP object, or a single one. Those that describe a person become one identity. */
static enum err attributes_take(struct misp *misp, const struct misp_event *event, const struct misp_attribute *first,
                                size_t count) {
    const struct misp_attribute whole = misp_person_whole(event, first, count), *const end = first + count;
    struct misp_put put = {
        .event = event, .attribute = &whole, .object = first->object ? &event->objects[first->object - 1] : NULL};
    struct person_record record;
    bool named = false, real = false;
    enum err err = OK;
    for (const struct misp_attribute *each = first; whole.uuid.size > 0 && each < end; each++) {
        const enum person_field field = misp_person_part(each);
        const bool said = field != PERSON_FIELD_NONE && part_stays(misp, &put, each) && each->value.size > 0;
        real |= said && person_field_names(field);
        named |= real || (said && field == PERSON_ALIAS);
    }
    if (whole.uuid.size > 0 && !named && !repeated(misp)) person_withdraw(misp, event, first);
    named = named && intake_personal(misp->options);
    for (const struct misp_attribute *each = first; each < end && err == OK; each++)
        if (!named || misp_person_part(each) == PERSON_FIELD_NONE || !part_stays(misp, &put, each) || misp->archive.event)
            err = attribute_take(misp, event, each, (named || real) && misp->archive.event);
    if (!named || err != OK) return err;
    place_set(misp, first);
    record.count = 0;
    if (put.object) put.edited = put.object->timestamp;
    for (const struct misp_attribute *each = first; each < end; each++) {
        if (misp_timestamp_ms(each->timestamp) > misp_timestamp_ms(put.edited)) put.edited = each->timestamp;
        if (misp_person_part(each) == PERSON_FIELD_NONE || !part_stays(misp, &put, each)) continue;
        const char *why = person_record_add(&record, misp_person_part(each), each->value, DATE_ORDER_UNKNOWN, &misp->arena);
        if (why) value_refuse(misp, each, why);
    }
    misp_put_times(&put, misp->options->now_ms);
    put.personal = true;
    if (!misp_marks_find(misp, &put)) return OK;
    if (misp->archive.event) put.parts = misp_archive_person(misp, first, count);
    misp_put_person(&misp->text, &put, &record);
    buf_clear(&misp->archive.parts);
    return misp_deliver(misp);
}

/* --- the answer to a search for attributes --- */

/* Each attribute names its event, whose tags stand among its own if they were asked for. */
static bool searched(const struct misp_event *event) {
    for (size_t i = 0; i < event->attribute_count; i++)
        if (!uuid_valid(event->attributes[i].event.uuid)) return false;
    return event->uuid.size == 0 && event->attribute_count > 0;
}

static enum err searched_take(struct misp *misp, const struct misp_event *answer, const struct misp_attribute *attribute) {
    struct misp_event event = *answer;
    event.uuid = attribute->event.uuid;
    event.info = attribute->event.info;
    event.date = attribute->event.date;
    event.distribution = attribute->event.distribution;
    if (misp_tags_tlp(answer, attribute->tags) != TLP_NONE) return attribute_take(misp, &event, attribute, false);
    place_set(misp, attribute);
    misp_refuse(
        misp, attribute->uuid,
        "no tag gives its label, and the tags of its event are not in this answer: search with includeEventTags, or export the "
        "event");
    return OK;
}

/* --- one event --- */

static void extras_leave(struct misp *misp, const struct misp_event *event) {
    static const char *const reasons[MISP_EXTRA_COUNT] = {
        [MISP_PROPOSALS] = "proposals (ShadowAttribute): accept them in MISP first",
        [MISP_REPORTS] = "event reports: text for people",
        [MISP_REFERENCES] = "references to or from objects that are left out, or are more restricted than the event",
        [MISP_OPINIONS] = "notes, opinions and relationships of analysts",
    };
    for (int i = 0; i < MISP_EXTRA_COUNT; i++)
        if (event->extras[i] > 0) leave_out(misp, event->extras[i], bytes_of(NULL, 0), reasons[i]);
}

static void persons_refuse(struct misp *misp, const struct misp_event *event, struct intake_place place) {
    char reason[REASON_BYTES];
    place.sound = "events with " NEED_TERMS "; their other parts are kept";
    snprintf(reason, sizeof reason,
             ADVISED("the event %.*s is kept without %llu " NEED_TERMS, ": load it again with --personal and its terms"),
             UUID_CHARS, (const char *)event->uuid.data, (unsigned long long)misp->persons);
    misp->options->refuse(misp->options->context, &place, NULL, reason);
}

/* True: the event can be accepted. Attributes that may no longer be kept here are withdrawn; a damaged event withdraws nothing. */
static bool event_judge(struct misp *misp, const struct misp_event *event) {
    char reason[INTAKE_REASON_BYTES] = "";
    enum tlp least = TLP_NONE;
    const char *bar = NULL, *narrow = misp_distribution_bar(event->distribution, &least);
    if (misp_keeps(misp) && misp_distribution_keeps_back(narrow)) narrow = NULL;
    if (event->event_count > 1)
        bar = "several events in one object; write them as a list";
    else if ((!uuid_valid(event->uuid) || (event->event_count == 0 && event->info.size == 0)) && event->attribute_count == 0)
        bar = "this is not a MISP event: {\"Event\": {\"uuid\": ...}} is expected";
    else if (!uuid_valid(event->uuid) && event->uuid.size == UUID_CHARS)
        bar = "uuid: the event's is not one of RFC 4122 (its version or variant does not exist): give it a new one in MISP";
    else if (!uuid_valid(event->uuid))
        bar = "attributes without their event's uuid: its tags and its distribution are not known; export the event";
    else if (misp->options->misp_judge && !misp->options->misp_judge(misp->options->context, event, reason))
        bar = reason;
    bool copy = !bar && narrow && repeated(misp);
    for (size_t i = 0; !bar && narrow && !copy && i < event->attribute_count; i++) {
        if (uuid_valid(event->attributes[i].uuid)) withdraw_all(misp, event->attributes[i].uuid);
        person_withdraw(misp, event, &event->attributes[i]);
    }
    if (copy && misp->options->note)
        misp->options->note(misp->options->context, &misp->place,
                            "the event's timestamp is unchanged, so its distribution may be that of a copy: the published "
                            "objects stay. --recall-missing recalls them");
    if (!bar) bar = narrow;
    if (bar && bar[0]) misp_refuse(misp, event->uuid, bar);
    if (!bar && least != TLP_NONE && misp->options->note && !(misp->told >> least & 1)) {
        misp->told |= 1u << least;
        snprintf(reason, sizeof reason, "this event has distribution %.*s: the content of all such is %s, or more restrictive",
                 (int)event->distribution.size, (const char *)event->distribution.data, tlp_name(least));
        misp->options->note(misp->options->context, &misp->place, reason);
    }
    return !bar;
}

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    struct misp *misp = context;
    struct jsonwalk_fault fault;
    misp->place = *place;
    if (bytes_begins(text, "{\"authors\"") && jsonpick_exists(text, "values")) return misp_galaxy_take(misp, text);
    enum err err = misp_reader_run(misp->reader, text, &fault);
    if (err == ERR_MEMORY) return err;
    if (err != OK) {
        misp->place = json_locate(misp->json, fault.offset);
        misp_refuse(misp, bytes_of(NULL, 0), fault.reason);
        return fault.malformed ? err : OK;
    }
    if (misp_keeps(misp) && (err = misp_archive_open(misp, text)) != OK) return err;
    struct misp_event whole = *misp_reader_event(misp->reader), *event = &whole;
    whole.reports = bytes_of_buf(&misp->archive.reports);
    misp->left.count = misp->withdrawn.count = misp->persons = 0;
    misp->event_tlp = misp_tags_tlp(event, event->tags);
    misp->unclear.source = misp->inner.source = event->creator.size > 0 ? event->creator : misp->options->source;
    bool answer = searched(event);
    if ((!answer && !event_judge(misp, event)) || intake_too_old(misp->options, misp_timestamp_ms(event->timestamp), *place))
        return OK;
    for (size_t i = 0, count; i < event->attribute_count && err == OK; i += count) {
        const struct misp_attribute *first = &event->attributes[i];
        for (count = 1; !answer && first->object > 0 && i + count < event->attribute_count && first[count].object == first->object;)
            count++;
        err = answer ? searched_take(misp, event, first) : attributes_take(misp, event, first, count);
    }
    if (err == OK && misp->archive.event) err = misp_archive_event(misp, event);
    if (!misp->archive.event) extras_leave(misp, event);
    if (misp->persons > 0) persons_refuse(misp, event, *place);
    left_tell(misp, place);
    return err;
}

/* An answer's wrapping: its events are taken one by one. */
static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)context, (void)text, (void)place, (void)complete;
    *enter = true;
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *reason) {
    struct misp *misp = context;
    misp->options->refuse(misp->options->context, place, NULL, reason);
}

/* --- the stream --- */

struct misp *misp_new(const struct intake_options *options, uint64_t offset_first) {
    struct misp *misp = calloc(1, sizeof *misp);
    if (!misp) return NULL;
    struct json_handlers handlers = {
        .context = misp, .list = "response", .value = on_value, .shell = on_shell, .refuse = on_refuse};
    misp->options = options;
    misp->inner = *options;
    misp->inner.context = misp;
    misp->inner.accept = on_item;
    misp->inner.refuse = on_inner_refuse;
    misp->inner.note = NULL;
    misp->inner.since_ms = 0;
    misp->inner.unsure = options->unsure ? on_inner_unsure : NULL;
    misp->inner.answered = options->answered ? on_inner_answered : NULL;
    misp->inner.containers = on_inner_containers;
    misp->unclear.options = options;
    buf_init(&misp->text, ITEM_TEXT_BYTES_MAX);
    misp->json = json_new(&handlers, misp_keeps(misp) ? MISP_KEPT_BYTES_MAX : MISP_EVENT_BYTES_MAX, offset_first);
    misp->stix = stix_new(&misp->inner, 0);
    misp->reader = misp_reader_new();
    if (misp->json && misp->stix && misp->reader) return misp;
    misp_free(misp);
    return NULL;
}

void misp_free(struct misp *misp) {
    if (!misp) return;
    json_free(misp->json);
    stix_free(misp->stix);
    misp_reader_free(misp->reader);
    misp_archive_free(&misp->archive);
    arena_free(&misp->arena);
    buf_free(&misp->text);
    free(misp);
}

enum err misp_feed(struct misp *misp, struct bytes chunk) { return json_feed(misp->json, chunk); }
enum err misp_finish(struct misp *misp) { return json_finish(misp->json); }
