/* The comparable form of a URL, and the forms that must not follow it. */
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/url_form.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

static struct observable url_of(const char *text) { return (struct observable){OBSERVABLE_URL, bytes_of_text(text)}; }

static void test_what_a_browser_requests(void **state) {
    static const char *const rows[][2] = {
        {"HTTP://One.Example", "http://one.example/"},
        {"http://one.example.:0080/a/./b/../c", "http://one.example/a/c"},
        {"https://one.example:08443/.", "https://one.example:8443/"},
        {"http://one.example:/?a/../b\\", "http://one.example/?a/../b\\"},
        {"http://one.example/100%/%2E%2e", "http://one.example/"},
        {"http://one.example/%7e/a b\"<?c d#%zz", "http://one.example/~/a%20b\"<?c%20d"},
        {"http://one.example/a\\..\\b", "http://one.example/b"},
        {"http://one.example\\@two.example/", "http://one.example/@two.example/"},
        {"http://Anna:pw@one.example/#Top", "http://one.example/"},
        {"https://%4fne%2Eexample/%41", "https://one.example/A"},
        {"http://3405803785/x", "http://203.0.113.9/x"},
        {"http://0XCB007109/", "http://203.0.113.9/"},
        {"http://0313.0x.0161.011./", "http://203.0.113.9/"},
        {"http://203.28937/", "http://203.0.113.9/"},
        {"http://203.0.28937/", "http://203.0.113.9/"},
        {"http://4294967296/", "http://4294967296/"},
        {"http://1.2.3.256/", "http://1.2.3.256/"},
        {"http://1.2.3.4.5/", "http://1.2.3.4.5/"},
        {"http://1.2.3.09/", "http://1.2.3.09/"},
        {"http://163.example/", "http://163.example/"},
        {"http://[2001:0DB8:0::1]:80", "http://[2001:db8::1]/"},
        {"ldap://3405803785:01389/a/../B", "ldap://203.0.113.9:1389/a/../B"},
    };
    static const char *const none[] = {"one.example/", "://x",         "http:///x", "http://a:65536/",
                                       "http://a b/",  "http://[::1/", "http://./"};
    struct url_comparable form;
    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++)
        for (size_t again = 0; again < 2; again++)
            if (!url_comparable(&form, bytes_of_text(rows[i][again])) || !bytes_equal_text(form.text, rows[i][1]))
                fail_msg("%s: %.*s", rows[i][again], (int)form.text.size, (const char *)form.text.data);
    for (size_t i = 0; i < COUNT(none); i++) assert_false(url_comparable(&form, bytes_of_text(none[i])));
}

static void on_key(void *context, const struct comparison_key *key) { buf_put(context, key->key); }

/* Older releases derive these too, and ledgers keep them. */
static void test_stored_forms_stay(void **state) {
    static const char numeric[] = "http://3405803785/x", dotted[] = "http://203.0.113.9/x";
    struct observable value, guesses[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    struct buf keys = {0};
    const char *reason;
    (void)state;
    assert_int_equal(observable_normalise(&value, OBSERVABLE_URL, bytes_of_text(numeric), &arena, &reason), OK);
    assert_true(bytes_equal_text(value.value, numeric));
    assert_null(comparison_keys(&(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = value}, NULL, on_key, &keys));
    assert_true(bytes_equal_text(bytes_of_buf(&keys), "1/url:http://3405803785/x"));
    assert_true(search_key_matches(value, url_of(dotted)));
    assert_false(search_key_equal(value, url_of(dotted)));
    const size_t same = observable_guess_same(guesses, value.value, &arena);
    for (size_t i = 0; i < same; i++) assert_false(bytes_equal_text(guesses[i].value, dotted));
    assert_int_equal(observable_guess(guesses, value.value, &arena), same + 1);
    assert_true(bytes_equal_text(guesses[same].value, dotted));
    buf_free(&keys);
    arena_free(&arena);
}

static void test_only_servers_imply_their_host(void **state) {
    const struct observable name = {OBSERVABLE_DOMAIN, bytes_of_text("c2.example")};
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct observable implied;
    (void)state;
    assert_true(search_key_implies(url_of("tcp://c2.example:4444"), name));
    assert_true(search_key_implies(url_of("smb://u@c2.example./share"), name));
    assert_false(search_key_implies(url_of("tcp://a.c2.example:4444"), name));
    assert_false(search_key_implies(url_of("https://c2.example:4444/"), name));
    assert_false(search_key_implies(url_of("ftp://c2.example/a"), name));
    assert_false(search_key_implied(&implied, url_of("s3://bucket/key"), room));
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_what_a_browser_requests), cmocka_unit_test(test_stored_forms_stay),
                                       cmocka_unit_test(test_only_servers_imply_their_host)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
