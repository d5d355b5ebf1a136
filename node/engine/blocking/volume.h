/* volume: tracks how much one agency publishes per day, and detects jumps. Pure: it takes days and counts and returns a verdict.

   Each value counts on the day of its object's date, so two years of history or a week of catch-up are spread over that many days
   and are no jump. A date counts only if it is plausible: an object dated before the time up to which the partner's objects had
   already arrived counts on its day of arrival. During a new partner's first week, older objects count as its history, which is
   never a jump.

   A day is a jump if it has more than VOLUME_FREE values, more than VOLUME_TIMES times the largest day of the last year, and more
   than the spread of that year's days explains (four standard deviations, on a logarithmic scale). An agency is judged only after
   VOLUME_DAYS_KNOWN days with data. A jump begins where the day's count exceeded that of a usual day, or VOLUME_USUAL_LEAST;
   earlier objects are not part of the jump. */
#ifndef NODE_VOLUME_H
#define NODE_VOLUME_H

#include "crypto/bytes.h"

#define VOLUME_DAY_MS         (24ull * 3600 * 1000)
#define VOLUME_DAYS           365 /* remembered */
#define VOLUME_DAYS_KNOWN     3
#define VOLUME_DAYS_SETTLE    7   /* after this many days, all earlier publications have arrived */
#define VOLUME_DAYS_LENIENT   91  /* after a release, so that a second false alarm does not follow at once */
#define VOLUME_FREE           100 /* this many values a day are never a jump */
#define VOLUME_USUAL_LEAST    50
#define VOLUME_TIMES          10
#define VOLUME_TIMES_SPREAD   100 /* the spread of the days allows at most this many times the largest day */
#define VOLUME_TIMES_RELEASED 30
#define VOLUME_JUDGED         16 /* days that can grow at the same time */

/* A day whose count is growing. */
struct volume_day {
    uint32_t day;
    uint32_t usual, limit; /* in values: a jump would begin above `usual`, and is confirmed above `limit` */
    uint32_t revision;     /* of the counts from which both were computed */
    uint32_t objects;      /* objects beyond `usual` */
    uint64_t cursor;       /* of the first such object; 0: there is none */
};

/* The volume of one agency. All zero: nothing was received from it. Days are counted from 1970. */
struct volume {
    uint32_t newest; /* the last day with a count */
    /* Objects dated before `settled` had arrived by then. `settled` 0: the agency is new since `contact`. */
    uint32_t contact, settled;
    uint32_t released, released_max; /* the day on which a jump was last released, and the size of that jump */
    uint32_t revision;
    uint32_t counts[VOLUME_DAYS]; /* by day modulo VOLUME_DAYS; VOLUME_JUMP marks a jump day, which does not count as usual */
    struct volume_day judged[VOLUME_JUDGED]; /* by day modulo VOLUME_JUDGED */
};
#define VOLUME_JUMP 0x80000000u

struct volume_seen {
    uint32_t today, dated; /* dated 0: without a date */
    uint32_t values;
    uint64_t cursor; /* of the object; cursors only increase */
};

enum volume_word { VOLUME_USUAL, VOLUME_BEGINS, VOLUME_GOES_ON };
struct volume_verdict {
    enum volume_word word;
    uint32_t day;     /* the day on which the object counts */
    uint32_t usual;   /* values of a usual day */
    uint64_t from;    /* VOLUME_BEGINS: the cursor where the jump begins, possibly at an earlier object */
    uint32_t objects; /* VOLUME_BEGINS: the number of objects in the jump so far; VOLUME_GOES_ON: 1 */
};

/* Returns the day on which an object counts, given its agency's `settled` at that time. */
uint32_t volume_day_of(uint32_t settled, uint32_t today, uint32_t dated);
struct volume_verdict volume_add(struct volume *volume, const struct volume_seen *seen);
/* Adds values that arrived on a past day and were never judged. */
void volume_past(struct volume *volume, uint32_t day, uint32_t values);
/* A person has reviewed and accepted the jumps so far: they count as usual from now on. */
void volume_release(struct volume *volume, uint32_t today);

/* For the store. */
void volume_write(struct buf *out, const struct volume *volume);
enum err volume_read(struct volume *out, struct bytes value) MUST_USE; /* ERR_FORMAT */

#endif
