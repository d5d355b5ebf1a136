/* yaml_table: a map in a YAML file as a table of its fields. Strict reading, error messages, the list of known keys and writing all
   follow from the table; a new setting is a row.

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
    YAML_SECTION,  /* a map with a table of its own */
};

struct yaml_field {
    const char *name;
    enum yaml_field_kind kind;
    uint32_t at, size;         /* offset and size of the member, or of one of its rows */
    uint32_t count_at;         /* offset of the size_t with the row count */
    uint16_t rows, least_rows; /* maximum and minimum number of values, one per row; rows 0: the values share the member */
    enum yaml_kind each;       /* the values' container, a list or a map; YAML_VALUE: a list if there are rows, else one value */

    /* Limits of the value. */
    const char *needed;   /* for a required key: an example of its value; null: the key is optional */
    uint64_t least, most; /* minimum and maximum of a number, duration (ms), label or text size; most 0: the member's capacity */
    uint64_t unit;        /* for a duration: milliseconds per unit of the member; 0 means 1 */
    const char *words[YAML_WORDS_MAX];
    const struct yaml_table *(*of)(void);
    bool empty;                               /* a text may be "", which skips the checks below */
    bool unique;                              /* no two values of a list are the same */
    bool any;                                 /* the `read` function accepts any YAML node: a value, a list or a map */
    const char *(*problem)(const char *text); /* returns why a text is invalid, or null */
    const char *such;                         /* a valid example, for the error message */
    /* Further checks after a value was read. On failure it sets the error message and returns false. */
    bool (*read)(struct yaml_tree *tree, const struct yaml_node *node, void *member);

    /* The next members say what happens if the file omits the key. */
    uint32_t said_at;     /* offset of the bool that records whether the file has the key; 0: none */
    const void *defaults; /* the default value of the whole member; null: keep the member's current value */

    /* A custom writer. If it is null, a YAML_OWN field is not written. `yaml`: in the file's notation; otherwise for programs. */
    void (*write)(struct json_out *json, const void *member, bool yaml);
    const char *about; /* a comment to print above the key, in YAML */
    const char *json;  /* the key's name in JSON output, if that differs; "": it is left out of JSON */
    bool json_only;
};

struct yaml_table {
    const char *what; /* what a key of this map is called in "there is no such ..." */
    /* Checks conditions between fields, or fills in derived ones, after all were read. May be null. */
    bool (*whole)(struct yaml_tree *tree, const struct yaml_node *map, void *record);
    const struct yaml_field *fields;
    size_t count;
};

/* Reads a map, in the table's order. Members that the file omits keep their value in the record. A null map sets nothing. On false,
   tree->message describes the error and the record must not be used. */
bool yaml_table_read(struct yaml_tree *tree, const struct yaml_node *map, const struct yaml_table *table, void *record);
/* Parses a whole file; custom readers find the record in tree->context. ERR_SYNTAX or ERR_TOO_BIG, with the message filled in;
   ERR_MEMORY. Views into the file are valid only during this call, which includes `whole`. */
enum err yaml_table_parse(void *record, const struct yaml_table *table, struct bytes yaml, const char *file_name,
                          char message[static YAML_TREE_ERROR_MAX]) MUST_USE;
/* Like yaml_table_read, for one field. */
bool yaml_field_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *record);
/* Writes the fields into an open JSON object. `yaml`: with the file's names and words, omitting what the file need not have;
   otherwise for programs. */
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
        static const struct yaml_table table = {what, whole, fields, sizeof fields / sizeof *fields};                              \
        return &table;                                                                                                             \
    }                                                                                                                              \
    struct T

/* After the named arguments, a row may set other members of struct yaml_field: LABEL("label_max", label_max, .needed =
   "TLP:AMBER"). */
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
/* Fields with their own read and write functions. With SPREAD these get the whole struct. */
#define OWN(key, m, ...) YAML_MEMBER(key, m, YAML_OWN, __VA_ARGS__)
#define SPREAD(key, ...) YAML_ROW(key, YAML_OWN, __VA_ARGS__)
/* Lists; `m` is an array, and `count` says how many of its rows are used. */
#define TEXTS(key, m, count, ...)         YAML_MEMBERS(key, m, count, YAML_TEXT(*((record *)0)->m), __VA_ARGS__)
#define TABLES(key, m, count, table, ...) YAML_MEMBERS(key, m, count, YAML_SECTION, .of = table, __VA_ARGS__)
#define OWNS(key, m, count, ...)          YAML_MEMBERS(key, m, count, YAML_OWN, __VA_ARGS__)
/* A list of custom fields whose last array element stays null, as the argument list of exec requires. */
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
