#include "node/cmd/cli/guesses.h"

#include "node/cmd/cli/grammar.h"

static const struct guess {
    const char *words, *command;
} commands[] = {
    {"partner partners agency agencies", "trust"},
    {"whoami fingerprint", "card show"},
    {"find lookup query", "search"},
    {"start", "run --background"},
    {"settings setting", "config"},
    {"audit", "ledger"},
    {"allowlist whitelist", "never-block"},
    {"import", "publish"},
};

/* Each row has words for one thing. The first that the command has as an option is suggested. */
static const char *const options[] = {
    "until valid-for expires expiry expire ends ttl",
    "deadline due",
    "tlp tlp-max label",
    "since hours",
    "out output save",
    "filter query where",
    "to recipients",
};

const char *guess_command(const char *typed) {
    for (size_t i = 0; i < countof(commands); i++)
        if (grammar_names(commands[i].words, bytes_of_text(typed))) return commands[i].command;
    return NULL;
}

static const char *option_called(const struct command *command, const char *verb, struct bytes word) {
    for (const struct command_option *option = NULL; (option = grammar_option_next(command, option)) != NULL;)
        if (bytes_equal_text(word, option->name) && (!verb || grammar_option_of(option, verb))) return option->name;
    return NULL;
}

const char *guess_option(const struct command *command, const char *verb, struct bytes typed) {
    for (size_t i = 0; i < countof(options); i++) {
        if (!grammar_names(options[i], typed)) continue;
        for (struct bytes rest = bytes_of_text(options[i]), word; grammar_word(&word, &rest, " ");) {
            const char *name = option_called(command, verb, word);
            if (name) return name;
        }
    }
    return NULL;
}
