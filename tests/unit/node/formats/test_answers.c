/* The operator's definitions of markings are found by name, id or column, saved in a file, and used by the intake instead of a
   refusal. */
#include "node/formats/markings/answers_file.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <cmocka.h>

static struct bytes b(const char *text) { return bytes_of_text(text); }

static void test_found(void **state) {
    (void)state;
    struct answers answers = {0};
    const char *const id = "marking-definition--11111111-2222-4333-8444-555555555555";
    assert_int_equal(answers_add(&answers, b(""), b("House: yellow"), b("TLP:AMBER"), false), OK);
    assert_int_equal(answers_add(&answers, b("CERT One"), b("house: YELLOW"), b("none"), false), OK);
    assert_int_equal(answers_add(&answers, b(""), b("Stufe"), b("EU:R-UE/EU-R"), false), OK);
    assert_int_equal(answers_add(&answers, b(""), b(id), b("red"), false), OK);
    static const struct {
        /* a marking to look up, and its expected meaning; null: the operator has not defined it */
        const char *source, *name, *id, *meaning;
    } rows[] = {
        {"CERT Two", "House: yellow", "", "TLP:AMBER"},
        {"cert one", "house: yellow", "", "none"},
        {"", "Stufe: 3", "", "EU:R-UE/EU-R"},
        {"", "Stufe", "", "EU:R-UE/EU-R"},
        {"", "Stufen: 3", "", NULL},
        {"", "anything", id, "red"},
        {"", "House", "", NULL},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        const struct answer *found = answers_find(&answers, b(rows[i].source), b(rows[i].name), b(rows[i].id));
        if ((found != NULL) != (rows[i].meaning != NULL) || (found && !bytes_equal_text(found->meaning, rows[i].meaning)))
            fail_msg("row %zu", i);
    }
    static const char *const bad[] = {"", "TLP:PURPLE", "yes", ":x", "x:", "secret"};
    for (size_t i = 0; i < countof(bad); i++) assert_int_equal(answers_add(&answers, b(""), b("x"), b(bad[i]), false), ERR_RANGE);
    assert_int_equal(answers_add(&answers, b(""), b(""), b("none"), false), ERR_RANGE);
    assert_int_equal(answers_add(&answers, b(""), b("a\nb"), b("none"), false), ERR_RANGE);
    assert_int_equal(answers.count, 4);
    answers_free(&answers);
}

static void test_file(void **state) {
    (void)state;
    struct answers answers = {0};
    struct buf yaml = {0};
    char message[ANSWERS_ERROR_BYTES];
    answers_file_add(&yaml, b("CERT \"One\""), b("nato:classification=\"NS-A\""), b("NATO:NS"));
    answers_file_add(&yaml, b(""), b("R\xc3\xa9serv\xc3\xa9: # 1"), b("TLP:RED"));
    answers_file_add(&yaml, b(""), b("R\xc3\xa9serv\xc3\xa9: # 1"), b("TLP:AMBER")); /* the later definition of a marking wins */
    if (answers_file_read(&answers, bytes_of_buf(&yaml), message) != OK) fail_msg("%s", message);
    assert_int_equal(answers.count, 2);
    assert_int_equal(answers_find(&answers, b("x"), b("R\xc3\xa9serv\xc3\xa9: # 1"), b(""))->tlp, TLP_AMBER);
    assert_non_null(answers_find(&answers, b("CERT \"One\""), b("nato:classification=\"NS-A\""), b("")));
    static const struct {
        const char *yaml, *message;
    } bad[] = {
        {"markings: []\n", "version"},
        {"version: 1\nmarkings:\n  - marking: x\n", ":3:"},
        {"version: 1\nmarkings:\n  - marking: x\n    means: pink\n", ":4:12: means: \"pink\" is not a valid meaning"},
        {"version: 1\nmarkings:\n  - marking: x\n    means: none\n    until: 2031\n", "until: unknown"},
        {"version: 1\nlabels: x\n", "labels: unknown"},
        {"version: 1\nmarkings: x\n", "markings"},
        {"version: 1\nmarkings: [[x]]\n", ":2:12: a section is expected"},
    };
    for (size_t i = 0; i < countof(bad); i++) {
        assert_int_equal(answers_file_read(&answers, b(bad[i].yaml), message), ERR_SYNTAX);
        if (!strstr(message, ANSWERS_FILE) || !strstr(message, bad[i].message)) fail_msg("%s", message);
        assert_int_equal(answers.count, 2);
    }
    assert_int_equal(answers_file_read(&answers, b(""), message), OK);
    assert_int_equal(answers_file_read(&answers, b("version: 1\nmarkings:\n"), message), OK);
    buf_free(&yaml);
    answers_free(&answers);
}

/* --- in the intake --- */

/* log of the intake's callbacks: "NAME/ID-ENDS/SOURCE" for each unknown marking, "+MEANING" for each definition used */
static char told[512];

static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    (void)context;
    (void)place;
    assert_true(id.size > 0 && count > 0);
    for (size_t i = 0; i < count; i++) {
        size_t size = strlen(told);
        snprintf(told + size, sizeof told - size, "%s%.*s/%s/%.*s", size ? " " : "", (int)unsure[i].name.size,
                 (const char *)unsure[i].name.data, unsure[i].id.size ? "id" : "", (int)unsure[i].source.size,
                 unsure[i].source.size ? (const char *)unsure[i].source.data : "");
    }
}

static void on_answered(void *context, const struct answer *answer, struct bytes source) {
    (void)context;
    size_t size = strlen(told);
    snprintf(told + size, sizeof told - size, "%s+%.*s of %.*s", size ? " " : "", (int)answer->meaning.size,
             (const char *)answer->meaning.data, (int)source.size, source.size ? (const char *)source.data : "");
}

#define TIMES "\"created\":\"2031-01-01T00:00:00.000Z\",\"modified\":\"2031-01-01T00:00:00.000Z\",\"name\":\"n\""
#define HOUSE "marking-definition--11111111-2222-4333-8444-555555555555"
#define STIX                                                                                                                       \
    "[{\"type\":\"tool\",\"id\":\"tool--21111111-2222-4333-8444-555555555555\"," TIMES                                             \
    ",\"created_by_ref\":\"identity--me\",\"object_marking_refs\":[\"" HOUSE                                                       \
    "\"]},{\"type\":\"marking-definition\",\"id\":\"" HOUSE                                                                        \
    "\",\"created\":\"2031-01-01T00:00:00.000Z\",\"definition_type\":\"house\",\"name\":\"Yellow\"}]"
#define MISP                                                                                                                       \
    "{\"Event\":{\"uuid\":\"21111111-2222-4333-8444-555555555555\",\"info\":\"i\",\"Orgc\":{\"name\":\"CERT One\"},"               \
    "\"Tag\":[{\"name\":\"tlp:yellow\"}],\"Attribute\":[{\"uuid\":\"31111111-2222-4333-8444-555555555555\",\"type\":\"domain\","   \
    "\"to_ids\":true,\"value\":\"evil.example\"}]}}"

static void test_intake(void **state) {
    (void)state;
    static const struct {
        const char *input, *told, *name;
    } rows[] = {
        {STIX, "Yellow/id/identity--me", "yellow"},
        {STIX, "Yellow/id/identity--me", HOUSE},
        {MISP, "tlp:yellow//CERT One", "tlp:yellow"},
        {"value,Classification\nevil.example,Stufe 3\n", "Classification: Stufe 3//daily", "classification"},
        {"value,tlp\nevil.example,house\n", "tlp: house//daily", "tlp: house"},
        {"value,labels\nevil.example,PAP:BEIGE\n", "PAP:BEIGE//daily", "pap:beige"},
    };
    struct taking taking;
    taking_init(&taking);
    taking.options.unsure = on_unsure;
    taking.options.answered = on_answered;
    taking.options.source = b("daily");
    for (size_t i = 0; i < countof(rows); i++) {
        struct answers answers = {0};
        size_t definitions = rows[i].input[0] == '[';
        told[0] = 0;
        taking.options.answers = NULL;
        taking_run_text(&taking, rows[i].input);
        if (taking.item_count != definitions || taking.refusal_count != 0 || strcmp(told, rows[i].told) != 0)
            fail_msg("row %zu: %s", i, told);
        told[0] = 0;
        assert_int_equal(answers_add(&answers, b(""), b(rows[i].name), b("TLP:AMBER"), false), OK);
        taking.options.answers = &answers;
        taking_run_text(&taking, rows[i].input);
        if (taking.item_count != definitions + 1 || taking.items[definitions].tlp != TLP_AMBER)
            fail_msg("row %zu: %zu items", i, taking.item_count);
        assert_true(strncmp(told, "+TLP:AMBER of ", 14) == 0 && strstr(rows[i].told, told + 14) != NULL);
        answers_free(&answers);
    }
    taking_free(&taking);
}

static void test_a_marking_counts_once_for_an_object(void **) {
    struct taking taking;
    taking_init(&taking);
    taking.options.unsure = on_unsure;
    taking.options.source = b("daily");
    told[0] = 0;
    taking_run_text(&taking, "[{\"type\":\"marking-definition\",\"id\":\"" HOUSE "\",\"created\":\"2031-01-01T00:00:00.000Z\","
                             "\"definition_type\":\"house\",\"name\":\"Yellow\"},"
                             "{\"type\":\"tool\",\"id\":\"tool--21111111-2222-4333-8444-555555555555\"," TIMES
                             ",\"object_marking_refs\":[\"" HOUSE "\"]},"
                             "{\"type\":\"report\",\"id\":\"report--21111111-2222-4333-8444-555555555555\"," TIMES
                             ",\"object_marking_refs\":[\"" HOUSE "\"],"
                             "\"object_refs\":[\"tool--21111111-2222-4333-8444-555555555555\"]}]");
    assert_string_equal(told, "Yellow/id/daily Yellow/id/daily");
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_found), cmocka_unit_test(test_file), cmocka_unit_test(test_intake),
                                       cmocka_unit_test(test_a_marking_counts_once_for_an_object)};
    return cmocka_run_group_tests_name("answers", tests, NULL, NULL);
}
