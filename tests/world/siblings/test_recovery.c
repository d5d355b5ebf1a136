/* A restored node shows objects once it has caught up, and does not wait for what cannot come. */
#include "node/base/dir.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* While it waits for a reader's secrets, the node neither says that it has everything nor that something is lost. */
static void test_still_catching_up(void **state) {
    struct world *world = *state = world_open(3, 94);
    const char *path = backed_up(world);
    world_publish(world, B, "away.example", "amber", "c");
    world_run(world, MINUTE);
    world_stop(world, C);
    size_t node = lost_since(world, path, A);
    world_run(world, 10 * SECOND);
    assert_null(strstr(world_must(world, node, "matter list"), "lost node published"));
    assert_int_equal(world_ask(world, node, "verify --with a"), 1);
    assert_non_null(strstr(world_said(world), "still catching up"));
    assert_non_null(strstr(world_must(world, node, "recall status --json"), "\"complete\":false"));
    world_close(world);
}

/* A payload may no longer exist anywhere, for example after a recall on behalf of a lost node. A node restored from an older backup
   does not wait for it before showing its objects. */
static void test_gone_for_good(void **state) {
    struct world *world = *state = world_open(2, 99);
    char lost[2 * NODE_ID_BYTES + 1], dir[WORLD_DIR_BYTES];
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    world_publish(world, B, "early.example", "amber", "a");
    const char *path = backed_up(world);
    world_publish(world, B, "wrong.example\nstays.example", "amber", "a");
    size_t node = lost_since(world, path, A);
    world_run(world, 5 * MINUTE);
    world_must(world, node, "node revoke %s", lost);
    world_must(world, node, "recall %s --reason 'a mistake'", world_id(world, node, "wrong.example"));
    world_run(world, 5 * MINUTE);
    char *card = strdup(world_must(world, A, "trust card b"));
    world_crash(world, node);

    (void)snprintf(dir, sizeof dir, "%s/../third", world_dir(world, A));
    size_t third = world_add(world, dir);
    world_must(world, third, "restore %s --card %s --listen tcp://192.0.2.10:7000 --advertise tcp://192.0.2.10:7000", path,
               world_file(world, "newest.card", card));
    free(card);
    world_must(world, A, "trust update %s", world_file(world, "third.card", world_must(world, third, "card")));
    world_start(world, third);
    for (int i = 0; i < 5 * 60 && world_ask(world, third, "search early.example") != 0; i++) world_run(world, SECOND);
    assert_true(world_finds(world, third, "early.example"));
    assert_false(world_finds(world, third, "wrong.example"));
    world_close(world);
}

/* A payload is at its author alone, who is off. What comes meanwhile does not make the minute of waiting begin again. */
static void test_waits_one_minute(void **state) {
    struct world *world = *state = world_open(3, 98);
    world_publish(world, A, "early.example", "red", "b"); /* the backup has the secret of this epoch */
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    world_publish(world, A, "secret.example", "red", "b");
    world_run(world, MINUTE);
    world_stop(world, A);
    const size_t node = lost_since(world, path, C);
    for (int i = 0; i < 3; i++) { /* over a slow line, an entry is here seconds before its payload */
        char value[32];
        (void)snprintf(value, sizeof value, "news-%d.example", i);
        world_run(world, 25 * SECOND);
        world->nodes[C].slow_ms = SECOND;
        world_publish(world, C, value, "red", "b");
    }
    world_run(world, 20 * SECOND);
    assert_true(world_finds(world, node, "news-0.example"));
    world_close(world);
}

/* What the lost node did in payloads that have expired cannot be recovered. */
static void test_old_backup_warns(void **state) {
    struct world *world = *state = world_open(2, 95);
    char dir[WORLD_DIR_BYTES];
    const char *path = backed_up(world);
    world_crash(world, B);
    for (unsigned days = 74, slept = 0; days <= 76; slept = days, days += 2) {
        world_sleep(world, (days - slept) * DAY);
        (void)snprintf(dir, sizeof dir, "%s/../after-%u", world_dir(world, A), days);
        world_must(world, world_add(world, dir), "restore %s --json", path);
        assert_int_equal(strstr(world_blamed(world), "this backup is about 76 days old") != NULL, days == 76);
        assert_int_equal(strstr(world_blamed(world), "warning") != NULL, days == 76);
    }
    world_close(world);
}

static size_t restored_by(struct world *world, const char *path, const char *card) {
    char dir[WORLD_DIR_BYTES];
    (void)snprintf(dir, sizeof dir, "%s/../restored-%zu", world_dir(world, A), world->node_count);
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s --card %s --listen tcp://192.0.2.%zu:7000 --advertise tcp://192.0.2.%zu:7000", path, card,
               10 + node, 10 + node);
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

/* Restores b's backup in place of `lost`, with the chain as that node had it. */
static size_t replaced(struct world *world, size_t lost, const char *path) {
    const char *card = world_file(world, "newest.card", world_must(world, lost, "card"));
    world_crash(world, lost);
    return restored_by(world, path, card);
}

static void node_name(char out[static 2 * NODE_ID_BYTES + 1], struct world *world, size_t node) {
    hex_encode(out, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
}

static void assert_not_restored(struct world *world, size_t node) {
    static const char row[] = "about=token since act=grant not restored";
    assert_non_null(strstr(world_must(world, node, "token list"), "before"));
    assert_null(strstr(world_said(world), "since"));
    assert_non_null(strstr(world_must(world, node, "status"), "are left out: 1."));
    const char *first = strstr(world_must(world, node, "ledger show --kind act"), row);
    assert_non_null(first);
    assert_null(strstr(first + 1, row));
}

/* The log has the token, but not its removal: by then there was no sibling to tell. At the second restore the first successor
   looks like a sibling that could tell, until it is revoked. */
static void test_removed_token_stays_removed(void **state) {
    struct world *world = *state = world_open(2, 96);
    char gone[2 * NODE_ID_BYTES + 1];
    const size_t sibling = police_sibling(world, B);
    node_name(gone, world, sibling);
    world_must(world, B, "token add before --tlp-max green");
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    world_must(world, B, "token add since --tlp-max green");
    world_run(world, MINUTE);
    world_crash(world, sibling);
    world_must(world, B, "node revoke %s", gone);
    world_must(world, B, "token remove since");
    world_run(world, MINUTE);

    const size_t first = replaced(world, B, path);
    assert_not_restored(world, first);

    node_name(gone, world, first);
    const size_t second = replaced(world, first, path);
    assert_null(strstr(world_must(world, second, "token list"), "since"));
    world_must(world, second, "node revoke %s", gone);
    world_run(world, MINUTE);
    assert_not_restored(world, second);
    world_close(world);
}

/* The backup is that of the revoked node, so the node that made and removed the token is not known to be lost. */
static void test_removed_token_and_other_backup(void **state) {
    struct world *world = *state = world_open(2, 98);
    char gone[2 * NODE_ID_BYTES + 1];
    const size_t last = police_sibling(world, B);
    world_must(world, B, "token add before --tlp-max green");
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    world_must(world, last, "token add since --tlp-max green");
    world_run(world, MINUTE);
    node_name(gone, world, B);
    world_crash(world, B);
    world_must(world, last, "node revoke %s --key %s/root.key", gone, world_dir(world, B));
    world_must(world, last, "token remove since");
    world_run(world, MINUTE);

    node_name(gone, world, last);
    const size_t node = replaced(world, last, path);
    world_must(world, node, "node revoke %s", gone);
    world_run(world, MINUTE);
    assert_not_restored(world, node);
    world_close(world);
}

static void exits_set(struct world *world, const char *taxii, const char *live) {
    char text[128];
    (void)snprintf(text, sizeof text, "version: 1\nexits:\n  taxii: {label_max: TLP:%s}\n  live: {label_max: TLP:%s}\n", taxii,
                   live);
    assert_int_equal(dir_write(world_dir(world, B), DIR_POLICY, bytes_of_text(text), 0600), OK);
    world_must(world, B, "reload");
    world_run(world, MINUTE);
}

/* Of a change that widens one right and narrows another, the narrowing holds. */
static void test_narrowing_is_restored(void **state) {
    struct world *world = *state = world_open(2, 93);
    char gone[2 * NODE_ID_BYTES + 1];
    const size_t sibling = police_sibling(world, B);
    node_name(gone, world, sibling);
    world_must(world, B, "user add mixed --role officer --tlp-max green");
    exits_set(world, "GREEN", "AMBER");
    const char *path = backed_up(world);
    world_must(world, B, "user change mixed --role reader --tlp-max amber");
    exits_set(world, "AMBER", "GREEN");
    exits_set(world, "AMBER", "CLEAR");
    world_crash(world, sibling);
    world_must(world, B, "node revoke %s", gone);
    world_run(world, MINUTE);

    const size_t node = replaced(world, B, path);
    assert_non_null(strstr(world_must(world, node, "user list"), "reader"));
    assert_non_null(strstr(world_said(world), "TLP:GREEN"));
    assert_non_null(strstr(world_must(world, node, "policy show"), "taxii: {open: yes, label_max: TLP:GREEN"));
    assert_non_null(strstr(world_said(world), "live: {open: yes, label_max: TLP:CLEAR"));
    assert_non_null(strstr(world_must(world, node, "status"), "comity reload"));
    world_must(world, node, "ledger verify");
    world_close(world);
}

/* The sibling only passes the token on. That the lost node made it is in that node's log, and counts if it was stolen. */
static void test_sibling_brings_grant(void **state) {
    struct world *world = *state = world_open(2, 97);
    char lost[2 * NODE_ID_BYTES + 1];
    const size_t sibling = police_sibling(world, B);
    node_name(lost, world, B);
    const char *path = backed_up(world);
    world_must(world, B, "token add since --tlp-max green");
    world_run(world, MINUTE);
    world_stop(world, sibling);

    const size_t node = replaced(world, B, path);
    assert_null(strstr(world_must(world, node, "token list"), "since"));
    world_stop(world, node);
    world_start(world, node);
    world_start(world, sibling);
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, node, "token list"), "since"));
    lost[8] = '\0';
    assert_non_null(strstr(world_must(world, node, "grant list"), lost));
    assert_null(strstr(world_must(world, node, "status"), "left out"));
    world_close(world);
}

/* The operator sends without the sibling, whose log has both tokens. It removed one of them while no partner was there to hear. */
static void test_waived_sibling_brings_no_grant(void **state) {
    struct world *world = *state = world_open(2, 99);
    const size_t sibling = police_sibling(world, B);
    const char *path = backed_up(world);
    world_must(world, sibling, "token add since --tlp-max green");
    world_must(world, sibling, "token add wanted --tlp-max green");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_must(world, sibling, "token remove since");
    world_run(world, MINUTE);
    world_stop(world, sibling);
    const char *card = world_file(world, "newest.card", world_must(world, B, "card"));
    world_crash(world, B);
    world_start(world, A);

    const size_t node = restored_by(world, path, card);
    world_stop(world, node);
    assert_int_equal(dir_remove(world_dir(world, node), DIR_HELD_BACK), OK);
    world_start(world, node);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, node, "token list"), "since"));
    assert_non_null(strstr(world_must(world, node, "status"), "are left out: 2."));
    world_start(world, sibling);
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, node, "token list"), "wanted"));
    assert_null(strstr(world_said(world), "since"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_still_catching_up),
                                       world_test(test_gone_for_good),
                                       world_test(test_waits_one_minute),
                                       world_test(test_old_backup_warns),
                                       world_test(test_removed_token_stays_removed),
                                       world_test(test_removed_token_and_other_backup),
                                       world_test(test_narrowing_is_restored),
                                       world_test(test_sibling_brings_grant),
                                       world_test(test_waived_sibling_brings_no_grant)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
