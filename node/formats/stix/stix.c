#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/stix.h"

#include "node/formats/text/foreign.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/values/observable.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/stix_core.h"
#include "node/formats/stix/person_record.h"

#include <stdlib.h>
#include <string.h>

static void refuse(struct stix *stix, const struct intake_place *place, const char *reason) {
    char id[ITEM_ID_BYTES_MAX + 1];
    const struct stix_value *value = &stix->object.values[STIX_ID];
    bool known = value->form == STIX_STRING && value->text.size > 0 && value->text.size < sizeof id;
    for (size_t i = 0; known && i < value->text.size; i++) known = value->text.data[i] > ' ' && value->text.data[i] <= '~';
    if (known) {
        memcpy(id, value->text.data, value->text.size);
        id[value->text.size] = 0;
    }
    stix->options->refuse(stix->options->context, place, known ? id : NULL, reason);
}

/* Reads a text into stix->object. Malformed JSON ends the input; valid JSON that is not accepted here is only refused (*taken
   false). */
static enum err read_object(struct stix *stix, struct bytes text, bool *taken) {
    struct jsonwalk_fault fault;
    arena_reset(&stix->arena);
    stixobject_init(&stix->object, text, &stix->arena, &stix->item);
    enum err error = jsonwalk_run(stix->walk, text, &stix->object, &fault);
    *taken = error == OK;
    if (error == OK || error == ERR_MEMORY) return error;
    struct intake_place place = json_locate(stix->json, fault.offset);
    refuse(stix, &place, fault.reason);
    return fault.malformed ? error : OK;
}

/* --- objects --- */

static struct markrefs_places places_of(const struct stixobject *object) {
    const struct stix_value *spec = &object->values[STIX_SPEC_VERSION];
    return (struct markrefs_places){.known = object->marking_refs_at > 0 || object->values[STIX_MARKING_REFS].form == STIX_ABSENT,
                                    .refs = object->marking_refs_at,
                                    .spec_said = spec->form == STIX_STRING,
                                    .spec_21 = bytes_equal_text(spec->text, "2.1"),
                                    .created = object->values[STIX_CREATED].form != STIX_ABSENT};
}

/* The text that is sealed and signed says the label that holds. One that would be too large by that stays as it was: exits add the label. */
static void label_write(struct stix *stix) {
    struct item *item = &stix->item;
    if (item->tlp == TLP_NONE) return;
    struct markrefs_places places = places_of(&stix->object);
    struct markrefs_label label = markrefs_label_of(item, item->tlp);
    if (markrefs_labelled(item->text, label, &places, NULL)) return;
    buf_clear(&stix->labelled);
    markrefs_put_at(&stix->labelled, item->text, label, &places, NULL);
    if (!stix->labelled.failed) item->text = bytes_of_buf(&stix->labelled);
}

/* Reads and judges; *taken false: there is nothing to take, and it was said why. */
static enum err judge(struct stix *stix, struct bytes text, const struct intake_place *place, bool *taken) {
    char reason[STIXRULES_REASON_BYTES];
    enum err error = read_object(stix, text, taken);
    if (error != OK || !*taken) return error;
    *taken = false;
    /* A bundle without objects holds nothing, which is no fault. */
    if (bytes_equal_text(stix->object.values[STIX_TYPE].text, "bundle") && stix->object.values[STIX_OBJECTS].form == STIX_ABSENT)
        return OK;
    bool typed = stix->object.values[STIX_TYPE].form != STIX_ABSENT;
    const char *foreign = typed ? NULL : foreign_file(text);
    if (foreign) {
        refuse(stix, place, foreign);
        return OK;
    }
    enum stixrules_verdict verdict = stixrules_judge(&stix->object, reason);
    bool definition = bytes_equal_text(stix->object.values[STIX_TYPE].text, "marking-definition");
    if (verdict == STIXRULES_REFUSE) refuse(stix, place, reason);
    if (verdict == STIXRULES_REFUSE) return stixlabel_hold_refused(stix);
    *taken = verdict == STIXRULES_TAKE;
    return *taken && definition ? stixlabel_learn(stix) : OK;
}

/* An object without a label waits until all who may hold it have come. */
static bool may_be_held(struct stix *stix) {
    if (!stixlabel_missing(stix)) return false;
    if (stix->containers < 0) stix->containers = !stix->options->containers || stix->options->containers(stix->options->context);
    return stix->containers;
}

/* *waits false: there is no room for more, and it must do with what is known now. */
static enum err set_aside(struct stix *stix, const struct intake_place *place, bool *waits) {
    enum err error = deferred_objects_add(&stix->aside, stix->object.text, place);
    *waits = error == OK;
    if (*waits && stix->object.refs.size > 0) stix->holders_wait = true;
    return error == ERR_LIMIT ? OK : error;
}

/* An alert is found under the value that it is about. */
static void alert_index(struct stix *stix) {
    struct item *item = &stix->item;
    struct observable *value = &item->observables[item->observable_count];
    const char *reason;
    if (!bytes_equal_text(item->type, "x-comity-alert") || item->observable_count > 0) return;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct bytes about = jsonpick_string(item->text, "about", room, sizeof room);
    if (about.size > 0) about = arena_copy(stix->object.arena, about);
    if (about.size == 0) return;
    enum err err = observable_of_list(value, about, stix->object.arena, &reason);
    if (err != OK) *value = (struct observable){OBSERVABLE_TEXT, about};
    item->observable_count++;
}

/* A person's record has the same observables whether it comes from a table, from MISP or from an export. */
static enum err person_index(struct stix *stix) {
    struct item *item = &stix->item;
    if (!bytes_equal_text(item->type, "identity")) return OK;
    struct person_record record;
    struct jsontree tree;
    enum err err = jsontree_init(&tree);
    if (err != OK) return err;
    const size_t before = item->observable_count;
    if (person_record_read(&record, item, &tree)) person_record_observe(&record, item);
    for (size_t i = before; i < item->observable_count; i++)
        if ((item->observables[i].value = arena_copy(stix->object.arena, item->observables[i].value)).size == 0) err = ERR_MEMORY;
    jsontree_free(&tree);
    return err;
}

static enum err finish(struct stix *stix, const struct intake_place *place) {
    struct intake_place shaped = *place;
    /* Recent objects refer to old definitions and identities. */
    const bool timeless = stix->item.modified_ms == 0 || bytes_equal_text(stix->item.type, "identity") ||
                          memmem(stix->item.type.data, stix->item.type.size, "-definition", strlen("-definition"));
    if (!timeless && intake_too_old(stix->options, stix->item.modified_ms, *place)) return OK;
    if (unknown_markings_report(&stix->unclear, place, stix->item.id)) return OK;
    shaped.shape = jsonwalk_shape(stix->walk);
    shaped.references = bytes_of_buf(&stix->object.references);
    shaped.listed = !stix->object.references.failed;
    stix->item.tlp = tlp_stricter(stix->item.tlp, stix->options->tlp);
    alert_index(stix);
    if (person_index(stix) != OK) return ERR_MEMORY;
    item_sort_observables(&stix->item);
    label_write(stix);
    return stix->options->accept(stix->options->context, &stix->item, &shaped);
}

static enum err take(struct stix *stix, struct bytes text, const struct intake_place *place) {
    bool taken, complete, waits = false;
    enum err error = judge(stix, text, place, &taken);
    if (error != OK || !taken) return error;
    error = stixlabel_collect(stix, &complete);
    if (error == OK && !stix->last && (!complete || may_be_held(stix))) {
        error = set_aside(stix, place, &waits);
        if (error != OK || waits) return error;
        if (may_be_held(stix)) {
            refuse(stix, place,
                   "it has no marking of its own, and the input is too large to look for a report or grouping that has one for it: "
                   "split the input, or mark the object");
            return OK;
        }
        stix->last = true;
        error = stixlabel_collect(stix, &complete);
        stix->last = false;
    }
    if (error == OK && !stix->last) error = stixlabel_hold(stix);
    return error == OK ? finish(stix, place) : error;
}

static enum err on_value(void *stix, struct bytes text, const struct intake_place *place) { return take(stix, text, place); }

/* --- those that waited --- */

/* One that holds others, and waited itself. */
static enum err holder_learn(void *context, struct bytes text, const struct intake_place *place) {
    struct stix *stix = context;
    bool taken, complete;
    enum err error = judge(stix, text, place, &taken);
    if (error != OK || !taken || stix->object.refs.size == 0) return error;
    stix->unclear.silent = true;
    error = stixlabel_collect(stix, &complete);
    stix->unclear.silent = false;
    return error == OK ? stixlabel_hold(stix) : error;
}

/* The stream has ended, normally or not: process the deferred objects with the information now available. */
static enum err waiting_take(struct stix *stix) {
    enum err error = OK;
    stix->last = true;
    if (!deferred_objects_empty(&stix->aside)) {
        if (stix->holders_wait) error = deferred_objects_each(&stix->aside, holder_learn, stix);
        if (error == OK) error = container_labels_settle(&stix->holders);
        if (error == OK) error = deferred_objects_each(&stix->aside, on_value, stix);
    }
    deferred_objects_free(&stix->aside);
    return error;
}

/* Of input that cannot be read further, what stood before the fault is delivered. */
static enum err ended(struct stix *stix, enum err error, bool end) {
    bool broken = error == ERR_SYNTAX || error == ERR_UTF8 || error == ERR_LIMIT || error == ERR_TRUNCATED;
    if (!(error == OK && end) && !broken) return error;
    enum err taken = waiting_take(stix);
    return taken == OK ? error : taken;
}

/* A bundle, or a TAXII envelope (which has no type). */
static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    struct stix *stix = context;
    bool taken;
    enum err error = read_object(stix, text, &taken);
    if (error != OK || !taken) return error;
    const struct stix_value *type = &stix->object.values[STIX_TYPE];
    bool bundle = type->form == STIX_ABSENT || (type->form == STIX_STRING && bytes_equal_text(type->text, "bundle"));
    if (complete && !bundle)
        refuse(stix, place, "type: an object with a list \"objects\" must be a bundle; its objects were read as if it were");
    *enter = bundle;
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *reason) {
    struct stix *stix = context;
    stix->options->refuse(stix->options->context, place, NULL, reason);
}

struct stix *stix_new(const struct intake_options *options, uint64_t offset_first) {
    struct stix *stix = calloc(1, sizeof *stix);
    if (stix == NULL) return NULL;
    struct json_handlers handlers = {.context = stix, .value = on_value, .shell = on_shell, .refuse = on_refuse};
    size_t bytes_max = options->object_bytes_max;
    if (bytes_max == 0 || bytes_max > ITEM_TEXT_BYTES_MAX) bytes_max = ITEM_TEXT_BYTES_MAX;
    stix->options = options;
    stix->unclear.options = options;
    stix->containers = -1;
    buf_init(&stix->labelled, ITEM_TEXT_BYTES_MAX);
    stix->json = json_new(&handlers, bytes_max, offset_first);
    stix->walk = jsonwalk_new(&stixobject_events);
    stix->reader = stixmarks_new();
    if (stix->json != NULL && stix->walk != NULL && stix->reader != NULL) return stix;
    stix_free(stix);
    return NULL;
}

void stix_free(struct stix *stix) {
    if (stix == NULL) return;
    json_free(stix->json);
    jsonwalk_free(stix->walk);
    stixmarks_free(stix->reader);
    markings_free(&stix->markings);
    buf_free(&stix->encoded);
    buf_free(&stix->labelled);
    stixobject_free(&stix->object);
    deferred_objects_free(&stix->aside);
    container_labels_free(&stix->holders);
    arena_free(&stix->arena);
    free(stix);
}

void stix_containers_only(struct stix *stix) {
    json_sieve(stix->json, "ject_refs"); /* of object_refs */
    stix->containers = 0;
}

enum err stix_feed(struct stix *stix, struct bytes chunk) { return ended(stix, json_feed(stix->json, chunk), false); }

enum err stix_finish(struct stix *stix) { return ended(stix, json_finish(stix->json), true); }

void stix_spare(struct stix *stix, const struct personal_rows *persons) { stix->persons = persons; }
