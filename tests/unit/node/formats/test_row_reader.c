/* One reader gives the rows of CSV and JSON to those who make no indicators of them. */
#include "node/formats/row_reader.h"

#include "node/formats/table/column.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

static struct buf out;
static struct row_reader reader;

static bool is_subject(void *context, struct bytes name) {
    (void)context;
    return bytes_equal_text(name, "net");
}

static bool is_known(void *context, struct bytes name) { return is_subject(context, name) || bytes_equal_text(name, "team"); }

static enum err on_row(void *context, const struct table_row *row) {
    (void)context;
    for (size_t i = 0; i < row->count; i++) {
        buf_put(&out, row->names[i]);
        buf_put_u8(&out, '=');
        buf_put(&out, row->cells[i]);
        buf_put_u8(&out, i + 1 < row->count ? ' ' : ';');
    }
    return OK;
}

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    (void)context;
    (void)reason;
    buf_put_format(&out, "skip %u;", (unsigned)place->line);
}

/* The rows as NAME=CELL, or the reason of a refusal. Apostrophes stand for quotes. */
static const char *rows(const char *text, const char *key, bool plain) {
    const struct column_choices choices = {.rows = bytes_of_text(key)};
    struct buf quoted = {0};
    for (; *text; text++) buf_put_u8(&quoted, *text == '\'' ? '"' : (uint8_t)*text);
    const struct bytes all = bytes_of_buf(&quoted);
    reader = (struct row_reader){
        .choices = &choices, .plain = plain, .knows = is_known, .subject = is_subject, .row = on_row, .skip = on_skip};
    buf_clear(&out);
    const enum err err = row_reader_read(&reader, intake_input_of(&all));
    buf_put_u8(&out, 0);
    buf_free(&quoted);
    return err == OK ? (const char *)out.data : reader.reason;
}

static void test_a_spreadsheet_changes_nothing(void **state) {
    static const char *const tables[] = {
        "net,team\n45.1.0.1,north\n45.1.0.2,south\n",
        "sep=;\r\nTeams of May;\r\n;\r\nnet;team\r\n45.1.0.1;north\r\n;\r\n# moved\r\n45.1.0.2;south\r\nChecked by the desk;\r\n",
        "Ask,desk@cert.example\nnet,team\n45.1.0.1,north\n45.1.0.2,south",
        "\fW0 workbook\n\fS1 One\nnet,team\n45.1.0.1,north\n\fS2 Two\nTitle,\nnet,team\n45.1.0.2,south\n",
        "{'net':'45.1.0.1','team':'north'}\n{'net':'45.1.0.2','team':'south'}\n",
        "{'count':2,'all':[{'net':'45.1.0.1','team':'north'},{'net':'45.1.0.2','team':'south'}]}",
    };
    (void)state;
    for (size_t i = 0; i < countof(tables); i++)
        assert_string_equal(rows(tables[i], "", false), "net=45.1.0.1 team=north;net=45.1.0.2 team=south;");
    assert_string_equal(rows("net,team\n45.1.0.1,north,x\n45.1.0.2,south\n", "", false), "skip 2;net=45.1.0.2 team=south;");
    assert_string_equal(rows("AT,north\n45.1.0.2,south,x\n", "", true), "=AT =north;=45.1.0.2 =south =x;");
}

static void test_each_record_is_a_row(void **state) {
    static const char two[] = "{'a':[{'net':'45.1.0.1'}],'b':[{'net':'45.1.0.2'}],'team':'east'}";
    (void)state;
    assert_string_equal(rows("[{'team':'north','note':'both','hosts':[{'net':'45.1.0.1'},{'net':'45.1.0.2','team':'south'}],"
                             "'tools':[{'x':1},{'x':2}]}]",
                             "", false),
                        "net=45.1.0.1 team=north;net=45.1.0.2 team=south;");
    assert_non_null(strstr(rows(two, "", false), "--rows"));
    assert_string_equal(rows(two, "b", false), "net=45.1.0.2 team=east;");
    assert_non_null(strstr(rows("[{'net':'45.1.0.1','peers':[{'net':'45.6.6.6'}]}]", "", false), "--rows"));
    assert_string_equal(rows("[{'net':'45.1.0.1','peers':[{'net':'45.6.6.6'}]}]", ".", false), "net=45.1.0.1;");
    assert_string_equal(rows("{'g':[{'h':[{'net':'45.1.0.1'}],'team':'a'},{'team':'b','h':[{'net':'45.1.0.2'}]}]}", "g.h", false),
                        "net=45.1.0.1 team=a;net=45.1.0.2 team=b;");
}

static void test_labels_outside_the_cells_count(void **state) {
    static const char *const inputs[] = {
        "Hosts (TLP:RED)\nnet,team\n45.1.0.1,north\n",
        "net,team\n45.1.0.1,north\nThis list is TLP:RED,\n",
        "\fW0 workbook\n\fS1 TLP-RED\nnet,team\n45.1.0.1,north\n",
        "{'meta':{'tlp':'red'},'all':[{'net':'45.1.0.1','ip':'45.1.0.1'}]}",
        "[{'net':'45.1.0.1','notes':[{'a':1},{'by':'marking-definition--e828b379-4e03-4974-9ac4-e53a884c97c1'}]}]",
    };
    (void)state;
    for (size_t i = 0; i < countof(inputs); i++) {
        assert_non_null(strstr(rows(inputs[i], "", false), "net=45.1.0.1"));
        assert_int_equal(reader.label.tlp, TLP_RED);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_spreadsheet_changes_nothing),
                                       cmocka_unit_test(test_each_record_is_a_row),
                                       cmocka_unit_test(test_labels_outside_the_cells_count)};
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    buf_free(&out);
    return failed;
}
