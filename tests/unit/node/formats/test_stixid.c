/* What ids and texts of objects tell of where they come from, and how UUIDs that an export of MISP events made are recognised. */
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/stix/said.h"
#include "node/formats/values/stixid.h"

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
    for (size_t i = 0; i < sizeof none / sizeof *none; i++) {
        assert_int_equal(stixid_type(bytes_of_text(none[i])).size, 0);
        assert_false(stixid_named(bytes_of_text(none[i])));
    }
}

static void texts_tell(void **state) {
    (void)state;
    assert_true(bytes_equal_text(said_creator(bytes_of_text("{\"a\":1,\"created_by_ref\":\"identity--" WHO "\"}")), WHO));
    assert_true(bytes_equal_text(said_creator(bytes_of_text("{\"event\":{\"orgc_uuid\":\"" WHO "\"}}")), WHO));
    assert_int_equal(said_creator(bytes_of_text("{\"name\":\"\\\"created_by_ref\\\":\\\"identity--" WHO "\\\"\"}")).size, 0);
    assert_int_equal(said_creator(bytes_of_text("{\"created_by_ref\":\"identity--" WHO)).size, 0);
    assert_int_equal(said_creator(bytes_of(NULL, 0)).size, 0);
    assert_true(bytes_equal_text(said_event(bytes_of_text("{\"extensions\":{\"x\":{\"event\":{\"uuid\":\"" WHO "\"}}}}")), WHO));
    assert_int_equal(said_event(bytes_of_text("{\"event\":{\"uuid\":\"none\"}}")).size, 0);
    assert_true(said_name(bytes_of_text("{\"x\":{\"name\":\"b\"},\"name\":\"cert.test\"}"), "cert.test"));
    assert_false(said_name(bytes_of_text("{\"name\":\"cert.tester\"}"), "cert.test"));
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
