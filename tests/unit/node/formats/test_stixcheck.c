/* stixcheck: what STIX 2.1 demands of an object of its type, beyond what a node needs to understand it. */
#include "node/formats/json/jsonwalk.h"
#include "node/formats/stix/stixcheck.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define NEW "\"spec_version\":\"2.1\",\"created\":\"2026-01-01T00:00:00Z\""

static void on_bracket(void *context, bool object) {
    (void)context;
    (void)object;
}
static void on_text(void *context, struct bytes text) {
    (void)context;
    (void)text;
}
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static uint64_t shape_of(struct jsonwalk *walk, struct bytes text) {
    struct jsonwalk_fault fault;
    assert_int_equal(jsonwalk_run(walk, text, NULL, &fault), OK);
    return jsonwalk_shape(walk);
}

static void demands(void **state) {
    static const struct row {
        const char *type, *rest, *reason; /* an object's type, its other members, and the expected error; null: it is valid */
    } rows[] = {
        {"tool", NEW ",\"name\":\"x\"", NULL},
        {"tool", NEW, "name: is missing"},
        {"tool", "\"created\":\"2026-01-01T00:00:00Z\"", NULL}, /* a STIX 2.0 object */
        {"x-agency-thing", NEW, NULL},
        {"domain-name", "\"value\":\"a.example\"", NULL},
        {"domain-name", "\"name\":\"a.example\"", "value: is missing"},
        {"artifact", "\"payload_bin\":\"YQ==\"", NULL},
        {"artifact", "\"url\":\"https://a.example\",\"hashes\":{\"MD5\":\"x\"}", NULL},
        {"artifact", "\"url\":\"https://a.example\"", "payload_bin|url&hashes: is missing"},
        {"location", NEW ",\"latitude\":1.5", "region|country|latitude&longitude: is missing"},
        {"tool", NEW ",\"name\":\"x\",\"labels\":[]", "labels: holds an empty list"},
        {"tool", NEW ",\"name\":\"x\",\"labels\":\"y\"", "labels: has to be a list"},
        {"tool", NEW ",\"name\":\"x\",\"description\":null", "description: holds null"},
        {"tool", NEW ",\"name\":\"x\",\"confidence\":101", "confidence: has to be"},
        {"tool", NEW ",\"name\":\"x\",\"confidence\":100", NULL},
        {"tool", NEW ",\"name\":\"x\",\"x-bad\":1", "x-bad: is not a valid property name"},
        {"malware", NEW ",\"is_family\":\"no\"", "is_family: has to be true or false"},
    };
    static const struct jsonwalk_events events = {on_bracket, on_bracket, on_text, on_text, on_scalar};
    struct jsonwalk *walk = jsonwalk_new(&events);
    struct stixcheck *check = stixcheck_new();
    (void)state;
    assert_non_null(check);
    const size_t count = countof(rows);
    for (size_t turn = 0; turn < 2 * count; turn++) { /* the second pass uses the cache of valid shapes */
        const size_t i = turn % count;
        char reason[STIXCHECK_REASON_BYTES];
        struct buf text = {0};
        buf_put_format(&text, "{\"type\":\"%s\",\"id\":\"%s--x\",%s}", rows[i].type, rows[i].type, rows[i].rest);
        const struct item item = {.type = bytes_of_text(rows[i].type), .text = bytes_of_buf(&text)};
        bool valid = stixcheck_valid(check, &item, shape_of(walk, item.text), reason);
        print_message("%s %s: %s\n", rows[i].type, rows[i].rest, reason);
        assert_int_equal(valid, rows[i].reason == NULL);
        if (rows[i].reason) assert_int_equal(strncmp(reason, rows[i].reason, strlen(rows[i].reason)), 0);
        buf_free(&text);
    }
    stixcheck_free(check);
    jsonwalk_free(walk);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(demands)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
