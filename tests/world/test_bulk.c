/* What is done in bulk gives the same answers as one by one: recalls in slices, facts in packs, the stored counts of publications,
   the export of one event, and a value's scores at several times. */
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/serving/publications/counts.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/engine/sharing/publish/recall_job.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define assert_has(text, part)   assert_non_null(strstr(text, part))
#define assert_lacks(text, part) assert_null(strstr(text, part))

#define EVENT      "5d0c7e10-22aa-4b6c-8d11-00000000000"
#define ATTRIBUTES (RECALL_SLICE + 20)

static struct engine *at(struct world *world, size_t node) { return world->nodes[node].engine; }

static size_t sibling_add(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

/* Keeps an event of so many domains "host-NUMBER-I.example", with an attachment that has this content in Base64. */
static void event_keep(struct world *world, const char *uuid, unsigned number, unsigned count, const char *content) {
    SCOPED struct buf text = {0};
    const unsigned long long now = world_now_ms(world) / 1000;
    buf_put_format(&text, "{\"Event\":{\"uuid\":\"%s%u\",\"info\":\"Wave %u\",\"timestamp\":\"%llu\",", uuid, number, number, now);
    buf_put_text(&text, "\"published\":true,\"distribution\":\"3\",\"Attribute\":[");
    for (unsigned i = 0; i < count; i++)
        buf_put_format(&text,
                       "{\"uuid\":\"5d0c7e10-22aa-4b6c-8d12-%06u%06u\",\"type\":\"domain\",\"to_ids\":true,"
                       "\"value\":\"host-%u-%u.example\"},",
                       number, i, number, i);
    buf_put_format(&text, "{\"uuid\":\"5d0c7e10-22aa-4b6c-8d13-%012u\",\"type\":\"attachment\",", number);
    buf_put_format(&text, "\"value\":\"a.txt\",\"data\":\"%s\"}]}}", content);
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to self", world_file(world, "event.json", (const char *)text.data));
    world_run(world, 3 * SECOND);
}

struct id {
    char text[17];
};

static struct id list_publish(struct world *world, size_t node, const char *name, unsigned count, const char *how) {
    SCOPED struct buf text = {0};
    struct id id = {""};
    for (unsigned i = 0; i < count; i++) buf_put_format(&text, "%s-%u.example\n", name, i);
    buf_put_u8(&text, 0);
    const char *said = world_must(world, node, "publish %s %s --json", world_file(world, "list", (const char *)text.data), how);
    assert_has(said, "\"publication\":\"");
    memcpy(id.text, strstr(said, "\"publication\":\"") + strlen("\"publication\":\""), 16);
    world_run(world, 10 * SECOND);
    return id;
}

static size_t domains_at(struct world *world, size_t node) {
    size_t count = 0;
    for (const char *line = world_must(world, node, "feed --filter 'kind = domain' --json"); (line = strchr(line, '\n')); line++)
        count++;
    return count;
}

/* --- one event --- */

/* Other programs than MISP write UUIDs with capitals. */
static void test_one_event_leaves_with_its_file(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    event_keep(world, EVENT, 1, 2, "Zmlyc3QgZmlsZQ==");
    event_keep(world, "5D0C7e10-22aa-4b6c-8d11-00000000000", 2, 2, "c2Vjb25kIGZpbGU=");
    assert_has(world_must(world, A, "export misp --archive --event " EVENT "2"), "host-2-1.example");
    assert_has(world_said(world), "c2Vjb25kIGZpbGU=");
    assert_lacks(world_said(world), "host-1-");
    assert_lacks(world_said(world), "Zmlyc3QgZmlsZQ==");
    assert_has(world_blamed(world), "6 objects read"); /* the head, three attributes, the file and its content */
    world_must(world, A, "recall x-misp-event--" EVENT "2 --reason wrong");
    assert_false(world_finds(world, A, "host-2-1.example"));
    assert_true(world_finds(world, A, "host-1-1.example"));
    world_close(world);
}

/* --- slices and packs --- */

/* At whichever commit the node dies, all of the event is recalled or nothing, and stays barred. */
static void test_a_crash_leaves_all_or_nothing(void **state) {
    (void)state;
    bool between = false;
    for (uint64_t commits = 1; commits <= 5; commits++) {
        struct world *world = world_open(1, 2);
        event_keep(world, EVENT, 1, ATTRIBUTES, "Zmlyc3QgZmlsZQ==");
        world_crash_at(world, A, commits);
        world_ask(world, A, "recall x-misp-event--" EVENT "1 --reason wrong");
        assert_true(world_crashed(world, A));
        world_start(world, A);
        between |= recall_jobs_of(at(world, A))->next > 0;
        world_run(world, MINUTE);
        const size_t left = domains_at(world, A);
        assert_true(left == 0 || (left == ATTRIBUTES && !between));
        assert_true(left > 0 || memory_count(at(world, A), MEMORY_END) > ATTRIBUTES);
        world_close(world);
    }
    assert_true(between);
}

static void recalled_check(struct world *world, size_t node) {
    assert_int_equal(domains_at(world, node), 0);
    assert_int_equal(memory_of(at(world, node))->sum, memory_of(at(world, A))->sum);
    assert_has(world_must(world, node, "recall status wrong-57.example"), "complete: yes");
    assert_has(world_said(world), "the wrong agency");
    (void)world_ask(world, node, "publish %s --tlp green --to b", world_file(world, "again", "wrong-99.example\n"));
    world_run(world, 3 * SECOND);
    assert_false(world_finds(world, B, "wrong-99.example"));
}

/* One sibling hears the recall at once, and the other is off and fetches it without hints. */
static void test_siblings_learn_packs(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    const size_t near = sibling_add(world), away = sibling_add(world);
    const struct id id = list_publish(world, A, "wrong", 100, "--tlp green --to b");
    const uint64_t facts = memory_of(at(world, A))->count;
    world_stop(world, away);
    world_must(world, A, "publication recall %s --reason 'the wrong agency'", id.text);
    world_run(world, MINUTE);
    assert_int_equal(memory_count(at(world, near), MEMORY_END), 100);
    assert_true(memory_of(at(world, near))->count < facts + 20);
    world_crash(world, near);
    world_start(world, near);
    world_start(world, away);
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, B, "wrong-57.example"));
    recalled_check(world, A);
    recalled_check(world, near);
    recalled_check(world, away);
    world_close(world);
}

static void test_a_sibling_of_the_last_release_gets_no_packs(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    const size_t old = sibling_add(world);
    world_announce(world, old, WORLD_LEVEL_0);
    const struct id id = list_publish(world, A, "wrong", 100, "--tlp green --to b");
    world_must(world, A, "publication recall %s --reason 'the wrong agency'", id.text);
    world_run(world, MINUTE);
    assert_true(memory_of(at(world, old))->count > 200); /* an end and a recalled object for each, without the members of packs */
    recalled_check(world, old);
    world_close(world);
}

/* Lets time pass round by round. True: this node has paused within the parts of an event. */
static bool comparison_pauses(struct world *world, size_t node) {
    const uint64_t end_ms = world->now_ms + MINUTE;
    bool paused = false;
    while (world->now_ms < end_ms) {
        if (!world_round(world)) world_pass(world, end_ms);
        paused |= kept_follow_of(at(world, node))->compared != 0;
    }
    return paused;
}

/* The one attribute that is to be raised stands behind thousands that are not. */
static void test_an_event_is_compared_in_slices(void **state) {
    (void)state;
    SCOPED struct buf text = {0};
    struct world *world = world_open(1, 6);
    const size_t sibling = sibling_add(world);
    static const char attribute[] = "{\"uuid\":\"5d0c7e10-22aa-4b6c-8d12-%012u\",\"type\":\"domain\",\"to_ids\":true,"
                                    "\"value\":\"host-%u.example\"}%s";
    buf_put_format(&text, "{\"Event\":{\"uuid\":\"" EVENT "1\",\"info\":\"Wave\",\"timestamp\":\"%llu\",\"Attribute\":[",
                   (unsigned long long)world_now_ms(world) / 1000 - 60);
    for (unsigned i = 1; i <= 2200; i++) buf_put_format(&text, attribute, i, i, i < 2200 ? "," : "],");
    buf_put_text(&text, "\"Object\":[{\"uuid\":\"" EVENT "2\",\"name\":\"domain-ip\",\"Attribute\":[");
    buf_put_format(&text, attribute, 0, 0, "]}]}}");
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to self", world_file(world, "event.json", (const char *)text.data));
    world_run(world, MINUTE);
    world_cut(world, A, sibling);
    world_must(world, A, "correct x-misp-object--" EVENT "2 --tlp red --reason operation");
    assert_lacks(world_must(world, A, "search host-0.example --json"), "TLP:GREEN");
    assert_lacks(world_must(world, A, "search host-2200.example --json"), "TLP:RED");
    world_heal(world, A, sibling);
    assert_true(comparison_pauses(world, sibling));
    assert_int_equal(kept_follow_of(at(world, sibling))->done, kept_follow_of(at(world, sibling))->next);
    assert_has(world_must(world, sibling, "search host-0.example --json"), "TLP:RED");
    world_close(world);
}

#define EDITION "--tlp green --to b --edition names --recall-missing"

/* 1,200 values leave one block. They are hidden in three commits, and the block is not sealed again for each. */
static void test_an_edition_ends_in_slices(void **state) {
    (void)state;
    SCOPED struct buf text = {0};
    struct world *world = world_open(2, 7);
    for (unsigned i = 0; i < 2000; i++) buf_put_format(&text, "name-%u.example\n", i);
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s " EDITION, world_file(world, "list", (const char *)text.data));
    world_run(world, MINUTE);
    const uint64_t commits = recalls_of(at(world, A))->tickets, recalled = at(world, B)->counters.objects_withdrawn;
    *strstr((char *)text.data, "name-800.example") = 0;
    assert_has(world_must(world, A, "publish %s --json " EDITION, world_file(world, "list", (const char *)text.data)), ":1200");
    assert_true(recalls_of(at(world, A))->tickets >= commits + 3);
    world_run(world, MINUTE);
    assert_int_equal(domains_at(world, A), 800);
    assert_int_equal(domains_at(world, B), 800);
    assert_int_equal(at(world, B)->counters.objects_withdrawn, recalled);
    world_close(world);
}

/* A new constituent makes the quarantine look at all stored reports. The agency's own pages cost it no step each. */
static void test_the_quarantine_passes_over_own_pages(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    const struct quarantine_walk *walk = &quarantine_of(at(world, A))->walk;
    size_t steps = 0;
    list_publish(world, A, "own", 4000, "--tlp green --to b");
    world_must(world, A, "constituent add School --networks 198.51.100.0/24");
    for (uint64_t due_ms = 0, end_ms = world->now_ms + MINUTE; world->now_ms < end_ms; due_ms = walk->due_ms) {
        if (!world_round(world)) world_pass(world, end_ms);
        steps += walk->due_ms != due_ms;
    }
    assert_true(!walk->flags && walk->end >= 4000 && walk->at >= walk->end);
    assert_in_range(steps, 1, 12);
    world_close(world);
}

/* --- scores --- */

/* One reading forecasts the scores that a search explains when those days have come, also after a report has expired. */
static void test_scores_of_several_days(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    struct dated_score scores[3];
    struct sight sight;
    world_must(world, B, "publish --value bad.example --tlp green --to a");
    world_must(world, C, "publish --value bad.example --tlp green --to a --valid-for 3d");
    world_run(world, MINUTE);
    for (size_t i = 0; i < countof(scores); i++) scores[i].at_ms = world_now_ms(world) + 2 * DAY * i;
    sight_open(&sight, at(world, A), POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    value_scores(&sight, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("bad.example")}, scores, countof(scores));
    assert_true(scores[0].points == 75 && scores[1].points > 70 && scores[2].points < 50);
    for (size_t i = 0; i < countof(scores); i++) {
        if (i > 0) world_sleep(world, 2 * DAY);
        const char *said = strstr(world_must(world, A, "search bad.example --explain"), "score ");
        assert_non_null(said);
        assert_int_equal(strtoul(said + strlen("score "), NULL, 10), scores[i].points);
    }
    world_close(world);
}

/* --- counts --- */

/* A list with words reads every object, and all of them have this word. */
static void lists_agree(struct world *world, size_t node, const char *part) {
    static char read[16384];
    snprintf(read, sizeof read, "%s", world_must(world, node, "publication list --search example --json"));
    assert_has(read, part);
    for (unsigned i = 0; i < 2; i++) {
        assert_string_equal(world_must(world, node, "publication list --json"), read);
        world_run(world, SECOND);
    }
}

/* Are the first tile's counts stored, and do they hold? */
static bool is_counted(struct world *world, size_t node) {
    SCOPED struct buf room = {0};
    struct counts_tile tile;
    struct sight sight;
    bool made;
    assert_int_equal(register_open(at(world, node)), OK);
    sight_open(&sight, at(world, node), POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    return counts_get(&tile, &room, &made, &sight, 0) && !made && tile.sorts.count > 0;
}

static void test_counts_follow_every_change(void **state) {
    (void)state;
    struct asker anna;
    struct world *world = world_open(3, 5);
    const size_t second = sibling_add(world);
    list_publish(world, A, "first", 120, "--tlp green --to b");
    world_must(world, A, "constituent add example --networks 198.51.100.0/24");
    world_must(world, A, "notify %s --to self --type infected-system",
               world_file(world, "hosts.csv", "timestamp,src_ip,infection\n2026-01-01T00:00:00Z,198.51.100.7,example\n"));
    list_publish(world, A, "brief", 10, "--tlp green --to b --valid-for 2d");
    const struct id amber = list_publish(world, second, "closed", COUNTS_UNCOUNTED - 100, "--tlp amber --to b");
    lists_agree(world, A, "\"parts\":120");
    lists_agree(world, second, "\"parts\":120");
    assert_true(is_counted(world, A));

    world_must(world, A, "user add anna --role analyst --max-label green");
    asker_of_user(&anna, world, A, "anna");
    assert_int_equal(asker_do(&anna, "publication list", "{}"), OK);
    assert_has(asker_said(), "parts=120");
    assert_lacks(asker_said(), amber.text);
    asker_close(&anna);

    /* Three parts are published again, which stores nothing. */
    list_publish(world, A, "first", 3, "--tlp green --to b");
    lists_agree(world, A, "\"parts\":3,");
    lists_agree(world, second, "\"parts\":3,");
    world_must(world, A, "recall first-50.example --reason wrong");
    lists_agree(world, A, "\"parts\":119");
    lists_agree(world, second, "\"parts\":119");
    world_must(world, A, "correct first-60.example --tlp amber --reason stricter");
    world_run(world, 10 * SECOND);
    lists_agree(world, A, "\"sent_as\":\"TLP:GREEN\"");
    lists_agree(world, second, "\"sent_as\":\"TLP:GREEN\"");

    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(is_counted(world, A));
    world_sleep(world, 3 * DAY);
    assert_lacks(world_must(world, A, "publication list --json"), "\"parts\":10,");
    world_must(world, second, "publication recall %s --reason wrong", amber.text);
    world_run(world, MINUTE);
    assert_lacks(world_must(world, A, "publication list --json"), "closed-0.example");
    world_close(world);
}

int main(int argc, char **argv) {
    const struct CMUnitTest tests[] = {
        world_test(test_one_event_leaves_with_its_file),
        world_test(test_a_crash_leaves_all_or_nothing),
        world_test(test_siblings_learn_packs),
        world_test(test_a_sibling_of_the_last_release_gets_no_packs),
        world_test(test_counts_follow_every_change),
        world_test(test_an_event_is_compared_in_slices),
        world_test(test_an_edition_ends_in_slices),
        world_test(test_scores_of_several_days),
        world_test(test_the_quarantine_passes_over_own_pages),
    };
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
