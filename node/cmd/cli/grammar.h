/* grammar: what a command's table of forms and options (command.h) means. The parser, help, manual pages and completion all ask
   here, so they agree. Pure; views point into the command. */
#ifndef NODE_GRAMMAR_H
#define NODE_GRAMMAR_H

#include "node/cmd/cli/command.h"

#define GRAMMAR_TEXT_BYTES 1024

/* The next word between the separators of `of`; false at the end. `*text` is moved behind it. */
bool grammar_word(struct bytes *out, struct bytes *text, const char *of);
/* Is `word` in a list with blanks or commas between its words? The list may be null. */
bool grammar_names(const char *list, struct bytes word);

/* The form behind `form`, or the first if that is null; null behind the last. Every command has at least one. */
const struct command_form *grammar_next(const struct command *command, const struct command_form *form);
/* Does the form begin with this verb? A null verb asks for a form without one. */
bool grammar_form_is(const struct command_form *form, const char *verb);
/* The first form that begins with this verb, or null. */
const struct command_form *grammar_form(const struct command *command, const char *verb);
/* Does the form take so many arguments behind its verb? */
bool grammar_fits(const struct command_form *form, size_t count);
/* The most arguments that it takes; SIZE_MAX: any number. */
size_t grammar_most(const struct command_form *form);
/* What stands at place `index` (from 0) behind the verb, without brackets: "FILE", "NAME|EXIT", "ID...". Empty: nothing. */
struct bytes grammar_argument(const struct command_form *form, size_t index);
/* Writes the form as it follows the command's name in a usage line, and returns `out`. */
const char *grammar_usage(char out[static GRAMMAR_TEXT_BYTES], const struct command_form *form);

/* May any word stand first, such as a path or a value? Such a command understands no verb but its own. */
bool grammar_takes_any_word(const struct command *command);
/* The verb that a first argument stands for: itself, or the command's word for a shared verb ("ls", "create"). Null: none. */
const char *grammar_verb(const struct command *command, const char *typed);
/* The same for a line without options, if the command takes any word. Only its forms' `means` count, so a command has them only
   if it does nothing with a word alone: `recall list`. */
const char *grammar_verb_bare(const struct command *command, const char *typed);
/* The verb to suggest for a word that stands for none; it may have a weight of its own. Null: none. */
const char *grammar_verb_near(const struct command *command, const char *typed);

/* The option behind `option`, or the first if that is null, each name once; null behind the last. */
const struct command_option *grammar_option_next(const struct command *command, const struct command_option *option);
/* Does the option belong to this verb? */
bool grammar_option_of(const struct command_option *option, const char *verb);
/* Writes the option's help for one verb, or (verb null) for all with their names in front, and returns `out`. */
const char *grammar_option_help(char out[static GRAMMAR_TEXT_BYTES], const struct command_option *option, const char *verb);

#endif
