/* What the engine remembers of published MISP events, what their later states end, and what a dry run foresees of it. */
#include "node/control/fetch_wire.h"
#include "node/control/requests_publications.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/sharing/publish/event_memory.h"
#include "node/engine/sharing/publish/rechecks.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define EVENT     "7c2f4e80-3b5a-4d69-8e17-00000000000%d"
#define ATTRIBUTE "1d2f4e80-3b5a-4d69-8e17-%012d"
#define THEN      1789000000

/* Its attributes are numbered from `first` to `last`, and the value of number 1 is v1.example. */
struct lure {
    int number, later_s, first, last;
    bool draft;
};

static void event_put(struct buf *text, struct lure event) {
    buf_put_format(text, "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"A lure\",\"date\":\"2023-11-01\",", event.number);
    buf_put_format(text, "\"distribution\":\"3\",\"timestamp\":\"%d\",\"published\":%s,\"Attribute\":[", THEN + event.later_s,
                   event.draft ? "false" : "true");
    for (int i = event.first; i <= event.last; i++)
        buf_put_format(text,
                       "%s{\"uuid\":\"" ATTRIBUTE "\",\"type\":\"domain\",\"category\":\"Network activity\",\"to_ids\":true,"
                       "\"value\":\"v%d.example\",\"timestamp\":\"%d\"}",
                       i > event.first ? "," : "", i, i, THEN);
    buf_put_text(text, "]}}\n");
}

static const char *file_of(struct world *world, const char *name, struct lure event) {
    struct buf text = {0};
    event_put(&text, event);
    buf_put_u8(&text, 0);
    const char *path = world_file(world, name, (const char *)text.data);
    buf_free(&text);
    return path;
}

static int send_at(struct world *world, size_t node, struct lure event, const char *how) {
    const int code = world_ask(world, node, "publish %s --tlp green %s", file_of(world, "event", event), how);
    world_run(world, 5 * SECOND);
    return code;
}

static int send(struct world *world, struct lure event, const char *how) { return send_at(world, A, event, how); }

static void said(struct world *world, const char *text) {
    if (!strstr(world_said(world), text)) fail_msg("no \"%s\" in: %s", text, world_said(world));
}

static bool blocks(struct world *world, size_t node, int number) {
    char value[32];
    (void)snprintf(value, sizeof value, "v%d.example", number);
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static void test_the_memory_outlasts_a_crash(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b"), 0);
    world_crash(world, A);
    world_start(world, A);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 2, false}, "--to b"), 0);
    said(world, "may be a part");
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct lure){0, 100, 1, 2, false}, "--to b"), 0);
    world_run(world, MINUTE);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 3));
    (void)send(world, (struct lure){0, 50, 1, 4, false}, "--to b");
    said(world, "in a later state");
    assert_false(blocks(world, B, 4));
    world_close(world);
}

static void test_a_moved_attribute_stays(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){1, 100, 3, 4, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){0, 100, 1, 2, false}, "--to b"), 0);
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct lure){1, 200, 4, 4, false}, "--to b"), 0);
    assert_false(blocks(world, B, 3));
    world_close(world);
}

static void test_a_broken_export_needs_a_persons_word(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 40, false}, "--to b"), 0);
    (void)send(world, (struct lure){0, 100, 1, 2, false}, "--to b");
    said(world, "NOT recalled");
    assert_true(blocks(world, B, 40));
    assert_int_equal(send(world, (struct lure){0, 100, 1, 2, false}, "--to b --recall-missing"), 0);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 40));
    world_close(world);
}

/* c is no recipient this time, and would get the recall all the same. */
static void test_a_dry_run_foresees_and_changes_nothing(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    const struct lure next = {0, 100, 2, 4, false};
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b,c"), 0);
    assert_int_equal(send(world, next, "--to b --dry-run --json"), 0);
    said(world, "\"withdrawn\":1");
    said(world, "\"goes_named\":[\"v4.example\"]");
    const char *first = strstr(world_said(world), "\"recalled_named\":[\"v1.example\"]");
    assert_true(first && strstr(first + 1, "\"recalled_named\":[\"v1.example\"]"));
    assert_true(blocks(world, B, 1) && !blocks(world, B, 4));
    assert_int_equal(send(world, next, "--to b --json"), 0);
    said(world, "\"withdrawn\":1");
    assert_true(blocks(world, B, 4) && !blocks(world, B, 1) && !blocks(world, C, 1));
    world_close(world);
}

static void test_a_draft_only_takes_back(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 2, false}, "--to b"), 0);
    (void)send(world, (struct lure){0, 100, 2, 3, true}, "--to b");
    said(world, "not published in MISP");
    assert_true(!blocks(world, B, 1) && blocks(world, B, 2) && !blocks(world, B, 3));
    assert_int_equal(send(world, (struct lure){0, 100, 2, 3, false}, "--to b"), 0);
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct lure){1, 0, 4, 4, true}, "--to b --drafts"), 0);
    assert_true(blocks(world, B, 4));
    world_close(world);
}

/* The token says that event 0 has only attribute 1 left. */
static void token_send(struct world *world, const char *token) {
    struct ask_event event = {.verb = asked_text("event"), .timestamp = THEN + 100};
    struct asker asker;
    struct buf text = {0}, names = {0};
    uint8_t uuid[UUID_BYTES];
    buf_put_format(&text, EVENT ATTRIBUTE, 0, 1);
    assert_true(uuid_parse(event.uuid, bytes_of(text.data, UUID_CHARS)));
    assert_true(uuid_parse(uuid, bytes_of(text.data + UUID_CHARS, UUID_CHARS)));
    event.uuids = bytes_of(uuid, sizeof uuid);
    pack_write_str(&names, bytes_of_text("b"));
    const struct ask_publish opened = {.tlp = TLP_GREEN,
                                       .recipients = {1, bytes_of_buf(&names)},
                                       .exit = POLICY_TAXII,
                                       .labels = FETCH_LABELS_ALL,
                                       .scope.any = true};
    asker_of_api(&asker, world, A, token);
    const char *answer = asker_text(&asker, FRAME_ASK_PUBLISH, ask_publish_schema(), &opened);
    if (asker.err != OK) fail_msg("%s", answer);
    (void)asker_text(&asker, FRAME_ASK_PUBLICATION, ask_event_schema(), &event);
    assert_int_equal(asker.err, OK);
    assert_true(asker_ask(&asker, FRAME_ASK_COMMIT, bytes_of(NULL, 0), &text));
    assert_int_equal(asker_do(&asker, "publication settle", "{}"), OK);
    asker_close(&asker);
    world_run(world, 5 * SECOND);
    buf_free(&text);
    buf_free(&names);
}

static void test_a_token_recalls_only_among_its_recipients(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    world_must(world, A, "token add narrow --may query,share --publish-to b");
    world_must(world, A, "token add wide --may query,share --publish-to b,c");
    assert_int_equal(send(world, (struct lure){0, 0, 1, 2, false}, "--to b,c"), 0);
    token_send(world, "narrow");
    assert_true(blocks(world, B, 2) && blocks(world, C, 2));
    token_send(world, "wide");
    assert_true(blocks(world, B, 1) && !blocks(world, B, 2) && !blocks(world, C, 2));
    world_close(world);
}

/* Release 0.6.0 kept the memory in the command's folder. Here it has a later state than the engine. */
static void test_the_commands_folder_is_taken_over(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    char path[512];
    assert_int_equal(send(world, (struct lure){1, 0, 1, 3, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){1, 0, 1, 1, false}, "--to b"), 0);
    world_stop(world, A);
    (void)snprintf(path, sizeof path, "%s/misp-events", world_dir(world, A));
    assert_int_equal(mkdir(path, 0700), 0);
    (void)snprintf(path, sizeof path, "%s/misp-events/7c", world_dir(world, A));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fprintf(file, "comity misp events 1\nno line\n" EVENT " %d 0 " ATTRIBUTE " " ATTRIBUTE "\n", 1, THEN + 100, 1, 2);
    assert_int_equal(fclose(file), 0);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_int_not_equal(access(path, F_OK), 0);
    (void)send(world, (struct lure){1, 50, 1, 4, false}, "--to b");
    said(world, "in a later state");
    assert_int_equal(send(world, (struct lure){1, 200, 1, 1, false}, "--to b"), 0);
    assert_true(blocks(world, B, 1) && !blocks(world, B, 2) && !blocks(world, B, 4));
    world_close(world);
}

static void test_a_report_goes_whole(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    const char *path = world_file(world, "list", "v1.example\nno value\n");
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --title Lure", path), 3);
    world_run(world, 5 * SECOND);
    assert_false(blocks(world, A, 1) || blocks(world, B, 1));
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", world_file(world, "list", "v1.example\nno value\n")), 3);
    world_run(world, 5 * SECOND);
    assert_true(blocks(world, B, 1));
    world_close(world);
}

/* --- several nodes --- */

static void uuid_make(uint8_t out[static UUID_BYTES], bool event, int number) {
    char text[64];
    (void)snprintf(text, sizeof text, event ? EVENT : ATTRIBUTE, number);
    assert_true(uuid_parse(out, bytes_of_text(text)));
}

static void count_visit(void *count, const struct event_state *event) { *(size_t *)count += event->attributes.size / UUID_BYTES; }

static size_t remembered(struct world *world, size_t node) {
    size_t count = 0;
    assert_int_equal(event_memory_each(world->nodes[node].engine, count_visit, &count), OK);
    return count;
}

/* Neither node has a key for hashes when the link breaks, so each makes its own. */
static void test_what_two_nodes_remember_is_united(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    const size_t second = police_sibling(world, A);
    world_cut(world, A, second);
    assert_int_equal(send_at(world, second, (struct lure){0, 100, 2, 4, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b"), 0);
    world_heal(world, A, second);
    world_run(world, 2 * MINUTE);
    assert_int_equal(end_table_of(world->nodes[A].engine)->key_count, 2);
    assert_true(remembered(world, A) == 3 && remembered(world, second) == 3 && !blocks(world, B, 1));
    (void)send(world, (struct lure){0, 50, 1, 5, false}, "--to b");
    said(world, "in a later state");
    assert_int_equal(send(world, (struct lure){0, 200, 2, 3, false}, "--to b"), 0);
    assert_true(!blocks(world, B, 1) && blocks(world, B, 2) && !blocks(world, B, 4) && !blocks(world, B, 5));
    world_close(world);
}

static void test_a_node_that_was_off_waits_for_the_memory(void **state) {
    (void)state;
    struct world *world = world_open(2, 10);
    const size_t second = police_sibling(world, A);
    world_stop(world, second);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b"), 0);
    world_run(world, 20 * MINUTE);
    world_start(world, second);
    while (!world_holds(world, second, "v3.example")) world_run(world, 10);
    assert_int_equal(remembered(world, second), 0);
    assert_int_equal(send_at(world, second, (struct lure){0, 100, 1, 2, false}, "--to b"), 0);
    world_run(world, MINUTE);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 3));
    world_close(world);
}

/* The first node's objects wait in its outbox, while its memory reaches the second. */
static void test_an_attribute_that_is_under_way_is_not_forgotten(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const size_t second = police_sibling(world, A);
    world->nodes[A].engine->signing_away = true;
    (void)send(world, (struct lure){0, 0, 1, 3, false}, "--to b");
    assert_true(remembered(world, second) == 3 && !blocks(world, second, 3));
    assert_int_equal(send_at(world, second, (struct lure){0, 100, 1, 2, false}, "--to b"), 0);
    world->nodes[A].engine->signing_away = false;
    world_run(world, 2 * MINUTE);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 3));
    world_close(world);
}

static bool keeps_states(struct world *world, size_t node) { return rechecks_of(world->nodes[node].engine)->due_ms != UINT64_MAX; }

/* The second node is cut off from all, and is sent five events that only the first knows. Each keeps the rules of one node. */
static void test_a_state_is_compared_again_when_the_nodes_meet(void **state) {
    (void)state;
    struct world *world = world_open(2, 15);
    const size_t second = police_sibling(world, A);
    struct buf closed = {0};
    world_cut(world, A, second);
    world_cut(world, B, second);
    for (int i = 0; i < 4; i++) assert_int_equal(send(world, (struct lure){i, 0, 10 * i + 1, 10 * i + 3, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){4, 0, 41, 80, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct lure){2, 200, 21, 23, false}, "--to b"), 0);
    (void)send_at(world, second, (struct lure){0, 100, 1, 2, false}, "--to b");   /* a deletion */
    (void)send_at(world, second, (struct lure){1, 0, 11, 12, false}, "--to b");   /* a part of the same state */
    (void)send_at(world, second, (struct lure){2, 100, 22, 24, false}, "--to b"); /* an older state */
    (void)send_at(world, second, (struct lure){4, 100, 41, 42, false}, "--to b"); /* a broken export */
    event_put(&closed, (struct lure){3, 100, 31, 33, false});
    buf_put_u8(&closed, 0);
    strstr((char *)closed.data, "\"3\",\"timestamp")[1] = '0';
    (void)world_ask(world, second, "publish %s --tlp green --to b", world_file(world, "closed", (const char *)closed.data));
    buf_free(&closed);
    world_run(world, HOUR);
    world_crash(world, second);
    world_start(world, second);
    world_heal(world, A, second);
    world_heal(world, B, second);
    world_run(world, 5 * MINUTE);
    const int stay[] = {1, 2, 13, 21, 23, 80}, end[] = {3, 24, 31, 33};
    for (size_t i = 0; i < countof(stay); i++)
        if (!blocks(world, B, stay[i])) fail_msg("%d has ended", stay[i]);
    for (size_t i = 0; i < countof(end); i++)
        if (blocks(world, B, end[i])) fail_msg("%d stays", end[i]);
    world_run(world, 30 * MINUTE);
    assert_false(keeps_states(world, A) || keeps_states(world, second));
    world_close(world);
}

static void test_a_token_gains_no_right_by_a_later_comparison(void **state) {
    (void)state;
    for (int wide = 0; wide <= 1; wide++) {
        struct world *world = world_open(3, 16);
        const size_t second = police_sibling(world, A);
        world_must(world, A, "token add script --may query,share --publish-to %s", wide ? "b,c" : "b");
        world_run(world, 5 * SECOND);
        for (size_t node = B; node <= second; node++) world_cut(world, A, node);
        assert_int_equal(send_at(world, second, (struct lure){0, 0, 1, 2, false}, "--to b,c"), 0);
        token_send(world, "script");
        assert_true(blocks(world, B, 2));
        for (size_t node = B; node <= second; node++) world_heal(world, A, node);
        world_run(world, 5 * MINUTE);
        assert_true(blocks(world, B, 1) && blocks(world, B, 2) != wide && blocks(world, C, 2) != wide);
        world_close(world);
    }
}

static void test_a_large_event_costs_what_has_changed(void **state) {
    (void)state;
    struct world *world = world_open(2, 12);
    const size_t second = police_sibling(world, A);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 400, false}, "--to b"), 0);
    for (int i = 1; i <= 6; i++)
        assert_int_equal(send_at(world, i % 2 ? second : A, (struct lure){0, i, 1 + i, 400 + i, false}, "--to b"), 0);
    assert_true(!blocks(world, B, 6) && blocks(world, B, 7) && blocks(world, B, 406));
    world_run(world, 20 * MINUTE);
    assert_int_equal(remembered(world, second), 400);
    assert_int_equal(memory_count(world->nodes[A].engine, FACT_EVENT), 1 + 4 + 1); /* the head, and each node's parts */
    world_close(world);
}

/* As at one node: b and c keep the attributes that have not changed, and d gets them without a new version. */
static void test_unchanged_attributes_are_known_at_the_sibling(void **state) {
    (void)state;
    struct world *world = world_open(4, 14);
    const size_t second = police_sibling(world, A);
    assert_int_equal(send(world, (struct lure){0, 0, 1, 3, false}, "--to b,c"), 0);
    assert_int_equal(send_at(world, second, (struct lure){0, 100, 1, 4, false}, "--to b --json"), 0);
    said(world, "\"known\":3");
    assert_int_equal(send_at(world, second, (struct lure){0, 200, 2, 4, false}, "--to b,d"), 0);
    world_run(world, 2 * MINUTE);
    assert_true(blocks(world, C, 2) && !blocks(world, C, 1) && !blocks(world, C, 4));
    assert_true(blocks(world, D, 2) && blocks(world, D, 4) && !blocks(world, D, 1));
    assert_int_equal(send(world, (struct lure){0, 300, 3, 4, false}, "--to b"), 0);
    world_run(world, 2 * MINUTE);
    assert_true(!blocks(world, B, 2) && !blocks(world, C, 2) && !blocks(world, D, 2) && blocks(world, D, 3));
    world_close(world);
}

/* Gives the node a row as release 0.7.0 wrote it, for the attributes `first` to `last`. */
static void old_row_put(struct world *world, size_t node, struct lure event) {
    struct store *store = world->nodes[node].engine->store;
    struct store_batch *batch = store_batch_new(store);
    struct buf value = {0};
    uuid_make(buf_grow(&value, UUID_BYTES), true, event.number);
    buf_put_u64(&value, THEN + (uint64_t)event.later_s);
    buf_put_u64(&value, 0);
    for (int i = event.first; i <= event.last; i++) uuid_make(buf_grow(&value, UUID_BYTES), false, i);
    rows_put(batch, ROW_KEY(ROW_EVENT_PUBLISHED, store_id_mark(store, bytes_of(value.data, UUID_BYTES))), bytes_of_buf(&value));
    store_commit(store, batch, 0);
    buf_free(&value);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, MINUTE);
}

static void test_the_rows_of_two_upgraded_nodes_are_merged(void **state) {
    (void)state;
    struct world *world = world_open(2, 13);
    const size_t second = police_sibling(world, A);
    bool left;
    assert_int_equal(send(world, (struct lure){1, 0, 1, 4, false}, "--to b"), 0);
    old_row_put(world, second, (struct lure){0, 100, 2, 4, false});
    old_row_put(world, A, (struct lure){0, 0, 1, 3, false});
    assert_int_equal(rows_any(world->nodes[A].engine->store, ROW_RANGE(ROW_EVENT_PUBLISHED), &left), OK);
    assert_true(!left && remembered(world, A) == 8 && remembered(world, second) == 8);
    (void)send(world, (struct lure){0, 50, 1, 5, false}, "--to b");
    said(world, "in a later state");
    assert_int_equal(send(world, (struct lure){1, 200, 2, 3, false}, "--to b"), 0);
    assert_true(blocks(world, B, 1) && blocks(world, B, 4));
    assert_int_equal(send(world, (struct lure){0, 200, 2, 3, false}, "--to b"), 0);
    assert_true(!blocks(world, B, 1) && blocks(world, B, 2) && !blocks(world, B, 4));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_the_memory_outlasts_a_crash),
        world_test(test_a_moved_attribute_stays),
        world_test(test_a_broken_export_needs_a_persons_word),
        world_test(test_a_dry_run_foresees_and_changes_nothing),
        world_test(test_a_draft_only_takes_back),
        world_test(test_a_token_recalls_only_among_its_recipients),
        world_test(test_the_commands_folder_is_taken_over),
        world_test(test_a_report_goes_whole),
        world_test(test_what_two_nodes_remember_is_united),
        world_test(test_a_node_that_was_off_waits_for_the_memory),
        world_test(test_an_attribute_that_is_under_way_is_not_forgotten),
        world_test(test_a_state_is_compared_again_when_the_nodes_meet),
        world_test(test_a_token_gains_no_right_by_a_later_comparison),
        world_test(test_a_large_event_costs_what_has_changed),
        world_test(test_unchanged_attributes_are_known_at_the_sibling),
        world_test(test_the_rows_of_two_upgraded_nodes_are_merged),
        world_test_in_turns(test_the_memory_outlasts_a_crash),
        world_test_in_turns(test_a_moved_attribute_stays),
        world_test_in_turns(test_a_broken_export_needs_a_persons_word),
        world_test_in_turns(test_a_dry_run_foresees_and_changes_nothing),
        world_test_in_turns(test_a_draft_only_takes_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
