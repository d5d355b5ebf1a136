/* person_field: what a record about a person may say, and the names that columns, STIX properties and MISP attributes have for it.
   Pure. */
#ifndef NODE_PERSON_FIELD_H
#define NODE_PERSON_FIELD_H

#include "node/formats/text/comparison_kind.h"
#include "node/formats/text/identifier.h"

/* The numbers from 1 to IDENTIFIER_KIND_COUNT - 1 are those of enum identifier_kind. */
enum person_field {
    PERSON_FIELD_NONE,
    PERSON_PASSPORT = IDENTIFIER_KIND_COUNT, /* a document of which the kind is known */
    PERSON_FULL_NAME,
    PERSON_FIRST_NAME,
    PERSON_MIDDLE_NAME,
    PERSON_LAST_NAME,
    PERSON_ALIAS,
    PERSON_BORN,
    PERSON_BIRTHPLACE,
    PERSON_NATIONALITY,
    PERSON_GENDER,
    PERSON_EMAIL,
    PERSON_ROLE, /* no property or column is taken for it by its name alone (node/formats/stix/roles.h) */
    PERSON_FIELD_COUNT
};

static inline enum identifier_kind person_field_identifier(enum person_field field) {
    if (field == PERSON_PASSPORT) return IDENTIFIER_DOCUMENT;
    return (int)field < IDENTIFIER_KIND_COUNT ? (enum identifier_kind)field : IDENTIFIER_NONE;
}

/* Is it the name, or a part of it? */
static inline bool person_field_names(enum person_field field) { return field >= PERSON_FULL_NAME && field <= PERSON_LAST_NAME; }

/* The field that this name means, in any case and spelling, with or without a prefix such as "x_misp_" or a number behind it. A
   bare "name" is none: what it belongs to depends on its neighbours. */
enum person_field person_field_of(struct bytes name);

/* All that the program calls a field. A new kind of identifier needs a row here, and its normal form in identifier.c. */
struct person_field_row {
    const char *word;  /* the operator's, and the key in Comity's STIX extension: "date_of_birth" */
    const char *text;  /* says what a column holds: "dates of birth" */
    const char *plain; /* in a letter to the person; null: the property's name will do */
    struct person_field_misp {
        const char *relation; /* in MISP's objects */
        const char *type, *category;
        const char *property; /* identifiers: the property of x-misp-attribute by which a STIX pattern names the kind */
    } misp;
    const char *own_property;      /* identifiers: the property of the identity that `case add --value` makes */
    enum comparison_kind compared; /* identifiers: as what hit/no-hit compares them */
    /* Names of columns and properties. As fold() writes them: English and MISP's, then German, French, Spanish, Portuguese,
       Italian, Dutch and Polish. As fold_scripts() writes them: Greek, Bulgarian, Ukrainian, Russian and Arabic. */
    const char *names, *other_names;
};
extern const struct person_field_row person_fields[PERSON_FIELD_COUNT];

static inline const char *person_field_word(enum person_field field) { return person_fields[field].word; }
static inline const char *person_field_text(enum person_field field) { return person_fields[field].text; }
static inline const char *person_field_relation(enum person_field field) { return person_fields[field].misp.relation; }

#endif
