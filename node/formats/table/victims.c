#include "node/formats/table/victims.h"

#include "node/base/fields.h"
#include "node/formats/stix/roles.h"
#include "node/formats/table/layouts.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/fold.h"

#include <stdio.h>

#define WORDS_BYTES 160
#define NOTIFY      "`comity notify` sends each to the team that answers for it"

/* In the names of columns that may say what a row's host is. */
static const char TELLING_WORDS[] =
    "role type typ tipo kind category kategorie class classification status side tag tags label labels";

/* Has the text one of these words, or one for victims? */
static bool has_word(const char *words, struct bytes text) {
    char folded[WORDS_BYTES], *rest;
    (void)fold(folded, sizeof folded, text, true);
    for (char *word = strtok_r(folded, " ", &rest); word; word = strtok_r(NULL, " ", &rest))
        if (judgement_victim(word) || fold_find(words, word)) return true;
    return false;
}

/* --- columns --- */

static bool publishes(const struct table_column *column) {
    return column->column.use == COLUMN_VALUE || column->column.use == COLUMN_PERSON;
}

static bool chosen(const struct table_column *column) { return column->by == TABLE_BY_OPERATOR || column->by == TABLE_BY_LAYOUT; }

/* Nothing takes the column later, and no hint suggests it. */
static void withhold(struct table_column *column) {
    if (chosen(column) && publishes(column)) return;
    if (!publishes(column) && column->column.use != COLUMN_LEFT_OUT) return;
    column->column = (struct column){.use = COLUMN_LEFT_OUT};
    column->victims = column->told = true;
}

static bool has_values(const struct tablecells_column *seen) {
    unsigned count = 0;
    for (int kind = 1; kind < OBSERVABLE_TEXT; kind++) count += seen->kinds[kind];
    return count * 2 > seen->filled;
}

static bool disregarded(const struct table_column *column) {
    return column->by == TABLE_BY_OPERATOR && column->column.use == COLUMN_LEFT_OUT;
}

static void column_settle(struct table *table, struct table_column *column, const struct tablecells_column *seen) {
    if (has_values(seen) && column->column.use == COLUMN_LEFT_OUT && has_word("", column->name)) withhold(column);
    column->tells = !has_values(seen) && !disregarded(column) &&
                    (table->names_line == 0 || roles_column(column->name) || has_word(TELLING_WORDS, column->name));
}

/* The format's markings and types hold under a layout too. */
static void format_settle(struct table *table, const struct affected_header *header) {
    const struct affected_fields *types = &table->fit.parts[AFFECTED_TYPE];
    const bool blocks = types->count > 0 || table->fit.hostile.size > 0;
    struct affected_walk walk = {0};
    struct column kind;
    size_t field;
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        if (chosen(column) || (column_restricts(column->column.use) && !column->nested)) continue;
        column->column = (struct column){.use = COLUMN_LEFT_OUT};
        column->by = TABLE_BY_FORMAT;
    }
    for (unsigned rank = 0; affected_next(&table->fit, header, &walk, &field) && column_of_word(walk.word, &kind); rank++) {
        struct table_column *column = &table->columns[field];
        if (column->by == TABLE_BY_OPERATOR || (chosen(column) && kind.use != COLUMN_MARKING)) continue;
        if (kind.use == COLUMN_VALUE && !blocks) continue;
        column->column = kind;
        column->by = TABLE_BY_FORMAT;
        column->rank = rank;
    }
    for (size_t i = 0; i < table->count; i++)
        if (table->columns[i].by == TABLE_BY_FORMAT && table->columns[i].column.use == COLUMN_LEFT_OUT)
            table->columns[i].told = true;
    for (size_t i = 0; i < types->count; i++) table->columns[types->list[i]].tells = true;
}

void victims_settle(struct table *table, const struct tablecells *cells, const char *file) {
    struct affected_header header;
    header.count = 0;
    for (size_t i = 0; i < table->count; i++) affected_header_add(&header, table->columns[i].name);
    affected_fit(&table->fit, &header, file);
    if (table->fit.known) format_settle(table, &header);
    for (size_t i = 0; i < table->count; i++) {
        if (!table->fit.known) column_settle(table, &table->columns[i], &cells->columns[i]);
        if (table->layout && table->layout->victims) withhold(&table->columns[i]);
    }
    for (size_t i = 0; i < table->fit.void_count; i++) table->columns[table->fit.voids[i].fields[0]].tells = true;
}

/* --- rows --- */

/* Only a clear word counts in a column that is merely unknown. */
static void column_add(struct rowjudge *judge, const struct table_column *column, size_t field) {
    const enum judgement_field named = rowjudge_field_of(column->name);
    const enum column_use use = column->column.use;
    if (use == COLUMN_STATUS) rowjudge_add(judge, field, named == JUDGEMENT_TEXT ? JUDGEMENT_STATUS : named);
    if (use == COLUMN_MARKING && column->by != TABLE_BY_FORMAT) rowjudge_add(judge, field, JUDGEMENT_STATUS);
    if (use == COLUMN_REMOVED) rowjudge_add(judge, field, JUDGEMENT_IS_HARMLESS);
    if (use == COLUMN_ACTION) rowjudge_add(judge, field, JUDGEMENT_ACTION);
    if (use == COLUMN_LABELS) rowjudge_add(judge, field, JUDGEMENT_TAGS);
    if (use == COLUMN_DESCRIPTION || use == COLUMN_TYPE || use == COLUMN_LEFT_OUT)
        rowjudge_add(judge, field, use == COLUMN_LEFT_OUT && named == JUDGEMENT_STATUS ? named : JUDGEMENT_TEXT);
}

void victims_judge(struct rowjudge *judge, const struct table *table) {
    char name[WORDS_BYTES];
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        judge->disregarded[i] = disregarded(column);
        if (judge->disregarded[i]) continue;
        column_add(judge, column, i);
        if (!column->tells || table->fit.known) continue;
        rowjudge_add(judge, i, JUDGEMENT_ROLE);
        (void)fold(name, sizeof name, column->name, true);
        if (judgement_victim(name + (strncmp(name, "is ", 3) == 0 ? 3 : 0)) && !fold_find(name, "victims"))
            rowjudge_add(judge, i, JUDGEMENT_IS_VICTIM);
    }
}

static bool filled_of(const struct table *table, const struct csvrow *row, unsigned kinds) {
    for (size_t i = 0; i < table->count; i++)
        if ((table->columns[i].column.kinds & kinds) && !tablecells_empty(csvrow_field(row, i))) return true;
    return false;
}

unsigned victims_hostile(const struct table *table, const struct csvrow *row, struct bytes hostile) {
    unsigned kinds = hostile.size > 0 ? 0 : KINDS_ANY;
    while (hostile.size > 0) {
        struct column column = {0};
        for (struct bytes words = fields_split(&hostile, ','); words.size > 0 && !filled_of(table, row, column.kinds);)
            (void)column_of_word(fields_split(&words, '|'), &column);
        kinds |= column.kinds;
    }
    return kinds;
}

bool victims_spares(const struct table *table, const struct csvrow *row, size_t field, unsigned hostile) {
    const struct table_column *column = &table->columns[field];
    /* A layout says which columns have values, and the row's type still says which of them to block. */
    if (!table->fit.known || column->by == TABLE_BY_OPERATOR) return false;
    if (!(column->column.kinds & hostile)) return true;
    for (size_t i = 0; column->by == TABLE_BY_FORMAT && i < table->count; i++) {
        const struct table_column *other = &table->columns[i];
        if (other->column.kinds == column->column.kinds && (other->by != TABLE_BY_FORMAT || other->rank < column->rank) &&
            !tablecells_empty(csvrow_field(row, i)))
            return true;
    }
    return false;
}

/* Where a column's name is unknown, the operator has to name it to publish any row, and so says nothing about victims by that. */
bool victims_meant(const struct table *table, size_t field) {
    const struct table_column *column = &table->columns[field];
    return column->by == TABLE_BY_OPERATOR && (table->fit.known || column_of_name(column->name).use == COLUMN_VALUE);
}

/* --- what the operator hears --- */

static const char *sound(void) { return ADVISED("rows about victims, which must not be blocked", "; " NOTIFY); }

struct intake_place victims_place(struct intake_place place) {
    place.sound = sound();
    place.retracted = true;
    return place;
}

bool victims_placed(const struct intake_place *place) { return place->sound == sound(); }

void victims_reason(char out[static TABLE_REASON_BYTES], const struct table *table, size_t field) {
    char name[TABLE_NAME_BYTES];
    snprintf(out, TABLE_REASON_BYTES, ADVISED("the column \"%s\" %s", ": see `comity notify`"),
             table_column_name(name, table, field),
             table->fit.known ? "has no type that is known to be an attacker's" : "says that this row is about a victim");
}

void victims_leave_out(const struct table *table, const struct intake_options *options, struct intake_place place, bool first) {
    char reason[INTAKE_REASON_BYTES];
    place = victims_place(place);
    if (!first && options->leave_out) options->leave_out(options->context, &place, place.sound, 1);
    if (!first) return;
    place.index = 0;
    snprintf(reason, sizeof reason,
             ADVISED("this is a report about victims%s%s%s, so none of its rows is published",
                     ": " NOTIFY ". If a column has attackers, --column NAME=value takes it"),
             table->fit.known ? " (" : "", table->fit.known ? table->fit.source : "", table->fit.known ? ")" : "");
    options->refuse(options->context, &place, NULL, reason);
}
