/* filter_tree: a filter's syntax tree, which the parser builds and the evaluator walks. Shared by the files filter*.c only. */
#ifndef NODE_FILTER_TREE_H
#define NODE_FILTER_TREE_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"
#include "node/formats/filter/filter.h"
#include "node/formats/filter/filter_pattern.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/values/observable.h"

#define FILTER_VALUES_MAX    1024 /* in all lists of a filter */
#define FILTER_ID_DIGITS_MIN 8    /* of an agency's or a group's id */
#define FILTER_LABELS_MAX    128  /* of an object, that are looked at */

enum filter_field {
    FILTER_KIND,
    FILTER_TYPE,
    FILTER_ID,
    FILTER_TLP,
    FILTER_PAP,
    FILTER_AUTHOR,
    FILTER_GROUP,
    FILTER_LABEL,
    FILTER_NAME,
    FILTER_CONFIDENCE,
    FILTER_SCORE,
    FILTER_GRADING,
    FILTER_AGE,
    FILTER_MODIFIED,
    FILTER_ARRIVED,
    FILTER_AFTER,
    FILTER_BEFORE,
    FILTER_REVOKED,
    FILTER_VALUE,
    FILTER_PATTERN,
    FILTER_PRIVATE,
    FILTER_WITHIN,
    FILTER_FIELD_COUNT
};

/* As bits, for what a field can do. */
enum filter_sign {
    SIGN_EQ = 1,
    SIGN_NE = 2,
    SIGN_LT = 4,
    SIGN_LE = 8,
    SIGN_GT = 16,
    SIGN_GE = 32,
    SIGN_LIKE = 64,
    SIGN_UNLIKE = 128
};

struct filter_value {
    struct bytes text;        /* as it is compared: in small letters, but for ids; in the filter's arena */
    uint64_t number;          /* label, PAP, confidence, moment, span; of a kind: bits by enum observable_kind */
    char source, information; /* of a grading; 0: not said */
    bool suffix;              /* *.example.com: matches names that end in `text`, which begins with the dot */
    struct observable observables[OBSERVABLE_CANDIDATES_MAX];
    size_t observable_count;
    struct filter_pattern *pattern;
};

enum filter_node_kind { FILTER_AND, FILTER_OR, FILTER_NOT, FILTER_TEST };

/* What a test `value =` or `value !=` looks for: a sorted part of the filter's `sought`. Other tests have none. */
struct filter_set {
    uint16_t first, count;
    uint32_t kinds; /* bit n: it has an entry of kind n */
};

/* Joints have children, one after the other by `next`; node 0 is none. */
struct filter_node {
    enum filter_node_kind kind;
    uint16_t child, next;
    enum filter_field field;
    enum filter_sign sign;
    uint16_t value, value_count; /* any of them */
    struct filter_set set;
};

/* Properties from an object's own text, read when the first test needs them. */
struct filter_text {
    bool read;
    bool confident;
    uint64_t confidence;
    struct buf strings; /* labels and name, in small letters */
    struct {
        uint32_t at, size;
    } labels[FILTER_LABELS_MAX], name;
    size_t label_count;
    /* walking */
    size_t depth;
    enum { TEXT_OTHER, TEXT_LABELS, TEXT_NAME, TEXT_CONFIDENCE } key;
};

struct filter {
    struct filter_node nodes[FILTER_NODES_MAX + 1]; /* 0 is unused */
    struct filter_value *values;
    size_t node_count, value_count, value_capacity;
    uint16_t root; /* 0: it takes everything */
    struct arena arena;
    struct buf sought;     /* the struct observable entries of all sets */
    struct jsonwalk *walk; /* made when it is needed first */
    struct filter_text text;
    struct marks marks;
    bool marks_read, marks_good;
};

/* --- filter_field.c: names, and what stands behind them --- */
const char *filter_field_name(enum filter_field field);
unsigned filter_field_signs(enum filter_field field);
/* "a, b and c": all fields, each once under its own name. */
void filter_field_list(struct buf *out);
/* By its name or another that people try. */
bool filter_field_find(enum filter_field *out, struct bytes name);
const char *filter_sign_text(enum filter_sign sign);
/* Reads a value of the field. False: it is none, and *possible says what would be one. `quoted`: it stood in quotes. */
bool filter_value_read(struct filter_value *out, enum filter_field field, enum filter_sign sign, struct bytes text, bool quoted,
                       struct arena *arena, const char **possible);
/* Does the pattern (small letters, `*` and `?`) fit all of the text, whatever the case of its letters? Work is bounded by the product. */
bool filter_glob(struct bytes pattern, struct bytes text);

/* --- filter_ask.c --- */
bool filter_asks(const struct filter *filter, enum filter_field field);
bool filter_text_same(struct bytes small, struct bytes text);
/* Are these the first digits of the id, in hexadecimal? `id` may be null. */
bool filter_id_begins(struct bytes digits, const uint8_t *id, size_t id_bytes);

/* --- filter_set.c --- */
/* Makes the sets of a filter that has been parsed. False: out of memory. */
bool filter_sets_make(struct filter *filter) MUST_USE;
/* Has the item a value that is in the set, overlaps one of its networks, or lies below one of its `*.domain`? */
bool filter_set_takes(const struct filter *filter, const struct filter_set *set, const struct item *item);

/* --- filter_text.c --- */
/* Reads the labels, name and confidence of an object's JSON into filter->text. Invalid JSON yields no properties. */
void filter_text_read(struct filter *filter, struct bytes json);

#endif
