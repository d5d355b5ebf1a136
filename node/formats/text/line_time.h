/* line_time: the time that a line of a log states, wherever its format has it: ISO 8601, the forms of Apache, BIND and syslog,
   or seconds since 1970. Pure. */
#ifndef NODE_LINE_TIME_H
#define NODE_LINE_TIME_H

#include "crypto/bytes.h"

/* Most lines repeat the minute of the one before. Zero-initialise. */
struct line_time {
    uint8_t minute[48];
    size_t minute_size;
    uint64_t ms;
};

/* The line's first time, exact to a minute; 0: it has none. A time without a zone is UTC. Without a year, or if day and month
   could be swapped, it is the latest reading that does not lie ahead. */
uint64_t line_time_of(struct line_time *last, struct bytes line, uint64_t now_ms);

#endif
