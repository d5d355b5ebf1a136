/* A pack gives back what was put into it, and a sibling's malformed one no more than its sound beginning. */
#include "node/engine/base/memory/fact_pack.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static enum err line_put(void *out, const struct memory_fact *member) {
    const struct bytes texts[] = {member->key, member->value, member->hint};
    for (size_t i = 0; i < 3; i++) {
        buf_put(out, texts[i]);
        buf_put_u8(out, i < 2 ? '|' : ' ');
    }
    return OK;
}

static const char *members_of(struct bytes value, struct bytes hint) {
    static char text[32768];
    SCOPED struct buf out = {0};
    assert_int_equal(fact_pack_each(&(struct memory_fact){.kind = FACT_PACK, .value = value, .hint = hint}, line_put, &out), OK);
    buf_put_u8(&out, 0);
    snprintf(text, sizeof text, "%s", (const char *)out.data);
    return text;
}

static enum err add(struct fact_pack *pack, uint8_t kind, const char *key, const char *value, const char *hint) {
    return fact_pack_add(pack, &(struct memory_fact){kind, bytes_of_text(key), bytes_of_text(value), 0, bytes_of_text(hint)});
}

static void test_members_come_back(void **state) {
    static const char *const rows[][3] = {
        {"aaa", "one", "hint 1."}, {"aa", "one", ""}, {"aaaa", "", "hint 3."}, {"aba", "x", "hint 4."}};
    struct fact_pack pack = {0};
    (void)state;
    for (size_t i = 0; i < 4; i++) assert_int_equal(add(&pack, MEMORY_END, rows[i][0], rows[i][1], rows[i][2]), OK);
    assert_int_equal(add(&pack, FACT_RECALLED_OBJECT, "k", "v", ""), ERR_FULL);
    assert_string_equal(members_of(bytes_of_buf(&pack.value), bytes_of_buf(&pack.hint)),
                        "aaa|one|hint 1. aa|one| aaaa||hint 3. aba|x|hint 4. ");
    assert_string_equal(members_of(bytes_of_buf(&pack.value), bytes_of(NULL, 0)), "aaa|one| aa|one| aaaa|| aba|x| ");
    fact_pack_free(&pack);
}

static void test_a_full_pack_stays_as_it_was(void **state) {
    struct fact_pack pack = {0};
    char key[16];
    size_t count = 0, found = 0;
    (void)state;
    do snprintf(key, sizeof key, "%zu", count++);
    while (add(&pack, MEMORY_END, key, "the same long value in each of them", "") == OK);
    assert_in_range(pack.value.size, MEMORY_VALUE_BYTES_MAX - 16, MEMORY_VALUE_BYTES_MAX);
    for (const char *at = members_of(bytes_of_buf(&pack.value), bytes_of_buf(&pack.hint)); (at = strstr(at, "them|")); at++)
        found++;
    assert_int_equal(found, count - 1);
    assert_true(found > 150);
    fact_pack_free(&pack);
}

#define FIRST "\x93\0\0\xc4\1k\x93\0\0\xc4\1v"
#define ROW(bytes, members)                                                                                                        \
    { bytes, sizeof(bytes) - 1, members }

static void test_malformed_packs(void **state) {
    static const struct {
        const char *bytes;
        size_t size;
        const char *members;
    } rows[] = {
        ROW("", ""),
        ROW("\1" FIRST, "k|v| "),
        ROW("\5" FIRST, ""),                                     /* a pack of packs */
        ROW("\x3b" FIRST, ""),                                   /* of a kind that is never packed */
        ROW("\1" FIRST "\x93\1\0\xc4\0", "k|v| "),               /* a key without a value */
        ROW("\1" FIRST "\x93\1\1\xc4\0\x93\1\0\xc4\0", "k|v| "), /* more of the last key than it has */
        ROW("\1\x93\0\0\xc4\x19"
            "a key of more than 24 b.."
            "\x93\0\0\xc4\0",
            ""),
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        assert_string_equal(members_of(bytes_of(rows[i].bytes, rows[i].size), bytes_of_text("\xff")), rows[i].members);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_members_come_back), cmocka_unit_test(test_a_full_pack_stays_as_it_was),
                                       cmocka_unit_test(test_malformed_packs)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
