#include "node/engine/sharing/passing/permission_carry.h"

#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/passing/permission_use.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define PAUSE_MS  100 /* it doubles while a replacement cannot be proved yet */
#define TRIES_MAX 14

void permission_carry_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id,
                               const struct recall *recall) {
    struct permission_carry *carry = permission_carry_of(engine);
    struct item_place block = {.seq = recall->replacement};
    struct gossip_log_view log;
    (void)batch;
    if (block.seq == 0 || permission_rows_of(engine)->count == 0 || !gossip_log_find(engine->gossip, node_id, &log)) return;
    if (memcmp(log.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    memcpy(block.node_id, node_id, NODE_ID_BYTES);
    buf_put_raw(&carry->blocks, &block, sizeof block);
    carry->due_ms = engine_monotonic_ms(engine) + PAUSE_MS;
    carry->tries = 0;
}

static bool was_replaced(struct engine *engine, const struct page_head *head, uint64_t cursor) {
    const struct buf *blocks = &permission_carry_of(engine)->blocks;
    const struct item_place *list = (const void *)blocks->data;
    struct item_place place = item_place_of(head, cursor);
    if (!recall_item_follow(engine, place.node_id, &place.seq, &place.index)) return false;
    for (size_t i = 0; i < blocks->size / sizeof *list; i++)
        if (list[i].seq == place.seq && memcmp(list[i].node_id, place.node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}

/* The cursor of the permitted version, if its block was replaced; otherwise 0. That version is the newest that the grantee had been
   sent by then, since no earlier one is ever permitted. */
static uint64_t moved_cursor(struct engine *engine, const struct permit *grant, uint64_t granted_ms) {
    for (size_t i = stored_versions(engine, grant->object_id).count; i-- > 0;) {
        const struct stored_versions stored = stored_versions(engine, grant->object_id);
        struct page_head head;
        if (i >= stored.count) continue;
        const struct stored_version version = stored.list[i];
        if (!holders_own(engine, &version) || sent_block(engine, version.node_id, version.seq, grant->grantee) != SENT_YES)
            continue;
        const bool moved = store_page_head(engine->store, version.cursor, &head) == OK && head.arrived_ms <= granted_ms &&
                           was_replaced(engine, &head, version.cursor);
        return moved && !permission_useless(engine, version.cursor, grant) ? version.cursor : 0;
    }
    return 0;
}

/* Has the agency said anything later about this object and reader, or anything about this hash? */
static bool is_overtaken(const struct engine *engine, const struct permission_row *row, const uint8_t *leaf) {
    struct permission_row other;
    for (size_t i = 0; permission_row_having(engine, row->permit.object_id, &i, &other); i++) {
        if (!other.head.of_us || other.head.state == PERMISSION_ASKED) continue;
        if (!bytes_equal(other.permit.object_id, row->permit.object_id) ||
            memcmp(other.head.other, row->head.other, AGENCY_ID_BYTES) != 0 ||
            memcmp(other.permit.reader, row->permit.reader, AGENCY_ID_BYTES) != 0)
            continue;
        if (memcmp(other.permit.leaf, leaf, HASH_BYTES) == 0) return true;
        /* A request for an outdated hash is denied together with the grant. */
        if (other.head.at_ms > row->head.at_ms && other.head.state != PERMISSION_DENIED) return true;
    }
    return false;
}

/* False: the replacement cannot be proved yet. */
static bool row_carry(struct engine *engine, const struct permission_row *row) {
    struct permit grant = {.object_id = row->permit.object_id, .until_ms = row->permit.until_ms, .codes = row->permit.codes};
    struct proof_facts facts;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    struct buf proof = {0};
    if ((grant.until_ms != 0 && grant.until_ms < engine_wall_ms(engine)) || !engine_agency(engine, row->head.other)) return true;
    memcpy(grant.grantee, row->head.other, AGENCY_ID_BYTES);
    memcpy(grant.reader, row->permit.reader, AGENCY_ID_BYTES);
    const uint64_t cursor = moved_cursor(engine, &grant, row->head.at_ms);
    /* What a stolen node has permitted is withdrawn by that node's name, so no other node repeats it. */
    if (cursor == 0 || !permission_granted_at(engine, row, engine->node_id)) return true;
    enum err err = prove_item(engine, cursor, &proof, &facts);
    buf_free(&proof);
    if (err == OK) err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK || is_overtaken(engine, row, facts.leaf)) return err == OK;
    memcpy(grant.leaf, facts.leaf, HASH_BYTES);
    struct store_batch *batch = store_batch_new(engine->store);
    struct dialogue_said said = {.type = PERMIT_GRANT_TYPE, .message = &grant, .to = grant.grantee, .tlp = item.tlp};
    return dialogue_commit(engine, batch, dialogue_say(engine, batch, &said)) == OK;
}

void permission_carry_work(struct engine *engine) {
    struct permission_carry *carry = permission_carry_of(engine);
    struct permission_row row;
    bool done = true;
    if (carry->blocks.size == 0 || engine->replaying) return;
    if (engine_monotonic_ms(engine) >= carry->due_ms) {
        prove_many_begin(engine);
        for (size_t i = 0; (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++)
            if (row.head.of_us && row.head.state == PERMISSION_GRANTED) done &= row_carry(engine, &row);
        prove_many_end(engine);
        carry->due_ms = engine_monotonic_ms(engine) + ((uint64_t)PAUSE_MS << ++carry->tries);
        if (!done && carry->tries == TRIES_MAX)
            engine_notice(engine, "after a recall, permissions for the rest of its batch could not be given again: their holders "
                                  "have to ask anew");
        if (done || carry->tries == TRIES_MAX) buf_free(&carry->blocks);
    }
    if (carry->blocks.size > 0) engine_wake_at(engine, carry->due_ms);
}

void permission_carry_free(struct engine *engine) { buf_free(&permission_carry_of(engine)->blocks); }
