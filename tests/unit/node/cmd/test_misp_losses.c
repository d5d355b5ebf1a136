/* Attributes that disappear from a MISP event or feed are reported once, unless a broken export may be the cause. This holds across
   restarts. */
#include "node/base/folder.h"
#include "node/cmd/publish/misp_losses.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define FEED 7

struct test {
    char dir[32];
    struct misp_losses losses;
    struct buf gone; /* ids of the indicators that were reported as gone */
};

static void on_gone(void *context, const char *id) {
    struct test *test = context;
    if (strncmp(id, "indicator--", 11) == 0) {
        buf_put_text(&test->gone, " ");
        buf_put_text(&test->gone, id + 11 + 32);
    }
}

static void on_stays(void *context, const char *id) {
    (void)context;
    (void)id;
}

/* Builds a UUID whose last digits ("0012") identify the event or attribute. */
static struct bytes uuid_of(char out[static UUID_CHARS + 1], unsigned number) {
    snprintf(out, UUID_CHARS + 1, "%02x5b7a40-1d2c-4e5f-8a90-00000000%04u", number & 0xff, number % 10000);
    return bytes_of_text(out);
}

/* Simulates a restart of the program. */
static void again(struct test *test) {
    if (test->losses.memory) assert_int_equal(misp_memory_save(test->losses.memory), OK);
    misp_memory_free(test->losses.memory);
    test->losses = (struct misp_losses){.source = FEED, .gone = on_gone, .context = test, .memory = misp_memory_new(test->dir)};
    test->losses.on_kept = on_stays;
    test->losses.on_part = on_stays;
    assert_non_null(test->losses.memory);
    buf_clear(&test->gone);
}

/* Publishes event `number` with the attributes from..until-1, and returns what is gone. */
static const char *publish(struct test *test, unsigned number, unsigned timestamp, unsigned from, unsigned until) {
    struct misp_attribute attributes[64] = {0};
    char uuids[64][UUID_CHARS + 1], uuid[UUID_CHARS + 1], time[16];
    snprintf(time, sizeof time, "%u", timestamp);
    buf_clear(&test->gone);
    struct misp_event event = {.uuid = uuid_of(uuid, number), .timestamp = bytes_of_text(time), .attributes = attributes};
    for (unsigned i = from; i < until; i++) attributes[event.attribute_count++].uuid = uuid_of(uuids[i - from], i);
    assert_int_equal(misp_losses_event(&test->losses, &event), OK);
    assert_int_equal(misp_losses_end(&test->losses), OK);
    buf_put_u8(&test->gone, 0);
    return (const char *)test->gone.data;
}

static const char *feed(struct test *test, const unsigned *numbers, size_t count) {
    struct misp_listed events[64] = {0};
    const struct misp_manifest manifest = {.events = events, .event_count = count};
    for (size_t i = 0; i < count; i++) (void)uuid_of(events[i].uuid, numbers[i]);
    buf_clear(&test->gone);
    assert_int_equal(misp_losses_feed(&test->losses, &manifest), OK);
    assert_int_equal(misp_losses_end(&test->losses), OK);
    buf_put_u8(&test->gone, 0);
    return (const char *)test->gone.data;
}

static void moved(void **state) {
    struct test *test = *state;
    assert_string_equal(publish(test, 1, 100, 10, 14), "");
    assert_string_equal(publish(test, 2, 150, 13, 16), "");
    again(test);
    assert_string_equal(publish(test, 1, 200, 10, 12), " 0012");
    assert_string_equal(publish(test, 2, 250, 14, 16), " 0013");
}

static void attributes(void **state) {
    struct test *test = *state;
    assert_string_equal(publish(test, 1, 100, 10, 14), "");
    again(test);
    assert_string_equal(publish(test, 1, 50, 10, 12), ""); /* an older version of the event */
    again(test);
    assert_string_equal(publish(test, 1, 200, 11, 15), " 0010");
    again(test);
    assert_string_equal(publish(test, 1, 200, 11, 15), "");
    assert_int_equal(test->losses.kept_events, 0);
    assert_string_equal(publish(test, 1, 200, 11, 12), ""); /* a partial export */
    assert_int_equal(test->losses.parts, 3);
    again(test);
    assert_string_equal(publish(test, 1, 300, 0, 0), ""); /* nothing is left */
    assert_int_equal(test->losses.kept, 4);
    again(test);
    test->losses.certain = true;
    assert_string_equal(publish(test, 1, 300, 0, 0), " 0011 0012 0013 0014");
    again(test);
    assert_string_equal(publish(test, 2, 0, 100, 160), "");
    again(test);
    assert_string_equal(publish(test, 2, 0, 100, 125), ""); /* 35 of 60 attributes are missing */
    assert_int_equal(test->losses.kept, 35);
    assert_string_equal(publish(test, 2, 0, 100, 158), " 0158 0159");
}

static void events(void **state) {
    struct test *test = *state;
    const unsigned all[] = {1, 2, 3}, two[] = {1, 3};
    for (unsigned i = 1; i <= 3; i++) publish(test, i, 100, 10 * i, 10 * i + 2);
    test->losses.source = 0;
    publish(test, 4, 100, 40, 41); /* published on its own, not from the feed */
    again(test);
    assert_string_equal(feed(test, all, 3), "");
    assert_string_equal(feed(test, two, 2), " 0020 0021");
    assert_int_equal(test->losses.events, 1);
    again(test);
    assert_string_equal(feed(test, two, 2), "");
    assert_string_equal(feed(test, two, 0), ""); /* an empty feed */
    assert_int_equal(test->losses.kept_events, 2);
    test->losses.certain = true;
    assert_int_equal(strlen(feed(test, two, 0)), strlen(" 0010 0011 0030 0031"));
}

static int setup(void **state) {
    struct test *test = calloc(1, sizeof *test);
    snprintf(test->dir, sizeof test->dir, "/tmp/misp-losses-XXXXXX");
    *state = test;
    if (!mkdtemp(test->dir)) return -1;
    again(test);
    return 0;
}

static int teardown(void **state) {
    struct test *test = *state;
    misp_memory_free(test->losses.memory);
    buf_free(&test->gone);
    int result = folder_remove(test->dir) == OK ? 0 : -1;
    free(test);
    return result;
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_setup_teardown(attributes, setup, teardown),
                                       cmocka_unit_test_setup_teardown(moved, setup, teardown),
                                       cmocka_unit_test_setup_teardown(events, setup, teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
