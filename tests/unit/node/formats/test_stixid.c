/* Finding an object's origin from its id and text, and recognising the UUIDs that a MISP export derived. */
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/stixid.h"
#include "node/formats/text/input.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define RANDOM "indicator--5f0c7c4e-6a3d-4e0b-9d37-2b8f0f6a9c77"
#define NAMED  "domain-name--bedb4899-d24b-5401-bc86-8f6b4cc18ec7"
#define WHO    "f431f809-377b-45e0-aa1c-6a4751cae5ff"

static void ids_tell(void **state) {
    (void)state;
    assert_true(bytes_equal_text(stixid_type(bytes_of_text(NAMED)), "domain-name"));
    assert_true(bytes_equal_text(stixid_uuid(bytes_of_text(RANDOM)), RANDOM + strlen("indicator--")));
    assert_true(stixid_named(bytes_of_text(NAMED)));
    assert_false(stixid_named(bytes_of_text(RANDOM)));
    assert_true(stixid_observable(bytes_of_text("ipv4-addr")));
    assert_false(stixid_observable(bytes_of_text("indicator")));
    static const char *const none[] = {"", "--", "indicator", "indicator--1", WHO, "indicator-" WHO, "--" WHO};
    for (size_t i = 0; i < countof(none); i++) {
        assert_int_equal(stixid_type(bytes_of_text(none[i])).size, 0);
        assert_false(stixid_named(bytes_of_text(none[i])));
    }
}

#define OF_EVENT(members) "{\"extensions\":{\"" MISP_EXTENSION "\":{\"event\":{" members "}}}}"

static void texts_tell(void **state) {
    static const struct {
        struct bytes (*read)(struct bytes text, uint8_t room[static UUID_CHARS]);
        const char *text, *uuid;
    } rows[] = {
        {property_creator, "{\"a\":1,\"created_by_ref\":\"identity--" WHO "\"}", WHO},
        {property_creator, "{\"created\\u005fby_ref\" : \"\\u0069dentity--" WHO "\"}", WHO},
        {property_creator, OF_EVENT("\"orgc_uuid\":\"" WHO "\""), WHO},
        {property_creator, "{\"x_quoted\":{\"created_by_ref\":\"identity--" WHO "\"}}", ""},
        {property_creator, "{\"created_by_ref\":\"campaign--" WHO "\"}", ""},
        {property_creator, "{\"created_by_ref\":\"identity--" WHO, ""},
        {property_creator, "", ""},
        {property_event, OF_EVENT("\"info\":\"i\",\"uuid\":\"" WHO "\""), WHO},
        {property_event, OF_EVENT("\"uuid\":\"none\""), ""},
        {property_event, "{\"event\":{\"uuid\":\"" WHO "\"}}", ""},
        {property_withdrawn_event, "{\"event\":{\"uuid\":\"" WHO "\"}}", WHO},
    };
    uint8_t room[UUID_CHARS];
    (void)state;
    for (size_t i = 0; i < countof(rows); i++)
        if (!bytes_equal_text(rows[i].read(bytes_of_text(rows[i].text), room), rows[i].uuid)) fail_msg("row %zu", i);
}

static void made_uuids_are_recognised(void **state) {
    struct observable value = {OBSERVABLE_DOMAIN, bytes_of_text("one.test")},
                      other = {OBSERVABLE_DOMAIN, bytes_of_text("two.test")};
    char made[UUID_CHARS + 1];
    (void)state;
    misp_made_uuid(made, "domain", bytes_of_text(RANDOM), value.value);
    assert_true(misp_made_from(bytes_of_text(made), bytes_of_text(RANDOM), value, bytes_of_text("cert.test")));
    assert_false(misp_made_from(bytes_of_text(made), bytes_of_text(RANDOM), other, bytes_of_text("cert.test")));
    misp_made_uuid(made, MISP_UUID_AGAIN, bytes_of_text("cert.test"), stixid_uuid(bytes_of_text(RANDOM)));
    assert_true(misp_made_from(bytes_of_text(made), bytes_of_text(RANDOM), value, bytes_of_text("cert.test")));
    assert_false(misp_made_from(bytes_of_text(made), bytes_of_text(RANDOM), value, bytes_of_text("police.test")));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(ids_tell), cmocka_unit_test(texts_tell),
                                       cmocka_unit_test(made_uuids_are_recognised)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
