#include "node/apps/console/dossier/entries.h"

#include "node/formats/stix/value_kind.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/title.h"
#include "node/formats/text/input.h"
#include "node/base/contains.h"

#include <stdlib.h>
#include <string.h>

#define TEXT_BYTES   400
#define REMARK_BYTES 8000
#define TITLE_VALUES 4

static const enum dossier_section sections[SUBJECT_CLASSES] = {
    [SUBJECT_NONE] = DOSSIER_OTHER,        [SUBJECT_REPORT] = DOSSIER_REPORT,   [SUBJECT_ACTOR] = DOSSIER_ACTOR,
    [SUBJECT_CAMPAIGN] = DOSSIER_CAMPAIGN, [SUBJECT_MALWARE] = DOSSIER_MALWARE, [SUBJECT_TECHNIQUE] = DOSSIER_TECHNIQUE,
    [SUBJECT_OTHER] = DOSSIER_OTHER};

enum dossier_section entries_section_of(enum subject_class class) { return sections[class]; }

enum dossier_section entries_section(const struct dossier_object *object) {
    const struct item *item = &object->answer->item;
    const struct bytes type = item->type;
    if (object->subject->class != SUBJECT_NONE && !object->subject->event) return sections[object->subject->class];
    if (bytes_equal_text(type, "relationship")) return DOSSIER_RELATIONSHIP;
    if (subject_is_remark(type)) return DOSSIER_REMARK;
    if (bytes_equal_text(type, "file") || bytes_equal_text(type, "artifact")) return DOSSIER_FILE;
    if (subject_is_indicator(item)) return DOSSIER_VALUE;
    const bool plumbing = bytes_equal_text(type, "marking-definition") || bytes_equal_text(type, "extension-definition");
    return plumbing || (bytes_equal_text(type, "observed-data") && !object->subject->event) ? DOSSIER_UNSHOWN : DOSSIER_OTHER;
}

struct bytes entries_kept(struct dossier *dossier, struct bytes text, size_t most) {
    if (text.size <= most) return arena_copy(&dossier->arena, text);
    while (most > 0 && (text.data[most] & 0xc0) == 0x80) most--;
    uint8_t *copy = arena_take(&dossier->arena, most + 3);
    if (!copy) return bytes_of(NULL, 0);
    memcpy(copy, text.data, most);
    memcpy(copy + most, (const uint8_t[]){0xe2, 0x80, 0xa6}, 3);
    return bytes_of(copy, most + 3);
}

/* The first of these members that the object has, as a string. `keys` ends with null. */
static struct bytes string_of(const struct dossier_object *object, const char *const *keys) {
    struct bytes text = {0};
    for (; *keys && text.size == 0; keys++) text = jsontree_string(object->tree, object->subject->root, *keys);
    return text;
}
#define STRING_OF(object, ...) string_of(object, (const char *const[]){__VA_ARGS__, NULL})

static uint32_t first_of(const struct dossier_object *object, const char *key) {
    const uint32_t list = jsontree_member(object->tree, object->subject->root, bytes_of_text(key));
    return list ? jsontree_at(object->tree, list)->child : 0;
}

struct bytes entries_tactics(struct dossier *dossier, const struct dossier_object *object) {
    SCOPED struct buf text = {0};
    for (uint32_t at = first_of(object, "kill_chain_phases"); at; at = jsontree_at(object->tree, at)->next) {
        const struct bytes phase = jsontree_string(object->tree, at, "phase_name");
        if (phase.size > 0 && text.size > 0) buf_put_u8(&text, ' ');
        for (size_t i = 0; i < phase.size; i++) buf_put_u8(&text, phase.data[i] == ' ' ? '-' : phase.data[i]);
    }
    const struct bytes tactics = entries_kept(dossier, bytes_of_buf(&text), TEXT_BYTES);
    return tactics;
}

static struct bytes values_text(struct dossier *dossier, const struct item *item) {
    SCOPED struct buf text = {0};
    for (size_t i = 0; i < item->observable_count && i < TITLE_VALUES; i++) {
        if (i > 0) buf_put_text(&text, ", ");
        observable_text(&text, item->observables[i]);
    }
    if (item->observable_count > TITLE_VALUES) buf_put_text(&text, ", …");
    const struct bytes values = arena_copy(&dossier->arena, bytes_of_buf(&text));
    return values;
}

/* A member of the MISP attribute that the object was made from; may be empty. */
static struct bytes attribute_string(const struct dossier_object *object, const char *key) {
    static const char *const path[] = {"extensions", MISP_EXTENSION, "attribute"};
    uint32_t at = object->subject->root;
    for (size_t i = 0; i < countof(path) && at; i++) at = jsontree_member(object->tree, at, bytes_of_text(path[i]));
    return at ? jsontree_string(object->tree, at, key) : bytes_of(NULL, 0);
}

/* "198.51.100.23:8443" for MISP's ip-dst|port and its like, whose port is no value. */
static struct bytes with_port(struct dossier *dossier, const struct dossier_object *object, struct bytes values) {
    const struct item *item = &object->answer->item;
    const struct bytes both = attribute_string(object, "value");
    const uint8_t *bar = both.size > 0 ? memchr(both.data, '|', both.size) : NULL;
    if (!bar || item->observable_count != 1 || !bytes_contain_text(attribute_string(object, "type"), "|port")) return values;
    const bool brackets = item->observables[0].kind == OBSERVABLE_IPV6;
    SCOPED struct buf text = {0};
    buf_put_text(&text, brackets ? "[" : "");
    buf_put(&text, values);
    buf_put_text(&text, brackets ? "]:" : ":");
    buf_put(&text, bytes_of(bar + 1, both.size - (size_t)(bar + 1 - both.data)));
    const struct bytes kept = arena_copy(&dossier->arena, bytes_of_buf(&text));
    return kept;
}

struct bytes entries_name_key(struct dossier *dossier, const struct dossier_entry *entry) {
    char room[SUBJECT_TERM_BYTES];
    const struct bytes term = subject_name_term(room, entry->code.size > 0 ? entry->code : entry->title);
    return term.size > 0 ? arena_copy(&dossier->arena, term) : entry->id;
}

struct dossier_entry *entries_new(struct dossier *dossier, const struct answer *answer, enum dossier_section section) {
    struct dossier_entry *grown = array_room(dossier->entries, dossier->count, &dossier->capacity, sizeof *grown);
    if (grown) dossier->entries = grown;
    if (!grown || dossier->count == DOSSIER_ENTRIES_MAX) {
        dossier->cut = true;
        return NULL;
    }
    struct dossier_entry *entry = &dossier->entries[dossier->count++];
    *entry = (struct dossier_entry){.section = section,
                                    .author = arena_copy(&dossier->arena, answer->author),
                                    .kind = "",
                                    .value_kind = "",
                                    .tlp = answer->tlp,
                                    .cursor = answer->cursor,
                                    .modified_ms = answer->item.modified_ms ? answer->item.modified_ms : answer->arrived_ms,
                                    .own = answer->evidence.own};
    return entry;
}

static void head_fill(struct dossier *dossier, struct dossier_entry *entry, const struct dossier_object *object) {
    SCOPED struct buf json = {0};
    answer_json(&json, object->answer);
    entry->json = json.failed ? bytes_of(NULL, 0) : arena_copy(&dossier->arena, bytes_of(json.data, json.size - 1));
    entry->key = bytes_of(NULL, 0);
}

struct dossier_entry *entries_add(struct dossier *dossier, const struct dossier_object *object, enum dossier_section section) {
    const struct item *item = &object->answer->item;
    const enum dossier_section own = entries_section(object);
    struct dossier_entry *entry = entries_new(dossier, object->answer, section);
    if (!entry) return NULL;
    const struct bytes name = STRING_OF(object, "name"), values = values_text(dossier, item);
    struct bytes text = STRING_OF(object, "description", "content", "explanation");
    if (text.size == 0) text = attribute_string(object, "comment");
    entry->key = entry->id = arena_copy(&dossier->arena, item->id);
    entry->type = arena_copy(&dossier->arena, item->type);
    /* A dossier lists values by themselves, a relationship as the word between its ends, and a remark with its whole text. */
    entry->title =
        own == DOSSIER_VALUE ? with_port(dossier, object, values) : STRING_OF(object, "relationship_type", "abstract", "opinion");
    struct title title;
    if (entry->title.size == 0 && (own != DOSSIER_REMARK || section == DOSSIER_HEAD))
        entry->title = bytes_of_text(title_of(&title, item));
    entry->title = entries_kept(dossier, entry->title, DOSSIER_TITLE_BYTES);
    if (text.size == 0 && own == DOSSIER_VALUE && values.size > 0) text = name;
    if (text.size == 0 && own == DOSSIER_FILE && name.size > 0) text = values;
    entry->text = entries_kept(dossier, text,
                               section == DOSSIER_HEAD     ? SIZE_MAX
                               : section == DOSSIER_REMARK ? REMARK_BYTES
                                                           : TEXT_BYTES);
    if (item->observable_count > 0) entry->kind = observable_kind_name(item->observables[0].kind);
    entry->value_kind = value_kind_of_item(item);
    if (item->observable_count == 1) entry->value = values;
    if (entry->value.size > 0 && own == DOSSIER_VALUE) entry->key = values;
    entry->code = entries_kept(dossier, object->subject->code, 32);
    if (own == DOSSIER_TECHNIQUE) entry->tactics = entries_tactics(dossier, object);
    if (own >= DOSSIER_ACTOR && own <= DOSSIER_TECHNIQUE) entry->key = entries_name_key(dossier, entry);
    if (own == DOSSIER_RELATIONSHIP) entry->source = entries_kept(dossier, STRING_OF(object, "source_ref"), ITEM_ID_BYTES_MAX);
    if (own == DOSSIER_RELATIONSHIP) entry->target = entries_kept(dossier, STRING_OF(object, "target_ref"), ITEM_ID_BYTES_MAX);
    entry->verdict = object->answer->verdict.value;
    entry->seen = object->answer->sightings.counts[SIGHTING_SEEN];
    entry->false_positive = object->answer->sightings.counts[SIGHTING_FALSE_POSITIVE];
    entry->revoked = item->revoked;
    if (section == DOSSIER_HEAD) head_fill(dossier, entry, object);
    return entry;
}
