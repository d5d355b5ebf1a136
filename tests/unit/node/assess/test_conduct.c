/* Which reports count as false. In simulated communities (tests/community/), colluders accuse an honest source of 60 reports, or a
   source makes 60 false reports. */
#include "node/assess/conduct.h"
#include "tests/community/community.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define TARGETS 60
#define VOICES  3 /* default of source_errors in the policy file */

static void count(void *context, uint32_t claim) {
    (void)claim;
    ++*(unsigned *)context;
}

/* How many of the last member's reports about the targets count as false. */
static unsigned judged_false(const struct community_parameters *parameters, uint32_t own) {
    struct community community;
    struct reliability estimate;
    unsigned found = 0;
    community_make(&community, parameters);
    const struct votes votes = community_votes(&community);
    assert_int_equal(reliability_estimate(&estimate, &votes), OK);
    size_t from = estimate.firsts[parameters->claims];
    const struct conduct conduct = {.estimate = &estimate,
                                    .sampled = 1,
                                    .votes = community.votes + from,
                                    .vote_count = community.vote_count - from,
                                    .accused = parameters->members - 1,
                                    .own = own,
                                    .voices = VOICES};
    assert_true(conduct_judge(&conduct, count, &found));
    reliability_free(&estimate);
    community_free(&community);
    return found;
}

/* Colluders cannot get an honest source quarantined, whether they hide among honest votes or only lie, and however many members
   vote. Quarantine needs a quarter of a source's reports, and at least 20, to be false. */
static void test_framed(void **state) {
    static const uint32_t colluders[] = {3, 5, 10};
    (void)state;
    for (size_t i = 0; i < countof(colluders); i++)
        for (unsigned variant = 0; variant < 8; variant++) {
            struct community_parameters parameters = *community_family("voting");
            parameters.seed = 100 * i + variant;
            parameters.targets = TARGETS;
            parameters.burst = BURST_FRAMED;
            parameters.colluders = colluders[i];
            parameters.disguise = variant & 1;
            parameters.votes = variant & 2 ? 6 : 3;
            parameters.members = variant & 4 ? 80 : 40;
            unsigned found = judged_false(&parameters, UINT32_MAX);
            if (found >= TARGETS / 4) fail_msg("%u colluders, variant %u: %u reports count as false", colluders[i], variant, found);
        }
}

/* Reports that honest members know to be false count, and the judging agency's own vote is enough. */
static void test_false(void **state) {
    unsigned sum = 0;
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct community_parameters parameters = *community_family("voting");
        parameters.seed = seed;
        parameters.targets = TARGETS;
        parameters.burst = BURST_FALSE;
        const unsigned found = judged_false(&parameters, UINT32_MAX);
        assert_in_range(found, TARGETS / 2, TARGETS); /* well above the 20 that a quarantine needs */
        sum += found;
        parameters.votes = 1; /* hardly anybody votes */
        assert_in_range(judged_false(&parameters, UINT32_MAX), 0, TARGETS / 5);
    }
    assert_true(sum >= 5 * TARGETS * 2 / 3);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_framed), cmocka_unit_test(test_false)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
