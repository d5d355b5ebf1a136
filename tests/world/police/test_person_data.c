/* What a search finds of a person, and what her erasure takes and leaves. */
#include "node/base/moment.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/casework.h"
#include "tests/world/parts.h"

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
    for (size_t i = 0; i < countof(others); i++) says(text, others[i], 0);
    world_must(world, A, "ledger erase '" HER "' --reason DS-8 --yes --linked");
    world_run(world, MINUTE);
    text = archive(world, "");
    lacks(text, "was ashamed");
    lacks(text, "No answer");
    has(text, "drove off");
    world_close(world);
}

/* Files that have her name or number only inside are listed with that passage, and go when chosen. One that cannot be searched is
   listed wherever it lies, and no option erases it unread. */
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
    says(text, "closeness=unread", 2);
    static const char *const hers[] = {"plan.pdf", "text=Mrs Lindqvist opened", "four minutes", "two parcels",
                                       "scan.pdf", "letter.missed.files"};
    for (size_t i = 0; i < countof(hers); i++) has(text, hers[i]);
    static const char *const others[] = {"source.txt", "informs", "boats"};
    for (size_t i = 0; i < countof(others); i++) says(text, others[i], 0);
    has(world_must(world, A, "ledger subject '" HER "'"), "not searched: the content of files");

    has(strstr(world_must(world, A, "ledger erase +436645550171 --dry-run"), "would stay, linked"), "calls.txt");
    text = world_must(world, A, "ledger erase '" HER "' --linked --similar --reason DS-9 --yes");
    has(strstr(text, "not erased, files that could not"), "scan.pdf");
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
    world_must(world, B, "request answer %s %s --file --unread", other.text, world_file(world, "lease.pdf", "%PDF-1.4 a lease"));
    world_run(world, SETTLE);
    const char *text = world_must(world, A, "ledger erase '" HER "' --reason DS-15 --yes");
    has(strstr(text, "not erased, files that could not"), "lease.pdf");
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

/* Gives a person's record another telephone number. */
static void record_correct(struct world *world, const char *id, const char *name) {
    SCOPED struct buf encoded = {0};
    char text[500], digits[1200], body[1600];
    snprintf(text, sizeof text,
             "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"%.100s\","
             "\"identity_class\":\"individual\",\"name\":\"%s\",\"extensions\":{\"extension-definition--"
             "c41e6b92-8d37-4a55-b0f3-6e19a7d2c580\":{\"extension_type\":\"property-extension\",\"phone\":[\"+436645550172\"]}}}",
             id, name);
    const struct item item = {
        .type = bytes_of_text("identity"), .id = bytes_of_text(id), .tlp = TLP_GREEN, .text = bytes_of_text(text)};
    assert_int_equal(item_encode(&encoded, &item), OK);
    hex_encode(digits, bytes_of_buf(&encoded));
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"id\":\"%.100s\",\"item\":{\"hex\":\"%s\"}}", id, digits);
    world_must(world, A, "user change anna --may act,records,cases,case-export,privacy,amend");
    told(world, "case amend", body);
}

/* Her telephone was entered for Ulf, and corrected: that earlier text has her data. Ida shares the telephone. */
static void corrected_number_is_found(void **) {
    struct world *world = world_of_case(1, 41);
    victim_add(world);
    const char *table = "full_name,date_of_birth,phone\nUlf Dahl,1970-02-03,+436645550171\nIda Berg,1971-02-03,+436645550171\n";
    world_must(world, A, "case add K-1 %s --personal", world_file(world, "more.csv", table));
    world_must(world, A, "case find 'Ulf Dahl' --json");
    const struct word ulf = word_of(police_string(world, "id"));
    record_correct(world, ulf.text, "Ulf Dahl");
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "earlier=true", 1);
    says(text, "title=Ulf Dahl", 1);
    says(text, "title=Ida Berg", 0);
    world_must(world, A, "ledger erase '" HER "' --linked --reason DS-15 --yes");
    world_run(world, MINUTE);
    text = world_must(world, A, "ledger subject +436645550171 --json");
    says(text, "Ulf Dahl", 0);
    has(text, "Ida Berg");
    assert_true(police_says(world, A, "case show K-1", "Ulf Dahl"));
    world_close(world);
}

/* The file has her name only inside. Its sealed copy is listed with hers, also in the letter. */
static void sealed_file_is_listed(void **) {
    struct world *world = world_of_case(1, 42);
    victim_add(world);
    world_must(world, A, "case add K-1 %s --file", world_file(world, "visit.txt", "Greta Lindqvist opened the door."));
    world_must(world, A, "case add K-1 %s --file", world_file(world, "boats.txt", "Otto Brandner sells boats."));
    world_must(world, A, "evidence hold --case K-1 --order 'court 13'");
    world_run(world, SETTLE);
    world_must(world, A, "ledger erase 'Otto Brandner' --linked --reason DS-16 --yes");
    world_run(world, MINUTE);
    world_must(world, A, "ledger erase '" HER "' --linked --reason DS-17 --yes");
    world_run(world, MINUTE);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "title=visit.txt", 1);
    has(text, "<mark>visit.txt");
    says(text, "boats.txt", 0);
    world_close(world);
}

/* The letter gives an account as its number, and a date of birth is nobody's telephone. */
static void letter_has_words(void **) {
    struct world *world = world_of_case(1, 43);
    victim_add(world);
    world_must(world, A, "case add K-1 --text 'Greta Lindqvist has a brother, born 19.07.1941.'");
    world_must(world, A, "publish --value " IBAN " --tlp green --to self --personal --own-source bank " GROUNDS);
    world_run(world, SETTLE);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    says(text, "19071941", 0);
    text = strstr(text, "<!doctype");
    has(text, "{letter.line.pattern}<td><mark>" IBAN);
    says(text, ":iban", 0);
    says(text, "<mark>iban:", 0);
    world_close(world);
}

/* The answers to a request about her do not repeat her name. Each is in the list and in the letter, and goes with the request. */
static void answers_are_listed(void **) {
    struct world *world = world_of_case(2, 45);
    const struct word hers = asked(world, A, "--text 'Where is " HER "?'"), other = asked(world, A, "--text 'Whose van?'");
    world_must(world, B, "request answer %s --partly --text 'We are looking.'", hers.text);
    world_run(world, SETTLE);
    world_must(world, B, "request answer %s %s --file --text 'Lives at Example Street 4.'", hers.text,
               world_file(world, "lease.txt", "Two rooms."));
    world_must(world, B, "request answer %s --text 'A rented one.'", other.text);
    world_run(world, SETTLE);
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    static const char *const parts[] = {"text=We are looking.", "text=Lives at Example Street 4.", "title=lease.txt",
                                        "<mark>We are looking.", "<mark>Lives at Example Street 4."};
    for (size_t i = 0; i < countof(parts); i++) says(text, parts[i], 1);
    says(text, "rented", 0);
    has(world_must(world, A, "ledger subject '" HER "' --json"), "Example Street");
    world_must(world, A, "ledger erase '" HER "' --reason DS-18 --yes");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "Example Street"));
    assert_true(world_holds(world, A, "rented"));
    world_close(world);
}

/* Publishes her record with this telephone number, and returns its id. */
static const char *record_send(struct world *world, const char *phone, const char *modified, const char *to) {
    static const char id[] = "identity--5d1f3a52-7c0e-4b8a-9f41-2a6c8e0b7d13";
    char text[700];
    snprintf(text, sizeof text,
             "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2020-01-01T00:00:00.000Z\","
             "\"modified\":\"%s\",\"identity_class\":\"individual\",\"name\":\"Greta Lindqvist\","
             "\"x_date_of_birth\":\"1952-09-14\",\"x_phone\":\"%s\"}",
             id, modified, phone);
    world_must(world, A, "publish %s --tlp green --to %s --personal " GROUNDS, world_file(world, "her.json", text), to);
    world_run(world, SETTLE);
    return id;
}

/* An alert that names her record by its id is recalled with the record, without any option. */
static void alerts_go_with_the_record(void **) {
    struct world *world = world_of_case(2, 46);
    const char *id = record_send(world, "+436645550171", "2020-01-01T00:00:00.000Z", "b");
    world_must(world, A, "alert send --kind wanted --about %s --text 'For fraud' --tlp green --to b --personal " GROUNDS, id);
    world_must(world, A,
               "alert send --kind wanted --about 'Ulf Dahl 1970-02-03' --text 'For theft' --tlp green --to b --personal " GROUNDS);
    world_run(world, SETTLE);
    assert_true(world_holds(world, B, "For fraud"));
    has(world_must(world, A, "ledger erase '" HER "' --dry-run"), "would be erased: 2");
    world_must(world, A, "ledger erase '" HER "' --reason DS-19 --yes");
    world_run(world, MINUTE);
    for (size_t node = A; node <= B; node++) {
        assert_false(world_holds(world, node, "For fraud"));
        assert_true(world_holds(world, node, "For theft"));
    }
    world_close(world);
}

/* b got her record, and only c its next version. */
static void each_version_has_its_recipients(void **) {
    struct world *world = world_of_case(3, 47);
    char now[MOMENT_TEXT_BYTES];
    record_send(world, "+436645550171", "2020-01-01T00:00:00.000Z", "b");
    moment_text(now, engine_wall_ms(world->nodes[A].engine));
    record_send(world, "+436645550172", now, "c");
    const char *text = told(world, "privacy find", "{\"name\":\"" HER "\"}");
    has(text, "given_earlier=b,given_to=c,");
    has(text, "{letter.line.given.earlier}<td>b\n");
    world_close(world);
}

/* A correction does not move "held since". Another day of birth is not "no date of birth". The letter has her name once. */
static void particulars_are_true(void **) {
    struct world *world = world_of_case(1, 48);
    char since[100];
    const struct word id = victim_add(world);
    says(told(world, "privacy find", "{\"name\":\"+436645550171\"}"), "<mark>Greta Lindqvist<", 1);
    snprintf(since, sizeof since, "%.31s", strstr(world_must(world, A, "ledger subject +436645550171 --json"), "\"arrived\""));
    world_run(world, MINUTE);
    record_correct(world, id.text, "Greta Lindqvist");
    const char *text = strstr(world_must(world, A, "ledger subject +436645550172 --json"), "\"arrived\"");
    assert_memory_equal(text, since, strlen(since));
    world_must(world, A, "case add K-1 --value 'Ulf Dahl 1970-02-03'");
    says(told(world, "privacy find", "{\"name\":\"Ulf Dahl, 1970-03-02\"}"), "closeness=undated", 0);
    has(asker_said(), "title=Ulf Dahl");
    world_close(world);
}

/* One word is enough for a person of the same case, and German nouns are nobody. */
static void others_are_named(void **) {
    struct world *world = world_of_case(1, 49);
    victim_add(world);
    world_must(world, A,
               "case add K-1 --text 'Brandner rief Greta Lindqvist an. Welche Konten? Die Nummer gehört Ida Berg. Konto NL91.'");
    has(told(world, "privacy find", "{\"name\":\"" HER "\"}"), "others=[Brandner,Ida Berg,]");
    world_close(world);
}

/* The admin closes a group that this agency has filed under a case. */
static void closed_group_is_news(void **) {
    struct world *world = world_of_case(2, 44);
    world_must(world, B, "group create wren --json");
    const struct word group = word_of(police_string(world, "id"));
    world_must(world, B, "group add wren a");
    world_run(world, SETTLE);
    world_must(world, A, "group join wren");
    world_run(world, SETTLE);
    tie(world, CASE_TIE_GROUP, group.text);
    world_run(world, SETTLE);
    says(told(world, "news list", "{}"), "filed-group-ended", 0);
    world_must(world, B, "group close wren --yes");
    world_run(world, 2 * MINUTE);
    says(told(world, "news list", "{}"), "kind=filed-group-ended", 1);
    has(asker_said(), "case=K-1");
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(numbers_are_found_and_erased),
                                       world_test(notes_are_found_by_one_word),
                                       world_test(files_are_searched),
                                       world_test(erasure_names_the_file_that_stays),
                                       world_test(description_is_found_and_erased),
                                       world_test(late_sibling_keeps_the_newer_case),
                                       world_test(held_description_is_said_to_stay),
                                       world_test(similar_erases_no_file),
                                       world_test(attachments_are_listed_by_their_fate),
                                       world_test(corrected_number_is_found),
                                       world_test(sealed_file_is_listed),
                                       world_test(letter_has_words),
                                       world_test(answers_are_listed),
                                       world_test(alerts_go_with_the_record),
                                       world_test(each_version_has_its_recipients),
                                       world_test(particulars_are_true),
                                       world_test(others_are_named),
                                       world_test(closed_group_is_news),
                                       world_test(hold_wins),
                                       world_test(result_goes_with_its_task)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
