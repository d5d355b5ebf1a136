/* schema_table: the macros with which a record's table of fields is written (schema.h). Include it only in .c files: the names are
   short. */
#ifndef GOSSIP_SCHEMA_TABLE_H
#define GOSSIP_SCHEMA_TABLE_H

#include "gossip/codec/schema.h"

/* Defines the schema of struct T, encoded as a MessagePack array. Each field macro names a member of T. */
#define SCHEMA(T, ...) SCHEMA_DEFINE(T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
/* Like SCHEMA, with the number of required fields and a function that checks conditions between fields. */
#define SCHEMA_WITH(T, least, check, ...)   SCHEMA_DEFINE(T, SCHEMA_ARRAY, least, check, __VA_ARGS__)
#define SCHEMA_SHORT(T, least, check, ...)  SCHEMA_DEFINE(T, SCHEMA_SHORT, least, check, __VA_ARGS__)
#define SCHEMA_EITHER(T, least, check, ...) SCHEMA_DEFINE(T, SCHEMA_EITHER, least, check, __VA_ARGS__)
#define SCHEMA_MAPPED(T, check, ...)        SCHEMA_DEFINE(T, SCHEMA_MAP, 0, check, __VA_ARGS__)
/* Defines a second table for a struct, or a table for another module's struct. SCHEMA_AS declares it in a header. */
#define SCHEMA_OF(name, T, ...) SCHEMA_NAMED(name, T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
#define LAYOUT_OF(name, T, ...) SCHEMA_NAMED(name, T, SCHEMA_LAYOUT, 0, NULL, __VA_ARGS__)
/* Defines the schema of struct T with a fixed binary layout instead of MessagePack. Its fields use the macros at the end of this
   header. */
#define LAYOUT(T, ...)                    SCHEMA_DEFINE(T, SCHEMA_LAYOUT, 0, NULL, __VA_ARGS__)
#define LAYOUT_WITH(T, least, check, ...) SCHEMA_DEFINE(T, SCHEMA_LAYOUT, least, check, __VA_ARGS__)

#define IS(number) SCHEMA_VALUE(SCHEMA_IS, .limits = {number, number})
#define WORD(text) SCHEMA_VALUE(SCHEMA_WORD, .name = text)
#define BOOL(m)    SCHEMA_FIELD(m, bool : SCHEMA_BOOL, )
#define CHARS(m)   SCHEMA_FIELD(m, char * : SCHEMA_CHARS, )
#define FIXED(m)   SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, )
#define PART(m, length)                                                                                                            \
    SCHEMA_FIELD(m, uint8_t * : SCHEMA_PART, .length_at = offsetof(record, length), .length_size = sizeof((record *)0)->length)
#define RECORD(m, T) SCHEMA_FIELD(m, struct T : SCHEMA_RECORD, .of = T##_schema)
#define PACKED(m, T) SCHEMA_FIELD(m, struct T : SCHEMA_PACKED, .of = T##_schema)
/* The macros for number and text fields take an optional minimum and maximum: STR(reason), or STR(reason, 0, 1024). */
#define UINT(m, ...)       SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .limits = {__VA_ARGS__})
#define STR(m, ...)        SCHEMA_TEXT(m, SCHEMA_STR, .limits = {__VA_ARGS__})
#define NAME(m, ...)       SCHEMA_TEXT(m, SCHEMA_NAME, .limits = {__VA_ARGS__})
#define BIN(m, ...)        SCHEMA_TEXT(m, SCHEMA_BIN, .limits = {__VA_ARGS__})
#define STR_OR_NIL(m, ...) SCHEMA_TEXT(m, SCHEMA_STR, .or_nil = true, .limits = {__VA_ARGS__})
#define BIN_OR_NIL(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .or_nil = true, .limits = {__VA_ARGS__})
/* Macros that declare a schema field that is a list; the given limits apply to each element of the list. */
#define UINTS(m, ...) SCHEMA_MANY(m, SCHEMA_UINT, .limits = {__VA_ARGS__})
#define STRS(m, ...)  SCHEMA_MANY(m, SCHEMA_STR, .limits = {__VA_ARGS__})
#define NAMES(m, ...) SCHEMA_MANY(m, SCHEMA_NAME, .limits = {__VA_ARGS__})
#define BINS(m, ...)  SCHEMA_MANY(m, SCHEMA_BIN, .limits = {__VA_ARGS__})
#define RECORDS(m, T) SCHEMA_MANY(m, SCHEMA_RECORD, .of = T##_schema)
/* Macros for a list that is the record's last field, and whose values are written inline, without an array of their own: [name,
   reader, reader...]. */
#define STRS_BEHIND(m, ...)  SCHEMA_MANY(m, SCHEMA_STR, .rest = true, .limits = {__VA_ARGS__})
#define RECORDS_BEHIND(m, T) SCHEMA_MANY(m, SCHEMA_RECORD, .rest = true, .of = T##_schema)

#define NIL SCHEMA_VALUE(SCHEMA_NIL, .name = "reserved")
/* A field that encodes the consecutive bool members from `m` to `last` as the bits of one number. */
#define BITS(m, last)                                                                                                              \
    SCHEMA_VALUE(_Generic(((record *)0)->m, bool                                                                                   \
                          : SCHEMA_BITS),                                                                                          \
                 .at = offsetof(record, m), .name = #m, .size = offsetof(record, last) - offsetof(record, m) + 1)
/* A fixed-size byte array that is encoded as an empty bin if it is all zeros. */
#define FIXED_OR_EMPTY(m) SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, .or_empty = true)
#define VIEW(m, bytes)    SCHEMA_FIELD(m, const uint8_t * : SCHEMA_VIEW, .limits = {bytes, bytes})
#define LINE(m, ...)      SCHEMA_TEXT(m, SCHEMA_STR, .line = true, .limits = {__VA_ARGS__})
#define LINE_CHARS(m)     SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .line = true)

/* Array fields: `m` is the array, and `count` the member with its number of elements. The SORTED forms require strictly ascending
   elements. */
#define FIXED_ROWS(m, count)   SCHEMA_ROWS(m, count, uint8_t * : SCHEMA_FIXED, )
#define UINT_ROWS(m, count)    SCHEMA_ROWS(m, count, SCHEMA_UNSIGNED, )
#define FIXED_SORTED(m, count) SCHEMA_ROWS(m, count, uint8_t * : SCHEMA_FIXED, .sorted = true)
#define LINES_SORTED(m, count, ...)                                                                                                \
    SCHEMA_ROWS(m, count, struct bytes : SCHEMA_STR, .line = true, .sorted = true, .limits = {__VA_ARGS__})
#define RECORD_ROWS(m, count, T)   SCHEMA_ROWS(m, count, struct T : SCHEMA_RECORD, .of = T##_schema)
#define RECORD_SORTED(m, count, T) SCHEMA_ROWS(m, count, struct T : SCHEMA_RECORD, .of = T##_schema, .sorted = true)

/* A field of type struct T with a custom encoding: the struct schema_own named T_own has its write and read functions. */
#define OWN(m, T) SCHEMA_FIELD(m, struct T : SCHEMA_OWN, .own = &T##_own)

/* --- fields of fixed binary layouts --- */
#define IS8(number) SCHEMA_VALUE(SCHEMA_IS, .limits = {number, number}, .width = 1)
#define FLAG(m)     SCHEMA_FIELD(m, bool : SCHEMA_BOOL, .width = 1)
#define U8(m, ...)  SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 1, .limits = {__VA_ARGS__})
#define U16(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 2, .limits = {__VA_ARGS__})
#define U32(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 4, .limits = {__VA_ARGS__})
#define U64(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 8, .limits = {__VA_ARGS__})
#define FIXED32(m)  SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, .width = 4)
/* Field macros for texts and other bytes in a fixed layout. The number in a macro's name is the width of the length prefix in
   bits. */
#define CHARS8(m)     SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 1)
#define CHARS16(m)    SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 2)
#define CHARS32(m)    SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 4)
#define BIN8(m, ...)  SCHEMA_TEXT(m, SCHEMA_BIN, .width = 1, .limits = {__VA_ARGS__})
#define BIN16(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 2, .limits = {__VA_ARGS__})
#define BIN32(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 4, .limits = {__VA_ARGS__})
/* Table rows for fields of a fixed binary layout. IDS8 and IDS16: a list of ids of `each` bytes, preceded by its count in 8 or 16
   bits. REST: a field that takes all remaining bytes of the record. */
#define IDS8(m, each)  SCHEMA_TEXT(m, SCHEMA_BIN, .width = 1, .unit = each)
#define IDS16(m, each) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 2, .unit = each)
#define REST(m, ...)   SCHEMA_TEXT(m, SCHEMA_BIN, .limits = {__VA_ARGS__})

/* --- internal helpers of the macros above --- */
#define SCHEMA_TEXT(m, is, ...) SCHEMA_FIELD(m, struct bytes : is, __VA_ARGS__)
#define SCHEMA_MANY(m, is, ...) SCHEMA_FIELD(m, struct schema_list : is, .many = true, __VA_ARGS__)
/* Builds one field's table row. A member whose C type does not match the field's type causes a compile error. */
#define SCHEMA_FIELD(m, type, ...)                                                                                                 \
    SCHEMA_VALUE(_Generic(((record *)0)->m, type), .at = offsetof(record, m), .size = sizeof((record *)0)->m, .name = #m,          \
                 __VA_ARGS__)
#define SCHEMA_DEFINE(T, ...) SCHEMA_TABLE(T, T, __VA_ARGS__)
#define SCHEMA_NAMED(name, ...)                                                                                                    \
    const struct schema *name##_schema(void);                                                                                      \
    SCHEMA_TABLE(name, __VA_ARGS__)
#define SCHEMA_TABLE(text, T, form, least, check, ...)                                                                             \
    const struct schema *text##_schema(void) {                                                                                     \
        typedef struct T record;                                                                                                   \
        static const struct schema_field fields[] = {__VA_ARGS__};                                                                 \
        static const struct schema schema = {#text, form, sizeof(record), least, check, fields, countof(fields)};                  \
        return &schema;                                                                                                            \
    }                                                                                                                              \
    struct T

#define SCHEMA_VALUE(is, ...)                                                                                                      \
    { .kind = is, __VA_ARGS__ }
#define SCHEMA_UNSIGNED                                                                                                            \
    unsigned long long : SCHEMA_UINT, uint8_t : SCHEMA_UINT, uint16_t : SCHEMA_UINT, uint32_t : SCHEMA_UINT, uint64_t : SCHEMA_UINT

#define SCHEMA_ROWS(m, count, type, ...)                                                                                           \
    SCHEMA_VALUE(_Generic(*((record *)0)->m, type), .at = offsetof(record, m), .size = sizeof *((record *)0)->m, .name = #m,       \
                 .rows = sizeof((record *)0)->m / sizeof *((record *)0)->m, .length_at = offsetof(record, count),                  \
                 .length_size = sizeof((record *)0)->count, __VA_ARGS__)
#endif
