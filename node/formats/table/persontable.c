#include "node/formats/table/persontable.h"

#include "node/formats/stix/roles.h"
#include "node/formats/table/survey.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/advice.h"

#include <stdio.h>

#define SHOWN_BYTES 40
#define YOUTH_MS    (14 * 365 * 86400000ull) /* dates that are all older than this may be dates of birth */

/* --- the columns --- */

static bool named(const struct table *table) {
    for (size_t i = 0; i < table->count; i++)
        if (table->columns[i].column.use == COLUMN_PERSON && person_field_names(table->columns[i].column.field)) return true;
    return false;
}

static size_t columns_of(const struct table *table, enum column_use use) {
    size_t count = 0;
    for (size_t i = 0; i < table->count; i++) count += table->columns[i].column.use == use;
    return count;
}

/* A person's e-mail address belongs in the record. As an indicator it would be blocked. */
static void records_settle(struct table *table, const struct intake_options *options, const struct intake_place *place) {
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        if (!column->emails || column->by == TABLE_BY_OPERATOR) continue;
        if (column->by == TABLE_BY_LAYOUT && column->column.use == COLUMN_LEFT_OUT) continue;
        if (column->column.use != COLUMN_VALUE && column->column.use != COLUMN_LEFT_OUT) continue;
        column->column = (struct column){.use = COLUMN_PERSON, .field = PERSON_EMAIL};
        column->meant = column->column;
        column->doubt = NULL;
    }
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        if (column->column.use != COLUMN_VALID_UNTIL || columns_of(table, COLUMN_VALUE) > 0) continue;
        column->column = (struct column){.use = COLUMN_LEFT_OUT};
        column->doubt = ADVISED("a person's record has no end of validity", "; --retain-until says how long it is kept");
        column->told = true;
        if (options->note) options->note(options->context, place, column->doubt);
    }
}

/* Without their role, a witness, a victim and a minor would lose their protection. */
static void roles_settle(struct table *table) {
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        bool only;
        if (column->column.use != COLUMN_LEFT_OUT || column->by == TABLE_BY_OPERATOR || column->nested) continue;
        if (!roles_column(column->name) && !(roles_of_words(column->name, &only) && only)) continue;
        column->column = (struct column){.use = COLUMN_PERSON, .field = PERSON_ROLE};
        column->doubt = NULL;
    }
}

/* Leaves out the columns about people, and lists their names in `text`. A wallet stays if it is what the table is about. */
static void impersonal_settle(struct table *table, char *text, size_t room) {
    const bool alone = columns_of(table, COLUMN_VALUE) == 0 && !named(table);
    for (size_t i = 0, used = 0; i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        char name[EXCERPT_BYTES(SHOWN_BYTES)];
        if (column->column.use != COLUMN_PERSON) continue;
        if (person_field_identifier(column->column.field) == IDENTIFIER_WALLET && (alone || column->by == TABLE_BY_OPERATOR))
            continue;
        if (!excerpt(name, SHOWN_BYTES, column->name)[0]) snprintf(name, sizeof name, "%zu", i + 1);
        if (used + strlen(name) + sizeof ", \"\", ..." < room)
            used += (size_t)snprintf(text + used, room - used, "%s\"%s\"", used > 0 ? ", " : "", name);
        else
            snprintf(text + used, room - used, ", ...");
        column->column = (struct column){.use = COLUMN_LEFT_OUT};
        column->doubt = FOR_SHELL("about people: published only with --personal", "about people: published only as personal data");
        column->told = true;
    }
}

/* Identifiers, dates of birth and a column of words that nobody knows: that column has the names, and the persons would be lost. */
static bool names_lost(struct table *table, const struct intake_options *options, const struct intake_place *place) {
    size_t words = SIZE_MAX;
    bool born = false;
    for (size_t i = table->count; i-- > 0;) {
        const struct table_column *column = &table->columns[i];
        if (column->column.use != COLUMN_LEFT_OUT || column->by == TABLE_BY_OPERATOR || column->filled == 0) continue;
        const struct column known = column_of_name(column->name);
        born = born || known.field == PERSON_BORN || (column->until_ms > 0 && column->until_ms + YOUTH_MS < options->now_ms);
        if (column->words && known.use == COLUMN_LEFT_OUT) words = i;
    }
    if (!born || words == SIZE_MAX || columns_of(table, COLUMN_PERSON) == 0) return false;
    table->fault_line = place->line;
    snprintf(table->reason, sizeof table->reason,
             ADVISED("the table seems to list persons, but no column is known to hold their names",
                     ": say --column %zu=name (or =last_name, =first_name), or --column %zu=none if it holds none"),
             words + 1, words + 1);
    return true;
}

bool persontable_settle(struct table *table, const struct intake_options *options, const struct intake_place *place) {
    char names[TABLE_REASON_BYTES / 2] = "";
    const bool persons = named(table);
    bool emails = false;
    if (intake_personal(options) && persons) records_settle(table, options, place);
    if (intake_personal(options) && persons) roles_settle(table);
    if (intake_personal(options)) return persons || !names_lost(table, options, place);
    impersonal_settle(table, names, sizeof names);
    if (!names[0]) return true;
    for (size_t i = 0; i < table->count; i++) emails |= table->columns[i].emails && table->columns[i].column.use == COLUMN_VALUE;
    snprintf(table->reason, sizeof table->reason,
             FOR_SHELL("columns about people are published only with --personal: %s%s",
                       "columns about people are published only as personal data: %s%s"),
             names, persons && emails ? "; without it, the e-mail addresses become indicators" : "");
    table->fault_line = place->line;
    if (columns_of(table, COLUMN_VALUE) + columns_of(table, COLUMN_PERSON) == 0) return false;
    if (options->note) options->note(options->context, place, table->reason);
    return true;
}

/* --- a row --- */

/* Takes the next of a cell's values. A comma separates only values that never contain one. */
static struct bytes part_next(struct bytes *cell, enum person_field field) {
    const bool code = person_field_identifier(field) != IDENTIFIER_NONE || field == PERSON_EMAIL || field == PERSON_NATIONALITY;
    const char *separators = code ? ";|\n," : field == PERSON_ALIAS || field == PERSON_BORN ? ";|\n" : "";
    size_t size = 0;
    for (; size < cell->size && (cell->data[size] == 0 || !strchr(separators, cell->data[size])); size++)
        if (code && cell->data[size] == '/' && size + 2 < cell->size &&
            (cell->data[size + 1] == '+' || cell->data[size + 2] == '+'))
            break;
    const struct bytes part = blanks_off(bytes_of(cell->data, size));
    size += size < cell->size;
    *cell = bytes_of(cell->data + size, cell->size - size);
    return part;
}

/* "Na" and "Nan" are names, although other columns say "nothing" with them. */
static bool nothing(struct bytes cell, enum person_field field) {
    return tablecells_empty(cell) &&
           !(person_field_names(field) && cell.size >= 2 && cell.size <= 3 && cell.data[0] == 'N' && cell.data[1] >= 'a');
}

/* A column of roles has them in its cells, or has one as its name and says yes. Any other cell that is only roles counts too. */
static unsigned cell_roles(const struct table_column *column, struct bytes cell) {
    char folded[16];
    bool only;
    const bool of_roles = column->column.use == COLUMN_PERSON && column->column.field == PERSON_ROLE;
    if (!of_roles && (column->column.use == COLUMN_PERSON || column->by == TABLE_BY_OPERATOR)) return 0;
    const unsigned roles = roles_of_words(cell, &only);
    if (!of_roles) return only ? roles : 0;
    const bool yes = fold_scripts(folded, sizeof folded, cell, false) && folded[0] &&
                     fold_find("yes y x 1 true ja oui sí si sim tak ναι да так نعم", folded);
    return yes ? roles_of_words(column->name, &only) : roles;
}

enum err persontable_row(struct generate *generate, struct csvsource *reader, const struct csvrow *row,
                         const struct generate_source *source, struct intake_place place, bool *any) {
    const struct table *table = reader->table;
    struct person_record record;
    unsigned roles = 0;
    record.count = 0;
    for (size_t i = 0; i < table->count; i++) {
        const enum person_field field = table->columns[i].column.field;
        struct bytes cell = csvrow_field(row, i);
        roles |= cell_roles(&table->columns[i], cell);
        if (table->columns[i].column.use != COLUMN_PERSON || field == PERSON_ROLE || nothing(cell, field)) continue;
        if (person_field_identifier(field) != IDENTIFIER_WALLET) survey_person(reader->options, &place, bytes_of(NULL, 0));
        for (*any = true; cell.size > 0;) {
            const struct bytes part = part_next(&cell, field);
            const char *fault = person_record_add(&record, field, part, table->dates, &reader->arena);
            if (!fault && field == PERSON_BORN) fault = person_record_unborn(&record, reader->options->now_ms);
            if (!fault) continue;
            /* Half a record could be taken for another person, so the row waits until it is corrected. */
            (void)csvsource_refuse(reader, i, part, fault);
            reader->options->refuse(reader->options->context, &place, NULL, reader->reason);
            return OK;
        }
    }
    const char *fault = record.count > 0 ? person_record_roles(&record, roles) : NULL;
    if (fault) reader->options->refuse(reader->options->context, &place, NULL, fault);
    return record.count > 0 && !fault ? generate_person(generate, source, &record, place) : OK;
}

enum person_field persontable_field(const struct csvsource *reader, const struct csvrow *row, struct bytes cell) {
    struct identifier identifier;
    const int type = reader->fields[COLUMN_TYPE];
    const enum person_field declared = type < 0 ? PERSON_FIELD_NONE : person_field_of(csvrow_field(row, (size_t)type));
    if (person_field_identifier(declared) != IDENTIFIER_NONE || declared == PERSON_FULL_NAME) return declared;
    const bool typed = type >= 0 && csvrow_field(row, (size_t)type).size > 0;
    return !typed && identifier_evident(&identifier, cell) ? (enum person_field)identifier.kind : PERSON_FIELD_NONE;
}
