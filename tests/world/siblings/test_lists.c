/* A list's editions at two nodes of one agency. */
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define STIX_ID "indicator--7d1f0b52-3c64-4a87-9e15-5b2c8d0a6f31"

static const char *edition(struct world *world, size_t node, const char *name, const char *how, const char *text) {
    const char *said = world_must(world, node, "publish %s --edition %s %s", world_file(world, "edition", text), name, how);
    world_run(world, 5 * SECOND);
    return said;
}

static bool blocks(struct world *world, size_t node, const char *value) {
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static bool has_matter(struct world *world, size_t node, const char *words) {
    (void)world_ask(world, node, "matter list");
    return strstr(world_said(world), words) != NULL;
}

static const char *indicator(const char *value, const char *modified) {
    static char text[512];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" STIX_ID "\",\"created\":\"2024-03-01T00:00:00.000Z\","
             "\"modified\":\"%sT00:00:00.000Z\",\"pattern\":\"[domain-name:value = '%s']\",\"pattern_type\":\"stix\","
             "\"valid_from\":\"2024-03-01T00:00:00.000Z\"}",
             modified, value);
    return text;
}

/* It leaves at one node, and the other has sent it. That node hears of it at once, or after a pause. */
static void test_an_object_leaves_one_list_at_the_sibling(void **state) {
    (void)state;
    for (int away = 0; away <= 1; away++) {
        struct world *world = world_open(3, 22);
        const size_t second = police_sibling(world, A);
        const char *later = "--tlp amber --to b,c";
        edition(world, A, "one", "--tlp green --to b", indicator("both.example", "2024-03-01"));
        edition(world, A, "two", later, indicator("both.example", "2024-04-01"));
        edition(world, A, "two", "--tlp amber --to self", indicator("kept.example", "2024-04-01"));
        if (away) world_stop(world, A);
        assert_non_null(strstr(edition(world, second, "two", later, "rest.example\n"), "1 of them stay"));
        world_run(world, MINUTE);
        world_start(world, A);
        world_run(world, 15 * MINUTE);
        assert_false(world_finds(world, C, "both.example") || has_matter(world, second, "recall"));
        const size_t nodes[] = {A, B, second};
        for (size_t i = 0; i < 3; i++) {
            assert_non_null(strstr(world_must(world, nodes[i], "search both.example --json"), "TLP:GREEN"));
            assert_int_equal(world_finds(world, nodes[i], "kept.example"), nodes[i] != B);
        }
        edition(world, second, "two", later, indicator("both.example", "2024-04-01"));
        world_run(world, MINUTE);
        assert_true(blocks(world, C, "both.example"));
        world_close(world);
    }
}

/* The second node takes over. It sends only what is new, and the reader does not wait for the first. */
static void test_editions_go_on_at_the_sibling(void **state) {
    (void)state;
    struct world *world = world_open(2, 23);
    const size_t second = police_sibling(world, A);
    const char *how = "--tlp green --to b";
    edition(world, A, "daily", how, "stays.example\nfirst.example\nsecond.example\n");
    assert_non_null(strstr(edition(world, second, "daily", how, "stays.example\nsecond.example\n"), "0 accepted, 2 known"));
    assert_false(blocks(world, B, "first.example"));
    world_stop(world, A);
    world_run(world, MINUTE);
    edition(world, second, "daily", how, "stays.example\nthird.example\n");
    assert_true(blocks(world, B, "stays.example") && blocks(world, B, "third.example") && !blocks(world, B, "second.example"));
    edition(world, second, "daily", how, "stays.example\nsecond.example\n");
    world_start(world, A);
    world_run(world, 15 * MINUTE);
    assert_true(blocks(world, B, "second.example") && blocks(world, A, "second.example") && !blocks(world, B, "third.example"));
    world_close(world);
}

/* Its writer is off for longer than such an end is usually remembered. */
static void test_left_while_its_node_is_off(void **state) {
    (void)state;
    struct world *world = world_open(2, 21);
    const size_t second = police_sibling(world, A);
    edition(world, second, "daily", "--tlp green --to b", "stays.example\nleaves.example\nthird.example\n");
    world_stop(world, second);
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nthird.example\n");
    for (int i = 0; i < 17; i++) world_sleep(world, 5 * DAY);
    world_run(world, 15 * MINUTE);
    world_stop(world, A);
    world_start(world, A);
    assert_false(blocks(world, A, "leaves.example"));
    world_start(world, second);
    world_run(world, 15 * MINUTE);
    const size_t nodes[] = {A, B, second};
    for (size_t i = 0; i < 3; i++)
        assert_true(blocks(world, nodes[i], "stays.example") && !blocks(world, nodes[i], "leaves.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_an_object_leaves_one_list_at_the_sibling),
        world_test(test_editions_go_on_at_the_sibling),
        world_test(test_left_while_its_node_is_off),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
