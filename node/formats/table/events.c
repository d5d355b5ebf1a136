#include "node/formats/table/events.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/fold.h"

#include <stdio.h>

#define WORDS_BYTES 160

static bool called_hostile(struct bytes name) {
    const struct known *hostile = known_section("hostile");
    char folded[2][WORDS_BYTES], word[WORDS_BYTES];
    struct bytes words;
    for (int camel = 0; camel < 2; camel++) (void)fold(folded[camel], WORDS_BYTES, name, camel);
    for (const struct known_line *line = NULL; known_next(hostile, "words", &line, &words);)
        while (words.size > 0) {
            text_cut_copy(word, sizeof word, fields_split(&words, ' '));
            if (fold_find(folded[0], word) || fold_find(folded[1], word)) return true;
        }
    return false;
}

static const char RESOLUTIONS[] = "resolutions", SCANS[] = "scans";

/* What the rows record; null: nothing shows that they do. */
static const char *recorded(const struct table *table, const struct tablecells *cells) {
    static const char *const kinds[] = {RESOLUTIONS, "connections", "events"};
    struct affected_header header;
    size_t addresses = 0, dates = 0;
    header.count = 0;
    for (size_t i = 0; i < table->count; i++) {
        const struct tablecells_column *seen = &cells->columns[i];
        affected_header_add(&header, table->columns[i].nested ? bytes_of(NULL, 0) : table->columns[i].name);
        if (2 * seen->records > seen->filled && column_of_name(table->columns[i].name).use == COLUMN_TYPE) return RESOLUTIONS;
        addresses += 2 * (seen->kinds[OBSERVABLE_IPV4] + seen->kinds[OBSERVABLE_IPV6]) > seen->filled;
        dates += 2 * seen->dates > seen->filled;
    }
    for (size_t i = 0; i < countof(kinds); i++)
        if (known_fits(known_section(kinds[i]), &header, "")) return kinds[i];
    /* Scanners keep their verdicts in nested members. */
    header.count = 0;
    for (size_t i = 0; i < table->count; i++) affected_header_add(&header, table->columns[i].name);
    if (known_fits(known_section(SCANS), &header, "")) return SCANS;
    return table->names_line == 0 && addresses > 1 && dates > 0 ? "connections" : NULL;
}

/* 1 for the source's side of a connection, 2 for the destination's. */
static unsigned side_of(const struct table_column *column) {
    const struct bytes name = column->name;
    return bytes_begins_any_case(name, "src") || bytes_begins_any_case(name, "source") ? 1
           : bytes_begins_any_case(name, "dst") || bytes_begins_any_case(name, "dest") ? 2
                                                                                       : 0;
}

static bool chosen(const struct table_column *column) { return column->by == TABLE_BY_OPERATOR || column->by == TABLE_BY_LAYOUT; }

/* Is it read as values only by a guess? "value" says what it is if a column of types stands beside it. */
static bool guessed(const struct table_column *column, bool typed) {
    if (column->column.use != COLUMN_VALUE || chosen(column) || column->by == TABLE_BY_FORMAT) return false;
    return !called_hostile(column->name) && !(typed && column->column.exact && column->column.kinds == KINDS_ANY);
}

static void leave_out(struct table_column *column, const char *doubt) {
    column->column = (struct column){.use = COLUMN_LEFT_OUT};
    column->doubt = doubt;
}

static bool ask(struct table *table, const struct table_column *column, const char *what) {
    char name[TABLE_NAME_BYTES], option[TABLE_OPTION_BYTES];
    const size_t field = (size_t)(column - table->columns);
    table->unclear = true;
    if (what == SCANS) { /* to suggest a column would be to suggest blocking victims */
        snprintf(table->reason, sizeof table->reason,
                 ADVISED("the rows record scans, and scanned hosts must not be blocked",
                         ". `comity notify` tells their teams. Only if a column names attackers, block it with --column "
                         "NAME=value; `comity lint --save-layout` saves it"));
        return false;
    }
    snprintf(table->reason, sizeof table->reason,
             ADVISED("the rows record %.14s, and do not say if \"%.20s\" is hostile",
                     ". Block with --column NAME=value, as in %.56s; for victims, use `comity notify`. "
                     "`comity lint --save-layout` saves it"),
             what ? what : "nested details", table_column_name(name, table, field),
             table_option_alone(option, table, field, column->column.kinds));
    return false;
}

bool events_settle(struct table *table, const struct tablecells *cells, bool keeps) {
    struct table_column *const end = table->columns + table->count, *first = NULL;
    bool typed = false, said = false, answered = false;
    unsigned sides = 0, rest = 0;
    for (const struct table_column *column = table->columns; column < end; column++) {
        typed |= column->column.use == COLUMN_TYPE;
        answered |= column->column.use == COLUMN_TO_IDS;
        if (column->column.use == COLUMN_VALUE && chosen(column)) sides |= side_of(column);
        /* To leave one side out is an answer too. */
        const bool off = column->column.use == COLUMN_LEFT_OUT && column->by == TABLE_BY_OPERATOR;
        if (off && side_of(column) && column_of_name(column->name).use == COLUMN_VALUE) rest |= 3 & ~side_of(column);
    }
    for (struct table_column *column = table->columns; column < end; column++) {
        if (column->column.use != COLUMN_VALUE || chosen(column) || !side_of(column)) continue;
        if (sides & ~side_of(column))
            leave_out(column, "it is the other side of the connection");
        else if (rest == side_of(column) && column->by != TABLE_BY_FORMAT)
            answered = true;
    }
    if (table->fit.known || table->own_records || answered) return true;
    const char *what = recorded(table, cells);
    if (what == RESOLUTIONS) typed = false; /* there, "type" and "value" are those of the answer */
    for (struct table_column *column = table->columns; column < end; column++) {
        /* A file is nobody's victim. */
        const bool doubted = guessed(column, typed) && (what || column->nested) && (column->column.kinds & KINDS_ANY & ~KINDS_HASH);
        if (doubted && !first && cells->columns[column - table->columns].filled > 0) first = column;
        said |= column->column.use == COLUMN_VALUE && !guessed(column, typed);
    }
    table->kept = first && keeps;
    if (!first || keeps) return true;
    if (!said) return ask(table, first, what);
    for (struct table_column *column = first; column < end; column++)
        if (guessed(column, typed) && (what || column->nested) && (column->column.kinds & KINDS_ANY & ~KINDS_HASH))
            leave_out(column, "nothing says that it is hostile");
    return true;
}
