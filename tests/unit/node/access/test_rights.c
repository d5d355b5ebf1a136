/* Tests undoing the rights that one change gave to a token, a live client or a console user. */
#include "node/access/rights.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define USER(role, label, scope, key) "desk\t" role "\tTLP:" label "\t" scope "\t5\tsalt\t" key "\t-\t0"
#define LINKED(key, link)             "desk\treader\tTLP:GREEN\t*\t5\tsalt\t" key "\t" link "\t0"
#define TOKEN(rights, expiry, to)     "siem\thash\tTLP:AMBER\t" rights "\t" expiry "\t50\t*\t" to
#define CLIENT(key, subscriptions)    "ids\t" key "\tTLP:GREEN\t0\t" subscriptions

static const struct {
    enum access_file file;
    /* the line before and after the change, at present (null: same as `after`), and as expected after the undo */
    const char *before, *after, *now, *left;
} cases[] = {
    {ACCESS_USERS, "", USER("reader", "GREEN", "*", "k1"), NULL, ""},
    {ACCESS_USERS, USER("reader", "GREEN", "*", "k1"), "", NULL, ""},
    {ACCESS_USERS, USER("reader", "AMBER", "*", "k1"), USER("officer", "GREEN", "*", "k1"), NULL,
     USER("reader", "GREEN", "*", "k1")},
    /* Later changes to other fields stay, and so does a newer passphrase. */
    {ACCESS_USERS, USER("reader", "GREEN", "*", "k1"), USER("officer", "GREEN", "*", "k2"), USER("officer", "AMBER", "*", "k3"),
     USER("reader", "AMBER", "*", "k3")},
    {ACCESS_USERS, USER("reader", "GREEN", "*", "k1"), USER("reader", "GREEN", "*", "k2"), NULL, USER("reader", "GREEN", "*", "-")},
    {ACCESS_USERS, LINKED("a1", "-"), LINKED("B2", "-"), LINKED("b2", "-"), LINKED("-", "-")},
    /* Undoing an unused link for setting a passphrase removes only the link. If it was used at any node, the passphrase set with it
       is removed too. */
    {ACCESS_USERS, LINKED("a1", "-"), LINKED("a1", "c3"), NULL, LINKED("a1", "-")},
    {ACCESS_USERS, LINKED("a1", "-"), LINKED("a1", "c3"), LINKED("b2", "-"), LINKED("-", "-")},
    {ACCESS_USERS, LINKED("a1", "-"), LINKED("a1", "c3"), LINKED("a1", "d4"), LINKED("a1", "d4")},
    {ACCESS_USERS, USER("reader", "GREEN", "all,group:a", "-"), USER("reader", "GREEN", "green,group:b", "-"), NULL,
     USER("reader", "GREEN", "green", "-")},
    {ACCESS_USERS, USER("reader", "GREEN", "all,group:a", "-"), USER("reader", "GREEN", "*", "-"), NULL,
     USER("reader", "GREEN", "all,group:a", "-")},
    {ACCESS_TOKENS, TOKEN("r", "900", "-"), TOKEN("rw", "0", "*"), NULL, TOKEN("r", "900", "-")},
    {ACCESS_TOKENS, TOKEN("rw", "0", "*"), TOKEN("w", "900", "b"), NULL, TOKEN("w", "900", "b")},
    {ACCESS_TOKENS, TOKEN("r", "0", "-") "\tcertificate", TOKEN("r", "0", "-"), NULL, ""},
    {ACCESS_TOKENS, TOKEN("r", "0", "-"), TOKEN("r", "0", "-") "\tcertificate", NULL, ""},
    {ACCESS_CLIENTS, CLIENT("k1", "one"), CLIENT("k2", "one"), NULL, ""},
    {ACCESS_CLIENTS, CLIENT("k1", "one"), CLIENT("k1", "two"), NULL, ""},
    {ACCESS_CLIENTS, CLIENT("k1", "one,two"), CLIENT("k1", "two,three"), NULL, CLIENT("k1", "two")},
};

static void test_take_back(void **state) {
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct buf left = {0};
        rights_take_back(&left, cases[i].file, bytes_of_text(cases[i].now ? cases[i].now : cases[i].after),
                         bytes_of_text(cases[i].before), bytes_of_text(cases[i].after));
        buf_put_u8(&left, 0);
        assert_string_equal((const char *)left.data, cases[i].left);
        buf_free(&left);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_take_back)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
