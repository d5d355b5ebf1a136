/* access_room: keeps room in the table of shared settings (shared_access.h) for those that access depends on.

   - From half of the rows on, the oldest history goes: acknowledgements, and removed constituents and routes.
   - From three quarters on, new acknowledgements and decisions about values in quarantine are refused.
   - From seven eighths on, the oldest removals of any kind go.
   - A full table refuses every new setting (unapplied.h), but never a change to one that it has. */
#ifndef NODE_ACCESS_ROOM_H
#define NODE_ACCESS_ROOM_H

#include "node/engine/base/runtime/state.h"

#include <stdint.h>

#define ACCESS_ROWS_MAX 262144

struct access_room {
    uint64_t look_ms; /* monotonic: the table is not searched again before this time, because too little could go */
};
MODULE_STATE(access_room);

/* Does it depend on settings of this kind (enum access_file) who gets or may do what? */
bool access_guards(uint64_t file);
bool access_is_full(const struct engine *engine);
bool access_room_for(const struct engine *engine, uint64_t file); /* for one more setting of this kind */
void access_room_work(struct engine *engine);

#endif
