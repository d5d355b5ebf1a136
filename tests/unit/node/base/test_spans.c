/* Compares a set of numbers stored as runs with a plain array that has a slot for each number. */
#include "crypto/random.h"
#include "node/base/spans.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NUMBERS 200

static void check(const struct spans *spans, const bool *set) {
    uint64_t total = 0;
    for (uint64_t i = 0; i < NUMBERS; i++) {
        assert_int_equal(spans_has(spans, i), set[i]);
        assert_int_equal(spans_next(spans, i), set[i] ? i : spans_next(spans, i + 1));
        total += set[i];
    }
    assert_int_equal(spans->total, total);
    for (size_t i = 0; i < spans->count; i++) {
        assert_true(spans->list[i].from < spans->list[i].until);
        if (i > 0) assert_true(spans->list[i - 1].until < spans->list[i].from);
    }
}

static void test_against_flags(void **state) {
    (void)state;
    struct random random;
    struct spans spans = {0};
    static const uint8_t seed[32] = {5};
    bool set[NUMBERS] = {false};
    random_init_seed(&random, seed);
    for (unsigned round = 0; round < 20000; round++) {
        uint8_t draw[3];
        random_bytes(&random, draw, sizeof draw);
        uint64_t from = draw[0] % NUMBERS, until = from + draw[1] % 12;
        if (until > NUMBERS) until = NUMBERS;
        bool add = draw[2] & 1;
        assert_int_equal(add ? spans_add(&spans, from, until) : spans_remove(&spans, from, until), OK);
        for (uint64_t i = from; i < until; i++) set[i] = add;
        check(&spans, set);
    }
    spans_free(&spans);
    check(&spans, (const bool[NUMBERS]){false});
}

static void test_two_sets(void **state) {
    (void)state;
    struct random random;
    static const uint8_t seed[32] = {6};
    random_init_seed(&random, seed);
    for (unsigned round = 0; round < 300; round++) {
        struct spans sets[2] = {0}, selected = {0};
        bool flags[2][NUMBERS] = {0}, wanted[NUMBERS];
        for (uint64_t i = 0; i < 2 * NUMBERS; i++) {
            flags[i % 2][i / 2] = random_below(&random, 9) < (i % 2 ? round % 10 : round / 30);
            if (flags[i % 2][i / 2]) assert_int_equal(spans_add(&sets[i % 2], i / 2, i / 2 + 1), OK);
        }
        for (int inside = 0; inside < 2; inside++) {
            assert_int_equal(spans_select(&selected, &sets[0], &sets[1], inside), OK);
            for (size_t i = 0; i < NUMBERS; i++) wanted[i] = flags[0][i] && flags[1][i] == inside;
            check(&selected, wanted);
        }
        assert_int_equal(spans_join(&sets[0], &sets[1]), OK);
        for (size_t i = 0; i < NUMBERS; i++) wanted[i] = flags[0][i] || flags[1][i];
        check(&sets[0], wanted);
        spans_free(&sets[0]);
        spans_free(&sets[1]);
        spans_free(&selected);
    }
}

/* Consecutive numbers are stored as a single run. */
static void test_one_run(void **state) {
    (void)state;
    struct spans spans = {0};
    for (uint64_t i = 1; i < 100000; i += 4) assert_int_equal(spans_add(&spans, i, i + 4), OK);
    assert_int_equal(spans.count, 1);
    assert_int_equal(spans_add(&spans, UINT64_MAX - 1, UINT64_MAX), OK);
    assert_true(spans_has(&spans, UINT64_MAX - 1));
    assert_false(spans_has(&spans, UINT64_MAX - 2));
    spans_free(&spans);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_against_flags), cmocka_unit_test(test_two_sets),
                                       cmocka_unit_test(test_one_run)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
