/* neverblock: which values are stopped, flagged or free, by the rules in the manual. */
#include "node/formats/values/observable.h"
#include "node/neverblock/front_ends.h"
#include "node/neverblock/shipped.h"
#include "node/neverblock/textlist.h"
#include "node/base/dir.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const char own_file[] = "# list: house\n"
                               "# date: 2026-02-03\n"
                               "portal.house.test\n"
                               "198.51.100.64/28 # the DMZ\n"
                               "*.inner.test\n"
                               "2001:db8:7::53\n"
                               "block anyway cdn.house.test\n"
                               "cdn.house.test\n"
                               "block anyway: 198.51.100.66\n";

static struct lists *lists_of(const char *text, struct textlist_result *result) {
    const struct textlist_options options = {.file = "house.txt", .list = "house", .exceptions = true};
    struct lists_writer writer = {0};
    struct lists *lists = NULL;
    SCOPED struct buf notes = {0};
    shipped_write(&writer, true);
    front_ends_write(&writer, nullptr, &notes);
    assert_int_equal(notes.size, 0);
    textlist_write(&writer, bytes_of_text(text), &options, result);
    assert_int_equal(lists_write_end(&writer), OK);
    assert_int_equal(lists_read(&lists, bytes_of_buf(&writer.out)), OK);
    buf_free(&writer.out);
    return lists;
}

static struct lists_verdict judge(const struct lists *lists, const char *text) {
    struct arena arena = {0};
    struct observable value;
    const char *reason = "";
    if (observable_of_list(&value, bytes_of_text(text), &arena, &reason) != OK) fail_msg("%s: %s", text, reason);
    struct lists_verdict verdict = lists_judge(lists, value);
    arena_free(&arena);
    return verdict;
}

static void rules(void **state) {
    static const struct {
        const char *value;
        enum lists_word word;
        const char *list;
    } cases[] = {
        {"portal.house.test", LISTS_STOPPED, "house"},
        {"PORTAL.House.test.", LISTS_STOPPED, "house"},
        {"www.portal.house.test", LISTS_STOPPED, "house"},
        {"evil.portal.house.test", LISTS_FREE, ""},
        {"house.test", LISTS_STOPPED, "parents-of-house"},
        {"other.house.test", LISTS_FREE, ""},
        {"http://house.test/", LISTS_FREE, ""},
        {"http://portal.house.test", LISTS_STOPPED, "house"},
        {"http://u@portal.house.test/#x", LISTS_STOPPED, "house"},
        {"http://portal.house.test:81/", LISTS_FREE, ""},
        {"http://198.51.100.66/", LISTS_FREE, ""},
        {"http://a.b.inner.test/x", LISTS_FREE, ""},
        {"http://localhost:81/x", LISTS_STOPPED, "never-public"},
        {"http://portal.house.test/x", LISTS_FREE, ""},
        {"a.b.inner.test", LISTS_STOPPED, "house"},
        {"inner.test", LISTS_STOPPED, "house"},
        {"dinner.test", LISTS_FREE, ""},
        {"198.51.100.70", LISTS_STOPPED, "house"},
        {"198.51.100.0/24", LISTS_STOPPED, "house"},
        {"198.51.100.80", LISTS_FREE, ""},
        {"198.51.100.66", LISTS_FREE, "house"},
        {"cdn.house.test", LISTS_FREE, "house"},
        {"2001:db8:7::/64", LISTS_STOPPED, "house"},
        {"2001:db8:7::54", LISTS_FREE, ""},
        {"9.9.9.11", LISTS_STOPPED, "public-resolvers"},
        {"9.9.9.0/24", LISTS_STOPPED, "public-resolvers"},
        {"9.9.9.12", LISTS_FREE, ""},
        {"::ffff:9.9.9.11", LISTS_STOPPED, "public-resolvers"},
        {"64:ff9b::909:90b", LISTS_STOPPED, "public-resolvers"},
        {"https://portal.house.test.:0443/a%/%2e./", LISTS_STOPPED, "house"},
        {"http://3325256774/", LISTS_STOPPED, "house"},
        {"tcp://portal.house.test:22", LISTS_STOPPED, "house"},
        {"tcp://198.51.100.66:22", LISTS_FREE, ""},
        {"185.199.110.153", LISTS_STOPPED, "shared-front-ends"},
        {"2606:50c0:8002::153", LISTS_STOPPED, "shared-front-ends"},
        {"140.82.113.3", LISTS_STOPPED, "shared-front-ends"},
        {"76.76.21.21", LISTS_STOPPED, "shared-front-ends"},
        {"172.67.1.2", LISTS_STOPPED, "shared-front-ends"},
        {"151.101.1.195", LISTS_STOPPED, "shared-front-ends"},
        {"13.224.9.9", LISTS_STOPPED, "shared-front-ends"},
        {"http://185.199.110.153/kit/", LISTS_FREE, ""},
        {"lure.github.io", LISTS_FREE, ""},
        {"104.208.1.1", LISTS_FREE, ""},  /* Azure, where GitHub also runs its customers' jobs */
        {"3.80.1.1", LISTS_FREE, ""},     /* EC2 */
        {"104.64.17.23", LISTS_FREE, ""}, /* Linode, within a range that Akamai announces */
        {"172.235.250.1", LISTS_FREE, ""},
        {"104.72.0.1", LISTS_STOPPED, "shared-platforms"},
        {"45.60.1.1", LISTS_STOPPED, "shared-platforms"},
        {"198.41.0.4", LISTS_STOPPED, "root-servers"},
        {"dc1.local", LISTS_STOPPED, "never-public"},
        {"7.1.168.192.in-addr.arpa", LISTS_STOPPED, "never-public"},
        {"evil.example", LISTS_FREE, ""},
        {"windowsupdate.com", LISTS_STOPPED, "infrastructure"},
        {"www.github.com", LISTS_STOPPED, "popular-names"},
        {"evil.github.com", LISTS_FREE, ""},
    };
    struct textlist_result result;
    struct lists *lists = lists_of(own_file, &result);
    (void)state;
    assert_string_equal(result.problem, "");
    for (size_t i = 0; i < countof(cases); i++) {
        struct lists_verdict verdict = judge(lists, cases[i].value);
        if (verdict.word != cases[i].word || strcmp(verdict.list, cases[i].list) != 0)
            fail_msg("%s: %d by \"%s\"", cases[i].value, verdict.word, verdict.list);
    }
    lists_free(lists);
}

/* Every line of the lists that are part of the program is understood. */
static void shipped(void **state) {
    const struct textlist_options options = {.file = "shipped", .list = "shipped"};
    const struct bytes texts[] = {shipped_popular(), shipped_well_known()};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct lists_writer writer = {0};
        struct textlist_result result;
        textlist_write(&writer, texts[i], &options, &result);
        assert_string_equal(result.problem, "");
        assert_true(result.taken >= (i == 0 ? 1000 : 500));
        buf_free(&writer.out);
    }
}

/* The example file behaves as its comments say. */
static void example(void **state) {
    struct textlist_result result;
    struct buf text = {0};
    (void)state;
    assert_int_equal(dir_read_path(&text, "deploy/examples/never-block.txt.example", 65536), OK);
    buf_put_u8(&text, 0);
    struct lists *lists = lists_of((const char *)text.data, &result);
    assert_string_equal(result.problem, "");
    assert_string_equal(judge(lists, "192.0.2.130").list, "our-services");
    assert_int_equal(judge(lists, "a.mail.ministry.example").word, LISTS_FREE);
    assert_int_equal(judge(lists, "wiki.intern.ministry.example").word, LISTS_STOPPED);
    assert_string_equal(judge(lists, "portal.payroll.example").list, "suppliers");
    assert_int_equal(judge(lists, "file-share.example").word, LISTS_FREE);
    lists_free(lists);
    buf_free(&text);
}

/* A mistake affects only its own line, and is reported with its position. */
static void mistakes(void **state) {
    static const struct {
        const char *text, *problem;
    } cases[] = {
        {"good.test\nhttp://bad.test/path\n", "house.txt:2: \"http://bad.test/path\": only names"},
        {"good.test\n\n300.1.1.1\n", "house.txt:3: "},
        {"block anyway *.tree.test\ngood.test\n", "house.txt:1: "},
        {"good.test\nd41d8cd98f00b204e9800998ecf8427e\n", "house.txt:2: "},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct textlist_result result;
        struct lists *lists = lists_of(cases[i].text, &result);
        if (result.refused != 1 || !strstr(result.problem, cases[i].problem)) fail_msg("%s: %s", cases[i].text, result.problem);
        assert_int_equal(judge(lists, "good.test").word, LISTS_STOPPED);
        lists_free(lists);
    }
}

/* The engine reads lists that another process wrote. Truncated or changed anywhere, they are refused or harmless. */
static void damaged(void **state) {
    struct lists_writer writer = {0};
    struct textlist_result result;
    const struct textlist_options options = {.file = "house.txt", .list = "house", .exceptions = true};
    struct lists *lists;
    unsigned seed = 20311;
    (void)state;
    textlist_write(&writer, bytes_of_text(own_file), &options, &result);
    assert_int_equal(lists_write_end(&writer), OK);
    for (size_t size = 0; size < writer.out.size; size++)
        assert_int_not_equal(lists_read(&lists, bytes_of(writer.out.data, size)), OK);
    for (int i = 0; i < 20000; i++) {
        seed = seed * 1103515245 + 12345;
        size_t at = (seed >> 8) % writer.out.size;
        uint8_t before = writer.out.data[at];
        writer.out.data[at] ^= (uint8_t)(1u << (seed >> 4) % 8);
        if (lists_read(&lists, bytes_of_buf(&writer.out)) == OK) (void)judge(lists, "a.b.portal.house.test");
        lists_free(lists);
        writer.out.data[at] = before;
    }
    buf_free(&writer.out);
}

static bool on_difference(void *context, struct observable value) {
    struct buf *out = context;
    observable_text(out, value);
    buf_put_u8(out, ' ');
    return true;
}

/* Finds the values whose verdict a newer list changes, so that consumers are reset only when needed. */
static void compared(void **state) {
    struct textlist_result result;
    struct buf out = {0};
    struct lists *before = lists_of("a.test\nb.test\n192.0.2.9\n", &result);
    struct lists *after = lists_of("b.test\n# a comment\nwww.c.test\n192.0.2.9\n2001:db8::9\n", &result);
    struct lists *wide = lists_of("b.test\n*.c.test\n", &result);
    (void)state;
    assert_true(lists_compare(before, before, on_difference, &out));
    assert_int_equal(out.size, 0);
    assert_true(lists_compare(before, after, on_difference, &out));
    buf_put_u8(&out, 0);
    assert_string_equal((const char *)out.data, "a.test c.test 2001:db8::9 ");
    assert_false(lists_compare(after, wide, on_difference, &out));
    assert_false(lists_compare(NULL, after, on_difference, &out));
    lists_free(before);
    lists_free(after);
    lists_free(wide);
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(rules),    cmocka_unit_test(shipped), cmocka_unit_test(example),
                                       cmocka_unit_test(mistakes), cmocka_unit_test(damaged), cmocka_unit_test(compared)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
