/* person_field: what a record about a person may say, and the names that columns, STIX properties and MISP attributes have for it.
   Pure. */
#ifndef NODE_PERSON_FIELD_H
#define NODE_PERSON_FIELD_H

#include "node/formats/text/identifier.h"

/* The numbers from 1 to IDENTIFIER_KIND_COUNT - 1 are those of enum identifier_kind. */
enum person_field {
    PERSON_FIELD_NONE,
    PERSON_FULL_NAME = IDENTIFIER_KIND_COUNT,
    PERSON_FIRST_NAME,
    PERSON_MIDDLE_NAME,
    PERSON_LAST_NAME,
    PERSON_ALIAS,
    PERSON_BORN,
    PERSON_BIRTHPLACE,
    PERSON_NATIONALITY,
    PERSON_GENDER,
    PERSON_EMAIL,
    PERSON_FIELD_COUNT
};

static inline enum identifier_kind person_field_identifier(enum person_field field) {
    return (int)field < IDENTIFIER_KIND_COUNT ? (enum identifier_kind)field : IDENTIFIER_NONE;
}

/* The field that this name means, in any case and spelling, with or without a prefix such as "x_misp_" or a number behind it. A bare
   "name" and "email" are none: what they belong to depends on their neighbours. */
enum person_field person_field_of(struct bytes name);

/* The operator's word for the field ("date_of_birth"), its description ("dates of birth"), and its relation in MISP's objects. */
const char *person_field_word(enum person_field field);
const char *person_field_text(enum person_field field);
const char *person_field_relation(enum person_field field);

#endif
