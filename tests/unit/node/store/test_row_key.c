/* The kinds of rows in keys.h make and parse the keys that released programs have written. */
#include "node/store/row_key.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

static const struct named_kind {
    const char *name;
    struct row_kind kind;
} kinds[] = {
#define ROW_KIND(name, ...) {#name, ROW_KIND_OF(__VA_ARGS__, ROW_PART_NONE)},
#include "node/store/keys.h"
};

static const struct row_kind *kind_named(const char *name) {
    for (size_t i = 0; i < COUNT(kinds); i++)
        if (strcmp(kinds[i].name, name) == 0) return &kinds[i].kind;
    fail_msg("keys.h has no %s", name);
    return NULL;
}

static struct row_key key_of_parts(const struct row_kind *kind, const struct stored_row *row) {
    struct row_part parts[ROW_PARTS_MAX] = {0};
    const uint64_t *number = row->numbers;
    for (size_t i = 0; kind->parts[i] != ROW_PART_NONE; i++) {
        const unsigned type = kind->parts[i] % ROW_PART_TYPES;
        if (type == ROW_PART_ID) parts[i] = row_part_id(row->id);
        if (type == ROW_PART_TEXT) parts[i] = row_part_text(row->text);
        if (type == ROW_PART_NUMBER) parts[i] = row_part_number(*number++);
    }
    return row_key_make(kind, parts);
}

static void released_keys_stay(void **unused) {
    (void)unused;
    char line[256], name[64], key[128];
    size_t count = 0;
    FILE *golden = fopen("tests/golden/row_keys.txt", "r");
    assert_non_null(golden);
    while (fgets(line, sizeof line, golden)) {
        struct stored_row row;
        if (line[0] == '#') continue;
        assert_int_equal(sscanf(line, "%63s %127s", name, key), 2);
        if (!row_key_parse(&row, kind_named(name), key)) fail_msg("%s no longer has the key %s", name, key);
        assert_string_equal(key_of_parts(kind_named(name), &row).text, key);
        count++;
    }
    assert_int_equal(fclose(golden), 0);
    assert_true(count >= 161);
}

static void every_shape_fits_the_store(void **unused) {
    (void)unused;
    for (size_t i = 0; i < COUNT(kinds); i++) {
        const struct row_kind *kind = &kinds[i].kind;
        struct stored_row row = {.text = "x"};
        size_t ids = 0;
        for (size_t k = 0; kind->parts[k] != ROW_PART_NONE; k++) ids += kind->parts[k] % ROW_PART_TYPES == ROW_PART_ID;
        const struct row_key key = key_of_parts(kind, &row);
        if (ids > 1 || !row_key_parse(&row, kind, key.text)) fail_msg("%s has a shape that cannot be stored", kinds[i].name);
    }
}

static const uint8_t NODE[NODE_ID_BYTES] = {0xa0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 0xff};
#define NODE_HEX "a00102030405060708090a0b0c0d0eff"

static void parts_keep_their_order_and_base(void **unused) {
    (void)unused;
    const struct row_kind *item = kind_named("ROW_HOLD_OF_ITEM");
    struct stored_row row;
    assert_string_equal(ROW_KEY_AS(item, NODE, 0x1f2, 0x1abcd).text, "kept/" NODE_HEX "/00000000000001f2/abcd");
    assert_string_equal(ROW_RANGE_AS(item, NODE, 0x1f2).prefix.text, "kept/" NODE_HEX "/00000000000001f2/");
    assert_string_equal(ROW_RANGE_AS(item).prefix.text, "kept/");
    assert_string_equal(ROW_KEY_AS(kind_named("ROW_OBSERVED_DAY"), 20817).text, "secret/observed/day/20817");
    assert_string_equal(ROW_RANGE_AS(kind_named("ROW_HIT_HEARD"), 5).prefix.text, "secret/~heard/0000000000000005");
    assert_true(row_key_parse(&row, item, "kept/" NODE_HEX "/00000000000001f2/abcd"));
    assert_memory_equal(row.id, NODE, NODE_ID_BYTES);
    assert_true(row.numbers[0] == 0x1f2 && row.numbers[1] == 0xabcd);
}

static void other_keys_are_refused(void **unused) {
    static const char *const keys[] = {"",
                                       "kept/",
                                       "held/" NODE_HEX "/00000000000001f2/abcd",
                                       "kept/" NODE_HEX,
                                       "kept/" NODE_HEX "/00000000000001f2/",
                                       "kept/" NODE_HEX "/00000000000001f2/abc",
                                       "kept/" NODE_HEX "/00000000000001f2/abcde",
                                       "kept/" NODE_HEX "/00000000000001f2-abcd",
                                       "kept/" NODE_HEX "/0000000000000+f2/abcd"};
    struct stored_row row;
    (void)unused;
    for (size_t i = 0; i < COUNT(keys); i++) assert_false(row_key_parse(&row, kind_named("ROW_HOLD_OF_ITEM"), keys[i]));
    assert_false(row_key_parse(&row, kind_named("ROW_OBSERVED_DAY"), "secret/observed/day/2081a"));
}

/* Two long names must not become one key. */
static void a_long_text_makes_no_key(void **unused) {
    (void)unused;
    char name[200] = {0};
    memset(name, 'n', sizeof name - 1);
    assert_int_equal(strlen(ROW_KEY_AS(kind_named("ROW_INWARD"), name).text), ROW_KEY_CHARS_MAX + 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(released_keys_stay), cmocka_unit_test(every_shape_fits_the_store),
                                       cmocka_unit_test(parts_keep_their_order_and_base), cmocka_unit_test(other_keys_are_refused),
                                       cmocka_unit_test(a_long_text_makes_no_key)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
