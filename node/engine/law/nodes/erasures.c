#include "node/engine/law/nodes/erasures.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/law/nodes/subject_look.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/control/requests_ledger.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/holdings/recall/recalls.h"

#include <stdlib.h>
#include <string.h>

#define LATE_MS (10ull * 60000) /* if other nodes have not completed an erasure after this time, an open matter names them */
/* delay between an erasure and a final search for the value, so that data that was in transit during the erasure has arrived */
#define LAST_MS (10ull * 60000)
/* interval between searches for the value to erase while this node is still catching up with its peers */
#define BACK_MS  5000
#define WAIT_MS  100   /* interval between checks that the erasure is on disk */
#define AGAIN_MS 60000 /* retry delay if some data about the value could not be removed */
/* longest time for which an erasure waits for data that a peer has announced but not yet delivered */
#define BEHIND_MS DAY_MS

SCHEMA_WITH(erasure, 8, NULL, IS(1), FIXED(id), FIXED(node_id), UINT(since_ms), STR(by, 0, PRINCIPAL_TEXT_BYTES),
            STR(value, 0, ITEM_VALUE_BYTES_MAX), STR(reason, 0, ITEM_VALUE_BYTES_MAX),
            BIN(left, 0, AGENCY_NODES_MAX *NODE_ID_BYTES), UINT(own_end));

struct erasures {
    struct records records;
    struct subject_look *look; /* the running search for the data to erase; it belongs to the erasure with the id `id` */
    uint8_t id[QUESTION_ID_BYTES];
    bool erasing; /* the search for the value to erase is complete, and the data found is being removed */
    /* how many times the current erasure has started to remove data; after each removal the search is repeated */
    unsigned rounds;
    struct buf cursors; /* cursors of items whose text contains the value, as MessagePack integers */
    struct buf rows;    /* numbers of the ledger rows that record lookups of the value, as MessagePack integers */
    uint32_t cursor_count, row_count;
    uint64_t held;
    struct engine *engine; /* the engine, kept here because the search's callback found() needs it */
    struct erasure_bound bound;
    uint64_t due_ms;   /* when erasures_work must run next (monotonic) */
    uint64_t until_ms; /* monotonic time at which erasures stop waiting for data that peers have announced; 0: no erasure waits */
};

enum err erasures_load(struct engine *engine, struct erasures **out) {
    struct erasures *erasures = *out = calloc(1, sizeof *erasures);
    if (erasures) erasures->engine = engine;
    return erasures ? records_load(&erasures->records, engine->store, ROW_ERASURE, engine->agency_id) : ERR_MEMORY;
}

static void look_end(struct erasures *erasures) {
    subject_look_free(erasures->look);
    erasures->look = NULL;
    buf_free(&erasures->cursors);
    buf_free(&erasures->rows);
    erasures->cursor_count = erasures->row_count = 0;
    erasures->held = 0;
    erasures->erasing = false;
}

void erasures_free(struct erasures *erasures) {
    if (!erasures) return;
    look_end(erasures);
    records_free(&erasures->records);
    free(erasures);
}

/* --- rows --- */

static size_t row_find(const struct erasures *erasures, const uint8_t *id, struct erasure *out) {
    for (size_t i = 0; i < erasures->records.count; i++)
        if (erasure_read(out, records_at(&erasures->records, i)) && memcmp(out->id, id, sizeof out->id) == 0) return i;
    return SIZE_MAX;
}

static enum err row_add(struct engine *engine, struct store_batch *batch, struct erasures *erasures,
                        const struct erasure *erasure) {
    const struct records_cause cause = {engine->agency_id, NULL, NULL};
    struct erasure held;
    for (size_t i = erasures->records.count; i-- > 0;)
        if (erasure_read(&held, records_at(&erasures->records, i)) && held.since_ms + ABSENCE_MS_MAX < erasure->since_ms)
            records_drop(&erasures->records, batch, i);
    if (row_find(erasures, erasure->id, &held) != SIZE_MAX) return OK; /* this erasure request has arrived before */
    return records_keep(&erasures->records, batch, SIZE_MAX, erasure_schema(), erasure, &cause);
}

enum err erasure_begin(struct engine *engine, struct store_batch *batch, struct erasures *erasures, const struct erasure *erasure) {
    return row_add(engine, batch, erasures, erasure);
}

enum err erasure_take(struct engine *engine, struct store_batch *batch, struct erasures *erasures, const struct erasure *erasure) {
    erasures->due_ms = 0;
    enum err err = row_add(engine, batch, erasures, erasure);
    return err == OK ? node_answer_erasure(engine, batch, erasure->id, erasure->node_id, false) : err;
}

void erasure_done(struct engine *engine, struct store_batch *batch, struct erasures *erasures,
                  const uint8_t id[static QUESTION_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES]) {
    struct erasure erasure;
    SCOPED struct buf left = {0};
    const size_t at = row_find(erasures, id, &erasure);
    if (at == SIZE_MAX || erasure.value.size > 0) return;
    for (size_t i = 0; i < erasure.left.size; i += NODE_ID_BYTES)
        if (memcmp(erasure.left.data + i, node_id, NODE_ID_BYTES) != 0) buf_put_raw(&left, erasure.left.data + i, NODE_ID_BYTES);
    erasure.left = bytes_of_buf(&left);
    if (left.size == 0) {
        records_drop(&erasures->records, batch, at);
        rows_scrub(batch, ROW_LINK_STATEMENT, ROW_LINK_STATEMENT);
    } else if (left.failed || records_keep(&erasures->records, batch, at, erasure_schema(), &erasure, NULL) != OK) {
        engine_notice(engine, "out of memory for an erasure");
    }
}

/* --- erasures that this node carries out --- */

static void found(void *context, const struct subject_look *look, const struct frame *frame) {
    struct item item;
    struct erasures *erasures = context;
    struct told_ledger_row told;
    struct told_held held;
    struct disclosure_row row;
    if (frame->type == FRAME_ANSWER_LEDGER && told_ledger_row_read(&told, frame->body) &&
        disclosure_row_read(&row, told.row) == OK && row.kind == DISCLOSURE_LOOK &&
        subject_in_row(&look->meanings, told.details, told.salt.data) == SUBJECT_EXACT) {
        pack_write_uint(&erasures->rows, told.number);
        erasures->row_count++;
    }
    if (frame->type != FRAME_ANSWER_HELD || !told_held_read(&held, frame->body) || item_decode(&item, held.encoded) != OK) return;
    if (look->part == SUBJECT_ENTRIES) return; /* the first round takes those that can go */
    if (!ledger_erase_covers(erasures->engine, erasures->bound, held.node_id, held.seq, &item)) return;
    bool named = look->part == SUBJECT_INDEX || subject_in_kept(&item, bytes_of_buf(&look->value)) == SUBJECT_EXACT;
    if (named && look->part == SUBJECT_TEXTS) {
        pack_write_uint(&erasures->cursors, held.cursor);
        erasures->cursor_count++;
    }
    erasures->held += named;
}

/* Starts erasing the data that the search found, by making the same request that `comity ledger erase` sends to its node. */
static void erase(struct engine *engine, struct erasures *erasures, struct bytes reason) {
    struct subject_look *look = erasures->look;
    SCOPED struct buf body = {0}, values = {0};
    (void)ask_erase_write(&body, &(struct ask_erase){.values = observables_list(&values, look->meanings.list, look->meanings.count),
                                                     .rows = {erasures->row_count, bytes_of_buf(&erasures->rows)},
                                                     .reason = reason,
                                                     .cursors = {erasures->cursor_count, bytes_of_buf(&erasures->cursors)},
                                                     .bound = erasures->bound});
    const struct frame frame = {.type = FRAME_ASK_ERASE, .body = bytes_of_buf(&body), .fd = -1};
    erasures->erasing = true;
    erasures->rounds++;
    server_end(&look->client, frame.tag, ledger_erase_ask(engine, &look->client, &frame));
}

/* Returns the index of the first erasure that is due for a search. SIZE_MAX: none is; *due_ms is then when the next will be. */
static size_t row_next(const struct engine *engine, const struct erasures *erasures, struct erasure *out, uint64_t *due_ms) {
    const uint64_t wall_ms = engine_wall_ms(engine), now_ms = engine_monotonic_ms(engine);
    *due_ms = UINT64_MAX;
    for (size_t i = 0; i < erasures->records.count; i++) {
        if (!erasure_read(out, records_at(&erasures->records, i)) || out->value.size == 0) continue;
        if (out->left.size == 0 || out->since_ms + LAST_MS <= wall_ms) return i;
        const uint64_t last_ms = now_ms + out->since_ms + LAST_MS - wall_ms;
        if (last_ms < *due_ms) *due_ms = last_ms;
    }
    return SIZE_MAX;
}

/* Should an erasure wait, because data about its value may still arrive soon? One member must not be able to hold up erasures. So
   the erasure does not wait for a log that an allowance slows down, and waits only a limited time for other announced data, which
   may never come. */
static bool data_awaited(const struct engine *engine, struct erasures *erasures) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    uint64_t payloads;
    if (gossip_link_count(engine->gossip) == 0) {
        erasures->until_ms = 0;
        return true;
    }
    if (gossip_entries_here(engine->gossip, &payloads) && payloads == 0) return false;
    if (erasures->until_ms == 0) erasures->until_ms = now_ms + BEHIND_MS;
    return now_ms < erasures->until_ms;
}

/* Completes an erasure that a sibling node requested, once no data about the value is left here: notifies that sibling. When enough
   time has passed that no more such data can be in transit, also deletes the stored erasure request. */
static void erasure_finish(struct engine *engine, struct erasures *erasures, size_t at, struct erasure *erasure) {
    const bool last = erasure->since_ms + LAST_MS <= engine_wall_ms(engine), answered = erasure->left.size > 0;
    if (data_awaited(engine, erasures)) {
        erasures->due_ms = engine_monotonic_ms(engine) + BACK_MS;
        return;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = answered ? OK : node_answer_erasure(engine, batch, erasure->id, erasure->node_id, true);
    erasure->left = bytes_of(engine->node_id, NODE_ID_BYTES);
    if (err == OK && last) {
        records_drop(&erasures->records, batch, at);
        rows_scrub(batch, ROW_ERASURE, ROW_ERASURE);
        if (!gossip_caught_up(engine->gossip))
            engine_notice(engine,
                          "an erasure has ended while this node is behind with a log, and does not cover what arrives later: "
                          "run `comity ledger erase` again when the node has caught up");
    } else if (err == OK) {
        err = records_keep(&erasures->records, batch, at, erasure_schema(), erasure, NULL);
    }
    if (err != OK) erasures->due_ms = engine_monotonic_ms(engine) + AGAIN_MS;
    erasures->rounds = 0;
    store_commit(engine->store, batch, 0);
}

/* Continues an erase request that the engine issued to itself, through an internal client, to carry out an erasure. True: the
   request has finished, and the objects found are removed, also from partners. */
static bool erase_go_on(struct engine *engine, struct client *client) {
    if (client->go_on) server_end(client, client->tag, client->go_on(engine, client));
    buf_clear(&client->channel.out);
    return !client->later;
}

/* What this node publishes after it has first carried out the erasure is new data, whatever its date. */
static struct erasure_bound bound_of(const struct erasure *erasure) {
    const bool answered = erasure->left.size > 0;
    return (struct erasure_bound){erasure->since_ms, answered ? 0 : erasure->own_end ? erasure->own_end : ERASURE_FIRST};
}

/* If this cannot be stored, the erasure counts as not yet carried out. */
static void first_note(struct engine *engine, struct erasures *erasures, size_t at, struct erasure *erasure) {
    erasure->own_end = erasure_asked_of(&erasures->look->client)->own_end;
    if (!erasure->own_end || erasures->bound.own_end != ERASURE_FIRST) return;
    struct store_batch *batch = store_batch_new(engine->store);
    if (records_keep(&erasures->records, batch, at, erasure_schema(), erasure, NULL) != OK)
        engine_notice(engine, "out of memory for an erasure");
    store_commit(engine->store, batch, 0);
}

void erasures_work(struct engine *engine, struct erasures *erasures) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    struct erasure erasure;
    if (now_ms < erasures->due_ms) return;
    /* If a search is running, continue with its erasure even if an earlier erasure has become due, because the search results
       belong to this erasure's value. */
    size_t at = erasures->look ? row_find(erasures, erasures->id, &erasure) : SIZE_MAX;
    if (at == SIZE_MAX) {
        look_end(erasures);
        at = row_next(engine, erasures, &erasure, &erasures->due_ms);
    }
    if (at == SIZE_MAX) {
        erasures->until_ms = 0;
        return;
    }
    if (memcmp(erasures->id, erasure.id, sizeof erasure.id) != 0) erasures->rounds = 0;
    memcpy(erasures->id, erasure.id, sizeof erasure.id);
    erasures->due_ms = 0;
    erasures->bound = bound_of(&erasure);
    if (!erasures->look) {
        erasures->look = subject_look_new(engine, erasure.value, erasure.by, found, erasures);
        if (!erasures->look) erasures->due_ms = now_ms + AGAIN_MS;
        return;
    }
    if (erasures->erasing) {
        const bool over = erase_go_on(engine, &erasures->look->client);
        first_note(engine, erasures, at, &erasure);
        if (!over) {
            erasures->due_ms = now_ms + WAIT_MS;
            return;
        }
        /* the data found so far is erased, so end this search; new searches for the value follow until one finds nothing */
        look_end(erasures);
        if (erasures->rounds > 1) erasures->due_ms = now_ms + (AGAIN_MS << (erasures->rounds < 10 ? erasures->rounds : 10));
        return;
    }
    enum err err = subject_look_turn(engine, erasures->look);
    if (err == ERR_BUSY) return;
    if (err == OK && (erasures->bound.own_end == ERASURE_FIRST || erasures->held > 0)) {
        erase(engine, erasures, erasure.reason);
        return;
    }
    if (err == OK) erasure_finish(engine, erasures, at, &erasure);
    if (err != OK) erasures->due_ms = now_ms + AGAIN_MS;
    look_end(erasures);
}

uint64_t erasures_due_ms(const struct erasures *erasures) { return erasures->due_ms; }

/* --- outstanding erasures --- */

void erasures_matters(const struct engine *engine, const struct erasures *erasures, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++) {
        struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
        unsigned count = 0;
        char hex[9];
        for (size_t k = 0; k < erasures->records.count && !own->nodes[i].revoked; k++) {
            struct erasure erasure;
            if (!erasure_read(&erasure, records_at(&erasures->records, k)) || erasure.value.size > 0 ||
                erasure.since_ms + LATE_MS > visitor->now_ms)
                continue;
            bool left = false;
            for (size_t at = 0; at < erasure.left.size; at += NODE_ID_BYTES)
                left |= memcmp(erasure.left.data + at, own->nodes[i].id, NODE_ID_BYTES) == 0;
            if (left && (matter.since_ms == 0 || erasure.since_ms < matter.since_ms)) matter.since_ms = erasure.since_ms;
            count += left;
        }
        if (count == 0) continue;
        hex_encode(hex, bytes_of(own->nodes[i].id, 4));
        matter_id(&matter, MATTER_DELIVERY, "erasure-%s", hex);
        matter_cause(&matter, "sibling.erasure",
                     "this agency's node %s has not yet erased the data that `comity ledger erase` removed here (%u erasures): it "
                     "does so when it runs and is linked",
                     hex, count);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}
