/* Carriers, with real engines: in the community "net", a to c listen, and d to f only dial out. PROTOCOL.md 7.5 and 7.6 */
#include "gossip/records/level.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { F = E + 1 };
#define NOBODY "version: 1\ncarriers: []\n"

static struct world *community(uint64_t seed) {
    struct world *world = members_founded(3, C, seed);
    for (const char *name = "def"; *name; name++) (void)world_agency(world, (char[]){*name, 0}, false);
    members_admit(world, D, F);
    for (size_t node = D; node <= F; node++) world_must(world, node, "group follow net --tlp-max red");
    return world;
}

/* d's newest block with objects. */
static bool block_note(void *context, uint64_t seq, bool, struct bytes bytes) {
    struct entry entry;
    struct block_body body;
    assert_int_equal(entry_parse(&entry, bytes), OK);
    if (entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK && !block_has_keys(&body, seq))
        *(uint64_t *)context = seq;
    return true;
}

/* d publishes an indicator with so many bytes of description that do not compress. Returns the block's number. */
static uint64_t sized_publish(struct world *world, const char *value, size_t bytes, const char *label, const char *to) {
    static unsigned serial;
    SCOPED struct buf text = {0};
    const char *now = world_date(world, 0);
    uint64_t seq = 0;
    buf_put_format(&text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b6%03u\","
                   "\"created\":\"%.19s.000Z\",\"modified\":\"%.19s.000Z\",\"valid_from\":\"%s\",\"pattern_type\":\"stix\","
                   "\"pattern\":\"[domain-name:value = '%s']\",\"description\":\"",
                   ++serial, now, now, now, value);
    for (size_t i = 0; i < bytes; i++) buf_put_u8(&text, i % 8 == 7 ? ' ' : (uint8_t)('a' + random_below(&world->random, 26)));
    buf_put_raw(&text, "\"}", 3);
    world_must(world, D, "publish %s --tlp %s --to %s", world_file(world, "sized.json", (const char *)text.data), label, to);
    assert_int_equal(store_entries(world->nodes[D].engine->store, world->nodes[D].engine->node_id, 1, block_note, &seq), OK);
    return seq;
}

/* The running nodes other than d that have this payload of d, as "abc". */
static const char *holders(const struct world *world, uint64_t seq) {
    static char names[WORLD_NODES_MAX + 1];
    static uint8_t author[NODE_ID_BYTES];
    size_t count = 0;
    if (world->nodes[D].engine) memcpy(author, world->nodes[D].engine->node_id, NODE_ID_BYTES);
    for (size_t i = 0; i < world->node_count; i++)
        if (i != D && world->nodes[i].engine && store_payload_exists(world->nodes[i].engine->store, author, seq))
            names[count++] = (char)('a' + i);
    names[count] = 0;
    return names;
}

static const char *why(struct world *world, const char *value) {
    char id[80];
    (void)snprintf(id, sizeof id, "%s", world_id(world, D, value));
    return world_must(world, D, "why %s e", id);
}

#define assert_has(text, part)                                                                                                     \
    do {                                                                                                                           \
        if (!strstr(text, part)) fail_msg("no '%s' in: %s", part, world_said(world));                                              \
    } while (0)

static void test_red_passes_a_pipe(void **) {
    struct world *world = community(301);
    assert_says(world, D, "peers --carriers", "admin of net");
    const uint64_t seq = sized_publish(world, "red.example", 60000, "red", "e");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, E, "red.example"));
    assert_says(world, D, "peers", "through ");
    assert_has(why(world, "red.example"), "none may keep it; the link runs through ");
    world_sleep(world, 20 * MINUTE);
    assert_string_equal(holders(world, seq), "e");
    assert_silent(world, D, "matter --json", "problem-no-path");
    world_must(world, D, "recall %s --reason wrong", world_id(world, D, "red.example"));
    world_run(world, 5 * SECOND);
    assert_false(world_finds(world, E, "red.example"));
    world_close(world);
}

static void test_a_feed_is_nobody_elses_business(void **) {
    struct world *world = community(302);
    const uint64_t large = sized_publish(world, "large.example", 60000, "amber", "e");
    const uint64_t small = sized_publish(world, "small.example", 100, "amber", "e");
    const uint64_t most = sized_publish(world, "most.example", 60000, "amber", "a,b,e");
    world_run(world, MINUTE);
    assert_true(world_finds(world, E, "large.example"));
    assert_string_equal(holders(world, large), "e");
    assert_string_equal(holders(world, small), "abcef");
    assert_string_equal(holders(world, most), "abcef");
    assert_has(why(world, "large.example"), "none was asked to keep it");
    world_close(world);
}

static void test_a_reader_that_uses_no_carrier_gets_a_feed(void **) {
    struct world *world = community(311);
    for (const char *name = "abc"; *name; name++) world_must(world, E, "trust third-country %c", *name);
    world_run(world, 5 * SECOND);
    assert_says(world, E, "peers --carriers", "Nobody carries for us");
    (void)sized_publish(world, "large.example", 60000, "amber", "e");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, E, "large.example"));
    world_close(world);
}

static void test_a_list_covers_sightings(void **) {
    struct world *world = community(312);
    uint64_t before = 0, seq = 0;
    members_policy_set(world, D, "version: 1\ncarriers: [b]\n");
    world_publish(world, E, "seen.example", "amber", "d");
    world_run(world, 5 * SECOND);
    assert_int_equal(store_entries(world->nodes[D].engine->store, world->nodes[D].engine->node_id, 1, block_note, &before), OK);
    world_must(world, D, "sighting seen.example --seen");
    world_run(world, MINUTE);
    assert_int_equal(store_entries(world->nodes[D].engine->store, world->nodes[D].engine->node_id, 1, block_note, &seq), OK);
    assert_true(seq > before);
    assert_string_equal(holders(world, seq), "e");
    world_close(world);
}

static void test_carriers_keep_for_a_late_reader(void **) {
    struct world *world = community(303);
    world_stop(world, E);
    const uint64_t amber = sized_publish(world, "amber.example", 60000, "amber", "e");
    const uint64_t strict = sized_publish(world, "strict.example", 60000, "amber+strict", "e");
    const uint64_t recalled = sized_publish(world, "recalled.example", 60000, "amber", "e");
    world_run(world, 10 * SECOND);
    assert_string_equal(holders(world, amber), "abc");
    assert_string_equal(holders(world, recalled), "abc");
    assert_string_equal(holders(world, strict), "");
    assert_false(world_holds(world, A, "amber.example"));
    assert_has(why(world, "amber.example"), "asked to keep it, sealed: a, ");
    world_must(world, D, "recall %s --reason wrong", world_id(world, D, "recalled.example"));
    world_run(world, 10 * SECOND);
    assert_string_equal(holders(world, recalled), "");
    for (size_t node = A; node <= D; node++) world_crash(world, node);
    world_start(world, B);
    world_start(world, E);
    world_run(world, MINUTE);
    assert_true(world_finds(world, E, "amber.example"));
    assert_false(world_finds(world, E, "strict.example") || world_finds(world, E, "recalled.example"));
    for (size_t node = A; node <= D; node++) world_start(world, node);
    world_sleep(world, 7 * MINUTE);
    assert_true(world_finds(world, E, "strict.example"));
    assert_string_equal(holders(world, amber), "e");
    world_must(world, A, "ledger verify");
    world_close(world);
}

static void test_no_carrier_is_a_centre(void **) {
    struct world *world = community(304);
    const size_t late = world_agency(world, "g", true);
    members_admit(world, late, late);
    assert_silent(world, E, "peers --carriers --json", "{\"agency\":\"g\",\"carries\":true");
    world_crash(world, A);
    world_publish(world, D, "first.example", "red", "e");
    world_run(world, 15 * SECOND);
    assert_true(world_finds(world, E, "first.example"));
    world_crash(world, B);
    world_run(world, MINUTE);
    world_sleep(world, 15 * MINUTE);
    world_publish(world, E, "second.example", "red", "f");
    world_run(world, 3 * SECOND);
    assert_true(world_finds(world, F, "second.example"));
    assert_says(world, E, "peers --carriers --json", "{\"agency\":\"g\",\"carries\":true");
    world_close(world);
}

static void test_a_list_excludes_all_others(void **) {
    struct world *world = community(305);
    members_policy_set(world, D, "version: 1\ncarriers: [b]\n");
    world_stop(world, E);
    const uint64_t seq = sized_publish(world, "small.example", 100, "green", "e");
    world_run(world, 10 * SECOND);
    assert_string_equal(holders(world, seq), "b");
    world_stop(world, B);
    world_start(world, E);
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, E, "small.example"));
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, E, "small.example"));
    members_policy_set(world, D, "version: 1\ncarriers: everybody\n");
    const uint64_t large = sized_publish(world, "large.example", 60000, "amber", "e");
    world_run(world, 10 * SECOND);
    assert_string_equal(holders(world, large), "abcef");
    world_close(world);
}

static void test_without_a_path_both_ends_have_a_matter(void **) {
    struct world *world = community(306);
    members_policy_set(world, E, NOBODY);
    world_publish(world, D, "red.example", "red", "e");
    world_run(world, 10 * SECOND);
    world_sleep(world, 20 * MINUTE);
    assert_false(world_finds(world, E, "red.example"));
    assert_says(world, D, "matter --json", "problem-no-path");
    assert_says(world, E, "matter --json", "problem-no-source");
    assert_says(world, E, "peers", "under any label");
    members_policy_set(world, E, "version: 1\n");
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, E, "red.example"));
    assert_silent(world, D, "matter --json", "problem-no-path");
    assert_silent(world, E, "matter --json", "problem-no-source");
    world_close(world);
}

static void test_a_listener_refuses_to_carry(void **) {
    struct world *world = community(307);
    world_stop(world, E);
    const uint64_t seq = sized_publish(world, "amber.example", 60000, "amber", "e");
    world_run(world, 10 * SECOND);
    world_must(world, A, "config set carry_for []");
    world_stop(world, A);
    world_start(world, A);
    world_run(world, 2 * MINUTE);
    assert_string_equal(holders(world, seq), "bc");
    assert_silent(world, D, "peers --carriers", "admin of net");
    members_policy_set(world, D, "version: 1\ncarriers: [a]\n");
    assert_says(world, D, "peers --carriers", "refuses unless its carry_for names us");
    world_close(world);
}

static void test_an_upgrade_adds_no_holder(void **) {
    struct world *world = community(308);
    world_announce(world, E, WORLD_LEVEL_0);
    const uint64_t seq = sized_publish(world, "amber.example", 60000, "amber", "e");
    world_run(world, 10 * SECOND);
    assert_string_equal(holders(world, seq), "abcef"); /* as before: it could fetch from no carrier */
    assert_true(world_finds(world, E, "amber.example"));
    assert_silent(world, D, "matter --json", "trust-carriers");
    world_announce(world, E, WORLD_CURRENT);
    assert_says(world, E, "matter --json", "trust-carriers");
    assert_says(world, E, "status", "carriers: []");
    world_close(world);
}

/* A pipe would tell the carrier that d and e have something to do with each other. */
static void test_a_hidden_group_passes_only_its_admin(void **) {
    struct world *world = community(309);
    world_must(world, D, "group create quiet --hidden --admins c");
    world_run(world, 10 * SECOND);
    world_must(world, D, "group add quiet e");
    world_run(world, 10 * SECOND);
    world_stop(world, C);
    world_publish(world, D, "red.example", "red", "e");
    world_run(world, MINUTE);
    assert_false(world_finds(world, E, "red.example"));
    world_start(world, C);
    world_run(world, MINUTE);
    assert_true(world_finds(world, E, "red.example"));
    world_close(world);
}

/* No epoch is larger than the smallest. Notes the newest slots payload. */
static bool slots_note(void *context, uint64_t seq, bool, struct bytes bytes) {
    struct entry entry;
    struct block_body body;
    assert_int_equal(entry_parse(&entry, bytes), OK);
    if (entry.type == ENTRY_EPOCH) assert_int_equal(entry.body.size, EPOCH_HEAD_BYTES + EPOCH_SLOTS_MIN * EPOCH_SLOT_BYTES);
    if (entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK && block_has_slots(&body, seq))
        *(uint64_t *)context = seq;
    return true;
}

/* What everybody keeps for ever does not grow with the readers. A member of level 0, and one that was away, read all the same. */
static void test_slots_of_many_readers_expire(void **) {
    enum { LAST = 17 };
    struct world *world = members_founded(LAST + 1, LAST, 310);
    uint64_t seq = 0;
    world_announce(world, LAST, WORLD_LEVEL_0);
    world_stop(world, E);
    (void)sized_publish(world, "all.example", 100, "green", "group:net");
    assert_int_equal(store_entries(world->nodes[D].engine->store, world->nodes[D].engine->node_id, 1, slots_note, &seq), OK);
    world_run(world, 5 * SECOND);
    for (size_t node = A; node <= LAST; node++) assert_true(node == E || world_finds(world, node, "all.example"));
    world_announce(world, LAST, WORLD_CURRENT);
    assert_int_equal(strlen(holders(world, seq)), LAST - 1);
    world_sleep(world, 3 * DAY);
    assert_in_range(strlen(holders(world, seq)), 2, LEVEL_CARRIERS_MAX);
    world_start(world, E);
    world_run(world, MINUTE);
    assert_true(world_finds(world, E, "all.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_red_passes_a_pipe),
                                       world_test(test_a_feed_is_nobody_elses_business),
                                       world_test(test_a_reader_that_uses_no_carrier_gets_a_feed),
                                       world_test(test_a_list_covers_sightings),
                                       world_test(test_carriers_keep_for_a_late_reader),
                                       world_test(test_no_carrier_is_a_centre),
                                       world_test(test_a_list_excludes_all_others),
                                       world_test(test_without_a_path_both_ends_have_a_matter),
                                       world_test(test_a_listener_refuses_to_carry),
                                       world_test(test_an_upgrade_adds_no_holder),
                                       world_test(test_a_hidden_group_passes_only_its_admin),
                                       world_test(test_slots_of_many_readers_expire)};
    return cmocka_run_group_tests_name("carriers", tests, nullptr, nullptr);
}
