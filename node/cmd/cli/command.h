/* command: the definition of a subcommand, its command line parsing and its exit codes. Help is generated from the table in
   main.c. */
#ifndef NODE_COMMAND_H
#define NODE_COMMAND_H

#include "crypto/bytes.h"

#define COMMAND_OPTIONS_MAX 64
#define COMMAND_DIR_MAX     512
#define COMMAND_GIVEN_MAX   256 /* options on one line */

/* Exit codes: a contract with scripts. */
enum outcome {
    OUTCOME_SUCCESS = 0,
    OUTCOME_NOT_FOUND = 1,
    OUTCOME_USAGE = 2,
    OUTCOME_REFUSED = 3, /* some or all */
    OUTCOME_NOT_RUNNING = 4,
    OUTCOME_INTERNAL = 5
};

struct command_option {
    const char *name;     /* without the dashes; null ends a list */
    const char *argument; /* "FILE"; null for a switch */
    const char *help;
};

#define REASON_OPTION                                                                                                              \
    { "reason", "TEXT", "the reason for the query, which the ledger records" }

/* Of commands that send to other agencies; client_open passes it to the node. */
#define EXCEPTION_OPTION                                                                                                           \
    { "exception", "GROUNDS", "send personal data without an agreement this once; the ledger records the grounds" }

struct invocation;

/* One of several things that a command does, as its first argument says. */
struct command_verb {
    const char *name;
    const char *arguments; /* behind it: "", "NAME AGENCY..." (one or more of the last), "[FILE]" */
    enum outcome (*run)(const struct invocation *invocation);
};

struct command {
    const char *name;
    const char *synopsis;                 /* the text after the name, without the options that all commands have */
    const char *summary;                  /* one line */
    const char *details;                  /* further lines of help, or null */
    size_t arguments_min, arguments_max;  /* 0 and 0 where it has verbs */
    bool prints_json;                     /* takes --json */
    const char *looks;                    /* its verbs whose --reason says to the ledger why somebody looks; "*": all; null: none */
    const struct command_option *options; /* its own; null when it has none */
    const struct command_verb *verbs;     /* ends with one without a name; with them there is no `run` */
    bool verb_optional;                   /* without an argument it does what the first verb says */
    bool options_of_verbs;                /* an option that its help gives to other verbs (synopsis.h) is refused */
    enum outcome (*run)(const struct invocation *invocation);
};

/* One call of a command. Views point into argv, which outlives it. */
struct invocation {
    const struct command *command;
    char dir[COMMAND_DIR_MAX]; /* --dir, COMITY_DIR or the default; never empty */
    bool json;
    char **arguments;
    size_t argument_count;
    const char *values[COMMAND_OPTIONS_MAX]; /* by index in command->options; "" for a switch that was given */
    struct command_given {
        int option; /* the same index */
        const char *value;
    } given[COMMAND_GIVEN_MAX]; /* all of them, in their order */
    size_t given_count;
};

/* Runs it for each argument behind the verb; the worst outcome counts. */
typedef enum outcome command_one(const struct invocation *invocation, const char *argument);
enum outcome command_each(const struct invocation *invocation, command_one *one);

/* Runs the command that argv[1] names, from a table that ends with null. */
enum outcome command_main(const struct command *const *table, int argc, char **argv);

/* The value of an option (its own name must be in the table), or null when it was not given. */
const char *command_value(const struct invocation *invocation, const char *name);
/* Of an option that may be repeated: the value that was given first (index 0), second, ...; null behind the last. */
const char *command_value_at(const struct invocation *invocation, const char *name, size_t index);
bool command_has(const struct invocation *invocation, const char *name);

/* Says "comity NAME: text" on standard error and returns `outcome`: for `return command_fail(...)`. Control characters are escaped. */
enum outcome command_fail(const struct invocation *invocation, enum outcome outcome, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The last error message, for callers that keep the reason; "": none yet. */
const char *command_failure(void);

/* As above, and tells where to read on. */
enum outcome command_usage(const struct invocation *invocation, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* The exit code that fits an error which the command has no better word for. */
enum outcome command_outcome(enum err error);

/* Writes to standard output. A reader that went away ends the program quietly with success, any other failure with 5. */
void command_print(struct bytes text); /* byte for byte: files */
/* Prints what people read, or JSON, and clears it: of foreign text in it nothing hides or turns (log_reveal). A buffer that failed for want of memory
   ends the program with 5. */
void command_print_buf(struct buf *text);
void command_flush(void);

#endif
