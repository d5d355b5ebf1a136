#include "node/formats/reports/findings_file.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/formats/reports/finding_cells.h"
#include "node/formats/row_reader.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/encoding.h"

#include <stdio.h>
#include <stdlib.h>

#define PLANS 64 /* JSON's rows differ in their members, but few sets of them recur */

struct known_plan {
    struct buf names; /* each with its size */
    struct cells_plan plan;
    size_t marking; /* the column with a known format's own markings; CSV_COLUMNS_MAX: none */
    const struct table_layout *layout;
};

struct file {
    struct cells_reader reader;
    struct row_reader rows;
    struct findings_options options; /* with a layout's order of dates */
    struct column_choices choices;
    struct known_plan *plans[PLANS], *table; /* `table`: of the last row that had all columns of its table */
    struct buf names;
};

/* --- names --- */

/* What --column, the named layout or the usual names make of a column. */
static size_t word_of(const struct file *file, struct bytes name) {
    const struct table_layout *layout = file->choices.layout;
    struct bytes chosen;
    for (size_t i = 0; i < file->options.column_count; i++) {
        const size_t word = cells_choice_read(file->options.columns[i], &chosen);
        if (column_choice_names(&(struct column_choice){.name = chosen}, name, false)) return word;
    }
    for (size_t i = 0; layout && i < layout->count; i++)
        if (column_choice_names(&(struct column_choice){.name = bytes_of_text(layout->columns[i].key)}, name, false))
            return layout->columns[i].word;
    const size_t part = affected_part_of(NULL, name);
    return part < AFFECTED_PARTS ? part : AFFECTED_NO_WORD;
}

static bool is_host(size_t word) { return (word >= AFFECTED_ADDRESS && word <= AFFECTED_ACCOUNT) || word == AFFECTED_SITE; }
static bool on_knows(void *file, struct bytes name) { return word_of(file, name) != AFFECTED_NO_WORD; }
static bool on_subject(void *file, struct bytes name) { return is_host(word_of(file, name)); }

/* A row that is taken for the header would be lost, and its cells would go to other members as the names of their columns. So if
   the host's column is given by its number, a header needs a usual name there, and no line above it. */
static bool header_doubted(const struct file *file, const struct table_row *row) {
    for (size_t i = 0; row->whole && i < file->options.column_count; i++) {
        struct bytes name;
        uint64_t number;
        if (!is_host(cells_choice_read(file->options.columns[i], &name)) || !fields_number(&number, name, row->count) ||
            number == 0)
            continue;
        name = row->names[number - 1];
        if (name.size > 0 && (row->titles > 0 || !is_host(affected_part_of(NULL, name)))) return true;
    }
    return false;
}

/* --- plans --- */

static void layout_put(const struct file *file, const struct known_plan *known, const struct table_row *row) {
    const struct cells_plan *plan = &known->plan;
    size_t words[CSV_COLUMNS_MAX];
    for (size_t i = 0; i < plan->count; i++) {
        const struct cells_column *column = &plan->columns[i];
        words[i] = column->use == CELLS_KEPT || (column->use == CELLS_SECRET && column->listed) ? AFFECTED_SEND : AFFECTED_NONE;
    }
    for (size_t part = AFFECTED_PARTS; part-- > 0;)
        for (size_t i = 0; i < plan->fit.parts[part].count; i++) {
            const size_t field = plan->fit.parts[part].list[i];
            if (part != AFFECTED_SEEN || words[field] != AFFECTED_CLOCK) words[field] = part;
        }
    layout_words_print(file->options.layout, &file->choices, known->layout, row->names, words, plan->count);
}

static enum err plan_make(struct file *file, struct known_plan *known, const struct table_row *row) {
    struct cells_plan *plan = &known->plan;
    struct affected_walk walk = {0};
    char reason[TABLE_REASON_BYTES];
    size_t field;
    file->choices.file = file->reader.file = row->file;
    if (!layout_words(&file->choices, row->names, row->count, row->whole, &known->layout, file->reader.words, reason))
        return row_sink_fail(&file->rows, &row->place, reason);
    if (cells_plan_make(plan, &file->reader, row->names, row->count, row->whole) != OK) return ERR_MEMORY;
    if (header_doubted(file, row))
        snprintf(plan->fault, sizeof plan->fault, "%s",
                 ADVISED("the line above could be a header, a title or a row",
                         ": give the table a header, and say --column with its names"));
    for (known->marking = CSV_COLUMNS_MAX; affected_next(&plan->fit, &file->reader.header, &walk, &field);)
        if (bytes_equal_text(walk.word, "marking")) known->marking = field;
    if (known->marking < plan->count) plan->columns[known->marking].scheme = SCHEME_NAME_TLP;
    if (plan->fault[0] || file->reader.summary->source) return OK;
    file->reader.summary->layout = known->layout;
    if (file->options.layout && file->options.layout->size == 0) layout_put(file, known, row);
    return OK;
}

static enum err plan_find(struct file *file, const struct table_row *row, struct known_plan **out) {
    uint32_t hash = 0;
    buf_clear(&file->names);
    buf_put_u8(&file->names, row->whole);
    for (const struct bytes *name = row->names; name < row->names + row->count; name++) {
        buf_put_u32(&file->names, (uint32_t)name->size);
        buf_put(&file->names, *name);
        hash = (hash + (uint32_t)name->size + (name->size > 0 ? name->data[name->size - 1] << 8 : 0)) * 2654435761u;
    }
    buf_put_text(&file->names, row->file ? row->file : "");
    struct known_plan **known = row->whole ? &file->table : &file->plans[(hash >> 16) % PLANS];
    if (!*known) *known = calloc(1, sizeof **known);
    if (!*known || file->names.failed) return ERR_MEMORY;
    *out = *known;
    if (!row->first && bytes_equal(bytes_of_buf(&(*known)->names), bytes_of_buf(&file->names))) return OK;
    buf_clear(&(*known)->names);
    buf_put(&(*known)->names, bytes_of_buf(&file->names));
    return plan_make(file, *known, row);
}

/* --- rows --- */

static bool is_ascii(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] >= 0x80) return false;
    return true;
}

/* Is all that goes out of the row UTF-8? */
static bool decoded(const struct cells_plan *plan, const struct table_row *row) {
    for (size_t i = 0; i < plan->count; i++) {
        const enum cells_use use = plan->columns[i].use;
        if (use != CELLS_KEPT && use != CELLS_TAXONOMY) continue;
        if (!pack_utf8_valid(row->cells[i]) || (row->undecoded && !is_ascii(row->names[i]))) return false;
    }
    return true;
}

/* A sheet that is no report is skipped as one row, because it may be a cover. */
static enum err table_refuse(struct file *file, const struct cells_plan *plan, const struct table_row *row) {
    if (row->place.sheet == 0) return row_sink_fail(&file->rows, &row->place, row->undecoded ? ENCODING_REFUSAL : plan->fault);
    if (row->first) cells_skip(&file->reader, &row->place, plan->fault);
    for (size_t i = 0; i < row->count; i++) (void)textlabel_read(&file->reader.summary->label, row->cells[i]);
    return OK;
}

static enum err on_row(void *context, const struct table_row *row) {
    struct file *file = context;
    struct known_plan *known;
    struct bytes cells[CSV_COLUMNS_MAX];
    enum err err = plan_find(file, row, &known);
    if (err != OK) return err;
    const struct cells_plan *plan = &known->plan;
    const struct affected_fields *accounts = &plan->fit.parts[AFFECTED_ACCOUNT];
    if (row->whole && plan->fault[0]) return table_refuse(file, plan, row);
    if (!decoded(plan, row)) return row_sink_fail(&file->rows, &row->place, ENCODING_REFUSAL);
    file->options.dates = file->choices.dates == DATE_ORDER_UNKNOWN && known->layout ? known->layout->dates : file->choices.dates;
    for (size_t i = 0; i < row->count; i++)
        cells[i] = i == known->marking ? affected_label(&plan->fit, row->cells[i]) : row->cells[i];
    /* JSON may have a list of accounts, each of which is its owner's business. */
    struct bytes rest = !row->whole && accounts->count > 0 ? cells[accounts->list[0]] : bytes_of(NULL, 0);
    const bool several = rest.size > 0 && memchr(rest.data, '@', rest.size) && !memchr(rest.data, ':', rest.size);
    do {
        if (several) cells[accounts->list[0]] = blanks_off(fields_split(&rest, ','));
        err = cells_row(&file->reader, plan, cells, &row->place);
    } while (err == OK && several && rest.size > 0);
    return err;
}

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    cells_skip(&((struct file *)context)->reader, place, reason);
}

static void plan_free(struct known_plan *known) {
    if (!known) return;
    buf_free(&known->names);
    arena_free(&known->plan.names);
    free(known);
}

enum err findings_file_read(const struct findings_options *options, struct intake_input input, struct findings_summary *summary) {
    struct file *file = calloc(1, sizeof *file);
    *summary = (struct findings_summary){0};
    if (!file) return ERR_MEMORY;
    file->options = *options;
    if (options->choices) file->choices = *options->choices;
    file->choices.file = options->file;
    file->choices.dates = options->dates;
    file->reader.options = &file->options;
    file->reader.summary = summary;
    file->rows = (struct row_reader){
        .choices = &file->choices, .context = file, .knows = on_knows, .subject = on_subject, .row = on_row, .skip = on_skip};
    const bool sound = cells_options_check(&file->reader);
    const enum err err = sound ? row_reader_read(&file->rows, input) : ERR_SYNTAX;
    textlabel_merge(&summary->label, &file->rows.label);
    if (sound && err == ERR_SYNTAX) {
        snprintf(summary->reason, sizeof summary->reason, "%s", file->rows.reason);
        summary->place = file->rows.place;
    }
    for (size_t i = 0; i < PLANS; i++) plan_free(file->plans[i]);
    plan_free(file->table);
    buf_free(&file->names);
    arena_free(&file->reader.arena);
    free(file);
    return err;
}
