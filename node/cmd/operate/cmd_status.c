/* comity status, comity peers: the engine's own words about itself. */
#include "node/cmd/cli/terminal.h"
#include "node/cmd/operate/status_page.h"
#include "node/formats/json/document_map.h"
#include "node/cmd/agency/single_copy.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/links_known.h"
#include "node/cmd/cli/matter_list.h"
#include "node/cmd/operate/peers_page.h"
#include "node/formats/json/document.h"
#include "node/base/moment.h"
#include "node/process/laststop.h"
#include "node/base/log.h"

#define COUNT_STEPS         200
#define COUNT_STEPS_PATIENT 1000000
#define TOOLS_WAIT_MS       30000

static enum outcome document_add(const struct invocation *invocation, struct buf *document, struct bytes more) {
    enum err err = more.size > 0 ? document_merge(document, more) : OK;
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

/* With the causes of missing links, which are a document of their own. */
static enum outcome ask(const struct invocation *invocation, enum frame_type type, struct buf *document) {
    struct links_known links = {0};
    enum outcome outcome = client_fetch(invocation, &(struct link_question){.type = type}, document);
    if (outcome == OUTCOME_SUCCESS) links_ask(&links, invocation, type == FRAME_ASK_PEERS);
    if (outcome == OUTCOME_SUCCESS) outcome = document_add(invocation, document, bytes_of_buf(&links.document));
    links_free(&links);
    return outcome;
}

/* And with what waits for a person. */
static enum outcome matters_add(const struct invocation *invocation, struct buf *document) {
    struct buf matters = {0};
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS && matter_list(&client, "", MATTER_STATUS_ROWS, &matters) != OUTCOME_SUCCESS)
        buf_clear(&matters);
    client_close(&client);
    if (outcome == OUTCOME_SUCCESS) outcome = document_add(invocation, document, bytes_of_buf(&matters));
    buf_free(&matters);
    return outcome;
}

/* And with the backup's age, and the last single copy. */
static enum outcome backup_add(const struct invocation *invocation, struct buf *document) {
    struct buf backup = {0};
    struct link_end end;
    const struct link_question question = {ASK(BACKUPS, ask_verb, asked_text("show")), .part = link_document, .context = &backup};
    if (link_once(invocation->dir, &question, &end) != OK || end.err != OK) buf_clear(&backup);
    enum outcome outcome = document_add(invocation, document, bytes_of_buf(&backup));
    buf_clear(&backup);
    single_copy_document(&backup, invocation->dir);
    if (outcome == OUTCOME_SUCCESS) outcome = document_add(invocation, document, bytes_of_buf(&backup));
    buf_free(&backup);
    return outcome;
}

static bool counting(const struct buf *tools, const char *key) {
    return bytes_equal_text(document_string(bytes_of_buf(tools), key), "counting");
}

/* And with the tools and the count of blocked values, if the running node knows the question. Each request counts for a few
   milliseconds. */
static enum outcome tools_add(const struct invocation *invocation, struct buf *document) {
    const bool patient = command_has(invocation, "details");
    struct buf tools = {0};
    struct link_end end;
    const struct link_question question = {ASK(TOOLS, ask_flag, patient), .timeout_ms = TOOLS_WAIT_MS, .part = link_document,
                                           .context = &tools};
    for (int left = patient ? COUNT_STEPS_PATIENT : COUNT_STEPS; left > 0; left--) {
        buf_clear(&tools);
        if (link_once(invocation->dir, &question, &end) != OK || end.err != OK) buf_clear(&tools);
        if (!counting(&tools, "blocked_state") && !counting(&tools, "faded_state") && !counting(&tools, "lacking_state")) break;
    }
    const enum outcome outcome = document_add(invocation, document, bytes_of_buf(&tools));
    buf_free(&tools);
    return outcome;
}

static enum outcome page_print(struct bytes document, bool details) {
    struct buf page = {0};
    status_page(&page, document, details);
    command_print_buf(&page);
    buf_free(&page);
    return OUTCOME_SUCCESS;
}

/* A node that ended in a failure left its reason behind. */
static void stopped_print(const struct invocation *invocation) {
    struct laststop last;
    struct buf out = {0};
    bool known = laststop_read(invocation->dir, &last);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("running", (bool)false), KEY("publishing", (bool)false),
                     KEY_TIME("stopped_at", known ? last.at_ms : 0),
                     known ? KEY("stopped_reason", last.why) : KEY_NIL("stopped_reason"));
        json_out_line(&json);
    } else if (known) {
        char when[MOMENT_TEXT_BYTES], safe[4 * LASTSTOP_WHY_MAX];
        moment_text(when, last.at_ms);
        log_escape(safe, sizeof safe, bytes_of_text(last.why));
        buf_put_format(&out, "NOT RUNNING\n  * it stopped at %s: %s\n", when, safe);
    }
    command_print_buf(&out);
    buf_free(&out);
}

/* Liveness. A node that catches up after a restore, or whose disk is full, is not ready, but a restart would not help it. */
static enum outcome alive_run(const struct invocation *invocation) {
    struct buf document = {0};
    const enum outcome outcome = client_fetch(invocation, &(struct link_question){.type = FRAME_ASK_STATUS}, &document);
    buf_free(&document);
    if (invocation->json) command_print(bytes_of_text(outcome == OUTCOME_SUCCESS ? "{\"alive\":true}\n" : "{\"alive\":false}\n"));
    return outcome;
}

static enum outcome status_run(const struct invocation *invocation) {
    terminal_page();
    struct buf document = {0};
    if (command_has(invocation, "alive")) return alive_run(invocation);
    enum outcome outcome = ask(invocation, FRAME_ASK_STATUS, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = matters_add(invocation, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = backup_add(invocation, &document);
    const bool details = command_has(invocation, "details");
    if (outcome == OUTCOME_SUCCESS && (details || !invocation->json)) outcome = tools_add(invocation, &document);
    if (outcome == OUTCOME_NOT_RUNNING) stopped_print(invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = invocation->json ? client_document_print(invocation, bytes_of_buf(&document), NULL)
                                   : page_print(bytes_of_buf(&document), details);
    if (outcome == OUTCOME_SUCCESS && !document_flag(bytes_of_buf(&document), "publishing"))
        outcome = command_fail(invocation, OUTCOME_REFUSED, "the node runs but does not accept publications at this moment");
    buf_free(&document);
    return outcome;
}

static enum outcome peers_run(const struct invocation *invocation) {
    terminal_page();
    if (command_has(invocation, "accounts"))
        return client_print(invocation, &(struct link_question){.type = FRAME_ASK_ALLOWANCES}, peers_accounts_page);
    struct buf document = {0};
    enum outcome outcome = ask(invocation, FRAME_ASK_PEERS, &document);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document_print(invocation, bytes_of_buf(&document),
                                        command_has(invocation, "carriers") ? peers_carriers_page : peers_page);
    buf_free(&document);
    return outcome;
}

static const struct command_option status_options[] = {
    {"alive", NULL, "print no page, and exit 0 if the node answers at all: for checks that restart it"},
    {"details", NULL, "add the node's internal figures, list all tools, and count the blocked values also in a large store"},
    {0},
};

static const struct example status_examples[] = {
    {"Show the node's state, and what needs attention", "status"},
    {},
};

const struct command cmd_status = {
    .name = "status",
    .examples = status_examples,
    .forms = ONE_FORM("", "[--details] [--alive]"),
    .summary = "show problems, partners, the last backup and tools; exit 0 only when the node accepts publications",
    .details =
        "The page begins with \"All is well.\", or with the open matters (tasks for a person) and the problems, each with its\n"
        "remedy. With --details, the JSON also has the tools and the number of blocked values.",
    .prints_json = true,
    .options = status_options,
    .run = status_run,
};

static const struct command_option peers_options[] = {
    {"accounts", NULL, "show the disk and processor time that each agency has used, and the limits"},
    {"carriers", NULL, "show the partners that carry for this node, and what it keeps for others"},
    {NULL, NULL, NULL},
};

static const struct example peers_examples[] = {
    {"Show the links to partners' nodes", "peers"},
    {"Show who carries for this node", "peers --carriers"},
    {},
};

const struct command cmd_peers = {
    .name = "peers",
    .examples = peers_examples,
    .forms = ONE_FORM("", "[--accounts] [--carriers]"),
    .options = peers_options,
    .summary = "list the trusted agencies' nodes and the links to them",
    .details = "For a node without a link, the last column gives the reason. `--json` prints all\n"
               "counters of each link.",
    .prints_json = true,
    .run = peers_run,
};
