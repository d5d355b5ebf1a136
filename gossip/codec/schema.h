/* schema: a record as a table of its fields. Encoding, strict decoding, the limits of each field, its description and its tests
   follow from the table.

       struct grant {
           struct bytes object_id;
           uint8_t reader[AGENCY_ID_BYTES];
           uint64_t until_ms;
       };
       SCHEMA_FOR(grant);     declares grant_write(), grant_read() and grant_schema(). In one .c file stands the table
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
    SCHEMA_BITS,   /* several bool, one behind the other, as a number: the first is bit 0 */
    SCHEMA_UINT,   /* unsigned integer or enum; its limits are values */
    SCHEMA_STR,    /* struct bytes, UTF-8; its limits are bytes, as those below */
    SCHEMA_NAME,   /* struct bytes, printable ASCII without blanks */
    SCHEMA_BIN,    /* struct bytes */
    SCHEMA_CHARS,  /* char[]: a str, ended by a zero here */
    SCHEMA_FIXED,  /* uint8_t[]: a bin of just this size */
    SCHEMA_VIEW,   /* const uint8_t *: a bin of just so many bytes, which stays where it is */
    SCHEMA_PART,   /* uint8_t[]: a bin of as many bytes as another member says */
    SCHEMA_RECORD, /* a struct with a schema of its own */
    SCHEMA_PACKED, /* the same as the text of a bin */
    SCHEMA_OWN,    /* a struct with functions of its own; many: it begins as a struct schema_list of records */
};

struct schema_field {
    enum schema_kind kind;
    bool many;                       /* the member is a struct schema_list of such values */
    bool rest;                       /* many, of the last field: they stand in the record itself, behind its other fields */
    bool or_nil;                     /* nil stands for a view without data */
    bool or_empty;                   /* an empty bin stands for zeros */
    bool line;                       /* a text without control characters */
    bool sorted;                     /* rows rise strictly; records by their first field */
    uint16_t rows;                   /* the member is an array of at most so many values, and not 0 */
    uint16_t at, size;               /* of the member, or of one row */
    uint16_t length_at, length_size; /* of the member that says how long a PART is, or how many rows there are */
    uint64_t limits[2];              /* least and most; most 0: what the member can hold */
    const char *name;
    const struct schema *(*of)(void);
    const struct schema_own *own;
    /* In a fixed layout: */
    uint8_t width; /* bytes of the number, or of the number in front of a text; 0: the text goes on to the end */
    uint16_t unit; /* that number counts pieces of so many bytes */
};

struct schema_own {
    void (*write)(struct buf *out, const void *member); /* one value */
    bool (*read)(void *member, struct pack_reader *reader);
    const char *description;
};

enum schema_form {
    SCHEMA_ARRAY,  /* a canonical MessagePack array */
    SCHEMA_SHORT,  /* the same, without the last fields as far as they are zero and may be missing */
    SCHEMA_EITHER, /* the same, without all of the last fields when they are all zero */
    SCHEMA_LAYOUT, /* numbers of fixed width, big-endian, and texts behind their sizes; short, too */
    SCHEMA_MAP,    /* a canonical map of the fields that say something, each under its place in the table: 1, 2 ... */
};

struct schema {
    const char *name;
    enum schema_form form;
    size_t bytes;                      /* of the struct */
    size_t least;                      /* fields that must be there; missing ones are zero; 0: all must be, but for SCHEMA_SHORT */
    bool (*sound)(const void *record); /* what holds between fields; null: nothing */
    const struct schema_field *fields;
    size_t count;
};

/* A field of many values: encoded, one behind the other. The reader of a record has checked them; pack_read_ or schema_read take
   them from pack_reader_of(values). */
struct schema_list {
    uint32_t count;
    struct bytes values;
};

/* Appends the record. ERR_RANGE: a field is beyond its limits; `out` has failed then, as after a failed buf_put. */
enum err schema_write(struct buf *out, const struct schema *schema, const void *record);
/* Views point into the text. ERR_FORMAT, ERR_VERSION, ERR_RANGE: nothing in `out` counts. */
enum err schema_read(void *out, const struct schema *schema, struct bytes text) MUST_USE;
/* Of the next record alone. */
enum err schema_take(void *out, const struct schema *schema, struct pack_reader *reader) MUST_USE;
/* The next record of a sequence; false: there is none, and the reader has failed. */
bool schema_next(void *out, const struct schema *schema, struct pack_reader *reader) MUST_USE;
/* Does a map say nothing? */
bool schema_empty(const struct schema *schema, const void *record);
/* "[1, object_id str 1-256, reader bin 32, until_ms uint]"; `?`: this field may be missing, `...`: many of them. */
void schema_describe(struct buf *out, const struct schema *schema);

/* --- declaring, in a header --- */
#define SCHEMA_FOR(T) SCHEMA_AS(T, T)
/* A further table over the same struct: some of its members, written as another record. */
#define SCHEMA_AS(name, T)                                                                                                         \
    const struct schema *name##_schema(void);                                                                                      \
    static inline enum err name##_write(struct buf *out, const struct T *from) {                                                   \
        return schema_write(out, name##_schema(), from);                                                                           \
    }                                                                                                                              \
    MUST_USE static inline bool name##_read(struct T *out, struct bytes text) {                                                    \
        return schema_read(out, name##_schema(), text) == OK;                                                                      \
    }                                                                                                                              \
    struct T

/* The same for callers that tell errors apart: grant_encode(), grant_decode(). */
#define SCHEMA_CODEC_FOR(T)                                                                                                        \
    const struct schema *T##_schema(void);                                                                                         \
    MUST_USE static inline enum err T##_encode(struct buf *out, const struct T *from) {                                            \
        return schema_write(out, T##_schema(), from);                                                                              \
    }                                                                                                                              \
    MUST_USE static inline enum err T##_decode(struct T *out, struct bytes text) { return schema_read(out, T##_schema(), text); }  \
    struct T

#endif
