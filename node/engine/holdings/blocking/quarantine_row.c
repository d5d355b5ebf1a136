#include "node/engine/holdings/blocking/quarantine_row.h"

#include "gossip/codec/schema_table.h"

SCHEMA(quarantine_entry, IS(1), UINT(number), UINT(reason, 1, QUARANTINE_REASON_END - 1), UINT(state, 1, QUARANTINE_STATE_END - 1),
       FIXED(agency_id), UINT(since_ms), UINT(decided_ms), UINT(objects), UINT(first), UINT(last), UINT(day), UINT(day_last),
       UINT(settled), UINT(usual), UINT(kind, 0, OBSERVABLE_KIND_COUNT - 1), PART(value, value_bytes), CHARS(list));

static const char *const reasons[] = {NULL, "jump", "flagged", "sources", "errors", "profile", "wide", "suspended"};
static const char *const states[] = {NULL, "waits", "refused", "released", "always"};

const char *quarantine_reason_name(enum quarantine_reason reason) {
    return (unsigned)reason < QUARANTINE_REASON_END ? reasons[reason] : NULL;
}

const char *quarantine_state_name(enum quarantine_state state) {
    return (unsigned)state < QUARANTINE_STATE_END ? states[state] : NULL;
}
