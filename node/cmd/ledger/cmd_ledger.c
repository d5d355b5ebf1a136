/* comity ledger: what left, what came in, who looked, who acted; and whether that account is whole. */
#include "node/cmd/ledger/cmd_ledger.h"
#include "node/formats/json/document_map.h"

#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/consent.h"
#include "node/engine/base/ledger/ledger_check.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"
#include "node/base/moment.h"
#include "node/control/requests_ledger.h"
#include "node/formats/text/when.h"
#include "node/base/clock.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/cli/terminal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- shared helpers --- */

enum outcome ledger_filter_read(struct ledger_filter *out, const struct invocation *invocation) {
    const char *since = command_value(invocation, "since"), *until = command_value(invocation, "until");
    const char *kind = command_value(invocation, "kind");
    *out = (struct ledger_filter){.until_ms = UINT64_MAX};
    if (since && !when_past_parse(&out->since_ms, bytes_of_text(since), clock_wall_ms()))
        return command_usage(invocation, "--since %s: write " WHEN_PAST_FORMS, since);
    if (until && !when_past_parse(&out->until_ms, bytes_of_text(until), clock_wall_ms()))
        return command_usage(invocation, "--until %s: write " WHEN_PAST_FORMS, until);
    out->kind_set = kind != NULL;
    if (kind && !disclosure_kind_of(&out->kind, kind))
        return command_usage(invocation, "--kind %s: give begin, out, in, look, act or erase", kind);
    return OUTCOME_SUCCESS;
}

bool ledger_filter_takes(const struct ledger_filter *filter, const struct disclosure_row *row) {
    return row->time_ms >= filter->since_ms && row->time_ms < filter->until_ms && (!filter->kind_set || row->kind == filter->kind);
}

/* --- verify --- */

static bool verify_block(void *context, uint64_t seq, const uint8_t node_id[static NODE_ID_BYTES],
                         const uint8_t root[static HASH_BYTES]) {
    ledger_check_block(context, seq, node_id, root);
    return true;
}

static bool verify_witness(void *context, uint64_t seq, const uint8_t node_id[static NODE_ID_BYTES],
                           const uint8_t said[static HASH_BYTES]) {
    (void)node_id;
    ledger_check_witness(context, seq, said);
    return true;
}

static bool verify_head(void *context, const struct disclosure_head *head) {
    ledger_check_head(context, head);
    return true;
}

static bool verify_row(void *context, uint64_t number, const struct disclosure_record *record) {
    ledger_check_row(context, number, record);
    return true;
}

static void verdict_json(struct buf *out, const struct ledger_check *check, const struct agency_nodes *nodes) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("whole", (bool)(check->fault_count == 0)), KEY("rows", check->rows),
                  KEY("erased", check->erased_count), KEY("blocks", check->block_count), KEY("signatures", check->head_count),
                  KEY("signed_to", ledger_check_signed(check)), KEY("fault_count", check->fault_count));
    json_out_key(&json, "faults");
    json_out_array(&json);
    for (size_t i = 0; i < check->fault_count && i < LEDGER_FAULTS_MAX; i++) {
        json_out_map(&json, KEY("row", check->faults[i].number), KEY("check", check->faults[i].check),
                     KEY("text", check->faults[i].text));
    }
    json_out_array_end(&json);
    agency_nodes_json(&json, nodes);
    json_out_object_end(&json);
    json_out_line(&json);
}

struct verdict {
    struct buf *out;
    const char *name; /* of the node */
};

static void elsewhere_fault(void *context, struct bytes fault) {
    const struct verdict *verdict = context;
    char check[64], text[1024];
    log_escape(check, sizeof check, document_string(fault, "check"));
    log_escape(text, sizeof text, document_string(fault, "text"));
    buf_put_format(verdict->out, "%s, row %" PRIu64 "\t%s\t%s\n", verdict->name, document_number(fault, "row"), check, text);
}

/* A line for each other node, behind what is wrong there. */
static void elsewhere_text(struct buf *out, const struct agency_nodes *nodes) {
    char name[AGENCY_NODE_TEXT_BYTES];
    for (size_t i = 0; i < nodes->count; i++) {
        const struct bytes node = bytes_of_buf(&nodes->list[i]), why = agency_node_silent(&nodes->list[i]);
        if (document_flag(node, "here")) continue;
        agency_node_name(name, &nodes->list[i]);
        (void)document_each(node, "faults", elsewhere_fault, &(struct verdict){out, name});
        if (why.size > 0)
            buf_put_format(out, "%s: NOT CHECKED: %.*s\n", name, (int)why.size, (const char *)why.data);
        else
            buf_put_format(out, "%s: %s: %" PRIu64 " rows; signed up to row %" PRIu64 " (as that node reports)\n", name,
                           document_flag(node, "whole") ? "whole" : "BROKEN", document_number(node, "rows"),
                           document_number(node, "signed_to"));
    }
}

static void verdict_text(struct buf *out, const struct ledger_check *check, const struct agency_nodes *nodes) {
    for (size_t i = 0; i < check->fault_count && i < LEDGER_FAULTS_MAX; i++)
        buf_put_format(out, "row %" PRIu64 "\t%s\t%s\n", check->faults[i].number, check->faults[i].check, check->faults[i].text);
    if (check->fault_count > LEDGER_FAULTS_MAX)
        buf_put_format(out, "and %" PRIu64 " more\n", check->fault_count - LEDGER_FAULTS_MAX);
    if (terminal_present() && check->fault_count == 0)
        buf_put_format(
            out,
            "The ledger is whole: %" PRIu64
            " rows, %zu of them without details. All that this node has sent has its row. It is signed up to row %" PRIu64 ".\n",
            check->rows, check->erased_count, ledger_check_signed(check));
    else
        buf_put_format(out,
                       "%s: %" PRIu64 " rows, %zu of them without details; %zu own blocks, %s; signed up to row %" PRIu64
                       " by %zu signatures\n",
                       check->fault_count ? "BROKEN" : "whole", check->rows, check->erased_count, check->block_count,
                       check->fault_count ? "see above" : "each with its row", ledger_check_signed(check), check->head_count);
    elsewhere_text(out, nodes);
}

/* A node that does not run can ask no other one. */
static enum outcome elsewhere_ask(struct agency_nodes *nodes, struct ledger_source *source) {
    if (source->store) {
        agency_nodes_unasked(nodes, &source->own.card.agency, source->node_id);
        return OUTCOME_SUCCESS;
    }
    return agency_nodes_ask(nodes, &source->client, QUESTION(NODES, ask_verb, asked_text("verify")));
}

static bool broken_elsewhere(const struct agency_nodes *nodes) {
    for (size_t i = 0; i < nodes->count; i++)
        if (document_number(bytes_of_buf(&nodes->list[i]), "fault_count") > 0) return true;
    return false;
}

static enum outcome verify(const struct invocation *invocation) {
    struct ledger_check *check = malloc(sizeof *check);
    struct ledger_source source;
    struct agency_nodes nodes = {0};
    struct buf out = {0};
    if (!check) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = ledger_source_open(&source, invocation, false);
    ledger_check_init(check, &source.own.card.agency);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_entries(&source, LEDGER_BLOCKS, verify_block, check);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_heads(&source, verify_head, check);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_entries(&source, LEDGER_WITNESSES, verify_witness, check);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_rows(&source, 1, 0, verify_row, check);
    if (outcome == OUTCOME_SUCCESS && ledger_check_end(check) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = elsewhere_ask(&nodes, &source);
    if (outcome == OUTCOME_SUCCESS) {
        (invocation->json ? verdict_json : verdict_text)(&out, check, &nodes);
        command_print_buf(&out);
        if (check->fault_count > 0 || broken_elsewhere(&nodes)) outcome = OUTCOME_NOT_FOUND;
    }
    agency_nodes_free(&nodes);
    ledger_source_close(&source);
    ledger_check_free(check);
    free(check);
    buf_free(&out);
    return outcome;
}

/* --- the command --- */

static enum outcome run(const struct invocation *invocation) {
    const char *what = invocation->arguments[0];
    const char *about = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    if (strcmp(what, "show") == 0) return ledger_show(invocation);
    if (strcmp(what, "transfers") == 0) return ledger_transfers(invocation);
    if (command_has(invocation, "objects") || command_value(invocation, "to"))
        return command_usage(invocation, "--objects and --to are for show");
    if (strcmp(what, "verify") == 0) return verify(invocation);
    if (strcmp(what, "export") == 0) return ledger_export(invocation, about);
    return strcmp(what, "subject") == 0 ? ledger_subject(invocation, about) : ledger_erase(invocation, about);
}

static const struct command_option options[] = {
    {"since", "TIME", "rows from this time on (7d, 2026-01-31, or 2026-01-31T12:00:00Z)", "show, transfers, export"},
    {"until", "TIME", "rows before this time", "show, transfers, export"},
    {"kind", "K", "rows of this kind only: begin, out, in, look, act, erase", "show"},
    {"to", "NAME", "only disclosures to the trusted agency of this name; give the id if it is no longer trusted",
     "show, transfers"},
    {"objects", NULL, "disclosures with their objects; objects that are no longer stored are only counted", "show"},
    {"details", NULL, "at a terminal, show all that each row records", "show"},
    {"reason", "TEXT", "the reason, which the ledger records", "erase, subject, show, transfers"},
    {"similar", NULL, "also objects that have the name only in another spelling, on this node; read them first", "erase"},
    {"linked", NULL, "also what is linked by a number, the record, part of the name or a file's content; read it first", "erase"},
    {"dry-run", NULL, "list what would be erased at all nodes of this agency, and erase nothing", "erase"},
    CONSENT_OPTION("erase"),
    {"answer", "FILE", "write the answer to the person as HTML; passages that may have to be withheld are marked", "subject"},
    {"neutral", NULL, "with --answer, write a letter that neither confirms nor denies that data are held", "subject"},
    {"passphrase-file", "FILE", "for a stopped node: take the passphrase from FILE instead of the terminal"},
    {"out", "FILE", "another way to name the FILE to write", "export"},
    {0},
};

static enum outcome export_out(const struct invocation *invocation) { return out_as_argument(invocation, 1, true, run); }

static const struct command_form forms[] = {
    {"show", "", "[--since TIME] [--until TIME] [--kind K] [--to NAME] [--objects]", .marks = FORM_LOOKS, .means = "list"},
    {"verify", "", ""},
    {"export", "[FILE]", "[--out FILE] [--since TIME] [--until TIME]", export_out},
    {"subject", "VALUE", "[--answer FILE [--neutral]]", .marks = FORM_LOOKS},
    {"erase", "VALUE", "--reason TEXT [--similar] [--dry-run]", .marks = FORM_WEIGHTY | FORM_LOOKS, .means = "remove"},
    {"transfers", "", "[--since TIME] [--until TIME] [--to NAME]", .marks = FORM_LOOKS},
    {0},
};

static const struct example examples[] = {
    {"List the objects that one agency has received", "ledger show --objects --to police.example --since 2026-01-31"},
    {"Write a file for an auditor", "ledger export audit.jsonl"},
    {},
};

const struct command cmd_ledger = {
    .name = "ledger",
    .examples = examples,
    .forms = forms,
    .summary = "show, verify and export the record of disclosures, received objects, queries and actions",
    .details =
        "Each row contains the hash of the previous row and a commitment to its own details, and the node signs the end of\n"
        "the chain. `verify` checks all of this; on failure it names the broken row and the failed check (exit 1). `verify`\n"
        "and `show` also work while the node is stopped.\n"
        "`show --objects` lists the disclosed objects, with --to for one agency. Objects that have since been recalled,\n"
        "expired or erased are only counted. It needs a running node, which records the query in its ledger.\n"
        "`transfers` adds up the personal and police data that all nodes of this agency sent, by partner, month and legal\n"
        "basis. It exits with 3 if a node did not answer.\n"
        "`export` writes a signed file for an audit; verify_ledger.py (/usr/share/doc/comity/audit/) checks it without a\n"
        "node. `subject` lists the stored and disclosed data about a value, and who searched for the value. `erase` removes\n"
        "the stored data about the value and leaves a record. It refuses a name that fits several dates of birth. At a terminal\n"
        "it lists what would go, and asks.",
    .prints_json = true,
    .options = options,
    .run = run,
};
