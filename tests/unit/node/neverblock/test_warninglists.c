/* warninglists: MISP's lists match as in MISP, the public suffix list also protects the parents of suffixes, and partners stay
   listed for a while. */
#include "node/formats/values/observable.h"
#include "node/neverblock/misplist.h"
#include "node/neverblock/partners.h"
#include "node/neverblock/suffixes.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "node/base/dir.h"

#define SHARED "../shared/data/misp/warninglists"

static struct lists_verdict judge(const struct lists *lists, const char *text) {
    struct arena arena = {0};
    struct observable value;
    const char *reason = "";
    if (observable_of_list(&value, bytes_of_text(text), &arena, &reason) != OK) fail_msg("%s: %s", text, reason);
    struct lists_verdict verdict = lists_explain(lists, value);
    arena_free(&arena);
    return verdict;
}

static struct lists *read_back(struct lists_writer *writer) {
    struct lists *lists = NULL;
    assert_int_equal(lists_write_end(writer), OK);
    assert_int_equal(lists_read(&lists, bytes_of_buf(&writer->out)), OK);
    buf_free(&writer->out);
    return lists;
}

static void types(void **state) {
    static const struct {
        const char *json, *value;
        enum lists_word refuse, flag; /* the verdict if the list is enabled to refuse, or to flag */
    } cases[] = {
        {"{\"list\":[\"Sync.vendor.test\",\"AAA\"],\"type\":\"string\"}", "sync.vendor.test", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":[\"sync.vendor.test\"],\"type\":\"string\"}", "a.sync.vendor.test", LISTS_FREE, LISTS_FREE},
        {"{\"list\":[\".vendor.test\"],\"type\":\"hostname\"}", "vendor.test", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":[\".vendor.test\"],\"type\":\"hostname\"}", "deep.sync.vendor.test", LISTS_FLAGGED, LISTS_FLAGGED},
        {"{\"list\":[\"vendor.test\"],\"type\":\"hostname\"}", "evilvendor.test", LISTS_FREE, LISTS_FREE},
        {"{\"list\":{\"203.0.113.0/25\":\"office\"},\"type\":\"cidr\"}", "203.0.113.9", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":{\"203.0.113.0/25\":\"office\"},\"type\":\"cidr\"}", "203.0.113.129", LISTS_FREE, LISTS_FREE},
        {"{\"list\":[\"sandbox.test\"],\"type\":\"substring\"}", "x.sandbox.test.example", LISTS_FLAGGED, LISTS_FLAGGED},
        {"{\"list\":[\"sandbox.test\"],\"type\":\"substring\"}", "sandbox.test", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":[\"/^(mx|ns)\\\\d+\\\\.mail\\\\.test$/i\"],\"type\":\"regex\"}", "ns12.mail.test", LISTS_STOPPED,
         LISTS_FLAGGED},
        {"{\"list\":[\"/^(mx|ns)\\\\d+\\\\.mail\\\\.test$/i\"],\"type\":\"regex\"}", "ns.mail.test", LISTS_FREE, LISTS_FREE},
        {"{\"list\":[\"one.test\"]}", "one.test", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":[\"one.test\"],\"matching_attributes\":[\"url\",\"domain\"]}", "one.test", LISTS_STOPPED, LISTS_FLAGGED},
        {"{\"list\":[\"one.test\"],\"matching_attributes\":[\"email-src\",\"domain|ip\"]}", "one.test", LISTS_FREE, LISTS_FREE},
        {"{\"list\":[\"192.0.2.7\"],\"type\":\"cidr\",\"matching_attributes\":[\"ip-dst\"]}", "192.0.2.0/24", LISTS_STOPPED,
         LISTS_FLAGGED},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++)
        for (int refuses = 0; refuses < 2; refuses++) {
            struct lists_writer writer = {0};
            struct misplist_result result;
            assert_int_equal(misplist_write(&writer, bytes_of_text(cases[i].json), "x/list.json", "x", refuses, &result), OK);
            struct lists *lists = read_back(&writer);
            enum lists_word word = judge(lists, cases[i].value).word;
            if (word != (refuses ? cases[i].refuse : cases[i].flag)) fail_msg("%s, %s: %d", cases[i].json, cases[i].value, word);
            lists_free(lists);
        }
}

/* Each mistake is reported with its position, and does not affect the other lists. */
static void mistakes(void **state) {
    static const struct {
        const char *json, *problem;
        enum err err;
    } cases[] = {
        {"{\"list\":[\"a.test\"\n,\n}", "x/list.json:3: ", ERR_SYNTAX},
        {"[]", "has no \"list\"", ERR_SYNTAX},
        {"{\"list\":[],\"type\":\"fuzzy\"}", "its type is not one of", ERR_SYNTAX},
        {"{\"list\":[\"10.0.0.0/8\",\n\"10.0.0.0/99\"],\"type\":\"cidr\"}", "x/list.json:2: \"10.0.0.0/99\"", OK},
        {"{\"list\":[\"/(?=a)b/\"],\"type\":\"regex\"}", "look-around", OK},
        {"{\"list\":[\"/(a/\"],\"type\":\"regex\"}", "invalid regular expression", OK},
        {"{\"list\":[\"ab\"],\"type\":\"substring\"}", "4 to 255", OK},
    };
    (void)state;
    for (size_t i = 0; i < countof(cases); i++) {
        struct lists_writer writer = {0};
        struct misplist_result result;
        enum err err = misplist_write(&writer, bytes_of_text(cases[i].json), "x/list.json", "x", true, &result);
        if (err != cases[i].err || !strstr(result.problem, cases[i].problem)) fail_msg("%s: %s", cases[i].json, result.problem);
        lists_free(read_back(&writer));
    }
}

/* All 125 real warninglists are understood, and each is cheap to query. */
static void real_lists(void **state) {
    DIR *folder = opendir(SHARED);
    struct lists_writer writer = {0};
    size_t count = 0;
    (void)state;
    if (!folder) {
        print_message("skipped: no " SHARED "\n");
        skip();
    }
    for (struct dirent *entry; (entry = readdir(folder));) {
        char path[512];
        struct buf json = {0};
        struct misplist_result result;
        snprintf(path, sizeof path, SHARED "/%.200s/list.json", entry->d_name);
        if (entry->d_name[0] == '.' || dir_read_path(&json, path, MISPLIST_BYTES_MAX) != OK) continue;
        assert_int_equal(misplist_write(&writer, bytes_of_buf(&json), path, entry->d_name, false, &result), OK);
        if (result.refused > 0) fail_msg("%s", result.problem);
        buf_free(&json);
        count++;
    }
    closedir(folder);
    assert_true(count > 100);
    struct lists *lists = read_back(&writer);
    assert_int_equal(judge(lists, "17.1.2.3").word, LISTS_FLAGGED);
    assert_int_equal(judge(lists, "nobody-knows-this-one.test").word, LISTS_FREE);
    lists_free(lists);
}

static void suffix_list(void **state) {
    struct lists_writer writer = {0};
    struct buf text = {0};
    buf_put_text(&text,
                 "// VERSION: 2031-04-05_06-07-08_UTC\ntest\nco.test\nshop.pages.host.test\n*.cloud.test\n!www.cloud.test\n");
    for (int i = 0; i < 200; i++) buf_put_format(&text, "s%d\n", i);
    (void)state;
    assert_int_equal(suffixes_write(&writer, bytes_of_buf(&text), "2030-01-01"), OK);
    struct lists *lists = read_back(&writer);
    assert_string_equal(lists_about(lists, 0)->date, "2031-04-05");
    assert_string_equal(judge(lists, "co.test").list, "public-suffixes");
    assert_string_equal(judge(lists, "pages.host.test").list, "above-public-suffixes");
    assert_string_equal(judge(lists, "host.test").list, "above-public-suffixes");
    assert_string_equal(judge(lists, "cloud.test").list, "above-public-suffixes");
    assert_int_equal(judge(lists, "a.shop.pages.host.test").word, LISTS_FREE);
    /* Export formats omit and count public suffixes themselves. */
    assert_int_equal(lists_judge(lists, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("co.test")}).word, LISTS_FREE);
    lists_free(lists);
    writer = (struct lists_writer){0};
    assert_int_equal(suffixes_write(&writer, bytes_of_text("<html>not found</html>"), NULL), ERR_FORMAT);
    buf_free(&writer.out);
    buf_free(&text);
}

/* A partner's link goes up and down; its address stays on the list for a week after the last time. */
static void partner_addresses(void **state) {
    struct partners partners = {0}, again = {0};
    struct buf kept = {0};
    uint64_t day_ms = 24ull * 3600 * 1000, now_ms = 100 * day_ms;
    (void)state;
    assert_true(partners_note(&partners, "tcp://mesh.partner.test:7447", now_ms));
    assert_true(partners_note(&partners, "tcp://[2001:db8::5]:7447", now_ms));
    assert_true(partners_note(&partners, "[::ffff:203.0.113.8]:51234", now_ms));
    assert_false(partners_note(&partners, "tcp://mesh.partner.test:7448", now_ms + 5 * day_ms));
    assert_false(partners_note(&partners, "localhost", now_ms));
    assert_int_equal(partners_finish(&partners), OK);
    assert_int_equal(judge(partners.lists, "mesh.partner.test").word, LISTS_STOPPED);
    assert_int_equal(judge(partners.lists, "2001:db8::/48").word, LISTS_STOPPED);
    assert_int_equal(judge(partners.lists, "203.0.113.8").word, LISTS_STOPPED);
    assert_int_equal(judge(partners.lists, "partner.test").word, LISTS_STOPPED);
    assert_int_equal(judge(partners.lists, "other.partner.test").word, LISTS_FREE);
    partners_write(&kept, &partners);
    assert_int_equal(partners_read(&again, bytes_of_buf(&kept)), OK);
    partners_expire(&again, now_ms + 8 * day_ms, NULL, NULL);
    assert_int_equal(partners_finish(&again), OK);
    assert_int_equal(judge(again.lists, "203.0.113.8").word, LISTS_FREE);
    assert_int_equal(judge(again.lists, "mesh.partner.test").word, LISTS_STOPPED);
    kept.size--;
    assert_int_equal(partners_read(&again, bytes_of_buf(&kept)), ERR_CORRUPT);
    buf_free(&kept);
    partners_free(&partners);
    partners_free(&again);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(types), cmocka_unit_test(mistakes), cmocka_unit_test(real_lists),
                                       cmocka_unit_test(suffix_list), cmocka_unit_test(partner_addresses)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
