/* What a command's table means: which arguments fit, which word stands for which verb, and which options belong to it. */
#include "node/cmd/cli/grammar.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static const struct command_form forms[] = {
    {"open", "NAME [FILE]", "[--note TEXT]", .means = "create change"},
    {"add", "NAME VALUE...", ""},
    {"status", "", "", .means = "list"},
    {"burn", "NAME", "", .marks = FORM_WEIGHTY, .means = "remove"},
    {"find", "NAME", "", .most = 3},
    {0},
};
static const struct command_option options[] = {
    {"note", "TEXT", "its purpose", "open, add"},
    {"note", "TEXT", "the reason", "burn"},
    {"quiet", NULL, "of files: print nothing"},
    {0},
};
static const struct command noun = {.name = "box", .forms = forms, .options = options};

static void arguments(void **state) {
    (void)state;
    static const struct {
        const char *verb;
        size_t count;
        bool fits;
        const char *last;
    } rows[] = {
        {"open", 1, true, "NAME"},    {"open", 2, true, "FILE"}, {"open", 3, false, ""}, {"add", 1, false, "NAME"},
        {"add", 9, true, "VALUE..."}, {"status", 1, false, ""},  {"find", 3, true, ""},  {"find", 4, false, ""},
    };
    char usage[GRAMMAR_TEXT_BYTES];
    for (size_t i = 0; i < countof(rows); i++) {
        const struct command_form *form = grammar_form(&noun, rows[i].verb);
        assert_int_equal(grammar_fits(form, rows[i].count), rows[i].fits);
        assert_true(bytes_equal_text(grammar_argument(form, rows[i].count - 1), rows[i].last));
    }
    assert_string_equal(grammar_usage(usage, &forms[0]), "open NAME [FILE] [--note TEXT]");
    assert_string_equal(grammar_usage(usage, &forms[2]), "status");
}

/* A form's own meaning wins over the general one, and a verb with a weight is only suggested. */
static void verbs(void **state) {
    (void)state;
    static const char *const rows[][3] = {
        /* typed, understood, suggested */
        {"add", "add", "add"},      {"create", "open", "open"},
        {"ls", "status", "status"}, {"burn", "burn", "burn"},
        {"remove", "", "burn"},     {"rm", "", "burn"},
        {"edit", "", "open"},       {"fnid", "", "find"},
        {"sing", "", ""},           {"", "", ""},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        const char *understood = grammar_verb(&noun, rows[i][0]), *suggested = grammar_verb_near(&noun, rows[i][0]);
        assert_string_equal(understood ? understood : "", rows[i][1]);
        assert_string_equal(suggested ? suggested : "", rows[i][2]);
    }
}

/* "ls" may be the value or the path that a released script gives. */
static void a_free_word_is_no_verb(void **state) {
    (void)state;
    static const struct command_form mixed[] = {{NULL, "VALUE", ""}, {"list", "", ""}, {0}};
    const struct command command = {.name = "look", .forms = mixed};
    assert_string_equal(grammar_verb(&command, "list"), "list");
    assert_null(grammar_verb(&command, "ls"));
}

static void options_of_verbs(void **state) {
    (void)state;
    char help[GRAMMAR_TEXT_BYTES];
    const struct command_option *note = grammar_option_next(&noun, NULL), *quiet = grammar_option_next(&noun, note);
    assert_string_equal(quiet->name, "quiet");
    assert_null(grammar_option_next(&noun, quiet));
    assert_true(grammar_option_of(note, "add") && grammar_option_of(note, "burn") && grammar_option_of(quiet, "find"));
    assert_false(grammar_option_of(note, "find"));
    assert_string_equal(grammar_option_help(help, note, NULL), "open, add: its purpose; burn: the reason");
    assert_string_equal(grammar_option_help(help, note, "burn"), "the reason");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(arguments),
        cmocka_unit_test(verbs),
        cmocka_unit_test(a_free_word_is_no_verb),
        cmocka_unit_test(options_of_verbs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
