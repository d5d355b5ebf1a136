/* schema_table: the words in which a record's table of fields is written (schema.h). For .c files: the words are short. */
#ifndef GOSSIP_SCHEMA_TABLE_H
#define GOSSIP_SCHEMA_TABLE_H

#include "gossip/codec/schema_struct.h"

/* Fields are named as members of struct T. */
#define SCHEMA(T, ...) SCHEMA_DEFINE(T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
/* With how many fields must be there, and a check of what holds between them. */
#define SCHEMA_WITH(T, least, check, ...)   SCHEMA_DEFINE(T, SCHEMA_ARRAY, least, check, __VA_ARGS__)
#define SCHEMA_SHORT(T, least, check, ...)  SCHEMA_DEFINE(T, SCHEMA_SHORT, least, check, __VA_ARGS__)
#define SCHEMA_EITHER(T, least, check, ...) SCHEMA_DEFINE(T, SCHEMA_EITHER, least, check, __VA_ARGS__)
#define SCHEMA_MAPPED(T, check, ...)        SCHEMA_DEFINE(T, SCHEMA_MAP, 0, check, __VA_ARGS__)
/* A further table of a struct, which has one already or is another part's: SCHEMA_AS declares it for others. */
#define SCHEMA_OF(name, T, ...) SCHEMA_NAMED(name, T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
#define LAYOUT_OF(name, T, ...) SCHEMA_NAMED(name, T, SCHEMA_LAYOUT, 0, NULL, __VA_ARGS__)
/* Of the fields at the end of this header. */
#define LAYOUT(T, ...)                    SCHEMA_DEFINE(T, SCHEMA_LAYOUT, 0, NULL, __VA_ARGS__)
#define LAYOUT_WITH(T, least, check, ...) SCHEMA_DEFINE(T, SCHEMA_LAYOUT, least, check, __VA_ARGS__)

#define IS(...)    SCHEMA_AS_IS(SCHEMA_ROW_OF, __VA_ARGS__)
#define WORD(...)  SCHEMA_AS_WORD(SCHEMA_ROW_OF, __VA_ARGS__)
#define BOOL(...)  SCHEMA_AS_BOOL(SCHEMA_ROW_OF, __VA_ARGS__)
#define CHARS(...) SCHEMA_AS_CHARS(SCHEMA_ROW_OF, __VA_ARGS__)
#define FIXED(...) SCHEMA_AS_FIXED(SCHEMA_ROW_OF, __VA_ARGS__)
#define PART(m, length)                                                                                                            \
    SCHEMA_FIELD(m, uint8_t * : SCHEMA_PART, .length_at = offsetof(record, length), .length_size = sizeof((record *)0)->length)
#define RECORD(m, T) SCHEMA_FIELD(m, struct T : SCHEMA_RECORD, .of = T##_schema)
#define PACKED(m, T) SCHEMA_FIELD(m, struct T : SCHEMA_PACKED, .of = T##_schema)
/* Limits may be left out: STR(reason), STR(reason, 0, 1024). */
#define UINT(...)          SCHEMA_AS_UINT(SCHEMA_ROW_OF, __VA_ARGS__)
#define STR(...)           SCHEMA_AS_STR(SCHEMA_ROW_OF, __VA_ARGS__)
#define NAME(...)          SCHEMA_AS_NAME(SCHEMA_ROW_OF, __VA_ARGS__)
#define BIN(...)           SCHEMA_AS_BIN(SCHEMA_ROW_OF, __VA_ARGS__)
#define STR_OR_NIL(...)    SCHEMA_AS_STR_OR_NIL(SCHEMA_ROW_OF, __VA_ARGS__)
#define BIN_OR_NIL(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .or_nil = true, .limits = {__VA_ARGS__})
/* Many of them; the limits are those of each. */
#define UINTS(...)   SCHEMA_AS_UINTS(SCHEMA_ROW_OF, __VA_ARGS__)
#define STRS(...)    SCHEMA_AS_STRS(SCHEMA_ROW_OF, __VA_ARGS__)
#define NAMES(...)   SCHEMA_AS_NAMES(SCHEMA_ROW_OF, __VA_ARGS__)
#define BINS(m, ...) SCHEMA_MANY(m, SCHEMA_BIN, .limits = {__VA_ARGS__})
#define RECORDS(...) SCHEMA_AS_RECORDS(SCHEMA_ROW_OF, __VA_ARGS__)
/* The same as the last field, without an array of their own: [name, reader, reader...]. */
#define STRS_BEHIND(...)    SCHEMA_AS_STRS_BEHIND(SCHEMA_ROW_OF, __VA_ARGS__)
#define RECORDS_BEHIND(...) SCHEMA_AS_RECORDS_BEHIND(SCHEMA_ROW_OF, __VA_ARGS__)

#define NIL SCHEMA_VALUE(SCHEMA_NIL, .name = "reserved")
/* From the first of these members to the last one. */
#define BITS(m, last)                                                                                                              \
    SCHEMA_VALUE(_Generic(((record *)0)->m, bool                                                                                   \
                          : SCHEMA_BITS),                                                                                          \
                 .at = offsetof(record, m), .name = #m, .size = offsetof(record, last) - offsetof(record, m) + 1)
/* Zeros are written as an empty bin. */
#define FIXED_OR_EMPTY(m) SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, .or_empty = true)
#define VIEW(m, bytes)    SCHEMA_FIELD(m, const uint8_t * : SCHEMA_VIEW, .limits = {bytes, bytes})
#define LINE(...)         SCHEMA_AS_LINE(SCHEMA_ROW_OF, __VA_ARGS__)
#define LINE_CHARS(m)     SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .line = true)

/* Rows of an array, and the member that says how many there are; SORTED: each is greater than the one before it. */
#define FIXED_ROWS(m, count)   SCHEMA_ROWS(m, count, uint8_t * : SCHEMA_FIXED, )
#define UINT_ROWS(m, count)    SCHEMA_ROWS(m, count, SCHEMA_UNSIGNED, )
#define FIXED_SORTED(m, count) SCHEMA_ROWS(m, count, uint8_t * : SCHEMA_FIXED, .sorted = true)
#define LINES_SORTED(m, count, ...)                                                                                                \
    SCHEMA_ROWS(m, count, struct bytes : SCHEMA_STR, .line = true, .sorted = true, .limits = {__VA_ARGS__})
#define RECORD_ROWS(m, count, T)   SCHEMA_ROWS(m, count, struct T : SCHEMA_RECORD, .of = T##_schema)
#define RECORD_SORTED(m, count, T) SCHEMA_ROWS(m, count, struct T : SCHEMA_RECORD, .of = T##_schema, .sorted = true)

/* A member for which T_own says how it is written and read. */
#define OWN(...) SCHEMA_AS_OWN(SCHEMA_ROW_OF, __VA_ARGS__)

/* --- of a fixed layout --- */
#define IS8(number) SCHEMA_VALUE(SCHEMA_IS, .limits = {number, number}, .width = 1)
#define FLAG(m)     SCHEMA_FIELD(m, bool : SCHEMA_BOOL, .width = 1)
#define U8(m, ...)  SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 1, .limits = {__VA_ARGS__})
#define U16(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 2, .limits = {__VA_ARGS__})
#define U32(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 4, .limits = {__VA_ARGS__})
#define U64(m, ...) SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .width = 8, .limits = {__VA_ARGS__})
#define FIXED32(m)  SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, .width = 4)
/* Texts and other bytes, behind their size. */
#define CHARS8(m)     SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 1)
#define CHARS16(m)    SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 2)
#define CHARS32(m)    SCHEMA_FIELD(m, char * : SCHEMA_CHARS, .width = 4)
#define BIN8(m, ...)  SCHEMA_TEXT(m, SCHEMA_BIN, .width = 1, .limits = {__VA_ARGS__})
#define BIN16(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 2, .limits = {__VA_ARGS__})
#define BIN32(m, ...) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 4, .limits = {__VA_ARGS__})
/* Ids of so many bytes, behind their number; and what is left. */
#define IDS8(m, each)  SCHEMA_TEXT(m, SCHEMA_BIN, .width = 1, .unit = each)
#define IDS16(m, each) SCHEMA_TEXT(m, SCHEMA_BIN, .width = 2, .unit = each)
#define REST(m, ...)   SCHEMA_TEXT(m, SCHEMA_BIN, .limits = {__VA_ARGS__})

#define SCHEMA_ROWS(m, count, type, ...)                                                                                           \
    SCHEMA_VALUE(_Generic(*((record *)0)->m, type), .at = offsetof(record, m), .size = sizeof *((record *)0)->m, .name = #m,       \
                 .rows = sizeof((record *)0)->m / sizeof *((record *)0)->m, .length_at = offsetof(record, count),                  \
                 .length_size = sizeof((record *)0)->count, __VA_ARGS__)
#endif
