#include "node/engine/ownlog/pair_texts.h"

#include "crypto/pair.h"
#include "crypto/units.h"
#include "node/engine/ownlog/epochs.h"
#include "node/engine/ownlog/pairs.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"
#include "node/engine/ownlog/say.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEY_BYTES  96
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
#define ROW_BYTES (8 * (size_t)ROW_NUMBERS)

static uint64_t row_number(struct bytes row, size_t which) { return get_be64(row.data + 8 * which); }

static void log_key(char out[static KEY_BYTES], const char *prefix, const uint8_t *node_id) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, KEY_BYTES, "%s%s/", prefix, hex);
}

static void entry_key(char out[static KEY_BYTES], const char *prefix, const uint8_t *node_id, uint64_t seq) {
    log_key(out, prefix, node_id);
    snprintf(out + strlen(out), KEY_BYTES - strlen(out), "%016llx", (unsigned long long)seq);
}

static uint64_t key_seq(const char *key) { return strtoull(strrchr(key, '/') + 1, NULL, 16); }

/* Waits until reads see what was committed, if the flag says that this module has written. Never call it between adding a row to a
   batch and committing that batch: the flag would be cleared too early. */
static void settle(struct engine *engine, bool *written) {
    if (*written) store_wait(engine->store);
    *written = false;
}

/* --- searching --- */

/* Has the key process search a KEM_TEXTS body. False: the body is malformed. */
static bool search(struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id, uint64_t seq, struct bytes texts) {
    struct buf frame = {0};
    if (pair_check(texts) != OK) return false;
    buf_put_raw(&frame, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&frame, node_id, NODE_ID_BYTES);
    buf_put(&frame, texts);
    if (!frame.failed) engine_to_key(engine, FRAME_KEY_PAIR, key_tag(KEY_TAG_PAIR, seq), bytes_of_buf(&frame));
    buf_free(&frame);
    return true;
}

/* Is this date earlier than the first entry of this node's log? Nobody knew a key of this node then. */
static bool before_this_node(struct engine *engine, uint64_t time_ms) {
    struct buf bytes = {0};
    struct entry first;
    bool verified;
    const enum err err = store_entry(engine->store, engine->node_id, 1, &bytes, &verified);
    const bool before = err == OK && entry_parse(&first, bytes_of_buf(&bytes)) == OK && time_ms + DAY_MS < first.time_ms;
    buf_free(&bytes);
    return before;
}

void pair_texts_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    char key[KEY_BYTES];
    struct block_body body;
    if (entry->type == ENTRY_KEM_TEXTS && search(engine, entry->agency_id, entry->node_id, entry->seq, entry->body)) {
        entry_key(key, META_PAIR_ASKED, entry->node_id, entry->seq);
        store_batch_meta(batch, key, bytes_of(NULL, 0));
    }
    if (entry->type != ENTRY_BLOCK || block_body_read(&body, entry->body) != OK || !block_has_texts(&body, entry->seq)) return;
    const uint64_t row[ROW_NUMBERS] = {engine_wall_ms(engine), entry->time_ms, body.expires_ms};
    if (body.expires_ms <= row[ROW_ARRIVED] && before_this_node(engine, entry->time_ms)) return;
    entry_key(key, META_PAIR_ASKED, entry->node_id, entry->seq);
    meta_numbers_put(batch, key, row, ROW_NUMBERS);
    pair_texts_of(engine)->rows_written = true;
}

void pair_texts_payload(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                        struct bytes payload) {
    char key[KEY_BYTES];
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node_id, &log) || search(engine, log.agency_id, node_id, seq, payload)) return;
    entry_key(key, META_PAIR_ASKED, node_id, seq);
    store_batch_meta_delete(batch, key);
    pair_texts_of(engine)->rows_written = true;
}

void pair_texts_found(struct engine *engine, uint64_t seq, struct bytes body) {
    char key[KEY_BYTES];
    uint8_t value[TEXT_BYTES];
    const uint8_t *node_id = body.data;
    const bool found = body.size == NODE_ID_BYTES + PAIR_GIVEN_BYTES;
    struct store_batch *batch = body.size >= NODE_ID_BYTES ? store_batch_new(engine->store) : NULL;
    if (!batch) return;
    entry_key(key, META_PAIR_ASKED, node_id, seq);
    store_batch_meta_delete(batch, key);
    if (found) {
        entry_key(key, META_PAIR_TEXT, node_id, seq);
        put_be64(value, engine_wall_ms(engine));
        memcpy(value + 8, body.data + NODE_ID_BYTES, PAIR_GIVEN_BYTES);
        store_batch_meta(batch, key, bytes_of(value, sizeof value));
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

static bool search_again(void *context, const char *key, struct bytes value) {
    struct engine *engine = context;
    struct buf bytes = {0}, payload = {0};
    struct entry entry;
    uint8_t node_id[NODE_ID_BYTES];
    bool verified;
    const char *name = key + strlen(META_PAIR_ASKED);
    if (strlen(name) != 2 * NODE_ID_BYTES + 1 + 16 || !hex_decode(node_id, sizeof node_id, bytes_of(name, 2 * NODE_ID_BYTES)))
        return true;
    const uint64_t seq = key_seq(key);
    const bool in_payload = value.size == ROW_BYTES;
    bool stored = !in_payload || store_payload(engine->store, node_id, seq, &payload) == OK;
    stored = stored && store_entry(engine->store, node_id, seq, &bytes, &verified) == OK;
    if (stored && entry_parse(&entry, bytes_of_buf(&bytes)) == OK)
        (void)search(engine, entry.agency_id, node_id, seq, in_payload ? bytes_of_buf(&payload) : entry.body);
    buf_free(&bytes);
    buf_free(&payload);
    return true;
}

void pair_texts_resume(struct engine *engine) {
    store_wait(engine->store);
    if (store_meta_each(engine->store, META_PAIR_ASKED, search_again, engine) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of pending ML-KEM ciphertexts cannot be read");
}

/* --- what is known --- */

static bool text_give(void *context, const char *key, struct bytes value) {
    struct buf *texts = context;
    (void)key;
    if (value.size != TEXT_BYTES) return true;
    if (texts->size == (size_t)TEXTS_GIVEN * PAIR_GIVEN_BYTES) { /* the buffer is full: drop the oldest ML-KEM ciphertext */
        memmove(texts->data, texts->data + PAIR_GIVEN_BYTES, texts->size - PAIR_GIVEN_BYTES);
        texts->size -= PAIR_GIVEN_BYTES;
    }
    buf_put_raw(texts, value.data + 8, PAIR_GIVEN_BYTES);
    return true;
}

void pair_texts_give(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out) {
    struct buf texts = {0};
    char prefix[KEY_BYTES];
    settle(engine, &pair_texts_of(engine)->texts_written);
    log_key(prefix, META_PAIR_TEXT, node_id);
    if (store_meta_each(engine->store, prefix, text_give, &texts) != OK) buf_clear(&texts);
    buf_put_u8(out, (uint8_t)(texts.size / PAIR_GIVEN_BYTES));
    buf_put(out, bytes_of_buf(&texts));
    buf_free(&texts);
}

struct looking {
    uint64_t before, dated_ms, now_ms;
    bool just_started; /* time in which the node was not running does not count as waiting */
    struct unsearched result;
};

static bool unsearched_visit(void *context, const char *key, struct bytes row) {
    struct looking *looking = context;
    if (key_seq(key) >= looking->before) return false;
    if (row.size != ROW_BYTES) return true;
    if (looking->dated_ms > SERVES_MS && row_number(row, ROW_DATED) < looking->dated_ms - SERVES_MS) return true;
    const uint64_t arrived_ms = row_number(row, ROW_ARRIVED);
    const bool recent =
        looking->just_started || (arrived_ms <= looking->now_ms && looking->now_ms - arrived_ms < PAIR_TEXTS_WAIT_MS);
    if (recent && row_number(row, ROW_EXPIRES) > looking->now_ms)
        looking->result.awaited = true;
    else if (looking->result.missed_ms == 0)
        looking->result.missed_ms = row_number(row, ROW_DATED) > 0 ? row_number(row, ROW_DATED) : 1;
    return !looking->result.awaited;
}

struct unsearched pair_texts_unsearched(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                                        uint64_t dated_ms) {
    char prefix[KEY_BYTES];
    struct looking looking = {.before = seq,
                              .dated_ms = dated_ms,
                              .now_ms = engine_wall_ms(engine),
                              .just_started = engine_monotonic_ms(engine) - engine->started_monotonic_ms < PAIR_TEXTS_WAIT_MS};
    settle(engine, &pair_texts_of(engine)->rows_written);
    log_key(prefix, META_PAIR_ASKED, node_id);
    if (store_meta_each(engine->store, prefix, unsearched_visit, &looking) != OK) looking.result.awaited = true;
    return looking.result;
}

/* --- deleting --- */

struct deleting {
    struct store_batch *batch;
    uint64_t bound;
};

static bool delete_from_seq(void *context, const char *key, struct bytes value) {
    const struct deleting *deleting = context;
    (void)value;
    if (key_seq(key) >= deleting->bound) store_batch_meta_delete(deleting->batch, key);
    return true;
}

void pair_texts_truncate(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq) {
    char prefix[KEY_BYTES];
    struct deleting deleting = {batch, seq};
    settle(engine, &pair_texts_of(engine)->rows_written);
    log_key(prefix, META_PAIR_ASKED, node_id);
    if (store_meta_each(engine->store, prefix, delete_from_seq, &deleting) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of pending ML-KEM ciphertexts cannot be read");
    pair_texts_of(engine)->rows_written = true;
}

/* Deletes a row that arrived before the given time. Rows of ciphertexts and rows of pending searches both begin with their arrival
   time. */
static bool delete_if_older(void *context, const char *key, struct bytes value) {
    const struct deleting *deleting = context;
    if (value.size >= 8 && get_be64(value.data) < deleting->bound) store_batch_meta_delete(deleting->batch, key);
    return true;
}

void pair_texts_forget(struct engine *engine, uint64_t now_ms) {
    if (now_ms < pair_texts_of(engine)->forget_ms) return;
    pair_texts_of(engine)->forget_ms = now_ms + FORGET_EVERY;
    struct deleting deleting = {store_batch_new(engine->store), now_ms > FORGET_MS ? now_ms - FORGET_MS : 0};
    if (!deleting.batch) return;
    enum err err = store_meta_each(engine->store, META_PAIR_TEXT, delete_if_older, &deleting);
    if (err == OK) err = store_meta_each(engine->store, META_PAIR_ASKED, delete_if_older, &deleting);
    if (err == OK && store_batch_bytes(deleting.batch) > 0)
        store_commit(engine->store, deleting.batch, 0);
    else
        store_batch_free(deleting.batch);
}
