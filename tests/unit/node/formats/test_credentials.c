#include "node/formats/affected/credentials.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

static void same(const char *input, struct bytes got, const char *wanted) {
    if (!bytes_equal_text(got, wanted)) fail_msg("%s gives %.*s", input, (int)got.size, (const char *)got.data);
}

/* Null: the text stays. */
static void test_texts(void **state) {
    static const char *const cases[][2] = {
        {"ftp://admin:hunter2@192.0.2.1/", "ftp://***@192.0.2.1/"},
        {"ftp://admin:hunter2@192.0.2.1:21/", "ftp://***@192.0.2.1:21/"},
        {"https://a@b.example:hun@ter2@c.example/x@y", "https://***@c.example/x@y"},
        {"https://a:hun/t?er#2@c.example/ ftp://k@d.example", "https://***@c.example/ ftp://***@d.example"},
        {"admin:hunter2@c.example/x", "***@c.example/x"},
        {"https://c.example/in:kim:hunter 2", "https://c.example/in:***"},
        {"https://c.example:8443:kim@b.example:hunter2", "https://c.example:8443:***"},
        {"/in?id=1234&geheim=hun;ter2&x=1&y#access_token=7", "/in?id=1234&geheim=***&x=1&y#access_token=***"},
        {"/a;jsessionid=0A1B", "/a;jsessionid=***"},
        {"u=kimberly&p=hunter2", "u=***&p=***"},
        {"?pw=1&pw=2&pw=&pw", "?pw=***&pw=***&pw=&pw"},
        {"from kim@b.example:hunter2 today", "from kim@b.example:*** today"},
        {"{\"user\": \"kim\", \"userPwd\": \"hun\\\"ter2\", \"n\": 1}", "{\"user\": \"kim\", \"userPwd\": \"***\", \"n\": 1}"},
        {"Host: c.example\r\nAuthorization: Digest a, b\r\nCookie: a=1; b=2",
         "Host: c.example\r\nAuthorization: ***\r\nCookie: ***"},
        {"sent Basic a2ltOmh1bnRlcjI=", "sent Basic ***"},
        {"Basic authentication is on; Basic realm=\"x\"", NULL},
        {"http://c.example:80/@a?compass=1", NULL},
        {"http://[2001:db8::1]/@a ://", NULL},
        {"https://c.example/wiki/Talk:Page", NULL},
        {"CN=c.example, O=Shop; cpe:2.3:a:shop:till mailto:abuse@c.example 12:00:00", NULL},
    };
    struct arena arena = {0};
    (void)state;
    for (size_t i = 0; i < countof(cases); i++)
        same(cases[i][0], credentials_hide(bytes_of_text(cases[i][0]), &arena), cases[i][cases[i][1] != NULL]);
    arena_free(&arena);
}

static void test_accounts(void **state) {
    static const char *const cases[][3] = {
        {"kim@b.example:hunter2", "kim@b.example", ""},
        {"kim@b.example hunter2", "kim@b.example", ""},
        {"kim@b.example/hunter2", "kim@b.example", ""},
        {"kim.lee;hun@ter2.example", "kim.lee", ""},
        {"SHOP\\kim:1001:aad3b435", "SHOP\\kim", ""},
        {"Kim Lee <kim@b.example>", "kim@b.example", ""},
        {"mailto:kim@b.example", "kim@b.example", ""},
        {"https://c.example:8443/in:kim@b.example:hunter2", "kim@b.example", "c.example"},
        {"https://c.example:kim@b.example:hunter2", "kim@b.example", "c.example"},
        {"https://c.example|kim|hunter2", "kim", "c.example"},
        {"example.org/in:kim:hunter2", "kim", "example.org"},
        {"ftp://kim:hunter2@c.example/", "kim", "c.example"},
        {"ftp://kim:hunter2@c.example:21/", "kim", "c.example"},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        const struct credentials_login login = credentials_login(bytes_of_text(cases[i][0]));
        same(cases[i][0], login.account, cases[i][1]);
        same(cases[i][0], login.site, cases[i][2]);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_texts), cmocka_unit_test(test_accounts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
