/* The body of a LEVEL entry. PROTOCOL.md 6.8 */
#include "gossip/records/level.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static const char golden[] = "\xff\xae\xdf\xf3\x01\x03\x02"
                             "AAAAAAAAAAAAAAAABBBBBBBBBBBBBBBB";

static void test_golden(void **) {
    struct level level;
    SCOPED struct buf again = {0};
    assert_true(level_read(&level, bytes_of(golden, sizeof golden))); /* with one further byte */
    assert_true(level.number == 1 && level.carries && level.listed && level.carrier_count == 2);
    assert_true(level_names(&level, (const uint8_t *)"BBBBBBBBBBBBBBBB"));
    assert_false(level_names(&level, (const uint8_t[NODE_ID_BYTES]){0}));
    level_write(&again, &level);
    assert_true(bytes_equal(bytes_of_buf(&again), bytes_of(golden, sizeof golden - 1)));
}

static void test_what_is_missing_counts_as_zero(void **) {
    struct level level;
    for (size_t size = 0; size < sizeof golden - 1; size++) {
        assert_int_equal(level_read(&level, bytes_of(golden, size)), size >= 4);
        if (size >= 4) assert_false(level_names(&level, (const uint8_t *)"BBBBBBBBBBBBBBBB"));
    }
}

static void test_level_0_names_nobody(void **) {
    struct level level;
    char body[sizeof golden];
    memcpy(body, golden, sizeof body);
    body[0] = 0x7f;
    assert_true(level_read(&level, bytes_of(body, sizeof body)));
    assert_true(level.number == 0 && !level.carries && level.carrier_count == 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_golden), cmocka_unit_test(test_what_is_missing_counts_as_zero),
                                       cmocka_unit_test(test_level_0_names_nobody)};
    return cmocka_run_group_tests_name("level", tests, nullptr, nullptr);
}
