/* Sending a value to a further partner changes nothing for the earlier ones. a shares with b, c and d. */
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/talking.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define VALUE      "kestrel.example\n"
#define WITH_WORDS "domain,description\nkestrel.example,from the informer\n"
#define TO_RIGHT   "--set pattern=[domain-name:value='kestrels.example'] --reason typo"

static struct talk_id publish(struct world *world, const char *text, const char *how) {
    const char *said =
        world_must(world, A, "publish %s %s --json", world_file(world, text[0] == 'd' ? "a.csv" : "a.txt", text), how);
    const struct talk_id id = strstr(said, "\"publication\":\"") ? talk_id_in(said, "publication") : (struct talk_id){""};
    world_run(world, 3 * TALK_SETTLE);
    return id;
}

static const char *at(struct world *world, size_t node, struct talk_id id) {
    world_run(world, 3 * TALK_SETTLE);
    return world_must(world, node, "get %s --json", id.text);
}

static bool blocks(struct world *world, size_t node, const char *value) {
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static void test_an_objection_under_the_earlier_label_is_answered(void **state) {
    struct world *world = *state = world_open(3, 1);
    const struct talk_id first = publish(world, VALUE, "--tlp green --to b"), second = publish(world, VALUE, "--tlp amber --to c");
    const struct talk_id value = talk_id_of(world, A, "kestrel.example");
    talk_say(world, B, "dispute", value, "--text 'It is our own'");
    talk_has(world_must(world, A, "comment list %s", value.text), "It is our own");
    assert_says(world, A, "news list", "It is our own");
    const struct talk_id objection = talk_id_in(world_must(world, A, "objection list --json"), "id");
    world_must(world, A, "objection decline %s --reason 'It was taken over'", objection.text);
    world_run(world, MINUTE);
    talk_has(world_must(world, B, "comment list %s --json", value.text), "It was taken over");
    talk_lacks(world_said(world), "TLP:AMBER");
    talk_has(world_must(world, A, "publication show %s --json", first.text), "\"label\":\"TLP:GREEN\"");
    talk_lacks(world_said(world), "TLP:AMBER");
    talk_lacks(world_must(world, A, "publication show %s --json", second.text), "TLP:GREEN");
    world_close(world);
}

static void test_the_wrong_value_with_a_comment_undoes_no_correction(void **state) {
    struct world *world = *state = world_open(3, 2);
    publish(world, VALUE, "--tlp green --to b");
    world_must(world, A, "correct kestrel.example " TO_RIGHT);
    publish(world, WITH_WORDS, "--tlp green --to b,c");
    for (size_t node = A; node <= C; node++) assert_true(blocks(world, node, "kestrels.") && !blocks(world, node, "kestrel."));
    world_close(world);
}

/* Two nodes correct the row in turn, so that its wrong version is recalled, and cannot be compared with the table. */
static void test_a_corrected_description_outlasts_a_further_correction(void **state) {
    struct world *world = *state = world_open(2, 8);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    publish(world, WITH_WORDS, "--tlp green --to b");
    const struct talk_id value = talk_id_of(world, A, "kestrel.example");
    world_must(world, A, "correct %s --set 'description=from a sinkhole' --reason 'names a source'", value.text);
    world_run(world, MINUTE);
    world_must(world, second, "correct %s " TO_RIGHT, value.text);
    world_run(world, MINUTE);
    publish(world, WITH_WORDS, "--tlp green --to b");
    talk_has(at(world, B, value), "from a sinkhole");
    talk_has(world_said(world), "kestrels.example");
    world_close(world);
}

static void test_a_further_partner_gets_the_corrected_value(void **state) {
    struct world *world = *state = world_open(3, 3);
    publish(world, VALUE "other.example\n", "--tlp green --to b");
    const struct talk_id value = talk_id_of(world, A, "kestrel.example");
    world_must(world, A, "correct kestrel.example " TO_RIGHT);
    const struct talk_id second = publish(world, VALUE "other.example\n", "--tlp green --to c");
    talk_has(at(world, C, value), "kestrels.example");
    talk_lacks(world_said(world), "typo");
    talk_has(at(world, B, value), "typo");
    world_must(world, A, "publication recall %s --reason 'the wrong partner'", second.text);
    world_run(world, MINUTE);
    assert_false(blocks(world, C, "kestrel"));
    assert_true(blocks(world, B, "kestrels.") && !blocks(world, B, "kestrel."));
    world_close(world);
}

static void test_each_partner_gets_its_own_version_corrected(void **state) {
    struct world *world = *state = world_open(4, 4);
    publish(world, VALUE, "--tlp green --to b");
    publish(world, WITH_WORDS, "--tlp amber --to c");
    const struct talk_id value = talk_id_of(world, A, "kestrel.example");
    const struct talk_id proposal = talk_say(world, B, "dispute", value, "--value kestrels.example --text 'A typo'");
    talk_lacks(world_must(world, A, "comment accept %s --json", proposal.text), "\"gets\":\"recall\"");
    talk_has(at(world, B, value), "kestrels.example");
    talk_lacks(world_said(world), "informer");
    talk_lacks(world_said(world), "TLP:AMBER");
    talk_has(at(world, C, value), "kestrels.example");
    talk_has(world_said(world), "informer");
    /* What only c was told is corrected only there. */
    talk_lacks(world_must(world, A, "correct %s --set 'description=from two informers' --reason count --json", value.text),
               "\"b\"");
    talk_lacks(at(world, B, value), "informer");
    talk_has(at(world, C, value), "two informers");
    world_must(world, A, "correct %s --tlp red --reason 'it tells of the informers'", value.text);
    talk_has(at(world, B, value), "TLP:RED");
    talk_lacks(world_said(world), "two informers");
    talk_has(at(world, C, value), "TLP:RED");
    assert_false(world_finds(world, D, "kestrels.example"));
    world_close(world);
}

static void test_a_correction_counts_as_sent_in_each_form(void **state) {
    struct world *world = *state = world_open(4, 7);
    const struct talk_id first = publish(world, VALUE "other.example\n", "--tlp green --to b");
    publish(world, VALUE, "--tlp amber --to c");
    world_must(world, A, "correct kestrel.example " TO_RIGHT);
    world_run(world, MINUTE);
    talk_has(world_must(world, A, "why kestrels.example b"), "Published to b, but only as TLP:GREEN.");
    talk_has(world_must(world, A, "why kestrels.example c"), "Published to c.");
    talk_has(world_must(world, A, "why kestrels.example d"), "Not published to d");
    talk_has(world_must(world, A, "publication show %s --json", first.text), "\"state\":\"sent\"");
    world_close(world);
}

static void test_recalled_values_go_to_the_right_partner(void **state) {
    struct world *world = *state = world_open(3, 5);
    const struct talk_id wrong = publish(world, VALUE, "--tlp amber --to b");
    world_must(world, A, "publication recall %s --reason 'the wrong partner'", wrong.text);
    publish(world, VALUE, "--tlp amber --to c");
    assert_false(blocks(world, C, "kestrel."));
    publish(world, VALUE, "--tlp amber --to c --recalled-too");
    world_run(world, MINUTE);
    assert_true(blocks(world, C, "kestrel.") && !world_holds(world, B, "kestrel."));
    world_close(world);
}

static void test_a_corrected_value_is_read_like_a_new_one(void **state) {
    static const struct {
        const char *typed, *blocked; /* null: refused */
    } rows[] = {{"ipv4-addr:value='192.0.2.2550'", NULL},
                {"domain-name:value='no_such..name'", NULL},
                {"ipv4-addr:value='192.0.2[.]78'", "192.0.2.78"},
                {"ipv4-addr:value='heron[.]example'", "heron.example"}};
    struct world *world = *state = world_open(2, 6);
    publish(world, "192.0.2.77\n", "--tlp green --to b");
    const struct talk_id value = talk_id_of(world, A, "192.0.2.77");
    for (size_t i = 0; i < countof(rows); i++) {
        assert_int_equal(world_ask(world, A, "correct %s --set pattern=[%s] --reason typo", value.text, rows[i].typed),
                         rows[i].blocked ? 0 : 3);
        char quoted[64];
        snprintf(quoted, sizeof quoted, "= '%s']", rows[i].blocked ? rows[i].blocked : "192.0.2.77");
        talk_has(at(world, B, value), quoted);
    }
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(test_an_objection_under_the_earlier_label_is_answered),
        world_test(test_the_wrong_value_with_a_comment_undoes_no_correction),
        world_test(test_a_corrected_description_outlasts_a_further_correction),
        world_test(test_a_further_partner_gets_the_corrected_value),
        world_test(test_each_partner_gets_its_own_version_corrected),
        world_test(test_a_correction_counts_as_sent_in_each_form),
        world_test(test_recalled_values_go_to_the_right_partner),
        world_test(test_a_corrected_value_is_read_like_a_new_one),
    };
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
