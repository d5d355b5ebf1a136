/* Names and dates of birth across systems, scripts and passports: the keys, and that a search finds whatever they do. All people
   are invented. */
#include "node/engine/base/ledger/subject_rules.h"
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/text/date.h"
#include "node/formats/text/text_keys.h"
#include "node/formats/values/logscan.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define COUNT(table) (countof(table))

/* The specimen of ICAO Doc 9303, as a passport and as an identity card. */
#define PASSPORT_1 "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<"
#define PASSPORT_2 "L898902C36UTO7408122F1204159ZE184226B<<<<<10"
#define CARD_1     "I<UTOD231458907<<<<<<<<<<<<<<<"
#define CARD_2     "7408122F1204159UTO<<<<<<<<<<<6"
#define CARD_3     "ERIKSSON<<ANNA<MARIA<<<<<<<<<<"

/* --- letters --- */

static uint64_t sum_of(struct latin (*table)(uint32_t)) {
    uint64_t sum = 0xcbf29ce484222325;
    for (uint32_t letter = 0; letter < 0x110000; letter++) {
        const struct latin latin = table(letter);
        sum = (sum ^ (2u * latin.script + latin.small)) * 0x100000001b3;
        for (const char *at = latin.text; *at; at++) sum = (sum ^ (uint8_t)*at) * 0x100000001b3;
    }
    return sum;
}

/* The sums are those of release 0.3.0 with the libraries of Debian 13 and of Debian 12. */
static void test_letters_stay(void **state) {
    (void)state;
    assert_int_equal(sum_of(latin_of), 0xac0853274a442cb5);
    assert_int_equal(sum_of(latin_former), 0x33db9ba52f4eada1);
    assert_int_equal(latin_lower(U'Ж'), U'ж');
}

/* --- keys --- */

struct keying {
    const struct country *home;
    struct buf keys; /* each between line ends */
};

static void key_keep(void *context, const struct comparison_key *key) {
    struct keying *keying = context;
    buf_put_format(&keying->keys, "\n%.*s\n", (int)key->key.size, (const char *)key->key.data);
}

static void particular_keep(void *context, const struct particular *particular) {
    struct keying *keying = context;
    assert_ptr_equal(comparison_keys(particular, keying->home, key_keep, keying), comparison_gap(particular, keying->home));
}

static struct buf keys_of(const char *text, const char *nation) {
    struct keying keying = {country_of(nation), {0}};
    const char *fault = particulars_of_text(bytes_of_text(text), particular_keep, &keying);
    if (fault) fail_msg("%s: %s", text, fault);
    buf_put_u8(&keying.keys, 0);
    return keying.keys;
}

static bool has_key(const char *text, const char *nation, const char *key) {
    char line[400];
    struct buf keys = keys_of(text, nation);
    snprintf(line, sizeof line, "\n%s\n", key);
    const bool found = strstr((const char *)keys.data, line) != NULL;
    buf_free(&keys);
    return found;
}

static bool meet(const char *one, const char *other) {
    struct buf keys = keys_of(one, "");
    char *rest;
    bool met = false;
    for (char *key = strtok_r((char *)keys.data, "\n", &rest); key; key = strtok_r(NULL, "\n", &rest))
        met |= has_key(other, "", key);
    buf_free(&keys);
    return met;
}

/* Release 0.3.0 made the first key of this Pashto name on Debian 12, and the second on Debian 13. */
static void test_keys_of_both_systems(void **state) {
    (void)state;
    assert_true(has_key("ځلاند نمونه 1980-03-04", "", "1/person:#0fb16918e51d13dc NMN:19800304"));
    assert_true(has_key("ځلاند نمونه 1980-03-04", "", "1/person:NMN SLNT:19800304"));
    assert_true(has_key("ځلاند نمونه 1980-03-04", "", "1/written:ځلاند نمونه:19800304"));
    assert_true(has_key("ПРИМЕР,  Ёлка 1980", "", "1/written:пример ёлка:1980"));
}

/* The ledger is searched for the words as each system wrote them into its rows. */
static void test_ledger_of_both_systems(void **state) {
    struct subject_meanings meanings = {0};
    (void)state;
    assert_true(subject_meanings_guess(&meanings, bytes_of_text("ځل Example 1980-03-04")) && meanings.name_count == 3);
    assert_true(bytes_equal_text(meanings.names[0], "name:dzl eksample:19800304"));
    assert_true(bytes_equal_text(meanings.names[1], "name:eksample ځl:19800304"));
    assert_true(bytes_equal_text(meanings.names[2], "written:ځل example:19800304"));
    arena_free(&meanings.arena);
}

static void index_keep(void *context, struct bytes key) {
    buf_put_u8(context, (uint8_t)key.size);
    buf_put(context, key);
}

static uint64_t index_places(void *context, struct bytes key) {
    const struct buf *keys = context;
    for (size_t at = 0; at < keys->size; at += 1u + keys->data[at])
        if (bytes_equal(key, bytes_of(keys->data + at + 1, keys->data[at]))) return 1;
    return 0;
}

/* Does a search for the person find a record of this name, and does the index of texts let it? */
static bool searched(const char *person, const char *name) {
    char text[300];
    struct person_wanted wanted;
    struct buf index = {0};
    snprintf(text, sizeof text, "{\"name\":\"%s\",\"x_date_of_birth\":\"1980-03-04\"}", name);
    const struct item item = {.type = bytes_of_text("threat-actor"), .text = bytes_of_text(text)};
    person_wanted_of(&wanted, bytes_of_text(person));
    text_keys_person(bytes_of_text(name), 19800304, index_keep, &index);
    const bool indexed = text_keys_where(&wanted, index_places, &index) & 1;
    buf_free(&index);
    const struct particular_match match = particular_match_of(&wanted, &item, item.text);
    return indexed && match.closeness != PERSON_ABSENT && match.birth == BIRTH_SAME;
}

static void test_spellings_meet(void **state) {
    static const char *const pairs[][2] = {
        {"Μπάμπης Δείγμας", "Bampis Deigmas"},
        {"Μπάμπης Δείγμας", "Babis Digmas"},
        {"Ευάγγελος Δείγμας", "Evangelos Deigmas"},
        {"Παύλος Αύγερος", "Pavlos Avgeros"},
        {"Εύα Μελαγχρινού", "Eva Melanchrinou"},
        {"Γιάννης Ντόκος", "Yannis Dokos"},
        {"Γεώργιος Τσαγκάρης", "Yorgos Tsangaris"},
        {"Щилян Примеров", "Shtilyan Primerov"},
        {"Петко Къщов", "Petko Kashtov"},
        {"Иван Щукин", "Ivan Shchukin"},
        {"Юлия Жижина", "Ioulia Jijina"},
        {"Omar Karim Namuzaj Salim", "Umar Namouzadj Tahir"},
        {"ځلاند نمونه", "Dzaland Namuna"},
        {"Suharmono", "Soeharmono"},
        {"ذو الفقار غضبان", "Zulfiqar Ghadban"},
        {"Dhu al-Faqar Ghadban", "Zulfiqar Ghadban"},
        {"نور الدين نموذج", "Noureddine Namoudhej"},
        {"صلاح الدين مثال", "Salahuddin Mithal"},
        {"شمس الحق مثال", "Shamsul Haq Mithal"},
        {"أبو القاسم مثال", "Aboulkacem Mithal"},
        {"Fazl ur-Rahman Namuna", "Fazlurrahman Namuna"},
        {"Amr Nur ed-Din", "Nuruddin Amr"},
    };
    (void)state;
    assert_false(meet("ذو الفقار غضبان 1980-03-04", "Zulqarnain Ghadban 1980-03-04"));
    for (size_t i = 0; i < 2 * COUNT(pairs); i++) {
        char one[200], other[200];
        snprintf(one, sizeof one, "%s 1980-03-04", pairs[i / 2][i % 2]);
        snprintf(other, sizeof other, "%s 1980-03-04", pairs[i / 2][1 - i % 2]);
        if (!meet(one, other)) fail_msg("no hit: %s, %s", one, other);
        if (!searched(one, pairs[i / 2][1 - i % 2])) fail_msg("not found: %s, %s", one, other);
    }
    assert_false(meet("Μπάμπης Δείγμας 1980-03-04", "Bampis Dimas 1980-03-04"));
    assert_false(searched("Ioulia Jijina 1981-03-04", "Юлия Жижина"));
}

/* --- telephone numbers --- */

static void test_national_numbers(void **state) {
    static const char *const rows[][3] = {
        {"0660 555 0123", "AT", "+436605550123"},       {"phone:6945550102", "GRC", "+306945550102"},
        {"06 555 01234", "IT", "+390655501234"},        {"06 30 555 0123", "HU", "+36305550123"},
        {"phone:8 912 555 0123", "RU", "+79125550123"}, {"phone:812 555 0123", "RU", "+78125550123"},
        {"phone:1 202 555 0123", "US", "+12025550123"}, {"phone:436605550123", "AT", "+436605550123"},
    };
    struct person_wanted wanted;
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        char key[40];
        const char *written = strchr(rows[i][0], ':') ? strchr(rows[i][0], ':') + 1 : rows[i][0];
        snprintf(key, sizeof key, "1/phone:%s", rows[i][2]);
        if (!has_key(rows[i][0], rows[i][1], key) || has_key(rows[i][0], "NATO", key)) fail_msg("%s", rows[i][0]);
        person_wanted_of(&wanted, bytes_of_text(rows[i][2]));
        assert_true(person_find(&wanted, bytes_of_text(written), bytes_of(NULL, 0)).closeness >= PERSON_NO_COUNTRY);
        person_wanted_of(&wanted, bytes_of_text(written));
        assert_true(person_find(&wanted, bytes_of_text(rows[i][2]), bytes_of(NULL, 0)).closeness >= PERSON_NO_COUNTRY);
    }
}

/* --- passports --- */

static void test_printed_dates(void **state) {
    static const struct {
        const char *text;
        uint32_t born;
    } rows[] = {
        {"09OCT71", 19711009},
        {"09 OCT 04", 20041009},
        {"9-Oct-71", 19711009},
        {"09 AUG/AOÛT 71", 19710809},
        {"09 OKT /OCT 1971", 19711009},
        {"09 ЮЛИ/JUL 71", 19710709},
        {"09 10 1971", 19711009},
        {"XXXXX1971", 19710000},
        {"XX OCT 71", 19710000},
        {"711009", 19711009},
        {PASSPORT_2, 19740812},
        {CARD_2, 19740812},
        {"041009", 0},
        {"09.10.71", 19711009},
        {"09.10.04", 0},
        {"31.02.71", 0},
        {"31FEB71", 0},
        {"09 OCT NOV 71", 0},
        {"09 ABC 71", 0},
        {"09OCT7", 0},
        {"7408123F1204159UTO<<", 0},
        {"XXXXXX", 0},
    };
    uint32_t born;
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        const enum date_said said = date_birth(&born, bytes_of_text(rows[i].text), DATE_ORDER_UNKNOWN);
        if (born != rows[i].born || (said == DATE_GOOD) != (born != 0)) fail_msg("%s: %u", rows[i].text, born);
    }
}

static void text_keep(void *context, const struct particular *particular) { particular_text(context, particular); }

static void test_typed_lines(void **state) {
    static const char *const typed[] = {PASSPORT_1 "\n" PASSPORT_2,     PASSPORT_1 PASSPORT_2,
                                        CARD_1 " " CARD_2 " " CARD_3,   CARD_1 CARD_2 CARD_3,
                                        "ERIKSSON ANNA MARIA 12AUG74",  "ERIKSSON ANNA MARIA 740812",
                                        "ERIKSSON ANNA MARIA 12.08.74", "ERIKSSON ANNA MARIA ١٢.٠٨.١٩٧٤"};
    (void)state;
    for (size_t i = 0; i < COUNT(typed); i++) {
        struct buf text = {0};
        assert_null(particulars_of_text(bytes_of_text(typed[i]), text_keep, &text));
        assert_true(bytes_equal_text(bytes_of_buf(&text), "ERIKSSON ANNA MARIA, 1974-08-12"));
        buf_free(&text);
    }
    assert_non_null(particulars_of_text(bytes_of_text("AB 740812"), text_keep, NULL));
}

static void test_unread_date_is_told(void **state) {
    struct person_wanted wanted;
    (void)state;
    person_wanted_of(&wanted, bytes_of_text("Anna Eriksson 12081974"));
    assert_non_null(person_caveat(&wanted));
    person_wanted_of(&wanted, bytes_of_text("Anna Eriksson 19740812"));
    assert_null(person_caveat(&wanted));
}

static void term_add(void *set, struct bytes term) {
    assert_true(valueset_add_with_search_key(set, (struct observable){OBSERVABLE_TEXT, term}));
}

struct found {
    struct logscan scan;
    char told[100]; /* the line's number and the term's first letter, for each match */
};

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    struct found *found = context;
    (void)line;
    (void)doubt;
    snprintf(found->told + strlen(found->told), 8, "%u%c ", (unsigned)found->scan.lines + 1, held.value.data[0]);
}

static void test_lines_of_a_list(void **state) {
    static const char *const rows[][3] = {
        {"", "OS601;ERIKSSON/ANNA;12AUG74\nERIKSSON/ANNA;13AUG74\nAnna Eriksson, 12 AUG/AOÛT 74\n", "1p 3p "},
        {"", "Eriksson;Anna;740812\nanna eriksson 740812\nEriksson Anna 0.740812\n", "1p "},
        {"", "Eriksson;Anna;12.08.74\nEriksson Anna 12.08.74.9\n1.ERIKSSON/ANNAMRS 12AUG74\nERIKSSON ANNAMRS 12AUG74\n", "1p 3p "},
        {"", "7;Nur al-Din Mithal;1974-08-12\n", "1p "},
        {"", ":86:166?30BANKATWW?31AT611904300234573201?32RENT\nIBANAT611904300234573201\nXAT611904300234573202\n", "1i 2i "},
        {"", PASSPORT_1 "\r\n" PASSPORT_2 "\r\nP<UTOOTHER<<PERSON<<<<\n", "2d 2p "},
        {"", "gate 4;" PASSPORT_1 PASSPORT_2 ";ok\n", "1d 1p "},
        {PASSPORT_1 "\n", PASSPORT_2 "\n", "1d 1p "},
        {"", "P<UTOOTHER<<PERSON<<<<\n" PASSPORT_2 "\n" PASSPORT_1 "\n", "2d "},
        {"", CARD_1 "\n" CARD_2 "\n" CARD_3 "\n\n", "2d 3p "},
    };
    struct valueset set;
    struct name name;
    (void)state;
    assert_true(valueset_init(&set, 1) && name_read(&name, bytes_of_text("Anna Eriksson")));
    term_persons(&name, 19740812, term_add, &set);
    assert_true(name_read(&name, bytes_of_text("Nureddin Mithal")));
    term_persons(&name, 19740812, term_add, &set);
    term_add(&set, bytes_of_text("iban:AT611904300234573201"));
    term_add(&set, bytes_of_text("document:L898902C3"));
    term_add(&set, bytes_of_text("document:D23145890"));
    for (size_t i = 0; i < COUNT(rows); i++) {
        struct found found = {.scan = {.set = &set, .found = on_found, .context = &found, .before = bytes_of_text(rows[i][0])}};
        logscan_lines(&found.scan, bytes_of_text(rows[i][1]));
        assert_string_equal(found.told, rows[i][2]);
        logscan_free(&found.scan);
    }
    valueset_free(&set);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_letters_stay),        cmocka_unit_test(test_keys_of_both_systems),
        cmocka_unit_test(test_spellings_meet),      cmocka_unit_test(test_national_numbers),
        cmocka_unit_test(test_printed_dates),       cmocka_unit_test(test_typed_lines),
        cmocka_unit_test(test_lines_of_a_list),     cmocka_unit_test(test_ledger_of_both_systems),
        cmocka_unit_test(test_unread_date_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
