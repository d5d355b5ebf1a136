#include "node/formats/table/csv.h"

#include "gossip/codec/pack.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/table/csvleft.h"
#include "node/formats/table/csvsource.h"
#include "node/formats/table/layouts.h"
#include "node/formats/values/stixid.h"
#include "node/formats/table/tablerows.h"
#include "node/formats/table/persontable.h"
#include "node/formats/table/row_sink.h"
#include "node/formats/table/rowshape.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/victims.h"
#include "node/formats/text/advice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define HEADING_BYTES_MAX 40 /* a longer comment may be a sentence */

struct csv {
    const struct intake_options *options;
    struct buf window; /* unread input: the start of the table until its layout is learned, then the start of a row */
    bool learned;
    bool named;                 /* the first row names the columns, and commas part them */
    enum prose_heading section; /* what the last heading between tables announced */
    unsigned depth;             /* for prose_heading_within */
    enum tlsprint print;        /* the table's hashes are these fingerprints, as its heading or title says */
    bool skipping;              /* the rest of a line that is too long */
    struct table table;
    struct csvrow row;
    bool gave, garbled; /* the row has given something; it has a cell that is no value of any kind */
    bool holds;         /* the row was not refused or left out as a whole */
    bool context_told, victims_told;
    enum tlp label_told; /* the strictest label whose unusual place the operator knows */
    bool marks_told;
    struct csvleft left;
    struct csvsource source;
    struct csvsource_values values; /* of one cell */
    struct intake_place place;      /* of the row being read */
    struct arena names;
    struct generate generate;
    struct buf mended; /* the row, if it had to be changed */
    struct row_reader *sink;
    struct table_row sunk;
    struct bytes sunk_names[CSV_COLUMNS_MAX];
    enum err error; /* sticky */
};

struct csv *csv_new(const struct intake_options *options, uint64_t offset_first) {
    struct csv *csv = calloc(1, sizeof *csv);
    if (csv == NULL) return NULL;
    csv->options = options;
    csv->sink = options->columns ? options->columns->sink : NULL;
    buf_init(&csv->window, 0);
    csv->place = (struct intake_place){.byte_offset = offset_first, .line = 1, .sheet = options->sheet};
    generate_init(&csv->generate, options);
    return csv;
}

void csv_next_table(struct csv *csv, struct intake_place place, bool named) {
    csvrow_free(&csv->row);
    csvsource_free(&csv->source);
    arena_free(&csv->names);
    buf_clear(&csv->window);
    csv->named = named;
    csv->learned = csv->skipping = csv->victims_told = false;
    csv->error = OK;
    place.index = csv->place.index;
    csv->place = place;
}

void csv_comment(struct csv *csv, struct bytes line) {
    const enum prose_heading section = prose_heading_within(line, &csv->depth);
    const enum tlsprint print = prose_fingerprint_title(line);
    if (csv->sink) (void)textlabel_read(&csv->sink->label, line);
    generate_comment(&csv->generate, line);
    if (section != PROSE_NO_HEADING || line.data[0] == '#') csv->section = section;
    if (section != PROSE_NO_HEADING || line.data[0] == '#' || print != TLSPRINT_NONE) csv->print = print;
}

void csv_free(struct csv *csv) {
    if (csv == NULL) return;
    buf_free(&csv->window);
    buf_free(&csv->mended);
    csvleft_free(&csv->left);
    csvrow_free(&csv->row);
    csvsource_free(&csv->source);
    arena_free(&csv->names);
    generate_free(&csv->generate);
    free(csv);
}

static void refuse(struct csv *csv, const char *reason) { csv->options->refuse(csv->options->context, &csv->place, NULL, reason); }

static void leave_out(const struct csv *csv, const char *reason) {
    if (csv->options->leave_out) csv->options->leave_out(csv->options->context, &csv->place, reason, 1);
}

/* --- a row --- */

static bool row_sound(struct csv *csv) {
    char reason[CSVSOURCE_REASON_BYTES];
    const struct csvrow *row = &csv->row;
    size_t fields = rowshape_count(row, csv->table.count);
    if (row->fault != CSVROW_GOOD) {
        refuse(csv, rowshape_fault(row->fault));
        return false;
    }
    if (fields != csv->table.count && !(csv->sink && csv->sink->plain)) {
        snprintf(reason, sizeof reason, "the row has %zu fields and the header %zu; quote fields that hold the delimiter", fields,
                 csv->table.count);
        refuse(csv, reason);
        return false;
    }
    if (csv->sink || pack_utf8_valid(row->text)) return true;
    for (size_t i = 0; i < csv->table.count; i++) {
        if (!csvsource_reads(&csv->source, i) || pack_utf8_valid(row->fields[i])) continue;
        survey_undecoded(csv->options, &csv->place);
        return false;
    }
    return true;
}

static void context_note(struct csv *csv, size_t field) {
    char text[INTAKE_REASON_BYTES];
    leave_out(csv, "hosts that only repeat the URL of their row");
    if (csv->context_told || !csv->options->note) return;
    csv->context_told = true;
    snprintf(text, sizeof text,
             ADVISED("column %zu repeats the host of the row's URL: wherever it does, only the URL is published",
                     "; --column %zu=value takes both"),
             field + 1, field + 1);
    csv->options->note(csv->options->context, &csv->place, text);
}

/* A cell that is no address, name or hash may be an identifier. Otherwise it is refused. */
static enum err refused_take(struct csv *csv, const struct csvsource_column *column, const struct generate_source *source) {
    const struct bytes cell = csvrow_field(&csv->row, column->field);
    const enum person_field field =
        column->kinds == KINDS_ANY ? persontable_field(&csv->source, &csv->row, cell) : PERSON_FIELD_NONE;
    enum err err = OK;
    const char *fault = field == PERSON_FIELD_NONE ? NULL : generate_field(&csv->generate, source, field, cell, csv->place, &err);
    if (fault) (void)csvsource_refuse(&csv->source, column->field, cell, fault);
    csv->gave |= field != PERSON_FIELD_NONE;
    csv->garbled |= csv->source.garbled;
    const struct intake_place place = fault ? csv->place : csvsource_place(&csv->source, csv->place);
    if (fault || field == PERSON_FIELD_NONE) csv->options->refuse(csv->options->context, &place, NULL, csv->source.reason);
    return err;
}

static void value_set(struct generate_source *source, const struct csvsource_values *values, size_t at) {
    source->observable = values->list[at].value;
    source->written = values->list[at].written;
    source->port = values->list[at].port;
    source->print = values->list[at].print;
}

/* An earlier form of the row may have been published, so the caller hears of its values. */
static void row_refuse(struct csv *csv, struct generate_source *source) {
    const struct intake_options *options = csv->options;
    const struct intake_place place = csvsource_place(&csv->source, csv->place);
    char id[GENERATE_ID_BYTES];
    options->refuse(options->context, &place, NULL, csv->source.reason);
    if ((!options->unsent && !csv->source.disowned) || (options->survey && options->survey->running)) return;
    for (size_t i = 0; i < csv->source.value_count; i++) {
        if (csvsource_values(&csv->source, &csv->row, i, &csv->values) != CSVSOURCE_VALUES) continue;
        for (size_t at = 0; at < csv->values.count; at++) {
            value_set(source, &csv->values, at);
            generate_id(&csv->generate, source, id);
            if (csv->source.disowned) generate_disown(&csv->generate, source);
            if (options->unsent) options->unsent(options->context, id);
        }
    }
}

static enum err values_take(struct csv *csv, struct generate_source *source, bool again) {
    struct csvsource_values *values = &csv->values;
    struct intake_place place = csv->place;
    size_t taken = 0, refused = 0;
    int from = csv->source.fields[COLUMN_ID];
    struct bytes id = from < 0 ? bytes_of(NULL, 0) : csvrow_field(&csv->row, (size_t)from);
    if (stixid_type(id).size > 0) place.from = id;
    for (size_t i = 0; i < csv->source.value_count; i++) {
        if (again && !csv->table.columns[csv->source.values[i].field].nested) {
            taken++;
            continue;
        }
        enum csvsource_said said = csvsource_values(&csv->source, &csv->row, i, values);
        if (said == CSVSOURCE_REFUSED) {
            const enum err err = refused_take(csv, &csv->source.values[i], source);
            if (err != OK) return err;
            refused++;
        }
        for (size_t at = 0; said == CSVSOURCE_VALUES && at < values->count; at++, taken++) {
            if (csvsource_context(&csv->source, &csv->row, i, values->list[at].value)) {
                context_note(csv, csv->source.values[i].field);
                continue;
            }
            value_set(source, values, at);
            enum err err = generate_indicator(&csv->generate, source, place);
            if (err != OK) return err;
        }
    }
    bool any = false;
    const bool people = csv->source.fields[COLUMN_PERSON] >= 0;
    const enum err err = people ? persontable_row(&csv->generate, &csv->source, &csv->row, source, place, &any) : OK;
    csv->gave |= any || taken > 0;
    if (csv->source.spared && csv->source.value_count > 0) leave_out(csv, "values of victims, but for the columns that were named");
    if (csv->gave || refused > 0 || csv->source.spared) return err;
    if (!csvsource_needs_value(&csv->source))
        leave_out(csv, "rows whose columns of values are empty");
    else
        refuse(csv, people ? ADVISED("the row has no name and no value in the columns that are known",
                                     "; say with --column which holds the names")
                           : "the row has no value");
    return err;
}

/* A row of one or two cells without a value may be a footer with the whole table's label. */
static void footer_read(struct csv *csv) {
    const struct csvrow *row = &csv->row;
    size_t filled = 0;
    bool own = false; /* the row has a label in the column of labels */
    if (row->fault != CSVROW_GOOD) return;
    survey_line(csv->options->survey, &csv->place);
    for (size_t i = 0; i < row->field_count; i++) filled += csvrow_field(row, i).size > 0;
    for (size_t i = 0; i < row->field_count && i < csv->table.count; i++)
        own = own || (csv->table.columns[i].column.use == COLUMN_MARKING && csv->table.columns[i].by != TABLE_BY_CELLS &&
                      csvrow_field(row, i).size > 0);
    if (filled <= 2 && (!own || scheme_name_of(csvrow_field(row, 0)) == SCHEME_NAME_LEVEL))
        survey_sentence(csv->options->survey, row->text);
}

/* A heading between the rows: "Legitimate domains" sets the rows below it aside, until the next heading. True for such a one. */
static bool heading_read(struct csv *csv, struct bytes text) {
    const enum prose_heading section = prose_heading(text);
    if (section == PROSE_HARMLESS || (section != PROSE_NO_HEADING && csv->source.section == PROSE_HARMLESS))
        csv->source.section = section;
    return section == PROSE_HARMLESS;
}

/* With --max-age, a row is left out if it has dates, and all of them are too old. */
static bool row_old(struct csv *csv) {
    uint64_t latest_ms = 0, moment_ms;
    for (size_t i = 0; csv->options->since_ms > 0 && i < csv->table.count; i++) {
        const struct table_column *column = &csv->table.columns[i];
        if (column->until_ms == 0 || column->column.use != COLUMN_LEFT_OUT || column->by == TABLE_BY_OPERATOR) continue;
        if (date_parse_until(&moment_ms, csvrow_field(&csv->row, i), csv->table.dates) == DATE_GOOD && moment_ms > latest_ms)
            latest_ms = moment_ms;
    }
    if (!intake_too_old(csv->options, latest_ms, csv->place)) return false;
    survey_value(csv->options->survey, csv->place.line);
    return true;
}

/* A label outside the columns of markings would surprise the operator, who hears of the first and of each stricter one. */
static void label_note(struct csv *csv, const struct textlabel *label, const char *place, struct bytes name) {
    const bool marks = textlabel_beyond(label, TLP_RED);
    struct buf text = {0};
    char shown[TABLE_NAME_BYTES];
    if (!csv->options->note || (label->tlp <= tlp_stricter(csv->label_told, csv->options->tlp) && (!marks || csv->marks_told)))
        return;
    csv->label_told = tlp_stricter(csv->label_told, label->tlp);
    csv->marks_told |= marks;
    textlabel_put(&text, label);
    buf_put_format(&text, " stands in the %s \"%s\"; such a marking covers its row%c", place,
                   excerpt(shown, sizeof shown - EXCERPT_BYTES(0), name), 0);
    if (!text.failed) csv->options->note(csv->options->context, &csv->place, (const char *)text.data);
    buf_free(&text);
}

/* Reads what applies to all values of the row. False: the row is refused. */
static bool row_read(struct csv *csv, const struct csv_row *beside, struct generate_source *source) {
    struct csvmarks *marks = &csv->source.marks;
    char name[TABLE_NAME_BYTES];
    if (!csvsource_row(&csv->source, &csv->row, beside->objection, source)) return false;
    const size_t field = csvmarks_others_read(marks, &csv->table, &csv->row, source);
    if (field < csv->table.count)
        label_note(csv, &marks->others, "column", bytes_of_text(table_column_name(name, &csv->table, field)));
    if (beside->outer) csvmarks_add(marks, beside->outer, source);
    if (beside->label) csvmarks_add(marks, beside->label, source);
    if (beside->labelled_at.size > 0) label_note(csv, beside->label, "member", beside->labelled_at);
    return true;
}

/* An object without values, such as a feed's first or last line, is no row: its markings count as those of a comment do. */
static void heading_take(struct csv *csv, const struct csv_row *beside) {
    struct generate_source source = {0};
    struct textlabel label = *beside->label;
    struct csvmarks *marks = &csv->source.marks;
    csvmarks_read(marks, &csv->row, &csv->source.arena, &source);
    (void)csvmarks_others_read(marks, &csv->table, &csv->row, &source);
    label.tlp = tlp_stricter(label.tlp, source.tlp);
    if (source.marks) { /* conditions of use point into the row, and stay behind */
        struct marks lasting = {.pap = source.marks->pap, .level_count = source.marks->level_count};
        for (size_t i = 0; i < lasting.level_count; i++)
            lasting.levels[i] = (struct marks_level){.authority = arena_copy(&csv->names, source.marks->levels[i].authority),
                                                     .level = arena_copy(&csv->names, source.marks->levels[i].level)};
        unknown_markings_merge(&label.marks, &lasting);
    }
    if (source.unknown_count > 0 && !label.unknown[0])
        (void)excerpt(label.unknown, sizeof label.unknown - EXCERPT_BYTES(0), source.unknown[0]);
    survey_line(csv->options->survey, &csv->place);
    if (csv->options->note && label.tlp > tlp_stricter(csv->generate.heading.tlp, csv->options->tlp)) {
        char text[INTAKE_REASON_BYTES];
        snprintf(text, sizeof text, "%s stands in an object without values, and covers the rows after it", tlp_name(label.tlp));
        csv->options->note(csv->options->context, &csv->place, text);
    }
    if (textlabel_said(&label)) generate_heading(&csv->generate, &label);
}

/* A row with one or two cells may be a footer. One whose only cell is a text without any value is a remark. */
static enum err row_sink(struct csv *csv) {
    const struct csvrow *row = &csv->row;
    if (csvrow_blank(row)) return OK;
    const struct bytes alone = csv->table.count > 1 ? rowshape_alone(row) : bytes_of(NULL, 0);
    const bool words = alone.size > 0 && alone.data[0] > '9' && memchr(alone.data, ' ', alone.size) && !prose_valued(alone);
    const bool remark = (words || bytes_equal_text(alone, "```") /* a table from a chat ends so */) && !csv->sink->plain;
    if (remark || (row->field_count <= 2 && row->field_count != csv->table.count))
        (void)textlabel_read(&csv->sink->label, row->text);
    csv->place.index += !remark;
    const bool unsplit = csv->sink->plain && row->fault == CSVROW_BEHIND_QUOTE; /* it may have another delimiter */
    if (remark || !(unsplit || row_sound(csv))) return OK;
    struct table_row sunk = csv->sunk;
    sunk.place = csv->place;
    sunk.count = MAX(rowshape_count(row, csv->table.count), csv->table.count);
    csv->sunk.first = false;
    if (!unsplit) return row_sink_csv(csv->sink, &sunk, row);
    sunk.cells = &row->text;
    sunk.count = 1;
    row_sink_flush(csv->sink);
    return csv->sink->row(csv->sink->context, &sunk);
}

static enum err row_take(struct csv *csv, const struct csv_row *beside) {
    struct generate_source source = {.confidence = GENERATE_NO_CONFIDENCE};
    enum err err = OK;
    csv->holds = false;
    if (csv->row.fault == CSVROW_BEHIND_QUOTE && (csv->sink || csv->table.fit.known) &&
        rowshape_mend(&csv->row, &csv->mended) != OK)
        return ERR_MEMORY;
    if (csv->sink) return row_sink(csv);
    if (beside->heading) heading_take(csv, beside);
    if (csvrow_blank(&csv->row)) {
        csv->holds = !beside->objection;
        return OK;
    }
    csv->place.index++;
    csv->gave = false;
    if (csv->table.count > 1 && heading_read(csv, rowshape_alone(&csv->row))) return OK;
    if (csv->table.victims) {
        victims_leave_out(&csv->table, csv->options, csv->place, !csv->victims_told);
        csv->victims_told = true;
        return OK;
    }
    csv->garbled = !row_sound(csv);
    if (!csv->garbled && row_old(csv)) return OK;
    csv->holds = !csv->garbled && row_read(csv, beside, &source);
    if (csv->holds)
        err = values_take(csv, &source, beside->again);
    else if (!csv->garbled)
        row_refuse(csv, &source);
    for (size_t i = 0; csv->holds && i < csv->table.count; i++) csvleft_cell(&csv->left, i, csvrow_field(&csv->row, i));
    if (!csv->gave && csv->garbled) survey_unreadable(csv->options->survey, csv->row.text);
    if (!csv->gave && (csv->row.field_count == 1 || !prose_valued(csv->row.text))) footer_read(csv);
    return err;
}

/* --- the text --- */

static size_t line_size(struct bytes text) {
    const uint8_t *newline = text.size > 0 ? memchr(text.data, '\n', text.size) : NULL;
    return newline ? (size_t)(newline - text.data) + 1 : text.size;
}

static void pass(struct csv *csv, size_t bytes, size_t lines) {
    csv->place.byte_offset += bytes;
    csv->place.line += lines;
}

/* A comment that is a whole row with a value in its place. If the mark stands in front of the value or a blank, somebody may have put the
   row out of use; else it is more likely part of a cell ("#4711"). */
static void comment_check(struct csv *csv, struct bytes line) {
    struct csvrow *row = &csv->row;
    bool valued = false;
    if (line.size < 2 || line.data[0] != '#' || csv->table.count < 2) return;
    const bool spaced = line.data[1] == ' ' || csv->table.columns[0].column.use == COLUMN_VALUE;
    (void)csvrow_read(row, bytes_of(line.data + 1, line.size - 1), true);
    if (row->fault != CSVROW_GOOD || rowshape_count(row, csv->table.count) != csv->table.count) return;
    arena_reset(&csv->source.arena);
    for (size_t i = 0; i < csv->source.value_count && !valued; i++)
        valued = csvsource_values(&csv->source, row, i, &csv->values) == CSVSOURCE_VALUES;
    if (valued && !spaced) refuse(csv, "the row begins with #, as a comment does: put its first cell in quotes if it is none");
    if (!valued || !spaced) return;
    leave_out(csv, "rows that begin with #");
    if (csv->options->note)
        csv->options->note(csv->options->context, &csv->place, "this row has a value, and is left out because it begins with #");
}

/* A title or a comment may classify what follows it. */
static void line_classify(struct csv *csv, struct bytes line) {
    const bool names = csv->place.line == csv->table.names_line;
    if (names) csv->sunk.undecoded = !pack_utf8_valid(line);
    if (csv->sink && !names) (void)textlabel_read(&csv->sink->label, line);
    if (csv->sink || names) return;
    survey_line(csv->options->survey, &csv->place);
    generate_comment(&csv->generate, blanks_off(line));
    comment_check(csv, line);
    while (line.size > 0 && (line.data[line.size - 1] <= ' ' || line.data[line.size - 1] == (uint8_t)csv->table.delimiter))
        line.size--;
    /* A comment such as "# Whitelist: see the site" is no heading. */
    const bool brief = line.size > 0 && line.size <= HEADING_BYTES_MAX && !memchr(line.data, ':', line.size - 1);
    if ((brief || judgement_heads(line)) && (line.data[0] == '#' || csv->source.section != PROSE_HARMLESS))
        (void)heading_read(csv, line);
}

/* A comment, or the rest of a line that is too long. Returns what it takes; 0: its end is still to come. */
static size_t line_pass(struct csv *csv, struct bytes text, bool last) {
    size_t size = line_size(text);
    bool whole = last || text.data[size - 1] == '\n';
    if (!whole && text.size < CSV_ROW_BYTES_MAX && !csv->skipping) return 0;
    if (!csv->skipping) line_classify(csv, bytes_of(text.data, size));
    csv->skipping = !whole;
    pass(csv, size, whole);
    return size;
}

/* All whole rows; returns the bytes that they take. */
static size_t rows_read(struct csv *csv, struct bytes text, bool last) {
    size_t at = 0;
    while (csv->error == OK && at < text.size) {
        struct bytes rest = bytes_of(text.data + at, text.size - at);
        bool comment = csv->skipping || tablerows_comment(rest, csv->table.delimiter);
        size_t size = comment ? line_pass(csv, rest, last) : csvrow_read(&csv->row, rest, last);
        if (size == 0 && !comment && rest.size > CSV_ROW_BYTES_MAX) {
            csv->place.index++;
            refuse(csv, rowshape_fault(CSVROW_TOO_LONG));
            csv->skipping = true;
            continue;
        }
        if (size == 0) break;
        at += size;
        if (comment) continue;
        /* Fewer or more fields than columns, over several lines: a quote is open that a later row seems to close. */
        if (csv->row.lines > 1 && rowshape_count(&csv->row, csv->table.count) != csv->table.count)
            at = at - size + csvrow_first_line(&csv->row), size = line_size(rest);
        csv->error = row_take(csv, &(struct csv_row){0});
        pass(csv, size, csv->row.lines);
    }
    return at;
}

/* Processes the lines above the first row of values. */
static size_t head_pass(struct csv *csv, struct bytes text) {
    size_t at = 0;
    while (at < csv->table.first_at) {
        size_t size = line_size(bytes_of(text.data + at, text.size - at));
        const struct bytes line = bytes_of(text.data + at, size);
        line_classify(csv, line);
        const bool title = csv->place.line < csv->table.names_line && !tablerows_comment(line, csv->table.delimiter);
        csv->sunk.titles += title && blanks_off(line).size > 0;
        if (title && prose_valued(line) && (!csv->sink || rowshape_has_address(&csv->row, line)))
            leave_out(csv, "lines with values above the names of the columns");
        pass(csv, size, 1);
        at += size;
    }
    return at;
}

/* A title may say that the hashes are fingerprints. It is believed if the table has one column of hashes, whose name and types say
   nothing else. */
static void title_apply(struct csv *csv, struct bytes text) {
    struct table *table = &csv->table;
    struct table_column *hashes = NULL;
    char name[64];
    for (size_t at = 0, size, line = 1; at < text.size && csv->print == TLSPRINT_NONE; at += size, line++) {
        size = line_size(bytes_of(text.data + at, text.size - at));
        if (at >= table->first_at && text.data[at] != '#') break;
        if (line != table->names_line) csv->print = prose_fingerprint_title(bytes_of(text.data + at, size));
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct column column = table->columns[i].column;
        if (column.use == COLUMN_TYPE || kinds_print(column.kinds) || (hashes && (column.kinds & KINDS_HASH))) return;
        if (column.use == COLUMN_VALUE && !(column.kinds & ~KINDS_HASH)) hashes = &table->columns[i];
    }
    if (csv->print == TLSPRINT_NONE || !hashes || hashes->by == TABLE_BY_OPERATOR) return;
    if (fold(name, sizeof name, hashes->name, true) && !strstr(name, "file") && !strstr(name, "sample"))
        hashes->column.kinds = KINDS_PRINT(csv->print);
}

/* Finds out how the table is read, and says so. `head`: the place of its header, if the sample does not say that. */
static enum err table_begin(struct csv *csv, struct table_sample sample, struct intake_place head) {
    const struct intake_options *options = csv->options;
    csv->learned = true;
    sample.own_records = options->own_records;
    const bool learned = table_learn(&csv->table, sample, options->columns, &csv->names);
    if (csv->sink) csvrow_init(&csv->row, csv->table.delimiter);
    if (csv->sink) csv->sunk = row_sink_header(csv->sink, &csv->table, csv->sunk_names, options->columns->file);
    if (csv->sink) return learned ? OK : ERR_MEMORY;
    if (!sample.json) head.line = csv->table.names_line ? csv->table.names_line : csv->table.first_line;
    if (!learned || !persontable_settle(&csv->table, options, &head)) {
        /* Its rows are not read, but it may be the cover sheet of other tables. */
        if (options->sheet > 0) survey_sentence(options->survey, sample.text);
        csv->place.line = sample.json ? head.line : csv->table.fault_line;
        csv->table.refused = true;
        if (options->layout) options->layout(options->context, &csv->table);
        refuse(csv, csv->table.reason);
        return ERR_SYNTAX;
    }
    csvrow_init(&csv->row, csv->table.delimiter);
    title_apply(csv, sample.text);
    survey_line(options->survey, &head);
    /* "Domain (TLP:RED)"; a name of one word, such as "CUI", is no label */
    for (const struct table_column *column = csv->table.columns; column < csv->table.columns + csv->table.count; column++)
        if (column->name.size > 0 && !column->nested &&
            (memchr(column->name.data, ':', column->name.size) || memchr(column->name.data, ' ', column->name.size)))
            survey_sentence(options->survey, column->name);
    csvsource_init(&csv->source, options, &csv->table, &csv->names);
    csv->source.section = csv->section;
    if (csv->table.layout && options->note) {
        char text[INTAKE_REASON_BYTES];
        snprintf(text, sizeof text, "the table is read by the layout \"%s\"", csv->table.layout->name);
        options->note(options->context, &head, text);
    }
    if (!csvleft_begin(&csv->left, options, &csv->table, &head)) return ERR_MEMORY;
    if (csv->table.kept && options->columns->kept->size == 0) layout_print(options->columns->kept, &csv->table, options->columns);
    if (options->layout) options->layout(options->context, &csv->table);
    return OK;
}

/* The begin of the table is there. */
static void learn(struct csv *csv, bool last) {
    struct bytes text = bytes_of_buf(&csv->window);
    csv->error = table_begin(csv, (struct table_sample){.text = text, .last = last, .named = csv->named}, csv->place);
    if (csv->error != OK) return;
    size_t done = head_pass(csv, text);
    done += rows_read(csv, bytes_of(text.data + done, text.size - done), last);
    memmove(csv->window.data, csv->window.data + done, csv->window.size - done);
    csv->window.size -= done;
}

enum err csv_feed(struct csv *csv, struct bytes chunk) {
    if (csv->error != OK || chunk.size == 0) return csv->error;
    if (csv->learned && csv->window.size == 0) {
        size_t done = rows_read(csv, chunk, false);
        chunk = bytes_of(chunk.data + done, chunk.size - done);
    }
    buf_put(&csv->window, chunk);
    if (csv->window.failed) return csv->error = ERR_MEMORY;
    if (!csv->learned) {
        if (csv->window.size >= TABLE_SAMPLE_BYTES) learn(csv, false);
        return csv->error;
    }
    size_t done = rows_read(csv, bytes_of_buf(&csv->window), false);
    if (done > 0) memmove(csv->window.data, csv->window.data + done, csv->window.size - done);
    csv->window.size -= done;
    return csv->error;
}

enum err csv_finish(struct csv *csv) {
    if (csv->error != OK) return csv->error;
    if (!csv->learned)
        learn(csv, true);
    else
        (void)rows_read(csv, bytes_of_buf(&csv->window), true);
    buf_clear(&csv->window);
    csvleft_end(&csv->left, &csv->place);
    return csv->error == OK ? generate_finish(&csv->generate, &csv->place) : csv->error;
}

/* --- rows that another reader has cut --- */

enum err csv_learn(struct csv *csv, struct table_sample sample, struct intake_place first) {
    csv->place = first;
    csv->place.sheet = csv->options->sheet;
    return csv->error = table_begin(csv, sample, csv->place);
}

const struct table *csv_table(const struct csv *csv) { return &csv->table; }

enum err csv_row_take(struct csv *csv, const struct csv_row *row, bool *holds) {
    csv->place = (struct intake_place){.byte_offset = row->place.byte_offset,
                                       .line = row->place.line,
                                       .index = row->place.index - 1,
                                       .sheet = csv->options->sheet};
    (void)csvrow_read(&csv->row, row->text, true);
    csv->error = row_take(csv, row);
    *holds = csv->holds;
    return csv->error;
}

void csv_left(struct csv *csv, size_t field, struct bytes cell) { csvleft_cell(&csv->left, field, cell); }
