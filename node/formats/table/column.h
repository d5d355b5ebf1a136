/* column: the meaning of a table column, from its name or from the operator's choice. deploy/manual/PUBLISH.md documents the names.
   Pure. */
#ifndef NODE_COLUMN_H
#define NODE_COLUMN_H

#include "node/formats/text/date.h"
#include "node/formats/table/kindwords.h"

enum column_use {
    COLUMN_LEFT_OUT,
    COLUMN_VALUE,
    COLUMN_TYPE,   /* the kind of the row's values */
    COLUMN_PREFIX, /* the prefix length or mask for the address in another column */
    COLUMN_END,    /* the last address of a range that starts in another column */
    COLUMN_MARKING,
    COLUMN_VALID_UNTIL,
    COLUMN_DESCRIPTION,
    COLUMN_LABELS,
    COLUMN_CONFIDENCE,
    COLUMN_TO_IDS,
    COLUMN_ACTION, /* what to do with the value, such as "Block" or "Allowed" */
    COLUMN_STATUS, /* whether the row still applies, such as "revoked" or "active" (rowstatus.h) */
    COLUMN_ID,     /* the id of the object that had the value, as `comity export csv` writes it */
    COLUMN_USE_COUNT
};

struct column {
    enum column_use use;
    unsigned kinds; /* the kinds of value that a COLUMN_VALUE may hold, as bits; with several, each value's form decides */
    bool exact;     /* the whole name has this meaning; otherwise only some words do, and the cells must agree */
};

/* Finds a column's meaning from its name, in any case and spelling. */
struct column column_of_name(struct bytes name);

/* Parses an operator's word for a column ("sha256", "valid_until", "none"). False if the word is unknown. */
bool column_of_word(struct bytes word, struct column *out);
extern const char column_words[]; /* all valid words, for error messages */

/* Describes a column for people: "SHA-256 hashes", "description". */
const char *column_text(struct column column);

/* The operator's choice for a column of a table. */
struct column_choice {
    struct bytes name; /* the column's name in any case, or its number counted from 1 */
    struct column column;
};
#define COLUMN_CHOICES_MAX 64
struct column_choices {
    struct column_choice list[COLUMN_CHOICES_MAX];
    size_t count;
    enum date_order dates;
};

#endif
