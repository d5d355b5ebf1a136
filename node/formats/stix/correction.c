#include "node/formats/stix/correction.h"

#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree.h"

#define REASON_KEY  "x_comity_correction"
#define TIME_KEY    "x_comity_corrected"
#define TIME_BYTES  40
#define CHANGES_MAX 64

/* The properties that a correction takes from the earlier version, and those that it sets by itself. */
static const char *const KEPT[] = {
    "type", "spec_version", "id", "created", "created_by_ref", "object_marking_refs", "granular_markings", NULL};
static const char *const SET[] = {"modified", REASON_KEY, TIME_KEY, NULL};

static bool among(const char *const *keys, struct bytes key) {
    while (*keys && !bytes_equal_text(key, *keys)) keys++;
    return *keys != NULL;
}

static bool object_add(struct jsontree *tree, struct bytes text, uint32_t *root) {
    struct jsonwalk_fault fault;
    return jsontree_add(tree, text, root, &fault) == OK && jsontree_at(tree, *root)->kind == JSONTREE_OBJECT;
}

/* --- writing JSON --- */

static void string_put(struct buf *out, struct bytes text) {
    struct json_out json = json_out_of(out);
    json_out_string(&json, text);
}

/* Appends a node of the tree as JSON text. The recursion is bounded, because the parser limits the depth. */
static void value_put(struct buf *out, const struct jsontree *tree, uint32_t at) { /* NOLINT(misc-no-recursion) */
    const struct jsontree_node *node = jsontree_at(tree, at);
    const bool object = node->kind == JSONTREE_OBJECT;
    switch (node->kind) {
    case JSONTREE_NULL: buf_put_text(out, "null"); return;
    case JSONTREE_FALSE: buf_put_text(out, "false"); return;
    case JSONTREE_TRUE: buf_put_text(out, "true"); return;
    case JSONTREE_NUMBER: buf_put(out, node->text); return;
    case JSONTREE_STRING: string_put(out, node->text); return;
    default: break;
    }
    buf_put_u8(out, object ? '{' : '[');
    for (uint32_t child = node->child; child; child = jsontree_at(tree, child)->next) {
        if (child != node->child) buf_put_u8(out, ',');
        if (object) string_put(out, jsontree_at(tree, child)->key);
        if (object) buf_put_u8(out, ':');
        value_put(out, tree, child);
    }
    buf_put_u8(out, object ? '}' : ']');
}

static void key_put(struct buf *out, struct bytes key) {
    string_put(out, key);
    buf_put_u8(out, ':');
}

static void member_put(struct buf *out, const struct jsontree *tree, uint32_t at) {
    key_put(out, jsontree_at(tree, at)->key);
    value_put(out, tree, at);
    buf_put_u8(out, ',');
}

/* --- the corrected object --- */

struct change {
    struct bytes key, value;
};

static const char *changes_read(struct change out[static CHANGES_MAX], const struct schema_list *list) {
    struct pack_reader reader = pack_reader_of(list->values);
    if (list->count > CHANGES_MAX) return "a correction has at most 64 single changes: give the whole object instead";
    for (uint32_t i = 0; i < list->count; i++) {
        const struct bytes text = pack_read_str(&reader);
        const uint8_t *equals = text.size > 0 ? memchr(text.data, '=', text.size) : NULL;
        if (!equals || equals == text.data) return "a change is written PROPERTY=VALUE, such as name=Anna";
        const size_t size = (size_t)(equals - text.data);
        out[i] = (struct change){bytes_of(text.data, size), bytes_of(equals + 1, text.size - size - 1)};
        if (among(KEPT, out[i].key) || among(SET, out[i].key))
            return "a correction changes neither id, times, creator nor markings";
        for (uint32_t k = 0; k < i; k++)
            if (bytes_equal(out[k].key, out[i].key)) return "a property is changed twice";
    }
    return NULL;
}

/* Appends one changed property. The new value is taken as a string, unless the existing property is no string, or the property is
   new and the value begins with '['; then it is parsed as JSON. Returns null, or what is wrong. */
static const char *change_put(struct buf *out, struct jsontree *tree, uint32_t base, struct change change) {
    struct jsonwalk_fault fault;
    const uint32_t held = jsontree_member(tree, base, change.key);
    uint32_t parsed;
    if (change.value.size == 0) return held ? NULL : "a property that is to be removed is not there";
    const bool text = held ? jsontree_at(tree, held)->kind == JSONTREE_STRING : change.value.data[0] != '[';
    if (!text && jsontree_add(tree, change.value, &parsed, &fault) != OK)
        return "a property that is not text needs its value in JSON, such as [\"one\", \"two\"] or 70";
    key_put(out, change.key);
    if (text)
        string_put(out, change.value);
    else
        value_put(out, tree, parsed);
    buf_put_u8(out, ',');
    return NULL;
}

static const char *members_put(struct buf *out, struct jsontree *tree, const struct correction *correction) {
    struct change changes[CHANGES_MAX];
    uint32_t before, base;
    const char *why = changes_read(changes, &correction->changes);
    if (why) return why;
    if (!object_add(tree, correction->before, &before)) return "the stored object is not JSON";
    if (!jsontree_member(tree, before, bytes_of_text("modified")))
        return "objects of this type have no versions: recall it, and publish the right one";
    base = before;
    if (correction->text.size > 0 && !object_add(tree, correction->text, &base)) return "the new text is not one JSON object";
    if (!bytes_equal(jsontree_string(tree, base, "id"), jsontree_string(tree, before, "id")))
        return "the new text must be the object itself, with the same id, and no bundle";
    for (uint32_t at = jsontree_at(tree, before)->child; at; at = jsontree_at(tree, at)->next)
        if (among(KEPT, jsontree_at(tree, at)->key)) member_put(out, tree, at);
    for (uint32_t at = jsontree_at(tree, base)->child; at; at = jsontree_at(tree, at)->next) {
        const struct bytes key = jsontree_at(tree, at)->key;
        bool replaced = among(KEPT, key) || among(SET, key);
        for (uint32_t i = 0; i < correction->changes.count; i++) replaced |= bytes_equal(changes[i].key, key);
        if (!replaced) member_put(out, tree, at);
    }
    for (uint32_t i = 0; i < correction->changes.count && !why; i++) why = change_put(out, tree, base, changes[i]);
    return why;
}

static void change_count(void *context, struct bytes property, struct bytes before, struct bytes after) {
    (void)property;
    (void)before;
    (void)after;
    ++*(size_t *)context;
}

const char *correction_write(struct buf *out, const struct correction *correction) {
    const size_t start = out->size;
    struct jsontree tree;
    size_t count = 0;
    if (correction->reason.size == 0 || correction->reason.size > CORRECTION_REASON_BYTES_MAX)
        return "a correction needs a reason of 1 to 512 bytes, which the recipients read";
    if (jsontree_init(&tree) != OK) return err_text(ERR_MEMORY);
    buf_put_u8(out, '{');
    const char *why = members_put(out, &tree, correction);
    jsontree_free(&tree);
    struct json_out json = json_out_of(out);
    json_out_key(&json, "modified");
    json_out_time(&json, correction->modified_ms);
    json_out_key(&json, TIME_KEY);
    json_out_time(&json, correction->modified_ms);
    json_out_key(&json, REASON_KEY);
    json_out_string(&json, correction->reason);
    buf_put_u8(out, '}');
    if (why || out->failed) return why ? why : err_text(ERR_MEMORY);
    if (!correction_changes(correction->before, bytes_of(out->data + start, out->size - start), change_count, &count))
        return "the corrected object is nested too deeply";
    return count > 0 ? NULL : "nothing differs from the published version";
}

/* --- reading corrections --- */

struct bytes correction_reason(struct bytes text, uint8_t room[static CORRECTION_REASON_BYTES_MAX]) {
    uint8_t times[2][TIME_BYTES];
    const struct bytes corrected = jsonpick_string(text, TIME_KEY, times[0], TIME_BYTES);
    if (corrected.size == 0 || !bytes_equal(corrected, jsonpick_string(text, "modified", times[1], TIME_BYTES)))
        return bytes_of(NULL, 0);
    return jsonpick_string(text, REASON_KEY, room, CORRECTION_REASON_BYTES_MAX);
}

bool correction_changes(struct bytes before, struct bytes after, correction_visit *visit, void *context) {
    struct jsontree tree;
    struct buf values[2] = {0};
    uint32_t roots[2];
    if (jsontree_init(&tree) != OK) return false;
    bool good = object_add(&tree, before, &roots[0]) && object_add(&tree, after, &roots[1]);
    for (int side = 0; good && side < 2; side++)
        for (uint32_t at = jsontree_at(&tree, roots[side])->child; good && at; at = jsontree_at(&tree, at)->next) {
            const struct bytes key = jsontree_at(&tree, at)->key;
            const uint32_t other = jsontree_member(&tree, roots[!side], key);
            if (among(SET, key) || (side == 1 && other)) continue;
            buf_clear(&values[0]);
            buf_clear(&values[1]);
            value_put(&values[side], &tree, at);
            if (other) value_put(&values[!side], &tree, other);
            good = !values[0].failed && !values[1].failed;
            if (good && !bytes_equal(bytes_of_buf(&values[0]), bytes_of_buf(&values[1])))
                visit(context, key, bytes_of_buf(&values[0]), bytes_of_buf(&values[1]));
        }
    jsontree_free(&tree);
    buf_free(&values[0]);
    buf_free(&values[1]);
    return good;
}
