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
    SCHEMA_IS,     /* always this number, as the version of a record; no member */
    SCHEMA_WORD,   /* always this text; no member */
    SCHEMA_NIL,    /* always nil; no member */
    SCHEMA_BOOL,   /* bool */
    SCHEMA_BITS,   /* several consecutive bools as one number: the first is bit 0 */
    SCHEMA_UINT,   /* unsigned integer or enum; its limits are values */
    SCHEMA_STR,    /* struct bytes, UTF-8; its limits are sizes in bytes, as for the types below */
    SCHEMA_NAME,   /* struct bytes, printable ASCII without blanks */
    SCHEMA_BIN,    /* struct bytes */
    SCHEMA_CHARS,  /* char[]: a str on the wire, zero-terminated in the struct */
    SCHEMA_FIXED,  /* uint8_t[]: a bin of exactly this size */
    SCHEMA_VIEW,   /* const uint8_t *: a bin of a fixed size, not copied */
    SCHEMA_PART,   /* uint8_t[]: a bin whose size is in another member */
    SCHEMA_RECORD, /* a struct with a schema of its own */
    SCHEMA_PACKED, /* such a struct, encoded inside a bin */
    SCHEMA_OWN,    /* a struct with functions of its own; many: it begins as a struct schema_list of records */
};

struct schema_field {
    enum schema_kind kind;
    bool many;                       /* the member is a struct schema_list of such values */
    bool rest;                       /* with `many`, for the last field: the values follow the other fields inline */
    bool or_nil;                     /* nil encodes a view without data */
    bool or_empty;                   /* an empty bin encodes all zeros */
    bool line;                       /* a text without control characters */
    bool sorted;                     /* rows are strictly ascending; records by their first field */
    uint16_t rows;                   /* if not 0: the member is an array of at most this many values */
    uint16_t at, size;               /* offset and size of the member, or of one row */
    uint16_t length_at, length_size; /* offset and size of the member with a PART's length, or the row count */
    uint64_t limits[2];              /* minimum and maximum; maximum 0: the most that the member can hold */
    const char *name;
    const struct schema *(*of)(void);
    const struct schema_own *own;
    /* In a fixed layout: */
    uint8_t width; /* bytes of the number, or of a text's length prefix; 0: the text runs to the end */
    uint16_t unit; /* the length prefix counts units of this many bytes */
};

struct schema_own {
    void (*write)(struct buf *out, const void *member); /* one value */
    bool (*read)(void *member, struct pack_reader *reader);
    const char *description;
};

enum schema_form {
    SCHEMA_ARRAY,  /* a canonical MessagePack array */
    SCHEMA_SHORT,  /* such an array, omitting trailing optional fields that are zero */
    SCHEMA_EITHER, /* such an array, omitting the optional fields only if all of them are zero */
    SCHEMA_LAYOUT, /* fixed-width big-endian numbers and length-prefixed texts; may be short, too */
    SCHEMA_MAP,    /* a canonical map of the non-empty fields, keyed by position in the table: 1, 2 ... */
};

struct schema {
    const char *name;
    enum schema_form form;
    size_t bytes;                      /* size of the struct */
    size_t least;                      /* required fields; missing ones are zero; 0: all are required, except in SCHEMA_SHORT */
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
/* Views point into the text. After ERR_FORMAT, ERR_VERSION or ERR_RANGE, `out` is not valid. */
enum err schema_read(void *out, const struct schema *schema, struct bytes text) MUST_USE;
/* Like schema_read, for only the next record in the reader. */
enum err schema_take(void *out, const struct schema *schema, struct pack_reader *reader) MUST_USE;
/* The next record of a sequence; false: there is none, and the reader has failed. */
bool schema_next(void *out, const struct schema *schema, struct pack_reader *reader) MUST_USE;
/* True if all fields of a map are empty. */
bool schema_empty(const struct schema *schema, const void *record);
/* "[1, object_id str 1-256, reader bin 32, until_ms uint]"; `?`: this field may be missing, `...`: many of them. */
void schema_describe(struct buf *out, const struct schema *schema);

/* --- declaring, in a header --- */
#define SCHEMA_FOR(T) SCHEMA_AS(T, T)
/* Declares a second table for the same struct, which writes some of its members as another record. */
#define SCHEMA_AS(name, T)                                                                                                         \
    const struct schema *name##_schema(void);                                                                                      \
    static inline enum err name##_write(struct buf *out, const struct T *from) {                                                   \
        return schema_write(out, name##_schema(), from);                                                                           \
    }                                                                                                                              \
    MUST_USE static inline bool name##_read(struct T *out, struct bytes text) {                                                    \
        return schema_read(out, name##_schema(), text) == OK;                                                                      \
    }                                                                                                                              \
    struct T

/* Declares T_encode() and T_decode() as well, for callers that need the exact error. */
#define SCHEMA_CODEC_FOR(T)                                                                                                        \
    const struct schema *T##_schema(void);                                                                                         \
    MUST_USE static inline enum err T##_encode(struct buf *out, const struct T *from) {                                            \
        return schema_write(out, T##_schema(), from);                                                                              \
    }                                                                                                                              \
    MUST_USE static inline enum err T##_decode(struct T *out, struct bytes text) { return schema_read(out, T##_schema(), text); }  \
    struct T

#endif
