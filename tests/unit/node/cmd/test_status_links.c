/* status_links, attempts: the reports on missing links and on queued objects. */
#include "gossip/codec/pack.h"
#include "node/cmd/operate/status_links.h"
#include "node/cmd/operate/status_page.h"
#include "node/engine/base/runtime/attempts.h"
#include "node/formats/json/document_put.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static void take(void *context, const char *text) {
    buf_put_text(context, text);
    buf_put_text(context, "\n");
}

static struct buf said(struct bytes document) {
    struct buf out = {0};
    status_links(document, take, &out);
    buf_put_u8(&out, 0);
    return out;
}

/* Each cause is reported once, a partner's text cannot move the cursor, and a healthy node reports nothing. */
static void test_lines(void **state) {
    struct buf document = {0}, out;
    (void)state;
    pack_write_map(&document, 2);
    document_put_uint(&document, "outbox", 2);
    pack_write_str(&document, bytes_of_text("unlinked"));
    pack_write_array(&document, 14);
    for (int i = 0; i < 14; i++) {
        pack_write_map(&document, 4);
        document_put_text(&document, "agency", "police\033[2J");
        document_put_bool(&document, "agency_linked", i == 1); /* linked through another node of that agency */
        document_put_text(&document, "node", "3f2a0c11aaaaaaaaaaaaaaaaaaaaaaaa");
        document_put_text(&document, "why", "nothing listens");
    }
    out = said(bytes_of_buf(&document));
    const char *text = (const char *)out.data;
    assert_non_null(strstr(text, "no link with police\\x1b[2J: nothing listens\n"));
    assert_non_null(strstr(text, "no link with police\\x1b[2J's node 3f2a0c11: nothing listens\n"));
    assert_non_null(strstr(text, "and 2 more nodes without a link"));
    assert_non_null(strstr(text, "2 objects wait in the outbox"));
    assert_null(strchr(text, '\033'));
    buf_free(&out);
    buf_clear(&document);
    pack_write_map(&document, 1);
    document_put_uint(&document, "outbox", 0);
    out = said(bytes_of_buf(&document));
    assert_string_equal((const char *)out.data, "");
    buf_free(&out);
    buf_free(&document);
}

/* These problems come first on the page, and "All is well." appears only if there are none. */
static void test_page(void **state) {
    (void)state;
    for (uint64_t outbox = 0; outbox < 2; outbox++) {
        struct buf document = {0}, out = {0};
        pack_write_map(&document, 7);
        document_put_uint(&document, "outbox", outbox);
        document_put_bool(&document, "publishing", true);
        document_put_bool(&document, "showing", true);
        document_put_bool(&document, "clock_confirmed", true);
        document_put_uint(&document, "certificate_days", 80);
        document_put_uint(&document, "prekey_days", 70);
        document_put_text(&document, "agency", "cert.example");
        status_page(&out, bytes_of_buf(&document), false);
        buf_put_u8(&out, 0);
        const char *text = (const char *)out.data,
                   *verdict = strstr(text, outbox ? "PROBLEMS\n  * 1 objects wait" : "All is well.\n\n");
        assert_true(verdict && verdict < strstr(text, "\nlinks "));
        assert_true(!strstr(text, "All is well") == (outbox > 0));
        buf_free(&document);
        buf_free(&out);
    }
}

/* A failed connection attempt is reported until a link opens. When a second link to the same node closes, the first still counts as
   open. */
static void test_attempts(void **state) {
    struct attempts attempts = {0};
    uint8_t key[CURVE_KEY_BYTES] = {7}, other[CURVE_KEY_BYTES] = {8};
    (void)state;
    assert_null(attempts_find(&attempts, key));
    attempts_dial(&attempts, 1, key, "tcp://a.example:1");
    attempts_dial(&attempts, 3, other, "tcp://b.example:1");
    attempts_down(&attempts, 1, bytes_of_text(reach_text(REACH_REFUSED)), 50);
    const struct attempt *attempt = attempts_find(&attempts, key);
    assert_int_equal(attempt->reach, REACH_REFUSED);
    assert_string_equal(attempt->endpoint, "tcp://a.example:1");
    assert_int_equal(attempts_find(&attempts, other)->reach, REACH_UNKNOWN);
    attempts_close(&attempts, 3, "no answer to the connection attempt", 60);
    assert_int_equal(attempts_find(&attempts, other)->reach, REACH_SILENT);
    attempts_up(&attempts, 2, key);
    attempts_open(&attempts, 2, key, 65);
    attempts_up(&attempts, 5, key);
    attempts_close(&attempts, 5, "a second link to one node", 70);
    attempt = attempts_find(&attempts, key);
    assert_true(attempt->open == 2 && attempt->why[0] == 0 && attempt->reach == REACH_UNKNOWN);
    attempts_down(&attempts, 2, bytes_of_text("the connection ended"), 80);
    attempt = attempts_find(&attempts, key);
    assert_true(attempt->ended && attempt->ended_ms == 80);
    assert_string_equal(attempt->why, "the connection ended");
    attempts_free(&attempts);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_lines), cmocka_unit_test(test_page), cmocka_unit_test(test_attempts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
