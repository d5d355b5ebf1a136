#include "node/base/ids.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/base/memory/address.h"
#include "node/formats/stix/comment.h"
#include "node/store/read_failures.h"

#include <stdlib.h>
#include <string.h>

/* Shares: another agency's object, passed on with its author's proof and permission. Each share has a record, so that it is not
   sent twice, and is recalled when the author recalls the object. */

/* An object that this node passed on. */
struct share_row {
    uint8_t leaf[HASH_BYTES], author[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES], reader[AGENCY_ID_BYTES];
    uint64_t seq; /* entry number, in the author's log, of the block that currently contains the object that was passed on */
    uint32_t index;
    struct bytes object_id, share_id; /* ids of the object, and of the item in which this node passed it on */
    bool gone;                        /* the author recalled the object, and this node must still recall the share */
};
SCHEMA_FOR(share_row);
SCHEMA(share_row, FIXED(leaf), FIXED(author), FIXED(node_id), UINT(seq), UINT(index), FIXED(reader), STR(object_id), STR(share_id),
       BOOL(gone));

/* The first row, from the index `from` on, that may be about an object with this id; SIZE_MAX: there is none. */
static size_t row_next(struct engine *engine, size_t from, struct bytes id) {
    struct records *records = share_rows_of(engine);
    struct share_row row;
    const uint64_t mark = store_id_mark(engine->store, id);
    for (size_t i = from; i < records->count; i++) {
        if (records->rows[i].mark == 0 && share_row_read(&row, records_at(records, i)))
            records->rows[i].mark = store_id_mark(engine->store, row.object_id);
        if (records->rows[i].mark == mark) return i;
    }
    return SIZE_MAX;
}

/* Gets the row at `index` if it is about this object, and not yet taken back. */
static bool row_about(struct engine *engine, size_t index, const uint8_t *author, struct bytes id, struct share_row *row) {
    return share_row_read(row, records_at(share_rows_of(engine), index)) && !row->gone && bytes_equal(row->object_id, id) &&
           memcmp(row->author, author, AGENCY_ID_BYTES) == 0;
}

/* A version is recognised by its hash in the proof (the leaf) or, if the author sealed it again, by its block and index. */
bool reshare_sent(struct engine *engine, const struct sharing *sharing, const uint8_t *reader) {
    const struct proof_facts *facts = &sharing->facts;
    struct share_row row;
    for (size_t i = 0; (i = row_next(engine, i, sharing->item.id)) != SIZE_MAX; i++) {
        if (!row_about(engine, i, sharing->author, sharing->item.id, &row) || memcmp(row.reader, reader, AGENCY_ID_BYTES) != 0)
            continue;
        bool there = row.seq == facts->entry.seq && row.index == sharing->index &&
                     memcmp(row.node_id, facts->entry.node_id, NODE_ID_BYTES) == 0;
        if (there || memcmp(row.leaf, facts->leaf, HASH_BYTES) == 0) return true;
    }
    return false;
}

bool reshare_passed(struct engine *engine, struct bytes id, const uint8_t *author, const uint8_t *reader) {
    struct share_row row;
    for (size_t i = 0; (i = row_next(engine, i, id)) != SIZE_MAX; i++)
        if (row_about(engine, i, author, id, &row) && memcmp(row.reader, reader, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* --- receiving --- */

static void own_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct item original;
    struct share_facts facts;
    struct share share;
    struct proof proof;
    struct proof_facts permission;
    struct item grant_item;
    struct permit grant;
    struct share_row row = {0};
    if (share_read(&facts, &original, seen->item->text) != OK || share_decode(&share, seen->item->text) != OK) return;
    memcpy(row.leaf, facts.object.leaf, HASH_BYTES);
    memcpy(row.author, facts.object.entry.agency_id, AGENCY_ID_BYTES);
    memcpy(row.node_id, facts.object.entry.node_id, NODE_ID_BYTES);
    row.seq = facts.object.entry.seq;
    row.index = facts.item_index;
    row.object_id = original.id;
    row.share_id = seen->item->id;
    /* Take the agency that received the share from the author's permission, which names it. A share of a TLP:CLEAR object has no
       permission, so no recipient is recorded, and the object may be shared again. */
    if (share.permission.size > 0 && proof_decode(&proof, share.permission) == OK && proof_read(&permission, &proof) == OK &&
        item_decode(&grant_item, proof.item) == OK && permit_grant_read(&grant, grant_item.text))
        memcpy(row.reader, grant.reader, AGENCY_ID_BYTES);
    /* The author may have recalled the object, or moved it to another block, since the share was made. Check that now, because the
       recall will not be processed a second time. */
    row.gone = !recall_item_follow(engine, row.node_id, &row.seq, &row.index);
    if (row.gone) exchanges_of(engine)->withdrawing = true;
    const struct records_cause cause = {engine->agency_id, NULL, NULL};
    enum err err = records_keep(share_rows_of(engine), batch, SIZE_MAX, share_row_schema(), &row, &cause);
    exchange_kept(engine, engine->agency_id, err);
}

void reshare_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct item original, scratch;
    struct share_facts facts;
    const char *why = "it is not well formed";
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) {
        own_take(engine, batch, seen);
        return;
    }
    /* Verify the share only to log a failure once; it is verified again whenever it would be shown. */
    enum err err = share_read(&facts, &original, seen->item->text);
    const struct agency *author = err == OK ? engine_agency(engine, facts.object.entry.agency_id) : NULL;
    struct share_way way = {seen->agency_id, engine->agency_id, err == OK && reshare_admitted(engine, seen->agency_id, &original),
                            seen->arrived_ms};
    if (author)
        err = share_verify(&facts, &original, &scratch, seen->item->text, author, &way, &why);
    else if (err == OK) {
        err = ERR_UNKNOWN_AUTHOR;
        why = "its author is not trusted here, so that nothing vouches for it";
    }
    if (err == ERR_UNKNOWN_AUTHOR && !author) visibility_await(engine, batch, facts.object.entry.agency_id);
    if (err != OK && author) visibility_arrived(engine, batch, original.marks);
    if (err != OK)
        engine_notice(engine, "%s passed an object on that is not shown: %s (%s)", engine_agency_name(engine, seen->agency_id), why,
                      err_text(err));
}

/* --- recalls --- */

void reshare_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall) {
    struct records *records = share_rows_of(engine);
    passed_on_guests(engine, batch, node_id, recall);
    for (size_t i = 0; i < records->count; i++) {
        struct share_row row;
        if (!share_row_read(&row, records_at(records, i)) || row.gone || row.seq != recall->block) continue;
        if (memcmp(row.node_id, node_id, NODE_ID_BYTES) != 0) continue;
        row.gone = recall_marked(recall, row.index);
        if (!row.gone && recall->replacement == 0) continue;
        if (row.gone) {
            exchanges_of(engine)->withdrawing = true;
            passed_on_await(engine, batch, node_id, recall->block);
        } else {
            row.index = recall_index_behind(recall, row.index);
            row.seq = recall->replacement;
        }
        exchange_kept(engine, engine->agency_id, records_keep(records, batch, i, share_row_schema(), &row, NULL));
    }
}

/* Is the item at `cursor` one in which this agency passed the row's object on? */
static bool is_carrier(struct engine *engine, const struct share_row *row, uint64_t cursor, struct page_head *head,
                       struct item *item) {
    struct bytes encoded;
    return store_item(engine->store, cursor, head, item, &encoded) == OK && bytes_equal(item->id, row->share_id) &&
           memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
}

/* Finds such an item. The index lists it under the id of the object inside. `any`: also another own node's. */
static bool carrier_find(struct engine *engine, const struct share_row *row, bool any, struct page_head *head, struct item *item) {
    uint64_t *cursors;
    size_t count;
    bool found = false;
    if (store_find_id_all(engine->store, row->object_id, &cursors, &count) != OK) count = 0;
    for (size_t i = 0; i < count && !found; i++)
        found =
            is_carrier(engine, row, cursors[i], head, item) && (any || memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0);
    free(cursors);
    return found;
}

/* Recalls another own node's share in its place, if that node is lost. ERR_BUSY: it may still do so itself. */
static enum err lost_carrier_end(struct engine *engine, const struct share_row *row, uint64_t cursor) {
    struct page_head head;
    if (store_page_head(engine->store, cursor, &head) != OK || !lost_recall_of(engine, head.node_id)) return ERR_BUSY;
    struct store_batch *batch = store_batch_new(engine->store);
    ending_one(engine, batch, (struct object_name){row->author, row->object_id}, cursor, RECALL_BY_AUTHOR,
               (struct ending_reason){.text = recall_ground_text(GROUND_PASSED_ON)});
    store_commit(engine->store, batch, 0);
    return OK;
}

/* Adds every item with the row's share: after a crash a statement may stand in the log twice. */
static enum err carrier_add(struct engine *engine, struct recall_task *task, const struct share_row *row) {
    uint64_t *cursors;
    size_t count;
    enum err err = store_find_id_all(engine->store, row->object_id, &cursors, &count);
    for (size_t i = 0; err == OK && i < count; i++) {
        struct page_head head;
        struct item item;
        if (!is_carrier(engine, row, cursors[i], &head, &item)) continue;
        const bool here = memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0;
        err = here ? recall_task_add(engine, task, cursors[i]) : lost_carrier_end(engine, row, cursors[i]);
    }
    free(cursors);
    return err;
}

/* Deletes this node's records of the shares (objects that it passed on) that it has now recalled. */
static void tombstone_forget(struct engine *engine) {
    struct records *records = share_rows_of(engine);
    struct buf *numbers = &exchanges_of(engine)->withdrawn_rows;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t at = 0; at < numbers->size; at += 8)
        for (size_t i = 0; i < records->count; i++)
            if (records->rows[i].number == get_be64(numbers->data + at)) {
                records_drop(records, batch, i);
                break;
            }
    store_commit(engine->store, batch, 0);
    buf_clear(numbers);
    exchanges_of(engine)->withdrawing = true; /* the next look finds whether that was all */
}

/* Does the author wait for this share to be recalled? Not if this node has taken it back by itself: the sibling that sent it may
   have judged otherwise, and never recall it. */
static bool author_waits(struct engine *engine, const struct share_row *row) {
    const struct read_mark reads = store_read_mark(engine->store);
    return reshare_was_recalled(engine, row->node_id, row->seq, row->index) || store_read_since(engine->store, reads) != OK;
}

/* Starts one task that recalls all of this node's re-shares of objects that their authors have recalled. False: there are no such
   re-shares. */
static bool tombstone_begin(struct engine *engine) {
    const struct records *records = share_rows_of(engine);
    struct exchanges *exchanges = exchanges_of(engine);
    struct share_row row;
    bool awaited = false;
    engine_settle(engine); /* finish pending writes, so that a share that was just sent is found */
    buf_clear(&exchanges->withdrawn_rows);
    exchanges->withdrawing = false;
    exchanges->withdraw_ms = 0;
    for (size_t i = 0; i < records->count; i++) {
        if (!share_row_read(&row, records_at(records, i)) || !row.gone) continue;
        const enum err err = stored_readable(engine, row.object_id) ? carrier_add(engine, &exchanges->withdrawn, &row) : ERR_BUSY;
        if (err == ERR_BUSY) {
            exchanges->withdraw_ms = engine_monotonic_ms(engine) + STORED_RETRY_MS;
            awaited = awaited || author_waits(engine, &row);
            continue;
        }
        buf_put_u64(&exchanges->withdrawn_rows, records->rows[i].number);
        if (err == ERR_MEMORY || exchanges->withdrawn_rows.failed) engine_fail(engine, "out of memory for a recall");
    }
    if (exchanges->withdrawn_rows.size == 0 && !awaited) passed_on_recalled(engine);
    if (exchanges->withdrawn_rows.size == 0) return false;
    exchanges->withdrawn.cause = RECALL_BY_AUTHOR;
    buf_put(&exchanges->withdrawn.reason, recall_ground_text(GROUND_PASSED_ON));
    exchanges->withdrawn.active = true;
    return true;
}

void reshare_pump(struct engine *engine) {
    struct exchanges *exchanges = exchanges_of(engine);
    struct recall_task *task = &exchanges->withdrawn;
    const bool again = exchanges->withdraw_ms != 0 && exchanges->withdraw_ms <= engine_monotonic_ms(engine);
    if (exchanges->withdraw_ms != 0 && !again) engine_wake_at(engine, exchanges->withdraw_ms);
    if (!task->active && (!(exchanges->withdrawing || again) || !tombstone_begin(engine))) return;
    recall_task_go_on(engine, task);
    if (!recall_task_done(engine, task)) return;
    if (task->failed)
        exchanges->withdraw_ms = engine_monotonic_ms(engine) + STORED_RETRY_MS;
    else
        tombstone_forget(engine);
    recall_task_free(task);
}

/* --- later versions --- */

bool reshare_any(struct engine *engine, struct bytes id) {
    return share_rows_of(engine)->count > 0 && !versions_none(engine, id) && row_next(engine, 0, id) != SIZE_MAX;
}

static void row_take_back(struct engine *engine, struct store_batch *batch, size_t index, struct share_row *row) {
    row->gone = exchanges_of(engine)->withdrawing = true;
    exchange_kept(engine, engine->agency_id, records_keep(share_rows_of(engine), batch, index, share_row_schema(), row, NULL));
}

/* If the row at `index` is about a version of the object that this node passed on, gets the row, that version and the agencies
   that received it, pinned or not. `any`: also if another own node did. */
static bool row_passed(struct engine *engine, size_t index, const uint8_t *author, struct bytes id, bool any, struct share_row *row,
                       struct reshared *version, struct buf *agencies) {
    struct share_facts facts;
    struct page_head head;
    struct item item, original;
    if (!row_about(engine, index, author, id, row)) return false;
    if (!carrier_find(engine, row, any, &head, &item) || share_read(&facts, &original, item.text) != OK) return false;
    *version = (struct reshared){true, original.modified_ms, secrecy_of_item(engine, &original, author, NULL)};
    const struct sent_readers *readers = &address_of(engine, head.node_id, head.seq)->readers;
    buf_clear(agencies);
    for (size_t i = 0; i < readers->count; i++) {
        struct gossip_log_view log;
        const bool pinned = gossip_log_find(engine->gossip, readers->list[i].node_id, &log);
        buf_put_raw(agencies, pinned ? log.agency_id : readers->list[i].agency_id, AGENCY_ID_BYTES);
    }
    return true;
}

void reshare_outdated(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id, uint64_t modified_ms,
                      bool any, struct buf *readers) {
    struct share_row row;
    SCOPED struct buf agencies = {0}, older = {0}, current = {0};
    struct reshared version;
    for (size_t i = 0; (i = row_next(engine, i, id)) != SIZE_MAX; i++)
        if (row_passed(engine, i, author, id, any, &row, &version, &agencies))
            buf_put(version.modified_ms < modified_ms ? &older : &current, bytes_of_buf(&agencies));
    for (size_t at = 0; at < older.size; at += AGENCY_ID_BYTES) {
        const uint8_t *reader = older.data + at;
        if (memcmp(reader, author, AGENCY_ID_BYTES) == 0 || memcmp(reader, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        if (!ids_have_agency(bytes_of_buf(&current), reader) && !ids_have_agency(bytes_of_buf(readers), reader))
            buf_put_raw(readers, reader, AGENCY_ID_BYTES);
    }
}

struct reshared reshare_of_reader(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id,
                                  const uint8_t reader[static AGENCY_ID_BYTES]) {
    struct share_row row;
    SCOPED struct buf agencies = {0};
    struct reshared version, last = {0};
    for (size_t i = 0; (i = row_next(engine, i, id)) != SIZE_MAX; i++) {
        if (!row_passed(engine, i, author, id, true, &row, &version, &agencies)) continue;
        if (agencies.failed) engine_fail(engine, "out of memory for a correction");
        if (ids_have_agency(bytes_of_buf(&agencies), reader) && version.modified_ms >= last.modified_ms) last = version;
    }
    return last;
}

void reshare_take_back(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                       struct bytes id, uint64_t modified_ms, const uint8_t *reader) {
    const bool pinned = reader && engine_agency(engine, reader);
    struct share_row row;
    SCOPED struct buf agencies = {0};
    for (size_t i = 0; (i = row_next(engine, i, id)) != SIZE_MAX; i++) {
        struct reshared version;
        if (!row_passed(engine, i, author, id, true, &row, &version, &agencies) || version.modified_ms >= modified_ms) continue;
        if (pinned && !ids_have_agency(bytes_of_buf(&agencies), reader)) continue;
        row_take_back(engine, batch, i, &row);
    }
}

bool reshare_taking_back(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id) {
    struct share_row row;
    for (size_t i = 0; (i = row_next(engine, i, id)) != SIZE_MAX; i++)
        if (share_row_read(&row, records_at(share_rows_of(engine), i)) && row.gone && bytes_equal(row.object_id, id) &&
            memcmp(row.author, author, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

static bool is_copy(const struct stored_version *stored, const uint8_t *author, const struct item *item) {
    return stored->version.modified_ms == item->modified_ms && stored->version.tlp == item->tlp &&
           memcmp(stored->author, author, AGENCY_ID_BYTES) == 0;
}

/* A copy of this version that this agency has sent, or has received; null: there is none besides that at `except`. */
static const struct stored_version *copy_of(struct engine *engine, const uint8_t *author, const struct item *item, bool sent,
                                            uint64_t except) {
    const struct stored_versions stored = stored_versions(engine, item->id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->cursor != except && is_copy(each, author, item) &&
            sent == (agency_node_find(gossip_agency(engine->gossip, 0), each->node_id) != NULL))
            return each;
    return NULL;
}

uint64_t reshare_arrived_ms(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *item) {
    const struct stored_version *source = copy_of(engine, author, item, false, 0);
    struct object_view view;
    return source && object_view_at(engine, &view, source->cursor) == OK ? view.head.arrived_ms : 0;
}

void reshare_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const uint8_t *via = object->head->agency_id;
    const struct item *item = object->item;
    if (memcmp(via, object->author, AGENCY_ID_BYTES) == 0 || memcmp(via, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    if (!reshare_any(engine, item->id)) return;
    /* This does not come again. So a share whose source cannot be told goes too. */
    struct share_row row;
    const bool unknown = !stored_readable(engine, item->id);
    for (size_t i = 0; unknown && i < share_rows_of(engine)->count; i++)
        if (row_about(engine, i, object->author, item->id, &row)) row_take_back(engine, batch, i, &row);
    if (!copy_of(engine, object->author, item, true, 0) || copy_of(engine, object->author, item, false, object->cursor)) return;
    /* The author's own recall may come later, and then finds no share that stands. */
    for (size_t i = 0; (i = row_next(engine, i, item->id)) != SIZE_MAX; i++)
        if (row_about(engine, i, object->author, item->id, &row)) passed_on_await(engine, batch, row.node_id, row.seq);
    reshare_take_back(engine, batch, object->author, item->id, item->modified_ms + 1, NULL);
}

/* --- sending again --- */

/* Has an own node that still runs passed this version on to the restored node? */
static bool heir_has(struct engine *engine, const uint8_t *author, const struct item *item, const uint8_t *heir) {
    const struct stored_versions stored = stored_versions(engine, item->id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), each->node_id);
        if (node && !node->revoked && is_copy(each, author, item) &&
            sent_to_node(&address_of(engine, each->node_id, each->seq)->readers, heir))
            return true;
    }
    return false;
}

/* A comment on an own object needs no permission (comments/onward.h). */
static enum err comment_again(struct engine *engine, struct store_batch *batch, uint64_t cursor, const uint8_t *reader) {
    struct sharing sharing = {0};
    struct object_view view;
    enum err err = object_view_at(engine, &view, cursor);
    if (err == OK) err = sharing_open(&sharing, engine, &view);
    sharing.leaving.for_group = true;
    if (err == OK && !leaving_allowed(engine, &sharing.leaving, reader, &sharing.verdict, &sharing.cause)) err = ERR_DENIED;
    if (err == OK) err = sharing_say(&sharing, engine, batch, bytes_of(NULL, 0), reader, 1, sharing.verdict.carriage);
    sharing_free(&sharing);
    return err;
}

static enum err share_again(struct engine *engine, struct store_batch *batch, struct bytes share, const uint8_t *reader,
                            const uint8_t *heir) {
    struct share_facts facts;
    struct object_view view;
    struct item original;
    if (share_read(&facts, &original, share) != OK) return ERR_FORMAT;
    if (heir && heir_has(engine, facts.object.entry.agency_id, &original, heir)) return OK;
    const struct stored_version *source = copy_of(engine, facts.object.entry.agency_id, &original, false, 0);
    if (source && comment_may_pass(&original, engine->agency_id, reader))
        return comment_again(engine, batch, source->cursor, reader);
    if (source && source->grouped && !facts.permitted) /* it is left to group_pass_missed */
        return group_pass_has(engine, share) ? OK : ERR_DENIED;
    if (!source || object_view_at(engine, &view, source->cursor) != OK) return ERR_NOT_FOUND;
    return sharing_once(&(struct sharing){.again = true}, engine, batch, &view, reader);
}

enum err reshare_again(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                       const uint8_t reader[static AGENCY_ID_BYTES], const uint8_t *heir) {
    const struct read_mark reads = store_read_mark(engine->store);
    enum err all = OK;
    for (uint64_t cursor = place->cursor; cursor < place->cursor + place->items; cursor++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        struct buf share = {0};
        if (store_item(engine->store, cursor, &head, &item, &encoded) != OK) continue;
        if (!statement_is(item.type)) break; /* a block of objects has no share */
        if (!bytes_equal_text(item.type, SHARE_TYPE)) continue;
        buf_put(&share, item.text);
        const enum err err = share.failed ? ERR_MEMORY : share_again(engine, batch, bytes_of_buf(&share), reader, heir);
        buf_free(&share);
        if (err == ERR_FULL || err == ERR_MEMORY) return err;
        if (err != OK) all = ERR_DENIED;
    }
    const enum err err = store_read_since(engine->store, reads);
    return err != OK ? err : all;
}
