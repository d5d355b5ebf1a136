/* zone: the time zones of the system's database (tzdata), by name. The whole database is read once, when the first name is looked
   for. A process that gives up its files calls zones_load before that. */
#ifndef NODE_ZONE_H
#define NODE_ZONE_H

#include "crypto/bytes.h"

struct zone_rules;

/* Zeros: no zone is known. */
struct zone {
    bool known;
    int32_t east;                   /* seconds ahead of UTC, if there are no rules */
    const struct zone_rules *rules; /* they last as long as the process */
};

void zones_load(void);
/* "Europe/Vienna", in any case. False: the database has no such zone. */
bool zone_named(struct zone *out, struct bytes name) MUST_USE;
/* Turns what the zone's clocks showed, in seconds since 1970, into UTC. False: they showed that time twice or never, because they
   were changed; *out is then right for the offset before the change. */
bool zone_to_utc(int64_t *out, const struct zone *zone, int64_t shown);

#endif
