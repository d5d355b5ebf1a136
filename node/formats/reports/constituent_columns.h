/* constituent_columns: what each column of a table of constituents holds, by its name or by the operator's word. Pure. */
#ifndef NODE_CONSTITUENT_COLUMNS_H
#define NODE_CONSTITUENT_COLUMNS_H

#include "node/formats/reports/constituent_file.h"

/* A column's role is an enum constituent_field, or one of these. */
enum {
    HOLDS_MASK = FIELD_COUNT, /* of the address in front of it */
    HOLDS_LAST,               /* the last address of a range */
    HOLDS_PERSON,             /* "contact": beside a column of e-mail addresses, it has persons' names */
    HOLDS_CLAIMS,             /* networks and AS numbers */
    /* These count only where the cell fits: "From", "To", "Security contact". */
    HOLDS_MAYBE_FIRST,
    HOLDS_MAYBE_LAST,
    HOLDS_MAYBE_CONTACT,
    HOLDS_NONE,
    HOLDS_UNKNOWN
};

/* Reads NAME=WORD. HOLDS_UNKNOWN for a wrong word. */
unsigned constituent_choice_read(const char *choice, struct bytes *name);
/* *chosen: the operator has said so. */
unsigned constituent_column_role(const struct constituent_file *file, struct bytes name, bool *chosen);

#endif
