/* Asks the engine for a dossier's objects: the heads, what refers to them, and what all these refer to. */
#include "node/apps/console/requests.h"
#include "gossip/records/list_id.h"
#include "node/apps/console/dossier/entries.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/properties.h"
#include "node/formats/json/jsontree_out.h"

#include <stdlib.h>
#include <string.h>

#define REQUESTS_MAX 160
#define ROUNDS       3 /* a report lists a relationship, whose end is an observation of an observable */

struct gathering;
typedef void object_take(struct gathering *gathering, const struct dossier_object *object);

struct gathering {
    struct dossier *dossier;
    dossier_ask *ask;
    void *context;
    object_take *take;
    struct answer_reader reader;
    struct jsontree tree;
    struct bytes id;
    enum subject_class class; /* the class of the first object that the dossier is about */
    /* the indices, among the dossier's entries, of the objects that the dossier is about, and their number */
    size_t places[DOSSIER_HEADS_MAX], heads;
    size_t requests;
    size_t room; /* no request is sent once the dossier has so many entries */
    bool copies; /* the shared copies of kept objects are asked for too */
    struct dossier_tags tags;
    struct dossier_objects objects;
    /* Arrays of struct bytes. `names`: the index terms for the names of the dossier's subject; `wanted`: ids of objects still to
       fetch; `asked`: ids that were requested already. */
    struct buf names, wanted, asked;
    struct buf tagged; /* the terms of the tags that have one of those names */
    enum err err;
};

static void list_add(struct gathering *gathering, struct buf *list, struct bytes text) {
    const struct bytes kept = arena_copy(&gathering->dossier->arena, text);
    if (kept.size > 0) buf_put_raw(list, &kept, sizeof kept);
    if (list->failed) gathering->err = ERR_MEMORY;
}
static struct bytes *list_items(const struct buf *list) { return (struct bytes *)(void *)list->data; }
static size_t list_count(const struct buf *list) { return list->size / sizeof(struct bytes); }
static void list_sort(struct buf *list) {
    if (list->size > 0) qsort(list->data, list_count(list), sizeof(struct bytes), entries_bytes_compare);
}
static bool sorted_has(const struct buf *list, struct bytes text) {
    return list->size > 0 && bsearch(&text, list->data, list_count(list), sizeof text, entries_bytes_compare);
}

/* --- requests --- */

static enum err frame_take(void *context, const struct frame *frame) {
    struct gathering *gathering = context;
    struct subject subject;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&gathering->reader, frame->body) : ERR_FORMAT;
    if (err == OK && subject_read(&subject, &gathering->tree, &gathering->reader.answer.item))
        gathering->take(gathering, &(struct dossier_object){&gathering->reader.answer, &subject, &gathering->tree});
    return err;
}

/* Passes each object under these terms of the index to `take`. `kind` is 0 for ids, else OBSERVABLE_TEXT. */
static void fetch(struct gathering *gathering, enum observable_kind kind, const struct bytes *terms, size_t count,
                  object_take *take) {
    struct observable values[DOSSIER_ASKED_MAX];
    SCOPED struct buf list = {0};
    gathering->take = take;
    for (size_t at = 0, size; at < count && gathering->err == OK; at += size) {
        struct told_gathered told = {0};
        size = count - at < DOSSIER_ASKED_MAX ? count - at : DOSSIER_ASKED_MAX;
        for (size_t i = 0; i < size; i++) values[i] = (struct observable){kind, terms[at + i]};
        buf_clear(&list);
        const struct schema_list asked = observables_list(&list, values, size);
        do {
            if (gathering->requests++ >= REQUESTS_MAX || gathering->dossier->count >= gathering->room) {
                gathering->dossier->cut = true;
                break;
            }
            const struct link_question question = {ASK(DOSSIER, ask_gather, told.before, asked, !gathering->copies),
                                                   TOLD(told_gathered, &told), .part = frame_take, .context = gathering};
            if (!gathering->ask(gathering->context, &question)) gathering->err = ERR_CLOSED;
            gathering->dossier->cut |= told.cut;
        } while (told.before != 0 && gathering->err == OK);
    }
}

/* --- what is done with an object --- */

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    struct gathering *gathering = context;
    if (kind == REFERENCE_PROPERTY && references_is_id(id)) list_add(gathering, &gathering->wanted, id);
}

static void references_want(struct gathering *gathering, const struct dossier_object *object) {
    if (references_each(object->answer->item.text, on_reference, gathering) == ERR_MEMORY) gathering->err = ERR_MEMORY;
}

static void part_add(struct gathering *gathering, const struct dossier_object *object, enum dossier_section section) {
    if (!entries_add(gathering->dossier, object, section)) return;
    if (section == DOSSIER_RELATIONSHIP || section == DOSSIER_UNSHOWN) references_want(gathering, object);
}

static void on_name(void *context, struct bytes name) {
    char room[SUBJECT_TERM_BYTES];
    list_add(context, &((struct gathering *)context)->names, subject_name_term(room, name));
    list_add(context, &((struct gathering *)context)->tagged, subject_tag_term(room, name));
}

/* An event stands among the mentions of a vulnerability that is its attribute, and of what its tags name. */
static void event_mention(struct gathering *gathering, const struct dossier_object *object) {
    struct property_event_names event;
    char id[MISP_ID_BYTES];
    property_event_names(&event, object->answer->item.text);
    if (event.uuid.size == 0) return;
    misp_id(id, MISP_HEAD, event.uuid);
    /* Thousands of an event's attributes may have the tag. */
    for (size_t i = gathering->dossier->count; i-- > 0;) {
        const struct dossier_entry *known = &gathering->dossier->entries[i];
        if (known->section == DOSSIER_MENTION && bytes_equal_text(known->id, id) && known->tlp == object->answer->tlp &&
            bytes_equal(known->author, object->answer->author))
            return;
    }
    struct dossier_entry *entry = entries_new(gathering->dossier, object->answer, DOSSIER_MENTION);
    if (!entry) return;
    entry->key = entry->id = arena_copy(&gathering->dossier->arena, bytes_of_text(id));
    entry->type = bytes_of_text(SUBJECT_EVENT_TYPE);
    entry->title = entries_kept(gathering->dossier, event.title, DOSSIER_TITLE_BYTES);
}

static struct dossier_entry *head_add(struct gathering *gathering, const struct dossier_object *object) {
    struct dossier_entry *head = NULL;
    if (gathering->heads < DOSSIER_HEADS_MAX) head = entries_add(gathering->dossier, object, DOSSIER_HEAD);
    gathering->dossier->cut |= !head;
    if (!head) return NULL;
    const size_t place = gathering->places[gathering->heads++] = gathering->dossier->count - 1;
    list_add(gathering, &gathering->asked, head->id);
    entries_tags_add(gathering->dossier, &gathering->tags, object, bytes_of(NULL, 0));
    if (!object->subject->event) references_want(gathering, object);
    if (object->subject->class == SUBJECT_OTHER) event_mention(gathering, object);
    return &gathering->dossier->entries[place];
}

/* Techniques of different catalogues share names, so only their codes say that two are the same. */
static void head_take(struct gathering *gathering, const struct dossier_object *object) {
    const struct subject *subject = object->subject;
    if (!bytes_equal(object->answer->item.id, gathering->id) || !head_add(gathering, object)) return;
    gathering->class = subject->event ? SUBJECT_NONE : subject->class;
    if (gathering->class == SUBJECT_TECHNIQUE || gathering->class == SUBJECT_OTHER)
        on_name(gathering, subject->code);
    else if (gathering->class > SUBJECT_REPORT)
        subject_names(subject, object->tree, on_name, gathering);
    JSONTREE_EACH (source, object->tree, jsontree_member(object->tree, subject->root, bytes_of_text("external_references")))
        if (bytes_equal_text(jsontree_string(object->tree, source, "source_name"), SUBJECT_CLUSTER_SOURCE))
            on_name(gathering, jsontree_string(object->tree, source, "external_id"));
}

struct comparing {
    struct bytes term;
    bool same;
};

static void on_compared(void *context, struct bytes name) {
    struct comparing *comparing = context;
    char room[SUBJECT_TERM_BYTES];
    comparing->same |= comparing->term.size > 0 && bytes_equal(subject_name_term(room, name), comparing->term);
}

/* Adds an object to those that the dossier is about if it names the same subject: the main name of one must be the name or an alias
   of the other. A shared alias alone is too weak, because vendors delimit threat groups differently. */
static void namesake_take(struct gathering *gathering, const struct dossier_object *object) {
    const struct subject *subject = object->subject;
    char own[SUBJECT_TERM_BYTES], other[SUBJECT_TERM_BYTES];
    if (subject->class != gathering->class || bytes_equal(subject->id, gathering->id) || object->answer->item.revoked) return;
    const bool coded = subject->class == SUBJECT_TECHNIQUE || subject->class == SUBJECT_OTHER;
    struct comparing comparing = {subject_name_term(own, gathering->dossier->entries[0].title), false};
    if (!coded) subject_names(subject, object->tree, on_compared, &comparing);
    if (comparing.same || sorted_has(&gathering->names, subject_name_term(other, coded ? subject->code : subject->title)))
        (void)head_add(gathering, object);
}

struct tagging {
    const struct gathering *gathering;
    bool named;
};

static void on_tag(void *context, struct bytes name) {
    struct tagging *tagging = context;
    tagging->named |= sorted_has(&tagging->gathering->names, subject_name_term((char[SUBJECT_TERM_BYTES]){0}, name));
}

/* Only the subject's own names count, and not those of its namesakes: synonyms of synonyms would join different actors. */
static void tagged_take(struct gathering *gathering, const struct dossier_object *object) {
    struct tagging tagging = {gathering, false};
    subject_tagged(object->subject, object->tree, gathering->class, on_tag, &tagging);
    if (tagging.named) event_mention(gathering, object);
}

/* A vulnerability is a subject of its own, and also an attribute of its event. */
static void vulnerability_take(struct gathering *gathering, const struct dossier_object *object) {
    char id[MISP_ID_BYTES];
    misp_id(id, MISP_HEAD, property_event(object->answer->item.text, (uint8_t[UUID_CHARS]){0}));
    if (object->subject->class == SUBJECT_OTHER && bytes_equal_text(gathering->id, id)) part_add(gathering, object, DOSSIER_OTHER);
}

/* Each agency's newest attribute of a MISP event stands for the event. */
static void attribute_take(struct gathering *gathering, const struct dossier_object *object) {
    struct dossier *dossier = gathering->dossier;
    struct dossier_entry *head = NULL;
    if (!object->subject->event) vulnerability_take(gathering, object);
    if (!object->subject->event || !bytes_equal(object->subject->id, gathering->id) ||
        bytes_equal_text(object->answer->item.type, MISP_REST_TYPE))
        return;
    for (size_t i = 0; i < gathering->heads && !head; i++)
        if (bytes_equal(dossier->entries[gathering->places[i]].author, object->answer->author))
            head = &dossier->entries[gathering->places[i]];
    if (!head && (head = head_add(gathering, object))) {
        const struct dossier_entry event = {.id = arena_copy(&dossier->arena, gathering->id),
                                            .type = bytes_of_text(SUBJECT_EVENT_TYPE),
                                            .title = arena_copy(&dossier->arena, object->subject->title),
                                            .author = head->author,
                                            .kind = "",
                                            .value_kind = "",
                                            .json = head->json,
                                            .cursor = head->cursor,
                                            .modified_ms = head->modified_ms,
                                            .own = head->own};
        *head = event;
    }
    if (head && object->answer->tlp > head->tlp) head->tlp = object->answer->tlp;
    const size_t part = dossier->count;
    part_add(gathering, object, entries_section(object));
    if (dossier->count == part) return;
    entries_tags_add(dossier, &gathering->tags, object, dossier->entries[part].id);
    entries_object_add(dossier, &gathering->objects, object, part);
}

/* A kept event is acted on by its head, which therefore comes first. */
static void kept_head_take(struct gathering *gathering, const struct dossier_object *object) {
    if (list_is_author(object->answer->agency_id.data) && bytes_equal(object->answer->item.id, gathering->id))
        (void)head_add(gathering, object);
}

static void referrer_take(struct gathering *gathering, const struct dossier_object *object) {
    const enum dossier_section section = entries_section(object);
    if (sorted_has(&gathering->asked, object->answer->item.id)) return;
    if (section == DOSSIER_REPORT) part_add(gathering, object, DOSSIER_MENTION);
    if (section == DOSSIER_REMARK || (section == DOSSIER_RELATIONSHIP && !object->answer->item.revoked))
        part_add(gathering, object, section);
}

static void listed_take(struct gathering *gathering, const struct dossier_object *object) {
    part_add(gathering, object, entries_section(object));
}

/* Fills in the id and the tactics of dossier entries that come from tags, which have neither, from a stored object of a catalogue
   such as ATT&CK. The catalogue's author does not become a source of the entry. */
static void catalogue_take(struct gathering *gathering, const struct dossier_object *object) {
    const struct subject *subject = object->subject;
    char room[SUBJECT_TERM_BYTES];
    const struct bytes key = subject_name_term(room, subject->code.size > 0 ? subject->code : subject->title);
    for (size_t i = 0; i < gathering->tags.count; i++) {
        struct dossier_entry *tag = &gathering->dossier->entries[gathering->tags.places[i]];
        if (tag->section != entries_section(object) || tag->id.size > 0 || !bytes_equal(tag->key, key)) continue;
        tag->id = arena_copy(&gathering->dossier->arena, subject->id);
        if (tag->tactics.size == 0) tag->tactics = entries_tactics(gathering->dossier, object);
    }
}

/* --- the steps --- */

/* Fetches the wanted ids that were not asked for before, and counts those that do not come. */
static void wanted_fetch(struct gathering *gathering) {
    struct dossier *dossier = gathering->dossier;
    SCOPED struct buf ids = {0}, come = {0};
    const size_t before = dossier->count;
    list_sort(&gathering->wanted);
    list_sort(&gathering->asked);
    const struct bytes *wanted = list_items(&gathering->wanted);
    for (size_t i = 0; i < list_count(&gathering->wanted); i++)
        if ((i == 0 || !bytes_equal(wanted[i], wanted[i - 1])) && !sorted_has(&gathering->asked, wanted[i]))
            buf_put_raw(&ids, &wanted[i], sizeof *wanted);
    buf_clear(&gathering->wanted);
    buf_put(&gathering->asked, bytes_of_buf(&ids));
    fetch(gathering, 0, list_items(&ids), list_count(&ids), listed_take);
    for (size_t i = before; i < dossier->count; i++) buf_put_raw(&come, &dossier->entries[i].id, sizeof(struct bytes));
    list_sort(&come);
    for (size_t i = 0; i < list_count(&ids) && !dossier->cut; i++) dossier->missing += !sorted_has(&come, list_items(&ids)[i]);
    if (ids.failed || come.failed || gathering->asked.failed) gathering->err = ERR_MEMORY;
}

static void tags_complete(struct gathering *gathering) {
    SCOPED struct buf keys = {0};
    for (size_t i = 0; i < gathering->tags.count; i++)
        list_add(gathering, &keys, gathering->dossier->entries[gathering->tags.places[i]].key);
    fetch(gathering, OBSERVABLE_TEXT, list_items(&keys), list_count(&keys), catalogue_take);
}

static void gather(struct gathering *gathering) {
    const struct bytes id = gathering->id;
    if (id.size > strlen(REFERENCES_EVENT) && memcmp(id.data, REFERENCES_EVENT, strlen(REFERENCES_EVENT)) == 0) {
        fetch(gathering, 0, &id, 1, kept_head_take);
        fetch(gathering, OBSERVABLE_TEXT, &id, 1, attribute_take);
    } else {
        struct bytes heads[DOSSIER_HEADS_MAX];
        fetch(gathering, 0, &id, 1, head_take);
        list_sort(&gathering->names);
        fetch(gathering, OBSERVABLE_TEXT, list_items(&gathering->names), list_count(&gathering->names), namesake_take);
        list_sort(&gathering->asked);
        for (size_t i = 0; i < gathering->heads; i++) heads[i] = gathering->dossier->entries[gathering->places[i]].id;
        /* Objects that refer to the subject may fill only half of the dossier, to leave room for the objects at the other ends of
           relationships. */
        gathering->room = DOSSIER_ENTRIES_MAX / 2;
        /* A kept report or event and its copy merge into one mention, whose sources show that it was shared. */
        gathering->copies = true;
        fetch(gathering, OBSERVABLE_TEXT, heads, gathering->heads, referrer_take);
        fetch(gathering, OBSERVABLE_TEXT, list_items(&gathering->tagged), list_count(&gathering->tagged), tagged_take);
        gathering->copies = false;
        gathering->room = DOSSIER_ENTRIES_MAX;
    }
    for (int round = 0; round < ROUNDS; round++) wanted_fetch(gathering);
    tags_complete(gathering);
}

enum err dossier_gather(struct dossier *out, struct bytes id, dossier_ask *ask, void *context) {
    if (!references_is_id(id)) return ERR_NOT_FOUND;
    struct gathering *gathering = calloc(1, sizeof *gathering);
    if (!gathering) return ERR_MEMORY;
    gathering->dossier = out;
    gathering->ask = ask;
    gathering->context = context;
    gathering->id = id;
    gathering->room = DOSSIER_ENTRIES_MAX;
    gathering->err = answer_reader_init(&gathering->reader);
    if (gathering->err == OK) gathering->err = jsontree_init(&gathering->tree);
    gather(gathering);
    enum err err = gathering->err == OK && gathering->heads == 0 ? ERR_NOT_FOUND : gathering->err;
    if (err == OK && !entries_merge(out)) err = ERR_MEMORY;
    answer_reader_free(&gathering->reader);
    jsontree_free(&gathering->tree);
    buf_free(&gathering->names);
    buf_free(&gathering->tagged);
    buf_free(&gathering->wanted);
    buf_free(&gathering->asked);
    free(gathering);
    return err;
}
