/* A stricter label reaches every holder: it gets the new label, or a recall. a publishes; c may have only TLP:GREEN where said. */
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/talking.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID         "indicator--2f8c5a14-6d93-4b07-a1e2-7c40b9d35e68"
#define ONLY_GREEN "version: 1\nagencies:\n  c: {label_max: TLP:GREEN}\n"
#define OBJECT(day, more)                                                                                                          \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2026-02-01T00:00:00.000Z\","                 \
    "\"modified\":\"2026-02-" day "T00:00:00.000Z\",\"pattern\":\"[domain-name:value = 'osprey.example']\","                       \
    "\"pattern_type\":\"stix\",\"valid_from\":\"2026-02-01T00:00:00.000Z\"" more "}"

static int publish(struct world *world, const char *text, const char *how) {
    const int code = world_ask(world, A, "publish %s %s", world_file(world, "input", text), how);
    world_run(world, MINUTE);
    return code;
}

/* `label` null: the node has nothing of the value, not even in its pages. */
static void has(struct world *world, size_t node, const char *value, const char *label) {
    if (label) talk_has(world_must(world, node, "get %s --json", talk_id_of(world, node, value).text), label);
    if (!label && world_holds(world, node, value)) fail_msg("%c has %s", (int)('a' + node), value);
}

static void test_a_correction_raises_the_label(void **state) {
    struct world *world = *state = world_open(3, 1);
    members_policy_set(world, A, ONLY_GREEN);
    assert_int_equal(publish(world, OBJECT("01", ""), "--tlp green --to-all"), 0);
    world_refused(world, A, "lowers no label", "correct " ID " --tlp clear --reason x");
    talk_has(world_must(world, A, "correct " ID " --tlp amber --reason 'it is watched' --json"), "\"c\",\"gets\":\"recall\"");
    world_run(world, MINUTE);
    has(world, B, "osprey.example", "TLP:AMBER");
    talk_lacks(world_said(world), "34098fce-860f-48ae-8e50-ebd3cc5e41da"); /* the marking of TLP:GREEN */
    has(world, C, "osprey.example", NULL);
    (void)publish(world, OBJECT("01", ""), "--tlp green --to-all");
    has(world, B, "osprey.example", "TLP:AMBER");
    has(world, C, "osprey.example", NULL);
    /* The file's own marking raises it too, and nobody was named for TLP:RED. */
    const char *red = OBJECT("01", ",\"object_marking_refs\":[\"marking-definition--5e57c739-391a-4eb3-b6be-7d15ca92d5ed\"]");
    world_must(world, A, "correct " ID " %s --reason 'an informer'", world_file(world, "red.json", red));
    world_run(world, MINUTE);
    has(world, A, "osprey.example", "TLP:RED");
    has(world, B, "osprey.example", NULL);
    world_close(world);
}

static void test_a_later_version_goes_on_without_a_holder(void **state) {
    struct world *world = *state = world_open(3, 2);
    members_policy_set(world, A, ONLY_GREEN);
    assert_int_equal(publish(world, OBJECT("01", ""), "--tlp green --to b,c"), 0);
    assert_int_equal(publish(world, "new.example\n", "--tlp amber --to b,c"), 3);
    assert_int_equal(publish(world, OBJECT("02", ""), "--tlp amber --to b,c"), 0);
    has(world, B, "osprey.example", "TLP:AMBER");
    has(world, C, "osprey.example", NULL);
    world_close(world);
}

static void test_an_edition_goes_on_under_a_stricter_label(void **state) {
    static const char *const recipients[] = {"b", "b,c"};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = *state = world_open(3, 3);
        char how[64];
        members_policy_set(world, A, ONLY_GREEN);
        assert_int_equal(publish(world, "stays.example\nleaves.example\nlater.example\n", "--tlp green --to b,c --edition daily"),
                         0);
        snprintf(how, sizeof how, "--tlp amber --to %s --edition daily", recipients[i]);
        assert_int_equal(publish(world, "fresh.example\nstays.example\nlater.example\n", how), 0);
        has(world, B, "stays.example", "TLP:AMBER");
        has(world, C, "stays.example", NULL);
        assert_int_equal(publish(world, "fresh.example\nstays.example\n", how), 0);
        assert_false(world_finds(world, B, "leaves.example") || world_finds(world, C, "leaves.example"));
        assert_false(world_finds(world, B, "later.example") || world_finds(world, C, "fresh.example"));
        world_close(world);
    }
}

static void test_an_edition_raises_unchanged_objects(void **state) {
    struct world *world = *state = world_open(3, 4);
    assert_int_equal(publish(world, OBJECT("01", ""), "--tlp green --to b,c --edition objects"), 0);
    assert_int_equal(publish(world, OBJECT("01", ""), "--tlp amber --to b --edition objects"), 0);
    has(world, B, "osprey.example", "TLP:AMBER");
    has(world, C, "osprey.example", NULL);
    world_close(world);
}

static void test_an_unchanged_file_asks_about_the_earlier_readers(void **state) {
    static const char *const files[] = {OBJECT("01", ""), "osprey.example\nother.example\n"};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = *state = world_open(3, 5);
        assert_int_equal(publish(world, files[i], "--tlp green --to-all"), 0);
        assert_int_equal(publish(world, files[i], "--tlp red --to b --dry-run"), 3);
        assert_int_equal(publish(world, files[i], "--tlp red --to b"), 3);
        talk_has(world_said(world), "which c would keep");
        has(world, A, "osprey.example", "TLP:GREEN");
        assert_int_equal(publish(world, files[i], "--tlp amber --to b --earlier-readers keep"), 0);
        has(world, B, "osprey.example", "TLP:AMBER");
        has(world, C, "osprey.example", "TLP:GREEN");
        assert_int_equal(publish(world, files[i], "--tlp amber --to b"), 0); /* it was answered */
        assert_int_equal(publish(world, files[i], "--tlp red --to b --earlier-readers recall"), 0);
        has(world, A, "osprey.example", "TLP:RED");
        has(world, B, "osprey.example", "TLP:RED");
        has(world, C, "osprey.example", NULL);
        world_close(world);
    }
}

static void test_the_reports_follow_a_restriction(void **state) {
    static const char *const files[] = {"osprey.example\nother.example\n", OBJECT("01", "")};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = *state = world_open(3, 7);
        const char *path = world_file(world, "input", files[i]);
        const struct talk_id first =
            talk_id_in(world_must(world, A, "publish %s --tlp green --to b,c --json", path), "publication");
        world_run(world, MINUTE);
        assert_int_equal(publish(world, files[i], "--tlp amber --to b --earlier-readers keep --dry-run"), 0);
        talk_lacks(world_said(world), "would be recalled");
        assert_int_equal(publish(world, files[i], "--tlp amber --to b --earlier-readers recall --dry-run"), 0);
        talk_has(world_said(world), i == 0 ? "At c, 2 would be recalled" : "At c, 1 would be recalled");
        has(world, C, "osprey.example", "TLP:GREEN");
        assert_int_equal(publish(world, files[i], "--tlp amber --to b --earlier-readers recall --json"), 0);
        const struct talk_id second = talk_id_in(world_said(world), "publication");
        world_run(world, 10 * MINUTE);
        talk_has(world_must(world, A, "publication list"), "TLP:AMBER (sent as TLP:GREEN)");
        talk_has(world_must(world, A, "publication show %s --json", first.text), "\"sent_as\":\"TLP:GREEN\"");
        talk_has(world_said(world), "\"state\":\"sent\"},{\"agency\":\"c\"");
        talk_has(world_said(world), "\"state\":\"erased\"}]");
        world_must(world, A, "publication recall %s --reason mistake", second.text);
        world_run(world, 10 * MINUTE);
        has(world, B, "osprey.example", "TLP:AMBER");
        talk_has(world_must(world, A, "publication show %s", second.text), "b keeps parts through publication");
        talk_has(world_said(world), first.text);
        talk_lacks(world_said(world), "erased");
        world_must(world, A, "publication recall %s --reason mistake", first.text);
        world_run(world, 10 * MINUTE);
        has(world, B, "osprey.example", NULL);
        talk_has(world_must(world, A, "publication show %s", second.text), "erased");
        talk_lacks(world_said(world), "keeps");
        world_close(world);
    }
}

static void test_nobody_is_asked_without_need(void **state) {
    static const struct {
        const char *text, *how;
    } rows[] = {{"one.example\nthree.example\n", "--to b"},
                {"one.example\n", "--to b"},
                {"one.example\ntwo.example\n", "--to d"},
                {"one.example\ntwo.example\n", "--to b,c"}};
    for (size_t i = 0; i < countof(rows); i++) {
        struct world *world = *state = world_open(4, 6);
        char how[64];
        assert_int_equal(publish(world, "one.example\ntwo.example\n", "--tlp green --to b,c"), 0);
        snprintf(how, sizeof how, "--tlp amber %s", rows[i].how);
        assert_int_equal(publish(world, rows[i].text, how), 0);
        has(world, C, "one.example", i == 3 ? "TLP:AMBER" : "TLP:GREEN");
        world_close(world);
    }
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_correction_raises_the_label),
        world_test(test_a_later_version_goes_on_without_a_holder),
        world_test(test_an_edition_goes_on_under_a_stricter_label),
        world_test(test_an_edition_raises_unchanged_objects),
        world_test(test_an_unchanged_file_asks_about_the_earlier_readers),
        world_test(test_the_reports_follow_a_restriction),
        world_test(test_nobody_is_asked_without_need),
    };
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
