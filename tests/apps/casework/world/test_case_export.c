/* A case's export and its story: what the engine decides for every door. */
#include "tests/world/helpers/casework.h"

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
    for (size_t i = 0; i < countof(hers); i++) lacks(text, hers[i]);
    static const char *const rest[] = {"Otto Brandner",   "drove off",    "+436645550199",
                                       "orders a search", "a rented one", "SHA256SUMS.sig"};
    for (size_t i = 0; i < countof(rest); i++) has(text, rest[i]);
    has(world_blamed(world), her.text);
    text = world_must(world, A, "case export K-1");
    for (size_t i = 0; i < countof(hers); i++) lacks(text, hers[i]);
    has(text, "drove off");

    snprintf(option, sizeof option, "--record %s", her.text);
    text = archive(world, option);
    for (size_t i = 0; i < countof(hers); i++) has(text, hers[i]);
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

/* Her statement may be in any file that cannot be read, and her name in any form. */
static void unsearched_file_needs_its_tick(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 30);
    char option[400];
    world_must(world, A, "case add K-1 %s --file", world_file(world, "old.txt", "Ich, Ida Gr\xfcnwald, feel the shame."));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "scan.pdf", "%PDF-1.4 a scanned page"));
    has(archive(world, ""), "the shame");
    victim_add(world);
    world_must(world, A, "case add K-1 --value 'Ida von Grünwald 2015-03-02' --role minor");
    world_must(world, A, "case add K-1 --text 'Lindqvists Tochter rief an.'");
    world_must(world, A, "case add K-1 --text 'GRUENWALD is at school.'");
    world_must(world, A, "case add K-1 --text 'Von wegen: Brandners van is red.'");
    const char *text = archive(world, "");
    static const char *const hers[] = {"the shame", "scanned page", "Tochter", "at school"};
    for (size_t i = 0; i < countof(hers); i++) lacks(text, hers[i]);
    has(text, "van is red");
    has(text, "could not be searched for protected persons, and were not chosen: 1");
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
    for (size_t i = 0; i < countof(stray); i++) world_must(world, A, "case add K-1 --text '%s'", stray[i]);
    for (size_t i = 0; i < countof(harmless); i++) world_must(world, A, "case add K-1 --text '%s'", harmless[i]);
    world_must(world, A, "case add K-1 --value GB82WEST12345698765432 --value boss@fraud.example");
    world_must(world, A, "case add K-1 %s --file", world_file(world, "calls.txt", "Second line: 0664 555 0177"));
    const struct word request = asked(world, A, "--text 'Whose is it?' --about +436645550188");
    tie(world, CASE_TIE_REQUEST, request.text);
    world_must(world, B, "request answer %s --text 'A widow in Graz.'", request.text);
    world_run(world, SETTLE);
    has(archive(world, ""), stray[0]); /* nobody is protected yet */

    const struct word her = victim_add(world);
    const char *text = archive(world, "");
    for (size_t i = 0; i < countof(stray); i++) lacks(text, stray[i]);
    for (size_t i = 0; i < countof(harmless); i++) has(text, harmless[i]);
    static const char *const more[] = {"5550188", "555 0177", "widow"};
    for (size_t i = 0; i < countof(more); i++) lacks(text, more[i]);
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
    for (size_t i = 0; i < countof(numbers); i++) lacks(text, numbers[i]);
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
    for (size_t i = 0; i < countof(parts); i++) has(text, parts[i]);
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

/* The ledger names each record that was exported, and one row has no room for so many. */
static void large_case_is_exported(void **state) {
    (void)state;
    struct world *world = world_of_case(1, 31);
    SCOPED struct buf list = {};
    for (unsigned i = 0; i < 7000; i++) buf_put_format(&list, "host%u.example\n", i);
    buf_put_u8(&list, 0);
    world_must(world, A, "case add K-1 %s", world_file(world, "hosts.txt", (const char *)list.data));
    world_must(world, A, "case export K-1 %s/../large.json", world_dir(world, A));
    has(world_must(world, A, "case find host6999.example"), "K-1");
    world_must(world, A, "ledger verify");
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(victim_stays_out_with_all_hers), world_test(unsearched_file_needs_its_tick),
        world_test(stray_number_needs_its_tick),    world_test(record_that_stays_out_explains_nothing),
        world_test(earlier_texts_go_when_chosen),   world_test(group_leaves_a_line),
        world_test(follow_up_stays_in_its_case),    world_test(answer_has_its_questions_label),
        world_test(value_has_who_entered_it),       world_test(large_case_is_exported)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
