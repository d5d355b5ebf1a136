#include "node/engine/sharing/restoring/unfetched.h"

#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>
#include <sys/param.h>

#define LOOK_MS      10000
#define KEEP_MS      (3600ull * 1000)
#define PAUSE_MS     (12 * KEEP_MS) /* between two requests about one log: each may cost its author much work */
#define ENTRIES_EACH 20000          /* read at one look, of all logs together */

struct log_mark {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t mark;   /* the first entry that is not dealt with */
    uint64_t head;   /* at the last look. The core may not know yet whether it wants a later block */
    uint64_t ask_ms; /* monotonic time before which the log is left alone */
};

static struct log_mark *marks(const struct unfetched *unfetched) { return (struct log_mark *)(void *)unfetched->logs.data; }

static size_t mark_count(const struct unfetched *unfetched) { return unfetched->logs.size / sizeof(struct log_mark); }

/* Null: out of memory. */
static struct log_mark *mark_of(struct unfetched *unfetched, const uint8_t *node_id) {
    struct log_mark first = {.mark = 1};
    for (size_t i = 0; i < mark_count(unfetched); i++)
        if (memcmp(marks(unfetched)[i].node_id, node_id, NODE_ID_BYTES) == 0) return &marks(unfetched)[i];
    memcpy(first.node_id, node_id, NODE_ID_BYTES);
    buf_put_raw(&unfetched->logs, &first, sizeof first);
    return unfetched->logs.failed ? NULL : &marks(unfetched)[mark_count(unfetched) - 1];
}

enum err unfetched_load(struct engine *engine) {
    struct unfetched *unfetched = unfetched_of(engine);
    SCOPED struct buf value = {0};
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_UNFETCHED), &value, NULL);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "it is no longer known which payloads were fetched: %s", err_text(err));
    unfetched->since_ms = err == OK && value.size >= 8 ? get_be64(value.data) : engine_wall_ms(engine);
    for (size_t at = 8; err == OK && at + NODE_ID_BYTES + 8 <= value.size; at += NODE_ID_BYTES + 8) {
        struct log_mark *log = mark_of(unfetched, value.data + at);
        if (log) log->mark = get_be64(value.data + at + NODE_ID_BYTES);
    }
    return buf_result(&unfetched->logs);
}

void unfetched_free(struct engine *engine) { buf_free(&unfetched_of(engine)->logs); }

/* A mark that is stored late costs at most a needless request. */
static void marks_keep(struct engine *engine, struct store_batch *batch) {
    struct unfetched *unfetched = unfetched_of(engine);
    SCOPED struct buf value = {0};
    buf_put_u64(&value, unfetched->since_ms);
    for (size_t i = 0; i < mark_count(unfetched); i++) {
        buf_put_raw(&value, marks(unfetched)[i].node_id, NODE_ID_BYTES);
        buf_put_u64(&value, marks(unfetched)[i].mark);
    }
    if (!value.failed) rows_put(batch, ROW_KEY(ROW_UNFETCHED), bytes_of_buf(&value));
    unfetched->moved = false;
    unfetched->keep_ms = engine_monotonic_ms(engine) + KEEP_MS;
}

struct looking {
    struct engine *engine;
    struct log_mark *log;
    size_t entries;
    uint64_t missed_ms; /* the time of the log's first missed block; 0: none */
};

static bool was_missed(struct engine *engine, const struct entry *entry) {
    struct block_body body;
    uint64_t cursor;
    uint32_t items;
    return entry->type == ENTRY_BLOCK && entry->time_ms >= unfetched_of(engine)->since_ms &&
           block_body_read(&body, entry->body) == OK && !block_has_keys(&body, entry->seq) &&
           !gossip_recalled(engine->gossip, entry->node_id, entry->seq) &&
           !store_block(engine->store, entry->node_id, entry->seq, &cursor, &items);
}

/* Moves the mark over the entries whose payloads can no longer be fetched. */
static bool expired_visit(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct looking *looking = context;
    struct entry entry;
    (void)verified;
    if (++looking->entries >= ENTRIES_EACH || entry_parse(&entry, bytes) != OK) return false;
    if (entry.time_ms + PUBLISHER_EXPIRE_MS > engine_wall_ms(looking->engine)) return false;
    if (looking->missed_ms == 0 && was_missed(looking->engine, &entry)) looking->missed_ms = entry.time_ms;
    looking->log->mark = seq + 1;
    return true;
}

static void log_look(struct looking *looking, struct store_batch *batch, const struct gossip_log_view *view) {
    struct engine *engine = looking->engine;
    struct log_mark *log = looking->log = mark_of(unfetched_of(engine), view->node_id);
    if (!log || log->mark > view->head_durable || engine_monotonic_ms(engine) < log->ask_ms) return;
    looking->missed_ms = 0;
    const enum err err = store_entries(engine->store, view->node_id, log->mark, expired_visit, looking);
    if (looking->missed_ms != 0) {
        late_epochs_ask(engine, batch, view->node_id, looking->missed_ms);
        log->ask_ms = engine_monotonic_ms(engine) + PAUSE_MS;
    }
    if (err != OK || looking->entries >= ENTRIES_EACH) return;
    const uint64_t awaited = MIN(gossip_first_awaited(engine->gossip, view->node_id), log->head + 1);
    log->mark = MAX(log->mark, awaited);
    log->head = view->head_durable;
}

void unfetched_work(struct engine *engine) {
    struct unfetched *unfetched = unfetched_of(engine);
    struct looking looking = {.engine = engine};
    struct gossip_log_view view;
    if (engine_monotonic_ms(engine) < unfetched->look_ms) return;
    unfetched->look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < gossip_log_count(engine->gossip) && looking.entries < ENTRIES_EACH; i++) {
        gossip_log_view(engine->gossip, i, &view);
        if (!view.own) log_look(&looking, batch, &view);
    }
    unfetched->moved |= looking.entries > 0 || unfetched->keep_ms == 0;
    if (store_batch_bytes(batch) > 0 || (unfetched->moved && engine_monotonic_ms(engine) >= unfetched->keep_ms)) {
        marks_keep(engine, batch);
        store_commit(engine->store, batch, 0);
    } else {
        store_batch_free(batch);
    }
}
