/* rows: a read has three answers, and a walk stays within its range. tests/world/test_unreadable_rows.c has the failing disk. */
#include "node/engine/base/runtime/rows.h"
#include "node/store/read_failures.h"
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static const uint8_t one[NODE_ID_BYTES] = {1}, two[NODE_ID_BYTES] = {2}, three[NODE_ID_BYTES] = {3};

/* Two nodes have the rows 1 to 4, whose values are ten times that. */
static struct store *filled(struct fixture *fixture) {
    struct store_batch *batch = store_batch_new(fixture->store);
    for (uint64_t number = 1; number <= 4; number++) {
        rows_put_numbers(batch, ROW_KEY(ROW_LATE_ASK, one, number), &(uint64_t){10 * number}, 1);
        rows_put_numbers(batch, ROW_KEY(ROW_LATE_ASK, two, number), &(uint64_t){10 * number}, 1);
    }
    fixture_commit(fixture, batch);
    return fixture->store;
}

static void a_read_has_three_answers(void **state) {
    struct store *store = filled(*state);
    const struct read_mark mark = store_read_mark(store);
    uint64_t numbers[2] = {7, 7};
    bool found = true;
    assert_int_equal(rows_get_numbers(store, ROW_KEY(ROW_LATE_ASK, one, 5), numbers, 1, &found), OK);
    assert_true(!found && numbers[0] == 7);
    assert_int_equal(rows_need(store, ROW_KEY(ROW_LATE_ASK, one, 5), NULL), ERR_NOT_FOUND);
    assert_int_equal(rows_get_numbers(store, ROW_KEY(ROW_LATE_ASK, one, 3), numbers, 1, &found), OK);
    assert_true(found && numbers[0] == 30);
    assert_int_equal(store_read_since(store, mark), OK);
    assert_int_equal(rows_get_numbers(store, ROW_KEY(ROW_LATE_ASK, one, 4), numbers, 2, &found), ERR_CORRUPT);
    assert_true(!found && numbers[0] == 30);
    assert_int_equal(store_read_since(store, mark), ERR_CORRUPT);
}

/* Appends the row's node and number as two digits. */
static bool digits_add(void *context, const struct stored_row *row) {
    uint64_t *digits = context;
    assert_int_equal(get_be64(row->value.data), 10 * row->numbers[0]);
    *digits = 100 * *digits + 10ull * row->id[0] + row->numbers[0];
    return true;
}

static uint64_t walked(struct store *store, struct row_range range, struct row_key from) {
    uint64_t digits = 0;
    assert_int_equal(rows_each_from(store, range, from, digits_add, &digits), OK);
    return digits;
}

static void a_walk_stays_within_its_range(void **state) {
    struct store *store = filled(*state);
    bool found;
    assert_int_equal(walked(store, ROW_RANGE(ROW_LATE_ASK), ROW_KEY(ROW_LATE_ASK, one, 4)), 1421222324);
    assert_int_equal(walked(store, ROW_RANGE(ROW_LATE_ASK, one), ROW_KEY(ROW_LATE_ASK, one, 3)), 1314);
    assert_int_equal(walked(store, ROW_RANGE(ROW_LATE_ASK, two), ROW_KEY(ROW_LATE_ASK, one, 3)), 21222324);
    assert_int_equal(rows_any(store, ROW_RANGE(ROW_LATE_ASK, two), &found), OK);
    assert_true(found);
    assert_int_equal(rows_any(store, ROW_RANGE(ROW_LATE_ASK, three), &found), OK);
    assert_false(found);
}

static enum err third_refuse(void *context, const struct stored_row *row) {
    ++*(unsigned *)context;
    return row->numbers[0] == 3 ? ERR_FORMAT : OK;
}

static void a_walk_ends_at_an_error(void **state) {
    struct store *store = filled(*state);
    struct row_key stray = ROW_KEY(ROW_LATE_ASK, two, 2);
    uint64_t digits = 0;
    unsigned taken = 0;
    assert_int_equal(rows_load(store, ROW_RANGE(ROW_LATE_ASK), third_refuse, &taken), ERR_FORMAT);
    assert_int_equal(taken, 3);
    stray.text[strlen(stray.text)] = '0';
    struct store_batch *batch = store_batch_new(store);
    rows_put(batch, stray, bytes_of_text(""));
    fixture_commit(*state, batch);
    assert_int_equal(rows_each(store, ROW_RANGE(ROW_LATE_ASK, two), digits_add, &digits), ERR_CORRUPT);
    assert_int_equal(digits, 2122);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_read_has_three_answers, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(a_walk_stays_within_its_range, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(a_walk_ends_at_an_error, fixture_test_setup, fixture_test_teardown),
    };
    return cmocka_run_group_tests_name("rows", tests, NULL, NULL);
}
