/* To keep a value is not to have a source for it. B has sent A values in confidence, and C must not get them through A's lists. */
#include "tests/world/helpers/fetching.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define REST  (10 * SECOND)
#define UUID  "2f6a91c4-58d0-4e37-b1a2-6c0d9e4f7a1"
#define EVENT "x-misp-event--" UUID "0"

static const char EVENT_TEXT[] =
    "{\"Event\":{\"uuid\":\"" UUID "0\",\"info\":\"Waders\",\"timestamp\":\"1700000000\",\"published\":true,\"distribution\":\"3\","
    "\"Tag\":[{\"name\":\"tlp:green\"}],\"Attribute\":["
    "{\"uuid\":\"" UUID "1\",\"type\":\"domain\",\"value\":\"heron.example\",\"to_ids\":true},"
    "{\"uuid\":\"" UUID "2\",\"type\":\"url\",\"value\":\"https://egret.example/gate\",\"to_ids\":true},"
    "{\"uuid\":\"" UUID "3\",\"type\":\"domain\",\"value\":\"stork.example\",\"to_ids\":true}]}}";

static struct world *confided(uint64_t seed) {
    struct world *world = world_open(3, seed);
    world_publish(world, B, "heron.example", "red", "a");
    world_publish(world, B, "egret.example", "amber", "a");
    world_run(world, REST);
    return world;
}

static bool kept_as(struct world *world, size_t node, const char *value, const char *label) {
    return strstr(world_must(world, node, "feed --json --filter 'tlp = %s and author != b'", label), value) != NULL;
}

static void neither_goes(struct world *world, size_t node) {
    world_refused(world, node, "derived.held", "publish --value heron.example --tlp red --to c");
    world_refused(world, node, "derived.held", "publish --value egret.example --tlp amber --to c");
}

static void an_import_keeps_a_partners_label(void **state) {
    (void)state;
    struct world *world = confided(1);
    const char *said = world_must(world, A, "publish %s --to self", world_file(world, "event.json", EVENT_TEXT));
    assert_true(strstr(said, "heron.example as TLP:RED") && strstr(said, "https://egret.example/gate as TLP:AMBER"));
    world_run(world, REST);
    assert_true(kept_as(world, A, "heron", "red") && kept_as(world, A, "egret", "amber") && kept_as(world, A, "stork", "green"));
    assert_false(kept_as(world, A, "heron", "green") || kept_as(world, A, "egret", "green"));
    said = world_must(world, A, "publish %s --to self --json", world_file(world, "event.json", EVENT_TEXT));
    assert_non_null(strstr(said, "\"accepted\":0"));
    neither_goes(world, A);
    (void)world_ask(world, A, "share " EVENT " --to c");
    world_run(world, REST);
    assert_false(world_holds(world, C, "heron.example") || world_holds(world, C, "egret.example"));
    world_close(world);
}

static void a_named_source_keeps_the_own_label(void **state) {
    (void)state;
    struct world *world = confided(2);
    const char *file = world_file(world, "finds.txt", "egret.example\n");
    assert_null(strstr(world_must(world, A, "publish %s --to self --tlp green --own-source sinkhole", file), "stricter"));
    world_run(world, REST);
    assert_true(kept_as(world, A, "egret", "green"));
    neither_goes(world, A);
    world_close(world);
}

static void what_was_kept_first_stays_free(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    world_must(world, A, "publish %s --to self --tlp amber+strict", world_file(world, "drafts.txt", "stork.example\n"));
    world_must(world, A, "publish %s --to self", world_file(world, "event.json", EVENT_TEXT));
    world_run(world, REST);
    world_publish(world, B, "heron.example", "red", "a");
    world_run(world, REST);
    assert_true(kept_as(world, A, "heron", "green") && kept_as(world, A, "stork", "green"));
    world_publish(world, A, "heron.example", "green", "c");
    world_close(world);
}

static void a_fetched_list_is_a_source_but_the_own_misp_is_none(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    const size_t second = police_sibling(world, A);
    world_publish(world, B, "heron.example", "red", "a");
    world_publish(world, B, "egret.example", "amber", "a");
    world_run(world, REST);
    world_must(
        world, A,
        "fetch add misp https://misp.example --format misp-server --credentials %s --every 300d --no-wait --tlp green --to self",
        world_file(world, "key", "0123456789012345678901234567890123456789\n"));
    fetching_serve(world, A, "misp", EVENT_TEXT);
    assert_true(kept_as(world, A, "heron", "red") && kept_as(world, A, "stork", "green"));
    neither_goes(world, A);
    neither_goes(world, second);
    world_must(world, A, "fetch add feed https://lists.example/feed --every 300d --no-wait --tlp green --to self");
    fetching_serve(world, A, "feed", "heron.example\n");
    assert_true(kept_as(world, A, "heron", "green"));
    world_publish(world, second, "heron.example", "green", "c");
    world_close(world);
}

static void the_own_misp_is_no_source_for_partners_either(void **state) {
    (void)state;
    struct world *world = confided(5);
    world_must(world, A, "publish --value stork.example --tlp amber+strict --to self");
    world_must(world, A,
               "fetch add misp https://misp.example --format misp-server --credentials %s --every 300d --no-wait --tlp green "
               "--org Ours --to c",
               world_file(world, "key", "0123456789012345678901234567890123456789\n"));
    fetching_serve(world, A, "misp", EVENT_TEXT);
    assert_true(strstr(world_said(world), "does not count as a source") && !strstr(world_said(world), "TLP:RED"));
    assert_true(world_finds(world, C, "stork.example"));
    assert_false(world_holds(world, C, "heron.example") || world_holds(world, C, "egret.example"));
    neither_goes(world, A);
    world_must(world, A, "publish --value heron.example --tlp green --to c --own-source sinkhole");
    fetching_serve(world, A, "misp", EVENT_TEXT);
    assert_true(world_holds(world, C, UUID "1"));
    world_close(world);
}

/* B gets its own value back under the same label, which shows no source. */
static void a_value_that_returns_to_its_author_stays_restricted(void **state) {
    (void)state;
    struct world *world = confided(6);
    world_must(world, A,
               "fetch add misp https://misp.example --format misp-server --credentials %s --every 300d --no-wait --tlp red "
               "--org Ours --to b",
               world_file(world, "key", "0123456789012345678901234567890123456789\n"));
    fetching_serve(world, A, "misp", EVENT_TEXT);
    assert_true(world_holds(world, B, UUID "1"));
    world_refused(world, A, "derived.held", "publish --value heron.example --tlp red --to c");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(an_import_keeps_a_partners_label),
        world_test(a_named_source_keeps_the_own_label),
        world_test(what_was_kept_first_stays_free),
        world_test(a_fetched_list_is_a_source_but_the_own_misp_is_none),
        world_test(the_own_misp_is_no_source_for_partners_either),
        world_test(a_value_that_returns_to_its_author_stays_restricted),
        world_test_in_turns(an_import_keeps_a_partners_label),
        world_test_in_turns(a_named_source_keeps_the_own_label),
        world_test_in_turns(what_was_kept_first_stays_free),
        world_test_in_turns(a_fetched_list_is_a_source_but_the_own_misp_is_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
