#include "node/formats/markings/conditions.h"

#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/markings/condition_table.h"
#include "node/formats/markings/marking.h"

#include <string.h>

#define TAG_SPACE "comity:"
#define ROWS_END  (condition_table + condition_count)

static const void *member_of(const struct marks *marks, const struct condition *row) { return (const char *)marks + row->offset; }

/* --- which is stricter --- */

/* Leaves the marks that limit who may have an object, what for, and how long. The others say why it is held, how good it is, or
   where it and its sightings go; they differ between the recipients of one object. */
static struct marks limits_of(const struct marks *marks) {
    struct marks limits = *marks;
    limits.purposes.count = limits.grade_count = 0;
    limits.legal_basis = limits.case_ref = limits.group = limits.selector = limits.kept = bytes_of(NULL, 0);
    limits.sightings = 0;
    return limits;
}

bool conditions_stricter(const struct marks *marks, const struct marks *than) {
    const struct marks more = limits_of(marks);
    struct marks both = limits_of(than);
    SCOPED struct buf before = {0}, after = {0};
    if (marks_empty(&more) || marks_empty(&both)) return !marks_empty(&more);
    const bool same = marks_write(&before, &both) == OK && marking_merge(&both, &more) && marks_write(&after, &both) == OK &&
                      bytes_equal(bytes_of_buf(&before), bytes_of_buf(&after));
    return !same;
}

/* --- text --- */

void conditions_each(const struct marks *marks, conditions_visit *visit, void *context) {
    SCOPED struct buf text = {0};
    for (const struct condition *row = condition_table; row < ROWS_END; row++) {
        const size_t count = row->form->count ? row->form->count(member_of(marks, row)) : 1;
        for (size_t i = 0; i < count; i++) {
            row->form->put(&text, member_of(marks, row), i);
            if (text.size > 0) visit(context, row->name, bytes_of_buf(&text));
            buf_clear(&text);
        }
    }
}

/* Appends one condition of use, as name and text, to a line of conditions. Semicolons separate the conditions, so a semicolon in
   the text becomes a comma. */
static void line_add(void *context, const char *name, struct bytes text) {
    struct buf *out = context;
    buf_put_format(out, "%s%s ", out->size > 0 ? "; " : "", name);
    for (size_t i = 0; i < text.size; i++) buf_put_u8(out, text.data[i] == ';' ? ',' : text.data[i]);
}

void conditions_line(struct buf *out, const struct marks *marks) {
    SCOPED struct buf line = {0};
    conditions_each(marks, line_add, &line);
    buf_put(out, bytes_of_buf(&line));
    out->failed |= line.failed;
}

/* Reads "NAME TEXT" or, from a tag, NAME="TEXT without its last quote. In a tag, a dash may stand for a blank in the name. */
static bool one_read(struct marks *marks, struct bytes part, bool tag) {
    const char *between = tag ? "=\"" : " ";
    for (const struct condition *row = condition_table; row < ROWS_END; row++) {
        const size_t size = strlen(row->name), front = size + strlen(between);
        size_t at = 0;
        if (!row->form->read || part.size <= front || memcmp(part.data + size, between, front - size) != 0) continue;
        while (at < size && ((char)part.data[at] == row->name[at] || (tag && part.data[at] == '-' && row->name[at] == ' '))) at++;
        if (at == size) return row->form->read((char *)marks + row->offset, bytes_of(part.data + front, part.size - front));
    }
    return false;
}

bool conditions_line_read(struct marks *marks, struct bytes line) {
    while (line.size > 0)
        if (!one_read(marks, condition_take(&line, "; "), false)) return false;
    return true;
}

/* --- machine tags --- */

bool conditions_tag_is(struct bytes tag) {
    return tag.size > strlen(TAG_SPACE) && memcmp(tag.data, TAG_SPACE, strlen(TAG_SPACE)) == 0;
}

void conditions_tag(struct buf *out, const char *name, struct bytes text) {
    buf_put_text(out, TAG_SPACE);
    for (; *name; name++) buf_put_u8(out, *name == ' ' ? '-' : (uint8_t)*name);
    buf_put_text(out, "=\"");
    if (text.size > CONDITIONS_TAG_TEXT_BYTES) {
        text.size = CONDITIONS_TAG_TEXT_BYTES;
        while (text.size > 0 && (text.data[text.size] & 0xc0) == 0x80) text.size--;
    }
    buf_put(out, text);
    buf_put_u8(out, '"');
}

bool conditions_tag_read(struct marks *marks, struct bytes tag) {
    return conditions_tag_is(tag) && tag.data[tag.size - 1] == '"' &&
           one_read(marks, bytes_of(tag.data + strlen(TAG_SPACE), tag.size - strlen(TAG_SPACE) - 1), true);
}

/* --- JSON --- */

void conditions_json(struct json_out *json, const struct marks *marks) {
    for (const struct condition *row = condition_table; row < ROWS_END; row++)
        row->form->json(json, row->json_key, member_of(marks, row));
}

/* Conditions have no number and no null. */
static void value_pack(struct buf *out, const struct jsontree *tree, const struct jsontree_node *value) {
    size_t map = 0;
    uint32_t count = 0;
    for (uint32_t at = value->child; at; at = jsontree_at(tree, at)->next) count++;
    switch (value->kind) {
    case JSONTREE_OBJECT: map = document_open(out); break;
    case JSONTREE_ARRAY: pack_write_array(out, count); break;
    case JSONTREE_STRING: pack_write_str(out, value->text); break;
    default: pack_write_bool(out, value->kind == JSONTREE_TRUE);
    }
    for (uint32_t at = value->child; at; at = jsontree_at(tree, at)->next) {
        if (value->kind == JSONTREE_OBJECT) pack_write_str(out, jsontree_at(tree, at)->key);
        value_pack(out, tree, jsontree_at(tree, at));
    }
    if (value->kind == JSONTREE_OBJECT) document_close(out, map);
}

void conditions_terms_put(struct buf *out, const struct marks *marks) {
    struct buf text = {0};
    struct json_out json = json_out_of(&text);
    struct jsonwalk_fault fault;
    struct jsontree tree;
    uint32_t root;
    if (jsontree_init(&tree) != OK) {
        out->failed = true;
        return;
    }
    json_out_object(&json);
    conditions_json(&json, marks);
    json_out_object_end(&json);
    pack_write_str(out, bytes_of_text("terms"));
    if (!text.failed && jsontree_add(&tree, bytes_of_buf(&text), &root, &fault) == OK)
        value_pack(out, &tree, jsontree_at(&tree, root));
    else
        out->failed = true;
    jsontree_free(&tree);
    buf_free(&text);
}

bool conditions_extension(struct buf *out, const struct marks *marks) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("extension_type", "property-extension"));
    const size_t bare = out->size;
    for (size_t place = 1; place <= condition_count; place++)
        for (const struct condition *row = condition_table; row < ROWS_END; row++) {
            if (row->extension_place != place) continue;
            (row->form->extension ? row->form->extension : row->form->json)(&json, row->extension_key, member_of(marks, row));
        }
    const bool says = out->size > bare;
    json_out_object_end(&json);
    return says;
}
