#include "node/formats/misp/misp_amend.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_stored.h"
#include "node/formats/misp/misp_type.h"
#include "node/formats/text/input.h"
#include "node/formats/values/cve.h"

struct amending {
    struct jsontree tree;
    uint32_t root, attribute, rest; /* 0: the object has none */
    struct bytes type;
    struct buf json; /* of the next value */
    bool failed;
};

/* Gives the member the value in work->json. The object, if there is one, has members. */
static void member_set(struct amending *work, uint32_t object, const char *key) {
    struct jsonwalk_fault fault;
    uint32_t made = 0;
    work->failed |= work->json.failed || jsontree_add(&work->tree, bytes_of_buf(&work->json), &made, &fault) != OK;
    buf_clear(&work->json);
    if (work->failed || !object) return;
    struct jsontree_node *nodes = work->tree.nodes;
    uint32_t *link = &nodes[object].child;
    while (*link && !bytes_equal_text(nodes[*link].key, key)) link = &nodes[*link].next;
    nodes[made].key = bytes_of_text(key);
    nodes[made].next = *link ? nodes[*link].next : 0;
    *link = made;
}

static void string_set(struct amending *work, uint32_t object, const char *key, struct bytes value) {
    struct json_out json = json_out_of(&work->json);
    json_out_string(&json, value);
    member_set(work, object, key);
}

/* Sets what STIX makes of an attribute's value. */
static const char *form_set(struct amending *work, struct bytes text) {
    const struct misp_type *type = misp_type_find(jsontree_string(&work->tree, work->attribute, "type"));
    const bool indicator = bytes_equal_text(work->type, "indicator");
    const char *why = "this value cannot be changed: recall the attribute, and publish the right one";
    struct misp_value value;
    struct buf pattern = {0};
    if (type && indicator && misp_type_use(type) == MISP_USE_RULE) {
        string_set(work, work->root, "pattern", text);
        return NULL;
    }
    if (!type || misp_type_use(type) != MISP_USE_VALUE || misp_type_value(&value, type, text, &work->tree.arena, &why) != OK)
        return why;
    if (indicator) {
        misp_type_pattern(&pattern, type, &value);
        work->failed |= pattern.failed;
        string_set(work, work->root, "pattern", bytes_of_buf(&pattern));
        buf_free(&pattern);
        return NULL;
    }
    buf_put_u8(&work->json, '{');
    if (!misp_type_observables(&work->json, type, &value)) return "STIX has no observable for this value";
    buf_put_u8(&work->json, '}');
    member_set(work, work->root, "objects");
    return NULL;
}

static const char *value_set(struct amending *work, struct bytes text) {
    uint8_t room[CVE_BYTES_MAX];
    if (text.size == 0) return "an attribute needs a value";
    string_set(work, work->attribute, "value", text);
    if (bytes_equal_text(work->type, "x-misp-attribute")) {
        string_set(work, work->root, "name", misp_archive_title(text));
        return NULL;
    }
    if (!bytes_equal_text(work->type, "vulnerability")) return form_set(work, text);
    const struct bytes number = cve_read(room, text);
    if (number.size == 0) return "the value is no CVE number";
    string_set(work, work->root, "name", number);
    buf_put_format(&work->json, "[{\"source_name\":\"cve\",\"external_id\":\"%.*s\"}]", (int)number.size, (const char *)room);
    member_set(work, work->root, "external_references");
    return NULL;
}

/* The stored label follows from the distribution, so a correction only ever widens that. */
static const char *distribution_set(struct amending *work, struct bytes value) {
    enum tlp least = TLP_NONE;
    if (!work->rest) return NULL;
    if (!misp_distribution_keeps_back(misp_distribution_bar(jsontree_string(&work->tree, work->rest, "distribution"), &least)) ||
        value.size == 0 || misp_distribution_bar(value, &least))
        return "distribution changes only from 0 or 4 to 1, 2, 3 or 5: to restrict a part, give --tlp or recall it";
    string_set(work, work->rest, "distribution", value);
    return NULL;
}

static const char *change_make(struct amending *work, struct bytes key, struct bytes value) {
    const bool head = bytes_equal_text(work->type, MISP_HEAD_TYPE), report = bytes_equal_text(work->type, "x-misp-report");
    const bool observed = bytes_equal_text(work->type, "observed-data");
    if (bytes_equal_text(key, "distribution")) return distribution_set(work, value);
    if (work->attribute && bytes_equal_text(key, "value")) return value_set(work, value);
    if (work->attribute && (bytes_equal_text(key, "comment") || bytes_equal_text(key, "description"))) {
        string_set(work, observed ? work->attribute : work->root, observed ? "comment" : "description", value);
    } else if (work->attribute && bytes_equal_text(key, "category")) {
        string_set(work, work->attribute, "category", value);
        string_set(work, work->rest, "category", value);
    } else if (head && bytes_equal_text(key, "published") && bytes_equal_text(value, "true")) {
        buf_put_text(&work->json, "true");
        member_set(work, work->rest, "published");
    } else if (head && bytes_equal_text(key, "info") && value.size > 0) {
        string_set(work, work->root, "name", value);
        string_set(work, work->rest, "info", value);
    } else if (report && bytes_equal_text(key, "content")) {
        string_set(work, work->rest ? work->rest : work->root, work->rest ? "content" : "description", value);
    } else {
        return "in the own MISP archive, --set takes an attribute's value, comment and category, a report's content, an event's "
               "info "
               "and published=true, and any part's distribution";
    }
    return NULL;
}

/* A label leaves the archive as a tag, which takes the place of those that are not stricter. */
static void label_add(struct amending *work, enum tlp tlp) {
    struct json_out json = json_out_of(&work->json);
    bool outdone = false;
    json_out_array(&json);
    JSONTREE_EACH (tag, &work->tree, jsontree_member(&work->tree, work->rest, bytes_of_text("Tag"))) {
        const enum tlp said = misp_tag_tlp(jsontree_string(&work->tree, tag, "name"));
        if (said == TLP_NONE || said > tlp) jsontree_out(&json, &work->tree, tag);
        outdone |= said > tlp;
    }
    if (!outdone) json_out_map(&json, KEY("name", misp_label_tag(tlp)));
    json_out_array_end(&json);
    member_set(work, work->rest, "Tag");
}

static uint32_t member(const struct amending *work, uint32_t object, const char *key) {
    const uint32_t node = misp_member(&work->tree, object, key);
    return node && jsontree_at(&work->tree, node)->kind == JSONTREE_OBJECT ? node : 0;
}

static const char *amend(struct amending *work, const struct misp_amendment *amendment) {
    const uint32_t extension = member(work, member(work, work->root, "extensions"), MISP_EXTENSION);
    struct pack_reader changes = pack_reader_of(amendment->changes.values);
    struct json_out json = json_out_of(&work->json);
    const char *why = NULL;
    work->attribute = member(work, extension, "attribute");
    work->rest = member(work, extension, "rest");
    work->type = jsontree_string(&work->tree, work->root, "type");
    if (bytes_equal_text(work->type, MISP_REST_TYPE)) return "correct the event, object or attribute to which this belongs";
    for (uint32_t i = 0; i < amendment->changes.count && !why; i++) {
        struct bytes value = pack_read_str(&changes);
        const struct bytes key = fields_split(&value, '=');
        why = change_make(work, key, value);
    }
    JSONTREE_EACH (label, &work->tree, misp_member(&work->tree, work->root, "labels")) {
        const enum tlp said = misp_tag_tlp(jsontree_at(&work->tree, label)->text);
        if (said != TLP_NONE && said < amendment->tlp) work->tree.nodes[label].text = bytes_of_text(misp_label_tag(amendment->tlp));
    }
    if (why || !work->rest) return why;
    if (amendment->tlp != TLP_NONE) label_add(work, amendment->tlp);
    if (amendment->modified_ms == 0) return NULL;
    /* MISP's times are whole seconds, and what is made of this one must not be older than the correction. */
    json_out_digits(&json, amendment->modified_ms / 1000 + 1);
    member_set(work, work->rest, "timestamp");
    return NULL;
}

const char *misp_amend(struct buf *out, struct bytes text, const struct misp_amendment *amendment) {
    struct amending work = {0};
    struct jsonwalk_fault fault;
    struct json_out json = json_out_of(out);
    if (jsontree_init(&work.tree) != OK) return err_text(ERR_MEMORY);
    work.failed = jsontree_add(&work.tree, text, &work.root, &fault) != OK;
    const char *why = work.failed ? NULL : amend(&work, amendment);
    if (!why && !work.failed) jsontree_out(&json, &work.tree, work.root);
    jsontree_free(&work.tree);
    buf_free(&work.json);
    return why ? why : work.failed || out->failed ? err_text(ERR_MEMORY) : NULL;
}

bool misp_amend_only_releases(struct schema_list changes) {
    struct pack_reader reader = pack_reader_of(changes.values);
    for (uint32_t i = 0; i < changes.count; i++) {
        const struct bytes change = pack_read_str(&reader);
        if (!bytes_begins(change, "distribution=") && !bytes_begins(change, "published=")) return false;
    }
    return true;
}
