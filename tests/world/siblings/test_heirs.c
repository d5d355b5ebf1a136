/* A restored node gets what the lost one had, and hands on what it learns. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define VERSION(day, value)                                                                                                        \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--7d2e41b8-0c6a-4f53-9a17-e58b3c90d264\","                 \
    "\"created\":\"2025-03-01T00:00:00.000Z\",\"modified\":\"2025-03-" day "T00:00:00.000Z\",\"pattern_type\":\"stix\","           \
    "\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern\":\"[domain-name:value = '" value "']\"}\n"
#define OBJECT VERSION("01", "reef.example")

/* With a secret that no backup has. */
static void version_publish(struct world *world, const char *text, const char *to) {
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    world_must(world, A, "publish %s --tlp amber --to %s", world_file(world, "input", text), to);
    world_run(world, MINUTE);
}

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

static void lost_revoke(struct world *world, size_t node, const char *lost, int code) {
    assert_int_equal(world_ask(world, node, "node revoke %s --key %s/root.key", lost, world_dir(world, A)), code);
}

static void test_a_restored_node_that_is_alone_recalls_also_the_versions_that_it_lacks(void **state) {
    (void)state;
    static const char *const names[] = {"reef.example", "7d2e41b8", "--filter 'type = indicator'"};
    for (size_t i = 0; i < countof(names); i++) {
        struct world *world = world_open(2, 10);
        char lost[2 * NODE_ID_BYTES + 1];
        hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
        reef_publish(world, A, "b");
        backup(world);
        version_publish(world, VERSION("02", "atoll.example"), "b");
        const size_t node = restore(world);
        world_stop(world, B);
        world_must(world, node, "recall %s --reason mistake", names[i]);
        assert_non_null(strstr(world_blamed(world), "may still lack objects"));
        assert_int_equal(world_ask(world, node, "search reef.example"), 3);
        lost_revoke(world, node, lost, 3);
        world_start(world, B);
        world_run(world, 5 * MINUTE);
        lost_revoke(world, node, lost, 0);
        world_run(world, 5 * MINUTE);
        assert_false(world_holds(world, B, "reef.example") || world_holds(world, B, "atoll.example"));
        (void)world_ask(world, node, "publish %s --tlp amber --to b", world_file(world, "input", VERSION("02", "atoll.example")));
        world_run(world, MINUTE);
        assert_false(world_finds(world, B, "atoll.example"));
        world_must(world, node, "publish %s --tlp amber --to b", world_file(world, "input", VERSION("03", "lagoon.example")));
        world_run(world, MINUTE);
        assert_true(world_finds(world, B, "lagoon.example"));
        world_close(world);
    }
}

static void test_a_recall_covers_a_version_whose_only_reader_is_off(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    char lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    reef_publish(world, A, "c");
    backup(world);
    version_publish(world, VERSION("02", "atoll.example"), "c");
    world_stop(world, C);
    const size_t node = restore(world);
    world_run(world, 5 * MINUTE);
    lost_revoke(world, node, lost, 0);
    world_must(world, node, "recall 7d2e41b8 --reason mistake");
    assert_non_null(strstr(world_blamed(world), "may still lack objects"));
    world_start(world, C);
    world_run(world, 30 * MINUTE);
    assert_false(world_holds(world, C, "reef.example") || world_holds(world, C, "atoll.example"));
    world_publish(world, node, "other.example", "amber", "c");
    world_must(world, node, "recall other.example --reason mistake");
    assert_null(strstr(world_blamed(world), "may still lack objects"));
    world_close(world);
}

static void edition(struct world *world, size_t node, const char *values) {
    world_must(world, node, "publish %s --format list --tlp green --to b --edition coast", world_file(world, "input", values));
    world_run(world, MINUTE);
}

static void test_a_recall_covers_a_value_that_left_its_list_and_returned(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    char lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    edition(world, A, "reef.example\ncove.example\n");
    backup(world);
    edition(world, A, "cove.example\n");
    edition(world, A, "reef.example\ncove.example\n");
    const size_t node = restore(world);
    world_stop(world, B);
    world_must(world, node, "recall reef.example --reason mistake");
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    lost_revoke(world, node, lost, 0);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, B, "reef.example") || world_holds(world, node, "reef.example"));
    assert_true(world_finds(world, B, "cove.example"));
    world_close(world);
}

/* b was off since the backup, so it tells the restored node that nothing has happened. */
static void test_a_cut_that_was_too_early_is_undone(void **state) {
    (void)state;
    struct world *world = world_open(3, 12);
    char lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    reef_publish(world, A, "b,c");
    backup(world);
    world_stop(world, B);
    world_must(world, A, "publish %s --tlp red --to c", world_file(world, "input", VERSION("02", "atoll.example")));
    world_publish(world, A, "other.example", "amber", "c");
    world_run(world, MINUTE);
    world_stop(world, C);
    world_stop(world, A);
    world_start(world, B);
    const size_t node = restore(world);
    world_run(world, 5 * MINUTE);
    world_must(world, node, "recall 7d2e41b8 --reason mistake");
    lost_revoke(world, node, lost, 0);
    assert_non_null(strstr(world_blamed(world), "no link with c. "));
    world_start(world, C);
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, C, "other.example"));
    world_must(world, node, "root charter --restore %s --key %s/root.key", lost, world_dir(world, A));
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "other.example"));
    assert_true(world_finds(world, node, "other.example"));
    lost_revoke(world, node, lost, 0);
    assert_null(strstr(world_blamed(world), "no link"));
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "reef.example") || world_holds(world, C, "atoll.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_secrets_are_no_answer_to_a_claim_that_was_not_made),
                                       world_test(test_a_claim_is_served_at_once),
                                       world_test(test_a_cut_that_was_too_early_is_undone),
                                       world_test(test_a_recall_covers_a_value_that_left_its_list_and_returned),
                                       world_test(test_an_added_node_knows_the_recalls_that_a_restored_one_has_read),
                                       world_test(test_a_recall_covers_a_version_whose_only_reader_is_off),
                                       world_test(test_a_restored_node_that_is_alone_recalls_also_the_versions_that_it_lacks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
