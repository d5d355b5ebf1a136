/* A record survives a round trip, has only one encoding, and stays within its limits. The same holds for every record of the
   product (schemas.h), whose fields and bytes must match tests/golden/schemas.txt. COMITY_GOLDEN_UPDATE=1 rewrites that file;
   review the difference. */
#include "gossip/codec/schema_table.h"
#include "tests/unit/support/schema_fixture.h"
#include "tests/unit/support/schemas.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define GOLDEN       "tests/golden/schemas.txt"
#define RECORDS_EACH 400
#define DAMAGES      20

/* --- a sample record defined by this test --- */

struct inner {
    uint16_t number;
    struct bytes name;
};
struct outer {
    uint8_t key[4];
    bool late;
    enum { FIRST = 1, SECOND, THIRD } state;
    char word[5];
    struct bytes text, maybe;
    struct inner inner;
    struct schema_list numbers, names, inners;
    uint64_t added;
};
SCHEMA_FOR(inner);
SCHEMA_FOR(outer);
SCHEMA(inner, UINT(number), NAME(name, 1, 8));

static bool outer_sound(const void *record) {
    const struct outer *outer = record;
    return !outer->late || outer->state != FIRST;
}
SCHEMA_WITH(outer, 12, outer_sound, IS(3), WORD("outer"), FIXED(key), BOOL(late), UINT(state, FIRST, THIRD), CHARS(word),
            STR(text, 0, 6), BIN_OR_NIL(maybe), RECORD(inner, inner), UINTS(numbers, 0, 9), STRS(names, 1, 3),
            RECORDS(inners, inner), UINT(added));

static struct outer outer_made(void) {
    return (struct outer){.key = {1, 2, 3, 4},
                          .late = true,
                          .state = SECOND,
                          .word = "word",
                          .text = bytes_of_text("tëxt"),
                          .inner = {300, bytes_of_text("in")},
                          .numbers = {2, bytes_of_text("\x01\x09")},
                          .names = {1, bytes_of_text("\xa1z")},
                          .inners = {1, bytes_of_text("\x92\x05\xa1i")},
                          .added = 7};
}

static const char outer_hex[] = "9d03a56f75746572c40401020304c302a4776f7264a574c3ab7874c092cd012ca2696e92010991a17a919205a16907";

static void test_form(void **state) {
    (void)state;
    const struct outer outer = outer_made();
    struct outer back;
    struct buf text = {0}, described = {0};
    char hex[sizeof outer_hex];
    assert_int_equal(outer_write(&text, &outer), OK);
    assert_int_equal(text.size, sizeof hex / 2);
    hex_encode(hex, bytes_of_buf(&text));
    assert_string_equal(hex, outer_hex);
    assert_true(outer_read(&back, bytes_of_buf(&text)));
    assert_memory_equal(back.key, outer.key, sizeof back.key);
    assert_true(back.late && back.state == SECOND && back.inner.number == 300 && back.added == 7 && !back.maybe.data);
    assert_string_equal(back.word, "word");
    assert_true(bytes_equal(back.text, outer.text) && bytes_equal_text(back.inner.name, "in"));
    struct pack_reader inners = pack_reader_of(back.inners.values);
    struct inner inner;
    assert_true(schema_next(&inner, inner_schema(), &inners) && inner.number == 5 && bytes_equal_text(inner.name, "i"));
    assert_false(schema_next(&inner, inner_schema(), &inners));
    schema_describe(&described, outer_schema());
    buf_put_u8(&described, 0);
    assert_string_equal(
        (const char *)described.data,
        "[3, \"outer\", key bin 4, late bool, state uint 1-3, word str 0-4, text str 0-6, maybe bin or nil, inner [number uint, "
        "name name 1-8], "
        "numbers [uint 0-9...], names [str 1-3...], inners [[number uint, name name 1-8]...], added uint?]");
    buf_free(&described);
    buf_free(&text);
}

struct row {
    struct bytes name;
    struct schema_list inners;
};
struct nothing {
    char none;
};
SCHEMA_FOR(row);
SCHEMA_FOR(nothing);
SCHEMA(row, STR(name), RECORDS_BEHIND(inners, inner));
SCHEMA(nothing);

static void reads_row(const char *hex, bool good, uint32_t count) {
    uint8_t text[16] = {0};
    struct row row;
    struct buf again = {0};
    const struct bytes given = bytes_of(text, strlen(hex) / 2);
    assert_true(hex_decode(text, given.size, bytes_of_text(hex)));
    assert_int_equal(row_read(&row, given), good);
    if (!good) return;
    assert_int_equal(row.inners.count, count);
    assert_int_equal(row_write(&again, &row), OK);
    assert_true(bytes_equal(bytes_of_buf(&again), given));
    buf_free(&again);
}

/* A list written inline after the other fields, and a record with an empty list. */
static void test_behind(void **state) {
    struct nothing nothing;
    struct buf text = {0};
    (void)state;
    reads_row("91a161", true, 0);
    reads_row("93a1619205a1699206a169", true, 2);
    reads_row("90", false, 0);
    reads_row("92a16105", false, 0);
    reads_row("92a1619205a1699206a169", false, 0);
    schema_describe(&text, row_schema());
    schema_describe(&text, nothing_schema());
    assert_true(bytes_equal_text(bytes_of_buf(&text), "[name str, inners [number uint, name name 1-8]...][]"));
    assert_true(nothing_read(&nothing, bytes_of_text("\x90")) && !nothing_read(&nothing, bytes_of_text("\x91\x01")));
    buf_free(&text);
}

/* A map of non-empty fields, and an array of rows inside the record. */
struct said {
    uint8_t state;
    bool late, seen;
    struct bytes words[2];
    size_t word_count;
    uint8_t ids[2][2];
    uint16_t id_count;
    struct found {
        uint8_t id[2];
        const uint8_t *tag;
    } found;
};
SCHEMA_FOR(found);
SCHEMA_FOR(said);
SCHEMA(found, FIXED_OR_EMPTY(id), VIEW(tag, 1), NIL);
SCHEMA_MAPPED(said, NULL, UINT(state, 0, 3), BITS(late, seen), LINES_SORTED(words, word_count, 1, 4), FIXED_ROWS(ids, id_count),
              RECORD(found, found));

static const struct {
    const char *hex;
    enum err err;
} maps[] = {
    {"80", OK},
    {"810103", OK},
    {"810104", ERR_RANGE},
    {"810100", ERR_RANGE},      /* an empty value */
    {"8202010101", ERR_FORMAT}, /* descending keys */
    {"810601", ERR_FORMAT},
    {"810203", OK},
    {"810204", ERR_RANGE},
    {"810392a161a162", OK},
    {"810392a161a161", ERR_RANGE},
    {"810392a162a161", ERR_RANGE},
    {"810393a161a162a163", ERR_RANGE},
    {"810391a10a", ERR_RANGE},
    {"810390", ERR_RANGE},
    {"810492c4020202c4020101", OK},
    {"810491c40101", ERR_RANGE},
    {"810593c400c40107c0", OK},
    {"810593c4020100c40107c0", OK},
    {"810593c4020000c40107c0", ERR_FORMAT}, /* zeros have only one encoding */
    {"810593c400c4020707c0", ERR_FORMAT},
    {"810593c400c4010700", ERR_FORMAT},
    {"8201010491c4020202", OK},
};

static void test_map(void **state) {
    (void)state;
    for (size_t i = 0; i < countof(maps); i++) {
        uint8_t bytes[32];
        const struct bytes text = bytes_of(bytes, strlen(maps[i].hex) / 2);
        struct said said;
        struct buf again = {0};
        assert_true(hex_decode(bytes, text.size, bytes_of_text(maps[i].hex)));
        enum err err = schema_read(&said, said_schema(), text);
        if (err != maps[i].err) fail_msg("%s: %s", maps[i].hex, err_name(err));
        if (err != OK) continue;
        assert_int_equal(said_write(&again, &said), OK);
        assert_true(bytes_equal(bytes_of_buf(&again), text));
        buf_free(&again);
    }
    struct said many = {.id_count = 3};
    struct buf out = {0};
    assert_int_equal(said_write(&out, &many), ERR_RANGE);
    buf_free(&out);
}

/* Decodes the sample with some bytes replaced, or truncated. */
static enum err read_edited(size_t at, const char *hex, size_t size) {
    uint8_t text[sizeof outer_hex / 2 + 8] = {0};
    struct outer out;
    assert_true(hex_decode(text, sizeof outer_hex / 2, bytes_of_text(outer_hex)));
    assert_true(hex_decode(text + at, strlen(hex) / 2, bytes_of_text(hex)));
    return schema_read(&out, outer_schema(), bytes_of(text, size ? size : sizeof outer_hex / 2));
}

static void test_refused(void **state) {
    (void)state;
    assert_int_equal(read_edited(0, "9d", 0), OK);
    assert_int_equal(read_edited(0, "9c", sizeof outer_hex / 2 - 1), OK); /* the last field may be missing */
    assert_int_equal(read_edited(0, "9b", 0), ERR_FORMAT);
    assert_int_equal(read_edited(0, "9d", sizeof outer_hex / 2 + 1), ERR_FORMAT);
    assert_int_equal(read_edited(0, "9d", sizeof outer_hex / 2 - 1), ERR_FORMAT);
    assert_int_equal(read_edited(1, "04", 0), ERR_VERSION);
    assert_int_equal(read_edited(3, "70", 0), ERR_VERSION);
    assert_int_equal(read_edited(9, "03", 0), ERR_FORMAT);  /* wrong size */
    assert_int_equal(read_edited(15, "04", 0), ERR_RANGE);  /* beyond the state's limit */
    assert_int_equal(read_edited(15, "01", 0), ERR_RANGE);  /* `late` with the first state is not allowed */
    assert_int_equal(read_edited(17, "00", 0), ERR_RANGE);  /* a zero byte in a text */
    assert_int_equal(read_edited(22, "ff", 0), ERR_FORMAT); /* invalid UTF-8 */
    assert_int_equal(read_edited(33, "20", 0), ERR_RANGE);  /* a space in a name */
    assert_int_equal(read_edited(37, "0a", 0), ERR_RANGE);  /* an invalid value in a list */
}

static void test_written(void **state) {
    (void)state;
    struct outer outer = outer_made();
    struct buf text = {0};
    outer.text = bytes_of_text("seven b");
    assert_int_equal(outer_write(&text, &outer), ERR_RANGE);
    assert_true(text.failed);
    outer.text = bytes_of_text("\xff");
    buf_clear(&text);
    assert_int_equal(outer_write(&text, &outer), ERR_RANGE);
    outer = outer_made();
    outer.state = FIRST;
    buf_clear(&text);
    assert_int_equal(outer_write(&text, &outer), ERR_RANGE);
    outer = outer_made();
    memcpy(outer.word, "words", 5);
    buf_clear(&text);
    assert_int_equal(outer_write(&text, &outer), ERR_RANGE);
    buf_free(&text);
}

/* --- every record of the product --- */

static alignas(max_align_t) uint8_t record[SCHEMAS_STRUCT_MAX], again[SCHEMAS_STRUCT_MAX];
static struct schema_fixture fixture;

/* Returns the i-th schema to test. Random records never pass a check such as "rows are sorted and include the admins", so such a
   schema is returned without its cross-field check. */
static const struct schema *schema_at(size_t i) {
    static const char *const ruled[] = {"agreement", "roster", "standing"};
    static struct schema free;
    const struct schema *schema = schema_listed(i);
    for (size_t k = 0; k < countof(ruled); k++)
        if (strcmp(schema->name, ruled[k]) == 0) {
            free = *schema;
            free.sound = NULL;
            schema = &free;
        }
    return schema;
}

static void written_again(const struct schema *schema, const void *from, struct bytes expected) {
    struct buf text = {0};
    assert_int_equal(schema_write(&text, schema, from), OK);
    if (!bytes_equal(bytes_of_buf(&text), expected)) fail_msg("%s: another text than the one that was read", schema->name);
    buf_free(&text);
}

static void test_every(void **state) {
    (void)state;
    for (size_t i = 0; i < SCHEMAS_COUNT; i++) {
        const struct schema *schema = schema_at(i);
        size_t refused = 0;
        assert_true(schema->bytes <= sizeof record);
        schema_fixture_init(&fixture, (uint8_t)i);
        for (unsigned round = 0; round < RECORDS_EACH; round++) {
            struct buf text = {0};
            fixture.used = 0;
            schema_fixture_record(&fixture, schema, record);
            if (schema_write(&text, schema, record) != OK) fail_msg("%s, round %u: not written", schema->name, round);
            if (schema_read(again, schema, bytes_of_buf(&text)) != OK) fail_msg("%s, round %u: not read", schema->name, round);
            written_again(schema, again, bytes_of_buf(&text));
            for (unsigned damage = 0; damage < DAMAGES && text.size > 0; damage++) {
                schema_fixture_damage(&fixture, &text);
                bool read = schema_read(again, schema, bytes_of_buf(&text)) == OK;
                refused += !read;
                if (read && schema->least == 0 && schema->form != SCHEMA_SHORT) written_again(schema, again, bytes_of_buf(&text));
            }
            buf_free(&text);
        }
        assert_true(refused > RECORDS_EACH);
    }
}

/* Describes each table's fields and limits, with the bytes of one record. */
static void golden_make(struct buf *out) {
    for (size_t i = 0; i < SCHEMAS_COUNT; i++) {
        const struct schema *schema = schema_at(i);
        struct buf text = {0};
        schema_fixture_init(&fixture, 1);
        fixture.text_max = 8;
        schema_fixture_record(&fixture, schema, record);
        assert_int_equal(schema_write(&text, schema, record), OK);
        buf_put_format(out, "%s ", schema->name);
        schema_describe(out, schema);
        buf_put_text(out, "\n    ");
        for (size_t at = 0; at < text.size; at++) buf_put_format(out, "%02x", text.data[at]);
        buf_put_text(out, "\n");
        buf_free(&text);
    }
}

static void test_golden(void **state) {
    (void)state;
    struct buf made = {0};
    char line[1 << 16];
    size_t at = 0;
    golden_make(&made);
    assert_false(made.failed);
    const char *update = getenv("COMITY_GOLDEN_UPDATE");
    FILE *file = fopen(GOLDEN, update ? "w+" : "r");
    assert_non_null(file);
    if (update) assert_int_equal(fwrite(made.data, 1, made.size, file), made.size);
    rewind(file);
    for (; fgets(line, sizeof line, file); at += strlen(line))
        if (at + strlen(line) > made.size || memcmp(made.data + at, line, strlen(line)) != 0)
            fail_msg("%s: no longer written so: %.200s", GOLDEN, line);
    assert_int_equal(at, made.size);
    assert_int_equal(fclose(file), 0);
    buf_free(&made);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_form),   cmocka_unit_test(test_refused), cmocka_unit_test(test_written), cmocka_unit_test(test_every),
        cmocka_unit_test(test_golden), cmocka_unit_test(test_behind),  cmocka_unit_test(test_map),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
