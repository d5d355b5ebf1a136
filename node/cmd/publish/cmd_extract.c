/* comity extract: finds the indicators in a report and prints them as a table, which the user can review and then publish. Needs no
   node. */
#define _GNU_SOURCE /* memmem, strcasestr */
#include "node/base/dir.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/textfile.h"
#include "node/formats/misp/misp.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/table/table.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/text/encoding.h"
#include "node/formats/values/extract.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/formats/markings/scheme.h"
#include "node/neverblock/collect.h"
#include "node/net/address_kind.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TEXT_BYTES_MAX (256u * 1024 * 1024)
#define HEAD_BYTES     4096 /* the start of a report, where its classification is looked for */
/* a line of a report that is longer than this is taken for prose, not for a marking such as "TLP:AMBER" */
#define LABEL_BYTES 100

struct row {
    enum observable_kind kind;
    bool defanged;
    enum extract_aside aside;
    enum tlsprint print;
    size_t value, value_size, sentence, sentence_size; /* offsets and sizes in `texts` of the value and of the sentence around it */
};

struct extraction {
    const struct invocation *invocation;
    struct lists *lists;
    struct buf texts, rows, out;
    uint64_t harmless, written;
    uint64_t aside[EXTRACT_ASIDE_COUNT];
};

/* --- reading --- */

static bool is_html(struct bytes text) {
    char head[1025];
    size_t size = text.size < sizeof head - 1 ? text.size : sizeof head - 1;
    if (size > 0) memcpy(head, text.data, size);
    head[size] = 0;
    return strcasestr(head, "<html") || strcasestr(head, "<!doctype html") || strcasestr(head, "<body");
}

static enum outcome text_read(const struct invocation *invocation, const char *path, struct buf *text) {
    int fd;
    enum outcome outcome = setup_input(invocation, path, &fd);
    if (outcome != OUTCOME_SUCCESS) return outcome == OUTCOME_NOT_FOUND ? OUTCOME_USAGE : outcome;
    struct textfile file = {.fd = fd};
    text->size_max = TEXT_BYTES_MAX;
    enum err err = textfile_read_all(&file, text);
    if (err != OK) outcome = command_fail(invocation, command_outcome(err), "%s: %s", path, file.reason);
    textfile_close(&file);
    if (fd != STDIN_FILENO) close(fd);
    if (err != OK) return outcome;
    struct buf plain = {0}, windows = {0};
    struct bytes utf8 = encoding_utf8(&windows, bytes_of_buf(text));
    if (is_html(utf8))
        err = extract_html(&plain, utf8);
    else
        buf_put(&plain, utf8);
    buf_free(&windows);
    buf_free(text);
    *text = plain;
    return err == OK && !text->failed ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}

/* Prints the TLP label and other markings found at the start of the report. The extracted table does not carry them, so the user
   must give them when publishing it. */
static void labels_tell(const struct invocation *invocation, struct bytes text) {
    struct bytes told = bytes_of(NULL, 0);
    if (text.size > HEAD_BYTES) text.size = HEAD_BYTES;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
        size = newline ? (size_t)(newline - text.data) - at : text.size - at;
        struct bytes line = blanks_off(bytes_of(text.data + at, size));
        struct marks marks = {0};
        enum tlp tlp = TLP_NONE;
        if (line.size == 0 || line.size > LABEL_BYTES || bytes_equal(line, told)) continue;
        if (scheme_statement(line, &marks, &tlp) != SCHEME_GOOD) continue;
        told = line;
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: the report says \"%.*s\", and the table does not: publish it under that label", (int)line.size,
                     (const char *)line.data);
    }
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
                     "note: this is %s, but extract reads it as text and ignores its types, flags such as to_ids, and markings: "
                     "give the file itself to `comity publish`",
                     format);
}

/* --- values to leave out --- */

static bool is_network(enum observable_kind kind) { return kind == OBSERVABLE_IPV4 || kind == OBSERVABLE_IPV6; }

/* True if the value is on the never-block list, or is a private or local address. */
static bool is_harmless(const struct extraction *extraction, struct observable value, struct bytes text) {
    char endpoint[96];
    if (lists_explain(extraction->lists, value).word == LISTS_STOPPED) return true;
    if (!is_network(value.kind) || text.size > 64) return false;
    size_t size =
        (size_t)((const uint8_t *)memchr(text.data, '/', text.size) ? (const uint8_t *)memchr(text.data, '/', text.size) - text.data
                                                                    : (ptrdiff_t)text.size);
    snprintf(endpoint, sizeof endpoint, value.kind == OBSERVABLE_IPV4 ? "tcp://%.*s:1" : "tcp://[%.*s]:1", (int)size,
             (const char *)text.data);
    return address_kind(bytes_of_text(endpoint)) != ADDRESS_PUBLIC;
}

static void on_found(void *context, const struct extract_value *found) {
    struct extraction *extraction = context;
    const struct observable value = found->value;
    const struct bytes sentence = found->sentence;
    struct buf *texts = &extraction->texts;
    struct row row = {
        .kind = value.kind, .defanged = found->defanged, .aside = found->aside, .print = found->print, .value = texts->size};
    /* In the table, prefix a TLS fingerprint with its kind, so that `comity publish` recognises it as a fingerprint. */
    if (row.print != TLSPRINT_NONE && !extraction->invocation->json) buf_put_format(texts, "%s:", tlsprint_label(row.print));
    observable_text(texts, value);
    row.value_size = texts->size - row.value;
    if (texts->failed) return;
    if (is_harmless(extraction, value, bytes_of(texts->data + row.value, row.value_size))) {
        extraction->harmless++;
        texts->size = row.value;
        return;
    }
    row.sentence = texts->size;
    row.sentence_size = sentence.size;
    buf_put(texts, sentence);
    buf_put_raw(&extraction->rows, &row, sizeof row);
}

/* --- writing --- */

static void row_json(struct json_out *json, const struct row *row, struct bytes value, struct bytes sentence) {
    const char *kind = row->print != TLSPRINT_NONE ? tlsprint_label(row->print) : observable_kind_name(row->kind);
    json_out_map(json, KEY("value", value), KEY("kind", kind), KEY("defanged", row->defanged), KEY("sentence", sentence));
    json_out_line(json);
}

static void rows_write(struct extraction *extraction) {
    const struct invocation *invocation = extraction->invocation;
    struct json_out json = json_out_of(&extraction->out);
    bool all = command_has(invocation, "all");
    if (!invocation->json) buf_put_text(&extraction->out, "value,description\n");
    for (size_t at = 0; at < extraction->rows.size; at += sizeof(struct row)) {
        struct row row;
        memcpy(&row, extraction->rows.data + at, sizeof row);
        if (!all && row.aside != EXTRACT_INDICATOR) {
            extraction->aside[row.aside]++;
            continue;
        }
        struct bytes value = bytes_of(extraction->texts.data + row.value, row.value_size),
                     sentence = bytes_of(extraction->texts.data + row.sentence, row.sentence_size);
        extraction->written++;
        if (invocation->json) {
            row_json(&json, &row, value, sentence);
        } else {
            csvcell_put(&extraction->out, value);
            buf_put_u8(&extraction->out, ',');
            csvcell_put(&extraction->out, sentence);
            buf_put_u8(&extraction->out, '\n');
        }
    }
    command_print_buf(&extraction->out);
    command_flush();
    const uint64_t *aside = extraction->aside;
    if (aside[EXTRACT_BROKEN] > 0)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: e-mail addresses left out because their top-level domain does not exist: %" PRIu64,
                     aside[EXTRACT_BROKEN]);
    command_fail(invocation, OUTCOME_SUCCESS,
                 "%" PRIu64 " value%s; left out: %" PRIu64 " harmless, %" PRIu64 " not defanged although others are, %" PRIu64
                 " references, %" PRIu64 " like file names or code, %" PRIu64 " certificate or other fingerprints%s",
                 extraction->written, extraction->written == 1 ? "" : "s", extraction->harmless, aside[EXTRACT_PLAIN],
                 aside[EXTRACT_CITED], aside[EXTRACT_CODE], aside[EXTRACT_FINGERPRINT],
                 extraction->written < extraction->rows.size / sizeof(struct row) ? " (--all takes them too)" : "");
}

static void lists_load(struct extraction *extraction) {
    struct buf compact = {0};
    if (dir_read(&compact, extraction->invocation->dir, COLLECT_MADE, LISTS_BYTES_MAX) != OK ||
        lists_read(&extraction->lists, bytes_of_buf(&compact)) != OK)
        extraction->lists = NULL;
    buf_free(&compact);
}

static enum outcome run(const struct invocation *invocation) {
    struct extraction extraction = {.invocation = invocation};
    struct buf text = {0};
    enum outcome outcome = text_read(invocation, invocation->arguments[0], &text);
    if (outcome == OUTCOME_SUCCESS) {
        lists_load(&extraction);
        if (!extraction.lists)
            command_fail(invocation, OUTCOME_SUCCESS,
                         "note: without a node's never-block list (--dir) popular names are not left out");
        structure_tell(invocation, bytes_of_buf(&text));
        labels_tell(invocation, bytes_of_buf(&text));
        enum err err = extract_text(bytes_of_buf(&text), on_found, &extraction);
        if (err != OK || extraction.texts.failed || extraction.rows.failed)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        else
            rows_write(&extraction);
        if (outcome == OUTCOME_SUCCESS && extraction.written == 0) outcome = OUTCOME_NOT_FOUND;
    }
    lists_free(extraction.lists);
    buf_free(&text);
    buf_free(&extraction.texts);
    buf_free(&extraction.rows);
    buf_free(&extraction.out);
    return outcome;
}

static const struct command_option options[] = {
    {"all", NULL,
     "also list references, fingerprints, what looks like files or code, and plain values in a report that defangs others"},
    {0},
};

const struct command cmd_extract = {
    .name = "extract",
    .synopsis = "FILE|- [--all]",
    .summary = "list a report's indicators with their sentences, as a table to review and publish; exit 1 when there are none",
    .details =
        "FILE is text, HTML, PDF, .docx or .xlsx (read by the packages poppler-utils, docx2txt and xlsx2csv), and may be packed.\n"
        "The table omits values on the never-block list, addresses of private networks, references, links, file names, pieces of\n"
        "code, and fingerprints that are not file hashes (certificates, JA3); the last line counts them. If the report\n"
        "defangs some addresses or names (evil[.]example), the table also omits the plain ones in its sentences, and plain URLs.\n"
        "Review the table, then publish it:\n"
        "comity extract report.pdf >findings.csv; comity publish findings.csv --tlp amber --to NAME",
    .arguments_min = 1,
    .arguments_max = 1,
    .prints_json = true,
    .options = options,
    .run = run,
};
