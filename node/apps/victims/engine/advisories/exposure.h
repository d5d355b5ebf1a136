/* exposure: the tally of one problem (notify/host_tally.h), from the rows that the constituents' pages may show
   (notify/constituent_hosts.h). Only these choose an alert's audience, or enter news and totals. */
#ifndef NODE_EXPOSURE_H
#define NODE_EXPOSURE_H

#include "node/apps/victims/engine/notify/host_tally.h"

struct frame;

/* Frees what the tally has, and begins anew. */
void exposure_begin(struct host_tally *tally, const struct engine *engine, struct bytes problem);
/* Call until `done`. ERR_BUSY: the index is not complete, so nothing was counted. */
enum err exposure_turn(struct host_tally *tally, struct engine *engine);

/* Answers a request in a later round, when the problem is counted. `body` is the request's. */
typedef enum err exposure_answer(struct engine *engine, struct client *client, struct bytes body, const struct host_tally *tally);
enum err exposure_later(struct engine *engine, struct client *client, const struct frame *frame, struct bytes problem,
                        exposure_answer *answer);

struct exposure_question {
    struct host_tally tally;
    struct buf body;
    exposure_answer *answer;
    uint64_t wait_ms; /* monotonic */
};
CLIENT_STATE(exposure_question);
void exposure_left(struct engine *engine, struct client *client);

#endif
