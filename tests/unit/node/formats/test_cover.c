/* The report that a title makes has the restrictions of its parts. */
#include "node/formats/cover.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define TEXT(text) bytes_of_text(text)

static struct buf encoded;
static struct marks got;
static enum tlp label;

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    (void)context;
    (void)place;
    label = item->tlp;
    buf_clear(&encoded);
    buf_put(&encoded, item->marks);
    return marks_decode(&got, bytes_of_buf(&encoded));
}

static void part_add(struct cover *cover, const char *id, enum tlp tlp, struct marks marks) {
    struct buf packed = {0};
    if (!marks_empty(&marks)) assert_int_equal(marks_write(&packed, &marks), OK);
    cover_add(cover, &(struct item){.type = TEXT("note"), .id = TEXT(id), .tlp = tlp, .marks = bytes_of_buf(&packed)});
    buf_free(&packed);
}

static void deliver(struct cover *cover) {
    const struct intake_options options = {.now_ms = 1700000000000, .accept = on_accept};
    assert_int_equal(cover_deliver(cover, &options, &(struct cover_words){.title = TEXT("T")}), OK);
    cover_free(cover);
}

static struct marks of_case(const char *name, uint64_t until_ms) {
    return (struct marks){.grades = {{TEXT("admiralty"), TEXT(name)}},
                          .grade_count = 1,
                          .legal_basis = TEXT(name),
                          .case_ref = TEXT(name),
                          .retain_until_ms = until_ms,
                          .personal = true};
}

static void test_strictest_of_what_went_out(void **state) {
    struct cover cover = {0};
    (void)state;
    part_add(&cover, "a", TLP_GREEN, of_case("A", 9000));
    part_add(&cover, "b", TLP_AMBER, of_case("B", 5000));
    part_add(&cover, "c", TLP_RED, (struct marks){.pap = PAP_RED, .retain_until_ms = 1000});
    part_add(&cover, "d", TLP_GREEN,
             (struct marks){.pap = PAP_AMBER, .handling = MARKS_H2, .levels = {{TEXT("EU"), TEXT("R")}}, .level_count = 1});
    cover_drop(&cover, TEXT("c"));
    deliver(&cover);
    assert_true(label == TLP_AMBER && got.pap == PAP_AMBER && got.retain_until_ms == 5000 && got.personal);
    assert_true(got.handling == MARKS_H2 && got.level_count == 1 && bytes_equal_text(got.legal_basis, "A"));
    assert_true(got.unknown.size == 0 && got.case_ref.size == 0 && got.grade_count == 0);
}

static void test_parts_that_it_cannot_name(void **state) {
    struct cover cover = {0};
    (void)state;
    for (unsigned i = 0; i < COVER_PARTS_MAX; i++) part_add(&cover, "a", TLP_GREEN, (struct marks){0});
    part_add(&cover, "b", TLP_RED, of_case("B", 5000));
    part_add(&cover, "c", TLP_GREEN, (struct marks){.pap = PAP_RED});
    deliver(&cover);
    assert_true(label == TLP_RED && got.pap == PAP_RED && got.retain_until_ms == 5000 && got.case_ref.size == 0);
}

static void test_restrictions_that_do_not_go_together(void **state) {
    struct cover cover = {0};
    (void)state;
    part_add(&cover, "a", TLP_GREEN, (struct marks){.handling = MARKS_H3, .handling_text = TEXT("ask first")});
    part_add(&cover, "b", TLP_GREEN, (struct marks){.handling = MARKS_H3, .handling_text = TEXT("not in court")});
    part_add(&cover, "c", TLP_GREEN, (struct marks){.pap = PAP_GREEN});
    deliver(&cover);
    assert_true(got.unknown.size > 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_strictest_of_what_went_out),
                                       cmocka_unit_test(test_parts_that_it_cannot_name),
                                       cmocka_unit_test(test_restrictions_that_do_not_go_together)};
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    buf_free(&encoded);
    return failed;
}
