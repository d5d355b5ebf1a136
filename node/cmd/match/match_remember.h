/* match_remember: collects the values in log lines as fingerprints with counts, and sends them to the node when there are many,
   after some time, and at the end. The node stores no values (node/engine/observed/retro.h). */
#ifndef NODE_MATCH_REMEMBER_H
#define NODE_MATCH_REMEMBER_H

#include "node/base/hashtable.h"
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
    /* the day under which seen values are recorded, in days since 1970. wanted_day: as the user asked, 0 for today. day: the one in
       use. */
    uint32_t wanted_day, day;
    uint8_t key[FINGERPRINT_KEY_BYTES];
    struct hashtable counts; /* of each fingerprint */
    uint64_t due_ms;         /* when the fingerprints have to be sent to the node (monotonic clock) */
};

/* Prepares to record the values seen in logs: fetches from the node the key with which that day's values are hashed, and prints any
   error. Call match_remember_close even after a failure. */
enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) MUST_USE;
void match_remember_close(struct match_remember *remember);
/* Counts the fingerprints (keyed hashes) of values seen in a log, given as an array of uint64_t, for sending to the node later. */
enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) MUST_USE;
/* Sends the node the collected fingerprints (keyed hashes) of the values seen in logs, if the time for that has come or `now` is
   set. Sets *fresh if the key with which values are hashed has changed, as it does each day. */
enum outcome match_remember_hand(struct match_remember *remember, bool now, bool *fresh) MUST_USE;

#endif
