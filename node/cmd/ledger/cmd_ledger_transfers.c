/* comity ledger transfers: the agency's transfers of personal data by partner, month and legal basis, from the ledgers of all its
   nodes. */
#include "crypto/bisect.h"
#include "node/base/moment.h"
#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/ledger/cmd_ledger.h"
#include "node/control/requests_guards.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/formats/json/document_map.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BASES_BYTES (LEDGER_GROUNDS_MAX * (MARKS_NAME_BYTES_MAX + 2))

struct total {
    char agency[2 * AGENCY_ID_BYTES + 1], month[8], bases[BASES_BYTES];
    bool exception;
    uint64_t objects, transfers;
};

struct report {
    struct ledger_filter filter;
    struct ledger_names names;
    const char *to;       /* null: all partners */
    struct total *totals; /* sorted */
    size_t count, capacity;
    uint64_t unreadable; /* rows that may have recorded a transfer */
    bool failed;
    struct disclosure_record record;
};

/* --- adding up --- */

static int total_compare(const struct total *one, const struct total *other) {
    int order = strcmp(one->agency, other->agency);
    if (order == 0) order = strcmp(one->month, other->month);
    if (order == 0) order = strcmp(one->bases, other->bases);
    return order != 0 ? order : one->exception - other->exception;
}

static void total_add(struct report *report, const struct total *one) {
    const size_t at = BISECT(i, 0, report->count, total_compare(&report->totals[i], one) < 0);
    if (at < report->count && total_compare(&report->totals[at], one) == 0) {
        report->totals[at].objects += one->objects;
        report->totals[at].transfers++;
        return;
    }
    struct total *grown = array_room(report->totals, report->count, &report->capacity, sizeof *grown);
    report->failed |= !grown;
    if (!grown) return;
    report->totals = grown;
    memmove(grown + at + 1, grown + at, (report->count++ - at) * sizeof *grown);
    grown[at] = *one;
}

static uint32_t list_open(struct pack_reader *out, struct bytes details, const char *key) {
    return ledger_details_find(details, key, out) ? pack_read_array(out) : 0;
}

static void grounds_read(struct total *total, struct bytes details) {
    struct pack_reader list;
    for (uint32_t count = list_open(&list, details, "legal_bases"); count > 0 && !pack_failed(&list); count--) {
        const struct bytes basis = pack_read_str(&list);
        const size_t used = strlen(total->bases);
        (void)snprintf(total->bases + used, BASES_BYTES - used, "%s%.*s", used ? "; " : "", (int)basis.size,
                       (const char *)basis.data);
    }
    for (uint32_t count = list_open(&list, details, "rules"); count > 0 && !pack_failed(&list); count--)
        total->exception |= bytes_equal_text(pack_read_str(&list), POLICY_RULE_EXCEPTION);
}

static bool row_count(void *context, uint64_t number, const struct disclosure_record *record) {
    struct report *report = context;
    const struct bytes details = bytes_of_buf(&record->details);
    char moment[MOMENT_TEXT_BYTES], id[2 * AGENCY_ID_BYTES + 1];
    struct disclosure_row row;
    struct pack_reader to;
    (void)number;
    const bool readable =
        record->row_state == DISCLOSURE_GOOD && disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) == OK;
    if (readable && (row.kind != DISCLOSURE_OUT || !ledger_filter_takes(&report->filter, &row))) return true;
    if (!readable || record->details_state != DISCLOSURE_GOOD) {
        report->unreadable++;
        return true;
    }
    struct total total = {.objects = ledger_details_transferred(details), .transfers = 1};
    if (total.objects == 0) return true;
    moment_text(moment, row.time_ms);
    memcpy(total.month, moment, sizeof total.month - 1);
    grounds_read(&total, details);
    for (uint32_t count = list_open(&to, details, "to"); count > 0; count--) {
        const struct bytes agency_id = pack_read_bin(&to);
        if (agency_id.size != AGENCY_ID_BYTES) break;
        const char *name = ledger_names_find(&report->names, agency_id.data);
        hex_encode(id, agency_id);
        (void)snprintf(total.agency, sizeof total.agency, "%s", name ? name : id);
        if (!report->to || strcmp(report->to, total.agency) == 0 || strcmp(report->to, id) == 0) total_add(report, &total);
    }
    return true;
}

static enum err answer_take(void *context, const struct frame *frame) {
    struct report *report = context;
    struct told_ledger_row told;
    if (frame->type != FRAME_ANSWER_LEDGER || !told_ledger_row_read(&told, frame->body)) return ERR_FORMAT;
    ledger_record_read(&report->record, &told);
    row_count(report, told.number, &report->record);
    return OK;
}

/* --- the report --- */

static void exception_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_flag(row, "exception")) buf_put_text(out, "yes");
}

static void gap_put(void *context, struct bytes gap) {
    const struct bytes node = document_string(gap, "node"), why = document_string(gap, "why");
    buf_put_format(context, "INCOMPLETE: node %.*s: %.*s\n", (int)(node.size < 8 ? node.size : 8), (const char *)node.data,
                   (int)why.size, (const char *)why.data);
}

static enum err report_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"by exception", exception_cell}, {0}};
    const enum err err = print_list(out, document, "transfers",
                                    "partner: agency, month, legal basis: legal_basis, objects, transfers, by exception: exception",
                                    cells, "The ledgers record no such transfer of personal data.\n");
    document_each(document, "incomplete", gap_put, out);
    if (document_number(document, "unreadable") > 0)
        buf_put_format(out, "NOT COUNTED: %llu rows whose details were erased or cannot be read.\n",
                       (unsigned long long)document_number(document, "unreadable"));
    return err == OK ? buf_result(out) : err;
}

static enum outcome report_print(const struct invocation *invocation, const struct report *report,
                                 const struct agency_nodes *nodes) {
    struct document_rows totals = {0}, gaps = {0};
    SCOPED struct buf document = {0};
    for (const struct total *total = report->totals; total < report->totals + report->count; total++)
        document_row(&totals, KEY("agency", total->agency), KEY("exception", total->exception), KEY("legal_basis", total->bases),
                     KEY("month", total->month), KEY("objects", total->objects), KEY("transfers", total->transfers));
    for (size_t i = 0; i < nodes->count; i++) {
        const struct bytes node = bytes_of_buf(&nodes->list[i]);
        const struct bytes why = document_flag(node, "more") ? bytes_of_text("it has too many rows: ask for a shorter period")
                                                             : agency_node_silent(&nodes->list[i]);
        if (why.size > 0) document_row(&gaps, KEY("node", document_string(node, "node")), KEY("why", why));
    }
    document_map(&document, KEY("incomplete", &gaps), KEY("transfers", &totals), KEY("unreadable", report->unreadable));
    enum outcome outcome = report->failed || document.failed
                               ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                               : client_document_print(invocation, bytes_of_buf(&document), report_words);
    if (outcome == OUTCOME_SUCCESS)
        outcome = gaps.count > 0 ? OUTCOME_REFUSED : totals.count > 0 ? OUTCOME_SUCCESS : OUTCOME_NOT_FOUND;
    buf_free(&totals.values);
    buf_free(&gaps.values);
    return outcome;
}

/* A mistyped name must not look like a partner that got nothing. */
static enum outcome to_check(const struct invocation *invocation, const struct report *report) {
    uint8_t id[AGENCY_ID_BYTES];
    bool known = !report->to || hex_decode(id, sizeof id, bytes_of_text(report->to));
    for (size_t i = 0; i < report->names.count && !known; i++) known = strcmp(report->names.list[i].name, report->to) == 0;
    return known ? OUTCOME_SUCCESS
                 : command_fail(invocation, OUTCOME_REFUSED,
                                "--to: no trusted agency is named '%s'; for one that was removed, give its id", report->to);
}

enum outcome ledger_transfers(const struct invocation *invocation) {
    struct report report = {.to = command_value(invocation, "to")};
    struct agency_nodes nodes = {.part = answer_take, .context = &report};
    struct ledger_source source;
    if (command_has(invocation, "objects") || command_has(invocation, "kind"))
        return command_usage(invocation, "--objects and --kind are for show");
    enum outcome outcome = ledger_filter_read(&report.filter, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = ledger_source_open(&source, invocation, false);
    if (outcome == OUTCOME_SUCCESS) {
        ledger_names_read(&report.names, &source);
        outcome = to_check(invocation, &report);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_rows(&source, 1, 0, row_count, &report);
    if (outcome == OUTCOME_SUCCESS && source.store) agency_nodes_unasked(&nodes, &source.own.card.agency, source.node_id);
    if (outcome == OUTCOME_SUCCESS && !source.store)
        outcome =
            agency_nodes_ask(&nodes, &source.client, QUESTION(GUARD, ask_period, report.filter.since_ms, report.filter.until_ms));
    if (outcome == OUTCOME_SUCCESS) outcome = report_print(invocation, &report, &nodes);
    agency_nodes_free(&nodes);
    ledger_source_close(&source);
    ledger_names_free(&report.names);
    buf_free(&report.record.details);
    free(report.totals);
    return outcome;
}
