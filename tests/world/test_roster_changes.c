/* What a followed group's additions and removals do at a member: to its open publications, its blocking exports and its matters. */
#include "node/control/items_body.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define BLOCKED "export list --tlp-max amber"

/* At b. Null: to all. */
static void publication_begin(struct asker *out, struct world *world, const char *to) {
    struct buf names = {0};
    if (to) pack_write_str(&names, bytes_of_text(to));
    const struct ask_publish ask = {
        .tlp = TLP_AMBER, .to_all = !to, .recipients = {to != NULL, bytes_of_buf(&names)}, .exit = POLICY_LOCAL};
    asker_of_principal(out, world, B, &(struct principal){.role = BY_LOGIN});
    (void)asker_text(out, FRAME_ASK_PUBLISH, ask_publish_schema(), &ask);
    assert_int_equal(out->err, OK);
    buf_free(&names);
}

static void item_send(struct asker *asker, unsigned number) {
    char id[64], text[160];
    struct buf body = {0}, said = {0};
    snprintf(id, sizeof id, "indicator--5d1f6c0a-7b38-4e92-a4c5-%012u", number);
    snprintf(text, sizeof text, "{\"type\":\"indicator\",\"id\":\"%s\",\"name\":\"item-%u\"}", id, number);
    const struct item item = {
        .type = bytes_of_text("indicator"), .id = bytes_of_text(id), .tlp = TLP_AMBER, .text = bytes_of_text(text)};
    assert_int_equal(items_body_put(&body, 0, &item, bytes_of(NULL, 0), bytes_of(NULL, 0)), OK);
    if (!asker_ask(asker, FRAME_ASK_ITEMS, bytes_of_buf(&body), &said)) fail_msg("item %u: %s", number, asker_said());
    buf_free(&body);
    buf_free(&said);
}

static void publication_end(struct asker *asker, enum err expected) {
    assert_int_equal(asker_do(asker, "publish commit", "{}"), expected);
    asker_close(asker);
    world_run(asker->world, 20 * SECOND);
}

/* c is removed and e added between two items. The first waits in an open block, which c must not get either. */
static void publication_goes_on(struct world *world, const char *to) {
    struct asker asker;
    publication_begin(&asker, world, to);
    item_send(&asker, 1);
    world_must(world, A, "group remove net c");
    members_admit(world, E, E);
    item_send(&asker, 2);
    publication_end(&asker, OK);
    assert_silent(world, C, "feed", "item-");
    for (size_t node = D; node <= E; node++) {
        assert_says(world, node, "feed", "item-1");
        assert_says(world, node, "feed", "item-2");
    }
    world_close(world);
}

static void test_publication_to_the_group(void **state) {
    struct world *world = *state = members_founded(5, D, 1);
    world_must(world, B, "trust accept c"); /* so it is not suspended, and only the roster keeps it out */
    publication_goes_on(world, "group:net");
}

static void test_publication_to_all(void **state) { publication_goes_on(*state = members_founded(5, D, 2), NULL); }

static void test_publications_that_end(void **state) {
    struct asker asker;
    struct world *world = *state = members_founded(5, D, 3);
    publication_begin(&asker, world, "group:net - d");
    item_send(&asker, 1);
    members_admit(world, E, E);
    publication_end(&asker, ERR_CLOSED);
    publication_begin(&asker, world, "c + d");
    item_send(&asker, 2);
    world_must(world, A, "group remove net c");
    world_run(world, 5 * SECOND);
    publication_end(&asker, ERR_CLOSED);
    publication_begin(&asker, world, "group:net");
    item_send(&asker, 3);
    world_must(world, A, "group remove net b");
    world_run(world, 5 * SECOND);
    publication_end(&asker, ERR_CLOSED);
    for (size_t node = A; node <= E; node++) assert_silent(world, node, "feed", "item-");
    world_close(world);
}

static void test_joined_before_added(void **state) {
    struct world *world = *state = members_founded(3, B, 4);
    members_join(world, A, C, C);
    world_run(world, 10 * SECOND);
    assert_says(world, C, "status", "waits until its admins add its card");
    assert_silent(world, C, "status", "is the network up");
    world_must(world, A, "group add net %s", members_cards_file(world, C, C));
    world_run(world, 3 * MINUTE);
    world_crash(world, A);
    world_crash(world, B);
    world_run(world, 10 * SECOND);
    assert_says(world, C, "status", "is the network up");
    world_close(world);
}

/* c is in two followed groups. Only the second removal suspends it, and its values stay out without a pin, and after a restart. */
static void test_two_groups(void **state) {
    struct world *world = *state = members_founded(3, C, 5);
    world_must(world, A, "group create other");
    world_must(world, A, "group add other b c");
    world_run(world, 10 * SECOND);
    world_must(world, B, "group follow other --tlp-max green");
    world_publish(world, C, "theirs.example", "green", "b");
    world_run(world, 10 * SECOND);
    world_must(world, A, "group remove net c");
    world_run(world, 10 * SECOND);
    assert_says(world, B, BLOCKED, "theirs.example");
    assert_silent(world, B, "matter", "has removed c");
    world_publish(world, B, "green.example", "green", "c");
    assert_int_equal(world_ask(world, B, "publish %s --tlp amber --to c", world_file(world, "c.txt", "amber.example\n")), 3);
    world_must(world, A, "group remove other c");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, C, "green.example"));
    world_refused(world, B, "suspended", "publish %s --tlp green --to c", world_file(world, "c.txt", "later.example\n"));
    assert_silent(world, B, BLOCKED, "theirs.example");
    assert_says(world, B, "why theirs.example export-blocking", "group.expelled");
    world_must(world, B, "trust remove c");
    assert_silent(world, B, BLOCKED, "theirs.example");
    world_stop(world, B);
    world_start(world, B);
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "theirs.example"));
    assert_silent(world, B, BLOCKED, "theirs.example");
    world_close(world);
}

/* The sixth removal of a day suspends too, but its values block until a person agrees. */
static void test_many_removals(void **state) {
    enum { FIFTH = 6, SIXTH };
    struct world *world = *state = members_founded(8, SIXTH, 6);
    world_publish(world, FIFTH, "fifth.example", "green", "b");
    world_publish(world, SIXTH, "sixth.example", "green", "b");
    world_run(world, 5 * SECOND);
    assert_says(world, B, BLOCKED, "fifth.example");
    world_must(world, A, "group remove net c d e f g");
    world_run(world, 5 * SECOND);
    assert_silent(world, B, "matter", "more than 5 members");
    world_must(world, A, "group remove net h");
    world_run(world, 5 * SECOND);
    assert_says(world, B, "matter", "more than 5 members in a day: h");
    world_refused(world, B, "suspended", "publish %s --tlp green --to h", world_file(world, "h.txt", "h.example\n"));
    assert_silent(world, B, BLOCKED, "fifth.example");
    assert_says(world, B, BLOCKED, "sixth.example");
    world_must(world, B, "group follow net");
    assert_silent(world, B, BLOCKED, "sixth.example");
    assert_silent(world, B, "matter", "more than 5 members");
    world_close(world);
}

/* b does not follow, so all get a publication or none. A matter warns before the first one fails. */
static void test_excluded_newcomer(void **state) {
    struct world *world = *state = world_open(3, 7);
    members_policy_set(world, B, "version: 1\nagencies:\n  c: {label_max: TLP:GREEN}\n");
    world_must(world, A, "group create net");
    world_must(world, A, "group add net b");
    world_run(world, 10 * SECOND);
    assert_silent(world, B, "matter", "refused as a whole");
    world_must(world, A, "group add net c");
    world_run(world, 10 * SECOND);
    assert_says(world, B, "matter", "group:net is now refused as a whole under TLP:AMBER");
    assert_says(world, B, "matter", "policy excludes c");
    world_refused(world, B, "TLP:GREEN", "publish %s --tlp amber --to group:net", world_file(world, "a.txt", "a.example\n"));
    world_must(world, B, "group follow net --tlp-max amber");
    assert_silent(world, B, "matter", "refused as a whole");
    world_close(world);
}

/* So many agencies would take minutes to found, so the rows of former members are put into the admin's roster in memory. */
static void rows_fill(struct world *world, size_t count) {
    struct roster *roster = &groups_of(world->nodes[A].engine)->list[0]->group->roster;
    for (uint8_t id[AGENCY_ID_BYTES] = {0}; roster->member_count < count;) {
        put_be32(id, (uint32_t)roster->member_count);
        assert_true(roster_add(roster, id) == OK && roster_remove(roster, id) == OK);
    }
}

static void test_rows_run_out(void **state) {
    struct world *world = *state = world_open(2, 8);
    world_must(world, A, "group create net");
    rows_fill(world, 1791);
    assert_silent(world, A, "matter", "rows");
    rows_fill(world, 1792);
    assert_says(world, A, "matter", "has used 1792 of its 2048 rows");
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {
        world_test(test_publication_to_the_group), world_test(test_publication_to_all), world_test(test_publications_that_end),
        world_test(test_joined_before_added),      world_test(test_two_groups),         world_test(test_many_removals),
        world_test(test_excluded_newcomer),        world_test(test_rows_run_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
