#include "node/engine/admin/recovery.h"

#include "node/base/dir.h"
#include "node/engine/admin/backup_outbox.h"
#include "node/engine/ingest/successors.h"
#include "node/engine/memory/memory_sync.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ingest/lost_epochs.h"
#include "node/engine/recall/recalls.h"

#include <unistd.h>

#define MARK_BYTES_MAX 4096

/* The node must be up to date for this long, because a peer reports many logs in several messages. */
#define REPLAY_SETTLE_MS 2000
/* If no payload arrives for this long, no reachable peer has the missing payloads, or they no longer exist. */
#define REPLAY_GONE_MS 60000

void recovery_load(struct engine *engine) {
    char path[DIR_PATH_MAX];
    /* If the marker file cannot be checked, it counts as present. */
    engine->replaying = dir_path(path, engine->settings.dir, DIR_RESTORED) != OK || access(path, F_OK) == 0;
    if (engine->replaying) engine_event(engine, LOG_NODE_REPLAYING, NULL, "%s", RECOVERY_REASON);
}

void recovery_opened(struct engine *engine) {
    if (engine->replaying) backup_outbox_note(engine);
}

static bool links_open(const struct engine *engine) {
    struct gossip_link_view view;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        if (view.open) return true;
    }
    return false;
}

static bool payloads_here(struct engine *engine, uint64_t payloads, uint64_t monotonic_ms) {
    if (payloads != engine->replay_payloads || engine->replay_moved_ms == 0) {
        engine->replay_payloads = payloads;
        engine->replay_moved_ms = monotonic_ms;
    }
    return payloads == 0 || monotonic_ms - engine->replay_moved_ms >= REPLAY_GONE_MS;
}

/* True if a peer has reported the log heads, all that data and the reachable siblings' facts have arrived, and the recalled
   objects are removed from the pages. */
static bool all_here(struct engine *engine, uint64_t monotonic_ms) {
    uint64_t payloads;
    if (!links_open(engine) || gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY ||
        !gossip_entries_here(engine->gossip, &payloads)) {
        engine->replay_moved_ms = 0;
        return false;
    }
    if (store_pending(engine->store) > 0 || memory_awaited(engine)) return false;
    if (!payloads_here(engine, payloads, monotonic_ms)) return false;
    for (size_t i = 0; i < recalls_of(engine)->count; i++) {
        const struct recall_waiting *waiting = &recalls_of(engine)->waiting[i];
        /* If a recall was dated by a clock that runs ahead, every node shows the object until that date, unless a notice says that
           the author meant the recall (recall_waits). */
        if (!waiting->withdrawn && !recall_ahead(waiting->dated_ms, clock_earliest_ms(engine))) return false;
    }
    return true;
}

/* Names the agencies whose logs wait for an allowance. The node does not wait for those, so it cannot know their recalls. False:
   there are none. */
static bool slowed_tell(struct engine *engine) {
    struct gossip_log_view log;
    bool any = false;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        bool slowed = false;
        for (size_t k = 0; k < agency->node_count && !slowed; k++)
            slowed = gossip_log_find(engine->gossip, agency->nodes[k].id, &log) && log.slowed;
        if (slowed)
            engine_notice(engine,
                          "objects that %s has recalled since the backup may still be shown: its log waits for an allowance "
                          "(`comity peers --accounts`)",
                          engine_agency_name(engine, agency->id));
        any = any || slowed;
    }
    return any;
}

void recovery_tick(struct engine *engine, uint64_t monotonic_ms) {
    if (!engine->replaying) return;
    if (!all_here(engine, monotonic_ms)) {
        engine->replay_settled_ms = 0;
        return;
    }
    if (engine->replay_settled_ms == 0) engine->replay_settled_ms = monotonic_ms;
    if (monotonic_ms - engine->replay_settled_ms < REPLAY_SETTLE_MS || lost_epochs_awaited(engine)) return;
    backup_outbox_settle(engine);
    struct buf mark = {0};
    enum err err = dir_read(&mark, engine->settings.dir, DIR_RESTORED, MARK_BYTES_MAX);
    buf_put_u8(&mark, 0);
    if (err == OK && !mark.failed) successors_announce(engine, (const char *)mark.data);
    buf_free(&mark);
    lost_epochs_begin(engine);
    store_wait(engine->store);
    err = dir_remove(engine->settings.dir, DIR_RESTORED);
    if (err != OK && err != ERR_NOT_FOUND) {
        engine_notice(engine, "the mark \"" DIR_RESTORED "\" cannot be removed: %s", err_text(err));
        return;
    }
    engine->replaying = false;
    if (slowed_tell(engine))
        log_event(LOG_NODE_REPLAYED, NULL,
                  "objects are shown again, although recalls in logs that wait for an allowance may be missing");
    else
        log_event(LOG_NODE_REPLAYED, NULL, "objects recalled since the backup are withdrawn; objects are shown again");
}
