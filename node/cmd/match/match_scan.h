/* match_scan: searches a piece of a log for stored values, on all processors at once. Matches are returned in line order. */
#ifndef NODE_MATCH_SCAN_H
#define NODE_MATCH_SCAN_H

#include "node/formats/values/logscan.h"

#define MATCH_WORKERS_MAX 16

struct match_scan;

struct match_hit {
    uint64_t line; /* line number, counted from 1 within the scanned chunk */
    struct bytes text;
    struct observable value;
    enum logscan_doubt doubt;
};

/* Null if out of memory. The caller owns the set, and may change it only between calls. */
struct match_scan *match_scan_new(const struct valueset *set);
void match_scan_free(struct match_scan *scan); /* null is ignored */

/* Scans whole lines and counts them. False if memory for the hits runs out. */
bool match_scan_run(struct match_scan *scan, struct bytes lines, uint64_t *count) MUST_USE;
/* From now on, also collects the fingerprints of all values in the lines, under this key (node/formats/values/fingerprint.h). Null
   turns that off. */
void match_scan_remember(struct match_scan *scan, const uint8_t *key);
/* The fingerprints that worker 0, 1, ... of MATCH_WORKERS_MAX noted in the last run: an array of uint64_t. */
struct bytes match_scan_met(const struct match_scan *scan, size_t worker);

/* Gets the next match of the last match_scan_run; false if there is none. It points into the lines and into `scan`, and is valid
   until the next run. */
bool match_scan_next(struct match_scan *scan, struct match_hit *hit);
/* True if one of the next matches is a certain (not merely possible) match of the same value in the same line. */
bool match_scan_sure_follows(struct match_scan *scan, const struct match_hit *hit);
void match_scan_again(struct match_scan *scan); /* restarts at the first hit */

#endif
