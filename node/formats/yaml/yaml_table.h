/* yaml_table: a map in a YAML file as a table of its fields. Strict reading, error messages, the list of known keys and writing all
   follow from the table; a new setting is a row. A name with a dot, such as "web.listen", may also be written as a section.

       struct clause {
           enum tlp label_max;
           uint64_t retention_ms;
           bool reshare;
       };
       static YAML_TABLE(clause_table, clause, "line in a clause", NULL,
                         {
                             LABEL("label_max", label_max, .needed = "TLP:AMBER"),
                             DURATION("retention", retention_ms, HOUR_MS, YEAR_MS),
                             FLAG("reshare", reshare, "no", "yes"),
                         });

   Include it only in .c files: the macro names are short. */
#ifndef NODE_YAML_TABLE_H
#define NODE_YAML_TABLE_H

#include "gossip/records/label.h"
#include "node/formats/json/json_out.h"
#include "node/formats/yaml/yaml_tree.h"

#include <stddef.h>

#define YAML_WORDS_MAX 4

enum yaml_field_kind {
    YAML_OWN,      /* a field that its own `read` and `write` functions handle entirely */
    YAML_IS_1,     /* the file's version, which must be 1; it has no struct member */
    YAML_CHARS,    /* a text without control characters, copied into a char[]; if `words` is set, it must be one of them */
    YAML_BYTES,    /* a text without control characters, as a struct bytes that is valid as long as the YAML tree */
    YAML_VIEW,     /* a text without control characters, as a const char * that is valid as long as the YAML tree */
    YAML_LABEL,    /* a TLP label, stored as an enum tlp */
    YAML_WORD,     /* bool or enum: the index of one of `words` */
    YAML_NUMBER,   /* a number, stored as unsigned or uint64_t */
    YAML_DURATION, /* a duration such as "90 days" or "12 hours", stored as unsigned or uint64_t */
    YAML_SECTION,  /* a nested YAML map, whose keys are described by another yaml_table */
};

struct yaml_field {
    const char *name;
    enum yaml_field_kind kind;
    /* offset and size of the struct member that stores the field; for an array, the size of one element */
    uint32_t at, size;
    uint32_t count_at; /* for an array member: the offset of the size_t that holds the number of elements in use */
    /* the most and the fewest values that a list in the YAML file may have; each is stored in one element of the member's array. If
       rows is 0, the member is no array, and all values are read into it */
    uint16_t rows, least_rows;
    /* whether the field's values are written as a YAML list or a map; YAML_VALUE: as a list if the member is an array, otherwise as
       a single value */
    enum yaml_kind each;

    /* The following members of the description of a YAML field limit which values that field accepts. */
    const char *needed;   /* if the YAML file must have this key: an example of its value; null: the key is optional */
    uint64_t least, most; /* minimum and maximum of a number, duration (ms), label or text size; most 0: the member's capacity */
    /* for a duration: the unit in which the struct member stores it, in milliseconds (1000: seconds); 0 means 1 */
    uint64_t unit;
    const char *words[YAML_WORDS_MAX];
    const struct yaml_table *(*of)(void);
    bool empty;  /* the field's text may be "", in which case it is not checked further */
    bool unique; /* no two values of a list are the same */
    bool any;    /* the `read` function accepts any YAML node: a value, a list or a map */
    /* a function that checks the text of a YAML field: returns why the text is invalid, or null if it is valid */
    const char *(*problem)(const char *text);
    /* an example of a valid value for this setting, shown in the error message about an invalid one */
    const char *such;
    /* An optional function that reads or checks the field's value further. On failure it sets the error message and returns
       false. */
    bool (*read)(struct yaml_tree *tree, const struct yaml_node *node, void *member);

    /* The next members say what happens if the YAML file omits this field's key. */
    uint32_t said_at;     /* offset of the bool that records whether the file has the key; 0: none */
    const void *defaults; /* the default value of the whole member; null: keep the member's current value */

    /* An optional function that writes the field's value; without it, a YAML_OWN field is not written. `yaml`: true to write it as
       the YAML file spells it; false for JSON output to programs. */
    void (*write)(struct json_out *json, const void *member, bool yaml);
    const char *about; /* a comment to print above the key, in YAML */
    const char *json;  /* the key's name in JSON output, if that differs; "": it is left out of JSON */
    bool json_only;
};

struct yaml_table {
    const char *what; /* the noun for a key of this map, such as "setting", in the error message "there is no such ..." */
    /* Checks conditions between fields, or fills in derived ones, after all were read. May be null. */
    bool (*whole)(struct yaml_tree *tree, const struct yaml_node *map, void *record);
    const struct yaml_field *fields;
    size_t count;
};

/* Reads a map, in the table's order. Members that the file omits keep their value in the record. A null map sets nothing. On false,
   tree->message describes the error and the record must not be used. */
bool yaml_table_read(struct yaml_tree *tree, const struct yaml_node *map, const struct yaml_table *table, void *record);
/* Parses a whole YAML file into `record`; the fields' own read functions find the record in tree->context. Fails with ERR_SYNTAX or
   ERR_TOO_BIG, with the message filled in, or with ERR_MEMORY. Views into the file are valid only during this call, which includes
   the table's `whole` callback. */
enum err yaml_table_parse(void *record, const struct yaml_table *table, struct bytes yaml, const char *file_name,
                          char message[static YAML_TREE_ERROR_MAX]);
/* Reads the value of one YAML node into the member of `record` that `field` describes. yaml_table_read does the same for all fields
   of a table. */
bool yaml_field_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *record);
/* Writes the record's fields into an open JSON object. If `yaml` is true, uses the YAML file's keys and words, and omits what the
   file need not have; otherwise writes the JSON form for programs. */
void yaml_table_write(struct json_out *json, const struct yaml_table *table, const void *record, bool yaml);
/* Writes a YAML file that parses to the same record. */
void yaml_table_print(struct buf *out, const struct yaml_table *table, const void *record);

/* For custom readers: checks that the node is a text of 1 to `most` bytes, without control characters. */
bool yaml_text_good(struct yaml_tree *tree, const struct yaml_node *node, uint64_t most);
/* Appends a word to a comma-separated list for a message: "one, two". */
#define YAML_LIST_BYTES 512
void yaml_list_add(char list[static YAML_LIST_BYTES], const char *separator, const char *word);

/* --- writing a table; its fields are named as members of struct T --- */
#define YAML_TABLE(name, T, what, whole, ...)                                                                                      \
    const struct yaml_table *name(void) {                                                                                          \
        typedef struct T record;                                                                                                   \
        static const struct yaml_field fields[] = __VA_ARGS__;                                                                     \
        static const struct yaml_table table = {what, whole, fields, countof(fields)};                                             \
        return &table;                                                                                                             \
    }                                                                                                                              \
    struct T

/* Macros for the rows of a yaml_table. After the fixed arguments, a row may set other members of struct yaml_field:
   LABEL("label_max", label_max, .needed = "TLP:AMBER"). */
#define VERSION_1                             YAML_ROW("version", YAML_IS_1, .needed = "1", .json = "")
#define TEXT(key, m, ...)                     YAML_MEMBER(key, m, YAML_TEXT(((record *)0)->m), __VA_ARGS__)
#define LABEL(key, m, ...)                    YAML_MEMBER(key, m, _Generic(((record *)0)->m, enum tlp : YAML_LABEL), __VA_ARGS__)
#define NUMBER(key, m, from, to, ...)         YAML_MEMBER(key, m, YAML_NUMBER, .least = from, .most = to, __VA_ARGS__)
#define DURATION(key, m, from_ms, to_ms, ...) YAML_MEMBER(key, m, YAML_DURATION, .least = from_ms, .most = to_ms, __VA_ARGS__)
/* One of several words, stored as its index from 0. For a bool: the word for false, then the word for true. */
#define WORDS(key, m, ...) YAML_MEMBER(key, m, YAML_WORD, .words = {__VA_ARGS__})
#define FLAG(key, m, no, yes, ...)                                                                                                 \
    YAML_MEMBER(key, m, _Generic(((record *)0)->m, bool : YAML_WORD), .words = {no, yes}, __VA_ARGS__)
/* A nested map. TABLE: the member is a struct with its own table. PART: the table covers further members of the same struct. */
#define TABLE(key, m, table, ...) YAML_MEMBER(key, m, YAML_SECTION, .of = table, __VA_ARGS__)
#define PART(key, table, ...)     YAML_ROW(key, YAML_SECTION, .of = table, __VA_ARGS__)
/* A bool field that appears only in JSON output, not in the YAML file. */
#define JSON_FLAG(key, m) FLAG(key, m, "no", "yes", .json_only = true)
/* Macros for fields with their own read and write functions. With OWN these functions get the member `m`; with SPREAD they get the
   whole struct. */
#define OWN(key, m, ...) YAML_MEMBER(key, m, YAML_OWN, __VA_ARGS__)
#define SPREAD(key, ...) YAML_ROW(key, YAML_OWN, __VA_ARGS__)
/* Lists; `m` is an array, and `count` says how many of its rows are used. */
#define TEXTS(key, m, count, ...)         YAML_MEMBERS(key, m, count, YAML_TEXT(*((record *)0)->m), __VA_ARGS__)
#define TABLES(key, m, count, table, ...) YAML_MEMBERS(key, m, count, YAML_SECTION, .of = table, __VA_ARGS__)
#define OWNS(key, m, count, ...)          YAML_MEMBERS(key, m, count, YAML_OWN, __VA_ARGS__)
/* A row of a yaml_table for a YAML list whose values are read by a custom function. The last element of the array `m` is left null,
   as the argument list of exec requires. */
#define OWNS_ENDED(key, m, count, ...) YAML_ARRAY(key, m, count, 1, YAML_OWN, __VA_ARGS__)

#define YAML_TEXT(member) _Generic(member, char * : YAML_CHARS, struct bytes : YAML_BYTES, const char * : YAML_VIEW)
#define YAML_ROW(key, is, ...)                                                                                                     \
    { .name = key, .kind = is, __VA_ARGS__ }
#define YAML_MEMBER(key, m, is, ...) YAML_ROW(key, is, .at = offsetof(record, m), .size = sizeof((record *)0)->m, __VA_ARGS__)

#define YAML_MEMBERS(key, m, count, is, ...) YAML_ARRAY(key, m, count, 0, is, __VA_ARGS__)
#define YAML_ARRAY(key, m, count, spare, is, ...)                                                                                  \
    YAML_ROW(key, is, .at = offsetof(record, m), .size = sizeof *((record *)0)->m, .count_at = offsetof(record, count),            \
             .rows = sizeof((record *)0)->m / sizeof *((record *)0)->m - (spare), __VA_ARGS__)

#endif
