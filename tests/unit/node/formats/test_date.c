#include "node/formats/text/date.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define DECEMBER_31_MS 1924905600000ull /* date -u -d 2030-12-31 +%s000 */
#define FEBRUARY_1_MS  1896134400000ull /* 2030-02-01 */
#define EVENING_MS     (DECEMBER_31_MS + 21 * 3600000ull + 41 * 60000ull)

static void check(const char *text, enum date_order order, enum date_said said, uint64_t wanted_ms) {
    uint64_t ms = 0;
    enum date_said found = date_parse(&ms, bytes_of_text(text), order);
    if (found != said || (said == DATE_GOOD && ms != wanted_ms)) fail_msg("%s: %d, %llu", text, (int)found, (unsigned long long)ms);
}

/* One date and one time, in the forms that people and programs write. */
static void test_forms(void **state) {
    (void)state;
    static const char *const days[] = {
        "2030-12-31",  "2030/12/31",   "31.12.2030",          "31.12.30",         "31/12/2030", "12/31/2030",    "31 Dec 2030",
        "31-Dec-2030", "Dec 31, 2030", "December 31st, 2030", "Tue, 31 Dec 2030", "1924905600", "1924905600000", "1924905600.0",
    };
    static const char *const evenings[] = {"2030-12-31T21:41:00Z", "2030-12-31 21:41",          "2030-12-31 21:41:00 UTC",
                                           "Dec 31, 2030 9:41 PM", "2030-12-31T22:41:00+01:00", "31.12.2030 21:41"};
    for (size_t i = 0; i < sizeof days / sizeof *days; i++) check(days[i], DATE_ORDER_UNKNOWN, DATE_GOOD, DECEMBER_31_MS);
    for (size_t i = 0; i < sizeof evenings / sizeof *evenings; i++) check(evenings[i], DATE_ORDER_UNKNOWN, DATE_GOOD, EVENING_MS);
}

static void test_months_by_name(void **state) {
    (void)state;
    static const char *const decembers[] = {"31. Dezember 2030",      "31. Dez. 2030",           "31 déc. 2030",
                                            "31 DÉCEMBRE 2030",       "31 de diciembre de 2030", "31 dicembre 2030",
                                            "31 de dezembro de 2030", "31 december 2030",        "31 grudnia 2030"};
    static const char *const februaries[] = {"1. Februar 2030", "1er février 2030", "1 febrero 2030",
                                             "1 febbraio 2030", "1 fev 2030",       "1 lutego 2030"};
    for (size_t i = 0; i < sizeof decembers / sizeof *decembers; i++)
        check(decembers[i], DATE_ORDER_UNKNOWN, DATE_GOOD, DECEMBER_31_MS);
    for (size_t i = 0; i < sizeof februaries / sizeof *februaries; i++)
        check(februaries[i], DATE_ORDER_UNKNOWN, DATE_GOOD, FEBRUARY_1_MS);
}

static void test_unclear(void **state) {
    (void)state;
    static const char *const none[] = {"",           "tomorrow", "31 jui 2030", "31 Foo 2030", "31. Dezember",
                                       "2030-02-30", "30-12-31", "32.12.2030",  "31 De 2030"};
    for (size_t i = 0; i < sizeof none / sizeof *none; i++) check(none[i], DATE_ORDER_UNKNOWN, DATE_NONE, 0);
    check("01/02/2030", DATE_ORDER_UNKNOWN, DATE_UNCLEAR, 0);
    check("01/02/2030", DATE_DAY_FIRST, DATE_GOOD, FEBRUARY_1_MS);
    check("02/01/2030", DATE_MONTH_FIRST, DATE_GOOD, FEBRUARY_1_MS);
    assert_int_equal(date_order_of(bytes_of_text("31/12/2030")), DATE_DAY_FIRST);
    assert_int_equal(date_order_of(bytes_of_text("12/31/2030")), DATE_MONTH_FIRST);
}

/* An end date includes that whole day. */
static void test_until(void **state) {
    (void)state;
    uint64_t ms;
    assert_int_equal(date_parse_until(&ms, bytes_of_text("31.12.2030"), DATE_ORDER_UNKNOWN), DATE_GOOD);
    assert_true(ms > DECEMBER_31_MS && ms <= DECEMBER_31_MS + DAY_MS);
    assert_int_equal(date_parse_until(&ms, bytes_of_text("31.12.2030 21:41"), DATE_ORDER_UNKNOWN), DATE_GOOD);
    assert_true(ms == EVENING_MS);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms), cmocka_unit_test(test_months_by_name),
                                       cmocka_unit_test(test_unclear), cmocka_unit_test(test_until)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
