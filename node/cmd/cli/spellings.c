#include "node/cmd/cli/spellings.h"

#include <stdio.h>
#include <string.h>

static const struct spelling {
    const char *command, *option, *earlier;
} spellings[] = {
    {"client", "tlp-max", "max-label"}, {"token", "tlp-max", "max-label"},
    {"user", "tlp-max", "max-label"},   {"client", "until", "expires"},
    {"token", "until", "expires"},      {"group", "until", "ends"},
    {"group", "deadline", "due"},       {"evidence", "filter", "query"},
    {"recall", "filter", "query"},      {"get", "out", "save"},
};

const char *spelling_earlier(const struct command *command, const struct command_option *option) {
    for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++)
        if (strcmp(spellings[i].command, command->name) == 0 && strcmp(spellings[i].option, option->name) == 0)
            return spellings[i].earlier;
    return NULL;
}

const char *spelling_help(char out[static SPELLING_HELP_BYTES], const struct command_option *option) {
    snprintf(out, SPELLING_HELP_BYTES, "the same as --%s", option->name);
    return out;
}
