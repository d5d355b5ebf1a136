/* Compares the hash table with a plain array of counts, and the binary search with a linear one. */
#include "crypto/bisect.h"
#include "node/base/hashtable.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define KEYS 40

struct __attribute__((packed)) row {
    uint64_t key;
    uint8_t number;
};

static size_t rows_with(const struct hashtable *table, uint8_t number) {
    size_t count = 0;
    for (const struct row *row = NULL; (row = hashtable_next(table, number + 2u, row)); count++)
        assert_int_equal(row->number, number);
    return count;
}

/* Few keys with several rows each make long runs, which wrap around the table's end. */
static void test_rows_come_and_go(void **state) {
    struct hashtable table = {0};
    size_t counts[KEYS] = {0}, total = 0;
    uint64_t dice = 1;
    (void)state;
    for (unsigned step = 0; step < 5000; step++) {
        dice = dice * 6364136223846793005u + 1442695040888963407u;
        const uint8_t number = (uint8_t)((dice >> 33) % KEYS);
        struct row *row = hashtable_find(&table, number + 2u);
        if (row && (dice >> 62 != 0 || counts[number] == 3)) {
            hashtable_remove(&table, row);
            counts[number]--;
            total--;
        } else {
            row = hashtable_add(&table, sizeof *row, number + 2u);
            assert_int_equal(row->number, 0);
            row->number = number;
            counts[number]++;
            total++;
        }
        size_t walked = 0;
        for (row = NULL; (row = hashtable_each(&table, row));) walked++;
        assert_true(walked == total && table.count == total);
        for (uint8_t i = 0; i < KEYS; i++) assert_int_equal(rows_with(&table, i), counts[i]);
    }
    hashtable_free(&table);
}

static void test_a_set_has_each_key_once(void **state) {
    struct hashtable set = {0};
    (void)state;
    assert_null(hashtable_find(&set, 0));
    assert_int_equal(hashtable_note(&set, 0), OK);
    for (uint64_t i = 1; i <= 300000; i++) assert_int_equal(hashtable_note(&set, i << 40), OK);
    for (uint64_t i = 0; i <= 300000; i++) assert_int_equal(hashtable_note(&set, i << 40), ERR_EXISTS);
    assert_false(hashtable_reserve(&set, 8, SIZE_MAX));
    hashtable_clear(&set);
    assert_null(hashtable_each(&set, NULL));
    hashtable_free(&set);
}

static void test_an_index_gives_all_elements_of_a_hash(void **state) {
    struct hashtable index = {0};
    (void)state;
    for (size_t i = 0; i < 300; i++) assert_true(hashtable_index_add(&index, (uint64_t)(i % 100) << 33, i));
    for (uint64_t hash = 0; hash < 100; hash++) {
        size_t element, sum = 0;
        for (const void *at = NULL; hashtable_index_next(&index, hash << 33, &at, &element);) sum += element;
        assert_int_equal(sum, 3 * hash + 300);
    }
    hashtable_free(&index);
}

static void test_bisect_finds_where_a_number_belongs(void **state) {
    static const unsigned sorted[] = {1, 3, 3, 3, 4, 8};
    (void)state;
    for (size_t from = 0; from <= 6; from++)
        for (unsigned wanted = 0; wanted < 10; wanted++) {
            size_t at = from;
            while (at < 6 && sorted[at] < wanted) at++;
            assert_int_equal(BISECT(i, from, 6, sorted[i] < wanted), at);
        }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_rows_come_and_go), cmocka_unit_test(test_a_set_has_each_key_once),
                                       cmocka_unit_test(test_an_index_gives_all_elements_of_a_hash),
                                       cmocka_unit_test(test_bisect_finds_where_a_number_belongs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
