#include "gossip/records/card.h"
#include "gossip/records/wire.h"
#include "node/formats/explain/explain_file.h"
#include "tests/unit/support/fixture_gossip.h"

#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <cmocka.h>

static struct buf lines;

/* Explains the file; returns the problem, or null. */
static const char *problem_of(const char *kind, struct bytes file) {
    static struct explain explain;
    buf_clear(&lines);
    explain = (struct explain){.out = &lines};
    bool good = explain_file(&explain, kind, file);
    assert_int_equal(good, !explain.wrong);
    return good ? NULL : explain.problem;
}

static bool hex_file(struct buf *out, const char *path) {
    FILE *file = fopen(path, "r");
    char line[1025]; /* an even number of digits at a time */
    buf_clear(out);
    while (file && fgets(line, sizeof line, file)) {
        size_t size = strcspn(line, "\n") / 2;
        uint8_t *bytes = buf_grow(out, size);
        if (!bytes || !hex_decode(bytes, size, bytes_of(line, 2 * size))) break;
    }
    return file && fclose(file) == 0 && out->size > 0;
}

/* For every link message, intact and with any byte changed, `comity decode` and the real decoder agree on whether it is valid. */
static void test_messages(void **state) {
    (void)state;
    glob_t found;
    struct buf bytes = {0};
    struct message message;
    assert_int_equal(glob("tests/golden/wire/*.ok", 0, NULL, &found), 0);
    assert_true(found.gl_pathc > 20);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        assert_true(hex_file(&bytes, found.gl_pathv[i]));
        assert_null(problem_of(NULL, bytes_of_buf(&bytes)));
        size_t size = bytes.size < 400 ? bytes.size : 400;
        for (size_t at = 0; at < size; at++) {
            const uint8_t was = bytes.data[at];
            for (unsigned bit = 0; bit < 8; bit += 3) {
                bytes.data[at] = (uint8_t)(was ^ 1u << bit);
                enum err err = wire_decode(&message, bytes_of_buf(&bytes));
                const char *problem = problem_of("message", bytes_of_buf(&bytes));
                if (message.kind == MESSAGE_UNKNOWN && err == OK) continue;
                if ((err == OK) != (problem == NULL))
                    fail_msg("%s, byte %zu: %s, but %s", found.gl_pathv[i], at, err_name(err),
                             problem ? problem : "nothing is wrong");
            }
            bytes.data[at] = was;
        }
    }
    globfree(&found);
    buf_free(&bytes);
}

/* A card is read to its last record. In a damaged card, the first invalid field is named. */
static void test_card(void **state) {
    (void)state;
    struct buf chain = {0}, entry = {0}, card = {0};
    struct agency agency;
    fixture_agency(&chain, &agency, 100);
    fixture_entry_prekey(&entry, &agency, 100, 1, FIXTURE_NOW_MS);
    assert_int_equal(card_write(&card, bytes_of_buf(&chain), bytes_of_buf(&entry)), OK);
    assert_null(problem_of(NULL, bytes_of_buf(&card)));
    buf_put_u8(&lines, 0);
    assert_non_null(strstr((const char *)lines.data, "PREKEY.created_ms"));
    assert_non_null(strstr((const char *)lines.data, "NODE.not_after_ms"));
    static const struct {
        size_t at;
        const char *field;
    } cases[] = {{8, "card.version"},    {9, "card.chain"},       {15, "record[0].version"},
                 {16, "record[0].kind"}, {17, "record[0].suite"}, {60, "chain"}};
    for (size_t i = 0; i < countof(cases); i++) {
        card.data[cases[i].at] ^= 0x40;
        const char *problem = problem_of("card", bytes_of_buf(&card));
        if (!problem || !strstr(problem, cases[i].field))
            fail_msg("%s: %s", cases[i].field, problem ? problem : "nothing is wrong");
        card.data[cases[i].at] ^= 0x40;
    }
    for (size_t size = 0; size < card.size; size++) assert_non_null(problem_of("card", bytes_of(card.data, size)));
    buf_free(&chain);
    buf_free(&entry);
    buf_free(&card);
}

static int lines_free(void **state) {
    (void)state;
    buf_free(&lines);
    return 0;
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_messages), cmocka_unit_test(test_card)};
    return cmocka_run_group_tests(tests, NULL, lines_free);
}
