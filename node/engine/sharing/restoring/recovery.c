#include "node/engine/sharing/restoring/recovery.h"

#include "node/base/dir.h"
#include "node/engine/sharing/restoring/backup_outbox.h"
#include "node/engine/sharing/restoring/briefing.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/restoring/held_outbox.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/restoring/lost_epochs.h"
#include "node/engine/holdings/recall/recalls.h"

#include <string.h>
#include <unistd.h>

#define MARK_BYTES_MAX 4096

/* The node must be up to date for this long, because a peer reports many logs in several messages. */
#define REPLAY_SETTLE_MS 2000
/* If no payload arrives for this long, no reachable peer has the missing payloads, or they no longer exist. */
#define REPLAY_GONE_MS    60000
#define REPLAY_PASSING_MS 10000 /* a new block's payload is here within this time */

/* A linked sibling usually briefs the node within this time, and commands that disclose then work as soon as objects are shown. */
#define BRIEFING_MS 20000

/* If the file cannot be checked, it counts as present. */
static bool is_marked(const struct engine *engine, const char *name) {
    char path[DIR_PATH_MAX];
    return dir_path(path, engine->settings.dir, name) != OK || access(path, F_OK) == 0;
}

static bool heir_load(struct heir *heir, const struct engine *engine) {
    struct buf mark = {0};
    const enum err err = dir_read(&mark, engine->settings.dir, engine->replaying ? DIR_RESTORED : DIR_HELD_BACK, MARK_BYTES_MAX);
    buf_put_u8(&mark, 0);
    const bool found = err == OK && !mark.failed && heirs_mark_read(heir, (const char *)mark.data);
    buf_free(&mark);
    return found;
}

const char *recovery_reason(const struct engine *engine) {
    if (restored_of(engine)->is ? restored_of(engine)->note.beside : restored_beside(engine))
        return "this new node has not caught up: objects are shown once a peer has reported what has happened since the copy was "
               "made. Leave the other node running; `comity peers` shows the links";
    return "restored from a backup: objects are shown once a peer has reported the later recalls. If no peer will come, stop the "
           "node and remove its file \"restored\"";
}

void recovery_load(struct engine *engine) {
    engine->replaying = is_marked(engine, DIR_RESTORED);
    engine->unbriefed = engine->replaying || is_marked(engine, DIR_HELD_BACK);
    if (engine->replaying) engine_event(engine, LOG_NODE_REPLAYING, NULL, "%s", recovery_reason(engine));
}

void recovery_opened(struct engine *engine) {
    struct heir heir;
    if (restored_of(engine)->is && restored_alone(engine)) gossip_own_unasked(engine->gossip);
    if (!engine->unbriefed) engine->unbriefed = briefing_of(engine)->waived = backup_outbox_noted(engine);
    held_outbox_opened(engine);
    if (restored_of(engine)->note.beside) memcpy(memory_sync_of(engine)->former, engine->node_id, NODE_ID_BYTES); /* none is lost */
    if (!engine->unbriefed) return;
    /* The store names the lost node only at the first start. */
    if (!restored_of(engine)->note.beside && heir_load(&heir, engine))
        memcpy(memory_sync_of(engine)->former, heir.lost, NODE_ID_BYTES);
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

/* New blocks come all the time, and raise the number of requested payloads for a moment. Only a number that falls, or stays higher,
   makes the wait begin again. */
static bool payloads_here(struct engine *engine, uint64_t payloads, uint64_t monotonic_ms) {
    struct recovery *recovery = recovery_of(engine);
    const bool risen = payloads > recovery->payloads && monotonic_ms - recovery->seen_ms >= REPLAY_PASSING_MS;
    if (recovery->moved_ms == 0 || payloads < recovery->payloads || risen) {
        recovery->payloads = payloads;
        recovery->moved_ms = monotonic_ms;
    }
    if (payloads != recovery->payloads) return false;
    recovery->seen_ms = monotonic_ms;
    return payloads == 0 || monotonic_ms - recovery->moved_ms >= REPLAY_GONE_MS;
}

/* True if a peer has reported the log heads, all that data and the reachable siblings' facts have arrived, and the recalled
   objects are removed from the pages. */
static bool all_here(struct engine *engine, uint64_t monotonic_ms) {
    uint64_t payloads;
    if ((!links_open(engine) && !restored_alone(engine)) || gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY) {
        recovery_of(engine)->moved_ms = 0;
        return false;
    }
    if (!gossip_entries_here(engine->gossip, &payloads) || store_pending(engine->store) > 0 || memory_awaited(engine)) return false;
    if (!restored_alone(engine) && !payloads_here(engine, payloads, monotonic_ms)) return false;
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

/* Leaves DIR/held-back in its place if the node is still unbriefed. */
static enum err mark_remove(const struct engine *engine) {
    struct buf mark = {0};
    enum err err = engine->unbriefed ? dir_read(&mark, engine->settings.dir, DIR_RESTORED, MARK_BYTES_MAX) : OK;
    if (err == OK && engine->unbriefed) err = dir_write(engine->settings.dir, DIR_HELD_BACK, bytes_of_buf(&mark), 0600);
    buf_free(&mark);
    return err == OK ? dir_remove(engine->settings.dir, DIR_RESTORED) : err;
}

void recovery_tick(struct engine *engine, uint64_t monotonic_ms) {
    bool linked;
    if (!engine->replaying) {
        if (engine->unbriefed && briefing_complete(engine, &linked)) briefing_end(engine);
        return;
    }
    if (!all_here(engine, monotonic_ms)) {
        recovery_of(engine)->settled_ms = 0;
        return;
    }
    if (recovery_of(engine)->settled_ms == 0) recovery_of(engine)->settled_ms = monotonic_ms;
    const bool settling = monotonic_ms - recovery_of(engine)->settled_ms < REPLAY_SETTLE_MS;
    if (!restored_alone(engine) && (settling || lost_epochs_awaited(engine))) return;
    if (recovery_of(engine)->asked_ms == 0) recovery_of(engine)->asked_ms = monotonic_ms;
    if (briefing_complete(engine, &linked)) briefing_end(engine);
    if (linked && monotonic_ms < recovery_of(engine)->asked_ms + BRIEFING_MS) return;
    struct heir heir;
    if (heir_load(&heir, engine)) heirs_announce(engine, NULL, &heir);
    lost_epochs_begin(engine);
    store_wait(engine->store);
    const enum err err = mark_remove(engine);
    if (err != OK && err != ERR_NOT_FOUND) {
        engine_notice(engine, "the mark \"" DIR_RESTORED "\" cannot be removed: %s", err_text(err));
        return;
    }
    engine->replaying = false;
    statement_again(engine);
    if (slowed_tell(engine))
        engine_event(engine, LOG_NODE_REPLAYED, NULL,
                     "objects are shown again, although recalls in logs that wait for an allowance may be missing");
    else
        engine_event(engine, LOG_NODE_REPLAYED, NULL, "objects recalled since the backup are withdrawn; objects are shown again");
}

enum err recovery_ask_recalling(struct engine *engine, struct client *client, const struct frame *frame) {
    client->recalling = true;
    client->unseen_ms = lost_epochs_unseen_ms(engine);
    return server_counts(client, frame->tag, &(uint64_t){client->unseen_ms == UINT64_MAX}, 1);
}
