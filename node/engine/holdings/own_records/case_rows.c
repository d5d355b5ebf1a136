#include "node/engine/holdings/own_records/case_rows.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/own_records/case_holds.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <sodium.h>
#include <stdlib.h>
#include <sys/param.h>

/* A row that is dated further ahead is refused: with the highest time, no later change could replace it. */
#define AHEAD_MS   (366 * DAY_MS)
#define ALL_CASES  0 /* the hash under which the index lists every case */
#define KIND_ABOUT 0 /* a pseudo-kind under which the index lists the rows that belong to the record with a given key */

static const uint8_t NO_KEY[CASE_KEY_BYTES];

static bool case_row_sound(const void *record) {
    const struct case_row *row = record;
    return row->about.size == 0 || (row->about.size == CASE_KEY_BYTES && row->kind > CASE_ROW_ERASURE);
}
SCHEMA_WITH(case_row, 0, case_row_sound, IS(1), FIXED(case_id), UINT(kind, 1, UINT8_MAX), FIXED(key), UINT(changed_ms, 1),
            BIN(about, 0, CASE_KEY_BYTES), BIN(body, 0, CASE_BODY_BYTES_MAX));

/* --- finding rows --- */

static struct case_rows *table_of(const struct engine *engine, uint64_t kind) {
    return kind == CASE_ROW_TAG ? tag_rows_of(engine) : case_rows_of(engine);
}

static struct case_rows *table_at(const struct engine *engine, uint64_t number) {
    return number >= CASE_TAGS_AFTER ? tag_rows_of(engine) : case_rows_of(engine);
}

static uint64_t place_hash(const struct engine *engine, const uint8_t *case_id, uint64_t kind, const uint8_t *key) {
    uint8_t place[CASE_ID_BYTES + CASE_KEY_BYTES + 1] = {(uint8_t)kind};
    memcpy(place + 1, case_id, CASE_ID_BYTES);
    memcpy(place + 1 + CASE_ID_BYTES, key, CASE_KEY_BYTES);
    return store_id_mark(engine->store, bytes_of(place, sizeof place)) | 1;
}

/* The index of the first entry whose number is at least `number`. */
static size_t index_from(const struct case_rows *rows, uint64_t number) {
    return BISECT(i, 0, rows->count, rows->entries[i].number < number);
}

static struct case_entry *entry_at(const struct case_rows *rows, uint64_t number) {
    const size_t index = index_from(rows, number);
    const bool found = index < rows->count && rows->entries[index].number == number && rows->entries[index].encoded;
    return found ? &rows->entries[index] : NULL;
}

static bool of_case(const struct case_row *row, const uint8_t *case_id) {
    return memcmp(row->case_id, case_id, CASE_ID_BYTES) == 0;
}

const struct case_entry *case_entry_find(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], uint64_t kind,
                                         const uint8_t *key) {
    const struct case_rows *rows = table_of(engine, kind);
    if (!key) key = NO_KEY;
    const uint64_t hash = place_hash(engine, case_id, kind, key);
    uint64_t number;
    for (uint32_t at = 0; multimap_next(&rows->index, hash, &at, &number);) {
        const struct case_entry *entry = entry_at(rows, number);
        if (entry && entry->row.kind == kind && of_case(&entry->row, case_id) && memcmp(entry->row.key, key, CASE_KEY_BYTES) == 0)
            return entry;
    }
    return NULL;
}

const struct case_entry *case_entry_at(const struct engine *engine, uint64_t number) {
    return entry_at(table_at(engine, number), number);
}

const struct case_entry *case_entry_after(const struct engine *engine, uint64_t after) {
    const struct case_rows *rows = table_at(engine, after);
    for (size_t i = after < rows->next ? index_from(rows, after + 1) : rows->count; i < rows->count; i++)
        if (rows->entries[i].encoded) return &rows->entries[i];
    return NULL;
}

static bool row_of(const struct case_entry *entry, struct case_row *out) {
    if (!entry || !entry->encoded || entry->row.body.size == 0) return false;
    *out = entry->row;
    return true;
}

bool case_row_find(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], uint64_t kind, const uint8_t *key,
                   struct case_row *out) {
    return row_of(case_entry_find(engine, case_id, kind, key), out);
}

bool case_row_at(const struct engine *engine, uint64_t number, struct case_row *out) {
    return row_of(case_entry_at(engine, number), out);
}

static bool next_of(const struct engine *engine, const uint8_t *case_id, const uint64_t kinds[static 3], uint64_t *after,
                    struct case_row *out) {
    const struct case_rows *rows = table_of(engine, kinds[0]);
    for (size_t i = *after < rows->next ? index_from(rows, *after + 1) : rows->count; i < rows->count; i++) {
        const struct case_entry *entry = &rows->entries[i];
        if (entry->row.kind != kinds[0] && entry->row.kind != kinds[1] && entry->row.kind != kinds[2]) continue;
        if ((case_id && !of_case(&entry->row, case_id)) || !row_of(entry, out)) continue;
        *after = entry->number;
        return true;
    }
    *after = rows->next - 1;
    return false;
}

bool case_row_next(const struct engine *engine, const uint8_t *case_id, uint64_t kind, uint64_t *after, struct case_row *out) {
    return next_of(engine, case_id, (uint64_t[]){kind, kind, kind}, after, out);
}

bool case_row_next_item(const struct engine *engine, const uint8_t *case_id, uint64_t *after, struct case_row *out) {
    const uint64_t kinds[] = {CASE_ROW_RECORD, CASE_ROW_EARLIER, case_id ? CASE_ROW_RECORD : CASE_ROW_CASE};
    if (*after < CASE_TAGS_AFTER && next_of(engine, case_id, kinds, after, out)) return true;
    return !case_id && case_row_next(engine, NULL, CASE_ROW_TAG, after, out);
}

static bool is_about(const struct case_row *row, const struct case_row *record) {
    return of_case(row, record->case_id) && bytes_equal(row->about, bytes_of(record->key, CASE_KEY_BYTES));
}

bool case_row_about(const struct engine *engine, const struct case_row *record, uint32_t *at, struct case_row *out) {
    const uint64_t hash = place_hash(engine, record->case_id, KIND_ABOUT, record->key);
    uint64_t number;
    while (multimap_next(&case_rows_of(engine)->index, hash, at, &number))
        if (case_row_at(engine, number, out) && is_about(out, record)) return true;
    return false;
}

bool case_row_of_cases(const struct engine *engine, uint32_t *at, struct case_row *out) {
    uint64_t number;
    while (multimap_next(&case_rows_of(engine)->index, ALL_CASES, at, &number))
        if (case_row_at(engine, number, out)) return true;
    return false;
}

/* --- the table --- */

static bool entry_index(const struct engine *engine, const struct case_entry *entry) {
    struct multimap *index = &table_at(engine, entry->number)->index;
    const struct case_row *row = &entry->row;
    if (row->kind == CASE_ROW_CASE && !multimap_add(index, ALL_CASES, entry->number)) return false;
    if (row->about.size > 0 && !multimap_add(index, place_hash(engine, row->case_id, KIND_ABOUT, row->about.data), entry->number))
        return false;
    return multimap_add(index, place_hash(engine, row->case_id, row->kind, row->key), entry->number);
}

static enum err entry_add(struct engine *engine, uint64_t number, struct bytes encoded, uint8_t from) {
    struct case_rows *rows = table_at(engine, number);
    uint8_t hash[HASH_BYTES];
    struct case_entry *grown = array_room(rows->entries, rows->count, &rows->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    rows->entries = grown;
    hash_of(hash, "comity-case-row", encoded, bytes_of(NULL, 0));
    struct case_entry entry = {number,   get_be64(hash), malloc(encoded.size + 1), (uint32_t)encoded.size, from,
                               TLP_NONE, {.kind = 0}};
    if (!entry.encoded) return ERR_MEMORY;
    memcpy(entry.encoded, encoded.data, encoded.size);
    rows->next = number + 1;
    enum err err = case_row_read(&entry.row, bytes_of(entry.encoded, entry.size)) ? OK : ERR_CORRUPT;
    if (err == OK && !entry_index(engine, &entry)) err = ERR_MEMORY;
    if (err != OK) {
        free(entry.encoded);
        return err;
    }
    rows->entries[rows->count++] = entry;
    rows->live++;
    rows->bytes += entry.size;
    rows->sums[entry.digest % CASE_SUMS] ^= entry.digest;
    return OK;
}

static struct row_key key_of(uint64_t number) {
    return number >= CASE_TAGS_AFTER ? ROW_KEY(ROW_TAG, number) : ROW_KEY(ROW_CASE_ROW, number);
}

static void entry_drop(struct case_rows *rows, struct store_batch *batch, struct case_entry *entry) {
    rows_drop(batch, key_of(entry->number));
    case_keys_drop(rows, (size_t)(entry - rows->entries));
    rows->scrub = true;
    rows->losses += entry->row.kind <= CASE_ROW_RECORD && entry->row.body.size > 0;
    rows->live--;
    rows->bytes -= entry->size;
    rows->sums[entry->digest % CASE_SUMS] ^= entry->digest;
    sodium_memzero(entry->encoded, entry->size);
    free(entry->encoded);
    entry->encoded = NULL;
}

/* Stores the row in the place of any other with its case, kind and key. */
static enum err row_store(struct engine *engine, struct store_batch *batch, const struct case_row *row, uint8_t from) {
    struct case_rows *rows = table_of(engine, row->kind);
    SCOPED struct buf encoded = {0};
    const struct case_entry *held = case_entry_find(engine, row->case_id, row->kind, row->key);
    const uint64_t number = rows->next, replaced = held ? held->number : 0;
    enum err err = case_row_write(&encoded, row);
    const bool grows = row->body.size > 0 && row->kind != CASE_ROW_ERASURE && (!held || encoded.size > held->size);
    if (err == OK && ((!held && row->kind != CASE_ROW_ERASURE && rows->live >= CASE_ROWS_MAX) ||
                      (grows && rows->bytes + encoded.size > CASE_ROWS_BYTES_MAX)))
        err = ERR_FULL;
    if (err == OK && held && row->kind != CASE_ROW_TAG) case_holds_replaced(engine, batch, held, row);
    const enum tlp label_before = held ? case_row_label(&held->row) : TLP_NONE;
    if (err == OK) err = entry_add(engine, number, bytes_of_buf(&encoded), from);
    if (err == OK) {
        rows_put(batch, key_of(number), bytes_of_buf(&encoded));
        entry_at(rows, number)->label_before = (uint8_t)label_before;
        if (replaced) entry_drop(rows, batch, entry_at(rows, replaced));
        rows->changes++;
    }
    return err;
}

/* --- what one row does to others --- */

static struct case_row removal_of(const struct case_row *row, uint64_t at_ms) {
    struct case_row removal = *row;
    removal.changed_ms = MAX(row->changed_ms + 1, at_ms);
    removal.about = removal.body = bytes_of(NULL, 0);
    return removal;
}

/* Removes the rows that are about a removed record. */
static enum err dependants_remove(struct engine *engine, struct store_batch *batch, const struct case_row *record) {
    const uint64_t hash = place_hash(engine, record->case_id, KIND_ABOUT, record->key);
    SCOPED struct buf numbers = {0};
    struct case_row row;
    uint64_t number;
    for (uint32_t at = 0; multimap_next(&case_rows_of(engine)->index, hash, &at, &number);) buf_put_u64(&numbers, number);
    enum err err = buf_result(&numbers);
    for (size_t at = 0; err == OK && at < numbers.size; at += 8) {
        if (!case_row_at(engine, get_be64(numbers.data + at), &row) || !is_about(&row, record)) continue;
        const struct case_row removal = removal_of(&row, record->changed_ms);
        err = row_store(engine, batch, &removal, 0);
    }
    return err;
}

/* Drops the rows that an erasure covers. If the case was not opened again afterwards, those are all of its rows. */
static void erased_drop(struct engine *engine, struct store_batch *batch, const struct case_row *erasure) {
    struct case_rows *rows = case_rows_of(engine);
    const struct case_entry *file = case_entry_find(engine, erasure->case_id, CASE_ROW_CASE, NULL);
    const uint64_t until_ms = file && file->row.changed_ms > erasure->changed_ms ? erasure->changed_ms : UINT64_MAX;
    /* Holds copy the records first, while they still have their case; the latest first, because a file follows its parts. */
    for (int dropping = 0; dropping <= 1; dropping++)
        for (size_t i = rows->count; i-- > 0;) {
            struct case_entry *entry = &rows->entries[i];
            if (!entry->encoded || entry->row.kind == CASE_ROW_ERASURE || !of_case(&entry->row, erasure->case_id)) continue;
            if (entry->row.changed_ms > until_ms) continue;
            if (dropping)
                entry_drop(rows, batch, entry);
            else
                case_holds_keep(engine, batch, entry, TOMBSTONE_ERASURE);
        }
}

static uint64_t erased_ms(const struct engine *engine, const uint8_t *case_id) {
    const struct case_entry *erasure = case_entry_find(engine, case_id, CASE_ROW_ERASURE, NULL);
    return erasure ? erasure->row.changed_ms : 0;
}

static bool has_case(const struct engine *engine, const struct case_row *row) {
    return row->kind == CASE_ROW_CASE || row->kind == CASE_ROW_ERASURE || row->kind == CASE_ROW_TAG ||
           case_entry_find(engine, row->case_id, CASE_ROW_CASE, NULL);
}

/* Stores a row that replaces any earlier one. If it erases a case or removes a record, the rows that depend on that case or record
   go too. */
static enum err row_take(struct engine *engine, struct store_batch *batch, struct case_row row, uint8_t from) {
    const struct case_entry *record =
        row.about.size > 0 ? case_entry_find(engine, row.case_id, CASE_ROW_RECORD, row.about.data) : NULL;
    if (record && record->row.body.size == 0) {
        row = removal_of(&row, record->row.changed_ms);
        from = 0;
    }
    enum err err = row_store(engine, batch, &row, from);
    if (err == OK && row.kind == CASE_ROW_ERASURE) erased_drop(engine, batch, &row);
    if (err == OK && row.kind == CASE_ROW_RECORD && row.body.size == 0) err = dependants_remove(engine, batch, &row);
    return err;
}

/* --- changes --- */

enum err case_row_put(struct engine *engine, struct store_batch *batch, const struct case_row *row) {
    const struct case_entry *held = case_entry_find(engine, row->case_id, row->kind, row->key);
    const uint64_t before_ms =
        MAX(held ? held->row.changed_ms : 0, row->kind == CASE_ROW_TAG ? row->changed_ms : erased_ms(engine, row->case_id));
    struct case_row dated = *row;
    const enum err err = row->kind == CASE_ROW_RECORD && held && held->row.body.size > 0 ? acting_destroys(engine) : OK;
    if (err != OK) return err;
    dated.changed_ms = MAX(engine_wall_ms(engine), before_ms + 1);
    return has_case(engine, row) ? row_take(engine, batch, dated, 0) : ERR_NOT_FOUND;
}

enum err case_row_amend(struct engine *engine, struct store_batch *batch, const struct case_row *held, struct bytes body) {
    struct case_row row = *held;
    row.changed_ms++;
    row.body = body;
    return row_take(engine, batch, row, 0);
}

enum err case_row_remove(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES],
                         uint64_t kind, const uint8_t key[static CASE_KEY_BYTES]) {
    struct case_row row;
    if (!case_row_find(engine, case_id, kind, key, &row)) return ERR_NOT_FOUND;
    const enum err err = kind == CASE_ROW_RECORD ? acting_destroys(engine) : OK;
    return err == OK ? row_take(engine, batch, removal_of(&row, engine_wall_ms(engine)), 0) : err;
}

enum err case_rows_erase(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES]) {
    const struct case_rows *rows = case_rows_of(engine);
    struct case_row erasure = {.kind = CASE_ROW_ERASURE, .changed_ms = engine_wall_ms(engine)};
    const enum err err = acting_destroys(engine);
    if (err != OK) return err;
    memcpy(erasure.case_id, case_id, CASE_ID_BYTES);
    for (size_t i = 0; i < rows->count; i++)
        if (of_case(&rows->entries[i].row, case_id)) erasure.changed_ms = MAX(erasure.changed_ms, rows->entries[i].row.changed_ms);
    return row_take(engine, batch, erasure, 0);
}

void case_row_forget(struct engine *engine, struct store_batch *batch, uint64_t number) {
    struct case_rows *rows = table_at(engine, number);
    entry_drop(rows, batch, entry_at(rows, number));
    rows->changes++;
}

/* Does `row` replace `held`? The later change wins. With equal times a removal wins, and otherwise the body that sorts later. */
static bool wins(const struct case_row *row, const struct case_row *held) {
    if (row->changed_ms != held->changed_ms) return row->changed_ms > held->changed_ms;
    if (row->body.size == 0 || held->body.size == 0) return held->body.size > 0;
    const int order = bytes_compare(row->body, held->body);
    return order != 0 ? order > 0 : bytes_compare(row->about, held->about) > 0;
}

enum err case_row_merge(struct engine *engine, struct store_batch *batch, const struct case_row *row, uint8_t from) {
    const struct case_entry *held = case_entry_find(engine, row->case_id, row->kind, row->key);
    const bool keyless = row->kind == CASE_ROW_CASE || row->kind == CASE_ROW_ERASURE;
    if (keyless && memcmp(row->key, NO_KEY, CASE_KEY_BYTES) != 0) return ERR_FORMAT;
    if (row->changed_ms > engine_wall_ms(engine) + AHEAD_MS) return ERR_RANGE;
    if ((held && !wins(row, &held->row)) || row->changed_ms <= erased_ms(engine, row->case_id) || !has_case(engine, row)) return OK;
    return row_take(engine, batch, *row, from);
}

/* --- the module --- */

static enum err row_load(void *context, const struct stored_row *row) { return entry_add(context, row->numbers[0], row->value, 0); }

enum err case_rows_load(struct engine *engine) {
    struct case_rows *rows = case_rows_of(engine), *tags = tag_rows_of(engine);
    rows->next = 1;
    tags->next = CASE_TAGS_AFTER + 1;
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_CASE_ROW), row_load, engine);
    if (err == OK) err = rows_load(engine->store, ROW_RANGE(ROW_TAG), row_load, engine);
    /* The last run may have ended after a row was removed but before the store's files were rewritten without it. A removal leaves
       a gap in the row numbers, so any gap causes a rewrite. */
    rows->scrub = rows->live + 1 < rows->next || CASE_TAGS_AFTER + tags->live + 1 < tags->next;
    return err;
}

static void table_free(struct case_rows *rows) {
    for (size_t i = 0; i < rows->count; i++) free(rows->entries[i].encoded);
    free(rows->entries);
    multimap_free(&rows->index);
    case_keys_free(rows);
    *rows = (struct case_rows){0};
}

void case_rows_free(struct engine *engine) {
    table_free(case_rows_of(engine));
    table_free(tag_rows_of(engine));
}

static void compact(struct engine *engine, struct case_rows *rows) {
    size_t kept = 0;
    if (rows->count <= 2 * rows->live + 64) return;
    multimap_free(&rows->index);
    case_keys_free(rows);
    for (size_t i = 0; i < rows->count; i++) {
        if (!rows->entries[i].encoded) continue;
        rows->entries[kept] = rows->entries[i];
        if (!entry_index(engine, &rows->entries[kept++])) engine_fail(engine, "out of memory for own records");
    }
    rows->count = kept;
}

void case_rows_work(struct engine *engine) {
    struct case_rows *rows = case_rows_of(engine), *tags = tag_rows_of(engine);
    compact(engine, rows);
    compact(engine, tags);
    case_keys_work(engine);
    if (!(rows->scrub || tags->scrub) || recalls_of(engine)->writing) return;
    struct store_batch *batch = store_batch_new(engine->store);
    /* The erased range also covers the queue of messages for the agency's other nodes, because a removed row passed through that
       queue too. */
    rows_scrub(batch, ROW_CASE_ROW, ROW_LINK_STATEMENT);
    withdraw_commit(engine, batch);
    rows->scrub = tags->scrub = false;
}
