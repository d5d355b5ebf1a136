/* textlist_edit: a value is found in any spelling, and the rest of the operator's file stays as it was. */
#include "node/neverblock/textlist_edit.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static void test_edits(void **state) {
    static const struct {
        const char *before;
        char verb;
        const char *value;
        enum err err;
        const char *after; /* null: unchanged */
    } rows[] = {
        {"", '+', "mail.example", OK, "mail.example  # why\n"},
        {"# ours\r\na.example", '+', "192.0.2.0/24", OK, "# ours\r\na.example\r\n192.0.2.0/24  # why\r\n"},
        {"# list: suppliers\na.example\n", '+', "b.example", OK, "# list: suppliers\na.example\n\n# list: own\nb.example  # why\n"},
        {"# list: own\n", '+', "b.example", OK, "# list: own\nb.example  # why\n"},
        {"\xef\xbb\xbfMail.Example.\n", '+', "mail[.]example", ERR_EXISTS, NULL},
        {"a.example\n", '+', "*.a.example", OK, "a.example\n*.a.example  # why\n"},
        {"block anyway: a.example\nblock anyway: b.example\n", '+', "a.example", OK, "block anyway: b.example\na.example  # why\n"},
        {"a.example\nblock anyway: a.example\n", '+', "a.example", OK, "a.example\n"},
        {"a.example\n", '+', "https://b.example/path", ERR_SYNTAX, NULL},
        {"a.example\n", '+', "b.example\nblock anyway: a.example", ERR_SYNTAX, NULL},
        {"a.example\n", '+', "*.192.0.2.1", ERR_SYNTAX, NULL},
        {"a.example\n", '+', "", ERR_SYNTAX, NULL},
        {"# a.example\nA.example  # mail\r\nb.example\na.example", '-', "a.example", OK, "# a.example\nb.example\n"},
        {"a.example, \"b.example\", c.example # all\n", '-', "b.example", OK, "a.example, c.example # all\n"},
        {"1,a.example\n2,b.example\n", '-', "a.example", OK, "2,b.example\n"},
        {"\xef\xbb\xbf::ffff:192.0.2.1\nb.example\n", '-', "192.0.2.1", OK,
         "\xef\xbb\xbf"
         "b.example\n"},
        {"*.a.example\nblock anyway: a.example\n", '-', "a.example", ERR_NOT_FOUND, NULL},
        {"192.0.2.0/24\n", '-', "192.0.2.1", ERR_NOT_FOUND, NULL},
    };
    (void)state;
    for (size_t i = 0; i < countof(rows); i++) {
        struct buf text = {0};
        const char *reason;
        const struct bytes value = bytes_of_text(rows[i].value);
        buf_put_text(&text, rows[i].before);
        const enum err err =
            rows[i].verb == '+' ? textlist_add(&text, value, "own", "why", &reason) : textlist_remove(&text, value, &reason);
        buf_put_u8(&text, 0);
        if (err != rows[i].err) fail_msg("row %zu: %s", i, err_text(err));
        assert_string_equal((const char *)text.data, rows[i].after ? rows[i].after : rows[i].before);
        buf_free(&text);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_edits)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
