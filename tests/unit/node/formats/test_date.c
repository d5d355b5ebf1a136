#include "node/formats/text/date.h"

#include "node/base/moment.h"
#include "node/formats/text/line_time.h"
#include "node/formats/text/zone_words.h"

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
    for (size_t i = 0; i < countof(days); i++) check(days[i], DATE_ORDER_UNKNOWN, DATE_GOOD, DECEMBER_31_MS);
    for (size_t i = 0; i < countof(evenings); i++) check(evenings[i], DATE_ORDER_UNKNOWN, DATE_GOOD, EVENING_MS);
}

static void test_months_by_name(void **state) {
    (void)state;
    static const char *const decembers[] = {"31. Dezember 2030",      "31. Dez. 2030",           "31 déc. 2030",
                                            "31 DÉCEMBRE 2030",       "31 de diciembre de 2030", "31 dicembre 2030",
                                            "31 de dezembro de 2030", "31 december 2030",        "31 grudnia 2030"};
    static const char *const februaries[] = {"1. Februar 2030", "1er février 2030", "1 febrero 2030",
                                             "1 febbraio 2030", "1 fev 2030",       "1 lutego 2030"};
    for (size_t i = 0; i < countof(decembers); i++) check(decembers[i], DATE_ORDER_UNKNOWN, DATE_GOOD, DECEMBER_31_MS);
    for (size_t i = 0; i < countof(februaries); i++) check(februaries[i], DATE_ORDER_UNKNOWN, DATE_GOOD, FEBRUARY_1_MS);
}

static void test_unclear(void **state) {
    (void)state;
    static const char *const none[] = {"",           "tomorrow", "31 jui 2030", "31 Foo 2030", "31. Dezember",
                                       "2030-02-30", "30-12-31", "32.12.2030",  "31 De 2030"};
    for (size_t i = 0; i < countof(none); i++) check(none[i], DATE_ORDER_UNKNOWN, DATE_NONE, 0);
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

static void same_moment(const char *text, uint64_t ms, const char *wanted) {
    uint64_t wanted_ms = 0;
    char got[MOMENT_TEXT_BYTES];
    assert_true(!wanted || moment_parse(&wanted_ms, bytes_of_text(wanted)));
    moment_text(got, ms);
    if (ms != wanted_ms) fail_msg("%s: %s", text, got);
}

/* The cell's own zone beats that of its column. Null: the time is not exact. */
static void test_zones(void **state) {
    static const char evening[] = "2030-12-31T21:41:00Z";
    static const char *const cases[][3] = {{"time", "2030-12-31 22:41 CET", evening},
                                           {"time", "[31/Dec/2030:22:41:00 +0100]", evening},
                                           {"time", "Tue Dec 31 16:41:00 EST 2030", evening},
                                           {"time", "Tue 31 Dec 2030 10:41:00 PM CET", evening},
                                           {"time", "2030-12-31 22:41:00 +0100 CET", evening},
                                           {"time", "2030-12-31T22:41:00 Europe/Vienna", evening},
                                           {"time", "20301231T214100Z", evening},
                                           {"time", "1924983660.25", "2030-12-31T21:41:00.250Z"},
                                           {"time", "135694572600000000", evening},
                                           {"time", "2030-12-31 21:41:00", NULL},
                                           {"time", "2030-12-31 21:41:00 IST", NULL},
                                           {"Time (UTC+9)", "2030-12-31 23:41 GMT+2", evening},
                                           {"Time (UTC + 1)", "20301231224100", evening},
                                           {"timeUTC-03:30", "2030-12-31 18:11:00", evening},
                                           {"time_utc", "2030-12-31 21:41:00", evening},
                                           {"time_utc_1", "2030-12-31 21:41:00", NULL},
                                           {"west_time", "2030-12-31 21:41:00", NULL},
                                           {"Zeit MEZ", "1.7.2030 12:00 Uhr", "2030-07-01T10:00:00Z"},
                                           {"Seen [America/New_York]", "2030-12-31 16:41", evening},
                                           {"Europe/Vienna", "2030-10-27 02:30", NULL},
                                           {"Europe/Vienna", "2030-03-31 02:30", NULL},
                                           {"Europe/Vienna", "2030-03-31 03:00", "2030-03-31T01:00:00Z"},
                                           {"Europe/Vienna", "2052-03-31 03:00", "2052-03-31T01:00:00Z"},
                                           {"Europe/Vienna", "2052-03-30 03:00", "2052-03-30T02:00:00Z"},
                                           {"Australia/Sydney", "2052-04-07 03:00", "2052-04-06T17:00:00Z"},
                                           {"Australia/Sydney", "2052-04-07 01:00", "2052-04-06T14:00:00Z"}};
    struct date_told told;
    struct zone zone;
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        zone = zone_words_heading(bytes_of_text(cases[i][0]));
        assert_int_equal(date_read(&told, bytes_of_text(cases[i][1]), DATE_ORDER_UNKNOWN, &zone), DATE_GOOD);
        same_moment(cases[i][1], told.zoned && !told.twice ? told.ms : 0, cases[i][2]);
    }
    assert_true(zone_words_usual(&zone, bytes_of_text("asia/kolkata")));
    assert_false(zone_words_usual(&zone, bytes_of_text("Europe/Atlantis")) || zone_words_usual(&zone, bytes_of_text("IST")));
}

static void test_lines_of_logs(void **state) {
    static const char noon[] = "2030-11-20T12:00:00Z";
    static const char *const cases[][2] = {{"2030-11-20T13:00:00+01:00 gate query 2030-12-01T00:00:00Z", noon},
                                           {"2001:db8::10:20:30 - - [20/Nov/2030:07:00:00 -0500] \"GET /\"", noon},
                                           {"<30>Nov 20 12:00:00 gate dnsmasq[7]: query", noon},
                                           {"20-Nov-2030 12:00:00.000 client @0x7f 10.0.0.1#53", noon},
                                           {"1921406400.000    12 10.0.0.1 TCP_MISS/200", noon},
                                           {"{\"id\":7,\"ts\":1921406400.0}", noon},
                                           {"{\"mac\":\"00:11:22:33:44:55\",\"at\":\"2030-11-20T12:00:00.000000+0000\"}", noon},
                                           {"date=2030-11-20 time=12:00:00 devname=gate", noon},
                                           {"11/20/2030 12:00:00 PM 0A1C PACKET", noon},
                                           {"12/01/2030 12:00:00 PM", "2030-12-01T12:00:00Z"},
                                           {"2030-11-20 a.example", "2030-11-20T00:00:00Z"},
                                           {"10.0.0.1 12:00:00 a.example", NULL}};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++)
        same_moment(cases[i][0], line_time_of(&(struct line_time){0}, bytes_of_text(cases[i][0]), EVENING_MS + 9 * DAY_MS),
                    cases[i][1]);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_forms),   cmocka_unit_test(test_months_by_name),
                                       cmocka_unit_test(test_unclear), cmocka_unit_test(test_until),
                                       cmocka_unit_test(test_zones),   cmocka_unit_test(test_lines_of_logs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
