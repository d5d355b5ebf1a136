/* comity permission, comity share: asking an author whether its object may be passed on, answering such questions, and passing it on. */
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/shown_rows.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/wholes.h"
#include "node/control/requests_sharing.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/sharing/share_kept.h"

#include <inttypes.h>
#include <string.h>

/* "H2" or "H1,H2", as bits. */
static bool codes_parse(uint8_t *out, const char *list) {
    *out = 0;
    for (const char *at = list; at; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL) {
        if ((at[0] != 'H' && at[0] != 'h') || at[1] < '0' || at[1] > '3' || (at[2] && at[2] != ',')) return false;
        *out |= (uint8_t)(1u << (at[1] - '0'));
    }
    return true;
}

static void codes_cell(struct buf *out, struct bytes row, struct bytes document) {
    uint64_t codes = document_number(row, "codes");
    (void)document;
    for (unsigned code = 0; code < 4; code++)
        if (codes >> code & 1) buf_put_format(out, "%sH%u", codes & ((1u << code) - 1) ? "," : "", code);
}

static void state_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes lapsed = document_string(row, "lapsed");
    (void)document;
    buf_put(out, document_string(row, "state"));
    if (lapsed.size > 0) buf_put_format(out, ", lapsed (%.*s)", (int)lapsed.size, (const char *)lapsed.data);
}

static const struct print_own cells[] = {{"consents to", codes_cell}, {"state", state_cell}, {0}};

static void open_count(void *context, struct bytes row) {
    size_t *open = context;
    *open += document_flag(row, "incoming") && bytes_equal_text(document_string(row, "state"), "asked") &&
             document_string(row, "lapsed").size == 0;
}

static enum err list_words(struct buf *out, struct bytes document) {
    size_t open = 0;
    if (print_table(out, document, "permissions",
                    "agency, asked: direction, state, object, for: reader, until (UTC): until_ms 16, consents to, why: reason",
                    cells) == 0)
        buf_put_text(out, "No permission was asked for or given.\n");
    wholes_grant_notes(out, document);
    document_each(document, "permissions", open_count, &open);
    if (open > 0)
        buf_put_format(out, "\n%zu wait%s for an answer of this agency: `comity permission grant OBJECT-ID`, or deny.\n", open,
                       open == 1 ? "s" : "");
    return buf_result(out);
}

static enum outcome say(const struct invocation *invocation, uint64_t verb) {
    const char *to = command_value(invocation, "to"), *codes = command_value(invocation, "codes");
    const bool asks = verb == VERB_PERMISSION_ASK, grants = verb == VERB_PERMISSION_GRANT;
    struct ask_permission ask = {.verb = verb,
                                 .object = bytes_of_text(invocation->arguments[1]),
                                 .other = dealing_value(invocation, asks ? "from" : "for"),
                                 .reason = dealing_value(invocation, "reason")};
    struct buf names = {0};
    if (asks && !to) return command_usage(invocation, "name the recipients: --to NAME[,NAME...]");
    if (!grants && ask.reason.size > PERMIT_REASON_BYTES_MAX)
        return command_usage(invocation, "--reason is longer than %d bytes", PERMIT_REASON_BYTES_MAX);
    if (grants && codes && !codes_parse(&ask.codes, codes))
        return command_usage(invocation, "--codes %s: valid values are H0, H1, H2 and H3", codes);
    enum outcome outcome = grants ? dealing_moment(invocation, "until", true, &ask.until_ms) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_names(invocation, "to", to, &names);
    ask.readers = dealing_list(&names);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "whole")) {
        const struct ask_whole whole = {.verb = asked_text(invocation->arguments[0]),
                                        .id = ask.object,
                                        .note = ask.reason,
                                        .readers = ask.readers,
                                        .other = ask.other,
                                        .until_ms = ask.until_ms,
                                        .codes = ask.codes};
        outcome = wholes_act(invocation, &whole);
    } else if (outcome == OUTCOME_SUCCESS)
        outcome = client_print(invocation,
                               grants ? QUESTION_OF(PERMISSION, ask_permission_grant, &ask)
                                      : QUESTION_OF(PERMISSION, ask_permission, &ask),
                               list_words);
    if (outcome == OUTCOME_SUCCESS && (asks || grants)) wholes_alone_note(invocation, invocation->arguments[1]);
    buf_free(&names);
    return outcome;
}

static enum outcome ask_run(const struct invocation *invocation) { return say(invocation, VERB_PERMISSION_ASK); }
static enum outcome grant_run(const struct invocation *invocation) { return say(invocation, VERB_PERMISSION_GRANT); }
static enum outcome deny_run(const struct invocation *invocation) { return say(invocation, VERB_PERMISSION_DENY); }
static enum outcome withdraw_run(const struct invocation *invocation) { return say(invocation, VERB_PERMISSION_WITHDRAW); }

static enum outcome list_run(const struct invocation *invocation) {
    return shown_rows_ask(invocation, QUESTION(PERMISSION, ask_number, VERB_PERMISSION_LIST),
                          &(struct shown_list){"permissions", "object", list_words});
}

static const struct command_form permission_forms[] = {
    {"ask", "OBJECT-ID", "[--to NAME[,NAME...]] [--whole]", ask_run},
    {"grant", "OBJECT-ID", "[--to NAME[,NAME...]] [--whole]", grant_run, .marks = FORM_WEIGHTY, .means = "add"},
    {"deny", "OBJECT-ID", "[--to NAME[,NAME...]] [--whole]", deny_run},
    {"withdraw", "OBJECT-ID", "[--to NAME[,NAME...]] [--whole]", withdraw_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {"list", "", "", list_run},
    {"show", "OBJECT-ID", "", list_run},
    {0},
};

static const struct command_option permission_options[] = {
    {"to", "NAME[,NAME...]", "the intended recipients: names, or the 64 digits of an agency's id"},
    {"whole", NULL, WHOLE_HELP, "ask, grant, deny, withdraw"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id", "ask"},
    {"for", "NAME", "the agency that you answer, if several asked or none did", "grant, deny, withdraw"},
    {"reason", "TEXT", "the reason, for the other agency", "ask, deny, withdraw"},
    {"until", "TIME", "when the permission expires (2026-12-31T12:00:00Z, or 3d from now)", "grant"},
    {"codes", "H2[,H1...]", "the handling codes that the permission covers", "grant"},
    {0},
};

const struct command cmd_permission = {
    .name = "permission",
    .forms = permission_forms,
    .summary = "ask an author for permission to pass its object on; answer such requests",
    .details =
        "A permission is signed by the author. It names one version of the object, the agency that may pass it on, and the\n"
        "recipients. Each recipient gets proof of the permission. `comity share` passes an object on. After a withdrawal the\n"
        "other agency's node stops passing the object on; copies already passed on stay until `comity recall`.",
    .prints_json = true,
    .options = permission_options,
};

static enum outcome kept_publish(const struct invocation *invocation, const struct share_kept *kept) {
    struct audience_request request;
    const struct publish_task task = {
        .request = &request, .path = invocation->arguments[0], .data = bytes_of_buf(&kept->text), .whole = kept->file};
    enum outcome outcome = audience_options(invocation, &request);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (strcmp(request.to, LIST_SELF) == 0) return command_usage(invocation, "it is kept for this agency already: name partners");
    if (kept->text.size == 0) return command_fail(invocation, OUTCOME_REFUSED, "nothing of it may go, and nothing was shared");
    outcome = publish_run(invocation, &task);
    if (outcome == OUTCOME_SUCCESS) wholes_alone_note(invocation, invocation->arguments[0]);
    if (outcome != OUTCOME_SUCCESS || kept->restricted == 0) return outcome;
    return command_fail(invocation, OUTCOME_REFUSED, "restricted parts that were not shared: %" PRIu64, kept->restricted);
}

static enum outcome share_run(const struct invocation *invocation) {
    struct ask_share ask = {.object = bytes_of_text(invocation->arguments[0]), .author = dealing_value(invocation, "from")};
    const char *to = command_value(invocation, "to");
    struct buf names = {0};
    if (!to) return command_usage(invocation, "name the recipients: --to NAME[,NAME...]");
    struct share_kept kept;
    enum outcome outcome = share_kept_read(invocation, &kept);
    if (outcome == OUTCOME_SUCCESS && kept.found) outcome = kept_publish(invocation, &kept);
    buf_free(&kept.text);
    if (outcome != OUTCOME_SUCCESS || kept.found) return outcome;
    if (command_has(invocation, "texts") || command_has(invocation, "files") || command_has(invocation, "own-source"))
        return command_usage(invocation, "--texts, --files and --own-source are for what this agency keeps for itself");
    outcome = dealing_names(invocation, "to", to, &names);
    ask.readers = dealing_list(&names);
    const struct ask_whole whole = {.verb = asked_text("share"), .id = ask.object, .readers = ask.readers, .other = ask.author};
    if (outcome == OUTCOME_SUCCESS)
        outcome = command_has(invocation, "whole") ? wholes_act(invocation, &whole)
                                                   : client_print(invocation, QUESTION_OF(SHARE, ask_share, &ask), NULL);
    if (outcome == OUTCOME_SUCCESS) wholes_alone_note(invocation, invocation->arguments[0]);
    buf_free(&names);
    return outcome;
}

static const struct command_option share_options[] = {
    {"to", "NAME[,NAME...]", "the trusted agencies that receive the object"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id"},
    {"whole", NULL, WHOLE_HELP "; exit 3 if a part is left out"},
    {"texts", NULL, "of a kept MISP event, also the texts and reports"},
    {"files", NULL, "of a kept MISP event, also the attachments and samples"},
    FILE_UNREAD_OPTION(NULL),
    OWN_SOURCE_OPTION(NULL),
    REASON_OPTION,
    {"verbose", NULL, "of what is kept, list all refusals, not just 20"},
    EXCEPTION_OPTION,
    {0},
};

const struct command cmd_share = {
    .name = "share",
    .forms = ONE_FORM("OBJECT-ID", "--to NAME[,NAME...] [--from NAME] [--whole]"),
    .summary = "pass another agency's object on, with its author's proof and permission; publish a kept one",
    .details = "The author must have given permission for each recipient (`comity permission`), unless the object is TLP:CLEAR or\n"
               "TLP:GREEN and not marked H2. Recipients see the verified author, and that this agency passed the object on.\n"
               "An object that was kept with --to self is published as this agency's own, and --to may name a group. The id\n"
               "x-misp-event--UUID stands for a whole event of the own archive, without the parts that MISP restricts.",
    .prints_json = true,
    .options = share_options,
    .run = share_run,
};
