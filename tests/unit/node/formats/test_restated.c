/* An object that is published again is recognised, even from an export. Parts that the export added are not a change; everything
   else is. */
#include "node/formats/stix/restated.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#define GREEN  "\"marking-definition--bab4a63c-aed9-4cf5-a766-dfca5abac2bb\""
#define PAP    "\"marking-definition--0da8b2e0-5400-5a88-8302-f85a6a060323\""
#define OTHER  "\"marking-definition--11111111-2222-4333-8444-555555555555\""
#define REFS   "\"object_marking_refs\":"
#define PLAIN  "{\"type\":\"domain-name\",\"value\":\"a\"}"
#define EVENT  "{\"modified\":\"1\",\"pattern\":\"p\""
#define INSIDE ",\"x\":{\"event\":{\"info\":\"i\""

static void pairs(void **state) {
    (void)state;
    static const struct {
        const char *a, *b;
        bool plain, converted;
    } cases[] = {
        {PLAIN, PLAIN, true, true},
        {PLAIN, "{\"type\":\"domain-name\",\"value\":\"a\"," REFS "[" GREEN "," PAP "]}", true, true},
        {PLAIN, "{\"type\":\"domain-name\",\"value\":\"b\"}", false, false},
        {"{" REFS "[" OTHER "],\"a\":1}", "{" REFS "[" GREEN "," OTHER "],\"a\":1}", true, true},
        {"{" REFS "[" OTHER "],\"a\":1}", "{\"a\":1}", false, false},
        /* Different times and creators are a change, unless the text was converted from a MISP event. */
        {EVENT "}", "{\"modified\":\"2\",\"pattern\":\"p\"}", false, true},
        {EVENT INSIDE "}}}", EVENT INSIDE ",\"orgc\":\"a \\\"b\\\"\",\"orgc_uuid\":\"u\",\"tags\":12}}}", false, true},
        {EVENT INSIDE "}}}", EVENT INSIDE ",\"threat_level_id\":\"4\",\"analysis\":\"2\"}}}", false, true},
        {EVENT INSIDE "}}}", EVENT INSIDE ",\"threat_level_id\":\"1\"}}}", false, false},
        {EVENT ",\"labels\":[\"osint\"]}", EVENT ",\"labels\":[\"TLP:green\",\"osint\",\"PAP:AMBER\"]}", false, true},
        {EVENT "}", EVENT ",\"labels\":[\"tlp:green\"]}", false, true},
        {EVENT ",\"labels\":[\"osint\"]}", EVENT ",\"labels\":[\"tlp:green\"]}", false, false},
        {EVENT "}", "{\"modified\":\"1\",\"pattern\":\"modified\"}", false, false},
        /* The time of a conversion is not a change; a time that the author gave is. */
        {"{\"created\":\"1\",\"modified\":\"1\",\"valid_from\":\"1\",\"valid_until\":\"9\"}",
         "{\"created\":\"2\",\"modified\":\"2\",\"valid_from\":\"2\",\"valid_until\":\"9\"}", false, true},
        {"{\"created\":\"1\",\"valid_from\":\"1\",\"valid_until\":\"8\"}",
         "{\"created\":\"2\",\"valid_from\":\"2\",\"valid_until\":\"9\"}", false, false},
        {"{\"created\":\"1\",\"valid_from\":\"1\"}", "{\"created\":\"1\",\"valid_from\":\"3\"}", false, false},
        /* Order and escapes do not matter. */
        {"{\"a\":[1,2],\"b\":\"\\u0041\"}", "{\"b\":\"A\",\"a\":[2,1]}", true, false},
        {"{\"a\":{\"b\":1}}", "{\"a\":{\"c\":1}}", false, false},
        {"{\"a\":\"b\",\"c\":\"d\"}", "{\"a\":\"d\",\"c\":\"b\"}", false, false},
        /* A truncated text is read to its end, and no further. */
        {"{\"labels\":[\"tlp:green", "{\"labels\":[\"tlp:gree", false, true},
        {"{\"modified\":", "{\"timestamp\":", false, true},
    };
    for (size_t i = 0; i < countof(cases); i++)
        for (unsigned converted = 0; converted < 2; converted++) {
            bool wanted = converted ? cases[i].converted : cases[i].plain;
            struct bytes a = bytes_of_text(cases[i].a), b = bytes_of_text(cases[i].b);
            if (restated_same(a, b, converted) != wanted || restated_same(b, a, converted) != wanted)
                fail_msg("%s\n and %s\n are %s", cases[i].a, cases[i].b, wanted ? "the same" : "not the same");
        }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(pairs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
