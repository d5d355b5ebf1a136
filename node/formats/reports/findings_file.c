#include "node/formats/reports/findings_file.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/office/workbook.h"
#include "node/formats/reports/finding_cells.h"
#include "node/formats/reports/flat_cells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/foreign.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#define PIECE_BYTES      (256 * 1024)
#define OBJECT_BYTES_MAX (1024 * 1024) /* with what is withheld */
#define HOSTS_MAX        64            /* of one object, which is read once for each */
#define TITLE_LINES_MAX  40            /* above the header */
#define PLANS            64            /* JSON's rows differ in their members, but few sets of them recur */

struct known_plan {
    struct buf names; /* each with its size */
    struct cells_plan plan;
};

struct file {
    struct cells_reader reader;
    struct encoding encoding;
    struct json *json; /* null: the file is a table */
    struct flat_cells flat;
    struct known_plan *plans[PLANS];
    struct buf names;
    bool begun, workbook;
    bool faulted; /* summary->reason says why the file is not read */

    /* Of a table: */
    struct buf window; /* text that is not yet read */
    struct buf mended; /* the row, if it had to be changed */
    struct intake_place place;
    struct csvrow row;
    struct cells_plan head;
    struct arena head_names;
    struct bytes head_cells[CSV_COLUMNS_MAX];
    bool headed, skipping;
    bool extra;                        /* a column "extra" may have IntelMQ's JSON */
    size_t titles;                     /* lines above the header */
    bool texts;                        /* one of them is no comment */
    char fault[FINDINGS_REASON_BYTES]; /* of the widest of them, if none is a header */
    size_t fault_width;
    size_t doubted_width; /* of the last that may be a row: then a line as wide is no header either */
    struct intake_place fault_place;
    char member[256]; /* the name of an archive's file */
};

static enum err fail(struct file *file, const struct intake_place *place, const char *reason) {
    struct findings_summary *summary = file->reader.summary;
    snprintf(summary->reason, sizeof summary->reason, "%s", reason);
    summary->place = *place;
    file->faulted = true;
    return ERR_SYNTAX;
}

/* --- rows that bring their own names --- */

static enum err flat_take(struct file *file, const struct intake_place *place) {
    const struct flat_cells *flat = &file->flat;
    uint32_t hash = 0;
    if (flat->fault) {
        cells_skip(&file->reader, place, flat->fault);
        return OK;
    }
    buf_clear(&file->names);
    buf_put_u8(&file->names, 0); /* so that a row without members differs from an unused plan */
    for (size_t i = 0; i < flat->count; i++) {
        const struct bytes name = flat->names[i];
        buf_put_u32(&file->names, (uint32_t)name.size);
        buf_put(&file->names, name);
        hash = (hash + (uint32_t)name.size + (name.size > 0 ? name.data[name.size - 1] << 8 : 0)) * 2654435761u;
    }
    struct known_plan **known = &file->plans[(hash >> 16) % PLANS];
    if (!*known) *known = calloc(1, sizeof **known);
    if (!*known || file->names.failed) return ERR_MEMORY;
    if (!bytes_equal(bytes_of_buf(&(*known)->names), bytes_of_buf(&file->names))) {
        buf_clear(&(*known)->names);
        buf_put(&(*known)->names, bytes_of_buf(&file->names));
        if (cells_plan_make(&(*known)->plan, &file->reader, flat->names, flat->count, false) != OK) return ERR_MEMORY;
    }
    return cells_row(&file->reader, &(*known)->plan, flat->values, place);
}

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    struct file *file = context;
    struct flat_cells *flat = &file->flat;
    enum err err = OK;
    for (size_t host = 0; err == OK && (host == 0 || (host < flat->hosts && !flat->fault)); host++) {
        flat_cells_clear(flat);
        err = flat_cells_add(flat, bytes_of(NULL, 0), text, host);
        if (flat->hosts > HOSTS_MAX) flat->fault = "the row has more than 64 addresses";
        if (err == OK) err = flat_take(file, place);
    }
    return err;
}

static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)text;
    (void)complete;
    *enter = false;
    return fail(context, place, "this is a STIX bundle, and no report with a row for each host; `comity publish` takes STIX");
}

/* Also says why the stream cannot be read further. */
static void on_refuse(void *context, const struct intake_place *place, const char *reason) {
    struct file *file = context;
    snprintf(file->fault, sizeof file->fault, "%s", reason);
    file->fault_place = *place;
    cells_skip(&file->reader, place, reason);
}

/* --- a table --- */

static size_t line_size(struct bytes text) {
    const uint8_t *newline = memchr(text.data, '\n', text.size);
    return newline ? (size_t)(newline - text.data) + 1 : text.size;
}

static void row_cells(const struct csvrow *row, struct bytes *out, size_t count) {
    for (size_t i = 0; i < count; i++)
        out[i] = i < row->field_count && row->fields[i].size > 0 ? csvrow_field(row, i) : bytes_of(NULL, 0);
}

/* Splits the line at the delimiter that gives the most fields. */
static void header_split(struct csvrow *row, struct bytes line) {
    char best = ',';
    size_t most = 0;
    for (const char *delimiter = ",;\t|"; *delimiter; delimiter++) {
        row->delimiter = *delimiter;
        (void)csvrow_read(row, line, true);
        if (row->fault != CSVROW_GOOD || row->field_count <= most) continue;
        most = row->field_count;
        best = *delimiter;
    }
    row->delimiter = best;
    (void)csvrow_read(row, line, true);
}

/* Makes the plan for the line that was split: with its cells as names, or with none. */
static enum err head_make(struct file *file, bool named) {
    const size_t count = file->row.field_count;
    arena_reset(&file->head_names);
    file->extra = false;
    for (size_t i = 0; i < count; i++) {
        const struct bytes name = named ? file->head_cells[i] : bytes_of(NULL, 0);
        file->extra |= bytes_same_any_case(name, "extra");
        file->head_cells[i] = name.size > 0 ? arena_copy(&file->head_names, name) : name;
        if (file->head_cells[i].size != name.size) return ERR_MEMORY;
    }
    const enum err err = cells_plan_make(&file->head, &file->reader, file->head_cells, count, true);
    file->headed = err == OK && !file->head.fault[0];
    return err;
}

/* Refuses the file unless all that goes out of these names or cells is UTF-8. */
static enum err kept_check(struct file *file, const struct bytes *cells) {
    for (size_t i = 0; i < file->head.count; i++) {
        const enum cells_use use = file->head.columns[i].use;
        if ((use == CELLS_KEPT || use == CELLS_TAXONOMY) && !pack_utf8_valid(cells[i]))
            return fail(file, &file->place, ENCODING_REFUSAL);
    }
    return OK;
}

/* The header is the first line that names a host and a time. It may be written as a comment. A table without a header begins at
   its first row, unless a line above it may be a row too, or a header that was not understood. *is_row: the line is that row. */
static enum err header_try(struct file *file, struct bytes line, bool *is_row) {
    struct csvrow *row = &file->row;
    if (blanks_off(line).size == 0) return OK;
    const size_t sign = line.data[0] == '#';
    header_split(row, bytes_of(line.data + sign, line.size - sign));
    if (row->fault == CSVROW_GOOD) {
        const size_t count = row->field_count;
        row_cells(row, file->head_cells, count);
        const enum cells_line kind = cells_line_of(&file->reader, file->head_cells, count);
        const bool first = kind == CELLS_ROW && !sign && !file->texts && (count == 1 || count > file->fault_width);
        const char *fault = kind == CELLS_TITLE ? cells_no_host()
                                                : ADVISED("this line could be a header, a title or a row",
                                                          ": give the table a header, and say --column with its names");
        if (!sign && (kind == CELLS_UNCLEAR || kind == CELLS_ROW)) file->doubted_width = count;
        if (first || (kind == CELLS_NAMES && count != file->doubted_width)) {
            if (head_make(file, !first) != OK) return ERR_MEMORY;
            *is_row = first && file->headed;
            if (file->headed) return kept_check(file, file->head_cells);
            fault = pack_utf8_valid(line) ? file->head.fault : ENCODING_REFUSAL;
        }
        if (count > file->fault_width || first) {
            snprintf(file->fault, sizeof file->fault, "%s", fault);
            file->fault_width = count;
            file->fault_place = file->place;
        }
    }
    file->texts |= !sign;
    if (file->titles++ < TITLE_LINES_MAX) (void)textlabel_read(&file->reader.summary->label, line);
    return OK;
}

/* A sheet without a header is skipped as one row, because it may be a cover. */
static enum err table_end(struct file *file) {
    enum err err = OK;
    const char *fault = file->fault_width > 0 ? file->fault : "this is no table: save it as CSV in UTF-8";
    const struct intake_place *place = file->fault_width > 0 ? &file->fault_place : &file->place;
    if (!file->headed && file->titles > 0 && file->workbook) cells_skip(&file->reader, place, fault);
    if (!file->headed && file->titles > 0 && !file->workbook) err = fail(file, place, fault);
    file->headed = file->texts = false;
    file->titles = file->fault_width = file->doubted_width = 0;
    return err;
}

/* A line about the workbook (office/workbook.h). */
static enum err remark_read(struct file *file, struct bytes line) {
    struct textlabel *label = &file->reader.summary->label;
    char remark[sizeof file->member], *text;
    text_cut_copy(remark, sizeof remark, blanks_off(bytes_of(line.data + 1, line.size - 1)));
    const uint64_t number = strtoull(remark + (remark[0] != 0), &text, 10);
    const enum err err = table_end(file);
    text += *text == ' ';
    if (remark[0] == WORKBOOK_LABEL) (void)textlabel_banner(label, bytes_of_text(text));
    if (remark[0] == WORKBOOK_SHEET || remark[0] == WORKBOOK_MEMBER) {
        (void)textlabel_name(label, bytes_of_text(text));
        file->place = (struct intake_place){.sheet = (uint32_t)number};
        snprintf(file->member, sizeof file->member, "%s", text);
        file->reader.file = remark[0] == WORKBOOK_MEMBER ? file->member : file->reader.options->file;
    }
    if (remark[0] == WORKBOOK_LEFT_OUT && number > 0) {
        char reason[sizeof remark + 64];
        snprintf(reason, sizeof reason, "left out of the workbook: %llu %s", (unsigned long long)number, text);
        cells_skip(&file->reader, &file->place, reason);
    }
    return err;
}

/* IntelMQ's tables have its further fields, passwords too, as JSON in one cell. */
static enum err extra_take(struct file *file, const struct bytes *cells) {
    struct flat_cells *flat = &file->flat;
    flat_cells_clear(flat);
    for (size_t i = 0; i < file->head.count; i++) {
        const struct bytes name = file->head_cells[i];
        if (!bytes_same_any_case(name, "extra") || !bytes_begins(cells[i], "{"))
            flat_cells_put(flat, name, cells[i]);
        else if (flat_cells_add(flat, name, cells[i], 0) != OK)
            return ERR_MEMORY;
    }
    if (flat->fault) flat->fault = "the column \"extra\" is not valid JSON, or has too many members";
    return flat_take(file, &file->place);
}

/* Some of Shadowserver's reports write a quote inside a field as \". Such a line is read again, with these quotes doubled. */
static enum err backslashes_undo(struct file *file) {
    struct buf *line = &file->mended;
    buf_clear(line);
    buf_put(line, file->row.text);
    if (line->failed) return ERR_MEMORY;
    for (size_t i = 0; i + 1 < line->size; i++) {
        if (line->data[i] != '\\') continue;
        if (line->data[i + 1] == '"') line->data[i] = '"';
        i++;
    }
    (void)csvrow_read(&file->row, bytes_of_buf(line), true);
    return OK;
}

static const char *const ROW_FAULTS[] = {
    [CSVROW_TOO_LONG] = "the row has more than 64 KiB",
    [CSVROW_TOO_MANY] = "the row has more than 256 fields",
    [CSVROW_BEHIND_QUOTE] = "text follows a field's closing quote; write a quote inside a field twice",
    [CSVROW_OPEN_QUOTE] = "a field's quote is not closed; write a quote inside a field twice",
};

static enum err row_take(struct file *file) {
    if (file->row.fault == CSVROW_BEHIND_QUOTE && backslashes_undo(file) != OK) return ERR_MEMORY;
    struct csvrow *row = &file->row;
    struct bytes cells[CSV_COLUMNS_MAX];
    const char *fault = NULL;
    size_t count = row->field_count;
    if (csvrow_blank(row)) return OK;
    file->place.index++;
    while (row->fault == CSVROW_GOOD && count > file->head.count && csvrow_field(row, count - 1).size == 0) count--;
    /* With a field more or less, a password could stand under another column's name. */
    if (row->fault != CSVROW_GOOD)
        fault = ROW_FAULTS[row->text.size > CSV_ROW_BYTES_MAX ? CSVROW_TOO_LONG : row->fault];
    else if (count != file->head.count)
        fault = "the row has more or fewer fields than the header; quote fields that hold the delimiter";
    if (fault && count <= 2) (void)textlabel_read(&file->reader.summary->label, row->text); /* a footer */
    if (fault) {
        cells_skip(&file->reader, &file->place, fault);
        return OK;
    }
    row_cells(row, cells, count);
    if (!pack_utf8_valid(row->text) && kept_check(file, cells) != OK) return ERR_SYNTAX;
    return file->extra ? extra_take(file, cells) : cells_row(&file->reader, &file->head, cells, &file->place);
}

/* Reads the row or other line that `text` begins with. *size stays 0 if its end is still to come. */
static enum err line_take(struct file *file, struct bytes text, bool last, size_t *size) {
    const bool remark = file->workbook && text.data[0] == '\f', comment = bytes_begins(text, "# ") || bytes_begins(text, "#TLP");
    enum err err = OK;
    if (file->headed && !file->skipping && !remark && !comment) {
        *size = csvrow_read(&file->row, text, last || text.size > 2 * CSV_ROW_BYTES_MAX);
        if (*size == 0) return OK;
        file->skipping = text.data[*size - 1] != '\n';
        err = row_take(file);
        file->place.line += file->skipping ? 0 : file->row.lines;
        return err;
    }
    const struct bytes line = bytes_of(text.data, line_size(text));
    const bool ended = line.data[line.size - 1] == '\n';
    if (!ended && !last && line.size <= CSV_ROW_BYTES_MAX) return OK;
    bool is_row = false;
    *size = line.size;
    if (!file->skipping && remark)
        err = remark_read(file, line);
    else if (!file->skipping && file->headed)
        (void)textlabel_read(&file->reader.summary->label, line);
    else if (!file->skipping && file->titles <= TITLE_LINES_MAX)
        err = header_try(file, line, &is_row);
    else if (!file->skipping && !file->workbook)
        err = table_end(file);
    if (err == OK && is_row) err = row_take(file);
    file->skipping = !ended;
    file->place.line += ended;
    return err;
}

static enum err table_feed(struct file *file, struct bytes piece, bool last) {
    struct buf *window = &file->window;
    enum err err = OK;
    size_t at = 0;
    buf_put(window, piece);
    if (window->failed) return ERR_MEMORY;
    for (size_t size = 1; err == OK && size > 0 && at < window->size; at += size) {
        size = 0;
        err = line_take(file, bytes_of(window->data + at, window->size - at), last, &size);
    }
    if (at > 0) memmove(window->data, window->data + at, window->size - at);
    window->size -= at;
    return err == OK && last ? table_end(file) : err;
}

/* --- the file --- */

/* Finds out what the file is from its first piece, which becomes UTF-8 without a byte order mark. */
static enum err begin(struct file *file, struct bytes *piece) {
    const struct json_handlers handlers = {.context = file, .value = on_value, .shell = on_shell, .refuse = on_refuse};
    file->begun = true;
    *piece = encoding_lines(&file->encoding, encoding_read(&file->encoding, *piece), piece->size < PIECE_BYTES);
    const size_t mark = bytes_begins(*piece, "\xef\xbb\xbf") ? 3 : 0;
    *piece = bytes_of(piece->data + mark, piece->size - mark);
    file->workbook = bytes_begins(*piece, WORKBOOK_BEGIN);
    const struct bytes start = blanks_off(*piece);
    if (bytes_begins(start, "{") || (bytes_begins(start, "[") && !(start.size > 1 && isalpha(start.data[1]))))
        return (file->json = json_new(&handlers, OBJECT_BYTES_MAX, mark)) ? OK : ERR_MEMORY;
    const char *foreign = file->workbook ? NULL : foreign_file(*piece);
    return foreign ? fail(file, &file->place, foreign) : OK;
}

static enum err feed(struct file *file, struct bytes piece, bool last) {
    enum err err = OK;
    if (!last && file->begun) piece = encoding_read(&file->encoding, piece);
    if (last) piece = encoding_end(&file->encoding);
    if (!last && !file->begun) err = begin(file, &piece);
    if (err == OK && file->encoding.text.failed) err = ERR_MEMORY;
    if (err != OK || !file->json) return err == OK ? table_feed(file, piece, last) : err;
    err = last ? json_finish(file->json) : json_feed(file->json, piece);
    const bool broken = (err == ERR_SYNTAX || err == ERR_TRUNCATED) && !file->faulted && file->fault[0];
    return broken ? fail(file, &file->fault_place, file->fault) : err;
}

static void file_free(struct file *file) {
    for (size_t i = 0; i < PLANS; i++) {
        if (!file->plans[i]) continue;
        buf_free(&file->plans[i]->names);
        arena_free(&file->plans[i]->plan.names);
        free(file->plans[i]);
    }
    json_free(file->json);
    flat_cells_free(&file->flat);
    encoding_free(&file->encoding);
    csvrow_free(&file->row);
    buf_free(&file->names);
    buf_free(&file->window);
    buf_free(&file->mended);
    arena_free(&file->head.names);
    arena_free(&file->head_names);
    arena_free(&file->reader.arena);
    free(file);
}

enum err findings_file_read(const struct findings_options *options, struct intake_input input, struct findings_summary *summary) {
    struct file *file = calloc(1, sizeof *file);
    *summary = (struct findings_summary){0};
    if (!file) return ERR_MEMORY;
    file->reader.options = options;
    file->reader.summary = summary;
    file->reader.file = options->file;
    file->place.line = 1;
    csvrow_init(&file->row, ',');
    uint8_t *piece = malloc(PIECE_BYTES);
    enum err err = !piece || !flat_cells_init(&file->flat) ? ERR_MEMORY : cells_options_check(&file->reader) ? OK : ERR_SYNTAX;
    ssize_t size = 1;
    for (uint64_t at = 0; err == OK && size > 0; at += (uint64_t)size) {
        size = input.read_at(input.context, at, piece, PIECE_BYTES);
        err = size < 0 ? ERR_IO : feed(file, bytes_of(piece, (size_t)size), size == 0);
    }
    free(piece);
    file_free(file);
    return err;
}
