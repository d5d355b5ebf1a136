#include "node/engine/holdings/objects/guest_fetched.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/memory/memory.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#define INDEX_BITS 16

SCHEMA(guest_fetched, IS(1), CHARS(name), UINT(deleted_ms), BIN(counts, 0, 2 * BLOCK_ITEMS_MAX));

static uint64_t block_mark(const uint8_t *node_id, uint64_t seq) {
    uint8_t hash[HASH_BYTES], number[8];
    put_be64(number, seq);
    hash_of(hash, "comity-guest-block", bytes_of(node_id, NODE_ID_BYTES), bytes_of(number, sizeof number));
    return get_be64(hash) >> INDEX_BITS | 1;
}

static unsigned count_at(struct bytes counts, size_t index) {
    return 2 * index + 1 < counts.size ? (unsigned)counts.data[2 * index] << 8 | counts.data[2 * index + 1] : 0;
}

/* --- reading --- */

enum guest_hold guest_hold_of(const struct guest_fetched *fetched, struct bytes map) {
    unsigned most = 0;
    for (size_t i = 0; i < 8 * map.size; i++)
        if (map.data[i / 8] >> i % 8 & 1) most = MAX(most, count_at(fetched->counts, i));
    return (enum guest_hold)MIN(most, GUEST_HOLDS);
}

struct visiting {
    guest_fetched_visit *visit;
    void *context;
};

static enum err row_visit(void *context, const struct stored_row *row) {
    const struct visiting *visiting = context;
    struct guest_fetched fetched;
    uint8_t mark[GUEST_MARK_BYTES];
    if (!guest_fetched_read(&fetched, row->value)) return ERR_CORRUPT;
    put_be64(mark, row->numbers[1]);
    visiting->visit(visiting->context, mark, &fetched);
    return OK;
}

enum err guest_fetched_each(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                            guest_fetched_visit *visit, void *context) {
    if (memory_count(engine, FACT_GUESTS) == 0) return OK;
    return rows_load(engine->store, ROW_RANGE(ROW_GUEST_FETCHED, block_mark(node_id, seq)), row_visit,
                     &(struct visiting){visit, context});
}

bool guest_fetched_known(struct engine *engine, const struct guest_row *guest, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t seq) {
    return guest_served_here(engine, guest) &&
           (guest->line.since_ms == 0 || object_written_ms(engine, node_id, seq, 0) > guest->line.since_ms);
}

/* Of an item that is gone, or cannot be read, the block is 0. */
static struct item_place first_place(struct engine *engine, uint64_t cursor) {
    struct page_head head;
    if (store_page_head(engine->store, cursor, &head) != OK || cursor < head.cursor) return (struct item_place){};
    return recall_first_place(engine, item_place_of(&head, cursor));
}

static enum err row_get(const struct engine *engine, uint64_t block, const uint8_t *guest, struct guest_fetched *out,
                        struct buf *room) {
    bool found;
    *out = (struct guest_fetched){};
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_GUEST_FETCHED, block, get_be64(guest)), room, &found);
    return err == OK && found && !guest_fetched_read(out, bytes_of_buf(room)) ? ERR_CORRUPT : err;
}

const char *guest_fetched_word(struct engine *engine, const struct guest_row *guest, uint64_t cursor) {
    const struct item_place place = first_place(engine, cursor);
    struct guest_fetched fetched;
    SCOPED struct buf room = {};
    if (place.seq == 0 || row_get(engine, block_mark(place.node_id, place.seq), guest->line.id, &fetched, &room) != OK)
        return "unknown";
    if (count_at(fetched.counts, place.index) > 0) return "yes";
    return guest_fetched_known(engine, guest, place.node_id, place.seq) ? "no" : "unknown";
}

struct counting {
    const struct engine *engine;
    uint64_t *out;
};

static void held_count(void *context, const uint8_t *mark, const struct guest_fetched *fetched) {
    const struct counting *counting = context;
    const struct guest_row *guest = guest_of_mark(counting->engine, mark);
    for (size_t i = 0; guest && i < fetched->counts.size / 2; i++)
        counting->out[guest - guest_rows_of(counting->engine)->rows] += count_at(fetched->counts, i) > 1;
}

enum err guest_fetched_counts(const struct engine *engine, uint64_t *out) {
    memset(out, 0, guest_rows_of(engine)->count * sizeof *out);
    return rows_load(engine->store, ROW_RANGE(ROW_GUEST_FETCHED), row_visit,
                     &(struct visiting){held_count, &(struct counting){engine, out}});
}

/* --- changing the counts --- */

struct tallied {
    uint64_t block;
    bool loaded;
    uint64_t deleted_ms;
    struct buf counts;
};

uint64_t guest_item_of(struct engine *engine, uint64_t cursor) {
    const struct item_place place = first_place(engine, cursor);
    return place.seq == 0 ? 0 : block_mark(place.node_id, place.seq) << INDEX_BITS | place.index;
}

static enum err tallied_load(const struct engine *engine, struct tallied *tallied, const uint8_t *guest) {
    struct guest_fetched fetched;
    SCOPED struct buf room = {};
    const enum err err = row_get(engine, tallied->block, guest, &fetched, &room);
    tallied->loaded = true;
    if (err != OK) return err;
    tallied->deleted_ms = fetched.deleted_ms;
    buf_put(&tallied->counts, fetched.counts);
    return OK;
}

void guest_tally_add(struct engine *engine, struct guest_tally *tally, const uint8_t *guest, uint64_t item, bool deletion) {
    const size_t index = item & (BLOCK_ITEMS_MAX - 1);
    if (tally->err != OK) return;
    struct tallied *tallied = hashtable_put(&tally->blocks, sizeof *tallied, item >> INDEX_BITS);
    tally->err = !tallied ? ERR_MEMORY : tallied->loaded ? OK : tallied_load(engine, tallied, guest);
    if (!tallied || tally->err != OK) return;
    while (tallied->counts.size < 2 * index + 2 && !tallied->counts.failed) buf_put_u8(&tallied->counts, 0);
    tally->err = buf_result(&tallied->counts);
    if (tally->err != OK) return;
    const unsigned before = MAX(count_at(bytes_of_buf(&tallied->counts), index), 1);
    const unsigned count = deletion ? MAX(before - 1, 1) : MIN(before + 1, UINT16_MAX);
    tallied->counts.data[2 * index] = (uint8_t)(count >> 8);
    tallied->counts.data[2 * index + 1] = (uint8_t)count;
    if (deletion) tallied->deleted_ms = engine_wall_ms(engine);
}

enum err guest_tally_write(const struct engine *engine, struct store_batch *batch, const uint8_t *guest,
                           struct guest_tally *tally) {
    const struct guest_row *row = guest_of_mark(engine, guest);
    enum err err = tally->err;
    for (struct tallied *each = nullptr; (each = hashtable_each(&tally->blocks, each));) {
        struct guest_fetched fetched = {.deleted_ms = each->deleted_ms, .counts = bytes_of_buf(&each->counts)};
        SCOPED struct buf value = {};
        if (row) memcpy(fetched.name, row->line.name, sizeof fetched.name);
        if (err == OK) err = guest_fetched_write(&value, &fetched);
        if (err == OK && batch) rows_put(batch, ROW_KEY(ROW_GUEST_FETCHED, each->block, get_be64(guest)), bytes_of_buf(&value));
        buf_free(&each->counts);
    }
    hashtable_free(&tally->blocks);
    *tally = (struct guest_tally){};
    return err;
}
