/* Each kind of act arrives whole, and a recall finds all of it: after a crash, after a restore, and at an added node. */
#include "node/client/link.h"
#include "node/apps/discussions/requests.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/shards.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (20 * SECOND)
#define TO     "--tlp amber --to group:net"

enum act { REPORT, TOPIC, REPLY, ALERT, NOTIFICATION, LIST, ACTS };
static const char *const act_names[ACTS] = {"report", "topic", "reply", "alert", "notification", "list"};
/* The objects that each makes. A long input may stop midway. */
static const struct {
    size_t objects;
    bool whole;
} shapes[ACTS] = {{3, false}, {7, true}, {7, true}, {1, true}, {0, false}, {2500, false}};

static struct talk_id topic; /* b's, to which a replies */

static struct world *founded(uint64_t seed) {
    struct world *world = members_founded(3, 2, seed);
    world_must(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n10.2.0.0/16,c\n"));
    topic = talk_id_in(world_must(world, B, "topic start net --title Ports --text 'Who sees this?' --tlp amber --json"), "id");
    world_run(world, SETTLE);
    return world;
}

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)); text++) count++;
    return count;
}

/* How many objects and findings of a the reader has. */
static size_t held(struct world *world, size_t reader) {
    (void)world_ask(world, reader, "feed --json");
    const size_t objects =
        count_of(world_said(world), "\"author\":\"a\"") - count_of(world_said(world), "\"type\":\"x-comity-findings\"");
    (void)world_ask(world, reader, "notify export");
    return objects + count_of(world_said(world), "infected-system");
}

/* Two files: one in three parts, which fill more than a block, and one in one. The large one has control characters, or the
   nodes would take it for a text in an old encoding and index its words. */
static const char *attachments(struct world *world) {
    static char large[300 * 1024], options[2 * WORLD_DIR_BYTES + 80];
    uint32_t state = 7;
    for (size_t i = 0; i + 1 < sizeof large; i++) large[i] = (char)(1 + ((state = state * 1664525 + 1013904223) >> 16) % 255);
    const int at = snprintf(options, sizeof options, "--attach %s ", world_file(world, "dump.bin", large));
    snprintf(options + at, sizeof options - (size_t)at, "--attach %s", world_file(world, "note.txt", "a short note"));
    return options;
}

/* Each call has values of its own. Returns the command's exit code. */
static int act_do(struct world *world, size_t node, enum act act) {
    static unsigned round;
    static char text[200000];
    int at = 0;
    round++;
    if (act == TOPIC)
        return world_ask(world, node, "topic start net --title Dump --text 'See it' --tlp amber %s", attachments(world));
    if (act == REPLY) return world_ask(world, node, "topic reply %s --text 'We do' %s", topic.text, attachments(world));
    if (act == ALERT) return world_ask(world, node, "alert send --kind warning --text 'Wave %u' " TO, round);
    if (act == NOTIFICATION) {
        at = sprintf(text, "timestamp,ip,port\n");
        for (unsigned i = 0; i < 3000; i++)
            at += sprintf(text + at, "2026-03-01T04:05:06Z,10.%u.%u.%u,%u\n", 1 + i % 2, i / 200, i % 200, round);
        return world_ask(world, node, "notify %s --to group:net --type infected-system", world_file(world, "rows.csv", text));
    }
    for (unsigned i = 0; act == LIST && i < shapes[LIST].objects; i++) at += sprintf(text + at, "h%u.r%u.example\n", i, round);
#define OBJECT(type, number)                                                                                                       \
    "{\"type\":\"" type "\",\"spec_version\":\"2.1\",\"id\":\"" type "--6b1d3f70-2c48-4e95-8a07-" number "00000%06u\","            \
    "\"created\":\"2026-03-01T00:00:00.000Z\",\"modified\":\"2026-03-01T00:00:00.000Z\","
    if (act == REPORT)
        sprintf(
            text,
            OBJECT("tool", "1") "\"name\":\"Crowbar\"}\n" OBJECT("campaign", "2") "\"name\":\"Thaw\"}\n" OBJECT(
                "report", "3") "\"name\":\"Thaw\",\"published\":\"2026-03-01T00:00:00.000Z\",\"object_refs\":["
                               "\"tool--6b1d3f70-2c48-4e95-8a07-100000%06u\",\"campaign--6b1d3f70-2c48-4e95-8a07-200000%06u\"]}\n",
            round, round, round, round, round);
    return world_ask(world, node, "publish %s " TO, world_file(world, "input", text));
}

/* Recalls what `listing` shows: the id after each `key`. */
static void listed_recall(struct world *world, size_t node, const char *listing, const char *key, const char *command) {
    (void)world_ask(world, node, "%s --json", listing);
    char *rows = strdup(world_said(world));
    assert_non_null(rows);
    for (const char *at = rows; (at = strstr(at, key)); at++) {
        const struct talk_id id = talk_id_in(at, "id");
        const char *recalled = strstr(at, "\"recalled_ms\":");
        if (strcmp(id.text, topic.text) != 0 && (!recalled || recalled[strlen("\"recalled_ms\":")] == '0'))
            world_must(world, node, "%s %s --reason 'the source was wrong'", command, id.text);
    }
    free(rows);
    world_run(world, SETTLE);
}

/* As a user does who has only this node's lists. */
static void all_recall(struct world *world, size_t node, const char *when) {
    listed_recall(world, node, "publication list", "\"heading\":", "publication recall");
    listed_recall(world, node, "feed --type note", "\"object\":", "recall");
    world_run(world, MINUTE);
    for (size_t reader = B; reader <= C; reader++)
        if (held(world, reader) != 0) fail_msg("%s: %c keeps %zu", when, (int)('a' + reader), held(world, reader));
}

static void all_do(struct world *world) {
    for (enum act act = 0; act < ACTS; act++) {
        const size_t before = held(world, B);
        if (act_do(world, A, act) != 0) fail_msg("%s: %s", act_names[act], world_blamed(world));
        world_run(world, SETTLE);
        assert_int_equal(held(world, B) - before, act == NOTIFICATION ? 1500 : shapes[act].objects);
    }
}

static void test_a_crash_at_any_write(void **state) {
    struct world *world = *state = founded(1);
    for (enum act act = 0; act < ACTS; act++) {
        bool crashed = true;
        for (uint64_t commits = 1; crashed; commits += 1 + commits / 2) {
            const size_t before = held(world, B);
            world_crash_at(world, A, commits);
            const int code = act_do(world, A, act);
            crashed = world_crashed(world, A);
            world_start(world, A);
            world_run(world, MINUTE);
            const size_t got = held(world, B) - before;
            if (shapes[act].whole && got != shapes[act].objects && (got != 0 || code == 0))
                fail_msg("%s, crash at %llu: b got %zu objects", act_names[act], (unsigned long long)commits, got);
        }
        all_recall(world, A, act_names[act]);
    }
    world_close(world);
}

static void test_a_restored_node(void **state) {
    struct world *world = *state = founded(2);
    char path[WORLD_DIR_BYTES + 20], dir[WORLD_DIR_BYTES], lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    snprintf(path, sizeof path, "%s.backup", world_dir(world, A));
    snprintf(dir, sizeof dir, "%.*s/heir", WORLD_DIR_BYTES - 8, world->dir);
    world_must(world, A, "backup %s", path);
    all_do(world);
    world_crash(world, A);
    const size_t heir = world_add(world, dir);
    world_must(world, heir, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000", path);
    const char *card = world_file(world, "heir.card", world_must(world, heir, "card"));
    for (size_t reader = B; reader <= C; reader++) world_must(world, reader, "trust update %s", card);
    world_start(world, heir);
    world_run(world, 5 * MINUTE);
    world_must(world, heir, "node revoke %s", lost);
    world_run(world, 5 * MINUTE);
    all_recall(world, heir, "restored");
    world_close(world);
}

static void test_an_added_node(void **state) {
    struct world *world = *state = founded(3);
    all_do(world);
    const size_t added = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, added);
    world_run(world, 2 * MINUTE);
    all_recall(world, added, "added");
    world_close(world);
}

/* A node that lacks the parts does not call them recalled. */
static void test_an_incomplete_node_refuses(void **state) {
    struct world *world = *state = founded(4);
    assert_int_equal(act_do(world, A, NOTIFICATION), 0);
    world_run(world, SETTLE);
    const struct talk_id id = talk_id_in(world_must(world, A, "notify list --json"), "id");
    const size_t empty = begun_empty(world, A);
    world_refused(world, empty, "nothing was recalled", "publication recall %s --reason wrong", id.text);
    assert_int_equal(held(world, B), 1500);
    world_close(world);
}

static void test_after_a_refused_file_nothing_has_left(void **state) {
    struct world *world = *state = founded(5);
    char good[WORLD_DIR_BYTES + 20];
    snprintf(good, sizeof good, "%s", world_file(world, "good.txt", "harmless"));
    const char *secret = world_file(world, "secret.txt", "TLP:RED\nthe informer\n");
    world_refused(world, A, "nothing was sent", "topic reply %s --text 'We do' --attach %s --attach %s", topic.text, good, secret);
    /* Nor does a file go without its post. */
    assert_int_not_equal(world_ask(world, A, "publish --file %s --tlp amber --to group:%s", good, topic.text), 0);
    world_run(world, HOUR);
    assert_int_equal(held(world, B), 0);
    world_must(world, A, "topic reply %s --text 'We do too' --attach %s", topic.text, good);
    world_run(world, SETTLE);
    assert_int_equal(held(world, B), 3);
    world_close(world);
}

static void reply_send(struct world *world, const char *text, const char *key) {
    const struct ask_topic_reply ask = {.id = bytes_of_text(topic.text), .text = bytes_of_text(text), .key = bytes_of_text(key)};
    struct buf answer = {0};
    struct link_end end;
    const enum err err = link_once(world_dir(world, A),
                                   QUESTION_OF(COMMENT, ask_topic_reply, &ask, .part = link_document, .context = &answer), &end);
    buf_free(&answer);
    if (err != OK || end.err != OK) fail_msg("%s: %s", err_text(err), end.why);
    world_run(world, SETTLE);
}

static void test_a_form_that_is_sent_twice_acts_once(void **state) {
    struct world *world = *state = founded(6);
    reply_send(world, "We do", "first form");
    world_crash(world, A);
    world_start(world, A);
    reply_send(world, "We do", "first form");
    assert_int_equal(held(world, B), 1);
    reply_send(world, "We do not", "first form");
    reply_send(world, "We do", "second form");
    assert_int_equal(held(world, B), 3);
    all_recall(world, A, "replies");
    reply_send(world, "We do", "first form");
    assert_int_equal(held(world, B), 0);
    world_close(world);
}

int main(int count, char **words) {
    struct CMUnitTest tests[] = {
        world_test(test_a_crash_at_any_write),
        world_test(test_a_restored_node),
        world_test(test_an_added_node),
        world_test(test_an_incomplete_node_refuses),
        world_test(test_after_a_refused_file_nothing_has_left),
        world_test(test_a_form_that_is_sent_twice_acts_once),
    };
    return _cmocka_run_group_tests("acts", tests, shards_choose(tests, countof(tests), count, words), nullptr, nullptr);
}
