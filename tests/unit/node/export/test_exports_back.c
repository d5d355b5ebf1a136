/* Files that `comity export` writes for other tools can be read back, with the same values and no weaker label. */
#include "node/export/export.h"
#include "node/formats/values/observable.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define MD5 "900150983cd24fb0d6963f7d28e17f72"

static const struct {
    enum observable_kind kind;
    const char *text;
} values[] = {
    {OBSERVABLE_IPV4, "9.9.9.0/24"},
    {OBSERVABLE_IPV4, "9.9.10.7"},
    {OBSERVABLE_IPV6, "2606:4700::71"},
    {OBSERVABLE_IPV6, "2606:4700:8100::/40"},
    {OBSERVABLE_IPV6, "2a00:1:2:3:4:5:6:7"},
    {OBSERVABLE_DOMAIN, "bad-name.example.org"},
    {OBSERVABLE_DOMAIN, "xn--bcher-kva.example.org"},
    {OBSERVABLE_URL, "http://one.example.org/a,b;c?x=1&y=%22q%22"},
    {OBSERVABLE_URL, "https://two.example.org/path%20two"},
    {OBSERVABLE_URL, "http://9.9.11.7:8080/i"},
    {OBSERVABLE_EMAIL, "+box@three.example.org"},
    {OBSERVABLE_MD5, MD5},
};
#define VALUE_COUNT countof(values)

static enum err sink_open(void *context, const char *name) {
    (void)context;
    (void)name;
    return OK;
}
static enum err sink_write(void *context, struct bytes text) {
    buf_put(context, text);
    return OK;
}

static void exported(struct buf *out, const struct export_format *format, struct bytes marks) {
    struct export_options options = {
        .format = format, .sink = {out, sink_open, sink_write}, .now_ms = 1700000000000, .distribution = 1};
    struct answer *answer = malloc(sizeof *answer);
    struct export *work = export_new(&options);
    struct arena arena = {0};
    const char *reason;
    assert_true(work && answer);
    for (size_t i = 0; i < VALUE_COUNT; i++) {
        char id[64];
        snprintf(id, sizeof id, "indicator--00000000-0000-4000-8000-%012zu", i);
        *answer = (struct answer){.author = bytes_of_text("b.example"), .tlp = TLP_AMBER, .arrived_ms = 1700000000000};
        answer->item.type = bytes_of_text("indicator");
        answer->item.id = bytes_of_text(id);
        answer->item.text = bytes_of_text("{}");
        assert_int_equal(
            observable_normalise(&answer->item.observables[0], values[i].kind, bytes_of_text(values[i].text), &arena, &reason), OK);
        answer->item.observable_count = 1;
        answer->item.marks = marks;
        answer->blockable = (struct blockable){.answer = BLOCKABLE_VALUES, .named = {1}};
        assert_int_equal(export_add(work, answer), OK);
    }
    assert_int_equal(export_finish(work), OK);
    export_free(work);
    arena_free(&arena);
    free(answer);
}

static bool taken(const struct taking *taking, const char *kind, const char *text) {
    char wanted[256];
    snprintf(wanted, sizeof wanted, "%s:%s", kind, text);
    for (size_t i = 0; i < taking->item_count; i++)
        if (strcmp(taking->items[i].observables, wanted) == 0) return true;
    return false;
}

static void test_back(void **state) {
    (void)state;
    static const struct export_format *const formats[] = {&export_list,     &export_csv,  &export_hosts,   &export_rpz,
                                                          &export_nftables, &export_zeek, &export_suricata};
    for (size_t i = 0; i < countof(formats); i++) {
        struct taking taking;
        struct buf text = {0};
        size_t expected = 0;
        taking_init(&taking);
        exported(&text, formats[i], bytes_of(NULL, 0));
        taking_run(&taking, bytes_of_buf(&text), 777);
        buf_put_u8(&text, 0);
        if (taking.refusal_count > 0)
            fail_msg("%s: line %llu: %s\n%s", formats[i]->name, (unsigned long long)taking.refusals[0].place.line,
                     taking.refusals[0].text, (const char *)text.data);
        for (size_t at = 0; at < VALUE_COUNT; at++) {
            if (!(formats[i]->kinds & EXPORT_KIND(values[at].kind))) continue;
            /* Zeek's URLs have neither a scheme nor escapes. */
            if (formats[i] == &export_zeek && values[at].kind == OBSERVABLE_URL) expected++;
            if (formats[i] == &export_zeek && values[at].kind == OBSERVABLE_URL) continue;
            expected++;
            if (!taken(&taking, observable_kind_name(values[at].kind), values[at].text))
                fail_msg("%s lost %s\n%s", formats[i]->name, values[at].text, (const char *)text.data);
        }
        assert_int_equal(taking.item_count, expected);
        /* The plain list format cannot carry a label, so skip the check for it. */
        for (size_t at = 0; at < taking.item_count && formats[i] != &export_list; at++)
            if (taking.items[at].tlp != TLP_AMBER)
                fail_msg("%s: %s became %s", formats[i]->name, taking.items[at].observables, tlp_name(taking.items[at].tlp));
        buf_free(&text);
        taking_free(&taking);
    }
}

/* A partner's conditions of use survive reading the file back. Conditions on a whole list apply to each value. */
static void test_conditions(void **state) {
    static const struct export_format *const formats[] = {&export_csv,      &export_hosts,    &export_rpz,
                                                          &export_nftables, &export_suricata, &export_misp};
    struct marks marks = {
        .handling = MARKS_H1, .legal_basis = bytes_of_text("order 7"), .case_ref = bytes_of_text("K-12"), .police = true};
    struct buf encoded = {0};
    (void)state;
    assert_int_equal(marks_names_add(&marks.purposes, bytes_of_text("investigation")), OK);
    assert_int_equal(marks_write(&encoded, &marks), OK);
    for (size_t i = 0; i < countof(formats); i++) {
        struct taking taking;
        struct buf text = {0};
        taking_init(&taking);
        exported(&text, formats[i], bytes_of_buf(&encoded));
        taking_run(&taking, bytes_of_buf(&text), 777);
        if (taking.refusal_count > 0 || taking.item_count == 0)
            fail_msg("%s: %s\n%.*s", formats[i]->name, taking.refusal_count > 0 ? taking.refusals[0].text : "nothing came back",
                     (int)(text.size < 900 ? text.size : 900), (const char *)text.data);
        for (size_t at = 0; at < taking.item_count; at++) {
            const struct bytes back = taking.items[at].marks;
            if (!bytes_equal(back, bytes_of_buf(&encoded)))
                fail_msg("%s: %s lost its conditions (%zu bytes)\n%.*s", formats[i]->name, taking.items[at].observables, back.size,
                         (int)(text.size < 900 ? text.size : 900), (const char *)text.data);
        }
        buf_free(&text);
        taking_free(&taking);
    }
    buf_free(&encoded);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_back), cmocka_unit_test(test_conditions)};
    return cmocka_run_group_tests_name("exports_back", tests, NULL, NULL);
}
