/* Permissions that two agencies request and withdraw with their operators' commands, also while one of them is offline. */
#include "node/base/dir.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* The value of the first "key" in the JSON that a command printed. */
static const char *value_of(const char *json, const char *key) {
    static char value[128];
    char quoted[40];
    snprintf(quoted, sizeof quoted, "\"%s\":", key);
    const char *at = strstr(json, quoted);
    assert_non_null(at);
    assert_int_equal(sscanf(at + strlen(quoted), " \"%127[^\"]\"", value), 1);
    return value;
}

static const char *state(struct world *world, size_t node, const char *noun) {
    return value_of(world_must(world, node, "%s list --json", noun), "state");
}

/* B may pass the object on until A withdraws the permission, even if B's node was offline at that time. */
static void test_withdrawn(void **unused) {
    (void)unused;
    struct world *world = world_open(4, 7);
    char id[128];
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", value_of(world_must(world, B, "search evil.example --json"), "id"));
    world_must(world, A, "permission grant %s --for b --to c,d", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "evil.example"));
    world_crash(world, B);
    world_must(world, A, "permission withdraw %s --reason 'a leak'", id);
    assert_string_equal(state(world, A, "permission"), "withdrawal-sent");
    world_start(world, B);
    world_run(world, MINUTE);
    assert_string_equal(state(world, A, "permission"), "withdrawn");
    assert_string_equal(state(world, B, "permission"), "withdrawn");
    world_refused(world, B, "permission", "share %s --to d", id);
    assert_true(world_finds(world, C, "evil.example")); /* only a recall removes a copy that was passed on */
    world_must(world, A, "permission grant %s --for b --to d", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to d", id);
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, D, "evil.example"));
    world_close(world);
}

/* B's clock is set back, so that B shares after the permission's end. D refuses that; C keeps what came in time. */
static void test_ended(void **unused) {
    (void)unused;
    struct world *world = world_open(4, 9);
    char id[128];
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, A, "permission grant %s --for b --to c,d --until %s", id, world_date(world, HOUR));
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    world_run(world, 2 * SECOND);
    world_sleep(world, 2 * HOUR);
    world_clock_set(world, B, -(int64_t)(90 * MINUTE));
    world_must(world, B, "share %s --to d", id);
    world_run(world, MINUTE);
    assert_true(world_holds(world, D, "evil.example"));
    assert_false(world_finds(world, D, "evil.example"));
    assert_true(world_finds(world, C, "evil.example"));
    world_close(world);
}

static void test_cancelled(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 8);
    char id[128];
    snprintf(id, sizeof id, "%s",
             value_of(world_must(world, B, "request send --to a --kind context --text 'Whose is it?' --json"), "id"));
    world_run(world, 2 * SECOND);
    world_must(world, B, "request cancel %s --reason found", id);
    world_run(world, 2 * SECOND);
    assert_string_equal(state(world, A, "request"), "cancelled");
    assert_string_equal(state(world, B, "request"), "cancelled");
    world_refused(world, A, "cancelled already", "request refuse %s --reason no", id);
    world_close(world);
}

static bool has_matter(struct world *world) {
    (void)world_ask(world, A, "matter list --kind permission --json");
    return strstr(world_said(world), "permission grant") != NULL;
}

/* Publishes a version of one row to B, and copies its id. */
static void row_publish(struct world *world, char id[static 128], const char *row, const char *to) {
    char table[128];
    snprintf(table, sizeof table, "domain,description\nevil.example,%s\n", row);
    world_must(world, A, "publish %s --format csv --tlp amber --to %s", world_file(world, "table", table), to);
    world_run(world, 5 * SECOND);
    snprintf(id, 128, "%s", value_of(world_must(world, B, "search evil.example --json"), "id"));
}

/* A request for one version never permits a later one. Both sides see that it has lapsed, and B can ask again. */
static void test_lapsed(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 7);
    char id[128];
    row_publish(world, id, "first", "b");
    world_must(world, B, "permission ask %s --to c", id);
    world_run(world, 2 * SECOND);
    assert_true(has_matter(world));
    row_publish(world, id, "second", "b");
    assert_false(has_matter(world));
    for (size_t node = A; node <= B; node++) assert_non_null(strstr(world_must(world, node, "permission list"), "lapsed"));
    world_refused(world, A, "later version", "permission grant %s", id);
    world_refused(world, A, "later version", "permission grant %s --for b --to c", id);
    world_must(world, B, "permission ask %s --to c", id);
    world_run(world, 2 * SECOND);
    world_must(world, A, "permission grant %s", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    row_publish(world, id, "third", "b");
    world_refused(world, B, "earlier version", "share %s --to c", id);
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    world_close(world);
}

/* Neither side deals in a permission that a group or an agreement makes useless. The agreement binds only what A sends. */
static void test_in_vain(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 7);
    char id[128];
    world_must(world, A, "group create ring");
    world_must(world, A, "group add ring b");
    world_run(world, 5 * SECOND);
    row_publish(world, id, "first", "group:ring");
    world_refused(world, B, "not a member", "permission ask %s --to c", id);
    world_refused(world, A, "not a member", "permission grant %s --for b --to c", id);
    row_publish(world, id, "second", "b");
    world_must(world, B, "permission ask %s --to c", id);
    world_must(
        world, A, "agreement propose %s",
        world_file(world, "pact.yaml",
                   "agreement: Pact\nparties: [self, b]\nclauses: [{from: self, to: b, label_max: 'TLP:AMBER', reshare: 'no'}]\n"));
    world_run(world, 5 * SECOND);
    assert_true(has_matter(world));
    world_must(world, B, "agreement sign %s", value_of(world_must(world, B, "agreement list --json"), "id"));
    world_run(world, 5 * SECOND);
    assert_false(has_matter(world));
    world_refused(world, A, "agreement", "permission grant %s", id);
    world_refused(world, B, "agreement", "permission ask %s --to c", id);
    world_close(world);
}

static void test_members_unknown(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 7);
    char id[128];
    world_must(world, B, "group create ring --hidden");
    world_must(world, B, "group add ring a");
    world_run(world, 5 * SECOND);
    row_publish(world, id, "first", "group:ring");
    assert_non_null(strstr(world_must(world, A, "permission grant %s --for b --to c", id), "only to a member"));
    world_close(world);
}

/* B's own retention takes one object of a block, of which A knows nothing. B can still prove the other. */
static void test_neighbour_not_kept(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 7);
    const char *policy = world_file(world, "policy", "version: 1\nlabels:\n  TLP:AMBER: {retention_max: 1 minute}\n");
    char path[DIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, B));
    assert_int_equal(rename(policy, path), 0);
    world_must(world, B, "reload");
    world_must(world, A, "publish %s --tlp green --to b",
               world_file(world, "table", "domain,tlp\nbrief.example,amber\nstays.example,green\n"));
    world_run(world, 2 * MINUTE);
    assert_false(world_holds(world, B, "brief.example"));
    world_must(world, B, "share %s --to c", world_id(world, B, "stays.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_withdrawn),       world_test(test_lapsed), world_test(test_in_vain),   world_test(test_neighbour_not_kept),
        world_test(test_members_unknown), world_test(test_ended),  world_test(test_cancelled),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
