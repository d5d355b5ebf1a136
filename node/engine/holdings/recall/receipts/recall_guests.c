#include "node/engine/holdings/recall/receipts/recall_guests.h"

#include "node/base/ids.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/holdings/objects/recall_rows.h"

#include <string.h>
#include <sys/param.h>

struct looking {
    struct engine *engine;
    const uint8_t *node_id;
    struct recall first; /* the recalled items, in the block in which they were first published */
    enum guest_hold worst;
    struct buf told; /* marks */
    recall_reader_visit *visit;
    void *context;
};

/* Without the recall's entry, all items of the block count. */
static void first_find(struct looking *looking, uint64_t block, const struct recall *recall) {
    struct recall_row row;
    if (!recall && recall_row_get(looking->engine, looking->node_id, block, &row) == OK) recall = &row.recall;
    looking->first = (struct recall){.block = recall_first_block(looking->engine, looking->node_id, block, nullptr)};
    /* The recall of a replacement also marks its notice, which is no item of the first block. */
    const bool replaced = recall && looking->first.block != block;
    for (uint32_t i = replaced ? 1 : 0; i < BLOCK_ITEMS_MAX; i++) {
        uint32_t index = i;
        if (recall && !recall_marked(recall, i)) continue;
        if (replaced) (void)recall_first_block(looking->engine, looking->node_id, block, &index);
        if (index < BLOCK_ITEMS_MAX) recall_mark(&looking->first, index);
    }
}

static struct bytes map_of(const struct looking *looking) { return bytes_of(looking->first.map, looking->first.map_bytes); }

static void tell(struct looking *looking, const uint8_t *mark, struct recall_reader reader) {
    reader.receipt.index = RECEIPT_DIRECT;
    reader.concealed = reader.unknown = true; /* it has no node */
    buf_put_raw(&looking->told, mark, GUEST_MARK_BYTES);
    if (looking->visit) looking->visit(looking->context, &reader);
}

static struct recall_reader elsewhere(const char *name) {
    return (struct recall_reader){
        .agency = name, .state = "guest: known only at the node that served it", .outlook = OUTLOOK_DOUBTED};
}

static void fetched_tell(void *context, const uint8_t *mark, const struct guest_fetched *fetched) {
    struct looking *looking = context;
    const struct guest_row *guest = guest_of_mark(looking->engine, mark);
    const enum guest_hold hold = guest_hold_of(fetched, map_of(looking));
    const bool awaited = hold == GUEST_HOLDS && guest && guest_served_here(looking->engine, guest);
    struct recall_reader reader = {.agency = fetched->name, .outlook = awaited ? OUTLOOK_AWAITED : OUTLOOK_DOUBTED};
    if (hold == GUEST_NEVER_FETCHED) return;
    looking->worst = MAX(looking->worst, awaited ? GUEST_HOLDS : GUEST_FETCHED_DELETION);
    if (hold == GUEST_FETCHED_DELETION) reader.receipt.withdrawn_ms = fetched->deleted_ms;
    reader.state = hold == GUEST_FETCHED_DELETION ? "guest: fetched the deletion; cannot confirm"
                   : awaited                      ? "guest: deletion waits"
                   : guest                        ? "guest: fetched it, and has moved to another node"
                                                  : "guest: fetched it, and was removed";
    tell(looking, mark, reader);
}

/* The guest has fetched none of the items from this node. */
static void addressed_tell(struct looking *looking, const uint8_t *mark) {
    struct engine *engine = looking->engine;
    const struct guest_row *guest = guest_of_mark(engine, mark);
    if (guest && guest_fetched_known(engine, guest, looking->node_id, looking->first.block))
        tell(looking, mark,
             (struct recall_reader){.agency = guest->line.name, .state = "guest: never fetched", .outlook = OUTLOOK_ERASED});
    else if (guest || gossip_agency(engine->gossip, 0)->node_count > 1)
        tell(looking, mark, elsewhere(guest ? guest->line.name : "(a removed guest)"));
}

enum err recall_guests(struct engine *engine, struct own_block block, recall_reader_visit *visit, void *context) {
    struct looking looking = {.engine = engine, .node_id = block.node_id, .visit = visit, .context = context};
    SCOPED struct buf marks = {};
    if (memory_count(engine, FACT_GUESTS) == 0) return OK;
    first_find(&looking, block.seq, nullptr);
    enum err err = guest_fetched_each(engine, block.node_id, looking.first.block, fetched_tell, &looking);
    guests_of_block(engine, block.node_id, looking.first.block, map_of(&looking), &marks);
    for (size_t at = 0; err == OK && at + GUEST_MARK_BYTES <= marks.size; at += GUEST_MARK_BYTES)
        if (!ids_have(bytes_of_buf(&looking.told), marks.data + at, GUEST_MARK_BYTES)) addressed_tell(&looking, marks.data + at);
    if (marks.failed || looking.told.failed) err = ERR_MEMORY;
    buf_free(&looking.told);
    return err;
}

enum guest_hold recall_guests_hold(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                                   const struct recall *recall) {
    struct looking looking = {.engine = engine, .node_id = node_id};
    if (memory_count(engine, FACT_GUESTS) == 0) return GUEST_NEVER_FETCHED;
    first_find(&looking, block, recall);
    const enum err err = guest_fetched_each(engine, node_id, looking.first.block, fetched_tell, &looking);
    buf_free(&looking.told);
    return err == OK ? looking.worst : GUEST_HOLDS;
}

bool recall_guest_keeps(struct engine *engine, const struct recall_reader *reader, struct bytes id) {
    const bool had = reader->concealed && reader->unknown && reader->outlook != OUTLOOK_ERASED;
    const struct guest_row *guest = had ? guest_named(engine, bytes_of_text(reader->agency)) : nullptr;
    const struct stored_version *kept =
        guest ? guest_version(engine, guest->line.id, stored_versions(engine, id), engine->agency_id) : nullptr;
    if (!kept) return false;
    /* A later version, such as a correction, is not what was recalled. */
    const uint64_t modified_ms = kept->version.modified_ms;
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].modified_ms >= modified_ms) return true;
    return false;
}
