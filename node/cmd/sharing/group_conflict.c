#include "node/cmd/sharing/group_conflict.h"

#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/control/bodies.h"
#include "node/formats/json/document.h"

static void member_look(void *context, struct bytes member) {
    struct buf *names = context;
    if (!bytes_equal_text(document_string(member, "state"), "contested")) return;
    if (names->size > 0) buf_put_text(names, ", ");
    document_cell(names, member, "agency");
}

enum outcome group_change_confirm(const struct invocation *invocation) {
    return consent_ask(invocation, bytes_of(NULL, 0), "Make this change to the group?");
}

enum outcome group_conflict(const struct invocation *invocation) {
    SCOPED struct buf document = {0}, names = {0};
    const char *name = invocation->arguments[1];
    enum outcome outcome =
        client_fetch(invocation, QUESTION(GROUP, ask_named, bytes_of_text("show"), bytes_of_text(name)), &document);
    if (outcome == OUTCOME_SUCCESS) document_each(bytes_of_buf(&document), "members", member_look, &names);
    if (outcome == OUTCOME_SUCCESS && names.size > 0) {
        command_fail(invocation, OUTCOME_SUCCESS,
                     "the admins of %s contradicted each other: one of them removed %.*s, and a concurrent change by another admin "
                     "did not include that. The removal applies. Your change makes it permanent, unless it adds them again",
                     name, (int)names.size, (const char *)names.data);
        outcome = group_change_confirm(invocation);
    }
    return outcome;
}
