/* notified_hosts: the hosts, names and accounts that this agency has told its members about. They are victims, and must not be
   published as attackers (holding.h). It also has all values in partners' findings. Findings have no values for the store's index,
   so each value has a row for each part that names it. node/apps/victims/engine/notify/host_index.c writes them. */
#ifndef NODE_NOTIFIED_HOSTS_H
#define NODE_NOTIFIED_HOSTS_H

#include "gossip/records/item.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/row_key.h"

#define NOTIFIED_HOSTS_CACHED 256

struct notified_host {
    uint64_t cursor, earlier; /* of the last two parts that name it; 0: there is none */
};

struct engine;

struct notified_hosts {
    /* If a constituent claims exactly this domain: finds parts with findings about that constituent, whichever hosts they name. */
    enum err (*domain_find)(struct engine *engine, struct observable value, struct notified_host *out);
    unsigned labels; /* of the parts, as bits of enum tlp */
    bool stored[2];  /* there are own parts; there are partners' */
    uint64_t unread; /* the parts from this cursor on were stored by an earlier release, and have no rows yet; 0: none */
    /* A report names its sinkhole in every row. An answer holds while the store's end stays. */
    struct notified_answer {
        uint64_t key, end;
        struct notified_host host;
    } cache[NOTIFIED_HOSTS_CACHED];
};
MODULE_STATE(notified_hosts);

/* `received`: in a partner's findings. */
uint64_t notified_host_key(const struct engine *engine, struct observable value, bool received);
struct row_key notified_host_row(uint64_t key, uint64_t cursor);
enum err notified_host_find(struct engine *engine, struct observable value, bool received, struct notified_host *out);
/* Appends the cursors of all parts that name the value, each a uint64_t. */
enum err notified_host_parts(struct buf *cursors, struct engine *engine, struct observable value, bool received);

#endif
