/* The engine's side of fetched lists: what a fetch process may do, and when the next one starts. The test plays the process, so
   nothing is downloaded. */
#include "node/apps/victims/requests.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/fetcher/origin_url.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

static enum err publish_begin(struct asker *asker, const char *list, const char *to, enum tlp tlp) {
    struct buf names = {0};
    pack_write_str(&names, bytes_of_text(to));
    const struct ask_publish ask = {
        .tlp = tlp, .recipients = {1, bytes_of_buf(&names)}, .list = bytes_of_text(list), .exit = POLICY_LOCAL};
    asker_text(asker, FRAME_ASK_PUBLISH, ask_publish_schema(), &ask);
    buf_free(&names);
    return asker->err;
}

static void only_its_list(void **state) {
    (void)state;
    struct asker process, stranger;
    struct world *world = world_open(3, 1);
    world_must(world, A, "fetch add drop https://lists.example/drop.txt --tlp amber --to b --no-wait");
    world_run(world, SECOND);
    fetching_connect(&stranger, world, A, false);
    assert_int_equal(publish_begin(&stranger, "drop", "b", TLP_AMBER), ERR_DENIED);
    fetching_connect(&process, world, A, true);
    assert_int_equal(publish_begin(&process, "drop", "b", TLP_AMBER), OK);
    assert_int_equal(publish_begin(&process, "drop", "c", TLP_AMBER), ERR_DENIED);
    assert_int_equal(publish_begin(&process, "drop", "b,c", TLP_AMBER), ERR_DENIED);
    assert_int_equal(publish_begin(&process, "drop", "b", TLP_GREEN), ERR_DENIED);
    assert_int_equal(publish_begin(&process, "other", "b", TLP_AMBER), ERR_DENIED);
    assert_int_equal(publish_begin(&process, "", "b", TLP_AMBER), ERR_DENIED);
    world_must(world, A, "fetch remove drop --keep");
    assert_int_equal(publish_begin(&process, "drop", "b", TLP_AMBER), ERR_DENIED);
    asker_close(&process);
    asker_close(&stranger);
    world_refused(world, A, "only by https", "fetch add x http://lists.example/ --tlp green --credentials %s --no-wait",
                  world_file(world, "secret", "me:word\n"));
    world_refused(world, A, "once a minute", "fetch add x https://lists.example/ --every 59s --no-wait");
    assert_int_not_equal(world_ask(world, A, "fetch add x https://lists.example/ --tlp green --to all --no-wait"), 0);
    world_close(world);
}

static enum err notify_begin(struct asker *asker, struct ask_notify_begin ask) {
    asker_text(asker, FRAME_ASK_NOTIFY, ask_notify_begin_schema(), &ask);
    return asker->err;
}

/* The process of a report can only notify, as the operator has set it up. That of a list cannot. */
static void only_its_report(void **state) {
    static struct fetched_list list;
    (void)state;
    struct asker process;
    char to[FETCHER_TEXT_BYTES];
    struct world *world = members_founded(2, 1, 3);
    world_must(world, A, "group create other");
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n"));
    world_must(world, A, "notify load other %s", world_file(world, "routes.csv", "10.1.0.0/16,a\n"));
    world_must(world, A, "fetch add scan https://lists.example/scan.csv --notify --to group:net --no-wait");
    world_run(world, SECOND);
    assert_true(fetched_list_at(world->nodes[A].engine, 0, &list));
    fetched_list_to(world->nodes[A].engine, &list, true, to);
    const struct ask_notify_begin good = {.group = bytes_of_text(to + 6), .tlp = TLP_AMBER, .source = bytes_of_text("scan")};
    struct ask_notify_begin bad[] = {good, good, good, good, good, good};
    bad[0].group = bytes_of_text("other");
    bad[1].tlp = TLP_GREEN;
    bad[2].source = bytes_of_text("another");
    bad[3].again = true;
    bad[4].own_source = bytes_of_text("our sensor");
    bad[5].dry_run = true;
    fetching_connect(&process, world, A, true);
    assert_int_equal(notify_begin(&process, good), OK);
    for (size_t i = 0; i < COUNT(bad); i++) assert_int_equal(notify_begin(&process, bad[i]), ERR_DENIED);
    assert_int_equal(publish_begin(&process, "scan", to, TLP_AMBER), ERR_DENIED);
    world_must(world, A, "fetch remove scan");
    assert_int_equal(notify_begin(&process, good), ERR_DENIED);
    asker_close(&process);
    world_must(world, A, "fetch add scan https://lists.example/scan.csv --tlp amber --to group:net --no-wait");
    world_run(world, SECOND);
    fetching_connect(&process, world, A, true);
    assert_int_equal(notify_begin(&process, good), ERR_DENIED);
    asker_close(&process);
    world_close(world);
}

static void pauses_grow(void **state) {
    static const unsigned minutes[] = {5, 10, 20, 40, 80, 160, 320, 360, 360};
    (void)state;
    struct world *world = world_open(1, 2);
    world_must(world, A, "fetch add drop https://lists.example/drop.txt --no-wait");
    world_run(world, SECOND);
    for (size_t i = 0; i <= COUNT(minutes); i++) {
        fetching_end(world, A, i < COUNT(minutes) ? "HTTP status 500" : "");
        const bool matter = strstr(world_must(world, A, "matter list"), "the list drop could not be fetched") != NULL;
        assert_int_equal(matter, i >= 2 && i < COUNT(minutes));
        world_sleep(world, (i < COUNT(minutes) ? minutes[i] : 60) * MINUTE - 10 * SECOND);
        assert_false(fetching_runs(world, A));
        world_run(world, 20 * SECOND);
    }
    world_sleep(world, 75 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "fetch show drop"), "did not finish"));
    world_close(world);
}

static void origins(void **state) {
    static const char *const rows[][2] = {{"HTTPS://Lists.Example:443/a?b", "https://lists.example"},
                                          {"http://lists.example:443", "http://lists.example:443"},
                                          {"https://[2001:DB8::1]:8443?x", "https://[2001:db8::1]:8443"},
                                          {"https://lists.example/a@b", "https://lists.example"},
                                          {"https://lists.example:1@other.example/", NULL},
                                          {"https://lists.example\\.other.example/", NULL},
                                          {"https://lists%2eexample/", NULL},
                                          {"https://lists.example:65536/", NULL},
                                          {"https://lists.example:/", NULL},
                                          {"https:///a", NULL},
                                          {"https://[::1/", NULL},
                                          {"ftp://lists.example/", NULL}};
    struct origin_url origin;
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        assert_int_equal(origin_url_read(&origin, rows[i][0]) == NULL, rows[i][1] != NULL);
        if (rows[i][1]) assert_string_equal(origin.text, rows[i][1]);
    }
    assert_null(origin_url_read(&origin, "http://127.0.0.1.other.example/"));
    assert_false(origin.loopback);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(only_its_list), world_test(only_its_report), world_test(pauses_grow),
                                       cmocka_unit_test(origins)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
