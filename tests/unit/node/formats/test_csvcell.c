/* Cells that a spreadsheet would take for formulas are guarded, and come back as they were. */
#include "node/formats/text/csvcell.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

static void test_cells(void **state) {
    (void)state;
    static const struct {
        const char *text, *cell;
    } cases[] = {
        {"plain.example", "plain.example"},
        {"a-b=c+d@e", "a-b=c+d@e"},
        {"", ""},
        {"=2+3", "'=2+3"},
        {"+box@mail.example", "'+box@mail.example"},
        {"-dash.example", "'-dash.example"},
        {"@SUM(A1)", "'@SUM(A1)"},
        {"\t=2", "\"'\t=2\""},
        {"\rx", "\"'\rx\""},
        {"\"=2\"", "\"'\"\"=2\"\"\""},
        {" '=2", "' '=2"},
        {"'=2", "''=2"},
        {"'tis", "'tis"},
        {"\xef\xbc\x9d"
         "2",
         "'\xef\xbc\x9d"
         "2"},
        {"http://one.example/a;=2", "\"http://one.example/a;=2\""},
        {"one, \"two\"", "\"one, \"\"two\"\"\""},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct buf out = {0};
        csvcell_put(&out, bytes_of_text(cases[i].text));
        if (!bytes_equal_text(bytes_of_buf(&out), cases[i].cell))
            fail_msg("%s: %.*s", cases[i].text, (int)out.size, (char *)out.data);
        /* A CSV reader removes the quotes first. */
        char field[64];
        size_t size = 0, from = out.size > 0 && out.data[0] == '"';
        for (size_t at = from; at < out.size - from; at++) {
            field[size++] = (char)out.data[at];
            if (from && out.data[at] == '"') at++;
        }
        assert_true(bytes_equal_text(csvcell_unguard(bytes_of(field, size)), cases[i].text));
        buf_free(&out);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_cells)};
    return cmocka_run_group_tests_name("csvcell", tests, NULL, NULL);
}
