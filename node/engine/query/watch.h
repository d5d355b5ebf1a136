/* watch: what the node's outer processes are told of: what is new, and files about those whom they let in. */
#ifndef NODE_WATCH_H
#define NODE_WATCH_H

#include "node/control/metrics.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;

struct live_counts {
    bool told;
    uint64_t counts[CONTROL_LIVE_COUNT];
};
/* Of one connection. */
struct watching {
    bool on;
    unsigned files;          /* CONTROL_WATCH_ bits */
    uint64_t tag, end;       /* told of all before it */
    uint64_t gone;           /* and of all withdrawals up to this one */
    uint64_t unsaid;         /* files that it was sent and does not say it holds yet */
    uint64_t files_due_ms;   /* whoever changed such a file is answered when nobody has an older one, or then */
    struct live_counts live; /* what the live process told of itself */
};
CLIENT_STATE(watching);

void watch_work(struct engine *engine);                    /* tells of what is new */
void watch_files(struct engine *engine, unsigned changed); /* a bit for each enum access_file: they are sent again */
/* The live process's client; null where there is none, or it said nothing yet. */
const struct live_counts *watch_live(const struct engine *engine);

#endif
