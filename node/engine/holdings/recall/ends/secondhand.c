#include "node/engine/holdings/recall/ends/secondhand.h"

#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/object.h"
#include "node/formats/table/generate.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/store/read_failures.h"

#include <string.h>

/* False: the author has recalled the item. */
static bool key_follow(struct engine *engine, struct row_key *key, const uint8_t *node_id, uint64_t block, uint32_t index) {
    const bool stands = recall_item_follow(engine, node_id, &block, &index);
    *key = ROW_KEY(ROW_SECONDHAND, node_id, block, index);
    return stands;
}

static bool key_today(struct engine *engine, struct row_key *key, const struct share_facts *share) {
    return key_follow(engine, key, share->object.entry.node_id, share->object.entry.seq, share->item_index);
}

/* Writes the row of a partner's share. True: it is one, but its author has recalled the item that `key` names. */
static bool row_put(struct engine *engine, struct store_batch *batch, const struct arrived *object, struct row_key *key) {
    struct share_facts share;
    struct item inside;
    if (!bytes_equal_text(object->item->type, SHARE_TYPE) || author_is_ours(engine, object->head->agency_id)) return false;
    if (share_read(&share, &inside, object->item->text) != OK) return false;
    if (!key_today(engine, key, &share)) return true;
    rows_put_numbers(batch, *key, &object->cursor, 1);
    return false;
}

void secondhand_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct row_key key;
    (void)row_put(engine, batch, object, &key);
}

static void failure_tell(struct engine *engine, enum err err) {
    if (err != OK)
        engine_tell(engine, LOG_RECALL_FAILED, NULL,
                    "older versions of a recalled object may be shown until they are recalled too: %s", err_text(err));
}

/* Tells consumers and blocklists of the shares of this version that its author's recall hides, apart from one that `leaves`. The
   agency in between may be off for days. `key` names the item of a recall that may not be stored yet. */
static void shares_tell(struct engine *engine, struct store_batch *batch, struct object_name name, uint64_t modified_ms,
                        struct row_key key, uint64_t leaves) {
    const struct stored_versions stored = stored_versions(engine, name.id);
    SCOPED struct buf cursors = {0}; /* telling reads other versions */
    struct row_key its;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const struct version *version = &each->version;
        if (!version->passed_on || version->modified_ms != modified_ms || each->cursor == leaves) continue;
        if (memcmp(each->author, name.author, AGENCY_ID_BYTES) != 0) continue;
        if (!key_follow(engine, &its, version->node_id, version->seq, version->index) || strcmp(its.text, key.text) == 0)
            buf_put_u64(&cursors, each->cursor);
    }
    if (cursors.failed) engine_fail(engine, "out of memory for a recall");
    for (size_t at = 0; at < cursors.size; at += 8) tombstones_hidden(engine, batch, get_be64(cursors.data + at), TOMBSTONE_RECALL);
}

/* Ends a share whose author has recalled it, and the versions before. A forged share must not end anything. */
static void share_end(struct engine *engine, struct store_batch *batch, struct row_key key, uint64_t cursor, bool leaves) {
    struct object_view view;
    struct item original;
    uint8_t id[ITEM_ID_BYTES_MAX]; /* other pages are read */
    const char *why;
    const struct read_mark reads = store_read_mark(engine->store);
    const bool found = store_item(engine->store, cursor, &view.head, &view.item, &view.encoded) == OK;
    failure_tell(engine, store_read_since(engine->store, reads));
    if (!found || object_share_check(engine, &view, &original, &why) != OK) return;
    struct stored_version last = {.version = object_version(engine, &view.head, cursor, &original, &view.facts)};
    memcpy(last.author, view.facts.object.entry.agency_id, AGENCY_ID_BYTES);
    const struct object_name name = {last.author, bytes_of(memcpy(id, original.id.data, original.id.size), original.id.size)};
    if (original.modified_ms != 0 && !generate_made(last.author, &original)) ending_follows_share(engine, batch, name.id, &last);
    shares_tell(engine, batch, name, last.version.modified_ms, key, leaves ? cursor : 0);
    if (lost_recall_node(engine_agency(engine, view.head.agency_id), view.head.node_id))
        ending_again(engine, batch, name, END_RECALLED, (struct ending_reason){.text = recall_ground_text(GROUND_PASSED_ON)});
}

void secondhand_found(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct row_key key;
    if (row_put(engine, batch, object, &key)) share_end(engine, batch, key, object->cursor, false);
}

/* The cursor of another share with the item that `key` names; 0: there is none. */
static uint64_t other_share(struct engine *engine, struct row_key key, struct bytes id, uint64_t cursor) {
    const struct stored_versions stored = stored_rivals(engine, id);
    struct row_key its;
    for (size_t i = stored.count; i-- > 0;) {
        const struct version *version = &stored.list[i].version;
        if (!version->passed_on || stored.list[i].cursor == cursor) continue;
        if (key_follow(engine, &its, version->node_id, version->seq, version->index) && strcmp(its.text, key.text) == 0)
            return stored.list[i].cursor;
    }
    return 0;
}

void secondhand_leaves(struct engine *engine, struct store_batch *batch, const struct share_facts *share, struct bytes id,
                       uint64_t cursor) {
    struct row_key key;
    uint64_t last;
    const bool stands = key_today(engine, &key, share);
    if (!rows_get_numbers_or_halt(engine, key, &last, 1) || last != cursor) return;
    const uint64_t other = stands ? other_share(engine, key, id, cursor) : 0;
    if (other != 0)
        rows_put_numbers(batch, key, &other, 1);
    else
        rows_drop(batch, key);
    if (!stands) share_end(engine, batch, key, cursor, true); /* both recalls have come together */
}

struct following {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *node_id;
    const struct recall *recall;
};

static enum err row_follow(void *context, const struct stored_row *row) {
    const struct following *following = context;
    const struct recall *recall = following->recall;
    const uint32_t index = (uint32_t)row->numbers[1];
    if (row->value.size != 8) return ERR_CORRUPT;
    if (!recall_marked(recall, index) && recall->replacement == 0) return OK;
    rows_drop(following->batch, row->key);
    if (recall_marked(recall, index)) {
        share_end(following->engine, following->batch, row->key, get_be64(row->value.data), false);
        return OK;
    }
    const struct row_key moved =
        ROW_KEY(ROW_SECONDHAND, following->node_id, recall->replacement, recall_index_behind(recall, index));
    rows_put(following->batch, moved, row->value);
    return OK;
}

static enum err row_try(void *context, const struct stored_row *row) {
    const struct following *following = context;
    struct object_view view;
    struct item original;
    if (row->value.size != 8 || !recall_marked(following->recall, (uint32_t)row->numbers[1])) return OK;
    if (store_item(following->engine->store, get_be64(row->value.data), &view.head, &view.item, &view.encoded) != OK) return OK;
    return share_read(&view.facts, &original, view.item.text) == OK ? stored_rivals(following->engine, original.id).err : OK;
}

bool secondhand_readable(struct engine *engine, const uint8_t *node_id, const struct recall *recall) {
    const struct read_mark reads = store_read_mark(engine->store);
    return rows_load(engine->store, ROW_RANGE(ROW_SECONDHAND, node_id, recall->block), row_try,
                     &(struct following){engine, NULL, node_id, recall}) == OK &&
           store_read_since(engine->store, reads) == OK;
}

void secondhand_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_SECONDHAND, node_id, recall->block), row_follow,
                                   &(struct following){engine, batch, node_id, recall});
    failure_tell(engine, err);
}
