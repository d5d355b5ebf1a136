/* row_key: the keys of the store's rows. keys.h declares each kind of row once, with the shape of its key:

       ROW_KIND(ROW_LATE_ASK, "grant-ask/", PER_NODE, PER_NUMBER)

   ROW_KEY(ROW_LATE_ASK, node_id, since_ms) is then "grant-ask/", the id and the number in hexadecimal with '/' between them.
   ROW_RANGE(ROW_LATE_ASK, node_id) stands for all rows of that node, and ROW_RANGE(ROW_LATE_ASK) for all of the kind. The compiler
   refuses parts that do not fit the shape. node/engine/base/runtime/rows.h reads and writes the rows. */
#ifndef NODE_STORE_ROW_KEY_H
#define NODE_STORE_ROW_KEY_H

#include "crypto/agency.h"
#include "crypto/bytes.h"

#define ROW_KEY_CHARS_MAX 64
#define ROW_PARTS_MAX     3
#define ROW_ID_BYTES_MAX  24

/* A part of a shape is its type, its flags and its width in characters. A shape has one id at most, and a text only at its end. */
enum { ROW_PART_NONE, ROW_PART_ID, ROW_PART_NUMBER, ROW_PART_TEXT, ROW_PART_TYPES };
enum { ROW_PART_DECIMAL = 4, ROW_PART_JOINED = 8, ROW_PART_WIDTH = 16 };
#define PER_ID(bytes)       (ROW_PART_ID + 2 * ROW_PART_WIDTH * (bytes)) /* the first bytes of an id or hash */
#define PER_NODE            PER_ID(NODE_ID_BYTES)
#define PER_HEX(digits)     (ROW_PART_NUMBER + ROW_PART_WIDTH * (digits)) /* the number's lowest digits */
#define PER_NUMBER          PER_HEX(16)
#define PER_DECIMAL(digits) (PER_HEX(digits) + ROW_PART_DECIMAL)
#define PER_TEXT            ROW_PART_TEXT
#define PER_JOINED(part)    ((part) + ROW_PART_JOINED) /* no '/' stands before it */

struct row_kind {
    const char *prefix;
    unsigned parts[ROW_PARTS_MAX + 1]; /* ends with ROW_PART_NONE */
};

/* A key with a text that does not fit is one character too long, and the store refuses it. Keys sort as their texts do. */
struct row_key {
    char text[ROW_KEY_CHARS_MAX + 2];
};

/* The rows of one kind whose keys begin with the same parts. */
struct row_range {
    const struct row_kind *kind;
    struct row_key prefix;
};

/* A row with the parts of its key. */
struct stored_row {
    struct row_key key;
    uint8_t id[ROW_ID_BYTES_MAX];
    uint64_t numbers[ROW_PARTS_MAX]; /* in the order of the shape; the id is not counted */
    const char *text;                /* borrowed, like the value */
    struct bytes value;
};

#define ROW_KEY(...)   ROW_KEY_OF(__VA_ARGS__, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ~)
#define ROW_RANGE(...) ROW_RANGE_OF(__VA_ARGS__, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ~)

/* Fills `out` but for its value. False: the key is not of this kind. */
bool row_key_parse(struct stored_row *out, const struct row_kind *kind, const char *key) MUST_USE;

/* --- for code that serves several kinds of one shape: these check the parts only when they run --- */

struct row_part {
    unsigned type;
    uint64_t number;
    const void *data; /* of an id or a text */
};
struct row_key row_key_make(const struct row_kind *kind, const struct row_part parts[static ROW_PARTS_MAX]);
struct row_range row_range_make(const struct row_kind *kind, const struct row_part parts[static ROW_PARTS_MAX]);

#define ROW_KEY_AS(...)   row_key_make(ROW_ARGUMENTS(__VA_ARGS__, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ~))
#define ROW_RANGE_AS(...) row_range_make(ROW_ARGUMENTS(__VA_ARGS__, ROW_NO_PART, ROW_NO_PART, ROW_NO_PART, ~))

/* --- how the macros work: an argument's C type gives its part's type, and three types make one number, the shape --- */

static inline struct row_part row_part_none(const struct row_part *none) { return (struct row_part){.data = none}; }
static inline struct row_part row_part_id(const uint8_t *id) { return (struct row_part){ROW_PART_ID, 0, id}; }
static inline struct row_part row_part_text(const char *text) { return (struct row_part){ROW_PART_TEXT, 0, text}; }
static inline struct row_part row_part_number(uint64_t number) { return (struct row_part){ROW_PART_NUMBER, number, NULL}; }

/* clang-format off */
#define ROW_NO_PART ((const struct row_part *)NULL)
#define ROW_BY_TYPE(part, none, id, text, number) \
    _Generic((part), const struct row_part *: (none), uint8_t *: (id), const uint8_t *: (id), char *: (text), \
             const char *: (text), default: (number))
#define ROW_TYPE(part) ROW_BY_TYPE(part, ROW_PART_NONE, ROW_PART_ID, ROW_PART_TEXT, ROW_PART_NUMBER)
#define ROW_PART(part) ROW_BY_TYPE(part, row_part_none, row_part_id, row_part_text, row_part_number)(part)
#define ROW_ARGUMENTS(kind, a, b, c, ...) kind, (const struct row_part[]){ROW_PART(a), ROW_PART(b), ROW_PART(c)}

#define ROW_SHAPE(prefix, a, b, c, ...) ((a) % ROW_PART_TYPES | (b) % ROW_PART_TYPES << 2 | (c) % ROW_PART_TYPES << 4)
#define ROW_SHAPE_GIVEN(a, b, c, d)     (ROW_SHAPE(~, ROW_TYPE(a), ROW_TYPE(b), ROW_TYPE(c), ~) | ROW_TYPE(d) << 6)
#define ROW_SHAPE_MASK(a, b)            ((ROW_TYPE(a) ? 3 : 0) | (ROW_TYPE(b) ? 3 << 2 : 0))
#define ROW_DEMAND(fits) (void)sizeof(struct { static_assert(fits, "the parts do not fit the shape in keys.h"); char unused; })
#define ROW_KEY_OF(kind, a, b, c, d, ...) \
    (ROW_DEMAND(ROW_SHAPE_GIVEN(a, b, c, d) == kind##_SHAPE), row_key_make(ROW_ARGUMENTS(kind, a, b, c, ~)))
#define ROW_RANGE_OF(kind, a, b, c, d, ...) \
    (ROW_DEMAND(ROW_SHAPE_GIVEN(a, b, c, d) == (kind##_SHAPE & ROW_SHAPE_MASK(a, b))), \
     row_range_make(ROW_ARGUMENTS(kind, a, b, c, ~)))

/* For keys.h. A kind is an array of one, so that its name is a pointer. */
#define ROW_DECLARE(name, ...) \
    extern const struct row_kind name[1]; \
    enum { name##_SHAPE = ROW_SHAPE(__VA_ARGS__, 0, 0, 0, ~) };
#define ROW_KIND_OF(prefix, ...) {prefix, {__VA_ARGS__}}

/* In the file that answers for their personal data, kinds are constants of its own. So a kind that no answer names is unused, and
   does not compile. An application's app.c begins with `#define ANSWERS_FOR_NAME ITS_ROWS`. */
#define ROW_ANSWERED(name, ...) \
    _Pragma("GCC diagnostic push") _Pragma("GCC diagnostic error \"-Wunused-const-variable\"") \
    static const struct row_kind name[1] = {ROW_KIND_OF(__VA_ARGS__, ROW_PART_NONE)}; /* unused: name it in an answer */ \
    _Pragma("GCC diagnostic pop")
#define ITS_ROWS                ~, ROW_ANSWERED
#define APP_ROW(app, ...)       APP_ROW_BY(ANSWERS_FOR_##app, APP_ROW_KIND, ~)(__VA_ARGS__)
#define APP_ROW_BY(...)         APP_ROW_SECOND(__VA_ARGS__)
#define APP_ROW_SECOND(first, second, ...) second
/* clang-format on */

#endif
