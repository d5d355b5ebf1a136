#include "node/formats/explain/explain.h"

#include "crypto/layout.h"
#include "node/base/moment.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SHOWN_BYTES 32
#define RECORD_MAX  8192 /* size of the largest struct into which any table of fields (schema) decodes a record */

/* --- lines --- */

size_t explain_enter(struct explain *explain, const char *name) {
    size_t length = strlen(explain->path);
    snprintf(explain->path + length, sizeof explain->path - length, "%s%s", length && *name ? "." : "", name);
    return length;
}

void explain_leave(struct explain *explain, size_t length) { explain->path[length] = 0; }

static void name_put(char out[static 2 * EXPLAIN_NAME_BYTES], const struct explain *explain, const char *name) {
    snprintf(out, 2 * EXPLAIN_NAME_BYTES, "%s%s%s", explain->path, explain->path[0] ? "." : "", name);
}

void explain_line(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...) {
    char whole[2 * EXPLAIN_NAME_BYTES], value[1024];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(value, sizeof value, format, arguments);
    va_end(arguments);
    name_put(whole, explain, name);
    buf_put_format(explain->out, "%7zu  %-34s  %s\n", (size_t)(at - explain->start), whole, value);
}

bool explain_wrong(struct explain *explain, const uint8_t *at, const char *name, const char *format, ...) {
    char whole[2 * EXPLAIN_NAME_BYTES], why[300];
    va_list arguments;
    if (explain->wrong) return false;
    va_start(arguments, format);
    vsnprintf(why, sizeof why, format, arguments);
    va_end(arguments);
    name_put(whole, explain, name);
    explain->wrong = true;
    snprintf(explain->problem, sizeof explain->problem, "byte %zu, %.150s: %s", (size_t)(at - explain->start), whole, why);
    return false;
}

void explain_bytes(struct buf *out, struct bytes value) {
    char hex[2 * SHOWN_BYTES + 1];
    size_t shown = value.size < SHOWN_BYTES ? value.size : SHOWN_BYTES;
    hex_encode(hex, bytes_of(value.data, shown));
    buf_put_text(out, hex);
    if (value.size > shown) buf_put_format(out, "... (%zu bytes)", value.size);
    if (value.size == 0) buf_put_text(out, "(empty)");
}

/* --- where a MessagePack value ends --- */

static bool value_skip(struct pack_reader *reader, unsigned depth) {
    const struct pack_reader before = *reader;
    uint8_t first = before.cursor.left > 0 ? *before.cursor.at : 0xc1;
    uint32_t count = 0;
    if (first <= 0x7f || (first >= 0xcc && first <= 0xcf))
        pack_read_uint(reader);
    else if (first == 0xc0)
        pack_read_nil(reader);
    else if (first == 0xc2 || first == 0xc3)
        pack_read_bool(reader);
    else if (first >= 0xc4 && first <= 0xc6)
        pack_read_bin(reader);
    else if ((first >= 0xa0 && first <= 0xbf) || (first >= 0xd9 && first <= 0xdb))
        pack_read_str(reader);
    else if ((first >= 0x90 && first <= 0x9f) || first == 0xdc || first == 0xdd)
        count = pack_read_array(reader);
    else if ((first >= 0x80 && first <= 0x8f) || first == 0xde || first == 0xdf)
        count = 2 * pack_read_map(reader);
    else
        return false;
    for (uint32_t i = 0; i < count && !pack_failed(reader); i++)
        if (depth == EXPLAIN_DEPTH_MAX || !value_skip(reader, depth + 1)) return false;
    return !pack_failed(reader);
}

/* Returns the size of a field of a record with a fixed binary layout; SIZE_MAX if the field reaches past the end of `text`. */
static size_t layout_size(const struct schema_field *field, struct bytes text) {
    size_t size = field->width;
    if (field->kind == SCHEMA_FIXED) return size + field->size;
    if (field->kind == SCHEMA_IS || field->kind == SCHEMA_UINT || field->kind == SCHEMA_BOOL) return size;
    if (field->width == 0) return text.size;
    if (text.size < size) return SIZE_MAX;
    uint64_t length = 0;
    for (size_t i = 0; i < size; i++) length = length << 8 | text.data[i];
    return length > text.size ? SIZE_MAX : size + (size_t)length * (field->unit > 0 ? field->unit : 1);
}

/* --- values --- */

static void number_put(struct buf *out, const char *name, uint64_t value) {
    char date[MOMENT_TEXT_BYTES];
    size_t size = strlen(name);
    buf_put_decimal(out, value);
    if (value == 0 || size < 4 || strcmp(name + size - 3, "_ms") != 0) return;
    moment_text(date, value);
    buf_put_format(out, " (%s)", date);
}

static void value_put(struct buf *out, const struct schema_field *field, const uint8_t *record) {
    const uint8_t *at = record + field->at;
    struct bytes text;
    switch (field->kind) {
    case SCHEMA_IS: buf_put_decimal(out, field->limits[0]); return;
    case SCHEMA_WORD: buf_put_text(out, field->name); return;
    case SCHEMA_BOOL: buf_put_text(out, *at ? "true" : "false"); return;
    case SCHEMA_UINT: number_put(out, field->name, layout_number(at, field->size)); return;
    case SCHEMA_CHARS: buf_put_format(out, "\"%.*s\"", (int)strnlen((const char *)at, field->size), (const char *)at); return;
    case SCHEMA_FIXED: explain_bytes(out, bytes_of(at, field->size)); return;
    case SCHEMA_VIEW:
        memcpy(&text.data, at, sizeof text.data);
        explain_bytes(out, bytes_of(text.data, field->limits[0]));
        return;
    case SCHEMA_PART:
        explain_bytes(out, bytes_of(at, (size_t)layout_number(record + field->length_at, field->length_size)));
        return;
    default: break;
    }
    memcpy(&text, at, sizeof text);
    if (field->or_nil && !text.data)
        buf_put_text(out, "nil");
    else if (field->kind == SCHEMA_BIN)
        explain_bytes(out, text);
    else
        buf_put_format(out, "\"%.*s\"", (int)(text.size < 600 ? text.size : 600), (const char *)text.data);
}

/* --- fields --- */

/* Describes one field of a record. The field is decoded with a temporary schema that has only this field, so that the result is
   exactly that of the real decoder. */
static bool field_explain(struct explain *explain, const struct schema *schema, const struct schema_field *field,
                          struct bytes text) {
    alignas(max_align_t) static uint8_t record[RECORD_MAX];
    const bool layout = schema->form == SCHEMA_LAYOUT;
    const struct schema one = {schema->name, layout ? SCHEMA_LAYOUT : SCHEMA_ARRAY, sizeof record, 0, NULL, field, 1};
    const char *name = field->name ? field->name : "version";
    SCOPED struct buf whole = {0}, value = {0}, wanted = {0};
    if (!layout) pack_write_array(&whole, 1);
    buf_put(&whole, text);
    enum err err = whole.failed ? ERR_MEMORY : schema_read(record, &one, bytes_of_buf(&whole));
    if (err == OK && field->many) {
        struct schema_list list;
        memcpy(&list, record + field->at, sizeof list);
        buf_put_format(&value, "%u values", (unsigned)list.count);
    } else if (err == OK && !field->of && !field->own) {
        value_put(&value, field, record);
    }
    if (err != OK) {
        schema_describe(&wanted, &one);
        explain_wrong(explain, text.data, name, "%s; it should be %.*s", err_text(err), (int)wanted.size,
                      (const char *)wanted.data);
    } else if (value.size > 0) {
        explain_line(explain, text.data, name, "%.*s", (int)value.size, (const char *)value.data);
    }
    return err == OK;
}

/* Describes each record of a list, field by field. */
static bool list_explain(struct explain *explain, const struct schema_field *field, struct bytes text) {
    struct pack_reader reader = pack_reader_of(text);
    uint32_t count = pack_read_array(&reader);
    text = bytes_of(reader.cursor.at, reader.cursor.left);
    bool good = !pack_failed(&reader) || explain_wrong(explain, text.data, field->name, "a list is expected");
    if (good) explain_line(explain, text.data, field->name, "%u of them", (unsigned)count);
    for (uint32_t i = 0; good && i < count; i++) {
        char name[64];
        snprintf(name, sizeof name, "%.40s[%u]", field->name, (unsigned)i);
        good = explain_record(explain, name, field->of(), &text);
    }
    return good;
}

/* Describes a nested record, field by field. */
static bool inner_explain(struct explain *explain, const struct schema_field *field, struct bytes text) {
    struct pack_reader reader = pack_reader_of(text);
    if (field->kind == SCHEMA_PACKED) text = pack_read_bin(&reader);
    return !pack_failed(&reader) && explain_record(explain, field->name, field->of(), &text);
}

bool explain_record(struct explain *explain, const char *name, const struct schema *schema, struct bytes *text) {
    const bool layout = schema->form == SCHEMA_LAYOUT;
    const size_t least = schema->least > 0 ? schema->least : schema->count, length = explain_enter(explain, name);
    struct pack_reader reader = pack_reader_of(*text);
    size_t count = layout ? schema->count : pack_read_array(&reader);
    bool good = !pack_failed(&reader) && count >= least && count <= schema->count;
    if (!good)
        explain_wrong(explain, text->data, "fields", "found %zu, but %zu are expected", pack_failed(&reader) ? (size_t)0 : count,
                      schema->count);
    for (size_t i = 0; good && i < count && !(layout && i >= least && reader.cursor.left == 0); i++) {
        const struct schema_field *field = &schema->fields[i];
        const struct pack_reader before = reader;
        size_t size = layout ? layout_size(field, bytes_of(before.cursor.at, before.cursor.left)) : 0;
        bool whole = layout ? size <= before.cursor.left : value_skip(&reader, 0);
        if (layout && whole) cursor_take(&reader.cursor, size);
        struct bytes value = bytes_of(before.cursor.at, whole ? (size_t)(reader.cursor.at - before.cursor.at) : before.cursor.left);
        if (!whole)
            good =
                explain_wrong(explain, value.data, field->name ? field->name : "version", "%s",
                              layout ? "the file ends inside it" : "this is not a complete MessagePack value in its shortest form");
        else
            good = !field->of    ? field_explain(explain, schema, field, value)
                   : field->many ? list_explain(explain, field, value)
                                 : inner_explain(explain, field, value);
    }
    if (good) *text = bytes_of(reader.cursor.at, reader.cursor.left);
    explain_leave(explain, length);
    return good;
}
