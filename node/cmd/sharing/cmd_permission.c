/* comity permission, comity share: asking an author whether its object may be passed on, answering such questions, and passing it on. */
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/texts.h"
#include "node/cmd/cli/shown_rows.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/wholes.h"
#include "node/control/requests_sharing.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/publish/still_recalled.h"
#include "node/client/kept_read.h"
#include "node/cmd/cli/consent.h"
#include "node/formats/values/stixid.h"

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
    /* Nobody can open a file without its content. */
    if (outcome == OUTCOME_SUCCESS && (command_has(invocation, "whole") || bytes_begins(ask.object, "file--"))) {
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

static const struct example permission_examples[] = {
    {"Ask the author whether an object may be passed on",
     "permission ask botnet.example --to court.example --reason 'for the warrant'"},
    {"List the permissions that were asked for or given", "permission list"},
    {},
};

const struct command cmd_permission = {
    .name = "permission",
    .examples = permission_examples,
    .forms = permission_forms,
    .summary = "ask an author for permission to pass its object on; answer such requests",
    .details =
        "A permission is signed by the author. It names one version of the object, the agency that may pass it on, and the\n"
        "recipients. Each recipient gets proof of the permission. `comity share` passes an object on. After a withdrawal the\n"
        "other agency's node stops passing the object on; copies already passed on stay until `comity recall`.",
    .prints_json = true,
    .options = permission_options,
};

/* A report by itself is only a title and a list of ids. */
static enum outcome whole_choose(const struct invocation *invocation, bool *whole) {
    const struct bytes type = stixid_type(bytes_of_text(invocation->arguments[0]));
    *whole = command_has(invocation, "whole");
    if (*whole && command_has(invocation, "alone")) return command_usage(invocation, "give --whole or --alone, not both");
    if (*whole || command_has(invocation, "alone") || (!bytes_equal_text(type, "report") && !bytes_equal_text(type, "grouping")))
        return OUTCOME_SUCCESS;
    if (!consent_wanted(invocation))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "a report lists its values, and does not hold them. Nothing was shared: --whole sends them with it, "
                            "and --alone only the report");
    *whole = true;
    const char *outlook = "A report lists its values, and does not hold them. --alone sends only the report.\n";
    return consent_ask(invocation, bytes_of_text(outlook), "Send it with the objects that it lists?");
}

static void stays_tell(void *context, struct bytes row) {
    const struct invocation *const *invocation = context;
    const struct bytes reason = document_string(row, "reason");
    const uint64_t count = document_number(row, "count");
    if (count == 0)
        command_fail(*invocation, OUTCOME_REFUSED, "%.*s", (int)reason.size, (const char *)reason.data);
    else
        command_fail(*invocation, OUTCOME_SUCCESS, "left out %" PRIu64 ": %.*s", count, (int)reason.size,
                     (const char *)reason.data);
}

static enum outcome kept_publish(const struct invocation *invocation, const struct kept_read *kept) {
    const struct bytes account = bytes_of_buf(&kept->account);
    const uint64_t restricted = document_number(account, "restricted_count");
    struct audience_request request;
    const struct publish_task task = {.request = &request,
                                      .path = invocation->arguments[0],
                                      .data = bytes_of_buf(&kept->text),
                                      .whole = document_flag(account, "file")};
    enum outcome outcome = audience_options(invocation, &request);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (strcmp(request.to, LIST_SELF) == 0) return command_usage(invocation, "it is kept for this agency already: name partners");
    request.recalled_too = command_has(invocation, "recalled-too");
    document_each(account, "restricted", stays_tell, &invocation);
    document_each(account, "left_out", stays_tell, &invocation);
    if (kept->text.size == 0) return command_fail(invocation, OUTCOME_REFUSED, "nothing of it may go, and nothing was shared");
    outcome = publish_run(invocation, &task);
    if (outcome != OUTCOME_SUCCESS || restricted == 0) return outcome;
    return command_fail(invocation, OUTCOME_REFUSED, "restricted parts that were not shared: %" PRIu64, restricted);
}

static enum outcome kept_fetch(const struct invocation *invocation, bool whole, struct kept_read *out) {
    const struct ask_outgoing ask = {.id = asked_text(invocation->arguments[0]),
                                     .author = asked_text(command_value(invocation, "from")),
                                     .to = asked_text(command_value(invocation, "to")),
                                     .whole = whole,
                                     .texts = command_has(invocation, "texts"),
                                     .files = command_has(invocation, "files")};
    struct client client;
    struct link_end end;
    if (stixid_type(ask.id).size == 0 || ask.id.size > ITEM_ID_BYTES_MAX) return OUTCOME_SUCCESS;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_ended(&client, kept_read(out, &client.link, ask, &end), &end);
    client_close(&client);
    return outcome;
}

static enum outcome pass_on(const struct invocation *invocation, bool whole) {
    struct ask_share ask = {.object = bytes_of_text(invocation->arguments[0]), .author = dealing_value(invocation, "from")};
    struct buf names = {0};
    if (command_has(invocation, "texts") || command_has(invocation, "files") || command_has(invocation, "own-source") ||
        command_has(invocation, "again") || command_has(invocation, "recalled-too"))
        return command_usage(
            invocation, "--texts, --files, --again, --recalled-too and --own-source are for what this agency keeps for itself");
    enum outcome outcome = dealing_names(invocation, "to", command_value(invocation, "to"), &names);
    ask.readers = dealing_list(&names);
    const struct ask_whole all = {.verb = asked_text("share"), .id = ask.object, .readers = ask.readers, .other = ask.author};
    if (outcome == OUTCOME_SUCCESS)
        outcome = whole ? wholes_act(invocation, &all) : client_print(invocation, QUESTION_OF(SHARE, ask_share, &ask), NULL);
    buf_free(&names);
    return outcome;
}

static enum outcome share_run(const struct invocation *invocation) {
    struct kept_read kept = {0};
    bool whole;
    if (!command_value(invocation, "to")) return command_usage(invocation, "name the recipients: --to NAME[,NAME...]");
    enum outcome outcome = whole_choose(invocation, &whole);
    if (outcome == OUTCOME_SUCCESS) outcome = kept_fetch(invocation, whole, &kept);
    if (outcome == OUTCOME_SUCCESS)
        outcome = document_flag(bytes_of_buf(&kept.account), "kept") ? kept_publish(invocation, &kept) : pass_on(invocation, whole);
    kept_read_free(&kept);
    return outcome;
}

static const struct command_option share_options[] = {
    {"to", "NAME[,NAME...]", "the trusted agencies that receive the object"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id"},
    {"whole", NULL, WHOLE_HELP "; exit 3 if a part is left out"},
    {"alone", NULL, "of a report, only the report, without the objects that it lists"},
    {"texts", NULL, "of a kept MISP event, also the texts and reports"},
    {"files", NULL, "of a kept MISP event, also the attachments and samples"},
    STILL_RECALLED_OPTION,
    {"recalled-too", NULL, "of what is kept, also the parts that were shared and recalled"},
    FILE_UNREAD_OPTION(NULL),
    OWN_SOURCE_OPTION(NULL),
    REASON_OPTION,
    {"verbose", NULL, "of what is kept, list all refusals, not just 20"},
    EXCEPTION_OPTION,
    {0},
};

static const struct example share_examples[] = {
    {"Pass a partner's TLP:GREEN object on", "share evil.example --to court.example"},
    {},
};

const struct command cmd_share = {
    .name = "share",
    .examples = share_examples,
    .forms = ONE_FORM("OBJECT-ID", "--to NAME[,NAME...] [--from NAME] [--whole | --alone]"),
    .summary = "pass another agency's object on, with its author's proof and permission; publish a kept one",
    .details = "The author must have given permission for each recipient (`comity permission`), unless the object is TLP:CLEAR or\n"
               "TLP:GREEN and not marked H2. Recipients see the verified author, and that this agency passed the object on.\n"
               "A file goes with its content. A report needs --whole or --alone; at a terminal the command asks.\n"
               "An object that was kept with --to self is published as this agency's own, and --to may name a group. The id\n"
               "x-misp-event--UUID stands for a whole event of the own archive, without the parts that MISP restricts.",
    .prints_json = true,
    .options = share_options,
    .run = share_run,
};
