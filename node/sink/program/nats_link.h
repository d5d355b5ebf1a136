/* nats_link: requests to NATS, many at a time, over libnats. It does not connect again by itself, so that no request is lost or
   repeated unseen. */
#ifndef NODE_SINK_NATS_LINK_H
#define NODE_SINK_NATS_LINK_H

#include "node/sink/cluster.h"

#include <nats/nats.h>

struct nats_link {
    struct cluster *cluster;
    natsConnection *connection;
    natsInbox *inbox;
    natsSubscription *answers;
    natsMsg *message; /* the last that came */
    struct jsontree tree;
    uint32_t root; /* the root node, in `tree`, of the last answer's JSON */
};

/* Close it after a failure, too. */
bool nats_link_open(struct nats_link *link, struct cluster *cluster) MUST_USE;
void nats_link_close(struct nats_link *link);

/* Sends a request without waiting. nats_link_answer later returns `number` with the answer to it. */
bool nats_link_send(struct nats_link *link, const char *subject, struct bytes body, size_t number) MUST_USE;
/* Waits for the next message of any kind. */
bool nats_link_next(struct nats_link *link) MUST_USE;
/* Waits for the next answer, which is JSON. It may be an error of JetStream's. */
bool nats_link_answer(struct nats_link *link, size_t *number) MUST_USE;
/* Sends one request to "$JS.API.VERB.STREAM", and waits for its answer. */
bool nats_link_ask(struct nats_link *link, const char *verb, struct bytes body) MUST_USE;

/* JetStream's number of the error in the last answer; 0: it has none. */
uint64_t nats_link_error(const struct nats_link *link);
/* True if the last answer has no error; otherwise records that `what` failed, and returns false. */
bool nats_link_good(struct nats_link *link, const char *what) MUST_USE;

#endif
