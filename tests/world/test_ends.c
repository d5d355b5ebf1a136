/* An object ends as a whole: in all its versions, at all nodes of its agency, and for every follower. */
#include "node/client/link.h"
#include "node/control/requests_publish.h"
#include "node/engine/objects/held.h"
#include "node/engine/objects/recall_text.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/store_private.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID "indicator--0b7c9e41-52da-4a6f-8c13-7e2f5d90a4b6"

/* The file of the version of this day. `more`: further members, each with a comma in front. */
static const char *version(struct world *world, unsigned day, const char *value, const char *more) {
    char text[600];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2025-03-01T00:00:00.000Z\","
                   "\"modified\":\"2025-03-%02uT00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\","
                   "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '%s']\"%s}\n",
                   day, value, more);
    return world_file(world, "version.json", text);
}

static void publish(struct world *world, size_t node, unsigned day, const char *value, const char *options) {
    world_must(world, node, "publish %s %s", version(world, day, value, ""), options);
    world_run(world, 5 * SECOND);
}

static size_t sibling(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static bool fed(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "feed --subscription tool --json"), text) != NULL;
}

static void test_narrowing_keeps_the_newest(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    const size_t second = sibling(world, A);
    publish(world, second, 1, "one.example", "--tlp amber --to b");
    publish(world, A, 2, "two.example", "--tlp amber --to b,c");
    world_stop(world, second);
    publish(world, A, 3, "three.example", "--tlp amber --to b");
    world_start(world, second);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "three.example") && world_finds(world, B, "three.example"));
    assert_false(world_holds(world, C, "two.example") || world_holds(world, B, "one.example"));
    world_close(world);
}

/* Meanwhile the reader holds the older version, but does not show it. If the node never returns, its sibling recalls for it. */
static void test_older_version_of_an_absent_node(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t second = sibling(world, A);
    char node[2 * NODE_ID_BYTES + 1];
    hex_encode(node, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    publish(world, second, 1, "one.example", "--tlp green --to b");
    world_must(world, B, "subscription add tool --filter '' --exit live --from start");
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp green --to b");
    world_crash(world, second);
    world_must(world, A, "recall " ID " --reason mistake");
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "one.example"));
    assert_false(world_finds(world, B, "one.example") || world_finds(world, A, "one.example"));
    assert_null(strstr(world_must(world, B, "export list"), "one.example"));
    assert_true(fed(world, B, "\"withdrawn\""));
    world_must(world, A, "node revoke %s", node);
    world_run(world, 2 * MINUTE);
    assert_false(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_a_sibling_knows_the_recall(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    world_must(world, A, "recall " ID " --reason mistake");
    const size_t added = sibling(world, A);
    publish(world, added, 1, "one.example", "--tlp green --to b");
    publish(world, added, 2, "one.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "one.example"));
    publish(world, added, 1, "one.example", "--tlp green --to b --again " ID);
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    world_close(world);
}

static void test_an_absent_reader_ends_alike(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char until[80];
    publish(world, A, 1, "one.example", "--tlp green --to b");
    world_stop(world, B);
    (void)snprintf(until, sizeof until, ",\"valid_until\":\"%s\"", world_date(world, 10 * SECOND));
    world_must(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", until));
    world_run(world, MINUTE);
    world_start(world, B);
    world_run(world, MINUTE);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_a_revocation_passes_after_its_end(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const char *over = ",\"revoked\":true,\"valid_until\":\"2025-03-02T00:00:00.000Z\"";
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", over)), 3);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    for (int i = 0; i < 2; i++) {
        world_must(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", over));
        world_run(world, 5 * SECOND);
        assert_false(world_holds(world, B, "one.example"));
    }
    world_close(world);
}

static void test_a_recall_covers_the_outbox(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    world_publish(world, A, "first.example", "green", "b");
    world_run(world, 5 * SECOND);
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, A, "publish %s --tlp green --to b", version(world, 1, "one.example", ""));
    world_publish(world, A, "listed.example", "green", "b");
    world_publish(world, A, "kept.example", "green", "b");
    world_must(world, A, "recall " ID " --reason mistake");
    world_must(world, A, "recall listed.example --reason mistake");
    world_start(world, B);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "kept.example"));
    assert_false(world_holds(world, B, "one.example") || world_holds(world, B, "listed.example"));
    world_close(world);
}

static void test_an_erasure_covers_older_versions_for_good(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, 1, "wrong.example", "--tlp green --to b");
    publish(world, A, 2, "right.example", "--tlp green --to b");
    world_must(world, B, "ledger erase right.example --reason request");
    assert_false(world_holds(world, B, "wrong.example"));
    publish(world, A, 2, "right.example", "--tlp amber --to b");
    assert_false(world_holds(world, B, "right.example"));
    publish(world, A, 3, "right.example", "--tlp amber --to b");
    assert_true(world_finds(world, B, "right.example"));
    world_close(world);
}

static void test_a_follower_loses_what_was_narrowed(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    world_must(world, B, "subscription add tool --filter '' --tlp-max green --exit live --from start");
    publish(world, A, 1, "one.example", "--tlp green --to b,c");
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp amber --to b");
    assert_true(fed(world, B, "\"withdrawn\""));
    assert_null(strstr(world_said(world), "two.example"));
    world_close(world);
}

/* As TAXII's DELETE of one version asks for it. */
static void test_the_newest_is_deleted_alone(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    struct buf ids = {0}, cursors = {0};
    struct link_end end;
    world_must(world, B, "subscription add tool --filter '' --exit live --from start");
    publish(world, A, 1, "one.example", "--tlp green --to b");
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_true(fed(world, B, "two.example"));
    pack_write_str(&ids, bytes_of_text(ID));
    pack_write_uint(&cursors, held_versions(world->nodes[A].engine, bytes_of_text(ID)).list[1].cursor);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR,
                                   .reason = bytes_of_text(RECALL_REASON_ALONE),
                                   .ids = {1, bytes_of_buf(&ids)},
                                   .cursors = {1, bytes_of_buf(&cursors)}};
    assert_int_equal(link_once(world_dir(world, A), QUESTION_OF(RECALL, ask_recall, &ask, .part = link_document), &end), OK);
    assert_int_equal(end.err, OK);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "two.example"));
    buf_free(&ids);
    buf_free(&cursors);
    world_close(world);
}

/* Flips a bit in the page of the object's only version. Twice mends it. */
static void page_flip(struct engine *engine, uint64_t cursor) {
    struct rocks *rocks = &engine->store->rocks;
    struct store_batch *batch = store_batch_new(engine->store);
    struct buf page = {0};
    rocksdb_pinnableslice_t *slice;
    struct bytes stored;
    uint8_t key[8];
    put_be64(key, cursor);
    assert_int_equal(rocks_get(rocks, ROCKS_PAGES, bytes_of(key, sizeof key), &slice, &stored), OK);
    buf_put(&page, stored);
    rocksdb_pinnableslice_destroy(slice);
    page.data[page.size - 1] ^= 1;
    store_batch_put(batch, ROCKS_PAGES, bytes_of(key, sizeof key), bytes_of_buf(&page), bytes_of(NULL, 0));
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    buf_free(&page);
}

static void test_a_recall_outlasts_a_read_error(void **state) {
    (void)state;
    struct world *world = world_open(2, 10);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    const uint64_t cursor = held_versions(world->nodes[B].engine, bytes_of_text(ID)).list->cursor;
    page_flip(world->nodes[B].engine, cursor);
    world_stop(world, B);
    world_start(world, B);
    world_must(world, A, "recall " ID " --reason mistake");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status " ID " --json"), "\"complete\":false"));
    page_flip(world->nodes[B].engine, cursor);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, B, "one.example"));
    assert_non_null(strstr(world_must(world, A, "recall status " ID " --json"), "\"complete\":true"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_narrowing_keeps_the_newest),
        world_test(test_older_version_of_an_absent_node),
        world_test(test_a_sibling_knows_the_recall),
        world_test(test_an_absent_reader_ends_alike),
        world_test(test_a_revocation_passes_after_its_end),
        world_test(test_a_recall_covers_the_outbox),
        world_test(test_an_erasure_covers_older_versions_for_good),
        world_test(test_a_follower_loses_what_was_narrowed),
        world_test(test_the_newest_is_deleted_alone),
        world_test(test_a_recall_outlasts_a_read_error),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
