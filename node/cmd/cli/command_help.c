#include "node/cmd/cli/command_help.h"

#include "node/cmd/cli/ids.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/terminal.h"

#include <ctype.h>
#include <string.h>

#define OPTION_COLUMNS    24 /* an option that is longer has a line of its own */
#define COLUMNS_LEAST     60
#define RARE_MARKINGS_MAX 5 /* a first page of help with more leaves them out */
#define FORM_INDENT       11
#define FILLED_COLUMNS    90 /* a line of the details that is so long was ended by the margin, and its paragraph goes on */

#define MARKINGS                                                                                                                   \
    "tlp pap handling handling-text level caveat releasable-to purpose legal-basis case grading retain-until sightings personal "  \
    "police-data marking remember made-by"

/* The commands whose --help shows only these options. */
static const struct {
    const char *command, *options;
} mains[] = {
    {"publish", "tlp to to-all format file follow column misp-feed personal dry-run"},
    {"lint", "tlp to to-all format column policy personal verbose"},
};

/* --- lines --- */

static size_t columns_of(FILE *out) {
    const size_t width = terminal_width(out);
    return width >= COLUMNS_LEAST && width < HELP_COLUMNS ? width : HELP_COLUMNS;
}

void help_wrap(FILE *out, struct bytes text, size_t column, size_t indent) {
    const size_t columns = columns_of(out);
    bool begun = false;
    for (struct bytes word; grammar_word(&word, &text, " \n"); begun = true) {
        const bool breaks = begun && column + 1 + word.size > columns;
        fprintf(out, "%s%*s%.*s", breaks ? "\n" : "", breaks ? (int)indent : begun, "", (int)word.size, (const char *)word.data);
        column = (breaks ? indent : column + begun) + word.size;
    }
    fprintf(out, "\n");
}

void help_shell_line(FILE *out, const char *front, const char *line, size_t indent) {
    size_t column = (size_t)fprintf(out, "%*s%s", (int)indent, "", front);
    while (column + strlen(line) > columns_of(out)) {
        size_t size = columns_of(out) - column - strlen(" \\");
        while (size > 0 && strncmp(line + size, " --", 3) != 0) size--;
        if (size == 0) break;
        column = indent + 4;
        fprintf(out, "%.*s \\\n%*s", (int)size, line, (int)column, "");
        line += size + 1;
    }
    fprintf(out, "%s\n", line);
}

/* Where a line's text begins: behind its indentation, or behind the tag of a list's item ("word   what it is"). */
static size_t margin_of(const char *line) {
    size_t word = 0;
    while (islower((unsigned char)line[word]) || line[word] == '-') word++;
    const size_t blanks = strspn(line + word, " ");
    return word == 0 || blanks >= 2 ? word + blanks : 0;
}

/* The details are written for wider lines. Paragraphs and the items of lists are filled anew; short lines stay as they are. */
static void details_print(FILE *out, const char *details) {
    fprintf(out, "\n");
    for (const char *line = details; *line;) {
        const size_t margin = margin_of(line);
        const char *last = line, *end = line + strcspn(line, "\n");
        while (end[0] && (end - last >= FILLED_COLUMNS || (last != line && islower((unsigned char)end[-1]))) && end[1] &&
               end[1] != '\n' && line[0] != ' ' && margin_of(end + 1) == margin && strspn(end + 1, " ") == margin) {
            last = end + 1;
            end = last + strcspn(last, "\n");
        }
        const bool fits = last == line && (size_t)(end - line) <= columns_of(out);
        fprintf(out, "%.*s%s", (int)(fits ? (size_t)(end - line) : margin), line, fits ? "\n" : "");
        if (!fits)
            help_wrap(out, bytes_of(line + margin, (size_t)(end - line) - margin), margin, margin + (line[0] == ' ' ? 4 : 0));
        line = end + (*end != 0);
    }
}

/* --- the parts of a page --- */

/* What a page shows of its command. */
struct page {
    const struct command *command;
    const char *verb;    /* null: all */
    const char *options; /* names with spaces between; null: all */
    bool unmarked;       /* without the markings that no usage line has */
};

static bool example_shown(const struct page *page, const struct example *example) {
    struct bytes rest = bytes_of_text(example->line), command, verb;
    return !page->verb ||
           (grammar_word(&command, &rest, " ") && grammar_word(&verb, &rest, " ") && bytes_equal_text(verb, page->verb));
}

static void examples_print(FILE *out, const struct page *page) {
    bool any = false;
    for (const struct example *example = page->command->examples; example && example->what; example++) {
        if (!example_shown(page, example)) continue;
        SCOPED struct buf what = {};
        screen_wrap(&what, bytes_of_text(example->what), columns_of(out) - strlen("  # "));
        fprintf(out, "%s", any ? "" : "Examples:\n");
        for (struct bytes rest = bytes_of_buf(&what), line; grammar_word(&line, &rest, "\n");)
            fprintf(out, "  # %.*s\n", (int)line.size, (const char *)line.data);
        help_shell_line(out, "comity ", example->line, 2);
        any = true;
    }
    if (any) fprintf(out, "\n");
}

static void forms_print(FILE *out, const struct page *page) {
    const char *lead = "Usage:";
    char usage[GRAMMAR_TEXT_BYTES];
    for (const struct command_form *form = NULL; (form = grammar_next(page->command, form)) != NULL;) {
        if (page->verb && !grammar_form_is(form, page->verb)) continue;
        grammar_usage(usage, form);
        const int column = fprintf(out, "%6s comity %s%s", lead, page->command->name, *usage ? " " : "");
        help_wrap(out, bytes_of_text(usage), (size_t)column, FORM_INDENT);
        lead = "";
    }
}

static void option_print(FILE *out, const char *name, const char *argument, struct bytes help) {
    const int indent = 2 + OPTION_COLUMNS;
    const int width = fprintf(out, "  --%s%s%s", name, argument ? " " : "", argument ? argument : "");
    fprintf(out, "%s%*s", width < indent ? "" : "\n", width < indent ? indent - width : indent, "");
    help_wrap(out, help, (size_t)indent, (size_t)indent);
}

static bool is_rare_marking(const struct command *command, const struct command_option *option) {
    char dashed[GRAMMAR_TEXT_BYTES];
    snprintf(dashed, sizeof dashed, "--%s ", option->name);
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;)
        if (strstr(form->options, dashed)) return false;
    return grammar_names(MARKINGS, bytes_of_text(option->name)) && !grammar_names("tlp personal", bytes_of_text(option->name));
}

static void options_print(FILE *out, const struct page *page) {
    char help[GRAMMAR_TEXT_BYTES];
    fprintf(out, "\nOptions:\n");
    for (const struct command_option *option = NULL; (option = grammar_option_next(page->command, option)) != NULL;) {
        if (page->options && !grammar_names(page->options, bytes_of_text(option->name))) continue;
        if (page->unmarked && is_rare_marking(page->command, option)) continue;
        if (page->verb && !grammar_option_of(option, page->verb)) continue;
        option_print(out, option->name, option->argument, bytes_of_text(grammar_option_help(help, option, page->verb)));
    }
}

static void page_print(FILE *out, const struct page *page) {
    const struct command *command = page->command;
    examples_print(out, page);
    forms_print(out, page);
    if (!page->verb) {
        details_print(out, command->summary);
        if (command->details) details_print(out, command->details);
        if (ids_help(command)) details_print(out, ids_help(command));
    }
    options_print(out, page);
    option_print(out, "dir", "DIR", bytes_of_text("the node's directory"));
    if (command->prints_json) option_print(out, "json", NULL, bytes_of_text("print JSON with stable keys"));
    option_print(out, "help", NULL, bytes_of_text("print this help"));
}

/* --- pages --- */

void help_whole(FILE *out, const struct command *command) { page_print(out, &(struct page){.command = command}); }

void help_first(FILE *out, const struct command *command, const char *word) {
    struct page page = {.command = command};
    if (word) page.verb = grammar_verb(command, word);
    for (size_t i = 0; i < countof(mains); i++)
        if (strcmp(mains[i].command, command->name) == 0) page.options = mains[i].options;
    size_t rare = 0;
    for (const struct command_option *option = NULL; (option = grammar_option_next(command, option)) != NULL;)
        rare += is_rare_marking(command, option);
    page.unmarked = !page.options && !page.verb && rare > RARE_MARKINGS_MAX;
    page_print(out, &page);
    if (page.options || page.unmarked)
        fprintf(out, "\n`comity help %s` has all options.\n`comity help markings` has those for conditions of use.\n",
                command->name);
    else if (page.verb)
        fprintf(out, "\n`comity help %s` explains the whole command.\n", command->name);
}

void help_markings(FILE *out, const struct command *publish) {
    details_print(
        out,
        "Markings say who may have an object, and what they may do with it. They travel with the object, and its own markings "
        "apply\n"
        "where they are stricter. `publish` and `lint` take all of these options; other commands that send objects take some.\n"
        "`man comity-policy` explains how the policy acts on them.");
    options_print(out, &(struct page){.command = publish, .options = MARKINGS});
}
