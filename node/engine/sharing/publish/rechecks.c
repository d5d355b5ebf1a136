#include "node/engine/sharing/publish/rechecks.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define PAUSE_MS    (30 * SECOND_MS) /* between two passes, at least */
#define HEARD_MS    (10 * MINUTE_MS) /* after so long, a linked sibling has told what it knew */
#define KEPT_MS     (90 * DAY_MS)
#define TURN_STATES 64

SCHEMA(recheck, IS(1), FIXED(uuid), UINT(timestamp), BOOL(draft), BOOL(certain), BIN(attributes), BIN(gone), UINT(sent_ms),
       FIXED(list.bytes), UINT(uid), UINT(sender.role), UINT(sender.login), CHARS(sender.name), UINT(sender.labels),
       UINT(sender.group_labels), UINT(sender.exits), OWN(sender.scope, scope), BOOL(sender.scope.only),
       UINT(sender.scope.withheld), UINT(sender.group_names), BOOL(sender.writes));

static void pass_by(struct engine *engine, uint64_t after_ms) {
    struct rechecks *states = rechecks_of(engine);
    states->due_ms = MIN(states->due_ms, after_ms);
    engine_wake_at(engine, states->due_ms);
}

static bool has_sibling(const struct engine *engine) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++)
        if (sibling_at(engine, i)) return true;
    return false;
}

enum err rechecks_put(struct engine *engine, struct store_batch *batch, const struct client *client, struct recheck *state) {
    if (!has_sibling(engine)) return OK;
    state->sent_ms = engine_wall_ms(engine);
    state->list = publishing_of(client)->publication.list;
    state->uid = client->uid;
    state->sender = client->principal;
    pass_by(engine, engine_monotonic_ms(engine) + PAUSE_MS);
    const uint64_t number = store_id_mark(engine->store, bytes_of(state->uuid, UUID_BYTES));
    return rows_put_record(batch, ROW_KEY(ROW_EVENT_SENT, number), recheck_schema(), state);
}

void rechecks_learned(struct engine *engine, struct store_batch *, const struct memory_fact *) {
    pass_by(engine, rechecks_of(engine)->began_ms + PAUSE_MS);
}

/* --- a pass --- */

/* The state goes the way of its first comparison, as a client of the engine's own. *recalls: it has ended something. */
static enum err state_compare(struct engine *engine, const struct recheck *state, bool *awaits, bool *recalls) {
    struct client *client = calloc(1, sizeof *client);
    enum err err = client ? modules_client_new(engine->modules, client) : ERR_MEMORY;
    if (err == OK) {
        struct events *events = &publishing_of(client)->events;
        struct event_sent sent = {.timestamp = state->timestamp, .size = state->attributes.size, .draft = state->draft};
        memcpy(sent.uuid, state->uuid, UUID_BYTES);
        client->uid = state->uid;
        client->principal = state->sender;
        publishing_of(client)->publication.list = state->list;
        events->certain = state->certain;
        buf_put_raw(&events->sent, &sent, sizeof sent);
        buf_put(&events->attributes, state->attributes);
        buf_put(&events->gone, state->gone);
        err = events_settle_again(engine, client, awaits);
        *recalls = events->withdrawn > 0;
        events_free(events);
    }
    if (client) modules_client_end(engine->modules, client);
    free(client);
    return err;
}

struct next_row {
    bool found;
    uint64_t number;
    struct buf value;
};

static bool row_take(void *context, const struct stored_row *row) {
    struct next_row *next = context;
    next->found = true;
    next->number = row->numbers[0];
    buf_put(&next->value, row->value);
    return false;
}

/* Compares the pass's next state. False: that was enough for one round. */
static bool pass_go_on(struct engine *engine, struct store_batch *batch) {
    struct rechecks *states = rechecks_of(engine);
    struct next_row row = {0};
    struct recheck state = {0};
    bool awaits = false, recalls = false;
    enum err err = rows_each_from(engine->store, ROW_RANGE(ROW_EVENT_SENT), ROW_KEY(ROW_EVENT_SENT, states->next), row_take, &row);
    if (err == OK) err = buf_result(&row.value);
    if (err == OK && row.found && recheck_read(&state, bytes_of_buf(&row.value)) && state.attributes.size % UUID_BYTES == 0)
        err = state_compare(engine, &state, &awaits, &recalls);
    buf_free(&row.value);
    const uint64_t now_ms = engine_wall_ms(engine);
    const bool heard = !awaits && memory_lagging(engine, MEMORY_UNHEARD | MEMORY_UNLINKED, NULL) == 0;
    if (err == OK && row.found && now_ms >= state.sent_ms + (heard ? HEARD_MS : KEPT_MS))
        rows_drop(batch, ROW_KEY(ROW_EVENT_SENT, row.number));
    else if (err != OK || row.found)
        pass_by(engine, engine_monotonic_ms(engine) + (awaits ? PAUSE_MS : HEARD_MS));
    states->next = row.number + 1;
    states->passing = row.found && states->next != 0;
    return states->passing && !recalls;
}

void rechecks_work(struct engine *engine) {
    struct rechecks *states = rechecks_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!states->passing && states->due_ms > now_ms) {
        engine_wake_at(engine, states->due_ms);
        return;
    }
    /* Facts come in no order: an event's parts may be here before its later head. */
    if (engine->replaying || engine->unbriefed || memory_lagging(engine, MEMORY_DIFFERS, NULL) > 0) {
        engine_wake_at(engine, now_ms + PAUSE_MS);
        return;
    }
    if (!states->passing) *states = (struct rechecks){.due_ms = UINT64_MAX, .began_ms = now_ms, .passing = true};
    struct store_batch *batch = store_batch_new(engine->store);
    for (int i = 0; i < TURN_STATES && pass_go_on(engine, batch); i++) {
    }
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
    if (states->passing) engine_wake_at(engine, 0);
}
