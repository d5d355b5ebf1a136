/* Comments, proposals, follow-up requests, and the news that each user has until it is read. */
#include "node/base/dir.h"
#include "node/apps/discussions/engine/news/news.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (4 * SECOND)

struct id {
    char text[160];
};

static struct id id_in(const char *json, const char *key) {
    struct id id;
    char start[32];
    snprintf(start, sizeof start, "\"%s\":\"", key);
    assert_non_null(strstr(json, start));
    assert_int_equal(sscanf(strstr(json, start) + strlen(start), "%159[^\"]", id.text), 1);
    return id;
}

static struct id id_of(struct world *world, size_t node, const char *value) {
    struct id id;
    snprintf(id.text, sizeof id.text, "%s", world_id(world, node, value));
    return id;
}

static void has(const char *text, const char *part) {
    if (!strstr(text, part)) fail_msg("no '%s' in %s", part, text);
}

static void lacks(const char *text, const char *part) {
    if (strstr(text, part)) fail_msg("'%s' in %s", part, text);
}

static const char *news_at(struct world *world, size_t node) { return world_must(world, node, "news --json"); }

/* None but that a report, or a part that was objected to, has come or gone. */
static void no_news(struct world *world, size_t node) {
    for (const char *at = news_at(world, node); (at = strstr(at, "\"kind\":")); at++)
        has("report recalled heeded", id_in(at, "kind").text);
}

/* a publishes a report with two values. Returns the report's id. */
static struct id report_publish(struct world *world, const char *how) {
    world_must(world, A, "publish %s --title Harbour %s", world_file(world, "values.txt", "typo.example\nsound.example\n"), how);
    world_run(world, SETTLE);
    return id_in(world_must(world, A, "publication list --json"), "cover");
}

static struct id say(struct world *world, size_t node, const char *verb, struct id about, const char *options) {
    const struct id id = id_in(world_must(world, node, "comment %s %s %s --json", verb, about.text, options), "id");
    world_run(world, SETTLE);
    return id;
}

static void user_enter(struct asker *out, struct world *world, size_t node, const char *name, const char *options) {
    world_must(world, node, "user add %s %s", name, options);
    asker_of_user(out, world, node, name);
}

static const char *news_of(struct asker *user) {
    assert_int_equal(asker_do(user, "news list", "{}"), OK);
    return asker_said();
}

static bool blocks(struct world *world, size_t node, const char *value) {
    return strstr(world_must(world, node, "export rpz --tlp-max amber"), value) != NULL;
}

/* --- comments --- */

/* A comment and the reply to it stay between two of three readers, and end with the report, also at a node that was off. */
static void conversation_ends_with_its_report(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    const struct id report = report_publish(world, "--tlp amber --to b,c");
    const struct id comment = say(world, B, "add", report, "--text 'Victim reached'");
    has(news_at(world, A), "Victim reached");
    no_news(world, B);
    say(world, A, "add", comment, "--text 'Many thanks'");
    say(world, B, "add", report, "--text 'Between us' --internal");
    has(news_at(world, B), "Many thanks");
    lacks(news_at(world, B), "Between us");
    has(world_must(world, B, "comment list %s", report.text), "Between us");
    has(world_must(world, A, "comment list %s", report.text), "Many thanks");
    assert_false(world_holds(world, A, "Between us"));
    assert_false(world_holds(world, C, "Victim reached") || world_holds(world, C, "Many thanks"));
    no_news(world, C);
    has(world_must(world, B, "export stix --tlp-max amber"), "Many thanks");
    lacks(world_said(world), "Between us");

    world_stop(world, B);
    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, SETTLE);
    no_news(world, A);
    world_start(world, B);
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) {
        assert_false(world_holds(world, node, "Victim reached") || world_holds(world, node, "Many thanks"));
        assert_false(world_holds(world, node, "Between us"));
        assert_int_equal(remarks_of(world->nodes[node].engine)->rows.count, 0);
    }
    world_close(world);
}

/* Neither proposal blocks anything before it is accepted. Afterwards both values belong to the publication. */
static void proposals_are_accepted(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    const struct id report = report_publish(world, "--tlp amber --to b,c --pap green");
    const struct id dispute = say(world, B, "dispute", id_of(world, B, "typo.example"), "--value 'RIGHT[.]example' --text Slip");
    const struct id proposal = say(world, B, "propose", report, "--value further.example --text 'Same server'");
    say(world, C, "dispute", id_of(world, C, "typo.example"), "--value other.example --text 'Or this'");
    lacks(world_must(world, A, "comment list %s", report.text), "written before");
    has(world_must(world, A, "get %s --json", proposal.text), "PAP:GREEN");
    for (size_t node = A; node <= B; node++)
        assert_true(blocks(world, node, "typo.example") == (node == A) && !blocks(world, node, "right.example") &&
                    !blocks(world, node, "further.example"));
    world_refused(world, B, "only the author", "comment accept %s", dispute.text);
    world_must(world, A, "comment accept %s", dispute.text);
    world_must(world, A, "comment accept %s", proposal.text);
    world_refused(world, A, "accepted already", "comment accept %s", proposal.text);
    world_run(world, SETTLE);
    assert_true(!blocks(world, C, "typo.example") && blocks(world, C, "right.example") && blocks(world, C, "further.example"));
    const struct id further = id_of(world, C, "further.example");
    has(world_must(world, C, "get %s", report.text), further.text);
    has(news_at(world, B), "\"accepted\"");
    has(news_at(world, C), "\"corrected\"");
    lacks(news_at(world, C), "\"b\"");
    lacks(world_must(world, B, "comment list %s --json", report.text), "\"accepted\":false");
    lacks(world_must(world, A, "comment list %s", report.text), "disputes");
    has(world_said(world), "written before the object was corrected");

    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++) {
        assert_false(world_holds(world, node, "further.example") || world_holds(world, node, "right.example"));
        no_news(world, node);
    }
    world_close(world);
}

static void bad_comments_are_refused(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    const struct id report = report_publish(world, "--tlp green --to b");
    world_publish(world, C, "secret.example", "red", "b");
    world_run(world, SETTLE);
    world_refused(world, B, "TLP:RED", "comment propose %s --value secret.example --text x", report.text);
    world_refused(world, B, "there already", "comment propose %s --value sound.example --text x", report.text);
    world_refused(world, B, "single value", "comment dispute %s --value a.example --text x", report.text);
    assert_int_not_equal(world_ask(world, B, "comment propose %s --value 'no value' --text x", report.text), 0);
    assert_int_not_equal(world_ask(world, B, "comment add %s --text ' '", report.text), 0);
    assert_int_equal(world_ask(world, C, "comment add %s --text x", report.text), 1);

    const char *policy = "version: 1\nagencies: {a: {label_max: TLP:CLEAR}}\n";
    assert_int_equal(dir_write(world_dir(world, B), "policy.yaml", bytes_of_text(policy), 0600), OK);
    world_stop(world, B);
    world_start(world, B);
    world_run(world, SETTLE);
    world_refused(world, B, "reader.label", "comment add %s --text x", report.text);
    assert_int_equal(world_ask(world, B, "comment add %s --dry-run", report.text), 3);
    say(world, B, "add", report, "--text x --internal");
    no_news(world, A);
    world_close(world);
}

/* A comment keeps its group for the agency's users, but no other member gets it, and no newcomer with the group's history. */
static void group_gets_no_comment(void **state) {
    (void)state;
    struct world *world = world_open(4, 4);
    struct asker outsider;
    world_must(world, A, "group create open --history all");
    world_must(world, A, "group add open b c");
    world_must(world, A, "group create dark --hidden");
    world_must(world, A, "group add dark b c");
    world_run(world, SETTLE);
    const struct id report = report_publish(world, "--tlp amber --to group:open");
    say(world, A, "add", say(world, B, "add", report, "--text 'For the author'"), "--text 'For the reader'");
    say(world, A, "add", report, "--text 'For colleagues'");
    user_enter(&outsider, world, A, "otto", "--role analyst --groups none");
    lacks(news_of(&outsider), "For ");
    asker_close(&outsider);
    world_publish(world, A, "dark.example", "amber", "group:dark");
    world_must(world, A, "group add open d");
    world_run(world, MINUTE);
    const struct id dark = id_of(world, B, "dark.example");
    world_refused(world, B, "hidden group", "comment add %s --text x", dark.text);
    say(world, A, "add", dark, "--text 'For the admin'");
    say(world, B, "add", dark, "--text 'For the member' --internal");
    assert_true(world_finds(world, D, "sound.example") && world_holds(world, B, "For the reader"));
    assert_false(world_holds(world, C, "For ") || world_holds(world, D, "For "));
    assert_false(world_holds(world, B, "For colleagues") || world_holds(world, B, "For the admin"));
    assert_false(world_holds(world, A, "For the member"));
    world_close(world);
}

static void stricter_label_ends_a_comment(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    world_publish(world, A, "rising.example", "green", "b");
    world_run(world, SETTLE);
    say(world, B, "add", id_of(world, B, "rising.example"), "--text 'Seen here'");
    world_stop(world, B);
    world_publish(world, A, "rising.example", "red", "b");
    world_run(world, SETTLE);
    lacks(world_must(world, A, "comment list rising.example"), "Seen here");
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "rising.example"));
    assert_false(world_holds(world, A, "Seen here"));
    /* That is no report which b has taken back. */
    world_publish(world, B, "theirs.example", "green", "a");
    world_run(world, MINUTE);
    lacks(world_must(world, A, "source b"), "recalled");
    world_close(world);
}

/* The analyst's notes take each stricter label, at author and reader, and no version with a milder one is left. */
static void internal_comment_follows_its_label(void **state) {
    (void)state;
    struct world *world = world_open(2, 12);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_must(world, A, "group create net");
    world_must(world, A, "group add net b");
    world_run(world, MINUTE);
    world_publish(world, A, "rising.example", "green", "group:net");
    world_run(world, SETTLE);
    const struct id object = id_of(world, B, "rising.example");
    const struct id notes[] = {say(world, A, "add", object, "--text 'Our note' --internal"),
                               say(world, B, "add", object, "--text 'Our note' --internal")};
    world_must(world, B, "news read --all");
    const char *labels[][2] = {{"amber", "TLP:AMBER"}, {"red", "TLP:RED"}};
    for (size_t i = 0; i < 2; i++) {
        world_publish(world, A, "rising.example", labels[i][0], i == 0 ? "group:net" : "b");
        world_run(world, 20 * SECOND);
        for (size_t node = A; node <= second; node++) {
            has(world_must(world, node, "comment list %s --json", object.text), "Our note");
            has(world_said(world), labels[i][1]);
            has(world_said(world), notes[node != A].text);
            lacks(world_said(world), notes[node == A].text);
        }
    }
    no_news(world, B);
    for (size_t node = A; node <= second; node++) {
        const struct stored_versions stored = stored_versions(world->nodes[node].engine, bytes_of_text(notes[node != A].text));
        for (size_t i = 0; i < stored.count; i++) assert_int_equal(stored.list[i].version.tlp, TLP_RED);
    }
    world_close(world);
}

/* A restriction counts like a label: a comment that went out ends, and an internal one takes it. */
static void restriction_reaches_comments(void **state) {
    (void)state;
    struct world *world = world_open(2, 13);
    world_publish(world, A, "rising.example", "green", "b");
    world_run(world, SETTLE);
    const struct id object = id_of(world, B, "rising.example");
    const struct id note = say(world, B, "add", object, "--text 'Our note' --internal");
    say(world, B, "add", object, "--text 'Seen here'");
    world_must(world, A, "publish %s --tlp green --pap red --to b", world_file(world, "red.txt", "rising.example\n"));
    world_run(world, 20 * SECOND);
    assert_false(world_holds(world, A, "Seen here") || world_holds(world, B, "Seen here"));
    has(world_must(world, B, "get %s --json", note.text), "PAP:RED");
    world_close(world);
}

/* No node waits for the writer of a comment, who may never hear of its object's end. */
static void partners_comment_ends_here(void **state) {
    (void)state;
    struct world *world = world_open(3, 14);
    const struct id report = report_publish(world, "--tlp amber --to b,c");
    const struct id typo = id_of(world, B, "typo.example");
    say(world, A, "add", say(world, B, "add", typo, "--text 'Whose is it?'"), "--text 'The suspect has it'");
    const struct id comment = say(world, C, "add", report, "--text 'Victim reached'");
    world_must(world, B, "ledger erase typo.example --reason order");
    world_run(world, SETTLE);
    assert_false(world_holds(world, B, "The suspect"));
    assert_true(world_holds(world, A, "The suspect") && world_holds(world, A, "Victim reached"));

    world_cut(world, A, C);
    world_cut(world, B, C);
    world_must(world, A, "publication recall %s --reason over", report.text);
    say(world, C, "add", report, "--text 'Too late'");
    world_stop(world, C);
    assert_false(world_holds(world, A, "Victim reached"));
    world_heal(world, A, C);
    world_start(world, C);
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "Too late") || world_holds(world, C, "Victim reached"));
    world_must(world, C, "recall status %s", comment.text);
    world_must(world, A, "verify --with c");
    world_close(world);
}

/* A part that stays with another publication is recalled and sent again. Its comments stay. */
static void shared_part_keeps_comments(void **state) {
    (void)state;
    struct world *world = world_open(3, 15);
    const struct id report = report_publish(world, "--tlp amber --to b,c");
    world_publish(world, A, "sound.example", "amber", "b");
    world_run(world, SETTLE);
    const struct id part = id_of(world, B, "sound.example");
    say(world, B, "add", part, "--text 'Still here'");
    say(world, A, "add", say(world, C, "add", part, "--text Why"), "--text 'For c'");
    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, MINUTE);
    has(world_must(world, A, "comment list %s", part.text), "Still here");
    assert_false(world_holds(world, C, "For c"));
    world_close(world);
}

static void comment_is_no_publication(void **state) {
    (void)state;
    struct world *world = world_open(3, 16);
    const struct id report = report_publish(world, "--tlp green --to b");
    say(world, B, "add", report, "--text 'Victim reached'");
    const struct id note = say(world, B, "add", report, "--text 'Between us' --internal");
    has(world_must(world, B, "publication list --json"), "\"publications\":[]");
    has(world_must(world, A, "publication list --received --json"), "\"publications\":[]");
    /* Nor does a script that publishes what it has read make one of it. */
    const char *file = world_file(world, "note.json", world_must(world, B, "get %s", note.text));
    assert_int_not_equal(world_ask(world, B, "publish %s --tlp green --to c", file), 0);
    assert_int_not_equal(world_ask(world, B, "share %s --to c", note.text), 0);
    world_run(world, SETTLE);
    assert_false(world_holds(world, C, "Between us"));
    world_close(world);
}

/* Words that were written under TLP:AMBER keep it, whatever the object's label becomes. */
static void milder_label_frees_no_comment(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    struct asker gerd;
    world_publish(world, A, "falling.example", "amber", "b");
    world_run(world, SETTLE);
    say(world, B, "add", id_of(world, B, "falling.example"), "--text 'Our victim'");
    world_must(world, A, "publish %s --tlp green --to b --own-source ours", world_file(world, "green.txt", "falling.example\n"));
    world_run(world, 20 * SECOND);
    user_enter(&gerd, world, A, "gerd", "--role analyst --max-label green");
    has(news_at(world, A), "Our victim");
    lacks(news_of(&gerd), "Our victim");
    assert_int_equal(asker_do(&gerd, "comment list", "{\"id\":\"%s\"}", id_of(world, A, "falling.example").text), OK);
    has(asker_said(), "comments=[]");
    asker_close(&gerd);
    world_close(world);
}

/* A second node knows what was read at the first, and recalls the comment when the first is gone. */
static void sibling_takes_over(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_run(world, MINUTE);
    const struct id report = report_publish(world, "--tlp amber --to b");
    say(world, A, "add", say(world, B, "add", report, "--text 'From the first'"), "--text 'To both'");
    has(news_at(world, second), "To both");
    world_must(world, B, "news read --all");
    world_run(world, SETTLE);
    no_news(world, second);
    world_stop(world, B);
    world_must(world, A, "publication recall %s --reason over", report.text);
    world_run(world, MINUTE);
    assert_false(world_holds(world, second, "From the first"));
    world_start(world, B);
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "From the first") || world_holds(world, B, "From the first"));
    world_close(world);
}

/* --- news --- */

static struct id request_send(struct world *world, const char *options) {
    const struct id id = id_in(world_must(world, A, "request send --to b --kind context %s --json", options), "id");
    world_run(world, SETTLE);
    return id;
}

/* Each user reads for herself, for good. One below the label has nothing, and none of it is a matter. */
static void news_is_personal(void **state) {
    (void)state;
    struct world *world = world_open(3, 6);
    struct asker anna, bert, gerd, rita;
    user_enter(&anna, world, A, "anna", "--role analyst");
    user_enter(&bert, world, A, "bert", "--role analyst");
    user_enter(&gerd, world, A, "gerd", "--role analyst --max-label green");
    user_enter(&rita, world, A, "rita", "--role reader");
    world_publish(world, A, "ours.example", "amber", "b");
    world_publish(world, B, "theirs.example", "amber", "a");
    const struct id request = request_send(world, "--text 'Whose server?'");
    const struct id ours = id_of(world, B, "ours.example"), theirs = id_of(world, A, "theirs.example");
    world_must(world, A, "permission ask %s --to c", theirs.text);
    world_must(world, B, "request extend %s --by 2d --reason Holidays", request.text);
    world_run(world, SETTLE);
    has(news_of(&anna), "Holidays");
    world_must(world, B, "request answer %s --text 'A reseller'", request.text);
    world_must(world, B, "permission grant %s", theirs.text);
    world_must(world, B, "sighting %s --false-positive", ours.text);
    world_run(world, SETTLE);
    has(news_of(&anna), "A reseller");
    has(asker_said(), "granted");
    has(asker_said(), "false-positive");
    lacks(asker_said(), "Holidays");
    lacks(news_of(&rita), "A reseller");
    has(asker_said(), "false-positive");
    assert_int_equal(asker_do(&gerd, "news count", "{}"), OK);
    has(asker_said(), "=[]");
    lacks(world_must(world, A, "matter --json"), "\"request\"");

    assert_int_equal(asker_do(&anna, "news read", "{\"ids\":[\"%s\"]}", request.text), OK);
    lacks(news_of(&anna), "A reseller");
    has(asker_said(), "granted");
    has(news_of(&bert), "A reseller");
    struct asker *all[] = {&anna, &bert, &gerd, &rita};
    for (size_t i = 0; i < 4; i++) asker_close(all[i]);
    world_must(world, A, "news read --all");
    world_must(world, B, "sighting %s --false-positive", ours.text);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, SETTLE);
    no_news(world, A);
    world_close(world);
}

/* A permission for a report with its parts is one piece of news, under the report's name. */
static void whole_permission_is_one(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    const struct id report = report_publish(world, "--tlp amber --to b");
    world_must(world, B, "news read --all");
    world_must(world, B, "permission ask %s --to c --whole", report.text);
    world_run(world, SETTLE);
    world_must(world, A, "permission grant %s --whole", report.text);
    world_run(world, SETTLE);
    has(news_at(world, B), "\"title\":\"Harbour\"");
    has(world_must(world, B, "news read --all --json"), "\"read\":1");
    no_news(world, B);
    world_close(world);
}

/* News that a user may not see stays unread for 90 days, and does not hide the older news that she may see. */
static void stricter_news_hides_no_other(void **state) {
    (void)state;
    struct world *world = world_open(2, 17);
    struct buf notes = {0};
    struct asker gerd;
    const struct id report = report_publish(world, "--tlp green --to b");
    say(world, B, "add", report, "--text 'For everybody'");
    struct comment comment = {.about = bytes_of_text(report.text), .text = bytes_of_text("Stricter"), .addressed = true};
    memcpy(comment.author, world->nodes[A].engine->agency_id, AGENCY_ID_BYTES);
    memcpy(comment.to, comment.author, AGENCY_ID_BYTES);
    for (unsigned i = 0; i < NEWS_LOOKED_MAX; i++) {
        char id[64];
        snprintf(id, sizeof id, "note--00000000-0000-4000-8000-%012u", i);
        comment_write(&notes, &comment, id, world_now_ms(world));
        buf_put_u8(&notes, '\n');
    }
    buf_put_u8(&notes, 0);
    world_must(world, B, "publish %s --tlp amber --to a", world_file(world, "notes.json", (const char *)notes.data));
    buf_free(&notes);
    world_run(world, SETTLE);
    user_enter(&gerd, world, A, "gerd", "--role analyst --max-label green");
    has(news_of(&gerd), "For everybody");
    lacks(asker_said(), "Stricter");
    has(world_must(world, A, "news read --all"), "There is older news");
    asker_close(&gerd);
    world_close(world);
}

/* The inbox stops counting a long list, and says so. */
static void inbox_reads_no_long_list(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    struct buf list = {0};
    struct asker anna;
    for (unsigned i = 0; i < 14000; i++) buf_put_format(&list, "v%u.example\n", i);
    buf_put_u8(&list, 0);
    world_must(world, B, "publish %s --tlp green --to a", world_file(world, "list.txt", (const char *)list.data));
    buf_free(&list);
    world_run(world, SETTLE);
    user_enter(&anna, world, A, "anna", "--role reader");
    assert_int_equal(asker_do(&anna, "publication list", "{\"side\":\"glance\"}"), OK);
    has(asker_said(), "rough");
    lacks(asker_said(), "14000");
    assert_int_equal(asker_do(&anna, "publication list", "{\"side\":\"received\"}"), OK);
    has(asker_said(), "14000");
    asker_close(&anna);
    world_close(world);
}

/* --- requests --- */

/* A follow-up takes the subject and the label. A comment on a request goes to its other side, and ends with it. */
static void request_is_followed_up(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    char options[240];
    const struct id first = request_send(world, "--about harbour.example --text 'Whose?' --tlp amber+strict");
    snprintf(options, sizeof options, "--follows %s --text 'Since when?'", first.text);
    world_refused(world, A, "same agency", "request send --to c --kind context %s", options);
    const struct id second = request_send(world, options);
    const char *shown = world_must(world, B, "request show %s --json", second.text);
    has(shown, first.text);
    has(shown, "harbour.example");
    has(shown, "TLP:AMBER+STRICT");

    say(world, B, "add", first, "--text 'Which port?'");
    has(news_at(world, A), "Which port?");
    has(news_at(world, A), first.text);
    world_must(world, A, "recall %s --reason over", first.text);
    world_run(world, 20 * SECOND);
    assert_false(world_holds(world, A, "Which port?") || world_holds(world, B, "Which port?"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(conversation_ends_with_its_report),
        world_test(proposals_are_accepted),
        world_test(bad_comments_are_refused),
        world_test(group_gets_no_comment),
        world_test(stricter_label_ends_a_comment),
        world_test(internal_comment_follows_its_label),
        world_test(restriction_reaches_comments),
        world_test(partners_comment_ends_here),
        world_test(shared_part_keeps_comments),
        world_test(comment_is_no_publication),
        world_test(milder_label_frees_no_comment),
        world_test(sibling_takes_over),
        world_test(news_is_personal),
        world_test(whole_permission_is_one),
        world_test(stricter_news_hides_no_other),
        world_test(inbox_reads_no_long_list),
        world_test(request_is_followed_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
