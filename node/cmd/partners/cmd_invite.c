/* comity invite: a code with which a partner and this agency pin each other (gossip/statements/invitation.h). */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/partners/newcomer.h"
#include "node/cmd/cli/partner_names.h"
#include "node/control/requests_node.h"
#include "node/formats/json/document.h"
#include "node/identity/trust_files.h"

#include <czmq.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LOOK_MS   300
#define LISTEN_MS 20 /* interval for polling whether the node has begun to listen for the invited agency */

/* Fetches the state of the invitation from the engine; `document` is freed first. */
static enum outcome ask(const struct invocation *invocation, const struct link_question *question, struct buf *document) {
    buf_free(document);
    return client_fetch(invocation, question, document);
}

static enum outcome verb_ask(const struct invocation *invocation, const char *verb, struct buf *document) {
    return ask(invocation, QUESTION(INVITE, ask_verb, asked_text(verb)), document);
}

static enum outcome make(const struct invocation *invocation, struct buf *document) {
    const char *as = command_value(invocation, "as"), *address = command_value(invocation, "address");
    struct buf names = {0};
    enum outcome outcome = partner_names_put(invocation, "introduce", command_value(invocation, "introduce"), NULL, &names);
    const struct ask_invite invite = {asked_text(as), asked_text(address), command_has(invocation, "yes"), dealing_list(&names)};
    if (outcome == OUTCOME_SUCCESS) outcome = ask(invocation, QUESTION_OF(INVITE, ask_invite, &invite), document);
    buf_free(&names);
    while (outcome == OUTCOME_SUCCESS && document_flag(bytes_of_buf(document), "open") &&
           !document_flag(bytes_of_buf(document), "listening")) {
        zclock_sleep(LISTEN_MS);
        outcome = verb_ask(invocation, "show", document);
    }
    if (outcome != OUTCOME_SUCCESS || document_flag(bytes_of_buf(document), "open")) return outcome;
    struct bytes problem = document_string(bytes_of_buf(document), "problem");
    return command_fail(invocation, OUTCOME_REFUSED, "no invitation: %.*s", (int)problem.size, (const char *)problem.data);
}

/* --- the agency that used the code --- */

static enum outcome guest_accept(const struct invocation *invocation, struct buf *document) {
    struct bytes facts = bytes_of_buf(document), name = document_string(facts, "name");
    char text[TRUST_NAME_BYTES_MAX + 1];
    struct card_file guest = {0};
    snprintf(text, sizeof text, "%.*s", (int)name.size, (const char *)name.data);
    if (name.size == 0) return command_fail(invocation, OUTCOME_NOT_FOUND, "nobody has used the code yet");
    enum err err = card_dearmour(&guest.binary, document_string(facts, "card"));
    if (err == OK) err = card_read(&guest.card, bytes_of_buf(&guest.binary));
    enum outcome outcome = err == OK ? newcomer_confirm(invocation, &guest.card, text)
                                     : command_fail(invocation, OUTCOME_INTERNAL, "the received card: %s", err_text(err));
    card_file_free(&guest);
    if (outcome == OUTCOME_REFUSED) {
        enum outcome ended = verb_ask(invocation, "end", document);
        return ended == OUTCOME_SUCCESS ? outcome : ended;
    }
    return outcome == OUTCOME_SUCCESS ? verb_ask(invocation, "accept", document) : outcome;
}

/* On a terminal, waits until the partner has used the code. */
static enum outcome stay(const struct invocation *invocation, struct buf *document) {
    enum outcome outcome = OUTCOME_SUCCESS;
    bool asked = false;
    terminal_say(bytes_of_text("\nWaiting for your partner. Ctrl-C leaves the code open: `comity invite accept` resumes, "
                               "`comity invite end` cancels it.\n"));
    while (outcome == OUTCOME_SUCCESS && document_flag(bytes_of_buf(document), "open")) {
        if (!asked && document_string(bytes_of_buf(document), "name").size > 0) {
            outcome = guest_accept(invocation, document);
            asked = true;
            continue;
        }
        zclock_sleep(LOOK_MS);
        outcome = verb_ask(invocation, "show", document);
    }
    return outcome;
}

/* --- output --- */

static enum err words(struct buf *out, struct bytes document) {
    terminal_page();
    struct bytes name = document_string(document, "name"), problem = document_string(document, "problem"),
                 code = document_string(document, "code"), ends = document_string(document, "ends");
    if (document_flag(document, "used"))
        buf_put_format(out, "%.*s and this agency now trust each other.\n", (int)name.size, (const char *)name.data);
    else if (!document_flag(document, "open"))
        buf_put_format(out, "The invitation has ended: %.*s.\n", (int)problem.size, (const char *)problem.data);
    else if (name.size > 0)
        buf_put_format(out, "%.*s has used the code%s.\n", (int)name.size, (const char *)name.data,
                       document_flag(document, "accepted") ? "; it is trusted as soon as it agrees, too"
                                                           : " and waits: `comity invite accept`");
    else
        buf_put_format(out, "%.*s\nopen until %.*s; nobody has used it yet.\n", (int)code.size, (const char *)code.data,
                       (int)ends.size, (const char *)ends.data);
    return buf_result(out);
}

static void code_print(struct bytes document) {
    struct bytes code = document_string(document, "code");
    char text[512];
    snprintf(text, sizeof text, "%.*s", (int)code.size, (const char *)code.data);
    terminal_say(bytes_of_text(
        "Read this code to your partner, or send it over a private channel. It is valid for one agency and one hour:\n"));
    printf("%s\n", text);
    command_flush();
    newcomer_qr(text);
    fprintf(stderr, "Your partner types: comity join %s\n", text);
    terminal_say(bytes_of_text("If this node is behind NAT or a firewall, the code cannot work: let your partner invite you.\n"));
}

static enum outcome run(const struct invocation *invocation) {
    const char *verb = invocation->argument_count > 0 ? invocation->arguments[0] : "";
    SCOPED struct buf document = {0};
    enum outcome outcome;
    if (verb[0]) {
        outcome = verb_ask(invocation, strcmp(verb, "accept") == 0 ? "show" : verb, &document);
        if (outcome == OUTCOME_SUCCESS && strcmp(verb, "accept") == 0) outcome = guest_accept(invocation, &document);
        if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), words);
    } else {
        outcome = make(invocation, &document);
        bool person = isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
        if (outcome == OUTCOME_SUCCESS && invocation->json)
            outcome = client_document_print(invocation, bytes_of_buf(&document), NULL);
        else if (outcome == OUTCOME_SUCCESS)
            code_print(bytes_of_buf(&document));
        if (outcome == OUTCOME_SUCCESS && person && !invocation->json) {
            outcome = stay(invocation, &document);
            if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), words);
        }
    }
    return outcome;
}

static const struct command_option options[] = {
    {"as", "NAME", "your name for the invited agency (default: the name that it gives itself)"},
    {"address", "HOST:PORT", "the address at which your partner reaches this node (default: `comity config get advertise`)"},
    {"introduce", "NAME[,NAME...]", "introduce the invited agency and these partners to each other; or all"},
    {"yes", NULL, "trust any agency that uses the code, without asking"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "", "[--as NAME] [--address HOST:PORT] [--introduce NAME[,NAME...]|all] [--yes]", .most = 1},
    {"show", "", "", .means = "list"},
    {"accept", "", "[--yes]"},
    {"end", "", "", .means = "remove"},
    {0},
};

static const struct example examples[] = {
    {"Print a code to read to a new partner", "invite --as customs.example --yes"},
    {"Withdraw the code", "invite end"},
    {},
};

const struct command cmd_invite = {
    .name = "invite",
    .examples = examples,
    .forms = forms,
    .summary = "create a code with which a partner and this agency trust each other",
    .details =
        "The code replaces the exchange of two cards and two fingerprints. Read it to your partner over the telephone; your\n"
        "partner types `comity join CODE`. Each of you sees which agency is about to be trusted. The code contains this node's\n"
        "address and 128 random bits, and is valid for one hour and one agency.\n"
        "On a terminal the command waits until your partner has used the code. Otherwise it only prints the code: `comity matter`\n"
        "later shows the agency that used it, and `accept` trusts that agency.",
    .prints_json = true,
    .options = options,
    .run = run,
};
