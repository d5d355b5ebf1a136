/* An object's standing follows from the set of its facts, in whatever order they came. */
#include "node/engine/holdings/objects/standing.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define FACTS_MAX 4
#define NONE      0

/* Versions are told apart by `index`, which is never 0. */
#define VERSION(name, modified, written, node, block, ...)                                                                         \
    { .modified_ms = (modified), .written_ms = (written), .node_id = {node}, .seq = (block), .index = (name), __VA_ARGS__ }
#define GREEN .tlp = TLP_GREEN
#define AMBER .tlp = TLP_AMBER

struct story {
    const char *name;
    struct version versions[FACTS_MAX];
    struct end ends[FACTS_MAX];
    uint32_t current;
};

static const struct story STORIES[] = {
    {"the latest date counts", {VERSION(1, 10, 300, 1, 3, GREEN), VERSION(2, 20, 100, 2, 1, GREEN)}, {{0}}, 2},
    {"a label is lowered under the same date", {VERSION(1, 10, 100, 1, 1, AMBER), VERSION(2, 10, 200, 2, 1, GREEN)}, {{0}}, 2},
    {"a clock that went back does not reorder a log",
     {VERSION(1, 10, 300, 1, 1, AMBER), VERSION(2, 10, 100, 1, 2, GREEN), VERSION(3, 10, 200, 2, 1, GREEN)},
     {{0}},
     3},
    {"the stricter of two that cannot be ordered", {VERSION(1, 10, 100, 1, 1, AMBER), VERSION(2, 10, 100, 2, 1, GREEN)}, {{0}}, 1},
    {"the author's own before one that was passed on",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 10, 200, 1, 2, GREEN, .passed_on = true)},
     {{0}},
     1},
    {"a recall covers all older versions",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 20, 200, 2, 1, GREEN)},
     {{END_RECALLED, 20, END_ALL, 300, 0, TLP_NONE}},
     NONE},
    {"narrowing leaves the newest",
     {VERSION(1, 10, 100, 2, 1, GREEN), VERSION(2, 20, 200, 1, 1, GREEN), VERSION(3, 30, 300, 1, 2, AMBER)},
     {{END_RECALLED, 20, END_ALL, 400, 0, TLP_NONE}, {END_RECALLED, 10, END_ALL, 500, 0, TLP_NONE}},
     3},
    {"an erased version does not return when it is sent again",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 10, 900, 1, 9, GREEN)},
     {{END_ERASED, 10, END_ALL, END_ALL, 0, TLP_NONE}},
     NONE},
    {"a later version of an erased object is new data",
     {VERSION(1, 11, 900, 1, 9, GREEN)},
     {{END_ERASED, 10, END_ALL, END_ALL, 0, TLP_NONE}},
     1},
    {"an expired version is published again with a later end",
     {VERSION(1, 5, 50, 1, 1, GREEN), VERSION(2, 10, 150, 1, 3, GREEN)},
     {{END_EXPIRED, 10, 100, 200, 0, TLP_NONE}},
     2},
    {"--again brings back the one that was asked for",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 20, 200, 2, 1, GREEN), VERSION(3, 10, 400, 1, 5, GREEN)},
     {{END_RECALLED, 20, END_ALL, 300, 0, TLP_NONE}, {END_AGAIN, 0, 400, 401, 0, TLP_NONE}},
     3},
    {"--again at a node whose clock is behind",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 10, 250, 2, 1, GREEN)},
     {{END_RECALLED, 10, END_ALL, 300, 0, TLP_NONE}, {END_AGAIN, 0, 250, 301, 0, TLP_NONE}},
     2},
    {"a recall after --again",
     {VERSION(1, 10, 400, 1, 5, GREEN)},
     {{END_RECALLED, 20, END_ALL, 300, 0, TLP_NONE},
      {END_AGAIN, 0, 400, 401, 0, TLP_NONE},
      {END_RECALLED, 10, END_ALL, 500, 0, TLP_NONE}},
     NONE},
    {"the newest version was recalled", {VERSION(1, 10, 100, 1, 1, GREEN)}, {{END_IMPLIED, 19, END_ALL, 300, 0, TLP_NONE}}, NONE},
    {"an end spares one label, of its own date alone",
     {VERSION(1, 10, 100, 1, 1, GREEN), VERSION(2, 20, 150, 1, 2, GREEN), VERSION(3, 20, 200, 1, 3, AMBER)},
     {{END_IMPLIED, 20, 250, 300, 0, TLP_GREEN}},
     2},
    {"an earlier date is not spared", {VERSION(1, 10, 100, 1, 1, GREEN)}, {{END_IMPLIED, 20, 250, 300, 0, TLP_GREEN}}, NONE},
    {"it was deleted alone",
     {VERSION(1, 10, 100, 1, 1, GREEN)},
     {{END_IMPLIED, 19, END_ALL, 300, 0, TLP_NONE}, {END_ALONE, 0, 0, 300, 0, TLP_NONE}},
     1},
    {"another was recalled after that",
     {VERSION(1, 10, 100, 1, 1, GREEN)},
     {{END_IMPLIED, 19, END_ALL, 300, 0, TLP_NONE},
      {END_ALONE, 0, 0, 300, 0, TLP_NONE},
      {END_IMPLIED, 29, END_ALL, 500, 0, TLP_NONE}},
     NONE},
};

static size_t factorial(size_t n) { return n < 2 ? 1 : n * factorial(n - 1); }

/* Writes the permutation with this number. */
static void permute(void *out, const void *list, size_t count, size_t size, size_t number) {
    bool taken[FACTS_MAX] = {0};
    for (size_t i = 0; i < count; i++) {
        size_t at = 0;
        for (size_t skip = number % (count - i); taken[at] || skip > 0; at++) skip -= !taken[at];
        number /= count - i;
        taken[at] = true;
        memcpy((char *)out + i * size, (const char *)list + at * size, size);
    }
}

static void test_every_order(void **state) {
    (void)state;
    for (const struct story *story = STORIES; story < STORIES + countof(STORIES); story++) {
        struct version versions[FACTS_MAX];
        struct end ends[FACTS_MAX];
        size_t count = 0, end_count = 0;
        while (count < FACTS_MAX && story->versions[count].index != 0) count++;
        while (end_count < FACTS_MAX && story->ends[end_count].kind != 0) end_count++;
        for (size_t order = 0; order < factorial(count) * factorial(end_count); order++) {
            permute(versions, story->versions, count, sizeof *versions, order % factorial(count));
            permute(ends, story->ends, end_count, sizeof *ends, order / factorial(count));
            const size_t current = standing_current((struct ends){ends, end_count, OK}, versions, count);
            if ((current == SIZE_MAX ? NONE : versions[current].index) != story->current)
                fail_msg("%s, order %zu", story->name, order);
        }
    }
}

/* A node that had not heard of a recall published the old file: readers show it, and that node takes it back. */
static void test_author_removes_more(void **state) {
    (void)state;
    const struct version late = VERSION(1, 10, 400, 2, 7, GREEN);
    const struct end list[] = {{END_RECALLED, 10, END_ALL, 300, 0, TLP_NONE}, {END_AGAIN, 0, 400, 401, 0, TLP_NONE}};
    assert_false(standing_ended((struct ends){list, 1, OK}, &late));
    assert_null(standing_removal((struct ends){list, 1, OK}, &late, false));
    assert_ptr_equal(standing_removal((struct ends){list, 1, OK}, &late, true), list);
    assert_null(standing_removal((struct ends){list, 2, OK}, &late, true));
    assert_null(standing_removal((struct ends){&(struct end){END_DROPPED, 10, END_ALL, 300, 0, TLP_NONE}, 1, OK}, &late, true));
    assert_null(standing_removal((struct ends){&(struct end){END_IMPLIED, 10, END_ALL, 500, 0, TLP_NONE}, 1, OK}, &late, true));
}

static void test_an_unseen_version_is_due_its_end(void **state) {
    (void)state;
    const struct version unseen = VERSION(1, 20, 200, 2, 7, GREEN), later = VERSION(1, 30, 300, 2, 8, GREEN);
    struct end list[] = {{END_RECALLED, 10, END_ALL, 300, 0, TLP_NONE},
                         {END_UNSEEN, 0, 0, 300, 0, TLP_NONE},
                         {END_RECALLED, 20, END_ALL, 400, 0, TLP_NONE}};
    assert_int_equal(standing_due((struct ends){list, 1, OK}, &unseen), 0);
    assert_int_equal(standing_due((struct ends){list, 2, OK}, &unseen), END_RECALLED);
    assert_int_equal(standing_due((struct ends){list, 2, OK}, &later), 0);
    assert_int_equal(standing_due((struct ends){list, 3, OK}, &unseen), 0);
    list[0].kind = END_ERASED;
    assert_int_equal(standing_due((struct ends){list, 2, OK}, &unseen), END_ERASED);
    list[2] = (struct end){END_AGAIN, 0, 400, 400, 0, TLP_NONE};
    assert_int_equal(standing_due((struct ends){list, 3, OK}, &unseen), 0);
}

static struct end end_number(unsigned number) {
    const enum end_kind kind = END_RECALLED + number % 7;
    const unsigned rest = number / 7;
    return (struct end){kind, 1 + rest % 2, rest / 2 % 2 ? END_ALL : 1, 2 + rest / 4 % 2, 0, rest / 8 ? TLP_GREEN : TLP_NONE};
}

/* The table of ends drops an end that another includes. With any third fact, that changes nothing for any version. */
static void test_included_ends_are_idle(void **state) {
    enum { ENDS = 7 * 16 };
    (void)state;
    for (unsigned number = 0; number < ENDS * ENDS * ENDS; number++) {
        const struct end list[] = {end_number(number % ENDS), end_number(number / ENDS % ENDS), end_number(number / ENDS / ENDS)};
        if (!standing_includes(&list[1], &list[2])) continue;
        for (unsigned i = 0; i < 24; i++) {
            const struct version version = {.modified_ms = i % 3, .written_ms = i / 3 % 4, .tlp = i / 12 ? TLP_GREEN : TLP_AMBER};
            const struct ends all = {list, 3, OK}, fewer = {list, 2, OK};
            assert_int_equal(standing_ended(all, &version), standing_ended(fewer, &version));
            assert_int_equal(!standing_removal(all, &version, true), !standing_removal(fewer, &version, true));
        }
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_every_order),
        cmocka_unit_test(test_author_removes_more),
        cmocka_unit_test(test_an_unseen_version_is_due_its_end),
        cmocka_unit_test(test_included_ends_are_idle),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
