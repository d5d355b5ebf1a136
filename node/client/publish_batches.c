#include "node/client/publish_batches.h"

#include "gossip/codec/pack.h"
#include "node/client/link_pool.h"

#include <stdlib.h>

#define RING (PUBLISH_BATCHES + 1)

/* Sent items are kept until their answer, so that a verdict finds its object. */
struct publish_batch {
    struct buf items;
    uint32_t offsets[PUBLISH_BATCH_ITEMS_MAX];
    struct intake_place places[PUBLISH_BATCH_ITEMS_MAX];
    size_t count;
};

void publish_batches_free(struct publish_batches *batches) {
    for (size_t i = 0; batches->ring && i < RING; i++) buf_free(&batches->ring[i].items);
    free(batches->ring);
    batches->ring = NULL;
}

static struct publish_batch *batch_at(struct publish_batches *batches, size_t index) {
    return &batches->ring[(batches->first + index) % RING];
}

/* The connection is unusable. */
static bool lose(struct publish_batches *batches, enum err err) {
    batches->lost = err;
    if (batches->link->pool) link_pool_break(batches->link->pool, err_text(err));
    return false;
}

/* --- answers --- */

/* The engine's verdicts on items of the oldest batch. */
static enum err verdicts_take(void *context, const struct frame *frame) {
    struct publish_batches *batches = context;
    const struct publish_batch *batch = batch_at(batches, 0);
    struct pack_reader reader = pack_reader_of(frame->body);
    struct told_item told;
    struct items_row row;
    if (frame->type != FRAME_ANSWER_ITEMS) return ERR_FORMAT;
    for (uint32_t left = pack_read_array(&reader); left > 0; left--) {
        if (!schema_next(&told, told_item_schema(), &reader) || told.index >= batch->count) return ERR_FORMAT;
        const uint32_t at = batch->offsets[told.index];
        struct cursor cursor = cursor_of(bytes_of(batch->items.data + at, batch->items.size - at));
        if (!items_body_next(&row, &cursor)) return ERR_FORMAT;
        batches->told(batches->context, &told, &row, &batch->places[told.index]);
    }
    return pack_done(&reader);
}

/* Reads the rest of the oldest batch's answer. False: the publication has failed or, without `wait`, the answer is not complete. */
static bool answer_take(struct publish_batches *batches, bool wait) {
    const struct link_question heard = {.part = verdicts_take, .context = batches};
    const struct link_pool *pool = batches->link->pool;
    uint64_t told[3];
    const enum err err = link_answer(batches->link, &heard, &batches->end, !wait ? 0 : pool ? pool->timeout_ms : -1);
    if (err != OK) return (wait || err != ERR_TIMEOUT) && lose(batches, err);
    if (batches->end.err != OK) return false;
    if (!told_counts_read(told, 3, batches->end.done)) return lose(batches, ERR_FORMAT);
    const struct publish_batch *batch = batch_at(batches, 0);
    batches->reached = batch->places[batch->count - 1];
    batches->counts.accepted += told[0];
    batches->counts.known += told[1];
    batches->counts.refused += told[2];
    batches->first = (batches->first + 1) % RING;
    batches->sent--;
    return true;
}

static bool all_answered(struct publish_batches *batches) {
    while (!publish_batches_failed(batches) && batches->sent > 0) (void)answer_take(batches, true);
    return !publish_batches_failed(batches);
}

/* --- sending --- */

static bool batch_send(struct publish_batches *batches) {
    if (publish_batches_failed(batches)) return false;
    struct publish_batch *batch = batches->ring ? batch_at(batches, batches->sent) : NULL;
    if (!batch || batch->count == 0) return true;
    const enum err err = link_send(batches->link, &(struct link_question){.type = FRAME_ASK_ITEMS, .body = &batch->items});
    if (err != OK && err != ERR_CLOSED) return lose(batches, err);
    batches->sent++;
    /* An engine that closed the connection may have said why: its last answers are still there. */
    if (err == ERR_CLOSED) return all_answered(batches) && lose(batches, err);
    while (batches->sent > 0 && answer_take(batches, batches->sent == PUBLISH_BATCHES)) continue;
    batch = batch_at(batches, batches->sent);
    buf_clear(&batch->items);
    batch->count = 0;
    return !publish_batches_failed(batches);
}

static enum err batch_append(struct publish_batch *batch, unsigned flags, const struct item *item, const struct intake_place *place,
                             struct bytes references, struct bytes answers) {
    const size_t start = batch->items.size;
    const enum err err = items_body_put(&batch->items, flags, item, references, answers);
    if (err != OK) return err;
    batch->offsets[batch->count] = (uint32_t)start;
    batch->places[batch->count] = *place;
    /* These views end with the call. */
    batch->places[batch->count].from = batch->places[batch->count].references = bytes_of(NULL, 0);
    batch->places[batch->count].listed = false;
    batch->count++;
    return OK;
}

enum err publish_batches_add(struct publish_batches *batches, unsigned flags, const struct item *item,
                             const struct intake_place *place, struct bytes references, struct bytes answers) {
    if (publish_batches_failed(batches)) return ERR_CLOSED;
    if (!batches->ring) batches->ring = calloc(RING, sizeof *batches->ring);
    if (!batches->ring) return ERR_MEMORY;
    struct publish_batch *batch = batch_at(batches, batches->sent);
    enum err err = batch_append(batch, flags, item, place, references, answers);
    if (err == ERR_TOO_BIG && batch->count > 0) {
        /* The item did not fit behind the others; alone it may. */
        if (!batch_send(batches)) return ERR_CLOSED;
        batch = batch_at(batches, batches->sent);
        err = batch_append(batch, flags, item, place, references, answers);
    }
    if (err != OK || (batch->items.size < PUBLISH_BATCH_BYTES && batch->count < PUBLISH_BATCH_ITEMS_MAX)) return err;
    return batch_send(batches) ? OK : ERR_CLOSED;
}

bool publish_batches_drain(struct publish_batches *batches) { return batch_send(batches) && all_answered(batches); }

bool publish_batches_ask(struct publish_batches *batches, const struct link_question *question, uint64_t *counts, size_t count) {
    if (!all_answered(batches)) return false;
    batches->lost = link_ask(batches->link, question, &batches->end);
    if (publish_batches_failed(batches)) return false;
    return count == 0 || told_counts_read(counts, count, batches->end.done) || lose(batches, ERR_FORMAT);
}

bool publish_batches_commit(struct publish_batches *batches) {
    uint64_t told[4];
    if (!publish_batches_drain(batches) || !publish_batches_ask(batches, QUESTION(COMMIT, ask_nothing), told, 4)) return false;
    batches->counts = (struct publish_counts){.accepted = told[0], .known = told[1], .refused = told[2], .cursor = told[3]};
    return true;
}
