/* fetcher: has the lists of node/engine/base/policy/fetched_lists.h fetched when they are due, one at a time. For each job the
   parent starts a fetch process (node/cmd/fetch/fetch_process.c), which publishes an edition and reports. A job also ends when its
   connection does, or its time is up. After a failure the pause doubles.

   publish/relayed.h limits what such a list may say, and node/base/budget.h what it may cost. In the source, "fetch" alone is a
   consumer's request (query/fetch.h). */
#ifndef NODE_FETCHER_H
#define NODE_FETCHER_H

#include "node/engine/base/policy/fetched_lists.h"

struct matter_visitor;
struct metrics;

struct fetcher {
    uint64_t look_ms;              /* monotonic: when to look for a list that is due */
    uint64_t deadline_ms;          /* monotonic: of the job under way */
    struct ask_fetch_done *judged; /* its result, while its never-block list is being judged; null: none */
    bool again;                    /* somebody asked for that list meanwhile */
};
MODULE_STATE(fetcher);

void fetcher_work(struct engine *engine);
void fetcher_left(struct engine *engine, struct client *client);
/* Ends the job under way, if it is this list's, and records nothing of it. */
void fetcher_stop(struct engine *engine, const char *name);
/* How long until the list's next attempt. */
uint64_t fetcher_wait_ms(const struct engine *engine, const struct fetched_list *list);

/* fetcher_ask.c */
void fetcher_matters(struct engine *engine, const struct matter_visitor *visitor);
void fetcher_warnings(struct engine *engine, const struct matter_visitor *visitor); /* node/engine/operation/health/warnings.h */
void fetcher_metrics(struct engine *engine, struct metrics *out);
/* Appends the key "fetched", and the rows of all lists. */
void fetcher_status(struct engine *engine, struct buf *document);

#endif
