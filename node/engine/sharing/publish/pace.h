/* pace: how soon this node may write the next block that is not full. Each block is an entry of its log, and partners limit
   entries: 500 a second on a link, and by default 64 MiB a day for an agency (PROTOCOL.md 9). The first PACE_FREE blocks need no
   pause. After them the pause grows with the share of PACE_PER_DAY that is used, from 11 ms to one second. Pure. */
#ifndef NODE_PACE_H
#define NODE_PACE_H

#include "gossip/core/allowance.h"

#define PACE_FREE    1000  /* half of the entries that a link takes in a burst */
#define PACE_PER_DAY 86400 /* 23 MB of entries: about a third of what a partner allows an agency by default */

/* Zero-initialise. Times are monotonic. */
struct pace {
    struct allowance blocks;
    uint64_t next_ms; /* no block should be written before this time */
};

void pace_charge(struct pace *pace, uint64_t now_ms, uint64_t entries);
static inline bool pace_allows(const struct pace *pace, uint64_t now_ms) { return now_ms >= pace->next_ms; }

#endif
