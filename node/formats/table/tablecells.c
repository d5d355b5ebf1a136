#include "node/formats/table/tablecells.h"

#include "node/formats/text/fold.h"
#include "node/formats/values/reading.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/values/stixid.h"
#include "node/formats/values/cve.h"

#include <stdlib.h>
#include <string.h>

struct tablecells *tablecells_new(void) {
    return calloc(1, sizeof(struct tablecells));
}

void tablecells_free(struct tablecells *cells) {
    if (cells) arena_free(&cells->arena);
    free(cells);
}

enum observable_kind tablecells_kind(struct tablecells *cells, struct bytes cell) {
    struct reading *readings = cells->readings;
    const char *reason;
    arena_reset(&cells->arena);
    if (reading_value(readings, OBSERVABLE_TEXT, READING_PUBLISH, cell, &cells->arena, &reason) == OK)
        return readings->value.kind == OBSERVABLE_TEXT ? OBSERVABLE_MD5 : readings->value.kind;
    /* A cell with several e-mail addresses or hashes has the kind of its first one. A cell with several hosts gets no kind, because
       it may be a whole row that was split at the wrong delimiter. */
    const size_t count = reading_several(readings, READING_NETWORKS_MAX, READING_PUBLISH, cell, &cells->arena);
    unsigned kinds = 0;
    for (size_t i = 0; i < count; i++) kinds |= KINDS_OF(readings[i].value.kind);
    return kinds == KINDS_OF(OBSERVABLE_EMAIL) || (kinds && !(kinds & ~KINDS_HASH)) ? readings->value.kind : OBSERVABLE_TEXT;
}

size_t tablecells_indicators(struct tablecells *cells, struct bytes cell, unsigned *kinds) {
    struct reading *readings = cells->readings;
    const char *reason;
    size_t count = 0, colons = 0;
    bool dotted = false;
    *kinds = 0;
    /* Most cells are words, numbers or times, which have neither a hash's length nor the marks of any other value. */
    for (size_t i = 0; i < cell.size && !dotted; i++) {
        colons += cell.data[i] == ':';
        dotted = cell.data[i] == '.' || cell.data[i] == '[' || (i > 0 && cell.data[i] == ':' && cell.data[i - 1] == ':');
    }
    if (!dotted && colons < 5 && cell.size < 32) return 0;
    arena_reset(&cells->arena);
    const size_t found = reading_value(readings, OBSERVABLE_TEXT, READING_PUBLISH, cell, &cells->arena, &reason) == OK
                             ? 1
                             : reading_several(readings, READING_NETWORKS_MAX, READING_PUBLISH, cell, &cells->arena);
    for (const struct reading *reading = readings; reading < readings + found; reading++) {
        if (reading->value.kind == OBSERVABLE_DOMAIN && !reading_top_known(reading->value.value)) continue;
        *kinds |= KINDS_OF(reading->value.kind == OBSERVABLE_TEXT ? OBSERVABLE_MD5 : reading->value.kind);
        count++;
    }
    return count;
}

bool tablecells_empty(struct bytes cell) {
    static const char *const nothing[] = {"", "n a", "na", "none", "null", "nil", "nan", "unknown", "disabled", "not available"};
    char folded[16];
    if (cell.size == 0) return true;
    uint8_t first = cell.data[0] | 0x20;
    bool word = first >= 'a' && first <= 'z';
    if (cell.size >= sizeof folded || (word && first != 'n' && first != 'u' && first != 'd')) return false;
    if (first >= '0' && first <= '9') return false;
    if (!fold(folded, sizeof folded, cell, false)) return false;
    for (size_t i = 0; i < countof(nothing); i++)
        if (strcmp(folded, nothing[i]) == 0) return true;
    return false;
}

static bool numeric(struct bytes cell) {
    for (size_t i = 0; i < cell.size; i++)
        if ((cell.data[i] < '0' || cell.data[i] > '9') && cell.data[i] != '.') return false;
    return true;
}

static bool label(struct bytes cell) {
    struct marks marks = {0};
    enum tlp tlp = TLP_NONE;
    return scheme_tag(cell, &marks, &tlp) == SCHEME_GOOD && (tlp != TLP_NONE || marks.pap != PAP_NONE);
}

static bool record_type(struct bytes cell) {
    char word[sizeof "cname "];
    return cell.size < sizeof word && fold(word, sizeof word, cell, false) && word[0] &&
           fold_find("a aaaa cname ns mx ptr soa srv txt", word);
}

static void identifier_add(struct tablecells_column *seen, struct column column, struct bytes cell) {
    struct identifier identifier;
    const enum identifier_kind kind = column.use == COLUMN_PERSON ? person_field_identifier(column.field) : IDENTIFIER_NONE;
    size_t size = 0;
    while (size < cell.size && (cell.data[size] == 0 || !strchr(";|,\n", cell.data[size]))) size++;
    for (size_t i = 0; i < size; i++)
        if (cell.data[i] >= '0' && cell.data[i] <= '9') {
            seen->digits++;
            break;
        }
    cell.size = size; /* only the first of the cell's several values is examined */
    if (identifier_evident(&identifier, cell)) seen->evident[identifier.kind]++;
    seen->promised += kind != IDENTIFIER_NONE && !identifier_read(&identifier, kind, cell);
}

static void cell_add(struct tablecells *cells, struct tablecells_column *seen, struct column column, struct bytes cell) {
    const enum column_use use = column.use;
    unsigned kinds;
    seen->filled++;
    enum observable_kind kind = tablecells_kind(cells, cell);
    /* If the column's name says that it holds values, accept a cell with several values of any kind, hosts included. */
    if (kind == OBSERVABLE_TEXT && use == COLUMN_VALUE &&
        reading_several(cells->readings, READING_NETWORKS_MAX, READING_PUBLISH, cell, &cells->arena) > 0)
        kind = cells->readings->value.kind;
    seen->kinds[kind]++;
    seen->cves += cve_only(cell);
    if (kind == OBSERVABLE_TEXT || use == COLUMN_PERSON) identifier_add(seen, column, cell);
    uint64_t moment = 0;
    seen->numbers += numeric(cell);
    seen->dates += date_parse(&moment, cell, DATE_ORDER_UNKNOWN) != DATE_NONE;
    if (moment > seen->latest_ms) seen->latest_ms = moment;
    seen->records += record_type(cell);
    seen->rooted += cell.data[0] == '/';
    seen->local += memchr(cell.data, '\\', cell.size) != NULL;
    size_t blanks = 0;
    for (size_t i = 0; i < cell.size; i++) blanks += cell.data[i] == ' ';
    seen->blanks += blanks > 0;
    seen->notes += blanks >= 3;
    enum kindwords_said said = kindwords_type(cell, &kinds);
    seen->types +=
        said == KINDWORDS_KINDS || said == KINDWORDS_OTHER || person_field_identifier(person_field_of(cell)) != IDENTIFIER_NONE;
    seen->kinded += said == KINDWORDS_KINDS;
    seen->threats += said == KINDWORDS_THREAT;
    seen->ids += stixid_type(cell).size > 0;
    seen->labels += label(cell);
    if (use == COLUMN_VALID_UNTIL || use == COLUMN_LEFT_OUT || column.field == PERSON_BORN) seen->orders[date_order_of(cell)]++;
}

void tablecells_add(struct tablecells *cells, const struct table *table, const struct csvrow *row) {
    size_t values = 0, at = 0;
    if (row->fault != CSVROW_GOOD) return;
    cells->rows += row->field_count >= table->count;
    for (size_t i = 0; i < row->field_count && i < table->count; i++) {
        struct bytes cell = csvrow_field(row, i);
        if (tablecells_empty(cell)) continue;
        cell_add(cells, &cells->columns[i], table->columns[i].column, cell);
        if (table->columns[i].column.use == COLUMN_VALUE) {
            values++;
            at = i;
        }
    }
    if (values == 1) cells->columns[at].alone++;
}
