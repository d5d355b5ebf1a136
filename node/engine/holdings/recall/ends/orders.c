#include "node/engine/holdings/recall/ends/orders.h"

#include "crypto/units.h"
#include "node/base/ids.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/store/keys.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/memory/memory_sync.h"

#include <string.h>

#define IN_ONE_GO 1024

/* The kinds of end, by their numbers in an order. */
static const enum end_kind KINDS[] = {END_RECALLED, END_RECALLED, END_EXPIRED, END_ERASED, END_DROPPED};
#define KIND_COUNT countof(KINDS)

static enum end_kind kind_of(uint32_t cause) { return KINDS[cause < KIND_COUNT ? cause : 0]; }
static bool bars(enum end_kind kind) { return kind == END_RECALLED || kind == END_ERASED; }

static uint32_t cause_of(enum end_kind kind) {
    for (uint32_t cause = 1; cause < KIND_COUNT; cause++)
        if (KINDS[cause] == kind) return cause;
    return RECALL_BY_AUTHOR;
}

struct order {
    struct bytes object_id;
    uint64_t modified_ms;
    uint32_t cause; /* an index into KINDS */
    uint64_t given_ms;
    /* `done`: the sorted ids of this agency's nodes that have carried out the order to recall the object */
    struct bytes reason, done;
};
SCHEMA_FOR(order);

static bool sound(const void *record) { return ((const struct order *)record)->done.size % NODE_ID_BYTES == 0; }
SCHEMA_WITH(order, 0, sound, IS(1), STR(object_id, 1, ITEM_ID_BYTES_MAX), UINT(modified_ms), UINT(cause), UINT(given_ms),
            STR(reason), BIN(done));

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
    const uint64_t mark = store_id_mark(engine->store, object_id);
    for (size_t i = 0; i < records->count; i++)
        if (records->rows[i].mark == mark && order_read(out, records_at(records, i)) && bytes_equal(out->object_id, object_id))
            return i;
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
    /* Orders are carried out from the oldest, so if that one must stay, a search for another is in vain. */
    const bool room = orders(engine)->count > 0 && over(NULL, records_at(orders(engine), 0));
    const struct records_cause cause = {engine->agency_id, room ? over : NULL, NULL};
    recalls_of(engine)->orders_due = recalls_of(engine)->orders_told = true;
    const uint64_t mark = store_id_mark(engine->store, order->object_id);
    const enum err err = records_keep(orders(engine), batch, at, order_schema(), order, &cause);
    if (err == OK && at == SIZE_MAX) orders(engine)->rows[orders(engine)->count - 1].mark = mark;
    return err;
}

enum err orders_load(struct engine *engine) {
    struct records *records = orders(engine);
    struct order order;
    recalls_of(engine)->orders_due = true;
    const enum err err = records_load(records, engine->store, ROW_RECALL_ORDER, engine->agency_id);
    for (size_t i = 0; i < records->count; i++)
        if (order_read(&order, records_at(records, i))) records->rows[i].mark = store_id_mark(engine->store, order.object_id);
    return err;
}

bool orders_wanted(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    size_t count = 0;
    for (size_t i = 0; i < own->node_count; i++) count += !own->nodes[i].revoked;
    return count > 1;
}

/* The stored versions of an own object, seen from one `modified`. */
struct around {
    uint64_t sibling_ms; /* when a sibling last wrote a version up to it; 0: none is stored */
    uint64_t next_ms;    /* the `modified` of the next version; END_ALL: there is none */
};

static struct around around_of(struct engine *engine, struct bytes object_id, uint64_t modified_ms) {
    const struct stored_versions stored = stored_versions(engine, object_id);
    struct around around = {.next_ms = END_ALL};
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count && around.next_ms == END_ALL; each++) {
        if (each->version.passed_on || memcmp(each->author, engine->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (each->version.modified_ms > modified_ms)
            around.next_ms = each->version.modified_ms;
        else if (memcmp(each->node_id, engine->node_id, NODE_ID_BYTES) != 0 && each->version.written_ms > around.sibling_ms)
            around.sibling_ms = each->version.written_ms;
    }
    return around;
}

void orders_give(struct engine *engine, struct store_batch *batch, struct bytes object_id, uint64_t modified_ms, enum end_kind kind,
                 struct bytes reason) {
    uint8_t id[ITEM_ID_BYTES_MAX] = {0}; /* the caller's may be in a page */
    struct order held, order = {bytes_of(id, object_id.size), modified_ms, cause_of(kind), engine_wall_ms(engine), reason, {0}};
    if (memory_lagging(engine, MEMORY_UNLINKED, NULL) == 0) return;
    memcpy(id, object_id.data, object_id.size);
    const struct around around = around_of(engine, order.object_id, modified_ms);
    if (!bars(kind) && around.sibling_ms == 0) return;
    const size_t at = find(engine, order.object_id, &held);
    if (at != SIZE_MAX && held.modified_ms >= modified_ms) {
        /* A sibling has published the object again since, or may do so. It takes only a later `modified` for a new order. */
        const bool stricter = bars(kind) && kind_of(held.cause) == END_DROPPED;
        if ((around.sibling_ms <= held.given_ms && !stricter) || held.modified_ms + 1 >= around.next_ms) return;
        order.modified_ms = held.modified_ms + 1;
    }
    if (keep(engine, batch, at, &order) != OK)
        engine_notice(engine, "a recall was not sent to this agency's other nodes: recall the object there as well");
}

void orders_each(const struct engine *engine, order_visit *visit, void *context) {
    const struct records *records = orders(engine);
    for (size_t i = 0; i < records->count; i++) visit(context, records_at(records, i), records_at(records, i));
}

/* Not if an earlier release gave the order, or stored it here. */
static bool has_end(struct engine *engine, const struct order *order) {
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, order->object_id});
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->at_ms >= order->given_ms && end->modified_ms >= order->modified_ms) return true;
    return false;
}

/* The end is dated like the order, so that it leaves alone what was published again on purpose since. */
static void end_put(struct engine *engine, struct store_batch *batch, const struct order *order) {
    const struct object_name name = {engine->agency_id, order->object_id};
    const enum end_kind kind = kind_of(order->cause);
    const struct end end = {kind, order->modified_ms, END_ALL, order->given_ms + 1, bars(kind) ? END_SAID_NOTHING : 0, TLP_NONE};
    const struct bytes reason = order->reason.size <= RECALL_REASON_BYTES_MAX ? order->reason : bytes_of(NULL, 0);
    ends_add(engine, batch, name, &end);
    /* The reason may mention objects whose labels this node does not know. */
    ending_again(engine, batch, name, end.kind, (struct ending_reason){reason, secrecy_unknown()});
}

enum err order_take(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct order told, held;
    struct buf done = {0};
    if (!order_read(&told, value)) return ERR_FORMAT;
    size_t at = find(engine, told.object_id, &held);
    bool same = at != SIZE_MAX && held.modified_ms == told.modified_ms;
    /* A sibling that gave an order for the object long ago answers a new one with that. */
    if (at == SIZE_MAX && told.given_ms + ABSENCE_MS_MAX < engine_wall_ms(engine)) return OK;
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
    if (!same && !has_end(engine, &told)) end_put(engine, batch, &told);
    enum err err = done.failed ? ERR_MEMORY : keep(engine, batch, at, &told);
    buf_free(&done);
    return err;
}

/* --- carrying out orders at this node --- */

/* Reports the orders as carried out once this node has nothing left to recall. */
bool orders_pump(struct engine *engine) {
    struct records *records = orders(engine);
    struct recalls *recalls = recalls_of(engine);
    struct store_batch *batch = NULL;
    size_t looked = 0;
    if (!recalls->orders_due) return true;
    if (ending_done(engine, (struct ending_wait){1, ending_of(engine)->next, true}) != OK) return false;
    for (size_t i = 0; i < records->count && looked < IN_ONE_GO; i++) {
        struct order order;
        struct buf done = {0};
        if (!order_read(&order, records_at(records, i)) || ids_have_node(order.done, engine->node_id)) continue;
        if (looked++ == 0) batch = store_batch_new(engine->store);
        join(&done, order.done, bytes_of(engine->node_id, NODE_ID_BYTES));
        order.done = bytes_of_buf(&done);
        if (!has_end(engine, &order))
            end_put(engine, batch, &order);
        else if (done.failed || keep(engine, batch, i, &order) != OK)
            engine_fail(engine, "out of memory for a recall");
        buf_free(&done);
    }
    if (batch) store_commit(engine->store, batch, 0);
    recalls->orders_due = looked > 0;
    return looked == 0;
}

/* --- outstanding orders --- */

bool orders_missing(const struct engine *engine, struct bytes object_id, order_missing *visit, void *context) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct order order;
    if (find(engine, object_id, &order) == SIZE_MAX) return false;
    /* No node takes so old an order. One that has this node's memory has the end. */
    const bool stale = order.given_ms + ABSENCE_MS_MAX < engine_wall_ms(engine);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (!node->revoked && !ids_have_node(order.done, node->id) &&
            !(stale && memory_confirmed(engine, node->id, memory_mark(engine))))
            visit(context, node->id);
    return true;
}
