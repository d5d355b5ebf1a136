#include "node/formats/table/csvstatus.h"

#include "node/formats/text/encoding.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/verdict_words.h"

#include <stdio.h>

#define SHOWN_BYTES 40

void csvstatus_column(struct csvstatus *statuses, const struct table_column *column, size_t field) {
    const enum column_use use = column->column.use;
    const bool unknown = use == COLUMN_LEFT_OUT && column->by != TABLE_BY_OPERATOR;
    enum rowstatus reading = ROWSTATUS_NONE;
    char name[64];
    (void)fold(name, sizeof name, column->name, true);
    if (use == COLUMN_STATUS) reading = rowstatus_of_name(name);
    if ((use == COLUMN_MARKING && column->by != TABLE_BY_FORMAT) || (use == COLUMN_STATUS && reading == ROWSTATUS_NONE))
        reading = ROWSTATUS_WORDS;
    if (use == COLUMN_REMOVED) reading = ROWSTATUS_AGAINST;
    if (unknown && column->some_dates && !rowstatus_other_dates(name)) reading = ROWSTATUS_DATED;
    if (unknown && reading == ROWSTATUS_NONE &&
        (fold_find(name, "category") || fold_find(name, "class") || fold_find(name, "result")))
        reading = ROWSTATUS_WORDS;
    if (reading != ROWSTATUS_NONE || unknown || use == COLUMN_LABELS || use == COLUMN_DESCRIPTION || use == COLUMN_TYPE)
        statuses->columns[statuses->count++] = (struct csvstatus_column){field, reading, use};
}

static bool is_formula(const struct csvstatus_column *status, struct bytes cell) {
    return status->use == COLUMN_STATUS && cell.size > 1 && cell.data[0] == '=';
}

/* Any of a row's tags may be "false-positive". */
static bool tag_objects(struct bytes cell) {
    for (size_t at = 0, start = 0; at <= cell.size; at++) {
        if (at < cell.size && cell.data[at] != ',' && cell.data[at] != ';' && cell.data[at] != '|') continue;
        while (start < at && cell.data[start] == ' ') start++;
        if (start < at && rowstatus_objects(ROWSTATUS_NONE, bytes_of(cell.data + start, at - start))) return true;
        start = at + 1;
    }
    return false;
}

static size_t reading_objects(struct bytes cell, void *reading) { return rowstatus_objects(*(enum rowstatus *)reading, cell); }

static bool cell_objects(enum rowstatus reading, struct bytes cell) {
    SCOPED struct buf room = {0};
    return rowstatus_objects(reading, encoding_legible(&room, cell, reading_objects, &reading));
}

const struct csvstatus_column *csvstatus_objects(const struct csvstatus *statuses, const struct csvrow *row) {
    for (const struct csvstatus_column *status = statuses->columns; status < statuses->columns + statuses->count; status++) {
        const struct bytes cell = csvrow_field(row, status->field);
        if (cell.size == 0) continue;
        if (status->use == COLUMN_LABELS ? tag_objects(cell) : cell_objects(status->reading, cell)) return status;
        if (is_formula(status, cell) || (status->reading == ROWSTATUS_DATED && rowstatus_objects(ROWSTATUS_NONE, cell)))
            return status;
    }
    return NULL;
}

bool csvstatus_disowns(const struct csvstatus_column *status, struct bytes cell) {
    char words[8];
    if (is_formula(status, cell) || status->reading == ROWSTATUS_DATED) return false;
    if (status->reading == ROWSTATUS_AGAINST || status->use == COLUMN_LABELS || verdict_words_harmless(cell)) return true;
    return fold(words, sizeof words, cell, false) && strcmp(words, "fp") == 0;
}

void csvstatus_reason(char out[static TABLE_REASON_BYTES], const struct csvstatus_column *status, struct bytes cell) {
    const size_t number = status->field + 1;
    if (is_formula(status, cell))
        snprintf(out, TABLE_REASON_BYTES, "it is not known whether this row holds: open the workbook, and save it again");
    else if (status->reading == ROWSTATUS_DATED)
        snprintf(out, TABLE_REASON_BYTES,
                 ADVISED("this may say that the row was removed", "; decide with --column %zu=removed or --column %zu=none"),
                 number, number);
    else if (status->use == COLUMN_MARKING || status->use == COLUMN_LABELS) /* without the column, labels would be lost */
        snprintf(out, TABLE_REASON_BYTES, "the table says that this row is no indicator");
    else
        snprintf(out, TABLE_REASON_BYTES,
                 ADVISED("the table says that this row is no indicator", "; --column %zu=none disregards that"), number);
}

void csvstatus_held(char out[static TABLE_REASON_BYTES], const struct csvstatus_column *status, struct bytes name) {
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    snprintf(out, TABLE_REASON_BYTES,
             ADVISED("rows with a date in column %zu \"%s\", which may say that they were removed",
                     "; decide with --column %zu=removed or --column %zu=none"),
             status->field + 1, excerpt(shown, SHOWN_BYTES, name), status->field + 1, status->field + 1);
}
