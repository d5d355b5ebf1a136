#include "node/formats/stix/stixnaming.h"

#include "node/formats/markings/conditions.h"
#include "node/formats/markings/marklabel.h"

#include <stdio.h>
#include <string.h>

#define SHOWN_BYTES_MAX 200 /* size limit for showing an unknown "key: value" */
#define KEY_BYTES_MAX   64
/* flag for JSON keys whose content is observed data and never a marking (is_evidence); cached in one byte with the key's enum
   scheme_name */
#define EVIDENCE 0x80

/* True for header fields, document metadata and the like. They are observed data, not markings, whatever their names are. */
static bool is_evidence(struct bytes key) {
    static const char *const names[] = {"additional_header_fields", "document_info_dict", "exif_tags", "request_header",
                                        "environment_variables"};
    for (size_t i = 0; i < countof(names); i++)
        if (bytes_equal_text(key, names[i])) return true;
    return false;
}

void stixnaming_key(struct stixobject *object, struct bytes key, bool foreign) {
    struct stixnaming *naming = &object->naming;
    /* ignore the keys of JSON objects that are nested inside a property that states a classification, such as "tlp" */
    if (naming->depth > 0) return;
    int kind = foreign ? EVIDENCE : memo_find(&object->names, key);
    if (kind < 0) {
        kind = is_evidence(key) ? EVIDENCE : (int)scheme_name_of(key);
        memo_keep(&object->names, key, (uint8_t)kind);
    }
    naming->closed = kind == EVIDENCE;
    naming->name = naming->closed ? SCHEME_NAME_NONE : (enum scheme_name)kind;
    if (naming->name != SCHEME_NAME_NONE) naming->key = stixobject_hold(object, key);
}

static void labelled(struct stixobject *object) {
    if (object->labelled) return;
    object->labelled = true;
    object->label_marks = (struct marks){0};
}

/* Records that a property holds an unknown marking. A tag is recorded as it is; any other value together with its property's name
   ("x_acme_pap: pink"). */
static void not_understood(struct stixobject *object, struct bytes value) {
    char text[SHOWN_BYTES_MAX];
    struct bytes key = object->naming.key;
    if (object->label_bad.size > 0) return;
    if (object->naming.name == SCHEME_NAME_TAGS || key.size > KEY_BYTES_MAX) {
        object->label_bad = stixobject_hold(object, value);
        return;
    }
    size_t size = value.size < SHOWN_BYTES_MAX - KEY_BYTES_MAX - 3 ? value.size : SHOWN_BYTES_MAX - KEY_BYTES_MAX - 3;
    snprintf(text, sizeof text, "%.*s: %.*s", (int)key.size, (const char *)key.data, (int)size, (const char *)value.data);
    object->label_bad = arena_copy(object->arena, bytes_of_text(text));
    if (object->label_bad.size == 0) object->memory_short = true;
}

void stixnaming_string(struct stixobject *object, struct bytes value) {
    static const char id[] = "marking-definition--";
    struct stixnaming *naming = &object->naming;
    if (naming->name == SCHEME_NAME_NONE || value.size == 0) return;
    naming->text = true;
    if (naming->name == SCHEME_NAME_LEVEL && value.size > sizeof id && memcmp(value.data, id, sizeof id - 1) == 0) {
        naming->good = true;
        stixobject_marking(object, value);
        return;
    }
    labelled(object);
    bool judged_at_end = naming->object && naming->name <= SCHEME_NAME_LEVEL;
    struct bytes part;
    while (scheme_part(&value, &part)) {
        enum scheme_said said = scheme_value(naming->name, part, &object->label_marks, &object->label_tlp);
        if (said == SCHEME_GOOD) naming->good = true;
        if (said == SCHEME_UNKNOWN && !judged_at_end) not_understood(object, part);
    }
}

void stixnaming_scalar(struct stixobject *object, enum jsonwalk_scalar scalar, struct bytes number) {
    struct stixnaming *naming = &object->naming;
    if (naming->name == SCHEME_NAME_NONE || naming->name > SCHEME_NAME_LEVEL || naming->object) return;
    if (scalar == JSONWALK_NULL || scalar == JSONWALK_FALSE) return;
    labelled(object);
    not_understood(object, scalar == JSONWALK_NUMBER ? number : bytes_of_text("true"));
}

void stixnaming_open(struct stixobject *object, bool is_object) {
    struct stixnaming *naming = &object->naming;
    if (naming->depth == 0) {
        if (naming->name == SCHEME_NAME_NONE && !naming->closed) return;
        naming->depth = object->depth;
        naming->good = naming->text = naming->object = false;
    }
    naming->object |= is_object;
}

void stixnaming_close(struct stixobject *object) {
    struct stixnaming *naming = &object->naming;
    if (naming->depth > 0 && object->depth > naming->depth) return;
    bool level = naming->name != SCHEME_NAME_NONE && naming->name <= SCHEME_NAME_LEVEL;
    if (naming->depth > 0 && naming->object && level && naming->text && !naming->good) {
        labelled(object);
        not_understood(object, bytes_of_text("{...}"));
    }
    naming->depth = 0;
    naming->name = SCHEME_NAME_NONE;
    naming->closed = false;
}

void stixnaming_label(struct stixobject *object, struct bytes label) {
    if (memo_find(&object->free_labels, label) >= 0) return;
    labelled(object);
    /* the marks read from a label with conditions of use point into the label's text, so use a copy that lasts as long as the
       object */
    if (conditions_tag_is(label)) label = stixobject_hold(object, label);
    enum scheme_said said = marklabel_read(label, &object->label_marks, &object->label_tlp);
    if (said == SCHEME_OTHER) memo_keep(&object->free_labels, label, 1);
    if (said == SCHEME_UNKNOWN && object->label_bad.size == 0) object->label_bad = stixobject_hold(object, label);
}
