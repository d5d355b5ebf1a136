/* The ledger records every disclosure, receipt and query, and verifies at any time, also after any crash. */
#include "tests/world/world.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* The number of rows in a node's ledger that contain this text. */
static unsigned rows(struct world *world, size_t node, const char *text) {
    unsigned times = 0;
    for (const char *at = world_must(world, node, "ledger show"); (at = strstr(at, text)); at += strlen(text)) times++;
    return times;
}

static void test_tells_of_both_ends(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, "evil.example"));
    assert_false(world_finds(world, C, "evil.example"));
    assert_int_equal(rows(world, A, "rules=tlp.amber"), 1);
    assert_int_equal(rows(world, B, "count=1 from=a"), 1);
    assert_int_equal(rows(world, C, "from=a"), 0);
    assert_int_equal(rows(world, B, "command=search"), 1);
    assert_int_equal(rows(world, B, "evil.example"), 0); /* the ledger does not record a queried value in clear text */
    for (size_t node = A; node <= C; node++) world_must(world, node, "ledger verify");
    world_close(world);
}

/* The author crashes at each commit of a publication in turn. Its ledger records everything that partners can read, and nothing
   that the command acknowledged is lost. */
static void test_crash_at_each_commit(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    unsigned read = 0;
    bool crashed = true;
    for (unsigned commits = 0; crashed; commits++) {
        char value[32];
        (void)snprintf(value, sizeof value, "v%u.example", commits);
        world_crash_at(world, A, commits);
        bool told = world_ask(world, A, "publish %s --format list --tlp amber --to b", world_file(world, "value.txt", value)) == 0;
        world_run(world, 5 * SECOND);
        crashed = world_crashed(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
        bool arrived = world_finds(world, B, value);
        assert_true(arrived || !told);
        assert_true(world_finds(world, A, value) == arrived);
        read += arrived;
        assert_int_equal(rows(world, A, "rules=tlp.amber"), read);
        world_must(world, A, "ledger verify");
        assert_true(commits < 100);
    }
    assert_true(read > 0);
    world_must(world, B, "ledger verify");
    world_close(world);
}

/* An operator restores yesterday's store to hide today's queries. The node's own log, which partners have, reveals it. */
static void test_store_put_back(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    char copy[1100];
    world_run(world, MINUTE);
    world_stop(world, A);
    snprintf(copy, sizeof copy, "cp -a '%s/store' '%s/before'", world_dir(world, A), world_dir(world, A));
    assert_int_equal(system(copy), 0);
    world_start(world, A);
    world_run(world, MINUTE);
    world_ask(world, A, "search neighbour.example");
    world_sleep(world, 2 * HOUR);
    world_must(world, A, "ledger verify");
    world_stop(world, A);
    snprintf(copy, sizeof copy, "cd '%s' && rm -r store && mv before store", world_dir(world, A));
    assert_int_equal(system(copy), 0);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, A, "ledger verify"), 1);
    assert_non_null(strstr(world_said(world), "rows were removed"));
    world_close(world);
}

/* True if the answer names this node, followed by this text. */
static bool node_says(const char *said, const char *node, const char *text) {
    const char *at = strstr(said, node);
    return at && strstr(at, text) && strstr(at, text) - at < 400;
}

/* One query at any node covers all data that an agency stores and disclosed. Each node answers or is listed as silent. */
static void test_answers_for_the_agency(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    char second_id[33], value[64];
    world_publish(world, B, "early.example", "amber", "a"); /* the second node will not have this object */
    world_sleep(world, HOUR);
    const size_t second = declared_complete(world, A);
    world_publish(world, B, "jane.example", "amber", "a");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, A, "jane.example"));
    const char *said = world_must(world, second, "ledger subject jane.example --json"),
               *at = strstr(said, "\"here\":false,\"node\":\"");
    assert_non_null(at);
    (void)snprintf(second_id, sizeof second_id, "%.32s", at + strlen("\"here\":false,\"node\":\""));
    (void)snprintf(value, sizeof value, "\"at\":\"%s\"", second_id);
    assert_true(strstr(said, "command") && strstr(said, value)); /* who searched for it at the first node */
    assert_int_equal(rows(world, A, "by=node "), 2);
    said = world_must(world, second, "ledger subject early.example --json");
    assert_true(strstr(said, value) && strstr(said, "early.example"));
    assert_non_null(strstr(world_must(world, second, "ledger subject early.example"), "at node "));
    said = world_must(world, A, "ledger verify --json");
    assert_non_null(strstr(said, "\"here\":false"));
    assert_null(strstr(said, "\"whole\":false"));
    assert_non_null(strstr(world_must(world, A, "ledger verify"), ": whole: "));
    world_crash(world, A);
    said = world_must(world, second, "ledger subject jane.example --json");
    assert_true(node_says(said, "this agency: ", "it is not linked"));
    assert_non_null(strstr(world_must(world, second, "ledger verify"), "NOT CHECKED: it is not linked"));
    world_stop(world, second);
    assert_non_null(strstr(world_must(world, second, "ledger verify"), "NOT CHECKED: this node is not running"));
    world_close(world);
}

/* Counts a text in the auditor's list of disclosed objects. */
static unsigned left(struct world *world, const char *filter, const char *text) {
    unsigned times = 0;
    for (const char *at = world_must(world, A, "ledger show --objects %s", filter); (at = strstr(at, text)); at += strlen(text))
        times++;
    return times;
}

/* Lists the objects that an agency received, and since when. Recalled objects are only counted. */
static void test_objects_that_left(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    char since[64];
    world_publish(world, A, "early.example", "green", "b");
    world_sleep(world, DAY);
    (void)snprintf(since, sizeof since, "--to b --since %s", world_date(world, 0));
    world_must(world, A, "publish %s --format list --tlp amber --to b",
               world_file(world, "three.txt", "one.example\ntwo.example\nthree.example\n"));
    world_publish(world, A, "other.example", "amber", "c");
    world_run(world, 2 * SECOND);
    assert_int_equal(left(world, "--to b", "early.example"), 1);
    assert_int_equal(left(world, since, "early.example"), 0);
    assert_int_equal(left(world, since, "\tTLP:AMBER\t"), 3);
    assert_int_equal(left(world, "--to b", "other.example"), 0);
    assert_int_equal(left(world, "--to c", "other.example"), 1);
    assert_int_equal(left(world, "", "no longer stored"), 0);
    assert_true(rows(world, A, "command=ledger objects") > 0);
    assert_int_equal(world_ask(world, B, "ledger show --objects --to a"), 1); /* b sent nothing */
    world_refused(world, A, "no trusted agency is named 'd'", "ledger show --to d");

    world_must(world, A, "recall %s --reason mistake", world_id(world, A, "two.example"));
    world_sleep(world, HOUR);
    assert_int_equal(left(world, "", "two.example"), 0);
    assert_int_equal(left(world, since, "  1 no longer stored"), 1);
    assert_non_null(strstr(world_must(world, A, "ledger show --objects %s --json", since), "\"gone\":1}"));
    /* the replacement block, without the recalled object, was disclosed too */
    assert_int_equal(left(world, since, "one.example"), 2);
    world_close(world);
}

/* A script has asked for the value so often that the numbers of its rows are spread over two. */
static void test_erasure_of_many_looks(void **state) {
    struct world *world = *state = world_open(1, 9);
    for (unsigned i = 0; i < 4200; i++) assert_int_equal(world_ask(world, A, "search watched.example"), 1);
    assert_non_null(strstr(world_must(world, A, "ledger erase watched.example --reason wish"), "details of 420"));
    world_must(world, A, "ledger verify");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_store_put_back),         world_test(test_tells_of_both_ends), world_test(test_crash_at_each_commit),
        world_test(test_answers_for_the_agency), world_test(test_objects_that_left),  world_test(test_erasure_of_many_looks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
