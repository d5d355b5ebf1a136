/* The sets of cursors in a parcel. tests/apps/oneway/world/test_oneway.c has whole parcels. */
#include "node/formats/parcel/parcel.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void test_sets_of_cursors(void **unused) {
    static const char *const wrong[] = {"1", "N", "NNc", "b", "Bc", "a", "c c", "99999999999999999999c", "230584300921369396c"};
    struct spans set = {0}, read = {0};
    struct buf text = {0};
    (void)unused;
    assert_int_equal(spans_add(&set, 1, 10) | spans_add(&set, 11, 41) | spans_add(&set, 81, 82), OK);
    parcel_cursors_write(&text, &set);
    assert_true(bytes_equal_text(bytes_of_buf(&text), "m1n2Bc"));
    for (uint64_t at = 100, i = 0; i < 2000; at += 2 + i % 43 + i % 47, i++)
        assert_int_equal(spans_add(&set, at, at + 1 + i % 43), OK);
    assert_int_equal(spans_add(&set, PARCEL_CURSOR_MAX - 1, PARCEL_CURSOR_MAX), OK);
    buf_clear(&text);
    parcel_cursors_write(&text, &set);
    assert_int_equal(parcel_cursors_read(&read, bytes_of_buf(&text)), OK);
    assert_true(spans_equal(&read, &set));
    for (size_t i = 0; i < countof(wrong); i++) {
        spans_free(&read);
        assert_int_equal(parcel_cursors_read(&read, bytes_of_text(wrong[i])), ERR_FORMAT);
    }
    spans_free(&read);
    spans_free(&set);
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_sets_of_cursors)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
