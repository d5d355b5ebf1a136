/* What all commands have in common: short names for ids, one name for each option, and a dry run. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID(digits) "indicator--" digits "-4d68-9c41-5e2a8d7b6001"
#define ONE        ID("3f1c9a52-7b0e")
#define TWIN       ID("3f1c9a52-8888")
#define OTHER      ID("aaaa1111-7b0e")

static void publish(struct world *world, size_t node, const char *id, const char *pattern, const char *how) {
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2026-01-01T00:00:00.000Z\","
                   "\"modified\":\"2026-01-01T00:00:00.000Z\",\"valid_from\":\"2026-01-01T00:00:00Z\",\"pattern_type\":\"stix\","
                   "\"pattern\":\"[%s]\"}",
                   id, pattern);
    world_must(world, node, "publish %s %s", world_file(world, "object.json", text), how);
    world_run(world, 5 * SECOND);
}

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

/* The id of the first open matter of this kind; valid until the next call. */
static const char *matter_of(struct world *world, size_t node, const char *kind) {
    static char id[64];
    const char *at = strstr(world_must(world, node, "matter list --kind %s --json", kind), "\"id\":\"");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "\"id\":\"%63[^\"]", id), 1);
    return id;
}

/* The beginning of an id, or a value, names an object only while it fits no other. */
static void objects_by_less_than_their_ids(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    publish(world, A, ONE, "domain-name:value = 'evil.example'", "--tlp green --to b");
    assert_true(says(world, B, "get indicator--3f1c9a52", ONE));
    assert_true(says(world, B, "get 3f1c9a52", ONE));
    assert_true(says(world, B, "get EVIL[.]example", ONE));
    assert_true(says(world, B, "why evil.example local --json", ONE));
    assert_int_equal(world_ask(world, B, "get indicator--3f1c9a5"), 1);
    assert_int_equal(world_ask(world, B, "get report--3f1c9a52"), 1);

    publish(world, A, TWIN, "ipv4-addr:value = '198.51.100.0/24'", "--tlp green --to b");
    world_refused(world, A, ONE, "recall 3f1c9a52 --reason wrong");
    assert_non_null(strstr(world_blamed(world), TWIN));
    assert_true(says(world, B, "get 3f1c9a52-8", TWIN));
    assert_int_equal(world_ask(world, A, "recall 198.51.100.7 --reason wrong"), 1); /* an address is not its network */

    publish(world, B, OTHER, "domain-name:value = 'evil.example'", "--tlp green --to a");
    world_refused(world, A, OTHER, "get evil.example");
    assert_true(says(world, A, "get evil.example --from b", OTHER));
    world_must(world, A, "recall evil.example --reason wrong"); /* only one of the two is a's own */
    world_run(world, 5 * SECOND);
    assert_int_equal(world_ask(world, B, "get " ONE), 1);
    world_must(world, B, "get " TWIN);
    world_must(world, B, "get " OTHER);
    world_close(world);
}

/* An object that the policy withholds from local users is no candidate, and makes no other ambiguous. */
static void withheld_objects_stay_unnamed(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    char path[600];
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, B));
    world_stop(world, B);
    assert_int_equal(rename(world_file(world, "policy.yaml", "version: 1\nexits:\n  local: {label_max: TLP:GREEN}\n"), path), 0);
    world_start(world, B);
    publish(world, A, TWIN, "domain-name:value = 'covert.example'", "--tlp amber --to b");
    assert_true(world_holds(world, B, "covert.example"));
    static const char *const lines[] = {"get 3f1c9a52", "why 3f1c9a52 local", "why covert.example local"};
    for (size_t i = 0; i < countof(lines); i++) {
        assert_int_equal(world_ask(world, B, "%s", lines[i]), 1);
        assert_null(strstr(world_blamed(world), TWIN));
    }
    publish(world, A, ONE, "domain-name:value = 'evil.example'", "--tlp green --to b");
    assert_true(says(world, B, "get 3f1c9a52", ONE));
    world_close(world);
}

/* The id that `comity matter` lists does for the request, alert, permission or agreement behind it. */
static void ids_of_matters(void **state) {
    (void)state;
    struct world *world = world_open(4, 3);
    publish(world, A, ONE, "domain-name:value = 'evil.example'", "--tlp amber --to b");
    world_must(world, B, "request send --to a --kind context --about asked.example");
    world_must(world, B, "alert send --kind warning --tlp green --to a --text 'Mind the gap'");
    world_must(world, B, "permission ask evil.example --to c");
    world_must(world, B, "agreement propose %s",
               world_file(world, "treaty.yaml",
                          "agreement: A treaty\nparties: [self, a]\nfrom: 2026-01-01T00:00:00Z\nuntil: 2099-01-01T00:00:00Z\n"
                          "clauses:\n  - from: self\n    to: a\n    label_max: TLP:RED\n"));
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, A, "request show %s", matter_of(world, A, "request")), "asked.example"));
    world_refused(world, A, "request answer", "agreement sign %s", matter_of(world, A, "request"));
    assert_non_null(strstr(world_must(world, A, "alert show %s", matter_of(world, A, "alert")), "Mind the gap"));
    world_must(world, A, "matter show %.18s", matter_of(world, A, "signature"));
    world_must(world, A, "agreement sign %s", matter_of(world, A, "signature"));
    assert_false(says(world, A, "matter list --json", "\"id\":\"signature-"));

    world_must(world, B, "permission ask evil.example --to d");
    world_run(world, 5 * SECOND);
    world_refused(world, A, "--for and --to", "permission grant %s", matter_of(world, A, "permission"));
    world_must(world, A, "permission grant %s --to c", matter_of(world, A, "permission"));
    world_run(world, 5 * SECOND);
    world_must(world, B, "share evil.example --to c");
    assert_int_equal(world_ask(world, B, "share evil.example --to d"), 3);
    world_close(world);
}

/* --max-label has the effect of --tlp-max. For other earlier names, the refusal gives today's. */
static void earlier_names(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    static const char *const lines[][3] = {
        {"token add t1 --max-label green --until 2099-01-01T00:00:00Z", "token list --json", "token remove t1"},
        {"token add t1 --tlp-max green --until 2099-01-01T00:00:00Z", "token list --json", "token remove t1"},
        {"group create g2 --tlp-max green --until 2099-01-01T00:00:00Z", "group show g2 --json", "group close g2"}};
    for (size_t i = 0; i < countof(lines); i++) {
        world_must(world, A, "%s", lines[i][0]);
        assert_true(says(world, A, lines[i][1], "2099-01-01T") && strstr(world_said(world), "TLP:GREEN"));
        world_must(world, A, "%s", lines[i][2]);
    }
    static const char *const gone[][2] = {{"token add t --expires 1d", "'--until'"}, {"group create g --ends 1d", "'--until'"},
                                          {"group task g --due 1d", "'--deadline'"}, {"recall --query x", "'--filter'"},
                                          {"evidence hold --query x", "'--filter'"}, {"get x --save y", "'--out'"}};
    for (size_t i = 0; i < countof(gone); i++)
        if (world_ask(world, A, "%s", gone[i][0]) != 2 || !strstr(world_blamed(world), gone[i][1]))
            fail_msg("%s", world_blamed(world));
    world_must(world, A, "token add t2 --until 2099-01-01"); /* the end of that day, as for a group */
    assert_true(says(world, A, "token list --json", "2099-01-02T00:00:00"));
    assert_int_equal(world_ask(world, A, "status -dir A"), 2);
    assert_non_null(strstr(world_blamed(world), "'-dir' (did you mean '--dir'?)"));
    world_close(world);
}

/* A limit is never dropped because its option comes again. */
static void repeated_options(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    static const char *const refused[] = {"publish nothing --tlp green --to a --to b",
                                          "publish nothing --tlp red --tlp green --to b",
                                          "publish nothing --tlp green --pap red --pap green --to b",
                                          "publish nothing --tlp green --handling H1 --handling H0 --to b",
                                          "token add t --tlp-max green --max-label amber",
                                          "token add t --collections green --collections all",
                                          "token add t --until 1d --until 30d",
                                          "user add u --role analyst --role officer"};
    for (size_t i = 0; i < countof(refused); i++) {
        assert_int_equal(world_ask(world, A, "%s", refused[i]), 2);
        assert_non_null(strstr(world_blamed(world), "given twice"));
    }
    world_must(world, A, "token add t --tlp-max green --max-label TLP:GREEN --rate 5 --rate 7 --sightings --sightings");
    assert_true(says(world, A, "token list --json", "\"rate\":7"));
    world_close(world);
}

/* A recalled object is not stored, but `recall status` takes its value, and it and --again the start of its id. */
static void ids_of_recalled_objects(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, ONE, "domain-name:value = 'evil.example'", "--tlp green --to b");
    assert_true(says(world, A, "get 3F1C9A52-7B", ONE));
    assert_true(says(world, A, "recall evil.example --reason wrong", "recall status " ONE));
    world_run(world, 5 * SECOND);
    assert_true(says(world, A, "recall status evil.example", "complete: yes"));
    assert_int_equal(world_ask(world, A, "recall status other.example"), 1);
    assert_non_null(strstr(world_blamed(world), "whole id"));
    world_must(world, A, "recall status " ONE);
    assert_true(says(world, A, "recall status 3f1c9a52", "complete: yes"));
    world_must(world, A, "publish %s --tlp green --to b --again 3f1c9a52", world_file(world, "list", "a.example\n"));
    assert_int_equal(
        world_ask(world, A, "publish %s --tlp green --to b --again 3f1c9a53", world_file(world, "list", "a.example\n")), 2);
    assert_non_null(strstr(world_blamed(world), "whole id"));
    world_close(world);
}

/* A dry run names the recipients and the rule that refuses an object. Nothing is stored, sent or remembered. */
static void dry_run(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    world_must(world, A, "group create low --tlp-max green");
    world_must(world, A, "group add low b");
    world_run(world, 5 * SECOND);
    const char *said =
        world_must(world, A, "publish %s --tlp amber --to b --dry-run --json", world_file(world, "list", "evil.example\n"));
    assert_true(strstr(said, "\"allowed\":1") && strstr(said, "\"name\":\"b\""));
    world_refused(world, A, "\"rule\":\"group", "publish %s --tlp amber --to group:low --dry-run --json",
                  world_file(world, "list", "evil.example\n"));
    assert_int_equal(world_ask(world, A, "publish --again-to b --dry-run"), 2);
    assert_int_equal(world_ask(world, A, "group task low --text evil.example --dry-run"), 2);
    world_run(world, 5 * SECOND);
    assert_false(world_holds(world, A, "evil.example") || world_holds(world, B, "evil.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(objects_by_less_than_their_ids),
                                       world_test(withheld_objects_stay_unnamed),
                                       world_test(ids_of_matters),
                                       world_test(earlier_names),
                                       world_test(repeated_options),
                                       world_test(ids_of_recalled_objects),
                                       world_test(dry_run)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
