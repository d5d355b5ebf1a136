#include "node/formats/table/jsonrows.h"

#include "node/formats/table/csv.h"
#include "node/formats/table/jsoncells.h"
#include "node/formats/table/row_sink.h"
#include "node/formats/text/judgement.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/prose.h"

#include <stdio.h>
#include <stdlib.h>

#define SAMPLE_BYTES       (128 * 1024) /* of the cells from which the columns are learned */
#define OBJECT_BYTES_MAX   (16u << 20)
#define PLAIN_COLUMNS_MAX  (CSV_COLUMNS_MAX - 64) /* nested members without indicators leave the other columns to those with them */
#define NESTED_SHOWN_BYTES 200                    /* of a nested cell in the sample, where all of them have to fit into one row */
#define SHOWN_BYTES        60

/* Stands before the cells of each row that waits in a sample. */
struct waiting {
    struct intake_place place;
    size_t size;
};

struct jsonrows {
    const struct intake_options *options;
    struct json *json;
    struct jsonwalk *walk;
    struct jsoncells cells;
    struct csv *csv;
    struct tablecells *kinds;
    const struct textlabel *outer; /* covers all rows; null: none does */
    struct row_reader *sink;
    struct row_sink_json sinking;
    struct intake_place place; /* of the object that is being split */
    bool held;                 /* one of its rows was taken */
    struct buf sample;         /* the first rows, until the columns are chosen */
    bool begun;                /* they are chosen */
    enum err error;            /* of the table; sticky */
    /* The first `count` names are the columns, and from `nested_from` on they are nested. A survey adds those that come late. */
    struct bytes names[CSV_COLUMNS_MAX];
    size_t count, nested_from, known, last;
    struct arena arena;
    struct buf fields[CSV_COLUMNS_MAX], line; /* of the row under way */
};

/* --- the columns --- */

/* The column of this path; `known` if it has none. Rows mostly have their keys in one order. */
static size_t name_find(struct jsonrows *rows, struct bytes path) {
    for (size_t tried = 0, at = rows->last; tried < rows->known; tried++, at++) {
        if (at >= rows->known) at = 0;
        if (bytes_equal(rows->names[at], path)) return rows->last = at;
    }
    return rows->known;
}

static bool name_add(struct jsonrows *rows, struct bytes path) {
    if (rows->known == CSV_COLUMNS_MAX || path.size == 0) return false;
    rows->names[rows->known] = arena_copy(&rows->arena, path);
    if (rows->names[rows->known].size == 0) rows->error = ERR_MEMORY;
    rows->known++;
    return true;
}

static bool indicates(struct jsonrows *rows, const struct jsoncell *cell) {
    unsigned kinds;
    return tablecells_indicators(rows->kinds, cell->value, &kinds) > 0;
}

static bool waiting_next(struct bytes *sample, struct bytes *cells, struct intake_place *place) {
    struct waiting waiting;
    if (sample->size == 0) return false;
    memcpy(&waiting, sample->data, sizeof waiting);
    *place = waiting.place;
    *cells = bytes_of(sample->data + sizeof waiting, waiting.size);
    *sample = bytes_of(cells->data + cells->size, sample->size - sizeof waiting - cells->size);
    return true;
}

static void waiting_put(struct buf *sample, struct bytes cells, const struct intake_place *place) {
    buf_put_raw(sample, &(struct waiting){*place, cells.size}, sizeof(struct waiting));
    buf_put(sample, cells);
}

static void names_add(struct jsonrows *rows, struct bytes sample, bool nested) {
    struct intake_place place;
    struct jsoncell cell;
    for (struct bytes cells; waiting_next(&sample, &cells, &place);)
        while (jsoncells_next(&cells, &cell))
            if (cell.nested == nested && name_find(rows, cell.path) == rows->known &&
                (!nested || rows->known < PLAIN_COLUMNS_MAX || indicates(rows, &cell)))
                (void)name_add(rows, cell.path);
}

/* --- rows as CSV --- */

static void field_put(struct buf *line, size_t index, struct bytes text) {
    buf_put_text(line, index > 0 ? ",\"" : "\"");
    for (size_t at = 0, size; at < text.size; at += size) {
        const uint8_t *quote = memchr(text.data + at, '"', text.size - at);
        size = quote ? (size_t)(quote - text.data) + 1 - at : text.size - at;
        buf_put_raw(line, text.data + at, size);
        if (quote) buf_put_u8(line, '"');
    }
    buf_put_u8(line, '"');
}

/* The values of a list go into one field, separated by commas. */
static void field_add(struct buf *field, struct bytes value) {
    if (field->size > CSV_ROW_BYTES_MAX || value.size == 0) return;
    if (field->size > 0) buf_put_u8(field, ',');
    buf_put(field, value);
}

/* Appends the fields as a row, and empties them. */
static void line_put(struct jsonrows *rows) {
    for (size_t i = 0; i < rows->count; i++) {
        field_put(&rows->line, i, bytes_of_buf(&rows->fields[i]));
        if (rows->fields[i].failed) rows->error = ERR_MEMORY;
        buf_clear(&rows->fields[i]);
    }
    buf_put_u8(&rows->line, '\n');
    if (rows->line.failed) rows->error = ERR_MEMORY;
}

static void sample_put(struct jsonrows *rows, struct bytes sample) {
    struct intake_place place;
    struct jsoncell cell;
    for (struct bytes cells; waiting_next(&sample, &cells, &place); line_put(rows))
        while (jsoncells_next(&cells, &cell)) {
            const size_t at = name_find(rows, cell.path);
            if (at >= rows->count || (cell.nested && rows->fields[at].size > 0)) continue;
            field_add(&rows->fields[at], cell.nested && cell.value.size > NESTED_SHOWN_BYTES ? bytes_of_text("long") : cell.value);
        }
}

/* --- a row --- */

/* Would the row be read wrongly without a column for this cell? */
static bool matters(const struct jsonrows *rows, const struct jsoncell *cell) {
    const struct affected_fit *fit = &csv_table(rows->csv)->fit;
    if (cell->value.size == 0 || (cell->nested && !fit->known)) return false;
    if (fit->format && affected_judges(fit->format, cell->path)) return true;
    if (cell->nested) return false;
    const enum column_use use = column_of_name(cell->path).use;
    return (use != COLUMN_LEFT_OUT && use != COLUMN_DESCRIPTION && use != COLUMN_TYPE && use != COLUMN_ID) ||
           judgement_of(JUDGEMENT_TEXT, cell->value) > JUDGED_AFFECTED;
}

/* A survey keeps the rows that bring further columns, for the sample of all later readings. */
static void late_note(struct jsonrows *rows, struct bytes cells, const struct intake_place *place) {
    struct survey *survey = rows->options->survey;
    struct jsoncell cell;
    bool late = false;
    if (!survey || !survey->running || survey->again || rows->options->sheet > 0 || cells.size > SAMPLE_BYTES) return;
    for (struct bytes rest = cells; jsoncells_next(&rest, &cell);)
        if (name_find(rows, cell.path) == rows->known && (matters(rows, &cell) || indicates(rows, &cell)))
            late |= name_add(rows, cell.path);
    if (late) waiting_put(&survey->late, cells, place);
}

/* Does a nested cell say that its row is no indicator, as {"attributes": {"false_positive": true}} does? */
static bool objects(const struct jsonrows *rows, const struct jsoncell *cell) {
    char name[JSONCELLS_PATH_BYTES];
    const enum judgement_field field = fold(name, sizeof name, cell->key, true) ? judgement_field_of(name) : JUDGEMENT_TEXT;
    return field != JUDGEMENT_TEXT && judgement_of(field, cell->value) > JUDGED_AFFECTED &&
           !column_disregarded(rows->options->columns, bytes_of_text(COLUMN_NESTED_STATUS));
}

/* What a row says outside its columns. */
struct beside {
    struct textlabel label;
    struct bytes labelled_at, objected_at; /* paths; empty: none */
    bool valued;                           /* the row has the key of a column of values, if only with null */
    bool late;
};

static void cell_take(struct jsonrows *rows, const struct jsoncell *cell, struct beside *beside) {
    const size_t at = name_find(rows, cell->path);
    const struct table_column *column = at < rows->count ? &csv_table(rows->csv)->columns[at] : NULL;
    const enum column_use use = column ? column->column.use : COLUMN_LEFT_OUT;
    const bool read = column && !(column->nested && use == COLUMN_LEFT_OUT && !column->tells);
    beside->valued |= use == COLUMN_VALUE || use == COLUMN_PERSON;
    if (read) field_add(&rows->fields[at], cell->value);
    if (cell->value.size == 0 || (read && !cell->nested) || use == COLUMN_MARKING) return;
    const enum tlp before = beside->label.tlp;
    if (textlabel_value(&beside->label, cell->scheme, cell->path, cell->value) &&
        (beside->labelled_at.size == 0 || beside->label.tlp > before))
        beside->labelled_at = cell->path;
    const bool chosen = column ? column->by == TABLE_BY_OPERATOR : column_disregarded(rows->options->columns, cell->path);
    if (cell->nested && !chosen && beside->objected_at.size == 0 && objects(rows, cell)) beside->objected_at = cell->path;
    beside->late |= !column && matters(rows, cell);
}

static enum err record_take(void *context, struct bytes cells, struct bytes list) {
    struct jsonrows *rows = context;
    const struct intake_place *place = &rows->place;
    const struct intake_options *options = rows->options;
    struct beside beside = {0};
    struct jsoncell cell;
    char objection[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES)];
    (void)list;
    for (struct bytes rest = cells; jsoncells_next(&rest, &cell);) cell_take(rows, &cell, &beside);
    buf_clear(&rows->line);
    line_put(rows);
    if (rows->error != OK) return rows->error;
    if (beside.late) {
        options->refuse(options->context, place, NULL,
                        "the object has a key that matters and that none of the first objects has: move it to the top, or publish "
                        "it from a file of its own");
        return OK;
    }
    if (beside.objected_at.size > 0)
        snprintf(
            objection, sizeof objection,
            ADVISED("a nested member of this entry, \"%s\", says that it is no indicator", "; --column \"%s=none\" disregards it"),
            excerpt(shown, SHOWN_BYTES, beside.objected_at), shown);
    const struct csv_row row = {.text = bytes_of_buf(&rows->line),
                                .place = *place,
                                .outer = rows->outer,
                                .label = &beside.label,
                                .labelled_at = beside.labelled_at,
                                .objection = beside.objected_at.size > 0 ? objection : NULL,
                                .again = rows->held,
                                .heading = !beside.valued && !csv_table(rows->csv)->fit.known};
    bool holds;
    const enum err err = csv_row_take(rows->csv, &row, &holds);
    rows->held |= holds;
    while (holds && jsoncells_next(&cells, &cell)) {
        const size_t at = name_find(rows, cell.path);
        if (at >= rows->count ? !column_disregarded(options->columns, cell.path) : csv_table(rows->csv)->columns[at].nested)
            csv_left(rows->csv, at < rows->count ? at : CSV_COLUMNS_MAX, cell.value);
    }
    return err;
}

static bool bears(void *context, const struct jsoncell *cell) {
    struct jsonrows *rows = context;
    const size_t at = name_find(rows, cell->path);
    return at < rows->count && csv_table(rows->csv)->columns[at].column.use == COLUMN_VALUE;
}

static enum err limit_refuse(const struct jsonrows *rows, const struct intake_place *place, enum err err) {
    if (err != ERR_LIMIT) return err;
    rows->options->refuse(rows->options->context, place, NULL,
                          ADVISED("the object has too much around its list of records", ": name that list with --rows"));
    return OK;
}

static enum err row_take(struct jsonrows *rows, struct bytes cells, const struct intake_place *place) {
    const struct jsoncells_split split = {.context = rows, .bears = bears, .row = record_take, .asides = true};
    rows->place = *place;
    rows->held = false;
    return limit_refuse(rows, place, jsoncells_split(cells, &split));
}

static enum err row_sink(struct jsonrows *rows, struct bytes cells, struct bytes around, const struct intake_place *place) {
    struct table_row row = {.first = !rows->begun, .file = rows->options->columns->file, .place = *place};
    row.place.sheet = rows->options->sheet;
    rows->begun = true;
    return limit_refuse(rows, place, row_sink_json(rows->sink, &rows->sinking, &row, cells, around));
}

/* Learns the table from the sample, and reads the sample's rows. */
static void begin(struct jsonrows *rows) {
    const struct survey *survey = rows->options->survey;
    const struct bytes late = survey && rows->options->sheet == 0 ? bytes_of_buf(&survey->late) : bytes_of(NULL, 0);
    struct bytes sample = bytes_of_buf(&rows->sample), cells;
    struct intake_place place = {.line = 1};
    rows->begun = true;
    for (int nested = 0; nested < 2; nested++) {
        rows->nested_from = rows->known;
        names_add(rows, sample, nested);
        names_add(rows, late, nested);
    }
    rows->count = rows->known;
    for (size_t i = 0; i < rows->count; i++) field_put(&rows->line, i, rows->names[i]);
    buf_put_u8(&rows->line, '\n');
    sample_put(rows, late);
    sample_put(rows, sample);
    const struct table_sample learned = {bytes_of_buf(&rows->line), true, true, rows->nested_from, true, false};
    (void)waiting_next(&(struct bytes){sample.data, sample.size}, &cells, &place);
    if (rows->error == OK) rows->error = csv_learn(rows->csv, learned, place);
    while (rows->error == OK && waiting_next(&sample, &cells, &place)) rows->error = row_take(rows, cells, &place);
    buf_free(&rows->sample);
}

enum err jsonrows_row(struct jsonrows *rows, struct bytes cells, struct bytes around, const struct intake_place *place) {
    if (rows->sink) return row_sink(rows, cells, around, place);
    if (rows->begun) late_note(rows, cells, place);
    if (rows->begun && rows->error == OK) rows->error = row_take(rows, cells, place);
    if (!rows->begun) waiting_put(&rows->sample, cells, place);
    if (rows->sample.failed) return rows->error = ERR_MEMORY;
    if (!rows->begun && rows->sample.size >= SAMPLE_BYTES) begin(rows);
    /* A column that the first rows lack may yet make the table readable. */
    const struct survey *survey = rows->options->survey;
    return rows->error == ERR_SYNTAX && survey && survey->running ? OK : rows->error;
}

/* --- the text --- */

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    struct jsonrows *rows = context;
    struct jsonwalk_fault fault;
    jsoncells_clear(&rows->cells);
    if (text.size > 0 && text.data[0] != '{') { /* a plain value among the objects is a row with nothing else */
        jsoncells_events.open(&rows->cells, true);
        jsoncells_events.key(&rows->cells, bytes_of_text("value"));
    }
    const enum err err = jsonwalk_run(rows->walk, text, &rows->cells, &fault);
    if (err == ERR_MEMORY || rows->cells.packed.failed) return ERR_MEMORY;
    if (err == OK) return jsonrows_row(rows, bytes_of_buf(&rows->cells.packed), bytes_of(NULL, 0), place);
    rows->options->refuse(rows->options->context, place, NULL, fault.reason);
    return OK;
}

static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)context;
    (void)text;
    (void)place;
    (void)complete;
    *enter = false;
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *reason) {
    const struct jsonrows *rows = context;
    rows->options->refuse(rows->options->context, place, NULL, reason);
}

struct jsonrows *jsonrows_new(const struct intake_options *options, uint64_t offset_first) {
    struct jsonrows *rows = calloc(1, sizeof *rows);
    if (!rows) return NULL;
    const struct json_handlers handlers = {.context = rows, .value = on_value, .shell = on_shell, .refuse = on_refuse};
    rows->options = options;
    rows->sink = options->columns ? options->columns->sink : NULL;
    rows->sinking.keyed = rows->sink && options->columns->rows.size > 0;
    rows->json = json_new(&handlers, OBJECT_BYTES_MAX, offset_first);
    rows->walk = jsonwalk_new(&jsoncells_events);
    rows->csv = csv_new(options, 0);
    rows->kinds = tablecells_new();
    if (rows->json && rows->walk && rows->csv && rows->kinds) return rows;
    jsonrows_free(rows);
    return NULL;
}

void jsonrows_within(struct jsonrows *rows, const struct textlabel *label) {
    rows->outer = label;
    if (rows->sink) textlabel_merge(&rows->sink->label, label);
}

void jsonrows_free(struct jsonrows *rows) {
    if (!rows) return;
    json_free(rows->json);
    jsonwalk_free(rows->walk);
    csv_free(rows->csv);
    tablecells_free(rows->kinds);
    arena_free(&rows->arena);
    buf_free(&rows->cells.packed);
    buf_free(&rows->sample);
    buf_free(&rows->sinking.listed);
    buf_free(&rows->line);
    for (size_t i = 0; i < CSV_COLUMNS_MAX; i++) buf_free(&rows->fields[i]);
    free(rows);
}

enum err jsonrows_feed(struct jsonrows *rows, struct bytes chunk) { return json_feed(rows->json, chunk); }

enum err jsonrows_finish(struct jsonrows *rows) {
    const enum err err = json_finish(rows->json);
    if (rows->sink) return err;
    if (!rows->begun) begin(rows);
    if (rows->error == OK) rows->error = csv_finish(rows->csv);
    return err != OK ? err : rows->error;
}

/* --- detecting this format --- */

size_t jsonrows_object_size(struct bytes text) {
    size_t depth = 0;
    bool quoted = false;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t c = text.data[i];
        if (quoted && c == '\\') i++;
        if (c == '"') quoted = !quoted;
        if (quoted) continue;
        depth += c == '{';
        if (c == '}' && --depth == 0) return i + 1;
    }
    return 0;
}

static bool key_of_others(struct bytes key) {
    static const char *const keys[] = {"objects",  "spec_version", "pattern",    "Event",
                                       "response", "Attribute",    "extensions", "created_by_ref"};
    for (size_t i = 0; i < countof(keys); i++)
        if (bytes_equal_text(key, keys[i])) return true;
    return false;
}

/* What the first object has. */
struct look {
    size_t depth;
    struct column column; /* of its last key */
    bool values, people, others, type, id;
    bool nested, listing; /* it has an object in it; an array under a key that names values */
    bool valued;          /* such a key has a text */
};

static void look_open(void *context, bool object) {
    struct look *look = context;
    look->nested |= object && look->depth > 0;
    look->listing |= !object && look->depth == 1 && look->column.use == COLUMN_VALUE;
    look->depth++;
}

static void look_close(void *context, bool object) {
    (void)object;
    ((struct look *)context)->depth--;
}

static void look_key(void *context, struct bytes key) {
    struct look *look = context;
    if (look->depth != 1) return;
    look->column = column_of_name(key);
    look->values |= look->column.use == COLUMN_VALUE;
    look->people |= look->column.use == COLUMN_PERSON;
    look->others |= key_of_others(key);
    look->type |= bytes_equal_text(key, "type");
    look->id |= bytes_equal_text(key, "id");
}

static void look_string(void *context, struct bytes value) {
    struct look *look = context;
    look->valued |= look->depth == 1 && look->column.use == COLUMN_VALUE && prose_valued(value);
}

static void look_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

static bool of_known_format(struct bytes object) {
    struct jsonwalk *walk = jsonwalk_new(&jsoncells_events);
    struct jsoncells cells = {0};
    struct jsonwalk_fault fault;
    const bool known = walk && jsonwalk_run(walk, object, &cells, &fault) == OK && !cells.packed.failed &&
                       jsoncells_format(bytes_of_buf(&cells.packed));
    jsonwalk_free(walk);
    buf_free(&cells.packed);
    return known;
}

static bool begins(struct bytes text, size_t at, const char *with) { return memcmp(text.data + at, with, strlen(with)) == 0; }

bool jsonrows_likely(struct bytes head, bool *more) {
    static const struct jsonwalk_events events = {look_open, look_close, look_key, look_string, look_scalar};
    size_t at = 0;
    while (at < head.size && (head.data[at] <= ' ' || head.data[at] == '[')) at++;
    *more = at == head.size;
    if (*more || head.data[at] != '{') return false;
    size_t key = at + 1;
    while (key < head.size && head.data[key] <= ' ') key++;
    *more = head.size - key < sizeof "\"objects\"";
    if (key < head.size && head.data[key] != '"') *more = false;
    /* Nearly all STIX has "type" or "objects" as its first key. Such input is not a table, so answer without waiting for the
       object's end. */
    if (*more || head.data[key] != '"' || begins(head, key, "\"type\"") || begins(head, key, "\"objects\"")) return false;
    const size_t size = jsonrows_object_size(bytes_of(head.data + at, head.size - at));
    *more = size == 0;
    struct jsonwalk *walk = size > 0 ? jsonwalk_new(&events) : NULL;
    struct jsonwalk_fault fault;
    struct look look = {0};
    const bool sound = walk && jsonwalk_run(walk, bytes_of(head.data + at, size), &look, &fault) == OK;
    jsonwalk_free(walk);
    if (sound && !look.others && of_known_format(bytes_of(head.data + at, size))) return true;
    /* A single object, such as {"domains": [...], "whitelist": [...]}, may have lists in it rather than be a row. */
    size_t behind = at + size;
    while (behind < head.size && head.data[behind] <= ' ') behind++;
    const bool alone = behind == head.size && !memchr(head.data, '[', at);
    if (!sound || (alone && (look.listing || look.nested)) || (look.nested && !look.valued)) return false;
    return (look.values || (look.people && !look.type)) && !look.others && !(look.type && look.id);
}
