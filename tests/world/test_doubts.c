/* What a node does not block by default: what its own agency has called wrong, and what is in doubt. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (30 * SECOND)

static bool blocks(struct world *world, size_t node, const char *value) {
    world_run(world, SETTLE);
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static void own_word_holds_at_every_node(void **state) {
    (void)state;
    static const char *const said[][2] = {{"--false-positive", "--false-positive --take-back"},
                                          {"--false-positive", "--opinion agree"}};
    struct world *world = world_open(3, 1);
    const size_t sibling = police_sibling(world, A);
    world_publish(world, B, "supplier.example\nevil.example", "green", "a");
    world_run(world, SETTLE);
    const struct talk_id wrong = talk_id_of(world, A, "supplier.example");
    world_publish(world, C, "supplier.example", "green", "a");
    for (size_t i = 0; i < 2; i++) {
        assert_true(blocks(world, A, "supplier.example") && blocks(world, sibling, "supplier.example"));
        world_must(world, A, "sighting %s %s", wrong.text, said[i][0]);
        assert_false(blocks(world, A, "supplier.example") || blocks(world, sibling, "supplier.example"));
        world_stop(world, sibling);
        world_start(world, sibling);
        assert_false(blocks(world, sibling, "supplier.example"));
        assert_true(blocks(world, sibling, "evil.example") && blocks(world, C, "supplier.example"));
        world_must(world, A, "sighting %s %s", wrong.text, said[i][1]);
    }
    assert_true(blocks(world, sibling, "supplier.example"));
    world_must(world, sibling, "objection add %s --text Ours --internal --unblock", wrong.text);
    assert_false(blocks(world, A, "supplier.example"));
    world_close(world);
}

static void never_block_entries_are_shared(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    world_must(world, A, "never-block add early.example");
    const size_t sibling = police_sibling(world, A);
    world_publish(world, B, "early.example\nshop.supplier.example\nevil.example", "green", "a");
    assert_true(!blocks(world, sibling, "early.example") && blocks(world, sibling, "shop.supplier.example"));
    world_must(world, A, "never-block add *.Supplier.example --note invoices");
    assert_true(!blocks(world, sibling, "shop.supplier.example") && blocks(world, sibling, "evil.example"));
    talk_has(world_must(world, sibling, "never-block show"), "invoices");
    world_must(world, sibling, "never-block remove *.supplier.example");
    assert_true(blocks(world, A, "shop.supplier.example") && blocks(world, sibling, "shop.supplier.example"));
    assert_null(strstr(world_must(world, A, "never-block show"), "invoices"));
    world_must(world, A, "never-block remove early.example");
    assert_true(blocks(world, sibling, "early.example"));
    world_must(world, sibling, "never-block add early.example");
    assert_false(blocks(world, A, "early.example"));
    world_close(world);
}

static void a_thief_lifts_no_block(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    const size_t stolen = police_sibling(world, A);
    char node[2 * NODE_ID_BYTES + 1];
    hex_encode(node, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_publish(world, B, "one.example\ntwo.example\nthree.example", "green", "a");
    world_run(world, SETTLE);
    world_must(world, stolen, "sighting one.example --false-positive");
    world_must(world, stolen, "objection add two.example --text Fine --internal");
    world_must(world, stolen, "never-block add three.example");
    assert_false(blocks(world, A, ".example"));
    world_stop(world, stolen);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, A));
    assert_true(blocks(world, A, "one.example") && blocks(world, A, "two.example") && blocks(world, A, "three.example"));
    world_close(world);
}

static void wide_networks_and_the_profile_wait(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_publish(world, B, "45.64.0.0/15\n45.80.0.0/16\nmail.harbour.example\nhttps://harbour.example/kit/a.php\n91.7.3.0/24",
                  "green", "a");
    assert_false(blocks(world, A, "45.64.0.0/15"));
    assert_true(blocks(world, A, "45.80.0.0/16") && blocks(world, B, "45.64.0.0/15") && blocks(world, A, "mail.harbour.example"));
    world_must(world, A, "group create ports");
    world_must(world, A, "group profile ports --domains harbour.example --networks 91.7.3.128/25");
    assert_false(blocks(world, A, "mail.harbour.example") || blocks(world, A, "91.7.3.0/24"));
    assert_true(blocks(world, A, "kit/a.php"));
    world_must(world, A, "held release 1");
    assert_true(blocks(world, A, "45.64.0.0/15"));
    assert_false(blocks(world, A, "mail.harbour.example"));
    world_close(world);
}

static void suspended_and_removed_partners(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    world_publish(world, B, "before.example\nboth.example", "green", "a");
    world_publish(world, C, "both.example", "green", "a");
    assert_true(blocks(world, A, "before.example"));
    world_must(world, A, "trust suspend b");
    world_run(world, SETTLE);
    world_publish(world, B, "meanwhile.example", "green", "a");
    assert_false(blocks(world, A, "meanwhile.example"));
    assert_true(world_finds(world, A, "meanwhile.example") && blocks(world, A, "before.example"));
    world_must(world, A, "trust resume b");
    world_run(world, SETTLE);
    world_publish(world, B, "after.example", "green", "a");
    assert_true(blocks(world, A, "after.example") && !blocks(world, A, "meanwhile.example"));
    world_must(world, A, "trust remove b");
    assert_false(blocks(world, A, "before.example"));
    assert_true(world_finds(world, A, "before.example") && blocks(world, A, "both.example"));
    world_close(world);
}

static void old_reports_stop_blocking(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    world_publish(world, B, "45.80.1.1\nhttps://pages.example/kit\nname.example", "green", "a");
    world_must(world, B, "publish %s --tlp green --to a --edition drop", world_file(world, "drop", "45.80.2.2\n"));
    world_run(world, SETTLE);
    world_sleep(world, 89 * DAY);
    assert_true(blocks(world, A, "45.80.1.1"));
    world_sleep(world, 3 * DAY);
    assert_false(blocks(world, A, "45.80.1.1") || blocks(world, B, "45.80.1.1"));
    assert_true(blocks(world, A, "45.80.2.2") && blocks(world, B, "45.80.2.2") && blocks(world, A, "pages.example/kit"));
    world_sleep(world, 90 * DAY);
    assert_true(!blocks(world, A, "pages.example/kit") && blocks(world, A, "name.example"));
    police_policy(world, A, "stale_after: {}\n");
    assert_true(blocks(world, A, "45.80.1.1"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(own_word_holds_at_every_node),   world_test(never_block_entries_are_shared),
                                       world_test(a_thief_lifts_no_block),         world_test(wide_networks_and_the_profile_wait),
                                       world_test(suspended_and_removed_partners), world_test(old_reports_stop_blocking)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
