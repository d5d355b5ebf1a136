/* document_map: keys with values of each type keep their order, and omitted keys are not counted. */
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static const uint8_t id[4] = {0xab, 0xcd, 0, 1};

static void each_type(void **state) {
    struct document_rows rows = {0};
    struct buf out = {0}, text = {0};
    (void)state;
    document_row(&rows, KEY("n", (uint8_t)1));
    document_row(&rows, KEY("n", 300u));
    document_map(&out, KEY("text", "a \"b\""), KEY("bytes", bytes_of_text("c")), KEY("yes", (bool)true),
                 KEY_IF(false, KEY("never", "x")), KEY_IF(true, KEY("size", sizeof id)), KEY_HEX("id", id, sizeof id),
                 KEY_TIME("none", 0), KEY_TIME("start", 1000), KEY("rows", &rows),
                 KEY("list", ((struct schema_list){2, bytes_of_text("\x05\x06")})));
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&out));
    struct json_out json = json_out_of(&text);
    assert_int_equal(document_json(&json, &reader), OK);
    assert_int_equal(pack_done(&reader), OK);
    buf_put_u8(&text, 0);
    assert_string_equal((const char *)text.data,
                        "{\"text\":\"a \\\"b\\\"\",\"bytes\":\"c\",\"yes\":true,\"size\":4,\"id\":\"abcd0001\",\"none\":null,"
                        "\"start\":\"1970-01-01T00:00:01.000Z\",\"rows\":[{\"n\":1},{\"n\":300}],\"list\":[5,6]}");
    buf_free(&rows.values);
    buf_free(&out);
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_type)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
