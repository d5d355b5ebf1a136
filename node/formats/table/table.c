#include "node/formats/table/table.h"

#include "node/formats/table/catalogues.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/observable.h"
#include "node/formats/table/layouts.h"
#include "node/formats/table/row_sink.h"
#include "node/formats/table/tablejudge.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/table/tablerows.h"
#include "node/formats/values/cve.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SAMPLE_ROWS 400
#define HEAD_LINES  200 /* the same with comments */
#define NOTES_MAX   3   /* the most remarks with a value, such as a contact, above the header */
#define NAMES_ROWS  40  /* the most rows (titles, prose, the header) that may precede a table's first row of values */

/* --- the delimiter --- */

/* Reads the line "sep=;" that spreadsheets write and understand. Returns its size. */
static size_t separator_line(struct bytes text, char *delimiter) {
    const uint8_t *newline = text.size > 0 ? memchr(text.data, '\n', text.size) : NULL;
    struct bytes line = bytes_of(text.data, newline ? (size_t)(newline - text.data) : text.size);
    while (line.size > 5 && (line.data[line.size - 1] == '\r' || line.data[line.size - 1] == '"')) line.size--;
    if (line.size > 0 && line.data[0] == '"') line = bytes_of(line.data + 1, line.size - 1);
    if (line.size != 5 || memcmp(line.data, "sep=", 4) != 0) return 0;
    *delimiter = (char)line.data[4];
    return newline ? (size_t)(newline - text.data) + 1 : text.size;
}

/* The result of splitting the table's first rows at one candidate delimiter. */
struct split {
    char delimiter;
    size_t fields;  /* the number of fields that most rows have when they are split at this delimiter */
    unsigned share; /* percentage of rows that have the most common number of fields */
    bool named;     /* when the rows are split at this delimiter, a header row has a column name that announces indicator values */
};

/* A field's name in IntelMQ or the Elastic Common Schema, which may also be a valid domain: "source.network", "host.name". */
static bool field_path(struct bytes cell) {
    static const char words[] =
        "source destination client server host domain url file threat indicator event network name id email "
        "feed malware extra classification user process dns question data info link type";
    char folded[64];
    if (!fold(folded, sizeof folded, cell, false)) return false;
    for (char *rest, *word = strtok_r(folded, " ", &rest); word; word = strtok_r(NULL, " ", &rest))
        if (!fold_find(words, word)) return false;
    return true;
}

/* True if `cell` is a known column name and the cell below it looks like that column's data, which suggests that `cell` is in a
   header row. */
static bool names_cell_below(struct bytes cell, struct bytes below, struct tablecells *cells) {
    const struct column column = column_of_name(cell);
    const enum observable_kind kind = tablecells_kind(cells, cell), kind_below = tablecells_kind(cells, below);
    if (column.use == COLUMN_VALUE)
        return kind != kind_below && (kind == OBSERVABLE_TEXT || field_path(cell)) &&
               (kinds_accepted(column.kinds) & KINDS_OF(kind_below)) != 0;
    bool says_more = column.use != COLUMN_LEFT_OUT && column.use != COLUMN_DESCRIPTION && column.use != COLUMN_STATUS &&
                     column.use != COLUMN_PERSON;
    return says_more && kind == OBSERVABLE_TEXT && below.size > 0 && column_of_name(below).use != column.use;
}

/* True if the current row is a header, although some of its cells look like domains: either all such cells are field names like
   "source.ip", or one cell names the kind of value that the cell below it holds. */
static bool names_despite_domains(const struct tablerows *walk, struct tablecells *cells) {
    const struct csvrow *row = &walk->row;
    struct tablerows below;
    bool paths = row->field_count > 1, announced = false;
    tablerows_begin(&below, walk->text, walk->last, row->delimiter);
    tablerows_from(&below, walk->next, walk->line);
    bool followed = tablerows_next(&below) && below.row.fault == CSVROW_GOOD && below.row.field_count == row->field_count;
    for (size_t i = 0; followed && i < row->field_count; i++) {
        struct bytes cell = csvrow_field(row, i);
        paths = paths && (tablecells_kind(cells, cell) == OBSERVABLE_TEXT || field_path(cell));
        announced = announced || names_cell_below(cell, csvrow_field(&below.row, i), cells);
    }
    tablerows_end(&below);
    return followed && (paths || announced);
}

/* True if the row's cells may be column names. *known gets how many of them are known names. `walk` is the iterator that stands at
   this row, for looking at the next one; null: no row follows. */
static bool names_row(const struct csvrow *row, const struct tablerows *walk, struct tablecells *cells, unsigned *known,
                      bool *values) {
    struct identifier identifier;
    bool domains = false;
    *known = 0;
    for (size_t i = 0; i < row->field_count; i++) {
        struct bytes cell = csvrow_field(row, i);
        if (cell.size == 0) continue;
        enum observable_kind kind = tablecells_kind(cells, cell);
        if (kind != OBSERVABLE_TEXT && (kind != OBSERVABLE_DOMAIN || memchr(cell.data, '[', cell.size))) return false;
        if (kind == OBSERVABLE_TEXT && (cve_only(cell) || identifier_evident(&identifier, cell))) return false;
        domains = domains || (kind == OBSERVABLE_DOMAIN && (walk || !field_path(cell)));
        struct column column = column_of_name(cell);
        /* count the cell if it is a known column name; a status word such as "active" does not count, because it is as often data
           as a column name */
        const bool sinks = cells->sink && cells->sink->knows(cells->sink->context, cell);
        if (cells->sink && cells->sink->plain) column.use = COLUMN_LEFT_OUT;
        *known += sinks || (column.use != COLUMN_LEFT_OUT && column.use != COLUMN_STATUS);
        *values = *values || sinks || column.use == COLUMN_VALUE || column.use == COLUMN_PERSON;
    }
    return !domains || (walk && names_despite_domains(walk, cells));
}

static struct split split_by(struct bytes text, bool last, char delimiter, struct tablecells *cells) {
    struct split split = {.delimiter = delimiter, .fields = 1};
    unsigned counts[CSV_COLUMNS_MAX + 1] = {0}, rows = 0, known;
    struct tablerows walk;
    tablerows_begin(&walk, text, last, delimiter);
    while (rows < SAMPLE_ROWS / 4 && tablerows_next(&walk)) {
        size_t fields = walk.row.fault == CSVROW_GOOD ? walk.row.field_count : 0;
        bool values = false;
        counts[fields]++;
        rows++;
        if (fields > 1 && rows <= NAMES_ROWS && !split.named)
            split.named = names_row(&walk.row, &walk, cells, &known, &values) && values;
    }
    tablerows_end(&walk);
    for (size_t i = 2; i <= CSV_COLUMNS_MAX; i++)
        if (counts[i] > 0 && (split.fields == 1 || counts[i] > counts[split.fields])) split.fields = i;
    split.share = split.fields > 1 && rows > 0 ? 100 * counts[split.fields] / rows : 0;
    return split;
}

static bool better(const struct split *a, const struct split *b) {
    unsigned x = a->share + (a->named ? 100 : 0), y = b->share + (b->named ? 100 : 0);
    return x != y ? x > y : a->fields > b->fields;
}

static struct split split_find(struct bytes text, bool last, struct tablecells *cells) {
    static const char delimiters[] = ",;\t|";
    struct split best = {.delimiter = ',', .fields = 1};
    for (size_t i = 0; i < sizeof delimiters - 1; i++) {
        struct split split = split_by(text, last, delimiters[i], cells);
        /* Accept a delimiter only if it gives a known header, or if most rows have the same number of fields: a plain list may
           contain the character in a few lines. */
        if (split.fields > 1 && (split.named || split.share > 50) && better(&split, &best)) best = split;
    }
    return best;
}

/* --- the header row --- */

static void names_copy(struct table *table, const struct csvrow *row, uint64_t line, struct arena *arena) {
    table->names_line = line;
    table->count = row->field_count;
    for (size_t i = 0; i < row->field_count; i++) {
        struct bytes name = csvrow_field(row, i);
        table->columns[i].name = name.size > 0 ? arena_copy(arena, name) : name;
    }
}

/* The current row is the header. */
static void names_take(struct table *table, const struct tablerows *walk, struct arena *arena) {
    names_copy(table, &walk->row, walk->line, arena);
    table->first_at = walk->next;
    table->first_line = walk->line + walk->row.lines;
}

/* Takes the column names from the comment line before the rows, if it has them, as in "# id,url". True if it does. */
static bool names_in_comment(struct table *table, const struct tablerows *walk, size_t fields, struct tablecells *cells,
                             struct arena *arena) {
    struct csvrow row;
    unsigned known = 0;
    bool values = false, taken = false;
    if (walk->names.size == 0) return false;
    csvrow_init(&row, table->delimiter);
    (void)csvrow_read(&row, walk->names, true);
    tablerows_legible(&row);
    if (row.fault == CSVROW_GOOD && row.field_count == fields && names_row(&row, NULL, cells, &known, &values) && known > 0) {
        names_copy(table, &row, walk->names_line, arena);
        taken = true;
    }
    csvrow_free(&row);
    return taken;
}

/* If the row may be a header of unknown names (short texts, no numbers), returns how many columns it names. */
static size_t names_perhaps(const struct csvrow *row) {
    size_t filled = 0;
    for (size_t i = 0; i < row->field_count; i++) {
        struct bytes cell = csvrow_field(row, i);
        if (cell.size == 0) continue;
        if (cell.size > 64 || cell.data[0] < 'A') return 0;
        filled++;
    }
    return filled;
}

/* Below a remark such as "Contact,cert@cert.example", finds a header that leaves no doubt. `walk` stands at the remark. */
static bool names_below_remarks(struct table *table, const struct tablerows *from, size_t fields, struct tablecells *cells,
                                struct arena *arena) {
    struct tablerows walk;
    bool found = false;
    tablerows_begin(&walk, from->text, from->last, from->row.delimiter);
    tablerows_from(&walk, from->at, from->line);
    for (size_t notes = 0; !found && notes <= NOTES_MAX && tablerows_next(&walk) && walk.row.fault == CSVROW_GOOD; notes++) {
        size_t filled = 0;
        unsigned known;
        bool values = false;
        for (size_t i = 0; i < walk.row.field_count; i++) filled += csvrow_field(&walk.row, i).size > 0;
        found = walk.row.field_count >= fields && names_row(&walk.row, NULL, cells, &known, &values) && values &&
                (known > 1 || cells->sink);
        if (found) names_take(table, &walk, arena);
        if (filled > 2) break;
    }
    tablerows_end(&walk);
    return found;
}

/* Finds the header above the first values: the row with the most known names, or else the one that names the most columns. Titles
   and prose may surround it. */
static void names_find(struct table *table, struct tablerows *walk, size_t fields, struct tablecells *cells, struct arena *arena) {
    struct csvrow *row = &walk->row;
    unsigned most = 0, known;
    size_t named = 0;
    bool values = false, data = false;
    table->first_at = walk->next;
    table->first_line = walk->line;
    for (size_t rows = 0; rows < NAMES_ROWS && !data && tablerows_next(walk); rows++) {
        data = !names_row(row, most > 0 ? NULL : walk, cells, &known, &values);
        if (data || row->fault != CSVROW_GOOD || (row->field_count < fields && fields > 1)) continue;
        if (known <= most && (most > 0 || names_perhaps(row) <= named)) continue;
        most = known;
        named = names_perhaps(row);
        names_take(table, walk, arena);
    }
    if (most > 0) return;
    bool commented = names_in_comment(table, walk, fields, cells, arena);
    if (!commented && data && fields > 1 && names_below_remarks(table, walk, fields, cells, arena)) return;
    /* no comment names the columns, so keep the header row found earlier, although none of its names is a known one */
    if (!commented && table->names_line > 0 && data && !(cells->sink && cells->sink->plain)) return;
    table->first_at = walk->start;
    table->first_line = walk->start_line;
    if (!commented) {
        memset(table->columns, 0, table->count * sizeof *table->columns);
        table->names_line = 0;
        table->count = fields;
    }
}

/* --- learning all of it --- */

static bool fail(struct table *table, uint64_t line, const char *reason) {
    table->fault_line = line;
    snprintf(table->reason, sizeof table->reason, "%s", reason);
    return false;
}

/* Is the row the header of a known format? *data: it has a number, so the header would be above it. */
static bool format_fits_row(const struct tablerows *walk, const char *file, bool *data) {
    struct affected_header header;
    const struct csvrow *row = &walk->row;
    header.count = 0;
    for (size_t i = 0; row->fault == CSVROW_GOOD && row->field_count > 2 && i < row->field_count; i++) {
        const struct bytes name = csvrow_field(row, i);
        if (name.size > 0 && name.data[0] >= '0' && name.data[0] <= '9') {
            *data = !walk->comment;
            return false;
        }
        affected_header_add(&header, name);
    }
    return header.count > 0 && (affected_format(&header, file) || catalogues_fit_row(row));
}

/* Starts `walk`, and moves it to a header that a layout or a known format fits. False: there is none, and `walk` has ended. */
static bool header_fitted(struct tablerows *walk, struct bytes text, bool last, const struct column_choices *choices) {
    char delimiters[] = ",;\t|";
    const size_t skipped = separator_line(text, delimiters);
    for (size_t i = 0; i < (skipped > 0 ? 1 : sizeof delimiters - 1); i++) {
        bool data = false;
        tablerows_begin(walk, text, last, delimiters[i]);
        tablerows_from(walk, skipped, skipped > 0 ? 2 : 1);
        walk->comments = true;
        for (size_t rows = 0; rows < NAMES_ROWS && tablerows_next(walk); rows += !walk->comment) {
            if ((choices && !walk->comment && layout_fits_row(choices, &walk->row)) ||
                (!data && walk->line <= HEAD_LINES && format_fits_row(walk, choices ? choices->file : NULL, &data))) {
                walk->comments = false;
                return true;
            }
        }
        tablerows_end(walk);
    }
    return false;
}

bool table_fitted(struct bytes text, bool last, const struct column_choices *choices) {
    struct tablerows walk;
    const bool fitted = header_fitted(&walk, text, last, choices);
    if (fitted) tablerows_end(&walk);
    return fitted;
}

/* Starts the row iterator `walk` on the input's first rows, and finds the table's delimiter and column names. */
static void form_find(struct table *table, struct tablerows *walk, struct table_sample sample, struct tablecells *cells,
                      const struct column_choices *choices, struct arena *arena) {
    if (sample.named || header_fitted(walk, sample.text, sample.last, choices)) {
        if (sample.named) tablerows_begin(walk, sample.text, sample.last, ',');
        table->delimiter = walk->row.delimiter;
        if ((!sample.named || tablerows_next(walk)) && walk->row.fault == CSVROW_GOOD)
            names_copy(table, &walk->row, walk->line, arena);
        table->first_at = walk->next;
        table->first_line = walk->line + walk->row.lines;
        return;
    }
    size_t skipped = separator_line(sample.text, &table->delimiter);
    struct bytes rest = bytes_of(sample.text.data + skipped, sample.text.size - skipped);
    struct split split = skipped > 0 ? split_by(rest, sample.last, table->delimiter, cells) : split_find(rest, sample.last, cells);
    table->delimiter = split.delimiter;
    tablerows_begin(walk, sample.text, sample.last, split.delimiter);
    tablerows_from(walk, skipped, skipped > 0 ? 2 : 1);
    names_find(table, walk, split.fields, cells, arena);
}

bool table_learn(struct table *table, struct table_sample sample, const struct column_choices *choices, struct arena *arena) {
    struct tablerows walk;
    struct tablecells *cells = tablecells_new();
    memset(table, 0, sizeof *table);
    if (!cells) return fail(table, 1, "out of memory");
    if (sample.text.size == 0) sample.text = bytes_of_text(""); /* no offset may be added to a null pointer */
    table->json = sample.json;
    table->own_records = sample.own_records;
    cells->sink = choices ? choices->sink : NULL;
    form_find(table, &walk, sample, cells, choices, arena);
    tablerows_from(&walk, table->first_at, table->first_line);
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        column->nested = sample.json && i >= sample.nested_from;
        column->column = column->nested ? column_of_path(column->name) : column_of_name(column->name);
    }
    for (size_t i = 0; !cells->sink && i < SAMPLE_ROWS && tablerows_next(&walk); i++) tablecells_add(cells, table, &walk.row);
    tablerows_end(&walk);
    const bool good = cells->sink || tablejudge_columns(cells, table, choices);
    tablecells_free(cells);
    return good;
}

/* True if most values of the text are alone on their lines. The text is then a list, not a table, even if some lines of code in it
   contain the delimiter. */
static bool values_stand_alone(struct bytes text, bool last, char delimiter) {
    struct tablecells *cells = tablecells_new();
    struct tablerows walk;
    size_t alone = 0, beside = 0;
    tablerows_begin(&walk, text, last, delimiter);
    for (size_t rows = 0; cells && rows < SAMPLE_ROWS && tablerows_next(&walk); rows++) {
        bool valued = false;
        for (size_t i = 0; walk.row.fault == CSVROW_GOOD && i < walk.row.field_count && !valued; i++)
            valued = tablecells_kind(cells, csvrow_field(&walk.row, i)) != OBSERVABLE_TEXT || cve_only(csvrow_field(&walk.row, i));
        *(walk.row.field_count == 1 ? &alone : &beside) += valued;
    }
    tablerows_end(&walk);
    tablecells_free(cells);
    return alone > beside;
}

/* True for "a.example,b.example,c.example": no header, and nothing but values of one kind, in one line or in many columns. */
static bool values_enumerated(const struct table *table, struct bytes text, bool last) {
    struct tablecells *cells = table->names_line == 0 ? tablecells_new() : NULL;
    struct tablerows walk;
    size_t rows = 0;
    bool same = cells != NULL;
    tablerows_begin(&walk, text, last, table->delimiter);
    for (; same && rows < SAMPLE_ROWS && tablerows_next(&walk); rows++) {
        const enum observable_kind kind = tablecells_kind(cells, csvrow_field(&walk.row, 0));
        same = walk.row.fault == CSVROW_GOOD && kind != OBSERVABLE_TEXT;
        for (size_t i = 1; same && i < walk.row.field_count; i++)
            same = csvrow_field(&walk.row, i).size == 0 || tablecells_kind(cells, csvrow_field(&walk.row, i)) == kind;
    }
    tablerows_end(&walk);
    tablecells_free(cells);
    return same && table->count > (rows == 1 ? 2 : 4);
}

bool table_likely(struct bytes text, bool last) {
    struct table *table = malloc(sizeof *table);
    struct arena arena = {0};
    bool likely = false;
    if (!table) return false;
    bool learned = table_learn(table, (struct table_sample){.text = text, .last = last}, NULL, &arena);
    /* Treat the text as a table even if its columns are ambiguous, so that the table's reader reports the ambiguity. */
    if (table->count > 1) likely = learned ? tablejudge_evident(table) : table->unclear;
    likely = likely && !prose_sentence(text) && !values_stand_alone(text, last, table->delimiter) &&
             !values_enumerated(table, text, last);
    arena_free(&arena);
    free(table);
    return likely;
}

bool table_named(struct bytes text, bool last) {
    struct tablecells *cells = tablecells_new();
    const struct split split = cells ? split_find(text, last, cells) : (struct split){0};
    tablecells_free(cells);
    return split.named && split.share >= 80 && !prose_sentence(text);
}

/* --- for messages --- */

const char *table_column_name(char out[static TABLE_NAME_BYTES], const struct table *table, size_t index) {
    if (!excerpt(out, TABLE_NAME_BYTES - EXCERPT_BYTES(0), table->columns[index].name)[0])
        snprintf(out, TABLE_NAME_BYTES, "%zu", index + 1);
    return out;
}

/* Appends the option for one column. It has the number if the name is cut or doubled, or means something to a shell. */
static void option_add(char out[static TABLE_OPTION_BYTES], const struct table *table, size_t index, const char *word) {
    const struct column_choice choice = {.name = table->columns[index].name, .column.use = COLUMN_VALUE};
    char name[TABLE_NAME_BYTES];
    size_t named = 0;
    for (size_t i = 0; i < table->count; i++) named += column_choice_names(&choice, table->columns[i].name, false);
    (void)table_column_name(name, table, index);
    if (named != 1 || !bytes_equal_text(choice.name, name) || strpbrk(name, "\"$`\\!") ||
        strspn(name, "0123456789") == strlen(name))
        snprintf(name, sizeof name, "%zu", index + 1);
    const size_t used = strlen(out);
    if (used + strlen(name) + strlen(word) + sizeof " --column \"=\"" <= TABLE_OPTION_BYTES)
        snprintf(out + used, TABLE_OPTION_BYTES - used, "%s--column \"%s=%s\"", used > 0 ? " " : "", name, word);
}

const char *table_option_alone(char out[static TABLE_OPTION_BYTES], const struct table *table, size_t index, unsigned kinds) {
    const enum tlsprint print = tlsprint_named(table->columns[index].name);
    char word[COLUMN_WORD_BYTES];
    if (kinds & KINDS_ADDRESS) kinds |= KINDS_ADDRESS;
    if (kinds & KINDS_HASH) kinds |= KINDS_HASH;
    if (kinds == KINDS_HASH && print != TLSPRINT_NONE && print != TLSPRINT_OTHER) kinds = KINDS_PRINT(print);
    out[0] = 0;
    option_add(out, table, index, column_word(word, (struct column){.use = COLUMN_VALUE, .kinds = kinds ? kinds : KINDS_ANY}));
    return out;
}

const char *table_option(char out[static TABLE_OPTION_BYTES], const struct table *table, size_t index, unsigned kinds) {
    char word[COLUMN_WORD_BYTES];
    (void)table_option_alone(out, table, index, kinds);
    /* Cells choose a column only while nothing else does. */
    for (size_t i = 0; i < table->count; i++)
        if (table->columns[i].column.use == COLUMN_VALUE && table->columns[i].by == TABLE_BY_CELLS)
            option_add(out, table, i, column_word(word, table->columns[i].column));
    return out;
}
