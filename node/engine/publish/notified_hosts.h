/* notified_hosts: the hosts, names and accounts that this agency has told its members about. They are victims, and must not be
   published as attackers (holding.h). The table also has all values in partners' findings. Findings have no values for the store's
   index, so memory has this one. node/engine/notify/host_index.c keeps it current. */
#ifndef NODE_NOTIFIED_HOSTS_H
#define NODE_NOTIFIED_HOSTS_H

#include "node/base/hashtable.h"
#include "node/engine/runtime/state.h"
#include "node/formats/values/search_key.h"

#define NOTIFIED_HOST_RECEIVED (UINT64_C(1) << 40) /* flips the key of a value in a partner's findings */

struct notified_host {
    uint64_t key;
    uint64_t cursor, earlier; /* of the last two parts that name it, for the last may be recalled; `earlier` 0: there is one */
};

struct notified_hosts {
    struct hashtable table;
    unsigned labels;   /* of the parts, as bits of enum tlp */
    uint64_t unread;   /* the parts from this cursor on have yet to be read since the start; 0: none */
    uint64_t sweep_ms; /* monotonic time at which the hosts of ended parts are dropped; 0: none is due */
};
MODULE_STATE(notified_hosts);

static inline uint64_t notified_host_key(struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    return hashtable_hash(search_key_for_identity(value, room).value) + value.kind;
}

#endif
