#include "node/engine/sharing/carriers/handing.h"

#include "crypto/bisect.h"
#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/base/ids.h"
#include "node/engine/base/ownlog/carriage.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define LOOK_MS        1000
#define AGAIN_FIRST_MS 2000u  /* a carrier that has not confirmed is asked again after ever longer, */
#define AGAIN_TRIES    11     /* up to an hour; */
#define CONFIRMED_MS   DAY_MS /* and one that has, in case it has lost its store */
#define REMIND_MS      (5 * MINUTE_MS)
#define MESSAGES_MAX   100 /* at one look: half of what a peer takes in a second */

static struct handing_block *block_find(const struct handing *handing, uint64_t seq) {
    const size_t at = BISECT(i, 0, handing->count, handing->blocks[i].seq < seq);
    return at < handing->count && handing->blocks[at].seq == seq && !handing->blocks[at].done ? &handing->blocks[at] : nullptr;
}

static struct hand *hand_find(struct handing_block *block, const uint8_t *node_id) {
    for (struct hand *hand = block->hands; hand < block->hands + LEVEL_CARRIERS_MAX; hand++)
        if (hand->used && memcmp(hand->node_id, node_id, NODE_ID_BYTES) == 0) return hand;
    return nullptr;
}

/* Takes a place that is free, since a carrier that is no longer named has given up its own. */
static struct hand *hand_new(struct handing_block *block, const uint8_t *node_id) {
    for (struct hand *hand = block->hands; hand < block->hands + LEVEL_CARRIERS_MAX; hand++) {
        if (hand->used) continue;
        *hand = (struct hand){.used = true};
        memcpy(hand->node_id, node_id, NODE_ID_BYTES);
        return hand;
    }
    return nullptr;
}

static void reader_remove(struct handing_block *block, const uint8_t *node_id) {
    for (size_t at = 0; at < block->readers.size; at += NODE_ID_BYTES) {
        if (memcmp(block->readers.data + at, node_id, NODE_ID_BYTES) != 0) continue;
        block->readers.size -= NODE_ID_BYTES;
        memmove(block->readers.data + at, block->readers.data + block->readers.size, NODE_ID_BYTES);
        return;
    }
}

static struct handing_block *block_add_new(struct engine *engine, uint64_t seq, uint64_t expires_ms, struct bytes readers) {
    struct handing *handing = handing_of(engine);
    struct handing_block *grown = array_room(handing->blocks, handing->count, &handing->capacity, sizeof *grown);
    if (!grown) return nullptr;
    handing->blocks = grown;
    struct handing_block *block = &grown[handing->count++];
    *block = (struct handing_block){.seq = seq,
                                    .expires_ms = expires_ms,
                                    .since_ms = engine_monotonic_ms(engine),
                                    .wide = readers.size > (size_t)CARRIAGE_READERS_FEW * NODE_ID_BYTES};
    if (!block->wide) buf_put(&block->readers, readers);
    reader_remove(block, engine->node_id);
    if (block->wide || handing->count == 1) handing->due_ms = 0;
    return block->readers.failed ? nullptr : block;
}

void handing_add(struct engine *engine, struct store_batch *batch, const struct draft *draft) {
    rows_put(batch, ROW_KEY(ROW_HANDED, draft->seq), bytes_of(nullptr, 0));
    rows_put(batch, ROW_KEY(ROW_HANDING, draft->seq), bytes_of(nullptr, 0));
    struct handing_block *block = block_add_new(engine, draft->seq, draft->body.expires_ms, bytes_of_buf(&draft->readers));
    if (!block) engine_fail(engine, "out of memory for a block that carriers may keep");
    if (block) block->remind_ms = block->since_ms + REMIND_MS; /* until then the core dials its readers */
}

/* --- what readers and carriers say --- */

static void block_soon(struct handing *handing, struct handing_block *block) { block->due_ms = handing->due_ms = 0; }

void handing_held(struct engine *engine, const struct action *action) {
    struct handing_block *block = block_find(handing_of(engine), action->held.seq);
    if (!block || action->held.refused) return; /* who refuses is asked again like one that is silent */
    struct hand *hand = hand_find(block, action->held.node_id);
    if (hand) {
        hand->tries = 0;
        hand->again_ms = engine_monotonic_ms(engine) + CONFIRMED_MS;
    }
    if (hand && block->wide) gossip_direct_handed(engine->gossip, block->seq);
    reader_remove(block, action->held.node_id);
    if (!block->wide && block->readers.size == 0) block->due_ms = 0;
}

void handing_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct handing *handing = handing_of(engine);
    const bool carrier = level_names(&handing->named, node_id);
    for (struct handing_block *block = handing->blocks; block < handing->blocks + handing->count; block++) {
        struct hand *hand = carrier ? hand_find(block, node_id) : nullptr;
        const bool reader = ids_have_node(bytes_of_buf(&block->readers), node_id);
        if (hand && hand->tries > 0) hand->again_ms = 0;
        if (reader) block->remind_ms = engine_monotonic_ms(engine) + LOOK_MS; /* when the link has told its heads */
        if (carrier || reader) block_soon(handing, block);
    }
}

bool handing_asked(const struct engine *engine, uint64_t seq, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct handing_block *block = block_find(handing_of(engine), seq);
    return block && hand_find(block, node_id);
}

/* --- a look at the blocks --- */

/* What is to be said once the rows that record it are on disk. */
struct look {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t now_ms, durable;
    size_t count;
    bool recorded;
    struct said {
        enum { SAY_KEEP, SAY_DELETE, SAY_REMIND } what;
        uint8_t node_id[NODE_ID_BYTES];
        uint64_t seq;
        bool wide;
    } said[MESSAGES_MAX + LEVEL_CARRIERS_MAX + CARRIAGE_READERS_FEW];
};

static void say(struct look *look, int what, const struct handing_block *block, const uint8_t *node_id) {
    struct said *said = &look->said[look->count++];
    *said = (struct said){.what = what, .seq = block->seq, .wide = block->wide};
    memcpy(said->node_id, node_id, NODE_ID_BYTES);
}

static bool is_linked(const struct engine *engine, const uint8_t *node_id) {
    struct gossip_log_view log;
    return gossip_log_find(engine->gossip, node_id, &log) && log.linked && !gossip_route(engine->gossip, node_id).open;
}

static void block_end(struct look *look, struct handing_block *block) {
    rows_drop(look->batch, ROW_KEY(ROW_HANDING, block->seq));
    buf_free(&block->readers);
    block->done = true;
}

/* All readers have it. A carrier without a link is told when it has one. */
static void block_release(struct look *look, struct handing_block *block) {
    bool waits = false;
    for (struct hand *hand = block->hands; hand < block->hands + LEVEL_CARRIERS_MAX; hand++) {
        const bool told = hand->used && is_linked(look->engine, hand->node_id);
        if (told) say(look, SAY_DELETE, block, hand->node_id);
        hand->used &= !told;
        waits |= hand->used;
    }
    if (!waits) block_end(look, block);
}

/* Does a reader other than this carrier lack the block, and is it not fetching it? */
static bool is_needed(const struct look *look, const struct handing_block *block, const uint8_t *carrier) {
    for (size_t at = 0; at < block->readers.size; at += NODE_ID_BYTES)
        if (memcmp(block->readers.data + at, carrier, NODE_ID_BYTES) != 0 &&
            !gossip_fetching(look->engine->gossip, block->readers.data + at))
            return true;
    return block->wide;
}

static void hands_record(struct look *look, const struct handing_block *block) {
    SCOPED struct buf asked = {0};
    const struct row_key key = ROW_KEY(ROW_HANDED, block->seq);
    (void)rows_get_or_halt(look->engine, key, &asked);
    for (const struct hand *hand = block->hands; hand < block->hands + LEVEL_CARRIERS_MAX; hand++)
        if (hand->used && !ids_have_node(bytes_of_buf(&asked), hand->node_id)) buf_put_raw(&asked, hand->node_id, NODE_ID_BYTES);
    if (asked.failed) engine_fail(look->engine, "out of memory for the carriers of a block");
    rows_put(look->batch, key, bytes_of_buf(&asked));
    look->recorded = true;
}

static void block_hand(struct look *look, struct handing_block *block) {
    const struct level *named = &handing_of(look->engine)->named;
    bool fresh = false;
    for (size_t i = 0; i < named->carrier_count; i++) {
        const uint8_t *carrier = named->carriers[i];
        struct hand *hand = hand_find(block, carrier);
        if (!gossip_terms(look->engine->gossip, carrier).used || !is_linked(look->engine, carrier)) continue;
        if ((!hand || hand->again_ms <= look->now_ms) && !is_needed(look, block, carrier)) {
            block->due_ms = MIN(block->due_ms, look->now_ms + LOOK_MS);
            continue;
        }
        fresh |= !hand;
        if (!hand) hand = hand_new(block, carrier);
        if (hand && hand->again_ms <= look->now_ms) {
            say(look, SAY_KEEP, block, carrier);
            hand->again_ms = look->now_ms + (AGAIN_FIRST_MS << hand->tries);
            if (hand->tries < AGAIN_TRIES) hand->tries++;
        }
        if (hand) block->due_ms = MIN(block->due_ms, hand->again_ms);
    }
    if (fresh) hands_record(look, block);
}

/* A reader that has fetched from a carrier may have had no link to say so. */
static void readers_remind(struct look *look, struct handing_block *block) {
    for (size_t at = 0; block->remind_ms <= look->now_ms && at < block->readers.size; at += NODE_ID_BYTES)
        say(look, SAY_REMIND, block, block->readers.data + at);
    if (block->remind_ms <= look->now_ms) block->remind_ms = look->now_ms + REMIND_MS;
    block->due_ms = MIN(block->due_ms, block->remind_ms);
}

static void block_look(struct look *look, struct handing_block *block) {
    struct engine *engine = look->engine;
    for (size_t at = block->readers.size; at > 0; at -= NODE_ID_BYTES)
        if (gossip_node_withdrawn(engine->gossip, block->readers.data + at - NODE_ID_BYTES))
            reader_remove(block, block->readers.data + at - NODE_ID_BYTES);
    /* A carrier that is no longer named deletes by itself, and so does each at a recall and at the expiry. */
    for (struct hand *hand = block->hands; hand < block->hands + LEVEL_CARRIERS_MAX; hand++)
        hand->used &= level_names(&handing_of(engine)->named, hand->node_id);
    block->due_ms = look->now_ms + HOUR_MS;
    if (block->expires_ms <= engine_wall_ms(engine) || gossip_recalled(engine->gossip, engine->node_id, block->seq)) {
        block_end(look, block);
    } else if (!block->wide && block->readers.size == 0) {
        block_release(look, block);
    } else if (!block->wide && look->now_ms < block->since_ms + DIAL_DIRECT_MS) {
        block->due_ms = block->since_ms + DIAL_DIRECT_MS;
    } else {
        block_hand(look, block);
        if (!block->wide) readers_remind(look, block);
    }
}

static void said_send(struct engine *engine, const struct said *said) {
    struct event event = {.kind = said->what == SAY_REMIND ? EVENT_REMIND : EVENT_HAND,
                          .hand = {.node_id = said->node_id, .seq = said->seq, .wide = said->wide}};
    struct block_body body;
    uint8_t key[32];
    if (said->what == SAY_KEEP) {
        if (!blocks_body(engine, engine->node_id, said->seq, &body) ||
            !epochs_block_key(engine, engine->node_id, said->seq, &body, key))
            return;
        event.hand.key = key;
    }
    engine_must_step(engine, &event);
    secret_wipe(key, sizeof key);
}

void handing_work(struct engine *engine) {
    struct handing *handing = handing_of(engine);
    struct gossip_log_view own;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (handing->count == 0 || now_ms < handing->due_ms || !gossip_log_find(engine->gossip, engine->node_id, &own)) return;
    const bool renamed = !level_equal(&handing->named, gossip_level(engine->gossip, engine->node_id));
    struct look look = {.engine = engine, .batch = store_batch_new(engine->store), .now_ms = now_ms};
    size_t kept = 0;
    handing->named = *gossip_level(engine->gossip, engine->node_id);
    handing->due_ms = now_ms + LOOK_MS;
    for (struct handing_block *block = handing->blocks; block < handing->blocks + handing->count; block++) {
        if (renamed) block->due_ms = 0;
        if (block->seq > own.head_durable && block->wide) handing->due_ms = 0; /* the round that stores it looks again */
        if (block->due_ms <= now_ms && block->seq <= own.head_durable && look.count < MESSAGES_MAX) block_look(&look, block);
        if (!block->done) handing->blocks[kept++] = *block;
    }
    handing->count = kept;
    if (store_batch_bytes(look.batch) > 0)
        store_commit(engine->store, look.batch, 0);
    else
        store_batch_free(look.batch);
    if (look.recorded) store_wait(engine->store);
    for (size_t i = 0; i < look.count && !engine->stopping; i++) said_send(engine, &look.said[i]);
}

/* --- start and end --- */

static enum err block_load(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    SCOPED struct buf readers = {0}, asked = {0};
    struct block_body body = {0}; /* without its entry it counts as expired */
    const uint64_t seq = row->numbers[0];
    enum err err = rows_get(engine->store, ROW_KEY(ROW_HANDED, seq), &asked, nullptr);
    if (err == OK && blocks_body(engine, engine->node_id, seq, &body))
        err = rows_get(engine->store, ROW_KEY(ROW_AUDIENCE, body.epoch_seq), &readers, nullptr);
    if (err != OK) return OK; /* its readers can still fetch it here, and the store has reported the damage */
    struct handing_block *block = block_add_new(engine, seq, body.expires_ms, bytes_of_buf(&readers));
    for (size_t at = 0; block && at + NODE_ID_BYTES <= asked.size; at += NODE_ID_BYTES)
        if (level_names(gossip_level(engine->gossip, engine->node_id), asked.data + at)) (void)hand_new(block, asked.data + at);
    return block ? OK : ERR_MEMORY;
}

enum err handing_load(struct engine *engine) { return rows_load(engine->store, ROW_RANGE(ROW_HANDING), block_load, engine); }

void handing_free(struct engine *engine) {
    struct handing *handing = handing_of(engine);
    for (size_t i = 0; i < handing->count; i++) buf_free(&handing->blocks[i].readers);
    free(handing->blocks);
    *handing = (struct handing){0};
}
