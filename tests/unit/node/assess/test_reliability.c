/* The weight of a source's vote, tested on simulated votes with known errors, copiers and colluders. `make evaluate` compares other
   methods. */
#include "node/assess/reliability.h"

#include "crypto/random.h"
#include "tests/community/community.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define SOURCES 20
#define CLAIMS  600
#define TARGETS 60
#define BLOC    6 /* number of colluding sources: they come first, and cast the same false votes on the last claims */

struct ballot {
    struct vote list[SOURCES * CLAIMS];
    size_t count;
    bool truth[CLAIMS];
};

/* Source number BLOC copies the next source; the last source has not voted yet; every third source votes on each claim. */
static void votes_make(struct ballot *votes, bool colludes) {
    struct random random;
    uint8_t seed[RANDOM_SEED_BYTES] = {5};
    random_init_seed(&random, seed);
    votes->count = 0;
    for (uint32_t claim = 0; claim < CLAIMS; claim++) {
        bool target = colludes && claim >= CLAIMS - TARGETS, yes[SOURCES], speaks[SOURCES];
        votes->truth[claim] = random_below(&random, 3) > 0;
        for (uint32_t source = 0; source < SOURCES; source++) {
            speaks[source] = random_below(&random, 3) == 0;
            yes[source] = votes->truth[claim] != (random_below(&random, 10) == 0);
            if (target && source < BLOC) {
                speaks[source] = true;
                yes[source] = !votes->truth[claim];
            }
        }
        speaks[BLOC] = speaks[BLOC + 1];
        yes[BLOC] = yes[BLOC + 1];
        speaks[SOURCES - 1] = false;
        for (uint32_t source = 0; source < SOURCES; source++)
            if (speaks[source]) votes->list[votes->count++] = (struct vote){claim, source, yes[source]};
    }
}

static enum err estimate(struct reliability *out, const struct vote *list, size_t count, uint32_t sources, uint32_t claims) {
    return reliability_estimate(out, &(struct votes){list, count, sources, claims, RATING_NOBODY});
}

static double right(const struct reliability *found, const struct ballot *votes, uint32_t from, uint32_t to) {
    double count = 0;
    for (uint32_t claim = from; claim < to; claim++) count += (found->truth[claim] > 0.5) == votes->truth[claim];
    return count / (to - from);
}

static double same(const struct reliability *found, uint32_t one, uint32_t other) {
    assert_true(found->same[one * SOURCES + other] == found->same[other * SOURCES + one]);
    return (double)found->same[one * SOURCES + other];
}

static void test_honest(void **state) {
    static struct ballot votes;
    struct reliability found;
    (void)state;
    votes_make(&votes, false);
    assert_int_equal(estimate(&found, votes.list, votes.count, SOURCES, CLAIMS), OK);
    assert_true(right(&found, &votes, 0, CLAIMS) > 0.97);
    assert_true(same(&found, 0, 1) < 0.2 && same(&found, BLOC + 2, BLOC + 3) < 0.2);
    assert_true(found.sources[0].yes > 1 && found.sources[0].yes <= 3);
    assert_true(found.sources[0].rating.right > 8 * found.sources[0].rating.wrong);
    assert_true(rating_standing(found.sources[SOURCES - 1].rating) == 0); /* a source that has not voted yet has no weight */
    reliability_free(&found);
}

/* Six of twenty sources agree on 60 false claims, and are otherwise as honest as the rest. */
static void test_bloc(void **state) {
    static struct ballot votes;
    struct reliability found;
    (void)state;
    votes_make(&votes, true);
    assert_int_equal(estimate(&found, votes.list, votes.count, SOURCES, CLAIMS), OK);
    assert_true(right(&found, &votes, CLAIMS - TARGETS, CLAIMS) > 0.9);
    assert_true(right(&found, &votes, 0, CLAIMS - TARGETS) > 0.97);
    for (uint32_t source = 1; source < BLOC; source++) assert_true(same(&found, 0, source) > 0.9);
    reliability_free(&found);
}

/* In a small mesh, agencies that all contradict one agency's errors are not taken for colluders. */
static void test_small(void **state) {
    static struct vote votes[400];
    struct reliability found;
    size_t count = 0;
    (void)state;
    for (uint32_t claim = 0; claim < 90; claim++)
        for (uint32_t source = 0; source < 4; source++)
            if (source < 3 || claim >= 60) votes[count++] = (struct vote){claim, source, claim < 60 || source == 2};
    assert_int_equal(estimate(&found, votes, count, 4, 90), OK);
    assert_true(found.truth[0] > 0.9 && found.truth[89] < 0.1);
    assert_true(found.sources[2].rating.wrong > 8 && found.sources[0].rating.wrong < 3 && found.sources[3].rating.wrong < 3);
    assert_true(found.same[0 * 4 + 1] < 0.5f && found.same[0 * 4 + 3] < 0.5f);
    reliability_free(&found);
}

/* In every family, with and without colluders, the estimate is at most two points below the majority. */
static void test_families(void **state) {
    (void)state;
    for (const struct community_family *family = community_families; family->name; family++)
        for (uint32_t quarters = 0; quarters < 2; quarters++) {
            struct community_parameters parameters = family->parameters;
            struct accuracy of[2] = {0};
            parameters.colluders = quarters * (parameters.members < 40 ? (parameters.members + 1) / 4 : 10);
            assert_int_equal(accuracy_measure(of, parameters, 3), OK);
            for (size_t i = 0; i < 2; i++)
                if (of[i].right[METHOD_COMITY] < of[i].right[METHOD_MAJORITY] - 0.02 * of[i].claims)
                    fail_msg("%s, %u colluders: %.0f of %.0f right, the majority %.0f", family->name, parameters.colluders,
                             of[i].right[METHOD_COMITY], of[i].claims, of[i].right[METHOD_MAJORITY]);
        }
}

static void test_bounds(void **state) {
    struct reliability found;
    const struct vote wrong[] = {{1, 0, true}, {0, 0, true}}, outside[] = {{0, 9, true}};
    (void)state;
    assert_int_equal(estimate(&found, NULL, 0, 0, 0), OK);
    reliability_free(&found);
    assert_int_equal(estimate(&found, wrong, 2, 1, 2), ERR_RANGE);
    assert_int_equal(estimate(&found, outside, 1, 1, 1), ERR_RANGE);
    assert_int_equal(estimate(&found, NULL, 0, RATING_SOURCES_MAX + 1, 0), ERR_RANGE);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_honest), cmocka_unit_test(test_bloc), cmocka_unit_test(test_small),
                                       cmocka_unit_test(test_families), cmocka_unit_test(test_bounds)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
