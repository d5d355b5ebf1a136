/* person_field: what a record about a person may say, and the names that columns, STIX properties and MISP attributes have for it.
   Pure. */
#ifndef NODE_PERSON_FIELD_H
#define NODE_PERSON_FIELD_H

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

/* The operator's word for the field ("date_of_birth"), its description ("dates of birth"), and its relation in MISP's objects. */
const char *person_field_word(enum person_field field);
const char *person_field_text(enum person_field field);
const char *person_field_relation(enum person_field field);

#endif
