/* schema_struct: a struct and the table of its fields (schema.h), written once, in a header.

       SCHEMA_STRUCT(grant, (STR, object_id, 1, 256), (FIXED, reader, AGENCY_ID_BYTES), (UINT, until_ms));

   is struct grant { struct bytes object_id; uint8_t reader[AGENCY_ID_BYTES]; uint64_t until_ms; } with grant_write(), grant_read() and grant_schema(). A field
   is one of the words below, the member's name, and its limits, which may be left out. */
#ifndef GOSSIP_SCHEMA_STRUCT_H
#define GOSSIP_SCHEMA_STRUCT_H

#include "gossip/codec/schema.h"

#define SCHEMA_STRUCT(T, ...)              SCHEMA_STRUCT_OF(T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
#define SCHEMA_STRUCT_SHORT(T, least, ...) SCHEMA_STRUCT_OF(T, SCHEMA_SHORT, least, NULL, __VA_ARGS__)
/* With a check of what holds between the fields, in a .c file: bool T_sound(const void *record). */
#define SCHEMA_STRUCT_SOUND(T, ...)                                                                                                \
    bool T##_sound(const void *record);                                                                                            \
    SCHEMA_STRUCT_OF(T, SCHEMA_ARRAY, 0, T##_sound, __VA_ARGS__)
/* With a condition between the fields, as an expression over the record `it`. `least` 0: all fields must be there; otherwise as _SHORT. */
#define SCHEMA_STRUCT_WHERE(T, least, condition, ...)                                                                              \
    static inline bool T##_sound(const void *record);                                                                              \
    SCHEMA_STRUCT_OF(T, (least) ? SCHEMA_SHORT : SCHEMA_ARRAY, least, T##_sound, __VA_ARGS__);                                     \
    static inline bool T##_sound(const void *record) {                                                                             \
        const struct T *it = record;                                                                                               \
        return condition;                                                                                                          \
    }                                                                                                                              \
    struct T
/* Only the table `name`, over a struct T that is declared by hand: one with nested structs, or with several tables. */
#define SCHEMA_FIELDS(name, T, ...)              SCHEMA_FIELDS_OF(name, T, SCHEMA_ARRAY, 0, NULL, __VA_ARGS__)
#define SCHEMA_FIELDS_SHORT(name, T, least, ...) SCHEMA_FIELDS_OF(name, T, SCHEMA_SHORT, least, NULL, __VA_ARGS__)

/* --- words: the member, and the field in the table --- */
#define SCHEMA_AS_IS(pick, number)    pick(, SCHEMA_VALUE(SCHEMA_IS, .limits = {number, number}))
#define SCHEMA_AS_WORD(pick, text)    pick(, SCHEMA_VALUE(SCHEMA_WORD, .name = text))
#define SCHEMA_AS_BOOL(pick, m)       pick(bool m;, SCHEMA_FIELD(m, bool : SCHEMA_BOOL, ))
#define SCHEMA_AS_CHARS(pick, m, ...) pick(char m[__VA_ARGS__];, SCHEMA_FIELD(m, char * : SCHEMA_CHARS, ))
#define SCHEMA_AS_FIXED(pick, m, ...) pick(uint8_t m[__VA_ARGS__];, SCHEMA_FIELD(m, uint8_t * : SCHEMA_FIXED, ))
#define SCHEMA_AS_UINT(pick, m, ...)  SCHEMA_AS_NUMBER(pick, uint64_t, m, __VA_ARGS__)
/* An enum, or a smaller integer. */
#define SCHEMA_AS_NUMBER(pick, type, m, ...) pick(type m;, SCHEMA_FIELD(m, SCHEMA_UNSIGNED, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_STR(pick, m, ...)          pick(struct bytes m;, SCHEMA_TEXT(m, SCHEMA_STR, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_LINE(pick, m, ...)         pick(struct bytes m;, SCHEMA_TEXT(m, SCHEMA_STR, .line = true, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_NAME(pick, m, ...)         pick(struct bytes m;, SCHEMA_TEXT(m, SCHEMA_NAME, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_BIN(pick, m, ...)          pick(struct bytes m;, SCHEMA_TEXT(m, SCHEMA_BIN, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_STR_OR_NIL(pick, m, ...)                                                                                         \
    pick(struct bytes m;, SCHEMA_TEXT(m, SCHEMA_STR, .or_nil = true, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_UINTS(pick, m, ...) pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_UINT, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_STRS(pick, m, ...)  pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_STR, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_NAMES(pick, m, ...) pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_NAME, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_RECORDS(pick, m, T) pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_RECORD, .of = T##_schema))
/* The same as the last field, without an array of their own: [name, reader, reader...]. */
#define SCHEMA_AS_STRS_BEHIND(pick, m, ...)                                                                                        \
    pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_STR, .rest = true, .limits = {__VA_ARGS__}))
#define SCHEMA_AS_RECORDS_BEHIND(pick, m, T)                                                                                       \
    pick(struct schema_list m;, SCHEMA_MANY(m, SCHEMA_RECORD, .rest = true, .of = T##_schema))
/* T_own says how it is written and read. */
#define SCHEMA_AS_OWN(pick, m, T) pick(struct T m;, SCHEMA_FIELD(m, struct T : SCHEMA_OWN, .own = &T##_own))
/* A field of a member that another word declares: (IN, BOOL, scope.only). */
#define SCHEMA_AS_IN(pick, word, ...) pick(, SCHEMA_AS_##word(SCHEMA_ROW_OF, __VA_ARGS__))

#define SCHEMA_TEXT(m, is, ...) SCHEMA_FIELD(m, struct bytes : is, __VA_ARGS__)
#define SCHEMA_MANY(m, is, ...) SCHEMA_FIELD(m, struct schema_list : is, .many = true, __VA_ARGS__)
/* A member of another type than the field's does not compile. */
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
        static const struct schema schema = {#text, form, sizeof(record), least, check, fields, sizeof fields / sizeof *fields};   \
        return &schema;                                                                                                            \
    }                                                                                                                              \
    struct T

#define SCHEMA_VALUE(is, ...)                                                                                                      \
    { .kind = is, __VA_ARGS__ }
#define SCHEMA_UNSIGNED                                                                                                            \
    unsigned long long : SCHEMA_UINT, uint8_t : SCHEMA_UINT, uint16_t : SCHEMA_UINT, uint32_t : SCHEMA_UINT, uint64_t : SCHEMA_UINT

#define SCHEMA_MEMBER_OF(member, ...) member
#define SCHEMA_ROW_OF(member, ...)    __VA_ARGS__
#define SCHEMA_MEMBER(word, ...)      SCHEMA_AS_##word(SCHEMA_MEMBER_OF, __VA_ARGS__)
#define SCHEMA_ROW(word, ...)         SCHEMA_AS_##word(SCHEMA_ROW_OF, __VA_ARGS__),
#define SCHEMA_STRUCT_OF(T, form, least, check, ...)                                                                               \
    struct T {                                                                                                                     \
        SCHEMA_EACH(SCHEMA_MEMBER, __VA_ARGS__)                                                                                    \
    };                                                                                                                             \
    SCHEMA_FIELDS_OF(T, T, form, least, check, __VA_ARGS__)
#define SCHEMA_FIELDS_OF(name, T, form, least, check, ...)                                                                         \
    static inline SCHEMA_TABLE(name, T, form, least, check, SCHEMA_EACH(SCHEMA_ROW, __VA_ARGS__));                                 \
    SCHEMA_AS(name, T)

/* Calls `do` with each of these lists of arguments, up to 20: the preprocessor looks again at what is left. */
#define SCHEMA_EACH(do, ...) __VA_OPT__(SCHEMA_AGAIN(SCHEMA_NEXT(do, __VA_ARGS__)))
#define SCHEMA_NEXT(do, first, ...)                                                                                                \
    do first __VA_OPT__(SCHEMA_LATER SCHEMA_NOTHING()()(do, __VA_ARGS__))
#define SCHEMA_LATER() SCHEMA_NEXT
#define SCHEMA_NOTHING()
#define SCHEMA_AGAIN(...)  SCHEMA_AGAIN1(SCHEMA_AGAIN1(SCHEMA_AGAIN1(SCHEMA_AGAIN1(__VA_ARGS__))))
#define SCHEMA_AGAIN1(...) SCHEMA_AGAIN2(SCHEMA_AGAIN2(SCHEMA_AGAIN2(SCHEMA_AGAIN2(__VA_ARGS__))))
#define SCHEMA_AGAIN2(...) __VA_ARGS__

#endif
