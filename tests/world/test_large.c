/* Objects at the limits of size, and references in an input that is read only once. */
#include "crypto/bytes.h"
#include "crypto/hash.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TIMES(day) "\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-0" day "T00:00:00.000Z\""
#define MALWARE_ID "malware--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061"
#define MALWARE(day)                                                                                                               \
    "{\"type\":\"malware\",\"spec_version\":\"2.1\",\"id\":\"" MALWARE_ID                                                          \
    "\"," TIMES(day) ",\"name\":\"Loader\",\"is_family\":true}\n"

/* Appends a report that lists `count` objects and then the malware. Ids that are not `random` compress well. */
static void report_put(struct buf *out, unsigned number, unsigned count, bool random) {
    buf_put_format(out,
                   "{\"type\":\"report\",\"spec_version\":\"2.1\",\"id\":\"report--84e4d88f-44ea-4bcd-bbf3-%012u\"," TIMES(
                       "1") ",\"name\":\"Report\",\"published\":\"2026-01-01T00:00:00.000Z\",\"object_refs\":[",
                   number);
    for (unsigned i = 0; i < count; i++) {
        uint8_t bits[HASH_BYTES] = {0};
        char hex[2 * HASH_BYTES + 1];
        if (random) hash_of(bits, "id", bytes_of(&i, sizeof i), bytes_of(NULL, 0));
        hex_encode(hex, bytes_of(bits, sizeof bits));
        buf_put_format(out, "\"indicator--%.8s-%.4s-4%.3s-8%.3s-%.8s%04x\",", hex, hex + 8, hex + 12, hex + 16, hex + 20,
                       random ? get_be16(bits + 20) : i);
    }
    buf_put_text(out, "\"" MALWARE_ID "\"]}\n");
}

static const char *file_of(struct world *world, struct buf *text) {
    buf_put_u8(text, 0);
    const char *path = world_file(world, "input.json", (const char *)text->data);
    buf_free(text);
    return path;
}

static const char *report_file(struct world *world, unsigned number, unsigned count, bool random) {
    struct buf text = {0};
    report_put(&text, number, count, random);
    return file_of(world, &text);
}

static void assert_counts(struct world *world, unsigned accepted, unsigned refused) {
    char text[40];
    snprintf(text, sizeof text, "\"accepted\":%u,", accepted);
    assert_non_null(strstr(world_said(world), text));
    snprintf(text, sizeof text, "\"refused\":%u,", refused);
    assert_non_null(strstr(world_said(world), text));
}

/* What the help promises is published; beyond it, the command and its dry run name the limit. */
static void test_limits(void **state) {
    struct world *world = *state = world_open(2, 1);
    world_must(world, A, "publish %s --tlp green --to b", report_file(world, 1, 12000, true));
    world_must(world, A, "publish %s --tlp green --to b", report_file(world, 2, 20400, false)); /* just below 1,000 KiB */
    world_run(world, 5 * SECOND);
    assert_true(world_holds(world, B, "bbf3-000000000001") && world_holds(world, B, "bbf3-000000000002"));
    const char *file = report_file(world, 3, 15000, true);
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --dry-run", file), 3);
    assert_non_null(strstr(world_said(world), "256 KiB"));
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", file), 3);
    assert_non_null(strstr(world_said(world), "256 KiB"));
    world_close(world);
}

/* A report may name an own object of a stricter label only if the same input lowers that label, even far behind the report. */
static void test_stricter_reference(void **state) {
    struct world *world = *state = world_open(2, 2);
    struct buf text = {0};
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "malware.json", MALWARE("1")));
    for (unsigned count = 1; count <= 20000; count *= 20000) { /* the references of the second do not fit into a frame */
        assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --json", report_file(world, count, count, false)), 3);
        assert_counts(world, 0, 1);
        assert_non_null(strstr(world_said(world), "\"derived.held\""));
    }
    for (unsigned number = 10; number < 70; number++) report_put(&text, number, 1000, false); /* more than is on the way at once */
    buf_put_text(&text, MALWARE("2"));
    world_must(world, A, "publish %s --tlp green --to b --json", file_of(world, &text));
    assert_counts(world, 61, 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_limits), world_test(test_stricter_reference)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
