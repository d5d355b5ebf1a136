/* document_map: writes a map of a document (document.h) in one call, with values of any type, in the given order.

       document_map(out, KEY("agency", name), KEY("count", rows.count), KEY_TIME("since", since_ms), KEY("rows", &rows));

   The same macros write JSON. Pure. */
#ifndef NODE_DOCUMENT_MAP_H
#define NODE_DOCUMENT_MAP_H

#include "gossip/codec/schema.h"
#include "node/formats/json/json_out.h"

/* An array of maps under construction; pass it on with KEY("name", &rows). Release with buf_free(&rows.values). */
struct document_rows {
    struct buf values;
    uint32_t count;
};

struct document_key {
    const char *name;
    enum {
        DOCUMENT_TEXT,
        DOCUMENT_UINT,
        DOCUMENT_BOOL,
        DOCUMENT_TIME,
        DOCUMENT_MOMENT,
        DOCUMENT_HEX,
        DOCUMENT_ROWS,
        DOCUMENT_LEFT_OUT,
        DOCUMENT_FAILED
    } kind;
    uint64_t number; /* the key's value if it is a number; the number of elements if it is an array */
    struct bytes text;
};

/* document_map_write writes `keys` and their values as a whole map; document_keys_write adds them to a map whose header is already
   written. The array `keys` ends with a key that has no name. */
void document_map_write(struct buf *out, const struct document_key *keys);
void document_keys_write(struct buf *out, const struct document_key *keys);
#define document_map(out, ...)  document_map_write(out, (const struct document_key[]){__VA_ARGS__, {0}})
#define document_keys(out, ...) document_keys_write(out, (const struct document_key[]){__VA_ARGS__, {0}})
#define document_row(rows, ...) ((rows)->count++, document_map(&(rows)->values, __VA_ARGS__))

/* Writes these keys into an open JSON object; json_out_map writes them as a whole object. Values of type struct document_rows are
   not supported. */
void json_out_keys_write(struct json_out *json, const struct document_key *keys);
#define json_out_keys(json, ...) json_out_keys_write(json, (const struct document_key[]){__VA_ARGS__, {0}})
#define json_out_map(json, ...)  (json_out_object(json), json_out_keys(json, __VA_ARGS__), json_out_object_end(json))

/* One key of a map, with its value. The value is a text (const char *, struct bytes), an unsigned number, a bool (cast a
   comparison: it is an int, which does not compile), the rows of an array (struct document_rows *) or a struct schema_list. */
#define KEY(name, value)                                                                                                           \
    _Generic((value), char *: document_key_chars, const char *: document_key_chars, struct bytes: document_key_text,               \
             bool: document_key_bool, unsigned char: document_key_uint, unsigned short: document_key_uint,                         \
             unsigned: document_key_uint, unsigned long: document_key_uint, unsigned long long: document_key_uint,                 \
             struct document_rows *: document_key_rows, struct schema_list: document_key_list)(name, value)
#define KEY_TIME(name, ms)   ((struct document_key){name, DOCUMENT_TIME, ms, {0}})   /* a time; 0 is written as nil */
#define KEY_MOMENT(name, ms) ((struct document_key){name, DOCUMENT_MOMENT, ms, {0}}) /* a time; 0 is written as 1970-01-01 */
#define KEY_NIL(name)        KEY_TIME(name, 0)
/* A key whose bytes are written as hexadecimal text. */
#define KEY_HEX(name, bytes, size) ((struct document_key){name, DOCUMENT_HEX, 0, bytes_of(bytes, size)})
#define KEY_IF(condition, key)     ((condition) ? (key) : (struct document_key){"", DOCUMENT_LEFT_OUT, 0, {0}})

static inline struct document_key document_key_text(const char *name, struct bytes value) {
    return (struct document_key){name, DOCUMENT_TEXT, 0, value};
}
static inline struct document_key document_key_chars(const char *name, const char *value) {
    return document_key_text(name, bytes_of_text(value));
}
static inline struct document_key document_key_uint(const char *name, uint64_t value) {
    return (struct document_key){name, DOCUMENT_UINT, value, {0}};
}
static inline struct document_key document_key_bool(const char *name, bool value) {
    return (struct document_key){name, DOCUMENT_BOOL, value, {0}};
}
static inline struct document_key document_key_list(const char *name, struct schema_list list) {
    return (struct document_key){name, DOCUMENT_ROWS, list.count, list.values};
}
static inline struct document_key document_key_rows(const char *name, const struct document_rows *rows) {
    return (struct document_key){name, rows->values.failed ? DOCUMENT_FAILED : DOCUMENT_ROWS, rows->count,
                                 bytes_of_buf(&rows->values)};
}

#endif
