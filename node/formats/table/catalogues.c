#include "node/formats/table/catalogues.h"

#include "node/formats/text/fold.h"

#include <string.h>

#define NEEDED 3 /* the first columns of a catalogue, which tell it from other tables */

/* From the schemas of cisagov/kev-data and enisaeu/CNW. CISA's dueDate is a deadline for its agencies, and no expiry. */
static const struct catalogue_column {
    const char *name; /* in lower case, without blanks */
    enum column_use use;
} CATALOGUES[][5] = {
    {{"cveid", COLUMN_VALUE},
     {"dateadded", COLUMN_EXPLOITED},
     {"vendorproject", COLUMN_LEFT_OUT},
     {"requiredaction", COLUMN_FIX},
     {"shortdescription", COLUMN_DESCRIPTION}},
    {{"cveid", COLUMN_VALUE},
     {"datereported", COLUMN_EXPLOITED},
     {"euvdid", COLUMN_LEFT_OUT},
     {"patchedsince", COLUMN_FIX},
     {"shortdescription", COLUMN_DESCRIPTION}},
};

static bool is_named(struct bytes heading, const char *name) {
    char folded[64];
    size_t size = 0;
    if (!fold(folded, sizeof folded, heading, false)) return false;
    for (const char *at = folded; *at; at++)
        if (*at != ' ') folded[size++] = *at;
    return size == strlen(name) && memcmp(folded, name, size) == 0;
}

static bool fits(const struct table *table, const struct catalogue_column *catalogue) {
    for (size_t i = 0; i < NEEDED; i++) {
        size_t at = 0;
        while (at < table->count && !is_named(table->columns[at].name, catalogue[i].name)) at++;
        if (at == table->count) return false;
    }
    return true;
}

bool catalogues_fit_row(const struct csvrow *row) {
    for (size_t which = 0; row->fault == CSVROW_GOOD && which < countof(CATALOGUES); which++) {
        unsigned found = 0;
        for (size_t at = 0; at < row->field_count; at++)
            for (size_t i = 0; i < NEEDED; i++) found |= (unsigned)is_named(csvrow_field(row, at), CATALOGUES[which][i].name) << i;
        if (found == (1u << NEEDED) - 1) return true;
    }
    return false;
}

void catalogues_settle(struct table *table) {
    size_t which = 0;
    while (which < countof(CATALOGUES) && !fits(table, CATALOGUES[which])) which++;
    for (size_t i = 0; which < countof(CATALOGUES) && i < table->count; i++) {
        struct table_column *column = &table->columns[i];
        enum column_use use = COLUMN_LEFT_OUT;
        /* Somebody may have added a label or a status to a copy. */
        const bool restricts = column->column.exact && column_restricts(column->column.use);
        for (size_t k = 0; k < countof(*CATALOGUES); k++)
            if (is_named(column->name, CATALOGUES[which][k].name)) use = CATALOGUES[which][k].use;
        if (column->by == TABLE_BY_OPERATOR || column->by == TABLE_BY_LAYOUT || (restricts && use == COLUMN_LEFT_OUT)) continue;
        column->column = column->meant = (struct column){.use = use, .kinds = use == COLUMN_VALUE ? KINDS_CVE : 0, .exact = true};
        /* Its other columns have references and deadlines, of which the operator needs no hint. */
        column->by = use == COLUMN_LEFT_OUT ? TABLE_BY_OPERATOR : TABLE_BY_FORMAT;
    }
}
