/* What a partner has missed is made up: rosters, narrowings, history, and the objects of retired nodes. */
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID "indicator--0b7c1e64-52d9-4a3f-8e17-c94d2a6f7b30"
#define VERSION(day, value)                                                                                                        \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2025-03-01T00:00:00.000Z\","                 \
    "\"modified\":\"2025-03-0" day "T00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","       \
    "\"pattern\":\"[domain-name:value = '" value "']\"}\n"

static void must(struct world *world, size_t node, const char *line) {
    world_must(world, node, "%s", line);
    world_run(world, 5 * SECOND);
}

static void publish(struct world *world, size_t node, const char *objects, const char *options) {
    world_must(world, node, "publish %s %s", world_file(world, "objects.json", objects), options);
    world_run(world, 5 * SECOND);
}

static void pin(struct world *world, size_t node, char whom) {
    world_must(world, node, "trust add %s/../%c.card --as %c --yes", world_dir(world, A), whom, whom);
    world_run(world, 2 * MINUTE);
}

static void test_a_partner_that_is_pinned_again_gets_the_rosters(void **state) {
    (void)state;
    struct world *world = world_open(4, 1);
    must(world, A, "group create dune");
    must(world, A, "group add dune b c");
    must(world, A, "trust remove c");
    must(world, A, "group remove dune b");
    must(world, A, "group add dune d");
    pin(world, A, 'c');
    publish(world, C, "sand.example\n", "--format list --tlp amber --to group:dune");
    assert_true(world_finds(world, D, "sand.example"));
    assert_false(world_holds(world, B, "sand.example"));
    world_close(world);
}

static void test_a_removed_member_learns_of_its_removal_and_no_more(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    must(world, A, "group create dune");
    must(world, A, "group create reef --hidden");
    must(world, A, "group add dune b");
    must(world, A, "group add reef b");
    char remove[2 * AGENCY_ID_BYTES + 1];
    hex_encode(remove, bytes_of(world->nodes[B].engine->agency_id, AGENCY_ID_BYTES));
    must(world, A, "trust remove b");
    world_must(world, A, "group remove dune %s", remove);
    world_must(world, A, "group remove reef %s", remove);
    must(world, A, "group add dune c");
    must(world, A, "group add reef c");
    pin(world, A, 'b');
    const char *file = world_file(world, "values.txt", "sand.example\n");
    world_refused(world, B, "group.removed", "publish %s --tlp amber --to group:dune", file);
    world_refused(world, B, "group.removed", "publish %s --tlp amber --to group:reef", file);
    assert_non_null(strstr(world_must(world, B, "group show dune --json"), "\"version\":3"));
    assert_non_null(strstr(world_must(world, B, "group show reef --json"), "\"version\":3"));
    world_close(world);
}

static void test_an_admin_that_is_pinned_again_learns_who_has_left(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    must(world, A, "group create dune");
    must(world, A, "group add dune b c");
    must(world, B, "trust remove a");
    must(world, B, "group leave dune");
    pin(world, B, 'a');
    publish(world, C, "sand.example\n", "--format list --tlp amber --to group:dune");
    assert_false(world_holds(world, B, "sand.example"));
    world_close(world);
}

static void test_a_removed_member_keeps_what_was_passed_on_until_it_is_replaced(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    must(world, A, "group create reef --hidden");
    must(world, A, "group add reef b c d");
    publish(world, B, VERSION("1", "coral.example"), "--tlp amber --to group:reef");
    must(world, A, "group remove reef c");
    assert_true(world_finds(world, C, "coral.example"));
    publish(world, B, VERSION("2", "shoal.example"), "--tlp amber --to group:reef");
    world_run(world, 5 * SECOND);
    assert_false(world_holds(world, C, "shoal.example") || world_finds(world, C, "coral.example"));
    assert_true(world_finds(world, D, "shoal.example"));
    world_close(world);
}

static void test_an_admin_passes_on_what_an_unpinned_member_has_missed(void **state) {
    (void)state;
    struct world *world = world_open(4, 21);
    must(world, A, "group create reef --hidden");
    must(world, A, "group add reef b c");
    must(world, A, "trust remove b");
    publish(world, C, "coral.example\n", "--format list --tlp amber --to group:reef");
    must(world, A, "group add reef d");
    assert_false(world_holds(world, B, "coral.example"));
    pin(world, A, 'b');
    assert_true(world_finds(world, B, "coral.example"));
    assert_false(world_holds(world, D, "coral.example"));
    world_close(world);
}

static void test_an_object_that_crosses_the_removal_stays_with_its_author(void **state) {
    (void)state;
    struct world *world = world_open(3, 19);
    must(world, A, "group create dune");
    must(world, A, "group add dune b c");
    publish(world, B, "early.example\n", "--format list --tlp amber --to group:dune");
    world_cut(world, A, B);
    world_cut(world, B, C);
    must(world, A, "group remove dune b");
    publish(world, B, "sand.example\n", "--format list --tlp amber --to group:dune");
    world_heal(world, A, B);
    world_heal(world, B, C);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "sand.example"));
    assert_false(world_finds(world, C, "sand.example"));
    assert_non_null(strstr(world_must(world, B, "status"), "dune did not get 1 object "));
    world_close(world);
}

static void test_history_waits_until_the_new_member_is_pinned(void **state) {
    (void)state;
    struct world *world = world_open(3, 5);
    must(world, A, "group create dune --history all");
    must(world, A, "group add dune b");
    publish(world, B, "sand.example\n", "--format list --tlp amber --to group:dune");
    publish(world, B, "withheld.example\n", "--format list --tlp amber --to 'group:dune - c'");
    must(world, B, "trust remove c");
    must(world, A, "group add dune c");
    assert_null(strstr(world_must(world, B, "matter list --json"), "delivery"));
    world_crash(world, B);
    world_start(world, B);
    pin(world, B, 'c');
    assert_true(world_finds(world, C, "sand.example"));
    assert_false(world_holds(world, C, "withheld.example"));
    world_close(world);
}

static void test_a_partner_that_is_pinned_again_gets_what_remains_of_a_block(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    world_stop(world, C);
    publish(world, A, "sand.example\nwrong.example\n", "--format list --tlp amber --to b,c");
    must(world, A, "trust remove c");
    world_must(world, A, "recall %s --reason mistake", world_id(world, A, "wrong.example"));
    world_run(world, 5 * SECOND);
    assert_null(strstr(world_must(world, A, "matter list --json"), "delivery"));
    world_start(world, C);
    pin(world, A, 'c');
    assert_true(world_finds(world, C, "sand.example"));
    assert_false(world_holds(world, C, "wrong.example"));
    world_close(world);
}

static void test_an_erasure_at_a_reader_is_no_difference(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, "sand.example\nother.example\n", "--format list --tlp amber --to b");
    world_ask(world, B, "ledger erase sand.example --reason request");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "sand.example"));
    assert_non_null(strstr(world_must(world, B, "verify --with a"), "before their author's date"));
    assert_non_null(strstr(world_must(world, A, "verify --with b"), "same: yes"));
    world_close(world);
}

/* A node that has just started looks through its logs for missing payloads, and cannot say yet what it lacks. */
static void test_a_start_is_no_difference(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, "sand.example\n", "--format list --tlp amber --to b");
    for (size_t asker = A; asker <= B; asker++) {
        const char *line = asker == A ? "verify --with b" : "verify --with a";
        int code = 3;
        world_stop(world, B);
        world_run(world, SECOND);
        world_start(world, B);
        for (int i = 0; i < 6000 && (code = world_ask(world, asker, "%s", line)) == 3; i++) world_run(world, 10); /* no link yet */
        assert_int_equal(code, 0);
    }
    world_close(world);
}

/* --- narrowing --- */

static size_t sibling(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void test_a_partner_that_is_pinned_again_loses_a_narrowed_version(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    publish(world, A, VERSION("1", "coral.example"), "--tlp green --to b,c");
    must(world, A, "trust remove c");
    publish(world, A, VERSION("2", "shoal.example"), "--tlp amber --to b");
    pin(world, A, 'c');
    assert_false(world_holds(world, C, "coral.example"));
    assert_true(world_finds(world, B, "shoal.example"));
    world_close(world);
}

/* The nodes publish while they hear nothing of each other, the later version first. */
static void test_any_node_narrows_in_any_order(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    const size_t second = sibling(world, A);
    world_stop(world, A);
    publish(world, second, VERSION("2", "shoal.example"), "--tlp amber --to b");
    world_stop(world, second);
    world_stop(world, B);
    world_cut(world, A, C);
    world_start(world, A);
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to b,c");
    world_heal(world, A, C);
    world_run(world, 2 * MINUTE);
    world_start(world, B);
    world_start(world, second);
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "coral.example") || world_holds(world, C, "shoal.example"));
    assert_true(world_finds(world, B, "shoal.example") && world_finds(world, A, "shoal.example"));
    world_close(world);
}

static void test_only_a_version_that_leaves_somebody_out_narrows(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    const size_t second = sibling(world, A);
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to b");
    publish(world, A, "listed.example\n", "--format list --tlp amber --to c");
    publish(world, second, VERSION("2", "shoal.example"), "--tlp amber --to b,c");
    publish(world, second, "listed.example (again)\n", "--format list --tlp amber --to b");
    assert_true(world_holds(world, B, "coral.example") && world_finds(world, C, "listed.example"));
    publish(world, A, VERSION("3", "lagoon.example"), "--tlp amber --to c");
    world_run(world, 5 * SECOND);
    assert_false(world_holds(world, B, "coral.example") || world_holds(world, B, "shoal.example"));
    assert_true(world_finds(world, C, "lagoon.example"));
    world_close(world);
}

static void test_an_old_file_in_another_form_goes_to_no_further_agency(void **state) {
    (void)state;
    struct world *world = world_open(3, 11);
    must(world, A, "group create dune");
    must(world, A, "group add dune b");
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to group:dune");
    publish(world, A, VERSION("2", "shoal.example"), "--tlp amber --to group:dune");
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to c --json");
    assert_non_null(strstr(world_said(world), "\"replaced\":1"));
    assert_false(world_holds(world, C, "coral.example"));
    world_close(world);
}

/* The version went to a group, to one more agency, and before that under a weaker label to a third. */
static void test_a_correction_reaches_the_readers_of_each_form(void **state) {
    (void)state;
    struct world *world = world_open(4, 18);
    must(world, A, "group create dune");
    must(world, A, "group add dune b");
    publish(world, A, VERSION("1", "coral.example"), "--tlp green --to d");
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to group:dune");
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to c");
    must(world, A, "correct " ID " --set name=Mended --reason name");
    assert_non_null(strstr(world_said(world), "another label"));
    assert_true(world_holds(world, B, "Mended") && world_holds(world, C, "Mended"));
    assert_false(world_holds(world, D, "coral.example"));
    must(world, A, "group close dune");
    assert_false(world_holds(world, B, "coral.example"));
    world_close(world);
}

static void test_a_reader_that_may_not_have_the_new_version_loses_the_old_one(void **state) {
    (void)state;
    struct world *world = world_open(3, 12);
    publish(world, A, VERSION("1", "coral.example"), "--tlp green --to b,c");
    world_stop(world, C);
    world_sleep(world, 80 * DAY);
    world_run(world, MINUTE);
    publish(world, A, VERSION("2", "shoal.example"), "--tlp amber --to b,c");
    police_policy(world, A, "agencies:\n  c: {label_max: TLP:GREEN}\n");
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, C, "coral.example") || world_holds(world, C, "shoal.example"));
    assert_true(world_finds(world, B, "shoal.example"));
    world_close(world);
}

static void test_a_node_whose_keys_had_lapsed_gets_what_its_agency_got(void **state) {
    (void)state;
    struct world *world = world_open(3, 17);
    const size_t away[] = {sibling(world, A), sibling(world, B)};
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to b");
    for (size_t i = 0; i < 2; i++) world_stop(world, away[i]);
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    publish(world, A, VERSION("2", "shoal.example"), "--tlp amber --to b");
    publish(world, A, "others.example\n", "--format list --tlp amber --to c");
    for (size_t i = 0; i < 2; i++) world_start(world, away[i]);
    world_run(world, 3 * MINUTE);
    for (size_t i = 0; i < 2; i++) assert_true(world_finds(world, away[i], "shoal.example"));
    assert_true(world_finds(world, away[0], "others.example"));
    assert_false(world_holds(world, away[1], "others.example"));
    world_close(world);
}

static void test_a_reader_gets_what_was_sealed_to_it_just_after_it_left(void **state) {
    (void)state;
    struct world *world = world_open(3, 23);
    publish(world, A, VERSION("1", "coral.example"), "--tlp amber --to b");
    world_stop(world, B);
    publish(world, A, VERSION("2", "shoal.example"), "--tlp amber --to b");
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    world_start(world, B);
    world_run(world, 3 * MINUTE);
    assert_true(world_finds(world, B, "shoal.example"));
    assert_false(world_finds(world, B, "coral.example"));
    world_close(world);
}

/* --- retired nodes and restored readers --- */

static void retire(struct world *world, size_t by, size_t node) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_crash(world, node);
    world_must(world, by, "node revoke %s", id);
    world_run(world, 5 * SECOND);
}

static size_t b_restore_begin(struct world *world) {
    char dir[WORLD_DIR_BYTES];
    world_crash(world, B);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s/../b.backup --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000",
               world_dir(world, A));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    return node;
}

static size_t b_restore(struct world *world) {
    const size_t node = b_restore_begin(world);
    world_run(world, 5 * MINUTE);
    return node;
}

static void test_what_is_acknowledged_waits_for_an_unconfirmed_group(void **state) {
    (void)state;
    struct world *world = world_open(3, 31);
    must(world, B, "group create dune --hidden");
    must(world, B, "group add dune a c");
    world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    world_sleep(world, 2 * DAY);
    must(world, B, "group remove dune c");
    const size_t node = b_restore_begin(world);
    world_publish(world, node, "sand.example", "amber", "group:dune");
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, A, "sand.example"));
    must(world, node, "group remove dune c");
    must(world, node, "group confirm dune");
    assert_true(world_finds(world, A, "sand.example"));
    assert_false(world_holds(world, C, "sand.example"));
    world_close(world);
}

static void test_what_waits_in_the_outbox_has_no_score(void **state) {
    (void)state;
    struct world *world = world_open(2, 32);
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A);
    world_publish(world, A, "sand.example", "amber", "b");
    world_refused(world, A, "no score yet", "recall --filter 'score < 20' --reason weak");
    world_close(world);
}

static void test_a_sibling_serves_what_a_retired_node_published(void **state) {
    (void)state;
    struct world *world = world_open(3, 13);
    const size_t second = sibling(world, A);
    publish(world, second, "early.example\n", "--format list --tlp amber --to b");
    world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    publish(world, second, "strict.example\n", "--format list --tlp amber+strict --to b");
    publish(world, second, "sand.example\n", "--format list --tlp green --to all");
    publish(world, second, "others.example\n", "--format list --tlp amber --to c");
    retire(world, A, second);
    const size_t node = b_restore(world);
    assert_true(world_finds(world, node, "sand.example") && world_finds(world, node, "strict.example"));
    assert_false(world_holds(world, node, "others.example"));
    assert_null(strstr(world_must(world, node, "matter list --json"), "delivery-retired"));
    world_must(world, node, "verify --with a");
    world_close(world);
}

static void unanswered_check(bool known_to_backup) {
    struct world *world = world_open(3, 14);
    if (!known_to_backup) world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    const size_t second = sibling(world, A);
    if (known_to_backup) world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    publish(world, A, VERSION("1", "coral.example"), "--tlp green --to b");
    publish(world, second, VERSION("2", "shoal.example"), "--tlp amber --to b");
    world_stop(world, second);
    const size_t node = b_restore(world);
    assert_non_null(strstr(world_must(world, node, "matter list --json"), "delivery-unanswered"));
    assert_int_equal(world_ask(world, node, "verify --with a"), 1);
    assert_non_null(strstr(world_said(world), "has not answered"));
    world_start(world, second);
    world_run(world, 3 * MINUTE);
    assert_true(world_finds(world, node, "shoal.example"));
    assert_null(strstr(world_must(world, node, "matter list --json"), "delivery-unanswered"));
    world_must(world, node, "verify --with a");
    world_close(world);
}

static void test_a_restored_reader_names_the_node_that_has_not_answered(void **state) {
    (void)state;
    unanswered_check(true);
    unanswered_check(false);
}

static void test_a_late_restore_gets_objects_whose_payloads_have_expired(void **state) {
    (void)state;
    struct world *world = world_open(3, 22);
    world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    publish(world, A, "strict.example\n", "--format list --tlp amber+strict --to b");
    publish(world, A, "others.example\n", "--format list --tlp amber --to c");
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    const size_t node = b_restore(world);
    assert_true(world_finds(world, node, "strict.example"));
    assert_false(world_holds(world, node, "others.example"));
    world_close(world);
}

static void test_values_since_the_backup_leave_their_lists(void **state) {
    (void)state;
    static const char *const values[] = {"reed.example:8443", "ja3:6734f37431670b3ab4292b8f60f29984",
                                         "t13d1516h2_8daaf6152771_b186095e22b6", "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"};
    static const char *const parts[] = {"reed.example", "6734f374", "t13d1516h2", "1BvBMSEY"};
    struct world *world = world_open(2, 23);
    char options[4][64], lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    for (size_t i = 0; i < 4; i++) {
        (void)snprintf(options[i], sizeof options[i], "--format list --tlp green --to a --edition list%zu", i);
        publish(world, B, values[i], options[i]);
    }
    const size_t node = b_restore(world);
    world_must(world, node, "node revoke %s", lost);
    for (size_t i = 0; i < 4; i++) {
        assert_true(world_holds(world, A, parts[i]));
        publish(world, node, "sand.example\n", options[i]);
        assert_false(world_holds(world, A, parts[i]));
    }
    world_close(world);
}

/* The object of d cannot be shared again while d is not pinned, so the restored node goes on asking. */
static void test_a_restored_node_gets_a_retired_nodes_shares_or_says_so(void **state) {
    (void)state;
    struct world *world = world_open(4, 14);
    const size_t second = sibling(world, A);
    world_must(world, B, "backup %s/../b.backup", world_dir(world, A));
    publish(world, C, VERSION("1", "sand.example"), "--tlp green --to a");
    publish(world, D, "shoal.example\n", "--format list --tlp green --to a");
    world_must(world, second, "share %s --to b", world_id(world, A, "shoal.example"));
    must(world, second, "share " ID " --to b");
    retire(world, A, second);
    must(world, A, "trust remove d");
    const size_t node = b_restore(world);
    world_crash(world, node);
    world_start(world, node);
    world_run(world, 30 * MINUTE);
    assert_true(world_finds(world, node, "sand.example"));
    assert_int_equal(share_rows_of(world->nodes[A].engine)->count, 3);
    assert_false(world_finds(world, node, "shoal.example"));
    assert_non_null(strstr(world_must(world, node, "matter list"), "lacks objects that a retired node of a"));
    assert_int_equal(world_ask(world, node, "verify --with a"), 1);
    world_close(world);
}

static void test_the_history_of_a_retired_node_is_not_lost(void **state) {
    (void)state;
    struct world *world = world_open(3, 15);
    const size_t second = sibling(world, A);
    must(world, A, "group create dune --history all");
    must(world, A, "group add dune b");
    must(world, A, "trust remove c");
    publish(world, second, "sand.example\n", "--format list --tlp amber --to group:dune");
    publish(world, second, "open.example\n", "--format list --tlp green --to all");
    pin(world, A, 'c');
    publish(world, second, "withheld.example\n", "--format list --tlp amber --to 'group:dune - c'");
    retire(world, A, second);
    must(world, A, "group add dune c");
    assert_true(world_finds(world, C, "sand.example"));
    assert_false(world_holds(world, C, "withheld.example") || world_holds(world, C, "open.example"));
    must(world, A, "publish --again-to c");
    assert_true(world_finds(world, C, "open.example"));
    world_close(world);
}

static void test_nothing_of_a_stolen_node_is_served(void **state) {
    (void)state;
    struct world *world = world_open(3, 20);
    const size_t second = sibling(world, A);
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    must(world, A, "trust remove c");
    publish(world, second, "planted.example\n", "--format list --tlp green --to all");
    retire(world, A, second);
    world_must(world, A, "node revoke %s --after 0", id);
    pin(world, A, 'c');
    must(world, A, "publish --again-to c");
    assert_false(world_holds(world, C, "planted.example"));
    world_close(world);
}

/* After a start the key process is asked again about an epoch that is not ours, and ML-KEM ciphertexts arrive meanwhile. */
static void test_an_epoch_that_is_decided_does_not_wait_again(void **state) {
    (void)state;
    struct world *world = world_open(3, 16);
    struct entry entry;
    struct block_body body;
    struct buf bytes = {0};
    bool verified, busy;
    publish(world, A, "sand.example\n", "--format list --tlp amber --to b");
    const struct engine *author = world->nodes[A].engine;
    const uint64_t seq = publisher_of(author)->durable;
    assert_int_equal(store_entry(author->store, author->node_id, seq, &bytes, &verified), OK);
    assert_int_equal(entry_parse(&entry, bytes_of_buf(&bytes)), OK);
    assert_int_equal(block_body_read(&body, entry.body), OK);
    world_crash(world, C);
    world_start(world, C);
    world_run(world, 5 * SECOND);
    struct engine *relay = world->nodes[C].engine;
    assert_int_equal(epochs_of_block(relay, author->node_id, seq, body.epoch_seq, &busy)->state, EPOCH_PENDING);
    epochs_retry(relay, author->node_id);
    world_run(world, 5 * SECOND);
    assert_int_equal(epochs_of_block(relay, author->node_id, seq, body.epoch_seq, &busy)->state, EPOCH_NOT_OURS);
    buf_free(&bytes);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_partner_that_is_pinned_again_gets_the_rosters),
        world_test(test_a_removed_member_learns_of_its_removal_and_no_more),
        world_test(test_an_admin_that_is_pinned_again_learns_who_has_left),
        world_test(test_a_removed_member_keeps_what_was_passed_on_until_it_is_replaced),
        world_test(test_an_admin_passes_on_what_an_unpinned_member_has_missed),
        world_test(test_a_restored_reader_names_the_node_that_has_not_answered),
        world_test(test_a_late_restore_gets_objects_whose_payloads_have_expired),
        world_test(test_an_object_that_crosses_the_removal_stays_with_its_author),
        world_test(test_history_waits_until_the_new_member_is_pinned),
        world_test(test_a_partner_that_is_pinned_again_gets_what_remains_of_a_block),
        world_test(test_an_erasure_at_a_reader_is_no_difference),
        world_test(test_a_start_is_no_difference),
        world_test(test_a_partner_that_is_pinned_again_loses_a_narrowed_version),
        world_test(test_any_node_narrows_in_any_order),
        world_test(test_only_a_version_that_leaves_somebody_out_narrows),
        world_test(test_an_old_file_in_another_form_goes_to_no_further_agency),
        world_test(test_a_correction_reaches_the_readers_of_each_form),
        world_test(test_a_reader_that_may_not_have_the_new_version_loses_the_old_one),
        world_test(test_a_node_whose_keys_had_lapsed_gets_what_its_agency_got),
        world_test(test_a_reader_gets_what_was_sealed_to_it_just_after_it_left),
        world_test(test_a_sibling_serves_what_a_retired_node_published),
        world_test(test_values_since_the_backup_leave_their_lists),
        world_test(test_a_restored_node_gets_a_retired_nodes_shares_or_says_so),
        world_test(test_what_is_acknowledged_waits_for_an_unconfirmed_group),
        world_test(test_what_waits_in_the_outbox_has_no_score),
        world_test(test_the_history_of_a_retired_node_is_not_lost),
        world_test(test_nothing_of_a_stolen_node_is_served),
        world_test(test_an_epoch_that_is_decided_does_not_wait_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
