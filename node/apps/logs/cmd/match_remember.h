/* match_remember: collects the values in log lines as fingerprints with counts, and sends them to the node when there are many,
   after some time, and at the end. The node stores no values (node/apps/logs/engine/retro.h). */
#ifndef NODE_MATCH_REMEMBER_H
#define NODE_MATCH_REMEMBER_H

#include "node/base/hashtable.h"
#include "node/cmd/cli/client.h"
#include "node/formats/text/line_time.h"
#include "node/formats/values/fingerprint.h"

/* the longest that values are buffered before they are sent to the node; at most OBSERVED_LATE_MS */
#define MATCH_REMEMBER_MS 30000

struct match_logs;

struct match_remember {
    struct client client;
    /* the logs being read, set by the caller after opening; while they are followed, we wait for a stopped node instead of
       failing */
    struct match_logs *logs;
    uint32_t wanted_day; /* --day, in days since 1970; 0: each line has its own */
    uint32_t today;      /* as the node has said it */
    uint64_t today_ends_ms;
    /* Each day has its own key. Lines may come in any order, so the days that were met are kept. */
    struct match_day {
        uint32_t day;
        uint8_t key[FINGERPRINT_KEY_BYTES];
        struct hashtable counts; /* of each fingerprint */
    } * days, *current;          /* null: the lines at hand are too old */
    size_t day_count, day_capacity;
    size_t kept;      /* fingerprints of all days */
    uint32_t too_old; /* the latest day that the node has refused */
    uint64_t too_old_lines;
    struct line_time time;
    uint64_t due_ms; /* when the fingerprints have to be sent to the node (monotonic clock) */
};

/* Prepares to record the values seen in logs: fetches from the node the key with which that day's values are hashed, and prints any
   error. Call match_remember_close even after a failure. */
enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) MUST_USE;
void match_remember_close(struct match_remember *remember);
/* Makes the day of the first of these lines the current one; *size covers the lines of that day with which they begin. A followed
   log counts as now. In any other, a line without a date belongs to the day of the one before, or else to today. *dated keeps that
   day from call to call, and is 0 at the start of a log. */
enum outcome match_remember_lines(struct match_remember *remember, struct bytes lines, uint32_t *dated, size_t *size) MUST_USE;
/* Counts the current day's fingerprints (keyed hashes), given as an array of uint64_t, for sending to the node later. */
enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) MUST_USE;
/* Sends the node the collected fingerprints, if the time for that has come or `now` is set. */
enum outcome match_remember_hand(struct match_remember *remember, bool now) MUST_USE;

#endif
