/* A fetched list has no person beside it: it goes on after a restore, and when the policy excludes a recipient. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ADD "fetch add feed https://lists.example/feed --every 300d --no-wait --tlp green --to "

static void indicator_put(struct buf *out, char letter, unsigned day) {
    buf_put_format(out,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--3f9a6c10-77d2-4b58-8e41-0000000000%02x\","
                   "\"created\":\"2026-05-01T00:00:00.000Z\",\"modified\":\"2026-05-%02uT00:00:00.000Z\",\"pattern_type\":\"stix\","
                   "\"valid_from\":\"2026-05-01T00:00:00.000Z\",\"pattern\":\"[domain-name:value = 'host-%c.example']\"}\n",
                   (unsigned)letter, day, letter);
}

/* A name for each letter: as lines, or with a `day` as STIX objects that were modified then. */
static const char *text_of(const char *letters, unsigned day) {
    static char text[16384];
    struct buf out = {0};
    for (; *letters; letters++)
        if (day == 0)
            buf_put_format(&out, "host-%c.example\n", *letters);
        else
            indicator_put(&out, *letters, day);
    snprintf(text, sizeof text, "%.*s", (int)out.size, (const char *)out.data);
    buf_free(&out);
    return text;
}

/* The letters of the names that the node blocks. */
static const char *blocked(struct world *world, size_t node) {
    static char letters[27];
    char name[32];
    size_t count = 0;
    (void)world_ask(world, node, "export list");
    for (int letter = 'a'; letter <= 'z'; letter++) {
        snprintf(name, sizeof name, "host-%c.example", letter);
        if (strstr(world_said(world), name)) letters[count++] = (char)letter;
    }
    letters[count] = 0;
    return letters;
}

static bool has_matter(struct world *world, size_t node, const char *words) {
    return strstr(world_must(world, node, "matter list"), words) != NULL;
}

/* --- a restore --- */

static void backup(struct world *world) {
    world_must(world, A, "backup %s/../a.backup", world_dir(world, A));
    world_stop(world, A); /* so that later blocks have secrets that the backup lacks */
    world_start(world, A);
    world_run(world, MINUTE);
}

/* Replaces a's node by one from the backup, and revokes the lost one. */
static size_t restore(struct world *world) {
    char dir[WORLD_DIR_BYTES], lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    world_crash(world, A);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s/../a.backup --listen tcp://192.0.2.9:7000", world_dir(world, A));
    const char *card = world_file(world, "new.card", world_must(world, node, "card"));
    for (size_t partner = B; partner < node; partner++) world_must(world, partner, "trust update %s", card);
    world_start(world, node);
    world_run(world, 5 * MINUTE);
    world_must(world, node, "node revoke %s --key %s/root.key", lost, world_dir(world, A));
    world_run(world, MINUTE);
    return node;
}

/* Since the backup the list has gained values, of which the next edition changes some and drops others. A person has published y
   and z meanwhile. */
static void test_a_list_goes_on_after_a_restore(void **state) {
    (void)state;
    for (unsigned stix = 0; stix <= 1; stix++) {
        struct world *world = world_open(2, 1);
        world_must(world, A, ADD "b");
        fetching_serve(world, A, "feed", text_of("abcdefghij", stix));
        backup(world);
        fetching_serve(world, A, "feed", text_of("ijklmnopqr", stix));
        world_must(world, A, "publish %s --tlp green --to b", world_file(world, "own", text_of("yz", stix)));
        world_run(world, MINUTE);
        const size_t node = restore(world);
        fetching_serve(world, node, "feed", text_of("jklmnopstz", 2 * stix));
        assert_string_equal(blocked(world, B), "jklmnopstyz");
        assert_null(strstr(world_must(world, B, "search host-z.example --json"), "2026-05-02"));
        fetching_serve(world, node, "feed", text_of("mnopstu", 2 * stix));
        assert_string_equal(blocked(world, B), "mnopstuyz");
        assert_string_equal(blocked(world, node), "mnopstuyz");
        world_close(world);
    }
}

/* The backup knows neither the list nor the key of its notes, so only the ids of its values tell. */
static void test_a_list_that_is_newer_than_the_backup(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    backup(world);
    world_must(world, A, ADD "b");
    fetching_serve(world, A, "feed", text_of("abc", 0));
    const size_t node = restore(world);
    world_must(world, node, ADD "b");
    fetching_serve(world, node, "feed", text_of("bcd", 0));
    assert_string_equal(blocked(world, B), "bcd");
    world_close(world);
}

/* The lost node had sealed its last block again for a recall, and had sent a further recipient copies. */
static void test_replacements_and_copies_are_the_lists_too(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    world_must(world, A, ADD "b");
    fetching_serve(world, A, "feed", text_of("abc", 1));
    backup(world);
    fetching_serve(world, A, "feed", text_of("abcdef", 1));
    world_must(world, A, "recall host-f.example --reason mistake");
    world_must(world, A, ADD "b,c --replace");
    fetching_serve(world, A, "feed", text_of("abcde", 1));
    assert_string_equal(blocked(world, C), "abcde");
    const size_t node = restore(world);
    fetching_serve(world, node, "feed", text_of("bcd", 2));
    assert_string_equal(blocked(world, B), "bcd");
    assert_null(strpbrk(blocked(world, C), "aef"));
    world_close(world);
}

/* --- an excluded recipient --- */

static void agreement_make(struct world *world, const char *label, uint64_t lasts_ms) {
    char text[256], sign[64];
    snprintf(text, sizeof text,
             "agreement: \"Feeds\"\nparties: [self, b]\nuntil: %s\nclauses:\n  - from: self\n    to: b\n    label_max: %s\n",
             world_date(world, lasts_ms), label);
    world_must(world, A, "agreement propose %s", world_file(world, "agreement.yaml", text));
    world_run(world, 5 * SECOND);
    assert_int_equal(sscanf(strstr(world_must(world, B, "matter --kind signature"), "comity agreement"), "comity %63[^\n]", sign),
                     1);
    world_must(world, B, "%s", sign);
    world_run(world, 5 * SECOND);
}

static void test_an_excluded_recipient_stops_nobody(void **state) {
    (void)state;
    static const char *const recipients[] = {"b,c", "b"};
    static const char matter[] = "the list feed goes on without b, which still gets its removals [agreement.over]";
    for (size_t i = 0; i < 2; i++) {
        struct world *world = world_open(3, 3);
        agreement_make(world, "TLP:GREEN", DAY);
        world_must(world, A, ADD "%s", recipients[i]);
        fetching_serve(world, A, "feed", text_of("abcd", 0));
        world_sleep(world, 2 * DAY);
        fetching_serve(world, A, "feed", text_of("bcde", 0));
        assert_string_equal(blocked(world, A), "bcde");
        assert_string_equal(blocked(world, B), "bcd");
        assert_string_equal(blocked(world, C), i == 0 ? "bcde" : "");
        assert_false(world_holds(world, B, "host-e"));
        assert_non_null(strstr(world_must(world, A, "fetch show feed"), "b is left out [agreement.over]"));
        /* A person's edition is for all or none. */
        world_refused(world, A, "", "publish %s --edition feed --tlp green --to %s", world_file(world, "own", text_of("bcdex", 0)),
                      recipients[i]);
        /* The first block is sealed again meanwhile, and not for b. */
        world_sleep(world, 45 * DAY);
        world_stop(world, A);
        world_start(world, A);
        world_run(world, 15 * MINUTE);
        assert_true(has_matter(world, A, matter));
        fetching_serve(world, A, "feed", text_of("cdef", 0));
        assert_string_equal(blocked(world, B), "cd");
        agreement_make(world, "TLP:GREEN", 300 * DAY);
        fetching_serve(world, A, "feed", text_of("cdef", 0));
        assert_string_equal(blocked(world, B), "cdef");
        assert_false(has_matter(world, A, "the list feed"));
        world_close(world);
    }
}

static void test_a_suspended_recipient_stops_nobody(void **state) {
    (void)state;
    for (int alone = 0; alone <= 1; alone++) {
        struct world *world = world_open(3, 6);
        world_must(world, A, ADD "%s", alone ? "b" : "b,c");
        fetching_serve(world, A, "feed", text_of("abc", 0));
        world_must(world, A, "trust suspend b");
        fetching_serve(world, A, "feed", text_of("bcd", 0));
        assert_string_equal(blocked(world, alone ? A : C), "bcd");
        assert_string_equal(blocked(world, B), "bc");
        assert_true(has_matter(world, A, "goes on without b"));
        world_refused(world, A, "suspended", "publish %s --edition feed --tlp green --to b,c",
                      world_file(world, "own", "x.example"));
        world_must(world, A, "trust resume b");
        fetching_serve(world, A, "feed", text_of("bcd", 0));
        assert_string_equal(blocked(world, B), "bcd");
        assert_false(has_matter(world, A, "the list feed"));
        world_close(world);
    }
}

static void test_a_list_is_removed_whatever_became_of_its_recipients(void **state) {
    (void)state;
    static const char *const cases[][2] = {
        {"b,c", "trust suspend b"}, {"b", "trust suspend b"}, {"group:op", "trust suspend b"}, {"group:op", "group close op"}};
    for (size_t i = 0; i < countof(cases); i++) {
        struct world *world = world_open(3, 7);
        world_must(world, A, "group create op");
        world_must(world, A, "group add op b");
        world_must(world, A, ADD "%s", cases[i][0]);
        fetching_serve(world, A, "feed", text_of("abc", 0));
        assert_string_equal(blocked(world, B), "abc");
        world_must(world, A, "%s", cases[i][1]);
        world_must(world, A, "fetch remove feed");
        world_run(world, MINUTE);
        for (size_t node = A; node <= C; node++) assert_string_equal(blocked(world, node), "");
        world_close(world);
    }
}

static void test_a_recipient_loses_a_row_that_becomes_too_strict_for_it(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    agreement_make(world, "TLP:GREEN", 300 * DAY);
    world_must(world, A, ADD "b,c");
    fetching_serve(world, A, "feed", "value,tlp\nhost-a.example,green\nhost-b.example,green\n");
    fetching_serve(world, A, "feed", "value,tlp\nhost-a.example,amber\nhost-b.example,green\nhost-c.example,green\n");
    world_run(world, MINUTE);
    assert_string_equal(blocked(world, B), "bc");
    assert_string_equal(blocked(world, C), "abc");
    assert_true(has_matter(world, A, "[agreement.label]"));
    world_must(world, A, "fetch remove feed --keep");
    assert_false(has_matter(world, A, "the list feed"));
    world_close(world);
}

int main(int argc, char **argv) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_list_goes_on_after_a_restore),
        world_test(test_a_list_that_is_newer_than_the_backup),
        world_test(test_replacements_and_copies_are_the_lists_too),
        world_test(test_an_excluded_recipient_stops_nobody),
        world_test(test_a_suspended_recipient_stops_nobody),
        world_test(test_a_list_is_removed_whatever_became_of_its_recipients),
        world_test(test_a_recipient_loses_a_row_that_becomes_too_strict_for_it),
    };
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
