#include "node/engine/base/ownlog/epochs.h"

#include "crypto/secret.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/preshared.h"

#include <stdlib.h>
#include <string.h>

#define NOBODYS 0 /* replaces `seq` if the entry was dropped while the key process was opening it */

enum err epochs_init(struct engine *engine) {
    struct epochs *epochs = epochs_of(engine);
    epochs->table = secret_new(EPOCHS_HELD * sizeof *epochs->table);
    if (!epochs->table) return ERR_MEMORY;
    memset(epochs->table, 0, EPOCHS_HELD * sizeof *epochs->table);
    return OK;
}

void epochs_free(struct engine *engine) {
    free(epochs_of(engine)->postponed);
    secret_free(epochs_of(engine)->table);
}

static struct epoch *epoch_find(struct epochs *epochs, const uint8_t *node_id, uint64_t seq) {
    for (size_t i = 0; i < EPOCHS_HELD; i++) {
        struct epoch *epoch = &epochs->table[i];
        if (epoch->state == EPOCH_EMPTY || epoch->seq != seq || memcmp(epoch->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        epoch->used = ++epochs->clock;
        return epoch;
    }
    return NULL;
}

/* Returns a free slot, or that of the least recently used epoch. An epoch that waits for the key process is never evicted. */
static struct epoch *epoch_place(struct epochs *epochs) {
    struct epoch *oldest = NULL;
    for (size_t i = 0; i < EPOCHS_HELD; i++) {
        struct epoch *epoch = &epochs->table[i];
        if (epoch->state == EPOCH_EMPTY) return epoch;
        if (epoch->state != EPOCH_PENDING && (!oldest || epoch->used < oldest->used)) oldest = epoch;
    }
    if (oldest) secret_wipe(oldest, sizeof *oldest);
    return oldest;
}

static void epoch_ask(struct engine *engine, const struct epoch *epoch, struct bytes body) {
    struct buf frame = {0};
    buf_put_raw(&frame, epoch->agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&frame, epoch->node_id, NODE_ID_BYTES);
    pair_texts_give(engine, epoch->node_id, &frame);
    preshared_give(engine, epoch->agency_id, &frame);
    buf_put(&frame, body);
    pair_texts_slots(engine, epoch->node_id, epoch->seq, body, &frame);
    if (!frame.failed)
        engine_to_key(engine, FRAME_KEY_OPEN, key_tag(KEY_TAG_EPOCH, (uint64_t)(epoch - epochs_of(engine)->table)),
                      bytes_of_buf(&frame));
    if (frame.size > 0) secret_wipe(frame.data, frame.size);
    buf_free(&frame);
}

/* Counts the epochs of this agency that wait for the key process. */
static size_t pending_of(const struct epochs *epochs, const uint8_t *agency_id) {
    size_t count = 0;
    for (size_t i = 0; i < EPOCHS_HELD; i++) {
        const struct epoch *epoch = &epochs->table[i];
        count += epoch->state == EPOCH_PENDING && memcmp(epoch->agency_id, agency_id, AGENCY_ID_BYTES) == 0;
    }
    return count;
}

/* Loads the stored secret, if the epoch was opened before. */
static bool secret_known(struct engine *engine, struct epoch *epoch) {
    struct buf row = {0};
    const uint8_t *secret = rows_get_or_halt(engine, ROW_KEY(ROW_EPOCH, epoch->node_id, epoch->seq), &row)
                                ? epochs_row_secret(bytes_of_buf(&row))
                                : NULL;
    if (secret) memcpy(epoch->secret, secret, EPOCH_SECRET_BYTES);
    if (row.size > 0) secret_wipe(row.data, row.size);
    buf_free(&row);
    return secret != NULL;
}

/* Null: there is no room for the epoch now. */
static struct epoch *epoch_begin(struct engine *engine, const struct entry *entry) {
    if (pending_of(epochs_of(engine), entry->agency_id) >= EPOCHS_PENDING_EACH) return NULL;
    struct epoch *epoch = epoch_place(epochs_of(engine));
    if (!epoch) return NULL;
    epoch->state = EPOCH_PENDING;
    memcpy(epoch->agency_id, entry->agency_id, AGENCY_ID_BYTES);
    memcpy(epoch->node_id, entry->node_id, NODE_ID_BYTES);
    epoch->seq = entry->seq;
    epoch->dated_ms = entry->time_ms;
    epoch->used = ++epochs_of(engine)->clock;
    if (secret_known(engine, epoch))
        epoch->state = EPOCH_OURS;
    else
        epoch_ask(engine, epoch, entry->body);
    return epoch;
}

/* Adds an epoch to the postponed range of its log. Its entry is stored, or will be in a moment. */
static void postpone(struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id, uint64_t seq, bool awaits) {
    struct epochs *epochs = epochs_of(engine);
    for (size_t i = 0; i < epochs->postponed_count; i++) {
        struct postponed *postponed = &epochs->postponed[i];
        if (postponed->awaits != awaits || memcmp(postponed->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        if (postponed->from > seq) postponed->from = seq;
        if (postponed->until < seq) postponed->until = seq;
        return;
    }
    struct postponed *grown = array_room(epochs->postponed, epochs->postponed_count, &epochs->postponed_capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory while an epoch waits");
        return;
    }
    epochs->postponed = grown;
    struct postponed *postponed = &epochs->postponed[epochs->postponed_count++];
    *postponed = (struct postponed){.from = seq, .until = seq, .awaits = awaits};
    memcpy(postponed->agency_id, agency_id, AGENCY_ID_BYTES);
    memcpy(postponed->node_id, node_id, NODE_ID_BYTES);
}

static void epoch_want(struct engine *engine, const struct entry *entry) {
    if (!epoch_begin(engine, entry)) postpone(engine, entry->agency_id, entry->node_id, entry->seq, false);
}

/* Returns the range of this log that waits for ML-KEM ciphertexts; null: there is none. */
static const struct postponed *awaiting(const struct epochs *epochs, const uint8_t *node_id) {
    for (size_t i = 0; i < epochs->postponed_count; i++)
        if (epochs->postponed[i].awaits && memcmp(epochs->postponed[i].node_id, node_id, NODE_ID_BYTES) == 0)
            return &epochs->postponed[i];
    return NULL;
}

bool epochs_await_texts(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    return awaiting(epochs_of(engine), node_id) != NULL;
}

void epochs_retry(struct engine *engine, const uint8_t *node_id) {
    struct epochs *epochs = epochs_of(engine);
    for (size_t i = 0; i < epochs->postponed_count; i++)
        if (!node_id || memcmp(epochs->postponed[i].node_id, node_id, NODE_ID_BYTES) == 0) epochs->postponed[i].awaits = false;
    for (size_t i = 0; node_id && i < EPOCHS_HELD; i++) {
        struct epoch *epoch = &epochs->table[i];
        if (epoch->state == EPOCH_PENDING && memcmp(epoch->node_id, node_id, NODE_ID_BYTES) == 0) epoch->again = true;
    }
}

/* --- state that survives restarts --- */

static void row_put(struct store_batch *batch, const uint8_t *node_id, uint64_t seq, const uint8_t *secret) {
    uint8_t row[1 + EPOCH_SECRET_BYTES] = {'0'};
    if (secret) row[0] = '1', memcpy(row + 1, secret, EPOCH_SECRET_BYTES);
    rows_put(batch, ROW_KEY(ROW_EPOCH, node_id, seq), bytes_of(row, secret ? sizeof row : 1));
    secret_wipe(row, sizeof row);
}

static void verdict_keep(struct engine *engine, const struct epoch *epoch) {
    struct store_batch *batch = store_batch_new(engine->store);
    row_put(batch, epoch->node_id, epoch->seq, epoch->state == EPOCH_OURS ? epoch->secret : NULL);
    store_commit(engine->store, batch, 0);
}

void epochs_own(struct engine *engine, struct store_batch *batch, uint64_t seq, const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    row_put(batch, engine->node_id, seq, secret);
}

/* Returns the current state. An answer that is still being written to disk is found in the table. */
static enum ours verdict_of(struct engine *engine, const uint8_t *node_id, uint64_t seq, bool *asked) {
    struct buf verdict = {0};
    const struct epoch *epoch = epoch_find(epochs_of(engine), node_id, seq);
    *asked = epoch != NULL;
    if (epoch && epoch->state != EPOCH_PENDING) return epoch->state == EPOCH_OURS ? OURS_YES : OURS_NO;
    if (epoch) return OURS_UNKNOWN;
    const struct postponed *waits = awaiting(epochs_of(engine), node_id);
    *asked = waits && waits->from <= seq && seq <= waits->until;
    const bool stored = rows_get_or_halt(engine, ROW_KEY(ROW_EPOCH, node_id, seq), &verdict);
    bool ours = stored && epochs_row_ours(bytes_of_buf(&verdict));
    buf_free(&verdict);
    if (ours) return OURS_YES;
    return stored ? OURS_NO : OURS_UNKNOWN;
}

/* True if the epoch's state is unknown and the key process has not been asked. */
static bool open_question(struct engine *engine, const struct entry *entry) {
    bool asked;
    return verdict_of(engine, entry->node_id, entry->seq, &asked) == OURS_UNKNOWN && !asked;
}

enum ours epochs_ours(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct entry entry;
    struct buf bytes = {0};
    bool asked, verified = false;
    enum ours ours = verdict_of(engine, node_id, seq, &asked);
    if (ours != OURS_UNKNOWN || asked) return ours;
    /* A block whose author signed no epoch for it is sealed to nobody. */
    if (store_entry(engine->store, node_id, seq, &bytes, &verified) != OK || entry_parse(&entry, bytes_of_buf(&bytes)) != OK ||
        entry.type != ENTRY_EPOCH)
        ours = OURS_NO;
    else
        epoch_want(engine, &entry);
    buf_free(&bytes);
    return ours;
}

struct forgetting {
    struct store_batch *batch;
    uint64_t seq;
};

static bool verdict_forget(void *context, const struct stored_row *row) {
    const struct forgetting *forgetting = context;
    if (row->numbers[0] >= forgetting->seq) rows_drop(forgetting->batch, row->key);
    return true;
}

void epochs_truncate(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, uint64_t seq) {
    struct forgetting forgetting = {batch, seq};
    for (size_t i = 0; i < EPOCHS_HELD; i++) {
        struct epoch *epoch = &epochs_of(engine)->table[i];
        if (epoch->state == EPOCH_EMPTY || epoch->seq < seq || memcmp(epoch->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        /* An epoch that is being opened keeps its slot until the reply arrives; the reply is then discarded. */
        if (epoch->state == EPOCH_PENDING)
            epoch->seq = NOBODYS;
        else
            secret_wipe(epoch, sizeof *epoch);
    }
    if (rows_each(engine->store, ROW_RANGE(ROW_EPOCH, node_id), verdict_forget, &forgetting) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the records of an author's epochs cannot be read");
}

/* --- epochs that arrive or are found --- */

void epochs_arrived(struct engine *engine, const struct entry *entry) {
    if (!epoch_find(epochs_of(engine), entry->node_id, entry->seq)) epoch_want(engine, entry);
}

void epochs_seen(struct engine *engine, struct bytes bytes) {
    struct entry entry;
    if (entry_parse(&entry, bytes) == OK && open_question(engine, &entry)) epoch_want(engine, &entry);
}

const struct epoch *epochs_of_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                                    uint64_t epoch_seq, bool *busy) {
    struct entry entry;
    bool verified = false;
    struct epoch *epoch = epoch_find(epochs_of(engine), node_id, epoch_seq);
    *busy = false;
    if (epoch) return epoch;
    buf_clear(&engine->scratch_entry);
    enum err err = store_entry(engine->store, node_id, epoch_seq, &engine->scratch_entry, &verified);
    *busy = err == ERR_NOT_FOUND && epoch_seq < block; /* entries before a block were accepted before it */
    if (err != OK || entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) != OK || entry.type != ENTRY_EPOCH) return NULL;
    epoch = epoch_begin(engine, &entry);
    *busy = epoch == NULL;
    return epoch;
}

bool epochs_block_key(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                      const struct block_body *body, uint8_t out[static 32]) {
    bool busy;
    const struct epoch *epoch = epochs_of_block(engine, node_id, block, body->epoch_seq, &busy);
    if (epoch && epoch->state == EPOCH_OURS) block_key(out, epoch->secret, body->index);
    return epoch && epoch->state == EPOCH_OURS;
}

/* --- postponed epochs --- */

#define RESUME_ENTRIES 1024 /* entries checked in one pass */

struct resume {
    struct engine *engine;
    uint64_t next, until;
    unsigned seen;
};

static bool resume_visit(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct resume *resume = context;
    struct entry entry;
    (void)verified;
    resume->next = seq;
    if (seq > resume->until || resume->seen++ == RESUME_ENTRIES) return false;
    /* The type alone tells most entries apart. */
    bool epoch = bytes.size > ENTRY_HEADER_BYTES && bytes.data[1] == ENTRY_EPOCH && entry_parse(&entry, bytes) == OK;
    if (epoch && open_question(resume->engine, &entry) && !epoch_begin(resume->engine, &entry)) return false;
    resume->next = seq + 1;
    return true;
}

void epochs_resume(struct engine *engine) {
    struct epochs *epochs = epochs_of(engine);
    for (size_t i = 0; i < epochs->postponed_count;) {
        struct postponed *postponed = &epochs->postponed[i];
        if (postponed->awaits || pending_of(epochs, postponed->agency_id) > EPOCHS_PENDING_EACH / 2) {
            i++;
            continue;
        }
        struct resume resume = {.engine = engine, .next = postponed->from, .until = postponed->until};
        enum err err = store_entries(engine->store, postponed->node_id, postponed->from, resume_visit, &resume);
        if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "stored entries cannot be read: %s", err_text(err));
        postponed->from = resume.next;
        if (err != OK || postponed->from > postponed->until)
            *postponed = epochs->postponed[--epochs->postponed_count];
        else
            i++;
    }
}

/* Stores and reports the result once it is known whether an epoch is ours. */
static void known(struct engine *engine, const struct epoch *epoch) {
    struct event event = {.kind = EVENT_EPOCH};
    uint8_t node_id[NODE_ID_BYTES];
    modules_epoch_known(engine, epoch);
    verdict_keep(engine, epoch);
    if (epoch->state != EPOCH_OURS) return;
    memcpy(node_id, epoch->node_id, NODE_ID_BYTES);
    event.epoch.node_id = node_id;
    event.epoch.seq = epoch->seq;
    event.epoch.readable = true;
    if (engine_step(engine, &event) != OK) engine_fail(engine, "the core refused an epoch");
}

static bool verdict_stored(struct engine *engine, const struct epoch *epoch) {
    return rows_get_or_halt(engine, ROW_KEY(ROW_EPOCH, epoch->node_id, epoch->seq), NULL);
}

void epochs_opened(struct engine *engine, uint64_t which, const uint8_t *secret, enum err why) {
    if (which >= EPOCHS_HELD) return;
    struct epoch *epoch = &epochs_of(engine)->table[which];
    if (epoch->state != EPOCH_PENDING) return;
    if (epoch->seq == NOBODYS) {
        secret_wipe(epoch, sizeof *epoch);
        return;
    }
    struct unsearched texts = {0};
    if (!secret) texts = pair_texts_unsearched(engine, epoch->node_id, epoch->seq, epoch->dated_ms);
    /* The answer is open: free the slot for other epochs meanwhile. Not if it was stored before: nobody would ask again, and the
       payloads that wait for it would wait for ever. */
    if (!secret && (epoch->again || texts.awaited) && !verdict_stored(engine, epoch)) {
        postpone(engine, epoch->agency_id, epoch->node_id, epoch->seq, !epoch->again);
        secret_wipe(epoch, sizeof *epoch);
        return;
    }
    epoch->missed_ms = texts.missed_ms;
    epoch->state = secret ? EPOCH_OURS : EPOCH_NOT_OURS;
    if (secret) memcpy(epoch->secret, secret, EPOCH_SECRET_BYTES);
    /* PROTOCOL.md 5.1: a slot that is ours and does not open is the author's fault. */
    if (!secret && (why == ERR_COMMITMENT || why == ERR_KEY))
        engine_notice(engine, "epoch %llu of %s is sealed so that nobody can open it: %s", (unsigned long long)epoch->seq,
                      engine_agency_name(engine, epoch->agency_id), err_text(why));
    known(engine, epoch);
}

enum err epochs_fit(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                    const uint8_t secret[static EPOCH_SECRET_BYTES], uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct epoch_author author;
    struct entry entry;
    struct buf bytes = {0};
    bool verified;
    enum err err = store_entry(engine->store, node_id, seq, &bytes, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&bytes));
    if (err == OK) memcpy(author.agency_id, entry.agency_id, AGENCY_ID_BYTES), memcpy(author.node_id, node_id, NODE_ID_BYTES);
    if (err == OK && (entry.type != ENTRY_EPOCH || !epoch_fits(entry.body, &author, secret))) err = ERR_COMMITMENT;
    if (err == OK) memcpy(agency_id, author.agency_id, AGENCY_ID_BYTES);
    buf_free(&bytes);
    return err;
}

enum err epochs_given(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                      const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum err err = epochs_fit(engine, node_id, seq, secret, agency_id);
    struct epoch *epoch = err == OK ? epoch_find(epochs_of(engine), node_id, seq) : NULL;
    if (epoch && epoch->state == EPOCH_PENDING) err = ERR_BUSY;
    if (err == OK && !epoch && !(epoch = epoch_place(epochs_of(engine)))) err = ERR_BUSY;
    if (err == OK && epoch->state != EPOCH_OURS) {
        epoch->state = EPOCH_OURS, epoch->seq = seq, epoch->used = ++epochs_of(engine)->clock;
        memcpy(epoch->agency_id, agency_id, AGENCY_ID_BYTES), memcpy(epoch->node_id, node_id, NODE_ID_BYTES);
        memcpy(epoch->secret, secret, EPOCH_SECRET_BYTES);
        known(engine, epoch);
    }
    return err;
}

void epochs_key_restarted(struct engine *engine) {
    struct entry entry;
    bool verified = false;
    store_wait(engine->store);
    for (size_t i = 0; i < EPOCHS_HELD; i++) {
        struct epoch *epoch = &epochs_of(engine)->table[i];
        if (epoch->state != EPOCH_PENDING) continue;
        if (epoch->seq == NOBODYS) secret_wipe(epoch, sizeof *epoch); /* its answer will not come */
        if (epoch->state == EPOCH_EMPTY) continue;
        buf_clear(&engine->scratch_entry);
        if (store_entry(engine->store, epoch->node_id, epoch->seq, &engine->scratch_entry, &verified) == OK &&
            entry_parse(&entry, bytes_of_buf(&engine->scratch_entry)) == OK)
            epoch_ask(engine, epoch, entry.body);
    }
}
