#include "node/formats/table/victims.h"

#include "node/base/fields.h"
#include "node/formats/stix/roles.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/encoding.h"

#include <stdio.h>

#define WORDS_BYTES 160
#define CELL_BYTES  80 /* a longer cell is a remark */
#define NOTIFY      "`comity notify` sends each to the team that answers for it"

static const char VICTIM_WORDS[] = "victim victims affected opfer geschädigte geschädigter betroffen betroffene victime victimes "
                                   "víctima víctimas victima vítima vítimas vittima vittime slachtoffer slachtoffers ofiara ofiary";
/* In the names of columns that may say what a row's host is. */
static const char TELLING_WORDS[] =
    "role type typ tipo kind category kategorie class classification status side tag tags label labels";

static bool has_word(const char *words, struct bytes text) {
    char folded[WORDS_BYTES], *rest;
    (void)fold(folded, sizeof folded, text, true);
    for (char *word = strtok_r(folded, " ", &rest); word; word = strtok_r(NULL, " ", &rest))
        if (fold_find(words, word)) return true;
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

static bool is_destination(const char *key) {
    return strncmp(key, "dest", 4) == 0 || strncmp(key, "dst", 3) == 0 || strcmp(key, "dip") == 0 || strcmp(key, "adip") == 0;
}

static bool has_values(const struct tablecells_column *seen) {
    unsigned count = 0;
    for (int kind = 1; kind < OBSERVABLE_TEXT; kind++) count += seen->kinds[kind];
    return count * 2 > seen->filled;
}

static void column_settle(struct table *table, size_t field, const char *key, const struct tablecells_column *seen) {
    struct table_column *column = &table->columns[field];
    const struct affected_fields *types = &table->fit.parts[AFFECTED_TYPE];
    const bool hashes = column->column.kinds != 0 && !(column->column.kinds & ~KINDS_HASH);
    bool tells = false;
    switch (table->fit.rows) {
    case AFFECTED_ALL: withhold(column); break;
    case AFFECTED_BESIDE_URL:
        if (strcmp(key, "url") != 0 && !hashes) withhold(column);
        break;
    case AFFECTED_UNLESS_HOSTILE:
        if (is_destination(key)) withhold(column);
        tells = types->count > 0 && types->list[0] == field;
        break;
    case AFFECTED_IF_SAID:
        if (has_values(seen) && column->column.use == COLUMN_LEFT_OUT && has_word(VICTIM_WORDS, column->name)) withhold(column);
        tells = !has_values(seen) && (table->names_line == 0 || roles_column(column->name) ||
                                      has_word(TELLING_WORDS, column->name) || has_word(VICTIM_WORDS, column->name));
        break;
    }
    if (tells && !(column->by == TABLE_BY_OPERATOR && column->column.use == COLUMN_LEFT_OUT)) column->tells = true;
}

void victims_settle(struct table *table, const struct tablecells *cells, const char *file) {
    struct affected_header header;
    header.count = 0;
    for (size_t i = 0; i < table->count; i++) affected_header_add(&header, table->columns[i].name);
    affected_fit(&table->fit, &header, file);
    for (size_t i = 0; i < table->count; i++) column_settle(table, i, header.keys[i], &cells->columns[i]);
}

/* --- rows --- */

/* Any of a cell's tags may be "victim". "Not affected" and "victim list" say something else. */
static bool says_victim(struct bytes cell) {
    char word[CELL_BYTES];
    for (size_t at = 0, start = 0; cell.size < CELL_BYTES && at <= cell.size; at++) {
        if (at < cell.size && cell.data[at] != ',' && cell.data[at] != ';' && cell.data[at] != '|') continue;
        const bool whole = at - start >= strlen("opfer") && fold(word, sizeof word, bytes_of(cell.data + start, at - start), false);
        start = at + 1;
        if (!whole || !word[0]) continue;
        if (strchr(word, ' ') ? strcmp(word, "infected system") == 0 || strcmp(word, "vulnerable system") == 0
                              : fold_find(VICTIM_WORDS, word) != NULL)
            return true;
    }
    return false;
}

/* The column "victim" or "is_victim" says yes. */
static bool flags_victim(const struct table_column *column, struct bytes cell) {
    char word[WORDS_BYTES];
    if (cell.size > strlen("true") || !fold(word, sizeof word, cell, false) || !word[0] ||
        !fold_find("yes true 1 y x ja oui", word))
        return false;
    return fold(word, sizeof word, column->name, true) &&
           says_victim(bytes_of_text(strncmp(word, "is ", 3) == 0 ? word + 3 : word)) && !fold_find(word, "victims");
}

static size_t reading_says_victim(struct bytes cell, void *context) {
    (void)context;
    return says_victim(cell);
}

static bool cell_says_victim(struct bytes cell) {
    struct buf room = {0};
    const bool says = says_victim(encoding_legible(&room, cell, reading_says_victim, NULL));
    buf_free(&room);
    return says;
}

size_t victims_row(const struct table *table, const struct csvrow *row) {
    for (size_t i = 0; i < table->count; i++) {
        if (!table->columns[i].tells) continue;
        const struct bytes cell = csvrow_field(row, i);
        if (table->fit.rows == AFFECTED_IF_SAID) {
            if (cell_says_victim(cell) || flags_victim(&table->columns[i], cell)) return i;
            continue;
        }
        const struct affected_said said = affected_said(&table->fit, cell);
        if (said.type && !said.hostile) return i;
    }
    return table->count;
}

/* Where a column's name is unknown, the operator has to name it to publish any row, and so says nothing about victims by that. */
bool victims_meant(const struct table *table, size_t field) {
    const struct table_column *column = &table->columns[field];
    return column->by == TABLE_BY_OPERATOR &&
           (table->fit.rows != AFFECTED_IF_SAID || column_of_name(column->name).use == COLUMN_VALUE);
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
    snprintf(out, TABLE_REASON_BYTES, ADVISED("the column \"%s\" says that this row is about a victim", ": see `comity notify`"),
             table_column_name(name, table, field));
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
             table->fit.rows == AFFECTED_ALL ? " (" : "", table->fit.rows == AFFECTED_ALL ? table->fit.source : "",
             table->fit.rows == AFFECTED_ALL ? ")" : "");
    options->refuse(options->context, &place, NULL, reason);
}
