/* date: parses a time as people and spreadsheets write it in a table: "2031-01-31", "31.01.2031", "Jan 31, 2031 9:41 PM",
   "2031-01-31 10:00:00 +02:00", "[31/Jan/2031:10:00:00 +0100]", "Fri Jan 31 10:00:00 CET 2031", seconds since 1970. Without a zone
   it is UTC, without a time the start of the day. Pure. */
#ifndef NODE_DATE_H
#define NODE_DATE_H

#include "node/base/zone.h"

/* The field that comes first in 01/02/2031. */
enum date_order { DATE_ORDER_UNKNOWN, DATE_DAY_FIRST, DATE_MONTH_FIRST };

enum date_said {
    DATE_NONE, /* the text is not a date */
    /* the text is a valid date, and *out_ms holds it in ms since 1970; that is never 0, and a date before 1970 gives 1 */
    DATE_GOOD,
    DATE_UNCLEAR /* ambiguous: the order of day and month is not known */
};

enum date_said date_parse(uint64_t *out_ms, struct bytes text, enum date_order order) MUST_USE;
/* Like date_parse, for an end date: a date without a time means the end of that day. */
enum date_said date_parse_until(uint64_t *out_ms, struct bytes text, enum date_order order) MUST_USE;

/* A time, and how much of it the text has said. */
struct date_told {
    uint64_t ms;
    bool timed;             /* it has a time of day */
    bool zoned;             /* the text or the caller has named its zone */
    bool twice;             /* that zone's clocks showed this time twice or never, because they were changed */
    enum date_order proved; /* as date_order_of */
};
/* For a text that is known to be a time, so that "20310131100000" and "1927620000.25" are read too. `zone` holds unless the text
   names its own. */
enum date_said date_read(struct date_told *out, struct bytes text, enum date_order order, const struct zone *zone) MUST_USE;

/* Returns the order of day and month, if this date can be read in only one way: "31/01/2031" has the day first. */
enum date_order date_order_of(struct bytes text);

/* Parses a date of birth as YYYYMMDD, or a year alone as YYYY0000; *out is 0 unless the result is DATE_GOOD. The year needs four
   digits, except in the forms of passports (passport.h). A time after the date is ignored. */
enum date_said date_birth(uint32_t *out, struct bytes text, enum date_order order) MUST_USE;
/* "1980-03-04" or "1980"; returns `out`. */
#define DATE_BIRTH_BYTES 11
const char *date_birth_text(char out[static DATE_BIRTH_BYTES], uint32_t born);

#endif
