/* comity extract: finds the indicators in a report and prints them as a table, which the user can review and then publish. Needs no
   node. */
#define _GNU_SOURCE /* memmem */
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/textfile.h"
#include "node/formats/file_text.h"
#include "node/formats/misp/misp.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/table/report.h"
#include "node/formats/table/table.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/collect.h"
#include "node/net/address_kind.h"
#include "node/cmd/cli/out_option.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TEXT_BYTES_MAX (256u * 1024 * 1024)
#define ASIDE_TOLD_MAX 10

/* --- reading --- */

static enum outcome text_read(const struct invocation *invocation, const char *path, struct buf *text, struct textlabel *label) {
    int fd;
    enum outcome outcome = setup_input(invocation, path, &fd);
    if (outcome != OUTCOME_SUCCESS) return outcome == OUTCOME_NOT_FOUND ? OUTCOME_USAGE : outcome;
    struct archive_wish archive = {0};
    struct textfile file = {
        .fd = fd, .purpose = CONVERSION_REPORT, .archive = &archive, .encoding_name = command_value(invocation, "encoding")};
    text->size_max = TEXT_BYTES_MAX;
    enum err err = textfile_read_all(&file, text);
    if (err != OK) outcome = command_fail(invocation, command_outcome(err), "%s: %s", path, file.reason);
    for (struct bytes rest = bytes_of_buf(&file.left_out); err == OK && rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        command_fail(invocation, OUTCOME_SUCCESS, "note: %.*s", (int)line.size, (const char *)line.data);
    }
    textfile_path_label(&archive.label, path);
    *label = archive.label.label;
    if (err == OK && textlabel_said(label))
        command_fail(invocation, OUTCOME_SUCCESS, "note: a label stands in %s", archive.label.where);
    textfile_close(&file);
    if (fd != STDIN_FILENO) close(fd);
    return outcome;
}

/* What `comity publish` reads by its fields is read here as text. */
static void structure_tell(const struct invocation *invocation, struct bytes text) {
    const bool whole = text.size <= TABLE_SAMPLE_BYTES;
    bool more;
    if (!whole) text.size = TABLE_SAMPLE_BYTES;
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    if (text.size == 0) return;
    const bool json = text.data[0] == '{' || text.data[0] == '[';
    const bool stix =
        json && (memmem(text.data, text.size, "\"bundle--", 9) || memmem(text.data, text.size, "\"spec_version\"", 14));
    const char *format = NULL;
    if (stix)
        format = "STIX";
    else if (json && misp_likely(text, &more))
        format = "a MISP event";
    else if (json ? jsonrows_likely(text, &more) : table_named(text, whole))
        format = "a table";
    if (format)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: this is %s, but extract reads it as text and ignores its types, and flags such as to_ids: "
                     "give the file itself to `comity publish`",
                     format);
}

/* --- values to leave out --- */

static bool is_network(enum observable_kind kind) { return kind == OBSERVABLE_IPV4 || kind == OBSERVABLE_IPV6; }

/* True if the value is on the never-block list, or is a private or local address. */
static bool is_harmless(void *lists, struct observable value, struct bytes text) {
    char endpoint[96];
    if (lists_explain(lists, value).word == LISTS_STOPPED) return true;
    if (!is_network(value.kind) || text.size > 64) return false;
    size_t size =
        (size_t)((const uint8_t *)memchr(text.data, '/', text.size) ? (const uint8_t *)memchr(text.data, '/', text.size) - text.data
                                                                    : (ptrdiff_t)text.size);
    snprintf(endpoint, sizeof endpoint, value.kind == OBSERVABLE_IPV4 ? "tcp://%.*s:1" : "tcp://[%.*s]:1", (int)size,
             (const char *)text.data);
    return address_kind(bytes_of_text(endpoint)) != ADDRESS_PUBLIC;
}

/* --- writing --- */

static void rows_json(struct buf *out, const struct report *report, struct bytes marking) {
    struct json_out json = json_out_of(out);
    for (size_t i = 0; i < report->count; i++) {
        const struct report_row *row = &report->rows[i];
        const char *kind = row->print != TLSPRINT_NONE    ? tlsprint_label(row->print)
                           : row->kind == OBSERVABLE_TEXT ? "cve"
                                                          : observable_kind_name(row->kind);
        if (!report_takes(report, row)) continue;
        json_out_map(&json, KEY("value", report_value(report, row)), KEY("kind", kind), KEY("defanged", row->defanged),
                     KEY("sentence", report_sentence(report, row)), KEY_IF(marking.size > 0, KEY("marking", marking)));
        json_out_line(&json);
    }
}

static void aside_tell(const struct invocation *invocation, const struct report *report, enum extract_aside aside,
                       const char *why) {
    for (size_t i = 0, told = 0; i < report->count && told < ASIDE_TOLD_MAX; i++) {
        char safe[256];
        if (report_takes(report, &report->rows[i]) || report->rows[i].aside != aside) continue;
        log_escape(safe, sizeof safe, report_value(report, &report->rows[i]));
        command_fail(invocation, OUTCOME_SUCCESS, "note: %s: %s", why, safe);
        told++;
    }
}

/* What the last line does not tell apart. */
static void notes_write(const struct invocation *invocation, const struct report *report) {
    for (enum untaken_kind kind = 0; kind < UNTAKEN_KINDS; kind++) {
        const struct untaken_values *values = &report->untaken.kinds[kind];
        char safe[256];
        if (values->count == 0) continue;
        log_escape(safe, sizeof safe, bytes_of_text(values->list[0]));
        command_fail(invocation, OUTCOME_SUCCESS, "note: %s are not taken from a text: %s%s", untaken_kind_words(kind), safe,
                     values->count > 1 ? " and others" : "");
    }
    aside_tell(invocation, report, EXTRACT_LINKED, "a link behind the text counts as a reference");
    aside_tell(invocation, report, EXTRACT_FORWARDER, "left out as the forwarder's");
    if (report->aside[EXTRACT_FORWARDER] > 0)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: if the mail only pretends to be forwarded, these are its sender's: --forwarder takes all %" PRIu64,
                     report->aside[EXTRACT_FORWARDER]);
}

static void rows_write(const struct invocation *invocation, const struct report *report) {
    terminal_data();
    struct buf out = {0}, marking = {0};
    textlabel_put(&marking, &report->label);
    if (marking.size > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "note: the report says \"%.*s\"%s", (int)marking.size, (const char *)marking.data,
                     textlabel_beyond(&report->label, TLP_CLEAR) ? ", and so does each row: that label applies when it is published"
                                                                 : "");
    if (invocation->json)
        rows_json(&out, report, bytes_of_buf(&marking));
    else
        report_table(&out, report, true);
    command_print_buf(&out);
    command_show();
    buf_free(&out);
    buf_free(&marking);
    const uint64_t *aside = report->aside;
    notes_write(invocation, report);
    if (aside[EXTRACT_BROKEN] > 0)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: e-mail addresses left out because their top-level domain does not exist: %" PRIu64,
                     aside[EXTRACT_BROKEN]);
    command_fail(invocation, OUTCOME_SUCCESS,
                 "%" PRIu64 " value%s; left out: %" PRIu64 " harmless, %" PRIu64 " not defanged although others are, %" PRIu64
                 " references, %" PRIu64 " like file names or code, %" PRIu64 " certificate or other fingerprints%s",
                 report->taken, report->taken == 1 ? "" : "s", report->harmless_count + aside[EXTRACT_HARMLESS],
                 aside[EXTRACT_PLAIN], aside[EXTRACT_CITED] + aside[EXTRACT_LINKED], aside[EXTRACT_CODE],
                 aside[EXTRACT_FINGERPRINT],
                 report->taken + aside[EXTRACT_FORWARDER] < report->count ? " (--all takes them too)" : "");
}

/* Null: there is no node, or it has no never-block list. */
static struct lists *lists_load(const struct invocation *invocation) {
    SCOPED struct buf compact = {0};
    struct lists *lists = NULL;
    if (dir_read(&compact, invocation->dir, COLLECT_MADE, LISTS_BYTES_MAX) != OK ||
        lists_read(&lists, bytes_of_buf(&compact)) != OK)
        lists = NULL;
    return lists;
}

static enum outcome extract(const struct invocation *invocation) {
    struct report report = {.all = command_has(invocation, "all"),
                            .forwarder = command_has(invocation, "forwarder"),
                            .converted = true,
                            .harmless = is_harmless};
    SCOPED struct buf text = {0};
    enum outcome outcome = text_read(invocation, invocation->arguments[0], &text, &report.label);
    if (outcome == OUTCOME_SUCCESS) {
        report.context = lists_load(invocation);
        if (!report.context)
            command_fail(invocation, OUTCOME_SUCCESS,
                         "note: without a node's never-block list (--dir) popular names are not left out");
        structure_tell(invocation, bytes_of_buf(&text));
        file_text_objects_label(&report.label, bytes_of_buf(&text));
        const enum err err = report_read(&report, bytes_of_buf(&text));
        if (err == ERR_FORMAT)
            outcome = command_fail(invocation, OUTCOME_REFUSED, "%s, %s", invocation->arguments[0], report.reason);
        else if (err != OK)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
        else
            rows_write(invocation, &report);
        if (outcome == OUTCOME_SUCCESS && report.taken == 0) outcome = OUTCOME_NOT_FOUND;
    }
    lists_free(report.context);
    report_free(&report);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) { return out_printed(invocation, extract); }

static const struct command_option options[] = {
    {"all", NULL,
     "also list references, fingerprints, what looks like files or code, and plain values in a report that defangs others"},
    {"forwarder", NULL, "also list the address and links of whoever forwarded a mail: for a lure that only pretends that"},
    ENCODING_OPTION(NULL),
    {"out", "FILE", "write the table to FILE instead of standard output; not if it is empty"},
    {0},
};

static const struct example examples[] = {
    {"List the indicators in a report", "extract report.txt"},
    {},
};

const struct command cmd_extract = {
    .name = "extract",
    .examples = examples,
    .forms = ONE_FORM("FILE|-", "[--all] [--forwarder] [--out FILE]"),
    .summary = "list a report's indicators with their sentences, as a table to review and publish; exit 1 when there are none",
    .details =
        "FILE is text, HTML, a mail or mailbox, .docx, .xlsx or PDF, and may be packed.\n"
        "The table omits values on the never-block list, addresses of private networks, references, links, file names, pieces of\n"
        "code, and fingerprints that are not file hashes (certificates, JA3); the last line counts them. If the report\n"
        "defangs some addresses or names (evil[.]example), the table also omits the plain ones in its sentences, and plain URLs.\n"
        "A label anywhere in the report, such as TLP:AMBER, covers all of it and goes into the column \"marking\".\n"
        "Review the table, then publish it:\n"
        "comity extract report.pdf >findings.csv; comity publish findings.csv --tlp amber --to NAME",
    .prints_json = true,
    .options = options,
    .run = run,
};
