#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/holdings/recall/recalls.h"

#include <string.h>

/* Loads the stored state of logs into the core: their ends, their fork proofs, and the epochs that this node can read. All logs are
   loaded at the start. An agency's logs are loaded when it is pinned again, so that they continue from their stored end. */

static bool payload_sum(void *context, uint64_t seq, size_t bytes) {
    (void)seq;
    *(uint64_t *)context += bytes;
    return true;
}

static bool log_take(void *context, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq_first, uint64_t seq_last) {
    struct engine *engine = context;
    struct event event = {.kind = EVENT_LOG};
    struct entry entry;
    bool verified;
    struct buf prekey = {0};
    SCOPED struct buf level = {0};
    (void)seq_first;
    buf_clear(&engine->scratch_entry);
    if (store_entry(engine->store, node_id, seq_last, &engine->scratch_entry, &verified) != OK ||
        entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK) {
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the last entry of a stored log cannot be read");
        return true;
    }
    if (rows_get(engine->store, ROW_KEY(ROW_PREKEY, node_id), &prekey, NULL) != OK) {
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a node's prekey cannot be read: objects for it may wait for its next one");
        buf_clear(&prekey);
    }
    event.log.node_id = node_id;
    event.log.seq = seq_last;
    event.log.id = entry.id;
    event.log.prekey = bytes_of_buf(&prekey);
    node_levels_stored(engine, node_id, &level);
    event.log.level = bytes_of_buf(&level);
    if (store_payloads(engine->store, node_id, payload_sum, &event.log.payload_bytes) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "stored payloads cannot be counted");
    enum err err = engine_step(engine, &event);
    if (err != OK && err != ERR_UNKNOWN_AUTHOR)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a stored log was rejected: %s", err_text(err));
    meter_stored(engine, node_id);
    buf_free(&prekey);
    return true;
}

static bool fork_take(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct event event = {.kind = EVENT_FORK, .fork = {.proof = row->value}};
    enum err err = engine_step(engine, &event);
    if (err != OK && err != ERR_UNKNOWN_AUTHOR)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a stored proof (%s) was rejected: %s", row->key.text, err_text(err));
    return true;
}

static bool ours_take(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct event event = {.kind = EVENT_EPOCH};
    if (!epochs_row_ours(row->value)) return true;
    event.epoch.node_id = row->id;
    event.epoch.seq = row->numbers[0];
    event.epoch.readable = true;
    engine_must_step(engine, &event);
    return true;
}

enum err logs_load_all(struct engine *engine) {
    enum err err = store_logs(engine->store, log_take, engine);
    if (err == OK) err = recalls_load(engine);
    if (err == OK) engine->counters.blocks_bad = unread_load(engine, NULL);
    if (err == OK) err = node_levels_load(engine);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_FORK), fork_take, engine);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_EPOCH), ours_take, engine);
    return err;
}

/* --- logs that became known after the start --- */

/* How far a stored log is one chain of its agency, from its first entry on. */
struct walk {
    const uint8_t *agency_id;
    uint8_t previous[HASH_BYTES];
    uint64_t last;
    bool parted; /* the entries after `last` do not belong to this chain */
};

static bool walk_visit(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct walk *walk = context;
    struct entry entry;
    (void)verified;
    walk->parted = entry_parse(&entry, bytes) != OK || entry.seq != seq || seq != walk->last + 1 ||
                   memcmp(entry.agency_id, walk->agency_id, AGENCY_ID_BYTES) != 0 ||
                   memcmp(entry.previous, walk->previous, HASH_BYTES) != 0;
    if (walk->parted) return false;
    walk->last = seq;
    memcpy(walk->previous, entry.id, HASH_BYTES);
    return true;
}

/* Returns the last entry up to which a stored log is one branch, and drops the later entries. 0: there is no such entry. */
static uint64_t end_checked(struct engine *engine, const struct gossip_log_view *view) {
    struct walk walk = {.agency_id = view->agency_id};
    uint64_t end = 0;
    enum err err = store_log_end(engine->store, view->node_id, &end);
    if (err == ERR_NOT_FOUND) return 0;
    if (err == OK) err = store_entries(engine->store, view->node_id, 1, walk_visit, &walk);
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "a stored log cannot be read: %s", err_text(err));
    if (err != OK || !walk.parted) return end; /* damage is not a conflict: it is handled when the entries are requested */
    engine_event(engine, LOG_STORE_DAMAGED, NULL, "the stored log of %s is intact only up to entry %llu: the rest is fetched",
                 engine_agency_name(engine, view->agency_id), (unsigned long long)walk.last);
    logs_truncate(engine, view->node_id, walk.last + 1, 0);
    store_wait(engine->store);
    return walk.last;
}

static void log_take_again(struct engine *engine, const struct gossip_log_view *view) {
    uint64_t end = end_checked(engine, view);
    enum err err = OK;
    if (end > 0) {
        (void)log_take(engine, view->node_id, 1, end);
        err = rows_each(engine->store, ROW_RANGE(ROW_EPOCH, view->node_id), ours_take, engine);
        if (err == OK) err = recalls_load_again(engine, view->node_id);
        if (err == OK) (void)unread_load(engine, view->node_id);
    }
    /* The proof of a fork is kept even if the entries are gone. */
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_FORK, view->node_id), fork_take, engine);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the epochs and recalls of a stored log cannot be read: %s", err_text(err));
}

void logs_load_known(struct engine *engine, const uint8_t *agency_id) {
    struct gossip_log_view view;
    for (size_t i = 0; i < gossip_log_count(engine->gossip) && !engine->stopping; i++) {
        gossip_log_view(engine->gossip, i, &view);
        if (agency_id && memcmp(view.agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        /* The core already knows the ends of the other logs. */
        if (!view.own && view.head == 0 && view.fork_seq == 0) log_take_again(engine, &view);
    }
}

/* --- one branch --- */

void logs_truncate(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t ticket) {
    store_wait(engine->store);
    struct store_batch *batch = store_batch_new(engine->store);
    if (store_batch_truncate(batch, node_id, seq) != OK) {
        engine_fail(engine, "an invalid branch of a log could not be dropped");
        store_batch_free(batch);
        return;
    }
    recall_truncate(engine, batch, node_id, seq);
    epochs_truncate(engine, batch, node_id, seq);
    pair_texts_truncate(engine, batch, node_id, seq);
    reader_truncate(engine, node_id, seq);
    store_commit(engine->store, batch, ticket);
}

/* Usually no entries are stored under these numbers. But a log whose end could not be read at the start (log_take) starts empty in
   the core, and is fetched from a peer that may hold another branch. */
void logs_one_branch(struct engine *engine, struct bytes entries) {
    struct entry entry, here;
    bool verified;
    for (; entries.size > 0 && entry_parse(&entry, entries) == OK;
         entries = bytes_of(entries.data + entry.size, entries.size - entry.size)) {
        buf_clear(&engine->scratch_entry);
        enum err err = store_entry(engine->store, entry.node_id, entry.seq, &engine->scratch_entry, &verified);
        if (err == ERR_NOT_FOUND) return;
        /* A damaged entry is replaced by the new one. */
        if (err != OK || entry_parse(&here, bytes_of_buf(&engine->scratch_entry)) != OK) continue;
        if (memcmp(here.id, entry.id, HASH_BYTES) == 0) continue;
        logs_truncate(engine, entry.node_id, entry.seq, 0);
        return;
    }
}
