#include "node/cmd/cli/consent.h"

#include "node/cmd/cli/terminal.h"
#include "node/identity/passphrase.h"

#include <stdio.h>
#include <strings.h>
#include <unistd.h>

bool consent_wanted(const struct invocation *invocation) {
    return !invocation->json && !command_has(invocation, "yes") && isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

enum outcome consent_ask(const struct invocation *invocation, struct bytes outlook, const char *question) {
    char answer[16] = "";
    if (!consent_wanted(invocation)) return OUTCOME_SUCCESS;
    command_flush();
    terminal_say(outlook);
    (void)fprintf(stderr, "%s [y/N] ", question);
    if (terminal_ask("", answer, sizeof answer) == OK && (strcasecmp(answer, "y") == 0 || strcasecmp(answer, "yes") == 0))
        return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "nothing was changed");
}
