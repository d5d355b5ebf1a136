/* What the engine remembers of published MISP events, what their later states end, and what a dry run foresees of it. */
#include "node/control/fetch_wire.h"
#include "node/control/requests_publications.h"
#include "node/control/requests_publish.h"
#include "node/formats/text/uuid.h"
#include "tests/world/helpers/askers.h"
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
struct event {
    int number, later_s, first, last;
    bool draft;
};

static void event_put(struct buf *text, struct event event) {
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

static const char *file_of(struct world *world, const char *name, struct event event) {
    struct buf text = {0};
    event_put(&text, event);
    buf_put_u8(&text, 0);
    const char *path = world_file(world, name, (const char *)text.data);
    buf_free(&text);
    return path;
}

static int send(struct world *world, struct event event, const char *how) {
    const int code = world_ask(world, A, "publish %s --tlp green %s", file_of(world, "event", event), how);
    world_run(world, 5 * SECOND);
    return code;
}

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
    assert_int_equal(send(world, (struct event){0, 0, 1, 3, false}, "--to b"), 0);
    world_crash(world, A);
    world_start(world, A);
    assert_int_equal(send(world, (struct event){0, 0, 1, 2, false}, "--to b"), 0);
    said(world, "may be a part");
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct event){0, 100, 1, 2, false}, "--to b"), 0);
    world_run(world, MINUTE);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 3));
    (void)send(world, (struct event){0, 50, 1, 4, false}, "--to b");
    said(world, "in a later state");
    assert_false(blocks(world, B, 4));
    world_close(world);
}

static void test_a_moved_attribute_stays(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    assert_int_equal(send(world, (struct event){0, 0, 1, 3, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct event){1, 100, 3, 4, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct event){0, 100, 1, 2, false}, "--to b"), 0);
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct event){1, 200, 4, 4, false}, "--to b"), 0);
    assert_false(blocks(world, B, 3));
    world_close(world);
}

static void test_a_broken_export_needs_a_persons_word(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    assert_int_equal(send(world, (struct event){0, 0, 1, 40, false}, "--to b"), 0);
    (void)send(world, (struct event){0, 100, 1, 2, false}, "--to b");
    said(world, "NOT recalled");
    assert_true(blocks(world, B, 40));
    assert_int_equal(send(world, (struct event){0, 100, 1, 2, false}, "--to b --recall-missing"), 0);
    assert_true(blocks(world, B, 2) && !blocks(world, B, 40));
    world_close(world);
}

/* c is no recipient this time, and would get the recall all the same. */
static void test_a_dry_run_foresees_and_changes_nothing(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    const struct event next = {0, 100, 2, 4, false};
    assert_int_equal(send(world, (struct event){0, 0, 1, 3, false}, "--to b,c"), 0);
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
    assert_int_equal(send(world, (struct event){0, 0, 1, 2, false}, "--to b"), 0);
    (void)send(world, (struct event){0, 100, 2, 3, true}, "--to b");
    said(world, "not published in MISP");
    assert_true(!blocks(world, B, 1) && blocks(world, B, 2) && !blocks(world, B, 3));
    assert_int_equal(send(world, (struct event){0, 100, 2, 3, false}, "--to b"), 0);
    assert_true(blocks(world, B, 3));
    assert_int_equal(send(world, (struct event){1, 0, 4, 4, true}, "--to b --drafts"), 0);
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
    assert_int_equal(send(world, (struct event){0, 0, 1, 2, false}, "--to b,c"), 0);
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
    assert_int_equal(send(world, (struct event){1, 0, 1, 3, false}, "--to b"), 0);
    assert_int_equal(send(world, (struct event){1, 0, 1, 1, false}, "--to b"), 0);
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
    (void)send(world, (struct event){1, 50, 1, 4, false}, "--to b");
    said(world, "in a later state");
    assert_int_equal(send(world, (struct event){1, 200, 1, 1, false}, "--to b"), 0);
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
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
