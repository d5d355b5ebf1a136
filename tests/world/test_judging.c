/* Where a verdict depends on more than the reports of its own value: wider values, URLs' hosts, copied lists, and time. Agency a
   reads; b, c and d are its partners. */
#include "node/base/dir.h"
#include "tests/world/helpers/blockers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool says(struct world *world, const char *command, const char *text) {
    world_ask(world, A, "%s", command);
    return strstr(world_said(world), text) != NULL;
}

static void file_reload(struct world *world, const char *name, const char *text) {
    assert_int_equal(dir_write(world_dir(world, A), name, bytes_of_text(text), 0600), OK);
    world_must(world, A, "reload");
    world_run(world, 5 * SECOND);
}

static void lines_publish(struct world *world, size_t node, const char *text) {
    world_must(world, node, "publish %s --tlp green --to a", world_file(world, "list.txt", text));
    world_run(world, 5 * SECOND);
}

static void names_publish(struct world *world, size_t node, unsigned from, unsigned to) {
    char text[4096];
    size_t size = 0;
    for (unsigned i = from; i < to; i++) size += (size_t)snprintf(text + size, sizeof text - size, "n%u.example\n", i);
    lines_publish(world, node, text);
}

/* A resolver blocks a name with all below it, so the parent of a never-block name stays out. */
static void parent_of_never_block(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 1);
    lines_publish(world, B, "host.evil.example\nother.evil.example\n");
    assert_true(says(world, "export rpz", "*.host.evil.example"));
    file_reload(world, "never-block.txt", "mail.host.evil.example\n");
    assert_false(says(world, "export rpz", "host.evil.example") || says(world, "export suricata", "host.evil.example"));
    assert_true(says(world, "export rpz", "*.other.evil.example"));
    assert_true(says(world, "search host.evil.example --explain --json", "\"verdict_detail\":\"parents-of-never-block.txt\""));
    assert_false(says(world, "never-block check mail.host.evil.example --json", "exempt_parent"));

    file_reload(world, "never-block.txt", "mail.host.evil.example\nblock anyway: host.evil.example\n");
    assert_true(says(world, "export rpz", "*.host.evil.example"));
    assert_true(says(world, "never-block check mail.host.evil.example --json", "\"exempt_parent\":\"host.evil.example\""));
    world_close(world);
}

/* The verdict on a benign value names the wider value that still hits it, if the reader's exports have that. */
static void benign_inside_blocked(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 2);
    said_publish(world, A, (struct said){1, "ok.host.example", .more = SAID_BENIGN});
    said_publish(world, A, (struct said){2, "198.51.100.9", .more = SAID_BENIGN});
    said_publish(world, B, (struct said){3, "host.example", .how = "--tlp green --to a --pap red"});
    assert_false(says(world, "search ok.host.example", "part of") || says(world, "search 198.51.100.9", "part of"));
    lines_publish(world, B, "host.example\n198.51.100.0/24\n");
    assert_true(says(world, "search ok.host.example", "part of host.example"));
    assert_true(says(world, "search 198.51.100.9 --explain --json", "part of 198.51.100.0/24"));
    assert_true(says(world, "search 198.51.100.9 --explain --json", "\"verdict_reason\":\"own-benign\""));
    world_close(world);
}

static void special_urls(void **unused) {
    static const struct {
        const char *url, *reason;
    } cases[] = {{"http://192.168.0.1/x", "special"},        {"http://[fe80::1]:81/x", "special"},
                 {"http://printer.local/x", "never-block"},  {"http://8.8.8.8/", "never-block"},
                 {"https://www.google.com/", "never-block"}, {"https://www.google.com/evil", "reported"},
                 {"https://github.com/?evil", "reported"},   {"http://198.51.100.7/", "reported"}};
    char command[200], expected[100];
    (void)unused;
    struct world *world = world_open(2, 3);
    for (size_t i = 0; i < countof(cases); i++) {
        lines_publish(world, B, cases[i].url);
        snprintf(command, sizeof command, "search '%s' --explain --json", cases[i].url);
        snprintf(expected, sizeof expected, "\"verdict_reason\":\"%s\"", cases[i].reason);
        if (!says(world, command, expected)) fail_msg("%s", world_said(world));
        assert_int_equal(says(world, "export list", cases[i].url), strcmp(cases[i].reason, "reported") == 0);
    }
    world_close(world);
}

/* A list that is passed on is no second source, and nothing waits once min_sources is gone. */
static void copy_is_no_source(void **unused) {
    (void)unused;
    struct world *world = world_open(4, 4);
    file_reload(world, "policy.yaml", "version: 1\nmin_sources: 2\n");
    names_publish(world, B, 0, 40);
    names_publish(world, C, 0, 40);
    names_publish(world, D, 7, 8);
    world_run(world, 2 * MINUTE);
    assert_false(says(world, "export list", "n3.example"));
    assert_true(says(world, "export list", "n7.example"));
    assert_true(says(world, "held --json", "\"sources\""));
    file_reload(world, "policy.yaml", "version: 1\n");
    assert_true(says(world, "export list", "n3.example"));
    assert_false(says(world, "held --json", "\"sources\""));
    world_close(world);
}

/* This agency's benign indicators count like its false-positive reports. `source` says when it has not counted them yet. */
static void benign_makes_errors(void **unused) {
    char name[32];
    (void)unused;
    struct world *world = world_open(2, 5);
    names_publish(world, B, 0, 40);
    for (unsigned i = 0; i < 20; i++) {
        if (i == 19) world_run(world, 2 * MINUTE);
        assert_true(i < 19 || says(world, "export list", "n30.example"));
        snprintf(name, sizeof name, "n%u.example", i);
        said_publish(world, A, (struct said){i + 1, name, .more = SAID_BENIGN});
    }
    assert_true(says(world, "source --json", "\"current\":false"));
    world_run(world, 2 * MINUTE);
    assert_true(says(world, "source --json", "\"current\":true"));
    assert_true(says(world, "held --json", "\"errors\""));
    assert_false(says(world, "export list", "n30.example"));
    world_close(world);
}

static void seen_later(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 6);
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    const char *const log = "q early.example\nq cleared.example\nq 198.51.100.9\nq 203.0.113.9\nq 203.0.113.200\n";
    world_ask(world, A, "match --remember %s", world_file(world, "log", log));
    said_publish(world, A, (struct said){1, "cleared.example", .more = SAID_BENIGN});
    said_publish(world, A, (struct said){2, "198.51.100.9", .more = SAID_BENIGN});
    said_publish(world, A, (struct said){3, "203.0.113.9", .more = SAID_BENIGN});
    said_publish(world, B, (struct said){4, "early.example", .starts_ms = 5 * MINUTE});
    lines_publish(world, B, "cleared.example\n198.51.100.0/24\n203.0.113.0/24\n");
    assert_true(says(world, "matter --kind seen", "203.0.113.0/24"));
    assert_false(says(world, "matter --kind seen", ".example") || says(world, "matter --kind seen", "198.51.100"));
    world_run(world, 6 * MINUTE);
    assert_true(says(world, "matter --kind seen", "early.example"));
    assert_false(says(world, "matter --kind seen", "cleared.example"));
    world_must(world, A, "recall %s --reason wrong", said_id(1));
    world_must(world, A, "recall %s --reason wrong", said_id(2));
    world_run(world, 30 * SECOND);
    assert_true(says(world, "matter --kind seen", "cleared.example") && says(world, "matter --kind seen", "198.51.100.0/24"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(parent_of_never_block), world_test(benign_inside_blocked),
                                       world_test(special_urls),          world_test(copy_is_no_source),
                                       world_test(benign_makes_errors),   world_test(seen_later)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
