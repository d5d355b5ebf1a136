/* address_kind: the classification of addresses. */
#include "node/net/address_kind.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static void test_kinds(void **state) {
    static const struct {
        const char *endpoint;
        unsigned kind;
    } rows[] = {{"tcp://127.0.0.1:7100", ADDRESS_LOOPBACK},
                {"tcp://127.255.255.254:1", ADDRESS_LOOPBACK},
                {"tcp://[::1]:7100", ADDRESS_LOOPBACK},
                {"tcp://[::ffff:127.0.0.1]:7100", ADDRESS_LOOPBACK},
                {"tcp://[64:ff9b::7f00:1]:7100", ADDRESS_LOOPBACK},
                {"tcp://localhost:7100", ADDRESS_LOOPBACK},
                {"tcp://10.0.0.1:7100", ADDRESS_PRIVATE},
                {"tcp://172.15.255.255:7100", ADDRESS_PUBLIC},
                {"tcp://172.16.0.0:7100", ADDRESS_PRIVATE},
                {"tcp://172.31.255.255:7100", ADDRESS_PRIVATE},
                {"tcp://172.32.0.0:7100", ADDRESS_PUBLIC},
                {"tcp://192.168.1.1:7100", ADDRESS_PRIVATE},
                {"tcp://100.64.0.1:7100", ADDRESS_PRIVATE},
                {"tcp://[fd00::1]:7100", ADDRESS_PRIVATE},
                {"tcp://[2002:a00:1::1]:7100", ADDRESS_PRIVATE},
                {"tcp://169.254.169.254:80", ADDRESS_LINK_LOCAL},
                {"tcp://[fe80::1]:7100", ADDRESS_LINK_LOCAL},
                {"tcp://0.0.0.0:7100", ADDRESS_NOWHERE},
                {"tcp://[::]:7100", ADDRESS_NOWHERE},
                {"tcp://224.0.0.1:7100", ADDRESS_NOWHERE},
                {"tcp://255.255.255.255:7100", ADDRESS_NOWHERE},
                {"tcp://[ff02::1]:7100", ADDRESS_NOWHERE},
                {"tcp://198.51.100.7:7100", ADDRESS_PUBLIC},
                {"tcp://[2001:db8::7]:7100", ADDRESS_PUBLIC},
                {"tcp://node.example:7100", 0},
                {"", 0}};
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) assert_int_equal(address_kind(bytes_of_text(rows[i].endpoint)), rows[i].kind);
}

/* The source address for a loopback destination is a loopback address. */
static void test_from(void **state) {
    (void)state;
    assert_int_equal(address_kind_from(bytes_of_text("tcp://127.0.0.1:7100")), ADDRESS_LOOPBACK);
    assert_int_equal(address_kind_from(bytes_of_text("tcp://node.example:7100")), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_kinds), cmocka_unit_test(test_from)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
