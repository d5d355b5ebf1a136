/* clock: the only reader of clocks. */
#ifndef NODE_CLOCK_H
#define NODE_CLOCK_H

#include <stdint.h>

/* Decimal milliseconds, may be negative, added to wall time: for tests of skewed clocks. Read once, at the first call. */
#define CLOCK_OFFSET_VARIABLE "COMITY_CLOCK_OFFSET_MS"

uint64_t clock_wall_ms(void);      /* since 1970, UTC; may jump; never below 0 */
uint64_t clock_monotonic_ms(void); /* since some start; never falls, never shifted */
uint64_t clock_monotonic_ns(void);
uint64_t clock_thread_ns(void); /* processor time that the calling thread has used */

/* A source of time that its user is given: null is the system's, and a test has one that it moves by itself. */
struct clock {
    uint64_t (*wall_ms)(const struct clock *clock);
    uint64_t (*monotonic_ns)(const struct clock *clock);
};
uint64_t clock_wall_ms_of(const struct clock *clock);
uint64_t clock_monotonic_ns_of(const struct clock *clock);

/* The offset that clock_wall_ms adds; 0 when the variable is unset or not a number. */
int64_t clock_offset_ms(void);

#endif
