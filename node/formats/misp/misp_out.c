/* The part, its object and its head are put together as a small MISP event, which is read, judged and written by the same code as a
   file. So a copy has the text that `publish` gives the same attribute. */
#include "node/formats/misp/misp_out.h"

#include "node/base/contains.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/marklabel.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_context.h"
#include "node/formats/misp/misp_draft.h"
#include "node/formats/misp/misp_private.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/stix.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* What is known of a stored part, object or head. */
struct loaded {
    char id[MISP_ID_BYTES];
    bool found, corrected, lacking, mapped;
    enum tlp tlp, given;
    struct buf marks;
    struct buf members;    /* JSON, without the braces */
    struct buf references; /* of an object: JSON */
};

struct misp_out {
    struct misp_out_ask ask;
    struct misp_stored stored;
    struct misp_reader *reader;
    struct arena arena;
    struct loaded head, object, part;
    struct buf event, text, marks, encoded;
    struct misp_out *targets;      /* judges what references point to */
    bool of_targets;               /* this is such a one, so an object counts as a part */
    bool linked;                   /* `references` are those of `object` */
    struct buf references, chosen; /* of struct misp_reference: those that may go, and those that go with the last part */
    struct arena referenced;       /* their texts */
    /* Of the last part: */
    struct misp_thing thing;
    struct misp_event whole;
    struct misp_object its_object;
    struct misp_attribute attribute;
    struct misp_put put;
    bool closed; /* TLP:AMBER+STRICT is only the label under which it is kept */
    enum tlp tlp;
    struct marks terms;
    struct intake_options options;
    struct stix *stix;
    struct item item;
};

/* --- loading --- */

static void members_put(struct loaded *into, const struct jsontree *tree, const struct misp_thing *thing) {
    struct json_out json = json_out_of(&into->members);
    const uint32_t sightings = misp_member(tree, thing->closed, "Sighting");
    json_out_key(&json, "Tag");
    json_out_array(&json);
    JSONTREE_EACH (tag, tree, misp_member(tree, thing->closed, "Tag")) jsontree_out(&json, tree, tag);
    JSONTREE_EACH (tag, tree, misp_member(tree, thing->open, "Tag")) jsontree_out(&json, tree, tag);
    json_out_array_end(&json);
    if (sightings) jsontree_member_out(&json, tree, sightings);
    JSONTREE_EACH (node, tree, thing->open) {
        const struct jsontree_node *value = jsontree_at(tree, node);
        const bool nested = value->kind >= JSONTREE_ARRAY && !bytes_equal_text(value->key, "Orgc");
        if (!nested && value->kind != JSONTREE_NULL && !bytes_equal_text(value->key, "Tag") &&
            !bytes_equal_text(value->key, "content"))
            jsontree_member_out(&json, tree, node);
    }
}

static struct misp_thing load_begin(struct misp_out *out, struct loaded *into, const struct item *item) {
    buf_clear(&into->marks);
    buf_clear(&into->members);
    buf_clear(&into->references);
    buf_put(&into->marks, item->marks);
    snprintf(into->id, sizeof into->id, "%.*s", (int)item->id.size, (const char *)item->id.data);
    into->tlp = item->tlp;
    into->corrected = correction_may_be(item->text) && correction_made_ms(item->text) != 0;
    return misp_stored_part(&out->stored, item->text);
}

static void load_end(struct misp_out *out, struct loaded *into, struct misp_thing *thing) {
    const struct jsontree *tree = &out->stored.tree;
    struct json_out json = json_out_of(&into->references);
    misp_stored_closed(&out->stored, thing);
    const struct bytes group = misp_scalar(tree, misp_member(tree, thing->closed, "SharingGroup"), "uuid");
    const uint32_t references = misp_member(tree, thing->open, "ObjectReference");
    into->found = thing->open != 0;
    into->lacking = thing->lacking;
    into->mapped = group.size > 0 && out->ask.mapped && out->ask.mapped(out->ask.context, group);
    if (!tlp_parse(&into->given, misp_scalar(tree, thing->extension, "given"))) into->given = TLP_NONE;
    if (references) jsontree_out(&json, tree, references);
    members_put(into, tree, thing);
    out->stored.failed |= into->marks.failed || into->members.failed || into->references.failed;
}

static bool holder_load(struct misp_out *out, struct loaded *into, enum misp_form form, struct bytes uuid) {
    char id[MISP_ID_BYTES];
    misp_id(id, form, uuid);
    if (strcmp(id, into->id) == 0) return into->found;
    memcpy(into->id, id, sizeof id);
    into->found = out->linked = false;
    if (!out->ask.find(out->ask.context, bytes_of_text(id), &out->item)) return false;
    struct misp_thing thing = load_begin(out, into, &out->item);
    load_end(out, into, &thing);
    return into->found;
}

/* Reads the small event into out->whole, its_object and attribute. */
static enum err event_read(struct misp_out *out, bool in_object) {
    struct jsonwalk_fault fault;
    buf_clear(&out->event);
    buf_put_u8(&out->event, '{');
    buf_put(&out->event, bytes_of_buf(&out->head.members));
    if (in_object) buf_put_text(&out->event, ",\"Object\":[{");
    if (in_object) buf_put(&out->event, bytes_of_buf(&out->object.members));
    buf_put_text(&out->event, ",\"Attribute\":[{");
    buf_put(&out->event, bytes_of_buf(&out->part.members));
    buf_put_text(&out->event, in_object ? "}]}]}" : "}]}");
    const enum err err = out->event.failed ? ERR_MEMORY : misp_reader_run(out->reader, bytes_of_buf(&out->event), &fault);
    out->whole = *misp_reader_event(out->reader);
    if (err != OK || out->whole.attribute_count != 1 || out->whole.object_count != in_object) return err != OK ? err : ERR_FORMAT;
    out->attribute = out->whole.attributes[0];
    if (in_object) out->its_object = out->whole.objects[0];
    out->put = (struct misp_put){.event = &out->whole, .attribute = &out->attribute, .object = in_object ? &out->its_object : NULL};
    return OK;
}

/* --- judging --- */

static enum misp_form form_of(struct bytes id) {
    char made[MISP_ID_BYTES];
    enum misp_form form = MISP_INDICATOR;
    for (; form < MISP_FORM_COUNT; form++) {
        misp_id(made, form, stixid_uuid(id));
        if (bytes_equal_text(id, made)) break;
    }
    return form;
}

/* By what the extension says, which a part has also if an earlier release kept it without its event. */
static enum misp_stay role_of(const struct jsontree *tree, uint32_t extension) {
    const uint32_t said = misp_member(tree, extension, "attribute"), object = misp_member(tree, extension, "object");
    const struct misp_attribute attribute = {.type = misp_scalar(tree, said, "type"),
                                             .category = misp_scalar(tree, said, "category"),
                                             .relation = misp_scalar(tree, object, "object_relation")};
    return misp_role(&attribute, &(struct misp_object){.name = misp_scalar(tree, object, "name"),
                                                       .meta_category = misp_scalar(tree, object, "meta-category")});
}

bool misp_out_has_role(const struct item *part) {
    struct misp_stored stored = {0};
    if (jsontree_init(&stored.tree) != OK) return true;
    const bool has = role_of(&stored.tree, misp_stored_part(&stored, part->text).extension) != MISP_GOES || stored.failed;
    jsontree_free(&stored.tree);
    return has;
}

/* A distribution that the asker lifts counts as a community: TLP:AMBER at least. */
static void distribution_lift(struct misp_out *out, const struct loaded *of, struct bytes *distribution,
                              struct misp_outgoing *result) {
    const bool internal = bytes_equal_text(*distribution, "0"), grouped = bytes_equal_text(*distribution, "4");
    out->closed |= internal || grouped || of->corrected;
    result->internal |= internal;
    if (internal ? out->ask.wanted.internal : grouped && of->mapped) *distribution = bytes_of_text("1");
}

static enum err attribute_form(struct misp_out *out, bool stale) {
    const struct jsontree *tree = &out->stored.tree;
    const uint32_t said = misp_member(tree, out->thing.extension, "attribute");
    const char *invalid;
    out->attribute.value = misp_scalar(tree, said, "value");
    out->attribute.comment = misp_scalar(tree, said, "comment");
    if (out->attribute.comment.size == 0) out->attribute.comment = misp_scalar(tree, out->thing.root, "description");
    misp_put_begin(&out->put, out->ask.now_ms);
    out->put.to_ids &= !stale;
    return misp_form_find(&out->put, true, &out->arena, &invalid);
}

static void other_form(struct misp_out *out, enum misp_form form) {
    const struct jsontree *tree = &out->stored.tree;
    const struct misp_attribute all = out->attribute;
    out->attribute =
        (struct misp_attribute){.uuid = all.uuid, .timestamp = all.timestamp, .distribution = all.distribution, .tags = all.tags};
    if (form == MISP_REPORT) out->attribute.comment = misp_scalar(tree, out->thing.open, "content");
    out->put.form = form;
    out->put.name = misp_scalar(tree, out->thing.root, "name");
    misp_put_times(&out->put, out->ask.now_ms);
}

static enum tlp stored_label(const struct misp_out *out, enum tlp tlp) {
    return out->closed && tlp == TLP_AMBER_STRICT ? TLP_NONE : tlp;
}

/* Sets out->terms and out->tlp. Returns whether the part alone is marked as personal data. */
static bool terms_find(struct misp_out *out) {
    const struct loaded *const all[] = {&out->head, out->put.object ? &out->object : &out->head, &out->part};
    bool personal = false;
    out->terms = (struct marks){0};
    /* A tag that only the operator's answers explain may be what has given the label. */
    for (size_t i = 0; i < out->whole.tag_count; i++)
        out->closed &= marklabel_read(out->whole.all_tags[i].name, &(struct marks){0}, &(enum tlp){TLP_NONE}) != SCHEME_UNKNOWN;
    out->closed &= !all[0]->lacking && !all[1]->lacking && !all[2]->lacking;
    enum tlp least = out->head.given;
    for (size_t i = 0; i < countof(all); i++) {
        struct marks marks = {0};
        out->stored.failed |= all[i]->marks.size > 0 && marks_decode(&marks, bytes_of_buf(&all[i]->marks)) != OK;
        personal = marks.personal && !out->terms.personal && i > 0;
        marks.kept = marks.selector = bytes_of(NULL, 0);
        unknown_markings_merge(&out->terms, &marks);
        least = tlp_stricter(least, stored_label(out, all[i]->tlp));
    }
    (void)misp_label_of(&out->put, misp_tags_tlp(&out->whole, out->whole.tags), least, &(bool){false});
    out->tlp = tlp_stricter(out->put.tlp, least);
    buf_clear(&out->marks);
    out->stored.failed |= !marks_empty(&out->terms) && marks_write(&out->marks, &out->terms) != OK;
    return personal;
}

static enum err loaded_judge(struct misp_out *out, enum misp_form form, bool stale, struct misp_outgoing *result) {
    const struct misp_wanted *wanted = &out->ask.wanted;
    struct misp_put *put = &out->put;
    enum misp_form holder = form;
    out->closed = misp_draft_is(&out->whole);
    distribution_lift(out, &out->head, &out->whole.distribution, result);
    if (put->object) distribution_lift(out, &out->object, &out->its_object.distribution, result);
    distribution_lift(out, &out->part, &out->attribute.distribution, result);
    if (form > MISP_OTHER) other_form(out, form);
    const enum err err = form > MISP_OTHER ? OK : attribute_form(out, stale);
    result->stay = terms_find(out) ? MISP_PERSON : misp_leaving(put, wanted, out->ask.now_ms, &holder);
    if (result->stay == MISP_GOES && misp_member(&out->stored.tree, out->thing.closed, "value")) result->stay = MISP_UNSOUND;
    memcpy(result->holder,
           holder == MISP_HEAD     ? out->head.id
           : holder == MISP_OBJECT ? out->object.id
                                   : out->part.id,
           MISP_ID_BYTES);
    misp_id(result->id, put->form, stixid_uuid(bytes_of_text(out->part.id)));
    result->tlp = out->tlp;
    if (out->thing.file.size > 0 && out->thing.file.size < sizeof result->file && (form == MISP_REPORT || wanted->files))
        memcpy(result->file, out->thing.file.data, out->thing.file.size);
    return err;
}

enum err misp_out_judge(struct misp_out *out, const struct item *part, struct misp_outgoing *result) {
    const struct jsontree *tree = &out->stored.tree;
    const enum misp_form form = form_of(part->id);
    *result = (struct misp_outgoing){.stay = MISP_NO_PART};
    if (!bytes_contain_text(part->text, MISP_EXTENSION)) return OK;
    jsontree_clear(&out->stored.tree);
    arena_reset(&out->arena);
    out->thing = load_begin(out, &out->part, part);
    const bool stale = form <= MISP_OTHER && out->ask.stale && out->ask.stale(out->ask.context, part);
    const uint32_t extension = out->thing.extension;
    const struct bytes object = form == MISP_OBJECT ? stixid_uuid(bytes_of_text(out->part.id))
                                                    : misp_scalar(tree, misp_member(tree, extension, "object"), "uuid");
    enum err err = OK;
    if (role_of(tree, extension) != MISP_GOES) {
        result->stay = role_of(tree, extension);
    } else if (form >= MISP_REST || (form == MISP_OBJECT && !out->of_targets)) {
        result->stay = extension ? MISP_NO_COPY : MISP_NO_PART;
    } else if (out->thing.open) {
        load_end(out, &out->part, &out->thing);
        const bool found =
            holder_load(out, &out->head, MISP_HEAD, misp_scalar(tree, misp_member(tree, extension, "event"), "uuid")) &&
            (object.size == 0 || holder_load(out, &out->object, MISP_OBJECT, object));
        err = found ? event_read(out, object.size > 0) : ERR_NOT_FOUND;
        result->stay = MISP_UNSOUND;
        if (err == OK) err = loaded_judge(out, form, stale, result);
    }
    return err == ERR_MEMORY || out->stored.failed ? ERR_MEMORY : OK;
}

/* --- references --- */

/* Finds the part with this UUID, and judges it. Sets no result if there is none. */
static enum err target_judge(struct misp_out *out, struct bytes uuid, struct misp_outgoing *result) {
    char id[MISP_ID_BYTES];
    for (int form = MISP_OBJECT; form >= MISP_INDICATOR; form--) {
        misp_id(id, (enum misp_form)form, uuid);
        if (out->ask.find(out->ask.context, bytes_of_text(id), &out->item)) return misp_out_judge(out->targets, &out->item, result);
    }
    return OK;
}

/* An object's references to parts of its event that every reader of the head gets too. */
static enum err references_find(struct misp_out *out) {
    const struct jsontree *tree = &out->stored.tree;
    struct misp_outgoing head, target;
    SCOPED struct buf marks = {0};
    out->linked = true;
    buf_clear(&out->references);
    arena_reset(&out->referenced);
    if (out->object.references.size <= strlen("[]")) return OK;
    if (!out->targets && !(out->targets = misp_out_new(&out->ask))) return ERR_MEMORY;
    out->targets->of_targets = true;
    if (!out->ask.find(out->ask.context, bytes_of_text(out->head.id), &out->item)) return OK;
    enum err err = misp_out_judge(out->targets, &out->item, &head);
    buf_put(&marks, bytes_of_buf(&out->targets->marks));
    const uint32_t list = misp_stored_parse(&out->stored, bytes_of_buf(&out->object.references));
    JSONTREE_EACH (node, tree, list) {
        const struct bytes uuid = misp_scalar(tree, node, "referenced_uuid"), type = misp_scalar(tree, node, "relationship_type");
        const uint32_t deleted = misp_member(tree, node, "deleted");
        if (err != OK || out->references.size == MISP_OBJECT_REFERENCES_MAX * sizeof(struct misp_reference)) break;
        if (!uuid_valid(uuid) || type.size > MISP_ID_BYTES ||
            (deleted && (jsontree_at(tree, deleted)->kind == JSONTREE_TRUE || misp_yes(jsontree_at(tree, deleted)->text))))
            continue;
        target.stay = MISP_UNSOUND;
        err = target_judge(out, uuid, &target);
        if (target.stay != MISP_GOES || target.tlp > head.tlp || strcmp(out->targets->head.id, out->head.id) != 0 ||
            !bytes_equal(bytes_of_buf(&marks), bytes_of_buf(&out->targets->marks)))
            continue;
        const struct misp_reference reference = {.target = arena_copy(&out->referenced, uuid),
                                                 .type = arena_copy(&out->referenced, type),
                                                 .uuid = arena_copy(&out->referenced, misp_scalar(tree, node, "uuid")),
                                                 .comment = arena_copy(&out->referenced, misp_scalar(tree, node, "comment")),
                                                 .to_object = out->targets->put.form == MISP_OBJECT};
        buf_put_raw(&out->references, &reference, sizeof reference);
        marks.failed |= reference.target.size == 0;
    }
    err = marks.failed || out->references.failed ? ERR_MEMORY : err;
    return err;
}

/* The stored part lists the references that go without texts, as many as its object has room for. */
static void references_set(struct misp_out *out) {
    const struct jsontree *tree = &out->stored.tree;
    const struct misp_reference *all = (const void *)out->references.data;
    struct hashtable listed = {0};
    size_t of_texts = 0;
    buf_clear(&out->chosen);
    JSONTREE_EACH (node, tree, misp_member(tree, out->thing.extension, "object_references")) {
        const struct bytes object = misp_scalar(tree, node, "object_uuid");
        const uint64_t key = hashtable_hash(object.size > 0 ? object : misp_scalar(tree, node, "attribute_uuid"));
        out->stored.failed |= hashtable_note(&listed, key) == ERR_MEMORY;
    }
    for (size_t i = 0; i < out->references.size / sizeof *all; i++)
        if (hashtable_find(&listed, hashtable_hash(all[i].target)) ||
            (out->ask.wanted.texts && of_texts++ < MISP_OBJECT_REFERENCES_LEAST))
            buf_put_raw(&out->chosen, &all[i], sizeof *all);
    hashtable_free(&listed);
    out->stored.failed |= out->chosen.failed;
    out->whole.references = (void *)out->chosen.data;
    out->its_object.references = (struct misp_span){0, out->chosen.size / sizeof *all};
}

/* --- making --- */

/* The stored labels are the tags that may leave. The label of a correction replaces weaker ones. The caller frees the result; null
   without memory. */
static struct misp_tag *tags_set(struct misp_out *out) {
    const struct jsontree *tree = &out->stored.tree;
    const uint32_t labels = misp_member(tree, out->thing.root, "labels");
    const struct misp_span given = out->attribute.tags;
    const bool corrected = out->head.corrected || (out->put.object && out->object.corrected);
    size_t count = 0,
           of_event = misp_timestamp_ms(misp_scalar(tree, misp_member(tree, out->thing.extension, "event"), "tags")) / 1000;
    JSONTREE_EACH (label, tree, labels) count++;
    struct misp_tag *tags = calloc(given.count + count + 1, sizeof *tags);
    if (!tags) return NULL;
    struct misp_tag *next = tags + given.count;
    JSONTREE_EACH (label, tree, labels) {
        const struct bytes name = jsontree_at(tree, label)->text;
        const bool outdone = corrected && misp_tag_tlp(name) != TLP_NONE && misp_tag_tlp(name) < out->tlp;
        *next++ = (struct misp_tag){.name = outdone ? bytes_of_text(misp_label_tag(out->tlp)) : name, .leaves = true};
    }
    if (of_event > count) of_event = count;
    if (given.count > 0) memcpy(tags, out->whole.all_tags + given.first, given.count * sizeof *tags);
    out->whole.all_tags = tags;
    out->whole.tags = (struct misp_span){given.count + count - of_event, of_event};
    /* Those that the attribute has in common with its event are not among its labels. */
    for (size_t i = 0; i < given.count; i++) tags[i].leaves &= misp_context_has_tag(&out->whole, out->whole.tags, tags[i].name);
    out->attribute.tags = (struct misp_span){0, out->whole.tags.first};
    out->its_object.tags = (struct misp_span){0};
    return tags;
}

/* The stored marks have what the operator's answers said of its tags, so they take the place of those that were just read. */
static enum err on_item(void *context, const struct item *item, const struct intake_place *) {
    struct misp_out *out = context;
    SCOPED struct buf text = {0};
    out->item = *item;
    out->item.marks = bytes_of_buf(&out->marks);
    buf_put(&text, item->text);
    conditions_put(&text, 0, out->item.marks);
    out->item.text = bytes_of_buf(&text);
    if (item->tlp == TLP_NONE) out->item.tlp = TLP_AMBER_STRICT;
    out->stored.failed |= text.failed;
    if (item_encode(&out->encoded, &out->item) != OK) buf_clear(&out->encoded);
    return OK;
}

static void on_refuse(void *, const struct intake_place *, const char *, const char *) {}
static bool on_containers(void *) { return false; }

/* Makes the item of out->text. */
static enum err item_make(struct misp_out *out, struct misp_outgoing *result) {
    out->options = (struct intake_options){.now_ms = out->ask.now_ms,
                                           .tlp = result->tlp,
                                           .marks = &out->terms,
                                           .context = out,
                                           .accept = on_item,
                                           .refuse = on_refuse,
                                           .containers = on_containers};
    buf_clear(&out->encoded);
    if (!out->stix) out->stix = stix_new(&out->options, 0);
    const enum err err = out->stix && !out->text.failed ? stix_feed(out->stix, bytes_of_buf(&out->text)) : ERR_MEMORY;
    buf_clear(&out->text);
    if (err == OK && item_decode(&out->item, bytes_of_buf(&out->encoded)) == OK)
        result->item = &out->item;
    else
        result->stay = MISP_UNSOUND;
    return err == ERR_MEMORY || out->stored.failed ? ERR_MEMORY : OK;
}

enum err misp_out_make(struct misp_out *out, const struct item *part, struct misp_outgoing *result) {
    const struct jsontree *tree = &out->stored.tree;
    char file[MISP_ID_BYTES + 2];
    struct buf clusters = {0};
    struct json_out json = json_out_of(&clusters);
    enum err err = misp_out_judge(out, part, result);
    if (err == OK && result->stay == MISP_GOES && out->put.object && !out->linked) err = references_find(out);
    if (err != OK || result->stay != MISP_GOES) return err;
    if (out->put.object) references_set(out);
    const uint32_t named = misp_member(tree, out->thing.extension, "galaxy_clusters");
    if (named) jsontree_member_out(&json, tree, named);
    out->put.clusters = bytes_of_buf(&clusters);
    out->put.parts = bytes_of(file, result->file[0] ? (size_t)snprintf(file, sizeof file, "\"%s\"", result->file) : 0);
    struct misp_tag *tags = tags_set(out);
    out->text.failed |= !tags || clusters.failed;
    if (tags) misp_put_part(&out->text, &out->put, stixid_uuid(bytes_of_text(out->part.id)));
    free(tags);
    buf_free(&clusters);
    return item_make(out, result);
}

enum err misp_out_content(struct misp_out *out, const struct item *content, struct misp_outgoing *result) {
    *result = (struct misp_outgoing){.tlp = tlp_stricter(out->tlp, stored_label(out, content->tlp))};
    snprintf(result->id, sizeof result->id, "%.*s", (int)content->id.size, (const char *)content->id.data);
    markrefs_strip(&out->text, content->text);
    return item_make(out, result);
}

struct misp_out *misp_out_new(const struct misp_out_ask *ask) {
    struct misp_out *out = calloc(1, sizeof *out);
    if (!out) return NULL;
    out->ask = *ask;
    out->stored.find = ask->find;
    out->stored.context = ask->context;
    out->reader = misp_reader_new();
    if (out->reader && jsontree_init(&out->stored.tree) == OK) return out;
    misp_reader_free(out->reader);
    free(out);
    return NULL;
}

void misp_out_free(struct misp_out *out) {
    if (!out) return;
    struct loaded *const loaded[] = {&out->head, &out->object, &out->part};
    for (size_t i = 0; i < countof(loaded); i++) {
        buf_free(&loaded[i]->marks);
        buf_free(&loaded[i]->members);
        buf_free(&loaded[i]->references);
    }
    struct buf *const bufs[] = {&out->event, &out->text, &out->marks, &out->encoded, &out->references, &out->chosen};
    for (size_t i = 0; i < countof(bufs); i++) buf_free(bufs[i]);
    misp_out_free(out->targets);
    misp_reader_free(out->reader);
    stix_free(out->stix);
    jsontree_free(&out->stored.tree);
    arena_free(&out->arena);
    arena_free(&out->referenced);
    free(out);
}
