/* ranks: a rank survives as a note, and a sharer can only lower one. */
#include "node/engine/holdings/objects/ranks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static const struct rank example = {{7, 8}, 0x0102, 1700000000000};

static void test_note(void **state) {
    (void)state;
    static const uint8_t expected[] = {1, 7, 8, [23] = 1, 2, 0, 0, 0x01, 0x8b, 0xcf, 0xe5, 0x68, 0x00};
    const struct block_note note = rank_note(example);
    const struct rank again = rank_of_note(note);
    assert_int_equal(note.size, sizeof expected);
    assert_memory_equal(note.data, expected, sizeof expected);
    assert_true(rank_same(&again, &example));
    assert_int_equal(rank_note((struct rank){.written_ms = 5}).size, 0);
}

static void test_other_notes_say_nothing(void **state) {
    (void)state;
    struct block_note later = rank_note(example), longer = later;
    later.data[0] = 2;
    longer.size++;
    assert_int_equal(rank_of_note(later).seq, 0);
    assert_int_equal(rank_of_note(longer).seq, 0);
    assert_int_equal(rank_of_note((struct block_note){0}).seq, 0);
    assert_int_equal(rank_of_note(rank_note((struct rank){.seq = 1, .written_ms = UINT64_MAX})).seq, 0);
}

static struct rank shared_with(uint8_t node, uint64_t seq, uint64_t written_ms) {
    const struct page_head head = {.rank = {{node}, seq, written_ms}};
    struct share_facts share = {.object.entry = {.seq = 50, .time_ms = 5000}};
    share.object.entry.node_id[0] = 1;
    return ranks_stated(&head, &share);
}

static void test_a_sharer_only_lowers(void **state) {
    (void)state;
    assert_int_equal(shared_with(1, 49, 4000).seq, 49);
    assert_int_equal(shared_with(1, 49, 4000).written_ms, 4000);
    assert_int_equal(shared_with(1, 51, 4000).seq, 0);
    assert_int_equal(shared_with(1, 49, 5001).seq, 0);
    assert_int_equal(shared_with(2, 49, 5001).seq, 0);
    /* A number in another of the author's logs is not taken. */
    const struct rank elsewhere = shared_with(2, 900, 4000);
    assert_int_equal(elsewhere.written_ms, 4000);
    assert_int_equal(elsewhere.node_id[0], 0);
}

static void test_the_author_is_believed(void **state) {
    (void)state;
    const struct rank stated = ranks_stated(&(struct page_head){.seq = 3, .rank = example}, NULL);
    assert_true(rank_same(&stated, &example));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_note), cmocka_unit_test(test_other_notes_say_nothing),
                                       cmocka_unit_test(test_a_sharer_only_lowers), cmocka_unit_test(test_the_author_is_believed)};
    return cmocka_run_group_tests_name("ranks", tests, NULL, NULL);
}
