/* The case is the record: changes keep their person and earlier text, and nothing that is filed ends in silence. */
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define RECORDS "own: {police: yes}\nexits: {console: {own_records: yes}}\n"
#define ALL     "--may act,records,cases,amend,confirm,case-export"
#define SETTLE  (15 * SECOND)
#define NOTE_ID "x-comity-note--5d0c1e7a-92b4-4c3e-8f61-000000000001"
#define K1      "{\"name\":\"K-1\"}"

struct word {
    char text[160];
};

static struct word word_of(const char *text) {
    struct word word;
    snprintf(word.text, sizeof word.text, "%s", text);
    return word;
}

static void says(const char *text, const char *part, size_t count) {
    size_t found = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) found++;
    if (found != count) fail_msg("'%s' is %zu times, not %zu, in %s", part, found, count, text);
}

static const char *told(struct world *world, const char *name, const char *request, const char *body) {
    struct asker user;
    asker_of_user(&user, world, A, name);
    assert_int_equal(asker_do(&user, request, "%s", body), OK);
    asker_close(&user);
    return asker_said();
}

static size_t rows_of(struct world *world, size_t node, uint64_t kind) {
    struct case_row row;
    size_t count = 0;
    for (uint64_t after = 0; case_row_next(world->nodes[node].engine, NULL, kind, &after, &row);) count++;
    return count;
}

/* A has the case K-1, which anna owns. */
static struct world *world_of_case(size_t agencies, uint64_t seed, const char *policy) {
    struct world *world = world_open(agencies, seed);
    police_policy(world, A, policy);
    world_must(world, A, "case open K-1 --tlp green " GROUNDS);
    world_must(world, A, "user add anna --role analyst " ALL);
    world_must(world, A, "user add emil --role analyst " ALL);
    world_must(world, A, "user add gerd --role analyst --max-label green " ALL);
    world_must(world, A, "case assign K-1 anna");
    return world;
}

static int note_write(struct world *world, const char *text, int minute, const char *options) {
    char object[600];
    snprintf(object, sizeof object,
             "{\"type\":\"x-comity-note\",\"spec_version\":\"2.1\",\"id\":\"" NOTE_ID "\",\"created\":\"2025-01-01T00:00:00.000Z\","
             "\"modified\":\"2025-01-01T00:%02d:00.000Z\",\"description\":\"%s\"}",
             minute, text);
    return world_ask(world, A, "case add K-1 %s %s", world_file(world, "note.json", object), options);
}

/* --- changes --- */

/* Only a subject's search finds the earlier text, at every node. An erasure takes it alone, and leaves who made the change. */
static void earlier_text_is_kept_apart(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 1, RECORDS);
    const size_t second = police_sibling(world, A);
    assert_int_equal(note_write(world, "Anna Beispiel saw the transfer.", 0, ""), 0);
    world_user(world, 1002);
    assert_int_equal(note_write(world, "Nobody saw it.", 1, ""), 0);
    world_run(world, SETTLE);
    const char *timeline = told(world, "anna", "case timeline", K1);
    says(timeline, "login 1002", 1); /* the change, and not the entry */
    assert_non_null(strstr(timeline, "Anna Beispiel saw"));
    assert_int_equal(world_ask(world, second, "case find 'Anna Beispiel'"), 1);
    says(world_must(world, second, "case export K-1"), "Beispiel", 0);
    says(told(world, "anna", "case records", "{\"value\":\"Anna Beispiel\"}"), "Beispiel", 0);
    says(world_must(world, second, "ledger subject 'Anna Beispiel' --json"), "\"earlier_text\":true", 1);
    world_must(world, A, "user add dora --role officer --may records,privacy");
    assert_non_null(strstr(told(world, "dora", "privacy find", "{\"name\":\"Anna Beispiel\"}"), "letter.why.earlier"));
    says(world_must(world, second, "ledger erase 'Anna Beispiel' --reason DS-7 --json"), "\"records\":1", 1);
    world_run(world, SETTLE);
    timeline = told(world, "anna", "case timeline", K1);
    says(timeline, "Beispiel", 0);
    says(timeline, "login 1002", 1);
    assert_non_null(strstr(timeline, "Nobody saw it."));
    world_close(world);
}

/* The earlier text keeps its own label, and is removed with its record at all nodes. */
static void earlier_text_follows_its_record(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 2, RECORDS);
    const size_t second = police_sibling(world, A);
    assert_int_equal(note_write(world, "The informer is the cook.", 0, "--tlp amber"), 0);
    assert_int_equal(note_write(world, "There is an informer.", 1, ""), 0);
    world_run(world, SETTLE);
    assert_non_null(strstr(told(world, "anna", "case timeline", K1), "the cook"));
    assert_non_null(strstr(told(world, "gerd", "case timeline", K1), "an informer"));
    says(asker_said(), "the cook", 0);
    assert_int_equal(rows_of(world, second, CASE_ROW_EARLIER), 1);
    world_must(world, second, "case remove K-1 " NOTE_ID);
    world_run(world, SETTLE);
    assert_int_equal(rows_of(world, A, CASE_ROW_EARLIER) + rows_of(world, A, NOTE_CHANGE), 0);
    world_close(world);
}

static void second_person_is_not_the_author(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 4, RECORDS "two_persons: [erase]\n");
    char act[64];
    assert_int_equal(note_write(world, "First.", 0, ""), 0);
    world_user(world, 1002);
    assert_int_not_equal(note_write(world, "Second.", 1, ""), 0);
    assert_int_equal(sscanf(strstr(world_must(world, A, "matter list"), "signature-act-"), "%30s", act), 1);
    world_user(world, 1003);
    world_must(world, A, "matter confirm %s", act);
    const char *first = strstr(told(world, "anna", "case timeline", K1), "login 1002");
    assert_true(first && strstr(first, "confirmed_by") && strstr(strstr(first, "confirmed_by"), "login 1003"));
    world_close(world);
}

/* --- ends --- */

static void tie(struct world *world, enum case_tie_kind kind, const char *id) {
    char body[240];
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"kind\":%d,\"id\":\"%s\"}", kind, id);
    told(world, "anna", "case tie", body);
    world_run(world, SETTLE);
}

static struct word request_filed(struct world *world, const char *options) {
    world_must(world, A, "request send --to b --kind context --text 'Whose is it?' --json %s", options);
    const struct word id = word_of(police_string(world, "id"));
    tie(world, CASE_TIE_REQUEST, id.text);
    return id;
}

/* The owner is warned twice, also of what she has opened. The end leaves one line, which has no word of the request. */
static void request_ends_after_a_warning(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 5, RECORDS);
    const struct word id = request_filed(world, "--retain-until 20d");
    char body[200];
    world_must(world, B, "request answer %s --text 'It is ours.'", id.text);
    world_run(world, SETTLE);
    says(told(world, "anna", "case timeline", K1), "until_ms", 1);
    says(told(world, "anna", "news list", "{}"), "request-ends", 0);
    world_sleep(world, 7 * DAY);
    snprintf(body, sizeof body, "{\"ids\":[\"%s\"]}", id.text);
    told(world, "anna", "news read", body);
    says(told(world, "anna", "news list", "{}"), "request-ends", 1);
    says(asker_said(), "Whose is it?", 1);
    says(told(world, "emil", "news list", "{}"), "request-ends", 0);
    told(world, "anna", "news read", "{\"all\":true}");
    says(told(world, "anna", "news list", "{}"), "request-ends", 0);
    world_sleep(world, 12 * DAY);
    says(told(world, "anna", "news list", "{}"), "request-ends", 1);
    world_must(world, A, "user change anna --max-label green");
    says(told(world, "emil", "news list", "{}"), "request-ends", 1); /* the owner may no longer see it */
    says(told(world, "gerd", "news list", "{}"), "K-1", 0);
    world_sleep(world, 2 * DAY);
    world_run(world, 5 * MINUTE);
    world_stop(world, A);
    world_start(world, A);
    const char *timeline = told(world, "emil", "case timeline", K1);
    says(timeline, "cause", 1);
    says(timeline, "expiry", 1);
    assert_true(!strstr(timeline, "Whose") && !strstr(timeline, "ours"));
    says(told(world, "gerd", "case timeline", K1), "cause", 0);
    says(told(world, "emil", "news list", "{}"), "request-ends", 0);
    world_close(world);
}

/* The request has no end, but the partner limits the file in its answer, and recalls the object that it has named. */
static void partners_limit_and_recall_win(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 6, RECORDS);
    const struct word first = request_filed(world, ""), second = request_filed(world, "");
    world_must(world, B, "request answer %s %s --file --retain-until 5d", first.text, world_file(world, "letter.pdf", "Dear"));
    world_publish(world, B, "evil.example", "amber", "a");
    world_run(world, SETTLE);
    const struct word object = word_of(world_id(world, B, "evil.example"));
    struct asker bert;
    world_must(world, B, "user add bert --role analyst --may act");
    asker_of_user(&bert, world, B, "bert");
    assert_int_equal(asker_do(&bert, "request tell", "{\"id\":\"%s\",\"state\":5,\"objects\":[\"%s\"]}", second.text, object.text),
                     OK);
    asker_close(&bert);
    world_run(world, SETTLE);
    says(told(world, "anna", "news list", "{}"), "request-ends", 1);
    world_must(world, B, "recall %s --reason 'The order was lifted'", object.text);
    world_run(world, SETTLE);
    says(told(world, "anna", "case timeline", K1), "The order was lifted", 1);
    says(asker_said(), object.text, 0);
    world_sleep(world, 6 * DAY);
    world_run(world, 5 * MINUTE);
    says(told(world, "anna", "case timeline", K1), "expiry", 1);
    world_close(world);
}

static void publication_ends(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 7, RECORDS);
    world_must(world, B, "publish %s --tlp green --to a --retain-until 9d", world_file(world, "values.txt", "evil.example\n"));
    world_run(world, SETTLE);
    const struct word object = word_of(world_id(world, A, "evil.example"));
    tie(world, CASE_TIE_PUBLICATION, object.text);
    says(told(world, "anna", "news list", "{}"), "publication-ends", 1);
    world_must(world, B, "recall %s --reason 'A mistake'", object.text);
    world_run(world, SETTLE);
    says(told(world, "anna", "news list", "{}"), "publication-ends", 0);
    says(told(world, "gerd", "case timeline", K1), "A mistake", 1);
    world_must(world, B, "publish %s --tlp green --to a --retain-until 1d", world_file(world, "values.txt", "brief.example\n"));
    world_run(world, SETTLE);
    tie(world, CASE_TIE_PUBLICATION, word_of(world_id(world, A, "brief.example")).text);
    world_sleep(world, 2 * DAY);
    says(told(world, "anna", "case timeline", K1), "expiry", 1);
    says(told(world, "anna", "news list", "{}"), "kind=ended", 1);
    world_close(world);
}

/* A page has no marks to give, so it names the end of retention by itself. */
static void request_takes_its_retention(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 8, RECORDS);
    struct asker anna;
    asker_of_user(&anna, world, A, "anna");
    for (uint64_t days = 1; days <= 91; days += 90)
        assert_int_equal(asker_do(&anna, "request send",
                                  "{\"asked\":\"b\",\"inquiry.kind\":2,\"inquiry.urgency\":1,\"retain_until_ms\":%llu}",
                                  (unsigned long long)(world_now_ms(world) + days * DAY)),
                         days == 1 ? ERR_RANGE : OK);
    asker_close(&anna);
    world_run(world, SETTLE);
    world_sleep(world, 90 * DAY);
    says(world_must(world, B, "request list --json"), "keep until", 1);
    world_sleep(world, 2 * DAY);
    says(world_must(world, B, "request list --json"), "\"asked of us\"", 0);
    world_close(world);
}

/* --- the export --- */

static void answer_is_evidence(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 10, RECORDS);
    const struct word asked = request_filed(world, "");
    const char *id = asked.text;
    char body[200];
    snprintf(body, sizeof body, "{\"id\":\"comity-request-state--%.8s-%.4s-%.4s-%.4s-%s\"}", id, id + 8, id + 12, id + 16, id + 20);
    world_must(world, B, "request answer %s --text 'It is ours.'", id);
    world_run(world, SETTLE);
    world_must(world, A, "user change anna --may evidence");
    world_must(world, A, "user change gerd --may evidence");
    says(told(world, "anna", "whole export", body), "proof", 1);
    says(told(world, "gerd", "whole export", body), "proof", 0);
    world_close(world);
}

static void export_keeps_to_its_guards(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 9, RECORDS);
    char body[200];
    world_must(world, A, "case add K-1 --value open.example");
    world_must(world, A, "case add K-1 --value strict.example --tlp amber");
    world_must(world, A, "case add K-1 --value 'Anna Beispiel 1980-03-04' --role victim");
    assert_non_null(strstr(told(world, "anna", "case export", K1), "strict.example"));
    says(asker_said(), "protected", 1);
    assert_non_null(strstr(told(world, "gerd", "case export", K1), "open.example"));
    says(asker_said(), "strict.example", 0);
    world_must(world, A, "case find 'Anna Beispiel' --json");
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"form\":2,\"records\":[\"%s\"]}", police_string(world, "id"));
    says(told(world, "anna", "case export", body), "protected", 0);
    world_run(world, SETTLE);
    assert_non_null(strstr(world_must(world, A, "ledger show"), "case export"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(earlier_text_is_kept_apart),      world_test(earlier_text_follows_its_record),
                                       world_test(second_person_is_not_the_author), world_test(request_ends_after_a_warning),
                                       world_test(partners_limit_and_recall_win),   world_test(publication_ends),
                                       world_test(request_takes_its_retention),     world_test(answer_is_evidence),
                                       world_test(export_keeps_to_its_guards)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
