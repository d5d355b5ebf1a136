/* A comment on a group's object that goes to the object's other readers. */
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct world *circle_open(size_t members, uint64_t seed) {
    struct world *world = world_open(members, seed);
    world_must(world, A, "group create ring --history all");
    for (size_t i = 1; i < members; i++) world_must(world, A, "group add ring %c", (int)('a' + i));
    world_run(world, TALK_SETTLE);
    return world;
}

static const char *list_at(struct world *world, size_t node, struct talk_id about) {
    return world_must(world, node, "comment list %s --json", about.text);
}

/* d was left out of the report. It gets no word, and nothing tells b or c that it was. */
static void readers_hear_each_other(void **state) {
    (void)state;
    struct world *world = circle_open(4, 1);
    const struct talk_id report = talk_report(world, "--tlp amber --to 'group:ring - d'");
    talk_has(world_must(world, B, "comment add %s --readers --dry-run", report.text), "learn this agency's name");
    const struct talk_id comment = talk_say(world, B, "add", report, "--readers --text 'Seen at our port, with sound.example'");
    talk_lacks(world_said(world), "warning");
    const struct talk_id private = talk_say(world, B, "add", report, "--text 'For the author'");
    talk_say(world, C, "add", comment, "--readers --text 'At ours too'");
    talk_say(world, C, "add", comment, "--text 'In private'");
    talk_say(world, A, "add", private, "--readers --text 'Thanks to all'");
    assert_false(world_holds(world, C, private.text));
    char answers[200];
    snprintf(answers, sizeof answers, "\"replies_to\":\"%s\"", comment.text);
    talk_has(list_at(world, B, report), answers);
    for (size_t node = A; node <= C; node++) {
        const char *list = list_at(world, node, report);
        talk_has(list, "Seen at our port");
        talk_has(list, "At ours too");
        talk_has(list, "Thanks to all");
        talk_lacks(list, "\"waits\"");
        talk_lacks(world_must(world, node, "publication list --received --json"), "note--");
    }
    talk_has(list_at(world, C, report), "\"agency\":\"b\"");
    talk_has(world_must(world, C, "news --json"), "Thanks to all");
    assert_false(world_holds(world, C, "For the author") || world_holds(world, B, "In private"));
    assert_false(world_holds(world, D, "our port") || world_holds(world, D, "At ours") || world_holds(world, D, "Thanks"));
    talk_has(world_must(world, B, "ledger show"), "comment readers");

    world_must(world, B, "recall %s --reason mistaken", comment.text);
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "our port") || world_holds(world, C, "our port"));
    talk_has(list_at(world, B, report), "At ours too");

    world_stop(world, C); /* so its comment ends without its writer */
    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) {
        assert_false(world_holds(world, node, "At ours too") || world_holds(world, node, "Thanks to all"));
        assert_int_equal(remarks_of(world->nodes[node].engine)->rows.count, 0);
    }
    world_close(world);
}

static void one_refusal_leaves_the_author(void **state) {
    (void)state;
    struct world *world = circle_open(3, 2);
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    world_publish(world, A, "secret.example", "red", "b");
    world_run(world, TALK_SETTLE);
    talk_say(world, B, "add", report, "--readers --text 'Like secret.example'");
    talk_has(world_said(world), "\"alone_rule\":\"derived.");
    members_policy_set(world, B, "version: 1\nagencies: {c: {label_max: TLP:GREEN}}\n");
    talk_has(world_must(world, B, "comment add %s --readers --dry-run", report.text), "no other reader");
    talk_say(world, B, "add", report, "--readers --text 'Not for c'");
    talk_has(world_said(world), "\"alone_agency\":\"c\"");
    talk_has(list_at(world, A, report), "Not for c");
    talk_has(world_said(world), "Like secret.example");
    assert_false(world_holds(world, C, "Not for c") || world_holds(world, C, "secret.example"));

    /* The author's policy is asked too. */
    members_policy_set(world, A, "version: 1\nagencies: {b: {label_max: TLP:GREEN}}\n");
    const struct talk_id held = talk_say(world, C, "add", report, "--readers --text 'Not for b'");
    talk_has(list_at(world, C, report), "\"readers\":\"held\"");
    members_policy_set(world, A, "version: 1\n");
    talk_say(world, A, "add", held, "--readers --text 'Noted by the author'");
    assert_true(world_holds(world, B, "Noted by the author"));
    assert_false(world_holds(world, B, "Not for b") || world_holds(world, B, held.text));
    world_close(world);
}

static void author_says_no(void **state) {
    (void)state;
    struct world *world = circle_open(3, 3);
    const struct talk_id report = talk_report(world, "--tlp green --to group:ring");
    world_must(world, A, "publish %s --tlp green --to group:ring --private-comments",
               world_file(world, "1.txt", "quiet.example\n"));
    world_must(world, A, "publish %s --tlp green --to group:ring --edition daily", world_file(world, "2.txt", "listed.example\n"));
    world_refused(world, B, "no part of a publication", "comment close %s", talk_say(world, B, "add", report, "--text x").text);
    world_must(world, A, "comment close %s", report.text);
    const char *cases[][2] = {{"quiet.example", "closed"}, {"sound.example", "closed"}, {"listed.example", "earlier"}};
    for (size_t i = 0; i < 3; i++) {
        const struct talk_id about = talk_id_of(world, B, cases[i][0]);
        talk_say(world, B, "add", about, "--readers --text 'For all'");
        assert_string_equal(talk_id_in(list_at(world, B, about), "readers").text, cases[i][1]);
        talk_has(list_at(world, A, about), "For all");
    }
    assert_false(world_holds(world, C, "For all"));

    world_must(world, A, "group create dark --hidden");
    world_must(world, A, "group add dark b c");
    world_run(world, TALK_SETTLE);
    world_publish(world, A, "dark.example", "amber", "group:dark");
    world_publish(world, A, "named.example", "amber", "b,c");
    world_run(world, TALK_SETTLE);
    for (size_t node = A; node <= B; node++)
        world_refused(world, node, "hidden group", "comment add dark.example --readers --text x");
    world_refused(world, B, "your group", "comment add named.example --readers --text x");
    world_close(world);
}

/* d knows the report's id, and writes a comment by hand: to the author, and to a reader. */
static void stranger_is_not_heard(void **state) {
    (void)state;
    struct world *world = circle_open(4, 4);
    const struct talk_id report = talk_report(world, "--tlp green --to 'group:ring - d'");
    const struct talk_id comment = talk_say(world, B, "add", report, "--readers --text Honest");
    world_publish(world, A, "other.example", "green", "d");
    world_run(world, TALK_SETTLE);
    talk_say(world, D, "add", talk_id_of(world, D, "other.example"), "--text First"); /* the next one is looked at after a pause */
    char text[4096];
    talk_forge(text, sizeof text, world, B, comment);
    world_must(world, D, "publish %s --tlp green --to 'group:ring - b'", world_file(world, "note.json", text));
    world_run(world, SECOND / 4);
    world_stop(world, D); /* or its node would recall a comment on what it lacks */
    world_run(world, MINUTE);
    assert_true(world_holds(world, A, "Forged") && world_holds(world, C, "Forged"));
    assert_false(world_holds(world, B, "Forged"));
    for (size_t node = A; node <= C; node++) {
        talk_lacks(list_at(world, node, report), "Forged");
        talk_has(world_said(world), "Honest");
        talk_lacks(world_must(world, node, "news --json"), "Forged");
    }
    world_close(world);
}

/* The comment waits while no node of the author runs. d has joined meanwhile, and b's policy has not judged it. */
static void sibling_passes_it_on(void **state) {
    (void)state;
    struct world *world = world_open(4, 5);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_must(world, A, "group create ring --history all");
    world_must(world, A, "group add ring b c");
    world_run(world, MINUTE);
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    world_stop(world, second);
    world_cut(world, A, B);
    world_cut(world, C, B);
    world_cut(world, D, B);
    talk_say(world, B, "add", report, "--readers --text 'Late words'");
    talk_has(list_at(world, B, report), "\"readers\":\"waits\"");
    world_must(world, A, "group add ring d");
    world_start(world, second);
    world_cut(world, second, B);
    world_run(world, MINUTE);
    world_stop(world, A);
    world_heal(world, second, B);
    world_run(world, 8 * MINUTE);
    talk_has(list_at(world, C, report), "Late words");
    talk_has(list_at(world, B, report), "\"readers\":\"passed\"");
    assert_true(world_finds(world, D, "sound.example") && !world_holds(world, D, "Late words"));
    world_close(world);
}

/* d gets the report as history. c is expelled, and the group closed. */
static void readers_come_and_go(void **state) {
    (void)state;
    struct world *world = world_open(4, 7);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_run(world, MINUTE);
    world_must(world, A, "group create ring --history all");
    world_must(world, A, "group add ring b c");
    world_run(world, TALK_SETTLE);
    world_publish(world, A, "first.example", "amber", "group:ring");
    world_run(world, TALK_SETTLE);
    const struct talk_id about = talk_id_of(world, B, "first.example");
    talk_say(world, B, "add", about, "--readers --text 'Before d'");
    world_must(world, A, "group add ring d");
    world_run(world, MINUTE);
    talk_say(world, D, "add", about, "--readers --text 'From d'");
    talk_say(world, B, "add", about, "--readers --text 'After d'");
    talk_has(list_at(world, C, about), "From d");
    talk_has(list_at(world, D, about), "After d");
    assert_false(world_holds(world, D, "Before d"));
    talk_has(list_at(world, second, about), "After d");
    talk_has(world_said(world), "From d");
    talk_lacks(world_said(world), "\"waits\"");

    world_must(world, A, "group remove ring c");
    world_run(world, TALK_SETTLE);
    talk_say(world, B, "add", about, "--readers --text 'Without c'");
    talk_has(list_at(world, D, about), "Without c");
    assert_false(world_holds(world, C, "Without c"));
    world_refused(world, C, "your group", "comment add %s --readers --text x", about.text);

    world_must(world, A, "group close ring");
    world_run(world, 2 * MINUTE);
    for (size_t node = A; node <= second; node++) assert_false(world_holds(world, node, "From d"));
    world_close(world);
}

static void expelled_writer_is_not_heard(void **state) {
    (void)state;
    struct world *world = circle_open(3, 9);
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    talk_say(world, C, "add", report, "--readers --text 'In time'");
    world_cut(world, A, C);
    world_cut(world, B, C);
    world_must(world, A, "group remove ring c");
    talk_say(world, C, "add", report, "--readers --text 'Too late'");
    world_heal(world, A, C);
    world_run(world, 2 * MINUTE);
    assert_true(world_holds(world, A, "Too late") && !world_holds(world, B, "Too late"));
    talk_has(list_at(world, A, report), "In time");
    talk_lacks(world_said(world), "Too late");
    talk_lacks(world_must(world, A, "news --json"), "Too late");
    world_close(world);
}

static void recall_needs_no_author(void **state) {
    (void)state;
    struct world *world = circle_open(3, 8);
    const struct talk_id report = talk_report(world, "--tlp amber --to group:ring");
    const struct talk_id comment = talk_say(world, B, "add", report, "--readers --text Rash");
    talk_has(list_at(world, C, report), "Rash");
    world_stop(world, A);
    world_must(world, B, "recall %s --reason mistaken", comment.text);
    world_run(world, MINUTE);
    talk_lacks(list_at(world, C, report), "Rash");
    talk_lacks(world_must(world, C, "news --json"), "Rash");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(readers_hear_each_other), world_test(one_refusal_leaves_the_author), world_test(author_says_no),
        world_test(stranger_is_not_heard),   world_test(sibling_passes_it_on),          world_test(readers_come_and_go),
        world_test(recall_needs_no_author),  world_test(expelled_writer_is_not_heard),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
