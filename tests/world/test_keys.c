#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* Stolen keys: what a thief can do, and how the agency recovers. */

static const char *own_key(struct world *world, const char *name) {
    static char path[512];
    snprintf(path, sizeof path, "%s/%s", world_dir(world, A), name);
    return path;
}

/* A thief of ops.key revokes the agency's node from its first entry on. Partners close their links and hide the last days' objects;
   older ones stay. The next root key undoes all of it. */
static void a_stolen_ops_key(void **state) {
    (void)state;
    struct world *world = world_open(2, 31);
    world_publish(world, A, "old.example", "amber", "b");
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) world_clock_set(world, node, 8 * DAY);
    world_run(world, MINUTE);
    world_publish(world, A, "recent.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "old.example") && world_finds(world, B, "recent.example"));

    world_must(world, A, "node revoke self --after 1 --key %s", own_key(world, "ops.key"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "old.example"));
    assert_false(world_finds(world, B, "recent.example"));
    world_refused(world, A, "revoked with an ops key", "publish %s --tlp amber --to b",
                  world_file(world, "more.txt", "more.example\n"));

    world_refused(world, A, "an ops key revoked node", "root rotate --new-ops");
    char node[9] = "";
    const char *named = strstr(world_blamed(world), "revoked node ");
    assert_non_null(named);
    snprintf(node, sizeof node, "%s", named + strlen("revoked node "));
    world_must(world, A, "root rotate --new-ops --restore %s", node);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "old.example") && world_finds(world, B, "recent.example"));
    world_publish(world, A, "more.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "more.example"));

    /* The root keys are stored elsewhere, as they should be, so the command says which key is missing. */
    assert_int_equal(remove(own_key(world, "root.key")) | remove(own_key(world, "root-next.key")), 0);
    world_refused(world, A, "give --key FILE with root-next.key", "root rotate");
    world_close(world);
}

/* The node is stolen while the root key is in a safe. The ops key stops the thief at once, and the root key later makes the
   revocation permanent. */
static void a_stolen_node(void **state) {
    (void)state;
    struct world *world = world_open(2, 32);
    world_publish(world, A, "good.example", "amber", "b");
    world_run(world, MINUTE);
    unsigned long long last = 0;
    const char *said = strstr(world_must(world, A, "status --details"), "own log at ");
    assert_non_null(said);
    last = strtoull(said + strlen("own log at "), NULL, 10);
    world_publish(world, A, "thief.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "thief.example"));

    world_must(world, A, "node revoke self --after %llu --key %s", last, own_key(world, "ops.key"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "good.example"));
    assert_false(world_finds(world, B, "thief.example"));
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "thief.example"));
    world_must(world, A, "node revoke self --after %llu", last);
    for (size_t node = A; node <= B; node++) world_clock_set(world, node, 10 * DAY);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "good.example"));
    assert_false(world_finds(world, B, "thief.example"));
    world_close(world);
}

/* The first characters of the node's id, as commands accept them. */
static const char *own_node(struct world *world) {
    static char node[9];
    snprintf(node, sizeof node, "%s", world_must(world, A, "node list"));
    return node;
}

/* A node is revoked with the root key at too low an entry number: partners drop all that it published and refuse its links. A
   charter (a root-signed list of nodes) reinstates it. One partner is given the new card, which is as valid as the first, and the
   others learn it from that partner. */
static void a_revocation_by_mistake(void **state) {
    (void)state;
    struct world *world = world_open(3, 33);
    world_publish(world, A, "good.example", "green", "all");
    world_run(world, MINUTE);
    world_must(world, A, "node revoke self --after 0");
    assert_non_null(strstr(world_said(world), "root charter --restore"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "good.example") || world_finds(world, C, "good.example"));
    world_refused(world, A, "root charter --restore", "publish %s --tlp green --to all",
                  world_file(world, "more.txt", "more.example\n"));

    assert_int_not_equal(world_ask(world, A, "root charter --restore 00000000"), 0);
    world_must(world, A, "root charter --restore %s", own_node(world));
    assert_null(strstr(world_must(world, A, "card show %s", own_key(world, "card")), "not usable"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "good.example"));
    world_must(world, B, "trust update %s", own_key(world, "card"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "good.example") && world_finds(world, C, "good.example"));
    world_publish(world, A, "more.example", "green", "all");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "more.example") && world_finds(world, C, "more.example"));

    /* The reinstated node's next prekeys are written to a card with which it can still start. */
    world_sleep(world, 2 * DAY);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "card show %s", own_key(world, "card")), "not usable"));

    /* The reinstated node's certificate is renewed, and the root key commands work as before. */
    static const struct {
        const char *line;
        unsigned records;
    } steps[] = {{"node renew", 4},  {"root charter", 4}, {"node renew", 5},
                 {"root rotate", 4}, {"node renew", 5},   {"root charter", 5}};
    for (size_t i = 0; i < countof(steps); i++) {
        world_must(world, A, "%s", steps[i].line);
        world_run(world, MINUTE);
        const char *records = strstr(world_must(world, A, "root show"), "\n");
        assert_non_null(records);
        assert_int_equal(strtoull(records + 1, NULL, 10), steps[i].records);
    }
    world_publish(world, A, "last.example", "green", "all");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "last.example") && world_finds(world, C, "last.example"));
    world_close(world);
}

/* An old disk snapshot is restored: the node fetches the missing entries from its partner, and warns about the possible cause. */
static void an_old_disk(void **state) {
    struct world *world = *state = world_open(2, 34);
    char line[1200];
    const char *dir = world_dir(world, A);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "status"), "own log came"));
    world_stop(world, A);
    (void)snprintf(line, sizeof line, "cp -a '%s' '%s.old'", dir, dir);
    assert_int_equal(system(line), 0);
    world_start(world, A);
    world_run(world, MINUTE);
    world_publish(world, A, "new.example", "green", "all");
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "status"), "own log came"));
    world_stop(world, A);
    (void)snprintf(line, sizeof line, "rm -r '%s' && mv '%s.old' '%s'", dir, dir, dir);
    assert_int_equal(system(line), 0);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "status"), "a copy of its directory runs elsewhere. Stop the copy"));
    world_close(world);
}

/* Each change of the agency's chain after a backup leaves the backup usable with the newest card; another agency's card does
   not. */
static void a_backup_with_the_newest_card(void **state) {
    static const char *const changes[] = {"node renew", "root rotate --new-ops", "root charter"};
    struct world *world = *state = world_open(2, 35);
    char backup[600], card[600], key[600], dir[620];
    (void)snprintf(backup, sizeof backup, "%s/../backup", world_dir(world, A));
    (void)snprintf(key, sizeof key, "%s", own_key(world, "root.key"));
    world_run(world, MINUTE);
    world_must(world, A, "backup %s", backup);
    for (size_t i = 0; i < countof(changes); i++) {
        world_must(world, A, "%s", changes[i]);
        world_run(world, MINUTE);
        (void)snprintf(card, sizeof card, "%s", world_file(world, "newest.card", world_must(world, A, "card")));
        (void)snprintf(dir, sizeof dir, "%s-%zu", backup, i);
        size_t node = world_add(world, dir);
        world_refused(world, node, "does not continue", "restore %s --card %s/../b.card --key %s", backup, world_dir(world, A),
                      key);
        world_must(world, node, "restore %s --card %s --key %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000",
                   backup, card, key);
        assert_int_equal(strstr(world_blamed(world), "root.key, root-next.key, ops.key are obsolete") != NULL, i > 0);
    }
    world_close(world);
}

static void hundred_days(struct world *world) {
    for (int i = 0; i < 10; i++) {
        world_sleep(world, 10 * DAY);
        world_run(world, 2 * MINUTE);
    }
}

/* The pinned card has expired after a hundred days, but the partner has renewed its certificate and prekeys over the mesh. */
static void the_trust_list_is_current(void **state) {
    struct world *world = *state = world_open(2, 36);
    hundred_days(world);
    const char *list = world_must(world, A, "trust list --json");
    assert_non_null(strstr(list, "\"current\":true"));
    assert_null(strstr(list, "\"usable\":false"));
    assert_null(strstr(world_must(world, A, "matter list --json"), "certificate-"));
    world_stop(world, A);
    assert_non_null(strstr(world_must(world, A, "trust list --json"), "\"current\":false"));
    world_close(world);
}

/* A node reports another node of its agency that is down, and reports when it cannot renew certificates. */
static void a_sibling_in_trouble(void **state) {
    struct world *world = *state = world_open(2, 37);
    size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "matter list --json"), "problem-silent-"));
    world_stop(world, second);
    world_stop(world, A);
    assert_int_equal(remove(own_key(world, "ops.key")), 0);
    world_start(world, A);
    world_sleep(world, 16 * DAY);
    assert_non_null(strstr(world_must(world, A, "matter list --json"), "problem-silent-"));
    assert_null(strstr(world_said(world), "certificate-"));
    world_sleep(world, 46 * DAY);
    assert_non_null(strstr(world_must(world, A, "matter list --json"), "\"certificate-node\""));
    assert_non_null(strstr(world_said(world), "\"certificate-node-"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(a_stolen_ops_key),
                                       world_test(a_stolen_node),
                                       world_test(a_revocation_by_mistake),
                                       world_test(an_old_disk),
                                       world_test(a_backup_with_the_newest_card),
                                       world_test(the_trust_list_is_current),
                                       world_test(a_sibling_in_trouble)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
