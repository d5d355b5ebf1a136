#include "node/cmd/cli/spellings.h"

#include <stdio.h>
#include <string.h>

const char *spelling_earlier(const struct command *command, const struct command_option *option) {
    const bool grants =
        strcmp(command->name, "client") == 0 || strcmp(command->name, "token") == 0 || strcmp(command->name, "user") == 0;
    return grants && strcmp(option->name, "tlp-max") == 0 ? "max-label" : NULL;
}

const char *spelling_help(char out[static SPELLING_HELP_BYTES], const struct command_option *option) {
    snprintf(out, SPELLING_HELP_BYTES, "the same as --%s", option->name);
    return out;
}
