/* When a link counts as alive, by the bytes that its connection receives. */
#include "node/net/net_state.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct line {
    struct net_watch watch;
    uint64_t delivered, undelivered, now_ms;
    unsigned receiving;
};

/* Runs for so many seconds with these bytes of an unfinished message a second; returns the second of the link's death, or 0. */
static unsigned run(struct line *line, unsigned seconds, uint64_t bytes_per_s, bool heartbeats, bool reading) {
    for (unsigned second = 1; second <= seconds; second++) {
        line->now_ms += 1000;
        line->undelivered += bytes_per_s + (heartbeats && second % 10 == 0 ? 82 : 0);
        const enum net_life life = net_watch_look(&line->watch, line->delivered, line->undelivered, reading, line->now_ms);
        line->receiving += life == NET_RECEIVING;
        if (life == NET_DEAD) return second;
    }
    return 0;
}

static void test_idle_link(void **state) {
    struct line line = {0};
    (void)state;
    assert_int_equal(run(&line, 86400, 0, true, true), 0);
    assert_int_equal(line.receiving, 0);
    assert_int_equal(run(&line, 100, 0, false, true), 41);
}

static void test_long_message_at_8_kbit(void **state) {
    struct line line = {0};
    (void)state;
    assert_int_equal(run(&line, 500, 1000, false, true), 0);
    assert_in_range(line.receiving, 500 / 3, 500 / 2);
}

/* After a damaged length, all that follows goes into a message that never ends. */
static void test_message_that_stalls(void **state) {
    struct line line = {0};
    (void)state;
    assert_int_equal(run(&line, 3, 1000, false, true), 0);
    assert_int_equal(run(&line, 100, 10, true, true), 41);
}

static void test_own_pause_is_no_silence(void **state) {
    struct line line = {0};
    (void)state;
    assert_int_equal(run(&line, 100, 0, false, false), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_idle_link), cmocka_unit_test(test_long_message_at_8_kbit),
                                       cmocka_unit_test(test_message_that_stalls), cmocka_unit_test(test_own_pause_is_no_silence)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
