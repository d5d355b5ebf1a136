#include "node/engine/sharing/publish/pace.h"

#include "crypto/units.h"

#define PAUSE_MS_MAX (DAY_MS / PACE_PER_DAY)
/* blocks that were written without waiting add their pauses to the next wait, but at most this many pauses */
#define PAUSES_MAX 8

void pace_charge(struct pace *pace, uint64_t now_ms, uint64_t entries) {
    if (entries == 0) return;
    allowance_charge(&pace->blocks, PACE_PER_DAY, now_ms, entries);
    const uint64_t used = allowance_used(&pace->blocks, PACE_PER_DAY, now_ms);
    if (used < PACE_FREE) return;
    const uint64_t pause_ms = used < PACE_PER_DAY ? used * PAUSE_MS_MAX / PACE_PER_DAY : PAUSE_MS_MAX;
    const uint64_t next_ms = (pace->next_ms > now_ms ? pace->next_ms : now_ms) + entries * pause_ms;
    const uint64_t latest_ms = now_ms + PAUSES_MAX * pause_ms;
    pace->next_ms = next_ms < latest_ms ? next_ms : latest_ms;
}
