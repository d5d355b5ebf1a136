/* comity matter: everything that needs a person at this agency: lists the matters, shows one, or acknowledges one. */
#include "node/cmd/access/user_link.h"
#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/matter_list.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/control/requests_ledger.h"

#include <string.h>

/* --- list --- */

static void row_words(void *context, struct bytes row) { matter_words(context, row); }

static enum err list_words(struct buf *out, struct bytes document) {
    terminal_page();
    if (document_each(document, "matters", row_words, out) == 0) buf_put_text(out, "Nothing needs attention.\n");
    return buf_result(out);
}

static enum outcome list(const struct invocation *invocation) {
    const char *kind = command_value(invocation, "kind");
    struct client client = {.link.channel.fd = -1};
    struct buf document = {0}, known = {0};
    if (kind && matter_kind_of(bytes_of_text(kind)) == MATTER_NONE) {
        for (int each = MATTER_NONE + 1; each < MATTER_KIND_END; each++)
            buf_put_format(&known, " %s", matter_kind_name((enum matter_kind)each));
        enum outcome wrong =
            command_usage(invocation, "--kind %s: unknown; valid values:%.*s", kind, (int)known.size, (const char *)known.data);
        buf_free(&known);
        return wrong;
    }
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = matter_list(&client, kind ? kind : "", 0, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), list_words);
    client_close(&client);
    buf_free(&document);
    return outcome;
}

/* --- approval by a second person --- */

struct act_reply {
    struct buf document; /* the last one */
    bool erased;
    struct told_erased told;
};

/* Callback for the replies to `comity matter confirm`, which are those of the approved action itself. An erasure's document counts
   only what is recalled, so its other counts are added. */
static enum err act_take(void *context, const struct frame *frame) {
    struct act_reply *reply = context;
    const struct bytes body = frame->body;
    if (frame->type == FRAME_ANSWER_LEDGER) reply->erased = told_erased_read(&reply->told, body);
    if (frame->type != FRAME_ANSWER_DOCUMENT) return OK;
    buf_clear(&reply->document);
    if (reply->erased)
        document_map(&reply->document, KEY("blocks", document_number(body, "blocks")), KEY("dry_run", (bool)false),
                     KEY("objects", document_number(body, "objects")), KEY("others", reply->told.others),
                     KEY("records", reply->told.records), KEY("rows", reply->told.rows),
                     KEY("versions", document_number(body, "versions")));
    else
        buf_put(&reply->document, body);
    return buf_result(&reply->document);
}

/* After a second person has approved an erasure at this node, asks the agency's other nodes to erase the same value. */
static enum outcome erase_elsewhere(struct client *client, struct bytes act, struct buf *out) {
    struct agency_nodes nodes = {0};
    const struct bytes value = document_string(act, "value"), reason = document_string(act, "reason");
    enum outcome outcome = agency_nodes_ask(&nodes, client, QUESTION(NODES, ask_noted, asked_text("erase"), value, reason));
    if (outcome == OUTCOME_SUCCESS) agency_nodes_erased(out, &nodes);
    agency_nodes_free(&nodes);
    return outcome;
}

static void act_words(struct buf *out, struct bytes act) {
    static const char *const facts[] = {"by", "name", "about", "value", "reason", "text"};
    for (size_t i = 0; i < countof(facts); i++) print_fact(out, facts[i], act, facts[i]);
}

static enum err act_document(struct buf *out, struct bytes act) {
    act_words(out, act);
    return buf_result(out);
}

static enum outcome second(const struct invocation *invocation, const char *id) {
    const char *verb = invocation->arguments[0];
    struct client client = {.link.channel.fd = -1};
    SCOPED struct buf act = {0}, out = {0};
    struct act_reply reply = {0};
    struct bytes done = {0};
    const bool confirms = strcmp(verb, "confirm") == 0;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION(MATTER, ask_named, asked_text("act"), asked_text(id)), &act);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION(MATTER, ask_named, asked_text(verb), asked_text(id)), act_take, &reply, &done);
    const struct bytes name = document_string(bytes_of_buf(&act), "name");
    if (outcome == OUTCOME_SUCCESS && confirms && (bytes_equal_text(name, "user reset") || bytes_equal_text(name, "user link")))
        outcome = user_link_say(invocation, document_string(bytes_of_buf(&act), "about"), done);
    if (outcome == OUTCOME_SUCCESS && reply.document.size > 0)
        outcome = client_document_print(invocation, bytes_of_buf(&reply.document), NULL);
    if (outcome == OUTCOME_SUCCESS) act_words(&out, bytes_of_buf(&act));
    if (outcome == OUTCOME_SUCCESS && confirms && bytes_equal_text(name, "erase"))
        outcome = erase_elsewhere(&client, bytes_of_buf(&act), &out);
    buf_put_text(&out, confirms ? "Done: you confirmed it as the second person.\n" : "The action is refused.\n");
    if (outcome == OUTCOME_SUCCESS && !invocation->json) command_print_buf(&out);
    client_close(&client);
    buf_free(&reply.document);
    return outcome;
}

/* --- showing one matter --- */

static enum err one_words(struct buf *out, struct bytes document) {
    terminal_page();
    matter_words(out, document);
    return buf_result(out);
}

/* Prints one matter. If the matter is an action that waits for a second person's approval, prints that action in full instead. */
static enum outcome show(const struct invocation *invocation, const char *id) {
    const bool act = strncmp(id, "signature-act-", strlen("signature-act-")) == 0;
    return client_print(invocation, QUESTION(MATTER, ask_named, asked_text(act ? "act" : "show"), asked_text(id)),
                        act ? act_document : one_words);
}

static enum outcome acknowledge(const struct invocation *invocation, const char *id) {
    const char *note = command_value(invocation, "note");
    if (note && strlen(note) > ACKNOWLEDGEMENT_NOTE_BYTES_MAX)
        return command_usage(invocation, "--note is longer than %d bytes", ACKNOWLEDGEMENT_NOTE_BYTES_MAX);
    const struct ask_noted ask = {asked_text("acknowledge"), asked_text(id), asked_text(note ? note : "")};
    return client_print(invocation, QUESTION_OF(MATTER, ask_noted, &ask), one_words);
}

static enum outcome show_run(const struct invocation *invocation) { return command_each(invocation, show); }
static enum outcome acknowledge_run(const struct invocation *invocation) { return command_each(invocation, acknowledge); }
static enum outcome second_run(const struct invocation *invocation) { return command_each(invocation, second); }

static const struct command_form forms[] = {
    {"list", "", "[--kind KIND]", list},
    {"show", "ID...", "", show_run},
    {"acknowledge", "ID...", "[--note TEXT]", acknowledge_run},
    {"confirm", "ID...", "", second_run},
    {"refuse", "ID...", "", second_run},
    {0},
};

#define KIND_WORD(name, word) " " word

static const struct command_option options[] = {
    {"kind", "KIND", "in the list, one of" MATTER_KINDS(KIND_WORD)},
    {"note", "TEXT", "a note for your colleagues on how you are handling the matter", "acknowledge"},
    {0},
};

static const struct example examples[] = {
    {"List what needs a person", "matter list"},
    {"Tell colleagues that you look after a matter", "matter acknowledge request-3 --note 'I answer it today'"},
    {},
};

const struct command cmd_matter = {
    .name = "matter",
    .examples = examples,
    .forms = forms,
    .summary = "list the open matters that need a person at this agency: requests, decisions, signatures, alarms",
    .details =
        "The most urgent matters come first, each with the command that resolves it. A resolved matter leaves the list.\n"
        "`acknowledge` shows your colleagues that you have seen a matter, and who you are. An acknowledged matter stays in the\n"
        "list until it is resolved; only an alarm about a past event ends when it is acknowledged.\n"
        "If the policy file requires two persons (two_persons), the second person approves an action with `confirm` or rejects it\n"
        "with `refuse`. The ledger names both persons.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
