/* Findings as STIX objects: what is written is read back, and a partner's malformed object is refused. */
#include "node/formats/affected/finding_part.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define ZEROS "0000000000000000"
#define HEAD  "{\"notification\":\"00000000000000a7\",\"recipient\":\"" ZEROS ZEROS ZEROS ZEROS "\""
#define SEEN  "\"seen\":\"2026-06-07T08:09:10Z\""

static struct finding_reader reader;

static enum err part_open(struct bytes text) {
    static struct item item;
    item.type = bytes_of_text(FINDING_PART_TYPE);
    item.text = text;
    return finding_reader_open(&reader, &item);
}

static bool same(const struct finding *one, const struct finding *other) {
    struct buf first = {0}, second = {0};
    finding_essence(&first, one);
    finding_essence(&second, other);
    const bool equal = bytes_equal(bytes_of_buf(&first), bytes_of_buf(&second));
    buf_free(&first);
    buf_free(&second);
    return equal;
}

static void test_rows_with_different_columns_are_read_back(void **state) {
    const struct finding_column cells[] = {{bytes_of_text("banner"), bytes_of_text("\"]}\n\xc3\xa4")},
                                           {bytes_of_text("tag"), bytes_of_text("ssl")},
                                           {bytes_of_text("extra.os"), bytes_of_text("ssl")},
                                           {bytes_of_text("banner"), bytes_of_text("220")}};
    struct finding rows[4];
    struct finding_draft draft = {0};
    struct buf text = {0};
    uint8_t address[ADDRESS_IPV6_BYTES];
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        rows[i] = (struct finding){.seen_ms = 1780000000123, .asn = UINT32_MAX, .port = 65535, .type = &finding_types[3]};
        finding_place(&rows[i], address, bytes_of_text("2001:db8::7"), bytes_of_text("AT"));
        rows[i].columns = cells + i % 3;
        rows[i].column_count = i == 3 ? 0 : 2;
        assert_true(finding_draft_add(&draft, &rows[i]));
    }
    finding_draft_finish(&draft, bytes_of_text(HEAD "}"), &text);
    assert_int_equal(part_open(bytes_of_buf(&text)), OK);
    assert_int_equal(reader.count, 4);
    for (size_t i = 0; i < 4; i++) {
        struct finding read;
        assert_true(finding_reader_row(&reader, i, &read));
        for (size_t k = 0; k < 4; k++) assert_int_equal(same(&read, &rows[k]), i == k);
    }
    size_t taken = 0;
    while (finding_draft_add(&draft, &rows[0])) taken++;
    assert_int_equal(taken, FINDINGS_ROWS_MAX);
    finding_draft_free(&draft);
    finding_reader_free(&reader);
    buf_free(&text);
}

static void test_malformed_parts_are_refused(void **state) {
    static const char *const parts[] = {
        "[]", "{\"rows\":[{}]}", HEAD "}", HEAD ",\"rows\":[]}", HEAD ",\"rows\":[7]}", HEAD ",\"rows\":{\"a\":{}}}"};
    static const char *const rows[] = {"\"address\":\"192.0.2.1\"",
                                       SEEN,
                                       SEEN ",\"address\":\"192.0.2.256\"",
                                       SEEN ",\"name\":\"UPPER.example\"",
                                       SEEN ",\"account\":\"kim\",\"country\":\"=1\"",
                                       SEEN ",\"account\":\"kim\",\"cells\":[\"one\",\"more than columns\"]",
                                       SEEN ",\"account\":\"kim\",\"cells\":[7]"};
    char text[400];
    struct finding row;
    (void)state;
    for (size_t i = 0; i < countof(parts); i++) assert_int_equal(part_open(bytes_of_text(parts[i])), ERR_FORMAT);
    for (size_t i = 0; i < countof(rows); i++) {
        snprintf(text, sizeof text, HEAD ",\"columns\":[\"tag\"],\"rows\":[{%s}]}", rows[i]);
        assert_int_equal(part_open(bytes_of_text(text)), OK);
        if (finding_reader_row(&reader, 0, &row)) fail_msg("%s", rows[i]);
    }
    assert_int_equal(part_open(bytes_of_text(HEAD ",\"rows\":[{" SEEN ",\"account\":\"kim\",\"type\":\"new\",\"port\":65536}]}")),
                     OK);
    assert_true(finding_reader_row(&reader, 0, &row));
    assert_true(row.type == finding_type_undetermined() && row.port == 0);
    finding_reader_free(&reader);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_rows_with_different_columns_are_read_back),
                                       cmocka_unit_test(test_malformed_parts_are_refused)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
