/* comity recall status: how far the readers of a recalled object have come. */
#include "node/control/requests_publish.h"
#include "node/engine/policy/groups.h"
#include "node/engine/recall/holds.h"
#include "node/engine/recall/lost_recall.h"
#include "node/engine/recall/orders.h"
#include "node/engine/recall/recall_secrecy.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/formats/values/stixid.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct status {
    struct engine *engine;
    struct buf rows;
    uint32_t row_count;
    uint64_t blocks, since_ms, waiting;
    struct buf reason;
};

static void row_put(struct status *status, uint64_t block, const uint8_t *node_id, const struct receipt *receipt, bool self,
                    bool third) {
    const struct reader_state state = recall_reader_state(status->engine, node_id, receipt);
    struct gossip_log_view log;
    char hex[2 * NODE_ID_BYTES + 1], via[2 * AGENCY_ID_BYTES + 1];
    bool known = gossip_log_find(status->engine->gossip, node_id, &log);
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    hex_encode(via, bytes_of(receipt->via, AGENCY_ID_BYTES));
    const char *through = engine_agency(status->engine, receipt->via) ? engine_agency_name(status->engine, receipt->via) : via;
    const char *agency = self    ? status->engine->own_name
                         : known ? engine_agency_name(status->engine, log.agency_id)
                                 : "(no longer pinned)";
    if (third && recall_conceals(status->engine, block, node_id, receipt->via)) {
        agency = GROUP_MEMBER_NAMELESS;
        hex[0] = 0;
    }
    document_map(&status->rows, KEY("agency", agency), KEY("block", block), KEY("erased_ms", receipt->erased_ms), KEY("node", hex),
                 KEY("objects", receipt->count), KEY("state", state.text), KEY("through", third ? through : ""),
                 KEY("withdrawn_ms", receipt->withdrawn_ms));
    status->row_count++;
    status->waiting += state.awaited;
}

static void reader_put(void *context, uint64_t block, const uint8_t *node_id, const struct receipt *receipt) {
    row_put(context, block, node_id, receipt, false, false);
}

static void relayed_receipt_put(void *context, uint64_t block, const uint8_t *node_id, const struct receipt *receipt) {
    row_put(context, block, node_id, receipt, false, true);
}

/* Adds a row for each reader of one recalled block. */
static void block_put(struct status *status, uint64_t block) {
    struct engine *engine = status->engine;
    struct recall_row row;
    uint8_t author[NODE_ID_BYTES];
    uint64_t seq = block;
    if (!lost_recall_block(engine, block, author, &seq)) memcpy(author, engine->node_id, NODE_ID_BYTES);
    if (recall_row_get(engine, author, seq, &row) != OK) return; /* its entry is not stored yet */
    status->blocks++;
    if (row.state == RECALL_ERASED && holds_have(engine, author, seq)) row.state = RECALL_KEPT;
    struct receipt own = {.state = row.state, .count = row.count, .withdrawn_ms = row.withdrawn_ms, .erased_ms = row.erased_ms};
    row_put(status, seq, engine->node_id, &own, true, false);
    recall_readers(engine, block, reader_put, status);
    recall_thirds(engine, block, relayed_receipt_put, status);
}

static bool recalled_visit(void *context, const char *key, struct bytes value) {
    struct status *status = context;
    struct recalled_object recalled;
    if (!recalled_object_read(&recalled, value)) return true;
    if (status->since_ms == 0 || recalled.time_ms < status->since_ms) status->since_ms = recalled.time_ms;
    buf_clear(&status->reason);
    buf_put(&status->reason, recalled.reason);
    block_put(status, strtoull(key + strlen(key) - 16, NULL, 16));
    return true;
}

/* Adds a row for a node of this agency that has not yet recalled its copies of the object. */
static void node_put(void *context, const uint8_t *node_id) { row_put(context, 0, node_id, &(struct receipt){0}, true, false); }

#define UNFINISHED_ROWS_MAX 1000

/* Adds the rows of the oldest recalled blocks that some reader has not erased. */
static void unfinished_put(struct status *status) {
    const struct recalls *recalls = recalls_of(status->engine);
    for (size_t i = 0; i < recalls->due_count && status->row_count < UNFINISHED_ROWS_MAX; i++) {
        if (recalls->due[i].waiting == 0) continue;
        if (status->since_ms == 0) status->since_ms = recalls->due[i].noted_ms;
        block_put(status, recalls->due[i].block);
    }
}

enum err recall_status_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes id = ((const struct ask_name *)frame->record)->name;
    struct status status = {.engine = engine};
    struct buf body = {0};
    char prefix[64];
    snprintf(prefix, sizeof prefix, META_RECALLED "%016llx/", (unsigned long long)store_id_mark(engine->store, id));
    if (id.size == 0) unfinished_put(&status);
    enum err err = id.size > 0 ? store_meta_each(engine->store, prefix, recalled_visit, &status) : OK;
    bool ordered = err == OK && orders_missing(engine, id, node_put, &status);
    if (err == OK && id.size > 0 && status.blocks == 0 && !ordered) {
        err = server_refuse(client, ERR_NOT_FOUND, "%s",
                            stixid_type(id).size > 0
                                ? "no recall of this object by this node is known"
                                : "give the whole id, which `comity recall` printed: a recalled object is no longer stored, so "
                                  "its value or the beginning of its id finds nothing");
    } else if (err == OK) {
        document_map(&body, KEY("blocks", status.blocks), KEY("complete", (bool)(status.waiting == 0)),
                     KEY("reason", bytes_of_buf(&status.reason)),
                     KEY("receipts", ((struct schema_list){status.row_count, bytes_of_buf(&status.rows)})),
                     KEY("since_ms", status.since_ms), KEY("waiting", status.waiting));
        server_document(client, frame->tag, &body);
    }
    buf_free(&status.rows);
    buf_free(&status.reason);
    return err;
}
