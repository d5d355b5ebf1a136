/* Sealing with ML-KEM: secrets are exchanged automatically, survive restarts on both sides, and cost one entry for each of a
   reader's prekeys. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static unsigned shown(struct world *world, size_t node, const char *before) {
    const char *at = strstr(world_must(world, node, "status --json"), before);
    assert_non_null(at);
    return (unsigned)strtoul(at + strlen(before), NULL, 10);
}

static unsigned own_entries(struct world *world, size_t node) {
    const char *at = strstr(world_must(world, node, "status"), "own log at ");
    assert_non_null(at);
    return (unsigned)strtoul(at + strlen("own log at "), NULL, 10);
}

static void test_shared(void **state) {
    (void)state;
    struct world *world = world_open(3, 41);
    world_run(world, MINUTE);
    world_publish(world, A, "first.example", "amber", "b,c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example") && world_finds(world, C, "first.example"));
    assert_int_equal(shown(world, A, "\"ml_kem_nodes\":"), 2);
    /* Both sides restart, the reader before it gets the next object. The new epoch uses the earlier secrets. */
    world_crash(world, B);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    unsigned before = own_entries(world, A);
    world_publish(world, A, "second.example", "amber", "b,c");
    world_run(world, MINUTE);
    assert_int_equal(own_entries(world, A), before + 2); /* only two new log entries, EPOCH and BLOCK: no new key exchange */
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "second.example") && world_finds(world, C, "second.example"));
    world_close(world);
}

/* The reader crashes at each commit around the entry with its ciphertext, and can still read what was sealed with it. */
static void test_crashes(void **state) {
    (void)state;
    for (uint64_t commits = 0; commits < 8; commits++) {
        struct world *world = world_open(2, 50 + commits);
        world_run(world, MINUTE);
        world_crash_at(world, B, commits);
        world_publish(world, A, "first.example", "amber", "b");
        world_run(world, 5 * SECOND);
        world_start(world, B);
        world_run(world, MINUTE);
        assert_true(world_finds(world, B, "first.example"));
        assert_int_equal(shown(world, A, "\"ml_kem_nodes\":"), 1);
        world_close(world);
    }
}

static bool nobody(size_t by, size_t whom) {
    (void)by;
    (void)whom;
    return false;
}

/* The policy file can require ML-KEM for a label. A partner known only by its card has not sent an ML-KEM key yet. `comity why`
   shows which sealing is used. */
static void test_required(void **state) {
    (void)state;
    struct world *world = world_open_where(2, 60, nobody);
    char path[512];
    world_cut(world, A, B);
    world_crash(world, A);
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, A));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fputs("version: 1\nlabels:\n  TLP:AMBER: {ml_kem: yes}\n", file);
    assert_int_equal(fclose(file), 0);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    world_must(world, A, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_must(world, B, "trust add %s/../a.card --as a --yes", world_dir(world, B));
    const char *values = world_file(world, "values.txt", "first.example\n");
    world_refused(world, A, "keys.ml-kem", "publish %s --format list --tlp amber --to b", values);
    world_heal(world, A, B);
    world_run(world, 2 * MINUTE);
    world_must(world, A, "publish %s --format list --tlp amber --to b", world_file(world, "values.txt", "first.example\n"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example"));
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "first.example"));
    assert_non_null(strstr(world_must(world, A, "why %s b --json", id), "\"X25519 and ML-KEM-1024\""));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_shared), world_test(test_crashes), world_test(test_required)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
