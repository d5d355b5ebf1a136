/* match_remember: collects the values in log lines as fingerprints with counts, and sends them to the node when there are many,
   after some time, and at the end. The node stores no values (node/engine/observed/retro.h). */
#ifndef NODE_MATCH_REMEMBER_H
#define NODE_MATCH_REMEMBER_H

#include "node/cmd/cli/client.h"
#include "node/formats/values/fingerprint.h"

/* the longest that values are buffered before they are sent to the node; at most OBSERVED_LATE_MS */
#define MATCH_REMEMBER_MS 30000

struct match_logs;

struct match_remember {
    struct client client;
    /* the logs being read, set by the caller after opening; while they are followed, we wait for a stopped node instead of
       failing */
    struct match_logs *logs;
    uint32_t wanted_day, day; /* the day to record values under, as requested (0: today) and as in effect; in days since 1970 */
    uint8_t key[FINGERPRINT_KEY_BYTES];
    uint64_t *places; /* hash table of fingerprints; 0 marks a free slot */
    uint32_t *counts;
    size_t count;
    uint64_t due_ms; /* when the fingerprints have to be sent to the node (monotonic clock) */
};

/* Fetches the day's key from the node, and prints any error. Call match_remember_close even after a failure. */
enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) MUST_USE;
void match_remember_close(struct match_remember *remember);
/* Adds fingerprints, given as an array of uint64_t. */
enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) MUST_USE;
/* Sends the fingerprints to the node if that is due, or if `now`. *fresh: the day's key has changed. */
enum outcome match_remember_hand(struct match_remember *remember, bool now, bool *fresh) MUST_USE;

#endif
