/* Filters of hit/no-hit: they find what was listed, and show neither its order nor its exact number. */
#include "gossip/statements/hit.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static struct random draw;

static void fresh_make(struct buf *fresh, size_t count) {
    if (count > 0) random_bytes(&draw, buf_grow(fresh, count * HIT_TAG_BYTES), count * HIT_TAG_BYTES);
}

static void test_sizes_are_padded(void **state) {
    static const size_t sizes[][2] = {{0, 256}, {1, 256}, {256, 256}, {257, 512}, {4097, 4608}, {100000, 106496}};
    (void)state;
    for (size_t i = 0; i < countof(sizes); i++) {
        struct buf tags = {0}, fresh = {0};
        fresh_make(&fresh, sizes[i][0]);
        assert_int_equal(hit_filter_append(&tags, &fresh, &draw), OK);
        assert_int_equal(tags.size, sizes[i][1] * HIT_TAG_BYTES);
        for (size_t at = HIT_TAG_BYTES; at < tags.size; at += HIT_TAG_BYTES)
            assert_true(memcmp(tags.data + at - HIT_TAG_BYTES, tags.data + at, HIT_TAG_BYTES) < 0);
        buf_free(&tags);
    }
}

/* A tag that is listed 300 times takes one place, and an addition leaves the earlier tags where they are. */
static void test_additions(void **state) {
    uint8_t wanted[HIT_POINTS_MAX * HIT_TAG_BYTES], before[HASH_BYTES], after[HASH_BYTES];
    struct buf tags = {0}, fresh = {0};
    (void)state;
    random_bytes(&draw, wanted, sizeof wanted);
    for (size_t i = 0; i < 300; i++) buf_put_raw(&fresh, wanted, HIT_TAG_BYTES);
    assert_int_equal(hit_filter_append(&tags, &fresh, &draw), OK);
    assert_int_equal(tags.size, 256 * HIT_TAG_BYTES);
    hit_filter_digest(before, bytes_of_buf(&tags));
    assert_int_equal(hit_filter_find(bytes_of_buf(&tags), bytes_of(wanted, sizeof wanted)), 1);
    buf_put_raw(&fresh, wanted + 63 * HIT_TAG_BYTES, HIT_TAG_BYTES);
    assert_int_equal(hit_filter_append(&tags, &fresh, &draw), OK);
    assert_int_equal(tags.size, (256 + 32) * HIT_TAG_BYTES);
    hit_filter_digest(after, bytes_of(tags.data, 256 * HIT_TAG_BYTES));
    assert_memory_equal(before, after, HASH_BYTES);
    assert_int_equal(hit_filter_find(bytes_of_buf(&tags), bytes_of(wanted, sizeof wanted)), 1 | 1ull << 63);
    buf_free(&tags);
}

/* Of a tag and its withdrawal, the later one counts. */
static void test_withdrawals(void **state) {
    const uint64_t tag = 0x1122334455667788u;
    uint8_t wanted[HIT_TAG_BYTES];
    struct buf tags = {0}, fresh = {0};
    (void)state;
    put_be64(wanted, tag);
    for (size_t run = 0; run < 3; run++) {
        buf_put_u64(&fresh, run == 1 ? hit_tag_withdrawal(tag) : tag);
        assert_int_equal(hit_filter_append(&tags, &fresh, &draw), OK);
        assert_int_equal(hit_filter_find(bytes_of_buf(&tags), bytes_of(wanted, sizeof wanted)), run != 1);
    }
    buf_free(&tags);
}

static void test_full(void **state) {
    struct buf tags = {0}, fresh = {0};
    (void)state;
    fresh_make(&tags, HIT_FILTER_TAGS_MAX - 32);
    fresh_make(&fresh, 33);
    assert_int_equal(hit_filter_append(&tags, &fresh, &draw), ERR_FULL);
    fresh.size -= HIT_TAG_BYTES;
    assert_int_equal(hit_filter_append(&tags, &fresh, &draw), OK);
    buf_free(&tags);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_sizes_are_padded), cmocka_unit_test(test_additions),
                                       cmocka_unit_test(test_withdrawals), cmocka_unit_test(test_full)};
    random_init_seed(&draw, (const uint8_t[RANDOM_SEED_BYTES]){7});
    return cmocka_run_group_tests(tests, NULL, NULL);
}
