/* Nothing done is no success, and the output names what really went. */
#include "tests/world/helpers/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TO_B "--tlp green --to b"

static int publish(struct world *world, const char *text, const char *how) {
    return world_ask(world, A, "publish %s %s", world_file(world, "input", text), how);
}

static void assert_said(struct world *world, const char *text) {
    if (!strstr(world_said(world), text)) fail_msg("no '%s' in: %s%s", text, world_said(world), world_blamed(world));
}

static const char *event(unsigned number, const char *more, const char *type, const char *value) {
    static char text[512];
    snprintf(
        text, sizeof text,
        "{\"Event\":{\"uuid\":\"7e0c9a1e-31b7-4f62-8a55-00000000000%u\",\"info\":\"a report\",\"timestamp\":\"1789000000\",%s,"
        "\"Attribute\":[{\"uuid\":\"8e0c9a1e-31b7-4f62-8a55-00000000000%u\",\"type\":\"%s\",\"to_ids\":true,\"value\":\"%s\"}]}}",
        number, more, number, type, value);
    return text;
}

static void test_a_file_that_is_left_out_is_refused(void **state) {
    struct world *world = *state = world_open(2, 1);
    const char *draft = event(1, "\"published\":false", "domain", "vendor.example");
    assert_int_equal(publish(world, draft, TO_B), 3);
    assert_said(world, "--drafts sends them");
    assert_int_equal(publish(world, draft, TO_B " --dry-run --json"), 3);
    assert_said(world, "\"nothing_published\":");
    assert_int_equal(publish(world, draft, TO_B " --drafts"), 0);
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "vendor.example"));

    const char *internal = event(2, "\"published\":false,\"distribution\":\"0\"", "domain", "inside.example");
    assert_int_equal(publish(world, internal, TO_B), 3);
    assert_said(world, "--to self");
    assert_null(strstr(world_said(world), "--drafts"));
    assert_int_equal(publish(world, internal, "--tlp green --to self"), 0);

    assert_int_equal(publish(world, event(3, "\"published\":true", "domain", "past.example"), TO_B " --max-age 1d"), 3);
    assert_said(world, "all of its entries are left out");
    world_close(world);
}

static void test_the_output_names_the_labels(void **state) {
    struct world *world = *state = world_open(2, 2);
    assert_int_equal(publish(world, "one.example\n", TO_B), 0);
    assert_said(world, "Label: TLP:GREEN\n");
    assert_int_equal(publish(world, "domain,tlp\none.example,\ntwo.example,amber\nthree.example,amber\nfour.example,\n", TO_B), 0);
    assert_said(world, "Labels: TLP:GREEN (1), TLP:AMBER (2)\n");
    assert_int_equal(publish(world, "five.example\n", TO_B " --json"), 0);
    assert_said(world, "\"labels\":{\"TLP:GREEN\":1}");
    assert_int_equal(publish(world, "five.example\n", TO_B), 0);
    assert_null(strstr(world_said(world), "Label"));
    world_close(world);
}

static void test_a_corrected_value_can_go_again(void **state) {
    struct world *world = *state = world_open(3, 3);
    char again[128];
    world_publish(world, A, "203.0.113.20", "green", "b");
    snprintf(again, sizeof again, "--tlp green --to b,c --again %s", world_id(world, A, "203.0.113.20"));
    world_must(world, A, "correct 203.0.113.20 --set pattern=[ipv4-addr:value='203.0.113.21'] --reason typo");
    world_run(world, 2 * SECOND);
    assert_int_equal(publish(world, "203.0.113.20\n", "--tlp green --to b,c"), 0);
    assert_said(world, "NOT sent: 203.0.113.20 was corrected to 203.0.113.21");
    assert_said(world, strstr(again, "--again"));
    world_run(world, 5 * SECOND);
    assert_string_equal(world_must(world, C, "export list"), "203.0.113.21\n");

    assert_int_equal(publish(world, "203.0.113.20\n", again), 0);
    assert_said(world, "1 accepted");
    world_run(world, 5 * SECOND);
    for (size_t node = B; node <= C; node++)
        assert_string_equal(world_must(world, node, "export list"), "203.0.113.20\n203.0.113.21\n");
    assert_int_equal(publish(world, "203.0.113.20\n", TO_B), 0);
    assert_said(world, "0 accepted, 1 known");
    assert_null(strstr(world_said(world), "NOT sent"));
    world_must(world, A, "recall 203.0.113.20 --reason over");
    world_run(world, 10 * SECOND);
    assert_string_equal(world_must(world, B, "export list"), "203.0.113.21\n");
    world_close(world);
}

static void test_no_such_network(void **state) {
    struct world *world = *state = world_open(1, 4);
    assert_int_equal(world_ask(world, A, "search 192.0.2.0/33"), 2);
    assert_non_null(strstr(world_blamed(world), "at most 32 bits"));
    assert_int_equal(world_ask(world, A, "search 2001:db8::/129 --json"), 2);
    assert_int_equal(world_ask(world, A, "export list --filter 'value = 192.0.2.0/33'"), 2);
    assert_int_equal(world_ask(world, A, "search 192.0.2.0/32"), 1);
    assert_int_equal(world_ask(world, A, "search http://192.0.2.0/33"), 1);
    world_close(world);
}

static void step(struct world *world, size_t node, const char *line) {
    world_must(world, node, "%s", line);
    world_run(world, 30 * SECOND);
}

static void test_a_permission_outlasts_a_recall_in_its_batch(void **state) {
    struct world *world = *state = world_open(4, 5);
    world_publish(world, A, "kept.example\ntaken.example\nwrong.example\nfalse.example", "amber", "b");
    world_run(world, 2 * SECOND);
    step(world, A, "permission grant kept.example --for b --to c,d");
    step(world, A, "permission grant taken.example --for b --to c");
    step(world, A, "permission withdraw taken.example --for b");
    step(world, A, "recall wrong.example --reason mistake");
    step(world, B, "share kept.example --to c");
    assert_true(world_finds(world, C, "kept.example"));
    assert_int_equal(world_ask(world, B, "share taken.example --to c"), 3);
    step(world, A, "permission withdraw kept.example --for b --to c");
    step(world, A, "recall false.example --reason mistake");
    step(world, B, "share kept.example --to d");
    assert_true(world_finds(world, D, "kept.example"));
    world_close(world);
}

/* b expels its fellow admin a, who has not heard of it and takes d in. */
static void test_a_fork_introduces_nobody(void **state) {
    struct world *world = *state = members_founded(4, C, 6);
    char line[1600];
    step(world, A, "group admins net a b --threshold 1");
    for (size_t other = B; other <= C; other++) world_cut(world, A, other);
    step(world, B, "group remove net a");
    snprintf(line, sizeof line, "group add net %s", members_cards_file(world, D, D));
    step(world, A, line);
    for (size_t other = B; other <= C; other++) world_heal(world, A, other);
    world_run(world, 5 * MINUTE);
    assert_says(world, C, "matter list", "group choose net known");
    assert_silent(world, C, "matter list", "introduces");
    step(world, C, "group choose net known");
    assert_silent(world, C, "matter list", "introduces");
    assert_silent(world, B, "matter list", "introduces");
    world_close(world);
}

static void test_a_file_has_its_requests_label(void **state) {
    struct world *world = *state = world_open(2, 7);
    char first[40];
    world_must(world, A, "request send --kind context --to b --tlp red --text 'who runs it?' --json");
    snprintf(first, sizeof first, "%.32s", strstr(world_said(world), "\"id\":\"") + 6);
    world_run(world, 5 * SECOND);
    world_must(world, A, "request send --kind context --to b --tlp green --follows %s --text 'see the file' --attach %s", first,
               world_file(world, "scan.txt", "what we know\n"));
    world_run(world, 5 * SECOND);
    assert_says(world, B, "feed --type file --json", "\"tlp\":\"TLP:RED\"");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_file_that_is_left_out_is_refused),
                                       world_test(test_the_output_names_the_labels),
                                       world_test(test_a_corrected_value_can_go_again),
                                       world_test(test_no_such_network),
                                       world_test(test_a_permission_outlasts_a_recall_in_its_batch),
                                       world_test(test_a_fork_introduces_nobody),
                                       world_test(test_a_file_has_its_requests_label)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
