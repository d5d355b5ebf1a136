/* A node that cannot apply a sibling's change says so and fails closed. History leaves room for access. */
#include "node/access/clients.h"
#include "node/access/tokens.h"
#include "node/access/users.h"
#include "node/base/dir.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)

static bool admits_token(struct world *world, size_t node, const char *name) {
    struct buf told = {0};
    principals_tokens(world->nodes[node].engine, &told);
    buf_free(&told);
    return tokens_of_name(principals_token_list(world->nodes[node].engine), bytes_of_text(name)) != NULL;
}

static bool admits_user(struct world *world, size_t node, const char *name) {
    return users_of_name(accounts_users(world->nodes[node].engine), bytes_of_text(name)) != NULL;
}

static enum err disk_full(enum dir_change change, const char *name, struct bytes content) {
    (void)change;
    (void)name;
    (void)content;
    return ERR_FULL;
}

static void test_an_unwritten_restriction_shuts_its_token_and_user_out(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "token add gate --tlp-max amber");
    world_must(world, A, "token add wall --tlp-max green");
    world_must(world, A, "user add nadia --role analyst");
    world_must(world, A, "user add timo --role analyst");
    world_run(world, SETTLE);
    assert_true(admits_token(world, second, "gate") && admits_user(world, second, "nadia"));
    dir_delegate(world_dir(world, second), disk_full);
    world_must(world, A, "token change gate --tlp-max green");
    world_must(world, A, "user remove nadia");
    world_run(world, SETTLE);
    assert_false(admits_token(world, second, "gate") || admits_user(world, second, "nadia"));
    assert_true(admits_token(world, second, "wall") && admits_user(world, second, "timo"));
    (void)world_ask(world, second, "status");
    assert_non_null(strstr(world_said(world), "URGENT: a change from another node of this agency cannot be written to web.tokens"));
    assert_null(strstr(world_said(world), "up to date"));
    dir_delegate(NULL, NULL);
    world_run(world, 2 * MINUTE);
    assert_true(admits_token(world, second, "gate") && !admits_user(world, second, "nadia"));
    assert_silent(world, second, "token list --json", "TLP:AMBER");
    assert_silent(world, second, "matter list --json", "unapplied");
    world_close(world);
}

static void test_a_stuck_command_keeps_no_removed_token_alive(void **state) {
    (void)state;
    struct world *world = world_open(1, 2);
    const size_t second = police_sibling(world, A);
    int lock;
    world_must(world, A, "token add gate");
    world_run(world, SETTLE);
    assert_int_equal(access_hold(&lock, world_dir(world, second), false), OK);
    world_must(world, A, "token remove gate");
    world_run(world, SETTLE);
    assert_false(admits_token(world, second, "gate"));
    assert_says(world, second, "matter list --json", "problem-unapplied-file");
    access_let_go(&lock);
    world_run(world, SETTLE);
    assert_silent(world, second, "token list", "gate");
    assert_silent(world, second, "matter list --json", "unapplied");
    world_close(world);
}

static void test_a_suspension_without_room_stops_the_sending(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    const size_t second = police_sibling(world, A);
    struct records *rows = access_rows_of(world->nodes[second].engine);
    const size_t most = rows->max;
    world_publish(world, second, "early.example", "amber", "b,c");
    world_run(world, SETTLE);
    rows->max = rows->count;
    world_must(world, A, "trust suspend b");
    world_run(world, SETTLE);
    assert_says(world, second, "matter list", "this node sends no objects");
    world_publish(world, second, "late.example", "amber", "b,c");
    (void)world_ask(world, second, "recall early.example --reason 'a mistake'");
    world_run(world, 3 * MINUTE);
    assert_false(world_finds(world, B, "late.example") || world_finds(world, B, "early.example"));
    rows->max = most;
    world_run(world, 3 * MINUTE);
    assert_silent(world, second, "matter list --json", "unapplied");
    assert_true(world_finds(world, C, "late.example") && !world_finds(world, B, "late.example"));
    world_close(world);
}

static void policy_set(struct world *world, size_t node, const char *text) {
    assert_int_equal(dir_write(world_dir(world, node), DIR_POLICY, bytes_of_text(text), 0600), OK);
    world_must(world, node, "reload");
    world_run(world, SETTLE);
}

#define GREEN_ONLY "version: 1\nexits:\n  local: {label_max: TLP:GREEN}\n"

static void test_an_unwritten_policy_is_in_force(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const size_t second = police_sibling(world, A);
    struct buf file = {0};
    world_publish(world, B, "inner.example", "amber", "a");
    world_run(world, SETTLE);
    assert_true(world_finds(world, second, "inner.example"));
    dir_delegate(world_dir(world, second), disk_full);
    policy_set(world, A, GREEN_ONLY);
    assert_false(world_finds(world, second, "inner.example"));
    (void)world_ask(world, second, "status");
    assert_true(strstr(world_said(world), "cannot be written to policy.yaml") && !strstr(world_said(world), "up to date"));
    assert_silent(world, second, "matter list --json", "policy-changed");
    (void)world_ask(world, second, "reload"); /* its allowlist cannot be written either */
    assert_false(world_finds(world, second, "inner.example"));
    world_crash(world, second);
    world_start(world, second);
    assert_false(world_finds(world, second, "inner.example"));
    dir_delegate(NULL, NULL);
    world_run(world, 2 * MINUTE);
    assert_silent(world, second, "matter list --json", "policy");
    assert_int_equal(dir_read(&file, world_dir(world, second), DIR_POLICY, 4096), OK);
    assert_true(bytes_equal_text(bytes_of_buf(&file), GREEN_ONLY) && !world_finds(world, A, "inner.example"));
    buf_free(&file);
    world_close(world);
}

static void test_a_policy_that_cannot_be_compared_stops_the_sending(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    const size_t second = police_sibling(world, A);
    char path[DIR_PATH_MAX];
    assert_int_equal(dir_path(path, world_dir(world, second), DIR_POLICY), OK);
    assert_int_equal(symlink(DIR_POLICY, path), 0); /* a loop, which root cannot read either */
    policy_set(world, A, "version: 1\nmin_sources: 2\n");
    world_publish(world, second, "late.example", "amber", "b");
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, B, "late.example"));
    assert_says(world, second, "matter list", "cannot be read for comparison");
    assert_int_equal(unlink(path), 0);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "late.example"));
    assert_says(world, second, "policy show", "min_sources: 2");
    world_close(world);
}

/* The first node stands for one of a later release. */
static void test_a_policy_that_is_not_understood_stops_the_sending(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    const size_t second = police_sibling(world, A);
    policy_set(world, A, "version: 1\nmin_sources: 2\n");
    assert_int_equal(policy_impose(world->nodes[A].engine, bytes_of_text("version: 1\nunheard_of: yes\n")), OK);
    world_run(world, SETTLE);
    world_publish(world, second, "late.example", "amber", "b");
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, B, "late.example"));
    assert_says(world, second, "matter list", "is not valid here");
    policy_set(world, second, "version: 1\nmin_sources: 3\n");
    assert_silent(world, second, "matter list --json", "unapplied");
    assert_true(world_finds(world, B, "late.example"));
    world_close(world);
}

static void test_history_makes_room_for_access(void **state) {
    (void)state;
    struct world *world = world_open(1, 4);
    const size_t second = police_sibling(world, A);
    struct engine *engine = world->nodes[second].engine;
    struct access_line line;
    size_t removals = 0;
    access_rows_of(engine)->max = access_rows_of(world->nodes[A].engine)->max = 64;
    world_must(world, A, "token add leaked");
    world_run(world, SETTLE);
    world_must(world, A, "token remove leaked");
    for (int i = 0; i < 80; i++) {
        world_must(world, A, "constituent add stall%d --networks 10.9.%d.0/24", i, i);
        world_must(world, A, "constituent remove stall%d", i);
        world_run(world, SECOND);
    }
    for (size_t i = 0; access_each(engine, ACCESS_TOKENS, &i, &line); i++) removals += line.key.size > 0 && line.text.size == 0;
    assert_int_equal(removals, 1);
    assert_silent(world, second, "matter list --json", "unapplied");
    /* Decisions about values stay, but not in the last quarter. */
    access_rows_of(world->nodes[A].engine)->max = 1000;
    for (uint8_t i = 0; i < 70; i++) access_say(world->nodes[A].engine, ACCESS_HELD, bytes_of(&i, 1), bytes_of_text("x"), false);
    world_run(world, SETTLE);
    world_must(world, A, "token add gate");
    world_run(world, SETTLE);
    assert_true(admits_token(world, second, "gate"));
    assert_says(world, second, "matter list", "the nodes differ until this one has room");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_an_unwritten_restriction_shuts_its_token_and_user_out),
                                       world_test(test_a_stuck_command_keeps_no_removed_token_alive),
                                       world_test(test_a_suspension_without_room_stops_the_sending),
                                       world_test(test_an_unwritten_policy_is_in_force),
                                       world_test(test_a_policy_that_cannot_be_compared_stops_the_sending),
                                       world_test(test_a_policy_that_is_not_understood_stops_the_sending),
                                       world_test(test_history_makes_room_for_access)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
