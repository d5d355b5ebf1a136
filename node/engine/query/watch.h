/* watch: notifies the node's outer processes of new objects and withdrawals, and sends them the files that list their clients. */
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
/* Per connection. */
struct watching {
    bool on;
    unsigned files;        /* CONTROL_WATCH_ bits */
    uint64_t tag, end;     /* all objects before `end` were reported */
    uint64_t gone;         /* all withdrawals up to this number were reported */
    uint64_t unsaid;       /* files that the process was sent and has not confirmed yet */
    uint64_t files_due_ms; /* a client that changed such a file gets its reply when all processes have confirmed, or at this time */
    struct live_counts live; /* the counts that the live process reported */
};
CLIENT_STATE(watching);

void watch_work(struct engine *engine);                    /* reports new objects and withdrawals */
void watch_files(struct engine *engine, unsigned changed); /* sends the changed files again; one bit per enum access_file */
/* The counts of the live process; null if it is not connected or has not reported yet. */
const struct live_counts *watch_live(const struct engine *engine);

#endif
