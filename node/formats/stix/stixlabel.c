#include "node/formats/markings/markdefs.h"
#include "node/formats/stix/stix_core.h"
#include "node/formats/stix/personal_rows.h"

enum err stixlabel_learn(struct stix *stix) {
    const struct stixobject *object = &stix->object;
    struct stixmarks_definition definition;
    struct bytes type = object->values[STIX_DEFINITION_TYPE].text;
    enum stixmarks_result result = stixmarks_define(stix->reader, object->text, type, &stix->arena, &definition);
    if (result == STIXMARKS_NO_MEMORY) return ERR_MEMORY;
    const struct marking_said said = {&definition.marks, definition.tlp, definition.title, result == STIXMARKS_GOOD};
    enum err err = markings_add(&stix->markings, object->values[STIX_ID].text, &said);
    /* too many marking-definitions is no error: this one is not stored, and objects that refer to it have an unknown marking */
    return err == ERR_LIMIT ? OK : err;
}

static void marks_add(struct stix *stix, const struct marks *more) { unknown_markings_merge(&stix->marks, more); }

static void unknown_add(struct stix *stix, struct bytes name, struct bytes id) {
    unknown_markings_add(&stix->unclear, name, id, &stix->marks, &stix->item.tlp);
}

/* A STIX granular marking covers only the part of an object that its selector names, but here it labels the whole object. Records
   that selector in the object's marks. */
static void selector_set(struct stix *stix, struct bytes selector) {
    struct marks part = {.selector = selector};
    if (selector.size == 0 || selector.size > MARKS_TEXT_BYTES_MAX) part.selector = bytes_of_text("of a granular marking");
    marks_add(stix, &part);
}

/* Adds the meaning of a marking that the object refers to. False if its marking-definition has not arrived yet. */
static bool referred_add(struct stix *stix, const struct stix_marking *marking) {
    const struct marking_entry *entry = markings_find(&stix->markings, marking->id);
    struct marks marks = {.pap = markdefs_pap_of(marking->id)};
    if (marks.pap != PAP_NONE) {
        marks_add(stix, &marks);
        return true;
    }
    if (!entry && !stix->last) return false;
    if (!entry && markdefs_statement(marking->id)) return true;
    if (!entry || !entry->understood || marks_decode(&marks, entry->encoded) != OK) {
        unknown_add(stix, entry ? entry->title : bytes_of(NULL, 0), marking->id);
    } else {
        marks_add(stix, &marks);
        stix->item.tlp = tlp_stricter(stix->item.tlp, entry->tlp);
    }
    bool says = !entry || entry->encoded.size > 0 || entry->tlp != TLP_NONE || !entry->understood;
    if (marking->selector.size > 0 && says) selector_set(stix, marking->selector);
    return true;
}

static enum err extension_add(struct stix *stix) {
    struct marks marks;
    struct bytes what;
    enum stixmarks_result result = stixmarks_read(stix->reader, stix->object.text, &stix->arena, &marks, &what);
    if (result == STIXMARKS_NO_MEMORY) return ERR_MEMORY;
    if (result == STIXMARKS_GOOD)
        marks_add(stix, &marks);
    else
        unknown_add(stix, what, bytes_of(NULL, 0));
    return OK;
}

/* Adds the labels that the object inherits from the reports and other containers that refer to it. */
static void inherited_label_add(struct stix *stix) {
    struct container_label label;
    struct marks marks;
    if (stix->holders.full)
        marks_add(stix, &(struct marks){.unknown = bytes_of_text("of too many reports and the like: split the input")});
    if (stix->holders.full || !container_labels_find(&stix->holders, stix->item.id, &label)) return;
    stix->item.tlp = tlp_stricter(stix->item.tlp, label.tlp);
    if (label.unsure.size > 0) {
        unknown_add(stix, label.unsure, label.unsure_id);
    } else if (marks_decode(&marks, label.marks) == OK) {
        marks_add(stix, &marks);
    }
}

static enum err marks_put(struct stix *stix) {
    if (marks_empty(&stix->marks)) return OK;
    buf_clear(&stix->encoded);
    enum err err = marks_write(&stix->encoded, &stix->marks);
    if (err == ERR_RANGE || err == ERR_TOO_BIG) {
        buf_clear(&stix->encoded);
        err = marks_write(&stix->encoded, &(struct marks){.unknown = bytes_of_text("with a value out of range")});
    }
    stix->item.marks = bytes_of_buf(&stix->encoded);
    return err;
}

bool stixlabel_missing(const struct stix *stix) {
    return stix->item.tlp == TLP_NONE && !bytes_equal_text(stix->item.type, "marking-definition");
}

enum err stixlabel_collect(struct stix *stix, bool *complete) {
    struct stixobject *object = &stix->object;
    bool held = stix->last && stixlabel_missing(stix) && (stix->holders.inherited.count || stix->holders.full);
    *complete = true;
    stix->item.marks = bytes_of(NULL, 0);
    stix->unclear.count = 0;
    if (!stix->options->marks && !object->labelled && !object->extended && object->marking_count == 0 && !held &&
        object->tlp_granular <= object->tlp_object)
        return OK;
    stix->unclear.source =
        object->values[STIX_CREATED_BY].form == STIX_STRING ? object->values[STIX_CREATED_BY].text : stix->options->source;
    stix->marks = stix->options->marks ? *stix->options->marks : (struct marks){0};
    if (stix->persons && personal_rows_spare_object(stix->persons, &stix->item)) stix->marks.personal = false;
    const struct bytes basis = stix->marks.legal_basis, case_ref = stix->marks.case_ref;
    if (stix->options->basis_yields) stix->marks.legal_basis = bytes_of(NULL, 0);
    if (stix->options->case_yields) stix->marks.case_ref = bytes_of(NULL, 0);
    for (size_t i = 0; i < object->marking_count; i++)
        if (!referred_add(stix, &object->markings[i])) *complete = false;
    if (!*complete) return OK;
    if (object->markings_full) unknown_add(stix, bytes_of_text("beyond the 64th"), bytes_of(NULL, 0));
    if (object->labelled) marks_add(stix, &object->label_marks);
    if (object->label_bad.size > 0) unknown_add(stix, object->label_bad, bytes_of(NULL, 0));
    if (object->tlp_granular > tlp_stricter(object->tlp_object, stix->options->tlp)) selector_set(stix, object->tlp_selector);
    bool definition = bytes_equal_text(object->values[STIX_TYPE].text, "marking-definition");
    enum err err = object->extended && !definition ? extension_add(stix) : OK;
    /* Check again that the object has no label, since a marking-definition may have given it one. Only then does it inherit its
       containers' labels. */
    if (held && stixlabel_missing(stix)) inherited_label_add(stix);
    if (stix->marks.unknown.size == 0 && stix->marks.legal_basis.size == 0) stix->marks.legal_basis = basis;
    if (stix->marks.unknown.size == 0 && stix->marks.case_ref.size == 0) stix->marks.case_ref = case_ref;
    return err == OK ? marks_put(stix) : err;
}

static enum err hold(struct stix *stix, struct bytes id, const struct container_label *label, bool own) {
    const struct buf *refs = &stix->object.refs;
    if (refs->failed) return ERR_MEMORY;
    return container_labels_add(&stix->holders, id, (const uint64_t *)(const void *)refs->data, refs->size / sizeof(uint64_t),
                                label, own);
}

enum err stixlabel_hold(struct stix *stix) {
    struct container_label label = {.tlp = stix->item.tlp};
    SCOPED struct buf encoded = {0};
    enum err err = OK;
    if (stix->object.refs.size == 0) return OK;
    if (stix->item.marks.size > 0) {
        /* The objects in a container, such as a report, inherit its marks, except three: its Admiralty grades, the selector of its
           granular marking, and the mark that says who receives sightings. */
        struct marks marks = stix->marks;
        marks.grade_count = 0;
        marks.sightings = 0;
        marks.selector = bytes_of(NULL, 0);
        if (!marks_empty(&marks)) err = marks_write(&encoded, &marks);
        label.marks = bytes_of_buf(&encoded);
    }
    if (stix->unclear.count > 0) {
        label.unsure = stix->unclear.list[0].name;
        label.unsure_id = stix->unclear.list[0].id;
    }
    if (err == OK) err = hold(stix, stix->item.id, &label, stix->item.tlp != TLP_NONE);
    return err;
}

enum err stixlabel_hold_refused(struct stix *stix) {
    const struct stixobject *object = &stix->object;
    SCOPED struct buf encoded = {0};
    struct container_label label = {.tlp = tlp_stricter(object->tlp_object, tlp_stricter(object->tlp_granular, object->label_tlp))};
    if (object->refs.size == 0) return OK;
    enum err err = OK;
    if (object->marking_malformed || object->marking_bad.data) {
        err = marks_write(&encoded, &(struct marks){.unknown = bytes_of_text("of a report or the like that was refused")});
        label.marks = bytes_of_buf(&encoded);
    }
    if (err == OK) err = hold(stix, object->values[STIX_ID].text, &label, true);
    return err;
}
