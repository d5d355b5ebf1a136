/* comity verify: do this node and a peer hold the same, as both can show? */
#include "gossip/codec/pack.h"
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/print.h"

static enum err words(struct buf *out, struct bytes document) {
    char name[512];
    bool same = document_flag(document, "same");
    log_escape(name, sizeof name, document_string(document, "agency"));
    buf_put_format(out, "same: %s\n", same ? "yes" : "no");
    if (same)
        buf_put_format(out, "This node and %s have the same content in all %zu logs that both trust.\n", name,
                       document_count(document, "logs"));
    print_items(out, document, "reasons");
    buf_put_u8(out, '\n');
    print_table(out, document, "logs",
                "log of: agency, node 8, state, entries here: ours, there: theirs, payloads missing here: missing", NULL);
    return buf_result(out);
}

static enum outcome run(const struct invocation *invocation) {
    const char *name = command_value(invocation, "with");
    struct buf document = {0};
    if (!name) return command_usage(invocation, "name the peer: give --with NAME");
    enum outcome outcome = client_fetch(invocation, QUESTION(VERIFY, ask_name, asked_text(name)), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), words);
    if (outcome == OUTCOME_SUCCESS && !document_flag(bytes_of_buf(&document), "same"))
        outcome =
            command_fail(invocation, OUTCOME_NOT_FOUND, "this node and '%s' do not have the same content at this moment", name);
    buf_free(&document);
    return outcome;
}

static const struct command_option options[] = {
    {"with", "NAME", "the trusted agency whose node to compare with; a link to it must be open"},
    {NULL, NULL, NULL},
};

static const struct example examples[] = {
    {"Check that a partner's node holds the same entries as this one", "verify --with police.example"},
    {},
};

const struct command cmd_verify = {
    .name = "verify",
    .examples = examples,
    .forms = ONE_FORM("", "--with NAME"),
    .summary = "check whether this node and a peer have the same content in every log that both trust",
    .details =
        "The peer signs the end of its copy of each common log, and this node compares that with its own logs: equal, ahead\n"
        "(the peer lacks entries), behind (this node lacks entries) or different (two entries with the same number). The\n"
        "command then lists other differences: payloads that are in transit, refused because a quota is full, or unreadable.\n"
        "A peer with an older version cannot report all of these, and the output says so. Payloads that a node has removed\n"
        "itself, by retention, erasure or the end of a group, are listed but make no difference. Objects that were recalled,\n"
        "or are past their author's expiry date, do not count as missing.\n"
        "If either node is still scanning its store after a start, the command waits for that for up to 10 seconds.\n"
        "\n"
        "With --json, 'missing' counts the payloads that this node lacks, has removed or cannot read, and\n"
        "'missing_there' counts the same for the peer. Exit 0 only when all logs are equal and nothing is known to be\n"
        "missing, 1 when they are not or NAME is not trusted, 3 when the peer cannot be asked, 4 when no node is running.",
    .prints_json = true,
    .options = options,
    .run = run,
};
