/* comity why: may this object go there, and which rule says so. */
#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/ids.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"
#include "node/control/requests_objects.h"

static void put_safe(struct buf *out, struct bytes text) {
    char safe[2048];
    log_escape(safe, sizeof safe, text);
    buf_put_text(out, safe);
}

/* Whether it went there, which the policy's word does not say. */
static void sent_put(struct buf *out, struct bytes decision, struct bytes to, bool allow) {
    const struct bytes sent = document_string(decision, "sent"), label = document_string(decision, "sent_label");
    if (sent.size == 0) return;
    buf_put_text(out, bytes_equal_text(sent, "no") ? "Not published to " : "Published to ");
    put_safe(out, to);
    if (label.size > 0) buf_put_text(out, ", but only as ");
    put_safe(out, label);
    if (bytes_equal_text(sent, "waits"))
        buf_put_text(out, allow ? ", which is offline: it receives this when it is back"
                                : ", but not sent yet: it goes there only if the policy allows that by then");
    if (bytes_equal_text(sent, "no") && allow) {
        buf_put_text(out, ": publish its file again with --to ");
        put_safe(out, to);
    }
    const struct bytes fetched = document_string(decision, "fetched");
    if (fetched.size > 0)
        buf_put_text(out, bytes_equal_text(fetched, "yes") ? ", a guest, which has fetched it"
                          : bytes_equal_text(fetched, "no")
                              ? ", a guest, which has not fetched it"
                              : ", a guest. Only the node that serves it knows whether it has fetched it");
    buf_put_text(out, ".\n");
}

struct telling {
    struct buf *out;
    struct bytes to;
    struct bytes name; /* of the object, for a terminal's short answer; empty: all inputs are shown */
};

static void input_put(void *context, struct bytes input) {
    struct buf *out = ((const struct telling *)context)->out;
    char name[64];
    log_escape(name, sizeof name, document_string(input, "name"));
    buf_put_format(out, "    %-22s ", name);
    put_safe(out, document_string(input, "value"));
    buf_put_text(out, "\n");
}

static void answer_put(const struct telling *telling, struct bytes decision, bool allow) {
    struct buf *out = telling->out;
    buf_put_text(out, allow ? "Yes: " : "No: ");
    put_safe(out, telling->name);
    buf_put_text(out, " (");
    put_safe(out, document_string(decision, "label"));
    buf_put_text(out, ", from ");
    put_safe(out, document_string(decision, "author"));
    buf_put_text(out, allow ? ") may go to " : ") may NOT go to ");
    put_safe(out, telling->to);
    buf_put_text(out, ".\n  ");
    put_safe(out, document_string(decision, "reason"));
    buf_put_text(out, " [");
    put_safe(out, document_string(decision, "rule"));
    buf_put_text(out, "]\n");
}

static void inputs_put(struct telling *telling, struct bytes decision, bool allow) {
    struct buf *out = telling->out;
    put_safe(out, document_string(decision, "label"));
    buf_put_text(out, " of ");
    put_safe(out, document_string(decision, "author"));
    buf_put_text(out, allow ? ": may leave by " : ": may NOT leave by ");
    put_safe(out, document_string(decision, "exit"));
    buf_put_text(out, "\n  rule    ");
    put_safe(out, document_string(decision, "rule"));
    buf_put_text(out, "\n  reason  ");
    put_safe(out, document_string(decision, "reason"));
    buf_put_text(out, "\n  inputs\n");
    document_each(decision, "inputs", input_put, telling);
}

static void decision_put(void *context, struct bytes decision) {
    struct telling *telling = context;
    struct buf *out = telling->out;
    const bool allow = document_flag(decision, "allow");
    telling->name.size > 0 ? answer_put(telling, decision, allow) : inputs_put(telling, decision, allow);
    sent_put(out, decision, telling->to, allow);
    if (document_string(decision, "sent_known_at").size == 0) return;
    buf_put_text(out, "This node does not know whether it was sent there: ask this agency's node ");
    put_safe(out, document_string(decision, "sent_known_at"));
    buf_put_text(out, ".\n");
}

static enum err text_put(struct buf *out, struct bytes document) {
    struct telling telling = {out, document_string(document, "to")};
    put_safe(out, document_string(document, "id"));
    buf_put_text(out, " to ");
    put_safe(out, telling.to);
    buf_put_text(out, "\n");
    document_each(document, "decisions", decision_put, &telling);
    return buf_result(out);
}

static enum outcome answer_print(const struct invocation *invocation, const struct link_question *question) {
    SCOPED struct buf document = {0}, out = {0};
    const char *value = ids_value_typed(invocation, 0);
    const enum outcome outcome = client_fetch(invocation, question, &document);
    struct telling telling = {&out, document_string(bytes_of_buf(&document), "to"),
                              bytes_of_text(value ? value : invocation->arguments[0])};
    document_each(bytes_of_buf(&document), "decisions", decision_put, &telling);
    command_print_buf(&out);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) {
    for (size_t i = 0; i < 2; i++)
        if (!pack_utf8_valid(bytes_of_text(invocation->arguments[i])))
            return command_usage(invocation, "'%s' is not UTF-8", invocation->arguments[i]);
    const struct link_question *question =
        QUESTION(WHY, ask_why, asked_text(invocation->arguments[0]), asked_text(invocation->arguments[1]));
    const bool brief = terminal_present() && !command_has(invocation, "details");
    const enum outcome outcome = brief ? answer_print(invocation, question) : client_print(invocation, question, text_put);
    if (outcome == OUTCOME_SUCCESS) client_policy_note(invocation);
    return outcome;
}

static const struct command_option options[] = {
    REASON_OPTION,
    {"details", NULL, "at a terminal, also show the facts from which the rule decides"},
    {0},
};

static const struct example examples[] = {
    {"Show whether an object may go to an agency, and which rule decides", "why evil.example court.example"},
    {},
};

const struct command cmd_why = {
    .name = "why",
    .examples = examples,
    .forms = ONE_FORM("OBJECT-ID NAME|EXIT", "", .marks = FORM_LOOKS),
    .summary = "show whether an object may go to an agency or leave by an exit, which rule decides, and whether it went there",
    .details =
        "NAME is a trusted agency: own objects would be published to it, other agencies' objects re-shared. EXIT is local,\n"
        "search, feed, export-stix, export-list, export-blocking, taxii, live, hook, console, oneway or metrics (write\n"
        "exit:NAME if an agency has the same name).\n"
        "Exit 0 when there is an answer, whether yes or no; 1 when no such object is stored here, or there is no such agency or\n"
        "exit.",
    .prints_json = true,
    .options = options,
    .run = run,
};
