/* The HTTP request for a URL. tests/e2e/test_export.py checks how Suricata treats these requests. */
#include "node/export/export_url.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

static void test_requests(void **state) {
    (void)state;
    static const struct {
        const char *url, *host, *sent, *decoded;
        unsigned port;
        bool steady;
    } cases[] = {
        {"http://one.example", "one.example", "/", "/", 0, true},
        {"http://one.example?q=1/../2", "one.example", "/?q=1/../2", "/?q=1/../2", 0, true},
        {"http://one.example#x", "one.example", "/", "/", 0, true},
        {"http://one.example/a?b#c?d", "one.example", "/a?b", "/a?b", 0, true},
        {"https://u:p@one.example:443/x@y", "one.example", "/x@y", "/x@y", 0, true},
        {"http://one.example:0080/", "one.example", "/", "/", 0, true},
        {"https://one.example:80/", "one.example", "/", "/", 80, true},
        {"http://[2001:0db8:0:0::17]:8080/z", "[2001:db8::17]", "/z", "/z", 8080, true},
        {"http://one.example/%41%20b", "one.example", "/A%20b", "/A b", 0, true},
        {"http://one.example/a/./b/../c/", "one.example", "/a/c/", "/a/c/", 0, true},
        {"http://one.example/a/%2E%2e", "one.example", "/", "/", 0, true},
        {"http://one.example/../../a/.", "one.example", "/a/", "/a/", 0, true},
        {"http://one.example/.../..a", "one.example", "/.../..a", "/.../..a", 0, true},
        {"http://one.example/100%/%zz", "one.example", "/100%/%zz", "/100%/%zz", 0, true},
        {"http://one.example/a//b", "one.example", "/a//b", "/a//b", 0, false},
        {"http://one.example/a%2Fb", "one.example", "/a%2Fb", "/a/b", 0, false},
        {"http://one.example/\xc3\xa9", "one.example", "/%C3%A9", "/\xc3\xa9", 0, false},
        {"http://one.example/?a%2f\xc3\xa9", "one.example", "/?a%2F%C3%A9", "/?a/\xc3\xa9", 0, true},
    };
    static struct export_url url;
    for (size_t i = 0; i < countof(cases); i++) {
        assert_int_equal(export_url_read(&url, bytes_of_text(cases[i].url)), EXPORT_FITS);
        const struct url_comparable *form = &url.form;
        bool same = bytes_equal_text(form->host, cases[i].host) && form->port == cases[i].port &&
                    bytes_equal_text(form->request, cases[i].sent) &&
                    bytes_equal_text(bytes_of(url.decoded, url.decoded_size), cases[i].decoded) && url.steady == cases[i].steady;
        if (!same)
            fail_msg("%s: %.*s, %.*s, %s", cases[i].url, (int)form->text.size, (const char *)form->text.data, (int)url.decoded_size,
                     (char *)url.decoded, url.steady ? "steady" : "not steady");
    }
}

static void test_none(void **state) {
    (void)state;
    static const char *const schemes[] = {"mailto:a@b", "ftp://one.example/", "://x", ""};
    static const char *const names[] = {"http:///x", "http://[::1/x", "http://u@/x", "http://:80/", "http://one.example:8x/"};
    static struct export_url url;
    for (size_t i = 0; i < countof(schemes); i++) assert_int_equal(export_url_read(&url, bytes_of_text(schemes[i])), EXPORT_SCHEME);
    for (size_t i = 0; i < countof(names); i++) assert_int_equal(export_url_read(&url, bytes_of_text(names[i])), EXPORT_NAME);
}

/* The longest value fits, even if every byte is escaped. */
static void test_longest(void **state) {
    (void)state;
    static struct export_url url;
    char text[ITEM_VALUE_BYTES_MAX + 1] = "http://a";
    memset(text + 8, 0xc3, sizeof text - 9);
    text[8] = '?';
    text[sizeof text - 1] = 0;
    assert_int_equal(export_url_read(&url, bytes_of_text(text)), EXPORT_FITS);
    assert_int_equal(url.form.request.size, 2 + 3 * (ITEM_VALUE_BYTES_MAX - 9));
    assert_int_equal(url.decoded_size, 2 + ITEM_VALUE_BYTES_MAX - 9);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_requests),
        cmocka_unit_test(test_none),
        cmocka_unit_test(test_longest),
    };
    return cmocka_run_group_tests_name("export_url", tests, NULL, NULL);
}
