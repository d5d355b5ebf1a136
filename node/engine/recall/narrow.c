#include "node/engine/recall/narrow.h"

#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/restated.h"
#include "node/engine/ownlog/exclusion.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/policy/groups.h"
#include "node/store/keys.h"
#include "node/engine/recall/ending.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define REASON "a newer version is for fewer readers"

static void name_of(char out[static STORE_META_KEY_BYTES_MAX + 1], uint64_t block) {
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_NARROWED "%016llx", (unsigned long long)block);
}

/* --- finding older versions that went to more agencies --- */

static bool goes_to(const struct publication *publication, const uint8_t *agency_id) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        if (memcmp(publication->agencies.data + at, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* Is the agency of the node `node_id` missing from the publication's recipients? False if that agency is no longer pinned, or the
   node is revoked. */
static bool leaves_out(const struct engine *engine, const struct publication *publication, const uint8_t *node_id) {
    for (size_t index = 1; index < gossip_agency_count(engine->gossip); index++) {
        const struct agency *agency = gossip_agency(engine->gossip, index);
        const struct agency_node *node = agency_node_find(agency, node_id);
        if (node) return !goes_to(publication, agency->id) && !node->revoked;
    }
    return false;
}

static bool epoch_left_out(struct engine *engine, const struct publication *publication, uint64_t epoch) {
    struct buf readers = {0};
    char name[STORE_META_KEY_BYTES_MAX + 1];
    bool left_out = false;
    snprintf(name, sizeof name, META_AUDIENCE "%016llx", (unsigned long long)epoch);
    if (store_meta(engine->store, name, &readers) != OK) buf_clear(&readers);
    for (size_t at = 0; at + NODE_ID_BYTES <= readers.size && !left_out; at += NODE_ID_BYTES)
        left_out = leaves_out(engine, publication, readers.data + at);
    buf_free(&readers);
    return left_out;
}

/* Did the block go to an agency that this publication leaves out? Caches the last result: consecutive objects usually come from a
   few blocks, and from even fewer epochs. */
static bool block_left_out(struct engine *engine, const struct publication *publication, uint64_t block) {
    struct narrowing *narrowing = narrowing_of(engine);
    struct block_body body;
    struct entry entry;
    bool verified, same = memcmp(narrowing->asked_audience, publication->audience.key, HASH_BYTES) == 0;
    if (same && narrowing->asked_block == block) return narrowing->left_out;
    buf_clear(&engine->scratch_entry);
    if (store_entry(engine->store, engine->node_id, block, &engine->scratch_entry, &verified) != OK) return false;
    if (entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK || block_body_read(&body, entry.body) != OK) return false;
    if (!same || narrowing->asked_epoch != body.epoch_seq)
        narrowing->left_out = epoch_left_out(engine, publication, body.epoch_seq);
    narrowing->asked_block = block;
    narrowing->asked_epoch = body.epoch_seq;
    memcpy(narrowing->asked_audience, publication->audience.key, HASH_BYTES);
    return narrowing->left_out;
}

/* Does the version at `cursor` wait for an agency that this publication leaves out, or for any that is pinned later? */
static bool owed_left_out(const struct engine *engine, const struct publication *publication, uint64_t cursor) {
    const struct owed *owed = owed_of(engine);
    for (const struct owed_list *list = owed->lists; list < owed->lists + owed->count; list++)
        if (!owed_is_set(list) && spans_has(&list->spans, cursor) && !goes_to(publication, list->agency_id)) return true;
    return !publication->everybody && owed_has(engine, OWED_EVERYBODY, cursor);
}

/* Would a group's new members get the version `held` of the block as history, but not this publication? */
static bool history_left_out(struct engine *engine, const struct publication *publication, const struct item *held,
                             uint64_t block) {
    struct marks marks;
    struct buf withheld = {0};
    if (held->marks.size == 0 || marks_decode(&marks, held->marks) != OK || marks.group.size == 0) return false;
    const struct group_known *known = groups_find(engine, marks.group.data);
    if (!known || (known->group && known->group->roster.history != ROSTER_HISTORY_ALL)) return false;
    if (!publication->group_set || memcmp(publication->group_id, known->id, HASH_BYTES) != 0) return true;
    if (publication->withheld.size == 0) return false;
    exclusion_of(engine->store, block, &withheld);
    const bool other = !bytes_equal(bytes_of_buf(&withheld), bytes_of_buf(&publication->withheld));
    buf_free(&withheld);
    return other;
}

void narrow_note(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                 struct buf *out) {
    struct item held;
    const uint64_t *cursors = publisher_of(engine)->hits;
    /* An object generated from a list of values has the time of reading the list as its date. Publishing the same list to another
       partner therefore makes no real newer version, and must not recall the earlier one. */
    if (flags & CONTROL_ITEM_GENERATED) return;
    for (size_t i = 0; i < publisher_of(engine)->hit_count; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &held, &encoded) != OK || !bytes_equal(held.id, item->id)) continue;
        if (memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) != 0 || held.modified_ms >= item->modified_ms) continue;
        if ((flags & CONTROL_ITEM_CONVERTED) && restated_same(held.text, item->text, true)) continue;
        if (!sender_replaces(&publication->user, &held)) continue;
        if (history_left_out(engine, publication, &held, head.seq) || owed_left_out(engine, publication, cursors[i]) ||
            block_left_out(engine, publication, head.seq))
            buf_put_u64(out, cursors[i]);
    }
    if (out->failed) engine_fail(engine, "out of memory for a publication");
}

/* --- ending the older versions --- */

void narrow_keep(struct engine *engine, struct store_batch *batch, uint64_t block, struct bytes narrowed) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    if (narrowed.size == 0) return;
    name_of(name, block);
    store_batch_meta(batch, name, narrowed);
    narrowing_of(engine)->due = true;
}

enum err narrow_load(struct engine *engine) {
    narrowing_of(engine)->due = true;
    return OK;
}

struct ending_older {
    struct engine *engine;
    struct store_batch *batch;
    size_t rows;
};

static bool older_end(void *context, const char *key, struct bytes value) {
    struct ending_older *older = context;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    for (size_t at = 0; at + 8 <= value.size; at += 8)
        if (store_item(older->engine->store, get_be64(value.data + at), &head, &item, &encoded) == OK)
            ending_add(older->engine, older->batch, item.id, item.modified_ms, RECALL_BY_AUTHOR, bytes_of_text(REASON));
    store_batch_meta_delete(older->batch, key);
    older->rows++;
    return true;
}

void narrow_pump(struct engine *engine) {
    if (!narrowing_of(engine)->due) return;
    engine_settle(engine); /* the newer versions are shown before the older ones go */
    struct ending_older older = {engine, store_batch_new(engine->store), 0};
    if (!older.batch) return;
    narrowing_of(engine)->due = false;
    const enum err err = store_meta_each(engine->store, META_NARROWED, older_end, &older);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of older versions to recall cannot be read: %s", err_text(err));
    if (older.rows > 0)
        store_commit(engine->store, older.batch, 0);
    else
        store_batch_free(older.batch);
}
