/* A recalled object is removed everywhere, and its author can see where. */
#include "tests/world/parts.h"

#include "node/engine/base/runtime/runtime.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void recall(struct world *world, size_t node, const char *value) {
    world_must(world, node, "recall %s --reason 'a mistake'", world_id(world, node, value));
}

static void test_ends_everywhere(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    char id[64];
    world_publish(world, A, "wrong.example\nright.example", "amber", "b,c");
    world_run(world, 2 * SECOND);
    strcpy(id, world_id(world, A, "wrong.example"));
    world_crash(world, C);
    recall(world, A, "wrong.example");
    assert_false(world_finds(world, A, "wrong.example"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "wrong.example"));
    assert_non_null(strstr(world_must(world, A, "recall status %s --json", id), "\"complete\":false"));
    world_start(world, C);
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "wrong.example"));
    assert_true(world_finds(world, B, "right.example") && world_finds(world, C, "right.example"));
    world_run(world, 10 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status %s --json", id), "\"complete\":true"));
    world_close(world);
}

/* A reader that gets the object after its recall never shows it. */
static void test_overtakes_the_object(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_cut(world, A, B);
    world_publish(world, A, "wrong.example\nright.example", "amber", "b");
    recall(world, A, "wrong.example");
    world_heal(world, A, B);
    for (int i = 0; i < 100 && !world_finds(world, B, "right.example"); i++) {
        assert_false(world_finds(world, B, "wrong.example"));
        world_run(world, SECOND);
    }
    assert_true(world_finds(world, B, "right.example"));
    assert_false(world_finds(world, B, "wrong.example"));
    world_close(world);
}

/* The author crashes at each commit of a recall in turn. Afterwards the object either exists and can be recalled, or is gone
   permanently. The author learns that it is gone, even if receipts were lost. */
static void test_crash_in_the_midst(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    bool crashed = true;
    for (unsigned commits = 0; crashed; commits++) {
        char value[32];
        (void)snprintf(value, sizeof value, "w%u.example", commits);
        world_publish(world, A, value, "amber", "b");
        world_run(world, 2 * SECOND);
        char id[64];
        (void)snprintf(id, sizeof id, "%s", world_id(world, A, value));
        world_crash_at(world, A, commits);
        bool told = world_ask(world, A, "recall %s --reason 'a mistake'", id) == 0;
        world_run(world, MINUTE);
        crashed = world_crashed(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
        if (told) assert_false(world_finds(world, A, value));
        if (world_finds(world, A, value)) recall(world, A, value);
        world_run(world, MINUTE);
        assert_false(world_finds(world, A, value) || world_finds(world, B, value));
        assert_non_null(strstr(world_must(world, A, "recall status %s --json", id), "\"complete\":true"));
        assert_true(commits < 100);
    }
    world_close(world);
}

/* Gets the last entry numbers of the logs of b, c and d, as e's node knows them. */
static void heads(struct world *world, uint64_t out[static 3]) {
    const char *status = world_must(world, E, "status --json");
    static const char *const names[] = {"{\"agency\":\"b\"", "{\"agency\":\"c\"", "{\"agency\":\"d\""};
    for (size_t i = 0; i < 3; i++) {
        const char *log = strstr(strstr(status, "\"logs\":"), names[i]);
        assert_non_null(log);
        out[i] = strtoull(strstr(log, "\"heard\":") + strlen("\"heard\":"), NULL, 10);
    }
}

/* Each object goes to one of b, c and d, and is recalled. The relay e, which gets all logs, guesses that the reader is the one
   whose log grew most, and must do no better than chance. COMITY_RECALLS sets the number of recalls. */
static void test_relay_learns_no_reader(void **state) {
    (void)state;
    const char *said = getenv("COMITY_RECALLS");
    unsigned recalls = said ? (unsigned)strtoul(said, NULL, 10) : 15, right = 0;
    struct world *world = world_open(5, 4);
    uint32_t random = 4;
    for (unsigned i = 0; i < recalls; i++) {
        static const char *const names[] = {"b", "c", "d"};
        uint64_t before[3], after[3];
        char value[32], id[64];
        bool complete = false;
        random = random * 1664525u + 1013904223u; /* the generator from Numerical Recipes */
        unsigned reader = (random >> 16) % 3, guess = (random >> 24) % 3;
        (void)snprintf(value, sizeof value, "w%u.example", i);
        world_publish(world, A, value, "amber", names[reader]);
        world_run(world, 2 * SECOND);
        assert_true(world_finds(world, B + reader, value));
        heads(world, before);
        (void)snprintf(id, sizeof id, "%s", world_id(world, A, value));
        recall(world, A, value);
        for (unsigned k = 0; !complete && k < 100; k++) {
            world_run(world, SECOND);
            complete = strstr(world_must(world, A, "recall status %s --json", id), "\"complete\":true") != NULL;
        }
        assert_true(complete);
        heads(world, after);
        for (size_t k = 0; k < 3; k++)
            if (after[k] - before[k] > after[guess] - before[guess]) guess = (unsigned)k;
        right += guess == reader;
    }
    /* Chance gives a third; allow four standard deviations more. */
    double chance = recalls / 3.0, most = chance + 4 * sqrt(recalls * 2 / 9.0);
    printf("# the relay named %u of %u readers\n", right, recalls);
    assert_true(right <= most && right < recalls);
    world_close(world);
}

/* A reader was offline during three recalls by an author whose clock is an hour ahead. Only the last recall's notice reaches it:
   that one takes effect at once, the others at their date. */
static void test_ahead_in_a_row(void **state) {
    (void)state;
    static const char *const values[] = {"one.example", "two.example", "three.example"};
    struct world *world = world_open(4, 21);
    world_clock_set(world, A, HOUR);
    world_run(world, MINUTE);
    world_publish(world, A, "one.example\ntwo.example\nthree.example\nfour.example", "green", "b,c,d");
    world_run(world, MINUTE);
    world_stop(world, B);
    for (size_t i = 0; i < 3; i++) recall(world, A, values[i]);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, B, "three.example"));
    assert_true(world_finds(world, B, "four.example"));
    world_sleep(world, HOUR);
    for (size_t i = 0; i < 3; i++) assert_false(world_finds(world, B, values[i]));
    assert_true(world_finds(world, B, "four.example"));
    world_close(world);
}

/* The other objects in a recalled object's block stay, even if many other objects have the recalled value, whose pages are read
   while its own page is changed. */
static void test_spares_its_neighbours(void **state) {
    (void)state;
    static char object[8192];
    struct world *world = world_open(3, 7);
    for (int i = 0; i < 20; i++) {
        snprintf(object, sizeof object,
                 "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--00000000-0000-4000-8000-0000000000%02d\","
                 "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\","
                 "\"valid_from\":\"2026-01-01T00:00:00Z\",\"description\":\"%06000d\","
                 "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = 'same.example']\"}",
                 i + 10, i);
        world_must(world, B, "publish %s --tlp green --to c", world_file(world, "same.json", object));
    }
    world_publish(world, A, "before.example\nsame.example\nbehind.example\nlast.example", "amber", "b");
    world_run(world, 5 * SECOND);
    recall(world, A, "same.example");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "before.example") && world_finds(world, B, "behind.example") &&
                world_finds(world, B, "last.example"));
    world_close(world);
}

static size_t sibling(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

static void retire(struct world *world, size_t by, size_t node) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_stop(world, node);
    world_must(world, by, "node revoke %s --key %s/root.key", hex, world_dir(world, by));
    world_run(world, 2 * MINUTE);
}

static bool status_has(struct world *world, const char *id, const char *text) {
    return strstr(world_must(world, A, "recall status %s --json", id), text);
}

/* The node waits for nobody, and does not call the recall complete. */
static bool is_unconfirmed(struct world *world, const char *id) {
    return status_has(world, id, "\"complete\":false") && status_has(world, id, "\"waiting\":0");
}

/* A reader that will never answer is named, and not waited for: a revoked node of either agency, or a former partner. */
static void test_readers_that_are_gone(void **state) {
    struct world *world = *state = world_open(3, 41);
    char id[64];
    const size_t ours = sibling(world, A);
    const size_t theirs = sibling(world, B);
    world_publish(world, A, "wrong.example", "amber", "b,c");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    retire(world, A, ours);
    retire(world, B, theirs);
    world_stop(world, C);
    recall(world, A, "wrong.example");
    world_run(world, 2 * MINUTE);
    assert_true(status_has(world, id, "\"waiting\":1") && status_has(world, id, "\"state\":\"not reached\""));
    assert_true(status_has(world, id, "\"state\":\"revoked: may still have it\""));
    world_must(world, A, "trust remove c");
    world_run(world, MINUTE);
    assert_true(is_unconfirmed(world, id));
    assert_true(status_has(world, id, "\"state\":\"not pinned: may still have it\""));
    world_close(world);
}

/* After a start without a link the log is not written, so the recall has no block yet. */
static void test_recall_that_cannot_leave(void **state) {
    struct world *world = *state = world_open(2, 44);
    world_publish(world, A, "wrong.example", "amber", "b");
    world_run(world, MINUTE);
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A);
    const char *id = world_id(world, A, "wrong.example");
    world->give_up_ms = world->now_ms + 5 * SECOND;
    (void)world_ask(world, A, "recall %s --reason 'a mistake'", id);
    world->give_up_ms = 0;
    assert_true(status_has(world, "", "\"complete\":false"));
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"recalls_nodes_awaited\":1"));
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, B, "wrong.example"));
    assert_true(status_has(world, "", "\"complete\":true"));
    world_close(world);
}

/* The author cannot know the readers of a share. It is told if the agency in between does not wait for one of them. */
static void test_further_reader_that_is_gone(void **state) {
    struct world *world = *state = world_open(3, 44);
    char id[64];
    world_publish(world, A, "wrong.example", "green", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    world_must(world, B, "share %s --to c", id);
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "wrong.example"));
    world_stop(world, C);
    recall(world, A, "wrong.example");
    world_run(world, 2 * MINUTE);
    assert_true(status_has(world, id, "\"complete\":false"));
    world_must(world, B, "trust remove c");
    world_run(world, 2 * MINUTE);
    assert_true(is_unconfirmed(world, id));
    assert_true(status_has(world, id, "\"state\":\"erased: its reader may still have it\""));
    world_close(world);
}

/* The author has not pinned the reader that keeps a share, and gets no receipt from it. */
static void test_stranger_keeps_a_share(void **state) {
    struct world *world = *state = world_open(3, 46);
    char id[64];
    world_must(world, A, "trust remove c");
    world_publish(world, A, "wrong.example", "green", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    world_must(world, B, "share %s --to c", id);
    world_run(world, MINUTE);
    world_must(world, C, "evidence hold %s --order 26/118", id);
    recall(world, A, "wrong.example");
    world_run(world, 2 * MINUTE);
    assert_true(is_unconfirmed(world, id));
    assert_true(status_has(world, id, "its reader may still have it"));
    world_close(world);
}

/* A revoked reader is left out of each replacement, and still has what the first block had. */
static void test_revoked_reader_of_a_replaced_block(void **state) {
    struct world *world = *state = world_open(2, 47);
    char id[64];
    const size_t theirs = sibling(world, B);
    world_publish(world, A, "one.example\ntwo.example", "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "two.example"));
    retire(world, B, theirs);
    recall(world, A, "one.example");
    world_run(world, MINUTE);
    recall(world, A, "two.example");
    world_run(world, MINUTE);
    assert_true(is_unconfirmed(world, id));
    assert_true(status_has(world, id, "revoked: may still have it"));
    world_close(world);
}

/* A reader's new node may be a copy. It is named until it has had a link to the author. */
static void test_node_that_was_never_met(void **state) {
    struct world *world = *state = world_open(3, 45);
    char id[64];
    world_publish(world, A, "wrong.example", "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    world_stop(world, A);
    const size_t theirs = sibling(world, B);
    world_stop(world, theirs);
    world_stop(world, sibling(world, C));
    world_start(world, A);
    world_run(world, MINUTE);
    recall(world, A, "wrong.example");
    world_run(world, 2 * MINUTE);
    assert_true(is_unconfirmed(world, id));
    assert_true(status_has(world, id, "\"state\":\"new node: may still have it\""));
    assert_false(status_has(world, id, "\"agency\":\"c\""));
    world_start(world, theirs);
    world_run(world, 2 * MINUTE);
    assert_true(status_has(world, id, "\"complete\":true"));
    assert_false(status_has(world, id, "may still have it"));
    world_close(world);
}

static void no_alarm(struct world *world) {
    assert_null(strstr(world_must(world, A, "status"), "cannot read payloads"));
    assert_non_null(strstr(world_must(world, A, "verify --with b --json"), "\"same\":true"));
    assert_non_null(strstr(world_must(world, B, "verify --with a --json"), "\"same\":true"));
}

/* The block of a revoked node that its agency has recalled counts as recalled, not as missing. */
static void test_for_a_revoked_node(void **state) {
    struct world *world = *state = world_open(2, 42);
    char id[64];
    const size_t ours = sibling(world, A);
    world_publish(world, ours, "wrong.example", "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "wrong.example"));
    retire(world, A, ours);
    const char *told = world_must(world, A, "recall %s --reason 'a mistake' --json", id);
    assert_true(strstr(told, "\"blocks\":1") && strstr(told, "\"versions\":1"));
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, B, "wrong.example"));
    assert_true(status_has(world, id, "\"complete\":true"));
    no_alarm(world);
    for (size_t node = A; node <= B; node++) {
        world_stop(world, node);
        world_start(world, node);
    }
    world_run(world, 5 * MINUTE);
    no_alarm(world);
    world_close(world);
}

/* What a reader removes from such a block on its own, before or after the recall, is still reported. */
static void test_for_a_revoked_node_and_erased(void **state) {
    struct world *world = *state = world_open(2, 43);
    const size_t ours = sibling(world, A);
    world_publish(world, ours, "wrong.example\nbefore.example", "amber", "b");
    world_run(world, MINUTE);
    world_publish(world, ours, "false.example\nafter.example", "amber", "b");
    world_run(world, MINUTE);
    retire(world, A, ours);
    world_must(world, B, "ledger erase before.example --reason wish");
    recall(world, A, "wrong.example");
    recall(world, A, "false.example");
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"ended\":1"));
    world_must(world, B, "ledger erase after.example --reason wish");
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"ended\":2"));
    world_stop(world, B);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"ended\":2"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_ends_everywhere),
        world_test(test_spares_its_neighbours),
        world_test(test_overtakes_the_object),
        world_test(test_crash_in_the_midst),
        world_test(test_relay_learns_no_reader),
        world_test(test_ahead_in_a_row),
        world_test(test_readers_that_are_gone),
        world_test(test_recall_that_cannot_leave),
        world_test(test_further_reader_that_is_gone),
        world_test(test_stranger_keeps_a_share),
        world_test(test_revoked_reader_of_a_replaced_block),
        world_test(test_node_that_was_never_met),
        world_test(test_for_a_revoked_node),
        world_test(test_for_a_revoked_node_and_erased),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
