/* Values seen in an agency's own logs: what happens when an indicator arrives later, and how authors learn how often theirs
   matched. */
#include "node/base/moment.h"
#include "tests/world/world.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static size_t files(const struct world *world, size_t node) {
    char path[200];
    size_t count = 0;
    snprintf(path, sizeof path, "%s/observed", world_dir(world, node));
    DIR *folder = opendir(path);
    for (const struct dirent *entry; folder && (entry = readdir(folder)) != NULL;) count += entry->d_name[0] != '.';
    if (folder) closedir(folder);
    return count;
}

/* Makes a log with the lines from `first` on, each once. */
static const char *log_from(struct world *world, const char *value, unsigned first, unsigned lines) {
    static char text[20000];
    size_t size = 0;
    for (unsigned i = first; i < first + lines; i++)
        size += (size_t)snprintf(text + size, sizeof text - size, "10.%u.%u.7 GET %s 200\n", i / 256, i % 256, value);
    return world_file(world, "log", text);
}

static const char *log_of(struct world *world, const char *value, unsigned lines) { return log_from(world, value, 0, lines); }

/* Has the node remember a log with this value. The command exits with 1 if no stored indicator matches the log. */
static void remember(struct world *world, size_t node, const char *value, unsigned lines) {
    assert_int_equal(world_ask(world, node, "match --remember %s", log_of(world, value, lines)), 1);
}

static bool seen(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "matter --kind seen"), text) != NULL;
}

static void seen_before(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    assert_int_equal(world_ask(world, B, "match --remember %s", log_of(world, "c2.evil.example", 1)), 3);
    assert_non_null(strstr(world_blamed(world), "comity observed start --purpose"));
    world_must(world, B, "observed start --purpose 'find break-ins' --days 30");
    remember(world, B, "c2.evil.example", 30);
    world_clock_set(world, B, 2 * DAY);
    remember(world, B, "198.51.100.9", 1);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 5 * SECOND);
    world_publish(world, A, "evil.example", "amber", "b");
    world_publish(world, A, "198.51.100.0/24", "amber", "b");
    world_publish(world, A, "good.example", "amber", "b");
    world_run(world, 10 * SECOND);
    assert_true(seen(world, B, "evil.example, which a reports, was seen here on 21 September, a few dozen times"));
    assert_true(seen(world, B, "198.51.100.0/24, which a reports, was seen here on 23 September, once"));
    assert_false(seen(world, B, "good.example"));
    assert_non_null(strstr(world_must(world, B, "today"), "evil.example\ta\tseen here on 21 September, a few dozen times\n"));
    assert_null(strstr(world_said(world), "good.example"));
    assert_int_equal(world_ask(world, B, "observed look www.evil.example"), 1);
    world_close(world);
}

/* Nothing is reported twice, and a recalled indicator's matter ends. */
static void ends(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_must(world, B, "observed start --purpose 'find break-ins' --days 30");
    remember(world, B, "evil.example", 3);
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 10 * SECOND);
    assert_true(seen(world, B, "evil.example"));
    assert_non_null(strstr(world_must(world, B, "ledger show"), "find break-ins; 30 days"));
    assert_non_null(strstr(world_must(world, B, "ledger show"), "observed seen"));
    world_must(world, A, "recall %s --reason wrong", world_id(world, A, "evil.example"));
    world_run(world, 10 * SECOND);
    assert_false(seen(world, B, "evil.example"));
    /* A day's key and file are deleted when the day leaves the window. */
    assert_int_equal(files(world, B), 1);
    world_must(world, B, "observed look evil.example");
    world_clock_set(world, B, 31 * DAY);
    world_run(world, 2 * MINUTE);
    assert_int_equal(world_ask(world, B, "observed look evil.example"), 1);
    assert_int_equal(files(world, B), 0);
    remember(world, B, "other.example", 3);
    assert_int_equal(files(world, B), 1);
    world_must(world, B, "observed stop");
    assert_int_equal(files(world, B), 0);
    assert_int_equal(world_ask(world, B, "match --remember %s", log_of(world, "evil.example", 1)), 3);
    world_close(world);
}

/* The many small files of one day's observed values are merged into a few, and look-ups give the same results. */
static void joined(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    world_must(world, B, "observed start --purpose test");
    for (unsigned i = 0; i < 20; i++)
        assert_int_equal(world_ask(world, B, "match --remember %s", log_from(world, "many.example", 2 * i, 2)), 1);
    world_run(world, 5 * SECOND);
    assert_true(files(world, B) < 9);
    world_must(world, B, "observed look many.example");
    assert_non_null(strstr(world_said(world), "a few dozen times"));
    world_clock_set(world, B, DAY);
    world_run(world, 15 * MINUTE);
    assert_int_equal(files(world, B), 1);
    world_must(world, B, "observed look many.example");
    world_close(world);
}

static const char *look(struct world *world, const char *value) { return world_must(world, B, "observed look %s", value); }

/* Lines that were remembered do not count again when the log grows from a few lines to many, is renamed, or is compressed. */
static void read_again(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    char path[300], other[sizeof path + 2], command[700];
    world_must(world, B, "observed start --purpose test");
    snprintf(path, sizeof path, "%s", log_of(world, "once.example", 1));
    snprintf(other, sizeof other, "%s.1", path);
    for (unsigned i = 0; i < 3; i++) assert_int_equal(world_ask(world, B, "match --remember %s", path), 1);
    assert_non_null(strstr(look(world, "once.example"), "once\n"));
    log_of(world, "once.example", 2);
    assert_int_equal(world_ask(world, B, "match --remember %s", path), 1);
    assert_non_null(strstr(look(world, "once.example"), "a few times\n"));
    log_of(world, "once.example", 300);
    assert_int_equal(world_ask(world, B, "match --remember %s", path), 1);
    assert_non_null(strstr(look(world, "once.example"), "a few hundred times\n"));
    assert_int_equal(rename(path, other), 0);
    snprintf(command, sizeof command, "gzip -k '%s'", other);
    assert_int_equal(system(command), 0);
    for (unsigned i = 0; i < 20; i++) assert_int_equal(world_ask(world, B, "match --remember %s %s.gz", other, other), 1);
    assert_non_null(strstr(look(world, "once.example"), "a few hundred times\n"));
    /* The position up to which a log was read survives a restart, and is deleted with that day's data. */
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 5 * SECOND);
    assert_int_equal(world_ask(world, B, "match --remember %s", other), 1);
    assert_non_null(strstr(look(world, "once.example"), "a few hundred times\n"));
    world_must(world, B, "observed erase 2026-09-21");
    assert_int_equal(world_ask(world, B, "match --remember %s", other), 1);
    assert_non_null(strstr(look(world, "once.example"), "a few hundred times\n"));
    world_close(world);
}

/* Only the author of a confirmed indicator is told of matches, with an approximate count. */
static void told(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char id[100];
    world_publish(world, A, "evil.example", "amber", "b");
    world_publish(world, A, "doubtful.example", "amber", "b");
    world_run(world, 5 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, B, "sighting %s --opinion agree", id);
    world_must(world, B, "match --tell %s", log_of(world, "evil.example", 31));
    world_must(world, B, "match --tell %s", log_of(world, "doubtful.example", 31));
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, A, "get %s", id), "seen 45"));
    assert_null(strstr(world_must(world, A, "search doubtful.example"), "seen 45"));
    world_close(world);
}

/* Lines of several days, in any order. One without a date goes on with the day of the one before. */
static void own_days(void **state) {
    (void)state;
    struct world *world = world_open(1, 4);
    const unsigned long long now = world_now_ms(world) / SECOND, day = DAY / SECOND;
    char log[400];
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    snprintf(log, sizeof log, "%llu both.example\n%llu ancient.example\n%llu both.example\n next.example\n%llu first.example\n",
             now - 9 * day, now - 40 * day, now - 3 * day, now - 9 * day);
    assert_int_equal(world_ask(world, A, "match --remember %s", world_file(world, "log", log)), 1);
    assert_non_null(strstr(world_blamed(world), "not remembered"));
    assert_non_null(strstr(world_must(world, A, "observed look both.example --json"), "\"days\":2"));
    assert_int_equal(world_ask(world, A, "observed look ancient.example"), 1);
    char erased[MOMENT_TEXT_BYTES];
    moment_text(erased, (now - 3 * day) * SECOND);
    world_must(world, A, "observed erase %.10s", erased);
    assert_int_equal(world_ask(world, A, "observed look next.example"), 1);
    world_must(world, A, "observed look first.example");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(seen_before), world_test(ends), world_test(joined),
                                       world_test(read_again),  world_test(told), world_test(own_days)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
