#include "tests/sim/story.h"

/* Certificates expire after 90 days, and links end with them; the pinned root still vouches for the keys. */

/* Renews a node's certificate, whether the node is running or stopped. */
static void renew(struct world *world, size_t node) {
    identity_renew(&world->nodes[node].identity, world_wall_ms(world, node));
    if (world->nodes[node].gossip)
        world_learn_chain(world, node, node);
    else
        world_chain_put(world, node, node, world->nodes[node].identity.chain.size);
}

/* Publishes for node 1 only. Nothing can be sealed to node 2 any more, but it still relays entries. */
static uint64_t publish(struct world *world) {
    enum err err;
    uint64_t seq = world_publish(world, 0, "010", CARRIAGE_RELAY, 200, &err);
    assert_int_equal(err, OK);
    return seq;
}

/* Node 2 is offline and its certificate expires; the others renew theirs without its knowledge. With `all_days` every day is
   simulated; otherwise the nodes are stopped for most of them. */
static void away_for_long(struct world *world, uint64_t seed, bool all_days) {
    world_mesh(world, seed, 3);
    world_crash(world, 2);
    for (size_t part = 0; part < 2; part++) {
        if (!all_days) world->now_ms += 49 * DAYS;
        world_run(world, all_days ? 50 * DAYS : 1 * DAYS);
        for (size_t i = 0; i < 2; i++) {
            renew(world, i);
            world_prekey_rotate(world, i, true);
        }
        world_run(world, 1 * MINUTES);
    }
}

/* When node 2 returns, all certificates that each side knows of the other have expired. Having renewed its own is enough to
   reconnect. */
static void back_with_a_new_certificate(void **state) {
    struct world *world = &story_world;
    (void)state;
    away_for_long(world, 61, true);
    uint64_t seq = publish(world);
    renew(world, 2);
    world_start(world, 2);
    assert_true(world_run_until(world, check_converged, 1 * MINUTES));
    world_run(world, 30 * SECONDS);
    for (size_t i = 0; i < 2; i++) assert_non_null(world_link_between(world, i, 2));
    assert_int_equal(disk_head(&world->nodes[2].disk, world->nodes[0].identity.node_id), seq);
    story_end(world);
}

/* A node with an expired certificate receives newer certificate chains but no log entries. Once it has a new certificate, the same
   link carries everything. */
static void back_with_an_ended_one(void **state) {
    struct world *world = &story_world;
    (void)state;
    away_for_long(world, 62, false);
    const uint8_t *id = world->nodes[0].identity.node_id;
    uint64_t before = disk_head(&world->nodes[2].disk, id);
    publish(world);
    world_start(world, 2);
    world_run(world, 5 * MINUTES);
    assert_int_equal(disk_head(&world->nodes[2].disk, id), before);
    assert_true(bytes_equal(world_chain(world, 2, 0), bytes_of_buf(&world->nodes[0].identity.chain)));
    renew(world, 2);
    assert_true(world_run_until(world, check_converged, 1 * MINUTES));
    story_end(world);
}

/* Nobody admits a node that was revoked meanwhile, even with a valid certificate. */
static void back_revoked(void **state) {
    struct world *world = &story_world;
    (void)state;
    away_for_long(world, 63, false);
    struct identity *lost = &world->nodes[2].identity;
    uint64_t head = disk_head(&world->nodes[0].disk, lost->node_id);
    size_t held = lost->chain.size;
    identity_revoke(lost, head, world_ledger(world, 2, head)->id, world_wall_ms(world, 2));
    for (size_t i = 0; i < 2; i++) world_learn_chain(world, i, 2);
    world_chain_put(world, 2, 2, held); /* the node has not heard of its revocation */
    publish(world);
    uint64_t before = disk_head(&world->nodes[2].disk, world->nodes[0].identity.node_id);
    world_start(world, 2);
    world_run(world, 5 * MINUTES);
    assert_null(world_link_between(world, 0, 2));
    assert_int_equal(disk_head(&world->nodes[2].disk, world->nodes[0].identity.node_id), before);
    story_end(world);
}

int test_expired_link(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(back_with_a_new_certificate),
        cmocka_unit_test(back_with_an_ended_one),
        cmocka_unit_test(back_revoked),
    };
    return cmocka_run_group_tests_name("expired_link", tests, NULL, NULL);
}
