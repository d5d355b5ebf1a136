#include "node/engine/base/memory/sent.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define ROW_BYTES       (NODE_ID_BYTES + AGENCY_ID_BYTES) /* of a reader in an audience */
#define PART_BYTES      (32ul * ROW_BYTES)
#define HEIR_SETTLED_MS DAY_MS /* by then an heir has got what it was sent */
#define EPOCH_KEY       (NODE_ID_BYTES + 8)

struct sent_epoch {
    struct sent_audience audience;
    uint8_t strength;
};
SCHEMA_FOR(sent_epoch);

struct sent_heir {
    uint8_t lost[NODE_ID_BYTES];
    uint64_t seq;             /* the end of the accepting node's log at that time */
    uint64_t at_ms, since_ms; /* that time, and the one from which the heir was served */
};
SCHEMA_FOR(sent_heir);

SCHEMA(sent_audience, FIXED(hash), UINT(count));
SCHEMA(sent_epoch, RECORD(audience, sent_audience), UINT(strength));
SCHEMA(sent_heir, FIXED(lost), UINT(seq), UINT(at_ms), UINT(since_ms));

static const uint8_t no_agency[AGENCY_ID_BYTES];

static struct bytes epoch_key(uint8_t out[static EPOCH_KEY], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, NODE_ID_BYTES);
    put_be64(out + NODE_ID_BYTES, seq);
    return bytes_of(out, EPOCH_KEY);
}

static struct bytes heir_key(uint8_t out[static MEMORY_KEY_BYTES_MAX], const uint8_t *heir, const uint8_t *by) {
    memcpy(out, heir, NODE_ID_BYTES);
    memcpy(out + NODE_ID_BYTES, by, MEMORY_KEY_BYTES_MAX - NODE_ID_BYTES);
    return bytes_of(out, MEMORY_KEY_BYTES_MAX);
}

/* The first bytes of the node 6, the epoch 6; the reader's first 12 follow. */
static struct bytes witness_prefix(uint8_t out[static MEMORY_KEY_BYTES_MAX], const uint8_t *node_id, uint64_t epoch) {
    put_be64(out + 4, epoch);
    memcpy(out, node_id, 6);
    return bytes_of(out, 12);
}

/* --- making the facts --- */

static enum err audience_put(struct engine *engine, struct store_batch *batch, const struct buf *rows, struct sent_audience *out) {
    uint8_t hash[HASH_BYTES], key[SENT_AUDIENCE_BYTES + 2];
    enum err err = rows->size / ROW_BYTES > UINT16_MAX ? ERR_RANGE : buf_result(rows);
    hash_of(hash, "comity-fact-audience", bytes_of_buf(rows), bytes_of(NULL, 0));
    memcpy(out->hash, hash, SENT_AUDIENCE_BYTES);
    memcpy(key, hash, SENT_AUDIENCE_BYTES);
    out->count = (uint16_t)(rows->size / ROW_BYTES);
    for (size_t at = 0; err == OK && at < rows->size; at += PART_BYTES) {
        const struct memory_fact fact = {.kind = FACT_AUDIENCE,
                                         .key = bytes_of(key, sizeof key),
                                         .value = bytes_of(rows->data + at, MIN(rows->size - at, PART_BYTES))};
        put_be16(key + SENT_AUDIENCE_BYTES, (uint16_t)(at / PART_BYTES));
        err = memory_put(engine, batch, &fact);
    }
    return err;
}

enum err sent_audience_of_all(struct engine *engine, struct store_batch *batch, struct sent_audience *out) {
    SCOPED struct buf rows = {0};
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; k < agency->node_count; k++) {
            if (agency->nodes[k].revoked) continue;
            buf_put_raw(&rows, agency->nodes[k].id, NODE_ID_BYTES);
            buf_put_raw(&rows, agency->id, AGENCY_ID_BYTES);
        }
    }
    return audience_put(engine, batch, &rows, out);
}

struct import {
    struct engine *engine;
    const uint8_t *node_id;
    uint64_t last;
    enum err err;
};

static bool epoch_import(void *context, const struct stored_row *row) {
    struct import *import = context;
    struct engine *engine = import->engine;
    const uint64_t seq = row->numbers[0];
    struct sent_epoch epoch = {.strength = (uint8_t)slots_of_epoch(engine, seq)};
    uint8_t key[EPOCH_KEY];
    SCOPED struct buf rows = {0};
    for (size_t at = 0; at + NODE_ID_BYTES <= row->value.size; at += NODE_ID_BYTES) {
        struct gossip_log_view log;
        buf_put_raw(&rows, row->value.data + at, NODE_ID_BYTES);
        buf_put_raw(&rows, gossip_log_find(engine->gossip, row->value.data + at, &log) ? log.agency_id : no_agency,
                    AGENCY_ID_BYTES);
    }
    import->err = audience_put(engine, NULL, &rows, &epoch.audience);
    if (import->err == OK)
        import->err =
            memory_put_record(engine, NULL, FACT_EPOCH, epoch_key(key, import->node_id, seq), sent_epoch_schema(), &epoch);
    if (import->err == OK) import->last = seq;
    return import->err == OK;
}

/* The publisher stores the readers with each epoch (ROW_AUDIENCE). Makes facts of those after epoch *last. */
static enum err epochs_import(struct engine *engine, const uint8_t *node_id, uint64_t *last) {
    struct import import = {engine, node_id, *last, OK};
    const struct row_key from = ROW_KEY(ROW_AUDIENCE, *last + 1);
    const enum err err = rows_each_from(engine->store, ROW_RANGE(ROW_AUDIENCE), from, epoch_import, &import);
    *last = import.last;
    return err != OK ? err : import.err;
}

static bool last_visit(void *context, const struct memory_fact *fact) {
    if (fact->key.size == EPOCH_KEY) *(uint64_t *)context = get_be64(fact->key.data + NODE_ID_BYTES);
    return true;
}

enum err sent_import(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    uint64_t last = 0;
    enum err err = memory_each(engine, FACT_EPOCH, bytes_of(node_id, NODE_ID_BYTES), last_visit, &last);
    if (err == OK) err = epochs_import(engine, node_id, &last);
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) sent_epochs_of(engine)->last = last;
    return err;
}

void sent_work(struct engine *engine) {
    struct sent_epochs *epochs = sent_epochs_of(engine);
    if (epochs->durable == publisher_of(engine)->durable) return;
    epochs->durable = publisher_of(engine)->durable;
    const enum err err = epochs_import(engine, engine->node_id, &epochs->last);
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "the readers of an epoch cannot be recorded: %s", err_text(err));
}

void sent_witness_note(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t epoch, const struct sent_reader *reader) {
    uint8_t key[MEMORY_KEY_BYTES_MAX] = {0}, row[ROW_BYTES] = {0};
    const struct memory_fact fact = {.kind = FACT_WITNESS, .key = bytes_of(key, sizeof key), .value = bytes_of(row, sizeof row)};
    enum err err = memory_get(engine, FACT_EPOCH, epoch_key(key, node_id, epoch), NULL);
    const size_t prefix = witness_prefix(key, node_id, epoch).size;
    memcpy(key + prefix, reader->node_id, sizeof key - prefix);
    memcpy(row, reader->node_id, NODE_ID_BYTES);
    memcpy(row + NODE_ID_BYTES, reader->agency_id, AGENCY_ID_BYTES);
    if (err == ERR_NOT_FOUND) err = memory_put(engine, batch, &fact);
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "a lost node's reader cannot be recorded: %s", err_text(err));
}

void sent_heir_note(struct engine *engine, struct store_batch *batch, const uint8_t heir[static NODE_ID_BYTES],
                    const uint8_t lost[static NODE_ID_BYTES], uint64_t since_ms) {
    struct gossip_log_view log = {0};
    (void)gossip_log_find(engine->gossip, engine->node_id, &log);
    struct sent_heir row = {.seq = log.head_durable, .at_ms = engine_wall_ms(engine), .since_ms = since_ms};
    uint8_t bytes[MEMORY_KEY_BYTES_MAX];
    const struct bytes key = heir_key(bytes, heir, engine->node_id);
    memcpy(row.lost, lost, NODE_ID_BYTES);
    enum err err = memory_get(engine, FACT_HEIR, key, NULL);
    if (err == ERR_NOT_FOUND) err = memory_put_record(engine, batch, FACT_HEIR, key, sent_heir_schema(), &row);
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "a restored reader cannot be recorded: %s", err_text(err));
}

/* --- reading them --- */

void sent_readers_free(struct sent_readers *readers) {
    free(readers->list);
    *readers = (struct sent_readers){0};
}

static const struct sent_reader *reader_find(const struct sent_readers *readers, const uint8_t *node_id) {
    for (size_t i = 0; i < readers->count; i++)
        if (memcmp(readers->list[i].node_id, node_id, NODE_ID_BYTES) == 0) return &readers->list[i];
    return NULL;
}

enum err sent_reader_add(struct sent_readers *readers, const uint8_t *node_id, const uint8_t *agency_id, bool heir) {
    struct sent_reader reader = {.heir = heir};
    memcpy(reader.node_id, node_id, NODE_ID_BYTES);
    memcpy(reader.agency_id, agency_id, AGENCY_ID_BYTES);
    struct sent_reader *grown = array_room(readers->list, readers->count, &readers->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    readers->list = grown;
    readers->list[readers->count++] = reader;
    return OK;
}

struct reading {
    struct sent_readers *readers;
    enum err err;
};

static bool part_visit(void *context, const struct memory_fact *fact) {
    struct reading *reading = context;
    for (size_t at = 0; reading->err == OK && at + ROW_BYTES <= fact->value.size; at += ROW_BYTES)
        reading->err = sent_reader_add(reading->readers, fact->value.data + at, fact->value.data + at + NODE_ID_BYTES, false);
    return reading->err == OK;
}

static bool heir_visit(void *context, const struct memory_fact *fact) {
    struct reading *reading = context;
    struct sent_heir row;
    if (fact->key.size < NODE_ID_BYTES || !sent_heir_read(&row, fact->value)) return true;
    const struct sent_reader *lost = reader_find(reading->readers, row.lost);
    if (lost && !reader_find(reading->readers, fact->key.data))
        reading->err = sent_reader_add(reading->readers, fact->key.data, lost->agency_id, true);
    return reading->err == OK;
}

/* Reads the readers in the facts of this kind and prefix, and their heirs. `count` is how many must be there, or SIZE_MAX. */
static enum err readers_read(struct engine *engine, uint8_t kind, struct bytes prefix, size_t count, struct sent_readers *out) {
    struct reading reading = {out, OK};
    out->count = 0;
    enum err err = memory_each(engine, kind, prefix, part_visit, &reading);
    if (err == OK && reading.err == OK && count != SIZE_MAX && out->count != count) err = ERR_NOT_FOUND; /* still on its way */
    for (size_t before = 0; err == OK && reading.err == OK && before < out->count;) { /* an heir may have an heir */
        before = out->count;
        err = memory_each(engine, FACT_HEIR, bytes_of(NULL, 0), heir_visit, &reading);
    }
    if (err == OK) err = reading.err;
    if (err != OK) out->count = 0;
    return err;
}

enum err sent_audience_readers(struct engine *engine, const struct sent_audience *audience, struct sent_readers *out) {
    return readers_read(engine, FACT_AUDIENCE, bytes_of(audience->hash, SENT_AUDIENCE_BYTES), audience->count, out);
}

static enum err epoch_of_block(struct engine *engine, const uint8_t *node_id, uint64_t seq, uint64_t *epoch) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    struct block_body body;
    bool verified;
    enum err err = store_entry(engine->store, node_id, seq, &bytes, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&bytes));
    if (err == OK) err = entry.type == ENTRY_BLOCK ? block_body_read(&body, entry.body) : ERR_NOT_FOUND;
    if (err == OK) *epoch = body.epoch_seq;
    return err;
}

enum err sent_readers(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct sent_readers *out) {
    struct sent_epochs *own = memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0 ? sent_epochs_of(engine) : NULL;
    struct sent_epoch epoch = {0};
    SCOPED struct buf value = {0};
    uint8_t key[EPOCH_KEY];
    uint64_t epoch_seq = 0;
    out->count = 0;
    enum err err = epoch_of_block(engine, node_id, seq, &epoch_seq);
    if (err == OK && own && epoch_seq > own->last) err = epochs_import(engine, node_id, &own->last);
    if (err == OK) err = memory_get(engine, FACT_EPOCH, epoch_key(key, node_id, epoch_seq), &value);
    if (err == OK && !sent_epoch_read(&epoch, bytes_of_buf(&value))) err = ERR_CORRUPT;
    if (err == OK) err = sent_audience_readers(engine, &epoch.audience, out);
    if (err == ERR_NOT_FOUND && epoch_seq != 0) {
        const enum err known = readers_read(engine, FACT_WITNESS, witness_prefix(key, node_id, epoch_seq), SIZE_MAX, out);
        if (known != OK) err = known;
    }
    out->strength = epoch.strength;
    return err;
}

bool sent_to_node(const struct sent_readers *readers, const uint8_t node_id[static NODE_ID_BYTES]) {
    return reader_find(readers, node_id) != NULL;
}

enum err sent_reader_ids(struct engine *engine, const uint8_t *node_id, uint64_t seq, struct buf *out) {
    struct sent_readers readers = {0};
    const enum err err = sent_readers(engine, node_id, seq, &readers);
    buf_put_raw(out, node_id, NODE_ID_BYTES);
    for (size_t i = 0; i < readers.count; i++) buf_put_raw(out, readers.list[i].node_id, NODE_ID_BYTES);
    sent_readers_free(&readers);
    return err == OK ? buf_result(out) : err;
}

bool sent_to_agency(const struct engine *engine, const struct sent_readers *readers,
                    const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (const struct sent_reader *reader = readers->list; reader && reader < readers->list + readers->count; reader++) {
        if (memcmp(reader->agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
        if (agency && memcmp(reader->agency_id, no_agency, AGENCY_ID_BYTES) == 0 && agency_node_find(agency, reader->node_id))
            return true;
    }
    return false;
}

enum sent_state sent_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                           const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct sent_readers readers = {0};
    const enum err err = sent_readers(engine, node_id, seq, &readers);
    const bool sent = sent_to_agency(engine, &readers, agency_id);
    sent_readers_free(&readers);
    return sent ? SENT_YES : err != OK ? SENT_UNKNOWN : SENT_NO;
}

static bool since_visit(void *context, const struct memory_fact *fact) {
    uint64_t *since_ms = context;
    struct sent_heir row;
    if (sent_heir_read(&row, fact->value) && *since_ms <= row.at_ms + HEIR_SETTLED_MS) *since_ms = MIN(*since_ms, row.since_ms);
    return true;
}

enum err sent_heir_since(const struct engine *engine, const uint8_t lost[static NODE_ID_BYTES], uint64_t *since_ms) {
    return memory_each(engine, FACT_HEIR, bytes_of(lost, NODE_ID_BYTES), since_visit, since_ms);
}

static bool accepted_visit(void *context, const struct memory_fact *fact) {
    uint64_t *first_ms = context;
    struct sent_heir row;
    *first_ms = sent_heir_read(&row, fact->value) ? MIN(*first_ms, row.at_ms) : 0;
    return true;
}

uint64_t sent_heir_accepted_ms(const struct engine *engine, const uint8_t heir[static NODE_ID_BYTES]) {
    uint64_t first_ms = UINT64_MAX;
    return memory_each(engine, FACT_HEIR, bytes_of(heir, NODE_ID_BYTES), accepted_visit, &first_ms) == OK ? first_ms : 0;
}

bool sent_heir_before(const struct engine *engine, const uint8_t heir[static NODE_ID_BYTES], const uint8_t by[static NODE_ID_BYTES],
                      uint64_t seq) {
    struct sent_heir row;
    SCOPED struct buf value = {0};
    uint8_t key[MEMORY_KEY_BYTES_MAX];
    const enum err err = memory_get(engine, FACT_HEIR, heir_key(key, heir, by), &value);
    return err == OK && sent_heir_read(&row, bytes_of_buf(&value)) ? row.seq < seq : err != ERR_NOT_FOUND;
}
