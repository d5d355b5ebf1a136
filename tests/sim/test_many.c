#include "tests/sim/story.h"

/* A newcomer that trusts a hundred authors and knows one node that is up gets all their logs from it, and is not cut for asking. */
static void a_hundred_logs_from_one(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_open(world, 51, 100);
    for (size_t i = 1; i < 100; i++) world_pin(world, 0, i), world_pin(world, 1, i == 1 ? 0 : i), world_pin(world, i, 0);
    world_start(world, 0);
    for (size_t first = 2; first < 100; first += 14) {
        for (size_t i = first; i < first + 14 && i < 100; i++) {
            world_start(world, i);
            world_publish_all(world, i, 5000);
        }
        world_run(world, 60 * SECONDS);
        for (size_t i = first; i < first + 14 && i < 100; i++) world_crash(world, i);
    }
    world_start(world, 1);
    assert_true(world_run_until(world, check_converged, 2 * MINUTES));
    struct gossip_link_view link;
    gossip_link_view(world->nodes[0].gossip, 0, &link);
    assert_int_equal(link.broken_answers, 0);
    assert_int_equal(world->nodes[0].notices[NOTICE_PEER_RATE], 0);
    assert_int_equal(world->nodes[1].notices[NOTICE_PEER_RATE], 0);
    story_end(world);
}

/* Each partner pins only the centre, which has more logs than are told without sums. None has to wait for the centre's digests. */
static void partners_of_a_centre_may_write_at_once(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_open(world, 53, SYNC_LOGS_PLAIN + 6);
    for (size_t i = 1; i < SYNC_LOGS_PLAIN + 6; i++) {
        world_pin(world, 0, i);
        world_pin(world, i, 0);
    }
    world_start(world, 0);
    for (size_t i = 1; i < SYNC_LOGS_PLAIN + 6; i++) {
        world_start(world, i);
        world_run(world, 5 * SECONDS);
        assert_int_equal(gossip_own_ready(world->nodes[i].gossip), GOSSIP_OWN_READY);
        world_publish_all(world, 0, 300);
    }
    assert_true(world_run_until(world, check_converged, 30 * SECONDS));
    story_end(world);
}

/* More nodes than links: nobody churns, and all still hear of everything. */
static void more_nodes_than_links(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_mesh(world, 52, 80);
    size_t links = world->links_made;
    world_publish_all(world, 7, 300);
    assert_true(world_run_until(world, check_converged, 60 * SECONDS));
    world_run(world, 5 * MINUTES);
    assert_true(world->links_made - links < 80 * 20);
    story_end(world);
}

/* The first `listeners` nodes have an address, and all trust all. */
static void community_start(struct world *world, uint64_t seed, size_t listeners, size_t count) {
    world_open(world, seed, listeners);
    world->hidden = true;
    while (world->count < count) (void)world_add(world);
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < count; k++)
            if (i != k) world_pin(world, i, k);
    for (size_t i = 0; i < count; i++) world_start(world, i);
    world_run(world, 30 * SECONDS);
}

/* One listener serves all who can only dial out, keeps their links, and passes on what the last of them publishes. */
static void a_listener_serves_everybody(void **state) {
    struct world *world = &story_world;
    (void)state;
    community_start(world, 54, 1, 80);
    const size_t links = world->links_made;
    world_publish_all(world, 79, 20000);
    assert_true(world_run_until(world, check_converged, 10 * SECONDS));
    world_run(world, 2 * MINUTES);
    assert_int_equal(gossip_link_count(world->nodes[0].gossip), 79);
    assert_int_equal(world->links_made, links);
    story_end(world);
}

/* Partners that trust only the centre keep their links to it, although they have an address. */
static void a_centre_sheds_nobody(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_open(world, 55, 30);
    /* Four of them trust what the centre trusts, and so seem to lead to every log. */
    for (size_t i = 0; i < 5; i++)
        for (size_t k = 0; k < 30; k++)
            if (i != k) world_pin(world, i, k);
    for (size_t i = 5; i < 30; i++) world_pin(world, i, 0);
    for (size_t i = 0; i < 30; i++) world_start(world, i);
    world_run(world, 60 * SECONDS);
    for (size_t second = 0; second < 60; second++) {
        world_run(world, SECONDS);
        for (size_t i = 5; i < 30; i++) assert_int_equal(gossip_link_count(world->nodes[i].gossip), 1);
    }
    story_end(world);
}

/* A node without an address takes four of the listeners' places, and one more while it probes. */
static void who_only_dials_keeps_four_links(void **state) {
    struct world *world = &story_world;
    (void)state;
    community_start(world, 56, 10, 20);
    world_run(world, MINUTES);
    for (size_t i = 10; i < 20; i++)
        assert_in_range(gossip_link_count(world->nodes[i].gossip), OVERLAY_HIDDEN, OVERLAY_HIDDEN_HIGH);
    story_end(world);
}

/* An author of an earlier release does not pace itself. Its entries arrive, and its link stays. */
static void a_thousand_entries_a_second(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_open(world, 52, 2);
    world_pin(world, 0, 1), world_pin(world, 1, 0);
    world_start(world, 0), world_start(world, 1);
    world_run(world, 10 * SECONDS);
    for (size_t i = 0; i < 5000; i++) {
        world_publish_all(world, 0, 300);
        world_run(world, 1);
    }
    assert_true(world_run_until(world, check_converged, 30 * SECONDS));
    assert_int_equal(world->nodes[1].notices[NOTICE_PEER_RATE], 0);
    story_end(world);
}

int test_many(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_hundred_logs_from_one),
                                       cmocka_unit_test(a_thousand_entries_a_second),
                                       cmocka_unit_test(more_nodes_than_links),
                                       cmocka_unit_test(a_listener_serves_everybody),
                                       cmocka_unit_test(a_centre_sheds_nobody),
                                       cmocka_unit_test(who_only_dials_keeps_four_links),
                                       cmocka_unit_test(partners_of_a_centre_may_write_at_once)};
    return cmocka_run_group_tests_name("many", tests, NULL, NULL);
}
