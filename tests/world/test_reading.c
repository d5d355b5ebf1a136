/* What was accepted for sending can be read on arrival, and its reader sees the conditions first. */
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

/* Restarts the node with this policy. */
static void policy(struct world *world, size_t node, const char *text) {
    char path[512];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0 && fclose(file) == 0);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 5 * SECOND);
}

/* Finds the agreement that another agency proposed, and signs it. */
static void sign(struct world *world, size_t node) {
    char id[9];
    snprintf(id, sizeof id, "%.8s", value_of(world_must(world, node, "agreement list --json"), "id"));
    world_must(world, node, "agreement sign %s", id);
    world_run(world, 2 * SECOND);
}

static const char mail[] =
    "[{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--00000000-0000-4000-8000-000000000004\","
    "\"created\":\"2026-01-10T10:00:00.000Z\",\"modified\":\"2026-01-10T10:00:00.000Z\",\"pattern\":\"[email-addr:value "
    "= 'four@example.fr']\",\"pattern_type\":\"stix\",\"valid_from\":\"2026-01-10T10:00:00Z\"}]";

/* A classification level that a signed agreement maps to an equivalent one lets an object be sent, and be read on arrival. */
static void test_levels_count_at_the_reader(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 24);
    policy(world, A,
           "version: 1\nauthorities: {FR: known, DE: known}\nown: {accreditations: {FR: SECRET}}\n"
           "agencies:\n  b: {accreditations: {DE: VS-VERTRAULICH}}\n");
    policy(world, B, "version: 1\nauthorities: {FR: known, DE: known}\nown: {accreditations: {DE: VS-VERTRAULICH}}\n");
    world_must(world, A, "agreement propose %s",
               world_file(world, "levels.yaml",
                          "agreement: levels\nparties: [self, b]\nclauses:\n  - {from: any, to: any, label_max: TLP:RED}\n"
                          "equivalences:\n  - {authority: FR, level: DIFFUSION RESTREINTE, counts_as_authority: DE, "
                          "counts_as_level: VS-NfD}\n"));
    world_run(world, 2 * SECOND);
    sign(world, B);
    world_must(world, A, "publish %s --tlp amber --to b --level 'FR:DIFFUSION RESTREINTE'", world_file(world, "mail.json", mail));
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "four@example.fr"));
    world_close(world);
}

/* The provider of evidence under handling code H1 consents to one court that has only a judicial purpose. That court can read it,
   and no other court. */
static void test_court_reads_with_consent(void **unused) {
    (void)unused;
    struct world *world = world_open(4, 25);
    char id[128];
    policy(world, C, "version: 1\nown: {purposes: [judicial-proceedings]}\n");
    policy(world, D, "version: 1\nown: {purposes: [judicial-proceedings]}\n");
    world_must(world, A, "publish %s --format list --tlp amber --to b --handling H1 --grading uk-3x5x2:1bp",
               world_file(world, "value.txt", "evil.example"));
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    assert_non_null(strstr(world_said(world), "\"handling\":[\"H1\"]"));
    assert_non_null(strstr(world_must(world, B, "search evil.example"), "grading   1B (uk-3x5x2)"));
    assert_non_null(strstr(world_said(world), "grading   P (uk-3x5x2:handling)"));
    assert_int_equal(world_ask(world, A, "publish %s --tlp amber --to b --grading europol-4x4:D1", id), 2);
    world_must(world, A, "permission grant %s --for b --to c --codes H1", id);
    world_must(world, A, "permission grant %s --for b --to d", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    world_must(world, B, "share %s --to d", id);
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, C, "evil.example"));
    assert_false(world_finds(world, D, "evil.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_levels_count_at_the_reader),
        world_test(test_court_reads_with_consent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
