#include "node/formats/table/catalogues.h"
#include "node/formats/table/tablejudge.h"

#include "node/formats/markings/scheme.h"
#include "node/formats/table/column_names.h"
#include "node/formats/table/csvseen.h"
#include "node/formats/table/events.h"
#include "node/formats/table/layouts.h"
#include "node/formats/table/victims.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"

#include <stdio.h>
#include <string.h>

struct judging {
    struct tablecells *cells;
    struct table *table;
};

static unsigned fitting(const struct tablecells_column *seen, unsigned kinds) {
    unsigned count = kinds == KINDS_ANY || (kinds & KINDS_CVE) ? seen->cves : 0;
    if (kinds_print(kinds)) kinds = kinds_print(kinds) == TLSPRINT_CERTIFICATE ? KINDS_HASH : KINDS_OF(OBSERVABLE_MD5);
    for (int kind = 1; kind < OBSERVABLE_TEXT; kind++)
        if (kinds_accepted(kinds) & KINDS_OF(kind)) count += seen->kinds[kind];
    return count;
}

static bool fail_two(struct table *table, size_t a, size_t b, const char *what) {
    char first[TABLE_NAME_BYTES], second[TABLE_NAME_BYTES];
    (void)table_column_name(first, table, a);
    (void)table_column_name(second, table, b);
    table->unclear = true;
    table->fault_line = table->names_line ? table->names_line : table->first_line;
    snprintf(table->reason, sizeof table->reason,
             ADVISED("the columns \"%s\" and \"%s\" could both hold %s", ": leave one out with --column \"%s=none\""), first,
             second, what, second);
    return false;
}

static void leave_out(struct table_column *column, const char *doubt) {
    column->column = (struct column){.use = COLUMN_LEFT_OUT};
    column->doubt = doubt;
}

/* Does the operator's choice mean this column, by its number ("2") or by its name? */
static bool chosen(const struct table_column *column, size_t index, const struct column_choice *choice) {
    char number[24];
    snprintf(number, sizeof number, "%zu", index + 1);
    return bytes_equal_text(choice->name, number) || column_choice_names(choice, column->name, column->nested);
}

static bool names_former(const struct column_choice *choice) {
    static const char *const names[] = {COLUMNS_FORMER};
    for (size_t i = 0; i < countof(names); i++)
        if (column_choice_names(choice, bytes_of_text(names[i]), false)) return true;
    return false;
}

static bool choices_apply(struct judging *judging, const struct column_choices *choices) {
    struct table *table = judging->table;
    for (size_t i = 0; choices && i < choices->count; i++) {
        const struct column_choice *choice = &choices->list[i];
        size_t found = 0;
        char text[TABLE_NAME_BYTES];
        for (size_t at = 0; at < table->count; at++) {
            if (!chosen(&table->columns[at], at, choice)) continue;
            table->columns[at].column = choice->column;
            table->columns[at].by = TABLE_BY_OPERATOR;
            found++;
        }
        if (found > 0 || (table->json && names_former(choice))) continue;
        table->fault_line = table->names_line ? table->names_line : 1;
        snprintf(table->reason, sizeof table->reason,
                 "--column %s: the table has no such column; name one as it does, or by its number from 1 to %zu",
                 excerpt(text, sizeof text - EXCERPT_BYTES(0), choice->name), table->count);
        return false;
    }
    return true;
}

/* A nested member that is left out by its name is not looked at again. */
static bool settled(const struct table_column *column) {
    return column->by == TABLE_BY_OPERATOR || column->by == TABLE_BY_LAYOUT || column->by == TABLE_BY_FORMAT || column->victims ||
           (column->nested && column->column.use == COLUMN_LEFT_OUT);
}

static bool free_to_judge(const struct table_column *column, enum column_use use) {
    return !settled(column) && column->column.use == use;
}

/* The first `keys` of a nested column's path, without its last one. */
static struct bytes path_front(const struct table_column *column, size_t keys) {
    size_t size = 0;
    for (size_t at = 0; at < column->name.size && keys > 0; at++) {
        if (column->name.data[at] != '.') continue;
        size = at;
        keys--;
    }
    return bytes_of(column->name.data, size);
}

/* The member that a nested column belongs to. It has up to two keys, because one may only wrap the row, as "_source" does. */
static struct bytes member_of(const struct table_column *column) { return path_front(column, 2); }

/* A row's own keys say what it is about, and its nested members add what is known around that: a host's neighbours, the reporter's
   address. So those are read only if no own key names values, and then those of one member. */
static bool nested_settle(struct judging *judging) {
    struct table *table = judging->table;
    struct table_column *const end = table->columns + table->count;
    const struct table_column *first = NULL, *rival = NULL;
    bool own = false, told = false;
    for (struct table_column *column = table->columns; column < end; column++) {
        const struct tablecells_column *seen = &judging->cells->columns[column - table->columns];
        for (const struct table_column *inner = column; !column->nested && seen->filled == 0 && inner < end; inner++)
            column->holder |= inner->nested && bytes_equal(path_front(inner, 1), column->name);
        if (column->holder && free_to_judge(column, COLUMN_VALUE)) leave_out(column, NULL);
        const bool values = column->column.use == COLUMN_VALUE && (settled(column) || fitting(seen, column->column.kinds) > 0);
        own |= !column->nested && (values || column->column.use == COLUMN_PERSON);
        told |= values && settled(column);
        if (!column->nested || !values || settled(column)) continue;
        if (first && !rival && !bytes_equal(member_of(first), member_of(column))) rival = column;
        if (!first) first = column;
    }
    if (rival && !own && !told) {
        char a[TABLE_NAME_BYTES], b[TABLE_NAME_BYTES], option[TABLE_OPTION_BYTES];
        table->unclear = true;
        snprintf(
            table->reason, sizeof table->reason,
            ADVISED("the members \"%.40s\" and \"%.40s\" could both hold the values", ": name those to take, such as with %.80s"),
            table_column_name(a, table, (size_t)(first - table->columns)),
            table_column_name(b, table, (size_t)(rival - table->columns)),
            table_option(option, table, (size_t)(first - table->columns), first->column.kinds));
        return false;
    }
    for (struct table_column *column = table->columns; column < end; column++)
        if (column->nested && !settled(column) && (own || rival || !first || !bytes_equal(member_of(first), member_of(column))))
            leave_out(column, NULL);
    return true;
}

/* Finds the table's type column, which says what kind of value each row has. It may be named like a column of values: in some
   tables the column "indicator" holds the kind of the value next to it. */
static void types_settle(struct judging *judging) {
    struct table *table = judging->table;
    size_t best = SIZE_MAX;
    unsigned most = 0;
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        if (free_to_judge(column, COLUMN_VALUE) && column->column.kinds == KINDS_ANY && seen->types * 2 > seen->filled &&
            fitting(seen, KINDS_ANY) * 2 < seen->filled)
            column->column = (struct column){.use = COLUMN_TYPE, .exact = true};
        if (column->column.use != COLUMN_TYPE) continue;
        unsigned weight = column->by == TABLE_BY_OPERATOR ? UINT32_MAX : settled(column) ? UINT32_MAX - 1 : seen->types + 1;
        /* Ignore a "type" column in which no cell names a kind of value, if it has more than two cells or names threats: it gives
           the type of something else. */
        if (!settled(column) && seen->types == 0 && (seen->filled > 2 || seen->threats > 0)) {
            leave_out(column, NULL);
        } else if (weight > most) {
            if (best != SIZE_MAX) leave_out(&table->columns[best], NULL);
            best = i;
            most = weight;
        } else {
            leave_out(column, NULL);
        }
    }
}

static bool begins(struct bytes name, const char *const *words) {
    char folded[160];
    if (!fold(folded, sizeof folded, name, true)) return false;
    for (; *words; words++)
        if (strncmp(folded, *words, strlen(*words)) == 0) return true;
    return false;
}

/* Chooses the table's column of values among columns with a generic name, such as "indicator", that implies no kind of value.
   Prefers a column whose whole name is a known one, and whose cells really are values. Fails as ambiguous if two such columns
   remain. */
static bool generics_settle(struct judging *judging) {
    struct table *table = judging->table;
    size_t first = SIZE_MAX;
    bool filled = false, exact = false;
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        if (column->column.use != COLUMN_VALUE || column->column.kinds != KINDS_ANY) continue;
        filled = filled || fitting(&judging->cells->columns[i], KINDS_ANY) > 0;
        exact = exact || column->column.exact;
    }
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        if (!free_to_judge(column, COLUMN_VALUE)) continue;
        if (column->column.kinds != KINDS_ANY) continue;
        if ((exact && !column->column.exact) || (filled && fitting(seen, KINDS_ANY) == 0))
            leave_out(column, NULL);
        else if (first == SIZE_MAX)
            first = i;
        else
            return fail_two(table, first, i, "the values");
    }
    return true;
}

/* Decides whether the columns whose names suggest indicator values really hold such values. If only one word of a column's name
   suggests it, the column is used only if enough of its cells are values of that kind. */
static void named_settle(struct judging *judging) {
    static const char *const contacts[] = {"email", "e mail", "emails", NULL};
    struct table *table = judging->table;
    bool network = false;
    size_t values = 0, prints = 0;
    unsigned others = 0; /* number of rows whose type cell names an unsupported kind of value, such as a mutex */
    for (size_t i = 0; i < table->count; i++) {
        if (table->columns[i].column.use == COLUMN_TYPE)
            others = judging->cells->columns[i].filled - judging->cells->columns[i].kinded;
        network = network || table->columns[i].column.use == COLUMN_PREFIX || table->columns[i].column.use == COLUMN_END;
        values += table->columns[i].column.use == COLUMN_VALUE;
        prints += kinds_print(table->columns[i].column.kinds) != TLSPRINT_NONE;
    }
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        char folded[16];
        if (!free_to_judge(column, COLUMN_VALUE)) continue;
        unsigned fits = fitting(seen, column->column.kinds);
        if (!column->column.exact && fits * 2 + (column->column.kinds == KINDS_ANY ? others : 0) < seen->filled)
            leave_out(column, fits > 0 ? "few of its cells hold such values" : NULL);
        else if (!network && fold(folded, sizeof folded, column->name, false) && strncmp(folded, "start", 5) == 0)
            leave_out(column, "a range of addresses needs its end, or the length of its network, beside it");
        else if (values > 1 && column->column.kinds == KINDS_OF(OBSERVABLE_EMAIL) && seen->filled > 0 && seen->alone == 0 &&
                 begins(column->name, contacts))
            leave_out(column, "e-mail addresses beside each value are often contacts");
        else if (values > prints && kinds_print(column->column.kinds) == TLSPRINT_CERTIFICATE && seen->alone == 0)
            leave_out(column, "a certificate beside each value may be an innocent signer's or host's");
    }
}

/* Beside other values, CVE numbers only say how those were used. They are the values of a catalogue, which begins with them, and
   whose links are references. */
static void cves_settle(struct judging *judging) {
    struct table *table = judging->table;
    const struct tablecells_column *seen = judging->cells->columns;
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        if (table->fit.known || column->victims || column->column.use == COLUMN_VALUE || column->column.use == COLUMN_PERSON)
            return;
        if (free_to_judge(column, COLUMN_LEFT_OUT) && fitting(&seen[i], KINDS_ANY & ~KINDS_OF(OBSERVABLE_URL)) * 2 > seen[i].filled)
            return;
    }
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        if (seen[i].numbers + seen[i].dates >= seen[i].filled || column->by == TABLE_BY_OPERATOR) continue;
        if (seen[i].cves * 5 < seen[i].filled * 4 || settled(column)) return;
        column->column = (struct column){.use = COLUMN_VALUE, .kinds = KINDS_CVE};
        column->by = TABLE_BY_CELLS;
    }
}

/* These names mean something only beside CVE numbers. "yes" under "exploited" is no date, and stays left out. */
static void flaws_settle(struct judging *judging) {
    struct table *table = judging->table;
    bool flaws = false;
    for (size_t i = 0; i < table->count; i++) flaws |= table->columns[i].column.kinds == KINDS_CVE;
    for (size_t i = 0; flaws && i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        char folded[32];
        if (!free_to_judge(column, COLUMN_LEFT_OUT) || !fold(folded, sizeof folded, column->name, true)) continue;
        const bool fix = fold_among("fix", folded);
        if (!fix && !(fold_among("exploited|exploited since", folded) && seen->dates * 2 > seen->filled)) continue;
        column->column = column->meant = (struct column){.use = fix ? COLUMN_FIX : COLUMN_EXPLOITED, .exact = true};
        column->by = TABLE_BY_NAME;
    }
}

/* If no column's name says that it holds values, chooses by the cells: the first column of hosts or URLs, and the first column of
   each kind of hash. */
static void cells_settle(struct judging *judging) {
    struct table *table = judging->table;
    unsigned taken = 0;
    for (size_t i = 0; i < table->count; i++)
        if (table->columns[i].column.use == COLUMN_VALUE) return;
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        unsigned kinds = 0;
        if (!free_to_judge(column, COLUMN_LEFT_OUT)) continue;
        if (table->names_line == 0 && seen->kinded > 0 && seen->notes == 0 && seen->types == seen->filled) {
            column->column = (struct column){.use = COLUMN_TYPE};
            column->by = TABLE_BY_CELLS;
            continue;
        }
        if (seen->filled == 0 || fitting(seen, KINDS_ANY) * 5 < seen->filled * 4) continue;
        if (tlsprint_named(column->name)) {
            column->doubt = "its name says that these are no hashes of files";
            continue;
        }
        for (int kind = 1; kind < OBSERVABLE_TEXT; kind++)
            if (seen->kinds[kind] > 0) kinds |= KINDS_OF(kind);
        if (kinds == 0) continue; /* only CVE numbers */
        if (kinds & ~KINDS_HASH) kinds |= KINDS_ANY & ~KINDS_HASH;
        if (kinds & taken) {
            column->doubt = "another column holds such values, too";
            continue;
        }
        taken |= kinds;
        column->column = (struct column){.use = COLUMN_VALUE, .kinds = kinds & ~KINDS_HASH ? KINDS_ANY : kinds};
        column->by = TABLE_BY_CELLS;
    }
}

/* Beside a column of hosts, a column of paths says which page is meant. The host alone would block the whole site. */
static void paths_settle(struct judging *judging) {
    struct table *table = judging->table;
    struct table_column *path = NULL;
    bool hosts = false;
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        const bool values = free_to_judge(column, COLUMN_VALUE), rooted = seen->rooted * 2 > seen->filled;
        const bool urls = column_of_name(column->name).kinds == KINDS_OF(OBSERVABLE_URL);
        const bool named = column_names_path(column->name) && seen->local * 2 <= seen->filled;
        if (column->column.use == COLUMN_PATH || (values && urls && fitting(seen, KINDS_OF(OBSERVABLE_URL)) > seen->rooted)) return;
        if ((values || free_to_judge(column, COLUMN_LEFT_OUT)) && (named || (rooted && (urls || column->name.size == 0))))
            path = path ? path : column;
        else
            hosts = hosts || (values && fitting(seen, KINDS_ADDRESS | KINDS_OF(OBSERVABLE_DOMAIN)) > 0);
    }
    if (!hosts || !path) return;
    path->column = (struct column){.use = COLUMN_PATH};
    path->doubt = NULL;
}

/* --- columns about people --- */

static bool bare_name(const struct table_column *column) {
    char folded[32];
    return free_to_judge(column, COLUMN_LEFT_OUT) && fold_scripts(folded, sizeof folded, column->name, false) && folded[0] &&
           !strchr(folded, ' ') && fold_find("name names nom nombre nome naam ονομα име имя الاسم اسم", folded);
}

/* A column holds identifiers if its name says so and some cells fit, or if most cells show it. Returns a bit for each field that
   the table has. */
static unsigned identifiers_settle(struct judging *judging) {
    unsigned fields = 0;
    for (size_t i = 0; i < judging->table->count; i++) {
        struct table_column *column = &judging->table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        const bool identifiers =
            free_to_judge(column, COLUMN_PERSON) && person_field_identifier(column->column.field) != IDENTIFIER_NONE;
        /* A column named like an identifier, such as "mobile" or "dash" (the currency), means something else if no cell has a
           digit, and is left out. */
        if (identifiers && seen->filled > 0 && seen->promised == 0 && seen->digits == 0) leave_out(column, NULL);
        const bool open = free_to_judge(column, COLUMN_LEFT_OUT) || (free_to_judge(column, COLUMN_VALUE) && !column->column.exact);
        for (enum identifier_kind kind = IDENTIFIER_PHONE; open && kind < IDENTIFIER_KIND_COUNT; kind++) {
            if (seen->filled == 0 || seen->evident[kind] * 5 < seen->filled * 4) continue;
            /* cells that look like VINs, or telephone numbers that are plain numbers, could be any other number */
            if (kind == IDENTIFIER_VIN || (kind == IDENTIFIER_PHONE && seen->numbers > 0)) continue;
            column->column = (struct column){.use = COLUMN_PERSON, .field = (enum person_field)kind};
            column->by = TABLE_BY_CELLS;
            column->doubt = NULL;
        }
        if (column->column.use == COLUMN_PERSON) fields |= 1u << column->column.field;
    }
    return fields;
}

/* Decides which columns describe persons. A column called "Name" is a person's name only if the table also has a personal field
   other than an alias or a wallet, which malware has too. In a table without names, only the columns of identifiers are used. */
static void persons_settle(struct judging *judging) {
    const unsigned parts = 1u << PERSON_FIRST_NAME | 1u << PERSON_LAST_NAME, names = parts | 1u << PERSON_FULL_NAME;
    struct table *table = judging->table;
    unsigned fields = identifiers_settle(judging);
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        if (!bare_name(column) || !(fields & ~(1u << PERSON_ALIAS | 1u << IDENTIFIER_WALLET)) || (fields >> PERSON_FULL_NAME & 1))
            continue;
        const unsigned has = fields & parts;
        const enum person_field field = has == 0 || has == parts       ? PERSON_FULL_NAME
                                        : has >> PERSON_FIRST_NAME & 1 ? PERSON_LAST_NAME
                                                                       : PERSON_FIRST_NAME;
        column->column = (struct column){.use = COLUMN_PERSON, .field = field};
        fields |= 1u << field;
    }
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++)
        if (column->column.use == COLUMN_PERSON && !(fields & names) &&
            person_field_identifier(column->column.field) == IDENTIFIER_NONE)
            leave_out(column, NULL);
}

/* --- the other columns --- */

/* A column with cells such as "TLP:RED" holds labels, whatever its name is. */
static void labels_settle(struct judging *judging) {
    for (size_t i = 0; i < judging->table->count; i++) {
        struct table_column *column = &judging->table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        bool remarks = free_to_judge(column, COLUMN_DESCRIPTION) && seen->labels * 2 >= seen->filled;
        const bool unread = column->column.use == COLUMN_LEFT_OUT && column->by != TABLE_BY_OPERATOR && !column->nested;
        if (seen->labels == 0 || !(remarks || unread)) continue;
        column->column = (struct column){.use = COLUMN_MARKING};
        column->by = TABLE_BY_CELLS;
    }
}

/* Without a column of a usual name for it, the expiry is in one whose name has such words, and whose cells are dates. */
static void expiry_settle(struct judging *judging) {
    struct table *table = judging->table;
    struct table_column *empty = NULL;
    bool found = false;
    for (size_t i = 0; i < table->count; i++)
        if (table->columns[i].column.use == COLUMN_VALID_UNTIL) return;
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &judging->cells->columns[i];
        if (!free_to_judge(column, COLUMN_LEFT_OUT) || !column_names_expiry(column->name)) continue;
        if (seen->filled == 0 && !column->holder) empty = column;
        if (seen->dates == 0) continue;
        column->column = (struct column){.use = COLUMN_VALID_UNTIL};
        found = true;
    }
    if (empty && !found) empty->column = (struct column){.use = COLUMN_VALID_UNTIL};
}

/* Checks that no two columns have a meaning that only one may have. A second column of descriptions, labels or ids is ignored;
   other duplicates are an error. */
static bool singles_settle(struct judging *judging) {
    struct table *table = judging->table;
    size_t seen[COLUMN_USE_COUNT];
    memset(seen, 0xff, sizeof seen);
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        enum column_use use = column->column.use;
        if (free_to_judge(column, COLUMN_ID) && judging->cells->columns[i].ids == 0) {
            leave_out(column, NULL);
            use = COLUMN_LEFT_OUT;
        }
        if (use == COLUMN_LEFT_OUT || use == COLUMN_VALUE || use == COLUMN_MARKING || use == COLUMN_STATUS ||
            use == COLUMN_PERSON || use == COLUMN_REMOVED)
            continue;
        if (seen[use] == SIZE_MAX) {
            seen[use] = i;
        } else if (use == COLUMN_DESCRIPTION || use == COLUMN_LABELS || use == COLUMN_ID) {
            leave_out(column, NULL);
        } else {
            return fail_two(table, seen[use], i, column_text(column->column));
        }
    }
    return true;
}

static void dates_settle(struct judging *judging, const struct column_choices *choices) {
    struct table *table = judging->table;
    /* A register dates every entry, and has a second date for those that were struck off. */
    const struct tablecells *cells = judging->cells;
    bool dated = false;
    for (size_t i = 0; i < table->count; i++)
        dated = dated || (!table->columns[i].nested && cells->rows > 0 && cells->columns[i].dates >= cells->rows);
    for (size_t i = 0; dated && !table->fit.known && i < table->count; i++)
        table->columns[i].some_dates =
            cells->columns[i].dates == cells->columns[i].filled && cells->columns[i].filled < cells->rows;
    if (table->layout) table->dates = table->layout->dates;
    if (choices && choices->dates != DATE_ORDER_UNKNOWN) table->dates = choices->dates;
    if (table->dates != DATE_ORDER_UNKNOWN) return;
    for (size_t i = 0; i < table->count; i++) {
        const unsigned *orders = judging->cells->columns[i].orders;
        if (table->columns[i].column.use != COLUMN_VALID_UNTIL && table->columns[i].column.field != PERSON_BORN) continue;
        if (orders[DATE_DAY_FIRST] > 0 && orders[DATE_MONTH_FIRST] == 0) table->dates = DATE_DAY_FIRST;
        if (orders[DATE_MONTH_FIRST] > 0 && orders[DATE_DAY_FIRST] == 0) table->dates = DATE_MONTH_FIRST;
    }
}

/* True if the input could be either a list of URLs that contain the delimiter ("http://a.example/x,5") or a table with a column of
   URLs. It is clearly a table only if the cells after the URLs could not be the end of a URL. */
static bool delimiter_unclear(const struct judging *judging, const struct column_choices *choices) {
    struct table *table = judging->table;
    size_t url = 0, numbers = 0;
    if (table->names_line > 0 || table->delimiter == '\t' || table->layout || (choices && choices->count > 0)) return false;
    while (url < table->count && judging->cells->columns[url].kinds[OBSERVABLE_URL] == 0) url++;
    if (url + 1 >= table->count) return false;
    for (size_t i = url + 1; i < table->count; i++) {
        const struct tablecells_column *seen = &judging->cells->columns[i];
        if (seen->blanks + seen->dates + fitting(seen, KINDS_ANY) > 0) return false;
        numbers += seen->numbers == seen->filled;
    }
    if (numbers > 1) return false;
    table->unclear = true;
    table->fault_line = table->first_line;
    snprintf(table->reason, sizeof table->reason,
             ADVISED("these could be URLs with \"%c\" in them, or a table with URLs in it",
                     "; say which with --format list or --column %zu=url"),
             table->delimiter, url + 1);
    return true;
}

/* Writes the error that no column of values was found, by name or by cells. If at least half of some column's cells are values,
   marks the input as an ambiguous table, for which the operator must choose the columns. */
static bool fail_none(struct judging *judging) {
    struct table *table = judging->table;
    table->fault_line = table->names_line ? table->names_line : table->first_line;
    for (size_t i = 0; i < table->count; i++) {
        const struct tablecells_column *seen = &judging->cells->columns[i];
        if (table->columns[i].by == TABLE_BY_OPERATOR || seen->filled == 0 || fitting(seen, KINDS_ANY) * 2 < seen->filled) continue;
        table->unclear = true;
        if (table->json && !tlsprint_named(table->columns[i].name) && fitting(seen, KINDS_ANY) * 5 >= seen->filled * 4) {
            char name[TABLE_NAME_BYTES], option[TABLE_OPTION_BYTES];
            snprintf(table->reason, sizeof table->reason,
                     ADVISED("the member \"%s\" has indicators, but its name does not say that they are to be blocked",
                             "; %.90s takes them"),
                     table_column_name(name, table, i), table_option(option, table, i, table->columns[i].kinds));
            return false;
        }
        if (seen->cves == seen->filled) {
            snprintf(table->reason, sizeof table->reason,
                     ADVISED("only column %zu has values, which are CVE numbers", "; --column %zu=cve takes them"), i + 1, i + 1);
            return false;
        }
        if (tlsprint_named(table->columns[i].name)) {
            snprintf(table->reason, sizeof table->reason,
                     ADVISED("column %zu holds fingerprints, and no hashes of files",
                             ": say which with --column %zu=ja3, ja3s, ja4 or x509, or publish them as STIX or in a MISP event"),
                     i + 1, i + 1);
            return false;
        }
        snprintf(table->reason, sizeof table->reason,
                 ADVISED("only %u of the first %u cells of column %zu are values that can be published",
                         "; if it holds the values, say so with --column %zu=value; if this is no table, with --format list"),
                 fitting(seen, KINDS_ANY), seen->filled, i + 1, i + 1);
        return false;
    }
    snprintf(table->reason, sizeof table->reason,
             ADVISED("no column of the table holds values that can be published",
                     "; say which one does, such as with --column \"%s=value\" (or =name, =phone ... for people)"),
             table->names_line ? "NAME" : "1");
    return false;
}

static bool all_settle(struct judging *judging, const struct column_choices *choices) {
    if (!layout_apply(judging->table, choices) || !choices_apply(judging, choices)) return false;
    catalogues_settle(judging->table);
    if (!judging->table->own_records) victims_settle(judging->table, judging->cells, choices ? choices->file : NULL);
    if (!nested_settle(judging)) return false;
    types_settle(judging);
    persons_settle(judging);
    if (!generics_settle(judging)) return false;
    named_settle(judging);
    cves_settle(judging);
    flaws_settle(judging);
    /* JSON names its members, so the look of one counts only if the operator has said that these are the rows. */
    if (!judging->table->json || (choices && choices->rows.size > 0)) cells_settle(judging);
    paths_settle(judging);
    if (!events_settle(judging->table, judging->cells, choices && choices->kept)) return false;
    labels_settle(judging);
    expiry_settle(judging);
    if (!singles_settle(judging)) return false;
    dates_settle(judging, choices);
    return !delimiter_unclear(judging, choices);
}

bool tablejudge_columns(struct tablecells *cells, struct table *table, const struct column_choices *choices) {
    struct judging judging = {cells, table};
    bool values = false;
    table->fault_line = table->names_line ? table->names_line : table->first_line;
    const bool settles = all_settle(&judging, choices);
    for (size_t i = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        const struct tablecells_column *seen = &cells->columns[i];
        column->filled = seen->filled;
        table->victims |= column->victims;
        column->fitting = column->column.use == COLUMN_VALUE ? fitting(seen, column->column.kinds) : seen->filled;
        /* Markings that only its cells show are found again each time. */
        const bool found = column->column.use == COLUMN_MARKING && column->by == TABLE_BY_CELLS;
        column->meant = found ? (struct column){.use = COLUMN_LEFT_OUT} : column->column;
        for (int kind = 1; kind < OBSERVABLE_TEXT; kind++) column->kinds |= seen->kinds[kind] > 0 ? KINDS_OF(kind) : 0;
        values = values || column->column.use == COLUMN_VALUE || column->column.use == COLUMN_PERSON;
        const enum scheme_name scheme = column->nested ? scheme_name_of(column->name) : SCHEME_NAME_NONE;
        column->labelled = column->nested && (seen->labels > 0 || scheme == SCHEME_NAME_TLP || scheme == SCHEME_NAME_PAP);
        if (column->nested) continue;
        column->until_ms = seen->dates == seen->filled ? seen->latest_ms : 0;
        column->words = seen->digits == 0 && seen->kinds[OBSERVABLE_TEXT] == seen->filled;
        column->emails = seen->kinds[OBSERVABLE_EMAIL] * 2 > seen->filled;
        table->texts = table->texts || (column->column.use != COLUMN_VALUE && seen->numbers < seen->filled);
    }
    table->victims = (table->victims || table->fit.known) && !values;
    csvseen_settle(table, cells);
    return settles && (values || table->victims || fail_none(&judging));
}

bool tablejudge_evident(const struct table *table) {
    for (size_t i = 0; i < table->count; i++)
        if ((table->columns[i].column.use == COLUMN_VALUE || table->columns[i].column.use == COLUMN_PERSON) &&
            (table->columns[i].by == TABLE_BY_NAME || table->columns[i].by == TABLE_BY_FORMAT))
            return true;
    return table->victims || table->texts || table->delimiter != '\t';
}
