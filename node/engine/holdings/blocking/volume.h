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

#define VOLUME_DAYS       365 /* number of days for which an agency's daily counts of published values are kept */
#define VOLUME_DAYS_KNOWN 3
/* days of contact after which all of an agency's earlier publications are assumed to have arrived */
#define VOLUME_DAYS_SETTLE 7
/* after a person has accepted a surge, the surge limit stays higher for this many days, so that a second false alarm does not
   follow at once */
#define VOLUME_DAYS_LENIENT 91
#define VOLUME_FREE         100 /* up to this many values a day never count as a surge */
#define VOLUME_USUAL_LEAST  50
/* An agency with data on fewer days than this, and at most VOLUME_FREE values on each, is taken to have sent only test data, from
   which its usual daily volume cannot be judged. */
#define VOLUME_TRIAL_DAYS 10
/* An agency that has sent fewer values than this in total is taken to have sent only test data, from which its usual daily volume
   cannot be judged. */
#define VOLUME_TRIAL_VALUES 50
#define VOLUME_FIRST_LIST   50000
#define VOLUME_TIMES        10
/* however much an agency's daily counts of values vary, the count above which a day is a surge is at most this many times its
   largest earlier daily count */
#define VOLUME_TIMES_SPREAD   100
#define VOLUME_TIMES_RELEASED 30
/* number of days for which a surge limit, the count above which an agency's published values of that day are unusually many, is
   tracked at the same time */
#define VOLUME_JUDGED 16

/* The surge limits and state of one day for which values still arrive. */
struct volume_day {
    uint32_t day;
    /* two thresholds for the number of values that an agency publishes on this day: more than `limit` is a suspicious surge, and
       all values after the first `usual` then belong to the surge */
    uint32_t usual, limit;
    /* the volume's change counter (`revision`) when `usual` and `limit` were computed; they are computed again if it differs */
    uint32_t revision;
    /* number of objects that arrived after the day's count of published values exceeded the usual count (`usual`) */
    uint32_t objects;
    /* cursor of the first object that arrived after the day's count of published values exceeded the usual count (`usual`); 0:
       there is none */
    uint64_t cursor;
};

/* How many values one agency has published on each day. All zero: nothing was received from it. Days are counted from 1970. */
struct volume {
    uint32_t newest; /* the latest day for which published values were counted */
    /* Days that decide under which day an object of this agency is counted; both move forward once a week. `contact`: the day on
       which the current week began. `settled`: the day on which the previous week began; 0 in the first week with the agency. An
       object dated before `settled` should have arrived already, so it is counted under its day of arrival instead of its date. */
    uint32_t contact, settled;
    uint32_t released, released_max; /* the day on which a person last accepted a surge, and that surge's largest daily count */
    uint32_t revision;
    /* values per day, indexed by day modulo VOLUME_DAYS; the bit VOLUME_JUMP marks a surge, which does not count as usual */
    uint32_t counts[VOLUME_DAYS];
    /* for each day for which the agency's values are still arriving, the count above which that day is a suspicious surge; indexed
       by day modulo VOLUME_JUDGED */
    struct volume_day judged[VOLUME_JUDGED];
};
#define VOLUME_JUMP 0x80000000u

struct volume_seen {
    uint32_t today, dated; /* the day of arrival, and the day of the object's own date (0: it has none) */
    uint32_t values;
    /* the object's cursor; each object that is counted with volume_add must have a higher cursor than the one before */
    uint64_t cursor;
};

enum volume_word { VOLUME_USUAL, VOLUME_BEGINS, VOLUME_GOES_ON };
struct volume_verdict {
    enum volume_word word;
    uint32_t day;   /* the day to whose count of published values the object was added */
    uint32_t usual; /* the agency's number of values on a usual day */
    /* set when a surge begins (VOLUME_BEGINS): cursor of the surge's first object, which may have arrived before the current
       object */
    uint64_t from;
    /* number of objects to add to the surge's quarantine entry: all its objects so far when the surge begins (VOLUME_BEGINS), then
       1 each time (VOLUME_GOES_ON) */
    uint32_t objects;
};

/* Returns the day to whose count of published values an object is added: the object's own date (`dated`) if that lies between the
   day `settled` and today, otherwise today. */
uint32_t volume_day_of(uint32_t settled, uint32_t today, uint32_t dated);
struct volume_verdict volume_add(struct volume *volume, const struct volume_seen *seen);
/* Adds to the number of values that an agency published on a past day, without checking for a surge. */
void volume_past(struct volume *volume, uint32_t day, uint32_t values);
/* Call when a person has accepted the agency's surges so far: they count as usual volume from now on. */
void volume_release(struct volume *volume, uint32_t today);

/* Encodes an agency's daily counts of published values for the store. */
void volume_write(struct buf *out, const struct volume *volume);
/* decodes an agency's daily counts from the stored bytes `value`; ERR_FORMAT: they are malformed */
enum err volume_read(struct volume *out, struct bytes value);

#endif
