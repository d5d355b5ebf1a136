/* comity who: the members of this agency's groups that claim a value as their constituency. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_sharing.h"

static void age_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    char span[HUMAN_BYTES];
    human_span(span, (document_number(row, "age_s") + 1) * 1000);
    buf_put_format(out, "%s ago", span);
}

static enum err claims_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"signed", age_cell}, {0}};
    const uint64_t profiles = document_number(document, "profiles");
    const char *columns = "member: agency, claims: claim, country, duty address: email, phone, group, signed";
    if (print_table(out, document, "claims", columns, cells) == 0)
        buf_put_format(out, "No member claims that. This node has %llu profile%s (`comity group profile`).\n",
                       (unsigned long long)profiles, profiles == 1 ? "" : "s");
    if (document_flag(document, "overlap"))
        buf_put_text(out, "These claims overlap; the narrowest is first. Nobody has checked them.\n");
    return buf_result(out);
}

static enum outcome run(const struct invocation *invocation) {
    const char *value = invocation->arguments[0];
    SCOPED struct buf answer = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION(GROUP, ask_named, asked_text("who"), asked_text(value)), &answer);
    const struct bytes document = bytes_of_buf(&answer);
    if (outcome == OUTCOME_SUCCESS && !document_flag(document, "understood"))
        outcome =
            command_usage(invocation, "%s: give an address, a network, an AS number, a domain, a URL or a country's code", value);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, document, claims_words);
    if (outcome == OUTCOME_SUCCESS && document_count(document, "claims") == 0) outcome = OUTCOME_NOT_FOUND;
    return outcome;
}

static const struct example examples[] = {
    {"Find whom to call about an address", "who 192.0.2.7"},
    {},
};

const struct command cmd_who = {
    .name = "who",
    .examples = examples,
    .forms = ONE_FORM("VALUE", ""),
    .summary = "find the member that claims an address, a domain or a country, and how to contact it",
    .details = "VALUE is an address, a network, an AS number, a domain, a URL, an e-mail address, or a country's code such as AT.\n"
               "The answer comes from the profiles that members signed for your groups (`comity group profile`); nobody is asked.\n"
               "A claim is only its author's word. It routes and unblocks nothing. Exits with 1 if nobody claims the value.",
    .prints_json = true,
    .run = run,
};
