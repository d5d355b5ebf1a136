/* A table exported for spreadsheets can be read back: values that were guarded against formulas return unchanged. */
#include "node/formats/text/csvcell.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

static void test_back(void **state) {
    (void)state;
    static const char *const values[] = {"+2+3@box.example", "-dash.example", "=x@box.example", "plain.example"};
    struct taking taking;
    struct buf table = {0};
    buf_put_text(&table, "value,description\r\n");
    for (size_t i = 0; i < 4; i++) {
        csvcell_put(&table, bytes_of_text(values[i]));
        buf_put_text(&table, ",");
        csvcell_put(&table, bytes_of_text("=1+\"1\""));
        buf_put_text(&table, "\r\n");
    }
    taking_init(&taking);
    taking_run(&taking, bytes_of_buf(&table), 7);
    assert_int_equal(taking.item_count, 4);
    for (size_t i = 0; i < 4; i++) {
        assert_non_null(strstr(taking.items[i].observables, values[i]));
        assert_non_null(strstr(taking.items[i].text, "\"description\":\"=1+\\\"1\\\"\""));
    }
    taking_free(&taking);
    buf_free(&table);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_back)};
    return cmocka_run_group_tests_name("csv_guard", tests, NULL, NULL);
}
