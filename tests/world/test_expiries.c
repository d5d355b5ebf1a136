/* Whatever ends or fills up gives a warning in time: a matter, which one metric counts. */
#include "node/base/dir.h"
#include "node/control/metrics.h"
#include "node/engine/operation/health/expiries.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define CLIENT_KEY "'rq:rM>}U?@Lns47E1%%kR.o@n%%FcmmsL/@{H8]yf7'"

/* A world has no web or live process, for which the engine would read their files. */
static struct engine *serving(struct world *world) {
    struct buf told = {0};
    principals_tokens(world->nodes[A].engine, &told);
    buf_clear(&told);
    principals_clients(world->nodes[A].engine, &told);
    buf_free(&told);
    return world->nodes[A].engine;
}

static bool says(struct world *world, const char *command, const char *text) {
    serving(world);
    return strstr(world_must(world, A, "%s", command), text) != NULL;
}

static uint64_t ending(struct world *world, size_t node, const char *kind) {
    struct metrics figures = {0};
    struct buf packed = {0};
    uint64_t count;
    serving(world);
    expiries_metrics(world->nodes[node].engine, &figures);
    metrics_pack(&packed, &figures);
    assert_true(metrics_sum(bytes_of_buf(&packed), "comity_ending", "kind", kind, &count));
    buf_free(&figures.rows);
    buf_free(&packed);
    return count;
}

static void acknowledge(struct world *world, const char *prefix) {
    char id[MATTER_ID_BYTES];
    const char *at = strstr(world_must(world, A, "matter --json"), prefix);
    assert_true(at && sscanf(at, "%47[^\"]", id) == 1);
    world_must(world, A, "matter acknowledge %s", id);
}

static void test_tokens_and_clients(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    world_must(world, A, "token add gateway --until 80d");
    world_must(world, A, "token add month --until 20d");
    world_must(world, A, "token add visitor --until 3d");
    world_must(world, A, "token add lasting");
    world_must(world, A, "client add desk " CLIENT_KEY " --until 80d");
    world_sleep(world, 2 * DAY);
    assert_int_equal(ending(world, A, "token"), 0);
    world_sleep(world, 9 * DAY);
    assert_true(says(world, "status", "the token month ends in"));
    assert_int_equal(ending(world, A, "token"), 1);
    world_sleep(world, 38 * DAY);
    assert_true(says(world, "matter", "the token month ended on"));
    assert_int_equal(ending(world, A, "token") + ending(world, A, "live-client"), 1);
    world_sleep(world, 2 * DAY);
    assert_false(says(world, "matter", "token month"));
    assert_true(says(world, "matter", "comity token change gateway --until 365d") &&
                says(world, "matter", "live client desk ends in"));
    world_must(world, A, "token change gateway --until 365d");
    assert_int_equal(ending(world, A, "token"), 0);
    assert_int_equal(ending(world, A, "live-client"), 1);
    acknowledge(world, "problem-client-");
    assert_int_equal(ending(world, A, "live-client"), 0);
    world_close(world);
}

static void agree(struct world *world, const char *title, uint64_t lasts_ms) {
    char text[300], id[100];
    (void)snprintf(text, sizeof text,
                   "agreement: %s\nparties: [self, b]\nuntil: %s\nclauses: [{from: any, to: any, label_max: TLP:RED}]\n", title,
                   world_date(world, lasts_ms));
    const char *at =
        strstr(world_must(world, A, "agreement propose %s --json", world_file(world, "terms.yaml", text)), "\"id\":\"");
    assert_true(at && sscanf(at, "\"id\":\"%99[^\"]", id) == 1);
    world_run(world, 5 * SECOND);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, 5 * SECOND);
}

static void test_agreements(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    agree(world, "Weekend", 3 * DAY);
    agree(world, "Season", 70 * DAY);
    assert_int_equal(ending(world, A, "agreement"), 0);
    world_sleep(world, 39 * DAY);
    assert_int_equal(ending(world, A, "agreement"), 0);
    world_sleep(world, 2 * DAY);
    assert_true(says(world, "matter", "\"Season\" ends"));
    assert_int_equal(ending(world, B, "agreement"), 1);
    world_close(world);
}

static void test_never_block_lists_grow_old(void **state) {
    (void)state;
    struct world *world = world_open(1, 3);
    assert_int_equal(ending(world, A, "never-block"), 0);
    for (int years = 0; years < 30 && ending(world, A, "never-block") == 0; years++) world_sleep(world, 365 * DAY);
    assert_true(says(world, "matter", "It still applies, but lacks what has become important since"));
    world_run(world, MINUTE);
    const size_t added = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, added);
    world_sleep(world, 29 * DAY);
    assert_int_equal(ending(world, added, "never-block"), 0);
    world_sleep(world, 2 * DAY);
    assert_int_equal(ending(world, added, "never-block"), 1);
    world_close(world);
}

static void pull(struct world *world, const char *name) {
    struct engine *engine = serving(world);
    token_use_note(engine, tokens_of_name(principals_token_list(engine), bytes_of_text(name)));
}

static void test_tool_that_stops(void **state) {
    (void)state;
    struct world *world = world_open(1, 4);
    world_must(world, A, "token add gateway");
    world_must(world, A, "token add nightly");
    world_must(world, A, "token add once");
    for (int page = 0; page < 20; page++) pull(world, "once");
    for (int hours = 0; hours < 5 * 24; hours += 4) {
        world_sleep(world, 4 * HOUR);
        pull(world, "gateway");
        if (hours % 24 == 20) pull(world, "nightly");
    }
    world_sleep(world, 8 * HOUR);
    assert_int_equal(ending(world, A, "tool"), 0);
    world_stop(world, A);
    world_start(world, A);
    world_sleep(world, 2 * HOUR);
    assert_true(says(world, "status", "the tool with the token gateway pulled regularly, and has stopped"));
    assert_true(says(world, "status", "ago; it has stopped"));
    assert_int_equal(ending(world, A, "tool"), 1);
    pull(world, "gateway");
    assert_int_equal(ending(world, A, "tool"), 0);
    world_close(world);
}

static void test_faded_values(void **state) {
    (void)state;
    struct world *world = world_open(1, 5);
    struct buf list = {0};
    assert_int_equal(dir_write(world_dir(world, A), DIR_POLICY, bytes_of_text("version: 1\nstale_after: {}\n"), 0600), OK);
    world_must(world, A, "reload");
    for (int i = 1; i <= 600; i++) buf_put_format(&list, "185.221.%d.%d\n", i / 200, 1 + i % 200);
    buf_put_text(&list, "ember.example\n");
    buf_put_u8(&list, 0);
    world_must(world, A, "publish %s --format list --tlp green --to self", world_file(world, "old", (const char *)list.data));
    buf_free(&list);
    assert_false(says(world, "status", "faded"));
    world_sleep(world, 150 * DAY); /* an address has a half-life of 14 days, and a name of 60 */
    world_publish(world, A, "185.220.8.1", "green", "self");
    world_run(world, 5 * SECOND);
    assert_true(says(world, "status", "602 values on the block lists"));
    assert_true(says(world, "status", " 600 of them have faded to a score of 0: `stale_after`"));
    assert_true(says(world, "status --details --json", "\"faded_values\":600"));
    assert_int_equal(
        dir_write(world_dir(world, A), DIR_POLICY, bytes_of_text("version: 1\nstale_after: {address: 30 days}\n"), 0600), OK);
    world_must(world, A, "reload");
    assert_false(says(world, "status", "faded"));
    world_close(world);
}

static void test_twelfth_node(void **state) {
    (void)state;
    struct world *world = world_open(1, 6);
    for (int nodes = 2; nodes <= 13; nodes++) {
        world_join(world, "--from %s", world_dir(world, A));
        world_run(world, 2 * SECOND);
        assert_int_equal(ending(world, A, "nodes"), nodes >= 12);
        if (nodes == 12) acknowledge(world, "problem-nodes-");
    }
    assert_true(says(world, "matter", "has used 13 of its 16 places for nodes"));
    for (int nodes = 14; nodes <= AGENCY_NODES_MAX; nodes++) world_join(world, "--from %s", world_dir(world, A));
    static const char advice[] = "found a new agency with `comity init`, and have your partners trust it";
    assert_int_equal(world_ask(world, A, "node add --no-passphrase"), 3);
    assert_non_null(strstr(world_blamed(world), advice));
    assert_true(says(world, "matter", advice));
    world_close(world);
}

static void test_places_fill(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    for (unsigned i = 1; i <= PLACES_MAX * 3 / 4; i++) {
        assert_int_equal(ending(world, A, "group-places"), 0);
        world_must(world, A, "group create op%u", i);
        if (i <= PLACES_OF_ONE_MAX * 3 / 4) world_must(world, A, "group add op%u b", i);
    }
    world_run(world, 20 * SECOND);
    assert_true(says(world, "matter --json", "192 of 256 places for groups are taken"));
    assert_non_null(strstr(world_must(world, B, "matter list --kind problem"), "48 of 64 places for groups from a"));
    world_must(world, A, "group close op1");
    world_run(world, 20 * SECOND);
    assert_int_equal(ending(world, A, "group-places") + ending(world, B, "group-places"), 0);
    world_close(world);
}

static void test_tokens_and_members_fill(void **state) {
    (void)state;
    struct world *world = world_open(1, 9);
    struct buf file = {0};
    char name[16];
    for (unsigned i = 1; i <= TOKENS_MAX * 3 / 4; i++) {
        struct token token = {.label_max = TLP_GREEN, .read = true, .rate = 1, .recipients = bytes_of_text("-")};
        (void)snprintf(name, sizeof name, "tool%u", i);
        token.name = bytes_of_text(name);
        token_hash(token.hash, token.name);
        assert_int_equal(collections_parse(&token, bytes_of_text("all")), OK);
        token_write(&file, &token);
    }
    world_must(world, A, "group create crowd");
    assert_int_equal(ending(world, A, "access") + ending(world, A, "group-members"), 0);
    assert_int_equal(dir_write(world_dir(world, A), DIR_TOKENS, bytes_of_buf(&file), 0600), OK);
    buf_free(&file);
    struct roster *roster = &groups_of(world->nodes[A].engine)->list[0]->group->roster;
    for (uint8_t id[AGENCY_ID_BYTES] = {1}; roster->member_count < LIMIT_GROUP_MEMBERS * 3 / 4; put_be32(id, get_be32(id) + 1))
        assert_true(roster_add(roster, id) == OK && roster_remove(roster, id) == OK);
    assert_true(says(world, "matter", "`comity token list` has 768 of at most 1024 entries"));
    assert_true(says(world, "matter", "the group crowd has used 1536 of its 2048 places"));
    world_close(world);
}

/* Renewals fill the chain, and the matter's remedy empties it. */
static void test_full_chain(void **state) {
    (void)state;
    struct world *world = world_open(1, 8);
    for (int renewals = 0; renewals < AGENCY_RECORDS_MAX && ending(world, A, "chain") == 0; renewals++) {
        world_must(world, A, "node renew");
        world_run(world, SECOND);
    }
    assert_true(says(world, "matter", "chain has 254 of 256 records"));
    world_must(world, A, "root rotate --key %s/root-next.key", world_dir(world, A));
    world_run(world, 5 * SECOND);
    assert_int_equal(ending(world, A, "chain"), 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_tokens_and_clients), world_test(test_agreements),   world_test(test_never_block_lists_grow_old),
        world_test(test_tool_that_stops),    world_test(test_faded_values), world_test(test_twelfth_node),
        world_test(test_places_fill),        world_test(test_full_chain),   world_test(test_tokens_and_members_fill),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
