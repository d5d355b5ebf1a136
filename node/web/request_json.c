#include "node/web/request_json.h"

#include "crypto/layout.h"
#include "node/base/fields.h"
#include "node/engine/requests.h"
#include "node/formats/json/jsontree.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct reading {
    struct jsontree tree;
    struct arena arena; /* holds the encoded lists and decoded binary data to which the record points */
    char *problem;
};

static enum err refuse(struct reading *reading, struct bytes member, const char *what) {
    if (!reading->problem[0])
        snprintf(reading->problem, REQUEST_JSON_PROBLEM_BYTES, "'%.*s' %s", (int)(member.size < 40 ? member.size : 40),
                 member.size > 0 ? (const char *)member.data : "", what);
    return ERR_FORMAT;
}

/* --- single values --- */

static bool number_read(uint64_t *out, const struct jsontree_node *value, size_t size) {
    return value->kind == JSONTREE_NUMBER && fields_number(out, value->text, size < 8 ? (1ull << 8 * size) - 1 : UINT64_MAX);
}

static bool text_read(struct reading *reading, struct bytes *out, const struct schema_field *field, uint32_t node) {
    const struct jsontree_node *value = jsontree_at(&reading->tree, node);
    *out = value->text.size > 0 ? value->text : bytes_of("", 0);
    if (value->kind == JSONTREE_STRING) return field->kind == SCHEMA_BIN || pack_utf8_valid(*out);
    if (value->kind != JSONTREE_OBJECT || field->kind != SCHEMA_BIN) return false;
    const struct bytes digits = jsontree_string(&reading->tree, node, "hex");
    uint8_t *data = arena_take(&reading->arena, digits.size / 2 + 1);
    *out = bytes_of(data, digits.size / 2);
    return data && hex_decode(data, out->size, digits);
}

static enum err record_read(struct reading *reading, uint8_t *record, const struct schema *schema, uint32_t node);

static bool value_read(struct reading *reading, uint8_t *member, const struct schema_field *field, uint32_t node) {
    const struct jsontree_node *value = jsontree_at(&reading->tree, node);
    struct bytes text;
    uint64_t number;
    switch (field->kind) {
    case SCHEMA_BOOL: *member = value->kind == JSONTREE_TRUE; return value->kind == JSONTREE_TRUE || value->kind == JSONTREE_FALSE;
    case SCHEMA_UINT:
        if (!number_read(&number, value, field->size)) return false;
        layout_number_set(member, field->size, number);
        return true;
    case SCHEMA_STR:
    case SCHEMA_NAME:
    case SCHEMA_BIN:
        if (!text_read(reading, &text, field, node)) return false;
        memcpy(member, &text, sizeof text);
        return true;
    case SCHEMA_CHARS:
        if (!text_read(reading, &text, field, node) || text.size >= field->size) return false;
        memcpy(member, text.data, text.size);
        return true;
    case SCHEMA_FIXED: return value->kind == JSONTREE_STRING && hex_decode(member, field->size, value->text);
    case SCHEMA_RECORD:
    case SCHEMA_PACKED: return record_read(reading, member, field->of(), node) == OK;
    default: return false;
    }
}

/* --- lists and records --- */

static bool element_put(struct reading *reading, struct buf *out, const struct schema_field *field, uint32_t node) {
    struct bytes text;
    uint64_t number;
    if (field->kind == SCHEMA_RECORD) {
        uint8_t *record = calloc(1, field->of()->bytes);
        const bool good =
            record && record_read(reading, record, field->of(), node) == OK && schema_write(out, field->of(), record) == OK;
        free(record);
        return good;
    }
    if (field->kind == SCHEMA_UINT) {
        if (!number_read(&number, jsontree_at(&reading->tree, node), sizeof number)) return false;
        pack_write_uint(out, number);
        return true;
    }
    if (!text_read(reading, &text, field, node)) return false;
    (field->kind == SCHEMA_BIN ? pack_write_bin : pack_write_str)(out, text);
    return true;
}

static bool list_read(struct reading *reading, uint8_t *member, const struct schema_field *field, uint32_t node) {
    const struct jsontree_node *array = jsontree_at(&reading->tree, node);
    struct schema_list list = {0};
    SCOPED struct buf values = {0};
    bool good = array->kind == JSONTREE_ARRAY;
    for (uint32_t each = array->child; good && each != 0; each = jsontree_at(&reading->tree, each)->next, list.count++)
        good = element_put(reading, &values, field, each);
    if (good && list.count > 0) list.values = arena_copy(&reading->arena, bytes_of_buf(&values));
    good = good && !values.failed && list.values.size == values.size;
    memcpy(member, &list, sizeof list);
    return good;
}

static const struct schema_field *field_named(const struct schema *schema, struct bytes name) {
    for (const struct schema_field *field = schema->fields; field < schema->fields + schema->count; field++)
        if (field->size > 0 && field->rows == 0 && bytes_equal_text(name, field->name)) return field;
    return NULL;
}

/* The recursion is as deep as records are nested in the tables, whatever the JSON holds. */
static enum err record_read(struct reading *reading, uint8_t *record, const struct schema *schema, uint32_t node) {
    if (jsontree_at(&reading->tree, node)->kind != JSONTREE_OBJECT) return ERR_FORMAT;
    for (uint32_t each = jsontree_at(&reading->tree, node)->child; each != 0; each = jsontree_at(&reading->tree, each)->next) {
        const struct jsontree_node *value = jsontree_at(&reading->tree, each);
        const struct schema_field *field = field_named(schema, value->key);
        if (!field) return refuse(reading, value->key, "is no member of this request");
        if (value->kind == JSONTREE_NULL) continue;
        if (!(field->many ? list_read : value_read)(reading, record + field->at, field, each))
            return refuse(reading, value->key, "has a value of the wrong kind or size");
    }
    return OK;
}

/* Sets the first member to the row's verb, whatever the JSON said. */
static void verb_set(uint8_t *record, const struct request *row) {
    const struct schema_field *field = row->table()->fields;
    const struct bytes verb = bytes_of_text(row->verb);
    if (field->kind == SCHEMA_STR) memcpy(record + field->at, &verb, sizeof verb);
    if (field->kind == SCHEMA_UINT) layout_number_set(record + field->at, field->size, strtoull(row->verb, NULL, 10));
}

static const struct request *request_named(struct bytes name) {
    const struct request *row = requests_all();
    while (row->name && !(row->table && bytes_equal_text(name, row->name))) row++;
    return row->name ? row : NULL;
}

bool request_json_changes(struct bytes name) {
    const struct request *row = request_named(name);
    return row && request_changes(row);
}

enum err request_json_read(struct request_json *out, struct bytes name, struct bytes json) {
    const struct request *row = request_named(name);
    struct reading reading = {.problem = out->problem};
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    *out = (struct request_json){0};
    if (!row) {
        (void)refuse(&reading, name, "is no request");
        return ERR_NOT_FOUND;
    }
    out->type = row->type;
    uint8_t *record = calloc(1, row->table()->bytes);
    enum err err = record ? jsontree_init(&reading.tree) : ERR_MEMORY;
    if (err == OK) err = jsontree_add(&reading.tree, json.size > 0 ? json : bytes_of_text("{}"), &root, &fault);
    if (err == OK) err = record_read(&reading, record, row->table(), root);
    if (err == OK && row->verb) verb_set(record, row);
    if (err == OK) err = schema_write(&out->body, row->table(), record);
    if (err != OK)
        (void)refuse(&reading, name,
                     err == ERR_RANGE ? "has a value that is missing, too long or too large" : "takes a JSON object");
    free(record);
    jsontree_free(&reading.tree);
    arena_free(&reading.arena);
    return err;
}
