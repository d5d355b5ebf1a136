/* What people call an object. */
#include "node/formats/stix/title.h"

#include "gossip/codec/pack.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define UUID "0b4d3c1e-2a55-4d0e-8a0f-6d1b7f3f9c01"

static struct item item;

static const char *titled(struct title *out, const char *type, const char *text) {
    item = (struct item){.type = bytes_of_text(type), .text = bytes_of_text(text)};
    return title_of(out, &item);
}

static void every_object_has_words(void **state) {
    static const char *const rows[][3] = {
        {"malware", "{\"name\":\" Ebury \",\"description\":\"A backdoor\"}", "Ebury"},
        {"indicator", "{\"pattern\":\"[x-misp-attribute:phone_number = '+31655501234']\"}", "+31655501234"},
        {"indicator", "{\"name\":\"[url:value = 'http://a.example/it\\\\'s']\"}", "http://a.example/it's"},
        {"indicator", "{\"pattern\":\"[file:name IN ('a','b','a','c','d','e')]\"}", "a, b, c, d, …"},
        {"indicator", "{\"pattern\":\"[file:name != 'a']\",\"description\":\"Any other\"}", "Any other"},
        {"indicator", "{\"pattern\":\"rule x { condition: true }\"}", "Indicator"},
        {"report", "{\"name\":\"[URGENT] Nightfall\"}", "[URGENT] Nightfall"},
        {"threat-actor", "{\"name\":\"" UUID "\"}", "Threat actor"},
        {"x-comity-task", "{\"about\":\"+3165\",\"description\":\"## Seize **the** `server`\\nAt six\"}", "Seize the server"},
        {"x-comity-task", "{\"task\":\"x-comity-task--" UUID "\"}", "Task"},
        {"x-comity-alert", "{\"about\":\"identity--" UUID "\"}", "Alert"},
        {"relationship", "{\"description\":\"[APT1](https://a.example/G6) used [it]\"}", "APT1 used [it]"},
        {"relationship",
         "{\"relationship_type\":\"attributed-to\",\"source_ref\":\"campaign--" UUID "\",\"target_ref\":\"threat-actor--" UUID
         "\"}",
         "Campaign attributed to threat actor"},
        {"user-account", "{\"account_login\":\"kestrel77\"}", "kestrel77"},
        {"tool", "{\"name\":\"two\\nlines\\u001b\"}", "two lines "},
        {"tool", "{\"name\":7}", "Tool"},
        {"x-acme-thing", "not JSON", "Acme thing"},
        {"x-", "[]", "Object"},
    };
    struct title title;
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) assert_string_equal(titled(&title, rows[i][0], rows[i][1]), rows[i][2]);
}

static void values_stand_for_a_missing_name(void **state) {
    struct title title;
    (void)state;
    titled(&title, "indicator", "{\"pattern\":\"[domain-name:value = 'Evil.Example']\",\"description\":\"C2\"}");
    item.observables[item.observable_count++] = (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("evil.example")};
    assert_string_equal(title_of(&title, &item), "evil.example");
    assert_string_equal(title_of_unnamed(&title, &item), "evil.example");
    item.type = bytes_of_text("x-comity-alert");
    assert_string_equal(title_of_unnamed(&title, &item), "C2");
}

static void a_long_name_is_cut_between_characters(void **state) {
    struct buf text = {0};
    struct title title;
    (void)state;
    buf_put_text(&text, "{\"name\":\"x");
    for (int i = 0; i < 500; i++) buf_put_text(&text, "ü");
    buf_put_text(&text, "\"}");
    buf_put_u8(&text, 0);
    const char *made = titled(&title, "tool", (const char *)text.data);
    assert_true(pack_utf8_valid(bytes_of_text(made)));
    assert_string_equal(made + TITLE_BYTES_MAX - 3, "ü…");
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_object_has_words), cmocka_unit_test(values_stand_for_a_missing_name),
                                       cmocka_unit_test(a_long_name_is_cut_between_characters)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
