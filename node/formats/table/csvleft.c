#include "node/formats/table/csvleft.h"

#include "node/formats/text/advice.h"

#include <ctype.h>
#include <stdio.h>

/* Dates to come in a column that nobody knows by its name may be those on which the values end: without them they stay for ever. */
static void until_note(const struct csvleft *left, const struct intake_place *place) {
    char text[INTAKE_REASON_BYTES];
    const struct table *table = left->table;
    size_t found = SIZE_MAX;
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        if (column->column.use == COLUMN_VALID_UNTIL) return;
        if (column->column.use == COLUMN_LEFT_OUT && column->by != TABLE_BY_OPERATOR && column->until_ms > left->options->now_ms)
            found = i;
    }
    if (found == SIZE_MAX) return;
    snprintf(text, sizeof text,
             ADVISED("column %zu has future dates", ": if the values are valid until then, say so with --column %zu=valid_until"),
             found + 1, found + 1);
    left->options->note(left->options->context, place, text);
}

static void victims_note(const struct csvleft *left, const struct intake_place *place) {
    char text[INTAKE_REASON_BYTES], name[TABLE_NAME_BYTES];
    const struct table *table = left->table;
    size_t first = 0, count = 0;
    for (size_t i = table->count; i-- > 0;) {
        if (!table->columns[i].victims || table->columns[i].kinds == 0) continue;
        first = i;
        count++;
    }
    if (count == 0 || table->victims) return;
    snprintf(text, sizeof text,
             ADVISED("column \"%s\"%s left out, as victims must not be blocked", "; for them, see `comity notify`"),
             table_column_name(name, table, first), count > 1 ? " and others are" : " is");
    left->options->note(left->options->context, place, text);
}

/* One remark for all columns that are not read, and one for each that might be. */
static void columns_note(const struct csvleft *left, const struct intake_place *place) {
    const struct intake_options *options = left->options;
    const struct table *table = left->table;
    char text[INTAKE_REASON_BYTES];
    size_t used = 0, count = 0;
    bool dated = false;
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        char name[TABLE_NAME_BYTES], option[TABLE_OPTION_BYTES], doubt[2 * INTAKE_REASON_BYTES];
        if (column->column.use != COLUMN_LEFT_OUT) continue;
        dated |= column->until_ms != 0;
        if (column->filled == 0 || column->by == TABLE_BY_OPERATOR || column->by == TABLE_BY_LAYOUT || column->told) continue;
        if (column->labelled || column->seen || (options->since_ms > 0 && column->until_ms != 0)) continue; /* others read it */
        (void)table_column_name(name, table, i);
        if (column->doubt) {
            snprintf(doubt, sizeof doubt, ADVISED("column \"%s\" is left out: %s", "; %s takes it"), name, column->doubt,
                     table_option(option, table, i, column->kinds));
            options->note(options->context, place, doubt);
        } else if (used + strlen(name) + 32 < sizeof text) {
            used += (size_t)snprintf(text + used, sizeof text - used, "%s\"%s\"", count++ ? ", " : "columns left out: ", name);
        } else if (count > 0) {
            snprintf(text + used, sizeof text - used, " and others");
        }
    }
    if (count > 0) options->note(options->context, place, text);
    victims_note(left, place);
    if (!table->fit.known) until_note(left, place);
    if (!dated && options->since_ms > 0) options->note(options->context, place, INTAKE_UNDATED);
}

bool csvleft_begin(struct csvleft *left, const struct intake_options *options, const struct table *table,
                   const struct intake_place *head) {
    csvleft_free(left);
    left->options = options;
    left->table = table;
    if (options->note) columns_note(left, head);
    if (options->leave_out) left->kinds = tablecells_new();
    return left->kinds || !options->leave_out;
}

void csvleft_free(struct csvleft *left) {
    tablecells_free(left->kinds);
    *left = (struct csvleft){0};
}

static bool dotted_words(struct bytes cell) {
    return isalpha(cell.data[cell.size - 1]) && memchr(cell.data, '.', cell.size) && !memchr(cell.data, ' ', cell.size);
}

void csvleft_cell(struct csvleft *left, size_t field, struct bytes cell) {
    if (!left->kinds || cell.size == 0) return;
    const struct table_column *column = field < left->table->count ? &left->table->columns[field] : NULL;
    struct csvleft_column *counts = &left->columns[column ? field : CSV_COLUMNS_MAX];
    unsigned kinds = 0;
    if (column && (column->column.use != COLUMN_LEFT_OUT || column->by == TABLE_BY_OPERATOR)) return;
    const size_t count = column && column->told ? 0 : tablecells_indicators(left->kinds, cell, &kinds);
    counts->indicators += count;
    counts->kinds |= kinds;
    counts->dotted += count == 0 && dotted_words(cell);
    counts->doubted += count == 0 && column && column->doubt && !tablecells_empty(cell);
}

static void column_end(const struct csvleft *left, size_t field, const struct intake_place *place) {
    const struct intake_options *options = left->options;
    const struct table_column *column = &left->table->columns[field];
    const struct csvleft_column *counts = &left->columns[field];
    char reason[2 * INTAKE_REASON_BYTES], name[TABLE_NAME_BYTES], option[TABLE_OPTION_BYTES];
    /* An imphash or a JARM only looks like a file's hash. */
    const bool other = !(counts->kinds & ~KINDS_HASH) && tlsprint_named(column->name) == TLSPRINT_OTHER;
    const uint64_t doubted = counts->doubted + (other && column->doubt ? counts->indicators : 0);
    if (doubted > 0) {
        snprintf(reason, sizeof reason, "cells of column %zu: %s", field + 1, column->doubt);
        options->leave_out(options->context, place, reason, doubted);
    }
    if (counts->indicators == 0 || other) return;
    /* Among names of events or files, a few end like a domain by chance. */
    if (counts->kinds == KINDS_OF(OBSERVABLE_DOMAIN) && counts->dotted > counts->indicators) return;
    snprintf(reason, sizeof reason,
             ADVISED("possible indicators in the column \"%s\", which is not read", "; if they are to be blocked, %s takes them"),
             table_column_name(name, left->table, field), table_option(option, left->table, field, counts->kinds));
    options->leave_out(options->context, place, reason, counts->indicators);
}

void csvleft_end(struct csvleft *left, const struct intake_place *place) {
    const uint64_t beyond = left->columns[CSV_COLUMNS_MAX].indicators;
    for (size_t i = 0; left->kinds && i < left->table->count; i++) column_end(left, i, place);
    if (beyond > 0)
        left->options->leave_out(left->options->context, place,
                                 "indicators in members that found no room among the 256 columns; take other members out", beyond);
    csvleft_free(left);
}
