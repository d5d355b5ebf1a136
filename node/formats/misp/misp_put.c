#include "node/formats/misp/misp_put.h"

#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_context.h"
#include "node/base/moment.h"

#include <stdio.h>
#include <string.h>

/* The name space of sightings' ids. */
static const uint8_t space[UUID_BYTES] = {0x9e, 0x21, 0x4d, 0x0b, 0x6f, 0x3a, 0x4c, 0x55,
                                          0x8d, 0x10, 0x77, 0x3e, 0x02, 0xb9, 0x5a, 0xc4};

static const char *const types[MISP_FORM_COUNT] = {"indicator",     "observed-data", "vulnerability", "x-misp-attribute",
                                                   "x-misp-object", "x-misp-report", MISP_HEAD_TYPE,  "x-misp-rest"};

static void id_write(char out[static MISP_ID_BYTES], const char *type, struct bytes uuid) {
    size_t size = (size_t)snprintf(out, MISP_ID_BYTES, "%s--", type);
    for (size_t i = 0; i < uuid.size && i < UUID_CHARS; i++) {
        uint8_t c = uuid.data[i];
        out[size++] = (char)(c >= 'A' && c <= 'F' ? c + ('a' - 'A') : c);
    }
    out[size] = 0;
}

void misp_id(char out[static MISP_ID_BYTES], enum misp_form form, struct bytes uuid) { id_write(out, types[form], uuid); }

void misp_person_id(char out[static MISP_ID_BYTES], struct bytes uuid) { id_write(out, "identity", uuid); }

static void text_out(struct json_out *json, const char *key, struct bytes text) {
    if (text.size == 0) return;
    json_out_keys(json, KEY(key, text));
}

static void time_out(struct json_out *json, const char *key, uint64_t ms) {
    if (ms == 0) return;
    json_out_keys(json, KEY_MOMENT(key, ms));
}

/* --- times --- */

uint64_t misp_timestamp_ms(struct bytes text) {
    uint64_t value = 0;
    if (text.size == 0 || text.size > 11) return 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') return 0;
        value = value * 10 + (text.data[i] - '0');
    }
    return value * 1000;
}

uint64_t misp_moment_ms(struct bytes text) {
    char utc[64];
    uint64_t ms;
    size_t size = text.size;
    if (size < 20 || size >= sizeof utc) return 0;
    memcpy(utc, text.data, size);
    if (memcmp(utc + size - 6, "+00:00", 6) == 0) utc[size - 6] = 'Z', size -= 5;
    return moment_parse(&ms, bytes_of(utc, size)) ? ms : 0;
}

static uint64_t day_of(struct bytes date) {
    char text[32];
    uint64_t ms;
    if (date.size != 10) return 0;
    snprintf(text, sizeof text, "%.10sT00:00:00Z", (const char *)date.data);
    return moment_parse(&ms, bytes_of_text(text)) ? ms : 0;
}

static uint64_t expiry_of(const struct misp_event *event, struct misp_span span) {
    uint64_t until_ms = 0;
    for (size_t i = 0; i < span.count; i++) {
        const struct misp_sighting *sighting = &event->sightings[span.first + i];
        uint64_t moment_ms =
            bytes_equal_text(sighting->type, "2") && misp_event_by_creator(event, sighting) ? misp_timestamp_ms(sighting->date) : 0;
        if (moment_ms > 0 && (until_ms == 0 || moment_ms < until_ms)) until_ms = moment_ms;
    }
    return until_ms;
}

void misp_put_times(struct misp_put *put, uint64_t now_ms) {
    const struct misp_attribute *attribute = put->attribute;
    uint64_t event_ms = misp_timestamp_ms(put->event->timestamp);
    put->stated_ms = misp_timestamp_ms(attribute->timestamp);
    if (put->stated_ms == 0) put->stated_ms = event_ms;
    if (put->stated_ms == 0) put->stated_ms = now_ms;
    put->modified_ms = event_ms > put->stated_ms ? event_ms : put->stated_ms;
    put->created_ms = day_of(put->event->date);
    if (put->created_ms == 0 || put->created_ms > put->stated_ms) put->created_ms = put->stated_ms;
    put->seen_first_ms = misp_moment_ms(attribute->first_seen);
    put->seen_last_ms = misp_moment_ms(attribute->last_seen);
    put->until_ms = expiry_of(put->event, attribute->sightings);
    uint64_t from_ms = put->seen_first_ms ? put->seen_first_ms : put->stated_ms;
    if (put->until_ms > 0 && put->until_ms <= from_ms) put->until_ms = from_ms + 1;
}

/* --- tags --- */

/* The attribute's own tags and those of its object, then those of the event: how many these are stands in the extension, so that each
   comes back where it was. */
static uint64_t labels_out(struct json_out *json, const struct misp_put *put) {
    const struct misp_event *event = put->event;
    const struct misp_span spans[] = {put->attribute->tags, put->object ? put->object->tags : (struct misp_span){0}, event->tags};
    uint64_t count = 0, of_event = 0;
    for (size_t k = 0; k < 3; k++)
        for (size_t i = 0; i < spans[k].count; i++) {
            struct bytes name = event->all_tags[spans[k].first + i].name;
            if (name.size == 0 || !event->all_tags[spans[k].first + i].leaves ||
                (k < 2 && misp_context_has_tag(event, event->tags, name)))
                continue;
            if (count++ == 0) {
                json_out_key(json, "labels");
                json_out_array(json);
            }
            json_out_string(json, name);
            of_event += k == 2;
        }
    if (count > 0) json_out_array_end(json);
    return of_event;
}

static const struct {
    const char *tag;
    int confidence;
} confidences[] = {
    {"misp:confidence-level=\"completely-confident\"", 100},
    {"misp:confidence-level=\"usually-confident\"", 75},
    {"misp:confidence-level=\"fairly-confident\"", 50},
    {"misp:confidence-level=\"rarely-confident\"", 25},
    {"misp:confidence-level=\"unconfident\"", 0},
    {"estimative-language:confidence-in-analytic-judgment=\"high\"", 95},
    {"estimative-language:confidence-in-analytic-judgment=\"moderate\"", 55},
    {"estimative-language:confidence-in-analytic-judgment=\"low\"", 0},
};

/* 0 to 100; -1: the tags do not say. */
static int confidence_of(const struct misp_event *event, struct misp_span tags) {
    for (size_t i = 0; i < tags.count; i++)
        for (size_t k = 0; k < sizeof confidences / sizeof *confidences; k++)
            if (bytes_equal_text(event->all_tags[tags.first + i].name, confidences[k].tag) &&
                event->all_tags[tags.first + i].leaves)
                return confidences[k].confidence;
    return -1;
}

void misp_put_begin(struct misp_put *put, uint64_t now_ms) {
    put->to_ids = misp_yes(put->attribute->to_ids);
    put->uncorrelated = misp_yes(put->attribute->uncorrelated) || misp_yes(put->event->uncorrelated);
    put->confidence = confidence_of(put->event, put->attribute->tags);
    if (put->confidence < 0) put->confidence = confidence_of(put->event, put->event->tags);
    misp_put_times(put, now_ms);
}

/* --- the extension --- */

static void extension_event(struct json_out *json, const struct misp_event *event, uint64_t tags) {
    json_out_key(json, "event");
    json_out_object(json);
    text_out(json, "uuid", event->uuid);
    text_out(json, "info", event->info);
    text_out(json, "date", event->date);
    text_out(json, "timestamp", event->timestamp);
    text_out(json, "threat_level_id", event->threat_level);
    text_out(json, "analysis", event->analysis);
    text_out(json, "extends_uuid", event->extends);
    text_out(json, "orgc", event->creator);
    text_out(json, "orgc_uuid", event->creator_id);
    json_out_keys(json, KEY("tags", tags));
    json_out_object_end(json);
}

static void extension_object(struct json_out *json, const struct misp_put *put) {
    const struct misp_object *object = put->object;
    json_out_key(json, "object");
    json_out_object(json);
    text_out(json, "uuid", object->uuid);
    text_out(json, "name", object->name);
    text_out(json, "meta-category", object->meta_category);
    text_out(json, "template_uuid", object->template_uuid);
    text_out(json, "template_version", object->template_version);
    text_out(json, "comment", object->comment);
    text_out(json, "object_relation", put->attribute->relation);
    json_out_object_end(json);
}

static void extension_attribute(struct json_out *json, const struct misp_put *put) {
    const struct misp_attribute *attribute = put->attribute;
    json_out_key(json, "attribute");
    json_out_object(json);
    text_out(json, "type", attribute->type);
    text_out(json, "category", attribute->category);
    text_out(json, "value", attribute->value);
    if (put->form == MISP_OBSERVED) text_out(json, "comment", attribute->comment); /* observed-data has no description */
    text_out(json, "first_seen", attribute->first_seen);
    text_out(json, "last_seen", attribute->last_seen);
    text_out(json, "updated", attribute->timestamp); /* the object's own time is also that of the event */
    json_out_keys(json, KEY("to_ids", put->to_ids));
    if (put->uncorrelated) json_out_keys(json, KEY("disable_correlation", put->uncorrelated));
    json_out_object_end(json);
    if (put->object) extension_object(json, put);
    if (put->clusters.size > 0) json_out_raw(json, put->clusters);
    misp_context_put(json, put->event, attribute, put->object);
}

static void extension_archive(struct json_out *json, const struct misp_put *put) {
    if (put->given != TLP_NONE) json_out_keys(json, KEY("given", tlp_name(put->given)));
    if (put->rest.size > 0) {
        json_out_key(json, "rest");
        json_out_object(json);
        json_out_raw(json, put->rest);
        json_out_object_end(json);
    }
    if (put->parts.size == 0) return;
    json_out_key(json, "parts");
    json_out_array(json);
    json_out_raw(json, put->parts);
    json_out_array_end(json);
}

static void extension_out(struct json_out *json, const struct misp_put *put, uint64_t tags) {
    json_out_key(json, "extensions");
    json_out_object(json);
    json_out_key(json, MISP_EXTENSION);
    json_out_object(json);
    json_out_keys(json, KEY("extension_type", "property-extension"));
    extension_event(json, put->event, tags);
    if (put->form <= MISP_OTHER) extension_attribute(json, put);
    /* A change of `timestamp` alone makes no new version (restated.h). */
    if (put->form > MISP_OTHER && put->form != MISP_REST) text_out(json, "updated", put->attribute->timestamp);
    extension_archive(json, put);
    json_out_object_end(json);
    json_out_object_end(json);
}

/* --- objects --- */

static void start(struct json_out *json, const char *type, const char *id, uint64_t created_ms, uint64_t modified_ms) {
    json_out_object(json);
    json_out_keys(json, KEY("type", type), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", created_ms),
                  KEY_MOMENT("modified", modified_ms));
}

static void marking_out(struct json_out *json, enum tlp tlp) {
    if (tlp == TLP_NONE) return;
    json_out_key(json, "object_marking_refs");
    json_out_array(json);
    json_out_text(json, tlp_marking_id(tlp));
    json_out_array_end(json);
}

static void pattern_out(struct json_out *json, const struct misp_put *put) {
    struct buf pattern = {0};
    bool rule = misp_type_use(put->type) == MISP_USE_RULE;
    if (!rule) misp_type_pattern(&pattern, put->type, &put->value);
    if (pattern.failed) json->out->failed = true;
    json_out_keys(json, KEY("pattern", rule ? put->attribute->value : bytes_of_buf(&pattern)),
                  KEY("pattern_type", rule ? misp_type_language(put->type) : "stix"));
    time_out(json, "valid_from", put->seen_first_ms ? put->seen_first_ms : put->stated_ms);
    time_out(json, "valid_until", put->until_ms);
    buf_free(&pattern);
}

static void observed_out(struct json_out *json, const struct misp_put *put) {
    uint64_t first = put->seen_first_ms ? put->seen_first_ms : put->stated_ms;
    struct buf objects = {0};
    (void)misp_type_observables(&objects, put->type, &put->value);
    if (objects.failed) json->out->failed = true;
    time_out(json, "first_observed", first);
    time_out(json, "last_observed", put->seen_last_ms > first ? put->seen_last_ms : first);
    json_out_keys(json, KEY("number_observed", 1u));
    json_out_key(json, "objects");
    json_out_object(json);
    json_out_raw(json, bytes_of_buf(&objects));
    json_out_object_end(json);
    buf_free(&objects);
}

static void vulnerability_out(struct json_out *json, struct bytes name) {
    json_out_keys(json, KEY("name", name));
    json_out_key(json, "external_references");
    json_out_array(json);
    json_out_map(json, KEY("source_name", "cve"), KEY("external_id", name));
    json_out_array_end(json);
}

void misp_put_part(struct buf *out, const struct misp_put *put, struct bytes uuid) {
    struct json_out json = json_out_of(out);
    const enum misp_form form = put->form;
    char id[MISP_ID_BYTES];
    misp_id(id, form, uuid);
    start(&json, types[form], id, put->created_ms, put->modified_ms);
    if (form != MISP_OBSERVED) text_out(&json, "description", put->attribute->comment);
    if (form == MISP_INDICATOR) pattern_out(&json, put);
    if (form == MISP_OBSERVED) observed_out(&json, put);
    if (form == MISP_VULNERABILITY) vulnerability_out(&json, put->name);
    if (form >= MISP_OTHER) text_out(&json, "name", put->name);
    if (form <= MISP_OTHER && put->confidence >= 0) json_out_keys(&json, KEY("confidence", (uint64_t)put->confidence));
    uint64_t tags = labels_out(&json, put);
    marking_out(&json, put->tlp);
    extension_out(&json, put, tags);
    json_out_object_end(&json);
}

void misp_put_person(struct buf *out, const struct misp_put *put, const struct person_record *record) {
    struct json_out json = json_out_of(out);
    char id[MISP_ID_BYTES];
    misp_person_id(id, put->attribute->uuid);
    start(&json, "identity", id, put->created_ms, put->modified_ms);
    person_record_members(&json, record);
    text_out(&json, "description", put->attribute->comment);
    const uint64_t tags = labels_out(&json, put);
    marking_out(&json, put->tlp);
    json_out_key(&json, "extensions");
    json_out_object(&json);
    person_record_extension(&json, record);
    json_out_key(&json, MISP_EXTENSION);
    json_out_object(&json);
    json_out_keys(&json, KEY("extension_type", "property-extension"));
    extension_event(&json, put->event, tags);
    text_out(&json, "timestamp", put->edited);
    extension_archive(&json, put);
    json_out_object_end(&json);
    json_out_object_end(&json);
    json_out_object_end(&json);
}

void misp_put_sighting(struct buf *out, const struct misp_put *put, const struct misp_sighting *sighting, uint64_t moment_ms) {
    struct json_out json = json_out_of(out);
    bool wrong = bytes_equal_text(sighting->type, "1");
    uint8_t uuid[UUID_BYTES];
    char id[MISP_ID_BYTES], of[MISP_ID_BYTES], text[UUID_CHARS + 1];
    struct buf name = {0};
    /* Sources and organisations name who saw it; they stay here, but tell two sightings of one second apart. */
    const struct bytes parts[] = {put->attribute->uuid, sighting->uuid,   sighting->date,
                                  sighting->type,       sighting->source, sighting->organisation};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        buf_put_u32(&name, (uint32_t)parts[i].size);
        buf_put(&name, parts[i]);
    }
    if (name.failed) out->failed = true;
    uuid_v5(uuid, space, bytes_of_buf(&name));
    uuid_text(text, uuid);
    snprintf(id, sizeof id, "%s--%s", wrong ? "opinion" : "sighting", text);
    misp_id(of, put->form, put->attribute->uuid);
    /* Its labels are the event's, whose later word is another version of it. */
    start(&json, wrong ? "opinion" : "sighting", id, moment_ms, put->modified_ms > moment_ms ? put->modified_ms : moment_ms);
    if (wrong) {
        json_out_keys(&json, KEY("opinion", "strongly-disagree"), KEY("explanation", "a false positive"));
        json_out_key(&json, "object_refs");
        json_out_array(&json);
        json_out_text(&json, of);
        json_out_array_end(&json);
    } else {
        json_out_keys(&json, KEY("sighting_of_ref", of));
        time_out(&json, "first_seen", moment_ms);
        time_out(&json, "last_seen", moment_ms);
        json_out_keys(&json, KEY("count", 1u));
    }
    (void)labels_out(&json, put);
    marking_out(&json, put->tlp);
    json_out_object_end(&json);
    buf_free(&name);
}
