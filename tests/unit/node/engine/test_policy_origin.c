/* The policy file names catalogues, identities and sources. An invalid identity is refused with its line and column. */
#include "node/engine/base/policy/policy_file.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define ONE "identity--0d5f3c2e-7b1a-4c7e-9a51-3e8f6b2d9c41"

static enum err parsed(struct policy_settings *out, const char *yaml, char message[static POLICY_FILE_ERROR_MAX]) {
    return policy_file_parse(out, bytes_of_text(yaml), "policy.yaml", message);
}

static void names_are_read(void **state) {
    static struct policy_settings settings;
    char message[POLICY_FILE_ERROR_MAX];
    (void)state;
    assert_int_equal(parsed(&settings, "version: 1\n", message), OK);
    assert_int_equal(settings.catalogues.count, 1);
    assert_string_equal(settings.catalogues.names[0], POLICY_MITRE);
    assert_int_equal(parsed(&settings,
                            "version: 1\ncatalogues: []\nown_identities: [" ONE "]\nown_sources:\n  probes: our probes\n  " ONE
                            ": a sinkhole\n",
                            message),
                     OK);
    assert_int_equal(settings.catalogues.count, 0);
    assert_true(policy_names_has(&settings.own_identities, bytes_of_text(ONE)));
    assert_int_equal(settings.own_sources.count, 2);
    assert_string_equal(settings.own_sources.names[1], ONE);
    assert_string_equal(settings.own_source_texts.names[1], "a sinkhole");
    policy_file_free(&settings);
}

static void others_are_refused(void **state) {
    static struct policy_settings settings;
    static const struct {
        const char *yaml, *place;
    } rows[] = {
        {"version: 1\ncatalogues: [MITRE]\n", "policy.yaml:2"},
        {"version: 1\nown_identities:\n  - indicator--0d5f3c2e-7b1a-4c7e-9a51-3e8f6b2d9c41\n", "policy.yaml:3"},
        {"version: 1\nown_sources: [probes]\n", "policy.yaml:2"},
        {"version: 1\nown_sources: {probes: ''}\n", "policy.yaml:2"},
    };
    char message[POLICY_FILE_ERROR_MAX];
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        assert_int_equal(parsed(&settings, rows[i].yaml, message), ERR_SYNTAX);
        assert_non_null(strstr(message, rows[i].place));
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(names_are_read), cmocka_unit_test(others_are_refused)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
