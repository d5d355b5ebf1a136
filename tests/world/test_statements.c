/* The handlers of partners' statements, on the fuzzer's seeds (fuzz/fuzz_statements.c). */
#include "tests/world/helpers/hearing.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define SEEDS_MAX 1000

static struct buf seeds[SEEDS_MAX];
static size_t seed_count;

static void seed_keep(struct bytes input) {
    assert_true(seed_count < SEEDS_MAX);
    buf_put(&seeds[seed_count++], input);
}

/* Each statement of the history comes again: whole, cut short, and from the other partner. */
static void test_statements_come_again(void **state) {
    (void)state;
    struct world *world = hearing_open(seed_keep);
    assert_true(seed_count > 50);
    for (struct buf *seed = seeds; seed < seeds + seed_count; seed++) {
        assert_true(hearing_take(world, bytes_of_buf(seed)));
        (void)hearing_take(world, bytes_of(seed->data, seed->size - 1));
        seed->data[0] ^= 1;
        assert_true(hearing_take(world, bytes_of_buf(seed)));
        buf_free(seed);
    }
    hearing_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_statements_come_again)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
