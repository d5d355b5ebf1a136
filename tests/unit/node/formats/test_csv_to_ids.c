/* A table may mark a value as not for alerting (MISP's to_ids). It is published as an observation, and blocks nowhere. */
#include "tests/unit/support/fixture_intake.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

static void test_to_ids(void **state) {
    (void)state;
    static const char table[] = "value,to_ids,comment\n"
                                "asked.example,1,\n"
                                "told.example,0,\"seen, \"\"only\"\"\"\n"
                                "plain.example,,\n"
                                "198.51.100.99,False,\n"
                                "c0ffee00c0ffee00c0ffee00c0ffee00,no,\n"
                                "bad.example,maybe,\n";
    struct taking taking;
    taking_init(&taking);
    taking_run_text(&taking, table);
    static const bool told[] = {false, true, false, true, true};
    assert_int_equal(taking.item_count, 5);
    for (size_t i = 0; i < 5; i++) {
        const struct taken *taken = &taking.items[i];
        assert_int_equal(strncmp(taken->id, told[i] ? "observed-data--" : "indicator--", told[i] ? 15 : 11), 0);
        assert_int_equal(strstr(taken->text, "\"pattern\"") == NULL, told[i]);
        assert_int_equal(strstr(taken->text, "\"to_ids\":false") != NULL, told[i]);
    }
    assert_non_null(strstr(taking.items[1].text, "\"objects\":{\"0\":{\"type\":\"domain-name\",\"id\":\"domain-name--"));
    assert_non_null(strstr(taking.items[1].text, "\"comment\":\"seen, \\\"only\\\"\""));
    assert_non_null(strstr(taking.items[4].text, "\"MD5\":\"c0ffee00c0ffee00c0ffee00c0ffee00\""));
    /* If a row's to_ids changed, the object of its previous form is recalled. This applies to rows that state either value. */
    assert_true(taking.withdrawn.size > 0 && memcmp(taking.withdrawn.data, "observed-data--", 15) == 0);
    assert_int_equal(taking.refusal_count, 1);
    assert_true(taking_refused(&taking, "column to_ids: \"maybe\""));
    taking_free(&taking);
}

/* The objects made from values are STIX that any node accepts. */
static void test_taken_again(void **state) {
    (void)state;
    struct taking taking;
    struct buf text = {0};
    taking_init(&taking);
    taking_run_text(&taking, "value,to_ids\nhttp://told.example/'x',0\n");
    assert_int_equal(taking.item_count, 1);
    buf_put_text(&text, taking.items[0].text);
    taking_run(&taking, bytes_of_buf(&text), text.size);
    assert_true(taking.item_count == 1 && taking.refusal_count == 0);
    assert_string_equal(taking.items[0].observables, "url:http://told.example/'x'");
    taking_free(&taking);
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_to_ids), cmocka_unit_test(test_taken_again)};
    return cmocka_run_group_tests_name("csv_to_ids", tests, NULL, NULL);
}
