/* A galaxy's cluster file, as MISP ships them: {"authors": ..., "type": "threat-actor", "values": [...]}. Each cluster becomes an
   actor, malware or technique, with its synonyms as aliases. Its id is derived from its UUID, which may be an id of MITRE's. */
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/misp/misp_private.h"
#include "node/formats/stix/subject.h"

#include <stdio.h>

static const uint8_t space[UUID_BYTES] = {0x41, 0xc7, 0x0e, 0x93, 0x5b, 0x28, 0x4f, 0x6a,
                                          0xa1, 0x3d, 0x86, 0x0c, 0xe4, 0x72, 0x19, 0xb5};

static uint32_t member(const struct jsontree *tree, uint32_t object, const char *key, enum jsontree_kind kind) {
    const uint32_t node = object ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
    return node && jsontree_at(tree, node)->kind == kind ? node : 0;
}

static void aliases_put(struct json_out *json, const struct jsontree *tree, uint32_t cluster) {
    bool any = false;
    JSONTREE_EACH (node, tree, member(tree, member(tree, cluster, "meta", JSONTREE_OBJECT), "synonyms", JSONTREE_ARRAY)) {
        if (jsontree_at(tree, node)->kind != JSONTREE_STRING || jsontree_at(tree, node)->text.size == 0) continue;
        if (!any) json_out_key(json, "aliases");
        if (!any) json_out_array(json);
        jsontree_out(json, tree, node);
        any = true;
    }
    if (any) json_out_array_end(json);
}

/* Writes the cluster into misp->text. Returns why it is not taken; null: it is. `tag` is scratch. */
static const char *cluster_put(struct misp *misp, const struct jsontree *tree, struct bytes galaxy, uint32_t cluster,
                               struct buf *tag) {
    static const char *const types[SUBJECT_CLASSES] = {
        [SUBJECT_ACTOR] = "threat-actor", [SUBJECT_MALWARE] = "malware", [SUBJECT_TECHNIQUE] = "attack-pattern"};
    if (jsontree_at(tree, cluster)->kind != JSONTREE_OBJECT) return "a cluster is not a JSON object";
    const struct bytes value = jsontree_string(tree, cluster, "value"), description = jsontree_string(tree, cluster, "description");
    const struct bytes given = jsontree_string(tree, cluster, "uuid");
    struct json_out json = json_out_of(&misp->text);
    struct bytes name, code;
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1], id[MISP_ID_BYTES];
    buf_clear(tag);
    buf_put_format(tag, "misp-galaxy:%.*s=\"%.*s\"", (int)galaxy.size, (const char *)galaxy.data, (int)value.size,
                   value.size > 0 ? (const char *)value.data : "");
    const enum subject_class class = subject_of_tag(bytes_of_buf(tag), &name, &code);
    if (class == SUBJECT_NONE) return "a cluster has no value";
    uuid_v5(uuid, space, given.size > 0 ? given : bytes_of_buf(tag));
    uuid_text(text, uuid);
    snprintf(id, sizeof id, "%s--%s", types[class], text);
    json_out_object(&json);
    json_out_keys(&json, KEY("type", types[class]), KEY("spec_version", "2.1"), KEY("id", id),
                  KEY_MOMENT("created", misp->options->now_ms), KEY_MOMENT("modified", misp->options->now_ms), KEY("name", name),
                  KEY_IF(description.size > 0, KEY("description", description)),
                  KEY_IF(class == SUBJECT_MALWARE, KEY("is_family", (bool)true)));
    aliases_put(&json, tree, cluster);
    /* Events tag a custom cluster by its UUID. */
    const bool custom = uuid_valid(given);
    if (code.size > 0 || custom) {
        json_out_key(&json, "external_references");
        json_out_array(&json);
        if (code.size > 0) json_out_map(&json, KEY("source_name", "mitre-attack"), KEY("external_id", code));
        if (custom) json_out_map(&json, KEY("source_name", SUBJECT_CLUSTER_SOURCE), KEY("external_id", given));
        json_out_array_end(&json);
    }
    json_out_object_end(&json);
    return NULL;
}

static enum err clusters_take(struct misp *misp, const struct jsontree *tree, uint32_t root) {
    const struct bytes galaxy = jsontree_string(tree, root, "type");
    SCOPED struct buf tag = {0};
    struct bytes name, code;
    enum err err = OK;
    if (galaxy.size > 0) buf_put_format(&tag, "misp-galaxy:%.*s=\"x\"", (int)galaxy.size, (const char *)galaxy.data);
    const bool known = subject_of_tag(bytes_of_buf(&tag), &name, &code) != SUBJECT_NONE;
    if (!known) misp_refuse(misp, bytes_of(NULL, 0), "type: only galaxies of actors, malware, tools and techniques are taken");
    misp->inner.marks = misp->options->marks;
    JSONTREE_EACH (cluster, tree, known ? member(tree, root, "values", JSONTREE_ARRAY) : 0) {
        const char *why = cluster_put(misp, tree, galaxy, cluster, &tag);
        misp->place.index = ++misp->index;
        if (why) misp_refuse(misp, bytes_of(NULL, 0), why);
        if (!why && (err = misp_deliver(misp)) != OK) break;
    }
    return err;
}

enum err misp_galaxy_take(struct misp *misp, struct bytes text) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    enum err err = jsontree_init(&tree);
    if (err != OK) return err;
    err = jsontree_add(&tree, text, &root, &fault);
    if (err == OK) err = clusters_take(misp, &tree, root);
    jsontree_free(&tree);
    return err;
}
