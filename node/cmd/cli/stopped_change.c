#include "node/cmd/cli/stopped_change.h"

#include "node/access/changed_by.h"
#include "node/process/login.h"

#include <unistd.h>

void stopped_change_note(const struct invocation *invocation, enum access_file kind) {
    enum err err = changed_by_note(invocation->dir, kind, login_of(getpid(), geteuid()));
    if (err != OK)
        command_fail(invocation, OUTCOME_SUCCESS, "note: %s/" CHANGED_BY_FILE ": %s; the ledger will not name who made this change",
                     invocation->dir, err_text(err));
}
