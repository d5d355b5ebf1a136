#define _GNU_SOURCE /* memmem */
#include "node/formats/intake.h"

#include "node/base/budget.h"
#include "node/formats/csaf.h"
#include "node/formats/text/intake_quiet.h"
#include "node/formats/rules/rulefile.h"
#include "node/formats/sheets.h"
#include "node/formats/table/hostsfile.h"
#include "node/formats/table/jsonlists.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/adblock.h"
#include "node/formats/table/blockfile.h"
#include "node/formats/table/csv.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/foreign.h"
#include "node/formats/table/list.h"
#include "node/formats/table/markdown.h"
#include "node/formats/markings/markline.h"
#include "node/formats/misp/misp.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/stix/stix.h"
#include "node/formats/table/table.h"
#include "node/formats/values/prose.h"
#include "node/formats/text/advice.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The format must show within so many bytes; longer openings of comments are those of a list. */
#define HEAD_BYTES_MAX (64 * 1024)
#define PIECE_BYTES    (256 * 1024)
#define BOM            "\xef\xbb\xbf"
#define BOM_BYTES      3

struct intake {
    struct intake_options options;
    enum intake_format format; /* INTAKE_AUTO until it is known */
    struct encoding encoding;
    struct buf head; /* the text so far, while the format is not clear */
    struct stix *stix;
    struct list *list;
    struct list_section *section; /* as given to intake_continue */
    struct blockfile *blocks;     /* a list, too */
    struct csv *csv;
    struct jsonrows *rows;     /* a table, too */
    struct markdown *markdown; /* tables, too */
    struct sheets *sheets;     /* a workbook's lists and tables */
    struct misp *misp;
    struct csaf *csaf;
    bool rules, lists; /* of JSON; both are read as a whole */
    struct buf whole;
    enum err error; /* sticky */
};

struct intake *intake_new(const struct intake_options *options) {
    struct intake *intake = calloc(1, sizeof *intake);
    if (intake == NULL) return NULL;
    intake->options = *options;
    buf_init(&intake->head, 0);
    return intake;
}

void intake_free(struct intake *intake) {
    if (intake == NULL) return;
    buf_free(&intake->head);
    encoding_free(&intake->encoding);
    stix_free(intake->stix);
    list_free(intake->list);
    blockfile_free(intake->blocks);
    csv_free(intake->csv);
    jsonrows_free(intake->rows);
    markdown_free(intake->markdown);
    sheets_free(intake->sheets);
    misp_free(intake->misp);
    csaf_free(intake->csaf);
    buf_free(&intake->whole);
    free(intake);
}

void intake_continue(struct intake *intake, struct list_section *section) { intake->section = section; }

enum intake_format intake_format(const struct intake *intake) { return intake->format; }

const char *intake_format_name(enum intake_format format) {
    static const char *const names[] = {"auto", "stix", "list", "csv", "misp", "yara", "sigma", "suricata", "csaf"};
    return (unsigned)format <= INTAKE_FORMAT_LAST ? names[format] : "unknown";
}

static bool keyed(const struct intake_options *options) { return options->columns && options->columns->rows.size > 0; }

/* Has the operator said what the columns are? */
static bool columned(const struct intake_options *options) {
    return options->columns && (options->columns->count > 0 || options->columns->layout);
}

/* JSON shows in its first character, anything else in its first lines. INTAKE_AUTO: more must be seen. */
static enum intake_format detect(const struct intake_options *options, struct bytes head, bool last) {
    size_t i = 0;
    last = last || head.size >= HEAD_BYTES_MAX;
    while (i < head.size && (head.data[i] == ' ' || head.data[i] == '\t' || head.data[i] == '\r' || head.data[i] == '\n')) i++;
    /* "[Adblock Plus]", "[server]" and "[tlp:red]" are titles of a text. */
    bool title = i + 1 < head.size && head.data[i] == '[' && isalpha(head.data[i + 1]);
    title = title || (i < head.size && markline_of(bytes_of(head.data + i, head.size - i)).size > 0);
    if (i < head.size && !title && options->sheet == 0 && (head.data[i] == '{' || head.data[i] == '[')) {
        if (!keyed(options) && csaf_likely(head)) return INTAKE_CSAF;
        bool more, misp = misp_likely(bytes_of(head.data + i, head.size - i), &more);
        if (more && !last) return INTAKE_AUTO;
        if (misp) return INTAKE_MISP;
        bool rows = jsonrows_likely(bytes_of(head.data + i, head.size - i), &more);
        if (more && !last) return INTAKE_AUTO;
        if (rows || keyed(options)) return INTAKE_CSV;
        if (!jsonlists_possible(bytes_of(head.data + i, head.size - i))) return INTAKE_STIX;
        if (!last) return INTAKE_AUTO;
        return columned(options) || jsonlists_likely(bytes_of(head.data + i, head.size - i)) ? INTAKE_CSV : INTAKE_STIX;
    }
    if (!last) return INTAKE_AUTO;
    if (columned(options) || table_fitted(head, head.size < HEAD_BYTES_MAX, options->columns)) return INTAKE_CSV;
    if (sheets_likely(head)) return INTAKE_CSV;
    const enum intake_format rules = rulefile_format(head);
    if (rules != INTAKE_AUTO) return rules;
    if (adblock_likely(head) || hostsfile_likely(head)) return INTAKE_LIST;
    if (markdown_likely(head)) return INTAKE_CSV;
    return !blockfile_likely(head) && table_likely(head, head.size < HEAD_BYTES_MAX) ? INTAKE_CSV : INTAKE_LIST;
}

static bool text_format(enum intake_format format) { return format == INTAKE_LIST || format == INTAKE_CSV; }

/* The format that an earlier survey of this input has found; INTAKE_AUTO: there is none. */
static enum intake_format surveyed_format(const struct intake_options *options) {
    return options->survey && options->sheet == 0 ? options->survey->format : INTAKE_AUTO;
}

static bool sinks(const struct intake_options *options) { return options->columns && options->columns->sink; }

static bool is_json(struct bytes start) {
    return start.size > 0 && (start.data[0] == '{' || (start.data[0] == '[' && !(start.size > 1 && isalpha(start.data[1]))));
}

/* Does the text go on behind its first object? */
static bool is_several(struct bytes start) {
    const size_t size = start.data[0] == '{' ? jsonrows_object_size(start) : 0;
    return start.data[0] == '[' || (size > 0 && foreign_start(bytes_of(start.data + size, start.size - size)).size > 0);
}

/* Is this table a list somewhere in JSON, rather than flat rows or CSV? */
static bool is_jsonlists(const struct intake_options *options, struct bytes head) {
    bool more;
    const struct bytes start = foreign_start(head);
    if ((options->sheet > 0 && !sinks(options)) || !is_json(start)) return false;
    /* The rows of a platform's API may have ids of STIX. */
    if (keyed(options) || sinks(options)) return keyed(options) || !is_several(start);
    return jsonlists_possible(start) && !jsonrows_likely(head, &more);
}

/* Why a text that was taken for a list or table is none; null: it is one. The operator's word on format or columns holds. */
static const char *objection(const struct intake *intake, struct bytes head) {
    const struct intake_options *options = &intake->options;
    const char *surveyed = options->survey && options->survey->refusal[0] ? options->survey->refusal : NULL;
    bool more;
    if (sinks(options) && is_json(foreign_start(head)))
        return memmem(head.data, head.size, "\"bundle--", strlen("\"bundle--"))
                   ? ADVISED("this is a STIX bundle, and no table", "; `comity publish` takes STIX")
                   : NULL;
    if (sinks(options)) return sheets_likely(head) ? NULL : foreign_file(head);
    if (options->format != INTAKE_AUTO || columned(options)) return NULL;
    if (!text_format(intake->format)) return NULL;
    if (surveyed_format(options) != INTAKE_AUTO) return surveyed;
    if (sheets_likely(head)) return surveyed;
    if (is_jsonlists(options, head) && !keyed(options) && foreign_file(head)) return foreign_file(head);
    if (intake->format == INTAKE_CSV && (jsonrows_likely(head, &more) || is_jsonlists(options, head)))
        return foreign_json(head) ? foreign_json(head) : surveyed;
    if (foreign_file(head)) return foreign_file(head);
    if (foreign_text(head)) return foreign_text(head);
    /* Reports name their sources, victims and files, none of which is to be blocked. */
    if (!prose_mostly(head) || blockfile_likely(head) || table_named(head, head.size < HEAD_BYTES_MAX)) return surveyed;
    if (table_fitted(head, head.size < HEAD_BYTES_MAX, options->columns)) return surveyed;
    if (options->sheet > 0) survey_sentence(options->survey, head);
    return ADVISED("this is mostly prose, so nothing of it is published",
                   ": `comity extract` takes the indicators out of a report; if it is a list, say so with --format list");
}

static enum err rules_feed(struct intake *intake, struct bytes chunk) {
    buf_put(&intake->whole, chunk);
    if (intake->whole.size <= RULEFILE_BYTES_MAX) return buf_result(&intake->whole);
    intake->options.refuse(intake->options.context, &(struct intake_place){.line = 1}, NULL,
                           "a file of rules may have 128 MiB: split it");
    return ERR_SYNTAX;
}

static enum err lists_feed(struct intake *intake, struct bytes chunk) {
    buf_put(&intake->whole, chunk);
    if (intake->whole.size <= JSONLISTS_BYTES_MAX) return buf_result(&intake->whole);
    intake->options.refuse(intake->options.context, &(struct intake_place){.line = 1}, NULL,
                           "JSON with its list under a key may have 1 GiB: write one row in each line");
    return ERR_SYNTAX;
}

static enum err forward(struct intake *intake, struct bytes chunk) {
    if (intake->sheets) return sheets_feed(intake->sheets, chunk);
    if (intake->lists) return lists_feed(intake, chunk);
    switch (intake->format) {
    case INTAKE_STIX: return stix_feed(intake->stix, chunk);
    case INTAKE_LIST: return intake->blocks ? blockfile_feed(intake->blocks, chunk) : list_feed(intake->list, chunk);
    case INTAKE_CSV:
        if (intake->markdown) return markdown_feed(intake->markdown, chunk);
        return intake->rows ? jsonrows_feed(intake->rows, chunk) : csv_feed(intake->csv, chunk);
    case INTAKE_CSAF: return csaf_feed(intake->csaf, chunk);
    case INTAKE_MISP: return misp_feed(intake->misp, chunk);
    case INTAKE_YARA:
    case INTAKE_SIGMA:
    case INTAKE_SURICATA: return rules_feed(intake, chunk);
    case INTAKE_AUTO: break;
    }
    return ERR_INTERNAL;
}

/* Lists and tables come in several forms, which the first lines tell. */
static bool reader_new(struct intake *intake, struct bytes head, uint64_t offset_first) {
    bool more;
    if (text_format(intake->format) && sheets_likely(head) && !intake->section)
        return (intake->sheets = sheets_new(&intake->options)) != NULL;
    switch (intake->format) {
    case INTAKE_STIX:
        intake->stix = stix_new(&intake->options, offset_first);
        if (intake->stix) stix_spare(intake->stix, survey_persons(&intake->options));
        return intake->stix != NULL;
    case INTAKE_LIST:
        if (blockfile_likely(head)) return (intake->blocks = blockfile_new(&intake->options, offset_first)) != NULL;
        intake->list = list_new(&intake->options, offset_first);
        if (intake->list && intake->section) list_continue(intake->list, intake->section);
        if (intake->list && adblock_likely(head)) list_of_rules(intake->list);
        if (intake->list && hostsfile_likely(head)) list_of_hosts(intake->list);
        return intake->list != NULL;
    case INTAKE_CSV:
        if (is_jsonlists(&intake->options, head)) return intake->lists = true;
        if (sinks(&intake->options) ? is_json(foreign_start(head)) : jsonrows_likely(head, &more))
            return (intake->rows = jsonrows_new(&intake->options, offset_first)) != NULL;
        if (markdown_likely(head)) return (intake->markdown = markdown_new(&intake->options, offset_first)) != NULL;
        return (intake->csv = csv_new(&intake->options, offset_first)) != NULL;
    case INTAKE_CSAF: return (intake->csaf = csaf_new(&intake->options)) != NULL;
    case INTAKE_MISP: return (intake->misp = misp_new(&intake->options, offset_first)) != NULL;
    case INTAKE_YARA:
    case INTAKE_SIGMA:
    case INTAKE_SURICATA: return intake->rules = true;
    case INTAKE_AUTO: break;
    }
    return false;
}

static bool started(const struct intake *intake) {
    return intake->stix || intake->list || intake->blocks || intake->csv || intake->rows || intake->markdown || intake->sheets ||
           intake->misp || intake->csaf || intake->rules || intake->lists;
}

/* Tells the operator if the input's own label says more than theirs. */
static void label_note(const struct intake_options *options) {
    struct buf text = {0};
    if (!options->note || !options->survey || !textlabel_beyond(&options->survey->label, options->tlp)) return;
    buf_put_text(&text, "the input is marked \"");
    textlabel_put(&text, &options->survey->label);
    buf_put_text(&text, "\", which covers all of it");
    buf_put_u8(&text, 0);
    const struct intake_place *found = &options->survey->label_place, start = {.line = 1};
    if (!text.failed) options->note(options->context, found->line > 0 ? found : &start, (const char *)text.data);
    buf_free(&text);
}

/* Decides on what stands in `head`, if it can, and hands it on. */
static enum err start(struct intake *intake, bool last) {
    const struct survey *surveyed = intake->options.survey;
    if (surveyed && !surveyed->running && surveyed->undecoded.line > 0) {
        intake->options.refuse(intake->options.context, &surveyed->undecoded, NULL, ENCODING_REFUSAL);
        return ERR_SYNTAX;
    }
    char shorter[INTAKE_REASON_BYTES];
    if (surveyed && !surveyed->running && announced_missed(&surveyed->announced, shorter)) {
        intake->options.refuse(intake->options.context, &(struct intake_place){.line = surveyed->announced.line}, NULL, shorter);
        return ERR_SYNTAX;
    }
    last = last || intake->head.size >= HEAD_BYTES_MAX;
    bool text = text_format(intake->options.format) || text_format(surveyed_format(&intake->options));
    struct bytes head = last ? encoding_lines(&intake->encoding, bytes_of_buf(&intake->head), true) : bytes_of_buf(&intake->head);
    uint64_t skipped = head.size >= BOM_BYTES && memcmp(head.data, BOM, BOM_BYTES) == 0 ? BOM_BYTES : 0;
    head = bytes_of(head.data + skipped, head.size - skipped);
    if (text && !last) return OK;
    intake->format = intake->options.format != INTAKE_AUTO ? intake->options.format : surveyed_format(&intake->options);
    if (intake->format == INTAKE_AUTO) intake->format = detect(&intake->options, head, last);
    if (intake->format == INTAKE_AUTO) return OK;
    const char *reason = objection(intake, head);
    if (reason) {
        struct survey *survey = intake->options.survey;
        if (survey && survey->running && intake->options.sheet == 0)
            snprintf(survey->refusal, sizeof survey->refusal, "%s", reason);
        intake->options.refuse(intake->options.context, &(struct intake_place){.line = 1, .sheet = intake->options.sheet}, NULL,
                               reason);
        return ERR_SYNTAX;
    }
    if (text_format(intake->format) && intake->options.sheet == 0) label_note(&intake->options);
    if (intake->options.since_ms > 0 && intake->options.note && (intake->format == INTAKE_LIST || rulefile_reads(intake->format)))
        intake->options.note(intake->options.context, &(struct intake_place){.line = 1}, INTAKE_UNDATED);
    if (!reader_new(intake, head, skipped)) return ERR_MEMORY;
    enum err error = forward(intake, head);
    buf_free(&intake->head);
    return error;
}

enum err intake_feed(struct intake *intake, struct bytes chunk) {
    if (intake->error != OK || chunk.size == 0) return intake->error;
    if (budget_spent(intake->options.budget)) {
        intake->options.refuse(intake->options.context, &(struct intake_place){.line = 1}, NULL, intake->options.budget->why);
        return intake->error = ERR_SYNTAX;
    }
    while (!started(intake) && chunk.size > 0 && intake->error == OK) {
        /* Only a piece of the chunk is copied: a chunk may be a whole file. */
        size_t piece = chunk.size < HEAD_BYTES_MAX ? chunk.size : HEAD_BYTES_MAX;
        struct bytes text = bytes_of(chunk.data, piece);
        buf_put(&intake->head, encoding_read(&intake->encoding, text));
        chunk = bytes_of(chunk.data + piece, chunk.size - piece);
        /* The head stays empty while the input may yet begin with a byte order mark, which no reader must get. */
        intake->error = intake->head.failed ? ERR_MEMORY : intake->head.size == 0 ? OK : start(intake, false);
    }
    if (intake->error == OK && chunk.size > 0) intake->error = forward(intake, encoding_read(&intake->encoding, chunk));
    if (intake->encoding.text.failed) intake->error = ERR_MEMORY;
    return intake->error;
}

enum err intake_finish(struct intake *intake) {
    if (intake->error != OK) return intake->error;
    const struct bytes rest = encoding_end(&intake->encoding);
    if (started(intake) && rest.size > 0) intake->error = forward(intake, rest);
    if (!started(intake)) buf_put(&intake->head, rest);
    if (!started(intake)) intake->error = intake->head.size == 0 ? OK : start(intake, true);
    if (intake->error != OK || !started(intake)) return intake->error;
    if (intake->sheets) return intake->error = sheets_finish(intake->sheets);
    if (intake->lists) return intake->error = jsonlists_read(&intake->options, bytes_of_buf(&intake->whole));
    switch (intake->format) {
    case INTAKE_STIX: return intake->error = stix_finish(intake->stix);
    case INTAKE_LIST: return intake->error = intake->blocks ? blockfile_finish(intake->blocks) : list_finish(intake->list);
    case INTAKE_CSV:
        if (intake->markdown) return intake->error = markdown_finish(intake->markdown);
        return intake->error = intake->rows ? jsonrows_finish(intake->rows) : csv_finish(intake->csv);
    case INTAKE_CSAF: return intake->error = csaf_finish(intake->csaf);
    case INTAKE_MISP: return intake->error = misp_finish(intake->misp);
    case INTAKE_YARA:
    case INTAKE_SIGMA:
    case INTAKE_SURICATA: return intake->error = rulefile_read(&intake->options, intake->format, bytes_of_buf(&intake->whole));
    case INTAKE_AUTO: break;
    }
    return ERR_INTERNAL;
}

/* --- whole inputs --- */

static ssize_t memory_read(const void *context, uint64_t at, uint8_t *out, size_t size) {
    const struct bytes *text = context;
    const size_t left = at < text->size ? text->size - (size_t)at : 0, got = left < size ? left : size;
    if (got > 0) memcpy(out, text->data + at, got);
    return (ssize_t)got;
}

struct intake_input intake_input_of(const struct bytes *text) {
    return (struct intake_input){text, memory_read};
}

enum err intake_read(const struct intake_options *options, struct intake_input input, enum intake_format *format) {
    const bool surveys = options->survey && options->survey->running;
    uint8_t *piece = malloc(PIECE_BYTES);
    struct intake *intake = intake_new(options);
    enum err err = piece && intake ? OK : ERR_MEMORY;
    ssize_t got = 1;
    for (uint64_t at = 0; err == OK && got > 0 && !(surveys && (intake->stix || intake->misp || intake->csaf || intake->rules));
         at += (uint64_t)got) {
        got = input.read_at(input.context, at, piece, PIECE_BYTES);
        err = got < 0 ? ERR_IO : got > 0 ? intake_feed(intake, bytes_of(piece, (size_t)got)) : intake_finish(intake);
    }
    if (format && intake) *format = intake->format;
    intake_free(intake);
    free(piece);
    return err;
}

enum err intake_announced(struct survey *survey, struct intake_input input) {
    uint8_t piece[16384];
    ssize_t got = 1;
    for (uint64_t at = 0; got > 0 && (at == 0 || survey->announced.words < survey->announced.entries); at += (uint64_t)got) {
        if ((got = input.read_at(input.context, at, piece, sizeof piece)) < 0) return ERR_IO;
        announced_feed(&survey->announced, bytes_of(piece, (size_t)got));
    }
    return OK;
}

/* Only STIX, MISP and rules deliver objects to a survey, which then has nothing to find. */
static enum err object_stop(void *context, const struct item *item, const struct intake_place *place) {
    (void)context;
    (void)item;
    (void)place;
    return ERR_CLOSED;
}

static enum err person_note(void *rows, const struct item *item, const struct intake_place *place) {
    (void)place;
    personal_rows_note_object(rows, item);
    return OK;
}

static void person_missed(void *rows, const struct intake_place *place, const char *id, const char *reason) {
    (void)place;
    (void)id;
    (void)reason;
    ((struct personal_rows *)rows)->failed = true;
}

/* STIX is surveyed only for its persons, and only if the operator says that it has some. */
static void persons_survey(struct personal_rows *rows, const struct intake_options *options, struct intake_input input) {
    const struct intake_options first = {.format = INTAKE_STIX,
                                         .now_ms = options->now_ms,
                                         .tlp = TLP_CLEAR,
                                         .context = rows,
                                         .accept = person_note,
                                         .refuse = person_missed};
    if (!intake_personal(options) || options->own_records) return;
    rows->failed |= intake_read(&first, input, NULL) != OK;
    personal_rows_end(rows);
}

enum err intake_survey(struct survey *survey, struct intake_options *options, struct intake_input input) {
    const struct intake_options first = {.format = options->format,
                                         .now_ms = options->now_ms,
                                         .marks = options->marks,
                                         .columns = options->columns,
                                         .survey = survey,
                                         .budget = options->budget,
                                         .accept = object_stop,
                                         .refuse = intake_refusal_pass};
    survey_free(survey);
    options->survey = survey;
    if (options->format == INTAKE_STIX) persons_survey(&survey->persons, options, input);
    if (options->format != INTAKE_AUTO && !text_format(options->format)) return OK;
    survey->running = true;
    enum intake_format format = INTAKE_AUTO;
    enum err err = intake_read(&first, input, &format);
    if (survey->late.failed) err = ERR_MEMORY;
    if (survey->late.size > 0 && err != ERR_IO && err != ERR_MEMORY) {
        const struct buf late = survey->late;
        survey->late = (struct buf){0};
        survey_free(survey);
        *survey = (struct survey){.late = late, .again = true, .running = true};
        err = intake_read(&first, input, &format);
    }
    if (format == INTAKE_STIX) persons_survey(&survey->persons, options, input);
    if (text_format(format)) survey->format = format;
    if (text_format(format) && err == OK) err = intake_announced(survey, input);
    survey_end(survey);
    return survey->failed ? ERR_MEMORY : err == ERR_IO || err == ERR_MEMORY ? err : OK; /* the real reading reports the others */
}

const char *intake_line_text(char out[static INTAKE_LINE_BYTES], const struct intake_place *place) {
    const int size = snprintf(out, INTAKE_LINE_BYTES, "line %" PRIu64, place->line);
    if (place->sheet > 0) snprintf(out + size, INTAKE_LINE_BYTES - (size_t)size, " of sheet %" PRIu32, place->sheet);
    return out;
}
