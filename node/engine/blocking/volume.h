/* volume: tracks how much one agency publishes per day, and detects jumps (sudden surges). Pure: it takes days and counts and
   returns a verdict.

   Each value counts on the day of its object's date, so two years of history or a week of catch-up are spread over that many days
   and are no jump. A date counts only if it is plausible: an object dated before the time up to which the partner's objects had
   already arrived counts on its day of arrival. During a new partner's first week, older objects count as its history, which is
   never a jump.

   A day is a jump if it has more than VOLUME_FREE values, more than VOLUME_TIMES times the largest day of the last year, and more
   than the spread of that year's days explains (four standard deviations, on a logarithmic scale). An agency is judged only after
   VOLUME_DAYS_KNOWN days with data. A jump begins where the day's count exceeded that of a usual day, or VOLUME_USUAL_LEAST;
   earlier objects are not part of the jump.

   A few trial values say nothing about an agency's lists: while it has sent no more than those, a day may have
   VOLUME_FIRST_LIST. */
#ifndef NODE_VOLUME_H
#define NODE_VOLUME_H

#include "crypto/bytes.h"

#define VOLUME_DAY_MS     (24ull * 3600 * 1000)
#define VOLUME_DAYS       365 /* days for which counts are kept */
#define VOLUME_DAYS_KNOWN 3
/* days of contact after which all of an agency's earlier publications are assumed to have arrived */
#define VOLUME_DAYS_SETTLE 7
/* days with a higher limit after a person accepted a surge, so that a second false alarm does not follow at once */
#define VOLUME_DAYS_LENIENT   91
#define VOLUME_FREE           100 /* up to this many values a day never count as a surge */
#define VOLUME_USUAL_LEAST    50
#define VOLUME_TRIAL_DAYS     10 /* fewer days than this with up to VOLUME_FREE values each are a trial */
#define VOLUME_TRIAL_VALUES   50 /* and so are fewer values than this, on any number of days */
#define VOLUME_FIRST_LIST     50000
#define VOLUME_TIMES          10
#define VOLUME_TIMES_SPREAD   100 /* however much the days vary, the surge limit is at most this many times the largest day */
#define VOLUME_TIMES_RELEASED 30
#define VOLUME_JUDGED         16 /* number of days whose surge limits are tracked at the same time */

/* The surge limits and state of one day for which values still arrive. */
struct volume_day {
    uint32_t day;
    uint32_t usual, limit; /* numbers of values: a surge is detected above `limit`, and then covers everything above `usual` */
    uint32_t revision;     /* the volume's `revision` when `usual` and `limit` were computed */
    uint32_t objects;      /* objects that arrived after the day's count exceeded `usual` */
    uint64_t cursor;       /* cursor of the first object after the day's count exceeded `usual`; 0: there is none */
};

/* The volume of one agency. All zero: nothing was received from it. Days are counted from 1970. */
struct volume {
    uint32_t newest; /* the last day with a count */
    /* `contact`: the day on which the current week of contact began. `settled`: objects dated before this day should have arrived
       already, so they count on their day of arrival; 0: the agency is in its first week. */
    uint32_t contact, settled;
    uint32_t released, released_max; /* the day on which a person last accepted a surge, and that surge's largest daily count */
    uint32_t revision;
    /* values per day, indexed by day modulo VOLUME_DAYS; the bit VOLUME_JUMP marks a surge, which does not count as usual */
    uint32_t counts[VOLUME_DAYS];
    struct volume_day judged[VOLUME_JUDGED]; /* limits of the days that still grow, indexed by day modulo VOLUME_JUDGED */
};
#define VOLUME_JUMP 0x80000000u

struct volume_seen {
    uint32_t today, dated; /* the day of arrival, and the day of the object's own date (0: it has none) */
    uint32_t values;
    uint64_t cursor; /* the object's position in the store; must increase from call to call */
};

enum volume_word { VOLUME_USUAL, VOLUME_BEGINS, VOLUME_GOES_ON };
struct volume_verdict {
    enum volume_word word;
    uint32_t day;     /* the day on which the object counts */
    uint32_t usual;   /* the agency's number of values on a usual day */
    uint64_t from;    /* with VOLUME_BEGINS: cursor of the surge's first object, which may be an earlier one */
    uint32_t objects; /* objects to add to the surge: all so far with VOLUME_BEGINS, 1 with VOLUME_GOES_ON */
};

/* Returns the day whose volume an object counts towards: its own date if that lies between `settled` and today, otherwise today. */
uint32_t volume_day_of(uint32_t settled, uint32_t today, uint32_t dated);
struct volume_verdict volume_add(struct volume *volume, const struct volume_seen *seen);
/* Adds values to a past day's count, without checking for a surge. */
void volume_past(struct volume *volume, uint32_t day, uint32_t values);
/* Call when a person has accepted the agency's surges so far: they count as usual volume from now on. */
void volume_release(struct volume *volume, uint32_t today);

/* Encodes the volume for the store. */
void volume_write(struct buf *out, const struct volume *volume);
enum err volume_read(struct volume *out, struct bytes value) MUST_USE; /* ERR_FORMAT: `value` is malformed */

#endif
