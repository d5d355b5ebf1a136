/* value_sort and spool: the order is that of a plain sort, over many runs and blocks, and little stays in memory. */
#include "crypto/random.h"
#include "node/web/value_sort.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#define VALUES 150000

static int value_order(const void *one, const void *other) {
    const struct observable *a = one, *b = other;
    return a->kind != b->kind ? (a->kind < b->kind ? -1 : 1) : bytes_compare(a->value, b->value);
}

/* Values of two letters, one of them zero, share long beginnings, and many are the beginning of another or its equal. */
static void sorts_like_qsort(void **state) {
    (void)state;
    static uint8_t letters[VALUES + ITEM_VALUE_BYTES_MAX], dice[VALUES];
    static struct observable values[VALUES];
    static struct value_sort sort;
    struct observable value, before = {0};
    struct random random;
    random_init_seed(&random, (const uint8_t[32]){1});
    random_bytes(&random, letters, sizeof letters);
    random_bytes(&random, dice, sizeof dice);
    for (size_t i = 0; i < sizeof letters; i++) letters[i] &= 0x80;
    for (size_t i = 0; i < VALUES; i++) {
        const size_t size = i % 1000 == 0 ? ITEM_VALUE_BYTES_MAX : dice[i] % 32;
        values[i] = (struct observable){(enum observable_kind)(1 + dice[i] / 64), bytes_of(letters + i, size)};
        value_sort_add(&sort, values[i]);
    }
    assert_true(sort.run_count > 4 && sort.fresh.size < VALUE_SORT_RUN_BYTES);
    qsort(values, VALUES, sizeof *values, value_order);
    for (size_t i = 0; i < VALUES; i++, before = value) {
        assert_true(value_sort_next(&sort, &value));
        assert_int_equal(value_order(&value, &values[i]), 0);
        assert_true(i == 0 || value_order(&before, &values[i - 1]) == 0);
    }
    assert_false(value_sort_next(&sort, &value) || sort.failed);
    value_sort_free(&sort);
    assert_false(value_sort_next(&sort, &value) || sort.failed);
}

static void spool_gives_whole_pieces(void **state) {
    (void)state;
    struct spool spool = {0};
    uint8_t piece[7] = {0};
    uint32_t next = 0;
    for (uint32_t i = 0; i < VALUES; i++) {
        put_be32(piece, i);
        spool_put(&spool, bytes_of(piece, sizeof piece));
    }
    assert_true(spool.size == VALUES * sizeof piece && spool.tail.size < SPOOL_BLOCK_BYTES);
    for (struct bytes block; (block = spool_next(&spool)).size > 0;) {
        assert_int_equal(block.size % sizeof piece, 0);
        for (size_t at = 0; at < block.size; at += sizeof piece) assert_int_equal(get_be32(block.data + at), next++);
    }
    assert_true(next == VALUES && spool_result(&spool) == OK);
    spool_free(&spool);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(sorts_like_qsort), cmocka_unit_test(spool_gives_whole_pieces)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
