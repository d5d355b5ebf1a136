/* human: figures as people read them. Pure. */
#ifndef NODE_HUMAN_H
#define NODE_HUMAN_H

#include <stdint.h>

#define HUMAN_BYTES 32 /* the most that each function here writes, with the terminator */

void human_count(char out[static HUMAN_BYTES], uint64_t count); /* "12,345" */
void human_size(char out[static HUMAN_BYTES], uint64_t bytes);  /* "512 B", "4.2 MiB" */
void human_span(char out[static HUMAN_BYTES], uint64_t ms);     /* "250 ms", "12 s", "3 min", "4 h 5 min", "3 d 4 h" */
/* The rate of a figure that grew by `more` in `ms`: "0", "0.3", "12.5", "4,000"; "-" when no time passed. */
void human_rate(char out[static HUMAN_BYTES], uint64_t more, uint64_t ms);
/* "2027-01-12 03:47 UTC": the one way in which a time of day is written for people. */
void human_moment(char out[static HUMAN_BYTES], uint64_t ms);
/* Of the past "just now", "4 min ago", "3 d ago", and after a month the day. Of the future, the moment. */
void human_when(char out[static HUMAN_BYTES], uint64_t ms, uint64_t now_ms);

#endif
