#include "node/engine/admin/recovery.h"

#include "node/base/dir.h"
#include "node/engine/ingest/successors.h"
#include "node/engine/memory/memory_sync.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/ingest/lost_epochs.h"
#include "node/engine/recall/recalls.h"
#include "node/store/keys.h"
#include "node/engine/objects/holders.h"
#include "node/engine/recall/inherited.h"
#include "node/engine/recall/successors.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* "replay/NODE": the head, in the backup, of the log of each other node of this agency, including the lost node. */
#define MARK_BYTES_MAX 4096

/* The node must be up to date for this long, because a peer reports many logs in several messages. */
#define REPLAY_SETTLE_MS 2000
/* If no payload arrives for this long, no reachable peer has the missing payloads, or they no longer exist. */
#define REPLAY_GONE_MS 60000

static void end_name(char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t *node_id) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_REPLAY "%s", hex);
}

/* Runs before any peer's message arrives. Heads recorded by an earlier start are kept. This node's own row has the end of the
   backup's outbox instead. */
static void ends_keep(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; batch && i < own->node_count; i++) {
        struct gossip_log_view log;
        struct buf held = {0};
        uint8_t end[8];
        char name[STORE_META_KEY_BYTES_MAX + 1];
        end_name(name, own->nodes[i].id);
        bool noted = store_meta(engine->store, name, &held) == OK;
        buf_free(&held);
        if (noted) continue;
        put_be64(end, gossip_log_find(engine->gossip, own->nodes[i].id, &log) ? log.head : 0);
        if (memcmp(own->nodes[i].id, engine->node_id, NODE_ID_BYTES) == 0) put_be64(end, outbox_of(engine)->next);
        store_batch_meta(batch, name, bytes_of(end, sizeof end));
    }
    if (batch) store_commit(engine->store, batch, 0);
}

void recovery_load(struct engine *engine) {
    char path[DIR_PATH_MAX];
    /* If the marker file cannot be checked, it counts as present. */
    engine->replaying = dir_path(path, engine->settings.dir, DIR_RESTORED) != OK || access(path, F_OK) == 0;
    if (engine->replaying) engine_event(engine, LOG_NODE_REPLAYING, NULL, "%s", RECOVERY_REASON);
}

void recovery_opened(struct engine *engine) {
    if (engine->replaying) ends_keep(engine);
}

/* --- the outbox of the backup --- */

struct behind {
    struct engine *engine;
    const uint8_t *node_id;
    uint64_t end; /* of the log in the backup */
};

static enum err behind_look(void *context, const char *key, struct bytes value) {
    const struct behind *behind = context;
    struct recall_row row;
    (void)key;
    if (recall_row_read(&row, value) != OK || row.recall.block <= behind->end) return OK;
    return recall_first_block(behind->engine, behind->node_id, row.recall.block, NULL) > behind->end ? ERR_EXISTS : OK;
}

/* Was something recalled that the node published after `end`, by itself or in its name? */
static bool recalled_behind(struct engine *engine, const uint8_t *node_id, uint64_t end) {
    char prefix[RECALL_META_BYTES];
    const struct buf *waiting = &recalls_of(engine)->lost_blocks;
    for (size_t at = 0; at < waiting->size; at += NODE_ID_BYTES + 8)
        if (memcmp(waiting->data + at, node_id, NODE_ID_BYTES) == 0 &&
            recall_first_block(engine, node_id, get_be64(waiting->data + at + NODE_ID_BYTES), NULL) > end)
            return true;
    recall_meta_name(prefix, META_RECALL, node_id, 0);
    strrchr(prefix, '/')[1] = '\0';
    return meta_load(engine->store, prefix, behind_look, &(struct behind){engine, node_id, end}) != OK;
}

static bool all_read(struct engine *engine, const struct held_version *version, struct bytes agencies) {
    const struct sent_readers *readers = &address_of(engine, version->node_id, version->seq)->readers;
    for (size_t at = 0; at < agencies.size; at += AGENCY_ID_BYTES)
        if (memcmp(agencies.data + at, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
            !sent_to_agency(engine, readers, agencies.data + at))
            return false;
    return true;
}

static bool is_stricter(struct engine *engine, const struct item *item, uint64_t cursor) {
    struct page_head head;
    struct item stored;
    struct bytes encoded;
    return store_item(engine->store, cursor, &head, &stored, &encoded) != OK || successors_restricts(&stored, item);
}

/* Has the waiting item gone out since the backup? A second time, it would outrank whatever came after it. */
static bool was_sent(void *context, const struct item *item, const struct outbox_record *record) {
    struct engine *engine = context;
    const struct held_versions held = held_versions(engine, item->id);
    for (const struct held_version *each = held.list; each < held.list + held.count; each++) {
        char name[STORE_META_KEY_BYTES_MAX + 1];
        uint64_t end;
        if (!holders_own(engine, each) || each->version.modified_ms != item->modified_ms || each->version.tlp != item->tlp)
            continue;
        end_name(name, each->node_id);
        if (each->grouped == record->group_set && meta_numbers(engine->store, name, &end, 1) == OK && each->seq > end &&
            all_read(engine, each, record->agencies) && !is_stricter(engine, item, each->cursor))
            return true;
    }
    return false;
}

/* Is it the lost node, or perhaps an earlier restore of the same backup, whose log is empty there? A sibling has its own outbox. */
static bool may_have_had_outbox(const struct engine *engine, const uint8_t *node_id, uint64_t end) {
    const uint8_t *former = memory_sync_of(engine)->former;
    const bool restarted = memcmp(former, engine->node_id, NODE_ID_BYTES) == 0;
    if (!restarted && memcmp(node_id, former, NODE_ID_BYTES) == 0) return true;
    return (restarted || end == 0) && inherited_from(engine, node_id);
}

/* Publications are sent in the order of their arrival. So if the lost node recalled an object that it published after the backup,
   it had already published the whole outbox of the backup, and the recalled object may be from that outbox. Partners already have
   the objects that were not recalled. Publishing the outbox again could disclose the recalled object again. */
static void outbox_settle(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    char name[STORE_META_KEY_BYTES_MAX + 1];
    uint64_t backup_end;
    end_name(name, engine->node_id);
    if (meta_numbers(engine->store, name, &backup_end, 1) != OK) backup_end = outbox_of(engine)->settled;
    const bool waits = outbox_of(engine)->first < backup_end;
    struct store_batch *batch = store_batch_new(engine->store);
    bool recalled = false;
    for (size_t i = 0; i < own->node_count; i++) {
        uint64_t end;
        end_name(name, own->nodes[i].id);
        if (waits && !recalled && meta_numbers(engine->store, name, &end, 1) == OK)
            recalled = may_have_had_outbox(engine, own->nodes[i].id, end) && recalled_behind(engine, own->nodes[i].id, end);
        if (batch) store_batch_meta_delete(batch, name);
    }
    if (recalled) {
        unsigned long long dropped = outbox_drop(engine, backup_end);
        engine_notice(engine,
                      "%llu object%s of the backup's outbox had been sent before the old node was lost, which then recalled a part "
                      "of it: not published again",
                      dropped, dropped == 1 ? "" : "s");
    } else if (waits && batch) {
        uint64_t dropped;
        store_wait(engine->store);
        if (outbox_take_back(engine, batch, was_sent, engine, &dropped) != OK)
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the backup's outbox cannot be read: its objects may be published twice");
    }
    if (batch) store_commit(engine->store, batch, 0);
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
    outbox_settle(engine);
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
