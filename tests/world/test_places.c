/* The limits on groups and agreements: what is over takes no place, and a refusal is known on both sides until it is mended. */
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool has_matter(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "matter --json"), text) != NULL;
}

/* The agency a opens the groups NAME0, NAME1 ... with b. */
static void operations(struct world *world, const char *name, unsigned count, bool closes) {
    for (unsigned i = 0; i < count; i++) {
        world_must(world, A, "group create %s%u", name, i);
        world_must(world, A, "group add %s%u b", name, i);
        if (closes) world_must(world, A, "group close %s%u", name, i);
    }
    world_run(world, 20 * SECOND);
}

/* The agency a proposes an agreement to b. Returns its id, valid until the next call. */
static const char *propose(struct world *world, const char *title, const char *more) {
    static char id[100];
    char text[300];
    (void)snprintf(text, sizeof text, "agreement: %s\nparties: [self, b]\n%sclauses: [{from: any, to: any, label_max: TLP:RED}]\n",
                   title, more);
    const char *at =
        strstr(world_must(world, A, "agreement propose %s --json", world_file(world, "terms.yaml", text)), "\"id\":\"");
    assert_true(at && sscanf(at, "\"id\":\"%99[^\"]", id) == 1);
    return id;
}

static void restart(struct world *world, size_t node) {
    world_stop(world, node);
    world_start(world, node);
    world_run(world, MINUTE);
}

static void test_closed_groups_take_no_place(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    operations(world, "past", PLACES_MAX + 4, true);
    restart(world, B);
    operations(world, "heron", 1, false);
    world_publish(world, A, "quay.example", "amber", "group:heron0");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "quay.example"));
    assert_false(has_matter(world, A, "delivery-") || has_matter(world, B, "delivery-"));
    assert_int_equal(groups_of(world->nodes[B].engine)->count, PLACES_MAX + 5);
    world_close(world);
}

struct replay {
    struct buf records[8];
    size_t count;
};

static void replay_note(void *context, struct bytes value, struct bytes essence) {
    struct replay *replay = context;
    (void)essence;
    assert_true(replay->count < 8);
    buf_put(&replay->records[replay->count++], value);
}

static void test_replays_stay_over(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    struct replay replay = {0};
    struct buf terms = {0};
    char id[100];
    (void)snprintf(id, sizeof id, "%s", propose(world, "Pact", ""));
    operations(world, "heron", 1, false);
    world_must(world, B, "agreement sign %s", id);
    group_copies(world->nodes[B].engine, &(struct copy_visitor){replay_note, &replay});
    assert_int_equal(agreement_kept_write(&terms, agreements_of(world->nodes[B].engine)->list[0]), OK);
    world_must(world, A, "group close heron0");
    world_must(world, A, "agreement terminate %s --yes", id);
    operations(world, "past", PLACES_OF_ONE_MAX + 1, true);
    restart(world, B);
    struct engine *engine = world->nodes[B].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < replay.count; i++) {
        assert_int_equal(group_copy_take(engine, batch, bytes_of_buf(&replay.records[i])), OK);
        buf_free(&replay.records[i]);
    }
    assert_int_equal(agreements_merge(engine, batch, bytes_of_buf(&terms)), OK);
    store_commit(engine->store, batch, 0);
    buf_free(&terms);
    assert_true(replay.count > 0);
    assert_int_equal(places_count(engine, ROOM_GROUP, engine->agency_id).all, 0);
    world_refused(world, B, "ended", "publish %s --format list --tlp green --to group:heron0",
                  world_file(world, "x", "late.example"));
    assert_non_null(strstr(world_must(world, B, "agreement show %s --json", id), "\"state\":\"ended\""));
    world_close(world);
}

static void test_refused_group_comes_later(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    operations(world, "busy", PLACES_OF_ONE_MAX, false);
    assert_false(has_matter(world, A, "delivery-room-group"));
    operations(world, "heron", 1, false);
    world_publish(world, A, "quay.example", "amber", "group:heron0");
    restart(world, A);
    restart(world, B);
    assert_false(world_finds(world, B, "quay.example"));
    assert_true(has_matter(world, A, "b has refused the group heron0"));
    assert_true(has_matter(world, B, "a group of a was refused"));
    world_must(world, B, "group leave busy7");
    world_run(world, 20 * SECOND);
    assert_true(world_finds(world, B, "quay.example"));
    assert_false(has_matter(world, A, "delivery-room-group") || has_matter(world, B, "delivery-full-group"));
    world_close(world);
}

static void test_agreements(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char until[60], id[100];
    (void)snprintf(until, sizeof until, "until: %s\n", world_date(world, HOUR));
    (void)snprintf(id, sizeof id, "%s", propose(world, "Brief", until));
    world_run(world, 5 * SECOND);
    world_must(world, B, "agreement sign %s", id);
    for (unsigned i = 0; i < PLACES_MAX; i++) world_must(world, A, "agreement terminate %s --yes", propose(world, "Past", ""));
    for (unsigned i = 1; i < PLACES_OF_ONE_MAX; i++) propose(world, "Open", "");
    world_run(world, 20 * SECOND);
    assert_false(has_matter(world, A, "delivery-room-agreement"));
    (void)snprintf(id, sizeof id, "%s", propose(world, "Surplus", ""));
    world_run(world, 20 * SECOND);
    assert_true(has_matter(world, A, "b has refused the agreement \\\"Surplus"));
    assert_int_not_equal(world_ask(world, B, "agreement show %s", id), 0);
    /* The first one runs out. That frees its place, and it still refuses what it covered. */
    world_sleep(world, HOUR);
    world_run(world, 3 * MINUTE);
    world_must(world, B, "agreement show %s", id);
    assert_false(has_matter(world, A, "delivery-room-agreement"));
    world_refused(world, A, "has ended", "publish %s --format list --tlp green --to b", world_file(world, "x", "late.example"));
    world_close(world);
}

static void test_own_limit_says_what_to_do(void **state) {
    (void)state;
    struct world *world = world_open(1, 5);
    for (unsigned i = 0; i < PLACES_MAX; i++) world_must(world, A, "group create own%u", i);
    assert_int_not_equal(world_ask(world, A, "group create more"), 0);
    assert_non_null(strstr(world_blamed(world), "comity group close"));
    world_must(world, A, "group close own3");
    world_must(world, A, "group create more");
    world_close(world);
}

static void test_pace(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    char until[60];
    (void)snprintf(until, sizeof until, "from: 2020-01-01T00:00:00Z\nuntil: 2020-02-01T00:00:00Z\n");
    for (unsigned i = 0; i <= PLACES_PACE_MAX; i++) propose(world, "Flood", until);
    world_run(world, MINUTE);
    assert_int_equal(agreements_of(world->nodes[B].engine)->count, PLACES_PACE_MAX);
    assert_true(has_matter(world, B, "an agreement with a was refused"));
    world_sleep(world, PLACES_PACE_MS);
    world_run(world, 3 * MINUTE);
    assert_false(has_matter(world, B, "an agreement with a was refused"));
    world_close(world);
}

/* b has no trace of the last group, as after a release that dropped it. */
static void test_upgraded_partner_is_told_again(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    world_announce(world, B, WORLD_BASIC);
    operations(world, "past", PLACES_OF_ONE_MAX, true);
    operations(world, "heron", 1, false);
    struct engine *engine = world->nodes[B].engine;
    struct group_known *known;
    assert_int_equal(groups_named(engine, bytes_of_text("heron0"), &known), OK);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, ROW_KEY(ROW_GROUP, known->id));
    store_commit(engine->store, batch, 0);
    world_announce(world, B, WORLD_CURRENT);
    world_run(world, 2 * MINUTE);
    world_publish(world, A, "quay.example", "amber", "group:heron0");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "quay.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_closed_groups_take_no_place),    world_test(test_replays_stay_over),
        world_test(test_refused_group_comes_later),      world_test(test_agreements),
        world_test(test_own_limit_says_what_to_do),      world_test(test_pace),
        world_test(test_upgraded_partner_is_told_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
