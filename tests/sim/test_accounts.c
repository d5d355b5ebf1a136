#include "tests/sim/story.h"

#include "gossip/core/core.h"

/* Tests the limits on the disk and processor time that each agency may cost a node. Node 1 enforces them; node 0 reaches them. */

#define ENTRY_BYTES 270 /* size of a BLOCK entry */

static struct gossip *core(struct world *world) { return world->nodes[1].gossip; }

static struct peer *peer_of(struct world *world, size_t node) {
    return peers_find(&core(world)->peers, world->nodes[node].identity.node_id);
}

static struct gossip_account account_of(struct world *world, size_t node) {
    struct gossip_account account;
    gossip_account(core(world), peer_of(world, node)->member, &account);
    return account;
}

static uint64_t behind(struct world *world, size_t author) {
    const uint8_t *id = world->nodes[author].identity.node_id;
    return disk_head(&world->nodes[author].disk, id) - disk_head(&world->nodes[1].disk, id);
}

static void publish_slowly(struct world *world, size_t node, size_t count) {
    for (size_t i = 0; i < count; i++) {
        world_publish_all(world, node, 100);
        world_run(world, 100);
    }
}

/* Charges node 0's agency until only `bytes` of its daily allowance of log entries are left. It refills by ten bytes a second. */
static void entries_left(struct world *world, uint64_t bytes) {
    core(world)->limits.entry_bytes = 864000;
    const struct gossip_cost cost = {.entry_bytes = 864000 - bytes - account_of(world, 0).used.entry_bytes};
    gossip_charge(core(world), world->nodes[0].identity.node_id, cost);
}

static void time_spend(struct world *world) {
    core(world)->limits.work_us = 1000000;
    gossip_charge(core(world), world->nodes[0].identity.node_id, (struct gossip_cost){.work_us = 1500000});
}

/* The log of an agency that has exceeded its allowance is fetched slowly, even from a relay. Other agencies are not delayed, and in
   the end nothing is lost. */
static void a_flood_is_fetched_slowly(void **state) {
    struct world *world = &story_world;
    uint64_t payloads;
    (void)state;
    world_mesh(world, 301, 3);
    publish_slowly(world, 0, 1);
    entries_left(world, 5 * ENTRY_BYTES);
    publish_slowly(world, 0, 30);
    publish_slowly(world, 2, 30);
    world_run(world, 5 * SECONDS);
    assert_in_range(behind(world, 0), 20, 26);
    assert_int_equal(behind(world, 2), 0);
    assert_true(account_of(world, 0).entries_spent);
    assert_false(account_of(world, 2).entries_spent);
    assert_false(gossip_caught_up(core(world)));
    assert_true(gossip_entries_here(core(world), &payloads));
    world_run(world, 30 * MINUTES);
    assert_int_equal(behind(world, 0), 0);
    assert_false(account_of(world, 0).entries_spent);
    assert_true(gossip_caught_up(core(world)));
    assert_int_equal(peer_of(world, 0)->misdeeds + peer_of(world, 2)->misdeeds, 0);
    story_end(world);
}

static uint64_t charged_for_old_entry(struct world *world) {
    const struct entry old = {.type = ENTRY_STATEMENT, .size = 5000, .time_ms = core(world)->now_ms - 2 * DAYS};
    const uint64_t before = account_of(world, 0).used.entry_bytes;
    account_entry(core(world), peer_of(world, 0), &old);
    return account_of(world, 0).used.entry_bytes - before;
}

/* Entries dated on earlier days do not count against the daily allowance, so that a node can catch up. The disk quota still limits
   backdated entries. */
static void history_is_free_up_to_the_quota(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_mesh(world, 302, 2);
    entries_left(world, 100000);
    core(world)->payload_quota_bytes = account_of(world, 0).entry_bytes + 12000;
    assert_int_equal(charged_for_old_entry(world), 0);
    assert_int_equal(charged_for_old_entry(world), 0);
    assert_int_equal(charged_for_old_entry(world), 5000);
    story_end(world);
}

/* The node that exceeded its agency's allowance waits longer than the refill takes, so that the agency's other nodes can use it
   first. */
static void the_flooding_log_waits_longest(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_mesh(world, 303, 2);
    entries_left(world, 0);
    const struct entry entry = {.type = ENTRY_STATEMENT, .size = 600, .time_ms = core(world)->now_ms};
    account_entry(core(world), peer_of(world, 0), &entry);
    const struct peer sibling = {.member = peer_of(world, 0)->member};
    assert_false(account_takes_entries(core(world), &sibling));
    world_run(world, 90 * SECONDS);
    assert_true(account_takes_entries(core(world), &sibling));
    assert_false(account_takes_entries(core(world), peer_of(world, 0)));
    story_end(world);
}

/* Objects and their index count against the disk quota. When it is full, payloads are refused but entries still arrive; freed space
   is used again. */
static void objects_fill_the_disk(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_mesh(world, 304, 2);
    const uint8_t *id = world->nodes[0].identity.node_id;
    core(world)->limits.disk_bytes = 4 << 20;
    gossip_stored(core(world), id, (struct gossip_stored){.object_bytes = 4 << 20});
    publish_slowly(world, 0, 3);
    world_run(world, 30 * SECONDS);
    assert_int_equal(behind(world, 0), 0);
    assert_int_equal(account_of(world, 0).payloads_refused, 3);
    gossip_stored(core(world), id, (struct gossip_stored){0});
    world_run(world, 30 * SECONDS);
    assert_int_equal(account_of(world, 0).payloads_refused, 0);
    assert_true(disk_payload_here(&world->nodes[1].disk, id, disk_head(&world->nodes[1].disk, id)));
    story_end(world);
}

/* An agency that has used up its allowances of entries and processor time can still revoke its node at once. */
static void a_revocation_passes(void **state) {
    struct world *world = &story_world;
    static const uint8_t nothing[HASH_BYTES];
    struct identity revoked;
    struct buf message = {0};
    (void)state;
    world_mesh(world, 305, 2);
    entries_left(world, 0);
    time_spend(world);
    identity_make(&revoked, 305, 0, WORLD_EPOCH_MS, false);
    for (int i = 0; i < 2; i++) {
        if (i == 0) identity_renew(&revoked, world_wall_ms(world, 0));
        if (i == 1) identity_revoke(&revoked, 0, nothing, world_wall_ms(world, 0));
        buf_clear(&message);
        wire_chain(&message, revoked.agency_id, bytes_of_buf(&revoked.chain));
        assert_true(world_inject(world, 0, 1, bytes_of_buf(&message)));
        world_run(world, 1 * SECONDS);
    }
    assert_true(peer_of(world, 0)->node->revoked);
    identity_free(&revoked);
    buf_free(&message);
    story_end(world);
}

/* Node 0 sends a chain of node 2's agency that its root keys have overruled. Returns what that was charged to the sender. */
static uint64_t overruled_send(struct world *world, uint32_t variant) {
    struct identity other;
    struct buf message = {0};
    const uint64_t before = account_of(world, 0).used.work_us;
    identity_make(&other, 306, 2, WORLD_EPOCH_MS, false);
    identity_node_add(&other, variant, WORLD_EPOCH_MS);
    wire_chain(&message, other.agency_id, bytes_of_buf(&other.chain));
    assert_true(world_inject(world, 0, 1, bytes_of_buf(&message)));
    world_run(world, 500);
    identity_free(&other);
    buf_free(&message);
    const uint64_t after = account_of(world, 0).used.work_us;
    return after > before ? after - before : 0;
}

/* A replayed certificate chain is verified only once, at its sender's cost. A sender with no processor allowance left gets one
   chain verified per minute. */
static void replayed_chains_cost_their_sender_once(void **state) {
    struct world *world = &story_world;
    (void)state;
    world_mesh(world, 306, 3);
    identity_rotate(&world->nodes[2].identity, 306, 2, 1, world_wall_ms(world, 2));
    for (size_t node = 0; node < 3; node++) world_learn_chain(world, node, 2);
    world_run(world, 30 * SECONDS);
    const uint64_t subject_us = account_of(world, 2).used.work_us;
    assert_true(overruled_send(world, 70) > 0);
    assert_int_equal(overruled_send(world, 70), 0);
    assert_int_equal(account_of(world, 2).used.work_us, subject_us);
    time_spend(world);
    assert_true(overruled_send(world, 71) > 0);
    assert_int_equal(overruled_send(world, 72), 0);
    world_run(world, 90 * SECONDS);
    assert_true(overruled_send(world, 72) > 0);
    story_end(world);
}

/* An allowance refills by the same amount however often it is charged. */
static void the_refill_loses_nothing(void **state) {
    struct allowance allowance = {0};
    (void)state;
    allowance_charge(&allowance, 1000, 5, 1000);
    assert_true(allowance_spent(&allowance, 1000, 5));
    for (uint64_t ms = 5; ms <= 6 * HOURS + 5; ms += SECONDS) allowance_charge(&allowance, 1000, ms, 0);
    assert_int_equal(allowance_used(&allowance, 1000, 6 * HOURS + 5), 750);
    assert_true(allowance_strained(&allowance, 1000, 6 * HOURS + 5));
    assert_false(allowance_strained(&allowance, 1000, 13 * HOURS));
    assert_int_equal(allowance_used(&allowance, 1ull << 50, 400 * DAYS), 0);
}

int test_accounts(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_flood_is_fetched_slowly),
        cmocka_unit_test(history_is_free_up_to_the_quota),
        cmocka_unit_test(the_flooding_log_waits_longest),
        cmocka_unit_test(objects_fill_the_disk),
        cmocka_unit_test(a_revocation_passes),
        cmocka_unit_test(replayed_chains_cost_their_sender_once),
        cmocka_unit_test(the_refill_loses_nothing),
    };
    return cmocka_run_group_tests_name("accounts", tests, NULL, NULL);
}
