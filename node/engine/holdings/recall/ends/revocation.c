/* Objects that a revoked node wrote after its cut are no longer shown, but they stay in the pages. A scan over the heads of all
   pages adds them to the withdrawal list in small steps. After a crash the scan starts again, and may list some objects twice.
   A node that was suspended with only an ops key keeps its history: after the cut, only the entries of the last few days are
   hidden, until root keys decide. */
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"

#include <stdlib.h>
#include <string.h>

#define EVERY_MS  1000
#define SOON_MS   20
#define HEADS_MAX 1024 /* page heads checked in one pass */
#define PAGES_MAX 64   /* pages opened in one pass */
/* ROW_REVOKED_CUT holds the number of the last valid entry (8 bytes). ROW_SUSPENDED_CUT holds the same number, and the date in ms from which later entries are hidden (8 bytes). */

#define DOUBT_MS (7 * 24ull * 3600 * 1000)

/* --- the cuts that were reported to consumers --- */

static struct tombstone_cut_known *cut_known(struct node_cuts *cuts, const uint8_t *node_id) {
    for (size_t i = 0; i < cuts->count; i++)
        if (memcmp(cuts->list[i].node_id, node_id, NODE_ID_BYTES) == 0) return &cuts->list[i];
    return NULL;
}

static enum err cut_keep(struct node_cuts *cuts, const uint8_t *node_id, uint64_t after, uint64_t since_ms) {
    struct tombstone_cut_known *known = cut_known(cuts, node_id);
    if (known) {
        known->after = after;
        known->since_ms = since_ms;
        return OK;
    }
    struct tombstone_cut_known *grown = realloc(cuts->list, (cuts->count + 1) * sizeof *grown);
    if (!grown) return ERR_MEMORY;
    cuts->list = grown;
    memcpy(grown[cuts->count].node_id, node_id, NODE_ID_BYTES);
    grown[cuts->count].since_ms = since_ms;
    grown[cuts->count++].after = after;
    return OK;
}

static enum err cut_load(void *context, const struct stored_row *row) {
    if (row->value.size != 8 && row->value.size != 16) return ERR_CORRUPT;
    return cut_keep(context, row->id, get_be64(row->value.data), row->value.size > 8 ? get_be64(row->value.data + 8) : 0);
}

enum err revocation_load(struct engine *engine) {
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_SUSPENDED_CUT), cut_load, node_cuts_of(engine));
    /* If a node has both keys, CUT wins: root keys have decided since. */
    return err == OK ? rows_load(engine->store, ROW_RANGE(ROW_REVOKED_CUT), cut_load, node_cuts_of(engine)) : err;
}

/* --- reporting --- */

/* Returns the cut that was reported to all consumers; UINT64_MAX: none. */
static uint64_t cut_told(struct engine *engine, const uint8_t *node_id) {
    uint64_t cut = UINT64_MAX;
    /* If the row cannot be read, they are told again. */
    return rows_get_numbers(engine->store, ROW_KEY(ROW_REVOKED_CUT, node_id), &cut, 1, NULL) != OK ? UINT64_MAX : cut;
}

typedef bool cut_visit(void *context, const struct agency_node *node);

/* Nodes that root keys overruled are no longer in any chain. Their whole log counts as revoked. */
static bool overruled_each(const struct engine *engine, cut_visit *visit, void *context) {
    struct agency_node node = {.revoked = true};
    struct gossip_log_view log;
    bool going = true;
    for (size_t i = 0; going && i < gossip_log_count(engine->gossip); i++) {
        gossip_log_view(engine->gossip, i, &log);
        if (!gossip_retracted(engine->gossip, log.node_id, 1)) continue;
        memcpy(node.id, log.node_id, NODE_ID_BYTES);
        going = visit(context, &node);
    }
    return going;
}

static void cuts_each(const struct engine *engine, cut_visit *visit, void *context) {
    bool going = overruled_each(engine, visit, context);
    for (size_t i = 0; going && i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t j = 0; going && j < agency->node_count; j++)
            if (agency->nodes[j].revoked) going = visit(context, &agency->nodes[j]);
    }
}

/* Computes a checksum of all known revocations. While it is unchanged, no further check is needed. */
static bool sum_add(void *context, const struct agency_node *node) {
    uint64_t *sum = context;
    *sum = *sum * 31 + node->revoked_seq + (node->suspended ? node->suspended_seq : 0) + get_be32(node->id) + 1;
    return true;
}

struct finding {
    struct engine *engine;
    struct tombstone_cut *cut;
};

/* Stops at the first revoked node whose cut has not been reported, or only in part. */
static bool doubt_find(struct finding *finding, const struct agency_node *node) {
    const struct tombstone_cut_known *known = cut_known(node_cuts_of(finding->engine), node->id);
    uint64_t now_ms = engine_wall_ms(finding->engine);
    if (known && known->after <= node->suspended_seq) return true;
    *finding->cut = (struct tombstone_cut){.active = true, .after = node->suspended_seq, .until = UINT64_MAX, .cursor = 1};
    finding->cut->since_ms = known ? known->since_ms : now_ms > DOUBT_MS ? now_ms - DOUBT_MS : 1;
    memcpy(finding->cut->node_id, node->id, NODE_ID_BYTES);
    return false;
}

static bool cut_find(void *context, const struct agency_node *node) {
    struct finding *finding = context;
    if (node->suspended) return doubt_find(finding, node);
    uint64_t told = cut_told(finding->engine, node->id);
    if (told <= node->revoked_seq) return true;
    *finding->cut = (struct tombstone_cut){.active = true, .after = node->revoked_seq, .until = told, .cursor = 1};
    memcpy(finding->cut->node_id, node->id, NODE_ID_BYTES);
    return false;
}

static void page_note(struct engine *engine, struct store_batch *batch, const struct page *page) {
    struct item item;
    static struct buf copy; /* the policy decision may read other pages */
    const struct page_head head = page->head;
    struct bytes encoded;
    buf_clear(&copy);
    buf_put(&copy, page->plain);
    struct cursor walk = cursor_of(bytes_of_buf(&copy));
    for (uint64_t cursor = head.cursor; block_frame_next(&walk, &encoded); cursor++)
        if (encoded.size > 0 && item_decode(&item, encoded) == OK)
            tombstones_note(engine, batch, &head, cursor, &item, TOMBSTONE_REVOKED);
}

/* True when all pages have been checked. */
static bool walk(struct engine *engine, struct tombstone_cut *cut, struct store_batch *batch) {
    size_t opened = 0;
    for (size_t heads = 0; heads < HEADS_MAX && opened < PAGES_MAX; heads++) {
        struct page page;
        struct page_head head;
        enum err err = store_page_head(engine->store, cut->cursor, &head);
        if (err != OK || head.cursor >= store_cursor_end(engine->store)) return true;
        cut->cursor = head.cursor + head.item_count;
        bool past = memcmp(head.node_id, cut->node_id, NODE_ID_BYTES) == 0 && head.seq > cut->after && head.seq <= cut->until;
        struct tombstone_cut_known doubt = {.since_ms = cut->since_ms};
        memcpy(doubt.node_id, cut->node_id, NODE_ID_BYTES);
        if (past && cut->since_ms > 0) past = revocation_doubts(engine, &doubt, head.seq);
        if (!past || store_page_from(engine->store, head.cursor, &page) != OK || page.head.cursor != head.cursor) continue;
        page_note(engine, batch, &page);
        opened++;
    }
    return false;
}

/* If root keys overruled a revocation, the node's objects are shown again. */
static void cuts_lift(struct engine *engine) {
    struct node_cuts *cuts = node_cuts_of(engine);
    for (size_t i = 0; i < cuts->count; i++) {
        const struct agency_node *node = NULL;
        for (size_t k = 0; !node && k < gossip_agency_count(engine->gossip); k++)
            node = agency_node_find(gossip_agency(engine->gossip, k), cuts->list[i].node_id);
        if (!node || node->revoked) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        rows_drop(batch, ROW_KEY(ROW_REVOKED_CUT, cuts->list[i].node_id));
        rows_drop(batch, ROW_KEY(ROW_SUSPENDED_CUT, cuts->list[i].node_id));
        store_commit(engine->store, batch, 0);
        cuts->list[i--] = cuts->list[--cuts->count];
    }
}

static void cut_go_on(struct engine *engine) {
    struct tombstone_cut *cut = &tombstones_of(engine)->cut;
    struct store_batch *batch = store_batch_new(engine->store);
    if (walk(engine, cut, batch)) {
        rows_put_numbers(batch, ROW_KEY_AS(cut->since_ms > 0 ? ROW_SUSPENDED_CUT : ROW_REVOKED_CUT, cut->node_id),
                         (uint64_t[]){cut->after, cut->since_ms}, cut->since_ms > 0 ? 2 : 1);
        if (cut_keep(node_cuts_of(engine), cut->node_id, cut->after, cut->since_ms) != OK)
            engine_fail(engine, "out of memory for a revocation");
        cut->active = false;
        if (cut->since_ms == 0 && cut->after > 0) ending_search(engine, batch); /* for the orphans that the node has left */
    }
    if (store_batch_bytes(batch) > 0 || tombstones_of(engine)->next > tombstones_of(engine)->last + 1)
        withdraw_commit(engine, batch);
    else
        store_batch_free(batch);
}

void revocation_pump(struct engine *engine) {
    struct tombstones *gone = tombstones_of(engine);
    uint64_t now = engine_monotonic_ms(engine), sum = 0;
    if (!gone->cut.active && now >= gone->cuts_due_ms) {
        struct finding finding = {engine, &gone->cut};
        gone->cuts_due_ms = now + EVERY_MS;
        cuts_each(engine, sum_add, &sum);
        if (sum != gone->cuts_told) cuts_lift(engine), cuts_each(engine, cut_find, &finding);
        if (!gone->cut.active) gone->cuts_told = sum;
    }
    if (!gone->cut.active) return;
    if (!recalls_of(engine)->writing) cut_go_on(engine);
    uint64_t due = gone->cut.active ? now + SOON_MS : gone->cuts_due_ms;
    engine_wake_at(engine, due);
}
