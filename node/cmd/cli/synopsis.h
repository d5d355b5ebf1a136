/* synopsis: parses a command's syntax from its own help, so that manual pages and completion agree with the help. Pure; views
   point into the command.

   A synopsis is a list of forms separated by " | " outside brackets: "add|remove NAME AGENCY | list". A form may begin with
   verbs (lower case, several separated by "|"); words in capitals are placeholders. The help of an option that belongs to only
   some verbs begins with their names: "show, export: rows from this time on". */
#ifndef NODE_SYNOPSIS_H
#define NODE_SYNOPSIS_H

#include "node/cmd/cli/command.h"

struct synopsis_form {
    struct bytes text;  /* the whole form */
    struct bytes verbs; /* "add|remove"; empty when the form has none */
    struct bytes rest;  /* the text after the verbs */
};

/* The next form of `*at`, which is moved behind it; false at the end. Start with the synopsis itself. */
bool synopsis_next(struct synopsis_form *out, const char **at);

/* The next word between the separators of `of`; false at the end. `*text` is moved behind it. */
bool synopsis_word(struct bytes *out, struct bytes *text, const char *of);

/* Is it one of the verbs of this form? */
bool synopsis_form_has(const struct synopsis_form *form, struct bytes verb);
/* Has any form of the command this verb? */
bool synopsis_has(const struct command *command, struct bytes verb);

/* The word at place `index` (from 0) behind the verbs, options left out: "FILE", "NAME|EXIT". A last word that repeats ("OFFER...")
   stands at all further places. Empty: nothing belongs there. */
struct bytes synopsis_argument(const struct command *command, const struct synopsis_form *form, size_t index);

/* Does the option belong to this verb? Its help names its verbs ("add, remove: ...; accept: ..."); if it names none, it belongs to
   all. */
bool synopsis_option_of(const struct command *command, const struct command_option *option, struct bytes verb);
/* The part of the option's help that is about this verb; all of it if the verb is empty, or the help names no verbs. */
struct bytes synopsis_option_help(const struct command *command, const struct command_option *option, struct bytes verb);

#endif
