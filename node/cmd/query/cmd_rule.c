/* comity rule: lists detection rules, and releases those of partners for this agency's sensors. */
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/query/rule_list.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_rules.h"
#include "node/formats/rules/rule.h"

#include <inttypes.h>
#include <string.h>

/* --- the list --- */

struct listing {
    const char *from;
    document_visit *visit;
    void *context;
};

static void row_pass(void *context, struct bytes values) {
    const struct listing *listing = context;
    if (!listing->from || bytes_equal_text(document_string(values, "author"), listing->from))
        listing->visit(listing->context, document_value(values));
}

enum outcome rule_list_each(struct client *client, document_visit *visit, void *context) {
    struct listing listing = {command_value(client->invocation, "from"), visit, context};
    SCOPED struct buf document = {0};
    enum outcome outcome;
    uint64_t after = 0;
    do {
        buf_clear(&document);
        outcome = client_document(client, QUESTION(RULE, ask_verb_number, asked_text("list"), after), &document);
        if (outcome == OUTCOME_SUCCESS) document_each(bytes_of_buf(&document), "rules", row_pass, &listing);
        after = document_number(bytes_of_buf(&document), "cursor");
    } while (outcome == OUTCOME_SUCCESS && after != 0);
    return outcome;
}

bool rule_row_waits(struct bytes row) {
    const struct bytes state = document_string(row, "state");
    return bytes_equal_text(state, "waits") || bytes_equal_text(state, "suspended");
}

/* The rules that the command line means. */
struct choice {
    const struct invocation *invocation;
    struct client client;
    bool waiting; /* only those that wait */
    bool fresh;   /* and of these not the suspended ones: the agency may have refused them before a thief released them */
    struct document_rows rows;
};

static bool is_named(struct bytes row, const char *name) {
    return bytes_equal_text(document_string(row, "id"), name) || bytes_equal_text(document_string(row, "name"), name);
}

static void row_choose(void *context, struct bytes row) {
    struct choice *choice = context;
    bool named = choice->invocation->argument_count < 2;
    for (size_t i = 1; i < choice->invocation->argument_count; i++)
        named = named || is_named(row, choice->invocation->arguments[i]);
    if (!named || (choice->waiting && !rule_row_waits(row))) return;
    if (choice->fresh && !bytes_equal_text(document_string(row, "state"), "waits")) return;
    buf_put(&choice->rows.values, row);
    choice->rows.count++;
}

static struct bytes row_take(struct bytes *rows) {
    const struct bytes row = document_value(*rows);
    *rows = bytes_of(rows->data + row.size, rows->size - row.size);
    return row;
}

/* Each name must mean one rule: a partner could give its rule the name or the id of another's. */
static enum outcome choose(struct choice *choice) {
    const struct invocation *invocation = choice->invocation;
    enum outcome outcome = client_open(&choice->client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = rule_list_each(&choice->client, row_choose, choice);
    if (outcome == OUTCOME_SUCCESS && choice->rows.values.failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    for (size_t i = 1; i < invocation->argument_count && outcome == OUTCOME_SUCCESS; i++) {
        struct bytes rows = bytes_of_buf(&choice->rows.values);
        const char *name = invocation->arguments[i];
        size_t count = 0;
        for (uint32_t k = 0; k < choice->rows.count; k++) count += is_named(row_take(&rows), name);
        if (count == 0)
            outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no rule is called %s; `comity rule list` shows them", name);
        if (count > 1)
            outcome = command_fail(invocation, OUTCOME_REFUSED,
                                   "%zu rules are called %s, and nothing was done: give the id, and --from NAME", count, name);
    }
    return outcome;
}

static enum outcome choice_end(struct choice *choice, enum outcome outcome) {
    client_close(&choice->client);
    buf_free(&choice->rows.values);
    return outcome;
}

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "rules", "id, from: author, language, label, state, never-block values: never_block, name",
                      NULL, "No rules.\n");
}

static enum outcome list_run(const struct invocation *invocation) {
    struct choice choice = {invocation, .waiting = command_has(invocation, "waiting")};
    const enum outcome outcome = choose(&choice);
    client_close(&choice.client);
    return client_rows_print(invocation, outcome, "rules", &choice.rows, list_words);
}

/* --- one rule --- */

struct showing {
    struct bytes row;
    struct buf document;
};

static enum err pattern_take(void *context, const struct answer *answer) {
    struct showing *showing = context;
    struct jsontree tree;
    struct rule rule;
    if (answer->cursor != document_number(showing->row, "cursor")) return OK;
    enum err err = jsontree_init(&tree);
    if (err == OK && rule_of_item(&rule, &tree, &answer->item)) {
        document_map(&showing->document, KEY("text", rule.pattern));
        err = document_merge(&showing->document, showing->row);
    }
    jsontree_free(&tree);
    return err;
}

static enum err show_words(struct buf *out, struct bytes document) {
    terminal_data();
    print_facts(out, document, "rule: id, name, from: author, language, label, state, never-block: never_block");
    buf_put_u8(out, '\n');
    /* Nothing that a sensor would read may be hidden from the person who decides. */
    for (struct bytes text = document_string(document, "text"); text.size > 0;) {
        const struct bytes line = rule_line(&text);
        for (size_t i = 0; i < line.size; i++)
            if ((line.data[i] < ' ' && line.data[i] != '\t') || line.data[i] > '~')
                buf_put_format(out, "\\x%02x", line.data[i]);
            else
                buf_put_u8(out, line.data[i]);
        buf_put_u8(out, '\n');
    }
    return buf_result(out);
}

static enum outcome show_run(const struct invocation *invocation) {
    struct choice choice = {.invocation = invocation};
    enum outcome outcome = choose(&choice);
    struct showing showing = {.row = bytes_of_buf(&choice.rows.values)};
    struct client_answers answers = {&choice.client, pattern_take, &showing};
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&choice.client, QUESTION(GET, ask_get, .id = document_string(showing.row, "id")), client_answer,
                                  &answers, NULL);
    if (outcome == OUTCOME_SUCCESS && showing.document.size == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "the rule has just changed or ended");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&showing.document), show_words);
    buf_free(&showing.document);
    return choice_end(&choice, outcome);
}

/* --- decisions --- */

static enum err decided_words(struct buf *out, struct bytes document) {
    const uint64_t count = document_number(document, "rules");
    buf_put_format(out, "%" PRIu64 " rule%s %s; the next `comity export` follows that.\n", count, count == 1 ? "" : "s",
                   document_flag(document, "released") ? "released" : "refused");
    return buf_result(out);
}

/* A person who releases many rules at once has not read each. */
static void protected_warn(const struct choice *choice) {
    struct bytes rows = bytes_of_buf(&choice->rows.values);
    for (uint32_t i = 0; i < choice->rows.count; i++) {
        const struct bytes row = row_take(&rows), id = document_string(row, "id"), values = document_string(row, "never_block");
        if (values.size > 0)
            command_fail(choice->invocation, OUTCOME_SUCCESS,
                         "warning: %.*s does more than alert, and names values on the never-block list: %.*s; `comity rule refuse` "
                         "takes it back",
                         (int)id.size, (const char *)id.data, (int)values.size, (const char *)values.data);
    }
}

static enum outcome decide_run(const struct invocation *invocation) {
    const bool all = command_has(invocation, "waiting");
    if (all ? invocation->argument_count > 1 || !command_has(invocation, "from") : invocation->argument_count < 2)
        return command_usage(invocation, "name the rules, or give --waiting --from NAME for all that wait of one partner");
    const bool releases = strcmp(invocation->arguments[0], "release") == 0;
    struct choice choice = {invocation, .waiting = all, .fresh = all && releases};
    SCOPED struct buf packed = {0};
    enum outcome outcome = choose(&choice);
    struct bytes rows = bytes_of_buf(&choice.rows.values);
    uint64_t decided = 0, count = 0;
    for (uint32_t left = choice.rows.count; outcome == OUTCOME_SUCCESS && left > 0; decided += count) {
        struct ask_rules ask = {.verb = asked_text(invocation->arguments[0])};
        for (buf_clear(&packed); left > 0 && ask.cursors.count < RULES_DECIDED_MAX; left--, ask.cursors.count++)
            pack_write_uint(&packed, document_number(row_take(&rows), "cursor"));
        ask.cursors.values = bytes_of_buf(&packed);
        outcome = client_counts(&choice.client, QUESTION_OF(RULE, ask_rules, &ask), NULL, NULL, &count, 1);
    }
    if (outcome == OUTCOME_SUCCESS && releases) protected_warn(&choice);
    buf_clear(&packed);
    document_map(&packed, KEY("released", releases), KEY("rules", decided));
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&packed), decided_words);
    return choice_end(&choice, outcome);
}

static const struct command_form forms[] = {
    {"list", "", "[--waiting] [--from NAME]", list_run, .marks = FORM_LOOKS},
    {"show", "RULE", "", show_run, .marks = FORM_LOOKS},
    {"release", "RULE...", "", decide_run},
    {"refuse", "RULE...", "", decide_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {"release", "", "--waiting --from NAME", decide_run},
    {"refuse", "", "--waiting --from NAME", decide_run, .marks = FORM_WEIGHTY},
    {0},
};

static const struct command_option options[] = {
    {"from", "NAME", "only the rules of this agency"},
    {"waiting", NULL,
     "only those that wait for a decision; with release or refuse and --from, all of these (release skips suspended ones)"},
    REASON_OPTION,
    {0},
};

static const struct example examples[] = {
    {"List the partners' rules that wait for a release", "rule list --waiting"},
    {"Release all rules that wait of one partner", "rule release --waiting --from police.example"},
    {},
};

const struct command cmd_rule = {
    .name = "rule",
    .examples = examples,
    .forms = forms,
    .summary = "read partners' YARA, Sigma and Suricata rules, and release them for your sensors",
    .details =
        "A partner's rule is code for your sensor. `comity export yara`, `sigma` and `suricata-rules` write it only once a person\n"
        "has released it, or if the policy names the partner under trust_rules. RULE is its name or its id. A decision holds at\n"
        "all nodes of the agency, for that text: a changed rule waits again. `refuse` also takes back a release, and overrides\n"
        "trust. Trust does not cover Suricata rules that drop, reject or unset a flowbit; `list` and `show` name the never-block\n"
        "values in them. Rules that switch others off, include files or run scripts are never exported, whatever was decided.",
    .prints_json = true,
    .options = options,
};
