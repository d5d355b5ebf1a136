/* A quick look at an input finds every text that can bring a label or a reference, wherever the input is cut. */
#include "node/cmd/publish/glance_source.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define GREEN "marking-definition--bab4a63c-aed9-4cf5-a766-dfca5abac2bb"
#define AMBER "marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421"
#define OTHER "marking-definition--0f6c6a58-7d0e-4f3a-9f5e-2f0d8f6f7a10"
#define FILL  20000

/* Scans the text after `before` bytes of filler, in pieces of this size. */
static struct glance looked(const char *text, size_t before, size_t piece) {
    struct glance glance = {0};
    size_t size = before + strlen(text) + FILL, have = 0, at = 0;
    uint8_t *all = malloc(size), *window = malloc(piece);
    memset(all, 'x', size);
    for (size_t i = 0; text[i]; i++) all[before + i] = (uint8_t)text[i];
    for (bool last = false; !last;) {
        size_t more = size - at < piece - have ? size - at : piece - have;
        memcpy(window + have, all + at, more);
        at += more;
        have += more;
        last = at == size;
        size_t done = glance_look(&glance, bytes_of(window, have), last);
        assert_true(done <= have && (last || done > 0));
        memmove(window, window + done, have - done);
        have -= done;
    }
    free(all);
    free(window);
    return glance;
}

/* Scans the same text in the middle of an input that is split into halves. */
static struct glance halved(const char *text, size_t before) {
    struct glance glance = {0};
    size_t size = 2 * FILL;
    uint8_t *all = malloc(size);
    memset(all, 'x', size);
    for (size_t i = 0; text[i]; i++) all[before + i] = (uint8_t)text[i];
    const struct source source = {.fd = -1, .data = bytes_of(all, size)};
    assert_int_equal(glance_source(&glance, &source, size), OK);
    free(all);
    return glance;
}

static void finds_labels_and_references(void **state) {
    static const struct {
        const char *text;
        bool refers, mixed_green, mixed_none; /* mixed labels with a minimum of TLP:GREEN, and with no minimum */
    } rows[] = {
        {"{\"object_marking_refs\":[\"" GREEN "\"],\"created_by_ref\":\"identity--1\"}", false, false, false},
        {"{\"object_marking_refs\" : [ \"" GREEN "\" , \"" AMBER "\" ]}", false, true, true},
        {"{\"object_marking_refs\":[\"" AMBER "\"]}", false, true, false},
        {"{\"object_marking_refs\":[\"" OTHER "\"]}", false, true, true},
        {"{\"granular_markings\":[{\"marking_ref\":\"" AMBER "\"}]}", false, true, false},
        {"{\"labels\":[\"tlp:red\"]}", false, true, false},
        {"{\"labels\":[\" TLP:Green\"]}", false, false, false},
        {"{\"definition\":{\"tlp\":\"red\"}}", false, true, true},
        {"{\"labels\":[\"\\u0074lp:red\"]}", false, true, true},
        {"{\"name\":\"mytlp.example caf\\u00e9 /tlp/\"}", false, false, false},
        {"{\"definition\":{\"statement\":\"Shared (TLP:RED) only\"}}", false, true, false},
        {"{\"x_house_tlp\":\"amber\"}", false, true, true},
        {"{\"classification\":\"AMBER\"}", false, true, true},
        {"{\"labels\":[\"TLPv2:RED\"]}", false, true, true},
        {"{\"name\":\"red.example\",\"labels\":[\"greedy\"]}", false, false, false},
        {"{\"source_ref\":\"malware--1\"}", true, false, false},
        {"{\"object_refs\":[]}", true, false, false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        for (size_t before = 0; before < 6000; before += before < 100 ? 7 : 997) {
            struct glance glance = looked(rows[i].text, before, 9000);
            assert_int_equal(glance.refers, rows[i].refers);
            assert_int_equal(glance_mixed(&glance, TLP_GREEN), rows[i].mixed_green);
            assert_int_equal(glance_mixed(&glance, TLP_NONE), rows[i].mixed_none);
        }
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        for (size_t before = FILL - 250; before < FILL + 50; before++) {
            struct glance glance = halved(rows[i].text, before);
            assert_int_equal(glance.refers, rows[i].refers);
            assert_int_equal(glance_mixed(&glance, TLP_GREEN), rows[i].mixed_green);
            assert_int_equal(glance_mixed(&glance, TLP_NONE), rows[i].mixed_none);
        }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(finds_labels_and_references)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
