#include "node/cmd/cli/command.h"

#include "node/client/lacking.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/command_help.h"
#include "node/cmd/cli/complete.h"
#include "node/cmd/cli/error_line.h"
#include "node/cmd/cli/guesses.h"
#include "node/cmd/cli/guide.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/ids.h"
#include "node/cmd/cli/manual.h"
#include "node/cmd/cli/overview.h"
#include "node/cmd/cli/repeats.h"
#include "node/cmd/cli/spellings.h"
#include "node/formats/text/suggestion.h"
#include "node/cmd/cli/grammar.h"
#include "node/formats/text/blanks.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/client/freed.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/text/encoding.h"

#include <assert.h>
#include <errno.h>
#include <getopt.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- help, printed from the table --- */

static const struct command *command_find(const struct command *const *table, const char *name) {
    for (; *table; table++)
        if (strcmp((*table)->name, name) == 0) return *table;
    return NULL;
}

static enum outcome command_unknown(const struct command *const *table, const char *name) {
    struct suggestion meant = {.typed = bytes_of_text(name)};
    char safe[128], text[512];
    for (; *table; table++) suggestion_offer(&meant, "", (*table)->name);
    log_escape(safe, sizeof safe, bytes_of_text(name));
    /* A real word, such as "restart", is no typing error for "restore". */
    if (guess_command(name))
        snprintf(text, sizeof text, "there is no command '%s' (did you mean '%s'?); `comity help --all` lists them", safe,
                 guess_command(name));
    else if (meant.distance != 1 && guide_knows(name))
        snprintf(text, sizeof text, "there is no command '%s'; `comity help %s` says how it is done", safe, safe);
    else
        snprintf(text, sizeof text, "there is no command '%s'%s; `comity help --all` lists them", safe, meant.text);
    fprintf(stderr, "comity: %s\n", text);
    error_line_note(OUTCOME_USAGE, text);
    return OUTCOME_USAGE;
}

/* The name of a command, or what somebody wants to do in that person's words. */
static enum outcome command_help(const struct command *const *table, int count, char **words) {
    const char *name = count > 0 ? words[0] : NULL;
    if (!name || strcmp(name, "help") == 0 || strcmp(name, "--help") == 0) {
        overview_first(stdout, table);
        return OUTCOME_SUCCESS;
    }
    if (strcmp(name, "--all") == 0) {
        overview_print(stdout, table);
        return OUTCOME_SUCCESS;
    }
    if (count == 1 && strcmp(name, "markings") == 0 && command_find(table, "publish")) {
        help_markings(stdout, command_find(table, "publish"));
        return OUTCOME_SUCCESS;
    }
    const struct command *command = count == 1 ? command_find(table, name) : NULL;
    if (command) {
        help_whole(stdout, command);
        return OUTCOME_SUCCESS;
    }
    command = count == 2 ? command_find(table, name) : NULL;
    if (command && grammar_verb(command, words[1])) {
        help_first(stdout, command, words[1]);
        return OUTCOME_SUCCESS;
    }
    bool all = count == 1 && strcmp(name, "steps") == 0;
    if (guide_print(stdout, all ? 0 : count, words)) return OUTCOME_SUCCESS;
    command = command_find(table, name);
    if (command) {
        help_whole(stdout, command);
        return OUTCOME_SUCCESS;
    }
    (void)command_unknown(table, name);
    fprintf(stderr, "No step has these words either; `comity help steps` lists all steps\n");
    return OUTCOME_USAGE;
}

/* For building the package's manual pages: not a command. */
static enum outcome command_manual(const struct command *const *table, int count, char **words) {
    struct buf out = {0};
    const struct command *command = count > 0 ? command_find(table, words[0]) : NULL;
    if (count > 0 && !command) return command_unknown(table, words[0]);
    if (command)
        manual_page(&out, command, count > 1 ? words[1] : "");
    else
        manual_list(&out, table);
    command_print_buf(&out);
    buf_free(&out);
    command_flush();
    return OUTCOME_SUCCESS;
}

/* --- reading the line --- */

/* A command's own options count from OPTION_FIRST, above the characters by which getopt_long reports errors. */
enum { OPTION_FIRST = 256, OPTION_DIR = 1000, OPTION_JSON, OPTION_HELP };

static size_t options_fill(struct option *out, const struct command *command) {
    size_t count = 0;
    for (const struct command_option *option = NULL; (option = grammar_option_next(command, option)) != NULL;) {
        const int index = (int)(option - command->options), argument = option->argument ? required_argument : no_argument;
        const char *earlier = spelling_earlier(command, option);
        assert(index < COMMAND_OPTIONS_MAX);
        out[count++] = (struct option){option->name, argument, NULL, OPTION_FIRST + index};
        if (earlier) out[count++] = (struct option){earlier, argument, NULL, OPTION_FIRST + index};
    }
    out[count++] = (struct option){"dir", required_argument, NULL, OPTION_DIR};
    if (command->prints_json) out[count++] = (struct option){"json", no_argument, NULL, OPTION_JSON};
    out[count++] = (struct option){"help", no_argument, NULL, OPTION_HELP};
    out[count] = (struct option){NULL, 0, NULL, 0};
    return count;
}

static enum outcome usage_say(const struct invocation *invocation, const char *problem, const char *verb);

/* Suggests an option that is written alike or means the same, or else shows the usage lines. `first` may be a verb, or null. */
static enum outcome option_unknown(const struct invocation *invocation, const struct option *options, const char *given,
                                   const char *first) {
    const char *verb = first ? grammar_verb(invocation->command, first) : NULL;
    char problem[GRAMMAR_TEXT_BYTES];
    const char *name = given + strspn(given, "-");
    struct suggestion meant = {.typed = bytes_of(name, strcspn(name, "="))};
    for (; options->name; options++) suggestion_offer(&meant, "--", options->name);
    const char *same = meant.best && meant.distance == 0 ? NULL : guess_option(invocation->command, verb, meant.typed);
    if (same) snprintf(meant.text, sizeof meant.text, " (did you mean '--%s'?)", same);
    const char *hint = same || meant.distance > 0 || name == given + 1 ? meant.text : "";
    snprintf(problem, sizeof problem, "unknown or ambiguous option '%.200s'%s, or a value it does not take", given, hint);
    return *hint ? command_usage(invocation, "%s", problem) : usage_say(invocation, problem, verb);
}

/* getopt reads "-dir" as three letters, and reports the first before it has passed the word. */
static bool in_cluster(int argc, char **argv) {
    const char *word = optind < argc ? argv[optind] : "";
    return optopt != 0 && word[0] == '-' && word[1] != '-' && word[1] == (char)optopt && word[2] != 0;
}

static enum outcome option_repeated(const struct invocation *invocation, const struct command_option *option, const char *earlier,
                                    const char *later) {
    const char *alias = spelling_earlier(invocation->command, option);
    if (guess_takes_several(option))
        return command_usage(invocation, "--%s is given twice, and nothing was done. Where it takes several, write --%s %s,%s",
                             option->name, option->name, earlier, later);
    return command_usage(invocation, "--%s%s%s is given twice, as '%s' and as '%s', and nothing was done. Give it once",
                         option->name, alias ? " or --" : "", alias ? alias : "", earlier, later);
}

static struct guess_follower followers[COMMAND_GIVEN_MAX + 1]; /* of the line that runs */

/* `*done` is set when nothing is left to run. `first` is the word behind the command's name, or null. */
static enum outcome options_read(struct invocation *invocation, int argc, char **argv, const char *first, bool *done) {
    struct option options[COMMAND_OPTIONS_MAX + 5];
    const char *dir = NULL;
    struct guess_follower *follower = followers;
    int found;
    *follower = (struct guess_follower){};
    *done = true;
    options_fill(options, invocation->command);
    opterr = 0;
    while ((found = getopt_long(argc, argv, ":", options, NULL)) != -1) {
        const char *given = optind > 0 ? argv[optind - 1] : "";
        if (found == '?') return option_unknown(invocation, options, in_cluster(argc, argv) ? argv[optind] : given, first);
        if (found == ':') return command_usage(invocation, "option '%s' needs a value", given);
        if (found < OPTION_DIR) found -= OPTION_FIRST;
        if (found == OPTION_HELP) {
            help_first(stdout, invocation->command, first);
            return OUTCOME_SUCCESS;
        }
        const char *earlier = found < OPTION_DIR ? invocation->values[found] : NULL;
        if (earlier && optarg && repeats_conflict(&invocation->command->options[found], earlier, optarg))
            return option_repeated(invocation, &invocation->command->options[found], earlier, optarg);
        if (found < OPTION_DIR && optarg && strcmp(invocation->command->options[found].name, "encoding") == 0 &&
            !encoding_known(optarg))
            return command_usage(
                invocation,
                "--encoding %.60s: unknown; write a name such as windows-1250, iso-8859-7 or utf-16le (`iconv -l` lists all)",
                optarg);
        if (found < OPTION_DIR && optarg && *optarg && strcmp(invocation->command->options[found].name, "own-source") == 0 &&
            blanks_off(bytes_of_text(optarg)).size == 0)
            return command_usage(invocation, "--own-source has only blanks: name your source");
        if (found == OPTION_DIR)
            dir = optarg;
        else if (found == OPTION_JSON)
            invocation->json = true;
        else
            invocation->values[found] = optarg ? optarg : "";
        if (found >= OPTION_DIR) continue;
        if (invocation->given_count == COMMAND_GIVEN_MAX)
            return command_usage(invocation, "more than %d options", COMMAND_GIVEN_MAX);
        invocation->given[invocation->given_count++] = (struct command_given){found, invocation->values[found]};
        if (!optarg || optind >= argc || argv[optind][0] == '-') continue;
        *follower++ = (struct guess_follower){&invocation->command->options[found], optarg, argv[optind]};
        *follower = (struct guess_follower){};
    }
    invocation->arguments = argv + optind;
    invocation->argument_count = (size_t)(argc - optind);
    if (dir && !*dir) return command_usage(invocation, "--dir is empty: name the node's directory");
    if (dir ? strlen(dir) >= sizeof invocation->dir : !dir_default(invocation->dir, sizeof invocation->dir))
        return command_usage(invocation, "no usable directory: give --dir DIR of at most %d bytes", COMMAND_DIR_MAX - 1);
    if (dir) snprintf(invocation->dir, sizeof invocation->dir, "%s", dir);
    *done = false;
    return OUTCOME_SUCCESS;
}

/* Says which option does not belong to the verb. No command may ignore --dry-run, and act, or --out, and print. */
static enum outcome options_fit(const struct invocation *invocation, const char *verb) {
    const struct command *command = invocation->command;
    for (size_t i = 0; i < invocation->given_count; i++) {
        const struct command_option *option = &command->options[invocation->given[i].option];
        const bool strict = invocation->form->run && (command->options_of_verbs || strcmp(option->name, "dry-run") == 0);
        if (!strict && strcmp(option->name, "out") != 0) continue;
        if (!grammar_option_of(option, verb)) return command_usage(invocation, "--%s does not apply to %s", option->name, verb);
    }
    return OUTCOME_SUCCESS;
}

enum outcome command_each(const struct invocation *invocation, command_one *one) {
    enum outcome worst = OUTCOME_SUCCESS;
    for (size_t i = 1; i < invocation->argument_count; i++) {
        const enum outcome outcome = one(invocation, invocation->arguments[i]);
        if (outcome > worst) worst = outcome;
    }
    return worst;
}

static enum outcome verb_unknown(const struct invocation *invocation, const char *typed) {
    const struct command *command = invocation->command;
    const char *near = grammar_verb_near(command, typed);
    char known[GRAMMAR_TEXT_BYTES] = "";
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;) {
        const size_t used = strlen(known);
        if (form->verb && grammar_form(command, form->verb) == form)
            snprintf(known + used, sizeof known - used, "%s%s", used > 0 ? ", " : "", form->verb);
    }
    return command_usage(invocation, "'%s' is unknown; valid values: %s%s%s%s", typed, known, near ? " (did you mean '" : "",
                         near ? near : "", near ? "'?)" : "");
}

/* Says `problem`, and the usage lines of a verb; of all forms if it is null. */
static enum outcome usage_say(const struct invocation *invocation, const char *problem, const char *verb) {
    const struct command *command = invocation->command;
    char lines[COMMAND_MESSAGE_BYTES] = "", usage[GRAMMAR_TEXT_BYTES];
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;) {
        const size_t used = strlen(lines);
        if (!verb || grammar_form_is(form, verb))
            snprintf(lines + used, sizeof lines - used, "\n%6s comity %s %s", used > 0 ? "" : "usage:", command->name,
                     grammar_usage(usage, form));
    }
    return command_usage(invocation, "%s%s", problem, lines);
}

enum outcome command_incomplete(const struct invocation *invocation) {
    return usage_say(invocation, "an argument is missing", invocation->form ? invocation->form->verb : NULL);
}

/* Runs the command, and names the restricted values that an own source has freed for it. */
static enum outcome freed_run(const struct invocation *invocation, enum outcome (*run)(const struct invocation *)) {
    struct buf freed = {};
    char shown[COMMAND_MESSAGE_BYTES];
    freed_listen(&freed);
    const enum outcome outcome = ids_run(invocation, run);
    freed_listen(NULL);
    for (struct bytes rest = bytes_of_buf(&freed); rest.size > 0;) {
        log_escape(shown, sizeof shown, fields_split(&rest, '\n'));
        command_fail(invocation, OUTCOME_SUCCESS, "note: " FREED_WORDS "%s", shown);
    }
    buf_free(&freed);
    return outcome;
}

/* Is its success taken to mean "that was all"? Evidence is of one object. */
static bool gives_all(const struct invocation *invocation) {
    const char *name = invocation->command->name;
    if (strcmp(name, "search") == 0) return command_has(invocation, "stdin");
    return strcmp(name, "export") == 0 || (grammar_form_is(invocation->form, "export") && strcmp(name, "evidence") != 0);
}

static void lacking_say(const void *invocation) {
    command_fail(invocation, OUTCOME_SUCCESS,
                 "warning: this answer is incomplete, because this node lacks objects that its agency has: `comity node complete`");
}

/* A node that lacks objects can say neither "none" nor "that was all". `get` asks for this node's copy of one id, and scripts
   see by its exit code 1 that a recall has taken effect here. */
static enum outcome lacking_run(const struct invocation *invocation, enum outcome (*run)(const struct invocation *)) {
    lacking_listen(lacking_say, invocation);
    const enum outcome outcome = freed_run(invocation, run);
    const bool lacks = lacking_heard() && strcmp(invocation->command->name, "get") != 0;
    lacking_listen(NULL, NULL);
    if (!lacks || outcome > OUTCOME_NOT_FOUND || (outcome == OUTCOME_SUCCESS && !gives_all(invocation))) return outcome;
    return command_fail(invocation, OUTCOME_INTERNAL, "this node is not complete, so there may be more: ask another of its agency");
}

static enum outcome surplus_say(const struct invocation *invocation, const struct command_form *form) {
    SCOPED struct buf problem = {};
    buf_put_format(&problem, "unexpected '%s'", invocation->arguments[(form->verb != NULL) + grammar_most(form)]);
    guess_surplus(&problem, invocation, form, followers);
    buf_put_u8(&problem, 0);
    return usage_say(invocation, problem.failed ? "too many arguments" : (const char *)problem.data, form->verb);
}

/* Runs the first form of the verb, which may be null, that takes the arguments. */
static enum outcome form_run(struct invocation *invocation, const char *verb) {
    const struct command *command = invocation->command;
    const size_t skipped = verb != NULL, count = invocation->argument_count - skipped;
    const struct command_form *form = NULL, *widest = NULL;
    while ((form = grammar_next(command, form)) != NULL) {
        if (!grammar_form_is(form, verb)) continue;
        if (grammar_fits(form, count)) break;
        if (!widest || grammar_most(form) > grammar_most(widest)) widest = form;
    }
    if (!form && widest && count > grammar_most(widest)) return surplus_say(invocation, widest);
    if (!form) return usage_say(invocation, "an argument is missing", verb);
    invocation->form = form;
    const char *unreplaced = terminal_present() ? guess_placeholder(invocation) : NULL;
    if (unreplaced) return command_usage(invocation, "%s is a placeholder: replace it. Nothing was done", unreplaced);
    terminal_verb(verb);
    const enum outcome fit = verb ? options_fit(invocation, verb) : OUTCOME_SUCCESS;
    return fit == OUTCOME_SUCCESS ? lacking_run(invocation, form->run ? form->run : command->run) : fit;
}

static enum outcome arguments_run(const struct invocation *typed) {
    const struct command *command = typed->command;
    struct invocation invocation = *typed;
    const char *first = typed->argument_count > 0 ? typed->arguments[0] : NULL;
    const bool noun = !grammar_form(command, NULL);
    const char *verb = first || noun ? grammar_verb(command, first ? first : "list") : NULL;
    bool has_verbs = false;
    if (!verb && first && typed->given_count == 0) verb = grammar_verb_bare(command, first);
    for (const struct command_form *form = NULL; (form = grammar_next(command, form)) != NULL;) has_verbs |= form->verb != NULL;
    if (!verb && first && has_verbs && (noun || *first) && !grammar_takes_any_word(command)) return verb_unknown(typed, first);
    if (!verb) return form_run(&invocation, NULL);
    invocation.argument_count += !first;
    invocation.arguments = calloc(invocation.argument_count + 1, sizeof(char *));
    if (!invocation.arguments) return command_fail(typed, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    memcpy(invocation.arguments, typed->arguments, typed->argument_count * sizeof(char *));
    invocation.arguments[0] = (char *)(uintptr_t)verb;
    const enum outcome outcome = form_run(&invocation, verb);
    free(invocation.arguments);
    return outcome;
}

/* How many of the words, from the first on, are options that all commands have, or their values. */
static int common_count(int count, char **words) {
    int at = 0;
    while (at < count) {
        const bool dir = strcmp(words[at], "--dir") == 0;
        if (!dir && strncmp(words[at], "--dir=", strlen("--dir=")) != 0 && strcmp(words[at], "--json") != 0) break;
        at += dir ? 2 : 1;
    }
    return at < count ? at : count;
}

/* Known before the line is parsed, since that may fail. */
static bool json_named(int argc, char **argv) {
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
        if (strcmp(argv[i], "--json") == 0) return true;
    return false;
}

enum outcome command_main(const struct command *const *table, int argc, char **argv) {
    struct invocation invocation = {0};
    const int at = 1 + common_count(argc - 1, argv + 1), behind = argc - at - 1;
    bool done;
    error_line_begin(json_named(argc, argv));
    hints_begin(table, NULL);
    if (at >= argc) {
        overview_first(stderr, table);
        return OUTCOME_USAGE;
    }
    char *name = argv[at], **words = argv + at + 1;
    if (strcmp(name, "help") == 0 || strcmp(name, "--help") == 0 || strcmp(name, "-h") == 0)
        return command_help(table, behind, words);
    if (strcmp(name, "--manual") == 0) return command_manual(table, behind, words);
    if (strcmp(name, "--complete") == 0) return complete_main(table, (size_t)behind, words);
    invocation.command = command_find(table, strcmp(name, "--version") == 0 ? "version" : name);
    if (!invocation.command) return command_unknown(table, name);
    /* The name changes places with the options before it. Options may also follow arguments, whatever the environment says. */
    memmove(argv + 2, argv + 1, (size_t)(at - 1) * sizeof *argv);
    argv[1] = name;
    unsetenv("POSIXLY_CORRECT");
    enum outcome outcome = options_read(&invocation, argc - 1, argv + 1, behind > 0 ? words[0] : NULL, &done);
    if (done) return outcome;
    error_line_begin(invocation.json);
    terminal_begin(invocation.json);
    /* The messages of a fetch are stored, and their hints are written when somebody asks for them. */
    if (!client_is_given()) hints_begin(table, invocation.dir);
    outcome = arguments_run(&invocation);
    command_show();
    return outcome;
}

const char *command_value(const struct invocation *invocation, const char *name) {
    for (size_t i = 0; invocation->command->options && invocation->command->options[i].name; i++)
        if (strcmp(invocation->command->options[i].name, name) == 0) return invocation->values[i];
    return NULL;
}

const char *command_value_at(const struct invocation *invocation, const char *name, size_t index) {
    for (size_t i = 0; i < invocation->given_count; i++)
        if (strcmp(invocation->command->options[invocation->given[i].option].name, name) == 0 && index-- == 0)
            return invocation->given[i].value;
    return NULL;
}

bool command_has(const struct invocation *invocation, const char *name) { return command_value(invocation, name) != NULL; }

/* --- messages --- */

/* A line at a time, so that a text may have several and no foreign byte in it forges one. */
static void say(const struct invocation *invocation, char *text) {
    char safe[COMMAND_MESSAGE_BYTES * 4];
    SCOPED struct buf lines = {};
    const char *usage = strstr(text, "usage:");
    fflush(stdout);
    buf_put_format(&lines, "comity %s: ", invocation->command->name);
    for (char *line = text, *next; line; line = next) {
        const size_t start = lines.size;
        next = strchr(line, '\n');
        if (next) *next++ = 0;
        log_escape(safe, sizeof safe, bytes_of_text(line));
        buf_put_format(&lines, "%s\n", safe);
        if (usage && (!next || next > usage)) hints_shield(&lines, start); /* usage lines are no hints */
    }
    terminal_say(lines.failed ? bytes_of_text("comity: out of memory\n") : bytes_of_buf(&lines));
}

static char failure[COMMAND_MESSAGE_BYTES];
static enum outcome failed; /* of the last failure */
static bool output_closed;

const char *command_failure(void) { return failure; }

enum outcome command_fail(const struct invocation *invocation, enum outcome outcome, const char *format, ...) {
    char text[COMMAND_MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    memcpy(failure, text, sizeof failure);
    if (outcome != OUTCOME_SUCCESS) failed = outcome;
    error_line_note(outcome, text);
    say(invocation, text);
    return outcome;
}

enum outcome command_usage(const struct invocation *invocation, const char *format, ...) {
    char text[COMMAND_MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    error_line_note(OUTCOME_USAGE, text);
    say(invocation, text);
    fprintf(stderr, "Try `comity help %s`.\n", invocation->command->name);
    return OUTCOME_USAGE;
}

const char *command_shown(const struct invocation *invocation) {
    return grammar_form_is(invocation->form, "show") ? invocation->arguments[1] : NULL;
}

enum outcome command_not_listed(const struct invocation *invocation) {
    return command_fail(invocation, OUTCOME_NOT_FOUND, "'%s' was not found: `comity %s list` has the names",
                        command_shown(invocation), invocation->command->name);
}

enum outcome command_outcome(enum err error) {
    switch (error) {
    case OK: return OUTCOME_SUCCESS;
    case ERR_NOT_FOUND: return OUTCOME_NOT_FOUND;
    case ERR_CLOSED: return OUTCOME_NOT_RUNNING;
    case ERR_MEMORY:
    case ERR_IO:
    case ERR_CORRUPT:
    case ERR_SELFTEST:
    case ERR_INTERNAL: return OUTCOME_INTERNAL;
    default: return OUTCOME_REFUSED;
    }
}

/* Whoever has closed the pipe wants no more output. The command goes on, for its exit code must say how it has ended. */
static void output_failed(void) {
    output_closed = errno == EPIPE;
    if (output_closed) return;
    fprintf(stderr, "comity: cannot write to standard output: %s\n", strerror(errno));
    _Exit(OUTCOME_INTERNAL);
}

void command_print(struct bytes text) {
    if (text.size > 0 && !output_closed && fwrite(text.data, 1, text.size, stdout) != text.size) output_failed();
}

void command_print_buf(struct buf *text) {
    if (buf_result(text) != OK) {
        fprintf(stderr, "comity: %s\n", err_text(buf_result(text)));
        _Exit(OUTCOME_INTERNAL);
    }
    struct buf shown = {0}, rows = {0}, remarks = {0};
    bool revealed = log_reveal(&shown, bytes_of_buf(text));
    const struct bytes lines = bytes_of_buf(revealed ? &shown : text);
    const bool tabled = terminal_render(&rows, &remarks, lines);
    if (shown.failed || rows.failed || remarks.failed) {
        errno = ENOMEM;
        output_failed();
    }
    command_print(tabled ? bytes_of_buf(&rows) : lines);
    if (remarks.size > 0) {
        command_show();
        terminal_say(bytes_of_buf(&remarks));
    }
    buf_free(&remarks);
    buf_free(&rows);
    buf_free(&shown);
    buf_clear(text);
}

void command_show(void) {
    if (!output_closed && fflush(stdout) != 0) output_failed();
}

void command_flush(void) {
    command_show();
    if (output_closed) _Exit(failed);
}
