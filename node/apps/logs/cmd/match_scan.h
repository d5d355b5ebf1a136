/* match_scan: searches a piece of a log for stored values, on all processors at once. Matches are returned in line order. */
#ifndef NODE_MATCH_SCAN_H
#define NODE_MATCH_SCAN_H

#include "node/formats/values/logscan.h"

#define MATCH_PARTS_MAX 32 /* most parts into which the lines of one run are split among the threads */

struct match_scan;

struct match_hit {
    uint64_t line; /* line number, counted from 1 within the scanned chunk */
    struct bytes text;
    struct observable value;
    enum logscan_doubt doubt;
};

/* Creates a scanner that searches log lines for the values in `set`; null if out of memory. The caller owns the set, and may change
   it only between calls to the scanner. */
struct match_scan *match_scan_new(const struct valueset *set);
void match_scan_free(struct match_scan *scan); /* frees the scanner; does nothing if `scan` is null */

/* Searches whole log lines for the stored values, and sets *count to the number of lines. Read the matches with match_scan_next.
   False if memory for the matches runs out. */
bool match_scan_run(struct match_scan *scan, struct bytes lines, uint64_t *count) MUST_USE;
/* From now on, also collects the fingerprints of all values in the lines, under this key (node/formats/values/fingerprint.h). Null
   turns that off. */
void match_scan_remember(struct match_scan *scan, const uint8_t *key);
/* Returns the fingerprints of the values in one part of the last match_scan_run's lines, as an array of uint64_t. `part` is below
   MATCH_PARTS_MAX. */
struct bytes match_scan_met(const struct match_scan *scan, size_t part);

/* Gets the next match of the last match_scan_run; false if there is none. It points into the lines and into `scan`, and is valid
   until the next run. */
bool match_scan_next(struct match_scan *scan, struct match_hit *hit);
/* True if one of the next matches is a certain (not merely possible) match of the same value in the same line. */
bool match_scan_sure_follows(struct match_scan *scan, const struct match_hit *hit);
void match_scan_again(struct match_scan *scan); /* makes match_scan_next start again at the first match */

#endif
