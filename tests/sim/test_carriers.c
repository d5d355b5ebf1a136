/* Nodes 0 to 2 listen and carry; the others only dial out. PROTOCOL.md 7.5 and 7.6 */
#include "gossip/core/carriers.h"
#include "tests/sim/hostile.h"
#include "tests/sim/story.h"

#include <stdcountof.h>

enum { CARRIERS = 3, AUTHOR = CARRIERS, READER, BYSTANDER, NODES };

static struct world *carried_open(uint64_t seed, size_t count) {
    struct world *world = &story_world;
    world_open(world, seed, CARRIERS);
    world->hidden = world->carrying = true;
    while (world->count < count) (void)world_add(world);
    for (size_t i = 0; i < count * count; i++)
        if (i / count != i % count) world_pin(world, i / count, i % count);
    for (size_t i = 0; i < count; i++) world_start(world, i);
    world_run(world, 20 * SECONDS);
    for (size_t i = 0; i < count; i++) world_carriers_name(world, i, 0, CARRIERS);
    world_run(world, 10 * SECONDS);
    return world;
}

static uint64_t red(struct world *world, size_t author, uint32_t reader, size_t bytes) {
    enum err err;
    const uint64_t seq = world_publish_to(world, author, &reader, 1, CARRIAGE_DIRECT, bytes, &err);
    assert_int_equal(err, OK);
    return seq;
}

static bool holds(const struct world *world, size_t node, uint64_t seq) {
    return disk_payload_here(&world->nodes[node].disk, world->nodes[AUTHOR].identity.node_id, seq);
}

static bool holds_within(struct world *world, size_t node, uint64_t seq, uint64_t ms) {
    for (const uint64_t end_ms = world->now_ms + ms; world->now_ms < end_ms && !holds(world, node, seq);) world_run(world, 20);
    return holds(world, node, seq);
}

static size_t holders(const struct world *world, uint64_t seq) {
    size_t count = 0;
    for (size_t i = 0; i < world->count; i++) count += holds(world, i, seq);
    return count;
}

static struct gossip_route route(const struct world *world) {
    return gossip_route(world->nodes[READER].gossip, world->nodes[AUTHOR].identity.node_id);
}

static void a_pipe_carries_and_closes(void **) {
    struct world *world = carried_open(61, NODES);
    uint64_t forgotten;
    const uint64_t small = red(world, AUTHOR, READER, 100), large = red(world, AUTHOR, READER, 250000);
    assert_true(holds_within(world, READER, small, 2 * SECONDS));
    assert_true(holds_within(world, READER, large, 10 * SECONDS));
    assert_true(world_reads(world, READER, AUTHOR, large) && route(world).open);
    world_run(world, 30 * SECONDS);
    assert_int_equal(holders(world, small) + holders(world, large), 4);
    assert_int_equal(gossip_direct_count(world->nodes[AUTHOR].gossip, &forgotten), 0);
    assert_true(route(world).worked && !route(world).open);
    assert_null(world->nodes[AUTHOR].pipes);
    assert_null(world->nodes[READER].pipes);
    assert_int_equal(world->pipes_broken, 0);
    story_end(world);
}

static void carriers_die_in_the_midst(void **) {
    struct world *world = carried_open(62, NODES);
    world->nodes[READER].line_bytes_per_s = 40000;
    const uint64_t seq = red(world, AUTHOR, READER, 250000);
    for (int deaths = 0; deaths < 2; deaths++) {
        for (size_t i = 0; i < 500 && !route(world).open; i++) world_run(world, 20);
        world_run(world, 2 * SECONDS);
        assert_true(route(world).open && !holds(world, READER, seq));
        world_crash(world, world_node_of(world, route(world).via));
        world_run(world, 100);
    }
    assert_true(holds_within(world, READER, seq, 30 * SECONDS));
    assert_int_equal(holders(world, seq), 2);
    story_end(world);
}

static void nobody_carries_against_a_setting(void **) {
    for (size_t refusing = 0; refusing < 3; refusing++) {
        struct world *world = carried_open(63, NODES);
        world->nodes[AUTHOR].uses_none = refusing == 0;
        world->nodes[READER].uses_none = refusing == 1;
        for (size_t i = 0; i < CARRIERS; i++) world->nodes[i].serves_none = refusing == 2;
        for (size_t i = 0; i < NODES; i++) world_terms_tell(world, i);
        const uint64_t seq = red(world, AUTHOR, READER, 100);
        assert_false(holds_within(world, READER, seq, 3 * MINUTES));
        assert_in_range(world->pipes_made, 1, 60); /* ever more seldom */
        story_end(world);
    }
}

/* The reader is away, the author hands the payload to all three and goes, and the reader comes back. */
static uint64_t left_with_carriers(struct world *world, bool recalled) {
    world_crash(world, READER);
    const uint64_t seq = red(world, AUTHOR, READER, 50000);
    world_run(world, 3 * SECONDS);
    for (size_t i = 0; i < CARRIERS; i++) world_hand(world, AUTHOR, seq, i, true);
    world_run(world, 3 * SECONDS);
    assert_int_equal(holders(world, seq), 1 + CARRIERS);
    if (recalled) assert_true(world_recall(world, AUTHOR, seq));
    world_run(world, SECONDS);
    world_crash(world, AUTHOR);
    world_start(world, READER);
    return seq;
}

static void carriers_keep_for_a_late_reader(void **) {
    struct world *world = carried_open(64, NODES);
    const uint64_t seq = left_with_carriers(world, false);
    /* The bystander pretends that the epoch is its own, so that its core asks. It has no key, and so no ticket. */
    world_step(world, BYSTANDER,
               &(struct event){.kind = EVENT_EPOCH,
                               .epoch = {.node_id = world->nodes[AUTHOR].identity.node_id, .seq = seq - 1, .readable = true}});
    assert_true(holds_within(world, READER, seq, 10 * SECONDS));
    assert_false(holds_within(world, BYSTANDER, seq, MINUTES));
    world_start(world, AUTHOR);
    world_run(world, 10 * SECONDS);
    for (size_t i = 0; i < CARRIERS; i++) world_hand(world, AUTHOR, seq, i, false);
    world_run(world, 30 * SECONDS);
    assert_int_equal(holders(world, seq), 2);
    story_end(world);
}

static void a_recall_reaches_the_carriers(void **) {
    struct world *world = carried_open(65, NODES);
    const uint64_t seq = left_with_carriers(world, true);
    assert_false(holds_within(world, READER, seq, MINUTES));
    assert_int_equal(holders(world, seq), 0);
    story_end(world);
}

/* Two of the three misbehave, and each of them is once the honest one. */
static void hostile_carriers_only_delay(void **) {
    for (enum hostile_kind kind = HOSTILE_COUNT + 1; kind < HOSTILE_END; kind++)
        for (size_t honest = 0; honest < CARRIERS; honest++) {
            struct world *world = carried_open(66 + honest, NODES);
            for (size_t i = 0; i < CARRIERS; i++)
                if (i != honest) hostile_make(world, i, kind);
            const uint64_t piped = red(world, AUTHOR, READER, 200000);
            if (!holds_within(world, READER, piped, MINUTES)) fail_msg("no pipe, with carriers that %s", hostile_name(kind));
            if (honest != 0) assert_true(world->pipes_made > 2); /* the first pipe has failed */
            world_run(world, SECONDS);
            const uint64_t kept = left_with_carriers(world, false);
            if (!holds_within(world, READER, kept, 3 * MINUTES)) fail_msg("no fetch, with carriers that %s", hostile_name(kind));
            assert_true(world_reads(world, READER, AUTHOR, piped) && world_reads(world, READER, AUTHOR, kept));
            assert_int_equal(holders(world, piped), 2);
            story_end(world);
        }
}

/* More readers than a node has pipes: each pipe gives way when it is done. */
static void eighty_readers_through_pipes(void **) {
    struct world *world = carried_open(69, READER + 80);
    uint32_t readers[80];
    enum err err;
    for (uint32_t i = 0; i < countof(readers); i++) readers[i] = READER + i;
    const uint64_t seq = world_publish_to(world, AUTHOR, readers, countof(readers), CARRIAGE_DIRECT, 100, &err);
    for (size_t i = 0; i < 100 && holders(world, seq) < 1 + countof(readers); i++) world_run(world, 200);
    assert_int_equal(holders(world, seq), 1 + countof(readers));
    story_end(world);
}

/* One carrier misbehaves, while nodes crash, lines break and everybody writes to everybody. In the end each reader has its
   blocks. */
static void random_faults(void **) {
    for (uint64_t seed = 70; seed < 82; seed++) {
        struct world *world = carried_open(seed, NODES + 2);
        hostile_make(world, seed % CARRIERS, (enum hostile_kind)(HOSTILE_COUNT + 1 + seed % 4));
        world->loss_per_million = seed % 2 ? 3000 : 0;
        for (int step = 0; step < 40; step++) {
            const size_t one = random_below(&world->random, world->count), other = random_below(&world->random, world->count);
            const uint64_t what = random_below(&world->random, 6);
            if (!world->nodes[one].gossip)
                world_start(world, one);
            else if (what == 0)
                world_crash(world, one);
            else if (what == 1)
                world_reset(world, one, other);
            else if (one >= CARRIERS && other >= CARRIERS && one != other && world_may_publish(world, one))
                (void)red(world, one, (uint32_t)other, what == 2 ? 150000 : 100);
            world_run(world, random_below(&world->random, 1500));
        }
        world->loss_per_million = 0;
        for (size_t i = 0; i < world->count; i++)
            if (!world->nodes[i].gossip) world_start(world, i);
        world_run(world, 4 * MINUTES);
        for (size_t author = CARRIERS; author < world->count; author++)
            for (uint64_t seq = 1; seq <= world->ledger.logs[author].count; seq++) {
                const struct ledger_row *row = world_ledger(world, author, seq);
                if (row && row->reader_count > 0 && !world_reads(world, row->readers[0], author, seq))
                    fail_msg("seed %d: block %d of node %zu has not arrived", (int)seed, (int)seq, author);
            }
        story_end(world);
    }
}

int test_carriers(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pipe_carries_and_closes),        cmocka_unit_test(carriers_die_in_the_midst),
        cmocka_unit_test(nobody_carries_against_a_setting), cmocka_unit_test(carriers_keep_for_a_late_reader),
        cmocka_unit_test(a_recall_reaches_the_carriers),    cmocka_unit_test(hostile_carriers_only_delay),
        cmocka_unit_test(eighty_readers_through_pipes),     cmocka_unit_test(random_faults)};
    return cmocka_run_group_tests_name("carriers", tests, nullptr, nullptr);
}
