/* export_misp: the timestamps of exported MISP events rise with every change, but not for the MISP that an event came from. */
#include "node/export/export_misp.h"
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define EVENT  "5b7a4000-1d2c-4e5f-8a90-000000000001"
#define FIRST  "5b7a4000-1d2c-4e5f-8a90-000000000002"
#define SECOND "5b7a4000-1d2c-4e5f-8a90-000000000003"
#define TOLD_S 1767225600ull /* the event's own timestamp */

#define ATTRIBUTE(uuid, value)                                                                                                     \
    "{\"uuid\":\"" uuid "\",\"type\":\"domain\",\"category\":\"Network activity\",\"value\":\"" value                              \
    "\",\"to_ids\":true,\"timestamp\":\"1767225600\"}"

static enum err on_open(void *context, const char *name) {
    buf_put_format(context, "\n%s: ", name ? name : "");
    return OK;
}

static enum err on_write(void *context, struct bytes text) {
    buf_put(context, text);
    return OK;
}

static const char *source;                                        /* the value for export_options.misp_source */
static const char *authors[2] = {"cert.example", "cert.example"}; /* the authors of the two exported attributes */

/* Exports two attributes of one event that arrive at these times, followed by the withdrawals. */
static const char *exported(struct buf *out, const uint64_t arrived_ms[2], const struct export_withdrawal *withdrawals,
                            size_t count) {
    static struct item item;
    struct taking taking;
    const struct export_options options = {
        .format = &export_misp, .now_ms = 2 * TOLD_S * 1000, .sink = {out, on_open, on_write}, .misp_source = source};
    struct export *export = export_new(&options);
    assert_non_null(export);
    taking_init(&taking);
    taking.options.tlp = TLP_GREEN;
    taking_run_text(&taking, "{\"Event\":{\"uuid\":\"" EVENT
                             "\",\"info\":\"x\",\"date\":\"2026-01-01\",\"timestamp\":\"1767225600\",\"Attribute\":[" ATTRIBUTE(
                                 FIRST, "one.example") "," ATTRIBUTE(SECOND, "two.example") "]}}");
    assert_int_equal(taking.item_count, 2);
    for (size_t i = 0; i < 2; i++) {
        item = (struct item){.type = bytes_of_text("indicator"),
                             .id = bytes_of_text(taking.items[i].id),
                             .text = bytes_of_text(taking.items[i].text),
                             .tlp = TLP_GREEN,
                             .modified_ms = taking.items[i].modified_ms,
                             .observable_count = 1};
        item.observables[0] = (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(i ? "two.example" : "one.example")};
        const struct answer answer = {
            .author = bytes_of_text(authors[i]), .arrived_ms = arrived_ms[i], .tlp = TLP_GREEN, .item = item};
        assert_int_equal(export_add(export, &answer), OK);
    }
    for (size_t i = 0; i < count; i++) export_misp_withdrawn(export, &withdrawals[i]);
    assert_int_equal(export_finish(export), OK);
    export_free(export);
    taking_free(&taking);
    buf_put_u8(out, 0);
    return (const char *)out->data;
}

/* The first event's timestamp. */
static uint64_t time_of(const char *text) {
    const char *time = strstr(text, "\"timestamp\":\"");
    assert_non_null(time);
    return strtoull(time + strlen("\"timestamp\":\""), NULL, 10);
}

static void times_rise(void **state) {
    const uint64_t later_ms = (TOLD_S + 500) * 1000;
    const uint64_t together[2] = {later_ms, later_ms}, apart[2] = {later_ms, later_ms + 60000};
    struct export_withdrawal gone[] = {
        {bytes_of_text("cert.example"), bytes_of_text(EVENT), TLP_GREEN, later_ms + 90000},
        {bytes_of_text("cert.example"), bytes_of_text(EVENT), TLP_GREEN, later_ms + 1},
        {bytes_of_text("cert.example"), bytes_of_text(EVENT), TLP_GREEN, later_ms + 2},
        {bytes_of_text("other.example"), bytes_of_text(EVENT), TLP_GREEN, later_ms + 900000},
    };
    struct buf out = {0};
    (void)state;
    assert_int_equal(time_of(exported(&out, together, NULL, 0)), TOLD_S); /* the author's timestamp */
    buf_clear(&out);
    assert_int_equal(time_of(exported(&out, apart, NULL, 0)), TOLD_S + 560); /* an attribute came later */
    buf_clear(&out);
    const char *text = exported(&out, together, gone, countof(gone));
    assert_int_equal(time_of(text), TOLD_S + 591);
    buf_free(&out);
}

/* MISP overwrites its own event with a newer one. So the exported timestamp of an event from our own MISP must not rise through an
   arrival, a recall or a partner's copy. */
static void own_event_is_never_newer(void **state) {
    const uint64_t apart[2] = {(TOLD_S + 500) * 1000, (TOLD_S + 560) * 1000};
    struct export_withdrawal gone = {bytes_of_text("cert.example"), bytes_of_text(EVENT), TLP_GREEN, (TOLD_S + 590) * 1000};
    struct buf out = {0};
    (void)state;
    source = "cert.example";
    assert_int_equal(time_of(exported(&out, apart, &gone, 1)), TOLD_S);
    buf_clear(&out);
    source = "police.example";
    assert_int_equal(time_of(exported(&out, apart, &gone, 1)), TOLD_S + 591); /* the timestamp of a partner's event still rises */
    buf_clear(&out);
    authors[1] = "police.example"; /* a partner's copy of the attribute arrived first, and has its UUID */
    assert_int_equal(time_of(exported(&out, apart, &gone, 1)), TOLD_S);
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(times_rise), cmocka_unit_test(own_event_is_never_newer)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
