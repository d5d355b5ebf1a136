/* layout: records of fixed-width big-endian numbers and raw bytes. One table of the fields serves both writing and reading. */
#ifndef CRYPTO_LAYOUT_H
#define CRYPTO_LAYOUT_H

#include "crypto/bytes.h"

struct layout_field {
    uint16_t at, size; /* offset and size of the struct member; size 0: the field is the constant `is` */
    uint8_t width;     /* width of the encoded number in bytes; 0: the member's bytes are copied unchanged */
    uint8_t is;
    enum err otherwise; /* the error returned if a constant field has another value */
};
struct layout {
    const struct layout_field *fields;
    size_t count;
};

/* Defines a layout for struct T from a list of fields. Example: FIXED_LAYOUT(node_layout, agency_node, RAW(sign_public),
   NUMBER(not_before_ms, 8), ALWAYS(0, 3, ERR_FORMAT)) */
#define FIXED_LAYOUT(name, T, ...)                                                                                                 \
    static const struct layout *name(void) {                                                                                       \
        typedef struct T record;                                                                                                   \
        static const struct layout_field fields[] = {__VA_ARGS__};                                                                 \
        static const struct layout layout = {fields, countof(fields)};                                                             \
        return &layout;                                                                                                            \
    }                                                                                                                              \
    struct T
#define LAYOUT_FIELD(...)                                                                                                          \
    { __VA_ARGS__ }
#define RAW(m)                       LAYOUT_FIELD(.at = offsetof(record, m), .size = sizeof((record *)0)->m)
#define NUMBER(m, bytes)             LAYOUT_FIELD(.at = offsetof(record, m), .size = sizeof((record *)0)->m, .width = bytes)
#define ALWAYS(number, bytes, error) LAYOUT_FIELD(.width = bytes, .is = number, .otherwise = error)

void layout_write(struct buf *out, const struct layout *layout, const void *record);
/* Encodes a record like layout_write, but into an array of exactly the encoded size instead of a buffer. */
void layout_put(uint8_t *out, const struct layout *layout, const void *record);
/* Decodes one record. Returns ERR_TRUNCATED, or the error of the first constant field that has a wrong value. */
enum err layout_read(void *record, const struct layout *layout, struct cursor *in);

/* Reads a struct member of 1, 2, 4 or 8 bytes as a number. */
uint64_t layout_number(const void *member, size_t size);
void layout_number_set(void *member, size_t size, uint64_t value);
/* Appends a big-endian number of 1 to 8 bytes. */
void layout_number_write(struct buf *out, size_t width, uint64_t value);
uint64_t layout_number_read(struct cursor *in, size_t width);

#endif
