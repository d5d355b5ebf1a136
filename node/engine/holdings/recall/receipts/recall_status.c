/* comity recall status: how far the readers of a recalled object have come. Every node of the agency gives the same answer, or
   names the nodes whose part it lacks. */
#include "node/base/fields.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/holdings/recall/ends/belongings.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/holdings/recall/receipts/recall_guests.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/formats/values/stixid.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/base/runtime/carried.h"

#include <stdio.h>
#include <string.h>

#define UNFINISHED_ROWS_MAX 1000
#define NAMED_MAX           2000 /* recalled objects that are looked up to name the open recalls */
#define NOT_KNOWN           "its recalls are not known here"

struct status {
    struct engine *engine;
    struct buf rows;
    uint32_t row_count;
    uint64_t block; /* whose readers are being listed */
    uint64_t blocks, since_ms, waiting, silent;
    struct bytes reason;
    struct document_rows recalls; /* without an id: when and why each listed block was recalled */
    struct buf named;             /* struct named: the blocks from which objects were recalled lately */
    struct buf ids;               /* of the objects that are asked about, as MessagePack */
    size_t looked;
    bool carried; /* one of the objects has `left` by a one-way link */
    struct carried_left left;
};

struct named {
    struct own_block block;
    struct bytes id; /* in its notice */
};

static void row_put(void *context, const struct recall_reader *reader) {
    struct status *status = context;
    const struct receipt *receipt = &reader->receipt;
    char hex[2 * NODE_ID_BYTES + 1] = "", via[2 * AGENCY_ID_BYTES + 1];
    if (!reader->concealed) hex_encode(hex, bytes_of(receipt->node_id, NODE_ID_BYTES));
    hex_encode(via, bytes_of(receipt->via, AGENCY_ID_BYTES));
    const char *through = engine_agency(status->engine, receipt->via) ? engine_agency_name(status->engine, receipt->via) : via;
    bool keeps = false;
    for (struct pack_reader ids = pack_reader_of(bytes_of_buf(&status->ids)); !keeps && ids.cursor.left > 0;)
        keeps = recall_guest_keeps(status->engine, reader, pack_read_str(&ids));
    document_map(&status->rows, KEY("agency", reader->agency ? reader->agency : "(no longer pinned)"), KEY("block", status->block),
                 KEY("erased_ms", receipt->erased_ms), KEY("node", hex), KEY("objects", receipt->count),
                 KEY("state", keeps ? RECALL_GUEST_KEEPS : reader->state),
                 KEY("through", receipt->index != RECEIPT_DIRECT ? through : ""), KEY("withdrawn_ms", receipt->withdrawn_ms));
    status->row_count++;
    status->waiting += reader->outlook == OUTLOOK_AWAITED;
    status->silent += recall_reader_silent(reader);
}

static void own_row_put(struct status *status, const uint8_t *node_id, struct recall_reader reader) {
    reader.receipt.index = RECEIPT_DIRECT;
    reader.agency = status->engine->own_name;
    memcpy(reader.receipt.node_id, node_id, NODE_ID_BYTES);
    row_put(status, &reader);
}

/* Adds a row for a node of this agency that keeps the recall from being complete. */
static void own_node_put(struct status *status, const uint8_t *node_id, const char *state) {
    status->block = 0;
    own_row_put(status, node_id, (struct recall_reader){.state = state, .outlook = OUTLOOK_AWAITED});
}

/* A revoked node that has not told a block's readers has not told of its copies either. No recall reaches those. */
static void copies_doubt(struct status *status, struct own_block block) {
    struct engine *engine = status->engine;
    if (!address_retired(engine, block.node_id)) return;
    if (address_of(engine, block.node_id, recall_first_block(engine, block.node_id, block.seq, NULL))->has_readers) return;
    own_row_put(status, block.node_id,
                (struct recall_reader){.state = "revoked: may have sent copies", .outlook = OUTLOOK_DOUBTED});
}

static enum err block_put(struct status *status, struct own_block block, uint64_t time_ms) {
    if (status->since_ms == 0 || time_ms < status->since_ms) status->since_ms = time_ms;
    status->blocks++;
    status->block = block.seq;
    if (recall_is_void(status->engine, block)) return OK;
    const enum err err = recall_readers(status->engine, block, row_put, status);
    copies_doubt(status, block);
    return err;
}

static void lagging_put(struct status *status, unsigned lags) {
    uint8_t nodes[AGENCY_NODES_MAX][NODE_ID_BYTES];
    const size_t count = memory_lagging(status->engine, lags, nodes);
    for (size_t i = 0; i < count; i++) own_node_put(status, nodes[i], NOT_KNOWN);
}

static void notice_look(void *context, const struct object_notice *notice) {
    struct status *status = context;
    struct object_recall recall = {0};
    if (status->looked++ >= NAMED_MAX) return;
    if (object_recall_get(status->engine, notice->id, &recall) == OK)
        for (size_t i = 0; i < recall.count; i++)
            buf_put_raw(&status->named, &(struct named){recall.blocks[i].block, notice->id}, sizeof(struct named));
    object_recall_free(&recall);
}

static struct bytes id_of(const struct status *status, struct own_block block) {
    const struct named *list = (const void *)status->named.data;
    for (size_t i = 0; i < status->named.size / sizeof *list; i++)
        if (list[i].block.seq == block.seq && memcmp(list[i].block.node_id, block.node_id, NODE_ID_BYTES) == 0) return list[i].id;
    return bytes_of_text("");
}

/* The object is erased, so its notice, the reason and the time tell the operator which recall a block stands for. */
static enum err due_put(struct status *status, const struct recall_due *due) {
    struct own_recall recalled;
    SCOPED struct buf text = {0};
    const bool known = recalled_get(status->engine, due->block, &recalled, &text) == OK;
    document_row(&status->recalls, KEY("block", due->block.seq), KEY("id", id_of(status, due->block)),
                 KEY("reason", known ? recalled.reason : bytes_of_text("")), KEY("recalled_ms", due->noted_ms));
    return block_put(status, due->block, due->noted_ms);
}

struct serving {
    struct engine *engine;
    const uint8_t *node_id;
    bool concerned;
};

static void served_look(void *context, const struct recall_reader *reader) {
    struct serving *serving = context;
    const struct guest_row *guest = guest_named(serving->engine, bytes_of_text(reader->agency));
    serving->concerned |= guest && memcmp(guest->line.node_id, serving->node_id, NODE_ID_BYTES) == 0;
}

static bool served_visit(void *context, struct own_block block, const struct own_recall *) {
    struct serving *serving = context;
    serving->concerned |= recall_guests(serving->engine, block, served_look, serving) != OK;
    return !serving->concerned;
}

/* Only the node that serves a guest knows whether a deletion still waits for it. */
static enum err serving_put(struct status *status, const uint8_t *node_id) {
    const struct guest_rows *guests = guest_rows_of(status->engine);
    struct serving serving = {.engine = status->engine, .node_id = node_id};
    bool serves = false;
    for (size_t i = 0; i < guests->count; i++) serves |= memcmp(guests->rows[i].line.node_id, node_id, NODE_ID_BYTES) == 0;
    if (!serves || memcmp(node_id, status->engine->node_id, NODE_ID_BYTES) == 0) return OK;
    const enum err err = recalled_each(status->engine, served_visit, &serving);
    status->block = 0;
    if (serving.concerned)
        own_row_put(status, node_id, (struct recall_reader){.state = "serves a guest: ask there", .outlook = OUTLOOK_DOUBTED});
    return err;
}

/* The oldest recalled blocks that some reader has not erased, and the own nodes that have yet to recall theirs. */
static enum err unfinished_put(struct status *status) {
    const struct recalls *recalls = recalls_of(status->engine);
    enum err err = OK;
    if (recalls->due_count > 0) notices_own_each(status->engine, bytes_of_text(""), notice_look, status);
    for (size_t i = 0; err == OK && i < recalls->due_count && status->row_count < UNFINISHED_ROWS_MAX; i++)
        if (recalls->due[i].waiting > 0) err = due_put(status, &recalls->due[i]);
    const struct agency *own = gossip_agency(status->engine->gossip, 0);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        if (awaited_from(status->engine, node->id)) own_node_put(status, node->id, "not reached");
        /* A lost node's recalls are taken over when it is revoked. */
        if (!node->revoked && inherited_from(status->engine, node->id)) own_node_put(status, node->id, NOT_KNOWN);
        if (err == OK) err = serving_put(status, node->id);
    }
    lagging_put(status, MEMORY_ARRIVING);
    return err;
}

static void node_await(void *context, const uint8_t *node_id) { object_recall_await(context, node_id); }

/* Awaits the nodes whose ended versions are still stored here. *ended: the agency has ended some version of the object. */
static enum err stored_await(struct engine *engine, struct bytes id, struct object_recall *recall, bool *ended) {
    const struct stored_versions stored = stored_versions(engine, id);
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, id});
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        *ended |= end->kind == END_RECALLED || end->kind == END_ERASED || end->kind == END_DROPPED;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (holders_own(engine, each) && standing_removal(ends, &each->version, false)) object_recall_await(recall, each->node_id);
    }
    return stored.err != OK ? stored.err : ends.err;
}

/* A request's copy and attachments are in other blocks, which have readers and receipts of their own. */
static enum err parts_get(struct engine *engine, struct bytes id, struct object_recall *recall) {
    SCOPED struct buf parts = {0};
    bool ended = false;
    enum err err = belongings_remembered(engine, id, &parts);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
    while (err == OK && ids.cursor.left > 0) {
        const struct bytes part = pack_read_str(&ids);
        err = part.size > 0 ? object_recall_get(engine, part, recall) : ERR_CORRUPT;
        if (err == OK) err = stored_await(engine, part, recall, &ended);
    }
    return err;
}

/* A sibling's recall under an earlier release has left an order, but no fact that leads from the id to its blocks. Any of that
   node's unfinished recalls may be the one. */
static void ordered_put(struct status *status) {
    const struct recalls *recalls = recalls_of(status->engine);
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint8_t *node_id = sibling_at(status->engine, i);
        bool open = false;
        for (size_t k = 0; node_id && k < recalls->due_count && !open; k++)
            open = recalls->due[k].waiting > 0 && memcmp(recalls->due[k].block.node_id, node_id, NODE_ID_BYTES) == 0;
        if (open) own_node_put(status, node_id, NOT_KNOWN);
    }
}

struct gathering {
    struct status *status;
    struct object_recall *recall;
    bool ordered, known;
    enum err err;
};

static void object_gather(struct gathering *all, struct bytes id) {
    struct engine *engine = all->status->engine;
    const bool ordered = orders_missing(engine, id, node_await, all->recall);
    bool known = ordered;
    if (all->err == OK) all->err = object_recall_get(engine, id, all->recall);
    if (all->err == OK) all->err = stored_await(engine, id, all->recall, &known);
    if (all->err == OK && known) all->err = parts_get(engine, id, all->recall);
    if (!all->status->carried) all->status->carried = carried_left_get(engine, id, &all->status->left) == OK;
    pack_write_str(&all->status->ids, id);
    if (all->err == OK) all->err = buf_result(&all->status->ids);
    all->ordered |= ordered;
    all->known |= known;
}

static void notice_gather(void *all, const struct object_notice *notice) { object_gather(all, notice->id); }

/* Of the object, and of all that had the value. ERR_NOT_FOUND: no such recall is known. */
static enum err object_put(struct status *status, struct bytes id, struct bytes value, struct object_recall *recall) {
    struct gathering all = {.status = status, .recall = recall};
    uint64_t last_ms = 0;
    object_gather(&all, id);
    if (value.size > 0) notices_own_each(status->engine, value, notice_gather, &all);
    enum err err = all.err;
    for (size_t i = 0; err == OK && i < recall->count; i++) {
        const struct recalled_from *from = &recall->blocks[i];
        if (from->time_ms >= last_ms) status->reason = bytes_of_buf(&from->reason);
        if (from->time_ms >= last_ms) last_ms = from->time_ms;
        err = block_put(status, from->block, from->time_ms);
    }
    for (size_t i = 0; i < recall->awaited_count; i++) own_node_put(status, recall->awaited[i], "not reached");
    if (err == OK && !all.known && status->row_count == 0) return ERR_NOT_FOUND;
    if (all.ordered && status->row_count == 0) ordered_put(status);
    lagging_put(status, MEMORY_ARRIVING);
    return err;
}

static enum err unknown_refuse(struct engine *engine, struct client *client, struct bytes id) {
    uint8_t nodes[AGENCY_NODES_MAX][NODE_ID_BYTES];
    char list[AGENCY_NODES_MAX * 9 + 1] = "";
    if (stixid_type(id).size == 0) return server_refuse_as(client, ERR_NOT_FOUND, "recall.whole-id");
    const size_t count = memory_lagging(engine, MEMORY_UNHEARD | MEMORY_UNLINKED, nodes);
    for (size_t i = 0; i < count; i++) {
        list[9 * i] = ' ';
        hex_encode(list + 9 * i + 1, bytes_of(nodes[i], 4));
    }
    const struct agency *own = gossip_agency(engine->gossip, 0);
    bool revoked = false;
    for (size_t i = 0; i < own->node_count; i++) revoked |= own->nodes[i].revoked;
    return server_refuse_as(client, ERR_NOT_FOUND,
                            count > 0 ? "recall.none-here"
                            : revoked ? "recall.none-but-lost"
                                      : "recall.none",
                            WITH(nodes, list));
}

enum err recall_status_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct bytes value = ((const struct ask_name *)frame->record)->name;
    const struct bytes id = fields_split(&value, ' ');
    struct status status = {.engine = engine};
    struct object_recall recall = {0};
    struct buf body = {0};
    enum err err = id.size > 0 ? object_put(&status, id, value, &recall) : unfinished_put(&status);
    if (err == OK) err = buf_result(&status.rows);
    const struct carried_left left = status.left;
    char oneway[sizeof left.link + 64] = "";
    if (status.carried) snprintf(oneway, sizeof oneway, "left by the one-way link %s; " CARRIED_UNCONFIRMED, left.link);
    status.silent += oneway[0] != 0;
    if (err == OK) {
        document_map(&body, KEY("blocks", status.blocks), KEY("complete", (bool)(status.waiting + status.silent == 0)),
                     KEY_IF(oneway[0], KEY("oneway", oneway)), KEY("reason", status.reason),
                     KEY_IF(status.recalls.count > 0, KEY("recalls", &status.recalls)),
                     KEY("receipts", ((struct schema_list){status.row_count, bytes_of_buf(&status.rows)})),
                     KEY("since_ms", status.since_ms), KEY("unconfirmed", status.silent), KEY("waiting", status.waiting));
        (void)server_document(client, frame->tag, &body);
    } else if (err == ERR_NOT_FOUND) {
        err = unknown_refuse(engine, client, id);
    } else {
        err = server_refuse_as(client, err, "recall.records-unreadable", WITH(why, err_text(err)));
    }
    buf_free(&status.rows);
    buf_free(&status.named);
    buf_free(&status.ids);
    buf_free(&status.recalls.values);
    object_recall_free(&recall);
    return err;
}
