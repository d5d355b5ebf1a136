/* Which reports count as passed on: lists that are copied whole, in part or mixed with others, but not chance overlap. */
#include "node/assess/copies.h"

#include "crypto/random.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define CLAIMS  1200
#define SOURCES 3
#define LAST    (SOURCES - 1)

/* Does the source report the claim? `chance` is a seeded number below 100. */
typedef bool reports(uint32_t source, uint32_t claim, uint64_t chance);

static bool whole(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)chance;
    return source != 1 && claim < 300;
}
static bool part(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)chance;
    return source == 0 || (source == LAST && claim % 10 == 0);
}
static bool merged(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)chance;
    return claim % 4 == source ? source != LAST : source == LAST && claim % 4 < 2;
}
static bool mixed(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)chance;
    return source == LAST || (source == 0 && claim % 4 == 0);
}
static bool short_list(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)chance;
    return source != 1 && claim < COPIES_RUN - 1;
}
static bool independent(uint32_t source, uint32_t claim, uint64_t chance) {
    (void)source;
    (void)claim;
    return chance < 30;
}

static void test_lists(void **state) {
    static const struct {
        reports *has;
        size_t passed_on;
    } rows[] = {{whole, 300}, {part, 120}, {merged, 600}, {mixed, 300}, {short_list, 0}, {independent, 0}};
    static struct copies_report list[CLAIMS * SOURCES];
    static const uint8_t seed[RANDOM_SEED_BYTES] = {3};
    struct random random;
    (void)state;
    random_init_seed(&random, seed);
    for (size_t row = 0; row < countof(rows); row++) {
        struct copies copies;
        size_t count = 0, passed_on = 0;
        /* The last source publishes last, but its reports arrive first. */
        for (uint32_t claim = 0; claim < CLAIMS; claim++)
            for (uint32_t source = 0; source < SOURCES; source++)
                if (rows[row].has(source, claim, random_below(&random, 100)))
                    list[count++] = (struct copies_report){claim, source, source, (LAST - source) * CLAIMS + claim + 1, false};
        assert_int_equal(copies_find(&copies, list, count, SOURCES), OK);
        for (size_t i = 0; i < count; i++) {
            assert_int_equal(copies_have(&copies, list[i].source, list[i].cursor), list[i].passed_on);
            assert_true(!list[i].passed_on || list[i].source == LAST);
            passed_on += list[i].passed_on;
        }
        if (passed_on != rows[row].passed_on) fail_msg("row %zu: %zu are passed on", row, passed_on);
        copies_free(&copies);
    }
}

/* Two sources report one value very often, the second after the first. Comparing each report with each would take minutes. */
static void test_one_value(void **state) {
    enum { EACH = 100000 };
    static struct copies_report list[2 * EACH];
    struct copies copies;
    (void)state;
    for (uint32_t i = 0; i < 2 * EACH; i++) list[i] = (struct copies_report){0, i / EACH, 1000 + i, 1 + i, false};
    assert_int_equal(copies_find(&copies, list, countof(list), 2), OK);
    assert_int_equal(copies.count, 1);
    assert_true(!copies_have(&copies, 0, EACH) && copies_have(&copies, 1, EACH + 1) && copies_have(&copies, 1, 2ull * EACH));
    copies_free(&copies);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_lists), cmocka_unit_test(test_one_value)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
