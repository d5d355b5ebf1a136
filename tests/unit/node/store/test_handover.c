/* handover: the table of new terms and the caller's parts pass from one opening to the next, and to no later one. */
#include "node/store/handover.h"
#include "node/store/read_failures.h"
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#define NUMBERS 100000 /* several chunks */

static uint64_t terms_in_memory(struct fixture *fixture) {
    struct store_counts counts;
    store_counts(fixture->store, &counts);
    return counts.terms_in_memory;
}

/* A batch that is on its way when the handover begins has its terms read from its pages, and only that one. */
static void passes_once(void **state) {
    struct fixture *fixture = *state;
    static uint64_t numbers[NUMBERS];
    for (size_t i = 0; i < NUMBERS; i++) numbers[i] = i * i;
    fixture_fill(fixture, 3, 20);
    store_commit(fixture->store, fixture_batch(fixture, 10), 1);
    struct handover *handover = store_handover_begin(fixture->store);
    assert_non_null(handover);
    handover_put(handover, numbers, sizeof numbers);
    fixture_close(fixture);

    fixture_open(fixture);
    fixture_expect_all(fixture);
    const uint64_t terms = terms_in_memory(fixture);
    handover = store_handover_taken(fixture->store);
    assert_non_null(handover);
    uint64_t *taken = handover_get_array(handover, NUMBERS, sizeof *taken);
    assert_non_null(taken);
    assert_memory_equal(taken, numbers, sizeof numbers);
    assert_false(handover_get(handover, taken, 1));
    free(taken);
    fixture_close(fixture);

    fixture_open(fixture);
    assert_null(store_handover_taken(fixture->store));
    assert_int_equal(terms_in_memory(fixture), terms);
}

static void changed_page_voids_it(void **state) {
    struct fixture *fixture = *state;
    struct page page;
    fixture_fill(fixture, 2, 20);
    assert_non_null(store_handover_begin(fixture->store));
    struct store_batch *batch = store_batch_new(fixture->store);
    assert_int_equal(store_page_from(fixture->store, 0, &page), OK);
    assert_int_equal(store_batch_page_change(batch, &page.head, bytes_of(NULL, 0), page.head.item_count), OK);
    store_commit(fixture->store, batch, 1);
    fixture_close(fixture);
    fixture_open(fixture);
    assert_null(store_handover_taken(fixture->store));
}

static void none_after_a_failed_read(void **state) {
    struct fixture *fixture = *state;
    assert_int_equal(store_read_note(fixture->store, ERR_IO), ERR_IO);
    assert_null(store_handover_begin(fixture->store));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(passes_once, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(changed_page_voids_it, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(none_after_a_failed_read, fixture_test_setup, fixture_test_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
