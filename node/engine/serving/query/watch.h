/* watch: notifies the processes that serve consumers, such as the live feed's, of new objects and withdrawals, and sends them the
   files that list their permitted clients. */
#ifndef NODE_WATCH_H
#define NODE_WATCH_H

#include "node/control/metrics.h"
#include "node/engine/base/runtime/state.h"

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
    uint64_t gone;     /* the watching client has been notified of all withdrawals up to the tombstone with this number */
    /* number of access files (the lists of tokens, clients and the like) that were sent to the process on this connection and that
       it has not confirmed yet */
    uint64_t unsaid;
    /* for a client that changed an access file: when to stop waiting for all processes to confirm the change */
    uint64_t files_due_ms;
    struct live_counts live; /* the statistics that the live feed's process last reported on this connection */
};
CLIENT_STATE(watching);

void watch_work(struct engine *engine); /* reports new objects and withdrawals */
/* sends changed access files to the watching processes; `changed` has one bit per enum access_file */
void watch_files(struct engine *engine, unsigned changed);
/* The counts of the live process; null if it is not connected or has not reported yet. */
const struct live_counts *watch_live(const struct engine *engine);

#endif
