/* What the policy file and agreements say about hit/no-hit. */
#include "node/engine/base/policy/hit_terms.h"

#include "node/engine/base/policy/agreement_file.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/policy_gain.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define POLICY(hits) "version: 1\nagencies: {b: {" hits "}}\n"

static struct policy_hits hits_of(struct bytes text) {
    struct policy_settings *settings = policy_text_parse(text);
    assert_non_null(settings);
    const struct policy_hits hits = settings->agencies[0].hits;
    policy_text_free(settings);
    return hits;
}

static void test_budgets(void **state) {
    (void)state;
    struct policy_hits hits = hits_of(bytes_of_text(POLICY("hit_no_hit: yes")));
    assert_true(hits.allowed && hits.budgets[COMPARISON_PERSON] == 1024);
    assert_true(hits.budgets[COMPARISON_PHONE] == 0 && hits.budgets[COMPARISON_ADDRESS] == 0);
    hits = hits_of(bytes_of_text(POLICY("hit_no_hit: {phone: 64, person: 0}")));
    assert_true(hits.budgets[COMPARISON_PHONE] == 64 && hits.budgets[COMPARISON_PERSON] == 0 &&
                hits.budgets[COMPARISON_IBAN] == 1024);
    assert_false(hits_of(bytes_of_text(POLICY("hit_no_hit: no"))).allowed || hits_of(bytes_of_text(POLICY(""))).allowed);
    assert_null(policy_text_parse(bytes_of_text(POLICY("hit_no_hit: always"))));
    assert_null(policy_text_parse(bytes_of_text(POLICY("hit_no_hit: {telephone: 64}"))));
    assert_null(policy_text_parse(bytes_of_text(POLICY("hit_no_hit: {phone: 1000001}"))));
}

/* What a stolen node allowed or raised is taken back; what it lowered stays. */
static void test_taken_back(void **state) {
    const struct bytes thief = bytes_of_text(POLICY("hit_no_hit: {phone: 9000, person: 8}"));
    struct buf text = {0};
    (void)state;
    policy_file_take_back(&text, thief, bytes_of_text(POLICY("hit_no_hit: {phone: 64}")), thief);
    const struct policy_hits hits = hits_of(bytes_of_buf(&text));
    assert_true(hits.allowed && hits.budgets[COMPARISON_PHONE] == 64 && hits.budgets[COMPARISON_PERSON] == 8);
    buf_clear(&text);
    policy_file_take_back(&text, thief, bytes_of_text(POLICY("police: no")), thief);
    assert_false(hits_of(bytes_of_buf(&text)).allowed);
    buf_free(&text);
}

static bool name_resolve(void *context, const char *name, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    (void)context;
    memset(agency_id, name[0], AGENCY_ID_BYTES);
    return true;
}

static bool terms_read(struct hit_terms *out, const char *line) {
    static struct agreement agreement;
    static const uint8_t salt[AGREEMENT_SALT_BYTES];
    char text[512], message[AGREEMENT_FILE_TEXT_MAX];
    struct buf encoded = {0};
    snprintf(text, sizeof text, "agreement: T\nparties: [self, b]\nclauses: [{from: any, to: any, label_max: TLP:RED}]\n%s\n",
             line);
    const bool good = agreement_file_read(&encoded, bytes_of_text(text), "file", salt, 1, name_resolve, NULL, message) == OK;
    if (good) {
        assert_int_equal(agreement_decode(&agreement, bytes_of_buf(&encoded)), OK);
        /* A release that does not know these rows reads each as "a level counts as itself". */
        for (const struct agreement_level *row = agreement.levels; row < agreement.levels + agreement.level_count; row++)
            assert_true(bytes_equal(row->authority, row->other_authority) && bytes_equal(row->level, row->other_level));
        *out = hit_terms_of(&agreement);
    }
    buf_free(&encoded);
    return good;
}

static void test_agreements(void **state) {
    struct hit_terms terms = {0};
    (void)state;
    assert_true(terms_read(&terms, "") && terms.kinds == 0 && terms.uses == 0);
    assert_true(terms_read(&terms, "hit_no_hit: {kinds: [phone]}"));
    assert_true(terms.kinds == 1u << COMPARISON_PHONE && terms.uses == (HIT_ANY_USE & ~(1u << HIT_COVERT)));
    assert_true(terms_read(&terms, "hit_no_hit: {uses: [covert, questions, deconfliction], kinds: [person, phone, iban, wallet, "
                                   "vehicle, document, email, domain, url, address, hash]}"));
    assert_true(terms.kinds == (1u << COMPARISON_KIND_COUNT) - 2 && terms.uses == HIT_ANY_USE);
    assert_false(terms_read(&terms, "hit_no_hit: {kinds: [covert]}") || terms_read(&terms, "hit_no_hit: {uses: [covert]}"));
    assert_false(terms_read(&terms, "hit_no_hit: {kinds: [phone], uses: []}") || terms_read(&terms, "hit_no_hit: yes"));
}

static void test_yield(void **state) {
    char yield[HIT_YIELD_BYTES];
    (void)state;
    hit_yield(yield, COMPARISON_PHONE, 5000, 100000);
    assert_string_equal(yield, "5.0");
    hit_yield(yield, COMPARISON_ADDRESS, 5000, 100000);
    assert_string_equal(yield, "0.12");
    hit_yield(yield, COMPARISON_HASH, 5000, 100000);
    assert_string_equal(yield, "0");
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_budgets), cmocka_unit_test(test_taken_back),
                                       cmocka_unit_test(test_agreements), cmocka_unit_test(test_yield)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
