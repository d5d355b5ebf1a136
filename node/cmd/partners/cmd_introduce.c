/* comity introduce: introduces a partner to other partners. */
#include "gossip/statements/introduction.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/partner_names.h"
#include "node/control/requests_node.h"

#include <string.h>

static enum outcome run(const struct invocation *invocation) {
    const char *name = invocation->arguments[0], *to = command_value(invocation, "to"), *note = command_value(invocation, "note");
    SCOPED struct buf names = {0}, out = {0};
    uint64_t count = 0;
    if (!to) return command_usage(invocation, "--to is missing: name the partners to introduce %s to, or all", name);
    if (note && strlen(note) > INTRODUCTION_NOTE_BYTES)
        return command_usage(invocation, "--note is longer than %d bytes", INTRODUCTION_NOTE_BYTES);
    enum outcome outcome = partner_names_put(invocation, "to", to, name, &names);
    const struct ask_introduce ask = {asked_text(name), asked_text(note), dealing_list(&names)};
    if (outcome == OUTCOME_SUCCESS) outcome = client_once(invocation, QUESTION_OF(INVITE, ask_introduce, &ask), &count, 1);
    if (outcome == OUTCOME_SUCCESS && invocation->json)
        buf_put_format(&out, "{\"introduced_to\":%llu}\n", (unsigned long long)count);
    else if (outcome == OUTCOME_SUCCESS)
        buf_put_format(
            &out,
            "%s and %llu partner%s are introduced to each other. Each decides for itself: `comity matter` shows it to them.\n",
            name, (unsigned long long)count, count == 1 ? "" : "s");
    if (outcome == OUTCOME_SUCCESS) command_print_buf(&out);
    return outcome;
}

static const struct command_option options[] = {
    {"to", "NAME[,NAME...]", "the partners that receive the introduction, or all"},
    {"note", "TEXT", "a description of the introduced agency, for these partners"},
    {0},
};

static const struct example examples[] = {
    {"Vouch for one partner to another", "introduce police.example --to court.example --note 'our national police'"},
    {},
};

const struct command cmd_introduce = {
    .name = "introduce",
    .examples = examples,
    .forms = ONE_FORM("NAME", "--to NAME[,NAME...]|all [--note TEXT]"),
    .summary = "introduce a partner to other partners, who may then trust it",
    .details =
        "The partners receive the introduced agency's card, and that agency receives theirs. The cards travel in this agency's\n"
        "log, signed and readable only by these agencies. An introduction trusts nobody: at each agency either a person accepts "
        "it\n"
        "(`comity trust accept`) or the policy file does. The policy file may require introductions from several agencies.",
    .prints_json = true,
    .options = options,
    .run = run,
};
