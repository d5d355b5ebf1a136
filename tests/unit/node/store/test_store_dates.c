/* store_dates: from moments to cursors and back, over pages of several sizes. */
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* The moment of an item, as its page tells. */
static uint64_t added_us(struct fixture *fixture, uint64_t cursor) {
    struct page_head head;
    assert_int_equal(store_page_head(fixture->store, cursor, &head), OK);
    assert_true(head.cursor <= cursor && cursor - head.cursor < head.item_count);
    return head.added_us + (cursor - head.cursor);
}

static void expect_all(struct fixture *fixture) {
    uint64_t end = store_cursor_end(fixture->store), first = end - fixture->numbered, cursor, newest, before = 0;
    for (uint64_t at = first; at < end; at++) {
        uint64_t moment = added_us(fixture, at);
        assert_true(moment > before);
        assert_int_equal(store_cursor_at(fixture->store, moment, &cursor), OK);
        assert_int_equal(cursor, at);
        assert_int_equal(store_cursor_at(fixture->store, moment - 1, &cursor), OK);
        assert_int_equal(cursor, at == 0 ? 0 : at - 1);
        before = moment;
    }
    assert_int_equal(store_cursor_at(fixture->store, UINT64_MAX, &cursor), OK);
    assert_int_equal(cursor, end - 1);
    assert_int_equal(store_newest(fixture->store, &cursor, &newest), OK);
    assert_true(cursor == end - 1 && newest == before);
}

/* Every moment finds its item, and the one before finds the one before; also after the store was closed and opened. */
static void moments(void **state) {
    struct fixture *fixture = *state;
    uint64_t cursor, newest;
    assert_int_equal(store_newest(fixture->store, &cursor, &newest), OK);
    assert_true(cursor == 0 && newest == 0);
    assert_int_equal(store_cursor_at(fixture->store, UINT64_MAX, &cursor), OK);
    assert_int_equal(cursor, 0);
    for (size_t count = 1; count < 12; count++) {
        fixture_fill(fixture, 3, count);
        expect_all(fixture);
    }
    fixture_close(fixture);
    fixture_open(fixture);
    expect_all(fixture);
}

/* As the last pages go, one after the other, the newest item is the last of those that stay. */
static void last_pages_gone(void **state) {
    struct fixture *fixture = *state;
    uint64_t cursor, newest;
    fixture_fill(fixture, 9, 3);
    for (uint64_t gone = 0; gone < 9; gone++) {
        const uint64_t last = store_cursor_end(fixture->store) - 1 - 3 * gone;
        struct page_head head;
        assert_int_equal(store_newest(fixture->store, &cursor, &newest), OK);
        assert_int_equal(cursor, last);
        assert_int_equal(newest, added_us(fixture, last));
        assert_int_equal(store_page_head(fixture->store, last, &head), OK);
        struct store_batch *batch = store_batch_new(fixture->store);
        assert_int_equal(store_batch_page_change(batch, &head, bytes_of(NULL, 0), head.item_count), OK);
        fixture_commit(fixture, batch);
    }
    assert_int_equal(store_newest(fixture->store, &cursor, &newest), OK);
    assert_true(cursor == 0 && newest == 0);
}

/* The store ends before the first page that is not completed, however many batches without pages come and go. */
static void end_among_other_batches(void **state) {
    struct fixture *fixture = *state;
    struct store *store = fixture->store;
    const uint64_t end = store_cursor_end(store);
    struct store_batch *before = store_batch_new(store), *first = fixture_batch(fixture, 3), *between = store_batch_new(store);
    struct store_batch *second = fixture_batch(fixture, 2), *behind = store_batch_new(store);
    assert_int_equal(store_cursor_end(store), end);
    store_batch_free(between);
    fixture_commit(fixture, behind);
    assert_int_equal(store_cursor_end(store), end);
    fixture_commit(fixture, first);
    assert_int_equal(store_cursor_end(store), end + 3);
    fixture_commit(fixture, before);
    assert_int_equal(store_cursor_end(store), end + 3);
    fixture_commit(fixture, second);
    assert_int_equal(store_cursor_end(store), end + 5);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(end_among_other_batches, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(moments, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(last_pages_gone, fixture_test_setup, fixture_test_teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
