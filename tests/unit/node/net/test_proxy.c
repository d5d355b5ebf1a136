/* The handshake with a proxy, which hosts go past it, and which a certificate may not make it reach. */
#include "node/net/address_kind.h"
#include "node/net/proxy.h"
#include "node/net/socks.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void test_exceptions(void **state) {
    (void)state;
    static const char except[] = "two.example, .inner.example [2001:db8::1] 192.0.2.1";
    static const char *const direct[] = {"tcp://TWO.example:1", "tcp://a.b.inner.example:1", "tcp://[2001:db8::1]:1",
                                         "tcp://192.0.2.1:1"};
    static const char *const proxied[] = {"tcp://a.two.example:1", "tcp://xtwo.example:1",    "tcp://winner.example:1",
                                          "tcp://192.0.2.11:1",    "tcp://two.example.org:1", "nonsense"};
    for (size_t i = 0; i < countof(direct); i++) {
        assert_true(proxy_bypassed(except, direct[i]));
        assert_false(proxy_bypassed("", direct[i]));
    }
    for (size_t i = 0; i < countof(proxied); i++) assert_false(proxy_bypassed(except, proxied[i]));
}

static void test_kinds_of_targets(void **state) {
    (void)state;
    static const struct {
        const char *endpoint;
        unsigned kind;
    } cases[] = {{"tcp://node.example:1", ADDRESS_PUBLIC},  {"tcp://10.0.0.1:1", ADDRESS_PRIVATE},
                 {"tcp://LOCALHOST.:1", ADDRESS_LOOPBACK},  {"tcp://a.localhost:1", ADDRESS_LOOPBACK},
                 {"tcp://127.1:1", ADDRESS_NOWHERE},        {"tcp://0x7f000001:1", ADDRESS_NOWHERE},
                 {"tcp://2130706433:1", ADDRESS_NOWHERE},   {"tcp://127.0.0.1.:1", ADDRESS_NOWHERE},
                 {"tcp://node.example:0", ADDRESS_NOWHERE}, {"tcp://a;b:1", ADDRESS_NOWHERE}};
    for (size_t i = 0; i < countof(cases); i++)
        assert_int_equal(proxy_target_kind(bytes_of_text(cases[i].endpoint)), cases[i].kind);
}

#define TEXT(literal) bytes_of(literal, sizeof(literal) - 1)

/* Checks what the client sends, and answers it. */
static void exchange(struct socks *socks, struct bytes sent, struct bytes answer) {
    assert_true(bytes_equal(bytes_of(socks->out, socks->out_bytes), sent));
    socks->out_bytes = 0;
    for (size_t i = 0; i < answer.size; i++) socks_hear(socks, answer.data[i]);
}

/* The handshake ends exactly with the reply's last byte, whichever type of address that has. */
static void test_handshakes(void **state) {
    (void)state;
    struct socks socks;
    assert_int_equal(socks_begin(&socks, "tcp://n.example:258", &(struct proxy_login){"u", "pw"}), OK);
    exchange(&socks, TEXT("\5\2\0\2"), TEXT("\5\2"));
    exchange(&socks, TEXT("\1\1u\2pw"), TEXT("\1\0"));
    exchange(&socks, TEXT("\5\1\0\3\11n.example\1\2"), TEXT("\5\0\0\3\2xy\0\0"));
    assert_int_equal(socks.step, SOCKS_OPEN);
    assert_int_equal(socks_begin(&socks, "tcp://[::1]:1", &(struct proxy_login){0}), OK);
    exchange(&socks, TEXT("\5\1\0"), TEXT("\5\0"));
    exchange(&socks, TEXT("\5\1\0\4\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\1\0\1"), TEXT("\5\0\0\4abcdefghijklmnop\0\0"));
    assert_int_equal(socks.step, SOCKS_OPEN);
}

static void test_refusals(void **state) {
    (void)state;
    const struct {
        struct bytes answers;
        enum reach failure;
    } cases[] = {{TEXT("HT"), REACH_NO_PROXY},
                 {TEXT("\5\377"), REACH_PROXY_LOGIN},
                 {TEXT("\5\2"), REACH_PROXY_LOGIN},
                 {TEXT("\5\0\5\2"), REACH_PROXY_FORBIDS},
                 {TEXT("\5\0\5\4"), REACH_PROXY_FAILED},
                 {TEXT("\5\0\5\5"), REACH_REFUSED},
                 {TEXT("\5\0\5\0\0\7\0"), REACH_NO_PROXY}};
    for (size_t i = 0; i < countof(cases); i++) {
        struct socks socks;
        assert_int_equal(socks_begin(&socks, "tcp://192.0.2.1:1", &(struct proxy_login){0}), OK);
        exchange(&socks, TEXT("\5\1\0"), cases[i].answers);
        assert_int_equal(socks.step, SOCKS_FAILED);
        assert_int_equal(socks.failure, cases[i].failure);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_exceptions), cmocka_unit_test(test_kinds_of_targets),
                                       cmocka_unit_test(test_handshakes), cmocka_unit_test(test_refusals)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
