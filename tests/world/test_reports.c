/* What a node reports of a reader stays true when the object changes, when the reader erases it, and after a long absence. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID "indicator--3f0c9a52-7b1e-4d66-8c25-91e4d7a0b3c8"
#define VERSION(day)                                                                                                               \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2025-03-01T00:00:00.000Z\","                 \
    "\"modified\":\"2025-03-0" day "T00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","       \
    "\"pattern\":\"[domain-name:value = 'reef.example']\"}\n"

#define assert_has(text, part)   assert_non_null(strstr(text, part))
#define assert_lacks(text, part) assert_null(strstr(text, part))

static size_t sibling(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static const char *publish(struct world *world, size_t node, const char *text, const char *how) {
    world_must(world, node, "publish %s %s --json", world_file(world, "input", text), how);
    world_run(world, MINUTE);
    return world_said(world);
}

static void test_why_names_the_label_that_was_sent(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    const size_t second = sibling(world);
    publish(world, second, VERSION("1"), "--tlp green --to b,c");
    assert_lacks(world_must(world, A, "why " ID " c --json"), "sent_label");
    publish(world, A, VERSION("1"), "--tlp red --to b --earlier-readers keep");
    for (size_t node = A; node <= second; node += second) {
        assert_has(world_must(world, node, "why " ID " c"), "Published to c, but only as TLP:GREEN.");
        assert_has(world_must(world, node, "why " ID " c --json"), "\"sent_label\":\"TLP:GREEN\"");
        assert_has(world_must(world, node, "why " ID " b"), "Published to b.");
    }
    world_close(world);
}

static void test_an_incomplete_node_does_not_deny_an_earlier_disclosure(void **state) {
    (void)state;
    struct world *world = world_open(4, 5);
    publish(world, A, VERSION("1"), "--tlp green --to c");
    world_run(world, 10 * MINUTE);
    const size_t second = begun_empty(world, A);
    publish(world, A, VERSION("1"), "--tlp amber --to b");
    assert_has(world_must(world, A, "why " ID " c"), "Published to c, but only as TLP:GREEN.");
    assert_has(world_must(world, second, "why " ID " b"), "Published to b.");
    assert_has(world_must(world, second, "why " ID " c --json"), "\"sent_known_at\"");
    assert_lacks(world_said(world), "\"sent\":\"no\"");
    world_run(world, MINUTE);
    world_must(world, A, "correct " ID " --set name=reef --reason wrong");
    world_run(world, MINUTE);
    assert_lacks(world_must(world, second, "why " ID " d --json"), "sent_known_at"); /* this version is newer than the node */
    assert_has(world_said(world), "\"sent\":\"no\"");
    world_close(world);
}

static void test_a_reader_that_a_later_version_left_out_was_sent_the_publication(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    const size_t second = sibling(world);
    char first[64];
    const char *said = strstr(publish(world, second, VERSION("1"), "--tlp green --to b,c"), "\"publication\":");
    assert_non_null(said);
    assert_int_equal(sscanf(said, "\"publication\":\"%63[^\"]", first), 1);
    publish(world, A, VERSION("2"), "--tlp green --to b");
    world_run(world, 10 * MINUTE);
    assert_false(world_finds(world, C, "reef.example"));
    for (size_t node = A; node <= second; node += second) {
        const char *of_c = strstr(world_must(world, node, "publication show %s --json", first), "{\"agency\":\"c\"");
        assert_non_null(of_c);
        assert_has(of_c, "\"state\":\"sent\"");
        assert_lacks(world_said(world), "unsent");
        assert_has(world_must(world, node, "recall status " ID " --json"), "\"state\":\"erased\"");
    }
    world_close(world);
}

static void test_an_erasure_at_a_reader_is_no_refusal(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    publish(world, A, VERSION("1"), "--tlp green --to b");
    (void)world_ask(world, B, "ledger erase reef.example --reason request");
    world_run(world, 10 * MINUTE);
    assert_has(world_must(world, A, "verify --with b"), "before their author's date");
    assert_lacks(world_must(world, A, "status --json"), "refuses or cannot read");
    world_close(world);
}

static void test_a_node_that_was_long_off_says_whom_its_copies_wait_for(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char id[2 * NODE_ID_BYTES + 1];
    const size_t lost = sibling(world), second = sibling(world);
    publish(world, lost, VERSION("1"), "--tlp green --to b");
    hex_encode(id, bytes_of(world->nodes[lost].engine->node_id, NODE_ID_BYTES));
    world_stop(world, lost);
    world_must(world, A, "node revoke %s --key %s/root.key", id, world_dir(world, A));
    world_run(world, MINUTE);
    world_stop(world, A);
    world_stop(world, second);
    world_sleep(world, 76 * DAY);
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    assert_has(world_must(world, A, "matter list --json"), "was off for months");
    world_start(world, second);
    world_run(world, 5 * MINUTE);
    assert_lacks(world_must(world, A, "matter list --json"), "wait for b");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_why_names_the_label_that_was_sent),
                                       world_test(test_an_incomplete_node_does_not_deny_an_earlier_disclosure),
                                       world_test(test_a_reader_that_a_later_version_left_out_was_sent_the_publication),
                                       world_test(test_an_erasure_at_a_reader_is_no_refusal),
                                       world_test(test_a_node_that_was_long_off_says_whom_its_copies_wait_for)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
