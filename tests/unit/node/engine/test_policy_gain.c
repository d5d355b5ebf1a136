/* Tests undoing the permissions that one change of the policy file added. */
#include "node/engine/base/policy/policy_difference.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/formats/yaml/yaml_table.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define V1     "version: 1\n"
#define LEVELS "authorities:\n  X: [low, middle, high]\n"

/* Pairs of a narrower and a wider policy. */
static const char *const pairs[][2] = {
    {V1 "exits: {taxii: closed}\n", V1},
    {V1 "exits: {live: {label_max: TLP:GREEN, pap_max: PAP:GREEN, world: yes}}\n", V1},
    {V1 "labels:\n  TLP:AMBER: {recipients: named, agreement: needed, ml_kem: yes, retention_max: 30 days}\n", V1},
    {V1 "agencies:\n  b: {label_max: TLP:GREEN, ml_kem: yes, purposes: [one]}\n", V1 "agencies:\n  b: {}\n"},
    {V1 "agencies:\n  b: {}\n", V1 "agencies:\n  b: {police: yes, client: yes, nation: DE, caveats: [ATOMAL], counts_as: 3}\n"},
    {V1 LEVELS "agencies:\n  b: {accreditations: {X: low}}\n", V1 LEVELS "agencies:\n  b: {accreditations: {X: high}}\n"},
    {V1 "agencies:\n  b: {pre_shared_key: yes}\n", V1 "agencies:\n  b: {pre_shared_key: no}\n"},
    {V1, V1 LEVELS},
    {V1 "agencies:\n  b: {}\n  c: {}\ncommunities: {all: [b]}\n", V1 "communities: {all: [b, c]}\n"},
    {V1 "agencies:\n  b: {}\ncommunities: {all: [b]}\n", V1 "agencies:\n  b: {}\n"},
    {V1 "purposes: [one]\nlegal_bases: [law]\n", V1 "purposes: [one, two]\n"},
    {V1 "min_sources: 2\nconfirm_new_nodes: yes\nreason_for_looking: yes\ntwo_persons: [erase]\n", V1},
    {V1, V1 "tell_sightings: [b]\n"},
    {V1, V1 "trust_rules: [b]\n"},
    {V1 "introductions: {accept: 2 of [b, c], label_max: TLP:GREEN}\n", V1 "introductions: {accept: 1 of [b, c]}\n"},
    {V1 "never_block: {warninglists: /lists, refuse: [clouds]}\n", V1 "never_block: {warninglists: /lists, flag: [clouds]}\n"},
};

static void settings_print(struct buf *out, struct bytes file) {
    struct policy_settings *settings = policy_text_parse(file);
    if (!settings) fail_msg("refused: %.*s", (int)file.size, (const char *)file.data);
    yaml_table_print(out, policy_table(), settings);
    buf_put_u8(out, 0);
    policy_text_free(settings);
}

/* Undoes the change from `before` to `after` in the policy `now`, and compares the resulting settings (not the text) with
   `expected`. */
static void check(const char *before, const char *after, const char *now, const char *expected) {
    struct buf left = {0}, got = {0}, wanted = {0};
    policy_file_take_back(&left, bytes_of_text(now), bytes_of_text(before), bytes_of_text(after));
    settings_print(&got, bytes_of_buf(&left));
    settings_print(&wanted, bytes_of_text(expected));
    assert_string_equal((const char *)got.data, (const char *)wanted.data);
    buf_free(&left);
    buf_free(&got);
    buf_free(&wanted);
}

/* Undoing a change removes what it allowed and keeps what it restricted. A later, unrelated change stays either way. */
static void test_widening_goes_and_restricting_stays(void **state) {
    (void)state;
    for (size_t i = 0; i < countof(pairs); i++) {
        char narrow[512], wide[512];
        snprintf(narrow, sizeof narrow, "%sscore: {seen: 7}\n", pairs[i][0]);
        snprintf(wide, sizeof wide, "%sscore: {seen: 7}\n", pairs[i][1]);
        check(pairs[i][0], pairs[i][1], wide, narrow);
        check(pairs[i][1], pairs[i][0], narrow, narrow);
    }
}

/* If the whole change is taken back, the earlier file returns with its comments. */
static void test_earlier_text_returns(void **state) {
    (void)state;
    const struct bytes before = bytes_of_text(V1 "# agreed in May\nmin_sources: 2\n");
    const char *const changes[] = {V1, "not a policy"};
    for (size_t i = 0; i < 2; i++) {
        struct buf left = {0};
        policy_file_take_back(&left, bytes_of_text(changes[i]), before, bytes_of_text(changes[i]));
        assert_true(bytes_equal(bytes_of_buf(&left), before));
        buf_free(&left);
    }
}

static void test_difference(void **state) {
    struct buf text = {0};
    (void)state;
    policy_difference(&text, bytes_of_text(V1 "min_sources: 2\n"), bytes_of_text(""));
    assert_true(bytes_equal_text(bytes_of_buf(&text), "+ min_sources: 1; - min_sources: 2"));
    for (size_t i = 0; i < countof(pairs); i++) {
        buf_clear(&text);
        policy_difference(&text, bytes_of_text(pairs[i][0]), bytes_of_text(pairs[i][0]));
        assert_int_equal(text.size, 0);
        policy_difference(&text, bytes_of_text(pairs[i][0]), bytes_of_text(pairs[i][1]));
        assert_true(text.size > 0 && (text.data[0] == '+' || text.data[0] == '-'));
    }
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_widening_goes_and_restricting_stays),
                                       cmocka_unit_test(test_earlier_text_returns), cmocka_unit_test(test_difference)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
