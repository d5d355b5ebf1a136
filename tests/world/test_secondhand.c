/* An author's recall ends a share at its reader, in every exit, without help from the agency in between. */
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { AUTHOR = A, SHARER = B, READER = C };

static struct blocker blocker;
static char id[64];

static void blocklist_follow(struct world *world) {
    struct asker asker;
    struct principal principal;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, READER, &principal);
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
}

static const char *feed_follow(struct world *world) { return world_must(world, READER, "feed --subscription tool --json"); }

/* One block of this node has two values. Both reach the reader's blocklist and follower as shares. */
static void share_both(struct world *world, size_t node) {
    memset(&blocker, 0, sizeof blocker);
    world_must(world, READER, "subscription add tool --filter '' --tlp-max red --exit live --from start");
    world_publish(world, node, "stays.example\nrecalled.example", "green", "b");
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++) {
        (void)snprintf(id, sizeof id, "%s", world_id(world, SHARER, i == 0 ? "stays.example" : "recalled.example"));
        world_must(world, SHARER, "share %s --to c", id);
    }
    world_run(world, MINUTE);
    blocklist_follow(world);
    assert_true(blocker_has(&blocker, "recalled.example"));
    assert_non_null(strstr(feed_follow(world), "recalled.example"));
}

static void recall(struct world *world) {
    world_must(world, AUTHOR, "recall %s --reason mistake", id);
    world_run(world, 5 * MINUTE);
}

static void recalled_alone(struct world *world) {
    assert_false(world_finds(world, READER, "recalled.example"));
    assert_true(world_finds(world, READER, "stays.example"));
    blocklist_follow(world);
    assert_false(blocker_has(&blocker, "recalled.example"));
    assert_true(blocker_has(&blocker, "stays.example"));
    assert_non_null(strstr(feed_follow(world), id));
    assert_null(strstr(world_said(world), "recalled.example"));
}

/* A second node of the author publishes the values, and is lost. */
static struct world *shared_from_a_lost_node(uint64_t seed, bool relayed) {
    char lost[2 * NODE_ID_BYTES + 1];
    struct world *world = world_open(3, seed);
    const size_t node = world_join(world, "--from %s", world_dir(world, AUTHOR));
    world_start(world, node);
    world_run(world, MINUTE);
    share_both(world, node);
    hex_encode(lost, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    if (!relayed) world_sleep(world, 80 * DAY);
    world_stop(world, node);
    world_must(world, AUTHOR, "node revoke %s", lost);
    world_run(world, 10 * MINUTE);
    return world;
}

static void test_recall_for_a_lost_node(void **state) {
    for (int relayed = 0; relayed < 2; relayed++) {
        struct world *world = *state = shared_from_a_lost_node(1, relayed);
        world_stop(world, SHARER);
        recall(world);
        recalled_alone(world);
        world_crash(world, READER);
        world_start(world, READER);
        assert_false(world_finds(world, READER, "recalled.example"));
        assert_non_null(strstr(world_must(world, AUTHOR, "recall status %s", id), "not reached"));
        world_close(world);
    }
}

/* The reader has passed the object on in turn. It hears of the recall while it runs, or together with the sharer's. */
static void test_third_reader_is_off(void **state) {
    for (int together = 0; together < 2; together++) {
        struct world *world = *state = world_open(4, 6);
        share_both(world, AUTHOR);
        world_must(world, READER, "share %s --to d", id);
        world_run(world, MINUTE);
        world_stop(world, D);
        if (together) world_stop(world, READER);
        recall(world);
        if (together) world_start(world, READER);
        world_run(world, 60 * MINUTE);
        assert_non_null(strstr(world_must(world, AUTHOR, "recall status %s", id), "complete: no"));
        world_start(world, D);
        world_run(world, MINUTE);
        assert_false(world_holds(world, D, "recalled.example"));
        assert_non_null(strstr(world_must(world, AUTHOR, "recall status %s", id), "complete: yes"));
        world_close(world);
    }
}

static void test_sharer_has_left(void **state) {
    struct world *world = *state = shared_from_a_lost_node(2, true);
    world_must(world, SHARER, "node revoke self");
    world_run(world, MINUTE);
    world_stop(world, SHARER);
    recall(world);
    recalled_alone(world);
    assert_false(world_holds(world, READER, "recalled.example"));
    assert_non_null(strstr(world_must(world, AUTHOR, "recall status %s", id), "revoked: may still have it"));
    world_close(world);
}

/* After its start the reader asks for the lost node's payload, as a relay. The share does not wait for the answer. */
static void test_reader_was_off(void **state) {
    struct world *world = *state = shared_from_a_lost_node(4, true);
    world_stop(world, SHARER);
    world_stop(world, READER);
    recall(world);
    world_start(world, READER);
    world_run(world, 20 * SECOND);
    recalled_alone(world);
    world_start(world, SHARER);
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, AUTHOR, "recall status %s", id), "complete: yes"));
    world_close(world);
}

static bool row_forget(void *batch, const char *key, struct bytes value) {
    (void)value;
    store_batch_meta_delete(batch, key);
    return true;
}

/* Takes from the reader's store what an earlier release did not keep. */
static void rows_forget(struct world *world) {
    struct store *store = world->nodes[READER].engine->store;
    struct store_batch *batch = store_batch_new(store);
    assert_int_equal(store_meta_each(store, ROW_SECONDHAND->prefix, row_forget, batch), OK);
    assert_int_equal(store_meta_each(store, ROW_LOST_UNHELD->prefix, row_forget, batch), OK);
    store_batch_meta_delete(batch, ROW_SECONDHAND_SOUGHT->prefix);
    store_commit(store, batch, 0);
    world_run(world, SECOND);
}

static void upgrade(struct world *world) {
    world_stop(world, READER);
    world_start(world, READER);
    world_run(world, MINUTE);
}

static void test_lost_recall_from_before_the_upgrade(void **state) {
    struct world *world = *state = shared_from_a_lost_node(5, true);
    world_stop(world, SHARER);
    rows_forget(world);
    recall(world);
    world_stop(world, AUTHOR);
    rows_forget(world);
    assert_true(world_finds(world, READER, "recalled.example"));
    upgrade(world);
    recalled_alone(world);
    world_close(world);
}

static void test_share_from_before_the_upgrade(void **state) {
    for (int recalled_before = 0; recalled_before < 2; recalled_before++) {
        struct world *world = *state = world_open(3, 3);
        share_both(world, AUTHOR);
        world_stop(world, SHARER);
        rows_forget(world);
        if (recalled_before) recall(world);
        upgrade(world);
        if (!recalled_before) recall(world);
        recalled_alone(world);
        world_close(world);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_recall_for_a_lost_node),
        world_test(test_third_reader_is_off),
        world_test(test_sharer_has_left),
        world_test(test_reader_was_off),
        world_test(test_lost_recall_from_before_the_upgrade),
        world_test(test_share_from_before_the_upgrade),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
