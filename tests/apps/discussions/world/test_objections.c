/* Disputes, false-positive reports and disagreements as one thing; proposals that stay part of their publication. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/talking.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define EVENT "7c1f0e52-3b9a-4d6e-8a10-5e2f9c4b7d01"

static struct world *circle_open(size_t members, uint64_t seed, const char *how) {
    struct world *world = world_open(members, seed);
    world_must(world, A, "group create ring --history all %s", how);
    for (size_t i = 1; i < members; i++) world_must(world, A, "group add ring %c", (int)('a' + i));
    world_run(world, TALK_SETTLE);
    return world;
}

static void step(struct world *world, size_t node, const char *line) {
    world_must(world, node, "%s", line);
    world_run(world, TALK_SETTLE);
}

static size_t count_in(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

static bool blocks(struct world *world, size_t node, const char *value) {
    return strstr(world_must(world, node, "export rpz --tlp-max amber"), value) != NULL;
}

static const char *objections(struct world *world, size_t node) { return world_must(world, node, "objection list --json"); }
static const char *matters(struct world *world) { return world_must(world, A, "matter --kind objection --json"); }
static size_t matter_count(struct world *world) { return count_in(matters(world), "\"command\""); }

/* Three forms of objection to two parts of a report are one matter. The author recalls one part, and stands by the other. */
static void one_matter_two_answers(void **state) {
    (void)state;
    struct world *world = circle_open(4, 1, "");
    world_must(world, B, "group profile ring --domains sound.example");
    talk_report(world, "--tlp amber --to group:ring");
    world_publish(world, A, "apart.example", "amber", "b");
    step(world, C, "sighting sound.example --false-positive");
    talk_has(matters(world), "c objects to sound.example\"");
    talk_has(world_said(world), "comity objection accept indicator--");
    step(world, B, "objection add sound.example --text 'Our own portal' --readers");
    step(world, C, "sighting typo.example --opinion disagree");
    step(world, D, "sighting typo.example --opinion agree");
    assert_int_equal(matter_count(world), 1);
    talk_has(world_said(world),
             "b objects to sound.example, and claims it in its profile; further objections to this publication: 2");
    talk_has(world_said(world), "\"urgent\":true");
    const struct talk_id publication = talk_id_in(world_must(world, A, "publication show sound.example --json"), "id");
    step(world, B, "sighting apart.example --false-positive");
    assert_int_equal(matter_count(world), 2);
    assert_int_equal(count_in(world_must(world, A, "objection list %s --json", publication.text), "\"state\":\"open\""), 3);

    talk_has(world_must(world, D, "search sound.example"), "b (dispute; its profile claims sound.example)");
    assert_true(blocks(world, D, "sound.example") && !blocks(world, B, "sound.example"));
    world_refused(world, D, "only the author", "objection accept sound.example");

    step(world, A, "objection decline typo.example --reason 'Seen in three attacks'");
    talk_has(objections(world, C), "\"answer\":\"Seen in three attacks\"");
    talk_has(world_must(world, C, "news --json"), "\"kind\":\"declined\"");
    talk_has(world_said(world), "Seen in three attacks");
    assert_false(world_holds(world, B, "three attacks") || world_holds(world, D, "three attacks"));
    world_refused(world, A, "answered already", "objection decline typo.example --reason again");

    world_must(world, A, "objection accept %s", publication.text);
    assert_int_equal(matter_count(world), 1);
    world_run(world, MINUTE);
    for (size_t node = B; node <= D; node++) {
        assert_true(!blocks(world, node, "sound.example") && blocks(world, node, "typo.example"));
        assert_int_equal(count_in(world_must(world, node, "news --json"), "\"kind\":\"heeded\""), node != D);
    }
    step(world, A, "sighting apart.example --accept");
    assert_int_equal(matter_count(world), 0);
    world_stop(world, B);
    world_start(world, B);
    assert_int_equal(count_in(world_must(world, B, "news --json"), "\"kind\":\"heeded\""), 2);
    world_sleep(world, 91 * DAY);
    talk_lacks(world_must(world, B, "news --json"), "heeded");
    world_close(world);
}

/* A declined objection stays closed while its count rises, at every node of the author. A new one opens the matter again. */
static void a_decline_holds(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t sibling = police_sibling(world, A);
    world_publish(world, A, "firm.example", "amber", "b");
    world_run(world, TALK_SETTLE);
    step(world, B, "sighting firm.example --false-positive");
    assert_non_null(police_offer(world, sibling, "objection"));
    assert_int_equal(world_ask(world, A, "objection decline firm.example"), 2);
    step(world, A, "objection decline firm.example --reason 'It is a trap'");
    step(world, B, "sighting firm.example --false-positive --count 7");
    assert_true(matter_count(world) == 0 && !police_offer(world, sibling, "objection"));
    step(world, B, "objection add firm.example --text 'Look again'");
    assert_int_equal(matter_count(world), 1);
    step(world, A, "correct firm.example --set description=Checked --reason 'more detail'");
    assert_int_equal(matter_count(world), 1);

    step(world, A, "trust suspend b");
    talk_has(world_must(world, A, "objection decline firm.example --reason 'Not for b'"), "no: it is suspended here");
    world_run(world, TALK_SETTLE);
    assert_int_equal(matter_count(world), 0);
    assert_false(world_holds(world, B, "Not for b"));
    world_close(world);
}

static void the_objector_unblocks_only_itself(void **state) {
    (void)state;
    struct world *world = circle_open(3, 3, "");
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    assert_null(strstr(world_must(world, B, "objection add %s --text 'All wrong' --json", report.text), "unblocked"));
    const struct talk_id disputed = talk_id_of(world, B, "sound.example");
    const struct talk_id objection =
        talk_id_in(world_must(world, B, "objection add %s --text Ours --unblock --readers --json", disputed.text), "unblocked");
    world_run(world, TALK_SETTLE);
    assert_false(blocks(world, B, "sound.example"));
    assert_true(blocks(world, B, "typo.example") && blocks(world, C, "sound.example"));
    talk_has(world_must(world, B, "search sound.example --explain --json"), "\"verdict_reason\":\"own-benign\"");
    talk_has(world_must(world, C, "search sound.example --explain --json"), "\"objections\":1");
    world_must(world, B, "recall %s --reason 'they were right'", objection.text);
    world_run(world, TALK_SETTLE);
    assert_true(blocks(world, B, "sound.example"));
    world_close(world);
}

/* A dispute with the right value corrects the object. Two right values, or a dispute of a whole report, need a person. */
static void right_values(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    const struct talk_id report = talk_report(world, "--tlp amber --to b,c");
    const struct talk_id wrong = talk_id_of(world, A, "typo.example");
    const struct talk_id first = talk_say(world, B, "dispute", wrong, "--value type.example --text Typo");
    talk_say(world, C, "dispute", wrong, "--value tape.example --text Typo");
    talk_say(world, C, "dispute", report, "--text 'All wrong'");
    step(world, C, "sighting sound.example --false-positive");
    world_refused(world, A, "different values", "objection accept %s", wrong.text);
    assert_int_equal(world_ask(world, A, "objection accept %s --json", report.text), 3);
    assert_int_equal(count_in(world_said(world), "\"why\""), 3);
    world_must(world, A, "objection accept %s", first.text);
    world_run(world, MINUTE);
    assert_true(blocks(world, C, "type.example") && !blocks(world, C, "typo.example") && !blocks(world, C, "sound.example"));
    talk_has(world_must(world, B, "news --json"), "\"kind\":\"accepted\"");
    talk_has(matters(world), "c objects to Harbour\"");
    world_close(world);
}

/* The right value also corrects an attribute that was shared from the own MISP archive, there and at its readers. */
static void right_value_of_an_archived_event(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    char event[512];
    snprintf(event, sizeof event,
             "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"Heron\",\"published\":true,\"distribution\":\"3\",\"Attribute\":[{"
             "\"uuid\":\"7c1f0e52-3b9a-4d6e-8a10-5e2f9c4b7d02\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"typo.example\","
             "\"timestamp\":\"%llu\"}]}}",
             (unsigned long long)(world_now_ms(world) / 1000 - 60));
    world_must(world, A, "publish %s --to self --tlp green", world_file(world, "event.json", event));
    step(world, A, "share x-misp-event--" EVENT " --to b,c");
    step(world, B, "objection add typo.example --value type.example --text Typo");
    step(world, A, "objection accept typo.example");
    for (size_t node = A; node <= C; node++)
        assert_true(blocks(world, node, "type.example") && !blocks(world, node, "typo.example"));
    talk_has(world_must(world, A, "export misp --archive"), "type.example");
    talk_has(world_must(world, B, "news --json"), "\"kind\":\"accepted\"");
    assert_int_equal(matter_count(world), 0);
    world_close(world);
}

static void one_row_has(struct world *world, size_t node, const char *side, size_t parts) {
    char count[32];
    snprintf(count, sizeof count, "\"parts\":%zu,", parts);
    assert_int_equal(count_in(world_must(world, node, "publication list %s --json", side), "\"heading\""), 1);
    talk_has(world_said(world), count);
}

static void many_proposals_one_publication(void **state) {
    (void)state;
    struct world *world = circle_open(3, 5, "");
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    talk_say(world, B, "propose", report, "--value third.example --text More");
    talk_say(world, C, "propose", report, "--value third.example --text Same");
    talk_say(world, C, "propose", report, "--value 203.0.113.4 --text More");
    talk_say(world, B, "propose", talk_id_of(world, B, "sound.example"), "--value fifth.example --text Beside");
    const struct talk_id weak = talk_say(world, B, "propose", report, "--value weak.example --text Perhaps");
    assert_int_equal(matter_count(world), 0);
    world_must(world, A, "objection decline %s --reason 'Too little evidence'", weak.text);
    assert_int_equal(world_ask(world, A, "objection accept %s", report.text), 1);
    talk_has(world_blamed(world), "--proposals");
    world_sleep(world, HOUR);
    world_must(world, A, "objection accept %s --proposals", report.text);
    world_run(world, MINUTE);
    assert_int_equal(count_in(objections(world, A), "\"state\":\"accepted\""), 4);
    talk_has(objections(world, B), "Too little evidence");
    assert_false(blocks(world, C, "weak.example"));
    one_row_has(world, A, "", 6);
    one_row_has(world, C, "--received", 6);
    talk_has(world_said(world), "\"title\":\"Harbour\"");

    /* An addition to an addition, and a change of mind. */
    const struct talk_id sixth =
        talk_say(world, C, "propose", talk_id_of(world, C, "fifth.example"), "--value sixth.example --text And");
    world_must(world, A, "comment accept %s", sixth.text);
    world_must(world, A, "objection accept %s", weak.text);
    world_run(world, MINUTE);
    one_row_has(world, B, "--received", 8);
    talk_has(world_must(world, B, "publication show %s --json", talk_id_of(world, B, "sixth.example").text), "typo.example");
    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "sixth.example") || world_holds(world, C, "third.example"));
    world_close(world);
}

/* Partners may write what they like into the property. */
static void additions_that_name_each_other(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    char text[600];
    for (int i = 0; i < 3; i++) {
        snprintf(
            text, sizeof text,
            "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--7c1d9e40-3b5a-4f68-8d21-00000000000%d\","
            "\"created\":\"2026-01-01T00:00:00Z\",\"modified\":\"2026-01-01T00:00:00Z\",\"valid_from\":\"2026-01-01T00:00:00Z\","
            "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = 'loop%d.example']\","
            "\"x_comity_part_of\":\"indicator--7c1d9e40-3b5a-4f68-8d21-00000000000%d\"}",
            i, i, i == 2 ? 9 : 1 - i);
        world_must(world, A, "publish %s --tlp green --to b", world_file(world, "loop.json", text));
        world_run(world, MINUTE);
    }
    assert_int_equal(count_in(world_must(world, B, "publication list --received --json"), "\"parts\":1,"), 3);
    world_close(world);
}

/* A user learns nothing of an objection above their label, and a token answers only its own recipients. */
static void within_labels_and_recipients(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    struct asker user, token;
    world_publish(world, A, "secret.example", "amber", "b");
    world_publish(world, A, "plain.example", "green", "b,c");
    world_run(world, TALK_SETTLE);
    step(world, B, "objection add secret.example --text 'Not so'");
    const struct talk_id hidden = talk_id_in(objections(world, A), "id");
    step(world, B, "sighting plain.example --false-positive");
    world_must(world, A, "user add junior --role analyst --may share --tlp-max green");
    asker_of_user(&user, world, A, "junior");
    assert_int_equal(asker_do(&user, "objection list", "{}"), OK);
    talk_has(asker_said(), "plain.example");
    talk_lacks(asker_said(), "secret.example");
    assert_int_equal(asker_do(&user, "matter list", "{\"limit\":50}"), OK);
    talk_has(asker_said(), "plain.example");
    talk_lacks(asker_said(), "secret.example");
    assert_int_equal(asker_do(&user, "objection accept", "{\"id\":\"%s\"}", hidden.text), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&user, "objection decline", "{\"id\":\"%s\",\"reason\":\"No\"}", hidden.text), ERR_NOT_FOUND);
    asker_close(&user);

    world_must(world, A, "token add tool --tlp-max green --may query,share --publish-to b");
    asker_of_api(&token, world, A, "tool");
    assert_int_equal(asker_do(&token, "objection accept", "{\"id\":\"plain.example\"}"), ERR_DENIED);
    assert_int_equal(asker_do(&token, "objection decline", "{\"id\":\"plain.example\",\"reason\":\"No\"}"), OK);
    asker_close(&token);
    assert_true(blocks(world, C, "plain.example"));
    world_close(world);
}

/* A member of a hidden group learns that somebody objects, and not who. */
static void hidden_groups_name_nobody(void **state) {
    (void)state;
    struct world *world = circle_open(3, 8, "--hidden");
    world_run(world, MINUTE);
    world_publish(world, B, "veiled.example", "amber", "group:ring");
    world_run(world, MINUTE);
    step(world, C, "sighting veiled.example --false-positive");
    world_run(world, MINUTE);
    talk_has(objections(world, B), "false-positive");
    talk_lacks(world_said(world), "\"c\"");
    talk_lacks(world_must(world, B, "matter --kind objection --json"), "\"c\"");
    talk_has(world_must(world, B, "objection decline veiled.example --reason 'We stand by it'"), "the group is hidden");
    world_run(world, MINUTE);
    assert_null(police_offer(world, B, "objection"));
    assert_false(world_holds(world, A, "stand by it") || world_holds(world, C, "stand by it"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(one_matter_two_answers),
                                       world_test(a_decline_holds),
                                       world_test(the_objector_unblocks_only_itself),
                                       world_test(right_values),
                                       world_test(right_value_of_an_archived_event),
                                       world_test(many_proposals_one_publication),
                                       world_test(additions_that_name_each_other),
                                       world_test(within_labels_and_recipients),
                                       world_test(hidden_groups_name_nobody)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
