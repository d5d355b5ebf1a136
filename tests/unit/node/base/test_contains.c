/* A word is found at every place of a text, on both sides of each group of sixteen bytes, and a near miss nowhere. */
#include "node/base/contains.h"
#include "node/formats/json/jsonpick.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void test_every_place(void **state) {
    static const char *const words[] = {"x", "xy", "\"xy\"", "\"x_comity_longer_than_sixteen\""};
    uint8_t text[80];
    (void)state;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        const struct bytes word = bytes_of_text(words[i]);
        for (size_t at = 0; at + word.size <= sizeof text; at++) {
            memcpy((uint8_t *)memset(text, '"', sizeof text) + at, word.data, word.size);
            assert_true(bytes_contain(bytes_of(text, sizeof text), word));
            assert_false(bytes_contain(bytes_of(text, at + word.size - 1), word));
            *(uint8_t *)memchr(text, 'x', sizeof text) = 'X';
            assert_false(bytes_contain(bytes_of(text, sizeof text), word));
            assert_true(bytes_contain_any_case(bytes_of(text, sizeof text), word));
        }
    }
    assert_false(bytes_contain_text(bytes_of(NULL, 0), "x"));
}

static void test_json_may_spell_a_word_otherwise(void **state) {
    static const struct {
        const char *json, *part;
        bool may;
    } rows[] = {{"[\"Mirai\"]", "mirai", true}, {"[\"\\u004dirai\"]", "mirai", true}, {"[\"a\\/b\"]", "a/b", true},
                {"[\"a\\\"b\"]", "a\"b", true}, {"[\"mira\\n\"]", "mirai", false},    {"[\"a-b\"]", "a/b", false}};
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        assert_int_equal(jsonpick_may_have(bytes_of_text(rows[i].json), bytes_of_text(rows[i].part)), rows[i].may);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_every_place), cmocka_unit_test(test_json_may_spell_a_word_otherwise)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
