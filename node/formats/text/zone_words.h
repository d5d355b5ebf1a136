/* zone_words: reads a time zone as people write it. Pure, apart from the system's database of zones. */
#ifndef NODE_ZONE_WORDS_H
#define NODE_ZONE_WORDS_H

#include "node/base/zone.h"

#define ZONE_WORDS_FORMS "UTC, an offset such as +02:00, or a name such as Europe/Vienna"

/* The zone of one time: "Z", "UTC", "+02:00", "-0600", "GMT+1", "CEST", "Europe/Vienna", also in brackets. A name after an offset
   is ignored. "IST" and "CST" mean several offsets, so *out is then not known. False: it is no zone. */
bool zone_words_read(struct zone *out, struct bytes text) MUST_USE;
/* The zone of many times, as an option gives it. There "CET" includes its summer time. */
bool zone_words_usual(struct zone *out, struct bytes text) MUST_USE;
/* The zone that a column's name states: "Time (UTC+1)", "timestamp_utc", "Zeit MEZ". Not known if it states none. */
struct zone zone_words_heading(struct bytes name);

#endif
