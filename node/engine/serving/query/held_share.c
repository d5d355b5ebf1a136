/* Decisions about quarantined objects apply to all nodes of the agency. Each node numbers its quarantine entries differently, so a
   shared decision names its entry by the objects' author, the reason for the quarantine, and the value. */
#include "node/access/access_files.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/holdings/blocking/quarantine.h"

#include <string.h>

#define SAID_BYTES 9 /* size of a quarantine decision as sent to other nodes: the state (1 byte) and its time (8 bytes) */

static void key_put(struct buf *out, const struct quarantine_entry *entry) {
    buf_put_raw(out, entry->agency_id, AGENCY_ID_BYTES);
    buf_put_u8(out, (uint8_t)entry->reason);
    buf_put_u8(out, entry->kind);
    if (entry->kind != 0) buf_put_raw(out, entry->value, entry->value_bytes);
}

static void decided_here(struct engine *engine, const struct quarantine_entry *entry) {
    uint8_t said[SAID_BYTES] = {(uint8_t)entry->state};
    SCOPED struct buf key = {0};
    put_be64(said + 1, entry->decided_ms);
    key_put(&key, entry);
    if (!key.failed) access_say(engine, ACCESS_HELD, bytes_of_buf(&key), bytes_of(said, sizeof said), false);
}

/* Looks for a newer decision on this quarantine entry that a sibling node has shared. A decision made before the entry existed at
   this node applies only if it was "always release", or if the entry is about a single value. */
static bool decided_there(const struct engine *engine, const struct quarantine_entry *entry, enum quarantine_decision *out) {
    static const enum quarantine_decision decisions[QUARANTINE_STATE_END] = {[QUARANTINE_WAITS] = QUARANTINE_UNDO,
                                                                             [QUARANTINE_REFUSED] = QUARANTINE_REFUSE,
                                                                             [QUARANTINE_RELEASED] = QUARANTINE_RELEASE,
                                                                             [QUARANTINE_ALWAYS] = QUARANTINE_RELEASE_ALWAYS};
    struct access_line line;
    SCOPED struct buf key = {0};
    key_put(&key, entry);
    bool said = access_said(engine, ACCESS_HELD, bytes_of_buf(&key), &line) && line.text.size == SAID_BYTES;
    enum quarantine_state state = said ? (enum quarantine_state)line.text.data[0] : QUARANTINE_STATE_END;
    if (state == 0 || state >= QUARANTINE_STATE_END || state == entry->state || line.changed_ms <= entry->decided_ms) return false;
    if (entry->kind == 0 && state != QUARANTINE_ALWAYS && line.changed_ms < entry->since_ms) return false;
    *out = decisions[state];
    return true;
}

/* Returns the number of the first quarantine entry on which another node of this agency has made a decision that differs from this
   node's state, and sets *decision to that decision. 0: there is no such entry. */
static uint32_t entry_due(const struct engine *engine, enum quarantine_decision *decision) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) {
        const struct quarantine_source *source = quarantine_of(engine)->sources[i];
        for (size_t j = 0; j < source->count; j++)
            if (decided_there(engine, &source->entries[j], decision)) return source->entries[j].number;
    }
    return 0;
}

void held_share(struct engine *engine) {
    struct quarantine_entry entry;
    enum quarantine_decision decision;
    quarantine_of(engine)->decided = decided_here;
    for (uint32_t number; (number = entry_due(engine, &decision)) != 0;)
        if (quarantine_decide(engine, NULL, number, decision, &entry) != OK) return;
}
