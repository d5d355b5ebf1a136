/* A source knows nothing of what the agency has done to its objects since: its old file undoes none of it. */
#include "node/base/dir.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define STIX_ID    "indicator--7d1f0b52-3c64-4a87-9e15-5b2c8d0a6f31"
#define TO_B       "--tlp green --to b"
#define OTHER_UUID "7c2f4e81-3b5a-4d69-8e17-2a9c6b0d5f43"
#define REPLACED   "a later version has replaced 1"

static const char *publish(struct world *world, size_t node, const char *how, const char *text) {
    const char *said = world_must(world, node, "publish %s %s", world_file(world, "input", text), how);
    world_run(world, 10 * SECOND);
    return said;
}

static void doubt(struct world *world, size_t node, const char *value) {
    world_must(world, node, "correct %s --set confidence=5 --reason doubtful", value);
    world_run(world, 10 * SECOND);
}

static bool blocks(struct world *world, size_t node, const char *value) {
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static bool has(struct world *world, size_t node, const char *id, const char *text) {
    return strstr(world_must(world, node, "get %s --json", id), text) != NULL;
}

static size_t sibling(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

static const char *indicator(const char *modified, const char *more) {
    static char text[512];
    (void)snprintf(
        text, sizeof text,
        "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" STIX_ID "\",\"created\":\"2024-03-01T00:00:00.000Z\","
        "\"modified\":\"%sT00:00:00.000Z\",\"pattern\":\"[domain-name:value = 'stix.example']\",\"pattern_type\":\"stix\","
        "\"valid_from\":\"2024-03-01T00:00:00.000Z\"%s}",
        modified, more);
    return text;
}

/* --- corrections --- */

static void test_a_list_undoes_no_correction(void **state) {
    struct world *world = *state = world_open(3, 1);
    const size_t second = sibling(world);
    char id[64], again[128];
    publish(world, A, TO_B, "unsure.example\n");
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "unsure.example"));
    doubt(world, A, id);
    assert_non_null(strstr(publish(world, A, TO_B, "unsure.example\n"), REPLACED));
    assert_non_null(strstr(publish(world, second, TO_B, "unsure.example\n"), REPLACED));
    publish(world, second, "--tlp green --to b,c", "unsure.example\n");
    assert_true(has(world, B, id, "\"confidence\":5") && has(world, C, id, "\"confidence\":5"));
    (void)snprintf(again, sizeof again, TO_B " --again %s", id);
    assert_non_null(strstr(publish(world, A, again, "unsure.example\n"), "1 accepted"));
    assert_false(has(world, B, id, "\"confidence\":5"));
    doubt(world, A, id);
    publish(world, A, "--tlp amber --to b", "unsure.example\n");
    assert_true(has(world, B, id, "TLP:AMBER") && has(world, B, id, "\"confidence\":5"));
    world_close(world);
}

/* The first added node has the correction of one value but not its row, and nothing of the other value. */
static void test_an_added_node_undoes_no_correction(void **state) {
    struct world *world = *state = world_open(2, 25);
    const char *list = "early.example\nlate.example\n";
    char id[64], again[128];
    publish(world, A, TO_B, list);
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "early.example"));
    doubt(world, A, id);
    const size_t second = declared_complete(world, A);
    doubt(world, A, "late.example");
    assert_non_null(strstr(publish(world, second, TO_B, list), "a later version has replaced 2"));
    assert_non_null(strstr(publish(world, second, TO_B " --valid-for 30d", "other.example\n"), "1 accepted"));
    assert_true(has(world, B, id, "\"confidence\":5"));
    assert_true(has(world, B, world_id(world, B, "late.example"), "\"confidence\":5"));
    (void)snprintf(again, sizeof again, TO_B " --again %s", id);
    assert_non_null(strstr(publish(world, second, again, list), "1 accepted"));
    assert_false(has(world, B, id, "\"confidence\":5"));
    world_close(world);
}

static void test_a_corrected_value_may_return_to_its_list(void **state) {
    struct world *world = *state = world_open(2, 26);
    const char *how = TO_B " --edition daily", *both = "unsure.example\nstays.example\n";
    (void)sibling(world);
    publish(world, A, how, both);
    doubt(world, A, "unsure.example");
    publish(world, A, how, "stays.example\n");
    world_sleep(world, 90 * DAY);
    publish(world, A, how, both);
    assert_true(world_finds(world, B, "unsure.example"));
    world_close(world);
}

static void test_a_changed_row_is_a_new_version(void **state) {
    struct world *world = *state = world_open(2, 2);
    const char *how = TO_B " --format csv";
    char id[64];
    publish(world, A, how, "domain,confidence,description\nunsure.example,90,first\n");
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "unsure.example"));
    doubt(world, A, id);
    world_must(world, A, "correct %s --set description=second --reason typo", id);
    assert_non_null(strstr(publish(world, A, how, "domain,confidence,description\nunsure.example,90,first\n"), REPLACED));
    assert_non_null(strstr(publish(world, A, how, "domain,confidence,description\nunsure.example,60,first\n"), "1 accepted"));
    assert_true(has(world, B, id, "\"confidence\":60"));
    world_close(world);
}

/* A reader that is no longer pinned gets a recall, which also takes the wrong version out of the author's store. */
static void test_a_correction_holds_without_the_wrong_version(void **state) {
    struct world *world = *state = world_open(3, 10);
    publish(world, A, "--tlp green --to b,c", "unsure.example\n");
    world_must(world, A, "trust remove c");
    world_run(world, MINUTE);
    doubt(world, A, "unsure.example");
    world_run(world, MINUTE);
    assert_non_null(strstr(publish(world, A, TO_B, "unsure.example\n"), "0 accepted"));
    assert_true(has(world, B, world_id(world, B, "unsure.example"), "\"confidence\":5"));
    world_close(world);
}

static void test_a_correction_leaves_with_its_list(void **state) {
    struct world *world = *state = world_open(2, 3);
    const size_t second = sibling(world);
    const char *values = TO_B " --edition values", *objects = TO_B " --edition objects";
    publish(world, A, values, "unsure.example\nstays.example\n");
    publish(world, A, objects, indicator("2024-03-01", ""));
    doubt(world, second, "unsure.example");
    doubt(world, A, STIX_ID);
    publish(world, A, values, "unsure.example\nstays.example\n");
    publish(world, A, objects, indicator("2024-03-01", ""));
    assert_true(has(world, B, world_id(world, B, "unsure.example"), "\"confidence\":5"));
    assert_true(has(world, B, STIX_ID, "\"confidence\":5"));
    assert_null(strstr(publish(world, A, values, "stays.example\n"), "other publications"));
    publish(world, A, objects, "other.example\n");
    world_run(world, MINUTE);
    for (size_t node = A; node <= second; node++) {
        assert_false(world_finds(world, node, "unsure.example"));
        assert_false(world_finds(world, node, "stix.example"));
        assert_true(blocks(world, node, "stays.example"));
    }
    world_close(world);
}

static void test_a_correction_stays_with_another_publication(void **state) {
    struct world *world = *state = world_open(2, 4);
    publish(world, A, TO_B, indicator("2024-03-01", ""));
    publish(world, A, TO_B " --edition objects", indicator("2024-03-01", ""));
    doubt(world, A, STIX_ID);
    publish(world, A, TO_B " --edition objects", "other.example\n");
    world_run(world, MINUTE);
    assert_true(has(world, B, STIX_ID, "\"confidence\":5"));
    world_close(world);
}

static void test_a_correction_keeps_its_end(void **state) {
    struct world *world = *state = world_open(2, 5);
    publish(world, A, TO_B " --valid-for 2h", indicator("2024-03-01", ""));
    doubt(world, A, STIX_ID);
    world_sleep(world, HOUR);
    assert_true(has(world, B, STIX_ID, "\"confidence\":5"));
    world_sleep(world, 2 * HOUR);
    assert_false(world_finds(world, A, "stix.example") || world_finds(world, B, "stix.example"));
    world_close(world);
}

static void test_a_revocation_ends_later_corrections(void **state) {
    const char *revocations[] = {",\"revoked\":true", ",\"revoked\":true,\"valid_until\":\"2024-04-01T00:00:00.000Z\""};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = *state = world_open(2, 6);
        publish(world, A, TO_B, indicator("2024-03-01", ""));
        doubt(world, A, STIX_ID);
        assert_non_null(strstr(publish(world, A, TO_B, indicator("2024-04-01", revocations[i])), "1 accepted"));
        assert_false(world_finds(world, A, "stix.example") || world_finds(world, B, "stix.example"));
        world_close(world);
    }
}

static void test_an_old_revocation_ends_nothing(void **state) {
    struct world *world = *state = world_open(2, 7);
    publish(world, A, TO_B, indicator("2024-05-01", ""));
    doubt(world, A, STIX_ID);
    publish(world, A, TO_B, indicator("2024-04-01", ",\"revoked\":true"));
    assert_true(has(world, B, STIX_ID, "\"confidence\":5"));
    world_close(world);
}

/* The analyst's file is dated before the correction, so its label and readers change nothing. */
static void test_a_version_before_a_correction_is_named(void **state) {
    struct world *world = *state = world_open(3, 27);
    const char *narrower = "--tlp amber --to b";
    assert_null(strstr(publish(world, A, "--tlp green --to b,c", indicator("2024-03-01", "")), "later version"));
    assert_null(strstr(publish(world, A, "--tlp green --to b,c --json", indicator("2024-03-02", "")), "\"older\""));
    doubt(world, A, STIX_ID);
    const char *said = publish(world, A, narrower, indicator("2024-04-01", ",\"name\":\"second\""));
    assert_non_null(strstr(said, "1 of the accepted objects, such as " STIX_ID));
    assert_non_null(strstr(said, "1 accepted"));
    said = publish(world, A, "--tlp amber --to b --json", indicator("2024-04-02", ",\"name\":\"third\""));
    assert_non_null(strstr(said, "\"older\":1"));
    assert_true(has(world, C, STIX_ID, "\"confidence\":5"));
    world_close(world);
}

/* --- labels --- */

static void test_a_raised_label_stays_at_each_node(void **state) {
    struct world *world = *state = world_open(2, 8);
    const size_t second = sibling(world);
    publish(world, A, TO_B, indicator("2024-03-01", ""));
    publish(world, A, "--tlp amber --to b", indicator("2024-03-01", ""));
    assert_non_null(strstr(publish(world, A, TO_B, indicator("2024-03-01", "")), REPLACED));
    assert_non_null(strstr(publish(world, second, TO_B, indicator("2024-03-01", "")), REPLACED));
    assert_true(has(world, B, STIX_ID, "TLP:AMBER"));
    publish(world, second, TO_B " --again " STIX_ID, indicator("2024-03-01", ""));
    assert_true(has(world, B, STIX_ID, "TLP:GREEN"));
    world_close(world);
}

static void test_an_added_node_lowers_no_label(void **state) {
    struct world *world = *state = world_open(2, 27);
    publish(world, A, TO_B, indicator("2024-03-01", ""));
    publish(world, A, "--tlp amber --to b", indicator("2024-03-01", ""));
    const size_t second = declared_complete(world, A);
    assert_non_null(strstr(publish(world, second, TO_B, indicator("2024-03-01", "")), REPLACED));
    assert_true(has(world, B, STIX_ID, "TLP:AMBER"));
    publish(world, second, TO_B " --again " STIX_ID, indicator("2024-03-01", ""));
    assert_true(has(world, B, STIX_ID, "TLP:GREEN"));
    world_close(world);
}

static void test_an_added_node_knows_what_was_overruled(void **state) {
    static const struct {
        const char *name;
        bool list;
        const char *first, *then, *last; /* at the first node; `then` null: a correction */
        bool replaced;
    } rows[] = {
        {"a list's label", true, "--tlp green", "--tlp amber", NULL, true},
        {"a PAP label", false, "--tlp green", "--tlp green --pap red", NULL, true},
        {"a corrected STIX object", false, "--tlp green", NULL, NULL, true},
        {"a correction that has expired", true, "--tlp green --valid-for 30s", NULL, NULL, false},
        {"a row that counts again", true, "--tlp green", NULL, "--tlp green", false},
        {"a label that counts again", false, "--tlp green", "--tlp amber", "--tlp green", false},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct world *world = *state = world_open(3, 28);
        const char *text = rows[i].list ? "stix.example\n" : indicator("2024-03-01", "");
        char how[192], id[64];
        (void)snprintf(how, sizeof how, "%s --to b", rows[i].first);
        publish(world, A, how, text);
        (void)snprintf(id, sizeof id, "%s", world_id(world, A, "stix.example"));
        if (rows[i].then) {
            (void)snprintf(how, sizeof how, "%s --to b", rows[i].then);
            publish(world, A, how, text);
        } else {
            doubt(world, A, id);
        }
        if (rows[i].last) {
            (void)snprintf(how, sizeof how, "%s --to b --again %s", rows[i].last, id);
            publish(world, A, how, text);
        }
        const size_t second = declared_complete(world, A);
        (void)snprintf(how, sizeof how, "%s --to b,c", rows[i].first);
        const bool replaced = strstr(publish(world, second, how, text), REPLACED) != NULL;
        if (replaced != rows[i].replaced || world_finds(world, C, "stix.example") == replaced) fail_msg("%s", rows[i].name);
        world_close(world);
    }
}

static void test_a_raised_label_outlasts_a_neighbours_recall(void **state) {
    struct world *world = *state = world_open(2, 21);
    char both[1024];
    (void)snprintf(both, sizeof both,
                   "{\"type\":\"bundle\",\"id\":\"bundle--%s\",\"objects\":[%s,{\"type\":\"domain-name\",\"spec_version\":\"2.1\","
                   "\"id\":\"domain-name--%s\",\"value\":\"other.example\"}]}",
                   OTHER_UUID, indicator("2024-03-01", ""), OTHER_UUID);
    publish(world, A, TO_B, both);
    publish(world, A, "--tlp amber --to b", indicator("2024-03-01", ""));
    world_must(world, A, "recall domain-name--" OTHER_UUID " --reason wrong");
    world_run(world, MINUTE);
    assert_non_null(strstr(publish(world, A, TO_B, both), REPLACED));
    assert_true(has(world, B, STIX_ID, "TLP:AMBER"));
    world_close(world);
}

static void test_a_label_that_would_not_count_is_not_accepted(void **state) {
    struct world *world = *state = world_open(3, 1);
    const char *text = indicator("2024-03-01", "");
    publish(world, A, "--tlp amber --to b", text);
    publish(world, A, "--tlp green --to c", text);
    assert_non_null(strstr(publish(world, A, "--tlp amber --to c", text), REPLACED));
    assert_true(has(world, C, STIX_ID, "TLP:GREEN"));
    publish(world, A, "--tlp amber --to c --again " STIX_ID, text);
    assert_true(has(world, C, STIX_ID, "TLP:AMBER"));
    world_close(world);
}

static void test_again_sets_an_earlier_label(void **state) {
    struct world *world = *state = world_open(2, 22);
    publish(world, A, "--tlp amber --to b", indicator("2024-03-01", ""));
    publish(world, A, TO_B, indicator("2024-03-01", ""));
    assert_non_null(strstr(publish(world, A, "--tlp amber --to b", indicator("2024-03-01", "")), "`--again ID` sets this one"));
    assert_true(has(world, B, STIX_ID, "TLP:GREEN"));
    publish(world, A, "--tlp amber --to b --again " STIX_ID, indicator("2024-03-01", ""));
    assert_true(has(world, B, STIX_ID, "TLP:AMBER"));
    publish(world, A, TO_B " --again " STIX_ID, indicator("2024-03-01", ""));
    assert_true(has(world, B, STIX_ID, "TLP:GREEN"));
    assert_non_null(strstr(publish(world, A, TO_B " --again " STIX_ID, indicator("2024-03-01", "")), "0 accepted"));
    world_close(world);
}

/* The node refuses the values, because it has them under a stricter label. The recalled one is all that is good. */
static void test_an_old_edition_does_not_empty_its_list(void **state) {
    struct world *world = *state = world_open(2, 23);
    const size_t second = sibling(world);
    const char *list = "one.example\ntwo.example\nwrong.example\n";
    publish(world, A, "--tlp amber --to b --edition daily", list);
    world_must(world, A, "recall wrong.example --reason wrong");
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, second, "publish %s " TO_B " --edition daily", world_file(world, "input", list)), 3);
    assert_non_null(strstr(world_blamed(world), "2 of its entries are refused, and only 1 can be published"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "one.example") && world_finds(world, B, "two.example"));
    world_close(world);
}

/* --- shares --- */

static void test_the_matter_of_an_old_share_ends_with_the_new_one(void **state) {
    struct world *world = *state = world_open(3, 24);
    publish(world, A, TO_B, indicator("2024-03-01", ""));
    world_must(world, B, "share " STIX_ID " --to c");
    world_run(world, MINUTE);
    publish(world, A, TO_B, indicator("2024-04-01", ""));
    assert_non_null(strstr(world_must(world, B, "matter list"), "still has the earlier version"));
    world_must(world, B, "share " STIX_ID " --to c");
    world_run(world, MINUTE);
    assert_true(has(world, C, STIX_ID, "2024-04-01"));
    assert_null(strstr(world_must(world, B, "matter list"), "still has the earlier version"));
    world_close(world);
}

/* --- MISP events --- */

#define ATTRIBUTE(number, value, more)                                                                                             \
    "{\"uuid\":\"4e1a9c70-1111-4222-8333-00000000000" #number "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"" value          \
    "\"" more "}"
#define EVENT(timestamp, attributes)                                                                                               \
    "{\"Event\":{\"uuid\":\"0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a61\",\"info\":\"an "                                                 \
    "event\",\"date\":\"2024-03-01\",\"timestamp\":\"" #timestamp "\",\"Attribute\":[" attributes "]}}"

static void test_an_old_event_brings_nothing_back(void **state) {
    struct world *world = *state = world_open(2, 9);
    const char *old =
        EVENT(1789000000,
              ATTRIBUTE(1, "stays.example", "") "," ATTRIBUTE(2, "private.example", "") "," ATTRIBUTE(3, "missing.example", ""));
    publish(world, A, TO_B, old);
    assert_true(blocks(world, B, "private.example") && blocks(world, B, "missing.example"));
    (void)world_ask(world, A, "publish %s " TO_B,
                    world_file(world, "input",
                               EVENT(1789000100, ATTRIBUTE(1, "stays.example", "") "," ATTRIBUTE(2, "private.example",
                                                                                                 ",\"distribution\":\"0\""))));
    for (int round = 0; round < 2; round++) {
        assert_non_null(strstr(publish(world, A, TO_B, old), "published in a later state"));
        assert_false(world_finds(world, B, "private.example") || world_finds(world, B, "missing.example"));
    }
    assert_true(blocks(world, B, "stays.example"));
    publish(world, A, TO_B " --recall-missing", old);
    assert_true(blocks(world, B, "missing.example"));
    world_close(world);
}

static void test_an_event_from_the_future_bars_nothing(void **state) {
    struct world *world = *state = world_open(2, 11);
    publish(world, A, TO_B, EVENT(4000000000, ATTRIBUTE(1, "stays.example", "") "," ATTRIBUTE(2, "missing.example", "")));
    publish(world, A, TO_B, EVENT(1789000000, ATTRIBUTE(1, "stays.example", "") "," ATTRIBUTE(3, "new.example", "")));
    assert_true(blocks(world, B, "new.example"));
    world_close(world);
}

static void test_an_old_event_of_a_feed_can_be_asked_for(void **state) {
    struct world *world = *state = world_open(2, 12);
    const char *manifest = "{\"0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a61\":{\"timestamp\":1710000000}}";
    char folder[2 * WORLD_DIR_BYTES];
    publish(world, A, TO_B, EVENT(1789000100, ATTRIBUTE(1, "stays.example", "")));
    (void)snprintf(folder, sizeof folder, "%s-feed", world_dir(world, A));
    assert_int_equal(dir_make(folder), OK);
    assert_int_equal(dir_write(folder, "manifest.json", bytes_of_text(manifest), 0600), OK);
    const char *old = EVENT(1789000000, ATTRIBUTE(1, "stays.example", "") "," ATTRIBUTE(2, "old.example", ""));
    assert_int_equal(dir_write(folder, "0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a61.json", bytes_of_text(old), 0600), OK);
    assert_non_null(strstr(world_must(world, A, "publish %s --misp-feed " TO_B, folder), "in a later state"));
    assert_false(world_finds(world, A, "old.example"));
    world_must(world, A, "publish %s --misp-feed --recall-missing " TO_B, folder);
    assert_true(world_finds(world, A, "old.example"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_list_undoes_no_correction),
        world_test(test_an_added_node_undoes_no_correction),
        world_test(test_a_corrected_value_may_return_to_its_list),
        world_test(test_a_changed_row_is_a_new_version),
        world_test(test_a_correction_holds_without_the_wrong_version),
        world_test(test_a_correction_leaves_with_its_list),
        world_test(test_a_correction_stays_with_another_publication),
        world_test(test_a_correction_keeps_its_end),
        world_test(test_a_revocation_ends_later_corrections),
        world_test(test_an_old_revocation_ends_nothing),
        world_test(test_a_version_before_a_correction_is_named),
        world_test(test_a_raised_label_stays_at_each_node),
        world_test(test_an_added_node_lowers_no_label),
        world_test(test_an_added_node_knows_what_was_overruled),
        world_test(test_a_raised_label_outlasts_a_neighbours_recall),
        world_test(test_again_sets_an_earlier_label),
        world_test(test_a_label_that_would_not_count_is_not_accepted),
        world_test(test_an_old_edition_does_not_empty_its_list),
        world_test(test_the_matter_of_an_old_share_ends_with_the_new_one),
        world_test(test_an_old_event_brings_nothing_back),
        world_test(test_an_event_from_the_future_bars_nothing),
        world_test(test_an_old_event_of_a_feed_can_be_asked_for),
    };
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
