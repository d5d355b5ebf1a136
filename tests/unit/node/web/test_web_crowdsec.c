/* A day of renewals keeps an address banned, whether or not the bouncer extends a decision that it already has. */
#include "node/web/web_crowdsec.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define POLL_MS 10000

/* Returns the longest time without a ban. The bouncer applies each answer `late_ms` after it was made. */
static uint64_t longest_gap(uint64_t start_ms, bool extends, uint64_t late_ms) {
    uint64_t round = 0, ends_ms = start_ms, gap_ms = 0;
    for (uint64_t now_ms = start_ms; now_ms < start_ms + DAY_MS; now_ms += POLL_MS) {
        const struct crowdsec_term term = web_crowdsec_term(now_ms);
        assert_in_range(term.seconds, 3 * 3600, 4 * 3600);
        if (now_ms > ends_ms && now_ms - ends_ms > gap_ms) gap_ms = now_ms - ends_ms;
        if (term.round != round && (extends || ends_ms <= now_ms)) ends_ms = now_ms + late_ms + 1000ull * term.seconds;
        round = term.round;
    }
    return gap_ms;
}

static void test_a_day(void **state) {
    (void)state;
    for (uint64_t start_ms = 20000 * DAY_MS; start_ms < 20000 * DAY_MS + 3600000; start_ms += 77777) {
        assert_int_equal(longest_gap(start_ms, true, 0), 0);
        assert_in_range(longest_gap(start_ms, false, 0), 0, POLL_MS + 1000);
        assert_in_range(longest_gap(start_ms, false, 30000), 0, 120000);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_day)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
