/* Requests and alerts between officers: urgent ones come first, everybody knows who has received and who has seen one, and
   deadlines count from the receipt. */
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* The value of the first "key" in the JSON that a command printed, without quotes. */
static const char *value_of(const char *json, const char *key) {
    static char value[128];
    char quoted[40];
    snprintf(quoted, sizeof quoted, "\"%s\":", key);
    const char *at = strstr(json, quoted);
    if (!at) return "";
    at += strlen(quoted);
    at += *at == '"';
    snprintf(value, sizeof value, "%.*s", (int)strcspn(at, "\",}]"), at);
    return value;
}

static bool says(const char *text, const char *part) { return strstr(text, part) != NULL; }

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

/* True if the request is due in `ms`, give or take two minutes. */
static bool due_in(struct world *world, size_t node, uint64_t ms) {
    const char *due = value_of(world_must(world, node, "request list --json"), "deadline");
    return strcmp(due, world_date(world, ms - 2 * MINUTE)) > 0 && strcmp(due, world_date(world, ms + 2 * MINUTE)) < 0;
}

#define ASK "request send --to b --kind context --text 'Whose is it?' "

/* The deadline is eight hours from receipt, however late the request arrives. A deadline given as a date is fixed. */
static void test_time_runs_from_receipt(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 41);
    char id[64];
    world_crash(world, B);
    snprintf(id, sizeof id, "%s", value_of(world_must(world, A, ASK "--urgency immediate --json"), "id"));
    assert_true(says(world_must(world, A, "request list"), "sent"));
    world_sleep(world, 5 * HOUR);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, A, "request list"), "received"));
    assert_true(due_in(world, A, 8 * HOUR) && due_in(world, B, 8 * HOUR));
    assert_true(says(world_must(world, B, "request show %s", id), "Whose is it?"));
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, A, "request list"), "seen by a person"));
    world_must(world, B, "request extend %s --by 12h --reason 'a judge decides first'", id);
    world_run(world, 2 * SECOND);
    assert_true(due_in(world, A, 20 * HOUR) && due_in(world, B, 20 * HOUR));
    assert_true(says(world_must(world, A, "request list --json"), "a judge decides first"));
    world_sleep(world, 10 * HOUR);
    assert_true(says(world_must(world, A, "request list --json"), "\"overdue\":0"));
    world_sleep(world, 10 * HOUR);
    assert_true(says(world_must(world, A, "request list --json"), "\"overdue\":1"));
    world_refused(world, A, "own", "request extend %s --by 1d --reason x", id);
    world_must(world, B, "request refuse %s --reason 'nobody knows'", id);
    world_refused(world, B, "closed", "request extend %s --by 1d --reason x", id);
    world_close(world);
}

/* A deadline given as a date is fixed, and the requester learns of a request that never arrived. */
static void test_date_stays(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 45);
    world_crash(world, B);
    world_must(world, A, ASK "--deadline 10h");
    world_sleep(world, 5 * HOUR);
    assert_true(due_in(world, A, 5 * HOUR));
    world_sleep(world, 6 * HOUR);
    assert_true(says(world_must(world, A, "matter list"), "has not received this agency's request"));
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, B, "request list"), "OVERDUE"));
    world_close(world);
}

/* An urgent alert is listed first, its author learns who has received and seen it, and its matter ends when it is seen. */
static void test_alert_is_seen(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 42);
    char id[128];
    world_must(world, A, "alert send --kind warning --tlp amber --to b,c --text 'A wave is coming'");
    world_must(world, A, "alert send --kind imminent-threat --tlp amber --to b,c --text 'A bomb' --json");
    world_run(world, 2 * SECOND);
    const char *matters = world_must(world, B, "matter list --json");
    assert_true(says(matters, "\"urgent\":true") && says(matters, "an urgent alert"));
    assert_true(strstr(matters, "an urgent alert") < strstr(matters, "sent an alert"));
    const char *command = strstr(value_of(matters, "command"), "x-comity-alert--");
    assert_non_null(command);
    snprintf(id, sizeof id, "%s", command);
    assert_true(says(world_must(world, B, "alert show %s", id), "A bomb"));
    assert_false(says(world_must(world, B, "matter list"), "URGENT"));
    world_run(world, 2 * SECOND);
    const char *receipts = world_must(world, A, "alert status --json");
    assert_true(says(receipts, "\"count\":4") && says(receipts, "\"seen\":\"2"));
    world_must(world, A, "recall %s --reason 'a false alarm'", id);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, A, "alert status --json"), "\"count\":2"));
    world_close(world);
}

#define POLICE "{police: yes, purposes: [investigation]}"

/* Messages about a request go only where the request's markings allow, and are removed with it. */
static void test_reasons_are_decided(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 43);
    char id[64];
    policy(world, A, "version: 1\nown: " POLICE "\nagencies:\n  b: " POLICE "\n  c: " POLICE "\n");
    policy(world, B, "version: 1\nown: " POLICE "\nagencies:\n  a: " POLICE "\n");
    policy(world, C, "version: 1\nown: " POLICE "\nagencies:\n  a: {purposes: [network-defence]}\n");
    for (size_t node = B; node <= C; node++) {
        snprintf(id, sizeof id, "%s",
                 value_of(world_must(world, A,
                                     "request send --to %s --kind wanted --text 'Jan de Vries' --purpose investigation "
                                     "--legal-basis order-1 --json",
                                     node == B ? "b" : "c"),
                          "id"));
        world_run(world, 2 * SECOND);
        if (node == C) break;
        world_must(world, B, "request refuse %s --reason 'Jan has moved to Utrecht'", id);
        world_run(world, 2 * SECOND);
        assert_true(world_holds(world, A, "Utrecht") && world_holds(world, B, "Utrecht"));
        world_must(world, A, "recall %s --reason 'wrong person'", id);
        world_run(world, MINUTE);
        assert_false(world_holds(world, A, "Utrecht") || world_holds(world, B, "Utrecht"));
    }
    world_refused(world, C, "purpose.reader", "request refuse %s --reason 'Jan has moved to Utrecht'", id);
    world_run(world, 2 * SECOND);
    assert_false(world_holds(world, A, "Utrecht"));
    world_must(world, C, "request take %s", id); /* this message has no free text */
    world_close(world);
}

/* A copy goes to the agency's own contact point, at the same time. */
static void test_copy(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 44);
    world_refused(world, A, "nobody", ASK "--copy nobody");
    assert_null(strstr(world_must(world, A, "request list --json"), "\"id\""));
    world_must(world, A, ASK "--copy c --json");
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Whose is it?"));
    assert_true(says(world_must(world, C, "request list --json"), "\"count\":0"));
    world_close(world);
}

/* The copy of a request about a person is kept for 30 days after the request's own deadline. */
static void test_copy_is_kept(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 45);
    world_must(world, A,
               "request send --to b --kind context --personal --purpose investigation --legal-basis order-7 --text Soon --deadline "
               "1h --copy c");
    world_must(world, A,
               "request send --to b --kind context --personal --purpose investigation --legal-basis order-7 --text Late --deadline "
               "20d --copy c");
    world_run(world, MINUTE);
    world_sleep(world, 30 * DAY);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Soon"));
    world_sleep(world, 2 * HOUR);
    assert_false(says(world_must(world, C, "feed --type x-comity-request"), "Soon"));
    world_sleep(world, 19 * DAY);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Late"));
    world_close(world);
}

/* A sighting goes only where its object's markings allow. It can be recalled everywhere, including where the author forwarded
   it. */
static void test_sighting(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 46);
    char id[128];
    world_must(world, A, "publish %s --format list --tlp amber --to b,c --sightings audience --purpose investigation",
               world_file(world, "x", "evil.example"));
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, B, "sighting %s --seen --count 3", id);
    world_must(world, B, "sighting %s --seen", id);
    world_run(world, 5 * SECOND);
    assert_true(says(world_must(world, C, "get %s", id), "seen 4"));
    world_must(world, B, "sighting %s --seen --take-back", id);
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++) assert_false(says(world_must(world, node, "get %s", id), "seen 4"));
    assert_int_equal(world_ask(world, B, "sighting %s --seen --take-back", id), 1);
    world_must(world, B, "sighting %s --seen", id);
    world_run(world, 5 * SECOND);
    assert_true(says(world_must(world, C, "get %s", id), "seen 1"));
    policy(world, B, "version: 1\nagencies:\n  a: {purposes: [network-defence]}\n");
    world_refused(world, B, "purpose.reader", "sighting %s --seen", id);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_time_runs_from_receipt),
                                       world_test(test_date_stays),
                                       world_test(test_alert_is_seen),
                                       world_test(test_reasons_are_decided),
                                       world_test(test_copy),
                                       world_test(test_copy_is_kept),
                                       world_test(test_sighting)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
