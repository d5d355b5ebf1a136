/* A file and its content stay together, and `get --out` speaks of a file as `get` does. histories/files.c has the random part. */
#include "node/control/requests_publish.h"
#include "node/engine/objects/held.h"
#include "node/engine/objects/recall_text.h"
#include "tests/world/askers.h"
#include "tests/world/parts.h"
#include "tests/world/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define FILE_ID "file--7d1f0c52-3a9e-4b68-9c04-5e2a8f6b1d73"
#define PART_ID "artifact--2b8e6a14-c7d3-4f59-a012-00000000000"

/* Publishes a photograph of three parts for b, and returns its id. */
static const char *photograph_publish(struct world *world) {
    static char id[48];
    world_must(world, A, "publish %s --file --tlp amber --to b", police_photograph(world, 300000));
    world_run(world, 5 * SECOND);
    (void)snprintf(id, sizeof id, "%.42s", strstr(world_must(world, B, "feed --type file"), "file--"));
    return id;
}

/* As TAXII's DELETE asks for one version. 0: the oldest. */
static void version_delete(struct world *world, const char *id, size_t version) {
    struct buf ids = {0}, cursors = {0};
    struct asker tool;
    pack_write_str(&ids, bytes_of_text(id));
    pack_write_uint(&cursors, held_versions(world->nodes[A].engine, bytes_of_text(id)).list[version].cursor);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR,
                                   .reason = bytes_of_text(RECALL_REASON_ALONE),
                                   .ids = {1, bytes_of_buf(&ids)},
                                   .cursors = {1, bytes_of_buf(&cursors)}};
    asker_of_token(&tool, world, A, "tool");
    (void)asker_text(&tool, FRAME_ASK_RECALL, ask_recall_schema(), &ask);
    assert_int_equal(tool.err, OK);
    asker_close(&tool);
    buf_free(&ids);
    buf_free(&cursors);
    world_run(world, MINUTE);
}

static void test_a_deletion_takes_the_content(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_must(world, A, "token add tool --read --write --publish-to b");
    version_delete(world, photograph_publish(world), 0);
    assert_false(world_holds(world, A, "payload_bin") || world_holds(world, B, "payload_bin"));
    world_close(world);
}

/* The version of this day has part 0, and the part with the day's number. */
static void version_publish(struct world *world, unsigned day) {
    char text[1024];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"artifact\",\"spec_version\":\"2.1\",\"id\":\"" PART_ID "0\",\"payload_bin\":\"part0AAA\"}\n"
                   "{\"type\":\"artifact\",\"spec_version\":\"2.1\",\"id\":\"" PART_ID "%u\",\"payload_bin\":\"part%uAAA\"}\n"
                   "{\"type\":\"file\",\"spec_version\":\"2.1\",\"id\":\"" FILE_ID "\",\"name\":\"photo.jpg\","
                   "\"modified\":\"2026-09-0%uT00:00:00.000Z\",\"x_comity_parts\":[\"" PART_ID "0\",\"" PART_ID "%u\"]}\n",
                   day, day, day, day);
    world_must(world, A, "publish %s --format stix --tlp green --to b", world_file(world, "file.json", text));
    world_run(world, 5 * SECOND);
}

static void test_a_version_that_stays_keeps_its_content(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_must(world, A, "token add tool --read --write --publish-to b");
    for (unsigned day = 1; day <= 3; day++) version_publish(world, day);
    version_delete(world, FILE_ID, 2);
    version_delete(world, FILE_ID, 0);
    assert_true(world_holds(world, B, "part0AAA") && world_holds(world, B, "part2AAA"));
    assert_false(world_holds(world, B, "part1AAA") || world_holds(world, B, "part3AAA"));
    world_close(world);
}

static void both_refuse_alike(struct world *world, const char *id, const char *why) {
    char plain[300];
    assert_int_equal(world_ask(world, B, "get %s", id), 1);
    (void)snprintf(plain, sizeof plain, "%s", world_blamed(world));
    assert_non_null(strstr(plain, why));
    assert_int_equal(world_ask(world, B, "get %s --out %s/copy.jpg", id, world->dir), 1);
    assert_string_equal(world_blamed(world), plain);
}

static void test_get_says_the_same_with_out(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    const char *id = photograph_publish(world);
    police_policy(world, B, "exits:\n  local: {label_max: TLP:GREEN}\n");
    both_refuse_alike(world, id, "is readable here");
    both_refuse_alike(world, FILE_ID, "is readable here");
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    both_refuse_alike(world, id, "is readable here");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_deletion_takes_the_content),
        world_test(test_a_version_that_stays_keeps_its_content),
        world_test(test_get_says_the_same_with_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
