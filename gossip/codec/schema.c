#include "gossip/codec/schema.h"

#include "crypto/layout.h"

#include <assert.h>
#include <string.h>

/* The size of the scratch buffer into which a list's records are decoded for checking. No struct used in a list may be larger. */
#define LISTED_BYTES_MAX 512

static bool number_fits(const struct schema_field *field, uint64_t value) {
    uint64_t most = field->limits[1] > 0 || field->size >= sizeof value ? field->limits[1] : (1ull << 8 * field->size) - 1;
    return value >= field->limits[0] && (most == 0 || value <= most);
}

static bool text_fits(const struct schema_field *field, struct bytes text) {
    if (text.size < field->limits[0] || (field->limits[1] > 0 && text.size > field->limits[1])) return false;
    for (size_t i = 0; field->kind == SCHEMA_NAME && i < text.size; i++)
        if (text.data[i] <= ' ' || text.data[i] > '~') return false;
    for (size_t i = 0; field->line && i < text.size; i++)
        if (text.data[i] < ' ' || text.data[i] == 0x7f) return false;
    return true;
}

static enum err chars_set(char *at, const struct schema_field *field, struct bytes text) {
    if (text.size == 0) return OK;
    if (text.size >= field->size || memchr(text.data, 0, text.size) || !text_fits(field, text)) return ERR_RANGE;
    memcpy(at, text.data, text.size);
    return OK;
}

static bool zeros(const uint8_t *at, size_t size) {
    for (size_t i = 0; i < size; i++)
        if (at[i] != 0) return false;
    return true;
}

/* An array is zero if it has no rows, whatever its first row has. */
static bool zero(const struct schema_field *field, const uint8_t *record) {
    return field->rows > 0 ? zeros(record + field->length_at, field->length_size) : zeros(record + field->at, field->size);
}

/* --- rows of an array --- */

static uint64_t rows_of(const struct schema_field *field, const uint8_t *record) {
    return layout_number(record + field->length_at, field->length_size);
}

/* True if this element of an array field sorts strictly after the previous element. */
static bool row_rises(const struct schema_field *field, const uint8_t *row) {
    const struct schema_field *by = field->kind == SCHEMA_RECORD ? field->of()->fields : field;
    const uint8_t *at = field->kind == SCHEMA_RECORD ? row + by->at : row;
    struct bytes before, text;
    if (by->kind == SCHEMA_FIXED) return memcmp(at - field->size, at, by->size) < 0;
    memcpy(&before, at - field->size, sizeof before);
    memcpy(&text, at, sizeof text);
    return bytes_compare(before, text) < 0;
}

/* --- maps --- */

/* True if this field of the record is empty (zero, or without text or elements). A record that is encoded as a map leaves such
   fields out. */
static bool silent(const struct schema_field *field, const uint8_t *record) {
    struct bytes text;
    if (field->rows > 0) return rows_of(field, record) == 0;
    if (field->kind == SCHEMA_UINT) return layout_number(record + field->at, field->size) == 0;
    if (field->kind == SCHEMA_RECORD) return schema_empty(field->of(), record + field->at);
    if (field->kind != SCHEMA_STR && field->kind != SCHEMA_NAME && field->kind != SCHEMA_BIN) return zero(field, record);
    memcpy(&text, record + field->at, sizeof text);
    return text.size == 0;
}

bool schema_empty(const struct schema *schema, const void *record) {
    for (size_t i = 0; i < schema->count; i++)
        if (!silent(&schema->fields[i], record)) return false;
    return true;
}

/* The number of fields that a record of this schema must have. */
static size_t least_of(const struct schema *schema) {
    return schema->least > 0 || schema->form == SCHEMA_SHORT ? schema->least : schema->count;
}

/* Returns the schema's last field if it is a list whose values are written inline in the record, without an array of their own;
   otherwise null. */
static const struct schema_field *rest_of(const struct schema *schema) {
    const struct schema_field *last = schema->count > 0 ? &schema->fields[schema->count - 1] : NULL;
    return last && last->rest ? last : NULL;
}

/* The number of fields that are written for this record. */
static size_t count_of(const struct schema *schema, const uint8_t *record) {
    size_t count = schema->count, least = least_of(schema);
    for (size_t i = 0; schema->form == SCHEMA_MAP && i < schema->count; i++) count -= silent(&schema->fields[i], record);
    if (schema->form == SCHEMA_ARRAY || schema->form == SCHEMA_MAP) return count;
    while (count > least && zero(&schema->fields[count - 1], record)) count--;
    return schema->form == SCHEMA_EITHER && count > least ? schema->count : count;
}

/* --- fixed layouts --- */

static bool layout_size_put(struct buf *out, const struct schema_field *field, uint64_t value) {
    layout_number_write(out, field->width, value);
    return field->width == sizeof value || value >> 8 * field->width == 0;
}

static bool fixed_write(struct buf *out, const struct schema_field *field, const uint8_t *at) {
    struct bytes text;
    if (field->kind == SCHEMA_IS) return layout_size_put(out, field, field->limits[0]);
    if (field->kind == SCHEMA_FIXED) {
        bool sized = field->width == 0 || layout_size_put(out, field, field->size);
        buf_put_raw(out, at, field->size);
        return sized;
    }
    if (field->kind == SCHEMA_BOOL || field->kind == SCHEMA_UINT) {
        uint64_t number = layout_number(at, field->size);
        return layout_size_put(out, field, number) && number_fits(field, number);
    }
    if (field->kind == SCHEMA_CHARS)
        text = bytes_of(at, strnlen((const char *)at, field->size));
    else
        memcpy(&text, at, sizeof text);
    size_t unit = field->unit > 0 ? field->unit : 1;
    bool fits = field->width == 0 || layout_size_put(out, field, text.size / unit);
    buf_put(out, text);
    return fits && text.size % unit == 0 && (field->kind == SCHEMA_CHARS ? text.size < field->size : text_fits(field, text));
}

static enum err fixed_read(uint8_t *at, const struct schema_field *field, struct cursor *in) {
    if (field->kind == SCHEMA_IS) return layout_number_read(in, field->width) == field->limits[0] ? OK : ERR_VERSION;
    if (field->kind == SCHEMA_FIXED) {
        bool sized = field->width == 0 || layout_number_read(in, field->width) == field->size;
        cursor_copy(in, at, field->size);
        return sized ? OK : ERR_FORMAT;
    }
    if (field->kind == SCHEMA_BOOL || field->kind == SCHEMA_UINT) {
        uint64_t number = layout_number_read(in, field->width);
        if (field->kind == SCHEMA_BOOL && number > 1) return ERR_RANGE;
        layout_number_set(at, field->size, number);
        return number_fits(field, number) ? OK : ERR_RANGE;
    }
    uint64_t size = field->width > 0 ? layout_number_read(in, field->width) * (field->unit > 0 ? field->unit : 1) : in->left;
    const struct bytes text = cursor_take(in, size);
    if (field->kind == SCHEMA_CHARS) return chars_set((char *)at, field, text);
    memcpy(at, &text, sizeof text);
    return text_fits(field, text) ? OK : ERR_RANGE;
}

/* --- writing --- */

static bool packed_write(struct buf *out, const struct schema *schema, const void *record) {
    SCOPED struct buf text = {0};
    bool fits = schema_write(&text, schema, record) == OK;
    pack_write_bin(out, bytes_of_buf(&text));
    return fits;
}

static bool value_write(struct buf *out, const struct schema_field *field, const uint8_t *at) {
    struct bytes text;
    uint64_t number;
    switch (field->kind) {
    case SCHEMA_IS: pack_write_uint(out, field->limits[0]); return true;
    case SCHEMA_NIL: pack_write_nil(out); return true;
    case SCHEMA_WORD: pack_write_str(out, bytes_of_text(field->name)); return true;
    case SCHEMA_BOOL: pack_write_bool(out, *(const bool *)at); return true;
    case SCHEMA_BITS:
        number = 0;
        for (size_t i = 0; i < field->size; i++) number |= (uint64_t)at[i] << i;
        pack_write_uint(out, number);
        return true;
    case SCHEMA_UINT:
        number = layout_number(at, field->size);
        pack_write_uint(out, number);
        return number_fits(field, number);
    case SCHEMA_CHARS:
        text = bytes_of(at, strnlen((const char *)at, field->size));
        pack_write_str(out, text);
        return text.size < field->size && text_fits(field, text) && pack_utf8_valid(text);
    case SCHEMA_FIXED: pack_write_bin(out, bytes_of(at, field->or_empty && zeros(at, field->size) ? 0 : field->size)); return true;
    case SCHEMA_VIEW:
        memcpy(&text.data, at, sizeof text.data);
        pack_write_bin(out, bytes_of(text.data, field->limits[0]));
        return true;
    case SCHEMA_PART:
        number = layout_number(at - field->at + field->length_at, field->length_size);
        if (number > field->size) return false;
        pack_write_bin(out, bytes_of(at, (size_t)number));
        return true;
    case SCHEMA_RECORD: return schema_write(out, field->of(), at) == OK;
    case SCHEMA_PACKED: return packed_write(out, field->of(), at);
    case SCHEMA_OWN: field->own->write(out, at); return true;
    default: break;
    }
    memcpy(&text, at, sizeof text);
    if (field->or_nil && !text.data) {
        pack_write_nil(out);
        return true;
    }
    if (field->kind == SCHEMA_BIN)
        pack_write_bin(out, text);
    else
        pack_write_str(out, text);
    return text_fits(field, text) && (field->kind != SCHEMA_STR || pack_utf8_valid(text));
}

static bool rows_write(struct buf *out, const struct schema_field *field, const uint8_t *at) {
    const uint64_t count = rows_of(field, at - field->at);
    bool fits = count <= field->rows;
    pack_write_array(out, fits ? (uint32_t)count : 0);
    for (uint64_t i = 0; fits && i < count; i++, at += field->size)
        fits = value_write(out, field, at) && !(field->sorted && i > 0 && !row_rises(field, at));
    return fits;
}

static bool field_write(struct buf *out, const struct schema_field *field, const uint8_t *at) {
    struct schema_list list;
    if (field->rows > 0) return rows_write(out, field, at);
    if (!field->many || field->own) return value_write(out, field, at);
    memcpy(&list, at, sizeof list);
    if (!field->rest) pack_write_array(out, list.count);
    buf_put(out, list.values);
    return true;
}

enum err schema_write(struct buf *out, const struct schema *schema, const void *record) {
    const size_t count = count_of(schema, record);
    const bool layout = schema->form == SCHEMA_LAYOUT, map = schema->form == SCHEMA_MAP;
    const struct schema_field *rest = rest_of(schema);
    struct schema_list list = {0};
    bool fits = true;
    if (rest) memcpy(&list, (const uint8_t *)record + rest->at, sizeof list);
    if (map) pack_write_map(out, (uint32_t)count);
    if (!layout && !map) pack_write_array(out, (uint32_t)count + list.count - (rest != NULL));
    for (size_t i = 0; fits && i < (map ? schema->count : count); i++) {
        const struct schema_field *field = &schema->fields[i];
        if (map && silent(field, record)) continue;
        if (map) pack_write_uint(out, i + 1);
        fits = (layout ? fixed_write : field_write)(out, field, (const uint8_t *)record + field->at);
    }
    if (fits && (!schema->sound || schema->sound(record))) return buf_result(out);
    out->failed = true;
    return ERR_RANGE;
}

/* --- reading --- */

static enum err value_read(uint8_t *at, const struct schema_field *field, struct pack_reader *reader) {
    struct bytes text;
    uint64_t number;
    switch (field->kind) {
    case SCHEMA_IS: return pack_read_uint(reader) == field->limits[0] ? OK : ERR_VERSION;
    case SCHEMA_NIL: pack_read_nil(reader); return OK;
    case SCHEMA_WORD: return bytes_equal_text(pack_read_str(reader), field->name) ? OK : ERR_VERSION;
    case SCHEMA_BOOL: *(bool *)at = pack_read_bool(reader); return OK;
    case SCHEMA_BITS:
        number = pack_read_uint(reader);
        for (size_t i = 0; i < field->size; i++) at[i] = number >> i & 1;
        return number >> field->size == 0 ? OK : ERR_RANGE;
    case SCHEMA_UINT:
        number = pack_read_uint(reader);
        layout_number_set(at, field->size, number);
        return number_fits(field, number) ? OK : ERR_RANGE;
    case SCHEMA_CHARS: return chars_set((char *)at, field, pack_read_str(reader));
    case SCHEMA_FIXED:
        text = pack_read_bin(reader);
        if (field->or_empty && text.size == 0) return OK;
        if (text.size != field->size || (field->or_empty && zeros(text.data, text.size))) return ERR_FORMAT;
        memcpy(at, text.data, text.size);
        return OK;
    case SCHEMA_VIEW:
        text = pack_read_bin(reader);
        memcpy(at, &text.data, sizeof text.data);
        return text.size == field->limits[0] ? OK : ERR_FORMAT;
    case SCHEMA_PART:
        text = pack_read_bin(reader);
        if (text.size > field->size) return ERR_RANGE;
        layout_number_set(at - field->at + field->length_at, field->length_size, text.size);
        if (text.size > 0) memcpy(at, text.data, text.size);
        return OK;
    case SCHEMA_RECORD: return schema_take(at, field->of(), reader);
    case SCHEMA_PACKED: return schema_read(at, field->of(), pack_read_bin(reader));
    case SCHEMA_OWN: return field->own->read(at, reader) ? OK : ERR_FORMAT;
    default: break;
    }
    if (field->or_nil && pack_skip_nil(reader)) return OK;
    text = field->kind == SCHEMA_BIN ? pack_read_bin(reader) : pack_read_str(reader);
    memcpy(at, &text, sizeof text);
    return text_fits(field, text) ? OK : ERR_RANGE;
}

/* Checks the values of a list one by one. They are not copied: the list points into the input. */
static enum err list_read(uint8_t *at, const struct schema_field *field, uint32_t count, struct pack_reader *reader) {
    alignas(max_align_t) uint8_t value[LISTED_BYTES_MAX];
    struct schema_list list = {.count = count};
    enum err err = OK;
    list.values.data = reader->cursor.at;
    assert(!field->of || field->of()->bytes <= sizeof value);
    for (uint32_t i = 0; i < list.count && err == OK && !pack_failed(reader); i++) err = value_read(value, field, reader);
    if (pack_failed(reader)) return ERR_FORMAT;
    list.values.size = (size_t)(reader->cursor.at - list.values.data);
    memcpy(at, &list, sizeof list);
    return err;
}

/* An array field with too many elements is still parsed, up to this multiple of its capacity, to tell a malformed array from one
   that is only too long. The bound is needed because a partner may send a million elements. */
#define ROWS_TIMES_READ 16

static enum err rows_read(uint8_t *at, const struct schema_field *field, struct pack_reader *reader) {
    const uint32_t count = pack_read_array(reader), most = field->rows;
    enum err err = count > most ? ERR_RANGE : OK;
    layout_number_set(at - field->at + field->length_at, field->length_size, count > most ? 0 : count);
    if (count / ROWS_TIMES_READ > most) reader->cursor.failed = true;
    for (uint32_t i = 0; i < count && !pack_failed(reader); i++) {
        uint8_t *row = at + (i < most ? i : most - 1) * (size_t)field->size;
        enum err found = value_read(row, field, reader);
        if (found == OK && field->sorted && i > 0 && i < most && !row_rises(field, row)) found = ERR_RANGE;
        if (err == OK || found == ERR_FORMAT) err = found;
    }
    return err;
}

static enum err field_read(uint8_t *at, const struct schema_field *field, struct pack_reader *reader) {
    return field->rows > 0              ? rows_read(at, field, reader)
           : field->many && !field->own ? list_read(at, field, pack_read_array(reader), reader)
                                        : value_read(at, field, reader);
}

/* A key with an empty value is refused: it would give the same map a second encoding. */
static enum err map_read(uint8_t *out, const struct schema *schema, struct pack_reader *reader) {
    uint64_t last = 0;
    for (uint32_t count = pack_read_map(reader); count > 0; count--) {
        const uint64_t key = pack_read_uint(reader);
        if (pack_failed(reader) || key <= last || key > schema->count) return ERR_FORMAT;
        const struct schema_field *field = &schema->fields[(last = key) - 1];
        const enum err found = field_read(out + field->at, field, reader);
        if (pack_failed(reader) || (found == ERR_FORMAT && field->rows == 0)) return ERR_FORMAT;
        if (found != OK || silent(field, out)) return ERR_RANGE;
    }
    return OK;
}

/* Decodes the fields of one record into `out`. Malformed input returns ERR_FORMAT, even if it has other errors as well. */
static enum err fields_read(uint8_t *out, const struct schema *schema, struct pack_reader *reader) {
    const size_t least = least_of(schema);
    const bool layout = schema->form == SCHEMA_LAYOUT;
    size_t count = layout ? schema->count : pack_read_array(reader), values = 0;
    enum err err = OK;
    if (rest_of(schema) && count + 1 >= schema->count) {
        values = count + 1 - schema->count;
        count = schema->count;
    }
    if (count < least || count > schema->count) return ERR_FORMAT;
    if (schema->form == SCHEMA_EITHER && count > least && count < schema->count) return ERR_FORMAT;
    for (size_t i = 0; i < count && !(layout && i >= least && reader->cursor.left == 0); i++) {
        const struct schema_field *field = &schema->fields[i];
        uint8_t *at = out + field->at;
        enum err found = layout        ? fixed_read(at, field, &reader->cursor)
                         : field->rest ? list_read(at, field, (uint32_t)values, reader)
                                       : field_read(at, field, reader);
        if (pack_failed(reader) || found == ERR_FORMAT) return ERR_FORMAT;
        if (err == OK) err = found;
    }
    return err;
}

enum err schema_take(void *out, const struct schema *schema, struct pack_reader *reader) {
    memset(out, 0, schema->bytes);
    enum err err = (schema->form == SCHEMA_MAP ? map_read : fields_read)(out, schema, reader);
    return err == OK && schema->sound && !schema->sound(out) ? ERR_RANGE : err;
}

enum err schema_read(void *out, const struct schema *schema, struct bytes text) {
    struct pack_reader reader = pack_reader_of(text);
    enum err err = schema_take(out, schema, &reader);
    return pack_done(&reader) == OK ? err : ERR_FORMAT;
}

bool schema_next(void *out, const struct schema *schema, struct pack_reader *reader) {
    if (schema_take(out, schema, reader) == OK) return true;
    reader->cursor = (struct cursor){.failed = true};
    return false;
}

/* --- describing --- */

static void value_describe(struct buf *out, const struct schema_field *field) {
    static const char *const kinds[] = {
        [SCHEMA_BOOL] = "bool", [SCHEMA_UINT] = "uint", [SCHEMA_STR] = "str", [SCHEMA_NAME] = "name",
        [SCHEMA_CHARS] = "str", [SCHEMA_BITS] = "bits", [SCHEMA_NIL] = "nil"};
    uint64_t least = field->limits[0], most = field->limits[1];
    if (field->kind == SCHEMA_CHARS) most = field->size - 1;
    if (field->kind == SCHEMA_PART) most = field->size;
    if (field->kind == SCHEMA_FIXED || field->kind == SCHEMA_BITS) least = most = field->size;
    if (field->kind == SCHEMA_OWN) buf_put_text(out, field->own->description);
    if (field->kind == SCHEMA_PACKED) buf_put_text(out, "bin of ");
    if (field->of) schema_describe(out, field->of());
    if (field->own || field->of) return;
    buf_put_text(out, field->line ? "line" : field->kind < countof(kinds) && kinds[field->kind] ? kinds[field->kind] : "bin");
    if (field->width > 0) buf_put_decimal(out, 8 * field->width);
    if (field->unit > 0) buf_put_format(out, " of %u", field->unit);
    if (least == most && most > 0) buf_put_format(out, " %llu", (unsigned long long)most);
    if (least != most) buf_put_format(out, " %llu-", (unsigned long long)least);
    if (least != most && most > 0) buf_put_decimal(out, most);
}

void schema_describe(struct buf *out, const struct schema *schema) {
    const bool layout = schema->form == SCHEMA_LAYOUT;
    const char *open = layout ? "(" : schema->form == SCHEMA_MAP ? "{" : "[";
    if (schema->count == 0) buf_put_text(out, open);
    for (size_t i = 0; i < schema->count; i++) {
        const struct schema_field *field = &schema->fields[i];
        buf_put_text(out, i ? ", " : open);
        if (schema->form == SCHEMA_MAP) buf_put_format(out, "%zu: ", i + 1);
        if (field->kind == SCHEMA_IS)
            buf_put_decimal(out, field->limits[0]);
        else
            buf_put_format(out, field->kind == SCHEMA_WORD ? "\"%s\"" : "%s ", field->name);
        if ((field->many && !field->rest) || field->rows > 0) buf_put_text(out, "[");
        if (field->kind != SCHEMA_IS && field->kind != SCHEMA_WORD) value_describe(out, field);
        if (field->many) buf_put_text(out, field->rest ? "..." : "...]");
        if (field->rows > 0) buf_put_format(out, "... to %u%s]", field->rows, field->sorted ? ", rising" : "");
        if (field->or_empty) buf_put_text(out, " or empty");
        if (field->or_nil) buf_put_text(out, " or nil");
        if (i >= least_of(schema)) buf_put_text(out, "?");
    }
    buf_put_text(out, layout ? ")" : schema->form == SCHEMA_MAP ? "}" : "]");
}
