/* comity grant: lists who admitted which token, client, user or partner, and confirms or discards what a stolen node admitted. */
#include "node/cmd/access/cmd_grant.h"

#include "node/base/dir.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/control/requests_node.h"

#include <string.h>

#define COLUMNS "state, id, kind, name, node 8, by, since 10, rights, rights_now"
#define LIST_MS 30000

struct listing {
    const char *node; /* list only grants made by the node whose id begins with these digits; null: all nodes */
    const char *name; /* list only the grants to this name; null: all */
    struct document_rows rows;
};

/* Adds a grant to the listing, unless the listing is limited to one node and another node made the grant. A grant without a
   recorded origin is always listed, because any node may have made it. */
static enum err row_take(void *context, const struct frame *frame) {
    struct listing *listing = context;
    const struct bytes node = document_string(frame->body, "node");
    const size_t digits = listing->node ? strlen(listing->node) : 0;
    if (digits > 0 && node.size > 0 && (digits > node.size || memcmp(node.data, listing->node, digits) != 0)) return OK;
    if (listing->name && !bytes_equal_text(document_string(frame->body, "name"), listing->name)) return OK;
    buf_put(&listing->rows.values, frame->body);
    listing->rows.count++;
    return buf_result(&listing->rows.values);
}

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "grants", COLUMNS, NULL, "There are no such grants.\n");
}

static enum outcome list(const struct invocation *invocation) {
    struct listing listing = {.node = command_value(invocation, "node"), .name = command_shown(invocation)};
    const struct link_question question = {ASK(GRANT, ask_verb, asked_text("list")), .part = row_take, .context = &listing};
    const enum outcome asked = client_once(invocation, &question, NULL, 0);
    if (asked == OUTCOME_SUCCESS && listing.name && listing.rows.count == 0) return command_not_listed(invocation);
    return client_rows_print(invocation, asked, "grants", &listing.rows, list_words);
}

enum err grants_of_node(struct buf *out, const char *dir, const char *node) {
    struct listing listing = {.node = node};
    SCOPED struct buf document = {0};
    struct link_end end;
    const struct link_question question = {ASK(GRANT, ask_verb, asked_text("list")), .timeout_ms = LIST_MS, .part = row_take,
                                           .context = &listing};
    enum err err = link_once(dir, &question, &end);
    if (err == OK) err = end.err;
    document_map(&document, KEY("grants", &listing.rows));
    if (err == OK) err = list_words(out, bytes_of_buf(&document));
    buf_free(&listing.rows.values);
    return err;
}

static void done_print(const struct invocation *invocation, const char *name, const char *change, const char *note) {
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    if (invocation->json) {
        json_out_map(&json, KEY("name", name), KEY("change", change));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s is %s%s.\n", name, change, note);
    }
    command_print_buf(&out);
}

static enum outcome decide(const struct invocation *invocation, const char *id) {
    const char *verb = invocation->arguments[0];
    const bool confirms = strcmp(verb, "confirm") == 0;
    uint64_t is_policy = 0;
    enum outcome outcome = client_once(invocation, QUESTION(GRANT, ask_named, asked_text(verb), asked_text(id)), &is_policy, 1);
    if (outcome == OUTCOME_SUCCESS)
        done_print(invocation, id, confirms ? "confirmed" : "discarded",
                   confirms && is_policy ? "; " DIR_POLICY " is restored, and takes effect at each node with `comity reload`" : "");
    return outcome;
}

static enum outcome decide_each(const struct invocation *invocation) { return command_each(invocation, decide); }

/* Asks to lift the two-person rule for some actions. The node holds this request for a second person's approval, or refuses it. */
static enum outcome one_person(const struct invocation *invocation) {
    const char *acts = invocation->arguments[1];
    return client_once(invocation, QUESTION(GRANT, ask_named, asked_text("one-person"), asked_text(acts)), NULL, 0);
}

static const struct command_form forms[] = {
    {"list", "", "[--node NODE]", list},    {"show", "NAME", "", list},
    {"confirm", "ID...", "", decide_each},  {"discard", "ID...", "", decide_each, .means = "remove"},
    {"one-person", "ACTS", "", one_person}, {0},
};

static const struct command_option options[] = {
    {"node", "NODE", "in the list, only this node's grants, and those without an origin; a node id or its first characters"},
    {0},
};

static const struct example examples[] = {
    {"Show who admitted each token, client, user and partner", "grant list"},
    {},
};

const struct command cmd_grant = {
    .name = "grant",
    .examples = examples,
    .forms = forms,
    .summary = "show who admitted each token, client, user and partner; decide about what a stolen node admitted",
    .details = "list        shows each change that widened access or the policy, with its node and principal. Grants from before\n"
               "            origins were recorded, or from before a node's first start, have no origin. After a theft it also\n"
               "            lists other decisions that wait again or need a look, each with the command that shows them.\n"
               "            If a token, client or user has other rights today, the last column has them.\n"
               "confirm     puts a grant in force again that `comity node revoke --stolen` suspended.\n"
               "discard     drops a suspended grant for good. For a partner, use `comity trust remove`.\n"
               "one-person  ends `two_persons` at this node for these acts (sign,close,erase), after they were deleted from\n"
               "            policy.yaml. A second person must confirm it with `comity matter confirm`.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
