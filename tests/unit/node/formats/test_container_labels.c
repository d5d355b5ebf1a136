/* Unlabelled objects inherit the label of a report, grouping or the like that contains them, in any order of arrival. */
#include "node/formats/markings/container_labels.h"
#include "node/formats/stix/deferred_objects.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <cmocka.h>

#define UUID(n)       #n "1111111-2222-4333-8444-555555555555"
#define MARKING(id)   "\"object_marking_refs\":[\"marking-definition--" id "\"]"
#define GREEN         MARKING("bab4a63c-aed9-4cf5-a766-dfca5abac2bb")
#define AMBER         MARKING("f88d31f6-486f-44da-b317-01333bde0b82")
#define RED           MARKING("e828b379-4e03-4974-9ac4-e53a884c97c1")
#define HOUSE         MARKING(UUID(9))
#define TIMES         "\"created\":\"2031-01-01T00:00:00.000Z\",\"modified\":\"2031-01-01T00:00:00.000Z\""
#define TOOL(n, rest) "{\"type\":\"tool\",\"id\":\"tool--" UUID(n) "\"," TIMES ",\"name\":\"n\"" rest "}"
#define HOLDER(type, n, refs, rest)                                                                                                \
    "{\"type\":\"" type "\",\"id\":\"" type "--" UUID(n) "\"," TIMES ",\"object_refs\":[" refs "]" rest "}"
#define REF(type, n) "\"" type "--" UUID(n) "\""
#define HOUSE_DEFINED                                                                                                              \
    "{\"type\":\"marking-definition\",\"id\":\"marking-definition--" UUID(                                                         \
        9) "\",\"created\":\"2031-01-01T00:00:00.000Z\","                                                                          \
           "\"definition_type\":\"house\",\"name\":\"House: yellow\"}"

/* The results, sorted by number: "tool 1=TLP:AMBER report 2=none". "?" marks an object with an unknown marking. */
static char found[1024];

static void say(const char *format, ...) __attribute__((format(printf, 1, 2)));
static void say(const char *format, ...) {
    size_t size = strlen(found);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(found + size, sizeof found - size, format, arguments);
    va_end(arguments);
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct marks marks;
    (void)context;
    (void)place;
    if (bytes_equal_text(item->type, "marking-definition")) return OK;
    assert_int_equal(marks_decode(&marks, item->marks), OK);
    say("%s%.*s %c=%s%s%s%s", found[0] ? ", " : "", (int)item->type.size, (const char *)item->type.data,
        item->id.data[item->type.size + 2], tlp_name(item->tlp), marks.pap ? " " : "", marks.pap ? pap_name(marks.pap) : "",
        marks.unknown.size > 0 ? " ?" : "");
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)context;
    (void)place;
    (void)id;
    say("%srefused: %.24s", found[0] ? ", " : "", reason);
}

static void take(const char *input, enum tlp tlp, size_t chunk) {
    struct intake_options options = {.now_ms = 1927000000000, .tlp = tlp, .accept = on_accept, .refuse = on_refuse};
    struct intake *intake = intake_new(&options);
    assert_non_null(intake);
    found[0] = 0;
    for (size_t at = 0, size = strlen(input); at < size; at += chunk)
        assert_int_equal(intake_feed(intake, bytes_of(input + at, size - at < chunk ? size - at : chunk)), OK);
    assert_int_equal(intake_finish(intake), OK);
    intake_free(intake);
}

static void test_order_does_not_matter(void **state) {
    (void)state;
    static const struct {
        const char *input, *expected;
    } cases[] = {
        {"[" HOLDER("grouping", 2, REF("tool", 1), "," AMBER) "," TOOL(1, "") "]", "grouping 2=TLP:AMBER, tool 1=TLP:AMBER"},
        {"[" TOOL(1, "") "," HOLDER("report", 2, REF("tool", 1), "," AMBER) "]", "report 2=TLP:AMBER, tool 1=TLP:AMBER"},
        /* An object's own label is kept. */
        {"[" TOOL(1, "," GREEN) "," HOLDER("report", 2, REF("tool", 1), "," RED) "]", "tool 1=TLP:GREEN, report 2=TLP:RED"},
        /* If several containers (reports, notes ...) hold an object, the strictest label wins. A container affects only its own
           objects. */
        {"[" HOLDER("note", 3, REF("tool", 1), "," RED) "," TOOL(1, "") "," TOOL(4, "") "," HOLDER("opinion", 2, REF("tool", 1),
                                                                                                   "," GREEN) "]",
         "note 3=TLP:RED, opinion 2=TLP:GREEN, tool 1=TLP:RED, tool 4=TLP:GREEN"},
        /* A label is inherited through an unlabelled container; two containers may contain each other. */
        {"[" TOOL(1, "") "," HOLDER("grouping", 2, REF("tool", 1), "") "," HOLDER("report", 3, REF("grouping", 2),
                                                                                  ",\"labels\":[\"tlp:amber\"]") "]",
         "report 3=TLP:AMBER, tool 1=TLP:AMBER, grouping 2=TLP:AMBER"},
        {"[" HOLDER("note", 2, REF("note", 3), "") "," HOLDER("note", 3, REF("note", 2) "," REF("tool", 1), "") "," TOOL(1, "") "]",
         "note 2=TLP:GREEN, note 3=TLP:GREEN, tool 1=TLP:GREEN"},
        /* Markings other than TLP are inherited too, including an unknown marking whose definition comes last. */
        {"[" HOLDER("report", 2, REF("tool", 1), "," AMBER ",\"labels\":[\"PAP:RED\"]") "," TOOL(1, "") "]",
         "report 2=TLP:AMBER PAP:RED, tool 1=TLP:AMBER PAP:RED"},
        {"[" HOLDER("report", 2, REF("tool", 1), "," HOUSE) "," TOOL(1, "") "," TOOL(4, "") "," HOUSE_DEFINED "]",
         "report 2=TLP:GREEN ?, tool 1=TLP:GREEN ?, tool 4=TLP:GREEN"},
        /* If a report is refused for its marking, the objects in it are refused too. */
        {"[" HOLDER("report", 2, REF("tool", 1), ",\"object_marking_refs\":[\"SECRET\"]") "," TOOL(1, "") "]",
         "refused: object_marking_refs: \"SE, tool 1=TLP:GREEN ?"},
    };
    for (size_t i = 0; i < countof(cases); i++)
        for (size_t chunk = 7; chunk < 8000; chunk *= 10) {
            take(cases[i].input, TLP_GREEN, chunk);
            if (strcmp(found, cases[i].expected) != 0) fail_msg("case %zu: %s\nexpected %s", i, found, cases[i].expected);
        }
}

/* If the input has more containers or references than the limits allow, inherited labels count as unknown. */
static void test_limits(void **state) {
    (void)state;
    struct container_labels holders = {0};
    struct container_label label = {.tlp = TLP_AMBER}, out;
    uint64_t *refs = calloc(CONTAINER_LABELS_REFS_MAX, sizeof *refs);
    assert_non_null(refs);
    refs[0] = container_labels_key(bytes_of_text("a"));
    refs[1] = container_labels_key(bytes_of_text("b"));
    assert_int_equal(container_labels_add(&holders, bytes_of_text("x"), refs, 2, &label, true), OK);
    assert_int_equal(container_labels_settle(&holders), OK);
    assert_true(container_labels_find(&holders, bytes_of_text("b"), &out) && out.tlp == TLP_AMBER && !holders.full);
    assert_false(container_labels_find(&holders, bytes_of_text("c"), &out));
    assert_int_equal(container_labels_add(&holders, bytes_of_text("y"), refs, CONTAINER_LABELS_REFS_MAX - 1, &label, true), OK);
    assert_true(holders.full);
    container_labels_free(&holders);
    free(refs);
}

struct seen {
    size_t count, bytes;
};

static enum err on_aside(void *context, struct bytes text, const struct intake_place *place) {
    struct seen *seen = context;
    assert_int_equal(place->index, seen->count);
    assert_int_equal(text.data[0], (uint8_t)seen->count);
    seen->count++;
    seen->bytes += text.size;
    return OK;
}

/* Objects that are deferred to a later pass can be read back unchanged, repeatedly, also in large numbers. */
static void test_set_aside(void **state) {
    (void)state;
    struct deferred_objects aside = {0};
    size_t size = 300000, count = 50;
    uint8_t *text = calloc(1, size);
    assert_non_null(text);
    assert_true(deferred_objects_empty(&aside));
    for (size_t i = 0; i < count; i++) {
        text[0] = (uint8_t)i;
        assert_int_equal(deferred_objects_add(&aside, bytes_of(text, size - i), &(struct intake_place){.index = i}), OK);
    }
    for (int round = 0; round < 2; round++) {
        struct seen seen = {0};
        assert_int_equal(deferred_objects_each(&aside, on_aside, &seen), OK);
        assert_true(seen.count == count && seen.bytes == count * size - count * (count - 1) / 2);
    }
    assert_true(aside.bytes > 0 && aside.bytes < size);
    free(text);
    deferred_objects_free(&aside);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_order_does_not_matter), cmocka_unit_test(test_limits),
                                       cmocka_unit_test(test_set_aside)};
    return cmocka_run_group_tests_name("container_labels", tests, NULL, NULL);
}
