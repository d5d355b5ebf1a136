#include "node/engine/sharing/restoring/backup_outbox.h"

#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <string.h>

/* --- what the backup knew --- */

/* This node's row has two numbers, and another node's has one. */
static bool noted_read(struct engine *engine, const uint8_t *node_id, uint64_t *numbers, size_t count) {
    SCOPED struct buf value = {0};
    const bool noted = rows_get_or_halt(engine, ROW_KEY(ROW_REPLAY, node_id), &value) && value.size == 8 * count;
    for (size_t i = 0; noted && i < count; i++) numbers[i] = get_be64(value.data + 8 * i);
    return noted;
}

/* When the waiting item last left its list; 0: never. */
static uint64_t left_ms(struct engine *engine, const struct item *item, const struct outbox_record *record) {
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t last_ms = 0;
    if (!list_set(record->list)) return 0;
    kept_author(author, engine, item);
    const struct ends ends = ends_of(engine, (struct object_name){author, item->id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_LEFT && ends.list[i].at_ms > last_ms) last_ms = ends.list[i].at_ms;
    return last_ms;
}

struct backup_outbox {
    struct engine *engine;
    uint64_t end;     /* the records from this number on were made since the restore */
    uint64_t left_ms; /* the latest left_ms of its items that the backup knew: those have returned since */
    bool unsent;
};

static bool left_note(void *context, const struct item *item, const struct outbox_record *record) {
    struct backup_outbox *backup = context;
    const uint64_t item_ms = left_ms(backup->engine, item, record);
    if (item_ms > backup->left_ms) backup->left_ms = item_ms;
    return false;
}

bool backup_outbox_noted(struct engine *engine) { return noted_read(engine, engine->node_id, (uint64_t[2]){0}, 2); }

void backup_outbox_note(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    uint64_t noted[2];
    /* The numbers of records that were taken back are not given out again: new records would count as the backup's. */
    if (noted_read(engine, engine->node_id, noted, 2) && outbox->next < noted[0]) {
        if (outbox->first == outbox->next) outbox->first = noted[0];
        outbox->settled = outbox->next = noted[0];
    }
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct store_batch *batch = store_batch_new(engine->store);
    struct backup_outbox backup = {engine, outbox_of(engine)->next, 0, false};
    uint64_t none;
    const struct read_mark reads = store_read_mark(engine->store);
    if (outbox_take_back(engine, NULL, left_note, &backup, &none) != OK || store_read_since(engine->store, reads) != OK)
        backup.left_ms = UINT64_MAX;
    for (size_t i = 0; i < own->node_count; i++) {
        struct gossip_log_view log;
        const bool self = memcmp(own->nodes[i].id, engine->node_id, NODE_ID_BYTES) == 0;
        const struct row_key key = ROW_KEY(ROW_REPLAY, own->nodes[i].id);
        if (noted_read(engine, own->nodes[i].id, noted, self ? 2 : 1)) continue;
        const uint64_t head = gossip_log_find(engine->gossip, own->nodes[i].id, &log) ? log.head : 0;
        if (self)
            rows_put_numbers(batch, key, (uint64_t[]){backup.end, backup.left_ms}, 2);
        else
            rows_put_numbers(batch, key, &head, 1);
    }
    store_commit(engine->store, batch, 0);
}

/* --- what has happened since --- */

struct behind {
    struct engine *engine;
    const uint8_t *node_id;
    uint64_t end; /* of the log in the backup */
};

static enum err behind_look(void *context, const struct stored_row *stored) {
    const struct behind *behind = context;
    struct recall_row row;
    if (recall_row_read(&row, stored->value) != OK || row.recall.block <= behind->end) return OK;
    return recall_first_block(behind->engine, behind->node_id, row.recall.block, NULL) > behind->end ? ERR_EXISTS : OK;
}

/* Was something recalled that the node published after `end`, by itself or in its name? */
static bool recalled_behind(struct engine *engine, const uint8_t *node_id, uint64_t end) {
    const struct buf *waiting = &recalls_of(engine)->lost_blocks;
    for (size_t at = 0; at < waiting->size; at += NODE_ID_BYTES + 8)
        if (memcmp(waiting->data + at, node_id, NODE_ID_BYTES) == 0 &&
            recall_first_block(engine, node_id, get_be64(waiting->data + at + NODE_ID_BYTES), NULL) > end)
            return true;
    return rows_load(engine->store, ROW_RANGE(ROW_RECALL, node_id), behind_look, &(struct behind){engine, node_id, end}) != OK;
}

static bool all_read(struct engine *engine, const struct stored_version *version, struct bytes agencies) {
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
    return store_item(engine->store, cursor, &head, &stored, &encoded) != OK || later_restricts(&stored, item);
}

/* Has the waiting item gone out since the backup? A second time, it would outrank whatever came after it. */
static bool was_sent(struct engine *engine, const struct item *item, const struct outbox_record *record) {
    const struct stored_versions stored = stored_versions(engine, item->id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        uint64_t end;
        if (!holders_own(engine, each) || each->version.modified_ms != item->modified_ms || each->version.tlp != item->tlp)
            continue;
        if (each->grouped == record->group_set && noted_read(engine, each->node_id, &end, 1) && each->seq > end &&
            all_read(engine, each, record->agencies) && !is_stricter(engine, item, each->cursor))
            return true;
    }
    return false;
}

static bool is_outdated(void *context, const struct item *item, const struct outbox_record *record) {
    const struct backup_outbox *backup = context;
    return (record->number < backup->end && left_ms(backup->engine, item, record) > backup->left_ms) ||
           was_sent(backup->engine, item, record);
}

/* Is it the lost node, or perhaps an earlier restore of the same backup, whose log is empty there? A sibling has its own outbox. */
static bool may_have_had_outbox(const struct engine *engine, const uint8_t *node_id, uint64_t end) {
    const uint8_t *former = memory_sync_of(engine)->former;
    const bool unknown = memcmp(former, engine->node_id, NODE_ID_BYTES) == 0;
    if (!unknown && memcmp(node_id, former, NODE_ID_BYTES) == 0) return true;
    return (unknown || end == 0) && inherited_from(engine, node_id);
}

/* Publications are sent in the order of their arrival. So if the lost node recalled an object that it published after the backup,
   it had already published the whole outbox of the backup, and the recalled object may be from that outbox. Partners already have
   the objects that were not recalled. Publishing the outbox again could disclose the recalled object again. */
static bool all_sent(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t end;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (noted_read(engine, node->id, &end, 1) && may_have_had_outbox(engine, node->id, end) &&
            recalled_behind(engine, node->id, end))
            return true;
    return false;
}

static struct backup_outbox backup_read(struct engine *engine) {
    uint64_t noted[2];
    if (noted_read(engine, engine->node_id, noted, 2)) return (struct backup_outbox){engine, noted[0], noted[1], false};
    return (struct backup_outbox){engine, outbox_of(engine)->settled, UINT64_MAX, false};
}

static bool unsent_note(void *context, const struct item *item, const struct outbox_record *record) {
    struct backup_outbox *backup = context;
    if (!backup->unsent && record->number < backup->end) backup->unsent = !is_outdated(backup, item, record);
    return false;
}

bool backup_outbox_unsent(struct engine *engine) {
    struct backup_outbox backup = backup_read(engine);
    uint64_t none;
    if (outbox_of(engine)->first >= backup.end || all_sent(engine)) return false;
    return outbox_take_back(engine, NULL, unsent_note, &backup, &none) != OK || backup.unsent;
}

void backup_outbox_settle(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct backup_outbox backup = backup_read(engine);
    const bool waits = outbox_of(engine)->first < backup.end;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < own->node_count; i++) rows_drop(batch, ROW_KEY(ROW_REPLAY, own->nodes[i].id));
    if (waits && all_sent(engine)) {
        unsigned long long dropped = outbox_drop(engine, backup.end);
        engine_notice(engine,
                      "%llu object%s of the backup's outbox had been sent before the old node was lost, which then recalled a part "
                      "of it: not published again",
                      dropped, dropped == 1 ? "" : "s");
    } else if (waits) {
        uint64_t dropped;
        store_wait(engine->store);
        const struct read_mark reads = store_read_mark(engine->store);
        if (outbox_take_back(engine, batch, is_outdated, &backup, &dropped) != OK || store_read_since(engine->store, reads) != OK)
            engine_event(engine, LOG_STORE_DAMAGED, NULL,
                         "the backup's outbox cannot be checked: its objects may be published twice");
    }
    store_commit(engine->store, batch, 0);
}
