/* MISP core format (draft-dulaunoy-misp-core-format), as one response with what the node holds now. An object made from a MISP
   attribute becomes the same attribute again, in its event, with its UUIDs, tags and MISP object. Other objects are grouped into
   one event per author and label. A feed has to tell what changed, so the engine makes it (node/engine/misp/catalogue.h). */
#include "node/export/export_misp.h"

#include "node/export/misp_events.h"
#include "node/export/misp_tags.h"
#include "node/export/misp_write.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/stix/person_record.h"

#include <stdlib.h>
#include <string.h>

#define SAME_TIME_MS 1000 /* objects of one publication arrive within it */

/* Each attribute carries its author's data about the event; the newest data wins. */
static void event_learn(struct export *work, struct misp_made *event, const struct misp_back *back) {
    uint64_t said_s = misp_seconds(back->event_timestamp);
    struct buf tags = {0};
    struct json_out json = json_out_of(&tags);
    if (event->info.data && said_s <= event->said_s) return;
    event->said_s = said_s;
    event->info = export_keep(work, back->event_info);
    event->date = export_keep(work, back->event_date);
    event->threat_level = export_keep(work, back->threat_level);
    event->analysis = export_keep(work, back->analysis);
    event->extends = export_keep(work, back->extends);
    json.comma = true;
    misp_write_event_tags(&json, back, MISP_TAG_OF_FILE);
    event->tags = export_keep(work, bytes_of_buf(&tags));
    buf_free(&tags);
}

/* --- attributes --- */

static void seconds_out(struct json_out *json, const char *key, uint64_t ms) {
    json_out_key(json, key);
    json_out_digits(json, ms / 1000);
}

static uint64_t moment_of(const struct answer *answer) {
    return answer->item.modified_ms ? answer->item.modified_ms : answer->arrived_ms;
}

static void attribute_write(struct export *work, struct buf *out, struct misp_written *attribute) {
    struct json_out json = json_out_of(out);
    json.comma = out->size > 0;
    attribute->distribution = export_options_of(work)->distribution;
    json_out_object(&json);
    misp_write_attribute(&json, attribute);
    json_out_object_end(&json);
    export_written(work);
}

static void value_put(struct export *work, struct misp_made *event, const struct answer *answer, size_t index) {
    struct buf value = {0};
    char uuid[UUID_CHARS + 1];
    struct misp_written attribute = {.uuid = uuid,
                                     .item = &answer->item,
                                     .tlp = answer->tlp,
                                     .to_ids = verdict_word_of(answer->verdict.own) == VERDICT_BLOCK,
                                     .time_s = moment_of(answer) / 1000};
    misp_written_value(&attribute, index, &value);
    misp_made_uuid(uuid, misp_made_type(answer->item.observables[index].kind), answer->item.id, attribute.value);
    attribute_write(work, &event->attributes, &attribute);
    buf_free(&value);
}

static void values_put(struct export *work, struct misp_events *state, const struct answer *answer) {
    unsigned wanted = export_options_of(work)->kinds_wanted;
    for (size_t i = 0; i < answer->item.observable_count; i++) {
        if (wanted && !(wanted & EXPORT_KIND(answer->item.observables[i].kind))) continue;
        struct misp_made *event = misp_made_of(work, state, answer, NULL);
        if (!event) {
            export_out(work)->failed = true;
            return;
        }
        if (moment_of(answer) > event->newest_ms) event->newest_ms = moment_of(answer);
        value_put(work, event, answer, i);
        if (event->attributes.failed) export_out(work)->failed = true;
    }
}

/* --- attributes that were some before --- */

/* In an event that had to get another UUID, everything gets one. */
static void uuid_again(char out[static UUID_CHARS + 1], const struct misp_made *event, struct bytes uuid) {
    if (event->derived) {
        misp_made_uuid(out, "within the event of another author", event->author, uuid);
    } else {
        memcpy(out, uuid.data, UUID_CHARS);
        out[UUID_CHARS] = 0;
    }
}

static bool part_add(struct export *work, struct misp_made *event, const struct misp_back *back, struct bytes attribute) {
    struct buf head = {0};
    struct json_out json = json_out_of(&head);
    char uuid[UUID_CHARS + 1];
    struct misp_part *grown = array_room(event->parts, event->part_count, &event->part_room, sizeof *grown);
    if (!grown) return false;
    event->parts = grown;
    uuid_again(uuid, event, back->object_uuid);
    json_out_keys(&json, KEY("uuid", uuid));
    misp_write_object(&json, back);
    struct misp_part *part = &event->parts[event->part_count];
    *part = (struct misp_part){.object = export_keep(work, back->object_uuid),
                               .head = export_keep(work, bytes_of_buf(&head)),
                               .attribute = export_keep(work, attribute),
                               .index = event->part_count};
    bool kept = !head.failed && part->head.size == head.size && part->attribute.size == attribute.size;
    buf_free(&head);
    event->part_count += kept;
    return kept;
}

/* A MISP overwrites and unpublishes its own event when a feed offers that UUID as newer. The event's next publication would then
   recall it everywhere. The limit belongs to the UUID, because a partner's copy of the event may have come first. */
static void source_note(const struct export *work, struct misp_events *state, const struct misp_made *event) {
    const char *source = export_options_of(work)->misp_source;
    struct misp_made *keeper = &state->events[event->keeper];
    if (source && bytes_equal_text(event->author, source) && event->said_s > keeper->source_s) keeper->source_s = event->said_s;
}

static bool attribute_put(struct export *work, struct misp_events *state, const struct answer *answer,
                          const struct misp_back *back) {
    struct misp_made *event = misp_made_of(work, state, answer, back);
    struct bytes id = answer->item.id;
    struct buf text = {0};
    char uuid[UUID_CHARS + 1];
    /* The object's own time is also that of what its event said last. */
    uint64_t updated_ms = misp_seconds(back->updated) * 1000;
    if (!event || id.size <= UUID_CHARS) return false;
    event_learn(work, event, back);
    source_note(work, state, event);
    if (moment_of(answer) > event->newest_ms) event->newest_ms = moment_of(answer);
    uuid_again(uuid, event, bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS));
    struct misp_written attribute = {.uuid = uuid,
                                     .item = &answer->item,
                                     .tlp = answer->tlp,
                                     .back = back,
                                     .to_ids = misp_keeps_to_ids(answer->verdict.own),
                                     .time_s = (updated_ms ? updated_ms : moment_of(answer)) / 1000};
    misp_written_value(&attribute, 0, NULL);
    attribute_write(work, &text, &attribute);
    bool put = !text.failed;
    if (put && back->object_uuid.size > 0) {
        put = part_add(work, event, back, bytes_of_buf(&text));
    } else if (put) {
        if (event->attributes.size > 0) buf_put_u8(&event->attributes, ',');
        buf_put(&event->attributes, bytes_of_buf(&text));
        put = !event->attributes.failed;
    }
    buf_free(&text);
    return put;
}

/* --- persons --- */

static bool person_put(struct export *work, struct misp_events *state, const struct answer *answer,
                       const struct person_record *record) {
    struct misp_made *event = misp_made_of(work, state, answer, NULL);
    struct buf text = {0};
    char object[UUID_CHARS + 1], uuid[UUID_CHARS + 1];
    if (!event) return false;
    misp_made_uuid(object, "person", answer->author, answer->item.id);
    const struct misp_back head = {.object_uuid = bytes_of_text(object),
                                   .object_name = bytes_of_text("person"),
                                   .meta_category = bytes_of_text("misc"),
                                   .template_uuid = bytes_of_text(MISP_PERSON_TEMPLATE),
                                   .template_version = bytes_of_text(MISP_PERSON_TEMPLATE_VERSION),
                                   .object_comment = answer->item.id};
    if (moment_of(answer) > event->newest_ms) event->newest_ms = moment_of(answer);
    bool put = true;
    for (const struct person_value *value = record->values; put && value < record->values + record->count; value++) {
        const struct misp_person_type type = misp_person_type(value->field, value->text);
        struct misp_written attribute = {.uuid = uuid,
                                         .item = &answer->item,
                                         .tlp = answer->tlp,
                                         .type = bytes_of_text(type.type),
                                         .category = bytes_of_text(type.category),
                                         .value = value->text,
                                         .relation = person_field_relation(value->field),
                                         .time_s = moment_of(answer) / 1000};
        misp_made_uuid(uuid, attribute.relation, head.object_uuid, value->text);
        buf_clear(&text);
        attribute_write(work, &text, &attribute);
        put = !text.failed && part_add(work, event, &head, bytes_of_buf(&text));
    }
    buf_free(&text);
    return put;
}

static void identity_put(struct export *work, struct misp_events *state, const struct answer *answer) {
    struct person_record record;
    struct jsontree tree;
    if (jsontree_init(&tree) != OK) {
        export_out(work)->failed = true;
        return;
    }
    if (person_record_read(&record, &answer->item, &tree) && !person_put(work, state, answer, &record))
        export_out(work)->failed = true;
    jsontree_free(&tree);
}

/* --- any object --- */

static bool kind_wanted(const struct export *work, const struct item *item) {
    unsigned wanted = export_options_of(work)->kinds_wanted;
    for (size_t i = 0; wanted && i < item->observable_count; i++)
        if (wanted & EXPORT_KIND(item->observables[i].kind)) return true;
    return !wanted;
}

static void object_put(struct export *work, const struct answer *answer) {
    struct misp_events *state = misp_events_of(work);
    if (!state) return;
    const struct misp_back *back = misp_back_read(state->reader, &answer->item);
    if (bytes_equal_text(answer->item.type, "identity"))
        identity_put(work, state, answer);
    else if (!back)
        values_put(work, state, answer);
    else if (kind_wanted(work, &answer->item) && !attribute_put(work, state, answer, back))
        export_out(work)->failed = true;
}

/* --- what was withdrawn --- */

void export_misp_withdrawn(struct export *work, const struct export_withdrawal *withdrawal) {
    struct misp_events *state = misp_events_of(work);
    struct misp_made *event = state ? misp_made_find(state, withdrawal->author, withdrawal->event, withdrawal->tlp) : NULL;
    if (event && withdrawal->time_ms > event->gone_ms) event->gone_ms = withdrawal->time_ms;
}

/* --- writing events --- */

/* It rises with every change, or no MISP would load the event again: also when an object comes later than the others with an
   older time of its own, and when one is withdrawn. An event of this agency's own MISP keeps the time that it has there. */
static uint64_t event_time_ms(const struct misp_made *event) {
    if (event->source_s > 0) return event->source_s * 1000;
    uint64_t time_ms = event->said_s * 1000 > event->newest_ms ? event->said_s * 1000 : event->newest_ms;
    bool grew = event->origin.size == 0 || event->arrived_last_ms > event->arrived_first_ms + SAME_TIME_MS;
    if (grew && event->arrived_last_ms > time_ms) time_ms = event->arrived_last_ms;
    /* The next full second: the event may have been fetched in this one, before. */
    if (event->gone_ms > 0 && event->gone_ms + 1000 > time_ms) time_ms = event->gone_ms + 1000;
    return time_ms;
}

static void facts_made(struct json_out *json, const struct misp_made *event) {
    struct buf info = {0};
    char date[MOMENT_TEXT_BYTES];
    moment_text(date, event->newest_ms);
    date[10] = 0;
    buf_put_format(&info, "Indicators of %.*s, %s (Comity)", (int)event->author.size, (const char *)event->author.data,
                   tlp_name(event->tlp));
    json_out_keys(json, KEY("info", event->info.size ? event->info : bytes_of_buf(&info)),
                  KEY("date", event->date.size ? event->date : bytes_of_text(date)),
                  KEY("threat_level_id", event->threat_level.size ? event->threat_level : bytes_of_text("4")),
                  KEY("analysis", event->analysis.size ? event->analysis : bytes_of_text("2")));
    buf_free(&info);
}

static void event_facts(struct json_out *json, const struct misp_made *event) {
    facts_made(json, event);
    seconds_out(json, "timestamp", event_time_ms(event));
    misp_write_creator(json, event->author);
    json_out_key(json, "Tag");
    json_out_array(json);
    misp_tag(json, bytes_of_text(misp_label_tag(event->tlp)), MISP_TAG_OF_FILE);
    buf_put(json->out, event->tags);
    json_out_array_end(json);
}

static int part_compare(const void *a, const void *b) {
    const struct misp_part *x = a, *y = b;
    int order = bytes_compare(x->object, y->object);
    return order ? order : x->index < y->index ? -1 : 1;
}

static void objects_out(struct json_out *json, struct misp_made *event) {
    if (event->part_count == 0) return;
    qsort(event->parts, event->part_count, sizeof *event->parts, part_compare);
    json_out_key(json, "Object");
    json_out_array(json);
    for (size_t i = 0; i < event->part_count; i++) {
        bool first = i == 0 || !bytes_equal(event->parts[i].object, event->parts[i - 1].object);
        bool last = i + 1 == event->part_count || !bytes_equal(event->parts[i].object, event->parts[i + 1].object);
        if (first) {
            json_out_object(json);
            json_out_raw(json, event->parts[i].head);
            json_out_keys(json, KEY("distribution", "5"));
            seconds_out(json, "timestamp", event->newest_ms);
            json_out_key(json, "Attribute");
            json_out_array(json);
        }
        json_out_raw(json, event->parts[i].attribute);
        if (!last) continue;
        json_out_array_end(json);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

static void event_put(struct export *work, struct misp_made *event) {
    struct json_out json = json_out_of(export_out(work));
    char distribution[2] = {(char)('0' + misp_distribution(event->tlp, export_options_of(work)->distribution)), 0};
    json_out_object(&json);
    json_out_key(&json, "Event");
    json_out_object(&json);
    json_out_keys(&json, KEY("uuid", event->uuid));
    json_out_key(&json, "distribution");
    json_out_text(&json, distribution); /* 0 unless asked for: nothing spreads further by itself */
    json_out_keys(&json, KEY("published", (bool)false));
    if (event->extends.size > 0) json_out_keys(&json, KEY("extends_uuid", event->extends));
    event_facts(&json, event);
    json_out_key(&json, "Attribute");
    json_out_array(&json);
    export_put_long(work, bytes_of_buf(&event->attributes));
    json_out_array_end(&json);
    objects_out(&json, event);
    json_out_object_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

static void answer_tail(struct export *work) {
    struct misp_events *state = export_state(work, sizeof *state);
    buf_put_text(export_out(work), "{\"response\":[");
    for (size_t i = 0; state && i < state->count; i++) {
        if (i > 0) buf_put_u8(export_out(work), ',');
        event_put(work, &state->events[i]);
    }
    buf_put_text(export_out(work), "]}\n");
}

const struct export_format export_misp = {
    .name = "misp",
    .summary = "MISP events: those that were published as such, and one for each author and label",
    .kinds = EXPORT_ALL_KINDS,
    .values = true,
    .persons = true,
    .object = object_put,
    .tail = answer_tail,
    .release = misp_events_release,
};

/* --- feed: its files come from the engine, so this format only counts for the export's report --- */

static void object_count(struct export *work, const struct answer *answer) {
    const unsigned wanted = export_options_of(work)->kinds_wanted;
    struct misp_events *state = misp_events_of(work);
    if (state && misp_back_read(state->reader, &answer->item)) {
        if (kind_wanted(work, &answer->item)) export_written(work);
        return;
    }
    for (size_t i = 0; i < answer->item.observable_count; i++)
        if (!wanted || (wanted & EXPORT_KIND(answer->item.observables[i].kind))) export_written(work);
}

const struct export_format export_misp_feed = {
    .name = "misp-feed",
    .summary = "a MISP feed folder: events, manifest.json, hashes.csv",
    .kinds = EXPORT_ALL_KINDS,
    .folder = true,
    .values = true,
    .object = object_count,
    .release = misp_events_release,
};
