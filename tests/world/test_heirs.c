/* A restored node gets what the lost one had, and hands on what it learns. */
#include "node/engine/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define OBJECT                                                                                                                     \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--7d2e41b8-0c6a-4f53-9a17-e58b3c90d264\","                 \
    "\"created\":\"2025-03-01T00:00:00.000Z\",\"modified\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","                \
    "\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern\":\"[domain-name:value = 'reef.example']\"}\n"

static void reef_publish(struct world *world, size_t node, const char *to) {
    (void)world_ask(world, node, "publish %s --tlp amber --to %s", world_file(world, "input", OBJECT), to);
    world_run(world, MINUTE);
}

static void backup(struct world *world) { world_must(world, A, "backup %s/../a.backup", world_dir(world, A)); }

/* Replaces a's node by one from the backup, and tells b. */
static size_t restore(struct world *world) {
    char dir[WORLD_DIR_BYTES];
    world_stop(world, A);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s/../a.backup --listen tcp://192.0.2.9:7000", world_dir(world, A));
    world_must(world, B, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    return node;
}

/* Pinning brings the secrets of the new node's own epochs, which may come before its claim to those of the old one has left. */
static void test_secrets_are_no_answer_to_a_claim_that_was_not_made(void **state) {
    (void)state;
    for (unsigned seconds = 0; seconds < 20; seconds += 7) {
        struct world *world = world_open(3, 6);
        world_must(world, A, "trust remove c");
        reef_publish(world, C, "a");
        backup(world);
        const size_t node = restore(world);
        world_run(world, 2 * MINUTE + seconds * SECOND);
        world_publish(world, C, "later.example", "amber", "a");
        world_run(world, MINUTE);
        world_must(world, node, "trust add %s/../c.card --as c --yes", world_dir(world, A));
        world_run(world, 10 * MINUTE);
        assert_true(world_finds(world, node, "later.example"));
        assert_true(world_finds(world, node, "reef.example"));
        world_close(world);
    }
}

static void test_a_claim_is_served_at_once(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    backup(world);
    reef_publish(world, B, "a");
    const size_t node = restore(world);
    for (unsigned i = 0; i < 120 && world->nodes[node].engine->replaying; i++) world_run(world, SECOND);
    world_run(world, 3 * SECOND);
    world_crash(world, B);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, node, "reef.example"));
    world_close(world);
}

static void test_an_added_node_knows_the_recalls_that_a_restored_one_has_read(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    reef_publish(world, A, "b");
    assert_true(world_finds(world, B, "reef.example"));
    backup(world);
    world_must(world, A, "recall reef.example --reason mistake");
    world_run(world, MINUTE);
    const size_t node = restore(world);
    world_run(world, 3 * MINUTE);
    const size_t added = world_join(world, "--from %s --key %s/root.key", world_dir(world, node), world_dir(world, A));
    world_start(world, added);
    world_run(world, 3 * MINUTE);
    reef_publish(world, added, "b");
    assert_false(world_finds(world, B, "reef.example"));
    world_publish(world, added, "other.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "other.example"));
    world_close(world);
}

static void test_a_recall_waits_for_what_was_published_since_the_backup(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    backup(world);
    reef_publish(world, A, "b");
    const size_t node = restore(world);
    const struct engine *engine = world->nodes[node].engine;
    for (unsigned i = 0; i < 6000 && gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY; i++) world_run(world, 10);
    assert_true(engine->replaying);
    world_must(world, node, "recall --filter 'value = reef.example' --reason mistake --dry-run");
    assert_non_null(strstr(world_blamed(world), "waiting up to a minute"));
    assert_null(strstr(world_blamed(world), "may miss"));
    world_close(world);
}

static void test_a_restored_node_that_is_alone_recalls_but_shows_nothing(void **state) {
    (void)state;
    static const char *const names[] = {"reef.example", "7d2e41b8", "--filter 'type = indicator'"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct world *world = world_open(2, 10);
        reef_publish(world, A, "b");
        backup(world);
        char lost[2 * NODE_ID_BYTES + 1];
        hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
        const size_t node = restore(world);
        world_stop(world, B);
        world_must(world, node, "node revoke %s --key %s/root.key", lost, world_dir(world, A));
        world->give_up_ms = world->now_ms + 10 * SECOND;
        (void)world_ask(world, node, "recall %s --reason mistake", names[i]);
        world->give_up_ms = 0;
        assert_non_null(strstr(world_blamed(world), "may miss objects"));
        assert_int_not_equal(world_ask(world, node, "search reef.example"), 0);
        assert_non_null(strstr(world_blamed(world), "restored from a backup"));
        world_start(world, B);
        world_run(world, 5 * MINUTE);
        assert_false(world_finds(world, B, "reef.example"));
        world_close(world);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_secrets_are_no_answer_to_a_claim_that_was_not_made),
                                       world_test(test_a_claim_is_served_at_once),
                                       world_test(test_an_added_node_knows_the_recalls_that_a_restored_one_has_read),
                                       world_test(test_a_recall_waits_for_what_was_published_since_the_backup),
                                       world_test(test_a_restored_node_that_is_alone_recalls_but_shows_nothing)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
