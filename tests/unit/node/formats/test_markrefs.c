#define _GNU_SOURCE /* memmem */
/* An object's effective label is written into its text, whatever the author wrote there, and nothing else in the text changes. */
#include "node/formats/markings/markrefs.h"

#include "node/formats/table/generate.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/json/oneline.h"
#include "node/formats/text/uuid.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#define ID(uuid)   "\"marking-definition--" uuid "\""
#define GREEN      ID("bab4a63c-aed9-4cf5-a766-dfca5abac2bb")
#define AMBER      ID("55d920b0-5e8b-4f79-9ee9-91f868d9b421")
#define STRICT     ID("939a9414-2ddd-4d32-a0cd-375ea402b003")
#define RED        ID("e828b379-4e03-4974-9ac4-e53a884c97c1")
#define OLD_GREEN  ID("34098fce-860f-48ae-8e50-ebd3cc5e41da")
#define OLD_AMBER  ID("f88d31f6-486f-44da-b317-01333bde0b82")
#define PAP_GREEN_ ID("79396ac2-3e58-50e5-a528-9b66fc05033f")
#define PAP_AMBER_ ID("0da8b2e0-5400-5a88-8302-f85a6a060323")
#define OASIS_RED  ID("740d36e5-7714-4c30-961a-3ae632ceee0e")
#define OTHER      ID("11111111-2222-4333-8444-555555555555")
#define REFS       "\"object_marking_refs\":"
#define NEW        "{\"type\":\"x-a\",\"spec_version\":\"2.1\","

/* State of a JSON walk that records where the marking references are, as readers do to save a second search. */
struct walking {
    struct bytes text;
    struct markrefs_places places;
    unsigned depth;
};

static void on_open(void *context, bool object) {
    (void)object;
    ((struct walking *)context)->depth++;
}

static void on_close(void *context, bool object) {
    (void)object;
    ((struct walking *)context)->depth--;
}

static void on_key(void *context, struct bytes key) {
    struct walking *walking = context;
    if (walking->depth == 1) markrefs_key(&walking->places, walking->text, key);
}

static void on_string(void *context, struct bytes value) {
    struct walking *walking = context;
    if (walking->depth == 1) markrefs_value(&walking->places, value);
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static struct markrefs_places places_of(const char *text) {
    static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};
    struct walking walking = {.text = bytes_of_text(text), .places.known = true};
    struct jsonwalk_fault fault;
    struct jsonwalk *walk = jsonwalk_new(&events);
    assert_int_equal(jsonwalk_run(walk, walking.text, &walking, &fault), OK);
    jsonwalk_free(walk);
    return walking.places;
}

static void check(const char *text, enum tlp tlp, enum pap pap, const char *wanted) {
    struct buf out = {0}, again = {0};
    markrefs_put(&out, bytes_of_text(text), (struct markrefs_label){tlp, pap}, NULL);
    if (!bytes_equal_text(bytes_of_buf(&out), wanted))
        fail_msg("%s\n became %.*s\n and not %s", text, (int)out.size, out.data, wanted);
    markrefs_put(&again, bytes_of_buf(&out), (struct markrefs_label){tlp, pap}, NULL);
    assert_true(bytes_equal(bytes_of_buf(&again), bytes_of_buf(&out)));
    struct markrefs_places places = places_of(text);
    buf_clear(&again);
    markrefs_put_at(&again, bytes_of_text(text), (struct markrefs_label){tlp, pap}, &places, NULL);
    assert_true(bytes_equal(bytes_of_buf(&again), bytes_of_buf(&out)));
    buf_free(&out);
    buf_free(&again);
}

/* Cases: the author's text, the effective label, and the text that is exported. */
static void texts(void **state) {
    (void)state;
    static const struct {
        const char *text;
        enum tlp tlp;
        enum pap pap;
        const char *wanted;
    } cases[] = {
        {NEW "\"n\":1}", TLP_AMBER, PAP_NONE, NEW "\"n\":1," REFS "[" AMBER "]}"},
        {NEW "\"n\":1}", TLP_GREEN, PAP_AMBER, NEW "\"n\":1," REFS "[" GREEN "," PAP_AMBER_ "]}"},
        /* A text that has the label stays unchanged, in either version of TLP. */
        {NEW REFS "[" AMBER "],\"n\":1}", TLP_AMBER, PAP_NONE, NEW REFS "[" AMBER "],\"n\":1}"},
        {NEW REFS "[" OLD_AMBER "]}", TLP_AMBER, PAP_NONE, NEW REFS "[" OLD_AMBER "]}"},
        {NEW REFS "[" RED "]}", TLP_AMBER, PAP_NONE, NEW REFS "[" RED "]}"},
        {NEW REFS "[" AMBER "," OASIS_RED "]}", TLP_AMBER, PAP_AMBER, NEW REFS "[" AMBER "," OASIS_RED "]}"},
        /* A weaker label is replaced; other markings stay. */
        {NEW REFS "[" GREEN "," OTHER "],\"n\":1}", TLP_AMBER_STRICT, PAP_NONE, NEW REFS "[" STRICT "," OTHER "],\"n\":1}"},
        {NEW REFS "[" OTHER "," OLD_GREEN "," AMBER "]}", TLP_AMBER, PAP_NONE, NEW REFS "[" OTHER "," AMBER "]}"},
        {NEW REFS "[" GREEN "," PAP_GREEN_ "]}", TLP_GREEN, PAP_AMBER, NEW REFS "[" PAP_AMBER_ "," GREEN "]}"},
        {NEW REFS "[]}", TLP_AMBER, PAP_NONE, NEW REFS "[" AMBER "]}"},
        /* STIX 2.0 objects use TLP 1.0, if that has the label. */
        {"{\"type\":\"x-a\",\"created\":\"2017-01-01T00:00:00Z\"}", TLP_GREEN, PAP_NONE,
         "{\"type\":\"x-a\",\"created\":\"2017-01-01T00:00:00Z\"," REFS "[" OLD_GREEN "]}"},
        {"{\"spec_version\":\"2.0\"}", TLP_AMBER_STRICT, PAP_NONE, "{\"spec_version\":\"2.0\"," REFS "[" STRICT "]}"},
        {"{\"type\":\"url\",\"value\":\"x\"}", TLP_GREEN, PAP_NONE, "{\"type\":\"url\",\"value\":\"x\"," REFS "[" GREEN "]}"},
        /* A key in a nested object or inside a string is not the object's own. */
        {NEW "\"x\":{" REFS "[" AMBER "]}}", TLP_AMBER, PAP_NONE, NEW "\"x\":{" REFS "[" AMBER "]}," REFS "[" AMBER "]}"},
        {NEW "\"x\":\"\\\",\\\"object_marking_refs\\\":[\\\"\"}", TLP_AMBER, PAP_NONE,
         NEW "\"x\":\"\\\",\\\"object_marking_refs\\\":[\\\"\"," REFS "[" AMBER "]}"},
        {NEW "\"x\":\"object_marking_refs\",\"y\":[\"created\"]}", TLP_AMBER, PAP_NONE,
         NEW "\"x\":\"object_marking_refs\",\"y\":[\"created\"]," REFS "[" AMBER "]}"},
        /* Partners' texts may have blanks, and escapes in their keys. */
        {"{ \"a\" : 1 ,\n \"object_marking_refs\" : [ " GREEN " , " OTHER " ] } ", TLP_AMBER, PAP_NONE,
         "{ \"a\" : 1 ,\n \"object_marking_refs\" : [" AMBER "," OTHER "] } "},
        {NEW "\"object\\u005fmarking_refs\":[" GREEN "]}", TLP_AMBER, PAP_NONE, NEW "\"object\\u005fmarking_refs\":[" AMBER "]}"},
        {"{\"object_marking_refs\":{\"x\":[\"y\"]},\"a\":1}", TLP_AMBER, PAP_NONE, "{\"object_marking_refs\":[" AMBER "],\"a\":1}"},
        {"{\"a\":1,\"object_marking_refs\": null }", TLP_AMBER, PAP_NONE, "{\"a\":1,\"object_marking_refs\": [" AMBER "] }"},
        {"{\"object_marking_refs\":\"},\"}", TLP_AMBER, PAP_NONE, "{\"object_marking_refs\":[" AMBER "]}"},
        /* A text that is not an object gets no label. */
        {"[1]", TLP_AMBER, PAP_NONE, "[1]"},
        {"{ }", TLP_AMBER, PAP_NONE, "{ }"},
        {"\"{\"", TLP_AMBER, PAP_NONE, "\"{\""},
    };
    for (size_t i = 0; i < countof(cases); i++) check(cases[i].text, cases[i].tlp, cases[i].pap, cases[i].wanted);
}

/* Stripping the label references restores the text from before the label was written. */
static void stripped(void **state) {
    (void)state;
    static const char *const cases[][2] = {
        {NEW "\"n\":1}", NEW "\"n\":1}"},
        {NEW "\"n\":1," REFS "[" AMBER "," PAP_AMBER_ "]}", NEW "\"n\":1}"},
        {"{" REFS "[" GREEN "],\"n\":1}", "{\"n\":1}"},
        {"{" REFS "[" GREEN "," OTHER "],\"n\":1}", "{" REFS "[" OTHER "],\"n\":1}"},
        {"{" REFS "[" OTHER "],\"n\":1}", "{" REFS "[" OTHER "],\"n\":1}"},
        {"{" REFS "[1," GREEN "]}", "{" REFS "[1," GREEN "]}"},
        {"{" REFS "[" GREEN ",1]}", "{" REFS "[" GREEN ",1]}"},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct buf out = {0};
        markrefs_strip(&out, bytes_of_text(cases[i][0]));
        if (!bytes_equal_text(bytes_of_buf(&out), cases[i][1])) fail_msg("%s became %.*s", cases[i][0], (int)out.size, out.data);
        buf_free(&out);
    }
}

/* The definitions are valid STIX, have the ids that objects refer to, and publish nothing when they are read back. */
static void definitions(void **state) {
    (void)state;
    struct taking taking;
    struct buf published = {0};
    const uint8_t space[UUID_BYTES] = GENERATE_SPACE;
    taking_init(&taking);
    for (size_t i = 0; i < MARKDEFS_COUNT; i++) {
        const struct markdef *definition = &markdefs[i];
        taking_run_text(&taking, definition->text);
        assert_int_equal(taking.error, OK);
        assert_int_equal(taking.item_count + taking.refusal_count, 0);
        assert_non_null(strstr(definition->text, definition->id));
        assert_non_null(strstr(definition->text, definition->created));
        assert_int_equal(markdefs_find(bytes_of_text(definition->id)), i);
        assert_int_equal(tlp_of_marking(bytes_of_text(definition->id)), definition->tlp);
        assert_int_equal(markdefs_pap_of(bytes_of_text(definition->id)), definition->pap);
        if (definition->tlp != TLP_NONE) assert_int_equal(markdefs_of_tlp(definition->tlp, i >= 9), i);
        unsigned referred = 1u << i;
        for (size_t other = 0; other < MARKDEFS_COUNT; other++)
            if (strstr(definition->text, markdefs[other].id)) referred |= 1u << other;
        assert_int_equal(markdefs_complete(1u << i), referred);
        if (definition->pap == PAP_NONE) continue;
        if (markdefs_of_pap(definition->pap, true) == i) {
            assert_int_equal(definition->id[MARKDEFS_ID_BYTES - UUID_CHARS + 14], '4'); /* the version that STIX 2.0 requires */
            continue;
        }
        uint8_t uuid[UUID_BYTES];
        char text[UUID_CHARS + 1];
        uuid_v5(uuid, space, bytes_of_text(definition->name));
        uuid_text(text, uuid);
        assert_string_equal(definition->id + MARKDEFS_ID_BYTES - UUID_CHARS, text);
        assert_int_equal(markdefs_of_pap(definition->pap, false), i);
        assert_string_equal(definition->name, pap_name(definition->pap));
    }
    if (shared_file(&published, "stix21/markings/tlp-amber-strict.json"))
        assert_non_null(memmem(published.data, published.size, markdefs[3].text, strlen(markdefs[3].text)));
    buf_free(&published);
    taking_free(&taking);
}

/* A control byte at any position, after any other bytes, becomes a space, and no other byte does. */
static void one_line(void **state) {
    (void)state;
    for (unsigned start = 0; start < 3; start++)
        for (unsigned i = 0; i < 40; i++)
            for (unsigned c = 0; c < 256; c++) {
                struct buf out = {0};
                for (unsigned k = 0; k < 40; k++) buf_put_u8(&out, k == i ? (uint8_t)c : k % 2 ? 0xff : ' ');
                oneline(&out, start);
                assert_int_equal(out.data[i], i >= start && c < ' ' ? ' ' : c);
                for (unsigned k = 0; k < 40; k++) assert_true(k == i || out.data[k] == (k % 2 ? 0xff : ' '));
                buf_free(&out);
            }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(texts), cmocka_unit_test(stripped), cmocka_unit_test(definitions),
                                       cmocka_unit_test(one_line)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
