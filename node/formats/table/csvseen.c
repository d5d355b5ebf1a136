#include "node/formats/table/csvseen.h"

#include "node/formats/text/date_cells.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/zone_words.h"

static bool is_free(const struct table_column *column) {
    return column->column.use == COLUMN_LEFT_OUT && column->by != TABLE_BY_OPERATOR && !column->nested;
}

static bool names_sighting(struct bytes name, const char *which) {
    char folded[32];
    return fold(folded, sizeof folded, name, true) && fold_find(folded, which) &&
           (fold_find(folded, "seen") || fold_find(folded, "observed"));
}

static bool names_an_end(struct bytes name) { return names_sighting(name, "first") || names_sighting(name, "last"); }

/* Beside "first seen", such a column may tell that the value was still in use later. */
static bool names_later_day(struct bytes name) {
    static const char *const words[] = {"last", "updated", "modified", "reported", "added"};
    char folded[32];
    const bool whole = fold(folded, sizeof folded, name, true);
    for (size_t i = 0; whole && i < countof(words); i++)
        if (strstr(folded, words[i])) return true;
    return false;
}

/* An indicator is as old as the latest of its row's dates. */
static void ages_settle(struct table *table, const struct tablecells *cells) {
    bool first = false;
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        column->seen = is_free(column) && cells->columns[i].dates > 0 && names_an_end(column->name);
        first |= column->seen && names_sighting(column->name, "first");
    }
    for (size_t i = 0; first && i < table->count; i++) {
        const bool dated = cells->columns[i].dates > 0 || cells->columns[i].filled == 0;
        table->columns[i].seen |= dated && is_free(&table->columns[i]) && names_later_day(table->columns[i].name);
    }
}

void csvseen_settle(struct table *table, const struct tablecells *cells) {
    const struct affected_fields *others = &table->fit.parts[AFFECTED_SEEN];
    bool observes = false, found = false;
    for (size_t i = 0; i < table->count; i++) observes |= table->columns[i].column.use == COLUMN_TO_IDS;
    for (struct table_column *column = table->columns; observes && column < table->columns + table->count; column++) {
        column->seen = is_free(column) && names_an_end(column->name);
        found |= column->seen && column->filled > 0;
    }
    for (size_t i = 0; observes && !found && i < others->count; i++) {
        struct table_column *column = &table->columns[others->list[i]];
        found = column->seen = is_free(column) && cells->columns[others->list[i]].dates > 0;
    }
    if (!observes) ages_settle(table, cells);
    for (size_t i = 0; i < table->count && table->dates == DATE_ORDER_UNKNOWN; i++) {
        const unsigned *orders = cells->columns[i].orders;
        if (table->columns[i].seen && (orders[DATE_DAY_FIRST] > 0) != (orders[DATE_MONTH_FIRST] > 0))
            table->dates = orders[DATE_DAY_FIRST] > 0 ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    }
}

size_t csvseen_read(const struct table *table, const struct csvrow *row, struct generate_source *source) {
    for (size_t i = 0; i < table->count; i++) {
        const struct bytes cell = csvrow_field(row, i);
        if (!table->columns[i].seen || tablecells_empty(cell)) continue;
        const bool ends = names_an_end(table->columns[i].name);
        if (!source->told && !ends && !names_later_day(table->columns[i].name)) continue;
        const struct affected_fields *clocks = &table->fit.parts[AFFECTED_CLOCK];
        const size_t clock = clocks->count > 0 && !ends ? clocks->list[0] : i;
        const struct bytes time =
            clock != i && !tablecells_empty(csvrow_field(row, clock)) ? csvrow_field(row, clock) : bytes_of(NULL, 0);
        struct zone zone = zone_words_heading(table->columns[i].name);
        struct date_told told;
        bool joined;
        if (!zone.known && time.size > 0) zone = zone_words_heading(table->columns[clock].name);
        if (date_cells_read(&told, &joined, cell, time, table->dates, &zone) != DATE_GOOD) {
            if (source->told) return joined ? clock : i;
            /* An indicator needs no date. One that cannot be read may be the latest, so the others do not count either. */
            source->first_seen_ms = source->last_seen_ms = 0;
            break;
        }
        const uint64_t ms = told.ms;
        if (source->first_seen_ms == 0 || ms < source->first_seen_ms) source->first_seen_ms = ms;
        if (ms > source->last_seen_ms) source->last_seen_ms = ms;
    }
    return table->count;
}
