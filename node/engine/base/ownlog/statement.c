#include "node/engine/base/ownlog/statement.h"

#include "crypto/units.h"
#include "node/engine/base/ownlog/say.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "node/engine/base/ownlog/statement.h"

#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/ownlog/preshared.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Statements are queued as records under "secret/statement/NUMBER" in the store, like those of the outbox, and are deleted when
   their block is durable. After a crash in between, they are processed again with the same ids, and the index recognises them. A
   statement that cannot be sealed now is skipped and retried later, so that it does not delay the others. */

#define LOOKS_MAX        64 /* records read in one pass */
#define AGAIN_MS         60000
#define RECORD_BYTES_MAX 4096 /* size limit for the struct of any statement */

const struct message_type *statement_type(const struct engine *engine, struct bytes type) {
    const struct message_type *message = engine->modules->messages;
    while (message->type && !bytes_equal_text(type, message->type)) message++;
    return message->type ? message : NULL;
}

void statement_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct message_type *message = statement_type(engine, seen->item->type);
    if (!message) engine->counters.statements_unknown++;
    if (message && message->take) message->take(engine, batch, seen);
}

void statement_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *page = object->head;
    if (!statement_is(object->item->type)) return;
    const struct statement_seen seen = {.agency_id = page->agency_id,
                                        .node_id = page->node_id,
                                        .seq = page->seq,
                                        .index = page->item_first + (uint32_t)(object->cursor - page->cursor),
                                        .arrived_ms = page->arrived_ms,
                                        .item = object->item};
    statement_take(engine, batch, &seen);
}

bool statement_take_said(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct message_type *message = statement_type(engine, seen->item->type);
    if (!message || !message->over_link) return false;
    message->take(engine, batch, seen);
    return true;
}

/* --- queueing --- */

enum err statement_item(struct engine *engine, struct buf *out, const struct statement *statement) {
    struct item item;
    char id[ITEM_TYPE_BYTES_MAX + 2 + UUID_CHARS + 1], text[UUID_CHARS + 1];
    uint8_t uuid[UUID_BYTES];
    random_bytes(&engine->random, uuid, sizeof uuid);
    uuid[6] = (uint8_t)(0x40 | (uuid[6] & 0x0f)), uuid[8] = (uint8_t)(0x80 | (uuid[8] & 0x3f)); /* RFC 4122 4.4: a random one */
    uuid_text(text, statement->uuid ? statement->uuid : uuid);
    snprintf(id, sizeof id, "%s--%s", statement->type, text);
    item = (struct item){
        .type = bytes_of_text(statement->type), .id = bytes_of_text(id), .tlp = statement->tlp, .text = statement->text};
    item.valid_until_ms = statement->valid_until_ms;
    item.modified_ms = statement->modified_ms;
    item.marks = statement->marks;
    return item_encode(out, &item);
}

/* The head of a record. It is followed by the statement's cause, and then its item. */
struct statement_record {
    /* Version 1 stores no cause. Version 2 stores a cause without legal bases and cases. Version 4 is like 3, for a statement
       that must not enter the log. */
    enum { CAUSE_UNTOLD = 1, GROUNDS_UNTOLD = 2, ALL_TOLD = 3, ONLY_LINK = 4 } version;
    enum tlp tlp;
    enum carriage carriage;
    uint8_t needs; /* strength; earlier releases wrote 0 */
    uint64_t created_ms;
    struct bytes readers; /* agency ids */
};
LAYOUT_OF(statement_record, statement_record, U8(version, CAUSE_UNTOLD, ONLY_LINK), U8(tlp),
          U8(carriage, CARRIAGE_RELAY, CARRIAGE_DIRECT), U8(needs, 0, STRENGTH_ALL), U64(created_ms),
          IDS16(readers, AGENCY_ID_BYTES));

/* An object that a statement carries needs a pre-shared key where the policy file requires one. */
static uint8_t strength_needed(const struct engine *engine, const struct statement *statement) {
    unsigned needs = statement->needs;
    for (size_t i = 0; statement->cause && i < statement->agency_count; i++)
        if (sealing_needs_key(engine, statement->agencies + i * AGENCY_ID_BYTES)) needs |= STRENGTH_PRESHARED;
    return (uint8_t)needs;
}

static void record_write(struct engine *engine, struct buf *out, const struct statement *statement) {
    const struct bytes readers = bytes_of(statement->agencies, statement->agency_count * AGENCY_ID_BYTES);
    const struct statement_record record = {
        statement->only_link ? ONLY_LINK : ALL_TOLD, statement->tlp,         statement->carriage,
        strength_needed(engine, statement),          engine_wall_ms(engine), readers};
    (void)schema_write(out, statement_record_schema(), &record);
    ledger_basis_write(out, statement->cause);
    if (statement_item(engine, out, statement) != OK) out->failed = true;
}

static bool sound(const struct statement *statement) {
    return statement_is(bytes_of_text(statement->type)) && strlen(statement->type) <= ITEM_TYPE_BYTES_MAX &&
           statement->text.size > 0 && statement->text.size <= STATEMENT_TEXT_BYTES_MAX &&
           statement->agency_count <= STATEMENT_AGENCIES_MAX && statement->tlp >= TLP_CLEAR && statement->tlp <= TLP_RED &&
           (statement->carriage == CARRIAGE_RELAY || statement->carriage == CARRIAGE_DIRECT);
}

enum err statement_again_publish(struct engine *engine, struct store_batch *batch, struct bytes record) {
    struct statements *waiting = statements_of(engine);
    if (record.size > 0 && record.data[0] == ONLY_LINK) return OK;
    if (waiting->next - waiting->first >= STATEMENT_WAITING_MAX || waiting->bytes >= STATEMENT_BYTES_MAX) return ERR_FULL;
    rows_put(batch, ROW_KEY(ROW_STATEMENT, waiting->next++), record);
    waiting->bytes += record.size;
    return OK;
}

/* Writes the record, and reads it back as its readers will, because reading also checks the values in lists. */
static enum err text_write(struct buf *out, const struct statement *statement) {
    static alignas(max_align_t) uint8_t again[RECORD_BYTES_MAX];
    assert(statement->schema->bytes <= sizeof again);
    enum err err = schema_write(out, statement->schema, statement->record);
    return err != OK ? err : schema_read(again, statement->schema, bytes_of_buf(out)) == OK ? OK : ERR_RANGE;
}

enum err statement_publish(struct engine *engine, struct store_batch *batch, const struct statement *said) {
    struct statement whole = *said, *statement = &whole;
    struct store_batch *own = NULL;
    struct buf text = {0}, value = {0};
    enum err err = said->schema ? text_write(&text, said) : OK;
    if (said->schema) whole.text = bytes_of_buf(&text);
    if (err == OK && !sound(statement)) err = ERR_RANGE;
    if (err == OK) err = engine->modules->statement_goes(engine, statement);
    if (err == OK) record_write(engine, &value, statement);
    if (err == OK) err = buf_result(&value);
    if (err == OK && !batch) batch = own = store_batch_new(engine->store);
    if (err == OK && (!statement->over_link || !say_keep(engine, batch, statement, bytes_of_buf(&value), &err)))
        err = statement->only_link ? ERR_VERSION : statement_again_publish(engine, batch, bytes_of_buf(&value));
    if (own && err == OK)
        store_commit(engine->store, own, 0);
    else if (own)
        store_batch_free(own);
    buf_free(&text), buf_free(&value);
    return err;
}

static bool record_count(void *context, const struct stored_row *row) {
    struct statements *waiting = context;
    uint64_t number = row->numbers[0];
    if (waiting->first == waiting->next) waiting->first = number;
    waiting->next = number + 1;
    waiting->bytes += row->value.size;
    return true;
}

enum err statement_load(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    waiting->first = waiting->next = 1;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_STATEMENT), record_count, waiting);
    waiting->at = waiting->first;
    return err;
}

void statement_free(struct engine *engine) {
    publisher_drop(engine, &statements_of(engine)->publication);
    buf_free(&statements_of(engine)->record);
    buf_free(&statements_of(engine)->readers);
}

/* --- publishing --- */

struct record {
    struct statement_record head;
    struct ledger_basis cause;
    struct bytes item;
};

static bool record_read(struct record *out, struct bytes bytes) {
    struct pack_reader reader = pack_reader_of(bytes);
    if (!schema_next(&out->head, statement_record_schema(), &reader)) return false;
    out->cause = (struct ledger_basis){0};
    if (out->head.version > CAUSE_UNTOLD) ledger_basis_read(&out->cause, &reader.cursor, out->head.version > GROUNDS_UNTOLD);
    out->item = bytes_of(reader.cursor.at, reader.cursor.left);
    return !reader.cursor.failed;
}

/* False: it is damaged or too old. */
static bool record_sendable(const struct engine *engine, struct record *out, struct bytes bytes) {
    return record_read(out, bytes) && out->head.created_ms + ABSENCE_MS_MAX >= engine_wall_ms(engine);
}

bool statement_record_item(struct engine *engine, struct bytes bytes, struct bytes *item, unsigned *needs) {
    struct record record;
    if (!record_sendable(engine, &record, bytes)) return false;
    struct item decoded;
    if (record.head.version == ONLY_LINK && item_decode(&decoded, record.item) == OK && decoded.valid_until_ms != 0 &&
        decoded.valid_until_ms < engine_wall_ms(engine))
        return false;
    *item = record.item;
    *needs = record.head.needs;
    return true;
}

uint64_t statement_record_ms(struct bytes bytes) {
    struct record record;
    return record_read(&record, bytes) ? record.head.created_ms : 0;
}

enum err statement_queued(const struct engine *engine, uint64_t number, struct buf *record, struct item *out) {
    struct record queued;
    buf_clear(record);
    const enum err err = rows_need(engine->store, ROW_KEY(ROW_STATEMENT, number), record);
    if (err != OK) return err;
    return record_sendable(engine, &queued, bytes_of_buf(record)) && item_decode(out, queued.item) == OK ? OK : ERR_NOT_FOUND;
}

/* Resolves the audience. ERR_NOT_FOUND: none of the named agencies is pinned any more. ERR_NO_PREKEY: one of them cannot be sealed
   to now. */
static enum err audience_resolve(struct engine *engine, struct audience *audience, struct bytes readers) {
    size_t found = 0;
    uint64_t now_ms = engine_wall_ms(engine);
    if (audience_add(audience, engine->gossip, 0, now_ms) != OK) return ERR_NO_PREKEY;
    for (size_t at = 0; at < readers.size; at += AGENCY_ID_BYTES) {
        size_t index;
        if (!engine_agency_index(engine, readers.data + at, &index) || index == 0) continue;
        if (audience_add(audience, engine->gossip, index, now_ms) != OK) return ERR_NO_PREKEY;
        found++;
    }
    audience_seal(audience);
    return found > 0 || readers.size == 0 ? OK : ERR_NOT_FOUND;
}

/* ERR_DENIED: an epoch for this audience would be too weak now. ERR_BUSY. */
static enum err strength_check(struct engine *engine, struct audience *audience, unsigned needs) {
    if (needs == STRENGTH_X25519) return OK;
    enum err err = publisher_slots(engine, audience, PAIRS_IN_PAYLOAD);
    return err != OK || strength_covers(audience->strength, needs) ? err : ERR_DENIED;
}

static void number_taken(struct statements *waiting) { waiting->taken[waiting->taken_count++] = waiting->at++; }

static bool discloses(const struct record *record) { return record->cause.rules[0][0] != '\0'; }

/* Leaves out the readers that may no longer have the record. ERR_DENIED: none is left. ERR_BUSY: it waits. */
static enum err readers_judge(struct engine *engine, struct record *record) {
    static uint8_t kept[STATEMENT_AGENCIES_MAX * AGENCY_ID_BYTES]; /* one thread */
    const struct bytes readers = record->head.readers;
    struct item item;
    size_t size = 0;
    if (readers.size == 0) return OK;
    if (item_decode(&item, record->item) != OK) return ERR_DENIED;
    const struct ledger_basis queued = record->cause;
    memset(record->cause.rules, 0, sizeof queued.rules);
    memset(record->cause.clauses, 0, sizeof queued.clauses);
    for (const uint8_t *id = readers.data; id < readers.data + readers.size && size < sizeof kept; id += AGENCY_ID_BYTES) {
        const enum err err = engine->modules->judge(engine, &item, id, &queued, &record->cause);
        if (err == ERR_BUSY) return err;
        if (err != OK) continue;
        memcpy(kept + size, id, AGENCY_ID_BYTES);
        size += AGENCY_ID_BYTES;
    }
    record->head.readers = bytes_of(kept, size);
    return size > 0 ? OK : ERR_DENIED;
}

/* A restored node first asks its siblings, and proves that it has the agency's secret, without which they may not answer. It sends
   other statements when it has caught up, and objects when it is briefed. */
static bool is_held_back(const struct engine *engine, const struct record *record) {
    struct item item;
    if (!engine->replaying)
        return (engine->unbriefed || statements_of(engine)->at < statements_of(engine)->held_end) && discloses(record);
    if (item_decode(&item, record->item) != OK) return true;
    return !bytes_equal_text(item.type, COMMON_ASK_TYPE) && !bytes_equal_text(item.type, PRESHARED_OWN_TYPE);
}

/* Puts the record at `at` into the current block, or opens a block for it. False: try later. */
static bool record_put(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    struct record record;
    if (!record_sendable(engine, &record, bytes_of_buf(&waiting->record))) {
        number_taken(waiting);
        return true;
    }
    const enum err judged = is_held_back(engine, &record) ? ERR_BUSY : readers_judge(engine, &record);
    if (judged == ERR_BUSY) {
        waiting->at++;
        waiting->passed = true;
        return true;
    }
    if (judged != OK) {
        number_taken(waiting);
        return true;
    }
    if (!waiting->open) {
        enum err err = audience_resolve(engine, &waiting->publication.audience, record.head.readers);
        if (err == OK) err = strength_check(engine, &waiting->publication.audience, record.head.needs);
        if (err != OK) {
            audience_free(&waiting->publication.audience);
            waiting->publication.audience = (struct audience){0};
            if (err == ERR_BUSY) return false;
            if (err == ERR_NOT_FOUND)
                number_taken(waiting);
            else
                waiting->at++, waiting->passed = true;
            return true;
        }
        buf_clear(&waiting->readers);
        buf_put(&waiting->readers, record.head.readers);
        waiting->carriage = record.head.carriage;
        waiting->publication.needs = record.head.needs;
        waiting->publication.returns = publisher_of(engine)->returns;
        waiting->open = true;
    } else if (record.head.carriage != waiting->carriage || record.head.needs != waiting->publication.needs ||
               !bytes_equal(record.head.readers, bytes_of_buf(&waiting->readers))) {
        return false;
    }
    if (publisher_statement(engine, &waiting->publication, record.item, record.head.carriage, &record.cause) != OK) return false;
    number_taken(waiting);
    return true;
}

/* Reads the record at `at`; false when there is none, or none yet. */
static bool record_next(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    for (unsigned looks = 0; waiting->at < waiting->next && looks < LOOKS_MAX; looks++) {
        buf_clear(&waiting->record);
        bool found;
        const enum err err = rows_get_settled(engine->store, ROW_KEY(ROW_STATEMENT, waiting->at), &waiting->record, &found);
        if (found) return true;
        if (err == ERR_BUSY) return false; /* still being written to disk */
        if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "a queued statement cannot be read: %s", err_text(err));
        if (waiting->at == waiting->first) waiting->first++;
        waiting->at++;
    }
    return false;
}

static void taken_forget(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < waiting->taken_count; i++) {
        rows_erase(batch,
                   ROW_KEY(ROW_STATEMENT,
                           waiting->taken[i])); /* a share contains an object, which must leave all files when it is erased */
        if (waiting->taken[i] == waiting->first) waiting->first++;
    }
    store_commit(engine->store, batch, 0);
    waiting->taken_count = 0;
    publisher_drop(engine, &waiting->publication);
    waiting->open = false;
}

/* Gives up the current block. Its statements are still queued. */
static void block_drop(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    publisher_drop(engine, &waiting->publication);
    waiting->at = waiting->first;
    waiting->taken_count = 0;
    waiting->open = false;
}

/* Only one block is in progress at a time. Statements that are queued meanwhile go into the next block together. */
void statement_drain(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    const char *why;
    if (waiting->first == waiting->next) waiting->bytes = 0;
    if (waiting->at == waiting->next && waiting->taken_count == 0) {
        if (!waiting->passed || engine_monotonic_ms(engine) < waiting->again_ms) return;
        waiting->passed = false, waiting->at = waiting->first, waiting->again_ms = engine_monotonic_ms(engine) + AGAIN_MS;
    }
    if (!publisher_signs(engine, &why)) return;
    if (waiting->taken_count == 0 || waiting->publication.last_seq == 0)
        while (waiting->taken_count < STATEMENT_BATCH_MAX && record_next(engine) && record_put(engine)) {
        }
    if (waiting->taken_count == 0) return;
    enum err err = publisher_flush(engine, &waiting->publication);
    if (err != OK && err != ERR_BUSY) block_drop(engine); /* its audience may be another at the next try */
    if (err != OK) return;
    if (waiting->publication.last_seq > publisher_of(engine)->durable) return;
    taken_forget(engine);
}

void statement_again(struct engine *engine) {
    struct statements *waiting = statements_of(engine);
    waiting->again_ms = 0;
    if (waiting->open ? waiting->publication.last_seq == 0 : waiting->passed) block_drop(engine);
}

/* --- taking back --- */

struct taking_back {
    struct store_batch *batch;
    statement_takes_back *takes;
    void *context;
    uint64_t dropped;
    uint64_t held_end; /* only the held ones; 0: all */
};

static bool record_take_back(void *context, const struct stored_row *row) {
    struct taking_back *taking = context;
    struct record record;
    struct item item;
    if (taking->held_end != 0 && row->numbers[0] >= taking->held_end) return false;
    if (!record_read(&record, row->value) || (taking->held_end != 0 && !discloses(&record))) return true;
    if (item_decode(&item, record.item) != OK || !taking->takes(taking->context, &item) || !taking->batch) return true;
    rows_erase(taking->batch, row->key);
    taking->dropped++;
    return true;
}

enum err statement_take_back(struct engine *engine, struct store_batch *batch, statement_takes_back *takes, void *context,
                             uint64_t *dropped) {
    struct taking_back taking = {batch, takes, context, 0, 0};
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_STATEMENT), record_take_back, &taking);
    if (taking.dropped > 0) statement_again(engine);
    *dropped += taking.dropped;
    return err;
}

void statement_hold(struct engine *engine, uint64_t end) {
    struct statements *waiting = statements_of(engine);
    waiting->held_end = end;
    if (waiting->next < end && waiting->first == waiting->next) waiting->at = waiting->first = end;
    if (waiting->next < end) waiting->next = end;
    statement_again(engine);
}

enum err statement_held_each(struct engine *engine, struct store_batch *batch, statement_takes_back *takes, void *context) {
    struct taking_back taking = {batch, takes, context, 0, statements_of(engine)->held_end};
    return taking.held_end != 0 ? rows_each(engine->store, ROW_RANGE(ROW_STATEMENT), record_take_back, &taking) : OK;
}
