/* comity group follow, unfollow, invite, and join with a group's file. */
#include "node/cmd/sharing/group_community.h"

#include "gossip/codec/armour.h"
#include "gossip/statements/group_file.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/textfile.h"
#include "node/control/requests_sharing.h"

#include <unistd.h>

static enum err follow_words(struct buf *out, struct bytes document) {
    const uint64_t threshold = document_number(document, "threshold");
    print_facts(out, document, "follows: name, fingerprint, admins, up to: tlp_max, NOT TRUSTED: problem");
    buf_put_text(out, "\nThis agency now trusts the group's members, and suspends those that the group removes.\n");
    if (threshold == 1)
        buf_put_text(out,
                     "One admin alone decides who reads what you send to this group, and to all partners, up to that label.\n");
    else
        buf_put_format(out,
                       "Any %llu admins decide who reads what you send to this group, and to all partners, up to that label.\n",
                       (unsigned long long)threshold);
    if (!document_flag(document, "member"))
        buf_put_text(out,
                     "The node has no roster that lists this agency yet. It fetches one from an admin that has added your card: "
                     "see `comity group show`.\n");
    return buf_result(out);
}

static enum outcome follow_ask(const struct invocation *invocation, const char *name, struct bytes file) {
    struct ask_group_follow ask = {bytes_of_text(name), TLP_NONE, file};
    const enum outcome outcome = dealing_label(invocation, "tlp-max", &ask.label_max);
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION_OF(GROUP, ask_group_follow, &ask), follow_words)
                                      : outcome;
}

enum outcome group_follow(const struct invocation *invocation) {
    return follow_ask(invocation, invocation->arguments[1], bytes_of_text(""));
}

static enum err unfollow_words(struct buf *out, struct bytes document) {
    const uint64_t suspended = document_number(document, "suspended");
    print_fact(out, "unfollowed", document, "name");
    if (suspended > 0)
        buf_put_format(
            out,
            "Suspended, because only a group had vouched for them: %llu. `comity trust list` names them, and `comity trust "
            "accept NAME` keeps one.\n",
            (unsigned long long)suspended);
    if (document_flag(document, "member")) buf_put_text(out, "This agency stays a member until `comity group leave`.\n");
    return buf_result(out);
}

enum outcome group_unfollow(const struct invocation *invocation) {
    return dealing_print(invocation, FRAME_ASK_GROUP, unfollow_words);
}

enum outcome group_invite(const struct invocation *invocation) {
    SCOPED struct buf answer = {0};
    enum outcome outcome =
        client_fetch(invocation, QUESTION(GROUP, ask_named, asked_text("invite"), asked_text(invocation->arguments[1])), &answer);
    const struct bytes document = bytes_of_buf(&answer), fingerprint = document_string(document, "fingerprint");
    if (outcome == OUTCOME_SUCCESS && invocation->json) {
        outcome = client_document_print(invocation, document, NULL);
    } else if (outcome == OUTCOME_SUCCESS) {
        command_print(document_string(document, "file"));
        command_fail(invocation, outcome,
                     "send this file to the members, and tell them its fingerprint by another way. Each of them runs:\n"
                     "comity group join FILE --fingerprint %.*s --tlp-max LABEL",
                     (int)fingerprint.size, (const char *)fingerprint.data);
    }
    return outcome;
}

enum outcome group_join_by_file(const struct invocation *invocation) {
    const char *path = invocation->arguments[1], *fingerprint = command_value(invocation, "fingerprint");
    struct textfile file = {.bytes_max = 2 * GROUP_FILE_BYTES_MAX};
    SCOPED struct buf text = {0}, binary = {0};
    if (!fingerprint || !command_has(invocation, "tlp-max"))
        return command_usage(invocation, "with a group's file, give --fingerprint FP, as an admin told it to you, and --tlp-max "
                                         "LABEL: the highest TLP label for the agencies that are trusted through the roster");
    enum outcome outcome = setup_input(invocation, path, &file.fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (textfile_read_all(&file, &text) != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, file.reason);
    else if (armour_read(&binary, GROUP_FILE_ARMOUR, bytes_of_buf(&text)) != OK || binary.size == 0 ||
             binary.size > GROUP_FILE_BYTES_MAX)
        outcome =
            command_fail(invocation, OUTCOME_REFUSED,
                         "%s is not a group's file, or not all of it. An admin writes one with `comity group invite NAME`", path);
    else
        outcome = follow_ask(invocation, fingerprint, bytes_of_buf(&binary));
    textfile_close(&file);
    if (file.fd > STDIN_FILENO) close(file.fd);
    return outcome;
}
