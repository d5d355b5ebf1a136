/* Persons and their telephones, accounts and cars, from a table or a MISP event to a partner's search, match and ledger. All people
   are invented. */
#include "node/base/dir.h"
#include "node/web/request_json.h"
#include "node/formats/json/document.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define POLICY "version: 1\nown: {police: yes}\nagencies:\n  a: {police: yes}\n  b: {police: yes}\n"
#define IBAN   "GB82WEST12345698765432"
#define WALLET "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"

static const char suspects[] = "Name;Alias;Date of birth;Phone;IBAN;Plate;Passport no.;E-Mail\n"
                               "Юрий Жуковский;Der Pilot;04.03.1980;+43 660 555 0123, 0043 1 5550100;"
                               "GB82 WEST 1234 5698 7654 32;W-12345 X;P 7654321;pilot@mail.example\n"
                               "Muhammad al-Hakim;;17.11.1965;+43 1 555 01 00;;G 777 AB;;\n";

static struct world *world_of_police(uint64_t seed) {
    struct world *world = world_open(2, seed);
    for (size_t node = A; node <= B; node++) {
        char path[512];
        snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
        FILE *file = fopen(path, "w");
        assert_non_null(file);
        assert_true(fputs(POLICY, file) >= 0 && fclose(file) == 0);
        world_stop(world, node);
        world_start(world, node);
    }
    world_run(world, 5 * SECOND);
    return world;
}

/* Publishes the text from a to b as personal data, and returns the exit code. */
static int publish(struct world *world, const char *text) {
    const int code = world_ask(
        world, A, "publish %s --tlp amber --to b --personal --purpose investigation --legal-basis order-1 --retain-until %s",
        world_file(world, "input", text), world_date(world, 100 * DAY));
    world_run(world, 2 * SECOND);
    return code;
}

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)) != NULL; text++) count++;
    return count;
}

#define assert_has(text, part)                                                                                                     \
    do {                                                                                                                           \
        const char *said = (text);                                                                                                 \
        if (!strstr(said, part)) fail_msg("no %s in: %s", part, said);                                                             \
    } while (0)

static void test_table_of_suspects(void **unused) {
    static const char *const asked[] = {"+436605550123",    "0660 5550123",       IBAN,       "w 12345x", "P7654321",
                                        "Schukowski Jurij", "Pilot@mail.example", "der pilot"};
    (void)unused;
    struct world *world = world_of_police(1);
    assert_int_equal(publish(world, suspects), 0);
    for (size_t i = 0; i < countof(asked); i++) assert_has(world_must(world, B, "search '%s' --json", asked[i]), "1980-03-04");
    assert_has(world_must(world, B, "search 'Mohamed El Hakeem 1965-11-17' --json"),
               "\"closeness\":\"same-consonants\",\"born\":\"same\"");
    assert_int_equal(world_ask(world, B, "search 'Mohamed El Hakeem 1975-11-17' --json"), 1);
    assert_has(world_said(world), "\"born\":\"differs\"");
    assert_false(world_finds(world, B, "+496605550123"));
    assert_has(world_must(world, B, "related 'W 12345 X'"), "plate:G777AB"); /* the drivers share a telephone */
    assert_null(strstr(world_said(world), "plate:W12345X"));
    assert_null(strstr(world_must(world, B, "related '+43 660 555 0123' --all"), "+436605550123"));
    assert_has(world_must(world, B, "related 'Iouri Joukovski'"), IBAN);
    assert_null(strstr(world_must(world, B, "export list"), "pilot"));
    assert_has(world_must(world, B, "export misp"), "\"type\":\"passport-number\"");
    assert_int_equal(count_of(world_said(world), "\"name\":\"person\""), 2);
    /* The same table again is nothing new; a changed cell is a new version of the same person. */
    assert_int_equal(publish(world, suspects), 0);
    assert_int_equal(publish(world, "name,born,phone\nMuhammad al-Hakim,1965-11-17,+43 1 5550199\n"), 0);
    assert_int_equal(count_of(world_must(world, B, "search 'Muhammad al-Hakim' --json"), "\"identity_class\""), 1);
    assert_has(world_said(world), "+4315550199");
    world_close(world);
}

static void test_only_with_personal(void **unused) {
    (void)unused;
    struct world *world = world_of_police(2);
    assert_int_equal(world_ask(world, A, "publish %s --tlp amber --to b", world_file(world, "t.csv", suspects)), 0);
    assert_has(world_blamed(world), "--personal");
    assert_int_not_equal(
        world_ask(world, A, "publish %s --tlp amber --to b", world_file(world, "t.csv", "name,dob\nAnna Example,1980-03-04\n")), 0);
    assert_has(world_said(world), "--personal");
    assert_int_not_equal(world_ask(world, A, "publish %s --tlp amber --to b", world_file(world, "l.txt", WALLET "\n" IBAN "\n")),
                         0);
    assert_has(world_said(world), "--personal");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, B, WALLET));
    assert_false(world_finds(world, B, IBAN) || world_finds(world, B, "+436605550123") || world_finds(world, B, "'Anna Example'"));
    world_close(world);
}

static void test_match(void **unused) {
    static const char log[] = "2031-01-30;BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4;0.4 BTC\n"
                              "2031-01-30 12:00:01 call 0043 660 5550123;73\n"
                              "2031-01-30 12:00:02 call 0660/5550123\n"
                              "2031-01-30 12:00:03 call +49 660 5550123\n"
                              "camera 7: W 12345X northbound\n"
                              "OS601;EL HAKEEM/MOHAMED;17NOV1965\n"
                              "OS601;EL HAKEEM/MOHAMED;18NOV1965\n";
    (void)unused;
    struct world *world = world_of_police(3);
    assert_int_equal(publish(world, suspects), 0);
    assert_int_equal(publish(world, WALLET "\n"), 0);
    const char *hits = world_must(world, B, "match %s --json", world_file(world, "log", log));
    assert_has(hits, "\"line\":1,\"value\":\"" WALLET "\",\"kind\":\"wallet\",\"possible\":false");
    assert_has(hits, "\"line\":2,\"value\":\"+436605550123\",\"kind\":\"phone\",\"possible\":false");
    assert_has(hits, "\"line\":3,\"value\":\"+436605550123\",\"kind\":\"phone\",\"possible\":true");
    assert_has(hits, "\"line\":5,\"value\":\"W12345X\",\"kind\":\"plate\"");
    assert_has(hits, "\"line\":6,\"value\":\"Muhammad al-Hakim, 1965-11-17\",\"kind\":\"person\",\"possible\":true");
    assert_int_equal(count_of(hits, "\"line\":"), 5);
    assert_null(strstr(world_must(world, B, "export list"), WALLET));
    assert_has(world_must(world, B, "export misp"), "\"type\":\"btc\",\"category\":\"Financial fraud\",\"to_ids\":false");
    world_close(world);
}

/* An erasure takes the number in any spelling, and leaves another country's. */
static void test_erasure(void **unused) {
    (void)unused;
    struct world *world = world_of_police(4);
    assert_int_equal(publish(world, suspects), 0);
    assert_int_equal(publish(world, "+49 660 5550123\n"), 0);
    world_must(world, B, "ledger erase '0660 5550123' --reason request");
    assert_true(world_finds(world, B, "+436605550123"));
    world_must(world, B, "ledger erase '0043 (0)660 555-0123' --reason request");
    world_must(world, B, "ledger erase 'Hakim, Muhammad 17.11.1965' --reason request");
    world_run(world, 2 * SECOND);
    assert_false(world_finds(world, B, IBAN) || world_finds(world, B, "'Muhammad al-Hakim'"));
    assert_true(world_finds(world, B, "+496605550123"));
    world_close(world);
}

/* After the erasure of a table too long for one row's hashes, the ledger still knows who received its last person. */
static void test_ledger_after_recall(void **unused) {
    static char table[400 * 64] = "name,born,phone\n";
    (void)unused;
    for (size_t i = 0; i < 399; i++)
        snprintf(table + strlen(table), 64, "Anna Example,%zu-01-%02zu,+4366055%05zu\n", 1950 + i / 20, 1 + i % 20, i);
    snprintf(table + strlen(table), 64, "Muhammad al-Hakim,1965-11-17,+43 1 5550100\n");
    struct world *world = world_of_police(5);
    assert_int_equal(publish(world, table), 0);
    world_must(world, A, "ledger erase +4315550100 --reason mistake");
    world_run(world, 5 * SECOND);
    static const char *const asked[][2] = {{"HAKIM Muhammad", "\"similar\":false"},
                                           {"0043 1 555 0100", "\"similar\":false"},
                                           {"Mohamed El Hakeem", "\"similar\":true"},
                                           {"Muhammad al-Hakim 1975-01-01", "\"similar\":true"},
                                           {"Maria Sample", "\"blocks\":[]"}};
    for (size_t i = 0; i < countof(asked); i++) {
        assert_int_equal(world_ask(world, A, "ledger subject '%s' --json", asked[i][0]), 1);
        assert_has(strstr(world_said(world), "\"blocks\""), asked[i][1]);
    }
    assert_null(strstr(world_must(world, A, "ledger show --json"), "akim"));
    world_close(world);
}

#define ATTRIBUTE(digit, type, relation, value, more)                                                                              \
    "{\"uuid\":\"7c1f0a52-3b4d-4e6f-8a9b-00000000000" digit "\",\"type\":\"" type                                                  \
    "\",\"category\":\"Other\",\"object_relation\":\"" relation "\",\"value\":\"" value "\",\"to_ids\":false" more "}"

static void test_misp(void **unused) {
    /* clang-format off */
    static const char event[] =
        "{\"Event\":{\"uuid\":\"7c1f0a52-3b4d-4e6f-8a9b-0000000000e0\",\"info\":\"Fraud\",\"date\":\"2026-01-01\","
        "\"timestamp\":\"1767225600\",\"Attribute\":[" ATTRIBUTE("1", "iban", "", IBAN, "") "],\"Object\":["
        "{\"uuid\":\"7c1f0a52-3b4d-4e6f-8a9b-0000000000a0\",\"name\":\"vehicle\",\"Attribute\":["
        ATTRIBUTE("2", "text", "license-plate-number", "W-12345 X", "") "]},"
        "{\"uuid\":\"7c1f0a52-3b4d-4e6f-8a9b-0000000000b0\",\"name\":\"person\",\"Attribute\":["
        ATTRIBUTE("3", "first-name", "first-name", "Anna", "") ","
        ATTRIBUTE("4", "last-name", "last-name", "Example", ",\"Tag\":[{\"name\":\"tlp:amber+strict\"}]") ","
        ATTRIBUTE("5", "date-of-birth", "date-of-birth", "1980-03-04", "") ","
        ATTRIBUTE("6", "phone-number", "phone-number", "+43 660 5550123", ",\"distribution\":\"0\"") "]}]}}";
    /* clang-format on */
    (void)unused;
    struct world *world = world_of_police(6);
    (void)world_ask(world, A, "publish %s --tlp amber --to b", world_file(world, "event.json", event));
    assert_has(world_said(world), "--personal");
    world_run(world, 2 * SECOND);
    assert_false(world_finds(world, B, IBAN) || world_finds(world, B, "'Anna Example'"));
    (void)publish(world, event);
    assert_true(world_finds(world, B, "'gb82 west 1234 5698 7654 32'") && world_finds(world, B, "W12345X"));
    assert_has(world_must(world, B, "search 'Example Anna 1980-03-04' --json"), "identity--7c1f0a52-3b4d-4e6f-8a9b-0000000000b0");
    assert_has(world_said(world), "\"tlp\":\"TLP:AMBER+STRICT\"");
    assert_false(world_finds(world, B, "+436605550123")); /* its distribution keeps it at home */
    assert_has(world_must(world, B, "export misp"), "\"type\":\"iban\",\"category\":\"Other\",\"to_ids\":false");
    assert_has(world_said(world), "\"object_relation\":\"license-plate-number\"");
    assert_has(world_must(world, B, "match %s", world_file(world, "log", "to " IBAN "\n")), IBAN);
    world_close(world);
}

#define ASK_ABOUT "request send --to b --kind context --text "

/* At the agency that was asked, at the asker, and there while the record and the request wait. */
static void test_erasure_takes_requests_about_the_record(void **state) {
    (void)state;
    for (unsigned variant = 0; variant < 3; variant++) {
        const size_t eraser = variant == 0 ? B : A;
        const bool waits = variant == 2;
        struct world *world = world_of_police(20 + variant);
        if (waits) {
            world_stop(world, B);
            world_stop(world, A);
            world_start(world, A);
        }
        world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS,
                   police_person(world, PERSON_ID(1), "Anna Beispiel", "1990-01-02", ""));
        world_must(world, A, ASK_ABOUT "'Where does she live?' --about " PERSON_ID(1) " --attach %s",
                   world_file(world, "order.txt", "The order"));
        world_must(world, A, ASK_ABOUT "'Where does he live?' --about " PERSON_ID(2));
        world_run(world, MINUTE);
        assert_true(waits || world_holds(world, B, "order.txt"));
        world_must(world, eraser, "ledger erase 'Anna Beispiel' --reason wrong");
        world_start(world, B);
        world_run(world, 5 * MINUTE);
        for (size_t node = eraser; node <= B; node++) {
            assert_false(police_says(world, node, "request list --json", "does she live"));
            assert_has(world_said(world), "does he live");
            assert_false(world_holds(world, node, "does she live") || world_holds(world, node, "order.txt") ||
                         world_holds(world, node, "artifact--"));
        }
        world_close(world);
    }
}

static void test_erasure_takes_copies_and_follows_own_records(void **state) {
    (void)state;
    struct world *world = world_open(3, 23);
    for (size_t node = A; node <= C; node++)
        police_policy(world, node, "own: {police: yes}\nagencies:\n  a: {police: yes}\n  b: {police: yes}\n  c: {police: yes}\n");
    world_must(world, A, "publish %s --tlp amber --to b,c --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Anna Beispiel", "1990-01-02", ""));
    world_must(world, A, "case open K " GROUNDS);
    world_must(world, A, "case add K %s", police_person(world, PERSON_ID(2), "Carl Muster", "1970-03-04", ""));
    world_must(world, A, ASK_ABOUT "'Where does she live?' --copy c --about " PERSON_ID(1));
    world_must(world, A, ASK_ABOUT "'Where does he live?' --about " PERSON_ID(2));
    world_run(world, MINUTE);
    assert_true(world_holds(world, C, "does she live") && world_holds(world, B, "does he live"));
    world_must(world, C, "ledger erase 'Anna Beispiel' --reason wrong");
    world_must(world, A, "ledger erase 'Carl Muster' --reason wrong");
    world_run(world, MINUTE);
    assert_false(world_holds(world, C, "does she live") || world_holds(world, B, "does he live"));
    assert_true(world_holds(world, B, "does she live"));
    world_close(world);
}

/* Of so much base64, some letters read as any short name. */
static void test_no_name_is_found_in_the_content_of_a_file(void **state) {
    (void)state;
    struct world *world = world_of_police(24);
    char copy[512];
    snprintf(copy, sizeof copy, "%s/copy", world_dir(world, B));
    const char *photograph = police_photograph(world, 3000000);
    world_must(world, A, "publish %s --file --tlp amber --to b", photograph);
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, A, "ledger subject Ali"), 1);
    world_must(world, A, "ledger erase Ali --similar --reason wrong");
    world_run(world, MINUTE);
    char id[48];
    snprintf(id, sizeof id, "%.42s", strstr(world_must(world, B, "feed --type file"), "file--"));
    world_must(world, B, "get %s --out %s", id, copy);
    assert_true(police_same_files(police_photograph(world, 3000000), copy));
    world_close(world);
}

/* --- the data protection officer's requests --- */

static void cursors_add(void *out, struct bytes row) {
    struct buf *list = out;
    if (list->size > 0 && document_count(row, "cursors") > 0) buf_put_u8(list, ',');
    document_cell(list, row, "cursors");
}

static void mark_add(void *out, struct bytes row) {
    struct buf *list = out;
    buf_put_format(list, "%s\"%.16s\"", list->size > 0 ? "," : "", (const char *)document_string(row, "mark").data);
}

/* Orders the erasure of all that a search finds here. Returns the engine's answer; *count gets the rows of the preview. */
static enum err officer_erases(struct asker *asker, size_t *count) {
    struct buf cursors = {0}, marks = {0};
    char chosen[400], body[500];
    document_each(asker_document(asker, "privacy find", "{\"name\":\"Muhammad al-Hakim\"}"), "found", cursors_add, &cursors);
    snprintf(chosen, sizeof chosen, "\"value\":\"Muhammad al-Hakim\",\"cursors\":[%.*s]", (int)cursors.size, (char *)cursors.data);
    snprintf(body, sizeof body, "{%s}", chosen);
    *count = document_each(asker_document(asker, "privacy preview", body), "goes", mark_add, &marks);
    const enum err err = asker_do(asker, "privacy erase", "{%s,\"marks\":[%.*s],\"label\":3,\"reason\":\"DS-7\"}", chosen,
                                  (int)marks.size, (char *)marks.data);
    buf_free(&cursors);
    buf_free(&marks);
    return err;
}

static void officer_enters(struct asker *out, struct world *world, size_t node, const char *name, const char *options) {
    world_must(world, node, "user add %s --role officer --groups '*' %s", name, options);
    asker_of_user(out, world, node, name);
}

/* The second person confirms the preview, and not the name: a record that has come since stays. */
static void test_officers_erasure_needs_two_persons(void **unused) {
    struct world *world = world_of_police(21);
    struct asker dora, emil, low;
    char id[64];
    size_t count;
    (void)unused;
    assert_int_equal(dir_write(world_dir(world, B), "policy.yaml", bytes_of_text(POLICY "two_persons: [erase]\n"), 0600), OK);
    world_stop(world, B);
    world_start(world, B);
    assert_int_equal(publish(world, suspects), 0);
    world_run(world, 10 * SECOND);
    officer_enters(&dora, world, B, "dora", "--may privacy,confirm --max-label amber");
    world_user(world, 1002);
    officer_enters(&emil, world, B, "emil", "--may confirm --max-label amber");
    officer_enters(&low, world, B, "low", "--may confirm --max-label green");
    assert_int_equal(officer_erases(&dora, &count), ERR_UNCONFIRMED);
    assert_int_equal(count, 1);
    assert_int_equal(sscanf(strstr(world_must(world, B, "matter list"), "signature-act-"), "%30s", id), 1);
    assert_int_equal(publish(world, "Name;Date of birth;Phone\nMuhammad al-Hakim;01.02.1990;+43 1 555 01 77\n"), 0);
    assert_int_equal(asker_do(&dora, "matter confirm", "{\"name\":\"%s\"}", id), ERR_DENIED);
    assert_int_equal(asker_do(&low, "matter confirm", "{\"name\":\"%s\"}", id), ERR_NOT_FOUND);
    assert_true(world_holds(world, B, "1965-11-17"));
    assert_has(world_must(world, B, "matter show %s", id), "erases: Muhammad al-Hakim");
    assert_int_equal(asker_do(&emil, "matter confirm", "{\"name\":\"%s\"}", id), OK);
    assert_false(world_holds(world, B, "1965-11-17"));
    assert_true(world_holds(world, B, "1990-02-01") && world_holds(world, B, "Der Pilot"));
    assert_has(world_must(world, B, "ledger show --kind act"), "privacy erase asked for by user dora");
    assert_has(world_must(world, B, "ledger show --kind erase"), "DS-7");

    /* An order whose preview is out of date cannot be confirmed, only refused. */
    assert_int_equal(officer_erases(&dora, &count), ERR_UNCONFIRMED);
    assert_int_equal(sscanf(strstr(world_must(world, B, "matter list"), "signature-act-"), "%30s", id), 1);
    world_must(world, A, "recall %.46s --reason wrong", strstr(world_must(world, A, "search +4315550177"), "identity--"));
    world_run(world, 10 * SECOND);
    assert_int_equal(asker_do(&emil, "matter confirm", "{\"name\":\"%s\"}", id), ERR_EXISTS);
    assert_has(world_must(world, B, "matter refuse %s", id), "refused");
    asker_close(&dora);
    asker_close(&emil);
    asker_close(&low);
    world_close(world);
}

/* Only the node that sent a record has its recipients in the ledger. An erasure at the other node reaches it, and the partner. */
static void test_asker_document_all_nodes(void **unused) {
    struct world *world = world_of_police(22);
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    struct asker dora;
    size_t count;
    (void)unused;
    assert_int_equal(dir_write(world_dir(world, sibling), "policy.yaml", bytes_of_text(POLICY), 0600), OK);
    world_start(world, sibling);
    world_run(world, 30 * SECOND);
    assert_int_equal(publish(world, suspects), 0);
    officer_enters(&dora, world, sibling, "dora", "--may privacy --max-label amber");
    assert_int_equal(asker_do(&dora, "privacy find", "{\"name\":\"Muhammad al-Hakim\"}"), OK);
    assert_has(asker_said(), "{letter.line.given}<td>b");
    world_stop(world, A);
    const struct bytes alone = asker_document(&dora, "privacy find", "{\"name\":\"Muhammad al-Hakim\"}");
    assert_int_equal(document_count(alone, "silent"), 1);
    world_start(world, A);
    world_run(world, 30 * SECOND);
    assert_int_equal(officer_erases(&dora, &count), OK);
    world_run(world, 30 * SECOND);
    assert_false(world_holds(world, sibling, "al-Hakim") || world_holds(world, A, "al-Hakim") || world_holds(world, B, "al-Hakim"));
    assert_true(world_holds(world, B, "Der Pilot"));
    asker_close(&dora);
    world_close(world);
}

/* The page sends numbers, which anybody can guess. */
static void test_officer_erases_only_what_is_found(void **unused) {
    static const char numbers[] = "\"cursors\":[1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30]";
    struct world *world = world_of_police(23);
    struct buf marks = {0};
    struct asker dora;
    char body[300];
    (void)unused;
    world_must(world, A, "request send --to b --kind context --about other.example");
    world_must(world, A, "alert send --kind warning --tlp green --to b --text 'Olga Beispiel has called'");
    world_run(world, 5 * SECOND);
    officer_enters(&dora, world, B, "dora", "--may privacy --max-label amber");
    snprintf(body, sizeof body, "{\"value\":\"Olga Beispiel\",%s}", numbers);
    assert_int_equal(document_each(asker_document(&dora, "privacy preview", body), "goes", mark_add, &marks), 1);
    snprintf(body, sizeof body, "{\"value\":\"Somebody Else\",%s}", numbers);
    assert_int_equal(document_count(asker_document(&dora, "privacy preview", body), "goes"), 0);
    /* Nor do the marks of one person's preview serve for another. */
    assert_int_equal(asker_do(&dora, "privacy erase",
                              "{\"value\":\"Somebody Else\",%s,\"marks\":[%.*s],\"label\":3,\"reason\":\"DS-8\"}", numbers,
                              (int)marks.size, (char *)marks.data),
                     ERR_EXISTS);
    assert_true(world_holds(world, B, "Olga Beispiel") && world_holds(world, B, "other.example"));
    buf_free(&marks);
    asker_close(&dora);
    world_close(world);
}

static bool search_is_known(struct world *world) {
    return police_says(world, B, "ledger subject 'Muhammad al-Hakim' --json", "login 1777");
}

/* A record above the officer's label stays, and then a copy under a legal hold. */
static void test_searches_are_known_while_something_stays(void **unused) {
    struct world *world = world_of_police(24);
    struct asker dora;
    char id[64], answer[2][400];
    size_t count;
    (void)unused;
    officer_enters(&dora, world, B, "dora", "--may privacy --max-label green");
    for (int stays = 0; stays < 2; stays++) {
        if (stays) assert_int_equal(publish(world, suspects), 0);
        world_must(world, A, "alert send --kind warning --tlp green --to b --text 'Muhammad al-Hakim has called %d times'", stays);
        world_run(world, 5 * SECOND);
        world_user(world, 1777);
        world_must(world, B, "ledger subject 'Muhammad al-Hakim'");
        world_user(world, 1000);
        world_run(world, 5 * MINUTE);
        assert_true(search_is_known(world));
        asker_close(&dora);
        asker_of_user(&dora, world, B, "dora");
        assert_int_equal(officer_erases(&dora, &count), OK);
        snprintf(answer[stays], sizeof answer[stays], "%s", strchr(asker_said(), '[')); /* behind the signs of life */
        assert_false(world_holds(world, B, "has called"));
        assert_int_equal(search_is_known(world), stays);
    }
    assert_string_equal(answer[0], answer[1]);

    snprintf(id, sizeof id, "%.46s", strstr(world_must(world, B, "search 'Muhammad al-Hakim' --json"), "identity--"));
    world_must(world, B, "evidence hold %s --order 'order 9'", id);
    for (int again = 0; again < 2; again++) {
        assert_has(world_must(world, B, "ledger erase 'Muhammad al-Hakim' --reason DS-9"), "while a legal hold does");
        assert_true(search_is_known(world));
    }
    world_must(world, B, "evidence release %s --reason over", id);
    world_must(world, B, "ledger erase 'Muhammad al-Hakim' --reason DS-9");
    assert_false(search_is_known(world));
    asker_close(&dora);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_table_of_suspects),
        world_test(test_only_with_personal),
        world_test(test_officer_erases_only_what_is_found),
        world_test(test_searches_are_known_while_something_stays),
        world_test(test_match),
        world_test(test_erasure),
        world_test(test_ledger_after_recall),
        world_test(test_misp),
        world_test(test_officers_erasure_needs_two_persons),
        world_test(test_asker_document_all_nodes),
        world_test(test_erasure_takes_requests_about_the_record),
        world_test(test_erasure_takes_copies_and_follows_own_records),
        world_test(test_no_name_is_found_in_the_content_of_a_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
