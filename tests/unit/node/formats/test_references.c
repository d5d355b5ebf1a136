/* Which objects a STIX object refers to, and under which of them the index finds it. */
#include "node/formats/stix/references.h"
#include "node/formats/text/input.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define A     "malware--0b4d3c1e-2a55-4d0e-8a0f-6d1b7f3f9c01"
#define B     "domain-name--1c2f5a1e-8f55-5d0e-9a0f-6d1b7f3f9c02"
#define C     "identity--2d3f5a1e-8f55-4d0e-9a0f-6d1b7f3f9c03"
#define M     "marking-definition--94868c89-83c2-464b-929b-a1a8aa3c8487"
#define EVENT "5e6f7a8b-1c2d-4e3f-8a9b-0c1d2e3f4a5b"

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    char *list = context;
    if (kind == REFERENCE_OTHER) return;
    snprintf(list + strlen(list), 400 - strlen(list), "%s%.*s ", kind == REFERENCE_CREATOR ? "by:" : "", (int)id.size,
             (const char *)id.data);
}

static void finds_every_reference(void **state) {
    static const struct {
        const char *text, *found;
    } rows[] = {
        {"{\"source_ref\":\"" A "\",\"target_ref\":\"" B "\"}", A " " B " "},
        {"{\"object_refs\":[\"" A "\",\"" B "\"],\"name\":\"" C "\"}", A " " B " "},
        {"{\"created_by_ref\":\"" C "\",\"object_marking_refs\":[\"" M "\"]}", "by:" C " "},
        {"{\"granular_markings\":[{\"marking_ref\":\"" M "\",\"selectors\":[\"name\"]}]}", ""},
        {"{\"x_contents\":[{\"object_ref\":\"" A "\",\"note\":\"" B "\"}]}", A " "},
        {"{\"objects\":{\"0\":{\"resolves_to_refs\":[\"1\"]}}}", ""},
        {"{\"name\":\"says source_ref of " A "\"}", ""},
        {"{\"source\\u005fref\":\"" A "\"}", A " "},
        {"{\"name\":\"caf\\u00e9 \\u003c1\"}", ""},
        {"{\"sample_refs\":[\"" A "\",[\"" B "\"]],\"other\":[\"" C "\"]}", A " "},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        char found[400] = "";
        assert_int_equal(references_each(bytes_of_text(rows[i].text), on_reference, found), OK);
        assert_string_equal(found, rows[i].found);
    }
}

static void the_index_has_every_other_object_that_is_named(void **state) {
    static const struct {
        const char *type, *text, *id;
        bool indexed;
    } rows[] = {
        {"report", "{\"object_refs\":[\"" B "\"]}", B, true},
        {"report", "{\"x_seen_with\":{\"" B "\":1}}", B, true},
        {"report", "{\"x_seen_with\":\"" B "\"}", B, true},
        {"report", "{\"object_refs\":[\"\\u0064omain-name--1c2f5a1e-8f55-5d0e-9a0f-6d1b7f3f9c02\"]}", B, true},
        {"report", "{\"description\":\"see \\\"" B "\"}", B, false},
        {"report", "{\"id\":\"" A "\"}", A, false},
        {"report", "{\"created_by_ref\":\"" C "\"}", C, false},
        {"relationship", "{\"source_ref\":\"" B "\",\"target_ref\":\"" C "\"}", C, false},
        {"relationship", "{\"source_ref\":\"file--" EVENT "\",\"target_ref\":\"" C "\"}", C, true},
        {"relationship", "{\"source_ref\":\"file--" EVENT "\",\"created_by_ref\":\"" C "\"}", C, false},
        {"report", "{\"object_marking_refs\":[\"" M "\"]}", M, false},
        {"indicator", "{\"x_seen_with\":\"" B "\"}", B, false},
        {"indicator", "{\"extensions\":{\"" MISP_EXTENSION "\":{\"event\":{\"uuid\":\"" EVENT "\"}}}}", REFERENCES_EVENT EVENT,
         true},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        const struct item item = {.type = bytes_of_text(rows[i].type), .id = bytes_of_text(A), .text = bytes_of_text(rows[i].text)};
        if (references_include(&item, bytes_of_text(rows[i].id)) != rows[i].indexed) fail_msg("row %zu", i);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(finds_every_reference),
                                       cmocka_unit_test(the_index_has_every_other_object_that_is_named)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
