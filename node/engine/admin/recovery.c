#include "node/engine/admin/recovery.h"

#include "node/base/dir.h"
#include "node/engine/admin/backup_outbox.h"
#include "node/engine/ingest/successors.h"
#include "node/engine/memory/memory_sync.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ingest/lost_epochs.h"
#include "node/engine/recall/recalls.h"

#include <string.h>
#include <unistd.h>

#define MARK_BYTES_MAX 4096

/* The node must be up to date for this long, because a peer reports many logs in several messages. */
#define REPLAY_SETTLE_MS 2000
/* If no payload arrives for this long, no reachable peer has the missing payloads, or they no longer exist. */
#define REPLAY_GONE_MS 60000

#define RECOVERY_REASON                                                                                                            \
    "restored from a backup: objects are shown once a peer has reported the later recalls. If no peer will come, stop the node "   \
    "and remove its file \"restored\""

const char *recovery_reason(const struct engine *engine) {
    if (!recovery_of(engine)->witness[0]) return RECOVERY_REASON;
    return "restored from a backup with unsent objects: this node waits for another node of this agency, which `comity status` "
           "names";
}

void recovery_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency()};
    if (!recovery_of(engine)->witness[0]) return;
    matter_id(&matter, MATTER_PROBLEM, "restored-outbox");
    matter_cause(&matter, "restored.outbox",
                 "this restored node shows and sends no objects until node %s says what was taken back from the backup's outbox: "
                 "start that node, or revoke it if it is lost",
                 recovery_of(engine)->witness);
    matter_command(&matter, "comity node list");
    visitor->visit(visitor->context, &matter);
}

static bool heir_load(struct heir *heir, const struct engine *engine) {
    struct buf mark = {0};
    const enum err err = dir_read(&mark, engine->settings.dir, DIR_RESTORED, MARK_BYTES_MAX);
    buf_put_u8(&mark, 0);
    const bool found = err == OK && !mark.failed && successors_mark_read(heir, (const char *)mark.data);
    buf_free(&mark);
    return found;
}

void recovery_load(struct engine *engine) {
    char path[DIR_PATH_MAX];
    /* If the marker file cannot be checked, it counts as present. */
    engine->replaying = dir_path(path, engine->settings.dir, DIR_RESTORED) != OK || access(path, F_OK) == 0;
    if (engine->replaying) engine_event(engine, LOG_NODE_REPLAYING, NULL, "%s", RECOVERY_REASON);
}

void recovery_opened(struct engine *engine) {
    struct heir heir;
    if (!engine->replaying) return;
    /* The store names the lost node only at the first start. */
    if (heir_load(&heir, engine)) memcpy(memory_sync_of(engine)->former, heir.lost, NODE_ID_BYTES);
    backup_outbox_note(engine);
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
    if (payloads != recovery_of(engine)->payloads || recovery_of(engine)->moved_ms == 0) {
        recovery_of(engine)->payloads = payloads;
        recovery_of(engine)->moved_ms = monotonic_ms;
    }
    return payloads == 0 || monotonic_ms - recovery_of(engine)->moved_ms >= REPLAY_GONE_MS;
}

/* True if a peer has reported the log heads, all that data and the reachable siblings' facts have arrived, and the recalled
   objects are removed from the pages. */
static bool all_here(struct engine *engine, uint64_t monotonic_ms) {
    uint64_t payloads;
    if (!links_open(engine) || gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY ||
        !gossip_entries_here(engine->gossip, &payloads)) {
        recovery_of(engine)->moved_ms = 0;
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

/* A recall can follow any other stale act of a restored node, but it cannot undo a disclosure. */
static bool witness_awaited(struct engine *engine) {
    struct recovery *recovery = recovery_of(engine);
    const uint8_t *witness = backup_outbox_witness(engine);
    const bool searched = recovery->witness[0] && recovery->outbox_items <= outbox_of(engine)->items;
    recovery->outbox_items = outbox_of(engine)->items;
    recovery->witness[0] = '\0';
    if (!witness || !(searched || backup_outbox_unsent(engine))) return false;
    hex_encode(recovery->witness, bytes_of(witness, sizeof recovery->witness / 2));
    return true;
}

void recovery_tick(struct engine *engine, uint64_t monotonic_ms) {
    if (!engine->replaying) return;
    if (!all_here(engine, monotonic_ms)) {
        recovery_of(engine)->settled_ms = 0;
        return;
    }
    if (recovery_of(engine)->settled_ms == 0) recovery_of(engine)->settled_ms = monotonic_ms;
    if (monotonic_ms - recovery_of(engine)->settled_ms < REPLAY_SETTLE_MS || lost_epochs_awaited(engine)) return;
    if (witness_awaited(engine)) return;
    backup_outbox_settle(engine);
    struct heir heir;
    if (heir_load(&heir, engine)) successors_announce(engine, &heir);
    lost_epochs_begin(engine);
    store_wait(engine->store);
    const enum err err = dir_remove(engine->settings.dir, DIR_RESTORED);
    if (err != OK && err != ERR_NOT_FOUND) {
        engine_notice(engine, "the mark \"" DIR_RESTORED "\" cannot be removed: %s", err_text(err));
        return;
    }
    engine->replaying = false;
    if (slowed_tell(engine))
        engine_event(engine, LOG_NODE_REPLAYED, NULL,
                     "objects are shown again, although recalls in logs that wait for an allowance may be missing");
    else
        engine_event(engine, LOG_NODE_REPLAYED, NULL, "objects recalled since the backup are withdrawn; objects are shown again");
}
