#include "node/cmd/cli/guesses.h"

#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/hint.h"

#include <string.h>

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

/* --- a word too many --- */

bool guess_takes_several(const struct command_option *option) {
    return strcmp(option->name, "to") == 0 || strstr(option->argument, "[,");
}

static bool takes_words(struct bytes placeholder) { return grammar_names("TEXT WORDS GROUNDS VALUE FILTER", placeholder); }

void guess_surplus(struct buf *out, const struct invocation *invocation, const struct command_form *form,
                   const struct guess_follower *followers) {
    const size_t skipped = form->verb != NULL, most = grammar_most(form);
    const char *surplus = invocation->arguments[skipped + most];
    const struct guess_follower *meant = NULL;
    SCOPED struct buf words = {};
    for (const struct guess_follower *each = followers; each->option; each++) {
        const bool fits = guess_takes_several(each->option) || takes_words(bytes_of_text(each->option->argument));
        if (fits && (!meant || each->word == surplus)) meant = each;
    }
    const bool last = most > 0 && takes_words(grammar_argument(form, most - 1));
    if (meant && guess_takes_several(meant->option)) {
        buf_put_format(out, ". Put commas between several:\n    --%s %s,%s", meant->option->name, meant->value, meant->word);
        return;
    }
    if (!meant && !last) return;
    buf_put_text(&words, meant ? meant->value : invocation->arguments[skipped + most - 1]);
    size_t at = meant ? 0 : skipped + most;
    while (meant && at < invocation->argument_count && invocation->arguments[at] != meant->word) at++;
    for (size_t left = invocation->argument_count - skipped - most; left > 0 && at < invocation->argument_count; left--)
        buf_put_format(&words, " %s", invocation->arguments[at++]);
    buf_put_format(out, ". Put quotes around several %s:\n    ", meant ? "words" : "words or values");
    if (meant) buf_put_format(out, "--%s ", meant->option->name);
    hint_word(out, bytes_of_buf(&words));
}

/* --- a word that was not replaced --- */

static bool is_placeholder(const char *word, struct bytes own) {
    const bool capitals = word[0] && word[strspn(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-")] == 0;
    return capitals && (bytes_equal_text(own, word) || grammar_names("TEXT PATH VALUE", bytes_of_text(word)));
}

const char *guess_placeholder(const struct invocation *invocation) {
    const struct command_form *form = invocation->form;
    for (const struct command_given *given = invocation->given; given < invocation->given + invocation->given_count; given++) {
        const char *own = invocation->command->options[given->option].argument;
        if (own && is_placeholder(given->value, bytes_of_text(own))) return given->value;
    }
    /* Any word may be looked up. */
    for (size_t skipped = form->verb != NULL, i = skipped; !(form->marks & FORM_LOOKS) && i < invocation->argument_count; i++)
        if (is_placeholder(invocation->arguments[i], grammar_argument(form, i - skipped))) return invocation->arguments[i];
    return NULL;
}
