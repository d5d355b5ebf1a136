/* Removing is harmless to repeat, so the sets are stored again only when they are empty. */
#include "node/apps/oneway/engine/inward.h"

#include "node/apps/oneway/requests.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#define STEP_PAGES 256
#define RETRY_MS   10000
#define SOON_MS    50

struct step {
    struct engine *engine;
    struct store_batch *batch;
    const struct spans *leaving;
    enum tombstone_cause cause;
    uint8_t node_id[NODE_ID_BYTES];
};

/* Removes those of the page at or behind `cursor`, and sets *next behind it. An error: some may still be there. */
static enum err page_leave(const struct step *step, uint64_t cursor, uint64_t *next) {
    struct store *store = step->engine->store;
    const struct read_mark mark = store_read_mark(store);
    struct page_head head;
    struct recall marked = {0};
    const enum err err = store_page_head(store, cursor, &head);
    *next = err == OK ? head.cursor + head.item_count : err == ERR_NOT_FOUND ? UINT64_MAX : cursor + 1;
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    if (memcmp(head.node_id, step->node_id, NODE_ID_BYTES) != 0) return OK;
    for (uint32_t i = 0; i < head.item_count; i++)
        if (spans_has(step->leaving, head.cursor + i)) recall_mark(&marked, head.item_first + i);
    const struct recall_place place = {.holder = head.seq, .cursor = head.cursor, .items = head.item_count, .own = true};
    step->engine->counters.objects_withdrawn += withdraw_items(step->engine, step->batch, &place, &marked, step->cause);
    return store_read_since(store, mark);
}

/* One cause at a time, for a batch may change a page only once. */
static void step_run(struct engine *engine, struct store_batch *batch, struct inward_link *link, enum inward_cause cause) {
    static const enum tombstone_cause causes[INWARD_CAUSES] = {TOMBSTONE_ERASURE, TOMBSTONE_RECALL, TOMBSTONE_EXPIRY};
    struct step step = {engine, batch, &link->leaving[cause], causes[cause], {0}};
    struct spans done = {0};
    uint64_t *at = &link->leaving_at[cause], cursor;
    enum err err = OK;
    inward_node_id(step.node_id, link);
    for (size_t pages = 0; err == OK && pages < STEP_PAGES && (cursor = spans_next(step.leaving, *at)) != UINT64_MAX; pages++)
        if (page_leave(&step, cursor, at) == OK) err = spans_add(&done, cursor, *at);
    if (err == OK) err = spans_select(&link->leaving[cause], step.leaving, &done, false);
    if (err != OK) engine_fail(engine, "out of memory while objects are removed");
    spans_free(&done);
}

/* INWARD_CAUSES: nothing is left to try. */
static enum inward_cause cause_due(const struct inward_link *link) {
    enum inward_cause cause = 0;
    while (cause < INWARD_CAUSES && spans_next(&link->leaving[cause], link->leaving_at[cause]) == UINT64_MAX) cause++;
    return cause;
}

static void retry(struct engine *engine, struct inward_link *link) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (link->retry_ms == 0) {
        link->retry_ms = now_ms + RETRY_MS;
        engine_event(engine, LOG_RECALL_FAILED, NULL, "some objects of the one-way link %s cannot be read, and so not removed",
                     link->row.key.name);
    }
    engine_wake_at(engine, link->retry_ms);
    if (now_ms < link->retry_ms) return;
    link->retry_ms = 0;
    memset(link->leaving_at, 0, sizeof link->leaving_at);
}

void inward_work(struct engine *engine) {
    struct inward *inward = inward_of(engine);
    for (struct inward_link *link = inward->links; link < inward->links + inward->count; link++) {
        const enum inward_cause cause = cause_due(link);
        const bool empty = inward_leaving(link) == 0;
        if (!empty && cause == INWARD_CAUSES) retry(engine, link);
        if (cause == INWARD_CAUSES && !(empty && link->row.removed)) continue;
        engine_wake_at(engine, engine_monotonic_ms(engine) + SOON_MS);
        if (recalls_of(engine)->writing || !store_terms_ready(engine->store)) return;
        struct store_batch *batch = store_batch_new(engine->store);
        if (!empty) step_run(engine, batch, link, cause);
        if (inward_leaving(link) == 0 && link->row.removed)
            inward_drop(engine, batch, link);
        else if (inward_leaving(link) == 0)
            inward_keep(engine, batch, link, true);
        withdraw_commit(engine, batch);
    }
}

static enum err settle_go_on(struct engine *engine, struct client *client) {
    const struct inward *inward = inward_of(engine);
    uint64_t keys = 0;
    for (const struct inward_link *link = inward->links; link < inward->links + inward->count; link++) {
        if (cause_due(link) != INWARD_CAUSES || (link->row.removed && inward_leaving(link) == 0)) return OK;
        if (inward_leaving(link) > 0)
            return server_refuse_as(client, ERR_CORRUPT, "oneway.unreadable", WITH(name, link->row.key.name));
        keys += (get_be64(link->row.key.public_key) >> 8) + link->row.trusted_ms;
    }
    return recalls_of(engine)->writing ? OK : server_counts(client, client->tag, &keys, 1);
}

enum err inward_ask_settle(struct engine *engine, struct client *client, const struct frame *frame) {
    server_later(client, frame->tag, settle_go_on);
    return settle_go_on(engine, client);
}
