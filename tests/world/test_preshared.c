/* Pre-shared keys: sealing uses the key for nodes that have it, and nothing is lost while only one side has it or the keys
   differ. */
#include "node/engine/base/ownlog/preshared.h"
#include "tests/world/parts.h"

#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

static const char *key_path(struct world *world, const char *name) {
    static char path[512];
    (void)snprintf(path, sizeof path, "%s/../%s", world_dir(world, A), name);
    return path;
}

/* Publishes one more value from each side, and asserts that both arrive. */
static void both_ways(struct world *world, const char *name) {
    char there[64], back[64];
    (void)snprintf(there, sizeof there, "%s-there.example", name);
    (void)snprintf(back, sizeof back, "%s-back.example", name);
    world_publish(world, A, there, "amber", "b");
    world_publish(world, B, back, "amber", "a");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, there) && world_finds(world, A, back));
}

/* Epochs last a day, so a change of the key applies from the next epoch. */
static void next_epoch(struct world *world) {
    world_sleep(world, DAY + HOUR);
    world_run(world, MINUTE);
}

/* True if reading the value needs the pre-shared key. Simulates a reader that lost the key, and so can open only what was sealed
   without it. */
static bool needs_key(struct world *world, const char *value) {
    struct preshared *preshared = preshared_of(world->nodes[B].engine);
    const size_t count = preshared->count;
    next_epoch(world);
    preshared->count = 0;
    world_publish(world, A, value, "amber", "b");
    world_run(world, MINUTE);
    bool found = world_finds(world, B, value);
    preshared->count = count;
    return !found;
}

static void test_preshared(void **state) {
    struct world *world = *state = world_open(2, 81);
    world_run(world, MINUTE);
    world_must(world, A, "trust psk b --create %s", key_path(world, "ab.key"));
    world_refused(world, A, "already exists", "trust psk b --create %s", key_path(world, "ab.key"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "trust psk"), "0 of 1"));
    assert_non_null(strstr(world_must(world, B, "matter"), "a has a pre-shared key for this agency, and this node does not"));
    assert_false(needs_key(world, "one-side.example"));
    world_must(world, B, "trust psk a --file %s", key_path(world, "ab.key"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "trust psk"), "1 of 1"));
    assert_non_null(strstr(world_must(world, B, "trust psk"), "1 of 1"));
    assert_null(strstr(world_must(world, B, "matter"), "pre-shared"));
    next_epoch(world);
    both_ways(world, "with");
    assert_true(needs_key(world, "both-sides.example"));
    world_close(world);
}

/* Changes the key on one side, then on the other, with crashes in between, and finally removes it. */
static void test_changes(void **state) {
    struct world *world = *state = world_open(2, 82);
    world_run(world, MINUTE);
    world_must(world, A, "trust psk b --create %s", key_path(world, "one.key"));
    world_must(world, B, "trust psk a --file %s", key_path(world, "one.key"));
    world_run(world, MINUTE);
    next_epoch(world);
    /* What B seals before it learns of the new key needs the old one. */
    world_cut(world, A, B);
    world_publish(world, B, "under-way.example", "amber", "a");
    world_must(world, A, "trust psk b --create %s", key_path(world, "two.key"));
    for (int i = 0; i < 4; i++) world_must(world, A, "trust psk b --file %s", key_path(world, "two.key"));
    world_heal(world, A, B);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, A, "under-way.example"));
    assert_non_null(strstr(world_must(world, B, "matter"), "differs from theirs"));
    next_epoch(world);
    both_ways(world, "different");
    world_must(world, B, "trust psk a --file %s", key_path(world, "two.key"));
    world_run(world, MINUTE);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "trust psk"), "1 of 1"));
    next_epoch(world);
    both_ways(world, "same");
    world_must(world, A, "trust psk b --remove");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "trust psk"), "There is no pre-shared key"));
    next_epoch(world);
    both_ways(world, "without");
    world_close(world);
}

static void test_bad_files(void **state) {
    struct world *world = *state = world_open(2, 83);
    static const char *const bad[] = {"", "c2hvcnQ=\n", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n", "no key\n"};
    for (size_t i = 0; i < countof(bad); i++)
        world_refused(world, A, "not a pre-shared key", "trust psk b --file %s", world_file(world, "bad.key", bad[i]));
    assert_int_equal(world_ask(world, A, "trust psk nobody --create %s", key_path(world, "nobody.key")), 1);
    assert_non_null(strstr(world_blamed(world), "nobody is not trusted here"));
    assert_int_not_equal(access(key_path(world, "nobody.key"), F_OK), 0);
    assert_int_equal(world_ask(world, A, "trust psk b --remove"), 1);
    world_must(world, A, "trust psk b --file %s",
               world_file(world, "windows.key", "\xef\xbb\xbfq83vEjRWeJCrze8SNFZ4kKvN7xI0VniQq83vEjRWeJA=\r\n\r\n"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_preshared), world_test(test_changes), world_test(test_bad_files)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
