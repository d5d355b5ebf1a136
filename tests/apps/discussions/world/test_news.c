/* News about objects that come, change and end, about invitations and tasks, and under a flood. */
#include "node/apps/discussions/engine/news/happenings.h"
#include "node/apps/discussions/engine/news/news.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (4 * SECOND)

struct word {
    char text[160];
};

static struct word word_after(const char *text, const char *start) {
    struct word word;
    assert_non_null(strstr(text, start));
    assert_int_equal(sscanf(strstr(text, start) + strlen(start), "%159[^\"\n]", word.text), 1);
    return word;
}

static size_t times(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)); text++) count++;
    return count;
}

static void says(const char *text, const char *part, size_t count) {
    if (times(text, part) != count) fail_msg("'%s' is not %zu times in %s", part, count, text);
}

static const char *news_at(struct world *world, size_t node) { return world_must(world, node, "news --json"); }

static const char *news_of(struct world *world, size_t node, const char *name, const char *options) {
    struct asker user;
    world_must(world, node, "user add %s --role analyst %s", name, options);
    asker_of_user(&user, world, node, name);
    assert_int_equal(asker_do(&user, "news list", "{}"), OK);
    asker_close(&user);
    return asker_said();
}

static struct word report_send(struct world *world, const char *values, const char *how) {
    world_must(world, A, "publish %s --title Lighthouse %s", world_file(world, "values.txt", values), how);
    world_run(world, SETTLE);
    return word_after(world_must(world, A, "publication list --json"), "\"cover\":\"");
}

static void report_recall(struct world *world, struct word report) {
    world_must(world, A, "publication recall %s --reason 'The order was lifted'", report.text);
    world_run(world, SETTLE);
}

static void group_make(struct world *world) {
    world_must(world, A, "group create heron --tlp-max amber");
    world_must(world, A, "group add heron b c");
    world_run(world, SETTLE);
}

/* The recall of a report with many parts is one piece of news. It has the reason and no content, and outlasts a restart. */
static void recall_is_told_with_its_reason(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    struct buf values = {0};
    for (unsigned i = 0; i < 300; i++) buf_put_format(&values, "lamp%u.example\n", i);
    buf_put_u8(&values, 0);
    const struct word report = report_send(world, (const char *)values.data, "--tlp amber --to b");
    buf_free(&values);
    says(news_at(world, B), "\"kind\":\"report\"", 1);
    says(world_said(world), "Lighthouse", 1);
    report_recall(world, report);
    world_stop(world, B);
    world_start(world, B);
    says(news_at(world, B), "\"kind\"", 1);
    says(world_said(world), "\"text\":\"The order was lifted\"", 1);
    says(world_said(world), "\"type\":\"report\"", 1);
    says(world_said(world), "\"further\":300", 1);
    assert_int_equal(times(world_said(world), "Lighthouse") + times(world_said(world), "lamp"), 0);
    says(news_of(world, B, "gerd", "--max-label green"), "lifted", 0);
    says(news_at(world, A), "\"kind\"", 0);
    world_must(world, B, "news read --all");
    says(news_at(world, B), "\"kind\"", 0);
    world_sleep(world, NEWS_KEPT_MS + 2 * HOUR_MS);
    assert_int_equal(happenings_of(world->nodes[B].engine)->rows.count, 0);
    world_close(world);
}

/* Every member is told of the recall of a group's report, and there only the users of that group. Its closing is no recall. */
static void recall_in_a_group_is_news(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    group_make(world);
    says(news_of(world, B, "anna", "--groups '*'"), "invited", 1);
    says(news_of(world, B, "otto", "--groups -"), "heron", 0);
    says(news_of(world, B, "sven", "--groups '*' --max-label amber+strict"), "heron", 0); /* he has the matter */
    world_must(world, B, "group join heron");
    world_must(world, C, "group join heron");
    const struct word report = report_send(world, "lamp.example\n", "--tlp amber --to group:heron");
    says(news_at(world, B), "\"kind\"", 0);
    world_must(world, B, "comment add %s --text Noted", report.text);
    world_run(world, SETTLE);
    report_recall(world, report);
    says(news_of(world, B, "bert", "--groups '*'"), "The order was lifted", 1);
    says(news_of(world, B, "olga", "--groups -"), "lifted", 0);
    says(news_at(world, C), "\"kind\"", 1);
    says(world_said(world), "The order was lifted", 1);
    world_must(world, C, "news read --all");
    report_send(world, "wick.example\n", "--tlp amber --to group:heron");
    world_must(world, A, "group close heron");
    world_run(world, SETTLE);
    says(news_at(world, C), "\"kind\"", 0);
    world_close(world);
}

/* A recall counts each object once, also one that was corrected, and is one piece of news. */
static void recall_counts_objects(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    const char *values = "one.example\ntwo.example\nthree.example\nfour.example\nfive.example\n";
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "values.txt", values));
    world_run(world, SETTLE);
    const struct word publication = word_after(world_must(world, A, "publication list --json"), "\"id\":\"");
    world_must(world, A, "correct two.example --set description=Checked --reason 'More detail'");
    world_run(world, SETTLE);
    says(world_must(world, B, "publication list --received --json"), "\"parts\":", 1);
    says(world_said(world), "\"parts\":5", 1);
    report_recall(world, publication);
    says(news_at(world, B), "\"kind\"", 1);
    says(world_said(world), "\"further\":4", 1);
    world_close(world);
}

static void case_open(struct world *world, const char *value) {
    char path[512];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, B));
    FILE *policy = fopen(path, "w");
    assert_true(policy && fputs("version: 1\nexits: {console: {own_records: yes}}\n", policy) >= 0 && fclose(policy) == 0);
    world_stop(world, B);
    world_start(world, B);
    world_must(world, B, "case open wren --tlp amber");
    world_must(world, B, "case add wren --value %s", value);
    world_run(world, SETTLE);
}

/* Who sees the case is told under it, once. Others learn of the recall, and not of the case. */
static void match_ends(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    case_open(world, "lamp.example");
    world_publish(world, A, "lamp.example", "amber", "b");
    world_run(world, SETTLE);
    world_must(world, A, "recall %s --reason 'Wrong spelling'", world_id(world, A, "lamp.example"));
    world_run(world, SETTLE);
    says(news_of(world, B, "anna", "--may records"), "match-ended", 1);
    says(asker_said(), "wren", 1);
    says(asker_said(), "Wrong spelling", 1);
    says(news_of(world, B, "otto", ""), "Wrong spelling", 1);
    assert_int_equal(times(asker_said(), "wren") + times(asker_said(), "match"), 0);
    world_close(world);
}

/* What is filed is news also in a group, and until the case is closed. */
static void filed_report_ends(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    struct asker anna;
    case_open(world, "other.example");
    group_make(world);
    const struct word report = report_send(world, "lamp.example\n", "--tlp amber --to group:heron");
    world_must(world, B, "user add anna --role analyst --may records,cases --groups '*'");
    asker_of_user(&anna, world, B, "anna");
    assert_int_equal(asker_do(&anna, "case tie", "{\"name\":\"wren\",\"kind\":2,\"id\":\"%s\"}", report.text), OK);
    asker_close(&anna);
    report_recall(world, report);
    says(news_at(world, B), "\"case\":\"wren\"", 1);
    says(world_said(world), "The order was lifted", 1);
    world_must(world, B, "case close wren");
    says(news_at(world, B), "wren", 0);
    says(world_said(world), "lifted", 1);
    world_close(world);
}

/* An erasure here is no news, and an author's erasure gives neither reason nor id. */
static void erasure_brings_nothing_back(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    world_publish(world, A, "ours.example", "amber", "b");
    world_publish(world, A, "theirs.example", "amber", "b");
    world_run(world, SETTLE);
    world_must(world, B, "ledger erase ours.example --reason 'On request'");
    world_run(world, SETTLE);
    says(news_at(world, B), "\"kind\"", 0);
    world_must(world, A, "ledger erase theirs.example --reason 'On request'");
    world_run(world, SETTLE);
    says(news_at(world, B), "\"kind\":\"erased\"", 1);
    assert_int_equal(times(world_said(world), "indicator--") + times(world_said(world), "On request"), 0);
    world_close(world);
}

static struct word task_set(struct world *world, const char *text) {
    const char *said = world_must(world, A, "group task heron --text '%s' --for b --deadline %s", text, world_date(world, HOUR_MS));
    const struct word task = word_after(said, "Task ");
    world_run(world, SETTLE);
    return task;
}

/* Only the agency that a task is for can finish it. Both sides hear when it is overdue, and other members of neither. */
static void tasks_finish_or_run_late(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    group_make(world);
    const struct word freeze = task_set(world, "Freeze the account"), watch = task_set(world, "Watch the pier");
    world_must(world, B, "group done heron %s --text Frozen", freeze.text);
    world_must(world, C, "group done heron %s --text Meddled", watch.text);
    world_run(world, SETTLE);
    says(news_at(world, A), "\"kind\"", 1);
    says(world_said(world), "\"text\":\"Frozen\"", 1);
    says(world_said(world), "\"title\":\"Freeze the account\"", 1);
    world_sleep(world, 2 * HOUR_MS);
    says(news_at(world, A), "task-overdue", 1);
    says(news_at(world, B), "task-owed", 1);
    says(world_said(world), "Watch the pier", 1);
    says(news_at(world, C), "task-", 0);
    world_must(world, B, "group done heron %s", watch.text);
    world_run(world, SETTLE);
    says(news_at(world, A), "task-overdue", 0);
    world_close(world);
}

static void reports_send(struct world *world, size_t node, unsigned count, const char *modified) {
    struct buf text = {0};
    for (unsigned i = 0; i < count; i++)
        buf_put_format(
            &text,
            "{\"type\":\"report\",\"spec_version\":\"2.1\",\"id\":\"report--00000000-0000-4000-8000-%012u\",\"name\":\"Gull\","
            "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"%sT00:00:00.000Z\",\"published\":\"2020-01-01T00:00:00Z\","
            "\"object_refs\":[\"tool--00000000-0000-4000-8000-000000000001\"]}\n",
            i, modified);
    buf_put_u8(&text, 0);
    world_must(world, node, "publish %s --tlp amber --to b", world_file(world, "reports.json", (const char *)text.data));
    buf_free(&text);
    world_run(world, SETTLE);
}

/* Of a report's later versions only the newest is news. */
static void later_version(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    reports_send(world, A, 1, "2020-01-01");
    reports_send(world, A, 1, "2020-01-05");
    world_must(world, B, "news read --all");
    says(news_at(world, B), "\"kind\"", 0);
    reports_send(world, A, 1, "2020-01-07");
    reports_send(world, A, 1, "2020-01-09");
    says(news_at(world, B), "\"kind\":\"changed\"", 1);
    world_close(world);
}

static void flood_hides_nobody(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    (void)report_send(world, "lamp.example\n", "--tlp amber --to b");
    reports_send(world, C, HAPPENINGS_EACH_MAX + 50, "2020-01-01");
    says(news_at(world, B), "Gull", NEWS_SHOWN_MAX - 1);
    says(world_said(world), "Lighthouse", 1);
    says(world_said(world), "\"more\":true", 1);
    assert_int_equal(happenings_of(world->nodes[B].engine)->rows.count, HAPPENINGS_EACH_MAX + 1);
    world_close(world);
}

static void values_send(struct world *world, const char *values, const char *label) {
    world_must(world, A, "publish %s --tlp %s --to group:heron", world_file(world, "values.txt", values), label);
    world_run(world, SETTLE);
}

static void indicator_send(struct world *world, const char *modified, const char *host, const char *type) {
    char text[600];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--5f0c1a52-7f3e-4d52-9a53-0d6f1b7c2e1%c\","
             "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"%sT00:00:00.000Z\",\"valid_from\":\"2020-01-01T00:00:00Z\","
             "\"indicator_types\":[\"%s\"],\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '%s']\"}",
             host[0], modified, type, host);
    world_must(world, A, "publish %s --tlp green --to group:heron", world_file(world, "one.json", text));
    world_run(world, SETTLE);
}

/* B's profile says which hosts are its own. An indicator about one is news there, once, and concerns it. */
static void constituency_is_reported(void **state) {
    static const char *const ours[] = {"45.10.3.4", "http://45.10.9.9:8080/gate", "https://www.ward.example/login",
                                       "http://[2a00:77::5]/x", "kim@ward.example"};
    (void)state;
    struct world *world = world_open(3, 9);
    group_make(world);
    world_must(world, B, "group join heron");
    world_must(world, B, "today");
    values_send(world, "45.10.200.1\n", "green");
    says(world_must(world, B, "today"), "45.10.200.1", 0);
    world_must(world, B, "group profile heron --networks 45.10.0.0/16,2a00:77::/32 --domains ward.example");
    world_run(world, SETTLE);
    says(world_must(world, B, "today"), "45.10.200.1", 1);
    world_stop(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    values_send(world, "45.11.0.1\nsteward.example\nhttps://other.example/ward.example\n", "green");
    indicator_send(world, "2020-01-01", "a.ward.example", "benign");
    says(news_at(world, B), "\"kind\"", 0);
    for (size_t i = 0; i < countof(ours); i++) {
        values_send(world, ours[i], "green");
        says(news_at(world, B), "\"kind\":\"reported\"", 1);
        assert_string_equal(word_after(world_said(world), "\"value\":\"").text, ours[i]);
        world_must(world, B, "news read --all");
    }
    says(news_at(world, C), "\"kind\":\"reported\"", 0);

    indicator_send(world, "2020-01-01", "b.ward.example", "malicious-activity");
    says(world_must(world, B, "news read --all"), "read: 1.", 1);
    indicator_send(world, "2020-02-02", "b.ward.example", "malicious-activity");
    says(news_at(world, B), "\"kind\"", 0);

    const struct word report = report_send(world, "45.10.7.1\n45.10.7.2\n45.10.7.3\n45.12.0.1\n", "--tlp amber --to group:heron");
    says(news_at(world, B), "\"kind\"", 1);
    says(world_said(world), "\"further\":2", 1);
    says(news_of(world, B, "gerd", "--max-label green"), "45.10.7.", 0);
    report_recall(world, report);
    says(news_at(world, B), "\"kind\":\"recalled\"", 1);
    says(world_said(world), "45.10.7.", 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(recall_is_told_with_its_reason),
        world_test(recall_in_a_group_is_news),
        world_test(recall_counts_objects),
        world_test(match_ends),
        world_test(filed_report_ends),
        world_test(erasure_brings_nothing_back),
        world_test(tasks_finish_or_run_late),
        world_test(later_version),
        world_test(flood_hides_nobody),
        world_test(constituency_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
