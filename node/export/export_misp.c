/* MISP core format (draft-dulaunoy-misp-core-format), as one response with what the node holds now. An object made from a MISP
   attribute becomes the same attribute again, in its event, with its UUIDs, tags and MISP object. Other objects are grouped into
   one event per author and label. With --archive, kept events have all their members as MISP wrote them (misp_kept.h), also those
   that are for the agency's own MISP or its next node alone. A feed has to tell what changed, so the engine makes it
   (node/apps/misp/engine/catalogue.h). */
#include "node/export/export_misp.h"

#include "node/export/misp_events.h"
#include "node/export/misp_tags.h"
#include "node/export/misp_write.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/stix/properties.h"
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
static void uuid_again(const void *context, struct bytes uuid, char out[static UUID_CHARS + 1]) {
    const struct misp_made *event = context;
    if (event->derived) {
        misp_made_uuid(out, "within the event of another author", event->author, uuid);
    } else {
        memcpy(out, uuid.data, UUID_CHARS);
        out[UUID_CHARS] = 0;
    }
}

/* Adds the JSON of an object's members, or of one of its attributes, or both. */
static bool part_add(struct export *work, struct misp_made *event, struct bytes object, struct bytes head, struct bytes attribute) {
    struct misp_part *grown = array_room(event->parts, event->part_count, &event->part_room, sizeof *grown);
    if (!grown) return false;
    event->parts = grown;
    grown[event->part_count++] = (struct misp_part){export_keep(work, object), event->texts.size, head.size, attribute.size};
    buf_put(&event->texts, head);
    buf_put(&event->texts, attribute);
    return !event->texts.failed;
}

static bool list_add(struct buf *list, struct bytes value) {
    if (list->size > 0) buf_put_u8(list, ',');
    buf_put(list, value);
    return !list->failed;
}

/* Writes an attribute or report, and puts it where `back` says. */
static bool written_add(struct export *work, struct misp_made *event, const struct misp_back *back, struct misp_written *written) {
    struct buf text = {0}, head = {0};
    struct json_out json = json_out_of(&head);
    char uuid[UUID_CHARS + 1];
    attribute_write(work, &text, written);
    if (back->object_uuid.size > 0) {
        uuid_again(event, back->object_uuid, uuid);
        json_out_keys(&json, KEY("uuid", uuid));
        misp_write_object(&json, back);
        misp_write_references(&json, back, written->time_s, uuid_again, event);
    }
    const bool put = !text.failed && !head.failed &&
                     (head.size > 0 ? part_add(work, event, back->object_uuid, bytes_of_buf(&head), bytes_of_buf(&text))
                                    : list_add(back->report ? &event->reports : &event->attributes, bytes_of_buf(&text)));
    buf_free(&text);
    buf_free(&head);
    return put;
}

static bool original_add(struct export *work, struct misp_made *event, const struct answer *answer, const struct misp_back *back,
                         struct bytes file) {
    const struct bytes id = answer->item.id;
    /* The object's own time is also that of what its event said last. */
    const uint64_t updated_s = misp_seconds(back->updated);
    char uuid[UUID_CHARS + 1];
    struct misp_written written = {.uuid = uuid,
                                   .item = &answer->item,
                                   .tlp = answer->tlp,
                                   .back = back,
                                   .file = file,
                                   .to_ids = misp_keeps_to_ids(answer->verdict.own),
                                   .time_s = updated_s ? updated_s : moment_of(answer) / 1000};
    uuid_again(event, bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS), uuid);
    misp_written_value(&written, 0, NULL);
    return written_add(work, event, back, &written);
}

/* --- attachments --- */

static uint64_t file_key(struct bytes author, struct bytes id) { return hashtable_hash(author) - 3 * hashtable_hash(id); }

static bool is_attached(const struct misp_events *state, const struct answer *file) {
    return hashtable_find(&state->attached, file_key(file->author, file->item.id)) != NULL;
}

static bool attached_note(struct misp_events *state, const struct answer *answer, const struct misp_back *back) {
    return back->file.size == 0 || hashtable_note(&state->attached, file_key(answer->author, back->file)) != ERR_MEMORY;
}

static bool waiting_add(struct export *work, struct misp_events *state, size_t event, const struct answer *answer) {
    struct misp_waiting *grown = array_room(state->waiting, state->waiting_count, &state->waiting_room, sizeof *grown);
    struct buf encoded = {0};
    struct item item = answer->item;
    item.tlp = answer->tlp;
    if (grown) state->waiting = grown;
    const bool made = grown && item_encode(&encoded, &item) == OK;
    if (made)
        grown[state->waiting_count] = (struct misp_waiting){.event = event,
                                                            .number = state->waiting_count,
                                                            .encoded = export_keep(work, bytes_of_buf(&encoded)),
                                                            .author = export_keep(work, answer->author),
                                                            .verdict = answer->verdict.own,
                                                            .arrived_ms = answer->arrived_ms};
    state->waiting_count += made;
    buf_free(&encoded);
    return made;
}

/* The files come first, since they may add events. */
static int waiting_order(const void *one, const void *other) {
    const struct misp_waiting *a = one, *b = other;
    if (a->event != b->event) return a->event + 1 < b->event + 1 ? -1 : 1;
    return (a->number > b->number) - (a->number < b->number);
}

static bool waiting_put(struct export *work, struct misp_events *state, const struct misp_waiting *waiting) {
    struct answer answer = {.author = waiting->author, .arrived_ms = waiting->arrived_ms, .verdict.own = waiting->verdict};
    struct file_content file = {0};
    if (item_decode(&answer.item, waiting->encoded) != OK) return false;
    answer.tlp = answer.item.tlp;
    if (waiting->event == SIZE_MAX) {
        if (!is_attached(state, &answer)) values_put(work, state, &answer);
        return true;
    }
    const struct misp_back *back = misp_back_read(state->reader, &answer.item);
    state->kept.author = answer.author;
    const bool put = back && original_add(work, &state->events[waiting->event], &answer, back,
                                          misp_kept_file(work, &state->kept, back->file, &file));
    file_content_free(&file);
    return put;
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
    if (!event || answer->item.id.size <= UUID_CHARS) return false;
    event_learn(work, event, back);
    source_note(work, state, event);
    if (moment_of(answer) > event->newest_ms) event->newest_ms = moment_of(answer);
    if (back->file.size == 0) return original_add(work, event, answer, back, back->file);
    return waiting_add(work, state, (size_t)(event - state->events), answer);
}

/* --- persons --- */

static bool person_put(struct export *work, struct misp_events *state, const struct answer *answer,
                       const struct person_record *record) {
    struct misp_made *event = misp_made_of(work, state, answer, NULL);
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
        put = written_add(work, event, &head, &attribute);
    }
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

static bool is_content(const struct item *item) { return bytes_equal_text(item->type, "artifact") || misp_back_stored_file(item); }

static void object_put(struct export *work, const struct answer *answer) {
    struct misp_events *state = misp_events_of(work);
    if (!state) return;
    if (is_content(&answer->item)) misp_kept_add(work, &state->kept, answer, bytes_of(NULL, 0));
    if (misp_back_carried(answer->item.type)) return;
    const struct misp_back *back = misp_back_read(state->reader, &answer->item);
    if (bytes_equal_text(answer->item.type, "identity"))
        identity_put(work, state, answer);
    else if (!back && !export_carries_values(answer->item.type))
        export_leave_out(work, EXPORT_OTHER_TYPE, answer->item.id);
    else if (!back && is_content(&answer->item))
        export_out(work)->failed |= !waiting_add(work, state, SIZE_MAX, answer);
    else if (!back)
        values_put(work, state, answer);
    else if (!attached_note(state, answer, back) || (kind_wanted(work, &answer->item) && !attribute_put(work, state, answer, back)))
        export_out(work)->failed = true;
}

/* A sighting or a person also stands in its attribute. */
static void kept_put(struct export *work, const struct answer *answer) {
    const struct item *item = &answer->item;
    struct misp_events *state = misp_events_of(work);
    const struct bytes event = property_event(item->text, (uint8_t[UUID_CHARS]){0});
    if (!state || (event.size > 0 && bytes_equal_text(item->type, "identity"))) return;
    if (is_content(item) || (event.size > 0 && misp_archive_has(item)))
        misp_kept_add(work, &state->kept, answer, event);
    else if (!bytes_equal_text(item->type, "sighting") && !bytes_equal_text(item->type, "opinion"))
        export_leave_out(work, EXPORT_OTHER_TYPE, item->id);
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
    return order ? order : x->at < y->at ? -1 : 1;
}

static void objects_out(struct json_out *json, struct misp_made *event) {
    if (event->part_count == 0 && event->members.size == 0) return;
    if (event->part_count > 1) qsort(event->parts, event->part_count, sizeof *event->parts, part_compare);
    json_out_key(json, "Object");
    json_out_array(json);
    for (size_t i = 0; i < event->part_count; i++) {
        bool first = i == 0 || !bytes_equal(event->parts[i].object, event->parts[i - 1].object);
        bool last = i + 1 == event->part_count || !bytes_equal(event->parts[i].object, event->parts[i + 1].object);
        const struct bytes head = bytes_of(event->texts.data + event->parts[i].at, event->parts[i].head_bytes);
        if (first) {
            json_out_object(json);
            json_out_raw(json, head);
            if (event->members.size == 0) json_out_keys(json, KEY("distribution", "5"));
            if (event->members.size == 0) seconds_out(json, "timestamp", event->newest_ms);
            json_out_key(json, "Attribute");
            json_out_array(json);
        }
        if (event->parts[i].attribute_bytes > 0)
            json_out_raw(json, bytes_of(head.data + head.size, event->parts[i].attribute_bytes));
        if (!last) continue;
        json_out_array_end(json);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

static void list_out(struct export *work, struct json_out *json, const char *key, const struct buf *list) {
    json_out_key(json, key);
    json_out_array(json);
    export_put_long(work, bytes_of_buf(list));
    json_out_array_end(json);
}

static void event_put(struct export *work, struct misp_made *event, bool *comma) {
    struct json_out json = json_out_of(export_out(work));
    char distribution[2] = {(char)('0' + misp_distribution(event->tlp, export_options_of(work)->distribution)), 0};
    json.comma = *comma;
    *comma = true;
    json_out_object(&json);
    json_out_key(&json, "Event");
    json_out_object(&json);
    if (event->members.size > 0) {
        json_out_raw(&json, bytes_of_buf(&event->members));
    } else {
        /* Distribution 0 unless asked for: nothing spreads further by itself. */
        json_out_keys(&json, KEY("uuid", event->uuid), KEY("distribution", distribution), KEY("published", (bool)false),
                      KEY_IF(event->extends.size > 0, KEY("extends_uuid", event->extends)));
        event_facts(&json, event);
    }
    list_out(work, &json, "Attribute", &event->attributes);
    objects_out(&json, event);
    if (event->reports.size > 0 || event->members.size > 0) list_out(work, &json, "EventReport", &event->reports);
    json_out_object_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

/* Puts a kept event together from the parts that begin at `first`. Returns the part after its last. */
static const struct misp_held *kept_gather(struct export *work, struct misp_kept *kept, const struct misp_held *first,
                                           struct misp_made *event) {
    struct json_out json = json_out_of(&event->members);
    struct hashtable objects = {0};
    struct buf text = {0};
    const struct misp_held *part = first;
    misp_kept_head(work, kept, first, &json);
    bool good = !event->members.failed;
    for (; part < kept->list + kept->count && bytes_equal(part->event, first->event) && bytes_equal(part->author, first->author);
         part++) {
        const bool object = bytes_equal_text(part->type, "x-misp-object");
        if (bytes_equal_text(part->type, MISP_HEAD_TYPE) || bytes_equal_text(part->type, MISP_REST_TYPE)) continue;
        buf_clear(&text);
        json = json_out_of(&text);
        if (!object) json_out_object(&json);
        const struct bytes uuid = misp_kept_members(work, kept, part, &json), none = bytes_of(NULL, 0);
        if (!object) json_out_object_end(&json);
        const struct bytes made = bytes_of_buf(&text);
        if (object)
            good &= hashtable_note(&objects, hashtable_hash(uuid)) != ERR_MEMORY && part_add(work, event, uuid, made, none);
        else if (hashtable_find(&objects, hashtable_hash(uuid)))
            good &= part_add(work, event, uuid, none, made);
        else
            good &= list_add(bytes_equal_text(part->type, "x-misp-report") ? &event->reports : &event->attributes, made);
        good &= !text.failed;
    }
    export_out(work)->failed |= !good;
    hashtable_free(&objects);
    buf_free(&text);
    return part;
}

static void answer_tail(struct export *work) {
    struct misp_events *state = misp_events_of(work);
    struct buf *out = export_out(work);
    bool comma = false;
    out->failed |= !state || !misp_kept_close(&state->kept);
    if (out->failed) return;
    if (state->waiting_count > 1) qsort(state->waiting, state->waiting_count, sizeof *state->waiting, waiting_order);
    size_t next = 0;
    while (next < state->waiting_count && state->waiting[next].event == SIZE_MAX)
        out->failed |= !waiting_put(work, state, &state->waiting[next++]);
    buf_put_text(out, "{\"response\":[");
    for (size_t i = 0; i < state->count && !out->failed; i++) { /* only one event has its attachments in memory */
        while (next < state->waiting_count && state->waiting[next].event == i)
            out->failed |= !waiting_put(work, state, &state->waiting[next++]);
        event_put(work, &state->events[i], &comma);
        misp_made_free(&state->events[i]);
    }
    for (size_t at = 0; at < state->kept.count && !out->failed;) {
        struct misp_made event = {0};
        const struct misp_held *first = &state->kept.list[at++];
        if (first->event.size == 0) continue;
        at = (size_t)(kept_gather(work, &state->kept, first, &event) - state->kept.list);
        event_put(work, &event, &comma);
        misp_made_free(&event);
    }
    buf_put_text(out, "]}\n");
}

const struct export_format export_misp_archive = {
    .name = "misp",
    .summary = "the kept MISP events, whole",
    .object = kept_put,
    .tail = answer_tail,
    .release = misp_events_release,
};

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
    if (!state || misp_back_carried(answer->item.type) || (state->attached.count > 0 && is_attached(state, answer))) return;
    const struct misp_back *back = misp_back_read(state->reader, &answer->item);
    if (back) {
        export_out(work)->failed |= !attached_note(state, answer, back);
        if (kind_wanted(work, &answer->item)) export_written(work);
        return;
    }
    if (!export_carries_values(answer->item.type)) export_leave_out(work, EXPORT_OTHER_TYPE, answer->item.id);
    for (size_t i = 0; export_carries_values(answer->item.type) && i < answer->item.observable_count; i++)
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
