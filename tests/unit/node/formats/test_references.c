/* Which objects a STIX object refers to, and when a quick look is enough to know that it refers to none. */
#include "node/formats/stix/references.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define A "malware--0b4d3c1e-2a55-4d0e-8a0f-6d1b7f3f9c01"
#define B "domain-name--1c2f5a1e-8f55-5d0e-9a0f-6d1b7f3f9c02"
#define C "identity--2d3f5a1e-8f55-4d0e-9a0f-6d1b7f3f9c03"
#define M "marking-definition--94868c89-83c2-464b-929b-a1a8aa3c8487"

static void on_reference(void *context, struct bytes id, bool creator) {
    char *list = context;
    snprintf(list + strlen(list), 400 - strlen(list), "%s%.*s ", creator ? "by:" : "", (int)id.size, (const char *)id.data);
}

static void finds_every_reference(void **state) {
    static const struct {
        const char *text, *found;
        bool likely;
    } rows[] = {
        {"{\"source_ref\":\"" A "\",\"target_ref\":\"" B "\"}", A " " B " ", true},
        {"{\"object_refs\":[\"" A "\",\"" B "\"],\"name\":\"" C "\"}", A " " B " ", true},
        {"{\"created_by_ref\":\"" C "\",\"object_marking_refs\":[\"" M "\"]}", "by:" C " ", false},
        {"{\"granular_markings\":[{\"marking_ref\":\"" M "\",\"selectors\":[\"name\"]}]}", "", false},
        {"{\"x_contents\":[{\"object_ref\":\"" A "\",\"note\":\"" B "\"}]}", A " ", true},
        {"{\"objects\":{\"0\":{\"resolves_to_refs\":[\"1\"]}}}", "", true},
        {"{\"name\":\"says source_ref of " A "\"}", "", false},
        {"{\"source\\u005fref\":\"" A "\"}", A " ", true},
        {"{\"name\":\"caf\\u00e9 \\u003c1\"}", "", false},
        {"{\"sample_refs\":[\"" A "\",[\"" B "\"]],\"other\":[\"" C "\"]}", A " ", true},
    };
    struct references *references = references_new();
    (void)state;
    assert_non_null(references);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char found[400] = "";
        assert_int_equal(references_each(references, bytes_of_text(rows[i].text), on_reference, found), OK);
        assert_string_equal(found, rows[i].found);
        assert_int_equal(references_likely(bytes_of_text(rows[i].text)), rows[i].likely);
    }
    references_free(references);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(finds_every_reference)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
