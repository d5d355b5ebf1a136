/* `comity reload` does for a changed policy all that a restart does, and a bad file changes nothing. */
#include "node/base/dir.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define GREEN_AT_MOST "version: 1\nexits:\n  publish: {label_max: TLP:GREEN}\n"

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

static void policy_write(struct world *world, size_t node, const char *text) {
    assert_int_equal(dir_write(world_dir(world, node), DIR_POLICY, bytes_of_text(text), 0600), OK);
}

static void policy_reload(struct world *world, size_t node, const char *text) {
    policy_write(world, node, text);
    assert_true(says(world, node, "reload --json", "\"policy_changed\":true"));
}

static bool amber_may_go(struct world *world, size_t node) {
    return world_ask(world, node, "lint %s --tlp amber --to b", world_file(world, "value.txt", "evil.example")) == 0;
}

static size_t sibling(struct world *world, size_t of) {
    const size_t node = world_join(world, "--from %s", world_dir(world, of));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void test_in_force_at_once(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    assert_true(says(world, A, "reload --json", "\"policy_changed\":false"));
    policy_reload(world, A, GREEN_AT_MOST);
    assert_false(amber_may_go(world, A));
    assert_true(says(world, A, "status --json", "\"policy_changed\":false"));
    assert_true(says(world, A, "ledger show --kind act --json", "\"act\":\"policy\""));
    static const char *const bad[] = {"version: 1\nexit: {}\n", ""};
    for (size_t i = 0; i < countof(bad); i++) {
        policy_write(world, A, bad[i]);
        world_refused(world, A, DIR_POLICY ":", "reload");
        assert_false(amber_may_go(world, A));
    }
    assert_int_equal(dir_remove(world_dir(world, A), DIR_POLICY), OK);
    world_must(world, A, "reload");
    assert_true(amber_may_go(world, A));
    world_must(world, A, "ledger verify");
    world_close(world);
}

/* What an edited file forbids holds before the reload. What it allows or would erase does not. */
static void test_edited_file_forbids_at_once(void **state) {
    static const char edit[] =
        "version: 1\nagencies:\n  b: {label_max: TLP:GREEN}\nlabels:\n  TLP:AMBER: {retention_max: 1 minute}\n";
    (void)state;
    struct world *world = world_open(3, 1227);
    world_publish(world, C, "stored.example", "amber", "a");
    world_run(world, 10 * MINUTE);
    policy_write(world, A, "version: 1\nagencies:\n  b: {label_max: TLP:GREEN\n");
    assert_true(amber_may_go(world, A));
    policy_write(world, A, edit);
    world_refused(world, A, "comity reload", "publish --value edited.example --tlp amber --to b");
    world_publish(world, A, "green.example", "green", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "green.example") && world_finds(world, A, "stored.example"));
    assert_false(world_holds(world, B, "edited.example"));
    assert_int_equal(dir_remove(world_dir(world, A), DIR_POLICY), OK);
    assert_true(amber_may_go(world, A));
    policy_reload(world, A, GREEN_AT_MOST);
    policy_write(world, A, "version: 1\n");
    assert_false(amber_may_go(world, A));
    world_close(world);
}

static void test_sibling_applies_what_arrives(void **state) {
    (void)state;
    struct world *world = world_open(2, 1228);
    const size_t second = sibling(world, A);
    policy_reload(world, A, GREEN_AT_MOST);
    world_run(world, 10 * SECOND);
    assert_true(says(world, second, "status --json", "\"policy_changed\":false"));
    assert_false(amber_may_go(world, second));
    policy_reload(world, A, "version: 1\n");
    world_run(world, 10 * SECOND);
    assert_true(amber_may_go(world, second));
    world_must(world, second, "ledger verify");
    world_close(world);
}

/* A shorter retention applies to objects that arrived long before. */
static void test_retention_of_stored_objects(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_publish(world, A, "old.example", "amber", "b");
    world_publish(world, A, "stays.example", "green", "b");
    world_run(world, 10 * MINUTE);
    assert_true(world_holds(world, B, "old.example"));
    policy_reload(world, B, "version: 1\nlabels:\n  TLP:AMBER: {retention_max: 1 minute}\n");
    world_run(world, 10 * SECOND);
    assert_false(world_holds(world, B, "old.example"));
    assert_true(world_finds(world, B, "stays.example"));
    world_close(world);
}

static void test_new_nodes_wait(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    policy_reload(world, A, "version: 1\nconfirm_new_nodes: yes\n");
    const size_t newcomer = sibling(world, B);
    assert_true(says(world, A, "matter list", "nothing is sealed"));
    policy_reload(world, A, "version: 1\n");
    world_publish(world, A, "later.example", "amber", "b");
    world_run(world, MINUTE);
    assert_false(says(world, A, "matter list", "nothing is sealed"));
    assert_true(world_finds(world, newcomer, "later.example"));
    world_close(world);
}

static bool a_lacks_c(size_t by, size_t whom) { return by != A || whom != C; }

static void test_waiting_introduction(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 4, a_lacks_c);
    world_must(world, B, "introduce c --to a");
    world_run(world, MINUTE);
    assert_false(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    policy_reload(world, A, "version: 1\nintroductions: {accept: 1 of [b], label_max: TLP:GREEN}\n");
    world_run(world, 10 * SECOND);
    assert_true(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    world_close(world);
}

/* A reload starts the two-person rule at all nodes, and does not end it. */
static void test_two_persons_stay(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const size_t second = sibling(world, A);
    world_user(world, 1001);
    world_must(world, A, "group create harbour");
    policy_reload(world, A, "version: 1\ntwo_persons: [close]\n");
    world_run(world, 10 * SECOND);
    world_refused(world, second, "two_persons: [close]", "group close harbour");
    policy_reload(world, A, "version: 1\n");
    assert_non_null(strstr(world_said(world), "\"two_persons_kept\":true"));
    world_run(world, 10 * SECOND);
    world_refused(world, A, "two_persons: [close]", "group close harbour");
    assert_true(says(world, second, "policy show", "two_persons: [close]"));
    world_close(world);
}

/* Only suspended grants have an id. */
static void suspended_id(char out[static 80], struct world *world) {
    const char *at = world_must(world, A, "grant list --json");
    while ((at = strstr(at + 1, "\"id\":\"")) && sscanf(at, "\"id\":\"%79[^\"]", out) != 1) continue;
    assert_non_null(at);
}

/* A reload records who made it, so what a stolen node permitted that way is suspended until a person confirms it. */
static void test_origin_of_a_reload(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    char node[80], grant[80];
    policy_reload(world, A, GREEN_AT_MOST);
    const size_t stolen = sibling(world, A);
    hex_encode(node, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_user(world, 1007);
    policy_reload(world, stolen, "version: 1\n");
    world_run(world, 10 * SECOND);
    assert_true(says(world, A, "grant list --json", "\"by\":\"login 1007\""));
    world_user(world, 1001);
    assert_true(amber_may_go(world, A));
    world_stop(world, stolen);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, A));
    world_run(world, 10 * SECOND);
    assert_false(amber_may_go(world, A));
    suspended_id(grant, world);
    /* The file is again the one of the last reload, but the running policy is not. */
    world_must(world, A, "grant confirm %s", grant);
    assert_true(says(world, A, "reload --json", "\"policy_changed\":true"));
    assert_true(amber_may_go(world, A));
    world_close(world);
}

static void file_write(const char *dir, const char *name, const char *text) {
    assert_int_equal(dir_write(dir, name, bytes_of_text(text), 0600), OK);
}

static bool is_protected(struct world *world, const char *name) {
    world_run(world, 2 * SECOND);
    return neverblock_judge(world->nodes[A].engine, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(name)}).word ==
           LISTS_STOPPED;
}

/* A typing error in the never-block list costs no protection, and keeps the other files out too. */
static void test_never_block(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    file_write(world_dir(world, A), "never-block.txt", "one.example.net, two.example.net\n3,three.example.net\n");
    assert_int_equal(world_ask(world, A, "never-block check two.example.net --json"), 3);
    assert_non_null(strstr(world_said(world), "\"reload_needed\":true"));
    world_must(world, A, "reload");
    assert_true(is_protected(world, "one.example.net") && is_protected(world, "two.example.net") &&
                is_protected(world, "three.example.net"));
    assert_int_equal(world_ask(world, A, "never-block check two.example.net --json"), 3);
    assert_non_null(strstr(world_said(world), "\"reload_needed\":false"));
    assert_true(says(world, A, "status --details", "never-block.txt of 2"));
    policy_write(world, A, GREEN_AT_MOST);
    static const char *const bad[] = {"one.example.net!\n", "two.example.net one.example.net\n",
                                      "two.example.net, one.example.net!\n", "block anyway two.example.net, three.example.net\n"};
    for (size_t i = 0; i < countof(bad); i++) {
        file_write(world_dir(world, A), "never-block.txt", bad[i]);
        world_refused(world, A, "never-block.txt:1", "reload");
        world_refused(world, A, "never-block.txt:1", "never-block reload");
        assert_true(is_protected(world, "one.example.net") && says(world, A, "status --json", "\"policy_changed\":true"));
    }
    world_close(world);
}

/* Checks and reloads read the originals of `run --config`, and of a folder with a bad file nothing is copied. */
static void test_settings_apart(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    char folder[DIR_PATH_MAX], note[DIR_PATH_MAX + 8];
    (void)snprintf(folder, sizeof folder, "%s.settings", world_dir(world, A));
    (void)snprintf(note, sizeof note, "10000 %s", folder);
    assert_int_equal(dir_make(folder), OK);
    policy_reload(world, A, "version: 1\n");
    file_write(world_dir(world, A), DIR_SOURCE, note);
    world_must(world, A, "policy check"); /* the folder has none, so the directory's counts */
    static const char *const checks[][2] = {{DIR_CONFIG, "check-config"}, {DIR_POLICY, "policy check"}, {DIR_HOOKS, "hook check"}};
    for (size_t i = 0; i < countof(checks); i++) {
        file_write(folder, checks[i][0], "nonsense: 1\n");
        world_refused(world, A, folder, "%s", checks[i][1]);
    }
    world_refused(world, B, folder, "check-config --config %s", folder);
    assert_int_equal(dir_remove(folder, DIR_HOOKS), OK);
    file_write(folder, DIR_CONFIG, "agency: a\n");
    file_write(folder, DIR_POLICY, GREEN_AT_MOST);
    file_write(folder, "never-block.txt", "one.example.net!\n");
    world_refused(world, A, "never-block.txt:1", "reload");
    assert_true(says(world, A, "status --json", "\"policy_changed\":false") && amber_may_go(world, A));
    file_write(folder, "never-block.txt", "one.example.net\n");
    world_must(world, A, "reload");
    assert_true(is_protected(world, "one.example.net") && !amber_may_go(world, A));
    world_close(world);
}

#define CLEAR_FOR_C "version: 1\nagencies:\n  c: {label_max: \"TLP:CLEAR\"}\n"

static void test_waiting_shares_are_checked_again(void **state) {
    struct world *world = *state = world_open(5, 301);
    world_publish(world, B, "shared.example", "green", "a");
    world_run(world, MINUTE);
    for (size_t node = 0; node < 5; node++) world_stop(world, node);
    world_start(world, A);
    for (const char *to = "cde"; *to; to++) world_must(world, A, "share shared.example --to %c", *to);
    policy_write(world, A, CLEAR_FOR_C);
    world_must(world, A, "reload");
    world_must(world, A, "trust suspend d");
    for (size_t node = 1; node < 5; node++) world_start(world, node);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, C, "shared.example"));
    assert_false(world_finds(world, D, "shared.example"));
    assert_true(world_finds(world, D + 1, "shared.example"));
    assert_true(says(world, A, "status", "that waited is dropped"));
    world_close(world);
}

static void test_waiting_request_meets_the_whole_policy(void **state) {
    struct world *world = *state = world_open(3, 303);
    for (size_t node = A; node <= C; node++) world_stop(world, node);
    world_start(world, A);
    world_must(world, A, "request send --to b --kind context --about amber.example --tlp amber");
    world_must(world, A, "request send --to c --kind context --about green.example --tlp green");
    policy_write(world, A, GREEN_AT_MOST);
    world_must(world, A, "reload");
    world_start(world, B);
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(says(world, B, "request list", "amber.example"));
    assert_true(says(world, C, "request list", "green.example"));
    assert_true(says(world, A, "status", "exit.label"));
    world_close(world);
}

/* Nothing can be sealed to the node any more, so statements for it wait. */
static void long_away(struct world *world, size_t node) {
    world_stop(world, node);
    world_sleep(world, 80 * DAY);
    world_run(world, 5 * MINUTE);
}

static void test_waiting_share_ends_with_membership_and_source(void **state) {
    struct world *world = *state = world_open(3, 304);
    world_must(world, A, "group create ring --hidden");
    world_must(world, A, "group add ring b c");
    world_run(world, MINUTE);
    long_away(world, C);
    world_publish(world, B, "ring.example", "amber", "group:ring");
    world_publish(world, B, "wrong.example", "green", "a");
    world_run(world, MINUTE);
    world_must(world, A, "share wrong.example --to c");
    world_must(world, B, "recall wrong.example --reason mistake");
    world_must(world, A, "group remove ring c");
    world_run(world, MINUTE);
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, C, "ring.example"));
    assert_false(says(world, A, "ledger show --to c --json", "tlp.green"));
    world_close(world);
}

static void test_refused_correction_takes_the_share_back(void **state) {
    struct world *world = *state = world_open(3, 305);
    world_publish(world, B, "unsure.example", "green", "a");
    world_run(world, MINUTE);
    world_must(world, A, "share unsure.example --to c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "unsure.example"));
    long_away(world, C);
    world_must(world, B, "correct unsure.example --set confidence=30 --reason unsure");
    world_run(world, 5 * MINUTE);
    world_must(world, A, "trust suspend c");
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, C, "unsure.example"));
    world_close(world);
}

static void test_restored_node_obeys_sibling(void **state) {
    struct world *world = *state = world_open(3, 302);
    char dir[WORLD_DIR_BYTES];
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, sibling);
    world_run(world, MINUTE);
    world_must(world, A, "backup %s.backup", world_dir(world, A));
    world_crash(world, A);
    policy_write(world, sibling, CLEAR_FOR_C);
    world_must(world, sibling, "reload");
    (void)snprintf(dir, sizeof dir, "%s.restored", world_dir(world, A));
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s.backup --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000",
               world_dir(world, A));
    world_must(world, sibling, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    world_refused(world, node, "TLP:CLEAR", "publish --value new.example --tlp amber --to b,c");
    world_publish(world, node, "new.example", "amber", "b");
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "new.example"));
    assert_false(world_finds(world, C, "new.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_edited_file_forbids_at_once),
                                       world_test(test_sibling_applies_what_arrives),
                                       world_test(test_waiting_shares_are_checked_again),
                                       world_test(test_waiting_request_meets_the_whole_policy),
                                       world_test(test_waiting_share_ends_with_membership_and_source),
                                       world_test(test_refused_correction_takes_the_share_back),
                                       world_test(test_restored_node_obeys_sibling),
                                       world_test(test_in_force_at_once),
                                       world_test(test_retention_of_stored_objects),
                                       world_test(test_new_nodes_wait),
                                       world_test(test_waiting_introduction),
                                       world_test(test_two_persons_stay),
                                       world_test(test_origin_of_a_reload),
                                       world_test(test_never_block),
                                       world_test(test_settings_apart)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
