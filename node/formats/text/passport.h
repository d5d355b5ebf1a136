/* passport: dates of birth as travel documents print them, and their machine-readable lines (ICAO Doc 9303). A year of two digits
   is one from 1930 to 2029, whatever the clock says, because keys are made from it. Pure. */
#ifndef NODE_PASSPORT_H
#define NODE_PASSPORT_H

#include "crypto/bytes.h"

/* These return the date as YYYYMMDD, or YYYY0000 if the day is unknown; 0: the text is no such date. */

/* "23JUL85", "23 JUL/JUIL 1985", "23 07 1985", "XX JUL 1985"; a machine-readable line; "850723" and "23.07.85" unless the year
   may be a day. */
uint32_t passport_date(struct bytes text);
/* Six digits, as YYMMDD. */
uint32_t passport_digits(const uint8_t digits[static 6]);
/* Eight characters, as DD.MM.YY. */
uint32_t passport_dotted(const uint8_t text[static 8]);
/* Returns the year that two digits stand for. */
uint32_t passport_year(const uint8_t digits[static 2]);

/* What the machine-readable lines of a passport, visa or identity card say. The views point into the text, and are empty if it
   lacks their line. */
struct passport_zone {
    uint32_t born;
    bool checked;               /* the date's check digit is right */
    struct bytes name;          /* "EXAMPLE<<ANNA<MARIA" */
    struct bytes document;      /* its number, if the check digit is right */
    const uint8_t *dates, *end; /* where the dates begin, and where they or the name end, whichever comes later */
};
#define PASSPORT_ZONE_BYTES 94 /* of the longest: three lines of 30, with CR LF between them */
/* Finds the last such lines in a text. They may be joined by anything, or by nothing. */
bool passport_zone_find(struct passport_zone *out, struct bytes text) MUST_USE;

#endif
