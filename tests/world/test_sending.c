/* Whatever a person sends to a partner passes one check against the stored objects (node/engine/sharing/publish/stricter.h). */
#include "node/control/bodies.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE   (4 * SECOND)
#define SECRET   "quiet-relay.example.org"
#define CONFINED "is held here only as TLP:AMBER of b"

/* b has sent SECRET to a under this label. c has sent an indicator and a request, and is in a's group "ops". */
static struct world *scene(uint64_t seed, const char *label, char request[static 40]) {
    char how[64];
    struct world *world = world_open(3, seed);
    snprintf(how, sizeof how, "--tlp %s --to a", label);
    said_publish(world, B, (struct said){1, SECRET, .how = how});
    said_publish(world, C, (struct said){2, "open.example", .how = "--tlp amber --to a"});
    world_must(world, A, "group create ops");
    world_must(world, A, "group add ops c");
    world_must(world, C, "request send --to a --kind context --about open.example --json");
    snprintf(request, 40, "%s", police_string(world, "id"));
    world_run(world, SETTLE);
    world_must(world, C, "group join ops");
    world_run(world, SETTLE);
    return world;
}

/* Each sends SECRET to c under TLP:AMBER. REQUEST stands for the id of c's request. */
static const char *const doors[] = {
    "request send --to c --kind context --about " SECRET,
    "request send --to c --kind context --text 'Seen quiet-relay[.]example[.]org lately?'",
    "request send --to c --kind context --text 'Who runs hxxps://quiet-relay[.]example[.]org/login?'",
    "request send --to c --kind context --text 'Who is admin@" SECRET "?'",
    "alert send --to c --tlp amber --kind warning --text careful --about " SECRET,
    "alert send --to c --tlp amber --kind warning --text 'Block " SECRET ".'",
    "group task ops --text 'Seize " SECRET "'",
    "comment add indicator--6b1d7c30-52e4-4a9f-8d17-000000000002 --text 'Same host as " SECRET "'",
    "comment propose indicator--6b1d7c30-52e4-4a9f-8d17-000000000002 --text also --value " SECRET,
    "request extend REQUEST --by 1d --reason 'we look at " SECRET "'",
    "request answer REQUEST --partly --text 'It talks to " SECRET "'",
    "request answer REQUEST --purpose defence --text 'It talks to " SECRET "'",
};
#define DOORS countof(doors)

static const char *line_of(size_t door, const char *request) {
    static char line[400];
    const char *at = strstr(doors[door], "REQUEST");
    if (!at) return doors[door];
    snprintf(line, sizeof line, "%.*s%s%s", (int)(at - doors[door]), doors[door], request, at + strlen("REQUEST"));
    return line;
}

static bool told(struct world *world, const char *text) {
    return strstr(world_said(world), text) || strstr(world_blamed(world), text);
}

static size_t ledger_rows(struct world *world, const char *text) {
    size_t count = 0;
    for (const char *at = world_must(world, A, "ledger show --json"); (at = strstr(at, text)) != NULL; at++) count++;
    return count;
}

static void every_message_needs_a_source_for_a_stricter_value(void **state) {
    char request[40];
    struct world *world = scene(1, "red", request);
    (void)state;
    for (size_t i = 0; i < DOORS; i++) {
        const int code = world_ask(world, A, "%s", line_of(i, request));
        if (code == 0 || !told(world, "derived.held"))
            fail_msg("%s: exit %d: %s%s", doors[i], code, world_said(world), world_blamed(world));
    }
    world_run(world, SETTLE);
    assert_false(world_holds(world, C, "quiet-relay"));
    for (size_t i = 0; i < DOORS; i++) {
        world_must(world, A, "%s --own-source 'our tap saw " SECRET "'", line_of(i, request));
        talk_has(world_blamed(world), "your own source frees " SECRET " (TLP:");
        world_run(world, SETTLE);
        assert_int_equal(ledger_rows(world, "\"about\":\"our tap saw"), i + 1);
    }
    assert_true(world_holds(world, C, SECRET));
    world_close(world);
}

static void a_message_names_no_stricter_object_of_another_partner(void **state) {
    char request[40];
    struct world *world = scene(2, "red", request);
    (void)state;
    world_refused(world, A, "derived.reference", "request send --to c --kind context --about %s --own-source ours", said_id(1));
    world_refused(world, A, "derived.reference", "request send --to c --kind context --text 'See %s.'", said_id(1));
    world_refused(world, A, "derived.reference", "comment add %s --text '%s'", request, said_id(1));
    world_must(world, A, "comment add %s --internal --text 'Like " SECRET "'", said_id(2));
    world_close(world);
}

static void the_reason_of_a_correction_is_checked(void **state) {
    char request[40];
    struct world *world = scene(11, "red", request);
    (void)state;
    said_publish(world, A, (struct said){3, "decoy.example", .how = "--tlp green --to c"});
    world_refused(world, A, "stored here under TLP:RED",
                  "correct decoy.example --set confidence=10 --reason 'it fronts " SECRET "'");
    world_run(world, SETTLE);
    assert_false(world_holds(world, C, SECRET));
    world_must(world, A,
               "correct decoy.example --set confidence=10 --reason 'it fronts " SECRET "' --own-source 'our tap saw " SECRET "'");
    talk_has(world_blamed(world), "your own source frees " SECRET " (TLP:");
    world_run(world, SETTLE);
    assert_true(world_holds(world, C, SECRET));
    world_close(world);
}

static void what_the_recipient_has_sent_goes_back_to_it(void **state) {
    char request[40];
    struct world *world = scene(3, "red", request);
    (void)state;
    world_must(world, A, "request send --to b --kind context --tlp green --about " SECRET);
    world_must(world, A, "request send --to b --kind context --tlp green --about %s", said_id(1));
    world_must(world, A, "alert send --to b --tlp green --kind warning --text 'It is " SECRET "' --about " SECRET);
    world_must(world, A, "sighting %s --seen", said_id(1));
    assert_int_not_equal(world_ask(world, A, "alert send --to b,c --tlp green --kind warning --text 'It is " SECRET "'"), 0);
    /* As an indicator it would reach a's own tools under the weaker label. */
    assert_int_not_equal(world_ask(world, A, "publish %s --tlp green --to b", world_file(world, "list", SECRET "\n")), 0);
    world_must(world, C, "request send --to a --kind context --about " SECRET " --json");
    snprintf(request, sizeof request, "%s", police_string(world, "id"));
    world_run(world, SETTLE);
    world_must(world, A, "comment add %s --text 'Why " SECRET "?'", request);
    world_must(world, A, "request answer %s --partly --text 'We do not comment on " SECRET "'", request);
    world_must(world, A, "request answer %s --purpose defence --text 'Nothing on " SECRET "'", request);
    assert_int_equal(ledger_rows(world, "own source"), 0);
    world_close(world);
}

static void a_partners_amber_value_stays_with_its_audience(void **state) {
    char request[40];
    struct world *world = scene(4, "amber", request);
    (void)state;
    for (size_t i = 0; i < DOORS; i++) world_refused(world, A, CONFINED, "%s", line_of(i, request));
    world_must(world, A, "request send --to b --kind context --about " SECRET);
    /* Sending it back to its author does not make it this agency's own. */
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "back", SECRET "\nhttps://" SECRET "/a\n"));
    world_run(world, SETTLE);
    world_refused(world, A, CONFINED, "publish %s --tlp amber --to c", world_file(world, "link", "https://" SECRET "/a\n"));
    world_refused(world, A, CONFINED, "publish %s --tlp red --to c", world_file(world, "list", "ours.example\n" SECRET "\n"));
    world_run(world, SETTLE);
    assert_true(world_finds(world, C, "ours.example"));
    assert_false(world_holds(world, C, "quiet-relay"));
    world_must(world, A, "publish %s --tlp amber --to c --own-source tap", world_file(world, "list", SECRET "\n"));
    world_run(world, SETTLE);
    assert_true(world_finds(world, C, SECRET));
    /* Now it is no longer only a partner's. */
    world_must(world, A, "request send --to c --kind context --about " SECRET);
    world_close(world);
}

static void a_permission_lets_the_value_go(void **state) {
    char request[40];
    struct world *world = scene(12, "amber", request);
    (void)state;
    world_must(world, B, "permission grant %s --for a --to c", said_id(1));
    world_run(world, SETTLE);
    world_must(world, A, "request send --to c --kind context --about " SECRET);
    world_refused(world, A, "stored here under TLP:AMBER", "request send --to c --kind context --tlp green --about " SECRET);
    world_close(world);
}

static void every_field_of_an_object_is_judged(void **state) {
    static const char *const members[] = {
        "\"description\":\"Beacons to QUIET-RELAY.example.org, daily\"",
        "\"description\":\"first line\\nquiet-relay\\u002eexample.org\"",
        "\"description\":\"quiet-relay [dot] example [dot] org\"",
        "\"labels\":[\"mail.quiet-relay(.)example(.)org\"]",
        "\"external_references\":[{\"source_name\":\"s\",\"url\":\"https://go.example/?u=quiet-relay%2Eexample%2Eorg\"}]",
        ("\"x_hosts\":{\"" SECRET "\":1}"),
        "\"x_file\":{\"payload_bin\":\"c2VlIHF1aWV0LXJlbGF5LmV4YW1wbGUub3JnCg==\"}",
        "\"description\":\"Beacons to other-quiet-relay.example.org\"", /* another name */
    };
    const size_t count = countof(members);
    char request[40], text[700];
    struct world *world = scene(13, "red", request);
    (void)state;
    for (size_t i = 0; i < count; i++) {
        snprintf(text, sizeof text,
                 "{\"type\":\"malware\",\"spec_version\":\"2.1\",\"id\":\"malware--0c7d1e52-3b9a-4f60-8a14-%012zu\","
                 "\"created\":\"2024-01-01T00:00:00.000Z\",\"modified\":\"2024-01-01T00:00:00.000Z\",\"name\":\"Loader\","
                 "\"is_family\":true,%s}",
                 i, members[i]);
        const int code = world_ask(world, A, "publish %s --tlp red --to c", world_file(world, "object.json", text));
        if ((code != 0) != (i + 1 < count) || told(world, "derived.held") != (code != 0))
            fail_msg("%s: exit %d: %s", members[i], code, world_blamed(world));
    }
    world_refused(world, A, "derived.held", "publish %s --tlp green --to c --title 'Around " SECRET "'",
                  world_file(world, "list", "ours.example\n"));
    world_close(world);
}

static void no_partner_silences_the_others(void **state) {
    struct world *world = world_open(3, 14);
    (void)state;
    world_publish(world, A, "first-ours.example", "amber", "b");
    world_run(world, SETTLE);
    world_must(world, B, "publish %s --tlp red --to a",
               world_file(world, "list", "google.com\n1.1.1.1\nfirst-ours.example\nwell-known.example\nolder.example\n"));
    world_publish(world, C, "well-known.example", "green", "a");
    world_run(world, SETTLE);
    world_must(world, A, "trust suspend b");
    world_run(world, SETTLE);
    world_publish(world, B, "newer.example", "red", "a");
    world_run(world, SETTLE);
    assert_true(world_finds(world, A, "newer.example") && world_finds(world, A, "google.com"));
    world_must(world, A,
               "request send --to c --kind context --text 'mail.google.com, 1.1.1.1, first-ours.example, well-known.example, "
               "newer.example'");
    world_refused(world, A, "derived.held", "request send --to c --kind context --text 'And older.example?'");
    world_close(world);
}

static void an_ending_goes_without_its_reason(void **state) {
    char request[40];
    struct world *world = scene(15, "red", request);
    (void)state;
    said_publish(world, A, (struct said){3, "decoy.example", .how = "--tlp green --to c"});
    said_publish(world, A, (struct said){4, "other-decoy.example", .how = "--tlp green --to c"});
    world_run(world, SETTLE);
    world_must(world, A, "recall %s --reason 'it is " SECRET "'", said_id(3));
    world_must(world, A, "recall %s --reason 'it is plain.example'", said_id(4));
    world_must(world, A, "request refuse %s --reason 'ask about " SECRET "'", request);
    assert_true(told(world, "without its reason"));
    world_run(world, SETTLE);
    assert_false(world_finds(world, C, "decoy.example"));
    assert_non_null(strstr(world_must(world, C, "request show %s", request), "its reason was withheld"));
    (void)world_ask(world, C, "get %s", said_id(3));
    assert_true(told(world, "its reason was withheld"));
    (void)world_ask(world, C, "get %s", said_id(4));
    assert_true(told(world, "it is plain.example"));
    assert_false(world_holds(world, C, "quiet-relay"));
    world_close(world);
}

/* No code of this request knows of the judge. */
static void the_words_of_any_statement_are_judged(void **state) {
    char request[40];
    struct world *world = scene(16, "red", request);
    (void)state;
    world_refused(world, A, "derived.held", "permission ask %s --to b --reason 'b has " SECRET "'", said_id(2));
    world_must(world, A, "permission ask %s --to b --reason 'b has more'", said_id(2));
    world_must(world, A, "permission ask %s --to c --reason 'c may know " SECRET "'", said_id(1));
    world_run(world, SETTLE);
    assert_false(world_holds(world, C, "quiet-relay"));
    world_close(world);
}

static void a_person_needs_the_terms_of_personal_data(void **state) {
    struct world *world = world_open(2, 17);
    const char *path =
        world_file(world, "person.json",
                   "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"identity--0c7d1e52-3b9a-4f60-8a14-"
                   "000000000009\",\"created\":\"2024-01-01T00:00:00.000Z\",\"modified\":\"2024-01-01T00:00:00.000Z\","
                   "\"identity_class\":\"individual\",\"name\":\"Ida Sample\",\"x_date_of_birth\":\"1971-02-03\"}");
    (void)state;
    world_refused(world, A, "only with --personal", "publish %s --tlp amber --to b", path);
    world_must(world, A, "publish %s --tlp amber --to b --personal --purpose inquiry --legal-basis law --retain-until 30d", path);
    world_close(world);
}

/* A file in which the indicator of this number names SECRET. */
static const char *correction_file(struct world *world, unsigned number) {
    char text[500];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2024-01-01T00:00:00Z\","
             "\"valid_from\":\"2024-01-01T00:00:00Z\",\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '" SECRET
             "']\"}",
             said_id(number));
    return world_file(world, "right.json", text);
}

static void a_correction_needs_and_keeps_its_source_as_a_publication_does(void **state) {
    char request[40];
    struct world *world = scene(8, "amber", request);
    (void)state;
    said_publish(world, A, (struct said){3, "mistyped.example", .how = "--tlp amber --to c"});
    said_publish(world, A, (struct said){4, "misread.example", .how = "--tlp amber --to c"});
    world_run(world, SETTLE);
    world_must(world, A, "correct %s %s --reason typo --own-source 'our tap'", said_id(3), correction_file(world, 3));
    assert_int_equal(ledger_rows(world, "\"about\":\"our tap\""), 1);
    world_must(world, A, "recall %s --reason again", said_id(3));
    world_run(world, SETTLE);
    world_refused(world, A, CONFINED, "correct %s %s --reason typo", said_id(4), correction_file(world, 4));
    world_close(world);
}

static void a_value_moves_within_its_group(void **state) {
    struct world *world = members_founded(3, C, 5);
    (void)state;
    world_publish(world, B, SECRET, "amber", "group:net");
    world_run(world, SETTLE);
    world_must(world, A, "publish %s --tlp amber --to group:net", world_file(world, "list", SECRET "\n"));
    world_close(world);
}

static enum err user_asks(struct asker *user, const char *about, unsigned tlp, const char *source) {
    return asker_do(user, "request send",
                    "{\"asked\":\"c\",\"tlp\":%u,\"inquiry.kind\":2,\"inquiry.urgency\":1,\"inquiry.about\":2,"
                    "\"inquiry.about_text\":\"%s\",\"own_source\":\"%s\"}",
                    tlp, about, source);
}

static void a_user_hears_only_of_what_that_user_may_read(void **state) {
    char request[40];
    struct asker user;
    struct world *world = scene(6, "amber", request);
    (void)state;
    world_must(world, B, "group create closed");
    world_must(world, B, "group add closed a");
    world_run(world, SETTLE);
    world_must(world, A, "group join closed");
    world_run(world, SETTLE);
    world_publish(world, B, "hidden.example", "amber", "group:closed");
    world_run(world, SETTLE);
    world_must(world, A, "user add ida --role analyst --may requests --max-label amber --groups ops");
    asker_of_user(&user, world, A, "ida");
    assert_int_equal(user_asks(&user, SECRET, 2, ""), ERR_DENIED);
    assert_int_equal(user_asks(&user, SECRET, 2, "our tap"), OK);
    assert_int_equal(user_asks(&user, SECRET, 3, ""), ERR_DENIED);
    assert_int_equal(user_asks(&user, "hidden.example", 2, ""), OK);
    assert_int_equal(user_asks(&user, "hidden.example", 3, ""), OK);
    asker_close(&user);
    world_refused(world, A, CONFINED, "request send --to c --kind context --about hidden.example");
    world_close(world);
}

static void sighting_publish(struct world *world, unsigned id, unsigned count, const char *label) {
    char text[500];
    snprintf(text, sizeof text,
             "{\"type\":\"sighting\",\"spec_version\":\"2.1\",\"id\":\"sighting--0c7d1e52-3b9a-4f60-8a14-%012u\","
             "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"%s\",\"sighting_of_ref\":\"%s\",\"count\":%u}",
             id, world_date(world, 0), said_id(1), count);
    world_must(world, B, "publish %s --tlp %s --to a", world_file(world, "sighting.json", text), label);
    world_run(world, SETTLE);
}

static unsigned seen_at(struct world *world, size_t node) {
    const char *at = strstr(world_must(world, node, "get %s --json", said_id(1)), "\"seen\":");
    return at ? (unsigned)strtoul(at + strlen("\"seen\":"), NULL, 10) : 0;
}

static void a_published_sighting_counts_at_its_author(void **state) {
    struct world *world = world_open(3, 7);
    struct buf values = {0};
    struct asker user;
    (void)state;
    said_publish(world, A, (struct said){1, "watched.example", .how = "--tlp green --to-all --sightings audience"});
    sighting_publish(world, 1, 3, "green");
    assert_int_equal(seen_at(world, A), 3);
    assert_int_equal(seen_at(world, B), 3);
    assert_int_equal(seen_at(world, C), 0);
    sighting_publish(world, 1, 5, "green");
    sighting_publish(world, 2, 10, "green");
    sighting_publish(world, 3, 100, "red");
    world_must(world, B, "sighting %s --seen --count 20", said_id(1));
    world_run(world, SETTLE);
    assert_int_equal(seen_at(world, A), 135);
    world_must(world, A, "user add ida --role analyst --max-label amber");
    asker_of_user(&user, world, A, "ida");
    const struct ask_look look = {
        bytes_of_text("value"),
        observables_list(&values, &(struct observable){OBSERVABLE_DOMAIN, bytes_of_text("watched.example")}, 1)};
    assert_non_null(strstr(asker_text(&user, FRAME_ASK_LOOK, ask_look_schema(), &look), "[35,0,0,"));
    buf_free(&values);
    asker_close(&user);
    world_must(world, B, "recall sighting--0c7d1e52-3b9a-4f60-8a14-000000000001 --reason mistaken");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_start(world, A);
    assert_int_equal(seen_at(world, A), 130);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(every_message_needs_a_source_for_a_stricter_value),
                                       world_test(a_message_names_no_stricter_object_of_another_partner),
                                       world_test(the_reason_of_a_correction_is_checked),
                                       world_test(what_the_recipient_has_sent_goes_back_to_it),
                                       world_test(a_partners_amber_value_stays_with_its_audience),
                                       world_test(a_permission_lets_the_value_go),
                                       world_test(every_field_of_an_object_is_judged),
                                       world_test(no_partner_silences_the_others),
                                       world_test(an_ending_goes_without_its_reason),
                                       world_test(the_words_of_any_statement_are_judged),
                                       world_test(a_person_needs_the_terms_of_personal_data),
                                       world_test(a_correction_needs_and_keeps_its_source_as_a_publication_does),
                                       world_test(a_value_moves_within_its_group),
                                       world_test(a_user_hears_only_of_what_that_user_may_read),
                                       world_test(a_published_sighting_counts_at_its_author)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
