#include "node/formats/misp/misp_archive.h"

#include "crypto/hash.h"
#include "gossip/codec/pack.h"
#include "node/base/contains.h"
#include "node/base/texts.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/misp/misp_draft.h"
#include "node/formats/misp/misp_private.h"
#include "node/formats/misp/misp_stored.h"
#include "node/formats/stix/file_bundle.h"
#include "node/formats/stix/stix.h"
#include "node/formats/markings/marklabel.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#define EXTENSION        "extensions." MISP_EXTENSION
#define NAME_BYTES_MAX   256
#define PACKED_BYTES_MAX (160 * 1024)                  /* leaves room in a block for the rest of a part */
#define TEXT_BYTES_MAX   (ITEM_TEXT_BYTES_MAX * 2 / 5) /* a rule stands twice in its part */
#define NO_CONTENT       "the content of attachments and samples, which this export lacks: ask MISP with withAttachments"

/* Lists of keys; each has a space at both ends. */
static const char DROPPED[] = " id event_id object_id attribute_id referenced_id tag_id galaxy_id galaxy_cluster_id user_id old_id "
                              "event_tag_id attribute_tag_id event_creator_email email RelatedEvent RelatedAttribute Attribute "
                              "Object EventReport ";
static const char AS_THEY_ARE[] = " meta Org Orgc Organisation ";
static const char OPEN[] = " uuid type category to_ids timestamp distribution deleted disable_correlation object_relation value "
                           "first_seen last_seen comment name description meta-category template_uuid template_version content "
                           "info date publish_timestamp first_publication published analysis threat_level_id extends_uuid locked "
                           "proposal_email_lock attribute_count protected sighting_timestamp org_id orgc_id sharing_group_id Org "
                           "Orgc ObjectReference ";

static bool among(const char *keys, struct bytes key) {
    for (const char *at = keys, *end; (end = strchr(at + 1, ' ')); at = end)
        if (bytes_equal(bytes_of(at + 1, (size_t)(end - at - 1)), key)) return true;
    return false;
}

/* Does the text fit into an object, and that into a block? */
static bool fits(struct bytes text) {
    if (text.size <= PACKED_BYTES_MAX || text.size > TEXT_BYTES_MAX) return text.size <= PACKED_BYTES_MAX;
    uLongf size = PACKED_BYTES_MAX;
    uint8_t *room = malloc(size);
    const bool packed = room && compress2(room, &size, text.data, text.size, Z_BEST_SPEED) == Z_OK;
    free(room);
    return packed;
}

/* Is the member there, and does it say this? MISP writes true, 1 or "1". */
static bool says(const struct jsontree *tree, uint32_t object, const char *key, bool yes) {
    const uint32_t node = misp_member(tree, object, key);
    return node && (jsontree_at(tree, node)->kind == (yes ? JSONTREE_TRUE : JSONTREE_FALSE) ||
                    bytes_equal_text(jsontree_at(tree, node)->text, yes ? "1" : "0"));
}

/* --- the event's tree --- */

struct place {
    uint64_t key;
    uint32_t node;
};

static enum err nodes_note(struct misp_archive *archive, uint32_t holder, const char *key) {
    enum err err = OK;
    JSONTREE_EACH (node, &archive->tree, misp_member(&archive->tree, holder, key)) {
        struct place *place =
            hashtable_put(&archive->nodes, sizeof *place, hashtable_hash(misp_scalar(&archive->tree, node, "uuid")));
        if (!place) return ERR_MEMORY;
        place->node = node;
        if (err == OK && holder == archive->event) err = nodes_note(archive, node, "Attribute");
    }
    return err;
}

static uint32_t node_of(const struct misp_archive *archive, struct bytes uuid) {
    const struct place *place = hashtable_find(&archive->nodes, hashtable_hash(uuid));
    return place ? place->node : 0;
}

static enum err tree_read(struct misp_archive *archive, struct bytes text) {
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    jsontree_clear(&archive->tree);
    hashtable_clear(&archive->nodes);
    enum err err = jsontree_add(&archive->tree, text, &root, &fault);
    if (err != OK) return err;
    if (misp_member(&archive->tree, root, "response")) root = misp_member(&archive->tree, root, "response");
    if (misp_member(&archive->tree, root, "Event")) root = misp_member(&archive->tree, root, "Event");
    archive->event = uuid_valid(misp_scalar(&archive->tree, root, "uuid")) ? root : 0;
    buf_clear(&archive->reports);
    JSONTREE_EACH (report, &archive->tree, misp_member(&archive->tree, archive->event, "EventReport"))
        if (uuid_valid(misp_scalar(&archive->tree, report, "uuid")))
            buf_put(&archive->reports, misp_scalar(&archive->tree, report, "uuid"));
    err = archive->reports.failed ? ERR_MEMORY : nodes_note(archive, archive->event, "Attribute");
    return err == OK ? nodes_note(archive, archive->event, "Object") : err;
}

/* Does an earlier event of this input have a part with this UUID? Then that was told. */
static bool is_taken(struct misp *misp, const struct misp_put *put) {
    struct owner {
        uint64_t key, event;
    };
    uint8_t room[UUID_CHARS];
    const uint64_t event = hashtable_hash(bytes_lowered(room, put->event->uuid));
    struct owner *owner =
        hashtable_put(&misp->archive.taken, sizeof *owner, hashtable_hash(bytes_lowered(room, put->attribute->uuid)));
    misp->text.failed |= !owner;
    if (owner && owner->event == 0) owner->event = event;
    if (!owner || owner->event == event) return false;
    misp_refuse(misp, put->attribute->uuid, MISP_UUID_TAKEN);
    misp->refused = true;
    return true;
}

enum err misp_archive_open(struct misp *misp, struct bytes text) {
    struct misp_archive *archive = &misp->archive;
    archive->draft = misp_draft_is(misp_reader_event(misp->reader)) && !misp->options->misp_drafts;
    const enum err err = archive->tree.walk ? OK : jsontree_init(&archive->tree);
    return err == OK ? tree_read(archive, text) : err;
}

void misp_archive_free(struct misp_archive *archive) {
    if (archive->tree.walk) jsontree_free(&archive->tree);
    hashtable_free(&archive->nodes);
    hashtable_free(&archive->taken);
    struct buf *const all[] = {&archive->open, &archive->closed, &archive->parts, &archive->file, &archive->reports};
    for (size_t i = 0; i < countof(all); i++) buf_free(all[i]);
}

/* --- a thing's members --- */

/* A reference repeats the attribute that it points to, with its value; that is dropped too. */
static void kept_put(struct json_out *json, const struct jsontree *tree, uint32_t node) {
    const struct jsontree_node *value = jsontree_at(tree, node);
    const bool object = value->kind == JSONTREE_OBJECT;
    if ((!object && value->kind != JSONTREE_ARRAY) || among(AS_THEY_ARE, value->key)) {
        jsontree_out(json, tree, node);
        return;
    }
    /* A cluster that MISP ships goes everywhere. MISP writes a distribution for it all the same, and PyMISP refuses that. */
    const uint32_t idle = says(tree, node, "default", true) ? misp_member(tree, node, "distribution") : 0;
    (object ? json_out_object : json_out_array)(json);
    JSONTREE_EACH (child, tree, node) {
        if (object && (among(DROPPED, jsontree_at(tree, child)->key) || child == idle)) continue;
        if (object) jsontree_key_out(json, jsontree_at(tree, child)->key);
        kept_put(json, tree, child);
    }
    (object ? json_out_object_end : json_out_array_end)(json);
}

static bool is_open(const struct jsontree *tree, uint32_t node) {
    const struct jsontree_node *value = jsontree_at(tree, node);
    if (!fits(value->text)) return false;
    if (among(OPEN, value->key) || (!value->child && value->text.size == 0)) return true;
    if (!bytes_equal_text(value->key, "Tag")) return false;
    JSONTREE_EACH (tag, tree, node)
        if (says(tree, tag, "local", true) || says(tree, tag, "exportable", false)) return false;
    return true;
}

static void member_put(struct json_out *open, struct json_out *closed, const struct jsontree *tree, uint32_t node) {
    struct json_out *json = is_open(tree, node) ? open : closed;
    jsontree_key_out(json, jsontree_at(tree, node)->key);
    kept_put(json, tree, node);
}

/* Writes the members into `open` and `closed`, but for the texts with the keys `elsewhere`. The tags come last, as in the export,
   so that a second round gives the same text. */
static void members_split(struct misp_archive *archive, uint32_t thing, const char *elsewhere) {
    const struct jsontree *tree = &archive->tree;
    const uint32_t tags = misp_member(tree, thing, "Tag");
    struct json_out open = json_out_of(&archive->open), closed = json_out_of(&archive->closed);
    buf_clear(&archive->open);
    buf_clear(&archive->closed);
    JSONTREE_EACH (node, tree, thing) {
        const struct jsontree_node *value = jsontree_at(tree, node);
        if (node != tags && !among(DROPPED, value->key) && !(value->text.size > 0 && among(elsewhere, value->key)))
            member_put(&open, &closed, tree, node);
    }
    if (tags) member_put(&open, &closed, tree, tags);
}

/* --- parts --- */

static void part_list(struct misp_archive *archive, const char *id) {
    buf_put_format(&archive->parts, "%s\"%s\"", archive->parts.size > 0 ? "," : "", id);
}

/* A part that belongs to another has an id of its own for each owner, so that it outlasts an earlier form of its attribute. */
static void uuid_derive(uint8_t out[static UUID_BYTES], const struct misp_put *put, struct bytes content) {
    uint8_t hash[HASH_BYTES];
    char id[MISP_ID_BYTES];
    misp_id(id, put->form, put->attribute->uuid);
    hash_of(hash, "comity-misp-part", bytes_of_text(id), content);
    memcpy(out, hash, UUID_BYTES);
    out[6] = (uint8_t)(0x40 | (out[6] & 0x0f));
    out[8] = (uint8_t)(0x80 | (out[8] & 0x3f));
}

/* Writes the objects of a file into archive->file. */
static void file_make(struct misp_archive *archive, const struct misp_put *put, struct bytes name, struct bytes content) {
    struct file_bundle file = {.name = name, .content = content, .now_ms = put->stated_ms};
    char id[FILE_ID_BYTES];
    uuid_derive(file.uuid, put, content);
    file_bundle_write(&archive->file, &file, id);
    part_list(archive, id);
}

/* Makes the file of an attachment or sample. Returns why there is none; null: there is. */
static const char *attachment_make(struct misp_archive *archive, const struct misp_put *put, struct bytes data) {
    SCOPED struct buf content = {0};
    size_t size = 0;
    uint8_t *room = buf_grow(&content, data.size);
    const bool read = room && sodium_base642bin(room, data.size, (const char *)data.data, data.size, " \r\n", &size, NULL,
                                                sodium_base64_VARIANT_ORIGINAL) == 0;
    if (read && size > 0 && size <= FILE_PARTS_BYTES_MAX) file_make(archive, put, put->attribute->value, bytes_of(room, size));
    if (!read) return "data: the attachment is not valid base64; export the event again";
    return size > FILE_PARTS_BYTES_MAX ? "data: the attachment is larger than 32 MiB, and only its attribute is kept" : NULL;
}

static enum err file_deliver(struct misp *misp, enum tlp tlp) {
    misp->inner.tlp = tlp_stricter(misp->options->tlp, tlp);
    const enum err err = misp->archive.file.failed ? ERR_MEMORY : stix_feed(misp->stix, bytes_of_buf(&misp->archive.file));
    misp->inner.tlp = misp->options->tlp;
    buf_clear(&misp->archive.file);
    return err;
}

/* Hands on the object of put->form with archive->parts, and then its file. */
static enum err part_deliver(struct misp *misp, struct misp_put *put, struct bytes uuid) {
    struct misp_archive *archive = &misp->archive;
    if (archive->open.failed || archive->closed.failed || archive->parts.failed) return ERR_MEMORY;
    put->parts = bytes_of_buf(&archive->parts);
    misp->refused = false;
    misp_put_part(&misp->text, put, uuid);
    const enum err err = misp_deliver(misp);
    buf_clear(&archive->parts);
    /* A file does not say whose it is, so only its label can keep it home. */
    const enum tlp least = misp_role(put->attribute, put->object) != MISP_GOES ? TLP_AMBER_STRICT : TLP_NONE;
    if (err == OK && !misp->refused && archive->file.size > 0) return file_deliver(misp, tlp_stricter(put->tlp, least));
    buf_clear(&archive->file);
    return err;
}

/* The clusters of one event can be larger than an object. Then the closed members are a file. */
static enum err rest_deliver(struct misp *misp, const struct misp_put *owner, struct bytes uuid) {
    struct misp_put rest = *owner;
    rest.form = MISP_REST;
    rest.given = TLP_NONE;
    rest.name = bytes_of(NULL, 0);
    rest.rest = bytes_of_buf(&misp->archive.closed);
    if (owner->tlp != TLP_NONE || misp->options->tlp != TLP_NONE) rest.tlp = tlp_stricter(owner->tlp, TLP_AMBER_STRICT);
    if (rest.rest.size > FILE_PARTS_BYTES_MAX) {
        misp_refuse(misp, owner->attribute->uuid, "its galaxies, notes and other further members are larger than 32 MiB");
        return OK;
    }
    if (!fits(rest.rest)) {
        file_make(&misp->archive, &rest, bytes_of_text("misp-members.txt"), rest.rest);
        rest.rest = bytes_of(NULL, 0);
    }
    return part_deliver(misp, &rest, uuid);
}

/* Makes the part's file, if it has one. Returns the keys of the members that do not stand in its `rest`. */
static const char *content_make(struct misp *misp, const struct misp_put *put, uint32_t node) {
    struct misp_archive *archive = &misp->archive;
    const struct bytes type = put->attribute->type,
                       data = misp_scalar(&archive->tree, node, put->form <= MISP_OTHER ? "data" : "content");
    if (put->form == MISP_REPORT && !fits(data) && data.size <= FILE_PARTS_BYTES_MAX) {
        file_make(archive, put, bytes_of_text("report.md"), data);
        return " content ";
    }
    if (put->form > MISP_OTHER) return " ";
    const char *why = data.size > 0 ? attachment_make(archive, put, data) : NULL;
    if (why) misp_refuse(misp, put->attribute->uuid, why);
    if (data.size == 0 && (bytes_equal_text(type, "attachment") || bytes_equal_text(type, "malware-sample")))
        left_out_add(&misp->left, NO_CONTENT, 1);
    return fits(misp_scalar(&archive->tree, node, "value")) ? " value comment data " : " comment data ";
}

/* Hands on the part of this node, its file and its closed members. archive->parts may list further parts already. */
static enum err thing_deliver(struct misp *misp, struct misp_put *put, uint32_t node) {
    struct misp_archive *archive = &misp->archive;
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1], id[MISP_ID_BYTES];
    if (put->form != MISP_HEAD && is_taken(misp, put)) return OK;
    members_split(archive, node, content_make(misp, put, node));
    uuid_derive(uuid, put, bytes_of(NULL, 0));
    uuid_text(text, uuid);
    misp_id(id, MISP_REST, bytes_of_text(text));
    if (archive->closed.size > 0) part_list(archive, id);
    put->rest = bytes_of_buf(&archive->open);
    const enum err err = part_deliver(misp, put, put->attribute->uuid);
    if (err != OK || misp->refused) return err;
    if (archive->closed.size > 0) return rest_deliver(misp, put, bytes_of_text(text));
    misp_withdraw(misp, MISP_REST, bytes_of_text(text));
    return OK;
}

enum err misp_archive_attribute(struct misp *misp, struct misp_put *put) {
    struct misp_attribute attribute = *put->attribute;
    struct misp_put part = *put;
    part.attribute = &attribute;
    if (!fits(attribute.value)) { /* then it stands among the closed members */
        attribute.value = misp_archive_title(attribute.value);
        put->form = part.form = MISP_OTHER;
    }
    return thing_deliver(misp, &part, node_of(&misp->archive, attribute.uuid));
}

struct bytes misp_archive_person(struct misp *misp, const struct misp_attribute *first, size_t count) {
    char id[MISP_ID_BYTES];
    for (const struct misp_attribute *each = first; each < first + count; each++)
        for (enum misp_form form = MISP_INDICATOR; uuid_valid(each->uuid) && form <= MISP_OTHER; form++) {
            misp_id(id, form, each->uuid);
            if (form != MISP_VULNERABILITY) part_list(&misp->archive, id);
        }
    misp->text.failed |= misp->archive.parts.failed;
    return bytes_of_buf(&misp->archive.parts);
}

/* A head, an object or a report. */
static enum err other_deliver(struct misp *misp, const struct misp_event *event, const struct misp_object *object, uint32_t node,
                              enum misp_form form) {
    const struct jsontree *tree = &misp->archive.tree;
    const struct misp_attribute whole = {.uuid = misp_scalar(tree, node, "uuid"),
                                         .timestamp = misp_scalar(tree, node, "timestamp"),
                                         .distribution = misp_scalar(tree, node, "distribution")};
    struct misp_put put = {.event = event, .attribute = &whole, .object = object, .form = form};
    put.name = misp_scalar(tree, node, form == MISP_HEAD ? "info" : "name");
    if (form == MISP_HEAD && misp->options->tlp > misp->event_tlp) put.given = misp->options->tlp;
    enum tlp tagged = TLP_NONE; /* the reader knows no report's tags */
    JSONTREE_EACH (tag, tree, misp_member(tree, node, "Tag"))
        (void)!marklabel_read(misp_scalar(tree, tag, "name"), &(struct marks){0}, &tagged);
    if (says(tree, node, "deleted", true) && uuid_valid(whole.uuid)) misp_withdraw(misp, form, whole.uuid);
    if (says(tree, node, "deleted", true)) return OK;
    const char *bar = uuid_valid(whole.uuid) ? misp_label_find(misp, &put) : "uuid: an object or report has none that is valid";
    if (bar) misp_refuse(misp, whole.uuid, bar);
    put.tlp = tlp_stricter(put.tlp, tagged);
    misp_put_times(&put, misp->options->now_ms);
    return bar || !misp_marks_find(misp, &put) ? OK : thing_deliver(misp, &put, node);
}

enum err misp_archive_event(struct misp *misp, const struct misp_event *event) {
    struct misp_archive *archive = &misp->archive;
    const uint32_t reports = misp_member(&archive->tree, archive->event, "EventReport");
    char id[MISP_ID_BYTES];
    enum err err = OK;
    for (const struct misp_object *each = event->objects; err == OK && each < event->objects + event->object_count; each++)
        err = other_deliver(misp, event, each, node_of(archive, each->uuid), MISP_OBJECT);
    JSONTREE_EACH (report, &archive->tree, reports)
        if (err == OK) err = other_deliver(misp, event, NULL, report, MISP_REPORT);
    JSONTREE_EACH (report, &archive->tree, reports) {
        const struct bytes uuid = misp_scalar(&archive->tree, report, "uuid");
        misp_id(id, MISP_REPORT, uuid);
        if (uuid_valid(uuid)) part_list(archive, id);
    }
    if (err == OK) err = other_deliver(misp, event, NULL, archive->event, MISP_HEAD);
    buf_clear(&archive->parts);
    return err;
}

/* --- stored parts --- */

static bool has_member(const struct item *item, const char *key, const char *path) {
    return bytes_contain_text(item->text, key) && jsonpick_exists(item->text, path);
}

bool misp_archive_has(const struct item *item) {
    return bytes_equal_text(item->type, MISP_REST_TYPE) || has_member(item, "\"rest\"", EXTENSION ".rest");
}

struct bytes misp_archive_title(struct bytes value) {
    size_t size = value.size < NAME_BYTES_MAX ? value.size : NAME_BYTES_MAX;
    while (size > 0 && size < value.size && (value.data[size] & 0xc0) == 0x80) size--;
    return bytes_of(value.data, size);
}

uint32_t misp_archive_parts(struct buf *ids, const struct item *item) {
    struct misp_stored stored = {0};
    uint32_t count = 0;
    if (!has_member(item, "\"parts\"", EXTENSION ".parts")) return 0;
    if (jsontree_init(&stored.tree) != OK) {
        ids->failed = true;
        return 0;
    }
    const struct misp_thing thing = misp_stored_part(&stored, item->text);
    ids->failed |= !thing.root;
    JSONTREE_EACH (part, &stored.tree, misp_member(&stored.tree, thing.extension, "parts")) {
        pack_write_str(ids, jsontree_at(&stored.tree, part)->text);
        count++;
    }
    jsontree_free(&stored.tree);
    return count;
}

bool misp_archive_file(char out[static MISP_ID_BYTES], const struct item *item) {
    struct misp_stored stored = {0};
    if (!has_member(item, "\"file--", EXTENSION ".parts") || jsontree_init(&stored.tree) != OK) return false;
    const struct bytes id = misp_stored_part(&stored, item->text).file;
    if (id.size > 0) snprintf(out, MISP_ID_BYTES, "%.*s", (int)id.size, (const char *)id.data);
    jsontree_free(&stored.tree);
    return id.size > 0;
}

bool misp_archive_file_keep(struct buf *out, struct bytes text, struct bytes before) {
    struct misp_stored stored = {0};
    struct json_out json = json_out_of(out);
    if (jsontree_init(&stored.tree) != OK) return false;
    const struct jsontree *tree = &stored.tree;
    const struct misp_thing now = misp_stored_part(&stored, text), old = misp_stored_part(&stored, before);
    const uint32_t said = misp_member(tree, now.extension, "attribute"), parts = misp_member(tree, now.extension, "parts");
    const bool keeps =
        said && now.open && now.file.size == 0 && old.file.size > 0 &&
        bytes_equal(misp_scalar(tree, said, "value"), misp_scalar(tree, misp_member(tree, old.extension, "attribute"), "value"));
    const uint32_t list = keeps ? misp_stored_parse(&stored, bytes_of_text("[\"\"]")) : 0;
    if (list) { /* the file comes first, and `parts` last, as the reader writes them */
        struct jsontree_node *nodes = stored.tree.nodes;
        nodes[nodes[list].child].text = old.file;
        nodes[nodes[list].child].next = parts ? nodes[parts].child : 0;
        nodes[list].key = bytes_of_text("parts");
        nodes[now.open].next = list;
        jsontree_out(&json, tree, now.root);
    }
    jsontree_free(&stored.tree);
    return list != 0;
}

uint64_t misp_archive_date_ms(const struct item *item) {
    uint8_t rooms[2][64];
    struct jsonpick_member dates[] = {{"last_seen", rooms[0], sizeof rooms[0], {0}}, {"updated", rooms[1], sizeof rooms[1], {0}}};
    jsonpick_strings(item->text, EXTENSION ".attribute", dates, 2);
    const uint64_t seen_ms = misp_moment_ms(dates[0].string);
    return seen_ms ? seen_ms : misp_timestamp_ms(dates[1].string);
}
