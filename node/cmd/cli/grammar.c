#include "node/cmd/cli/grammar.h"

#include "node/formats/text/suggestion.h"

#include <stdio.h>
#include <string.h>

/* Other words for the shared verbs. Those that are not understood are only suggested. */
static const struct synonym {
    const char *words, *verb;
    bool understood;
} synonyms[] = {
    {"ls", "list", true},
    {"create", "add", true},
    {"delete rm", "remove", true},
    {"new make", "add", false},
    {"get info view status", "show", false},
    {"edit set update modify", "change", false},
    {"del drop revoke", "remove", false},
    {"show get info view status all", "list", false},
};

/* --- words --- */

bool grammar_word(struct bytes *out, struct bytes *text, const char *of) {
    size_t start = 0, end;
    while (start < text->size && strchr(of, text->data[start])) start++;
    for (end = start; end < text->size && !strchr(of, text->data[end]);) end++;
    *out = bytes_of(text->data + start, end - start);
    *text = bytes_of(text->data + end, text->size - end);
    return end > start;
}

bool grammar_names(const char *list, struct bytes word) {
    for (struct bytes rest = bytes_of_text(list ? list : ""), each; grammar_word(&each, &rest, ", ");)
        if (bytes_equal(each, word)) return true;
    return false;
}

/* --- forms --- */

const struct command_form *grammar_next(const struct command *command, const struct command_form *form) {
    form = form ? form + 1 : command->forms;
    return form->arguments ? form : NULL;
}

bool grammar_form_is(const struct command_form *form, const char *verb) {
    return form->verb && verb ? strcmp(form->verb, verb) == 0 : form->verb == verb;
}

const struct command_form *grammar_form(const struct command *command, const char *verb) {
    const struct command_form *form = grammar_next(command, NULL);
    while (form && !grammar_form_is(form, verb)) form = grammar_next(command, form);
    return form;
}

static bool repeats(const struct command_form *form) { return strstr(form->arguments, "...") != NULL; }

static size_t places_count(const struct command_form *form, bool only_needed) {
    size_t count = 0;
    for (struct bytes rest = bytes_of_text(form->arguments), word; grammar_word(&word, &rest, " ");)
        count += !only_needed || word.data[0] != '[';
    return count;
}

size_t grammar_most(const struct command_form *form) {
    if (form->most > 0) return form->most;
    return repeats(form) ? SIZE_MAX : places_count(form, false);
}

bool grammar_fits(const struct command_form *form, size_t count) {
    return count >= places_count(form, true) && count <= grammar_most(form);
}

struct bytes grammar_argument(const struct command_form *form, size_t index) {
    struct bytes last = {0};
    for (struct bytes rest = bytes_of_text(form->arguments), word; grammar_word(&word, &rest, " []"); last = word)
        if (index-- == 0) return word;
    return repeats(form) ? last : bytes_of(NULL, 0);
}

const char *grammar_usage(char out[static GRAMMAR_TEXT_BYTES], const struct command_form *form) {
    const char *const parts[] = {form->verb ? form->verb : "", form->arguments, form->options};
    out[0] = 0;
    for (size_t i = 0; i < countof(parts); i++) {
        const size_t used = strlen(out);
        if (*parts[i]) snprintf(out + used, GRAMMAR_TEXT_BYTES - used, "%s%s", used > 0 ? " " : "", parts[i]);
    }
    return out;
}

/* --- verbs --- */

bool grammar_takes_any_word(const struct command *command) {
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;)
        if (!form->verb && *form->arguments) return true;
    return false;
}

/* The form that has this word as its verb, or else as its meaning. */
static const struct command_form *form_called(const struct command *command, const char *word) {
    const struct command_form *form = grammar_form(command, word);
    if (form) return form;
    while ((form = grammar_next(command, form)) != NULL)
        if (grammar_names(form->means, bytes_of_text(word))) break;
    return form;
}

static const struct command_form *form_meant(const struct command *command, const char *typed, bool only_understood) {
    const struct command_form *form = form_called(command, typed);
    for (size_t i = 0; !form && i < countof(synonyms); i++)
        if ((synonyms[i].understood || !only_understood) && grammar_names(synonyms[i].words, bytes_of_text(typed)))
            form = form_called(command, synonyms[i].verb);
    return form;
}

const char *grammar_verb(const struct command *command, const char *typed) {
    const struct command_form *form = grammar_form(command, typed);
    if (form) return form->verb;
    form = grammar_takes_any_word(command) ? NULL : form_meant(command, typed, true);
    return form && !(form->marks & FORM_WEIGHTY) ? form->verb : NULL;
}

const char *grammar_verb_bare(const struct command *command, const char *typed) {
    const struct command_form *form = form_meant(command, typed, true);
    return form && form->means && !(form->marks & FORM_WEIGHTY) ? form->verb : NULL;
}

const char *grammar_verb_near(const struct command *command, const char *typed) {
    const struct command_form *form = form_meant(command, typed, false);
    struct suggestion meant = {.typed = bytes_of_text(typed)};
    if (form) return form->verb;
    while ((form = grammar_next(command, form)) != NULL)
        if (form->verb) suggestion_offer(&meant, "", form->verb);
    return meant.best;
}

/* --- options --- */

static bool same_option(const struct command_option *row, const struct command_option *option) {
    return row->name && strcmp(row->name, option->name) == 0;
}

const struct command_option *grammar_option_next(const struct command *command, const struct command_option *option) {
    const struct command_option *row = option ? option : command->options;
    while (option && same_option(row, option)) row++;
    return row && row->name ? row : NULL;
}

bool grammar_option_of(const struct command_option *option, const char *verb) {
    for (const struct command_option *row = option; same_option(row, option); row++)
        if (!row->verbs || grammar_names(row->verbs, bytes_of_text(verb))) return true;
    return false;
}

const char *grammar_option_help(char out[static GRAMMAR_TEXT_BYTES], const struct command_option *option, const char *verb) {
    out[0] = 0;
    for (const struct command_option *row = option; same_option(row, option); row++) {
        const size_t used = strlen(out);
        const bool named = !verb && row->verbs;
        if (verb && row->verbs && !grammar_names(row->verbs, bytes_of_text(verb))) continue;
        snprintf(out + used, GRAMMAR_TEXT_BYTES - used, "%s%s%s%s", used > 0 ? "; " : "", named ? row->verbs : "",
                 named ? ": " : "", row->help);
    }
    return out;
}
