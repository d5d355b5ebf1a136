/* counters: the engine's counts since its start, for `comity top` and /metrics. Numbers only: no objects, values or ids. */
#ifndef NODE_COUNTERS_H
#define NODE_COUNTERS_H

#include "node/base/role.h"

#include <stdint.h>

#define COUNTERS_RULES_MAX  96 /* most policy rules with a refusal counter, more than exist; further ones count as "other" */
#define COUNTERS_RULE_BYTES 40

struct counters_rule {
    char name[COUNTERS_RULE_BYTES];
    uint64_t count;
};

/* The engine's counts since its start. Zero-initialise. */
struct counters {
    uint64_t blocks_read; /* stored payloads that were read, own ones included */
    uint64_t blocks_bad;  /* malformed objects, and blocks addressed to us whose content was malformed or not as signed */
    /* objects that local users submitted for publishing: accepted, already published, and refused */
    uint64_t published, known, refused;
    struct counters_rule rules[COUNTERS_RULES_MAX];
    uint64_t rules_other;
    /* values and messages skipped because only a later version knows their type */
    uint64_t observables_unknown, statements_unknown;
    /* numbers of RECALL entries that this node wrote, and that it received from other nodes */
    uint64_t recalls_made, recalls_heard;
    uint64_t blocks_withdrawn, objects_withdrawn, blocks_erased;
    uint64_t recalls_completed;    /* recalls by this node that every reader has erased */
    uint64_t sessions;             /* number of connections that local clients made to the control socket */
    uint64_t questions;            /* number of frames that local clients sent to the control socket */
    uint64_t consumers_reset;      /* fetches answered by telling the consumer to resynchronise from scratch */
    uint64_t restarts[ROLE_COUNT]; /* restarts per process role after an unrequested exit, since the parent started */
    uint64_t restarted_ms;         /* monotonic time at which the last process restart was reported; 0: none */
};

struct engine;
struct store_batch;
/* Adds `change` to the number of blocks that this node has decrypted and read, and saves that number in `batch`. */
void blocks_read_change(struct engine *engine, struct store_batch *batch, int change);
/* Increments the counter of refusals by the policy rule with this name. */
void counters_refused(struct counters *counters, const char *rule);

#endif
