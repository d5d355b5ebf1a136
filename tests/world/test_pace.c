/* Many small publications: a node paces itself, merges them in its outbox, and answers as if they were stored already. */
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct outbox *outbox(struct world *world) { return outbox_of(world->nodes[A].engine); }
static uint64_t log_end(struct world *world) { return publisher_of(world->nodes[A].engine)->durable; }

/* A has written a day's small blocks: its next one is due in a second. Each audience has its epoch already. */
static struct world *paced(void **state, uint64_t seed) {
    struct world *world = *state = world_open(3, seed);
    world_publish(world, A, "for-b.example", "amber", "b");
    world_publish(world, A, "for-c.example", "amber", "c");
    const uint64_t now_ms = engine_monotonic_ms(world->nodes[A].engine);
    outbox(world)->pace = (struct pace){.blocks = {.used = PACE_PER_DAY, .at_ms = now_ms}};
    pace_charge(&outbox(world)->pace, now_ms, 1);
    return world;
}

static const char *numbered(unsigned number) {
    static char value[40];
    snprintf(value, sizeof value, "host-%u.example", number);
    return value;
}

/* An author that writes a block whenever it may stays within a partner's limits: 500 entries a second after a burst of 2,000, and
   64 MiB a day after a burst of as much, for two such nodes together. */
static void test_within_the_limits(void **state) {
    struct pace pace = {0};
    uint64_t blocks = 0;
    (void)state;
    for (uint64_t now_ms = 0; now_ms<3 * DAY; now_ms = pace.next_ms> now_ms ? pace.next_ms : now_ms) {
        pace_charge(&pace, now_ms, 1);
        blocks++;
        assert_true(blocks <= 2000 + now_ms / 2);
        assert_true(blocks * 270 <= (64 << 20) / 2 * (DAY + now_ms) / DAY);
        assert_true(pace.next_ms <= now_ms + SECOND);
        assert_true(blocks >= PACE_FREE || pace_allows(&pace, now_ms));
    }
}

/* Publications to two audiences alternate. They become one block for each, whose row in the ledger names the publisher. */
static void test_merged(void **state) {
    struct world *world = paced(state, 1);
    const uint64_t before = log_end(world);
    world_user(world, 4711);
    for (unsigned i = 0; i < 12; i++) world_publish(world, A, numbered(i), "amber", i % 2 ? "b" : "c");
    assert_int_equal(outbox(world)->items, 12);
    world_run(world, 4 * SECOND);
    assert_int_equal(outbox(world)->items, 0);
    assert_int_equal(log_end(world), before + 2);
    for (unsigned i = 0; i < 12; i++) {
        assert_int_equal(world_finds(world, B, numbered(i)), i % 2 == 1);
        assert_int_equal(world_finds(world, C, numbered(i)), i % 2 == 0);
    }
    const char *row = strstr(world_must(world, A, "ledger subject host-3.example --json"), "\"kind\":\"out\"");
    assert_non_null(row);
    row = strstr(row, "\"by\":");
    assert_true(row && strstr(row, "4711") < strchr(row, ','));
    world_close(world);
}

/* The node crashes at each of the commits that turn the outbox into blocks. Each acknowledged object arrives, and only once. */
static void test_crashes(void **state) {
    for (uint64_t commits = 0; commits < 3; commits++) {
        struct world *world = paced(state, 2);
        for (unsigned i = 0; i < 4; i++) world_publish(world, A, numbered(i), "amber", i % 2 ? "b" : "c");
        world_crash_at(world, A, commits);
        world_run(world, 4 * SECOND);
        assert_true(world_crashed(world, A));
        world_start(world, A);
        world_run(world, MINUTE);
        for (unsigned i = 0; i < 4; i++) {
            const char *found = strstr(world_must(world, i % 2 ? B : C, "search %s --json", numbered(i)), "\"cursor\"");
            assert_true(found && !strstr(found + 1, "\"cursor\""));
        }
        world_close(world);
    }
}

/* A search, a repeat and a recall straight after the acknowledgement meet the object. */
static void test_read_and_recall(void **state) {
    static const char id[] = "malware--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061";
    struct world *world = paced(state, 3);
    char text[400];
    world_publish(world, A, "sought.example", "amber", "b");
    assert_int_equal(outbox(world)->items, 1);
    assert_true(world_finds(world, A, "sought.example"));
    snprintf(text, sizeof text,
             "{\"type\":\"malware\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2026-01-01T00:00:00.000Z\","
             "\"modified\":\"2026-01-01T00:00:00.000Z\",\"name\":\"Mistaken\",\"is_family\":true}",
             id);
    world_publish(world, A, "twice.example", "amber", "b");
    assert_int_equal(outbox(world)->items, 1);
    assert_non_null(strstr(world_must(world, A, "publish --value twice.example --tlp amber --to b --json"), "\"known\":1"));
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "malware.json", text));
    assert_int_equal(outbox(world)->items, 1);
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "Mistaken"));
    world_close(world);
}

/* A value that waits in the outbox under a stricter label is not given away by the next publication. */
static void test_stricter(void **state) {
    struct world *world = paced(state, 4);
    world_publish(world, A, "secret.example", "amber", "b");
    assert_int_equal(outbox(world)->items, 1);
    const char *file = world_file(world, "domain.json",
                                  "{\"type\":\"domain-name\",\"spec_version\":\"2.1\",\"value\":\"secret.example\","
                                  "\"id\":\"domain-name--3c10e93f-798e-4a26-a0c1-08156efab7f5\"}");
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to c", file), 3);
    assert_non_null(strstr(world_said(world), "derived.held"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_within_the_limits), world_test(test_merged),   world_test(test_crashes),
        world_test(test_read_and_recall),         world_test(test_stricter),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
