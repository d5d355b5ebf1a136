/* comparison_keys: short texts that are equal when two parties mean the same value or person, for comparing without seeing each
   other's spelling. A person has keys only together with a date or year of birth: names alone meet by chance too often. Pure. */
#ifndef NODE_COMPARISON_KEYS_H
#define NODE_COMPARISON_KEYS_H

#include "node/formats/stix/particulars.h"

/* Each key begins with this number. Any change of a normal form or of name_sound.c needs a new one. */
#define COMPARISON_VERSION   1
#define COMPARISON_KEYS_MAX  64 /* of one particular; a usual name has 2 to 6 of each grade */
#define COMPARISON_KEY_BYTES (ITEM_VALUE_BYTES_MAX + 32)

/* The numbers travel between nodes, and are never reused. */
enum comparison_kind {
    COMPARISON_PERSON = 1,
    COMPARISON_PHONE = 2,
    COMPARISON_IBAN = 3,
    COMPARISON_WALLET = 4,
    COMPARISON_VEHICLE = 5, /* plates and VINs */
    COMPARISON_DOCUMENT = 6,
    COMPARISON_EMAIL = 7,
    COMPARISON_DOMAIN = 8,
    COMPARISON_URL = 9,
    COMPARISON_ADDRESS = 10, /* a network equals only the same network */
    COMPARISON_HASH = 11,
    COMPARISON_KIND_COUNT = 12
};
/* "person", "phone", ...; null for an unknown number. */
const char *comparison_kind_name(enum comparison_kind kind);

/* What equal keys mean, the strongest first. */
enum comparison_grade {
    COMPARISON_SAME_VALUE,
    COMPARISON_NAME_AND_DATE, /* two words of the names have the same consonants, and the date of birth is the same */
    COMPARISON_NAME_AND_YEAR  /* two words of the names have the same consonants, and the year of birth is the same */
};
const char *comparison_grade_name(enum comparison_grade grade); /* "same-value", "name-and-date", "name-and-year" */

struct comparison_key {
    enum comparison_kind kind;
    enum comparison_grade grade;
    struct bytes key; /* "1/phone:+436605550123", "1/person:KTP MHMT:19800304"; valid during the call only */
};
typedef void comparison_visit(void *context, const struct comparison_key *key);

/* Visits each key once, the strongest grade first. Returns null; or, if there is no key, why not, as a sentence for the user. */
const char *comparison_keys(const struct particular *particular, comparison_visit *visit, void *context);

#endif
