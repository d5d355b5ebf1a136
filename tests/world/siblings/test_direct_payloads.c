/* A `direct` payload outlasts its node: a sibling keeps it, even one that cannot read it, and serves it to its readers only. */
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static size_t sibling_start(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

/* The last `direct` block of A that a reader still waits for. */
static uint64_t last_waiting(const struct world *world) {
    struct gossip_direct_view view;
    uint64_t forgotten;
    const size_t count = gossip_direct_count(world->nodes[A].engine->gossip, &forgotten);
    assert_true(count > 0);
    gossip_direct_view(world->nodes[A].engine->gossip, count - 1, &view);
    return view.seq;
}

/* A publishes to B, and then also to C, which is off: that copy is sealed to A and C alone. Returns its block. */
static uint64_t copy_publish(struct world *world) {
    world_publish(world, A, "red.example", "red", "b");
    world_run(world, 5 * SECOND);
    world_stop(world, C);
    world_publish(world, A, "red.example", "red", "b,c");
    world_run(world, 10 * SECOND);
    return last_waiting(world);
}

static void test_copy_is_served(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    const size_t sibling = sibling_start(world);
    uint8_t author[NODE_ID_BYTES];
    memcpy(author, world->nodes[A].engine->node_id, sizeof author);
    const uint64_t copy = copy_publish(world);
    assert_true(store_payload_exists(world->nodes[sibling].engine->store, author, copy));
    assert_false(store_payload_exists(world->nodes[B].engine->store, author, copy));
    assert_false(sister_reads(world->nodes[sibling].engine, author, copy, world->nodes[B].engine->node_id));
    world_crash(world, A);
    world_crash(world, sibling);
    world_start(world, sibling);
    world_start(world, C);
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "red.example"));
    world_must(world, sibling, "verify --with c");
    world_close(world);
}

static void test_recall_removes_the_spare(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    const size_t sibling = sibling_start(world);
    const uint64_t copy = copy_publish(world);
    const uint8_t *author = world->nodes[A].engine->node_id;
    assert_true(store_payload_exists(world->nodes[sibling].engine->store, author, copy));
    world_must(world, sibling, "recall red.example --reason mistake");
    world_run(world, 2 * MINUTE);
    assert_false(store_payload_exists(world->nodes[sibling].engine->store, author, copy));
    world_close(world);
}

/* Only the author can recall its copy, but the sibling knows what is in it. The rest follows when the author is back. */
static void test_recalled_spare_is_not_served(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    const size_t sibling = sibling_start(world);
    const char *file = world_file(world, "two.txt", "red.example\nrest.example\n");
    world_must(world, A, "publish %s --tlp red --to b", file);
    world_run(world, 5 * SECOND);
    world_stop(world, C);
    world_must(world, A, "publish %s --tlp red --to b,c", file);
    world_run(world, 10 * SECOND);
    world_crash(world, A);
    world_must(world, sibling, "recall red.example --reason mistake");
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, C, "red.example"));
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, C, "rest.example"));
    assert_false(world_finds(world, C, "red.example"));
    world_close(world);
}

/* The sibling has the copy's entry from a relay, and no link to the node that could give it the payload. */
static void test_lacking_spare_is_no_gap(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    const size_t sibling = sibling_start(world);
    struct gossip_log_view log;
    world_cut(world, A, sibling);
    const uint64_t copy = copy_publish(world);
    world_run(world, MINUTE);
    const uint8_t *author = world->nodes[A].engine->node_id;
    assert_true(gossip_log_find(world->nodes[sibling].engine->gossip, author, &log) && log.head >= copy);
    assert_false(store_payload_exists(world->nodes[sibling].engine->store, author, copy));
    world_must(world, sibling, "verify --with b");
    assert_true(gossip_caught_up(world->nodes[sibling].engine->gossip));
    world_heal(world, A, sibling);
    world_run(world, 5 * MINUTE);
    assert_true(store_payload_exists(world->nodes[sibling].engine->store, author, copy));
    world_close(world);
}

/* A node tells its siblings the waiting readers at most once a second, and is lost within it. */
static void test_readers_from_memory(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    (void)sibling_start(world);
    world_stop(world, B);
    world_publish(world, A, "first.example", "red", "b");
    world_run(world, 300);
    world_publish(world, A, "second.example", "red", "b");
    world_run(world, 300);
    world_crash(world, A);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "second.example"));
    world_close(world);
}

/* Without a link to the author the sibling has none of its facts, as with release 0.3.0. The payload comes from a reader. */
static void test_readers_from_the_log(void **state) {
    (void)state;
    struct world *world = world_open(3, 5);
    world_cut(world, A, sibling_start(world));
    world_stop(world, B);
    world_publish(world, A, "red.example", "red", "b,c");
    world_run(world, MINUTE);
    world_crash(world, A);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "red.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_copy_is_served),
                                       cmocka_unit_test(test_recall_removes_the_spare),
                                       cmocka_unit_test(test_recalled_spare_is_not_served),
                                       cmocka_unit_test(test_lacking_spare_is_no_gap),
                                       cmocka_unit_test(test_readers_from_memory),
                                       cmocka_unit_test(test_readers_from_the_log)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
