/* match_remember: collects which values lines showed, as fingerprints with counts, and hands them to the node: when many have come,
   when some time has passed, and at the end. The node keeps no value itself (node/engine/observed/retro.h). */
#ifndef NODE_MATCH_REMEMBER_H
#define NODE_MATCH_REMEMBER_H

#include "node/cmd/cli/client.h"
#include "node/formats/values/fingerprint.h"

#define MATCH_REMEMBER_MS 30000 /* of values that wait here; at most OBSERVED_LATE_MS */

struct match_logs;

struct match_remember {
    struct client client;
    struct match_logs *logs;  /* set by the caller after opening: while they are followed, a stopped node is waited for */
    uint32_t wanted_day, day; /* since 1970; wanted 0: today */
    uint8_t key[FINGERPRINT_KEY_BYTES];
    uint64_t *places; /* fingerprints; 0: free */
    uint32_t *counts;
    size_t count;
    uint64_t due_ms; /* monotonic */
};

/* Asks the node for the key of the day. Says what went wrong; match_remember_close also then. */
enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) MUST_USE;
void match_remember_close(struct match_remember *remember);
/* uint64_t, one behind the other. */
enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) MUST_USE;
/* To the node, if it is time or `now`. *fresh: the key is another one since. */
enum outcome match_remember_hand(struct match_remember *remember, bool now, bool *fresh) MUST_USE;

#endif
