/* comity: one binary; a table of commands. The processes of a node are this program too: `comity --role NAME`. */
#include "crypto/selftest.h"
#include "gossip/policy/policy.h"
#include "node/cmd/cli/error_line.h"
#include "node/commands.h"
#include "node/process/proc.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

int main(int argc, char **argv) {
    const char *failed = "libsodium";
    signal(SIGPIPE, SIG_IGN);
    if (argc == 3 && strcmp(argv[1], "--role") == 0) {
        int status = proc_role_main(argv[2]);
        if (status >= 0) return status;
        fprintf(stderr, "comity: there is no role '%s'; `comity run` starts the roles by itself\n", argv[2]);
        return OUTCOME_USAGE;
    }
    if (selftest_run(&failed) != OK) {
        fprintf(stderr, "comity: the cryptographic self-test '%s' failed: this machine or its libsodium is not to be used\n",
                failed);
        return OUTCOME_INTERNAL;
    }
    if (policy_selftest(&failed) != OK) {
        fprintf(stderr, "comity: the self-test of the policy failed at '%s': this build is not to be used\n", failed);
        return OUTCOME_INTERNAL;
    }
    const enum outcome outcome = command_main(commands_all(), argc, argv);
    error_line_print(outcome);
    return outcome;
}
