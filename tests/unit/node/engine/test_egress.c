/* egress: a cached decision for similar objects equals the one that the policy would make. */
#include "node/engine/holdings/blocking/egress.h"

#include "crypto/random.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#define STEPS  50000
#define NOW_MS 1000000

static uint64_t number(struct random *random, uint64_t below) {
    uint64_t value;
    random_bytes(random, (uint8_t *)&value, sizeof value);
    return value % below;
}

static void test_as_the_policy_says(void **state) {
    static const char *const types[] = {"indicator", "malware", "url", "x"};
    static const enum policy_exit exits[] = {POLICY_LOCAL, POLICY_FEED, POLICY_LIST, POLICY_BLOCKING, POLICY_TAXII};
    static struct policy_settings settings;
    struct policy_facts facts = {.context = {.settings = &settings, .now_ms = NOW_MS}};
    static struct marks marks;
    struct random random;
    const uint8_t seed[32] = {7};
    size_t allowed = 0;
    (void)state;
    random_init_seed(&random, seed);
    for (uint64_t i = 0; i < STEPS; i++) {
        if (i == 0 || number(&random, 50) == 0) {
            facts.serial = i + 1;
            facts.reader = (struct policy_reader){.exit = exits[number(&random, 5)], .recipients = 1, .named = true};
            for (size_t exit = 0; exit < POLICY_EXIT_END; exit++)
                settings.exits[exit] = (struct policy_exit_limits){.label_max = (enum tlp)(TLP_CLEAR + number(&random, 5))};
        }
        const struct policy_object object = {
            .tlp = (enum tlp)(TLP_CLEAR + number(&random, 5)),
            .valid_until_ms = number(&random, 3) * NOW_MS,
            .id = bytes_of_text("indicator--1"),
            .type = bytes_of_text(types[number(&random, 4)]),
            .marks = number(&random, 8) == 0 ? &marks : NULL,
            .foreign = number(&random, 2) == 0,
            .author_removed = number(&random, 4) == 0,
        };
        struct verdict verdict;
        policy_decide(&verdict, &object, &facts.reader, &facts.context);
        assert_int_equal(egress_decide(&facts, &object), verdict.allow);
        allowed += verdict.allow;
    }
    assert_true(allowed > STEPS / 20 && allowed < STEPS - STEPS / 20);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_as_the_policy_says)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
