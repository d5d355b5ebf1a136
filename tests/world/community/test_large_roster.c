/* Rosters of more than 256 rows: who may be in them, who is sent them, and a community of a thousand. */
#include "gossip/core/core.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/identity/agency_secret.h"
#include "node/identity/genesis.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include <cmocka.h>

static struct group_known *net_at(const struct world *world, size_t node) { return groups_of(world->nodes[node].engine)->list[0]; }

static size_t rows_at(const struct world *world, size_t node) { return net_at(world, node)->group->roster.member_count; }

/* a adds made-up agencies and removes them again, until the roster has so many rows. */
static void former_fill(struct world *world, size_t rows) {
    static struct group_change change;
    struct engine *engine = world->nodes[A].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    bool in_force;
    size_t at;
    change.count = rows - rows_at(world, A);
    random_bytes(&world->random, change.ids[0], change.count * AGENCY_ID_BYTES);
    for (change.kind = GROUP_ADD; change.kind <= GROUP_REMOVE; change.kind++)
        assert_int_equal(group_change_sign(engine, batch, net_at(world, A), &change, engine_wall_ms(engine), &at, &in_force), OK);
    assert_int_equal(group_keep(batch, net_at(world, A)), OK);
    store_commit(engine->store, batch, 0);
    world_must(world, A, "status");
    world_run(world, MINUTE);
}

/* Founds agencies whose nodes never start, and adds them to the group from a folder of their cards. */
static void cards_add(struct world *world, size_t count) {
    char folder[WORLD_DIR_BYTES + 80], name[80], fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    SCOPED struct buf list = {0}, card = {0};
    snprintf(folder, sizeof folder, "%s/teams", world->dir);
    assert_int_equal(mkdir(folder, 0700), 0);
    for (size_t i = 0; i < count; i++) {
        struct genesis genesis;
        snprintf(name, sizeof name, "team-%zu", i);
        const struct genesis_options options = {.agency_name = name, .now_ms = world_now_ms(world)};
        assert_int_equal(genesis_make(&genesis, &options, &world->random), OK);
        agency_fingerprint(fingerprint, genesis.agency.id);
        buf_put_format(&list, "%s\n", fingerprint);
        buf_clear(&card);
        assert_int_equal(card_armour(&card, bytes_of_buf(&genesis.card)), OK);
        snprintf(name, sizeof name, "%zu.card", i);
        assert_int_equal(dir_write(folder, name, bytes_of_buf(&card), 0600), OK);
        genesis_free(&genesis);
    }
    assert_int_equal(dir_write(folder, "list", bytes_of_buf(&list), 0600), OK);
    world_must(world, A, "group add net --cards %s --fingerprints %s/list", folder, folder);
    world_run(world, MINUTE);
}

static void test_row_257(void **state) {
    struct world *world = *state = world_open(4, 51);
    world_announce(world, B, WORLD_LEVEL_0);
    world_announce(world, D, WORLD_LEVEL_0);
    world_must(world, A, "group create net");
    world_must(world, A, "group add net b");
    former_fill(world, 256);
    assert_int_equal(rows_at(world, B), 256);
    assert_says(world, A, "matter", "has used 256 of its 256 rows");
    world_refused(world, A, "have not been heard yet: b.", "group add net c");
    world_announce(world, B, WORLD_CURRENT);
    assert_silent(world, A, "matter", "rows");
    world_refused(world, A, "have not been heard yet: d.", "group add net c d");
    world_must(world, A, "group add net c");
    world_run(world, MINUTE);
    assert_true(rows_at(world, B) == 257 && rows_at(world, C) == 257);
    world_refused(world, A, "have not been heard yet: d.", "group add net d");
    world_close(world);
}

/* The card of a newcomer says nothing of its level, and a member may go back to an earlier release. */
static void test_roster_waits_for_the_level(void **state) {
    struct world *world = *state = members_founded(3, B, 52);
    former_fill(world, 300);
    world_announce(world, C, WORLD_LEVEL_0);
    members_admit(world, C, C);
    world_run(world, 2 * MINUTE);
    assert_int_equal(rows_at(world, C), 1);
    assert_says(world, A, "matter", "do not get the roster of net");
    assert_non_null(strstr(world_said(world), "0.7.0: c"));
    world_announce(world, C, WORLD_CURRENT);
    world_run(world, 2 * MINUTE);
    assert_int_equal(rows_at(world, C), 301);
    assert_silent(world, A, "matter", "do not get the roster");
    world_announce(world, B, WORLD_LEVEL_0);
    const uint64_t version = net_at(world, B)->group->roster.version;
    world_must(world, A, "group close net");
    world_run(world, MINUTE);
    assert_int_equal(net_at(world, B)->group->roster.version, version);
    assert_says(world, B, "group show net --json", "\"state\":\"over\"");
    world_close(world);
}

static void admins_run(struct world *world, const char *line) {
    for (size_t admin = A; admin <= C; admin++) {
        world_must(world, admin, "%s", line);
        world_run(world, MINUTE);
    }
}

/* Three signatures of a full roster, each with its copy, would not fit into a statement. */
static void test_handover_of_a_full_roster(void **state) {
    struct world *world = *state = members_founded(5, D, 53);
    former_fill(world, LIMIT_GROUP_MEMBERS - 1);
    world_must(world, A, "group admins net a b c --threshold 3");
    world_run(world, MINUTE);
    admins_run(world, "group admins net d --threshold 1");
    assert_in_range(strlen(world_must(world, D, "group invite net")), 250000, 350000);
    world_must(world, D, "group add net %s", members_cards_file(world, E, E));
    members_join(world, D, E, E);
    world_run(world, 3 * MINUTE);
    assert_int_equal(rows_at(world, E), LIMIT_GROUP_MEMBERS);
    assert_says(world, E, "group show net --json", "\"admins\":[\"d\"]");
    assert_silent(world, D, "status", "cannot be sent");
    world_refused(world, D, "at most 2048 rows", "group add net %064d", 1);
    const size_t sibling = world_join(world, "--card %s/card --key %s/root.key", world_dir(world, B), world_dir(world, B));
    uint8_t secret[PRESHARED_BYTES];
    assert_true(agency_secret_get(secret, world_dir(world, B)) == OK &&
                agency_secret_replace(world_dir(world, sibling), secret) == OK);
    world_must(world, B, "trust update %s", world_file(world, "new.card", world_must(world, sibling, "card")));
    world_stop(world, D);
    world_start(world, sibling);
    world_run(world, 3 * MINUTE);
    assert_int_equal(rows_at(world, sibling), LIMIT_GROUP_MEMBERS);
    world_close(world);
}

/* A thousand members with COMITY_LONG=1. */
static void test_many_members(void **state) {
    struct world *world = *state = members_founded(2, B, 54);
    const size_t count = getenv("COMITY_LONG") ? 1000 : 300;
    cards_add(world, count);
    former_fill(world, 1100);
    world_must(world, B, "group follow net");
    world_run(world, 10 * SECOND);
    assert_int_equal(gossip_agency_count(world->nodes[B].engine->gossip), count + 2);
    world_stop(world, B);
    world_start(world, B);
    assert_int_equal(rows_at(world, B), 1100);
    assert_says(world, B, "group show net", "team-299");
    world_publish(world, B, "to-all-members.example", "amber", "group:net");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, A, "to-all-members.example"));
    world_close(world);
}

static size_t agencies_heard(const struct world *world, size_t node) {
    const struct links *links = &world->nodes[node].engine->gossip->links;
    size_t most = 0;
    for (size_t i = 0; i < links->end; i++) most = MAX(most, links->list[i].number ? links->list[i].peer_agency_count : 0);
    return most;
}

/* a trusts more agencies than TAGS to a node of level 0 may name. b still gets c's log from it. */
static void test_tags_to_level_0(void **state) {
    struct world *world = *state = world_open(3, 55);
    world_cut(world, B, C);
    for (size_t i = 0; i < LIMIT_TAGS_LEVEL_0; i++) {
        struct genesis genesis;
        const struct genesis_options options = {.agency_name = "stranger", .now_ms = world_now_ms(world)};
        assert_int_equal(genesis_make(&genesis, &options, &world->random), OK);
        struct event event = {.kind = EVENT_TRUST, .trust.chain = bytes_of_buf(&genesis.chain)};
        assert_int_equal(engine_step(world->nodes[A].engine, &event), OK);
        genesis_free(&genesis);
    }
    world_announce(world, B, WORLD_LEVEL_0);
    assert_int_equal(agencies_heard(world, B), 3);
    assert_int_equal(agencies_heard(world, C), LIMIT_TAGS_LEVEL_0 + 3);
    world_publish(world, C, "through-a.example", "amber", "b");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "through-a.example"));
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {
        world_test(test_row_257),
        world_test(test_roster_waits_for_the_level),
        world_test(test_handover_of_a_full_roster),
        world_test(test_many_members),
        world_test(test_tags_to_level_0),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
