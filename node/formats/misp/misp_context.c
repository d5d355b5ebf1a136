#include "node/formats/misp/misp_context.h"

#include "node/base/hashtable.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/marklabel.h"
#include "node/formats/misp/misp_leaving.h"
#include "node/formats/misp/misp_stored.h"
#include "node/formats/stix/subject.h"

#include <stdlib.h>
#include <string.h>

#define WORD_BYTES_MAX 64 /* of a tactic or a relationship's type */
#define NAME_BYTES_MAX 200
#define TACTICS_MAX    16
#define REPEATS_MAX    (64 * MISP_OBJECT_REFERENCES_MAX) /* an object's attributes times its references */
#define TEXT_BYTES_MAX (32 * 1024)                       /* of an object's description, and of its references' comments together */

/* Does a part with this distribution go wherever its event goes? */
static bool goes_along(const struct misp_event *event, struct bytes distribution) {
    return distribution.size == 0 || bytes_equal_text(distribution, "5") || bytes_equal_text(distribution, "3") ||
           bytes_equal(distribution, event->distribution) ||
           (bytes_equal_text(distribution, "2") && bytes_equal_text(event->distribution, "1"));
}

struct place {
    uint64_t key;
    size_t at; /* from 1 */
};

static bool place_note(struct hashtable *places, struct bytes name, size_t at) {
    struct place *place = hashtable_put(places, sizeof *place, hashtable_hash(name));
    if (place && place->at == 0) place->at = at + 1;
    return place != NULL;
}

static size_t place_of(const struct hashtable *places, struct bytes name) {
    const struct place *place = hashtable_find(places, hashtable_hash(name));
    return place ? place->at : 0;
}

/* --- clusters --- */

static bool clusters_settle(struct misp_event *event) {
    struct hashtable places = {0};
    bool good = true;
    for (size_t i = 0; i < event->cluster_count && good; i++) {
        const struct misp_cluster *cluster = &event->clusters[i];
        /* The clusters that come with MISP are public, whatever distribution an old release writes for them. */
        if (cluster->tag_name.size > 0 && (misp_yes(cluster->shipped) || goes_along(event, cluster->distribution)))
            good = place_note(&places, cluster->tag_name, i);
    }
    for (size_t i = 0; i < event->tag_count && places.count > 0; i++)
        event->all_tags[i].cluster = place_of(&places, event->all_tags[i].name);
    hashtable_free(&places);
    return good;
}

/* "mitre-attack:execution" and "attack-Linux:execution" name one tactic. */
static struct bytes tactic_of(struct bytes phase) {
    size_t at = phase.size;
    while (at > 0 && phase.data[at - 1] != ':') at--;
    return bytes_of(phase.data + at, phase.size - at);
}

static void tactics_put(struct buf *out, const struct misp_event *event, struct misp_span phases) {
    struct bytes known[TACTICS_MAX];
    size_t count = 0;
    for (size_t i = phases.first; i < phases.first + phases.count && count < TACTICS_MAX; i++) {
        const struct bytes tactic = tactic_of(event->phases[i]);
        size_t same = 0;
        while (same < count && !bytes_equal(known[same], tactic)) same++;
        if (same < count || tactic.size == 0 || tactic.size > WORD_BYTES_MAX) continue;
        if (count > 0) buf_put_u8(out, ' ');
        for (size_t k = 0; k < tactic.size; k++) buf_put_u8(out, tactic.data[k] == ' ' ? '-' : tactic.data[k]);
        known[count++] = tactic;
    }
}

static void list_go_on(struct json_out *json, const char *key, bool *open) {
    if (!*open) {
        json_out_key(json, key);
        json_out_array(json);
    }
    *open = true;
}

static void cluster_put(struct json_out *json, const struct misp_event *event, const struct misp_tag *tag, bool *open) {
    struct bytes value, code;
    SCOPED struct buf tactics = {0};
    const enum subject_class class = tag->leaves && tag->cluster > 0 ? subject_of_tag(tag->name, &value, &code) : SUBJECT_NONE;
    if (class == SUBJECT_NONE) return;
    const struct misp_cluster *cluster = &event->clusters[tag->cluster - 1];
    const bool named = uuid_valid(value) && cluster->value.size > 0 && cluster->value.size <= NAME_BYTES_MAX;
    if (class == SUBJECT_TECHNIQUE) tactics_put(&tactics, event, cluster->phases);
    if (named || tactics.size > 0) {
        list_go_on(json, "galaxy_clusters", open);
        json_out_map(json, KEY("of", code.size > 0 ? code : value), KEY_IF(named, KEY("name", cluster->value)),
                     KEY_IF(tactics.size > 0, KEY("tactics", bytes_of_buf(&tactics))));
    }
    json->out->failed |= tactics.failed;
}

/* --- references --- */

static enum tlp tags_read(const struct misp_event *event, struct misp_span tags, bool *marked) {
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    for (size_t i = tags.first; i < tags.first + tags.count; i++) (void)!marklabel_read(event->all_tags[i].name, &marks, &tlp);
    *marked |= !marks_empty(&marks);
    return tlp;
}

/* Does the attribute become an object? */
static bool is_taken(const struct misp_event *event, const struct misp_attribute *attribute) {
    const struct misp_type *type = misp_type_find(attribute->type);
    if (!type || misp_yes(attribute->deleted) || (attribute->object > 0 && misp_yes(event->objects[attribute->object - 1].deleted)))
        return false;
    return misp_type_use(type) == MISP_USE_VALUE || (misp_type_use(type) == MISP_USE_RULE && misp_yes(attribute->to_ids));
}

/* May every reader of the event know of the attribute? */
static bool is_open(const struct misp_event *event, const struct misp_attribute *attribute, enum tlp event_tlp) {
    const struct misp_object *object = attribute->object > 0 ? &event->objects[attribute->object - 1] : NULL;
    bool marked = false;
    if (misp_role(attribute, object) != MISP_GOES) return false;
    if (!goes_along(event, attribute->distribution) || (object && !goes_along(event, object->distribution))) return false;
    if (object && tags_read(event, object->tags, &marked) > event_tlp) return false;
    return tags_read(event, attribute->tags, &marked) <= event_tlp && !marked;
}

static bool has_room(const struct misp_object *object, size_t carried) {
    return carried < MISP_OBJECT_REFERENCES_LEAST ||
           (carried < MISP_OBJECT_REFERENCES_MAX && carried * object->attribute_count < REPEATS_MAX);
}

static bool references_settle(struct misp_event *event) {
    struct hashtable objects = {0}, attributes = {0};
    bool good = true, marked = false;
    const enum tlp event_tlp = tags_read(event, event->tags, &marked);
    for (size_t i = 0; i < event->attribute_count && good; i++) {
        const struct misp_attribute *attribute = &event->attributes[i];
        struct misp_object *object = attribute->object > 0 ? &event->objects[attribute->object - 1] : NULL;
        if (!is_taken(event, attribute)) continue;
        if (object) object->taken = true;
        if (is_open(event, attribute, event_tlp))
            good = place_note(&attributes, attribute->uuid, i) && (!object || place_note(&objects, object->uuid, i));
    }
    for (const struct misp_object *object = event->objects; object < event->objects + event->object_count; object++)
        for (size_t i = 0, carried = 0; object->taken && i < object->references.count; i++) {
            struct misp_reference *reference = &event->references[object->references.first + i];
            if (misp_yes(reference->deleted) || !uuid_valid(reference->target) || reference->type.size > WORD_BYTES_MAX) continue;
            reference->to_object = place_of(&objects, reference->target) != 0;
            reference->carried =
                has_room(object, carried) && (reference->to_object || place_of(&attributes, reference->target) != 0);
            carried += reference->carried;
            event->extras[MISP_REFERENCES] -= reference->carried;
        }
    hashtable_free(&objects);
    hashtable_free(&attributes);
    return good;
}

/* The carried ones move to the front, so that no attribute passes over the others again. */
static void references_compact(struct misp_event *event) {
    for (struct misp_object *object = event->objects; object < event->objects + event->object_count; object++) {
        size_t kept = 0;
        for (size_t i = object->references.first; i < object->references.first + object->references.count; i++)
            if (event->references[i].carried) event->references[object->references.first + kept++] = event->references[i];
        object->references.count = kept;
    }
}

bool misp_context_settle(struct misp_event *event) {
    if (!clusters_settle(event)) return false;
    if (event->reference_count == 0) return true;
    const bool good = references_settle(event);
    references_compact(event);
    return good;
}

static void object_put(struct json_out *json, const struct misp_event *event, const struct misp_object *object) {
    const bool described = object->description.size > 0 && object->description.size <= TEXT_BYTES_MAX;
    size_t comment_bytes = 0;
    bool open = false;
    for (size_t i = 0; i < object->references.count; i++) {
        const struct misp_reference *reference = &event->references[object->references.first + i];
        const bool commented = reference->comment.size > 0 && (comment_bytes += reference->comment.size) <= TEXT_BYTES_MAX;
        list_go_on(json, "object_references", &open);
        json_out_map(json, KEY("relationship_type", reference->type.size > 0 ? reference->type : bytes_of_text("related-to")),
                     KEY(reference->to_object ? "object_uuid" : "attribute_uuid", reference->target),
                     KEY_IF(uuid_valid(reference->uuid), KEY("uuid", reference->uuid)),
                     KEY_IF(commented, KEY("comment", reference->comment)));
    }
    if (open) json_out_array_end(json);
    if (!described && object->first_seen.size == 0 && object->last_seen.size == 0) return;
    json_out_key(json, "object_details");
    json_out_map(json, KEY_IF(object->first_seen.size > 0, KEY("first_seen", object->first_seen)),
                 KEY_IF(object->last_seen.size > 0, KEY("last_seen", object->last_seen)),
                 KEY_IF(described, KEY("description", object->description)));
}

bool misp_context_has_tag(const struct misp_event *event, struct misp_span tags, struct bytes name) {
    for (size_t i = tags.first; i < tags.first + tags.count; i++)
        if (bytes_equal(event->all_tags[i].name, name) && event->all_tags[i].leaves) return true;
    return false;
}

void misp_context_put(struct json_out *json, const struct misp_event *event, const struct misp_attribute *attribute,
                      const struct misp_object *object) {
    const struct misp_span spans[] = {attribute->tags, object ? object->tags : (struct misp_span){0}, event->tags};
    bool open = false;
    for (size_t k = 0; k < countof(spans); k++)
        for (size_t i = 0; i < spans[k].count; i++) cluster_put(json, event, &event->all_tags[spans[k].first + i], &open);
    if (open) json_out_array_end(json);
    open = false;
    for (size_t i = 0; i < attribute->tags.count; i++) {
        const struct misp_tag *tag = &event->all_tags[attribute->tags.first + i];
        if (!tag->leaves || !misp_context_has_tag(event, event->tags, tag->name) || misp_tag_tlp(tag->name) != TLP_NONE) continue;
        list_go_on(json, "repeated_tags", &open);
        json_out_string(json, tag->name);
    }
    if (open) json_out_array_end(json);
    if (object) object_put(json, event, object);
}
