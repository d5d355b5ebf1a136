/* Tests the export of objects as evidence for a court, which others can verify without a node. */
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Runs the auditor's tool on a file. Returns its output, valid until the next call, and its exit code in *code. Skips the test if
   the tool cannot run. */
static const char *checked(const char *checker, const char *path, const char *agency, int *code) {
    static char said[64 * 1024];
    char line[1024];
    if (system("/usr/bin/python3 -c 'import cryptography' 2>/dev/null") != 0) {
        print_message("python3-cryptography is not installed\n");
        world_close(world_here);
        skip();
    }
    snprintf(line, sizeof line, "/usr/bin/python3 -B deploy/audit/verify_%s.py '%s' '%s' 2>&1", checker, path, agency);
    FILE *tool = popen(line, "r");
    assert_non_null(tool);
    said[fread(said, 1, sizeof said - 1, tool)] = 0;
    int status = pclose(tool);
    *code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return said;
}

static const char *audited(const char *path, int *code) { return checked("evidence", path, "", code); }

/* Like audited, after replacing one text in the file with another. */
static const char *audited_with(struct world *world, const char *path, const char *from, const char *to, int *code) {
    static char text[256 * 1024], changed[256 * 1024];
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = 0;
    assert_int_equal(fclose(file), 0);
    char *at = strstr(text, from);
    assert_non_null(at);
    snprintf(changed, sizeof changed, "%.*s%s%s", (int)(at - text), text, to, at + strlen(from));
    return audited(world_file(world, "changed.json", changed), code);
}

#define MARKS "--personal --purpose investigation --legal-basis order-1 --retain-until 2099-01-01T00:00:00Z"

static void test_export(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 31);
    char id[128], path[512];
    int code;
    world_must(world, A, "publish %s --format list --tlp amber --to b " MARKS, world_file(world, "value.txt", "evil.example\n"));
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, 2 * SECOND);
    world_must(world, B, "share %s --to c", id);
    world_run(world, 2 * SECOND);
    for (size_t node = A; node <= C; node++) {
        snprintf(path, sizeof path, "%s/evidence.json", world_dir(world, node));
        world_must(world, node, "evidence export %s %s", id, path);
        const char *said = audited(path, &code);
        assert_int_equal(code, 0);
        assert_non_null(strstr(said, id));
        assert_non_null(strstr(said, "order-1"));
        assert_true((strstr(said, "permitted: ") != NULL) == (node != A));
    }
    assert_non_null(strstr(audited_with(world, path, "evil.example", "good.example", &code), "in words"));
    assert_int_equal(code, 1);
    /* These fields are the exporter's own unsigned claims. Each must stay on its line of the output, after all signed data. */
    static const char *const claims[] = {"author", "received", "via", "withdrawn", "to"};
    for (size_t i = 0; i < countof(claims); i++) {
        char from[64], to[128];
        const bool null = strcmp(claims[i], "withdrawn") == 0;
        snprintf(from, sizeof from, null ? "\"%s\":null" : "\"%s\":\"", claims[i]);
        snprintf(to, sizeof to, "\"%s\":\"\\n  invented\\u202e\\u009b%s", claims[i], null ? "\"" : "");
        const char *said = audited_with(world, path, from, to, &code), *claim = strstr(said, "\\n  invented\\u202e\\u009b");
        assert_int_equal(code, 0);
        assert_true(claim && claim > strstr(said, "\nclaimed by the exporter") && !strstr(said, "\n  invented"));
    }
    assert_int_equal(world_ask(world, B, "evidence export indicator--00000000-0000-4000-8000-000000000001"), 1);
    assert_non_null(strstr(world_must(world, B, "ledger show --kind look"), "evidence"));
    world_close(world);
}

/* Verifies this node's exported files against `card` with both checkers, which must agree. Returns their exit code. */
static int against(struct world *world, size_t node, const char *card) {
    char path[512];
    int evidence, ledger;
    snprintf(path, sizeof path, "%s/exhibit", world_dir(world, node));
    (void)checked("evidence", path, card, &evidence);
    snprintf(path, sizeof path, "%s/audit", world_dir(world, node));
    (void)checked("ledger", path, card, &ledger);
    assert_int_equal(evidence, ledger);
    return evidence;
}

static void card_keep(struct world *world, const char *name, char path[static 512]) {
    snprintf(path, 512, "%s", world_file(world, name, world_must(world, A, "card")));
}

/* Verifies against another agency's fingerprint, where the exporter has included its own card under that file name. Returns 0 if
   that is refused. */
static int against_planted(struct world *world, size_t node) {
    static const char fingerprint[] = "AAAA-BBBB-CCCC-DDDD-EEEE-FFFF-GGGG-HHHH";
    char card[512], line[2048];
    snprintf(card, sizeof card, "%s", world_file(world, fingerprint, world_must(world, A, "card")));
    snprintf(line, sizeof line,
             "tool=$PWD/deploy/audit/verify_evidence.py; cd \"$(dirname '%s')\" || exit 9; "
             "/usr/bin/python3 -B \"$tool\" '%s/exhibit' %s | grep -q '^NOT PROVEN.*its author is'",
             card, world_dir(world, node), fingerprint);
    return system(line);
}

/* The agency's card decides which nodes' signatures are valid: not those of a node that only the exported file names, nor of one
   that was revoked after the export. */
static void test_card_decides(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 38);
    char before[512], listed[512], suspended[512], revoked[512], path[512], id[128];
    int code;
    card_keep(world, "before.card", before);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    card_keep(world, "listed.card", listed);
    world_publish(world, second, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, second, "evil.example"));
    world_must(world, second, "evidence export %s %s/exhibit", id, world_dir(world, second));
    world_must(world, second, "ledger export %s/audit", world_dir(world, second));
    assert_int_equal(against(world, second, listed), 0);
    assert_int_equal(against(world, second, before), 1);
    assert_int_equal(against_planted(world, second), 0);
    /* A request and its answer have two authors, so the checker takes several cards. */
    char cards[700];
    snprintf(path, sizeof path, "%s/exhibit", world_dir(world, second));
    snprintf(cards, sizeof cards, "%s' '%s", world_file(world, "b.card", world_must(world, B, "card")), listed);
    (void)checked("evidence", path, cards, &code);
    assert_int_equal(code, 0);
    const char *signer = strstr(audited(path, &code), " of node ");
    assert_true(signer && sscanf(signer, " of node %32[0-9a-f]", id) == 1);
    world_stop(world, second);
    world_must(world, A, "node revoke %s --after 1 --key %s/ops.key", id, world_dir(world, A));
    world_run(world, 5 * SECOND);
    card_keep(world, "suspended.card", suspended);
    assert_int_equal(against(world, second, suspended), 1);
    world_must(world, A, "node revoke %s --after 1", id);
    world_run(world, 5 * SECOND);
    card_keep(world, "revoked.card", revoked);
    assert_int_equal(against(world, second, revoked), 1);
    assert_int_equal(against(world, second, ""), 0); /* without a card, the exported files cannot show the revocation */
    world_close(world);
}

/* A court order keeps an object that its author recalls: no search finds it, an export has it, and the author learns why it is not
   erased. */
static void test_hold(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 32);
    char id[128], path[512];
    int code;
    world_must(world, A, "publish %s --format list --tlp amber --to b " MARKS,
               world_file(world, "value.txt", "evil.example\nbad.example\n"));
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, B, "evidence hold %s --order 'court of Lyon 12'", id);
    assert_int_equal(world_ask(world, B, "evidence hold %s --order again", id), 3);
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "evil.example"));
    assert_true(world_finds(world, B, "bad.example"));
    assert_int_equal(world_ask(world, B, "get %s", id), 1);
    assert_non_null(strstr(world_blamed(world), "a recalled it on "));
    assert_non_null(strstr(world_blamed(world), "wrong person"));
    assert_non_null(strstr(world_must(world, A, "recall status %s", id), "kept: court order"));
    assert_non_null(strstr(world_must(world, A, "recall status %s --json", id), "\"complete\":true"));
    world_stop(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    snprintf(path, sizeof path, "%s/evidence.json", world_dir(world, B));
    world_must(world, B, "evidence export %s %s", id, path);
    const char *said = audited(path, &code);
    assert_int_equal(code, 0);
    assert_non_null(strstr(said, "evil.example"));
    assert_non_null(strstr(world_must(world, B, "evidence list"), "court of Lyon 12"));
    world_must(world, B, "evidence release %s --reason 'acquitted'", id);
    world_run(world, MINUTE);
    said = world_must(world, A, "recall status %s --json", id);
    assert_null(strstr(said, "kept"));
    assert_null(strstr(said, "\"state\":\"withdrawn\""));
    assert_int_equal(world_ask(world, B, "evidence export %s", id), 1);
    said = world_must(world, B, "ledger show --kind act");
    assert_non_null(strstr(said, "evidence hold"));
    assert_non_null(strstr(said, "acquitted"));
    world_close(world);
}

/* A legal hold keeps an object even when its group ends, when it expires, and when it is erased locally. */
static void test_hold_ends(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 33);
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_run(world, 2 * SECOND);
    world_publish(world, A, "group.example", "amber", "group:nightfall");
    world_must(
        world, A,
        "publish %s --format list --tlp amber --to b --personal --purpose investigation --legal-basis order-1 --retain-until %s",
        world_file(world, "value.txt", "time.example\n"), world_date(world, HOUR));
    world_publish(world, A, "erased.example", "amber", "b");
    world_run(world, 2 * SECOND);
    static const char *const values[] = {"group.example", "time.example", "erased.example"};
    char ids[3][128];
    for (size_t i = 0; i < 3; i++) snprintf(ids[i], sizeof ids[i], "%s", world_id(world, B, values[i]));
    world_must(world, B, "evidence hold --filter 'group = nightfall' --order 'court of Lyon 12'");
    world_must(world, B, "evidence hold %s %s --order 'court of Lyon 13'", ids[1], ids[2]);
    world_must(world, A, "group close nightfall");
    world_must(world, B, "ledger erase erased.example --reason 'her wish'");
    world_sleep(world, 2 * HOUR);
    for (size_t i = 0; i < 3; i++) {
        assert_false(world_finds(world, B, values[i]));
        assert_non_null(strstr(world_must(world, B, "evidence export %s", ids[i]), values[i]));
    }
    world_close(world);
}

static const char *contents(const char *path) {
    static char text[256 * 1024];
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = 0;
    assert_int_equal(fclose(file), 0);
    return text;
}

/* No label or mark speaks against this record, so only its text can. */
static void test_answer_marks_other_persons(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 35);
    const char *const texts[] = {"rents a room", "rents a room from Marta Kowalska"};
    for (size_t i = 0; i < countof(texts); i++) {
        char path[512], record[400];
        snprintf(record, sizeof record,
                 "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"identity--11111111-1111-4111-8111-111111111111\","
                 "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-0%zuT00:00:00.000Z\",\"name\":\"Jan de Vries\","
                 "\"description\":\"%s\"}",
                 i + 1, texts[i]);
        world_must(world, A,
                   "publish %s --tlp amber --to b --personal --purpose investigation --legal-basis order-1 --retain-until "
                   "2099-01-01T00:00:00Z",
                   world_file(world, "person.json", record));
        snprintf(path, sizeof path, "%s/answer-%zu.html", world_dir(world, A), i);
        world_must(world, A, "ledger subject 'Jan de Vries' --answer %s", path);
        const char *said = contents(path);
        assert_non_null(strstr(said, i == 0 ? "<td>rents a room\n" : "Kowalska</mark> <small>withhold? it may name other persons"));
        assert_int_equal(strstr(said, "<tr class=\"officer\"><th>may also name<td><mark>Marta Kowalska</mark>\n") != NULL, i);
    }
    world_close(world);
}

/* The answer to a citizen says what is stored, why, since and until when, and who received it. Passages that may have to be
   withheld are marked, and similar names are listed separately. */
static void test_answer(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 34);
    char path[512], id[128];
    world_must(
        world, A,
        "publish %s --tlp amber+strict --to b,c --personal --case K-7 --purpose investigation --legal-basis order-1 "
        "--retain-until "
        "2099-01-01T00:00:00Z",
        world_file(world, "person.json",
                   "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"identity--11111111-1111-4111-8111-111111111111\","
                   "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\",\"name\":\"Jan de Vries\","
                   "\"description\":\"seen at <b>Lyon</b>\"}"));
    world_publish(world, A, "jan-devries.example", "amber", "b");
    world_run(world, 2 * SECOND);
    snprintf(path, sizeof path, "%s/answer.html", world_dir(world, A));
    world_must(world, A, "ledger subject 'Jan de Vries' --answer %s", path);
    const char *said = contents(path);
    assert_non_null(strstr(said, "<td><mark>Jan de Vries</mark> <small>withhold? its label"));
    assert_non_null(strstr(said, "seen at &lt;b&gt;Lyon&lt;/b&gt;"));
    assert_non_null(strstr(said, "<td><mark>investigation</mark>"));
    assert_non_null(strstr(said, "<td><mark>order-1</mark>"));
    assert_non_null(strstr(said, "<td>2099-01-01\n"));
    assert_non_null(strstr(said, "<mark>b, c</mark>"));
    assert_null(strstr(said, "No data about you"));
    world_must(world, A, "ledger subject 'Vries, Jann' --answer %s", path);
    said = contents(path);
    assert_true(strstr(said, "No data about you") < strstr(said, "Not part of the answer"));
    assert_true(strstr(said, "Not part of the answer") < strstr(said, "Jan de Vries"));
    snprintf(id, sizeof id, "identity--11111111-1111-4111-8111-111111111111");
    world_must(world, B, "evidence hold %s --order 'court of Lyon 12'", id);
    assert_non_null(strstr(world_must(world, B, "ledger erase 'Jan de Vries' --reason 'his wish'"), "1 stay as evidence"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, B, "ledger subject 'Jan de Vries'"), "KEPT BY A COURT'S ORDER"));
    world_must(world, B, "ledger subject 'Jan de Vries' --answer %s", path);
    assert_non_null(strstr(contents(path), "a court lifts its order"));
    world_close(world);
}

/* A photograph is published as a file in parts, is retrieved unchanged, and is recalled as a whole. */
static void test_file(void **unused) {
    (void)unused;
    static uint8_t sent[300 * 1024], got[sizeof sent + 1];
    struct world *world = world_open(2, 35);
    char from[512], to[512], id[128];
    for (uint32_t i = 0, x = 1; i < sizeof sent; i++) sent[i] = (uint8_t)((x = x * 1664525 + 1013904223) >> 24);
    snprintf(from, sizeof from, "%s/photo.jpg", world_dir(world, A));
    snprintf(to, sizeof to, "%s/photo.jpg", world_dir(world, B));
    FILE *file = fopen(from, "w");
    assert_non_null(file);
    assert_int_equal(fwrite(sent, 1, sizeof sent, file), sizeof sent);
    assert_int_equal(fclose(file), 0);
    world_must(world, A, "publish %s --file --tlp amber --to b", from);
    world_run(world, 5 * SECOND);
    const char *said = strstr(world_must(world, B, "feed --type file"), "\"id\":\"file--");
    assert_non_null(said);
    assert_int_equal(sscanf(said, "\"id\":\"%127[^\"]", id), 1);
    world_must(world, B, "get %s --out %s", id, to);
    file = fopen(to, "r");
    assert_non_null(file);
    assert_int_equal(fread(got, 1, sizeof got, file), sizeof sent);
    assert_int_equal(fclose(file), 0);
    assert_memory_equal(got, sent, sizeof sent);
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, B, "get %s --out %s", id, to), 1);
    assert_string_equal(world_must(world, B, "feed --type artifact"), "");
    world_close(world);
}

/* A user may give a reason for a search, which the ledger records before the search. */
static void test_reason(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 36);
    assert_int_equal(setenv("COMITY_REASON", "case K-7", 1), 0);
    (void)world_ask(world, A, "search evil.example");
    assert_int_equal(unsetenv("COMITY_REASON"), 0);
    const char *said = world_must(world, A, "ledger show"), *reason = strstr(said, "about=case K-7 act=reason");
    assert_non_null(reason);
    assert_non_null(strstr(reason, "command=search"));
    world_close(world);
}

/* A court order binds the whole agency: a hold set at one node applies at the other too, until it is released at either. */
static void test_hold_of_all_nodes(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 37);
    char id[128], path[512];
    size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_run(world, MINUTE);
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, second, "evil.example"));
    world_must(world, B, "evidence hold %s --order 'court of Lyon 12'", id);
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, second, "evidence list"), "court of Lyon 12"));
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    world_crash(world, B);
    assert_false(world_finds(world, second, "evil.example"));
    snprintf(path, sizeof path, "%s/evidence.json", world_dir(world, second));
    world_must(world, second, "evidence export %s %s", id, path);
    world_must(world, second, "evidence release %s --reason 'acquitted'", id);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, B, "evidence list"), "Lyon"));
    assert_null(strstr(world_must(world, A, "recall status %s --json", id), "kept"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_export),
        world_test(test_card_decides),
        world_test(test_hold),
        world_test(test_hold_ends),
        world_test(test_answer),
        world_test(test_file),
        world_test(test_reason),
        world_test(test_hold_of_all_nodes),
        world_test(test_answer_marks_other_persons),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
