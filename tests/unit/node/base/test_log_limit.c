#include "node/base/log_limit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

static void test_burst(void **state) {
    struct log_limit notices = {0};
    char text[64];
    (void)state;
    for (unsigned i = 0; i < 1000; i++) {
        snprintf(text, sizeof text, "entry %u of Agency 1 is dated in the future", i);
        enum log_limit_verdict wanted = i + 1 < LOG_LIMIT_BURST    ? LOG_LIMIT_SAY
                                        : i + 1 == LOG_LIMIT_BURST ? LOG_LIMIT_SAY_LAST
                                                                   : LOG_LIMIT_SILENT;
        assert_int_equal(log_limit_judge(&notices, text, 5000 + i), wanted);
    }
    /* Another culprit, another misdeed, and another minute are said. */
    assert_int_equal(log_limit_judge(&notices, "entry 7 of Agency 2 is dated in the future", 6000), LOG_LIMIT_SAY);
    assert_int_equal(log_limit_judge(&notices, "Agency 1 sent a bad signature", 6000), LOG_LIMIT_SAY);
    assert_int_equal(log_limit_judge(&notices, "entry 9999 of Agency 1 is dated in the future", 5000 + LOG_LIMIT_SPAN_MS - 1),
                     LOG_LIMIT_SILENT);
    assert_int_equal(log_limit_judge(&notices, "entry 9999 of Agency 1 is dated in the future", 5000 + LOG_LIMIT_SPAN_MS),
                     LOG_LIMIT_SAY);
}

/* More kinds than places: the oldest is forgotten, and said once more. */
static void test_forgets(void **state) {
    struct log_limit notices = {0};
    char text[64];
    (void)state;
    for (unsigned i = 0; i < 10 * LOG_LIMIT_KINDS; i++) {
        snprintf(text, sizeof text, "agency %u went over its budget", i);
        assert_int_equal(log_limit_judge(&notices, text, 1000 + i), LOG_LIMIT_SAY);
    }
    assert_int_equal(log_limit_judge(&notices, text, 1000 + 10 * LOG_LIMIT_KINDS), LOG_LIMIT_SAY);
    assert_int_equal(log_limit_judge(&notices, "agency 0 went over its budget", 2000), LOG_LIMIT_SAY);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_burst), cmocka_unit_test(test_forgets)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
