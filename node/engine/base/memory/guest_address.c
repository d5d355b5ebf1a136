#include "node/engine/base/memory/guest_address.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/store/read_failures.h"

#include <string.h>
#include <sys/param.h>

#define PREFIX_BYTES 14                               /* 6 of the node, and the block */
#define GUESTS_BYTES ((size_t)128 * GUEST_MARK_BYTES) /* with these, a map fits into a fact */

SCHEMA(guest_address, IS(1), FIXED(node_id), UINT(seq), BIN(map, 0, BLOCK_ITEMS_MAX / 8), BIN(guests, 0, GUESTS_BYTES),
       FIXED_OR_EMPTY(by), UINT(by_seq));

void guest_blocks_free(struct engine *engine) {
    for (size_t i = 0; i < GUEST_ADDRESS_SLOTS; i++) buf_free(&guest_blocks_of(engine)->slots[i].facts);
}

static struct bytes prefix_of(uint8_t out[static PREFIX_BYTES], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, PREFIX_BYTES - 8);
    put_be64(out + PREFIX_BYTES - 8, seq);
    return bytes_of(out, PREFIX_BYTES);
}

enum err guest_address_put(struct engine *engine, struct store_batch *batch, const struct guest_address *address) {
    uint8_t key[PREFIX_BYTES + HASH_BYTES];
    SCOPED struct buf value = {};
    struct guest_address some = *address;
    enum err err = OK;
    (void)prefix_of(key, address->node_id, address->seq);
    for (size_t at = 0; err == OK && at < address->guests.size; at += GUESTS_BYTES) {
        some.guests = bytes_of(address->guests.data + at, MIN(address->guests.size - at, GUESTS_BYTES));
        buf_clear(&value);
        err = guest_address_write(&value, &some);
        const struct memory_fact fact = {.kind = FACT_GUESTS, .key = {key, MEMORY_KEY_BYTES_MAX}, .value = bytes_of_buf(&value)};
        hash_of(key + PREFIX_BYTES, "comity-guests", fact.value, bytes_of(nullptr, 0));
        if (err == OK) err = memory_put(engine, batch, &fact);
    }
    return err;
}

void guest_address_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft) {
    SCOPED struct buf marks = {};
    for (size_t at = 0; at < draft->recipients.size; at += AGENCY_ID_BYTES)
        if (guest_is(draft->recipients.data + at)) buf_put_raw(&marks, draft->recipients.data + at, GUEST_MARK_BYTES);
    struct guest_address address = {.seq = draft->seq, .guests = bytes_of_buf(&marks), .by_seq = draft->seq};
    memcpy(address.node_id, engine->node_id, NODE_ID_BYTES);
    memcpy(address.by, engine->node_id, NODE_ID_BYTES);
    const enum err err = marks.failed ? ERR_MEMORY : guest_address_put(engine, batch, &address);
    /* The block is not stored either, so nothing is acknowledged that a guest would never get. */
    if (err != OK) engine_fail(engine, "the guests of a block cannot be stored: %s", err_text(err));
}

static bool fact_keep(void *context, const struct memory_fact *fact) {
    struct guest_block *block = context;
    struct guest_address address;
    if (guest_address_read(&address, fact->value) && memcmp(address.node_id, block->node_id, NODE_ID_BYTES) == 0)
        buf_put(&block->facts, fact->value);
    return true;
}

const struct guest_block *guest_block_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    static const struct guest_block none;
    struct guest_block *block = &guest_blocks_of(engine)->slots[(seq + node_id[0]) % GUEST_ADDRESS_SLOTS];
    uint8_t prefix[PREFIX_BYTES];
    if (memory_count(engine, FACT_GUESTS) == 0) return &none;
    const uint64_t stamp = memory_count(engine, FACT_GUESTS) + memory_count(engine, FACT_COPY);
    if (block->stamp == stamp && block->seq == seq && memcmp(block->node_id, node_id, NODE_ID_BYTES) == 0) return block;
    memcpy(block->node_id, node_id, NODE_ID_BYTES);
    block->seq = seq;
    block->copies = copied_block(engine, node_id, seq);
    buf_clear(&block->facts);
    const enum err err = memory_each(engine, FACT_GUESTS, prefix_of(prefix, node_id, seq), fact_keep, block);
    if (block->facts.failed) engine_fail(engine, "out of memory for the guests of a block");
    if (err != OK) (void)store_read_note(engine->store, err);
    block->stamp = err == OK ? stamp : 0;
    return block;
}

void guest_touch(struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES], uint64_t cursor) {
    struct guest_note *note = guest_of_mark(engine, mark) ? guest_note_of(engine, mark) : nullptr;
    if (note && (note->touched == 0 || cursor < note->touched)) note->touched = cursor;
}

void guest_address_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct guest_address address;
    struct gossip_log_view log;
    uint64_t cursor;
    uint32_t items;
    (void)batch;
    if (!guest_address_read(&address, fact->value)) return;
    if (!store_block(engine->store, address.node_id, address.seq, &cursor, &items)) {
        /* A block that is yet to come gets new cursors. Any other may be here as a replacement, or in copies. */
        if (gossip_log_find(engine->gossip, address.node_id, &log) && log.head < address.seq) return;
        cursor = 1;
    }
    for (size_t at = 0; at + GUEST_MARK_BYTES <= address.guests.size; at += GUEST_MARK_BYTES)
        guest_touch(engine, address.guests.data + at, MAX(cursor, 1));
}
