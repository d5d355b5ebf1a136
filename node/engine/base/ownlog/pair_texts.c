#include "node/engine/base/ownlog/pair_texts.h"

#include "crypto/pair.h"
#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/say.h"

#include <string.h>

#define TEXT_BYTES (8 + PAIR_GIVEN_BYTES)
/* how many of an author's newest ML-KEM ciphertexts are passed to the key process when it is asked to open one of that author's
   epochs */
#define TEXTS_GIVEN 8
/* an epoch that is dated this much later than a payload with ML-KEM ciphertexts does not need that payload in order to be opened */
#define SERVES_MS    PAIRS_PAYLOAD_KEPT_MS
#define FORGET_EVERY DAY_MS
#define FORGET_MS    (PREKEY_KEEP_MS + 2 * DAY_MS)

/* The numbers in the row of a payload that has not been searched. */
enum { ROW_ARRIVED, ROW_DATED, ROW_EXPIRES, ROW_NUMBERS };
#define ROW_BYTES       (8 * (size_t)ROW_NUMBERS)
#define SLOTS_ROW_BYTES (ROW_BYTES + 8)

static uint64_t row_number(struct bytes row, size_t which) { return get_be64(row.data + 8 * which); }

/* Waits until reads see what was committed, if the flag says that this module has written. Never call it between adding a row to a
   batch and committing that batch: the flag would be cleared too early. */
static void settle(struct engine *engine, bool *written) {
    if (*written) store_wait(engine->store);
    *written = false;
}

/* --- searching --- */

/* Has the key process search a KEM_TEXTS body. False: the body is malformed. */
static bool search(struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id, uint64_t seq, struct bytes texts) {
    SCOPED struct buf frame = {0};
    if (pair_check(texts) != OK) return false;
    buf_put_raw(&frame, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&frame, node_id, NODE_ID_BYTES);
    buf_put(&frame, texts);
    if (!frame.failed) engine_to_key(engine, FRAME_KEY_PAIR, key_tag(KEY_TAG_PAIR, seq), bytes_of_buf(&frame));
    return true;
}

/* Is this date earlier than the first entry of this node's log? Nobody knew a key of this node then. */
static bool before_this_node(struct engine *engine, uint64_t time_ms) {
    SCOPED struct buf bytes = {0};
    struct entry first;
    bool verified;
    const enum err err = store_entry(engine->store, engine->node_id, 1, &bytes, &verified);
    return err == OK && entry_parse(&first, bytes_of_buf(&bytes)) == OK && time_ms + DAY_MS < first.time_ms;
}

void pair_texts_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    struct block_body body;
    if (entry->type == ENTRY_KEM_TEXTS && search(engine, entry->agency_id, entry->node_id, entry->seq, entry->body)) {
        rows_put(batch, ROW_KEY(ROW_PAIR_ASKED, entry->node_id, entry->seq), bytes_of(NULL, 0));
    }
    if (entry->type != ENTRY_BLOCK || block_body_read(&body, entry->body) != OK || !block_has_keys(&body, entry->seq)) return;
    const uint64_t row[ROW_NUMBERS + 1] = {engine_wall_ms(engine), entry->time_ms, body.expires_ms};
    const bool gone = body.expires_ms <= row[ROW_ARRIVED] || gossip_keys_brief(engine->gossip, entry->node_id);
    if (gone && before_this_node(engine, entry->time_ms)) return;
    rows_put_numbers(batch, ROW_KEY(ROW_PAIR_ASKED, entry->node_id, entry->seq), row,
                     ROW_NUMBERS + block_has_slots(&body, entry->seq));
    pair_texts_of(engine)->rows_written = true;
}

void pair_texts_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                        const struct block_body *body, struct bytes payload) {
    struct gossip_log_view log;
    const bool slots = block_has_slots(body, seq);
    if (!gossip_log_find(engine->gossip, node_id, &log) || (!slots && search(engine, log.agency_id, node_id, seq, payload))) return;
    rows_drop(batch, ROW_KEY(ROW_PAIR_ASKED, node_id, seq));
    pair_texts_of(engine)->rows_written = true;
    pair_texts_of(engine)->texts_written |= slots;
    if (slots) epochs_retry(engine, node_id);
}

bool pair_texts_asked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    bool found;
    return rows_get(engine->store, ROW_KEY(ROW_PAIR_ASKED, node_id, seq), NULL, &found) != OK || found;
}

static bool slots_precede(struct engine *engine, const uint8_t *node_id, uint64_t epoch) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    struct block_body body;
    bool verified;
    return epoch > 1 && store_entry(engine->store, node_id, epoch - 1, &bytes, &verified) == OK &&
           entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.type == ENTRY_BLOCK &&
           block_body_read(&body, entry.body) == OK && block_has_slots(&body, epoch - 1);
}

void pair_texts_slots(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes body,
                      struct buf *out) {
    SCOPED struct buf slots = {0};
    if (slots_precede(engine, node_id, seq) && store_payload(engine->store, node_id, seq - 1, &slots) == OK &&
        epoch_slots_fit(body, bytes_of_buf(&slots)))
        buf_put(out, bytes_of_buf(&slots));
}

void pair_texts_found(struct engine *engine, uint64_t seq, struct bytes body) {
    uint8_t value[TEXT_BYTES];
    const uint8_t *node_id = body.data;
    const bool found = body.size == NODE_ID_BYTES + PAIR_GIVEN_BYTES;
    if (body.size < NODE_ID_BYTES) return;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, ROW_KEY(ROW_PAIR_ASKED, node_id, seq));
    if (found) {
        put_be64(value, engine_wall_ms(engine));
        memcpy(value + 8, body.data + NODE_ID_BYTES, PAIR_GIVEN_BYTES);
        rows_put(batch, ROW_KEY(ROW_PAIR_TEXT, node_id, seq), bytes_of(value, sizeof value));
    }
    store_commit(engine->store, batch, 0);
    pair_texts_of(engine)->rows_written = true;
    pair_texts_of(engine)->texts_written |= found;
    pair_texts_of(engine)->found += found;
    if (found) say_retry(engine);
    /* Retries opening the node's epochs if an ML-KEM ciphertext for this node was found. Otherwise they are retried only after the
       last awaited payload, not after each one. */
    if (found || (epochs_await_texts(engine, node_id) && !pair_texts_unsearched(engine, node_id, UINT64_MAX, 0).awaited))
        epochs_retry(engine, node_id);
}

static bool search_again(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    SCOPED struct buf bytes = {0}, payload = {0};
    struct entry entry;
    const uint8_t *node_id = row->id;
    bool verified;
    const uint64_t seq = row->numbers[0];
    if (row->value.size == SLOTS_ROW_BYTES) return true;
    const bool in_payload = row->value.size == ROW_BYTES;
    bool stored = !in_payload || store_payload(engine->store, node_id, seq, &payload) == OK;
    stored = stored && store_entry(engine->store, node_id, seq, &bytes, &verified) == OK;
    if (stored && entry_parse(&entry, bytes_of_buf(&bytes)) == OK)
        (void)search(engine, entry.agency_id, node_id, seq, in_payload ? bytes_of_buf(&payload) : entry.body);
    return true;
}

void pair_texts_resume(struct engine *engine) {
    store_wait(engine->store);
    if (rows_each(engine->store, ROW_RANGE(ROW_PAIR_ASKED), search_again, engine) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of pending ML-KEM ciphertexts cannot be read");
}

/* --- what is known --- */

static bool text_give(void *context, const struct stored_row *row) {
    struct buf *texts = context;
    if (row->value.size != TEXT_BYTES) return true;
    if (texts->size == (size_t)TEXTS_GIVEN * PAIR_GIVEN_BYTES) { /* the buffer is full: drop the oldest ML-KEM ciphertext */
        memmove(texts->data, texts->data + PAIR_GIVEN_BYTES, texts->size - PAIR_GIVEN_BYTES);
        texts->size -= PAIR_GIVEN_BYTES;
    }
    buf_put_raw(texts, row->value.data + 8, PAIR_GIVEN_BYTES);
    return true;
}

void pair_texts_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out) {
    SCOPED struct buf texts = {0};
    settle(engine, &pair_texts_of(engine)->texts_written);
    if (rows_each(engine->store, ROW_RANGE(ROW_PAIR_TEXT, node_id), text_give, &texts) != OK) buf_clear(&texts);
    buf_put_u8(out, (uint8_t)(texts.size / PAIR_GIVEN_BYTES));
    buf_put(out, bytes_of_buf(&texts));
}

struct looking {
    uint64_t before, dated_ms, now_ms;
    bool just_started; /* time in which the node was not running does not count as waiting */
    struct unsearched result;
};

static bool unsearched_visit(void *context, const struct stored_row *row) {
    struct looking *looking = context;
    if (row->numbers[0] >= looking->before) return false;
    const bool its_slots = row->value.size == SLOTS_ROW_BYTES && row->numbers[0] + 1 == looking->before;
    if (row->value.size != ROW_BYTES && !its_slots) return true;
    if (looking->dated_ms > SERVES_MS && row_number(row->value, ROW_DATED) < looking->dated_ms - SERVES_MS) return true;
    const uint64_t arrived_ms = row_number(row->value, ROW_ARRIVED);
    const bool recent =
        looking->just_started || (arrived_ms <= looking->now_ms && looking->now_ms - arrived_ms < PAIR_TEXTS_WAIT_MS);
    if (recent && row_number(row->value, ROW_EXPIRES) > looking->now_ms)
        looking->result.awaited = true;
    else if (looking->result.missed_ms == 0)
        looking->result.missed_ms = row_number(row->value, ROW_DATED) > 0 ? row_number(row->value, ROW_DATED) : 1;
    return !looking->result.awaited;
}

struct unsearched pair_texts_unsearched(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                                        uint64_t dated_ms) {
    struct looking looking = {.before = seq,
                              .dated_ms = dated_ms,
                              .now_ms = engine_wall_ms(engine),
                              .just_started = engine_monotonic_ms(engine) - engine->started_monotonic_ms < PAIR_TEXTS_WAIT_MS};
    settle(engine, &pair_texts_of(engine)->rows_written);
    if (rows_each(engine->store, ROW_RANGE(ROW_PAIR_ASKED, node_id), unsearched_visit, &looking) != OK)
        looking.result.awaited = true;
    /* Slots that were deleted early may be needed once more, after a repair. */
    if (!looking.result.awaited && looking.result.missed_ms == 0 && dated_ms != 0 && slots_precede(engine, node_id, seq) &&
        !store_payload_exists(engine->store, node_id, seq - 1) && !before_this_node(engine, dated_ms))
        looking.result.missed_ms = dated_ms;
    return looking.result;
}

/* --- deleting --- */

struct deleting {
    struct store_batch *batch;
    uint64_t bound;
};

static bool delete_from_seq(void *context, const struct stored_row *row) {
    const struct deleting *deleting = context;
    if (row->numbers[0] >= deleting->bound) rows_drop(deleting->batch, row->key);
    return true;
}

void pair_texts_truncate(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq) {
    struct deleting deleting = {batch, seq};
    settle(engine, &pair_texts_of(engine)->rows_written);
    if (rows_each(engine->store, ROW_RANGE(ROW_PAIR_ASKED, node_id), delete_from_seq, &deleting) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of pending ML-KEM ciphertexts cannot be read");
    pair_texts_of(engine)->rows_written = true;
}

/* Deletes a row that arrived before the given time. Rows of ciphertexts and rows of pending searches both begin with their arrival
   time. */
static bool delete_if_older(void *context, const struct stored_row *row) {
    const struct deleting *deleting = context;
    if (row->value.size >= 8 && get_be64(row->value.data) < deleting->bound) rows_drop(deleting->batch, row->key);
    return true;
}

void pair_texts_forget(struct engine *engine, uint64_t now_ms) {
    if (now_ms < pair_texts_of(engine)->forget_ms) return;
    pair_texts_of(engine)->forget_ms = now_ms + FORGET_EVERY;
    struct deleting deleting = {store_batch_new(engine->store), now_ms > FORGET_MS ? now_ms - FORGET_MS : 0};
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_PAIR_TEXT), delete_if_older, &deleting);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_PAIR_ASKED), delete_if_older, &deleting);
    if (err == OK && store_batch_bytes(deleting.batch) > 0)
        store_commit(engine->store, deleting.batch, 0);
    else
        store_batch_free(deleting.batch);
}
