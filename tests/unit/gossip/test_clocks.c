/* clocks: which reports of the time must agree before expired data is erased. */
#include "gossip/core/clocks.h"

#include "crypto/units.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
/* cmocka.h needs the two headers above. */
#include <cmocka.h>

#define NOW_MS   1790000000000ull
#define START_MS 5000ull /* the monotonic clock's value when a test starts */
#define NOBODY   9999

/* Records reports from partners whose clocks are the given numbers of days ahead of ours. The list ends with NOBODY. */
static void hear(struct clocks *clocks, const int *days, uint64_t monotonic_ms) {
    for (size_t i = 0; days[i] != NOBODY; i++) {
        uint8_t agency_id[AGENCY_ID_BYTES] = {(uint8_t)i};
        clocks_record(clocks, agency_id, NOW_MS + 777, monotonic_ms); /* an agency's earlier report does not count */
        clocks_record(clocks, agency_id, (uint64_t)((int64_t)(NOW_MS + monotonic_ms - START_MS) + days[i] * DAY_MS), monotonic_ms);
    }
}

/* Evaluates our clock `after_ms` after the start, when it is `ahead_ms` ahead. It was right at the start. */
static bool look(struct clocks *clocks, uint64_t after_ms, int64_t ahead_ms, size_t partners) {
    return clocks_evaluate(clocks, (uint64_t)((int64_t)(NOW_MS + after_ms) + ahead_ms), START_MS + after_ms, partners);
}

static void test_median(void **state) {
    static const struct {
        int days[7];
        size_t partners;
        bool confirmed, known;
    } cases[] = {
        {{0, NOBODY}, 1, true, true},
        {{-30, NOBODY}, 1, false, true},
        {{0, NOBODY}, 3, false, false}, /* one agreeing partner of three does not confirm our clock */
        {{0, 0, NOBODY}, 3, false, false},
        {{0, 0, NOBODY}, 2, true, true},
        {{0, 30, NOBODY}, 2, true, true}, /* one disagreeing partner of two does not prevent confirmation */
        {{-30, -30, NOBODY}, 2, false, true},
        {{0, 0, 30, NOBODY}, 3, true, true},
        {{-30, -30, 0, NOBODY}, 3, false, true}, /* one partner that is as wrong as we are does not help */
        {{-30, 0, 30, NOBODY}, 3, true, true},
        {{-30, -30, -30, NOBODY}, 9, false, true},
        {{30, 30, 0, 0, 0, NOBODY}, 40, true, true},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct clocks clocks = {0};
        hear(&clocks, cases[i].days, START_MS);
        assert_int_equal(look(&clocks, 0, 0, cases[i].partners), cases[i].confirmed);
        assert_int_equal(clocks.known, cases[i].known);
        assert_int_equal(clocks_erase_ms(&clocks, NOW_MS, START_MS) != 0, cases[i].confirmed);
    }
}

/* Without links, a day of steady running or an operator confirms the clock, until somebody sets it. */
static void test_alone(void **state) {
    struct clocks clocks = {0};
    (void)state;
    for (size_t partners = 0; partners < 4; partners += 3) {
        clocks = (struct clocks){0};
        assert_false(look(&clocks, 0, 0, partners));
        assert_false(look(&clocks, DAY_MS - 1, 0, partners));
        assert_true(look(&clocks, DAY_MS, 0, partners));
        assert_int_equal(clocks.why, CLOCKS_STEADY);
        assert_false(look(&clocks, DAY_MS + 1000, 30 * DAY_MS, partners));
        assert_false(look(&clocks, 2 * DAY_MS, 30 * DAY_MS, partners));
        assert_true(look(&clocks, 2 * DAY_MS + 1000, 30 * DAY_MS, partners));
    }
    clocks = (struct clocks){0};
    assert_false(look(&clocks, 0, 0, 0));
    clocks_vouch(&clocks);
    assert_true(look(&clocks, 1000, 0, 0));
    assert_int_equal(clocks.why, CLOCKS_BY_PERSON);
    assert_false(look(&clocks, 2000, -7 * HOUR_MS, 0));
}

/* One partner with a wrong clock can neither undo a confirmation nor prevent one for ever. Two partners that agree can. */
static void test_single_partner(void **state) {
    struct clocks clocks = {0};
    (void)state;
    hear(&clocks, (const int[]){0, NOBODY}, START_MS);
    assert_true(look(&clocks, 0, 0, 1));
    hear(&clocks, (const int[]){60, NOBODY}, START_MS + 1000);
    assert_true(look(&clocks, 1000, 0, 1));
    assert_int_equal(clocks.why, CLOCKS_SETTLED);
    assert_int_equal(clocks.differ, 1);

    clocks = (struct clocks){0};
    hear(&clocks, (const int[]){60, NOBODY}, START_MS);
    assert_false(look(&clocks, 0, 0, 1));
    assert_true(look(&clocks, DAY_MS, 0, 1));

    hear(&clocks, (const int[]){60, 60, NOBODY}, START_MS + DAY_MS);
    assert_false(look(&clocks, DAY_MS, 0, 2));
    assert_true(clocks.partners_ms == 60 * DAY_MS);
    clocks_vouch(&clocks);
    assert_true(look(&clocks, DAY_MS, 0, 2));
}

/* A confirmation survives a restart if the wall clock and the monotonic clock advanced equally. */
static void test_resume(void **state) {
    static const struct {
        int64_t ahead_ms, machine_ms;
        bool confirmed;
    } cases[] = {{0, 0, true}, {60000, 0, true}, {30 * DAY_MS, 0, false}, {-HOUR_MS, 0, false}, {0, HOUR_MS, false}};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct clocks clocks = {0};
        uint64_t clock_ms = NOW_MS + (uint64_t)cases[i].ahead_ms;
        assert_false(clocks_evaluate(&clocks, clock_ms, START_MS + 5 * HOUR_MS, 3));
        /* Confirmed two hours ago. `machine_ms`: the machine was rebooted, which reset its monotonic clock. */
        clocks_resume(&clocks, NOW_MS - 2 * HOUR_MS, START_MS + 3 * HOUR_MS + (uint64_t)cases[i].machine_ms, false);
        assert_int_equal(clocks_evaluate(&clocks, clock_ms, START_MS + 5 * HOUR_MS, 3), cases[i].confirmed);
    }
}

/* A reported time advances with the time since the report. After two days without a link it is forgotten. */
static void test_word_ages(void **state) {
    struct clocks clocks = {0};
    (void)state;
    hear(&clocks, (const int[]){0, NOBODY}, START_MS);
    assert_true(look(&clocks, DAY_MS, 0, 1));
    assert_int_equal(clocks.told, 1);
    look(&clocks, 3 * DAY_MS, 0, 1);
    assert_int_equal(clocks.told, 0);
}

/* A legally required erasure waits seven days, and then uses the partners' time. Two partners alone cannot bring it forward. */
static void test_law(void **state) {
    static const struct {
        int ours, theirs[4];
        int erased; /* the expected erasure cutoff; like `ours` and `theirs`, in days from now */
    } cases[] = {{30, {0, 0, 0, NOBODY}, 0}, {-30, {0, 0, 0, NOBODY}, 0}, {30, {0, 0, NOBODY}, 0}, {-30, {0, 0, NOBODY}, -30}};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct clocks clocks = {0};
        size_t partners = 0;
        while (cases[i].theirs[partners] != NOBODY) partners++;
        for (uint64_t day = 0; day <= 7; day++) {
            uint64_t clock_ms = NOW_MS + day * DAY_MS + (uint64_t)(cases[i].ours * DAY_MS), monotonic_ms = START_MS + day * DAY_MS;
            hear(&clocks, cases[i].theirs, monotonic_ms);
            assert_false(clocks_evaluate(&clocks, clock_ms, monotonic_ms, partners));
            uint64_t erase_ms = clocks_erase_ms(&clocks, clock_ms, monotonic_ms);
            assert_true(erase_ms == (day < 7 ? 0 : NOW_MS + day * DAY_MS + (uint64_t)(cases[i].erased * DAY_MS)));
        }
        hear(&clocks, cases[i].theirs, START_MS + 7 * DAY_MS);
        assert_true(look(&clocks, 7 * DAY_MS, 0, partners));
        assert_true(clocks.waited_ms == 0);
    }
}

/* Tests the earliest possible present time; a recall dated later may come from a clock that is ahead. It is unknown in the first
   minute of an unconfirmed clock. After that the earliest clock counts, even if a partner is ahead like us. */
static void test_earliest(void **state) {
    static const struct {
        int ours, theirs[4];
        int earliest; /* the expected earliest present time; all times here are in days from now */
        bool at_once; /* the result is known without waiting, because our clock is confirmed */
    } cases[] = {{0, {0, NOBODY}, 0, true},          {60, {NOBODY}, 60, false},        {60, {0, NOBODY}, 0, false},
                 {60, {30, 0, 0, NOBODY}, 0, false}, {60, {30, 0, NOBODY}, 0, false},  {60, {0, 90, NOBODY}, 0, false},
                 {-30, {0, NOBODY}, -30, false},     {0, {0, 0, 30, NOBODY}, 0, true}, {0, {30, -30, 0, NOBODY}, 0, true}};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct clocks clocks = {0};
        size_t partners = 0;
        while (cases[i].theirs[partners] != NOBODY) partners++;
        for (uint64_t after_ms = 0; after_ms <= CLOCKS_TELL_MS; after_ms += CLOCKS_TELL_MS / 2) {
            uint64_t now_ms = NOW_MS + after_ms, clock_ms = now_ms + (uint64_t)(cases[i].ours * DAY_MS);
            hear(&clocks, cases[i].theirs, START_MS + after_ms);
            clocks_evaluate(&clocks, clock_ms, START_MS + after_ms, partners ? partners : 1);
            uint64_t known_ms = now_ms + (uint64_t)(cases[i].earliest * DAY_MS);
            uint64_t earliest_ms = clocks_earliest_ms(&clocks, clock_ms, START_MS + after_ms);
            assert_true(earliest_ms == (cases[i].at_once || after_ms == CLOCKS_TELL_MS ? known_ms : 0));
        }
    }
}

/* Nothing is erased between a clock jump and the next evaluation. */
static void test_jump(void **state) {
    struct clocks clocks = {0};
    (void)state;
    hear(&clocks, (const int[]){0, 0, 0, NOBODY}, START_MS);
    assert_true(look(&clocks, 0, 0, 3));
    assert_true(clocks_erase_ms(&clocks, NOW_MS + 500, START_MS + 500) == NOW_MS + 500);
    assert_true(clocks_erase_ms(&clocks, NOW_MS + DAY_MS, START_MS + 500) == 0);
}

/* When a node renews its certificate: `days` of the 90 have really passed, our clock is `ahead`, and a partner does or does not
   report the time. */
static void test_renewal(void **state) {
    static const struct {
        int days, ahead;
        bool told;
        bool due;
    } cases[] = {
        {50, 0, true, false},  {60, 0, true, true},   {10, 80, true, false}, {79, 60, true, false},  {80, 60, true, true},
        {80, -60, true, true}, {80, 0, false, false}, {90, 0, false, true},  {10, 70, false, false}, {95, -60, true, true},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct clocks clocks = {0};
        uint64_t clock_ms = NOW_MS + (uint64_t)cases[i].ahead * DAY_MS, begun_ms = NOW_MS - (uint64_t)cases[i].days * DAY_MS;
        struct agency_node node = {.not_before_ms = begun_ms, .not_after_ms = begun_ms + 90 * DAY_MS};
        if (cases[i].told) clocks_record(&clocks, (const uint8_t[AGENCY_ID_BYTES]){1}, NOW_MS, START_MS);
        clocks_evaluate(&clocks, clock_ms, START_MS, 1);
        uint64_t selection_ms = cases[i].due ? NOW_MS : 0;
        assert_true(clocks_renew_ms(&clocks, &node, clock_ms) == selection_ms);
        assert_true(clocks_date_ms(&clocks, clock_ms) == (cases[i].told ? NOW_MS : 0));
        /* A misdated certificate is renewed at once. */
        node.earlier[node.earlier_count++] = (struct agency_term){node.not_before_ms, node.not_after_ms};
        node.not_before_ms += 300 * DAY_MS;
        node.not_after_ms += 300 * DAY_MS;
        if (cases[i].told && cases[i].days < 90) assert_true(clocks_renew_ms(&clocks, &node, clock_ms) == NOW_MS);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_median),   cmocka_unit_test(test_alone),     cmocka_unit_test(test_single_partner),
        cmocka_unit_test(test_resume),   cmocka_unit_test(test_word_ages), cmocka_unit_test(test_law),
        cmocka_unit_test(test_earliest), cmocka_unit_test(test_jump),      cmocka_unit_test(test_renewal)};
    return cmocka_run_group_tests_name("clocks", tests, NULL, NULL);
}
