/* print, peers_page: formatting the node's documents for people. */
#include "gossip/codec/pack.h"

#include "node/cmd/operate/peers_page.h"
#include "node/cmd/cli/print.h"
#include "node/formats/json/document_put.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

static void rows_put(struct buf *out) {
    pack_write_map(out, 2);
    document_put_text(out, "title", "a\033[2Jb");
    pack_write_str(out, bytes_of_text("rows"));
    pack_write_array(out, 2);
    pack_write_map(out, 4);
    document_put_text(out, "name", "k\xc3\xb6ln");
    document_put_uint(out, "until_ms", 1767225600123);
    document_put_text(out, "reason", "");
    document_put_uint(out, "count", 7);
    pack_write_map(out, 4);
    document_put_text(out, "name", "b");
    document_put_uint(out, "until_ms", 0);
    document_put_text(out, "reason", "");
    document_put_uint(out, "count", 12);
}

/* Columns align for any characters, an empty column is left out, and control sequences have no effect. */
static void test_table(void **state) {
    static const char columns[] = "name, until: until_ms 10, why: reason, count";
    struct buf document = {0}, out = {0};
    (void)state;
    rows_put(&document);
    assert_int_equal(print_table(&out, bytes_of_buf(&document), "rows", columns, NULL), 2);
    assert_int_equal(print_table(&out, bytes_of_buf(&document), "none", columns, NULL), 0);
    print_fact(&out, "title", bytes_of_buf(&document), "title");
    print_fact(&out, "missing", bytes_of_buf(&document), "missing");
    buf_put_u8(&out, 0);
    assert_null(strchr((const char *)out.data, '\033'));
    assert_string_equal(strtok((char *)out.data, "\n"), "name  until       count");
    assert_string_equal(strtok(NULL, "\n"), "k\xc3\xb6ln  2026-01-01  7");
    assert_string_equal(strtok(NULL, "\n"), "b     -           12");
    assert_memory_equal(strtok(NULL, "\n"), "title       a", 13);
    assert_null(strtok(NULL, "\n"));
    buf_free(&document);
    buf_free(&out);
}

static void node_put(struct buf *out, const char *agency, const char *node, const char *state) {
    pack_write_map(out, 3);
    document_put_text(out, "agency", agency);
    document_put_text(out, "node", node);
    document_put_text(out, "state", state);
}

/* Each node is shown with its own reason, and a refused node gets a hint on what to do. */
static void test_peers(void **state) {
    struct buf document = {0}, out = {0};
    (void)state;
    pack_write_map(&document, 3);
    pack_write_str(&document, bytes_of_text("nodes"));
    pack_write_array(&document, 2);
    node_put(&document, "us", "aaaaaaaaaa", "this node");
    node_put(&document, "police", "bbbbbbbbbb", "not linked");
    document_put_uint(&document, "strangers_refused", 1);
    pack_write_str(&document, bytes_of_text("unlinked"));
    pack_write_array(&document, 1);
    pack_write_map(&document, 2);
    document_put_text(&document, "node", "bbbbbbbbbb");
    document_put_text(&document, "why", "it has not pinned this agency");
    assert_int_equal(peers_page(&out, bytes_of_buf(&document)), OK);
    buf_put_u8(&out, 0);
    assert_non_null(strstr((const char *)out.data, "police  bbbbbbbb  not linked  it has not pinned this agency\n"));
    assert_non_null(strstr((const char *)out.data, "refused 1 connection of nodes that are not trusted here"));
    assert_non_null(strstr((const char *)out.data, "comity trust add"));
    buf_free(&document);
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_table), cmocka_unit_test(test_peers)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
