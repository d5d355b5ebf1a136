/* disowned: the hosts of which a constituent has said "not ours". That mark would stop the sender for 90 days, and anybody with a
   forwarded link can give the answer. So it only hides the host from that constituent, and waits for a person here, who confirms or
   rejects it. The node that serves the page keeps it, under a keyed hash of the host, for as long as the constituent has the
   host. */
#ifndef NODE_CONSTITUENTS_DISOWNED_H
#define NODE_CONSTITUENTS_DISOWNED_H

#include "node/base/hashtable.h"
#include "node/control/matter.h"
#include "node/apps/victims/engine/notify/constituent_hosts.h"
#include "node/engine/base/runtime/state.h"

struct disowned_answers {
    struct hashtable waiting;
    uint64_t reads_seen; /* of the table */
    uint64_t sweep_ms;   /* monotonic time of the next look for hosts that have gone */
};
MODULE_STATE(disowned_answers);

enum err disowned_answers_load(struct engine *engine);
void disowned_answers_free(struct engine *engine);
void disowned_answers_work(struct engine *engine);
void disowned_answers_matters(struct engine *engine, const struct matter_visitor *visitor);

bool disowned_waits(const struct engine *engine, uint64_t constituent, uint64_t host);
/* constituent_hosts_sum without the hosts that wait. */
enum err disowned_sum_without(struct engine *engine, uint64_t constituent, struct constituent_sum *out);
/* Notes the answer for those of the chosen hosts that the constituent has, and commits that. */
enum err disowned_note(struct engine *engine, uint64_t constituent, const struct host_problem *chosen, size_t count, size_t *noted);
/* Takes back all its answers that wait, and commits that. Returns how many. */
size_t disowned_undo(struct engine *engine, uint64_t constituent);

#endif
