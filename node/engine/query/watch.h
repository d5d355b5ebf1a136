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
/* State of a connection that watches for new objects and withdrawals. */
struct watching {
    bool on;
    unsigned files;    /* the access files that the watcher wants, as CONTROL_WATCH_* bits */
    uint64_t tag, end; /* tag of the watch request; all objects before the cursor `end` have been reported */
    uint64_t gone;     /* all withdrawals up to this number were reported */
    uint64_t unsaid;   /* number of access files that were sent to the process and that it has not confirmed yet */
    /* for a client that changed an access file: when to stop waiting for all processes to confirm the change */
    uint64_t files_due_ms;
    struct live_counts live; /* the counts that the live process reported */
};
CLIENT_STATE(watching);

void watch_work(struct engine *engine); /* reports new objects and withdrawals */
/* sends changed access files to the watching processes; `changed` has one bit per enum access_file */
void watch_files(struct engine *engine, unsigned changed);
/* The counts of the live process; null if it is not connected or has not reported yet. */
const struct live_counts *watch_live(const struct engine *engine);

#endif
