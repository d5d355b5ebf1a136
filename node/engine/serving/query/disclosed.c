/* Lists which objects this agency has disclosed, and to whom. The recipients come from the ledger's rows about this agency's
   blocks, and the objects from those items of the blocks that are still stored. */
#include "node/control/requests_ledger.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define TURN_ROWS 2048 /* most ledger rows that one request scans */
/* one request for the list of disclosed objects stops early once it has read this many bytes of stored pages */
#define TURN_BYTES (1u << 20)

struct disclosing {
    struct engine *engine;
    struct client *client;
    uint64_t tag;
    const struct ask_disclosed *ask;
    uint64_t next;  /* number of the next ledger row to read for the listing of disclosed objects */
    uint64_t shown; /* number of objects sent */
    uint64_t pages; /* total size of the store pages read so far for this listing of disclosed objects */
};

static void item_tell(struct disclosing *disclosing, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    struct told_held told = {.cursor = cursor, .seq = head->seq, .arrived_ms = head->arrived_ms, .encoded = encoded};
    told.author = bytes_of_text(engine_agency_name(disclosing->engine, head->agency_id));
    memcpy(told.agency_id, head->agency_id, AGENCY_ID_BYTES);
    memcpy(told.node_id, head->node_id, NODE_ID_BYTES);
    server_record(disclosing->client, FRAME_ANSWER_HELD, disclosing->tag, told_held_schema(), &told);
    disclosing->shown++;
}

/* Sends the client those items of a block that are still stored; returns the number of missing items. A block that republishes the
   rest of a partly recalled block has no pages of its own, and its first item is the recall notice, which is not an object. */
static uint64_t block_tell(struct disclosing *disclosing, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                           uint64_t count) {
    struct recall_place place;
    /* After some items of a block are recalled, the rest are republished in a new block. carried[i] is true if item i of the
       original block is contained in block `seq`, which is either the original block or such a new one. */
    static bool carried[BLOCK_ITEMS_MAX];
    uint32_t held;
    struct page page;
    struct bytes encoded;
    bool found = recall_place_find(disclosing->engine, node_id, seq, &place);
    uint64_t gone = place.own ? count : place.map_count, cursor = place.cursor;
    memset(carried, 0, sizeof carried);
    for (uint32_t i = 0; found && i <= BLOCK_ITEMS_MAX; i++)
        if (recall_place_of(&place, i, &held) && held < BLOCK_ITEMS_MAX) carried[held] = true;
    while (found && recall_page_next(disclosing->engine, &place, &cursor, &page)) {
        struct cursor walk = cursor_of(page.plain);
        disclosing->pages += page.plain.size;
        for (uint64_t at = page.head.cursor; block_frame_next(&walk, &encoded); at++) {
            if (encoded.size == 0 || at - place.cursor >= BLOCK_ITEMS_MAX || !carried[at - place.cursor]) continue;
            item_tell(disclosing, &page.head, at, encoded);
            gone -= gone > 0;
        }
    }
    return gone;
}

/* Does the ledger row match the request? An unreadable row might, so it is included and the command reports it. */
static bool is_asked_for(const struct ask_disclosed *ask, const struct disclosure_record *record) {
    struct disclosure_row row;
    if (record->row_state != DISCLOSURE_GOOD || disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK)
        return true;
    if (row.kind != DISCLOSURE_OUT || row.time_ms < ask->since_ms || row.time_ms >= ask->until_ms) return false;
    return ask->to.size == 0 || record->details_state != DISCLOSURE_GOOD ||
           ledger_details_to(bytes_of_buf(&record->details), ask->to);
}

static bool row_tell(void *context, uint64_t number, const struct disclosure_record *record) {
    struct disclosing *disclosing = context;
    const struct bytes details = bytes_of_buf(&record->details);
    const bool row = record->row_state == DISCLOSURE_GOOD, whole = record->details_state == DISCLOSURE_GOOD;
    struct told_ledger_row told = {.number = number, .row_state = record->row_state, .details_state = record->details_state};
    disclosing->next = number + 1;
    if (!is_asked_for(disclosing->ask, record)) return true;
    told.row = bytes_of(record->row, row ? sizeof record->row : 0);
    if (row && whole) {
        const struct bytes node = ledger_details_bin(details, "node");
        told.written = bytes_of(record->written, sizeof record->written);
        told.salt = bytes_of(record->salt, sizeof record->salt);
        told.details = details;
        if (node.size == NODE_ID_BYTES)
            told.gone =
                block_tell(disclosing, node.data, ledger_details_uint(details, "seq"), ledger_details_uint(details, "count"));
    }
    server_record(disclosing->client, FRAME_ANSWER_LEDGER, disclosing->tag, told_disclosed_schema(), &told);
    return disclosing->pages < TURN_BYTES;
}

enum err disclosed_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_disclosed *ask = frame->record;
    struct disclosing disclosing = {engine, client, frame->tag, ask, .next = ask->from ? ask->from : 1};
    uint8_t hash[HASH_BYTES];
    uint64_t last = ask->until;
    if (last == 0) {
        /* wait until all committed ledger rows can be read; rows added later are not part of this listing */
        store_wait(engine->store);
        last = store_disclosure_last(engine->store, hash);
    }
    uint64_t until = last >= disclosing.next + TURN_ROWS ? disclosing.next + TURN_ROWS - 1 : last;
    enum err err = disclosing.next <= until ? store_disclosures(engine->store, disclosing.next, until, row_tell, &disclosing) : OK;
    if (ask->from <= 1 || disclosing.shown > 0) {
        ledger_access(engine, client, "ledger objects");
        ledger_client_of(client)->look.shown += disclosing.shown;
    }
    if (err == OK) return server_counts(client, frame->tag, (uint64_t[]){disclosing.next <= last ? disclosing.next : 0, last}, 2);
    return server_refuse_as(client, err, "ledger.unreadable", WITH(why, err_text(err)));
}
