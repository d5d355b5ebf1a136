/* MISP core format (draft-dulaunoy-misp-core-format): as one response, or as a feed folder with manifest.json and hashes.csv, which
   a MISP server fetches by itself. An object made from a MISP attribute becomes the same attribute again, in its event, with its
   UUIDs, tags and MISP object. Other objects are grouped into one event per author and label. */
#include "node/export/export_misp.h"

#include "node/export/misp_events.h"
#include "node/export/misp_tags.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/markings/markrefs.h"
#include "node/base/moment.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <gnutls/crypto.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SAME_TIME_MS 1000 /* objects of one publication arrive within it */

/* How far a label lets an event go (2.2.1.14), at most what was asked for. It is the other direction of what publishing hears. */
static unsigned distribution_of(const struct export *work, enum tlp tlp) {
    unsigned widest = tlp == TLP_CLEAR ? 3 : tlp == TLP_GREEN ? 2 : tlp == TLP_AMBER ? 1 : 0;
    unsigned wanted = export_options_of(work)->distribution;
    return wanted < widest ? wanted : widest;
}

static uint64_t seconds_read(struct bytes text) {
    uint64_t value = 0;
    for (size_t i = 0; i < text.size && i < 11 && text.data[i] >= '0' && text.data[i] <= '9'; i++)
        value = value * 10 + (text.data[i] - '0');
    return value;
}

/* Each attribute carries its author's data about the event; the newest data wins. */
static void event_learn(struct export *work, struct misp_made *event, const struct misp_back *back) {
    uint64_t said_s = seconds_read(back->event_timestamp);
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
    for (size_t i = back->label_count - back->event_labels; i < back->label_count; i++)
        if (back->labels[i].size > 0 && !misp_tag_labels(back->labels[i], "tlp:")) misp_tag(&json, back->labels[i]);
    event->tags = export_keep(work, bytes_of_buf(&tags));
    buf_free(&tags);
}

/* --- attributes --- */

struct type {
    const char *name, *category;
    bool ids; /* fit for detection */
};

static struct type type_of(enum observable_kind kind) {
    switch (kind) {
    case OBSERVABLE_IPV4:
    case OBSERVABLE_IPV6: return (struct type){"ip-dst", "Network activity", true};
    case OBSERVABLE_DOMAIN: return (struct type){"domain", "Network activity", true};
    case OBSERVABLE_URL: return (struct type){"url", "Network activity", true};
    case OBSERVABLE_EMAIL: return (struct type){"email-src", "Payload delivery", true};
    case OBSERVABLE_MD5: return (struct type){"md5", "Payload delivery", true};
    case OBSERVABLE_SHA1: return (struct type){"sha1", "Payload delivery", true};
    case OBSERVABLE_SHA256: return (struct type){"sha256", "Payload delivery", true};
    case OBSERVABLE_SHA512: return (struct type){"sha512", "Payload delivery", true};
    default: return (struct type){"text", "Other", false};
    }
}

static void seconds_out(struct json_out *json, const char *key, uint64_t ms) {
    json_out_key(json, key);
    json_out_digits(json, ms / 1000);
}

static void text_out(struct json_out *json, const char *key, struct bytes text) {
    if (text.size == 0) return;
    json_out_keys(json, KEY(key, text));
}

static void hash_line(struct misp_made *event, struct bytes value) {
    uint8_t digest[16];
    char hex[33];
    if (gnutls_hash_fast(GNUTLS_DIG_MD5, value.data, value.size, digest) != 0) return;
    hex_encode(hex, bytes_of(digest, sizeof digest));
    buf_put_text(&event->hashes, hex);
    buf_put_u8(&event->hashes, ',');
    buf_put_text(&event->hashes, event->uuid);
    buf_put_u8(&event->hashes, '\n');
}

/* Of composite values, a line for each part, as MISP does. */
static void hash_lines(const struct misp_events *state, struct misp_made *event, struct bytes type, struct bytes value) {
    bool composite = (type.size > 0 && memchr(type.data, '|', type.size)) || bytes_equal_text(type, "malware-sample");
    if (!state->feed) return;
    if (!composite) hash_line(event, value);
    for (size_t i = 0, start = 0; composite && i <= value.size; i++) {
        if (i < value.size && value.data[i] != '|') continue;
        hash_line(event, bytes_of(value.data + start, i - start));
        start = i + 1;
    }
}

static uint64_t moment_of(const struct answer *answer) {
    return answer->item.modified_ms ? answer->item.modified_ms : answer->arrived_ms;
}

static void attribute_start(struct json_out *json, const char *uuid, struct bytes type, struct bytes category, bool ids,
                            struct bytes value) {
    json_out_object(json);
    json_out_keys(json, KEY("uuid", uuid), KEY("type", type), KEY("category", category), KEY("to_ids", ids), KEY("value", value));
}

/* 5: as the event. */
static void attribute_end(struct export *work, struct json_out *json, enum tlp tlp, uint64_t moment_ms, struct bytes comment) {
    unsigned own = distribution_of(work, tlp), widest = export_options_of(work)->distribution;
    json_out_keys(json, KEY("comment", comment), KEY("distribution", own == widest ? "5" : own == 2 ? "2" : own == 1 ? "1" : "0"));
    seconds_out(json, "timestamp", moment_ms);
}

static void value_put(struct export *work, struct misp_events *state, struct misp_made *event, const struct answer *answer,
                      struct observable observable) {
    struct type type = type_of(observable.kind);
    struct buf value = {0};
    char uuid[UUID_CHARS + 1];
    bool indicator = !bytes_equal_text(answer->item.type, "observed-data") && !answer->conjunction;
    observable_text(&value, observable);
    misp_made_uuid(uuid, type.name, answer->item.id, bytes_of_buf(&value));
    struct json_out json = json_out_of(&event->attributes);
    json.comma = event->attributes.size > 0;
    attribute_start(&json, uuid, bytes_of_text(type.name), bytes_of_text(type.category), type.ids && indicator,
                    bytes_of_buf(&value));
    attribute_end(work, &json, answer->tlp, moment_of(answer), answer->item.id);
    misp_tags(&json, &answer->item, answer->tlp, NULL);
    json_out_object_end(&json);
    hash_lines(state, event, bytes_of_text(type.name), bytes_of_buf(&value));
    buf_free(&value);
    export_written(work);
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
        value_put(work, state, event, answer, answer->item.observables[i]);
        if (event->attributes.failed || event->hashes.failed) export_out(work)->failed = true;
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
    json_out_keys(&json, KEY("uuid", uuid), KEY("name", back->object_name));
    text_out(&json, "meta-category", back->meta_category);
    text_out(&json, "template_uuid", back->template_uuid);
    text_out(&json, "template_version", back->template_version);
    text_out(&json, "comment", back->object_comment);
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
    struct json_out json = json_out_of(&text);
    char uuid[UUID_CHARS + 1];
    /* The object's own time is also that of what its event said last. */
    uint64_t updated_ms = seconds_read(back->updated) * 1000;
    if (!event || id.size <= UUID_CHARS) return false;
    event_learn(work, event, back);
    source_note(work, state, event);
    if (moment_of(answer) > event->newest_ms) event->newest_ms = moment_of(answer);
    uuid_again(uuid, event, bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS));
    uint8_t number[UUID_BYTES];
    if (state->feed && uuid_parse(number, bytes_of_text(uuid))) buf_put_raw(&event->present, number, UUID_BYTES);
    attribute_start(&json, uuid, back->type, back->category, back->to_ids, back->value);
    attribute_end(work, &json, answer->tlp, updated_ms ? updated_ms : moment_of(answer),
                  back->description.size ? back->description : back->comment);
    text_out(&json, "first_seen", back->first_seen);
    text_out(&json, "last_seen", back->last_seen);
    if (back->object_uuid.size > 0) text_out(&json, "object_relation", back->relation);
    misp_tags(&json, &answer->item, answer->tlp, &(struct misp_own_tags){back->labels, back->label_count - back->event_labels});
    json_out_object_end(&json);
    bool put = !text.failed;
    if (put && back->object_uuid.size > 0) {
        put = part_add(work, event, back, bytes_of_buf(&text));
    } else if (put) {
        if (event->attributes.size > 0) buf_put_u8(&event->attributes, ',');
        buf_put(&event->attributes, bytes_of_buf(&text));
        put = !event->attributes.failed;
    }
    buf_free(&text);
    hash_lines(state, event, back->type, back->value);
    export_written(work);
    return put && !event->hashes.failed;
}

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
    if (!back)
        values_put(work, state, answer);
    else if (kind_wanted(work, &answer->item) && !attribute_put(work, state, answer, back))
        export_out(work)->failed = true;
}

/* --- what was withdrawn --- */

void export_misp_withdrawn(struct export *work, const struct export_withdrawal *withdrawal) {
    struct misp_events *state = misp_events_of(work);
    struct misp_made *event = state ? misp_made_find(state, withdrawal->author, withdrawal->event, withdrawal->tlp) : NULL;
    struct bytes id = stixid_uuid(withdrawal->id);
    struct misp_gone gone = {.time_ms = withdrawal->time_ms};
    char uuid[UUID_CHARS + 1];
    if (!event) return;
    if (withdrawal->time_ms > event->gone_ms) event->gone_ms = withdrawal->time_ms;
    if (!state->feed || withdrawal->event.size == 0 || !uuid_valid(id)) return;
    uuid_again(uuid, event, id);
    if (!uuid_parse(gone.uuid, bytes_of_text(uuid))) return;
    struct misp_gone *grown = array_room(state->gone, state->gone_count, &state->gone_room, sizeof *grown);
    if (!grown) {
        export_out(work)->failed = true;
        return;
    }
    state->gone = grown;
    gone.event = (size_t)(event - state->events);
    state->gone[state->gone_count++] = gone;
}

static int uuid_compare(const void *a, const void *b) { return memcmp(a, b, UUID_BYTES); }

/* By event and attribute, the latest first. */
static int gone_compare(const void *a, const void *b) {
    const struct misp_gone *x = a, *y = b;
    if (x->event != y->event) return x->event < y->event ? -1 : 1;
    int order = uuid_compare(x->uuid, y->uuid);
    return order ? order : x->time_ms > y->time_ms ? -1 : x->time_ms < y->time_ms;
}

/* As MISP itself writes what was deleted and cleaned: without its type and value. */
static void gone_put(struct misp_made *event, const struct misp_gone *gone) {
    struct json_out json = json_out_of(&event->attributes);
    char uuid[UUID_CHARS + 1];
    uuid_text(uuid, gone->uuid);
    json.comma = event->attributes.size > 0;
    attribute_start(&json, uuid, bytes_of_text("comment"), bytes_of_text("Other"), false, bytes_of_text("deleted"));
    json_out_keys(&json, KEY("deleted", (bool)true), KEY("comment", ""), KEY("distribution", "5"));
    seconds_out(&json, "timestamp", gone->time_ms);
    json_out_object_end(&json);
}

/* Each attribute that is gone from its event, once; one that is there in another form is not gone. */
static void gone_all(struct export *work, struct misp_events *state) {
    if (state->gone_count > 1) qsort(state->gone, state->gone_count, sizeof *state->gone, gone_compare);
    for (size_t i = 0; i < state->gone_count; i++) {
        const struct misp_gone *gone = &state->gone[i], *before = i > 0 ? gone - 1 : NULL;
        struct misp_made *event = &state->events[gone->event];
        struct buf *present = &event->present;
        bool first = !before || before->event != gone->event;
        if (first && present->size > 0) qsort(present->data, present->size / UUID_BYTES, UUID_BYTES, uuid_compare);
        if (!first && memcmp(before->uuid, gone->uuid, UUID_BYTES) == 0) continue;
        if (present->size > 0 && bsearch(gone->uuid, present->data, present->size / UUID_BYTES, UUID_BYTES, uuid_compare)) continue;
        gone_put(event, gone);
        if (event->attributes.failed) export_out(work)->failed = true;
    }
}

/* --- writing events --- */

/* It rises with every change, or no MISP would fetch the event again: also when an object comes later than the others with an older time of its
   own, and when one is withdrawn. An event of this agency's own MISP keeps the time that it has there. */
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

/* The organisation that made it is the agency whose node signed it, whatever the event said about itself. */
static void event_facts(struct json_out *json, const struct misp_made *event) {
    char organisation[UUID_CHARS + 1];
    facts_made(json, event);
    seconds_out(json, "timestamp", event_time_ms(event));
    misp_made_uuid(organisation, "organisation", event->author, bytes_of(NULL, 0));
    json_out_key(json, "Orgc");
    json_out_map(json, KEY("name", event->author), KEY("uuid", organisation));
    json_out_key(json, "Tag");
    json_out_array(json);
    misp_tag(json, bytes_of_text(misp_label_tag(event->tlp)));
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
    char distribution[2] = {(char)('0' + distribution_of(work, event->tlp)), 0};
    json_out_object(&json);
    json_out_key(&json, "Event");
    json_out_object(&json);
    json_out_keys(&json, KEY("uuid", event->uuid));
    json_out_key(&json, "distribution");
    json_out_text(&json, distribution); /* 0 unless asked for: nothing spreads further by itself */
    json_out_keys(&json, KEY("published", (bool)false));
    text_out(&json, "extends_uuid", event->extends);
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
    .object = object_put,
    .tail = answer_tail,
    .release = misp_events_release,
};

/* --- feed --- */

static void feed_head(struct export *work) {
    struct misp_events *state = export_state(work, sizeof *state);
    if (state) state->feed = true;
}

/* Events first: the manifest tells of nothing that is not there. */
static void feed_tail(struct export *work) {
    struct misp_events *state = export_state(work, sizeof *state);
    char name[UUID_CHARS + 8];
    if (state) gone_all(work, state);
    for (size_t i = 0; state && i < state->count; i++) {
        snprintf(name, sizeof name, "%s.json", state->events[i].uuid);
        export_file(work, name);
        event_put(work, &state->events[i]);
    }
    export_file(work, "hashes.csv");
    for (size_t i = 0; state && i < state->count; i++) buf_put(export_out(work), bytes_of_buf(&state->events[i].hashes));
    export_file(work, "manifest.json");
    struct json_out json = json_out_of(export_out(work));
    json_out_object(&json);
    for (size_t i = 0; state && i < state->count; i++) {
        json_out_key(&json, state->events[i].uuid);
        json_out_object(&json);
        event_facts(&json, &state->events[i]);
        json_out_object_end(&json);
    }
    json_out_object_end(&json);
    json_out_line(&json);
}

const struct export_format export_misp_feed = {
    .name = "misp-feed",
    .summary = "a MISP feed folder: events, manifest.json, hashes.csv",
    .kinds = EXPORT_ALL_KINDS,
    .folder = true,
    .values = true,
    .head = feed_head,
    .object = object_put,
    .tail = feed_tail,
    .release = misp_events_release,
};
