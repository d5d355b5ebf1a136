/* A set of keys that collide often, against a plain table, with a consumer that follows it by positions. */
#include "crypto/random.h"
#include "node/engine/holdings/blocking/blockset.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define VALUES 300
#define NAMES  (1u << OBSERVABLE_DOMAIN)

static uint64_t keys[VALUES];

static enum observable_kind kind_of(size_t value) { return value % 3 == 0 ? OBSERVABLE_URL : OBSERVABLE_DOMAIN; }

static void follow(const struct blockset *set, uint64_t *position, bool held[static VALUES]) {
    struct blockset_value *changes;
    size_t count;
    assert_int_equal(blockset_since(set, NAMES, *position, &changes, &count), OK);
    for (size_t i = 0; i < count; i++) {
        size_t value = 0;
        while (keys[value] != changes[i].key) value++;
        assert_int_not_equal(held[value], changes[i].cursor != 0);
        assert_true(i == 0 || changes[i - 1].cursor <= changes[i].cursor);
        held[value] = !held[value];
    }
    free(changes);
    *position = blockset_position(set, NAMES);
}

static void follows(void **state) {
    struct random random;
    struct blockset set = {.recording = true};
    bool there[VALUES] = {0}, held[VALUES] = {0};
    uint64_t position = 0;
    (void)state;
    random_init_seed(&random, (const uint8_t[32]){1});
    random_bytes(&random, (uint8_t *)keys, sizeof keys);
    for (size_t i = 0; i < VALUES; i++) keys[i] |= 0x1f0; /* their homes are the last slots, so runs wrap around */
    for (unsigned step = 1; step <= 3000; step++) {
        uint16_t dice;
        random_bytes(&random, (uint8_t *)&dice, sizeof dice);
        const size_t value = dice % VALUES;
        there[value] = dice >> 15;
        if (there[value]) assert_true(blockset_put(&set, keys[value], kind_of(value), step));
        if (!there[value]) blockset_remove(&set, keys[value]);
        if (step % 500 == 0) {
            blockset_doubt(&set);
            for (size_t i = 0; i < VALUES; i++) there[i] = there[i] && i % 2 && blockset_put(&set, keys[i], kind_of(i), step);
            blockset_sweep(&set);
        }
        if (step % 50 != 0) continue;
        follow(&set, &position, held);
        for (size_t i = 0; i < VALUES; i++) {
            assert_int_equal(blockset_find(&set, keys[i]) != NULL, there[i]);
            assert_int_equal(held[i], there[i] && kind_of(i) == OBSERVABLE_DOMAIN);
        }
    }
    blockset_free(&set);
}

static void forgets_old_positions(void **state) {
    struct blockset set = {.recording = true};
    struct blockset_value *changes;
    size_t count;
    (void)state;
    assert_true(blockset_put(&set, 1ull << 60, OBSERVABLE_DOMAIN, 1));
    const uint64_t old = blockset_position(&set, NAMES);
    assert_true(blockset_put(&set, 1ull << 61, OBSERVABLE_DOMAIN, 1));
    for (uint64_t key = 1; key <= BLOCKSET_CHANGES_MAX / 2; key++) {
        assert_true(blockset_put(&set, key, OBSERVABLE_DOMAIN, 1));
        blockset_remove(&set, key);
    }
    assert_int_equal(blockset_since(&set, NAMES, old, &changes, &count), ERR_NOT_FOUND);
    assert_true(set.change_count <= BLOCKSET_CHANGES_MAX);
    blockset_free(&set);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(follows), cmocka_unit_test(forgets_old_positions)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
