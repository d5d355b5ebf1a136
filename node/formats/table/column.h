/* column: the meaning of a table column, from its name or from the operator's choice. deploy/manual/PUBLISH.md documents the names.
   Pure. */
#ifndef NODE_COLUMN_H
#define NODE_COLUMN_H

#include "node/formats/text/date.h"
#include "node/formats/table/kindwords.h"
#include "node/formats/text/person_field.h"

enum column_use {
    COLUMN_LEFT_OUT,
    COLUMN_VALUE,
    COLUMN_TYPE,   /* the column says which kind of value each row has, such as "domain" */
    COLUMN_PREFIX, /* the prefix length or mask for the address in another column */
    COLUMN_END,    /* the last address of a range that starts in another column */
    COLUMN_PATH,   /* the path of a page on the host in another column */
    COLUMN_MARKING,
    COLUMN_VALID_UNTIL,
    COLUMN_DESCRIPTION,
    COLUMN_LABELS,
    COLUMN_CONFIDENCE,
    COLUMN_TO_IDS,
    COLUMN_ACTION,  /* what to do with the value, such as "Block" or "Allowed" */
    COLUMN_STATUS,  /* whether the row still applies, such as "revoked" or "active" (judgement.h) */
    COLUMN_REMOVED, /* any entry in it but "no", such as a date, says that the row no longer applies */
    /* a column with the id of the STIX object from which the row's value was exported, as `comity export csv` writes it */
    COLUMN_ID,
    COLUMN_EXPLOITED, /* since when the row's vulnerability is exploited */
    COLUMN_FIX,       /* what to do about it */
    COLUMN_PERSON,    /* a name, an identifier or another field of a person (persontable.h) */
    COLUMN_USE_COUNT
};

struct column {
    enum column_use use;
    /* for a column of values (COLUMN_VALUE): the kinds that it may hold, as bits; if there are several, each cell's form decides
       its kind */
    unsigned kinds;
    /* the column's meaning was recognised from its whole name; if false, only from some words of the name, and the meaning is
       accepted only if the cells fit it */
    bool exact;
    enum person_field field; /* for COLUMN_PERSON */
};

/* Such a column may hold a row back or narrow it, but adds nothing to what is published. So it counts even if a layout or a known
   format does not name it. */
static inline bool column_restricts(enum column_use use) {
    return use == COLUMN_MARKING || use == COLUMN_STATUS || use == COLUMN_TO_IDS || use == COLUMN_ACTION ||
           use == COLUMN_VALID_UNTIL;
}

/* Finds a column's meaning from its name, in any case and spelling. */
struct column column_of_name(struct bytes name);
/* The same for a nested member of JSON, by the last keys of its path: "threat.indicator.url.full". Markings and statuses need no
   column there (jsonrows.h), and persons are not looked for. */
struct column column_of_path(struct bytes path);

/* Parses an operator's word for a column ("sha256", "ip+domain", "valid_until", "none"). False if the word is unknown. */
bool column_of_word(struct bytes word, struct column *out);
void column_words(struct buf *out);       /* appends all valid words, for error messages */
const char *column_word_at(size_t index); /* each of them; null after the last */
/* The word that column_of_word reads back. It is static, or in `out`. */
#define COLUMN_WORD_BYTES 64
const char *column_word(char out[static COLUMN_WORD_BYTES], struct column column);

/* Describes a column for people: "SHA-256 hashes", "description". */
const char *column_text(struct column column);

/* The operator's choice for a column of a table. */
struct column_choice {
    struct bytes name; /* the column's name in any case, or its number counted from 1 */
    struct column column;
};
struct table_layout;
struct layouts;
struct row_reader;
#define COLUMN_CHOICES_MAX 64
struct column_choices {
    struct column_choice list[COLUMN_CHOICES_MAX];
    size_t count;
    enum date_order dates;
    struct bytes rows;                 /* the key under which JSON has its list; empty: the content decides */
    const char *file;                  /* the input's name, which chooses among layouts that fit; null: it has none */
    const struct layouts *layouts;     /* those that may fit (layouts.h); null: none */
    const struct table_layout *layout; /* the one that the operator has named; null: the header decides */
    struct row_reader *sink;           /* gets the rows (row_sink.h); null: they become indicators */
    struct buf *kept; /* for a list that was fetched before: gets the layout of a table that would be asked about (events.h) */
};

/* Earlier releases gave JSON these further columns, so options may still name them. "none" for the first disregards nested
   statuses. */
#define COLUMN_NESTED_STATUS "status within"
#define COLUMNS_FORMER       COLUMN_NESTED_STATUS, "tlp around", "pap around", "marking around"

/* Reads NAME=KIND; the name is a view into it. */
bool column_choice_read(struct column_choice *out, struct bytes text) MUST_USE;
/* Does the choice name this column, whatever the case? "none" for a member of JSON also names the columns `nested` in it. */
bool column_choice_names(const struct column_choice *choice, struct bytes name, bool nested);
/* Has the operator said "none" for this member of JSON? `choices` may be null. */
bool column_disregarded(const struct column_choices *choices, struct bytes path);

#endif
