/* Turns what a MISP event says beside its attributes into entries: the actors, malware and techniques of its tags, its objects, and
   the references between them (node/formats/misp/misp_context.h). */
#include "node/apps/console/dossier/entries.h"

#include "node/base/fields.h"
#include "node/formats/misp/misp_context.h"
#include "node/formats/text/input.h"

#include <stdio.h>
#include <string.h>

#define WORD_BYTES 64

static uint32_t member(const struct dossier_object *object, uint32_t node, const char *key) {
    return node ? jsontree_member(object->tree, node, bytes_of_text(key)) : 0;
}

static uint32_t extension_member(const struct dossier_object *object, const char *key) {
    return member(object, member(object, member(object, object->subject->root, "extensions"), MISP_EXTENSION), key);
}

static uint32_t first_of(const struct dossier_object *object, uint32_t list) {
    return list && jsontree_at(object->tree, list)->kind == JSONTREE_ARRAY ? jsontree_at(object->tree, list)->child : 0;
}

static struct bytes string_of(const struct dossier_object *object, uint32_t node, const char *key) {
    return node ? jsontree_string(object->tree, node, key) : bytes_of(NULL, 0);
}

/* "TYPE--uuid", in lower case; empty if it is no UUID. */
static struct bytes id_make(struct dossier *dossier, const char *type, struct bytes uuid) {
    char id[ITEM_ID_BYTES_MAX + 1], text[UUID_CHARS + 1];
    uint8_t parsed[UUID_BYTES];
    if (!uuid_parse(parsed, uuid)) return bytes_of(NULL, 0);
    uuid_text(text, parsed);
    snprintf(id, sizeof id, "%s--%s", type, text);
    return arena_copy(&dossier->arena, bytes_of_text(id));
}

static void link_add(struct dossier *dossier, const struct dossier_object *object, struct bytes source, struct bytes verb,
                     struct bytes target) {
    struct dossier_entry *link = target.size > 0 ? entries_new(dossier, object->answer, DOSSIER_RELATIONSHIP) : NULL;
    if (!link) return;
    link->source = source;
    link->target = target;
    link->title = entries_kept(dossier, verb, WORD_BYTES);
    link->key = entries_sentence(dossier, source, link->title, target);
}

/* --- tags --- */

static uint32_t cluster_find(const struct dossier_object *object, struct bytes of) {
    uint32_t at = first_of(object, extension_member(object, "galaxy_clusters"));
    while (at && !bytes_equal(string_of(object, at, "of"), of)) at = jsontree_at(object->tree, at)->next;
    return at;
}

/* A custom galaxy's tag has a UUID in place of a name. If the event did not say the name, the galaxy's own is better than that. */
static struct bytes tag_title(struct dossier *dossier, struct bytes tag, struct bytes name, struct bytes said) {
    const size_t head = strlen("misp-galaxy:");
    if (said.size > 0 || !uuid_valid(name)) return entries_kept(dossier, said.size > 0 ? said : name, DOSSIER_TITLE_BYTES);
    const struct bytes galaxy = bytes_of(tag.data + head, (size_t)(name.data - tag.data) - head - strlen("=\""));
    return entries_sentence(dossier, entries_kept(dossier, galaxy, WORD_BYTES), bytes_of_text("no."), bytes_of(name.data, 8));
}

/* The entry of a tag, which is added if the object's author has none yet. Null: the tag names nothing, or the dossier is full. */
static const struct dossier_entry *tag_add(struct dossier *dossier, struct dossier_tags *tags, const struct dossier_object *object,
                                           struct bytes text) {
    static const char *const types[SUBJECT_CLASSES] = {
        [SUBJECT_ACTOR] = "threat-actor", [SUBJECT_MALWARE] = "malware", [SUBJECT_TECHNIQUE] = "attack-pattern"};
    struct bytes name, code;
    const enum subject_class class = subject_of_tag(text, &name, &code);
    if (class == SUBJECT_NONE) return NULL;
    for (size_t i = 0; i < tags->count; i++) {
        const struct dossier_entry *tag = &dossier->entries[tags->places[i]];
        if (bytes_equal(tag->end, text) && bytes_equal(tag->author, object->answer->author)) return tag;
    }
    struct dossier_entry *entry =
        tags->count < DOSSIER_ASKED_MAX ? entries_new(dossier, object->answer, entries_section_of(class)) : NULL;
    dossier->cut |= !entry;
    if (!entry) return NULL;
    const uint32_t cluster = cluster_find(object, code.size > 0 ? code : name);
    tags->places[tags->count++] = dossier->count - 1;
    entry->end = arena_copy(&dossier->arena, text);
    entry->type = bytes_of_text(types[class]);
    entry->title = tag_title(dossier, text, name, string_of(object, cluster, "name"));
    entry->code = entries_kept(dossier, code, 32);
    entry->tactics = entries_kept(dossier, string_of(object, cluster, "tactics"), DOSSIER_TITLE_BYTES);
    entry->key = entries_name_key(dossier, entry);
    return entry;
}

/* How many of the attribute's labels are its own or its object's? The event's follow them. */
static size_t own_tags_count(const struct dossier_object *object, uint32_t first) {
    const uint32_t told = member(object, object->subject->event, "tags");
    uint64_t of_event = 0, count = 0;
    if (!told || !fields_number(&of_event, jsontree_at(object->tree, told)->text, UINT32_MAX)) return 0;
    for (uint32_t at = first; at; at = jsontree_at(object->tree, at)->next) count++;
    return count > of_event ? count - of_event : 0;
}

void entries_tags_add(struct dossier *dossier, struct dossier_tags *tags, const struct dossier_object *object, struct bytes part) {
    const uint32_t first = first_of(object, member(object, object->subject->root, "labels"));
    size_t own = part.size > 0 ? own_tags_count(object, first) : 0;
    for (uint32_t at = first; at; at = jsontree_at(object->tree, at)->next) {
        const struct dossier_entry *tag = tag_add(dossier, tags, object, jsontree_at(object->tree, at)->text);
        if (tag && own > 0) link_add(dossier, object, part, bytes_of_text("indicates"), tag->end);
        own -= own > 0;
    }
}

/* --- objects --- */

static void references_add(struct dossier *dossier, const struct dossier_object *object, struct bytes source) {
    uint32_t at = first_of(object, extension_member(object, "object_references"));
    for (size_t count = 0; at && count < MISP_OBJECT_REFERENCES_MAX; count++, at = jsontree_at(object->tree, at)->next) {
        const struct bytes verb = string_of(object, at, "relationship_type"), attribute = string_of(object, at, "attribute_uuid");
        link_add(dossier, object, source, verb, id_make(dossier, DOSSIER_OBJECT_TYPE, string_of(object, at, "object_uuid")));
        /* An attribute has become one of these two, and merging drops the relationship to the other. */
        link_add(dossier, object, source, verb, id_make(dossier, "indicator", attribute));
        link_add(dossier, object, source, verb, id_make(dossier, "observed-data", attribute));
    }
}

void entries_object_add(struct dossier *dossier, struct dossier_objects *objects, const struct dossier_object *object,
                        size_t part) {
    const uint32_t said = extension_member(object, "object");
    const struct bytes id = id_make(dossier, DOSSIER_OBJECT_TYPE, string_of(object, said, "uuid"));
    if (id.size == 0) return;
    dossier->entries[part].in_object = true;
    const struct dossier_entry attribute = dossier->entries[part], *last = &dossier->entries[objects->last];
    if (objects->last == 0 || !bytes_equal(last->end, id) || !bytes_equal(last->author, attribute.author)) {
        struct dossier_entry *entry = entries_new(dossier, object->answer, DOSSIER_OBJECT);
        if (!entry) return;
        entry->key = entry->end = id;
        entry->type = bytes_of_text(DOSSIER_OBJECT_TYPE);
        entry->template = entries_kept(dossier, string_of(object, said, "name"), WORD_BYTES);
        entry->code = entries_kept(dossier, string_of(object, said, "meta-category"), WORD_BYTES);
        entry->text = entries_kept(dossier, string_of(object, said, "comment"), DOSSIER_TITLE_BYTES);
        *objects = (struct dossier_objects){.last = dossier->count - 1};
        references_add(dossier, object, id);
    }
    /* An object is called by its file name or domain, or else by its first attribute, which comes last here. */
    struct dossier_entry *entry = &dossier->entries[objects->last];
    const struct bytes relation = string_of(object, said, "object_relation");
    entry->tlp = tlp_stricter(entry->tlp, attribute.tlp);
    if (objects->named) return;
    objects->named = bytes_equal_text(relation, "filename") || bytes_equal_text(relation, "domain");
    entry->title = attribute.title;
    entry->value = attribute.value;
}
