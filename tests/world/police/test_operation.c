/* A joint operation of six agencies, from the first contact to the citizen who asks which data is stored: police a, b and f, the
   CERT c, the court d, the ministry e. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define F 5

static bool says(const char *text, const char *part) { return strstr(text, part) != NULL; }

/* The text of the first "key" in the JSON that a command printed. */
static const char *value_of(const char *json, const char *key) {
    static char value[160];
    char quoted[40];
    snprintf(quoted, sizeof quoted, "\"%s\":\"", key);
    const char *at = strstr(json, quoted);
    assert_non_null(at);
    snprintf(value, sizeof value, "%.*s", (int)strcspn(at + strlen(quoted), "\""), at + strlen(quoted));
    return value;
}

/* Decides who has pinned whom: the newcomer f and a have pinned only each other, and the rest all know each other. */
static bool known(size_t by, size_t whom) { return (by != F || whom == A) && (whom != F || by == A); }

/* Restarts the node with this policy. */
static void policy(struct world *world, size_t node, const char *agencies) {
    char path[512];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fprintf(file, "version: 1\nown: {police: yes, purposes: [investigation]}\nagencies:\n%s", agencies) > 0);
    assert_int_equal(fclose(file), 0);
    world_stop(world, node);
    world_start(world, node);
}

static void first_contact(struct world *world) {
    world_must(world, A, "introduce f --to b --note 'the new unit'");
    world_run(world, 5 * SECOND);
    assert_true(says(world_must(world, B, "matter list"), "a introduces f"));
    world_must(world, B, "trust accept f");
    world_must(world, F, "trust accept b");
    world_run(world, MINUTE);
}

static void agreement(struct world *world) {
    char text[400], id[65];
    snprintf(text, sizeof text,
             "agreement: nightfall\nparties: [self, b]\nuntil: %s\nclauses:\n  - {from: any, to: any, label_max: \"TLP:AMBER\"}\n",
             world_date(world, 60 * DAY));
    snprintf(id, sizeof id, "%s",
             value_of(world_must(world, A, "agreement propose %s --json", world_file(world, "t.yaml", text)), "id"));
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, B, "matter list"), "waits for this agency's signature"));
    world_must(world, B, "agreement sign %.8s", id);
    world_run(world, 2 * SECOND);
    world_must(world, A, "group create nightfall --tlp-max amber --purpose 'arrests in two cities'");
    world_must(world, A, "group add nightfall b c d f");
    world_must(world, A, "group link nightfall --agreement %.8s --case K-12", id);
    world_run(world, 2 * SECOND);
}

/* Members agree to join the group and receive the plan. Objects sent to the group get the group's case reference. */
static void group(struct world *world) {
    char task[160];
    world_must(world, B, "group join nightfall");
    assert_true(says(world_must(world, B, "group show nightfall"), "K-12"));
    snprintf(
        task, sizeof task, "%s",
        strstr(world_must(world, A, "group task nightfall --text 'Watch the harbour' --for b --deadline 2d"), "x-comity-task--"));
    task[strcspn(task, "\n")] = 0;
    world_must(world, A, "group task nightfall --text 'All teams enter' --at 3d");
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, B, "matter list"), "comity group plan nightfall"));
    assert_true(says(world_must(world, B, "group plan nightfall"), "ACTION AT"));
    assert_false(says(world_must(world, D, "matter list"), "Watch"));
    world_must(world, B, "group done nightfall %s --text 'Two men seen'", task);
    world_publish(world, B, "joint.example", "green", "group:nightfall");
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, A, "group plan nightfall"), "Two men seen"));
    assert_true(world_finds(world, F, "joint.example") && world_finds(world, C, "joint.example"));
    assert_true(says(world_must(world, F, "search joint.example --json"), "\"case\":\"K-12\""));
    assert_false(world_finds(world, E, "joint.example"));
}

static void urgent_request(struct world *world) {
    char id[64];
    world_must(world, A, "request send --to b --kind context --text 'A quiet question'");
    snprintf(id, sizeof id, "%s",
             value_of(world_must(world, A,
                                 "request send --to b --kind subscriber --about two@example.nl --urgency immediate "
                                 "--text 'Jan de Vries?' --purpose investigation --legal-basis order-7 --case K-12 --copy e "
                                 "--json"),
                      "id"));
    world_run(world, 2 * SECOND);
    const char *status = world_must(world, B, "status");
    assert_true(says(status, "URGENT") && strstr(status, "URGENT") < strstr(status, "subscriber"));
    world_must(world, B, "request show %s", id);
    world_must(world, B, "request answer %s %s --format list --tlp amber", id, world_file(world, "answer.txt", "198.51.100.7"));
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, A, "198.51.100.7"));
    assert_true(says(world_must(world, A, "request list"), "answered"));
    assert_true(says(world_must(world, E, "feed --type x-comity-request"), "Jan de Vries"));
}

static void alert(struct world *world) {
    char id[160];
    snprintf(
        id, sizeof id, "%s",
        strstr(world_must(world, A, "alert send --kind imminent-threat --tlp amber --to b,d --text 'He is armed'"), "x-comity"));
    id[strcspn(id, "\n")] = 0;
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, D, "alert show %s", id), "armed"));
    world_run(world, 2 * SECOND);
    const char *receipts = world_must(world, A, "alert status");
    assert_true(says(receipts, "b ") && says(receipts, "d "));
}

/* c leaves and receives nothing later. a recalls a mistake everywhere, and sees who complied. */
static void leaver_and_mistake(struct world *world) {
    char id[128];
    world_must(world, C, "group leave nightfall");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "wrong.example", "green", "group:nightfall");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, F, "wrong.example") && world_finds(world, D, "wrong.example"));
    assert_false(world_finds(world, C, "wrong.example"));
    snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    world_must(world, A, "recall %s --reason 'another man'", id);
    world_run(world, MINUTE);
    assert_false(world_holds(world, F, "wrong.example") || world_holds(world, D, "wrong.example"));
    assert_true(says(world_must(world, A, "recall status %s", id), "erased"));
}

static void end(struct world *world) {
    assert_true(world_holds(world, C, "joint.example"));
    assert_true(says(world_must(world, A, "group close nightfall --dry-run"), "joint.example"));
    world_must(world, A, "group close nightfall");
    world_run(world, MINUTE);
    for (size_t node = A; node <= F; node++) assert_false(world_holds(world, node, "joint.example"));
}

/* A year later the ledger is intact and shows each disclosure's legal basis. A citizen's data is found and erased. */
static void audit_and_citizen(struct world *world) {
    assert_true(says(world_must(world, A, "ledger verify"), "whole"));
    assert_true(says(world_must(world, A, "ledger show --kind out --json"), "order-7"));
    assert_true(says(world_must(world, B, "search 'Vries, Jan'"), "subscriber"));
    assert_true(says(world_must(world, B, "ledger subject two@example.nl"), "held: "));
    world_must(world, B, "ledger erase two@example.nl --reason 'his wish'");
    world_run(world, MINUTE);
    assert_false(says(world_must(world, B, "request list"), "de Vries"));
}

static void test_operation(void **state) {
    struct world *world = *state = world_open_where(6, 61, known);
    policy(world, A, "  b: {police: yes, purposes: [investigation]}\n  e: {police: yes, purposes: [investigation]}\n");
    policy(world, B, "  a: {police: yes, purposes: [investigation]}\n");
    policy(world, E, "  a: {police: yes, purposes: [investigation]}\n");
    world_run(world, 5 * SECOND);
    first_contact(world);
    agreement(world);
    group(world);
    urgent_request(world);
    alert(world);
    leaver_and_mistake(world);
    end(world);
    audit_and_citizen(world);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_operation)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
