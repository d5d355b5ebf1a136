#include "node/control/bodies.h"
#include "node/engine/base/owed/owed.h"

#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/control/metrics.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"

/* Client requests about objects that agencies still lack: send an agency the objects published for everybody before it joined, and
   list what each agency is still to get. */

#define ROW_RUNS_MAX 4096 /* most ranges of store positions in one stored row that lists objects owed to an agency: 64 KiB */

/* --- sending a new partner the objects published before it joined --- */

/* Queues, for sending to the given agency, all objects that were published for everybody. Objects that the agency already has, or
   is not allowed to have, are skipped later, when the queue is sent. */
static uint64_t everybody_add(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id) {
    const struct owed_list *list = owed_list_of(engine, OWED_EVERYBODY);
    const struct owed_terms terms = {.reason = OWED_EARLIER, .named = true};
    SCOPED struct buf runs = {
        0}; /* a copy of the ranges of store positions, because owed_add may reallocate the list that holds them */
    uint64_t total = list ? list->spans.total : 0;
    if (list) buf_put_raw(&runs, list->spans.list, list->spans.count * sizeof(struct span));
    if (runs.failed) engine_fail(engine, "out of memory for the list of objects owed to an agency");
    size_t count = runs.size / sizeof(struct span);
    for (size_t at = 0; at < count; at += ROW_RUNS_MAX)
        owed_add(engine, batch, agency_id, terms, (const struct span *)(const void *)runs.data + at,
                 count - at < ROW_RUNS_MAX ? count - at : ROW_RUNS_MAX);
    return total;
}

enum err owed_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_name *ask = frame->record;
    uint8_t agency_id[AGENCY_ID_BYTES];
    const char *why = publisher_barred(engine);
    if (why) return server_refuse_as(client, ERR_DENIED, "node.barred", WITH(why, why));
    if (!engine_agency_of_name(engine, ask->name, agency_id) || !engine_agency(engine, agency_id))
        return server_refuse_as(client, ERR_NOT_FOUND, "owed.partner-unknown", WITH(name, ask->name));
    struct store_batch *batch = store_batch_new(engine->store);
    const uint64_t objects = everybody_add(engine, batch, agency_id);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    owed_of(engine)->look_ms = 0;
    ledger_act(engine, NULL, client, "history", engine_agency_name(engine, agency_id));
    return server_counts(client, frame->tag, &objects, 1);
}

/* --- status and metrics --- */

const char *owed_hindrance(struct engine *engine, const struct owed_list *list) {
    const char *why = recipients_unreachable(engine, list->agency_id);
    if (!why && list->await_kem != 0 && sealing_awaits_kem(engine, list->agency_id, list->await_kem))
        why = "the policy file requires ML-KEM for them, and one of its nodes has announced no ML-KEM key";
    if (!why && slots_await_first_kem(engine, list->agency_id))
        why = "its first ML-KEM key has yet to arrive, which takes a link to it or to a relay";
    if (!why && list->history && sealing_awaits_key(engine, list->agency_id))
        why = "a key that the policy file requires is missing";
    if (!why && memory_outdated(engine))
        why = "this node was off for months, and must first hear from another node of this agency what was recalled. Start one, "
              "or revoke them if they are lost";
    return why;
}

static uint64_t waiting_for(const struct engine *engine, const uint8_t *agency_id) {
    const struct owed_list *list = owed_list_of(engine, agency_id);
    return list && list->rows > 0 ? list->spans.total : 0;
}

struct telling {
    struct buf rows;
    uint32_t count;
};

static void row_put(struct telling *telling, const char *name, const char *away, uint64_t objects) {
    document_map(&telling->rows, KEY("agency", name), KEY("away", away ? away : ""), KEY("objects", objects));
    telling->count++;
}

void owed_status(const struct engine *engine, struct buf *out) {
    const struct owed *owed = owed_of(engine);
    struct telling telling = {0};
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        const char *away = recipients_unreachable(engine, id);
        uint64_t objects = waiting_for(engine, id);
        if ((away && !follows_tie(engine, id).expelled) || objects > 0)
            row_put(&telling, engine_agency_name(engine, id), away, objects);
    }
    for (size_t i = 0; i < owed->count; i++)
        if (!owed_is_set(&owed->lists[i]) && owed->lists[i].rows > 0 && !engine_agency(engine, owed->lists[i].agency_id))
            row_put(&telling, CONTROL_NAMELESS, "not pinned", owed->lists[i].spans.total);
    document_put_list(out, "waiting_for", telling.count, bytes_of_buf(&telling.rows));
    if (telling.rows.failed) out->failed = true;
    buf_free(&telling.rows);
}

void owed_figures(const struct engine *engine, struct metrics *out) {
    uint64_t away = 0;
    metrics_family(out, METRIC_GAUGE, "comity_waiting_objects",
                   "Upper bound on the objects queued for a partner that is offline or is receiving them.");
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        uint64_t objects = waiting_for(engine, id);
        bool is_away = recipients_unreachable(engine, id) != NULL;
        away += is_away;
        if (i <= OWED_FIGURES_MAX && (objects > 0 || is_away)) metrics_put(out, "agency", engine_agency_name(engine, id), objects);
    }
    metrics_one(out, METRIC_GAUGE, "comity_agencies_away", "Pinned agencies that nothing can be sealed to now.", away);
}
