/* The own archive as the MISP events that it was made from (node/formats/misp/misp_archive.h), with their creators, distributions
   and local tags. It is for the agency's own MISP or its next node, and for nobody else. */
#include "node/export/export_misp.h"

#include "node/base/hashtable.h"
#include "node/base/texts.h"
#include "node/export/misp_tags.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/input.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

/* A stored object. Its views are the export's. */
struct part {
    struct bytes event, type, id, text, marks;
    enum tlp tlp;
    size_t number; /* in the order of arrival */
};

struct archive {
    struct part *parts;
    size_t count, room;
    struct hashtable ids;
    struct item item;
};

/* A part of the event under way, in the tree. */
struct thing {
    const struct part *part;
    uint32_t root, extension, members[2]; /* open and closed */
    struct bytes object;                  /* the UUID of its object, or its own if it is one */
};

struct writing {
    struct export *work;
    struct archive *archive;
    struct jsontree tree;
    struct json_out json;
    struct hashtable tagged; /* the names of the event's tags */
    bool headless;
};

static void part_keep(struct export *work, const struct answer *answer) {
    const struct item *item = &answer->item;
    uint8_t room[UUID_CHARS];
    struct archive *archive = export_state(work, sizeof *archive);
    const struct bytes event = property_event(item->text, room);
    const bool content = bytes_equal_text(item->type, "file") || bytes_equal_text(item->type, "artifact");
    /* A sighting or a person also stands in its attribute. */
    if (event.size == 0 && !content && !bytes_equal_text(item->type, "sighting") && !bytes_equal_text(item->type, "opinion"))
        export_leave_out(work, EXPORT_OTHER_TYPE, item->id);
    if ((event.size == 0 && !content) || bytes_equal_text(item->type, "identity")) return;
    struct part *parts = archive ? array_room(archive->parts, archive->count, &archive->room, sizeof *parts) : NULL;
    export_out(work)->failed |= !parts;
    if (!parts) return;
    archive->parts = parts;
    parts[archive->count] = (struct part){.event = export_keep(work, bytes_lowered(room, event)),
                                          .type = export_keep(work, item->type),
                                          .id = export_keep(work, item->id),
                                          .text = export_keep(work, item->text),
                                          .marks = export_keep(work, item->marks),
                                          .tlp = answer->tlp,
                                          .number = archive->count};
    export_out(work)->failed |= parts[archive->count++].text.size != item->text.size;
}

static const struct part *part_find(const struct archive *archive, struct bytes id) {
    size_t index;
    for (const void *at = NULL; hashtable_index_next(&archive->ids, hashtable_hash(id), &at, &index);)
        if (bytes_equal(archive->parts[index].id, id)) return &archive->parts[index];
    return NULL;
}

static const struct item *item_of(struct archive *archive, const struct part *part) {
    archive->item.type = part->type;
    archive->item.text = part->text;
    archive->item.marks = part->marks;
    archive->item.tlp = part->tlp;
    return &archive->item;
}

/* --- reading the parts of one event --- */

static uint32_t member(const struct writing *writing, uint32_t object, const char *key) {
    const bool is_object = object && jsontree_at(&writing->tree, object)->kind == JSONTREE_OBJECT;
    return is_object ? jsontree_member(&writing->tree, object, bytes_of_text(key)) : 0;
}

static struct bytes string(const struct writing *writing, uint32_t object, const char *key) {
    const uint32_t node = member(writing, object, key);
    return node ? jsontree_at(&writing->tree, node)->text : bytes_of(NULL, 0);
}

static uint32_t parsed(struct writing *writing, struct bytes text) {
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    writing->json.out->failed |= jsontree_add(&writing->tree, text, &root, &fault) != OK;
    return writing->json.out->failed ? 0 : root;
}

static uint32_t extension_of(const struct writing *writing, uint32_t root) {
    return member(writing, member(writing, root, "extensions"), MISP_EXTENSION);
}

/* The first stored one of the extension's `parts` that has this type; null: there is none. */
static const struct part *part_of(const struct writing *writing, uint32_t extension, const char *type) {
    JSONTREE_EACH (node, &writing->tree, member(writing, extension, "parts")) {
        const struct part *part = part_find(writing->archive, jsontree_at(&writing->tree, node)->text);
        if (part && bytes_equal_text(part->type, type)) return part;
    }
    return NULL;
}

/* False: it is not whole, and is counted as left out. */
static bool file_read(struct writing *writing, const struct part *whole, struct file_content *file) {
    enum err err = file_content_take(file, item_of(writing->archive, whole));
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&file->ids));
    for (uint32_t i = 0; err == OK && i < file->count; i++) {
        const struct part *part = part_find(writing->archive, pack_read_str(&ids));
        if (part) err = file_content_take(file, item_of(writing->archive, part));
    }
    writing->json.out->failed |= err != OK;
    if (err == OK && file_content_whole(file)) return true;
    export_leave_out(writing->work, EXPORT_UNSOUND, whole->id);
    return false;
}

static uint32_t closed_read(struct writing *writing, const struct part *rest) {
    const uint32_t extension = extension_of(writing, parsed(writing, rest->text));
    const struct part *large = part_of(writing, extension, "file");
    struct file_content file = {0};
    struct buf text = {0};
    uint32_t members = member(writing, extension, "rest");
    if (large && file_read(writing, large, &file)) {
        buf_put_format(&text, "{%.*s}", (int)file.content.size, (const char *)file.content.data);
        members = parsed(writing, bytes_of_buf(&text));
    }
    buf_free(&text);
    file_content_free(&file);
    return members;
}

static struct thing thing_read(struct writing *writing, const struct part *part) {
    struct thing thing = {.part = part, .root = parsed(writing, part->text)};
    thing.extension = extension_of(writing, thing.root);
    thing.members[0] = member(writing, thing.extension, "rest");
    thing.object = bytes_equal_text(part->type, "x-misp-object")
                       ? string(writing, thing.members[0], "uuid")
                       : string(writing, member(writing, thing.extension, "object"), "uuid");
    const struct part *rest = part_of(writing, thing.extension, "x-misp-rest");
    if (rest) thing.members[1] = closed_read(writing, rest);
    return thing;
}

/* --- writing them --- */

static uint64_t tag_hash(const struct writing *writing, uint32_t tag) {
    uint8_t room[256];
    const struct bytes name = string(writing, tag, "name");
    return hashtable_hash(name.size <= sizeof room ? bytes_lowered(room, name) : name);
}

/* The tags that it had, and one for each of its terms that no tag states. */
static void tags_put(struct writing *writing, const struct thing *thing, bool head) {
    const uint32_t tags[] = {member(writing, thing->members[1], "Tag"), member(writing, thing->members[0], "Tag")};
    struct buf text = {0}, list = {0};
    struct json_out terms = json_out_of(&text), json = json_out_of(&list);
    struct hashtable own = {0}, *known = head ? &writing->tagged : &own;
    for (size_t i = 0; i < 2; i++)
        JSONTREE_EACH (tag, &writing->tree, tags[i]) {
            jsontree_out(&json, &writing->tree, tag);
            list.failed |= hashtable_note(known, tag_hash(writing, tag)) == ERR_MEMORY;
        }
    json_out_object(&terms);
    misp_tags(&terms, item_of(writing->archive, thing->part), thing->part->tlp, &(struct misp_own_tags){0});
    json_out_object_end(&terms);
    const uint32_t stated = member(writing, parsed(writing, bytes_of_buf(&text)), "Tag");
    JSONTREE_EACH (tag, &writing->tree, stated) {
        if (!writing->headless && misp_tag_labels(string(writing, tag, "name"), "tlp:")) continue;
        const uint64_t hash = tag_hash(writing, tag);
        if (!hashtable_find(&writing->tagged, hash) && hashtable_note(known, hash) == OK) jsontree_out(&json, &writing->tree, tag);
    }
    if (tags[0] || tags[1] || list.size > 0) {
        json_out_key(&writing->json, "Tag");
        json_out_array(&writing->json);
        buf_put(writing->json.out, bytes_of_buf(&list));
        json_out_array_end(&writing->json);
    }
    writing->json.out->failed |= list.failed;
    hashtable_free(&own);
    buf_free(&text);
    buf_free(&list);
}

/* Opens the thing's JSON object, and writes its members. */
static void members_put(struct writing *writing, const struct thing *thing) {
    json_out_object(&writing->json);
    for (size_t i = 0; i < 2; i++)
        JSONTREE_EACH (node, &writing->tree, thing->members[i])
            if (!bytes_equal_text(jsontree_at(&writing->tree, node)->key, "Tag"))
                jsontree_member_out(&writing->json, &writing->tree, node);
}

static void data_put(struct writing *writing, const struct part *part) {
    struct file_content file = {0};
    const bool whole = file_read(writing, part, &file);
    const size_t size = sodium_base64_ENCODED_LEN(file.content.size, sodium_base64_VARIANT_ORIGINAL);
    char *text = whole ? malloc(size) : NULL;
    writing->json.out->failed |= whole && !text;
    if (text) sodium_bin2base64(text, size, file.content.data, file.content.size, sodium_base64_VARIANT_ORIGINAL);
    if (text) json_out_keys(&writing->json, KEY("data", text));
    free(text);
    file_content_free(&file);
}

static void attribute_put(struct writing *writing, const struct thing *thing) {
    const uint32_t said = member(writing, thing->extension, "attribute");
    const struct bytes value = string(writing, said, "value"), remark = string(writing, said, "comment");
    const struct bytes comment = remark.size > 0 ? remark : string(writing, thing->root, "description");
    members_put(writing, thing);
    json_out_keys(&writing->json, KEY_IF(value.size > 0, KEY("value", value)), KEY_IF(comment.size > 0, KEY("comment", comment)));
    const struct part *file = part_of(writing, thing->extension, "file");
    if (file) data_put(writing, file);
    tags_put(writing, thing, false);
    json_out_object_end(&writing->json);
}

static bool is_a(const struct thing *thing, const char *type) { return bytes_equal_text(thing->part->type, type); }
static bool is_attribute(const struct writing *writing, const struct thing *thing) {
    return thing->members[0] && member(writing, thing->extension, "attribute");
}

/* Each object comes before its attributes. */
static int thing_order(const void *one, const void *other) {
    const struct thing *a = one, *b = other;
    const int order = bytes_compare(a->object, b->object), kinds = is_a(b, "x-misp-object") - is_a(a, "x-misp-object");
    return order ? order : kinds ? kinds : (a->part->number > b->part->number) - (a->part->number < b->part->number);
}

/* Writes the list "Object". The attributes that it takes lose their members, so that they are not written again. */
static void objects_put(struct writing *writing, struct thing *things, size_t count) {
    json_out_key(&writing->json, "Object");
    json_out_array(&writing->json);
    for (struct thing *object = things; object < things + count; object++) {
        if (!is_a(object, "x-misp-object")) continue;
        members_put(writing, object);
        if (member(writing, object->members[0], "Tag") || member(writing, object->members[1], "Tag"))
            tags_put(writing, object, false);
        json_out_key(&writing->json, "Attribute");
        json_out_array(&writing->json);
        for (struct thing *each = object + 1; each < things + count && bytes_equal(each->object, object->object); each++) {
            if (is_attribute(writing, each)) attribute_put(writing, each);
            each->members[0] = 0;
        }
        json_out_array_end(&writing->json);
        json_out_object_end(&writing->json);
    }
    json_out_array_end(&writing->json);
}

/* A filter may have left the head out. Then nothing says who else may have the event. */
static void head_put(struct writing *writing, const struct thing *head, const struct thing *any) {
    writing->headless = !head;
    hashtable_clear(&writing->tagged);
    if (!head) {
        const uint32_t said = member(writing, any->extension, "event");
        json_out_object(&writing->json);
        json_out_keys(&writing->json, KEY("uuid", string(writing, said, "uuid")), KEY("info", string(writing, said, "info")),
                      KEY("distribution", "0"));
        return;
    }
    members_put(writing, head);
    tags_put(writing, head, true);
    json_out_key(&writing->json, "EventReport");
    json_out_array(&writing->json);
    JSONTREE_EACH (node, &writing->tree, member(writing, head->extension, "parts")) {
        const struct part *part = part_find(writing->archive, jsontree_at(&writing->tree, node)->text);
        if (!part || !bytes_equal_text(part->type, "x-misp-report")) continue;
        const struct thing report = thing_read(writing, part);
        members_put(writing, &report);
        if (member(writing, report.members[0], "Tag") || member(writing, report.members[1], "Tag"))
            tags_put(writing, &report, false);
        json_out_object_end(&writing->json);
    }
    json_out_array_end(&writing->json);
}

static void event_put(struct writing *writing, const struct part *parts, size_t count) {
    struct thing *things = calloc(count, sizeof *things);
    const struct thing *head = NULL;
    writing->json.out->failed |= !things;
    if (!things) return;
    jsontree_clear(&writing->tree);
    for (size_t i = 0; i < count; i++) things[i] = thing_read(writing, &parts[i]);
    qsort(things, count, sizeof *things, thing_order);
    for (size_t i = 0; i < count; i++)
        if (is_a(&things[i], MISP_HEAD_TYPE)) head = &things[i];
    json_out_object(&writing->json);
    json_out_key(&writing->json, "Event");
    head_put(writing, head, things);
    objects_put(writing, things, count);
    json_out_key(&writing->json, "Attribute");
    json_out_array(&writing->json);
    for (size_t i = 0; i < count; i++)
        if (is_attribute(writing, &things[i])) attribute_put(writing, &things[i]);
    json_out_array_end(&writing->json);
    json_out_object_end(&writing->json);
    json_out_object_end(&writing->json);
    free(things);
}

static int part_order(const void *one, const void *other) {
    const struct part *a = one, *b = other;
    const int order = bytes_compare(a->event, b->event);
    return order ? order : (a->number > b->number) - (a->number < b->number);
}

static void events_put(struct export *work) {
    struct archive *archive = export_state(work, sizeof *archive);
    struct buf text = {0};
    struct writing writing = {.work = work, .archive = archive, .json = json_out_of(&text)};
    if (!archive || jsontree_init(&writing.tree) != OK) {
        export_out(work)->failed = true;
        return;
    }
    if (archive->count > 1) qsort(archive->parts, archive->count, sizeof *archive->parts, part_order);
    for (size_t i = 0; i < archive->count; i++)
        text.failed |= !hashtable_index_add(&archive->ids, hashtable_hash(archive->parts[i].id), i);
    buf_put_text(export_out(work), "{\"response\":[");
    for (size_t first = 0, end = 0; first < archive->count && !text.failed; first = end) {
        while (end < archive->count && bytes_equal(archive->parts[end].event, archive->parts[first].event)) end++;
        if (archive->parts[first].event.size == 0) continue;
        event_put(&writing, archive->parts + first, end - first);
        buf_put_u8(&text, '\n');
        export_put_long(work, bytes_of_buf(&text));
        if (!text.failed) buf_clear(&text);
    }
    buf_put_text(export_out(work), "]}\n");
    export_out(work)->failed |= text.failed;
    buf_free(&text);
    hashtable_free(&writing.tagged);
    jsontree_free(&writing.tree);
}

static void archive_release(void *state) {
    struct archive *archive = state;
    free(archive->parts);
    hashtable_free(&archive->ids);
}

const struct export_format export_misp_archive = {
    .name = "misp",
    .summary = "the own archive of MISP events",
    .object = part_keep,
    .tail = events_put,
    .release = archive_release,
};
