/* Requests and alerts between officers: urgent ones come first, everybody knows who has received and who has seen one, and
   deadlines count from the receipt. */
#include "node/cmd/cli/cmd.h"
#include "node/cmd/sharing/request_preserve.h"
#include "node/formats/json/document_map.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* The value of the first "key" in the JSON that a command printed, without quotes. */
static const char *value_of(const char *json, const char *key) {
    static char value[128];
    char quoted[40];
    snprintf(quoted, sizeof quoted, "\"%s\":", key);
    const char *at = strstr(json, quoted);
    if (!at) return "";
    at += strlen(quoted);
    at += *at == '"';
    snprintf(value, sizeof value, "%.*s", (int)strcspn(at, "\",}]"), at);
    return value;
}

static bool says(const char *text, const char *part) { return strstr(text, part) != NULL; }

/* Restarts the node with this policy. */
static void policy(struct world *world, size_t node, const char *text) {
    char path[512];
    snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0 && fclose(file) == 0);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 5 * SECOND);
}

/* True if the request is due in `ms`, give or take two minutes. */
static bool due_in(struct world *world, size_t node, uint64_t ms) {
    const char *due = value_of(world_must(world, node, "request list --json"), "deadline");
    return strcmp(due, world_date(world, ms - 2 * MINUTE)) > 0 && strcmp(due, world_date(world, ms + 2 * MINUTE)) < 0;
}

#define ASK "request send --to b --kind context --text 'Whose is it?' "

/* The deadline is eight hours from receipt, however late the request arrives. A deadline given as a date is fixed. */
static void test_time_runs_from_receipt(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 41);
    char id[64];
    world_crash(world, B);
    snprintf(id, sizeof id, "%s", value_of(world_must(world, A, ASK "--urgency immediate --json"), "id"));
    assert_true(says(world_must(world, A, "request list"), "sent"));
    world_sleep(world, 5 * HOUR);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, A, "request list"), "received"));
    assert_true(due_in(world, A, 8 * HOUR) && due_in(world, B, 8 * HOUR));
    assert_true(says(world_must(world, B, "request show %s", id), "Whose is it?"));
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, A, "request list"), "seen by a person"));
    world_must(world, B, "request extend %s --by 12h --reason 'a judge decides first'", id);
    world_run(world, 2 * SECOND);
    assert_true(due_in(world, A, 20 * HOUR) && due_in(world, B, 20 * HOUR));
    assert_true(says(world_must(world, A, "request list --json"), "a judge decides first"));
    world_sleep(world, 10 * HOUR);
    assert_true(says(world_must(world, A, "request list --json"), "\"overdue\":0"));
    world_sleep(world, 10 * HOUR);
    assert_true(says(world_must(world, A, "request list --json"), "\"overdue\":1"));
    world_refused(world, A, "own", "request extend %s --by 1d --reason x", id);
    world_must(world, B, "request refuse %s --reason 'nobody knows'", id);
    world_refused(world, B, "closed", "request extend %s --by 1d --reason x", id);
    world_close(world);
}

/* A deadline given as a date is fixed, and the requester learns of a request that never arrived. */
static void test_date_stays(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 45);
    world_crash(world, B);
    world_must(world, A, ASK "--deadline 10h");
    world_sleep(world, 5 * HOUR);
    assert_true(due_in(world, A, 5 * HOUR));
    world_sleep(world, 6 * HOUR);
    assert_true(says(world_must(world, A, "matter list"), "has not received this agency's request"));
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, B, "request list"), "OVERDUE"));
    world_close(world);
}

/* An urgent alert is listed first, its author learns who has received and seen it, and its matter ends when it is seen. */
static void test_alert_is_seen(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 42);
    char id[128];
    world_must(world, A, "alert send --kind warning --tlp amber --to b,c --text 'A wave is coming'");
    world_must(world, A, "alert send --kind imminent-threat --tlp amber --to b,c --text 'A bomb' --json");
    world_run(world, 2 * SECOND);
    const char *matters = world_must(world, B, "matter list --json");
    assert_true(says(matters, "\"urgent\":true") && says(matters, "an urgent alert"));
    assert_true(strstr(matters, "an urgent alert") < strstr(matters, "sent an alert"));
    const char *command = strstr(value_of(matters, "command"), "x-comity-alert--");
    assert_non_null(command);
    snprintf(id, sizeof id, "%s", command);
    assert_true(says(world_must(world, B, "alert show %s", id), "A bomb"));
    assert_false(says(world_must(world, B, "matter list"), "URGENT"));
    world_run(world, 2 * SECOND);
    const char *receipts = world_must(world, A, "alert status --json");
    assert_true(says(receipts, "\"count\":4") && says(receipts, "\"seen\":\"2"));
    world_must(world, A, "recall %s --reason 'a false alarm'", id);
    world_run(world, MINUTE);
    assert_true(says(world_must(world, A, "alert status --json"), "\"count\":2"));
    world_close(world);
}

#define POLICE "{police: yes, purposes: [investigation]}"

/* Messages about a request go only where the request's markings allow, and are removed with it. */
static void test_reasons_are_decided(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 43);
    char id[64];
    policy(world, A, "version: 1\nown: " POLICE "\nagencies:\n  b: " POLICE "\n  c: " POLICE "\n");
    policy(world, B, "version: 1\nown: " POLICE "\nagencies:\n  a: " POLICE "\n");
    policy(world, C, "version: 1\nown: " POLICE "\nagencies:\n  a: {purposes: [network-defence]}\n");
    for (size_t node = B; node <= C; node++) {
        snprintf(id, sizeof id, "%s",
                 value_of(world_must(world, A,
                                     "request send --to %s --kind wanted --text 'Jan de Vries' --purpose investigation "
                                     "--legal-basis order-1 --json",
                                     node == B ? "b" : "c"),
                          "id"));
        world_run(world, 2 * SECOND);
        if (node == C) break;
        world_must(world, B, "request refuse %s --reason 'Jan has moved to Utrecht'", id);
        world_run(world, 2 * SECOND);
        assert_true(world_holds(world, A, "Utrecht") && world_holds(world, B, "Utrecht"));
        world_must(world, A, "recall %s --reason 'wrong person'", id);
        world_run(world, MINUTE);
        assert_false(world_holds(world, A, "Utrecht") || world_holds(world, B, "Utrecht"));
    }
    world_refused(world, C, "purpose.reader", "request refuse %s --reason 'Jan has moved to Utrecht'", id);
    world_run(world, 2 * SECOND);
    assert_false(world_holds(world, A, "Utrecht"));
    world_must(world, C, "request take %s", id); /* this message has no free text */
    world_close(world);
}

/* A copy goes to the agency's own contact point, at the same time. */
static void test_copy(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 44);
    world_refused(world, A, "nobody", ASK "--copy nobody");
    assert_null(strstr(world_must(world, A, "request list --json"), "\"id\""));
    world_must(world, A, ASK "--copy c --json");
    world_run(world, 2 * SECOND);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Whose is it?"));
    assert_true(says(world_must(world, C, "request list --json"), "\"count\":0"));
    world_close(world);
}

/* The copy of a request about a person is kept for 30 days after the request's own deadline. */
static void test_copy_is_kept(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 45);
    world_must(world, A,
               "request send --to b --kind context --personal --purpose investigation --legal-basis order-7 --text Soon --deadline "
               "1h --copy c");
    world_must(world, A,
               "request send --to b --kind context --personal --purpose investigation --legal-basis order-7 --text Late --deadline "
               "20d --copy c");
    world_run(world, MINUTE);
    world_sleep(world, 30 * DAY);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Soon"));
    world_sleep(world, 2 * HOUR);
    assert_false(says(world_must(world, C, "feed --type x-comity-request"), "Soon"));
    world_sleep(world, 19 * DAY);
    assert_true(says(world_must(world, C, "feed --type x-comity-request"), "Late"));
    world_close(world);
}

/* A sighting goes only where its object's markings allow. It can be recalled everywhere, including where the author forwarded
   it. */
static void test_sighting(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 46);
    char id[128];
    world_must(world, A, "publish %s --format list --tlp amber --to b,c --sightings audience --purpose investigation",
               world_file(world, "x", "evil.example"));
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, B, "sighting %s --seen --count 3", id);
    world_must(world, B, "sighting %s --seen", id);
    world_run(world, 5 * SECOND);
    assert_true(says(world_must(world, C, "get %s", id), "seen 4"));
    world_must(world, B, "sighting %s --seen --take-back", id);
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++) assert_false(says(world_must(world, node, "get %s", id), "seen 4"));
    assert_int_equal(world_ask(world, B, "sighting %s --seen --take-back", id), 1);
    world_must(world, B, "sighting %s --seen", id);
    world_run(world, 5 * SECOND);
    assert_true(says(world_must(world, C, "get %s", id), "seen 1"));
    policy(world, B, "version: 1\nagencies:\n  a: {purposes: [network-defence]}\n");
    world_refused(world, B, "purpose.reader", "sighting %s --seen", id);
    world_close(world);
}

/* --- attachments, and what is taken back while it waits --- */

/* The node has no link afterwards, so what it accepts stays in its queues. */
static void alone(struct world *world, size_t node, size_t count) {
    for (size_t each = 0; each < count; each++) world_stop(world, each);
    world_start(world, node);
}

static void attached_send(struct world *world, char id[static 64], const char *more) {
    world_must(world, A, ASK "--about 'Anna Beispiel' --attach %s %s", world_file(world, "order.txt", "By order"), more);
    snprintf(id, 64, "%s", value_of(world_must(world, A, "request list --json"), "id"));
}

static bool has_file(struct world *world, size_t node) { return police_says(world, node, "feed", "artifact--"); }

static void test_attachment_has_the_marks(void **state) {
    struct world *world = *state = world_open(3, 51);
    char id[64], more[200];
    snprintf(more, sizeof more, "--tlp green --handling H2 --retain-until %s", world_date(world, 10 * DAY));
    attached_send(world, id, more);
    world_run(world, MINUTE);
    snprintf(id, sizeof id, "%.42s", strstr(world_must(world, B, "feed"), "file--"));
    world_refused(world, B, "permission", "share %s --to c", id);
    world_sleep(world, 11 * DAY);
    world_run(world, 10 * MINUTE);
    assert_false(has_file(world, B));
    world_close(world);
}

static void test_attachment_ends_with_its_request(void **state) {
    for (unsigned variant = 0; variant < 4; variant++) {
        const bool waits = variant & 1, erased = variant & 2;
        struct world *world = *state = world_open(2, 52 + variant);
        char id[64];
        if (waits) alone(world, A, 2);
        attached_send(world, id, "");
        world_run(world, 2 * SECOND);
        assert_true(waits || has_file(world, B));
        world_must(world, A, "%s %s --reason wrong", erased ? "ledger erase" : "recall", erased ? "'Anna Beispiel'" : id);
        if (waits) world_start(world, B);
        world_run(world, 5 * MINUTE);
        for (size_t node = A; node <= B; node++)
            assert_false(has_file(world, node) || police_says(world, node, "request list", "Anna"));
        if (waits) assert_false(police_says(world, A, "ledger show --to b --json", "tlp.amber"));
        if (!erased) assert_true(says(world_must(world, A, "recall status %s", id), "complete: yes"));
        world_close(world);
    }
}

static void test_waiting_answer_is_erased(void **state) {
    struct world *world = *state = world_open(2, 56);
    char id[64];
    snprintf(id, sizeof id, "%s", value_of(world_must(world, A, ASK "--json"), "id"));
    world_run(world, MINUTE);
    alone(world, B, 2);
    world_must(world, B, "request answer %s --text 'Anna Beispiel has it'", id);
    world_must(world, B, "ledger erase 'Anna Beispiel' --reason wrong");
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    for (size_t node = A; node <= B; node++) assert_false(police_says(world, node, "request list --json", "Anna"));
    world_close(world);
}

static void test_sibling_erases_what_waited(void **state) {
    struct world *world = *state = world_open(2, 57);
    const size_t sibling = police_sibling(world, A);
    char id[64];
    world_run(world, MINUTE);
    alone(world, A, 3);
    attached_send(world, id, "");
    world_stop(world, A);
    world_start(world, B);
    world_start(world, sibling);
    world_run(world, MINUTE);
    world_must(world, sibling, "ledger erase 'Anna Beispiel' --reason wrong");
    world_stop(world, sibling);
    world_start(world, A);
    world_run(world, 2 * MINUTE);
    assert_true(has_file(world, B));
    world_start(world, sibling);
    world_run(world, 5 * MINUTE);
    for (size_t node = A; node <= sibling; node++)
        assert_false(has_file(world, node) || police_says(world, node, "request list", "Anna"));
    world_close(world);
}

static void test_parts_have_one_author(void **state) {
    struct world *world = *state = world_open(3, 58);
    char id[64], text[400];
    attached_send(world, id, "--tlp green");
    world_run(world, MINUTE);
    snprintf(id, sizeof id, "%.42s", strstr(world_must(world, B, "feed"), "file--"));
    assert_true(says(world_must(world, B, "share %s --to c", id), "TLP:GREEN"));
    world_run(world, MINUTE);
    assert_true(says(world_must(world, C, "feed"), "artifact--"));
    snprintf(text, sizeof text,
             "{\"type\":\"file\",\"spec_version\":\"2.1\",\"id\":\"file--5d0c1e7a-92b4-4c3e-8f61-000000000001\","
             "\"name\":\"Otto Muster\",\"x_comity_parts\":[\"%.46s\"]}",
             strstr(world_must(world, B, "feed"), "artifact--"));
    world_must(world, B, "publish %s --tlp green --to a", world_file(world, "file.json", text));
    world_run(world, MINUTE);
    assert_true(says(world_must(world, A, "ledger erase 'Otto Muster' --reason wrong"), "1 of other nodes"));
    world_must(world, A, "get %s --out %s", id, world_file(world, "got.txt", ""));
    world_close(world);
}

static void test_copy_ends_with_its_request(void **state) {
    struct world *world = *state = world_open(3, 59);
    char id[64];
    attached_send(world, id, "--copy c");
    world_run(world, MINUTE);
    assert_true(world_holds(world, C, "Anna"));
    world_stop(world, C);
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, 5 * MINUTE);
    assert_true(says(world_must(world, A, "recall status %s", id), "complete: no"));
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, C, "Anna"));
    assert_true(says(world_must(world, A, "recall status %s", id), "complete: yes"));
    world_close(world);
}

static void test_file_crosses_a_hidden_group(void **state) {
    struct world *world = *state = world_open(4, 60);
    char id[64], sent[512];
    world_must(world, A, "group create ring --hidden");
    world_must(world, A, "group add ring b c d");
    world_run(world, MINUTE);
    snprintf(sent, sizeof sent, "%s", police_photograph(world, 700000));
    world_must(world, B, "publish %s --file --about 'Anna Beispiel' --tlp amber --to group:ring " GROUNDS, sent);
    world_run(world, MINUTE);
    snprintf(id, sizeof id, "%.42s", strstr(world_must(world, C, "feed --type file"), "file--"));
    const char *got = world_file(world, "got", "");
    world_must(world, C, "get %s --out %s", id, got);
    assert_true(police_same_files(sent, got) && has_file(world, D));
    world_must(world, D, "ledger erase 'Anna Beispiel' --reason wrong");
    assert_false(has_file(world, D));
    world_must(world, B, "recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_false(has_file(world, C));
    world_close(world);
}

#define GREEN_AT_MOST "version: 1\nagencies:\n  a: {label_max: \"TLP:GREEN\"}\n  b: {label_max: \"TLP:GREEN\"}\n"

static void test_dropped_messages_leave_room_for_other_notices(void **state) {
    struct world *world = *state = world_open(3, 61);
    alone(world, A, 3);
    world_must(world, A, "request send --to c --kind context --text Why");
    for (unsigned i = 0; i < 20; i++) world_must(world, A, ASK);
    world_must(world, A, "trust suspend c");
    policy(world, A, GREEN_AT_MOST);
    world_start(world, B);
    world_run(world, MINUTE);
    const char *status = world_must(world, A, "status --json");
    assert_true(says(status, "no longer go to b") && says(status, "no longer go to c"));
    world_close(world);
}

/* The node names a request's marks even if there are none. Without them, no attachment may go. */
static void test_unknown_marks_are_an_error(void **unused) {
    (void)unused;
    const struct invocation invocation = {.command = &cmd_request};
    for (unsigned told = 0; told < 2; told++) {
        struct attachments none = {0};
        struct buf sent = {0};
        document_map(&sent, KEY_IF(told, KEY("marks", "")), KEY("state", "draft"));
        assert_int_equal(attachments_send(&invocation, &none, "b", TLP_AMBER, bytes_of_buf(&sent)),
                         told ? OUTCOME_SUCCESS : OUTCOME_INTERNAL);
        buf_free(&sent);
    }
}

static void test_dropped_request_says_so(void **state) {
    for (unsigned unpinned = 0; unpinned < 2; unpinned++) {
        struct world *world = *state = world_open(3, 62 + unpinned);
        alone(world, A, 3);
        world_must(world, A, ASK);
        assert_false(police_says(world, A, "request list --json", "\"dropped\""));
        if (unpinned) world_must(world, A, "trust remove b");
        if (!unpinned) policy(world, A, GREEN_AT_MOST);
        world_start(world, C);
        world_run(world, 5 * MINUTE);
        const char *list = world_must(world, A, "request list --json");
        assert_true(says(list, "\"dropped\":true") && says(list, "\"state\":\"draft\""));
        assert_true(police_says(world, A, "request list", "NOT SENT"));
        world_close(world);
    }
}

/* A asks, and B is without a link afterwards. */
static void asked_alone(struct world *world, size_t count, char id[static 64], const char *more) {
    snprintf(id, 64, "%s", value_of(world_must(world, A, ASK "--json %s", more), "id"));
    world_run(world, MINUTE);
    alone(world, B, count);
}

static bool state_is(struct world *world, size_t node, const char *state) {
    return strcmp(value_of(world_must(world, node, "request list --json"), "state"), state) == 0;
}

/* Words or a file, dropped by an erasure or by the policy. The file is too strict for it, but the request is not. */
/* The file leaves the outbox for this agency alone. */
static void test_answer_to_a_suspended_partner(void **state) {
    struct world *world = *state = world_open(2, 69);
    char id[64];
    asked_alone(world, 2, id, "");
    world_must(world, B, "request answer %s %s --file", id, world_file(world, "letter.pdf", "Dear colleague"));
    world_must(world, B, "trust suspend a");
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    for (size_t node = A; node <= B; node++) assert_true(state_is(world, node, "acknowledged"));
    world_must(world, B, "trust resume a");
    world_must(world, B, "request answer %s %s --file", id, world_file(world, "letter.pdf", "Dear colleague"));
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) assert_true(state_is(world, node, "answered"));
    assert_true(police_says(world, A, "feed --type file", "letter.pdf"));
    world_close(world);
}

static void test_dropped_answer_leaves_the_request_open(void **state) {
    for (unsigned variant = 0; variant < 4; variant++) {
        const bool file = variant & 1, erased = variant & 2;
        struct world *world = *state = world_open(2, 64 + variant);
        const size_t sibling = police_sibling(world, B);
        char id[64];
        asked_alone(world, 3, id, file ? "--tlp green" : "");
        if (file) world_must(world, B, "request answer %s '%s' --file --tlp amber", id, world_file(world, "Anna Beispiel", "Hers"));
        if (!file) world_must(world, B, "request answer %s --text 'Anna Beispiel has it'", id);
        assert_true(state_is(world, B, "answered"));
        world_refused(world, B, "already", "request answer %s --none", id);
        if (erased) world_must(world, B, "ledger erase 'Anna Beispiel' --reason wrong");
        if (!erased) policy(world, B, GREEN_AT_MOST);
        world_start(world, A);
        world_start(world, sibling);
        world_run(world, 5 * MINUTE);
        for (size_t node = A; node <= sibling; node++) assert_true(state_is(world, node, "acknowledged"));
        assert_true(police_says(world, B, "matter list", "asks for information"));
        policy(world, B, "version: 1\n");
        world_must(world, B, "request answer %s --none", id);
        world_run(world, MINUTE);
        for (size_t node = A; node <= sibling; node++) assert_true(state_is(world, node, "answered"));
        world_close(world);
    }
}

/* It outlasts a restart, follows its file at once, and wins against a cancellation that it crosses. */
static void test_waiting_answer_counts(void **state) {
    struct world *world = *state = world_open(2, 68);
    char id[64];
    asked_alone(world, 2, id, "");
    world_must(world, B, "request answer %s %s --file", id, world_file(world, "letter.txt", "Hers"));
    alone(world, B, 2);
    assert_true(state_is(world, B, "answered") && police_says(world, B, "request list", "waits to be sent"));
    assert_false(police_says(world, B, "matter list", "asks for information"));
    world_stop(world, B);
    world_start(world, A);
    world_must(world, A, "request cancel %s", id);
    world_start(world, B);
    world_run(world, 20 * SECOND);
    assert_true(has_file(world, A) && state_is(world, A, "answered") && state_is(world, B, "answered"));
    assert_false(police_says(world, B, "request list", "waits to be sent"));
    world_close(world);
}

static void answer_in_parts(struct world *world, const char *id) {
    char words[600];
    memset(words, 'x', sizeof words - 1);
    words[sizeof words - 1] = 0;
    world_must(world, B, "request answer %s --partly --text 'Utrecht %s'", id, words);
    world_must(world, B, "request answer %s %s --file --linked-to " PERSON_ID(1), id, world_file(world, "letter.txt", "Hers"));
}

static bool has_answer(struct world *world, size_t node) {
    return world_holds(world, node, "Utrecht") || world_holds(world, node, "artifact--") ||
           world_holds(world, node, "letter.txt") || world_holds(world, node, "related-to");
}

/* At the asker, at the agency that has answered, and there while the answer waits. */
static void test_erasure_takes_the_answer(void **state) {
    for (unsigned variant = 0; variant < 3; variant++) {
        const size_t eraser = variant == 0 ? A : B;
        const bool waits = variant == 2;
        struct world *world = *state = world_open(2, 70 + variant);
        char id[64];
        asked_alone(world, 2, id, "--about 'Anna Beispiel'");
        if (!waits) world_start(world, A);
        answer_in_parts(world, id);
        world_run(world, MINUTE);
        assert_true(waits || (has_file(world, A) && world_holds(world, A, "Utrecht")));
        world_must(world, eraser, "ledger erase 'Anna Beispiel' --reason wrong");
        world_start(world, A);
        world_run(world, 5 * MINUTE);
        assert_false(has_answer(world, A) || has_answer(world, eraser));
        world_close(world);
    }
}

/* A linked file, an answer's ordinary objects and the answer to another request stay. The link to the person goes. */
static void test_erasure_spares_what_stands_alone(void **state) {
    struct world *world = *state = world_open(2, 73);
    char id[64], other[64];
    snprintf(id, sizeof id, "%s", value_of(world_must(world, A, ASK "--about 'Anna Beispiel' --json"), "id"));
    snprintf(other, sizeof other, "%s", value_of(world_must(world, A, ASK "--json"), "id"));
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Anna Beispiel", "1990-01-02", ""));
    world_run(world, MINUTE);
    world_must(world, B, "publish %s --file --linked-to " PERSON_ID(1) " --tlp amber --to a " GROUNDS,
               world_file(world, "street.txt", "A street"));
    world_must(world, B, "request answer %s %s --format list --tlp amber", id, world_file(world, "list", "evil.example"));
    world_must(world, B, "request answer %s %s --file", other, world_file(world, "letter.txt", "His"));
    world_run(world, MINUTE);
    assert_true(world_holds(world, A, "related-to"));
    world_must(world, A, "ledger erase 'Anna Beispiel' --reason wrong");
    assert_false(world_holds(world, A, "related-to"));
    assert_true(world_holds(world, A, "street.txt") && world_holds(world, A, "letter.txt") &&
                world_finds(world, A, "evil.example"));
    world_close(world);
}

static void test_status_tells_of_a_held_attachment(void **state) {
    struct world *world = *state = world_open(2, 74);
    const size_t sibling = police_sibling(world, A);
    char id[64], file[64], status[100];
    attached_send(world, id, "");
    world_run(world, MINUTE);
    snprintf(file, sizeof file, "%.42s", strstr(world_must(world, B, "feed"), "file--"));
    snprintf(status, sizeof status, "recall status %s", id);
    world_must(world, B, "evidence hold %s --order 'court of Lyon 12'", file);
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, 5 * MINUTE);
    assert_true(police_says(world, A, status, "kept: court order") && police_says(world, sibling, status, "kept: court order"));
    world_must(world, B, "evidence release %s --reason over", file);
    world_run(world, 5 * MINUTE);
    assert_false(police_says(world, A, status, "kept"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_time_runs_from_receipt),
                                       world_test(test_date_stays),
                                       world_test(test_alert_is_seen),
                                       world_test(test_reasons_are_decided),
                                       world_test(test_copy),
                                       world_test(test_copy_is_kept),
                                       world_test(test_sighting),
                                       world_test(test_copy_ends_with_its_request),
                                       world_test(test_file_crosses_a_hidden_group),
                                       world_test(test_attachment_has_the_marks),
                                       world_test(test_attachment_ends_with_its_request),
                                       world_test(test_waiting_answer_is_erased),
                                       world_test(test_sibling_erases_what_waited),
                                       world_test(test_parts_have_one_author),
                                       world_test(test_dropped_messages_leave_room_for_other_notices),
                                       world_test(test_unknown_marks_are_an_error),
                                       world_test(test_dropped_request_says_so),
                                       world_test(test_answer_to_a_suspended_partner),
                                       world_test(test_dropped_answer_leaves_the_request_open),
                                       world_test(test_waiting_answer_counts),
                                       world_test(test_erasure_takes_the_answer),
                                       world_test(test_erasure_spares_what_stands_alone),
                                       world_test(test_status_tells_of_a_held_attachment)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
