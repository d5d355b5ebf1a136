/* Other output of MISP and PyMISP than whole events: an event without its wrapper, the result of an attribute search, invalid
   UUIDs. */
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define EVENT "1b4e2ee1-648b-4f18-8c4c-d4e966be0901"
#define FIRST "1b4e2ee1-648b-4f18-8c4c-d4e966be0902"
#define OTHER "1b4e2ee1-648b-4f18-8c4c-d4e966be0903"

static void test_bare_event(void **state) {
    (void)state;
    static const char *const inputs[] = {
        "{\"uuid\":\"" EVENT "\",\"info\":\"a {\\\"type\\\": 1}\",\"date\":\"2026-03-04\",\"Attribute\":[{\"uuid\":\"" FIRST
        "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m1.example\"}]}",
        "[{\"info\":\"i\",\"x\":[{\"type\":[]}],\"Orgc\":{\"name\":\"o\"},\"uuid\":\"" EVENT "\",\"Attribute\":[{\"uuid\":\"" FIRST
        "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m1.example\"}]}]",
    };
    struct taking taking;
    taking_init(&taking);
    for (size_t i = 0; i < countof(inputs); i++)
        for (size_t chunk = 1; chunk < 300; chunk += 149) {
            taking.options.format = INTAKE_AUTO;
            taking_run(&taking, bytes_of_text(inputs[i]), chunk);
            assert_int_equal(taking.format, INTAKE_MISP);
            assert_int_equal(taking.item_count, 1);
            assert_string_equal(taking.items[0].observables, "domain:m1.example");
        }
    /* A STIX object whose "type" comes last is not mistaken for MISP. */
    taking_run_text(&taking, "{\"id\":\"url--" FIRST "\",\"value\":\"http://m2.example/\",\"type\":\"url\"}");
    assert_int_equal(taking.format, INTAKE_STIX);
    assert_int_equal(taking.item_count, 1);
    taking_free(&taking);
}

/* An attribute with its own label is accepted, with its event's restrictions. One without a label is not, because its event's label
   may be stricter. */
static void test_search(void **state) {
    (void)state;
    static const char input[] =
        "{\"response\":{\"Attribute\":[\n"
        "{\"uuid\":\"" FIRST "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m3.example\",\"distribution\":\"5\","
        "\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"i\",\"distribution\":\"1\"},\"Tag\":[{\"name\":\"tlp:clear\"}]},\n"
        "{\"uuid\":\"" OTHER "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m4.example\",\"distribution\":\"5\","
        "\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"i\",\"distribution\":\"3\"},\"Tag\":[{\"name\":\"osint\"}]}]}}";
    struct taking taking;
    taking_init(&taking);
    taking_run_text(&taking, input);
    assert_int_equal(taking.item_count, 1);
    assert_string_equal(taking.items[0].observables, "domain:m3.example");
    assert_int_equal(taking.items[0].tlp, TLP_AMBER);
    assert_int_equal(taking.refusal_count, 1);
    assert_int_equal(taking.refusals[0].place.line, 3);
    assert_true(taking_refused(&taking, "search with includeEventTags"));
    taking_free(&taking);
}

static void test_bad_uuid(void **state) {
    (void)state;
    struct taking taking;
    taking_init(&taking);
    taking_run_text(
        &taking,
        "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"i\",\"Attribute\":[\n"
        "{\"uuid\":\"1b4e2ee1-648b-af18-7c4c-d4e966be0904\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m5.example\"},\n"
        "{\"uuid\":\"" FIRST "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m6.example\"}]}}");
    assert_int_equal(taking.item_count, 1);
    assert_string_equal(taking.items[0].observables, "domain:m6.example");
    assert_int_equal(taking.refusals[0].place.line, 2);
    assert_true(taking_refused(&taking, "not one of RFC 4122"));
    taking_free(&taking);
}

/* Any organisation may report an expiration, and a server may hide which one did. */
static void test_whose_expiration(void **state) {
    (void)state;
    static const struct {
        const char *who;
        bool ends;
    } rows[] = {{"\"Organisation\":{\"uuid\":\"" OTHER "\",\"name\":\"renamed\"}", true},
                {"\"org_id\":\"7\"", true},
                {"\"Organisation\":{\"name\":\"Harbour\"}", true},
                {"\"org_id\":\"7\",\"Organisation\":{\"uuid\":\"" EVENT "\",\"name\":\"Harbour\"}", false},
                {"\"org_id\":8", false},
                {"\"source\":\"Harbour\"", false}};
    struct taking taking;
    char text[600];
    taking_init(&taking);
    for (size_t i = 0; i < countof(rows); i++) {
        snprintf(text, sizeof text,
                 "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"i\",\"orgc_id\":\"7\",\"Attribute\":[{\"uuid\":\"" FIRST
                 "\",\"type\":\"domain\",\"to_ids\":true,\"value\":\"m7.example\",\"timestamp\":\"1600000000\",\"Sighting\":["
                 "{\"type\":\"2\",\"date_sighting\":\"1700000000\",%s}]}],\"Orgc\":{\"name\":\"Harbour\",\"uuid\":\"" OTHER "\"}}}",
                 rows[i].who);
        taking_run_text(&taking, text);
        assert_int_equal(taking.item_count, !rows[i].ends);
        buf_put_u8(&taking.left, 0);
        assert_non_null(strstr((char *)taking.left.data, rows[i].ends ? "have expired" : "they end nothing"));
    }
    taking_free(&taking);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_bare_event), cmocka_unit_test(test_search),
                                       cmocka_unit_test(test_bad_uuid), cmocka_unit_test(test_whose_expiration)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
