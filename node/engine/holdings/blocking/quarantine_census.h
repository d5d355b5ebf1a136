/* quarantine_census: how much of a quarantine entry a principal may see. The counting is in quarantine_matters.c. */
#ifndef NODE_QUARANTINE_CENSUS_H
#define NODE_QUARANTINE_CENSUS_H

#include "node/engine/holdings/blocking/quarantine_row.h"
#include "node/engine/base/runtime/principal.h"

/* most quarantined items that one request counts; the next request continues from there */
#define QUARANTINE_CENSUS_ITEMS 32768

struct engine;

struct quarantine_seen {
    uint64_t objects; /* how many of the quarantine entry's objects the principal may see */
    bool hidden;      /* the quarantine entry also holds objects that the principal may not see */
    bool counted;     /* all of the entry's objects were counted */
};
/* Counts up to *budget further items of the entry, and subtracts them from the budget. Reads pages. */
struct quarantine_seen quarantine_seen_by(struct engine *engine, struct quarantine_entry *entry, const struct principal *principal,
                                          size_t *budget);

#endif
