/* identifier, particulars, comparison_keys: all ways to write a value or a person lead to one form, and wrong values to none. */
#include "node/formats/misp/misp_type.h"
#include "node/formats/stix/comparison_keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define MONERO "44AFFq5kSiGBoZ4NMDwYtN18obc8AemS33DBLWs3H7otXft3XjrpDtQGv7SqSsaBYBb98uNbr2VBBEt7f2wfn3RVGQBEP3"

/* The wallets are the examples of BIP 173, BIP 350, EIP-55 and CashAddr, and addresses that the currencies' projects publish. */
static void test_normal_forms(void **state) {
    static const struct {
        enum identifier_kind kind;
        const char *written, *normal; /* null: it is refused; empty: it stays as written */
    } rows[] = {
        {IDENTIFIER_PHONE, "+43 (0)660 555-0123", "+436605550123"},
        {IDENTIFIER_PHONE, "0043.660.5550123", "+436605550123"},
        {IDENTIFIER_PHONE,
         "tel:(+1) 202\xc2\xa0"
         "555 0123",
         "+12025550123"},
        {IDENTIFIER_PHONE, "+٩٦٢ ٧ ٥٥٥ ٠١٢٣", "+96275550123"},
        {IDENTIFIER_PHONE, "+39 06 5550123", "+39065550123"},
        {IDENTIFIER_PHONE, "0660/5550123", "06605550123"},
        {IDENTIFIER_PHONE, "4.36605E+11", NULL},
        {IDENTIFIER_PHONE, "+43 660", NULL},
        {IDENTIFIER_PHONE, "+43 660 555 0123 4567", NULL},
        {IDENTIFIER_IBAN, "IBAN: gb82 west 1234 5698 7654 32", "GB82WEST12345698765432"},
        {IDENTIFIER_IBAN, "GB82WEST12345698765433", NULL},
        {IDENTIFIER_WALLET, "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", ""},
        {IDENTIFIER_WALLET, "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN3", NULL},
        {IDENTIFIER_WALLET, "11BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2", NULL},
        {IDENTIFIER_WALLET, "bitcoin:3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy", "3J98t1WpEZ73CNmQviecrnyiWrnqRhWNLy"},
        {IDENTIFIER_WALLET, "BC1QW508D6QEJXTDG4Y5R3ZARVARY0C5XW7KV8F3T4", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"},
        {IDENTIFIER_WALLET, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t5", NULL},
        {IDENTIFIER_WALLET, "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0", ""},
        {IDENTIFIER_WALLET, "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqh2y7hd", NULL}, /* Bech32 for version 1 */
        {IDENTIFIER_WALLET, "bitcoincash:qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a", "qpm2qsznhks23z7629mms6s4cwef74vcwvy22gdx6a"},
        {IDENTIFIER_WALLET, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed", "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed"},
        {IDENTIFIER_WALLET, "0x5aaeb6053f3e94c9b9a09f33669435e7ef1beaed", ""},
        {IDENTIFIER_WALLET, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD", NULL},
        {IDENTIFIER_WALLET, "rHb9CJAWyB4rj91VRWn96DkukG4bwdtyTh", ""},
        {IDENTIFIER_WALLET, "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t", ""},
        {IDENTIFIER_WALLET, MONERO "A", ""},
        {IDENTIFIER_WALLET, MONERO "B", NULL},
        {IDENTIFIER_PLATE, "mü-ab 123", "MUAB123"},
        {IDENTIFIER_PLATE, "А 123 ВС 77", "A123BC77"},
        {IDENTIFIER_PLATE, "W 12345 X (stolen)", NULL},
        {IDENTIFIER_VIN, "wvw zzz 1jz xw000001", "WVWZZZ1JZXW000001"},
        {IDENTIFIER_VIN, "WVWZZZ1JZXWO00001", NULL},
        {IDENTIFIER_DOCUMENT, "p 123-4567", "P1234567"},
        {IDENTIFIER_DOCUMENT, "unknown", NULL},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct identifier identifier;
        const char *fault = identifier_read(&identifier, rows[i].kind, bytes_of_text(rows[i].written));
        if ((fault == NULL) != (rows[i].normal != NULL)) fail_msg("%s: %s", rows[i].written, fault ? fault : "accepted");
        if (!fault) assert_string_equal(identifier.value, rows[i].normal[0] ? rows[i].normal : rows[i].written);
    }
}

/* --- objects and typed text --- */

static void on_text(void *context, const struct particular *particular) {
    particular_text(context, particular);
    buf_put_text(context, ";");
}

static void test_objects(void **state) {
    static const char *const rows[][3] = {
        {"identity",
         "{\"identity_class\":\"individual\",\"name\":\"Anna Example\",\"x_misp_date_of_birth\":\"04.03.1980\",\"x_aliases\":[\"A. "
         "Sample\"],\"contact_information\":\"phone: 0043 660 555 0123 / Main Street 12, 1010 Vienna\",\"description\":\"+43 1 "
         "5550100\"}",
         "phone:+436605550123;A. Sample, 1980-03-04;Anna Example, 1980-03-04;"},
        {"identity", "{\"identity_class\":\"organization\",\"name\":\"Example Ltd\"}", ""},
        {"indicator",
         "{\"pattern\":\"[x-vehicle:license_plate = 'W-12345 X'] OR [x-y:z IN ('gb82 west 1234 5698 7654 32', 'no')]\"}",
         "plate:W12345X;iban:GB82WEST12345698765432;"},
        {"indicator", "{\"pattern\":\"[phone-number:value != '+436605550123']\"}", ""},
        {"phone-number", "{\"type\":\"phone-number\",\"value\":\"0660 5550123\"}", "phone:06605550123;"},
        {"x-misp-object",
         "{\"x_misp_attributes\":[{\"type\":\"first-name\",\"value\":\"Anna\"},{\"type\":\"last-name\",\"value\":\"Example\"},"
         "{\"type\":\"text\",\"object_relation\":\"vin\",\"value\":\"WVWZZZ1JZXW000001\"}]}",
         "vin:WVWZZZ1JZXW000001;Anna Example;"},
        {"identity", "{\"name\":", ""},
    };
    static struct item item = {.observables = {{OBSERVABLE_TEXT, {(const uint8_t *)"x", 1}}}, .observable_count = 1};
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct buf told = {0};
        item.type = bytes_of_text(rows[i][0]);
        item.text = bytes_of_text(rows[i][1]);
        assert_true(particulars_of_item(&item, on_text, &told));
        buf_put_u8(&told, 0);
        assert_string_equal((const char *)told.data, rows[i][2]);
        buf_free(&told);
    }
}

struct keys {
    char list[COMPARISON_KEYS_MAX][128];
    enum comparison_grade grades[COMPARISON_KEYS_MAX];
    size_t count;
};

static void on_key(void *context, const struct comparison_key *key) {
    struct keys *keys = context;
    assert_true(keys->count < COMPARISON_KEYS_MAX);
    keys->grades[keys->count] = key->grade;
    snprintf(keys->list[keys->count++], sizeof *keys->list, "%.*s", (int)key->key.size, (const char *)key->key.data);
}

static void on_particular(void *context, const struct particular *particular) {
    const char *fault = comparison_keys(particular, NULL, on_key, context);
    assert_int_equal(fault != NULL, ((struct keys *)context)->count == 0);
}

static struct keys keys_of(const char *text) {
    struct keys keys = {.count = 0};
    const char *fault = particulars_of_text(bytes_of_text(text), on_particular, &keys);
    if (fault) fail_msg("%s: %s", text, fault);
    return keys;
}

/* The grade of the best key that both have; -1: none. */
static int meeting(const char *one, const char *other) {
    const struct keys a = keys_of(one), b = keys_of(other);
    for (size_t i = 0; i < a.count; i++)
        for (size_t k = 0; k < b.count; k++)
            if (strcmp(a.list[i], b.list[k]) == 0) return (int)a.grades[i];
    return -1;
}

static void test_keys_meet(void **state) {
    (void)state;
    assert_int_equal(meeting("+43 660 555 0123", "phone:00436605550123"), COMPARISON_SAME_VALUE);
    assert_int_equal(meeting("Anna@Example.org", "anna@example.org"), COMPARISON_SAME_VALUE);
    assert_int_equal(meeting("plate:P1234567", "document:P1234567"), -1);
    assert_int_equal(meeting("Юрий Петрович Жуковский 04.03.1980", "SCHUKOWSKI, Jurij, born March 4, 1980"),
                     COMPARISON_NAME_AND_DATE);
    assert_int_equal(meeting("محمد الحكيم 1980-03-04", "Mohamed El Hakeem (geb. 1980)"), COMPARISON_NAME_AND_YEAR);
    assert_int_equal(meeting("王小明 1965-12-01", "Xiaoming Wang 19651201"), COMPARISON_NAME_AND_DATE);
    assert_int_equal(meeting("Anna Example 1980-03-04", "Anna Example 1981-03-04"), -1);
    assert_int_equal(meeting("Anna Example 1980-03-04", "Anna Muster 1980-03-04"), -1);
}

/* Other agencies hold these keys: none may change. */
static void test_keys_stay(void **state) {
    (void)state;
    const struct keys keys = keys_of("Muhammad al-Khatib 1980-03-04");
    assert_int_equal(keys.count, 5);
    assert_string_equal(keys.list[0], "1/written:muhammad al khatib:19800304");
    assert_string_equal(keys.list[1], "1/person:KTP MHMT:19800304");
    assert_string_equal(keys.list[4], "1/person:HTP MHMT:1980");
    assert_string_equal(keys_of("+43 660 555 0123").list[0], "1/phone:+436605550123");
    assert_string_equal(keys_of("192.0.2.1").list[0], "1/ipv4:192.0.2.1");
}

static void test_no_keys(void **state) {
    static const char *const refused[] = {"", "W 12345 X", "iban:GB82WEST12345698765433", "Anna Example 03/04/1980",
                                          "Anna Example 31.02.1980"};
    (void)state;
    assert_int_equal(keys_of("Anna Example").count, 0);
    assert_int_equal(keys_of("Anna 1980").count, 0);
    assert_int_equal(keys_of("phone:0660 5550123").count, 0);
    for (size_t i = 0; i < countof(refused); i++)
        assert_non_null(particulars_of_text(bytes_of_text(refused[i]), on_particular, NULL));
}

/* A new kind fails here until each table has it. */
static void test_every_kind_is_whole(void **state) {
    (void)state;
    for (enum identifier_kind kind = 1; kind < IDENTIFIER_KIND_COUNT; kind++) {
        const struct person_field_row *row = &person_fields[kind];
        assert_true(identifier_kind_name(kind) && row->word && row->text && row->plain && row->own_property);
        assert_true(row->misp.relation && row->misp.type && row->misp.category && row->misp.property);
        assert_non_null(comparison_kind_name(row->compared));
        assert_int_equal(person_field_of(bytes_of_text(row->word)), kind);
        const struct misp_type *type = misp_type_identifier(bytes_of_text(row->misp.type), bytes_of_text(row->misp.relation));
        if (!type || !misp_type_language(type)) fail_msg("misp_type_identifier has no row for %s", row->word);
        assert_non_null(strstr(misp_type_language(type), row->misp.property));
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_normal_forms), cmocka_unit_test(test_objects), cmocka_unit_test(test_keys_meet),
        cmocka_unit_test(test_keys_stay),    cmocka_unit_test(test_no_keys), cmocka_unit_test(test_every_kind_is_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
