/* match_scan: searches a piece of a log for stored values, on all processors at once. Matches are returned in line order. */
#ifndef NODE_MATCH_SCAN_H
#define NODE_MATCH_SCAN_H

#include "node/formats/values/logscan.h"

#define MATCH_WORKERS_MAX 16

struct match_scan;

struct match_hit {
    uint64_t line; /* 1: the first one of this piece */
    struct bytes text;
    struct observable value;
    enum logscan_doubt doubt;
};

/* Null without memory. The set stays the caller's, who changes it only between calls. */
struct match_scan *match_scan_new(const struct valueset *set);
void match_scan_free(struct match_scan *scan); /* null is fine */

/* Looks at whole lines; returns how many. False: no memory for what was found. */
bool match_scan_run(struct match_scan *scan, struct bytes lines, uint64_t *count) MUST_USE;
/* From now on it notes the fingerprints of all values of the lines, too, under this key (node/formats/values/fingerprint.h); null:
   no more. */
void match_scan_remember(struct match_scan *scan, const uint8_t *key);
/* The fingerprints that worker 0, 1, ... of MATCH_WORKERS_MAX noted in the last run: an array of uint64_t. */
struct bytes match_scan_met(const struct match_scan *scan, size_t worker);

/* The next hit of the last run; false: there is none. Views into the lines, and into the scan until its next run. */
bool match_scan_next(struct match_scan *scan, struct match_hit *hit);
/* Is one of the next hits a sure one of the same line and value? */
bool match_scan_sure_follows(struct match_scan *scan, const struct match_hit *hit);
void match_scan_again(struct match_scan *scan); /* from the first one on */

#endif
