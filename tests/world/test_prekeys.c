/* Prekeys are deleted within days without losing data: what was sealed to a deleted prekey is opened with its author's help. */
#include "tests/world/parts.h"

#include "crypto/keyfile.h"
#include "crypto/secret.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/store/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

/* The prekeys that a thief would find in the node's key file. */
static void keys_read(struct world *world, size_t node, uint32_t *oldest, uint32_t *newest) {
    static uint8_t bytes[KEYFILE_BYTES_MAX];
    struct keyfile *keys = secret_new(sizeof *keys);
    char path[512];
    (void)snprintf(path, sizeof path, "%s/node.key", world_dir(world, node));
    FILE *file = fopen(path, "rb");
    assert_non_null(file);
    size_t size = fread(bytes, 1, sizeof bytes, file);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(keyfile_open(keys, bytes_of(bytes, size), bytes_of(NULL, 0)), OK);
    *oldest = keys->prekeys[0].public_half.id;
    *newest = keys->prekeys[keys->prekey_count - 1].public_half.id;
    secret_free(keys);
}

/* Advances day by day, because links are renewed daily and time spent asleep does not count as linked. */
static void days(struct world *world, unsigned count) {
    for (unsigned i = 0; i < 4 * count; i++) world_sleep(world, DAY / 4);
}

/* The author was offline for longer than prekeys are kept, and kept publishing. An agency that is pinned late had published long
   before. */
static void test_nothing_is_lost(void **state) {
    (void)state;
    struct world *world = world_open(3, 71);
    uint32_t oldest, newest, before;
    world_run(world, MINUTE);
    keys_read(world, B, &oldest, &before);
    world_cut(world, A, B);
    world_cut(world, A, C);
    world_publish(world, A, "first.example", "amber", "b");
    days(world, 12);
    world_publish(world, A, "second.example", "amber", "b");
    keys_read(world, B, &oldest, &newest);
    assert_true(oldest > before && newest >= oldest + 6 && newest <= oldest + 7);
    keys_read(world, A, &oldest, &newest);
    assert_int_equal(oldest, before); /* without a link a node keeps its prekeys */
    world_heal(world, A, B);
    world_heal(world, A, C);
    for (int i = 0; i < 40 && !(world_finds(world, B, "first.example") && world_finds(world, B, "second.example")); i++)
        world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "first.example") && world_finds(world, B, "second.example"));
    assert_false(world_finds(world, C, "first.example"));
    /* Objects that were read once stay readable without the prekey. */
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example"));
    world_close(world);
}

static bool reaches(struct world *world, size_t node, const char *value) {
    for (int i = 0; i < 40 && !world_finds(world, node, value); i++) world_run(world, 10 * SECOND);
    return world_finds(world, node, value);
}

/* Decides who has pinned whom: a and b have pinned c, but not each other. */
static bool by_c(size_t by, size_t whom) { return by == C || whom == C; }

/* b pins a after a has published to it for days. a pins b with a card that is older than b's prekeys. */
static void test_pinned_late(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 72, by_c);
    days(world, 9);
    world_must(world, A, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_publish(world, A, "old-card.example", "amber", "b");
    world_run(world, 10 * MINUTE);
    world_publish(world, A, "not-pinned.example", "amber", "b");
    days(world, 10);
    assert_false(world_finds(world, B, "not-pinned.example"));
    world_must(world, B, "trust add %s/../a.card --as a --yes", world_dir(world, B));
    assert_true(reaches(world, B, "old-card.example") && reaches(world, B, "not-pinned.example"));
    world_close(world);
}

/* Finds the epoch whose secret arrived last; or, if given a name, checks whether that row exists. */
struct row_held {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    bool found;
};

static bool secret_find(void *context, const char *key, struct bytes value) {
    struct row_held *held = context;
    if (!epochs_row_secret(value)) return true;
    if (!held->name[0] || strcmp(key, held->name) > 0) (void)snprintf(held->name, sizeof held->name, "%s", key);
    held->found = held->found || strcmp(key, held->name) == 0;
    return true;
}

static bool secret_same(void *context, const char *key, struct bytes value) {
    struct row_held *held = context;
    held->found = held->found || (epochs_row_secret(value) && strcmp(key, held->name) == 0);
    return true;
}

/* A recalled object can no longer be opened, whatever is stolen later. */
static void test_recalled_stays_closed(void **state) {
    (void)state;
    struct world *world = world_open(2, 73);
    struct store *store = world->nodes[B].engine->store;
    struct row_held held = {.found = false};
    world_run(world, MINUTE);
    world_publish(world, A, "wrong.example", "amber", "b");
    world_run(world, MINUTE);
    assert_int_equal(store_meta_each(store, ROW_EPOCH->prefix, secret_find, &held), OK);
    assert_true(held.found);
    world_must(world, A, "recall %s --reason 'a mistake'", world_id(world, A, "wrong.example"));
    days(world, 9);
    for (int i = 0; i < 20 && held.found; i++) {
        held.found = false;
        world_run(world, MINUTE);
        assert_int_equal(store_meta_each(store, ROW_EPOCH->prefix, secret_same, &held), OK);
    }
    assert_false(held.found);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_nothing_is_lost),
        world_test(test_pinned_late),
        world_test(test_recalled_stays_closed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
