/* person: a name is found in any spelling, and a different name is not. */
#include "node/formats/text/person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

static enum person_closeness closeness(const char *value, const char *text, const char *type) {
    struct person_wanted wanted;
    person_wanted_of(&wanted, bytes_of_text(value));
    return person_find(&wanted, bytes_of_text(text), bytes_of_text(type)).closeness;
}

static bool found(const char *name, const char *text) { return closeness(name, text, "note") != PERSON_ABSENT; }

/* Each pair is tried both ways: in a note, and as the name in a person's record. */
static void test_spellings(void **state) {
    static const char *const pairs[][2] = {
        {"Mohammed al-Hakim", "Muhammad El Hakeem"},
        {"Mohamed Alhakim", "محمد الحكيم"},
        {"Abdul Rahman Nasser", "Abderrahmane Nacer"},
        {"Abd al-Rahman Nasir", "عبد الرحمن ناصر"},
        {"Youssef Mahmoud", "يوسف محمود"},
        {"Reza Jamali", "رضا جمالی"},
        {"Юрий Жуковский", "Iouri Joukovski"},
        {"Юрий Жуковский", "Jurij Schukowski"},
        {"Михаил Щербачёв", "Michail Schtscherbatschow"},
        {"Михаил Щербачёв", "Mikhaïl Chtcherbatchev"},
        {"Aleksandr Zaytsev", "Alexander Saizew"},
        {"Сергій Шевчук", "Serhii Chevtchouk"},
        {"Wu Li", "Li Wu"},
        {"Wang Xiaoming", "王小明"},
        {"Kim Min-jun", "김민준"},
        {"Ramesh Kumar", "रमेश कुमार"},
        {"David Mizrahi", "דוד מזרחי"},
        {"Giorgi Beridze", "გიორგი ბერიძე"},
        {"Tarou Yamada", "ヤマダ タロウ"},
        {"សុខ ដារា", "ដារា សុខ"},
        {"Ben Exampleson", "EXAMPLESON, Ben"},
    };
    char text[200];
    (void)state;
    for (size_t i = 0; i < 2 * countof(pairs); i++) {
        const char *wanted = pairs[i / 2][i % 2], *written = pairs[i / 2][1 - i % 2];
        snprintf(text, sizeof text, "{\"type\":\"identity\",\"name\":\"%s\"}", written);
        if (closeness(wanted, text, "identity") < PERSON_CONSONANTS) fail_msg("%s does not find the record of %s", wanted, written);
        snprintf(text, sizeof text, "{\"content\":\"Seen with %s on Monday.\"}", written);
        if (closeness(wanted, text, "note") < PERSON_CONSONANTS) fail_msg("%s does not find a note on %s", wanted, written);
    }
}

static void test_closeness(void **state) {
    static const struct {
        const char *wanted, *text, *type;
        enum person_closeness closeness;
    } rows[] = {
        {"anna müller", "\"Anna MÜLLER\"", "note", PERSON_EXACT},
        {"Anna Müller", "\"Mueller, Anna Maria\"", "note", PERSON_SAME_WORDS},
        {"Anna Müller", "\"Anna Mülner\"", "note", PERSON_SPELLING},
        {"Mohammed", "met Muhammad there", "note", PERSON_CONSONANTS},
        {"Anna Müller", "Anna left before the others saw Müller", "note", PERSON_SCATTERED},
        {"Ivan Petrovich Exampleov", "\"name\":\"Ivan Exampleov\"", "identity", PERSON_SHORTER_NAME},
        {"Ivan Petrovich Exampleov", "\"name\":\"Ivan Petrovich Sidorov\"", "identity", PERSON_ABSENT},
        {"Youcef", "\"name\":\"Yusuf Example\"", "identity", PERSON_CONSONANTS},
        {"Cobalt", "The Copilot was there", "note", PERSON_ABSENT},
        {"Ali Khan", "all can come", "note", PERSON_ABSENT},
        {"Li Wu", "\"name\":\"Lu Wei\"", "identity", PERSON_ABSENT},
        {"Li Ming", "\"name\":\"Zhao Ming\"", "identity", PERSON_ABSENT},
        {"Muhammad Mahmoud", "\"name\":\"Muhammad Nasser\"", "identity", PERSON_ABSENT},
        {"Anna Example, born 4 March 1980", "\"name\":\"Example Anna\"", "identity", PERSON_SAME_WORDS},
        {"Anna Example 1980-03-04", "we saw Anna Example there", "note", PERSON_SAME_WORDS},
        {"Winter Storm 2031", "Winter Storm came in 2029", "note", PERSON_ABSENT},
        {"+436605550123", "call +43 (0)660 555-0123, or", "note", PERSON_EXACT},
        {"0043 660 5550123", "+436605550123 12 times", "note", PERSON_EXACT},
        {"+43 660 5550123", "on 2031-01-30 0660/555 01 23 12:00", "note", PERSON_NO_COUNTRY},
        {"0660 5550123", "+43 660 5550123", "note", PERSON_NO_COUNTRY},
        {"+43 660 5550123", "436605550123", "note", PERSON_NO_COUNTRY},
        {"+43 660 5550123", "+49 660 5550123", "note", PERSON_ABSENT},
        {"+436605550123", "+43 660 555 0123 45", "note", PERSON_MORE_DIGITS},
        {"+436605550123", "+43 660 555 0123 / 0664 5550124", "note", PERSON_EXACT},
        {"+436605550123", "+43 660 555 01234", "note", PERSON_ABSENT},
        {"GB82WEST12345698765432", "to gb82 west 1234 5698 7654 32 and", "note", PERSON_EXACT},
        {"W12345X", "a van, W-12345 X, left", "note", PERSON_SAME_WORDS},
        {"plate:A123BC77", "номер А 123 ВС 77", "note", PERSON_EXACT},
        {"W12345X", "W-12345 XY", "note", PERSON_ABSENT},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        const enum person_closeness got = closeness(rows[i].wanted, rows[i].text, rows[i].type);
        if (got != rows[i].closeness) fail_msg("%s in %s: %s", rows[i].wanted, rows[i].text, person_closeness_name(got));
        assert_int_equal(person_exact_in(bytes_of_text(rows[i].text), bytes_of_text(rows[i].wanted)), got == PERSON_EXACT);
    }
}

/* The quick filters of prose lose no name, wherever it stands in a long text. */
static void test_anywhere_in_prose(void **state) {
    static const char filler[] = "The Mostly Harmless report \\u2019s Mahomet-Dam part, in Köln and Москва, says Nothing. ";
    static const char *const names[] = {"Mohamed El Hakeem", "HAKIM, Muhamad", "محمد الحكيم", "Mehmet Alhakim"};
    char text[1024];
    (void)state;
    for (int cut = 0; cut < (int)sizeof filler; cut++) {
        snprintf(text, sizeof text, "%s%.*s %s %s%s", filler, cut, filler, names[cut % 4], filler + cut, filler);
        if (closeness("Muhammad al-Hakim", text, "note") < PERSON_CONSONANTS) fail_msg("not found in %s", text);
    }
}

/* Where other spellings cannot be found, the user is told. */
static void test_caveats(void **state) {
    static const char *const limited[] = {"សុខ ដារា", "山田太郎", "0660 5550123", "Anna Example 03/04/1980"};
    struct person_wanted wanted;
    (void)state;
    for (size_t i = 0; i < countof(limited); i++) {
        person_wanted_of(&wanted, bytes_of_text(limited[i]));
        assert_non_null(person_caveat(&wanted));
    }
    person_wanted_of(&wanted, bytes_of_text("Юрий Жуковский"));
    assert_null(person_caveat(&wanted));
}

static void test_found(void **state) {
    static const char *const pairs[][2] = {
        {"Jan de Vries", "{\"name\":\"VRIES, Jan de\",\"born\":1988}"},
        {"Müller", "{\"description\":\"seen with Mueller\"}"},
        {"Muller", "{\"description\":\"M\\u00fcller\"}"},
        {"José García", "garcia jose"},
        {"Иванов Сергей", "Sergej Ivanov"},
        {"Yuliya Shevchenko", "Юлия Шевченко"},
        {"Σταύρος Νικολάου", "Stavros Nikolaou"},
        {"Jan Kowalski", "kowalsky, jan"},
        {"Łukasz Wójcik", "Lukasz Wojcik"},
        {"Katharina Schmidt", "Katharina Schmdit"},
        {"O'Neill", "oneill"},
        {"Philippa Thatcher", "Filippa Tatcher"},
        {"Max Tsvetkov", "Zvetkov maks"},
        {"Robert Lind", "{\"text\":\"first\\nRobert\\tLind\"}"},
    };
    (void)state;
    for (size_t i = 0; i < countof(pairs); i++)
        if (!found(pairs[i][0], pairs[i][1])) fail_msg("%s is not found in %s", pairs[i][0], pairs[i][1]);
}

static void test_not_found(void **state) {
    (void)state;
    assert_false(found("Jan de Vries", "Jan Kowalski"));
    assert_false(found("Anna Lind", "Annette Linden"));
    assert_false(found("Schmidt", "Schneider"));
    assert_false(found("4711", "4712"));
    assert_false(found("J. de", "Jan de Vries"));
    assert_false(found("", "Jan de Vries"));
}

/* An erasure matches the value itself, not a longer value that contains it. */
static void test_said(void **state) {
    const struct bytes mail = bytes_of_text("two@example.nl");
    (void)state;
    assert_true(person_exact_in(bytes_of_text("{\"text\":\"Two@Example.nl.\"}"), mail));
    assert_true(person_exact_in(bytes_of_text("two@example.nl"), mail));
    assert_false(person_exact_in(bytes_of_text("notwo@example.nl"), mail));
    assert_false(person_exact_in(bytes_of_text("not-two@example.nl"), mail));
    assert_false(person_exact_in(bytes_of_text("two@example.nl.example"), mail));
    assert_true(person_exact_in(bytes_of_text("M\\u00fcller"), bytes_of_text("m\xc3\xbcller")));
    assert_false(person_exact_in(bytes_of_text("two"), bytes_of_text("")));
}

/* Arbitrary bytes do not end a word list early, and are read to their end. */
static void test_any_bytes(void **state) {
    uint8_t text[259];
    struct person_wanted wanted;
    (void)state;
    for (size_t i = 0; i < 256; i++) text[i] = (uint8_t)i;
    text[256] = '\\';
    text[257] = 'u';
    text[258] = 0xe0;
    person_wanted_of(&wanted, bytes_of_text("Vries"));
    for (size_t size = 0; size <= sizeof text; size++) assert_false(person_mentioned(&wanted, bytes_of(text, size)));
}

/* A person's name matches in several spellings, but an address only in its exact one. */
static void test_told(void **state) {
    const struct bytes text = bytes_of_text("{\"text\":\"The owner is J\\u00fcrgen M\\u00fcller, two@example.nl, 0171/4711\"}");
    struct person_wanted wanted;
    (void)state;
    person_wanted_of(&wanted, bytes_of_text("Mueller, Jurgen"));
    assert_true(wanted.named && person_mentioned(&wanted, text));
    assert_non_null(strstr((const char *)person_excerpt(&wanted, text).data, "M\\u00fcller"));
    person_wanted_of(&wanted, bytes_of_text("two@example.nl"));
    assert_true(!wanted.named && person_mentioned(&wanted, text));
    person_wanted_of(&wanted, bytes_of_text("tvo@example.nl"));
    assert_false(person_mentioned(&wanted, text));
    person_wanted_of(&wanted, bytes_of_text("0171/4711"));
    assert_true(person_mentioned(&wanted, text));
}

/* A long text is cut at a character boundary. */
static void test_excerpt(void **state) {
    struct person_wanted wanted;
    char text[1000];
    (void)state;
    static const char name[] = " Vries ";
    for (size_t i = 0; i < sizeof text; i++) text[i] = (char)(i % 2 ? 0xa9 : 0xc3);
    for (size_t i = 0; name[i]; i++) text[501 + i] = name[i];
    person_wanted_of(&wanted, bytes_of_text("vries"));
    assert_true(person_mentioned(&wanted, bytes_of(text, sizeof text)));
    const struct bytes part = person_excerpt(&wanted, bytes_of(text, sizeof text));
    assert_true(part.size > 100 && part.size < 200);
    assert_true((part.data[0] & 0xc0) != 0x80 && part.data + part.size < (const uint8_t *)text + sizeof text);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_found),     cmocka_unit_test(test_not_found),
        cmocka_unit_test(test_said),      cmocka_unit_test(test_any_bytes),
        cmocka_unit_test(test_told),      cmocka_unit_test(test_excerpt),
        cmocka_unit_test(test_spellings), cmocka_unit_test(test_closeness),
        cmocka_unit_test(test_caveats),   cmocka_unit_test(test_anywhere_in_prose),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
