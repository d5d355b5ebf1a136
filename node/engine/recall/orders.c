#include "node/engine/recall/orders.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/recall/recalls.h"
#include "node/store/keys.h"
#include "node/engine/recall/recall_secrecy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LATE_MS   (10ull * 60 * 1000) /* a node that has not carried out a recall order after this long is reported */
#define IN_ONE_GO 64

struct order {
    struct bytes object_id;
    uint64_t modified_ms;
    enum recall_cause cause;
    uint64_t given_ms;
    /* `done`: the sorted ids of this agency's nodes that have carried out the order to recall the object */
    struct bytes reason, done;
};
SCHEMA_FOR(order);

static bool sound(const void *record) { return ((const struct order *)record)->done.size % NODE_ID_BYTES == 0; }
SCHEMA_WITH(order, 0, sound, IS(1), STR(object_id, 1, ITEM_ID_BYTES_MAX), UINT(modified_ms), UINT(cause), UINT(given_ms),
            STR(reason), BIN(done));

static bool has(struct bytes done, const uint8_t *node_id) {
    for (size_t at = 0; at < done.size; at += NODE_ID_BYTES)
        if (memcmp(done.data + at, node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}

/* Writes the sorted union of two sorted sets. */
static void join(struct buf *out, struct bytes one, struct bytes other) {
    while (one.size > 0 || other.size > 0) {
        int order = one.size == 0 ? 1 : other.size == 0 ? -1 : memcmp(one.data, other.data, NODE_ID_BYTES);
        buf_put_raw(out, order <= 0 ? one.data : other.data, NODE_ID_BYTES);
        if (order <= 0) one = bytes_of(one.data + NODE_ID_BYTES, one.size - NODE_ID_BYTES);
        if (order >= 0) other = bytes_of(other.data + NODE_ID_BYTES, other.size - NODE_ID_BYTES);
    }
}

static struct records *orders(const struct engine *engine) { return (struct records *)(uintptr_t)&recalls_of(engine)->orders; }

static size_t find(const struct engine *engine, struct bytes object_id, struct order *out) {
    const struct records *records = orders(engine);
    for (size_t i = 0; i < records->count; i++)
        if (order_read(out, records_at(records, i)) && bytes_equal(out->object_id, object_id)) return i;
    return SIZE_MAX;
}

static bool over(const void *context, struct bytes value) {
    struct order order;
    (void)context;
    (void)value;
    /* to make room, a recall order may be dropped once some node has carried it out; the oldest is dropped first */
    return !order_read(&order, value) || order.done.size > 0;
}

static enum err keep(struct engine *engine, struct store_batch *batch, size_t at, const struct order *order) {
    const struct records_cause cause = {engine->agency_id, over, NULL};
    recalls_of(engine)->orders_due = recalls_of(engine)->orders_told = true;
    return records_keep(orders(engine), batch, at, order_schema(), order, &cause);
}

enum err orders_load(struct engine *engine) {
    recalls_of(engine)->orders_due = true;
    return records_load(orders(engine), engine->store, META_RECALL_ORDER, engine->agency_id);
}

bool orders_wanted(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    size_t count = 0;
    for (size_t i = 0; i < own->node_count; i++) count += !own->nodes[i].revoked;
    return count > 1;
}

void orders_give(struct engine *engine, struct store_batch *batch, struct bytes object_id, uint64_t modified_ms,
                 enum recall_cause cause, struct bytes reason) {
    struct order held, order = {object_id, modified_ms, cause, engine_wall_ms(engine), reason, {0}};
    size_t at = find(engine, object_id, &held);
    if (!orders_wanted(engine) || (at != SIZE_MAX && held.modified_ms >= modified_ms)) return;
    if (keep(engine, batch, at, &order) != OK)
        engine_notice(engine, "a recall was not sent to this agency's other nodes: recall the object there as well");
}

/* Appends an object to be recalled to `objects`: modification time (8 bytes), size of the id (2), id. */
void orders_note(struct buf *objects, const struct item *item) {
    buf_put_u64(objects, item->modified_ms);
    buf_put_u16(objects, (uint16_t)item->id.size);
    buf_put(objects, item->id);
}

void orders_give_noted(struct engine *engine, struct buf *objects, enum recall_cause cause, struct bytes reason) {
    struct cursor walk = cursor_of(bytes_of_buf(objects));
    struct store_batch *batch = walk.left > 0 ? store_batch_new(engine->store) : NULL;
    while (batch && walk.left > 0) {
        uint64_t modified_ms = cursor_u64(&walk);
        orders_give(engine, batch, cursor_take(&walk, cursor_u16(&walk)), modified_ms, cause, reason);
    }
    if (batch) store_commit(engine->store, batch, 0);
    buf_free(objects);
}

void orders_each(const struct engine *engine, order_visit *visit, void *context) {
    const struct records *records = orders(engine);
    for (size_t i = 0; i < records->count; i++) visit(context, records_at(records, i), records_at(records, i));
}

enum err order_take(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct order told, held;
    struct buf done = {0};
    if (!order_read(&told, value)) return ERR_FORMAT;
    if (told.given_ms + ORDERS_KEPT_MS < engine_wall_ms(engine)) return OK;
    size_t at = find(engine, told.object_id, &held);
    bool same = at != SIZE_MAX && held.modified_ms == told.modified_ms;
    if (at != SIZE_MAX && held.modified_ms > told.modified_ms) return OK;
    if (same) join(&done, held.done, told.done);
    if (same && done.size == held.done.size) {
        buf_free(&done);
        return OK;
    }
    if (same) {
        told = held;
        told.done = bytes_of_buf(&done);
    }
    enum err err = done.failed ? ERR_MEMORY : keep(engine, batch, at, &told);
    buf_free(&done);
    return err;
}

/* --- carrying out orders at this node --- */

/* Adds to the recall task the stored versions of the object that this node published, up to the modification time that the recall
   order names. */
static enum err copies_add(struct engine *engine, const struct order *order, struct recall_task *task, struct buf *noted) {
    struct item item;
    uint64_t *cursors;
    size_t count;
    enum err err = store_find_id_all(engine->store, order->object_id, &cursors, &count);
    for (size_t i = 0; i < count && err == OK; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, order->object_id))
            continue;
        if (memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) != 0 || item.modified_ms > order->modified_ms) continue;
        returning_note(engine, noted, &item);
        err = recall_task_add(engine, task, cursors[i]);
    }
    free(cursors);
    return err;
}

/* Carries out an order to recall an object: starts recalling the versions that this node published. True: no version that the order
   covers is left. */
static bool carry_out(struct engine *engine, const struct order *order) {
    struct recalls *recalls = recalls_of(engine);
    struct recall_task task = {.cause = order->cause == RECALL_BY_ERASURE ? RECALL_BY_ERASURE : RECALL_BY_AUTHOR};
    struct buf noted = {0};
    enum err err = copies_add(engine, order, &task, &noted);
    bool none = err == OK && task.item_count == 0;
    if (err == OK && !none && recalls->left_count < RECALLS_LEFT_MAX) {
        buf_put(&task.reason, order->reason);
        /* give the recall's reason the strictest secrecy: its text may also mention objects whose labels this node does not know */
        task.source = secrecy_unknown();
        task.active = true;
        task.objects = 1;
        returning_keep(engine, &noted);
        recalls->left[recalls->left_count++] = task; /* recall_ask_pump finishes the task in the background */
        return false;
    }
    buf_free(&noted);
    recall_task_free(&task);
    return none;
}

bool orders_pump(struct engine *engine) {
    struct records *records = orders(engine);
    struct recalls *recalls = recalls_of(engine);
    size_t looked = 0;
    if (!recalls->orders_due) return true;
    if (recalls->left_count > 0 || recalls->writing || withdraw_waits(engine) || store_pending(engine->store) > 0) return false;
    for (size_t i = 0; i < records->count; i++) {
        struct order order;
        struct buf done = {0};
        if (!order_read(&order, records_at(records, i)) || has(order.done, engine->node_id)) continue;
        if (looked++ == IN_ONE_GO) return false;
        if (!carry_out(engine, &order)) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        join(&done, order.done, bytes_of(engine->node_id, NODE_ID_BYTES));
        order.done = bytes_of_buf(&done);
        if (batch && !done.failed && keep(engine, batch, i, &order) == OK)
            store_commit(engine->store, batch, 0);
        else if (batch)
            store_batch_free(batch);
        buf_free(&done);
    }
    recalls->orders_due = looked > 0;
    return looked == 0;
}

/* --- outstanding orders --- */

bool orders_missing(const struct engine *engine, struct bytes object_id, order_missing *visit, void *context) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct order order;
    if (find(engine, object_id, &order) == SIZE_MAX) return false;
    for (size_t i = 0; i < own->node_count; i++)
        if (!own->nodes[i].revoked && !has(order.done, own->nodes[i].id)) visit(context, own->nodes[i].id);
    return true;
}

/* Reports one open matter for each node that is late with recall orders, however many objects it still has to recall. */
void orders_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct records *records = orders(engine);
    for (size_t i = 0; i < own->node_count; i++) {
        struct matter matter = {.urgent = true};
        uint64_t count = 0;
        char hex[9];
        if (own->nodes[i].revoked || memcmp(own->nodes[i].id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        for (size_t k = 0; k < records->count; k++) {
            struct order order;
            if (!order_read(&order, records_at(records, k)) || has(order.done, own->nodes[i].id)) continue;
            if (order.given_ms + LATE_MS > visitor->now_ms) continue;
            if (matter_count(visitor, &matter, recall_secrecy_of_id(engine, order.object_id), 1) == 0) continue;
            if (matter.since_ms == 0 || order.given_ms < matter.since_ms) matter.since_ms = order.given_ms;
            count++;
        }
        if (count == 0) continue;
        hex_encode(hex, bytes_of(own->nodes[i].id, 4));
        matter_id(&matter, MATTER_DELIVERY, "recall-%s", hex);
        matter_cause(&matter,
                     "this agency's node %s has not recalled %llu object%s that another node recalled: partners may still have its "
                     "copies; it does so when it runs and is linked",
                     hex, (unsigned long long)count, count == 1 ? "" : "s");
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}
