/* Tests the list of payloads that a node lacks: each counts once, with its latest reason, until it expires. An overflow of the list
   is remembered. */
#include "gossip/core/lacking.h"

#include "gossip/records/limits.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

static void check_sums(const struct lacking *lacking, uint64_t now_ms, bool author, uint64_t refused, uint64_t ended,
                       uint64_t unreadable) {
    uint64_t sums[LACK_KINDS];
    lacking_sums(lacking, now_ms, author, sums);
    assert_int_equal(sums[0], 0);
    assert_int_equal(sums[LACK_REFUSED], refused);
    assert_int_equal(sums[LACK_ENDED], ended);
    assert_int_equal(sums[LACK_UNREADABLE], unreadable);
}

static void test_reasons(void **state) {
    struct lacking lacking = {0};
    (void)state;
    assert_true(lacking_add(&lacking, &(struct lacking_row){.seq = 9, .expires_ms = 100, .why = LACK_REFUSED}));
    assert_true(lacking_add(&lacking, &(struct lacking_row){.seq = 3, .expires_ms = 200, .why = LACK_REFUSED, .closed = true}));
    assert_true(lacking_add(&lacking, &(struct lacking_row){.seq = 5, .expires_ms = 300, .why = LACK_UNREADABLE, .closed = true}));
    assert_false(lacking_add(&lacking, &(struct lacking_row){.seq = 9, .expires_ms = 100, .why = LACK_REFUSED}));
    check_sums(&lacking, 50, true, 2, 0, 1);
    check_sums(&lacking, 50, false, 1, 0, 0); /* only the author may learn who reads what */
    check_sums(&lacking, 100, true, 1, 0, 1); /* the payload has expired */
    assert_false(lacking_add(&lacking, &(struct lacking_row){.seq = 3, .expires_ms = 200, .why = LACK_ENDED, .closed = true}));
    check_sums(&lacking, 50, true, 1, 1, 1);
    assert_int_equal(lacking_remove(&lacking, 4), 0);
    assert_int_equal(lacking_remove(&lacking, 5), LACK_UNREADABLE);
    assert_int_equal(lacking_remove(&lacking, 5), 0);
    check_sums(&lacking, 50, true, 1, 1, 0);
    lacking_prune(&lacking, 50, 9); /* another branch of the log applies from entry 9 on */
    check_sums(&lacking, 50, true, 0, 1, 0);
    lacking_prune(&lacking, 200, 0);
    assert_int_equal(lacking.count, 0);
    lacking_free(&lacking);
}

static void test_full(void **state) {
    struct lacking lacking = {0};
    (void)state;
    for (uint64_t seq = LIMIT_LACKING_PER_LOG + 2; seq > 2; seq--)
        assert_true(lacking_add(&lacking, &(struct lacking_row){.seq = seq, .expires_ms = 100, .why = LACK_REFUSED}));
    assert_int_equal(lacking.more_from, 0);
    assert_false(lacking_add(&lacking, &(struct lacking_row){.seq = 2, .expires_ms = 100, .why = LACK_REFUSED}));
    assert_false(lacking_add(&lacking, &(struct lacking_row){.seq = UINT32_MAX, .expires_ms = 100, .why = LACK_REFUSED}));
    assert_int_equal(lacking.more_from, 2);
    check_sums(&lacking, 50, true, LIMIT_LACKING_PER_LOG, 0, 0);
    lacking_free(&lacking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_reasons), cmocka_unit_test(test_full)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
