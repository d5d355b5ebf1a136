/* A case's export, its story, and a person's data: what the engine decides for every door. */
#include "node/base/dir.h"
#include "node/engine/cases/case_notes.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define POLICY "own: {police: yes}\nexits: {console: {own_records: yes}, taxii: {own_records: yes}}\n"
#define SETTLE (15 * SECOND)
#define K1     "{\"name\":\"K-1\"}"
#define IBAN   "NL91ABNA0417164300"
#define HER    "Greta Lindqvist, 1952-09-14"

struct word {
    char text[300];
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

static void has(const char *text, const char *part) {
    if (!strstr(text, part)) fail_msg("'%s' is not in %s", part, text);
}

static enum err anna_asks(struct world *world, const char *request, const char *body) {
    struct asker user;
    asker_of_user(&user, world, A, "anna");
    const enum err err = asker_do(&user, request, "%s", body);
    asker_close(&user);
    return err;
}

static const char *told(struct world *world, const char *request, const char *body) {
    assert_int_equal(anna_asks(world, request, body), OK);
    return asker_said();
}

static void tie(struct world *world, enum case_tie_kind kind, const char *id) {
    char body[400];
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"kind\":%d,\"id\":\"%s\"}", kind, id);
    told(world, "case tie", body);
}

static struct word asked(struct world *world, size_t node, const char *options) {
    world_must(world, node, "request send --to %s --kind context --json %s", node == A ? "b" : "a", options);
    const struct word id = word_of(police_string(world, "id"));
    world_run(world, SETTLE);
    return id;
}

/* The archive is not compressed, so it is searched as a text. Signed originals are in it as hexadecimal digits. */
static const char *archive(struct world *world, const char *options) {
    static struct buf text;
    const struct word path = word_of(world_file(world, "case.zip", ""));
    world_must(world, A, "case export K-1 %s %s", path.text, options);
    buf_free(&text);
    assert_int_equal(dir_read_path(&text, path.text, 1 << 24), OK);
    for (size_t i = 0; i < text.size; i++) text.data[i] = text.data[i] ? text.data[i] : ' ';
    buf_put_u8(&text, 0);
    return (const char *)text.data;
}

static void lacks(const char *text, const char *part) {
    char digits[200];
    hex_encode(digits, bytes_of_text(part));
    says(text, part, 0);
    says(text, digits, 0);
}

static struct world *world_of_case(size_t agencies, uint64_t seed) {
    struct world *world = world_open(agencies, seed);
    police_policy(world, A, POLICY);
    world_must(world, A, "case open K-1 --tlp green " GROUNDS);
    world_must(world, A, "user add anna --role officer --groups * --may act,records,cases,case-export,privacy");
    return world;
}

/* Returns her record's id. */
static struct word victim_add(struct world *world) {
    const char *table = "full_name,date_of_birth,phone,iban,role\nGreta Lindqvist,1952-09-14,+436645550171," IBAN ",victim\n";
    world_must(world, A, "case add K-1 %s --personal", world_file(world, "persons.csv", table));
    world_must(world, A, "case find Lindqvist --json");
    const struct word id = word_of(police_string(world, "id"));
    world_must(world, A, "case add K-1 --value 'Otto Brandner 1979-01-30' --value " IBAN " --value +436645550199");
    return id;
}

static struct word task_id(struct world *world) {
    world_run(world, SECOND);
    struct word id = word_of(strstr(world_must(world, A, "feed --json"), "x-comity-task--"));
    id.text[strcspn(id.text, "\"")] = 0;
    return id;
}

/* --- the export --- */

/* Whatever names the victim or is linked to her stays out, in the archive and in the bundle, until she or it is ticked. */
static void victim_stays_out_with_all_hers(void **state) {
    static const char *const hers[] = {"Lindqvist", "1952-09-14", IBAN, "555 0171", "the window", "a pensioner", "Her landlord"};
    (void)state;
    struct world *world = world_of_case(2, 21);
    const struct word her = victim_add(world);
    char option[400];
    world_must(world, A, "case add K-1 --text 'Mrs Lindqvist was called twice.'");
    world_must(world, A, "case add K-1 --text 'Brandner drove off.'");
    world_must(world, A, "case add K-1 %s --file --linked-to %s", world_file(world, "one.txt", "I stood at the window."), her.text);
    world_must(world, A, "case add K-1 %s --file", world_file(world, "two.txt", "Lindkvist, Greta is a pensioner."));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "order.txt", "The court orders a search."));
    const struct word about_her = asked(world, A, "--text 'Who has +43 664 555 0171?'"),
                      other = asked(world, A, "--text 'Whose van?'");
    tie(world, CASE_TIE_REQUEST, about_her.text);
    tie(world, CASE_TIE_REQUEST, other.text);
    world_must(world, B, "request answer %s --text 'Her landlord.'", about_her.text);
    world_must(world, B, "request answer %s --text 'It is a rented one.'", other.text);
    world_run(world, SETTLE);

    const char *text = archive(world, "");
    for (size_t i = 0; i < sizeof hers / sizeof *hers; i++) lacks(text, hers[i]);
    static const char *const rest[] = {"Otto Brandner",   "drove off",    "+436645550199",
                                       "orders a search", "a rented one", "SHA256SUMS.sig"};
    for (size_t i = 0; i < sizeof rest / sizeof *rest; i++) has(text, rest[i]);
    has(world_blamed(world), her.text);
    text = world_must(world, A, "case export K-1");
    for (size_t i = 0; i < sizeof hers / sizeof *hers; i++) lacks(text, hers[i]);
    has(text, "drove off");

    snprintf(option, sizeof option, "--record %s", her.text);
    text = archive(world, option);
    for (size_t i = 0; i < sizeof hers / sizeof *hers; i++) has(text, hers[i]);
    says(text, "iban:" IBAN "</h3>", 0);

    world_must(world, A, "case find twice --json");
    snprintf(option, sizeof option, "--record %s", police_string(world, "id"));
    text = archive(world, option);
    has(text, "called twice");
    lacks(text, IBAN);
    world_must(world, A, "case find 'drove off' --json");
    snprintf(option, sizeof option, "--without %s", police_string(world, "id"));
    lacks(archive(world, option), "drove off");
    assert_int_not_equal(world_ask(world, A, "case export K-1 --without 0123456789abcdef"), 0);

    /* A token that does not get her record does not get what names her either. */
    struct asker token;
    world_must(world, A, "token add court --may query,records,case-export --max-label amber --gets personal-data");
    asker_of_api(&token, world, A, "court");
    assert_int_equal(asker_do(&token, "case export", K1), OK);
    says(asker_said(), "Greta Lindqvist", 0);
    says(asker_said(), "protected", 0);
    has(asker_said(), "names");
    asker_close(&token);
    world_close(world);
}

/* Her statement may be in any file that is no text, and her name in any form. */
static void unsearched_file_needs_its_tick(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 30);
    char option[400];
    world_must(world, A, "case add K-1 %s --file", world_file(world, "old.txt", "Ich sch\xe4me mich, the shame."));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "scan.pdf", "%PDF-1.4 a scanned page"));
    has(archive(world, ""), "the shame");
    victim_add(world);
    world_must(world, A, "case add K-1 --value 'Ida von Grünwald 2015-03-02' --role minor");
    world_must(world, A, "case add K-1 --text 'Lindqvists Tochter rief an.'");
    world_must(world, A, "case add K-1 --text 'GRUENWALD is at school.'");
    world_must(world, A, "case add K-1 --text 'Von wegen: Brandners van is red.'");
    const char *text = archive(world, "");
    static const char *const hers[] = {"the shame", "scanned page", "Tochter", "at school"};
    for (size_t i = 0; i < sizeof hers / sizeof *hers; i++) lacks(text, hers[i]);
    has(text, "van is red");
    has(text, "could not be searched for protected persons, and were not chosen: 2");
    world_must(world, A, "case find scan.pdf --json");
    snprintf(option, sizeof option, "--record %s", police_string(world, "id"));
    has(archive(world, option), "scanned page");
    world_close(world);
}

/* Her second telephone is on no record, and nothing beside it names her. The suspect's numbers are on records, and go. */
static void stray_number_needs_its_tick(void **state) {
    static const char *const stray[] = {"Call back on 0664 555 0188.", "Reached at +34 612 345 678.", "Or at 612 345 679.",
                                        "Refund to DE89 3704 0044 0532 0130 00.", "Writes from sunflower52@mail.example."};
    static const char *const harmless[] = {"He rang from 0664/555 0199.", "He is paid on GB82 WEST 1234 5698 7654 32.",
                                           "He writes as Boss@Fraud.example.",
                                           "On 2026-03-04 and 05.03.2026, 203.0.113.145 took 1.250.000 EUR."};
    (void)state;
    struct world *world = world_of_case(2, 32);
    char option[400];
    for (size_t i = 0; i < sizeof stray / sizeof *stray; i++) world_must(world, A, "case add K-1 --text '%s'", stray[i]);
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++) world_must(world, A, "case add K-1 --text '%s'", harmless[i]);
    world_must(world, A, "case add K-1 --value GB82WEST12345698765432 --value boss@fraud.example");
    world_must(world, A, "case add K-1 %s --file", world_file(world, "calls.txt", "Second line: 0664 555 0177"));
    const struct word request = asked(world, A, "--text 'Whose is it?' --about +436645550188");
    tie(world, CASE_TIE_REQUEST, request.text);
    world_must(world, B, "request answer %s --text 'A widow in Graz.'", request.text);
    world_run(world, SETTLE);
    has(archive(world, ""), stray[0]); /* nobody is protected yet */

    const struct word her = victim_add(world);
    const char *text = archive(world, "");
    for (size_t i = 0; i < sizeof stray / sizeof *stray; i++) lacks(text, stray[i]);
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++) has(text, harmless[i]);
    static const char *const more[] = {"5550188", "555 0177", "widow"};
    for (size_t i = 0; i < sizeof more / sizeof *more; i++) lacks(text, more[i]);
    has(told(world, "case export", K1), "number=0664 555 0188");

    world_must(world, A, "case find 'Call back' --json");
    snprintf(option, sizeof option, "--record %s", police_string(world, "id"));
    has(archive(world, option), stray[0]);
    snprintf(option, sizeof option, "--record %s", her.text);
    has(archive(world, option), "widow");
    world_close(world);
}

static void record_that_stays_out_explains_nothing(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 40);
    victim_add(world);
    world_must(world, A, "case add K-1 --text 'He rang from 0664 555 0166.'");
    world_must(world, A, "case add K-1 %s --personal",
               police_person(world, PERSON_ID(1), "Jonas Falk", "1990-05-05",
                             ",\"contact_information\":\"+436645550166\",\"description\":\"Calls 0664 555 0188\""));
    world_must(world, A, "case add K-1 %s --personal",
               police_person(world, PERSON_ID(2), "Nele Wimmer", "1991-02-02",
                             ",\"description\":\"A driver\",\"abstract\":\"Calls 0664 555 0155\""));
    const char *text = archive(world, "");
    static const char *const numbers[] = {"555 0166", "555 0188", "555 0155"};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) lacks(text, numbers[i]);
    has(archive(world, "--record " PERSON_ID(1)), "He rang from");
    world_close(world);
}

static void earlier_texts_go_when_chosen(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 22);
    char body[200];
    world_must(world, A, "case add K-1 %s --personal --role witness",
               police_person(world, PERSON_ID(1), "Nele Wimmer", "2013-02-02", ""));
    world_must(world, A, "case add K-1 %s --personal",
               police_person(world, PERSON_ID(2), "Jonas Falk", "1990-05-05", ",\"description\":\"An informer\""));
    world_run(world, SECOND);
    world_must(world, A, "case add K-1 %s --personal", police_person(world, PERSON_ID(1), "Otto Brandner", "1979-01-30", ""));
    world_must(world, A, "case mark K-1 " PERSON_ID(1) " --role none");
    world_must(world, A, "case add K-1 %s --personal", police_person(world, PERSON_ID(2), "Jonas Falk", "1990-05-05", ""));
    world_must(world, A, "case add K-1 --text 'Nele Wimmer saw it.'");
    const char *text = archive(world, "");
    has(text, "Otto Brandner");
    has(text, "Changed by");
    lacks(text, "informer");
    lacks(text, "Wimmer");
    text = archive(world, "--earlier --language de");
    has(text, "informer");
    has(text, "Früherer Wortlaut");
    lacks(text, "Wimmer");

    /* What was entered after the preview does not go unseen. */
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"form\":1,\"mark\":\"%032d\"}", 0);
    assert_int_equal(anna_asks(world, "case export", body), ERR_EXISTS);
    world_close(world);
}

/* --- the story --- */

/* Tasks are exported whole. The closing says that they will go, and a line stays. */
static void group_leaves_a_line(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 23);
    world_must(world, A, "group create kestrel");
    world_must(world, A, "group add kestrel b");
    world_run(world, SETTLE);
    tie(world, CASE_TIE_GROUP, "kestrel");
    world_must(world, A, "group task kestrel --text 'Search the garage' --for b --deadline %s --json", world_date(world, DAY));
    const struct word task = task_id(world);
    world_must(world, A, "group task kestrel --at %s --text 'All go in'", world_date(world, 2 * DAY));
    world_run(world, SETTLE);
    world_must(world, B, "group done kestrel %s --text 'Two laptops found'", task.text);
    world_run(world, SETTLE);
    const char *text = strstr(archive(world, ""), "<!DOCTYPE");
    static const char *const parts[] = {"<dt>For</dt><dd>b<", "<dt>Deadline", "<dt>Time of action", "<dd>done<",
                                        "Result</h3>\n<pre>Two laptops"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) has(text, parts[i]);
    says(text, "<h3>Task", 2);

    world_must(world, A, "group close kestrel --dry-run");
    has(world_blamed(world), "the case K-1 loses");
    world_must(world, A, "group close kestrel --yes");
    world_run(world, MINUTE);
    says(told(world, "case timeline", K1), "filed-group", 1);
    has(archive(world, ""), "A filed group has ended");
    says(world_must(world, A, "group show kestrel --json"), "\"ends\":null", 0);
    world_close(world);
}

static void follow_up_stays_in_its_case(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 24);
    char option[400];
    const struct word first = asked(world, A, "--text 'Whose van?'");
    tie(world, CASE_TIE_REQUEST, first.text);
    snprintf(option, sizeof option, "--text 'And the trailer?' --follows %s", first.text);
    asked(world, A, option);
    snprintf(option, sizeof option, "--text 'Which van?' --follows %s", first.text);
    asked(world, B, option);
    asked(world, B, "--text 'Something else'");
    const char *text = archive(world, "");
    has(text, "And the trailer?");
    has(text, "Which van?");
    lacks(text, "Something else");
    world_close(world);
}

/* The command raises the label, and the engine refuses any other door that does not. */
static void answer_has_its_questions_label(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 25);
    char note[600];
    const struct word id = asked(world, B, "--text 'Whose van?' --tlp amber+strict");
    world_must(world, A, "request answer %s %s --file --tlp green", id.text, world_file(world, "lease.txt", "Rented."));
    world_run(world, SETTLE);
    const char *feed = world_must(world, B, "feed --json");
    has(feed, "lease.txt");
    says(feed, "TLP:GREEN", 0);
    snprintf(note, sizeof note,
             "{\"type\":\"x-comity-note\",\"spec_version\":\"2.1\",\"id\":\"x-comity-note--5d0c1e7a-92b4-4c3e-8f61-000000000007\","
             "\"created\":\"2025-01-01T00:00:00.000Z\",\"modified\":\"2025-01-01T00:00:00.000Z\",\"description\":\"More\","
             "\"x_comity_answers\":\"%s\"}",
             police_string(world, "x_comity_answers"));
    assert_int_equal(world_ask(world, A, "publish %s --to b --tlp green", world_file(world, "note.json", note)), 3);
    has(world_said(world), "derived.answer");
    world_close(world);
}

static void value_has_who_entered_it(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 26);
    world_user(world, 1007);
    world_must(world, A, "case add K-1 --value 'Otto Brandner 1979-01-30' --value van.example");
    world_user(world, 1008); /* the index also names who exports */
    says(strstr(archive(world, ""), "<!DOCTYPE"), "1007", 2);
    world_close(world);
}

/* --- a person's data --- */

/* The command and the console find the same: also her account, and the request with her telephone. Only the ticked ones go. */
static void numbers_are_found_and_erased(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 27);
    victim_add(world);
    world_must(world, A, "case add K-1 --text 'The caller, Greta Lindqvist (born 14 September 1952), paid.'");
    world_must(world, A, "case add K-1 --text 'Greta Lindqvist met Ulf Dahl, born 1952-09-14.'");
    const char *table = "full_name,date_of_birth,phone\nSven Aaberg,1950-03-03,+436645550171\n";
    world_must(world, A, "case add K-1 %s --personal", world_file(world, "persons.csv", table));
    const struct word request = asked(world, A, "--text 'Who has +43 664 555 0171?'");
    tie(world, CASE_TIE_REQUEST, request.text);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "closeness=linked", 2);
    says(text, "closeness=undated", 1);
    text = strstr(world_must(world, A, "ledger subject '" HER "' --json"), "\"linked\":[");
    says(text, "\"closeness\":\"linked\"", 2);
    says(text, "+436645550199", 0);

    has(world_must(world, A, "ledger erase '" HER "' --dry-run"), "--linked");
    world_must(world, A, "ledger erase '" HER "' --linked --reason DS-4 --yes");
    world_run(world, MINUTE);
    text = archive(world, "");
    lacks(text, IBAN);
    lacks(text, "Who has");
    lacks(text, "The caller");
    has(text, "Sven Aaberg");
    has(text, "met Ulf Dahl");
    says(strstr(text, "<!DOCTYPE"), "A filed request is gone", 1);
    says(told(world, "case timeline", K1), "request", 1);
    world_close(world);
}

/* Notes in her case call her by one word, and write her number without its country. Those of another case are not hers. */
static void notes_are_found_by_one_word(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 31);
    victim_add(world);
    world_must(world, A, "case add K-1 --value 'Greta Holm 1990-01-01'");
    world_must(world, A, "case add K-1 --text 'Mrs Lindqvist was ashamed.'");
    world_must(world, A, "case add K-1 --text 'No answer at 0664 555 0171.'");
    world_must(world, A, "case add K-1 --text 'Greta drove off.'");
    world_must(world, A, "case add K-1 --text 'Then Gréta Lindqvist left.'");
    world_must(world, A, "case add K-1 --text 'Lindqvist is an informer.' --tlp red");
    world_must(world, A, "case open K-2 --tlp green " GROUNDS);
    world_must(world, A, "case add K-2 --text 'Mr Lindqvist sells boats.'");
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "closeness=linked", 3);
    has(text, "was ashamed");
    has(text, "No answer");
    says(text, "others=[Then", 0); /* her own name is not listed as another */
    static const char *const others[] = {"drove off", "informer", "boats"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) says(text, others[i], 0);
    world_must(world, A, "ledger erase '" HER "' --reason DS-8 --yes --linked");
    world_run(world, MINUTE);
    text = archive(world, "");
    lacks(text, "was ashamed");
    lacks(text, "No answer");
    has(text, "drove off");
    world_close(world);
}

/* Files that have her name or number only inside are listed with that passage, and go when chosen. One that cannot be searched is
   listed if it lies in her case, and no option erases it unread. */
static void files_are_searched(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 33);
    const size_t sibling = police_sibling(world, A);
    victim_add(world);
    world_must(world, A, "case open K-2 --tlp green " GROUNDS);
    world_must(world, A, "case add K-1 %s --file", world_file(world, "visit.txt", "Mrs Lindqvist opened the door."));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "scan.pdf", "%PDF-1.4 her statement"));
    world_must(world, A, "case add K-1 %s --file --tlp red", world_file(world, "source.txt", "Greta Lindqvist informs us."));
    world_must(world, A, "case add K-2 %s --file", world_file(world, "calls.txt", "9:15 0664 555 0171 four minutes"));
    world_must(world, A, "case add K-2 %s --file", world_file(world, "boats.txt", "Mr Lindqvist sells boats."));
    world_must(world, A, "case add K-2 %s --file", world_file(world, "plan.pdf", "%PDF-1.4 a floor plan"));
    world_must(world, B, "publish %s --file --tlp green --to a",
               world_file(world, "customers.txt", "Customer 17: Greta Lindqvist, born 1952-09-14, two parcels"));
    world_run(world, SETTLE);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "closeness=linked", 4); /* with her account */
    says(text, "closeness=unread", 1);
    static const char *const hers[] = {"text=Mrs Lindqvist opened", "four minutes", "two parcels", "scan.pdf",
                                       "letter.missed.files"};
    for (size_t i = 0; i < sizeof hers / sizeof *hers; i++) has(text, hers[i]);
    static const char *const others[] = {"source.txt", "informs", "boats", "plan.pdf"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) says(text, others[i], 0);
    has(world_must(world, A, "ledger subject '" HER "'"), "not searched: the content of files");

    has(strstr(world_must(world, A, "ledger erase +436645550171 --dry-run"), "would stay, linked"), "calls.txt");
    text = world_must(world, A, "ledger erase '" HER "' --linked --similar --reason DS-9 --yes");
    has(strstr(text, "not erased, files in the person's cases"), "scan.pdf");
    world_run(world, 2 * MINUTE);
    for (size_t node = A, i = 0; i < 2; node = sibling, i++) {
        text = world_must(world, node, "case show K-1 --json");
        has(text, "scan.pdf");
        says(text, "visit.txt", 0);
        text = world_must(world, node, "case show K-2 --json");
        has(text, "boats.txt");
        says(text, "calls.txt", 0);
        assert_false(world_holds(world, node, "customers.txt"));
    }
    world_close(world);
}

/* An erasure without --linked says what it leaves. */
static void erasure_names_the_file_that_stays(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 34);
    world_must(world, A, "case add K-1 %s --file", world_file(world, "access.log", "GET / from 203.0.113.9\n"));
    has(strstr(world_must(world, A, "ledger erase 203.0.113.9 --reason DS-10 --yes"), "not erased, linked"), "access.log");
    assert_true(police_says(world, A, "case show K-1", "access.log"));
    world_close(world);
}

/* The description goes at all nodes, and the case stays. A court that holds the case keeps a copy. */
static void description_is_found_and_erased(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 35);
    const size_t sibling = police_sibling(world, A);
    victim_add(world);
    world_must(world, A, "case open K-1 --text 'The fraud on Mrs Lindqvist'");
    world_must(world, A, "case open K-2 --tlp green --text 'Seen by Greta Lindqvist (born 1952-09-14)' " GROUNDS);
    world_must(world, A, "case open K-3 --tlp red --text 'Greta Lindqvist, 1952-09-14, informs us' " GROUNDS);
    world_must(world, A, "case open K-4 --tlp green --text 'Stolen boats' " GROUNDS);
    world_must(world, A, "evidence hold --case K-2 --order 'court 11'");
    world_run(world, SETTLE);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "type=x-comity-case", 2);
    has(text, "text=The fraud on");
    says(text, "informs", 0);
    world_must(world, A, "ledger erase '" HER "' --linked --reason DS-11 --yes");
    world_run(world, 2 * MINUTE);
    for (size_t node = A, i = 0; i < 2; node = sibling, i++) {
        assert_false(police_says(world, node, "case list --json", "Lindqvist"));
        assert_false(police_says(world, node, "case show K-2 --json", "Lindqvist"));
        assert_true(police_says(world, node, "case show K-2 --json", "order 7"));
        assert_true(police_says(world, node, "case show K-4 --json", "Stolen boats"));
        text = world_must(world, node, "ledger subject '" HER "' --json");
        says(text, "\"kept\":true", 1);
        has(text, "Seen by");
    }
    world_close(world);
}

/* A node that hears late of the erasure neither brings a description back nor undoes what has changed meanwhile. */
static void late_sibling_keeps_the_newer_case(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 36);
    const size_t sibling = police_sibling(world, A);
    world_must(world, A, "case open K-1 --text 'Seen by Greta Lindqvist'");
    world_must(world, A, "case open K-2 --tlp green --text 'Told by Greta Lindqvist' " GROUNDS);
    world_run(world, SETTLE);
    world_cut(world, A, sibling);
    world_must(world, A, "case open K-1 --legal-basis 'order 88'");
    (void)world_ask(world, A, "ledger erase 'Greta Lindqvist' --reason DS-12 --yes");
    world_run(world, MINUTE);
    world_must(world, sibling, "case close K-2");
    world_stop(world, A);
    world_start(world, A);
    world_heal(world, A, sibling);
    world_run(world, 15 * MINUTE);
    for (size_t node = A, i = 0; i < 2; node = sibling, i++) {
        assert_false(police_says(world, node, "case show K-1 --json", "Lindqvist"));
        assert_false(police_says(world, node, "case show K-2 --json", "Lindqvist"));
        assert_true(police_says(world, node, "case show K-1 --json", "order 88"));
        assert_true(police_says(world, node, "case show K-2 --json", "closed"));
    }
    world_close(world);
}

static void held_description_is_said_to_stay(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 37);
    world_must(world, A, "case open K-1 --text 'Seen by Greta Lindqvist'");
    world_must(world, A, "evidence hold --case K-1 --order 'court 12'");
    world_run(world, SETTLE);
    has(world_must(world, A, "ledger erase 'Greta Lindqvist' --reason DS-13 --yes"), "1 stay as evidence");
    world_close(world);
}

/* The name in another order is the name. A similar one in a file's content never erases the file. */
static void similar_erases_no_file(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 38);
    world_must(world, A, "case add K-1 %s --file",
               world_file(world, "victims.txt", "17;Lindqvist, Greta;Graz\n18;Falk, Jonas;Linz\n"));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "buyers.txt", "Greta Lindqvest bought a boat."));
    const char *text = world_must(world, A, "ledger erase 'Greta Lindqvist' --similar --reason DS-14 --yes");
    has(strstr(text, "not erased, linked"), "victims.txt");
    has(text, "1 files with a similar name");
    assert_true(police_says(world, A, "case show K-1", "victims.txt"));
    world_must(world, A, "ledger erase 'Greta Lindqvist' --similar --linked --reason DS-14 --yes");
    assert_false(police_says(world, A, "case show K-1", "victims.txt"));
    assert_true(police_says(world, A, "case show K-1", "buyers.txt"));
    world_close(world);
}

/* The files of a request in her case are hers to read about. Those of a request that goes are not said to stay. */
static void attachments_are_listed_by_their_fate(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 39);
    victim_add(world);
    const struct word about_her = asked(world, A, "--text 'Where is " HER "?'"), other = asked(world, A, "--text 'Whose van?'");
    tie(world, CASE_TIE_REQUEST, other.text);
    world_must(world, B, "request answer %s %s --file", about_her.text, world_file(world, "address.txt", HER " moved."));
    world_must(world, B, "request answer %s %s --file", other.text, world_file(world, "lease.pdf", "%PDF-1.4 a lease"));
    world_run(world, SETTLE);
    const char *text = world_must(world, A, "ledger erase '" HER "' --reason DS-15 --yes");
    has(strstr(text, "not erased, files in the person's cases"), "lease.pdf");
    says(text, "address.txt", 0);
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "address.txt"));
    world_close(world);
}

/* A hold keeps its copy of a number that is erased with its person. */
static void hold_wins(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 28);
    world_must(world, A, "case add K-1 --value " IBAN);
    world_must(world, A, "case find " IBAN " --json");
    const struct word account = word_of(police_string(world, "id"));
    victim_add(world);
    world_must(world, A, "evidence hold %s --order 'court 9'", account.text);
    world_must(world, A, "ledger erase '" HER "' --linked --reason DS-5 --yes");
    world_run(world, MINUTE);
    assert_false(police_says(world, A, "case find " IBAN, IBAN));
    assert_int_equal(world_ask(world, A, "evidence export %s", account.text), 3); /* nobody has signed an own record */
    has(world_said(world), IBAN);
    world_close(world);
}

static void result_goes_with_its_task(void **state) {
    (void)state;
    struct world *world = world_of_case(2, 29);
    world_must(world, A, "group create kestrel");
    world_must(world, A, "group add kestrel b");
    world_run(world, SETTLE);
    world_must(world, A, "group task kestrel --text 'Visit Greta Lindqvist' --for b --json");
    const struct word task = task_id(world);
    world_run(world, SETTLE);
    world_must(world, B, "group done kestrel %s --text 'She was at home'", task.text);
    world_run(world, SETTLE);
    assert_true(world_holds(world, A, "She was at home"));
    world_must(world, A, "ledger erase 'Greta Lindqvist' --reason DS-6 --yes");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "She was at home"));
    says(told(world, "news list", "{}"), "at home", 0);
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(victim_stays_out_with_all_hers),
                                       world_test(unsearched_file_needs_its_tick),
                                       world_test(earlier_texts_go_when_chosen),
                                       world_test(group_leaves_a_line),
                                       world_test(follow_up_stays_in_its_case),
                                       world_test(answer_has_its_questions_label),
                                       world_test(value_has_who_entered_it),
                                       world_test(numbers_are_found_and_erased),
                                       world_test(notes_are_found_by_one_word),
                                       world_test(hold_wins),
                                       world_test(result_goes_with_its_task),
                                       world_test(stray_number_needs_its_tick),
                                       world_test(files_are_searched),
                                       world_test(erasure_names_the_file_that_stays),
                                       world_test(description_is_found_and_erased),
                                       world_test(late_sibling_keeps_the_newer_case),
                                       world_test(held_description_is_said_to_stay),
                                       world_test(similar_erases_no_file),
                                       world_test(attachments_are_listed_by_their_fate),
                                       world_test(record_that_stays_out_explains_nothing)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
