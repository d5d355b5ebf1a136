#include "node/formats/misp/misp_event.h"

#include "node/formats/markings/scheme.h"
#include "node/formats/misp/misp_context.h"
#include "node/formats/misp/misp_put.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The kind of an open container. IN_WRAP is the top level or the wrapper of a response. It also accepts the keys of an event,
   because some tools write an event without {"Event": ...} around it. */
enum where {
    IN_NOTHING,
    IN_WRAP,
    IN_EVENT,
    IN_ATTRIBUTES,
    IN_ATTRIBUTE,
    IN_ITS_EVENT,
    IN_OBJECTS,
    IN_OBJECT,
    IN_TAGS,
    IN_TAG,
    IN_GALAXIES,
    IN_GALAXY,
    IN_CLUSTERS,
    IN_CLUSTER,
    IN_META,
    IN_PHASES,
    IN_REFERENCE,
    IN_SIGHTINGS,
    IN_SIGHTING,
    IN_SIGHTER,
    IN_ORG,
    IN_ORGC,
    IN_GROUP,
    IN_COUNTED
};

#define LEVELS_MAX  (JSON_DEPTH_MAX + 1)
#define STAYING_MAX 256 /* clusters of one event that may not leave */

struct misp_reader {
    struct misp_event event;
    struct jsonwalk *walk;
    struct arena arena;
    struct bytes text;
    size_t attribute_room, object_room, sighting_room, tag_room, cluster_room, reference_room, phase_room;
    enum where where[LEVELS_MAX];
    size_t depth;
    enum where next;        /* the destination that the key selected, for a container */
    struct bytes *target;   /* and for a scalar; null: not wanted */
    enum misp_extra extra;  /* the counter that IN_COUNTED increments */
    size_t galaxy;          /* the one under way, from 1 */
    struct misp_span *tags; /* where tags belong now */
    bool memory_short, too_many;
};

/* --- which key is what --- */

struct container_key {
    enum where in;
    const char *key;
    enum where then;
};

static const struct container_key containers[] = {
    {IN_WRAP, "response", IN_WRAP},
    {IN_WRAP, "Event", IN_EVENT},
    {IN_EVENT, "Attribute", IN_ATTRIBUTES},
    {IN_EVENT, "Object", IN_OBJECTS},
    {IN_EVENT, "Tag", IN_TAGS},
    {IN_EVENT, "Org", IN_ORG},
    {IN_EVENT, "Orgc", IN_ORGC},
    {IN_EVENT, "SharingGroup", IN_GROUP},
    {IN_OBJECT, "Attribute", IN_ATTRIBUTES},
    {IN_ATTRIBUTE, "Tag", IN_TAGS},
    {IN_ATTRIBUTE, "Event", IN_ITS_EVENT},
    {IN_OBJECT, "Tag", IN_TAGS},
    {IN_EVENT, "Galaxy", IN_GALAXIES},
    {IN_ATTRIBUTE, "Galaxy", IN_GALAXIES},
    {IN_OBJECT, "Galaxy", IN_GALAXIES},
    {IN_GALAXY, "GalaxyCluster", IN_CLUSTERS},
    {IN_CLUSTER, "meta", IN_META},
    {IN_META, "kill_chain", IN_PHASES},
    {IN_ATTRIBUTE, "Sighting", IN_SIGHTINGS},
    {IN_SIGHTING, "Organisation", IN_SIGHTER},
};

static const struct {
    const char *key;
    enum misp_extra extra;
} counted[] = {
    {"ShadowAttribute", MISP_PROPOSALS}, {"EventReport", MISP_REPORTS}, {"ObjectReference", MISP_REFERENCES},
    {"Opinion", MISP_OPINIONS},          {"Note", MISP_OPINIONS},       {"Relationship", MISP_OPINIONS},
};

struct scalar_key {
    enum where in;
    const char *key;
    size_t offset;
};

#define EVENT(key, field)                                                                                                          \
    { IN_EVENT, key, offsetof(struct misp_event, field) }
#define ATTRIBUTE(key, field)                                                                                                      \
    { IN_ATTRIBUTE, key, offsetof(struct misp_attribute, field) }
#define OBJECT(key, field)                                                                                                         \
    { IN_OBJECT, key, offsetof(struct misp_object, field) }
#define TAG(key, field)                                                                                                            \
    { IN_TAG, key, offsetof(struct misp_tag, field) }
#define SIGHTING(key, field)                                                                                                       \
    { IN_SIGHTING, key, offsetof(struct misp_sighting, field) }

static const struct scalar_key scalars[] = {
    ATTRIBUTE("uuid", uuid),
    ATTRIBUTE("type", type),
    ATTRIBUTE("category", category),
    ATTRIBUTE("value", value),
    ATTRIBUTE("comment", comment),
    ATTRIBUTE("timestamp", timestamp),
    ATTRIBUTE("to_ids", to_ids),
    ATTRIBUTE("disable_correlation", uncorrelated),
    ATTRIBUTE("deleted", deleted),
    ATTRIBUTE("distribution", distribution),
    ATTRIBUTE("first_seen", first_seen),
    ATTRIBUTE("last_seen", last_seen),
    ATTRIBUTE("object_relation", relation),
    ATTRIBUTE("sharing_group_id", sharing_group),
    {IN_ITS_EVENT, "uuid", offsetof(struct misp_attribute, event.uuid)},
    {IN_ITS_EVENT, "info", offsetof(struct misp_attribute, event.info)},
    {IN_ITS_EVENT, "distribution", offsetof(struct misp_attribute, event.distribution)},
    {IN_ITS_EVENT, "date", offsetof(struct misp_attribute, event.date)},
    OBJECT("uuid", uuid),
    OBJECT("name", name),
    OBJECT("meta-category", meta_category),
    OBJECT("template_uuid", template_uuid),
    OBJECT("template_version", template_version),
    OBJECT("timestamp", timestamp),
    OBJECT("deleted", deleted),
    OBJECT("distribution", distribution),
    OBJECT("comment", comment),
    OBJECT("description", description),
    OBJECT("first_seen", first_seen),
    OBJECT("last_seen", last_seen),
    OBJECT("sharing_group_id", sharing_group),
    SIGHTING("uuid", uuid),
    SIGHTING("type", type),
    SIGHTING("date_sighting", date),
    SIGHTING("source", source),
    TAG("name", name),
    TAG("local", local),
    TAG("exportable", exportable),
    {IN_GALAXY, "local", offsetof(struct misp_cluster, local)},
    {IN_CLUSTER, "local", offsetof(struct misp_cluster, local)},
    {IN_CLUSTER, "tag_name", offsetof(struct misp_cluster, tag_name)},
    {IN_CLUSTER, "value", offsetof(struct misp_cluster, value)},
    {IN_CLUSTER, "distribution", offsetof(struct misp_cluster, distribution)},
    {IN_CLUSTER, "default", offsetof(struct misp_cluster, shipped)},
    {IN_REFERENCE, "referenced_uuid", offsetof(struct misp_reference, target)},
    {IN_REFERENCE, "relationship_type", offsetof(struct misp_reference, type)},
    {IN_REFERENCE, "uuid", offsetof(struct misp_reference, uuid)},
    {IN_REFERENCE, "comment", offsetof(struct misp_reference, comment)},
    {IN_REFERENCE, "deleted", offsetof(struct misp_reference, deleted)},
    {IN_SIGHTER, "name", offsetof(struct misp_sighting, organisation)},
    {IN_SIGHTER, "uuid", offsetof(struct misp_sighting, organisation_id)},
    SIGHTING("org_id", organisation_number),
    EVENT("orgc_id", creator_number),
    EVENT("uuid", uuid),
    EVENT("info", info),
    EVENT("date", date),
    EVENT("timestamp", timestamp),
    EVENT("threat_level_id", threat_level),
    EVENT("analysis", analysis),
    EVENT("distribution", distribution),
    EVENT("disable_correlation", uncorrelated),
    EVENT("published", published),
    EVENT("extends_uuid", extends),
    EVENT("sharing_group_id", sharing_group),
    {IN_ORG, "name", offsetof(struct misp_event, organisation)},
    {IN_ORG, "uuid", offsetof(struct misp_event, organisation_id)},
    {IN_ORGC, "name", offsetof(struct misp_event, creator)},
    {IN_ORGC, "uuid", offsetof(struct misp_event, creator_id)},
    {IN_GROUP, "name", offsetof(struct misp_event, group_name)},
};

static enum where here(const struct misp_reader *reader) { return reader->depth > 0 ? reader->where[reader->depth - 1] : IN_WRAP; }

/* Where a scalar of this container is kept; null: nowhere. */
static void *base_of(struct misp_reader *reader, enum where where) {
    struct misp_event *event = &reader->event;
    switch (where) {
    case IN_EVENT:
    case IN_ORG:
    case IN_ORGC:
    case IN_GROUP: return event;
    case IN_ITS_EVENT:
    case IN_ATTRIBUTE: return &event->attributes[event->attribute_count - 1];
    case IN_OBJECT: return &event->objects[event->object_count - 1];
    case IN_SIGHTING:
    case IN_SIGHTER: return &event->sightings[event->sighting_count - 1];
    case IN_TAG: return &event->all_tags[event->tag_count - 1];
    case IN_GALAXY: return &event->clusters[reader->galaxy - 1];
    case IN_CLUSTER: return &event->clusters[event->cluster_count - 1];
    case IN_REFERENCE: return &event->references[event->reference_count - 1];
    default: return NULL;
    }
}

static void on_key(void *context, struct bytes key) {
    struct misp_reader *reader = context;
    enum where where = here(reader), kind = where == IN_WRAP ? IN_EVENT : where;
    reader->next = IN_NOTHING;
    reader->target = NULL;
    if (where == IN_NOTHING) return;
    for (size_t i = 0; i < sizeof containers / sizeof *containers; i++)
        if ((containers[i].in == where || containers[i].in == kind) && bytes_equal_text(key, containers[i].key))
            reader->next = containers[i].then;
    for (size_t i = 0; i < sizeof counted / sizeof *counted; i++)
        if ((kind == IN_EVENT || where == IN_ATTRIBUTE || where == IN_OBJECT) && bytes_equal_text(key, counted[i].key))
            reader->next = IN_COUNTED, reader->extra = counted[i].extra;
    for (size_t i = 0; i < sizeof scalars / sizeof *scalars && !reader->target; i++)
        if (scalars[i].in == kind && bytes_equal_text(key, scalars[i].key))
            reader->target = (struct bytes *)(void *)((char *)base_of(reader, kind) + scalars[i].offset);
}

/* --- containers --- */

/* Room for one more, zeroed. Null: there is none. */
static void *grow(struct misp_reader *reader, void **array, size_t *count, size_t *room, size_t size, size_t most) {
    if (*count == most) {
        reader->too_many = true;
        return NULL;
    }
    void *grown = array_room(*array, *count, room, size);
    reader->memory_short |= !grown;
    if (!grown) return NULL;
    *array = grown;
    void *one = (char *)*array + (*count)++ * size;
    memset(one, 0, size);
    return one;
}

#define GROW(reader, array, count, room, most)                                                                                     \
    grow(reader, (void **)&(reader)->event.array, &(reader)->event.count, &(reader)->room, sizeof *(reader)->event.array, most)

static enum where attribute_open(struct misp_reader *reader) {
    struct misp_event *event = &reader->event;
    bool of_object = reader->depth >= 2 && reader->where[reader->depth - 2] == IN_OBJECT;
    struct misp_attribute *attribute = GROW(reader, attributes, attribute_count, attribute_room, MISP_ATTRIBUTES_MAX);
    if (!attribute) return IN_NOTHING;
    attribute->object = of_object ? event->object_count : 0;
    if (of_object) event->objects[event->object_count - 1].attribute_count++;
    attribute->sightings.first = event->sighting_count;
    attribute->tags.first = event->tag_count;
    return IN_ATTRIBUTE;
}

static enum where sighting_open(struct misp_reader *reader) {
    struct misp_event *event = &reader->event;
    if (!GROW(reader, sightings, sighting_count, sighting_room, MISP_TAGS_MAX)) return IN_NOTHING;
    event->attributes[event->attribute_count - 1].sightings.count++;
    return IN_SIGHTING;
}

static enum where tag_open(struct misp_reader *reader) {
    struct misp_event *event = &reader->event;
    enum where owner = reader->depth >= 2 ? reader->where[reader->depth - 2] : IN_NOTHING;
    struct misp_span *tags = owner == IN_ATTRIBUTE ? &event->attributes[event->attribute_count - 1].tags
                             : owner == IN_OBJECT  ? &event->objects[event->object_count - 1].tags
                                                   : &event->tags;
    if (!GROW(reader, all_tags, tag_count, tag_room, MISP_TAGS_MAX)) return IN_NOTHING;
    if (tags->count++ == 0) tags->first = event->tag_count - 1;
    return IN_TAG;
}

static enum where cluster_open(struct misp_reader *reader, bool galaxy) {
    struct misp_cluster *cluster = GROW(reader, clusters, cluster_count, cluster_room, MISP_TAGS_MAX);
    if (!cluster) return IN_NOTHING;
    if (galaxy) reader->galaxy = reader->event.cluster_count;
    cluster->galaxy = galaxy ? 0 : reader->galaxy;
    cluster->phases.first = reader->event.phase_count;
    return galaxy ? IN_GALAXY : IN_CLUSTER;
}

/* All are counted as left out, until misp_context_settle finds that a reference is carried. */
static enum where counted_open(struct misp_reader *reader) {
    struct misp_event *event = &reader->event;
    event->extras[reader->extra]++;
    if (reader->extra != MISP_REFERENCES || reader->where[reader->depth - 2] != IN_OBJECT) return IN_NOTHING;
    if (!GROW(reader, references, reference_count, reference_room, MISP_TAGS_MAX)) return IN_NOTHING;
    struct misp_span *references = &event->objects[event->object_count - 1].references;
    if (references->count++ == 0) references->first = event->reference_count - 1;
    return IN_REFERENCE;
}

/* An element of a list, by what the list is. */
static enum where element_open(struct misp_reader *reader, enum where list) {
    switch (list) {
    case IN_ATTRIBUTES: return attribute_open(reader);
    case IN_OBJECTS: return GROW(reader, objects, object_count, object_room, MISP_ATTRIBUTES_MAX) ? IN_OBJECT : IN_NOTHING;
    case IN_SIGHTINGS: return sighting_open(reader);
    case IN_TAGS: return tag_open(reader);
    case IN_GALAXIES: return cluster_open(reader, true);
    case IN_CLUSTERS: return cluster_open(reader, false);
    case IN_COUNTED: return counted_open(reader);
    case IN_WRAP: return IN_WRAP;
    default: return IN_NOTHING;
    }
}

static void on_open(void *context, bool object) {
    struct misp_reader *reader = context;
    enum where around = here(reader), then = reader->next;
    reader->next = IN_NOTHING;
    reader->target = NULL;
    bool keyed = then != IN_NOTHING;
    if (reader->depth == 0) {
        then = IN_WRAP;
    } else if (!keyed && object) {
        then = element_open(reader, around);
    }
    /* A list where one object belongs, or the other way round, is not looked into. */
    bool list = then == IN_ATTRIBUTES || then == IN_OBJECTS || then == IN_TAGS || then == IN_SIGHTINGS || then == IN_COUNTED ||
                then == IN_GALAXIES || then == IN_CLUSTERS || then == IN_PHASES;
    if (then != IN_WRAP && list == object) then = IN_NOTHING;
    if (then == IN_EVENT) reader->event.event_count++;
    reader->where[reader->depth++] = then; /* jsonwalk ends before it is too deep */
}

static void on_close(void *context, bool object) {
    struct misp_reader *reader = context;
    (void)object;
    reader->depth--;
    reader->next = IN_NOTHING;
    reader->target = NULL;
}

/* --- scalars --- */

static void keep(struct misp_reader *reader, struct bytes value) {
    struct misp_event *event = &reader->event;
    bool borrowed = jsonwalk_borrowed(reader->text, value);
    if (here(reader) == IN_ATTRIBUTE && borrowed && event->attributes[event->attribute_count - 1].offset == 0)
        event->attributes[event->attribute_count - 1].offset = (size_t)(value.data - reader->text.data);
    if (here(reader) == IN_PHASES && (reader->target = GROW(reader, phases, phase_count, phase_room, MISP_TAGS_MAX)))
        event->clusters[event->cluster_count - 1].phases.count++;
    if (!reader->target) return;
    *reader->target = borrowed || value.size == 0 ? value : arena_copy(&reader->arena, value);
    if (reader->target->size != value.size) reader->memory_short = true;
    reader->target = NULL;
}

static void on_string(void *context, struct bytes value) { keep(context, value); }

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct misp_reader *reader = context;
    static const char *const words[] = {"", "false", "true"};
    if (scalar == JSONWALK_NUMBER) {
        keep(reader, number);
    } else if (reader->target) {
        *reader->target = bytes_of_text(words[scalar]);
        reader->target = NULL;
    }
}

/* --- the reader --- */

static const struct jsonwalk_events events = {
    .open = on_open, .close = on_close, .key = on_key, .string = on_string, .scalar = on_scalar};

struct misp_reader *misp_reader_new(void) {
    struct misp_reader *reader = calloc(1, sizeof *reader);
    if (!reader) return NULL;
    reader->walk = jsonwalk_new(&events);
    if (reader->walk) return reader;
    free(reader);
    return NULL;
}

void misp_reader_free(struct misp_reader *reader) {
    if (!reader) return;
    free(reader->event.attributes);
    free(reader->event.objects);
    free(reader->event.sightings);
    free(reader->event.all_tags);
    free(reader->event.clusters);
    free(reader->event.references);
    free(reader->event.phases);
    arena_free(&reader->arena);
    jsonwalk_free(reader->walk);
    free(reader);
}

/* A cluster that is attached to an event here alone, by itself or with its galaxy. */
static bool cluster_stays(const struct misp_event *event, const struct misp_cluster *cluster) {
    bool local = misp_yes(cluster->local) || (cluster->galaxy > 0 && misp_yes(event->clusters[cluster->galaxy - 1].local));
    return local && cluster->tag_name.size > 0;
}

/* The tags' names of clusters that stay, each once, in place of the clusters. Returns how many; beyond STAYING_MAX nobody can say. */
static size_t staying_names(struct misp_event *event) {
    size_t count = 0;
    for (size_t k = 0; k < event->cluster_count && count <= STAYING_MAX; k++) {
        struct bytes name = event->clusters[k].tag_name;
        size_t i = 0;
        if (!event->clusters[k].stays) continue;
        while (i < count && !bytes_equal(event->clusters[i].tag_name, name)) i++;
        if (i == count) event->clusters[count++].tag_name = name;
    }
    return count;
}

static bool is_plain(struct bytes tag) {
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    return scheme_tag(tag, &marks, &tlp) == SCHEME_OTHER;
}

static void tags_settle(struct misp_event *event) {
    static const char galaxy[] = "misp-galaxy:";
    for (size_t k = 0; k < event->cluster_count; k++) event->clusters[k].stays = cluster_stays(event, &event->clusters[k]);
    size_t staying = staying_names(event);
    for (size_t i = 0; i < event->tag_count; i++) {
        struct misp_tag *tag = &event->all_tags[i];
        tag->leaves =
            !misp_yes(tag->local) && !bytes_equal_text(tag->exportable, "0") && !bytes_equal_text(tag->exportable, "false");
        for (size_t k = 0; k < staying && tag->leaves; k++) tag->leaves = !bytes_equal(tag->name, event->clusters[k].tag_name);
        bool of_galaxy = tag->name.size >= sizeof galaxy - 1 && memcmp(tag->name.data, galaxy, sizeof galaxy - 1) == 0;
        if (staying > STAYING_MAX && of_galaxy) tag->leaves = false;
        tag->plain = !tag->leaves && is_plain(tag->name);
    }
}

const struct misp_event *misp_reader_event(const struct misp_reader *reader) { return &reader->event; }

enum err misp_reader_run(struct misp_reader *reader, struct bytes text, struct jsonwalk_fault *fault) {
    struct misp_event *event = &reader->event;
    *event = (struct misp_event){.attributes = event->attributes,
                                 .objects = event->objects,
                                 .sightings = event->sightings,
                                 .all_tags = event->all_tags,
                                 .clusters = event->clusters,
                                 .references = event->references,
                                 .phases = event->phases};
    arena_reset(&reader->arena);
    reader->text = text;
    reader->depth = 0;
    reader->next = IN_NOTHING;
    reader->target = NULL;
    reader->memory_short = reader->too_many = false;
    enum err err = jsonwalk_run(reader->walk, text, reader, fault);
    if (err != OK) return err;
    if (reader->memory_short || !misp_context_settle(event)) return ERR_MEMORY;
    tags_settle(event);
    if (!reader->too_many) return OK;
    *fault = (struct jsonwalk_fault){0};
    snprintf(fault->reason, sizeof fault->reason, "more than %d attributes, objects, sightings or tags in one event; split it",
             MISP_ATTRIBUTES_MAX);
    return ERR_TOO_BIG;
}

bool misp_event_by_creator(const struct misp_event *event, const struct misp_sighting *sighting) {
    const struct bytes pairs[][2] = {{event->creator_id, sighting->organisation_id},
                                     {event->creator_number, sighting->organisation_number},
                                     {event->creator, sighting->organisation}};
    bool named = false;
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        if (pairs[i][0].size > 0 && pairs[i][1].size > 0) return bytes_equal(pairs[i][0], pairs[i][1]);
        named |= pairs[i][0].size > 0;
    }
    return !named;
}
