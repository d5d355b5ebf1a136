/* schema: a record as a table of its fields. Encoding, strict decoding, the limits of each field, its description and its tests
   follow from the table.

       struct grant {
           struct bytes object_id;
           uint8_t reader[AGENCY_ID_BYTES];
           uint64_t until_ms;
       };
       SCHEMA_FOR(grant);     declares grant_write(), grant_read() and grant_schema(). One .c file has the table
                              (schema_table.h):

       SCHEMA(grant, IS(1), STR(object_id, 1, 256), FIXED(reader), UINT(until_ms));
   A record is its fields in the table's order, as a canonical MessagePack array or (LAYOUT) in a fixed layout. Every table is
   tested and fuzzed (tests/unit/support/schemas.h). */
#ifndef GOSSIP_SCHEMA_H
#define GOSSIP_SCHEMA_H

#include "gossip/codec/pack.h"

enum schema_kind {
    SCHEMA_IS,   /* a constant number, such as a record's version; it has no struct member */
    SCHEMA_WORD, /* a constant text; it has no struct member */
    SCHEMA_NIL,  /* a constant nil; it has no struct member */
    SCHEMA_BOOL,
    SCHEMA_BITS,  /* several consecutive bools as one number: the first is bit 0 */
    SCHEMA_UINT,  /* an unsigned integer or enum; `limits` bound its value */
    SCHEMA_STR,   /* UTF-8 text in a struct bytes; `limits` bound its size in bytes, as for all texts and binary fields */
    SCHEMA_NAME,  /* struct bytes, printable ASCII without blanks */
    SCHEMA_BIN,   /* binary data in a struct bytes */
    SCHEMA_CHARS, /* char[]: a str on the wire, zero-terminated in the struct */
    SCHEMA_FIXED, /* uint8_t[]: a bin of exactly this size */
    SCHEMA_VIEW,  /* const uint8_t *: a bin of a fixed size, not copied */
    /* field type: a uint8_t array that may be partly filled, encoded as a MessagePack bin; another member of the struct holds the
       number of bytes used */
    SCHEMA_PART,
    SCHEMA_RECORD, /* a struct with a schema of its own */
    SCHEMA_PACKED, /* a struct with a schema of its own, whose encoding is wrapped in a bin */
    /* field type: a struct that has custom read and write functions. If such a field is a list (`many`), its struct must begin with
       the same members as struct schema_list. */
    SCHEMA_OWN,
};

struct schema_field {
    enum schema_kind kind;
    bool many; /* the field is a list: the member is a struct schema_list of values of this type */
    /* for a list (`many`) that is the last field: its values follow the other fields inline, without an array of their own */
    bool rest;
    bool or_nil;   /* a null data pointer is encoded as nil */
    bool or_empty; /* a value of all zeros is encoded as an empty bin */
    bool line;     /* the text must not contain control characters */
    /* the array's elements must be strictly ascending; records are compared by their first field */
    bool sorted;
    uint16_t rows;     /* capacity, if the member is an array; 0: it is not an array */
    uint16_t at, size; /* offset of the member in its struct, and its size; for an array, the size of one element */
    /* offset and size of the member that holds a SCHEMA_PART's length, or an array's element count */
    uint16_t length_at, length_size;
    uint64_t limits[2]; /* minimum and maximum of a number's value or a text's size; maximum 0: the most that the member can hold */
    const char *name;
    const struct schema *(*of)(void);
    const struct schema_own *own;
    /* The next members apply only to fixed binary layouts (SCHEMA_LAYOUT). */
    /* size in bytes of a number field, or of a text field's length prefix; 0: the text has no prefix and runs to the end of the
       record */
    uint8_t width;
    uint16_t unit; /* the length prefix counts units of this many bytes */
};

struct schema_own {
    void (*write)(struct buf *out, const void *member); /* encodes one value */
    bool (*read)(void *member, struct pack_reader *reader);
    const char *description;
};

enum schema_form {
    SCHEMA_ARRAY,  /* a canonical MessagePack array */
    SCHEMA_SHORT,  /* a MessagePack array that omits trailing optional fields that are zero */
    SCHEMA_EITHER, /* a MessagePack array that omits the optional fields only if all of them are zero */
    SCHEMA_LAYOUT, /* fixed-width big-endian numbers and length-prefixed texts; trailing optional fields may be missing */
    SCHEMA_MAP,    /* a canonical map of the non-empty fields, keyed by position in the table: 1, 2 ... */
};

struct schema {
    const char *name;
    enum schema_form form;
    size_t bytes; /* size of the struct */
    /* number of leading fields that a record must have; missing later fields read as zero. 0: all fields are required, except in
       the form SCHEMA_SHORT, where none is */
    size_t least;
    bool (*sound)(const void *record); /* checks conditions between fields; null: none */
    const struct schema_field *fields;
    size_t count;
};

/* A field with many values, encoded one after the other and already checked by the record's reader. Read them from
   pack_reader_of(values) with the pack_read_ functions or schema_read. */
struct schema_list {
    uint32_t count;
    struct bytes values;
};

/* Appends the record. ERR_RANGE: a field is beyond its limits; `out` has failed then, as after a failed buf_put. */
enum err schema_write(struct buf *out, const struct schema *schema, const void *record);
/* Decodes a record; its texts and binary fields point into `text`. After ERR_FORMAT, ERR_VERSION or ERR_RANGE, `out` is not
   valid. */
enum err schema_read(void *out, const struct schema *schema, struct bytes text);
/* Like schema_read, for only the next record in the reader. */
enum err schema_take(void *out, const struct schema *schema, struct pack_reader *reader);
/* Decodes the next record of a sequence. Returns false at the end or at an invalid record, and then marks the reader as failed. */
bool schema_next(void *out, const struct schema *schema, struct pack_reader *reader) MUST_USE;
/* True if all fields of the record are empty, so that it would be encoded as an empty map. */
bool schema_empty(const struct schema *schema, const void *record);
/* Appends a description of the fields, such as "[1, object_id str 1-256, reader bin 32, until_ms uint]". `?` marks an optional
   field, and `...` a repeated one. */
void schema_describe(struct buf *out, const struct schema *schema);

/* --- declaring, in a header --- */
#define SCHEMA_FOR(T) SCHEMA_AS(T, T)
/* Declares a schema called `name` for struct T, with its write and read functions. Use it to give a struct a second encoding, which
   may cover only some of its members. */
#define SCHEMA_AS(name, T)                                                                                                         \
    const struct schema *name##_schema(void);                                                                                      \
    [[maybe_unused]] static inline enum err name##_write(struct buf *out, const struct T *from) {                                  \
        return schema_write(out, name##_schema(), from);                                                                           \
    }                                                                                                                              \
    [[maybe_unused]] MUST_USE static inline bool name##_read(struct T *out, struct bytes text) {                                   \
        return schema_read(out, name##_schema(), text) == OK;                                                                      \
    }                                                                                                                              \
    struct T

/* Declares the schema of struct T with the functions T_encode() and T_decode(), for callers that need the exact error code. */
#define SCHEMA_CODEC_FOR(T)                                                                                                        \
    const struct schema *T##_schema(void);                                                                                         \
    MUST_USE static inline enum err T##_encode(struct buf *out, const struct T *from) {                                            \
        return schema_write(out, T##_schema(), from);                                                                              \
    }                                                                                                                              \
    MUST_USE static inline enum err T##_decode(struct T *out, struct bytes text) { return schema_read(out, T##_schema(), text); }  \
    struct T

#endif
