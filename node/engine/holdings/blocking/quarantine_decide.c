/* Carries out a person's decision on a quarantine entry, such as releasing or refusing its objects. */
#include "crypto/units.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/base/ledger/ledger.h"

#include <stdio.h>

/* Finds the quarantine entry with this number, and its agency's state. Null: there is no such entry. */
static struct quarantine_entry *find(struct engine *engine, uint32_t number, struct quarantine_source **source) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) {
        *source = quarantine_of(engine)->sources[i];
        for (size_t j = 0; j < (*source)->count; j++)
            if ((*source)->entries[j].number == number) return &(*source)->entries[j];
    }
    return NULL;
}

static bool holds(enum quarantine_state state) { return state == QUARANTINE_WAITS || state == QUARANTINE_REFUSED; }

static enum quarantine_state state_after(enum quarantine_decision decision) {
    static const enum quarantine_state states[] = {[QUARANTINE_RELEASE] = QUARANTINE_RELEASED,
                                                   [QUARANTINE_RELEASE_ALWAYS] = QUARANTINE_ALWAYS,
                                                   [QUARANTINE_REFUSE] = QUARANTINE_REFUSED,
                                                   [QUARANTINE_UNDO] = QUARANTINE_WAITS};
    return states[decision];
}

/* Records the decision in the ledger, without the quarantined value. */
static void tell(struct engine *engine, struct store_batch *batch, const struct client *client,
                 const struct quarantine_entry *entry) {
    static const char *const acts[] = {[QUARANTINE_WAITS] = "held undo",
                                       [QUARANTINE_REFUSED] = "held refuse",
                                       [QUARANTINE_RELEASED] = "held release",
                                       [QUARANTINE_ALWAYS] = "held release always"};
    char about[160];
    snprintf(about, sizeof about, "entry %u: %s of %s, %llu objects", (unsigned)entry->number,
             quarantine_reason_name(entry->reason), engine_agency_name(engine, entry->agency_id),
             (unsigned long long)entry->objects);
    ledger_act(engine, batch, client, acts[entry->state], about);
}

/* After a person has permanently exempted a source from one reason for quarantine, releases the source's other entries that wait
   for that reason. */
static void always_sweep(struct quarantine_source *source, struct store_batch *batch, uint32_t number,
                         enum quarantine_reason reason) {
    for (size_t i = source->count; i > 0; i--) {
        const struct quarantine_entry *other = &source->entries[i - 1];
        if (other->number != number && other->reason == reason && other->state != QUARANTINE_REFUSED)
            quarantine_drop(source, batch, other);
    }
}

enum err quarantine_decide(struct engine *engine, const struct client *client, uint32_t number, enum quarantine_decision decision,
                           struct quarantine_entry *out) {
    struct quarantine_source *source;
    struct quarantine_entry *entry = find(engine, number, &source);
    enum quarantine_state state = state_after(decision);
    if (!entry) return ERR_NOT_FOUND;
    if (entry->state == state) return ERR_EXISTS;
    struct store_batch *batch = store_batch_new(engine->store);
    bool jump = entry->reason == QUARANTINE_JUMP, held = holds(entry->state);
    entry->state = state;
    entry->decided_ms = engine_wall_ms(engine);
    *out = *entry;
    tell(engine, batch, client, entry);
    if (jump && !holds(state)) {
        volume_release(&source->volume, (uint32_t)(entry->decided_ms / DAY_MS));
        quarantine_volume_put(batch, source);
    }
    /* A decision closes this quarantine entry, which holds objects that fewer agencies report than min_sources requires. So restart
       the count of such objects: later ones go into a new entry. */
    if (entry->reason == QUARANTINE_SOURCES) source->waiting = 0;
    /* Decide whether the quarantine entry can be deleted now. An entry for a surge in volume can once it is released, whereas an
       entry for a single value stays, to record the release. An entry that goes back to waiting is deleted if it holds no objects,
       as is the case after the decision "always release" (QUARANTINE_ALWAYS) is undone. */
    bool over = (jump && state == QUARANTINE_RELEASED) || (state == QUARANTINE_WAITS && entry->objects == 0);
    if (state == QUARANTINE_ALWAYS) {
        entry->objects = 0;
        always_sweep(source, batch, number, out->reason);
    }
    entry = find(engine, number, &source);
    if (over)
        quarantine_drop(source, batch, entry);
    else
        quarantine_put(batch, entry);
    store_commit(engine->store, batch, 0);
    quarantine_of(engine)->fence |= held != holds(state);
    return OK;
}
