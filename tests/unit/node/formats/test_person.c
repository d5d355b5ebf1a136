/* person: a name is found in any spelling, and a different name is not. */
#include "node/formats/text/person.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static bool found(const char *name, const char *text) {
    struct person person;
    assert_true(person_parse(&person, bytes_of_text(name)));
    return person_in(&person, bytes_of_text(text));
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
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++)
        if (!found(pairs[i][0], pairs[i][1])) fail_msg("%s is not found in %s", pairs[i][0], pairs[i][1]);
}

static void test_not_found(void **state) {
    struct person person;
    (void)state;
    assert_false(found("Jan de Vries", "Jan Kowalski"));
    assert_false(found("Anna Lind", "Annette Linden"));
    assert_false(found("Schmidt", "Schneider"));
    assert_false(found("4711", "4712"));
    assert_false(person_parse(&person, bytes_of_text("J. de")));
    assert_false(person_parse(&person, bytes_of_text("")));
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
    struct person person;
    (void)state;
    for (size_t i = 0; i < 256; i++) text[i] = (uint8_t)i;
    text[256] = '\\';
    text[257] = 'u';
    text[258] = 0xe0;
    assert_true(person_parse(&person, bytes_of_text("Vries")));
    for (size_t size = 0; size <= sizeof text; size++) assert_false(person_in(&person, bytes_of(text, size)));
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
        cmocka_unit_test(test_found),     cmocka_unit_test(test_not_found), cmocka_unit_test(test_said),
        cmocka_unit_test(test_any_bytes), cmocka_unit_test(test_told),      cmocka_unit_test(test_excerpt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
