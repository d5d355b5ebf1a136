/* The parts and copies of a kept MISP event follow it, whichever node changes it, and whenever that node crashes. */
#include "tests/world/helpers/talking.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define EVENT     "4b1d0c55-7a1e-4e0f-9a31-000000000001"
#define HEAD      "x-misp-event--" EVENT
#define SECOND_ID "indicator--4b1d0c55-7a1e-4e0f-9a31-000000000003"

/* `ago`: the seconds since it was changed. */
static void keep(struct world *world, size_t node, const char *distribution, const char *second, unsigned ago) {
    const unsigned long long stamp = world_now_ms(world) / SECOND - ago;
    char text[1200];
    snprintf(
        text, sizeof text,
        "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"Godwit\",\"date\":\"2026-01-01\",\"timestamp\":\"%llu\",\"published\":true,"
        "\"distribution\":\"%s\",\"Tag\":[{\"name\":\"tlp:green\"}],\"Attribute\":["
        "{\"uuid\":\"4b1d0c55-7a1e-4e0f-9a31-000000000002\",\"type\":\"domain\",\"category\":\"Other\",\"value\":\"mud.example\","
        "\"to_ids\":true,\"distribution\":\"5\",\"timestamp\":\"%llu\"},"
        "{\"uuid\":\"4b1d0c55-7a1e-4e0f-9a31-000000000003\",\"type\":\"domain\",\"category\":\"Other\",\"value\":\"%s\","
        "\"to_ids\":true,\"distribution\":\"5\",\"timestamp\":\"%llu\"}]}}",
        stamp, distribution, stamp, second, stamp);
    world_must(world, node, "publish %s --to self", world_file(world, "event.json", text));
}

static bool is_red(struct world *world, size_t node, const char *value) {
    const char *said = world_must(world, node, "search %s --json", value);
    return strstr(said, "\"tlp\":\"TLP:RED\"") && !strstr(said, "\"tlp\":\"TLP:GREEN\"");
}

static size_t sibling_add(struct world *world) {
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, sibling);
    world_run(world, MINUTE);
    return sibling;
}

/* A2 shares the event while it is cut off from A1, where the event is raised. */
static void test_a_sibling_takes_its_copies_back(void **state) {
    struct world *world = *state = world_open(2, 1);
    const size_t sibling = sibling_add(world);
    keep(world, A, "3", "flat.example", 600);
    world_run(world, 5 * SECOND);
    world_cut(world, A, sibling);
    world_cut(world, A, B);
    world_must(world, A, "correct " HEAD " --tlp red --reason operation");
    world_must(world, sibling, "share " HEAD " --to b");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "mud.example"));
    world_heal(world, A, sibling);
    world_heal(world, A, B);
    world_run(world, 3 * MINUTE);
    assert_false(world_finds(world, B, "mud.example"));
    assert_true(is_red(world, A, "mud.example") && is_red(world, sibling, "flat.example"));
    world_close(world);
}

/* A2 imports a state with another value. A node that is added later meets both states, and takes nothing back. */
static void test_an_import_at_another_node(void **state) {
    struct world *world = *state = world_open(2, 2);
    const size_t sibling = sibling_add(world);
    keep(world, A, "3", "flat.example", 600);
    world_must(world, A, "share " HEAD " --to b");
    world_run(world, 5 * SECOND);
    keep(world, sibling, "3", "creek.example", 300);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "mud.example"));
    assert_false(world_finds(world, B, "flat.example") || world_finds(world, B, "creek.example"));
    world_must(world, A, "share " HEAD " --to b");
    (void)sibling_add(world);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "mud.example") && world_finds(world, B, "creek.example"));
    keep(world, sibling, "0", "creek.example", 0);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "mud.example"));
    world_close(world);
}

/* Once the head is raised, so are its parts, after a crash at any commit. */
static void test_raising_outlasts_a_crash(void **state) {
    unsigned raised = 0;
    for (uint64_t commits = 1; commits <= 7; commits++) {
        struct world *world = *state = world_open(2, 3);
        keep(world, A, "3", "flat.example", 600);
        world_must(world, A, "share " HEAD " --to b");
        world_run(world, 5 * SECOND);
        world_crash_at(world, A, commits);
        (void)world_ask(world, A, "correct " HEAD " --tlp red --reason operation");
        const bool crashed = world_crashed(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
        const bool head = strstr(world_must(world, A, "get " HEAD " --from list:own"), "TLP:RED") != NULL;
        assert_int_equal(is_red(world, A, "mud.example"), head);
        assert_int_equal(world_finds(world, B, "flat.example"), !head);
        raised += head && crashed;
        world_close(world);
    }
    assert_true(raised > 0);
}

static void test_an_event_is_changed_raised_and_imported_again(void **state) {
    struct world *world = *state = world_open(2, 4);
    keep(world, A, "3", "flat.example", 900);
    world_must(world, A, "share " HEAD " --to b");
    keep(world, A, "3", "creek.example", 600);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "mud.example") && !world_finds(world, B, "flat.example"));
    world_must(world, A, "correct " HEAD " --tlp red --reason operation");
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "mud.example"));
    keep(world, A, "3", "sand.example", 0);
    world_run(world, MINUTE);
    assert_true(is_red(world, A, "mud.example") && is_red(world, A, "sand.example") && !world_finds(world, A, "creek.example"));
    world_close(world);
}

/* What is corrected goes to b, the next share to c, and b still has `value`. */
static void further_partner(void **state, const char *correction, const char *shared, const char *value) {
    struct world *world = *state = world_open(3, 5);
    keep(world, A, "3", "flat.example", 600);
    world_must(world, A, "share " HEAD " --to b");
    world_run(world, 5 * SECOND + 300);
    world_must(world, A, "correct %s --reason typo", correction);
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, value));
    world_must(world, A, "share %s --to c", shared);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, value) && world_finds(world, C, value) && world_finds(world, B, "mud.example"));
    /* Both versions follow the original. */
    world_must(world, A, "correct " SECOND_ID " --set value=last.example --reason typo");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "last.example") && world_finds(world, C, "last.example"));
    world_must(world, A, "correct " HEAD " --tlp red --reason operation");
    world_run(world, MINUTE);
    for (size_t node = B; node <= C; node++)
        assert_false(world_finds(world, node, "mud.example") || world_finds(world, node, "last.example"));
    world_close(world);
}

static void test_a_further_partner_takes_no_correction_away(void **state) {
    further_partner(state, SECOND_ID " --set value=fixed.example", HEAD, "fixed.example");
    further_partner(state, SECOND_ID " --set value=fixed.example", SECOND_ID, "fixed.example");
    further_partner(state, SECOND_ID " --tlp amber", HEAD, "flat.example");
    further_partner(state, HEAD " --set info=Avocet", HEAD, "flat.example");
}

static void group_make(struct world *world) {
    world_must(world, A, "group create teams");
    world_must(world, A, "group add teams c");
    world_run(world, 5 * SECOND);
    world_must(world, C, "group join teams");
    world_run(world, 5 * SECOND);
}

/* A later import dates the event anew, and another node shares it with a group. */
static void test_a_further_group_takes_nothing_away(void **state) {
    struct world *world = *state = world_open(3, 6);
    const size_t sibling = sibling_add(world);
    group_make(world);
    keep(world, A, "3", "flat.example", 600);
    world_must(world, A, "share " HEAD " --to b");
    keep(world, A, "3", "creek.example", 300);
    world_run(world, MINUTE);
    world_must(world, sibling, "share " HEAD " --to group:teams");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "mud.example") && world_finds(world, C, "mud.example"));
    assert_false(world_finds(world, B, "flat.example") || world_finds(world, B, "creek.example"));
    keep(world, A, "0", "creek.example", 0);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "mud.example") || world_finds(world, C, "mud.example"));
    world_close(world);
}

/* Shares the event at A. Returns the id of that publication. */
static struct talk_id share(struct world *world, const char *to) {
    const struct talk_id id = talk_id_in(world_must(world, A, "share " HEAD " --to %s --json", to), "publication");
    world_run(world, 5 * SECOND);
    return id;
}

static void publication_recall(struct world *world, size_t node, struct talk_id id) {
    world_must(world, node, "publication recall %s --reason 'the wrong partner'", id.text);
    world_run(world, MINUTE);
}

static void test_the_ledger_names_who_had_a_recalled_copy(void **state) {
    struct world *world = *state = world_open(2, 7);
    const size_t nodes[] = {A, sibling_add(world)};
    keep(world, A, "3", "flat.example", 600);
    publication_recall(world, A, share(world, "b"));
    assert_false(world_finds(world, B, "mud.example"));
    for (size_t i = 0; i < countof(nodes); i++) {
        talk_has(world_must(world, nodes[i], "ledger subject mud.example"), "to=b");
        talk_has(world_must(world, nodes[i], "ledger subject mud.example"), "recall status");
    }
    world_close(world);
}

static void corrected_and_recalled(void **state, const char *correction, const char *value) {
    struct world *world = *state = world_open(3, 9);
    keep(world, A, "3", "flat.example", 600);
    const struct talk_id sent = share(world, "b");
    world_must(world, A, "correct %s --reason typo", correction);
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, value));
    publication_recall(world, A, sent);
    assert_false(world_finds(world, B, value));
    world_must(world, A, "share " HEAD " --to c");
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "mud.example") || world_finds(world, C, value));
    assert_null(strstr(world_must(world, C, "feed --json"), HEAD));
    world_must(world, A, "share " HEAD " --to c --recalled-too");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "mud.example") && world_finds(world, C, value));
    world_close(world);
}

static void test_a_corrected_part_stays_recalled(void **state) {
    corrected_and_recalled(state, SECOND_ID " --set value=fixed.example", "fixed.example");
    corrected_and_recalled(state, SECOND_ID " --tlp amber", "flat.example");
    corrected_and_recalled(state, HEAD " --set info=Avocet", "flat.example");
}

static void test_what_was_recalled_is_shared_on_purpose(void **state) {
    struct world *world = *state = world_open(3, 8);
    keep(world, A, "3", "flat.example", 600);
    publication_recall(world, A, share(world, "b"));
    talk_has(world_must(world, A, "share " HEAD " --to c"), "--recalled-too");
    world_must(world, A, "share " HEAD " --to c --again " SECOND_ID);
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "flat.example") && !world_finds(world, C, "mud.example"));
    world_must(world, A, "share " HEAD " --to c --recalled-too");
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "flat.example") && world_finds(world, C, "mud.example"));
    assert_false(world_finds(world, B, "flat.example") || world_finds(world, B, "mud.example"));
    world_close(world);
}

/* The later copy went to the wrong partner. */
static void test_the_recall_of_a_further_copy_spares_the_first(void **state) {
    struct world *world = *state = world_open(4, 10);
    keep(world, A, "3", "flat.example", 600);
    (void)share(world, "b");
    world_must(world, A, "correct " SECOND_ID " --set value=fixed.example --reason typo");
    world_run(world, 5 * SECOND);
    publication_recall(world, A, share(world, "c"));
    assert_true(world_finds(world, B, "fixed.example") && !world_finds(world, C, "fixed.example"));
    world_must(world, A, "share " HEAD " --to d --recalled-too");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "fixed.example") && world_finds(world, D, "fixed.example"));
    world_close(world);
}

/* A serves the guest, and the recalls are made at the other node. */
static void test_a_sibling_says_what_it_knows_of_a_guest(void **state) {
    struct world *world = *state = world_open(2, 9);
    const size_t sibling = sibling_add(world);
    world_must(world, A, "config set web.guests 127.0.0.1:8444");
    world_must(world, A, "guest add far.example");
    world_publish(world, A, "other.example", "green", "b");
    world_must(world, A, "recall other.example --reason wrong");
    keep(world, A, "3", "flat.example", 600);
    const struct talk_id partners = share(world, "b"), guests = share(world, "far.example");
    world_run(world, MINUTE);
    talk_has(world_must(world, sibling, "recall status --json"), "\"complete\":true");
    publication_recall(world, sibling, partners);
    talk_has(world_must(world, sibling, "recall status " SECOND_ID), "kept: another publication");
    publication_recall(world, sibling, guests);
    assert_null(strstr(world_must(world, sibling, "recall status " SECOND_ID), "kept: another publication"));
    talk_has(world_must(world, sibling, "recall status --json"), "\"complete\":false");
    talk_has(world_said(world), "serves a guest");
    talk_has(world_must(world, A, "recall status --json"), "\"complete\":true");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_sibling_takes_its_copies_back),
                                       world_test(test_an_import_at_another_node),
                                       world_test(test_raising_outlasts_a_crash),
                                       world_test(test_a_further_partner_takes_no_correction_away),
                                       world_test(test_a_further_group_takes_nothing_away),
                                       world_test(test_the_ledger_names_who_had_a_recalled_copy),
                                       world_test(test_a_corrected_part_stays_recalled),
                                       world_test(test_what_was_recalled_is_shared_on_purpose),
                                       world_test(test_the_recall_of_a_further_copy_spares_the_first),
                                       world_test(test_a_sibling_says_what_it_knows_of_a_guest),
                                       world_test(test_an_event_is_changed_raised_and_imported_again),
                                       world_test_in_turns(test_an_event_is_changed_raised_and_imported_again)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
