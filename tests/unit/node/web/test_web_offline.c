/* Tests the list of offline recipients in the status of a TAXII POST: all names that fit, and the number of the others. */
#include "gossip/codec/pack.h"
#include "node/web/web_offline.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void row(struct buf *out, const char *name, const char *why) {
    pack_write_array(out, why ? 3 : 2);
    pack_write_str(out, bytes_of_text(name));
    pack_write_uint(out, why ? 0 : 1);
    if (why) pack_write_str(out, bytes_of_text(why));
}

static void test_names(void **state) {
    (void)state;
    char text[WEB_OFFLINE_BYTES];
    struct buf audience = {0};
    pack_write_array(&audience, 3);
    row(&audience, "police.example", "expired");
    row(&audience, "cert.example", NULL);
    row(&audience, "ministry.example", "no usable prekey");
    web_offline(text, bytes_of_buf(&audience));
    assert_non_null(strstr(text, ": police.example, ministry.example"));
    assert_null(strstr(text, "cert.example"));
    web_offline(text, bytes_of(audience.data, audience.size - 1)); /* a truncated answer */
    assert_string_equal(text, "");
    buf_clear(&audience);
    pack_write_array(&audience, 1);
    row(&audience, "cert.example", NULL);
    web_offline(text, bytes_of_buf(&audience));
    assert_string_equal(text, "");
    buf_free(&audience);
}

static void test_many(void **state) {
    (void)state;
    char text[WEB_OFFLINE_BYTES], name[64];
    struct buf audience = {0};
    unsigned named = 0, more = 0;
    pack_write_array(&audience, 1000);
    for (unsigned i = 0; i < 1000; i++) {
        snprintf(name, sizeof name, "agency-%u.example", i);
        row(&audience, name, "expired");
    }
    web_offline(text, bytes_of_buf(&audience));
    for (const char *at = text; (at = strstr(at, "agency-")); at++) named++;
    for (const char *end = text; more == 0 && (end = strstr(end, " and ")); end++) more = (unsigned)strtoul(end + 5, NULL, 10);
    assert_true(named > 5);
    assert_int_equal(named + more, 1000);
    buf_free(&audience);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_names), cmocka_unit_test(test_many)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
