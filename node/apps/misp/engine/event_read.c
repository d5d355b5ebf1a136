#include "node/apps/misp/engine/event_read.h"

#include "node/base/moment.h"
#include "node/apps/misp/requests.h"
#include "node/apps/misp/engine/report_tags.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/misp_tags.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_query.h"
#include "node/formats/misp/misp_uuid.h"

#include <stdlib.h>
#include <string.h>

#define TURN_ROWS   512
#define TURN_BYTES  (128 * 1024)
#define TITLE_BYTES 1024
#define DATE_CHARS  10

static const uint8_t none[UUID_BYTES];

/* --- the event as a whole --- */

bool event_offered(const struct engine *engine, const struct misp_head *event, const struct misp_audience *audience) {
    if (audience->others || event->kind != MISP_EVENT_ORIGINAL) return true;
    return memcmp(event->author, engine->agency_id, AGENCY_ID_BYTES) != 0 ||
           (event->labels != 0 && !event->renamed && event->part == 0);
}

static bool is_public(const struct misp_head *event) { return event->labels_ever == 1u << TLP_CLEAR && !event->grouped_ever; }

bool event_published(const struct misp_head *event, const struct misp_audience *audience) {
    return audience->published || is_public(event);
}

/* Returns the event's timestamp for this reader. With --misp-published, events above TLP:CLEAR are one second later, so that a MISP
   that changes to such a token reads them again and sees them as published. */
uint64_t event_time_s(const struct misp_head *event, const struct misp_audience *audience) {
    if (audience->api || audience->guest) return event->changed_s;
    if (!audience->others && event->source_s > 0) return event->source_s;
    return (event->listed_s ? event->listed_s : event->changed_s) + (audience->published && !is_public(event));
}

static void facts_write(struct json_out *json, const struct misp_head *event, const struct misp_back *said) {
    char date[MOMENT_TEXT_BYTES], extends[UUID_CHARS + 1];
    SCOPED struct buf info = {0};
    moment_text(date, event->arrived_s * 1000);
    uuid_text(extends, event->extends);
    buf_put(&info, said->event_info);
    if (event->part > 0) buf_put_format(&info, " (part %u)", event->part + 1);
    const struct bytes extended = event->part > 0 ? bytes_of_text(extends) : said->extends;
    json_out_keys(json, KEY("info", bytes_of_buf(&info)),
                  KEY("date", said->event_date.size > 0 ? said->event_date : bytes_of(date, DATE_CHARS)),
                  KEY("threat_level_id", said->threat_level.size > 0 ? said->threat_level : bytes_of_text("4")),
                  KEY("analysis", said->analysis.size > 0 ? said->analysis : bytes_of_text("2")));
    if (extended.size > 0) json_out_keys(json, KEY("extends_uuid", extended));
    json->out->failed |= info.failed;
}

/* Makes up a title for an event whose objects supply none. */
static void title_make(struct buf *out, const struct engine *engine, const struct misp_head *event) {
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, event->arrived_s * 1000);
    buf_put_format(out, "%s of %s", event->labels ? "Indicators" : "Withdrawn indicators",
                   engine_agency_name(engine, event->author));
    if (event->kind != MISP_EVENT_RELEASED) buf_put_format(out, ", %.10s", moment);
    if (event->kind == MISP_EVENT_PUBLICATION) buf_put_format(out, " %.5s UTC", moment + DATE_CHARS + 1);
    buf_put_format(out, ", %s (Comity)", tlp_name(event->tlp));
}

static void report_tags_put(struct offer *offer, struct misp_head *event) {
    SCOPED struct buf tags = {0};
    report_tags(&tags, offer);
    if (tags.size > 0) event->tags_withdrawn = tombstones_of(offer->engine)->last + 1;
    for (struct pack_reader reader = pack_reader_of(bytes_of_buf(&tags)); !tags.failed && reader.cursor.left > 0;) {
        const struct bytes tag = pack_read_str(&reader);
        if (tag.size == 0) break;
        misp_tag(&(struct json_out){&event->tags, .comma = true}, tag, MISP_TAG_OF_FILE);
        misp_tag(&(struct json_out){&event->api_tags, .comma = true}, tag, MISP_TAG_OF_API);
    }
    event->facts.failed |= tags.failed;
}

static void facts_read(struct offer *offer, struct misp_head *event) {
    struct json_out facts = json_out_of(&event->facts), tags = json_out_of(&event->tags);
    struct misp_back said = {0};
    SCOPED struct buf title = {0};
    uint8_t name[TITLE_BYTES];
    buf_clear(&event->facts);
    buf_clear(&event->tags);
    buf_clear(&event->api_tags);
    if (event->kind == MISP_EVENT_ORIGINAL && offer_shown_at(offer, event->sample) && offer->back) said = *offer->back;
    event->tags_withdrawn = 0;
    if (event->kind == MISP_EVENT_REPORT && event->sample && offer_report(offer, event->sample)) {
        said.event_info = jsonpick_string(offer->other.view.item.text, "name", name, sizeof name);
        report_tags_put(offer, event);
    }
    if (said.event_info.size == 0) {
        title_make(&title, offer->engine, event);
        said.event_info = bytes_of_buf(&title);
    }
    facts_write(&facts, event, &said);
    tags.comma = true;
    misp_write_event_tags(&tags, &said, MISP_TAG_OF_FILE);
    misp_write_event_tags(&(struct json_out){&event->api_tags, .comma = true}, &said, MISP_TAG_OF_API);
}

/* Returns the TLP labels that a MISP event or attribute had earlier, to be sent as deleted tags; 0 once the change of label is old.
   They are sent only for a while, because a MISP that reads an event for the first time treats a deleted tag as a live one. */
static unsigned labels_before(const struct offer *offer, unsigned labels, uint64_t changed_s) {
    return changed_s + CATALOGUE_DELETED_S > engine_wall_ms(offer->engine) / 1000 ? labels : 0;
}

void event_facts(struct json_out *json, struct offer *offer, struct misp_head *event, const struct misp_audience *audience) {
    const bool withdrawn = event->tags_withdrawn != 0 && event->tags_withdrawn != tombstones_of(offer->engine)->last + 1;
    if (event->facts.size == 0 || event->facts.failed || event->stale || event->touched_to != 0 || withdrawn)
        facts_read(offer, event);
    json_out_raw(json, bytes_of_buf(&event->facts));
    json_out_key(json, "timestamp");
    json_out_digits(json, event_time_s(event, audience));
    misp_write_creator(json, bytes_of_text(engine_agency_name(offer->engine, event->author)));
    if (audience->api) misp_write_creator_ids(json, bytes_of_text(engine_agency_name(offer->engine, event->author)));
    json_out_key(json, "Tag");
    json_out_array(json);
    misp_tags_label(json, event->tlp, audience->api ? 0 : labels_before(offer, event->labels_before, event->changed_s),
                    audience->api ? MISP_TAG_OF_API : MISP_TAG_OF_FILE);
    buf_put(json->out, bytes_of_buf(audience->api ? &event->api_tags : &event->tags));
    json_out_array_end(json);
    json->out->failed |= event->facts.failed || event->tags.failed || event->api_tags.failed;
}

void event_members(struct json_out *json, struct offer *offer, struct misp_head *event, const struct misp_audience *audience) {
    char uuid[UUID_CHARS + 1];
    uuid_text(uuid, event->uuid);
    json_out_keys(json, KEY("uuid", uuid), KEY("published", event_published(event, audience)));
    json_out_key(json, "distribution");
    json_out_digits(json, misp_distribution(event->tlp, audience->distribution));
    event_facts(json, offer, event, audience);
    if (!audience->api) return;
    misp_write_id(json, "id", event->uuid);
    json_out_key(json, "publish_timestamp");
    json_out_digits(json, event_time_s(event, audience));
    json_out_keys(json, KEY("sharing_group_id", "0"));
    /* MISP always sends these, and Splunk's app fails without them. */
    json_out_key(json, "RelatedEvent");
    json_out_raw(json, bytes_of_text("[]"));
    json_out_key(json, "Galaxy");
    json_out_raw(json, bytes_of_text("[]"));
}

/* --- its attributes --- */

/* Sort order of a MISP event's attributes: by MISP object, then live before deleted, then those with to_ids first. If two
   attributes of an event have the same value, MISP keeps only the first, which should be the one with to_ids. */
static int row_order(const void *one, const void *other) {
    const struct misp_row *a = one, *b = other;
    const int order = memcmp(a->object, b->object, UUID_BYTES);
    if (order != 0) return order;
    if (a->deleted != b->deleted) return a->deleted ? 1 : -1;
    if (a->to_ids != b->to_ids) return a->to_ids ? -1 : 1;
    if (a->cursor != b->cursor) return a->cursor < b->cursor ? -1 : 1;
    return a->index != b->index ? a->index - b->index : memcmp(a->uuid, b->uuid, UUID_BYTES);
}

enum err event_read_begin(struct event_reading *reading, struct engine *engine, const struct misp_catalogue *catalogue,
                          const struct misp_head *event) {
    event_read_end(reading);
    reading->naming = (struct misp_head){.part = event->part, .renamed = event->renamed};
    memcpy(reading->naming.uuid, event->uuid, UUID_BYTES);
    const enum err err = catalogue_rows_read(engine, catalogue, event, NULL, &reading->rows);
    if (err == OK && reading->rows.count > 1) qsort(reading->rows.list, reading->rows.count, sizeof *reading->rows.list, row_order);
    return err;
}

void event_read_end(struct event_reading *reading) {
    free(reading->rows.list);
    buf_free(&reading->pending);
    *reading = (struct event_reading){0};
}

bool event_read_attribute(struct offer *offer, const struct misp_row *row, char uuid[static UUID_CHARS + 1],
                          struct misp_written *out) {
    if (!offer_shown_at(offer, row->cursor) || row->index >= offer_count(offer)) return false;
    uuid_text(uuid, row->uuid);
    *out = offer_attribute(offer, row->index);
    out->uuid = uuid;
    out->to_ids = row->to_ids;
    out->time_s = row->changed_s;
    out->labels_before = labels_before(offer, row->labels_before, row->changed_s);
    return true;
}

struct naming {
    const struct offer *offer;
    const struct misp_head *event;
};

static void part_rename(const void *context, struct bytes given, char out[static UUID_CHARS + 1]) {
    const struct naming *naming = context;
    uint8_t uuid[UUID_BYTES];
    offer_original_name(naming->offer, naming->event, given, uuid);
    uuid_text(out, uuid);
}

/* Begins the JSON of a MISP object. MISP reads an object's attributes only if the object's timestamp rose. `back`: the original
   MISP data of one of its attributes; null if all of them are deleted. */
static void object_open(struct event_writing *writing, const struct offer *offer, const struct misp_back *back, struct buf *out) {
    const struct misp_rows *rows = &writing->reading.rows;
    const struct misp_row *row = &rows->list[writing->reading.at];
    char uuid[UUID_CHARS + 1];
    uint64_t time_s = 0;
    for (const struct misp_row *each = row; each < rows->list + rows->count && memcmp(each->object, row->object, UUID_BYTES) == 0;
         each++)
        if (each->changed_s > time_s) time_s = each->changed_s;
    buf_put_text(out, writing->in_objects ? "]}," : "],\"Object\":[");
    struct json_out json = json_out_of(out);
    uuid_text(uuid, row->object);
    json_out_object(&json);
    json_out_keys(&json, KEY("uuid", uuid), KEY("distribution", "5"), KEY("deleted", (bool)(back == NULL)));
    if (writing->api) {
        misp_write_id(&json, "id", row->object);
        json_out_key(&json, "event_id");
        json_out_digits(&json, writing->event_id);
    }
    if (back)
        misp_write_object(&json, back);
    else
        json_out_keys(&json, KEY("name", "deleted"), KEY("comment", ""));
    /* MISP always sends one, and OpenCTI's connector misp-feed never gets past an object without it. */
    if (!back || back->meta_category.size == 0) json_out_keys(&json, KEY("meta-category", "misc"));
    json_out_key(&json, "timestamp");
    json_out_digits(&json, time_s);
    if (back) misp_write_references(&json, back, time_s, part_rename, &(struct naming){offer, &writing->reading.naming});
    json_out_key(&json, "Attribute");
    json_out_array(&json);
    memcpy(writing->object, row->object, UUID_BYTES);
    writing->in_objects = true;
    writing->comma = false;
}

static void attributes_close(const struct event_writing *writing, struct buf *out) {
    buf_put_text(out, writing->in_objects ? "]}]" : writing->api ? "],\"Object\":[]" : "]");
}

static void reports_open(struct event_writing *writing, struct buf *out) {
    attributes_close(writing, out);
    buf_put_text(out, ",\"EventReport\":[");
    memcpy(writing->object, OFFER_OF_REPORTS, UUID_BYTES);
    writing->comma = false;
}

void event_row_write(struct json_out *json, const struct misp_row *row, const struct misp_written *attribute, uint64_t event_id) {
    const bool in_object = memcmp(row->object, none, UUID_BYTES) != 0;
    char uuid[UUID_CHARS + 1];
    if (!attribute) uuid_text(uuid, row->uuid);
    if (attribute)
        misp_write_attribute(json, attribute);
    else if (offer_row_is_report(row))
        misp_write_deleted_report(json, uuid, row->changed_s);
    else
        misp_write_deleted(json, uuid, in_object, row->changed_s);
    if (event_id == 0) return;
    misp_write_id(json, "id", row->uuid);
    json_out_key(json, "event_id");
    json_out_digits(json, event_id);
    if (offer_row_is_report(row)) return;
    json_out_key(json, "object_id");
    json_out_digits(json, in_object ? misp_decimal_id(row->object) : 0);
    json_out_keys(json, KEY("sharing_group_id", "0"));
    if (!attribute || !attribute->back || !attribute->back->uncorrelated)
        json_out_keys(json, KEY("disable_correlation", (bool)false));
    if (!in_object) json_out_keys(json, KEY_NIL("object_relation"));
    if (!attribute || !attribute->back || attribute->back->first_seen.size == 0) json_out_keys(json, KEY_NIL("first_seen"));
    if (!attribute || !attribute->back || attribute->back->last_seen.size == 0) json_out_keys(json, KEY_NIL("last_seen"));
}

static void row_write(struct event_writing *writing, struct offer *offer, struct buf *out) {
    const struct misp_row *row = &writing->reading.rows.list[writing->reading.at];
    struct misp_written attribute = {0};
    char uuid[UUID_CHARS + 1];
    struct file_content file = {0};
    const bool report = offer_row_is_report(row);
    if (!row->deleted && !report && (writing->api & (row->to_ids ? MISP_API_NO_IDS : MISP_API_WITH_IDS))) return;
    if (!row->deleted && !event_read_attribute(offer, row, uuid, &attribute)) return;
    if (row->deleted ? writing->api && !(writing->api & MISP_API_DELETED)
                     : (writing->api & MISP_API_WARNINGLIST) && offer_never_blocked(offer, row->index))
        return;
    if (writing->api) {
        attribute.labels_before = 0;
        attribute.tags = MISP_TAGS_OWN;
    }
    if (!row->deleted && (report || !writing->api || (writing->api & MISP_API_ATTACHMENTS)))
        attribute.file = offer_file(offer, &file);
    if (memcmp(row->object, writing->object, UUID_BYTES) != 0) {
        if (report)
            reports_open(writing, out);
        else
            object_open(writing, offer, attribute.back, out);
    }
    struct json_out json = json_out_of(out);
    json.comma = writing->comma;
    json_out_object(&json);
    attribute.distribution = writing->distribution;
    event_row_write(&json, row, row->deleted ? NULL : &attribute, writing->event_id);
    file_content_free(&file);
    writing->shown += !row->deleted;
    json_out_object_end(&json);
    writing->comma = true;
}

/* An attachment is larger than a turn. What is beyond waits, and goes out before the next row. True: something still waits. */
static bool excess_move(struct event_reading *reading, struct buf *out) {
    struct buf *pending = &reading->pending;
    if (pending->size == 0 && out->size > 2 * TURN_BYTES) {
        buf_put_raw(pending, out->data + TURN_BYTES, out->size - TURN_BYTES);
        out->size = TURN_BYTES;
        out->failed |= pending->failed;
    } else if (pending->size > 0) {
        const size_t left = pending->size - reading->sent, size = left < TURN_BYTES ? left : TURN_BYTES;
        buf_put_raw(out, pending->data + reading->sent, size);
        reading->sent = size == left ? 0 : reading->sent + size;
        if (size == left) buf_free(pending);
    }
    return pending->size > 0;
}

static void notice_write(struct event_writing *writing, struct buf *out) {
    struct json_out json = json_out_of(out);
    char uuid[UUID_CHARS + 1];
    misp_made_uuid(uuid, "notice of an emptied event", bytes_of(writing->reading.naming.uuid, UUID_BYTES), bytes_of(NULL, 0));
    json_out_object(&json);
    json_out_keys(&json, KEY("uuid", uuid), KEY("type", "comment"), KEY("category", "Other"), KEY("to_ids", (bool)false),
                  KEY("value", "withdrawn"), KEY("comment", ""), KEY("deleted", writing->notice.deleted),
                  KEY("disable_correlation", (bool)true), KEY("distribution", "5"));
    json_out_key(&json, "timestamp");
    json_out_digits(&json, writing->notice.time_s);
    json_out_object_end(&json);
    writing->comma = true;
}

bool event_write_some(struct event_writing *writing, struct offer *offer, struct buf *out) {
    struct event_reading *reading = &writing->reading;
    if (!writing->begun) buf_put_text(out, "\"Attribute\":[");
    if (!writing->begun && writing->notice.time_s != 0) notice_write(writing, out);
    writing->begun = true;
    if (reading->pending.size > 0 && excess_move(reading, out)) return false;
    for (size_t i = 0; i < TURN_ROWS && out->size < TURN_BYTES && reading->at < reading->rows.count; i++, reading->at++)
        row_write(writing, offer, out);
    if (excess_move(reading, out) || reading->at < reading->rows.count) return false;
    if (memcmp(writing->object, OFFER_OF_REPORTS, UUID_BYTES) == 0)
        buf_put_u8(out, ']');
    else
        attributes_close(writing, out);
    return true;
}

bool event_hashes_some(struct event_writing *writing, struct offer *offer, const char *event_uuid, struct buf *out) {
    struct event_reading *reading = &writing->reading;
    for (size_t i = 0; i < TURN_ROWS && reading->at < reading->rows.count; i++, reading->at++) {
        const struct misp_row *row = &reading->rows.list[reading->at];
        struct misp_written attribute;
        char uuid[UUID_CHARS + 1];
        if (row->deleted || offer_row_is_report(row) || !event_read_attribute(offer, row, uuid, &attribute)) continue;
        misp_write_hashes(out, &attribute, event_uuid);
        writing->shown++;
    }
    return reading->at == reading->rows.count;
}
