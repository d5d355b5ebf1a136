/* guesses: what somebody meant by a line that is wrong, such as a word from another program. It is suggested and never run.
   Pure. */
#ifndef NODE_GUESSES_H
#define NODE_GUESSES_H

#include "node/cmd/cli/command.h"

/* The command, perhaps with its verb, that does what this word means: "trust" for "partner". Null: none. */
const char *guess_command(const char *typed);

/* The name of the command's option that means what this word does, for that verb (null: any). Null: none. */
const char *guess_option(const struct command *command, const char *verb, struct bytes typed);

/* Does the option, which has a value, take several with commas between them? */
bool guess_takes_several(const struct command_option *option);

/* An option, and the word that stood behind its value. */
struct guess_follower {
    const struct command_option *option;
    const char *value, *word;
};
/* Appends how to write a line whose `form` has no place for its last arguments, if that can be guessed: with commas or quotes.
   `followers` ends with one without an option. */
void guess_surplus(struct buf *out, const struct invocation *invocation, const struct command_form *form,
                   const struct guess_follower *followers);

/* The word in capitals that was pasted with a hint and not replaced, such as TEXT. Null: there is none. */
const char *guess_placeholder(const struct invocation *invocation);

#endif
