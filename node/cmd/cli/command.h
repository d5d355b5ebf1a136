/* command: the definition of a command, its command line parsing and its exit codes. A command's forms and options are its whole
   grammar: parsing, usage lines, help, manual pages and completion come from them (grammar.h). node/commands.c lists them. */
#ifndef NODE_COMMAND_H
#define NODE_COMMAND_H

#include "crypto/bytes.h"

/* The rows of a command's tables leave out the last fields that they do not need. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

#define COMMAND_MESSAGE_BYTES 4096
#define COMMAND_OPTIONS_MAX   64
#define COMMAND_DIR_MAX       512
#define COMMAND_GIVEN_MAX     256 /* options on one line */

/* Exit codes: a contract with scripts. */
enum outcome {
    OUTCOME_SUCCESS = 0,
    OUTCOME_NOT_FOUND = 1,
    OUTCOME_USAGE = 2,
    OUTCOME_REFUSED = 3, /* some or all */
    OUTCOME_NOT_RUNNING = 4,
    OUTCOME_INTERNAL = 5
};

/* An option that means something else to some verbs has a row for each meaning, one behind the other. */
struct command_option {
    const char *name;     /* without the dashes; null ends a list */
    const char *argument; /* "FILE"; null for a switch */
    const char *help;
    const char *verbs; /* those that it belongs to: "add, change"; null: all */
};

#define REASON_OPTION                                                                                                              \
    { "reason", "TEXT", "the reason for the query, which the ledger records" }

/* Of commands that send to other agencies; client_open passes it to the node. */
#define EXCEPTION_OPTION                                                                                                           \
    { "exception", "GROUNDS", "send personal data without an agreement this once; the ledger records the grounds" }

struct invocation;

enum form_mark {
    FORM_LOOKS = 1,  /* its --reason tells the ledger why somebody looks */
    FORM_WEIGHTY = 2 /* it runs only under its own verb: any other word for it gets a suggestion */
};

/* One way to call a command, and one usage line. A verb may have several; the first that takes the given arguments runs. */
struct command_form {
    const char *verb;      /* null: it has none */
    const char *arguments; /* a word for each place: "", "NAME AGENCY..." (one or more of the last), "[FILE]"; null ends a list */
    const char *options;   /* the main ones, as its usage line shows them */
    enum outcome (*run)(const struct invocation *invocation); /* null: the command's */
    unsigned marks;                                           /* of enum form_mark */
    const char *means; /* the shared verbs (list, show, add, change, remove) or other words that stand for its verb; or null */
    size_t most;       /* the most arguments, where `arguments` does not say it; else 0 */
};

/* The forms of a command that has one, without a verb: its arguments, its main options, and further fields by name. */
#define ONE_FORM(...) ((const struct command_form[]){{NULL, __VA_ARGS__}, {0}})

/* A command's help and manual page begin with its examples. tests/e2e/test_guide.py runs them in their order. A word in capitals
   is one that the user must replace. */
struct example {
    const char *what; /* what it does, as a sentence without its full stop; null ends a list */
    const char *line; /* the shell's command line, without the leading word "comity" */
};

/* A command whose forms all have verbs is a noun. Without a verb it does what `list` stands for. */
struct command {
    const char *name;
    const char *behind; /* of an application's: the command that it follows in `comity help --all` */
    const struct example *examples;
    const struct command_form *forms;
    const char *summary;                  /* one line */
    const char *details;                  /* further lines of help, or null */
    bool prints_json;                     /* takes --json */
    const struct command_option *options; /* its own; null when it has none */
    bool options_of_verbs;                /* an option that belongs to other verbs is refused */
    enum outcome (*run)(const struct invocation *invocation);
};

/* One call of a command. Views point into argv, which outlives it. */
struct invocation {
    const struct command *command;
    const struct command_form *form; /* the one that runs; its verb is arguments[0], whichever word was typed for it */
    char dir[COMMAND_DIR_MAX];       /* --dir, COMITY_DIR or the default; never empty */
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

/* Runs the command that the line names, from a table that ends with null. --dir and --json may stand before its name. */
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

/* Says that an argument is missing, with the usage lines. */
enum outcome command_incomplete(const struct invocation *invocation);

/* The NAME of `comity NOUN show NAME`, for a function that also lists; null if the verb is another. */
const char *command_shown(const struct invocation *invocation);
/* Says that the noun has nothing of that name. */
enum outcome command_not_listed(const struct invocation *invocation);

/* The exit code that fits an error which the command has no better word for. */
enum outcome command_outcome(enum err error);

/* Writes to standard output. If its reader has gone, the rest is dropped; any other failure ends the program with 5. */
void command_print(struct bytes text); /* byte for byte: files */
/* Prints what people read, or JSON, and clears it: of foreign text in it nothing hides or turns (log_reveal). A buffer that failed for want of memory
   ends the program with 5. */
void command_print_buf(struct buf *text);
void command_show(void); /* writes out what was printed */
/* Likewise, for a command that must not go on unread, such as a feed: if the reader has gone, the program ends quietly, with
   success unless it has reported a failure. */
void command_flush(void);

#endif
