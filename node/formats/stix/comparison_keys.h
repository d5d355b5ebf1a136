/* comparison_keys: short texts that are equal when two parties mean the same value or person, for comparing without seeing each
   other's spelling. A person has keys only together with a date or year of birth: names alone meet by chance too often. Pure. */
#ifndef NODE_COMPARISON_KEYS_H
#define NODE_COMPARISON_KEYS_H

#include "node/formats/stix/particulars.h"

/* Keys are made from the program's own tables alone, so they are the same on every system. Each begins with COMPARISON_VERSION, and
   nodes with different ones refuse each other's questions. Ledgers keep keys for years. So a key is never changed or dropped: a
   better rule adds keys, under a new COMPARISON_REVISION, which also has the indexes made anew. */
#define COMPARISON_VERSION   1
#define COMPARISON_REVISION  2
#define COMPARISON_KEYS_MAX  113 /* of one particular; a usual name has 2 to 6 of each grade, and one as it is written */
#define COMPARISON_KEY_BYTES (ITEM_VALUE_BYTES_MAX + 32)

/* "person", "phone", ...; null for an unknown number. */
const char *comparison_kind_name(enum comparison_kind kind);

/* What equal keys mean, the strongest first. */
enum comparison_grade {
    COMPARISON_SAME_VALUE,
    COMPARISON_NAME_AND_DATE, /* two words of the names have the same consonants, and the date of birth is the same */
    COMPARISON_NAME_AND_YEAR, /* two words of the names have the same consonants, and the year of birth is the same */
    COMPARISON_NO_COUNTRY     /* the same telephone number, if one that names no country is of the assumed one */
};
const char *comparison_grade_name(enum comparison_grade grade); /* "same-value", "name-and-date" ... */

struct comparison_key {
    enum comparison_kind kind;
    enum comparison_grade grade;
    struct bytes key; /* "1/phone:+436605550123", "1/person:KTP MHMT:19800304"; valid during the call only */
};
typedef void comparison_visit(void *context, const struct comparison_key *key);

/* Visits each key once, the strongest grade first. `home` is the country under which a telephone number without one is compared; it
   may be null. Returns comparison_gap. */
const char *comparison_keys(const struct particular *particular, const struct country *home, comparison_visit *visit,
                            void *context);
/* Why the particular has no key, as a sentence for the user; null: it has one. */
const char *comparison_gap(const struct particular *particular, const struct country *home);

#endif
