#include "node/engine/objects/ends.h"

#include "crypto/hash.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/list_rows.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/restated.h"
#include "node/store/keys.h"
#include "node/engine/memory/memory.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CAPACITY_MIN 64
#define MARK_BYTES   8
#define NO_MEMORY    "out of memory for the ends of objects"

LAYOUT(end, U8(kind, END_RECALLED, END_LEFT), U64(modified_ms), U64(written_ms), U64(at_ms), U64(said));

/* --- the table --- */

static size_t place_first(const struct end_table *table, const uint8_t *hash) { return get_be64(hash) & (table->capacity - 1); }

static size_t place_next(const struct end_table *table, size_t at) { return (at + 1) & (table->capacity - 1); }

static struct end_row *place_free(const struct end_table *table, const uint8_t *hash) {
    size_t at = place_first(table, hash);
    while (table->rows[at].used) at = place_next(table, at);
    return &table->rows[at];
}

static void row_name(const struct engine *engine, char out[static STORE_META_KEY_BYTES_MAX + 1], const uint8_t *hash,
                     const struct end *end) {
    char hex[2 * END_HASH_BYTES + 1];
    struct buf value = {0};
    end_write(&value, end);
    hex_encode(hex, bytes_of(hash, END_HASH_BYTES));
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_END "%s/%016" PRIx64, hex, store_id_mark(engine->store, bytes_of_buf(&value)));
    buf_free(&value);
}

/* The time at which the end is forgotten; 0: never. */
static uint64_t until_of(const struct end *end) { return end->kind == END_LEFT ? end->at_ms + END_LEFT_KEPT_MS : 0; }

/* Makes room. With a batch, the ends whose time is over are dropped, and their rows deleted. */
static bool table_grow(struct engine *engine, struct store_batch *batch) {
    struct end_table *table = end_table_of(engine);
    struct end_row *const before = table->rows;
    const size_t slots = table->capacity;
    const uint64_t now_ms = batch ? engine_wall_ms(engine) : 0;
    char name[STORE_META_KEY_BYTES_MAX + 1];
    size_t count = 0, capacity = CAPACITY_MIN;
    for (size_t i = 0; i < slots; i++) {
        if (until_of(&before[i].end) != 0 && until_of(&before[i].end) < now_ms) {
            row_name(engine, name, before[i].hash, &before[i].end);
            store_batch_meta_delete(batch, name);
            before[i].end.kind = 0;
        }
        count += before[i].end.kind != 0;
    }
    while (capacity < 3 * count) capacity *= 2;
    struct end_row *rows = calloc(capacity, sizeof *rows);
    if (!rows) return false;
    table->rows = rows;
    table->capacity = capacity;
    table->count = count;
    for (size_t i = 0; i < slots; i++)
        if (before[i].end.kind != 0) *place_free(table, before[i].hash) = before[i];
    free(before);
    return true;
}

/* False: a known end includes it. The rows of those that it includes are deleted with `batch`, which may be null. */
static bool table_put(struct engine *engine, struct store_batch *batch, const uint8_t *hash, const struct end *end) {
    struct end_table *table = end_table_of(engine);
    struct end_row *place = NULL;
    char name[STORE_META_KEY_BYTES_MAX + 1];
    if (2 * (table->count + 1) > table->capacity && !table_grow(engine, batch)) {
        engine_fail(engine, NO_MEMORY);
        return false;
    }
    for (size_t at = place_first(table, hash); table->rows[at].used; at = place_next(table, at)) {
        struct end_row *row = &table->rows[at];
        if (memcmp(row->hash, hash, END_HASH_BYTES) != 0) continue;
        if (standing_includes(&row->end, end)) return false;
        if (standing_includes(end, &row->end)) {
            row_name(engine, name, hash, &row->end);
            if (batch) store_batch_meta_delete(batch, name);
            row->end.kind = 0;
        }
        if (row->end.kind == 0) place = row;
    }
    table->count += !place;
    if (!place) place = place_free(table, hash);
    *place = (struct end_row){.end = *end, .used = true};
    memcpy(place->hash, hash, END_HASH_BYTES);
    table->changes++;
    return true;
}

/* Appends the ends under this hash to the `count` that were found before, and returns their new number. */
static size_t table_find(struct engine *engine, const uint8_t *hash, size_t count) {
    struct end_table *table = end_table_of(engine);
    for (size_t at = place_first(table, hash); table->rows[at].used; at = place_next(table, at)) {
        const struct end_row *row = &table->rows[at];
        if (row->end.kind == 0 || memcmp(row->hash, hash, END_HASH_BYTES) != 0) continue;
        struct end *grown = array_room(table->found, count, &table->found_capacity, sizeof *grown);
        if (!grown) {
            engine_fail(engine, NO_MEMORY);
            break;
        }
        table->found = grown;
        table->found[count++] = row->end;
    }
    return count;
}

/* --- keys and hashes --- */

/* The key of a fact: `front`, and a hash of its value. */
static void fact_put(struct engine *engine, struct store_batch *batch, struct memory_fact fact, struct bytes front) {
    uint8_t key[END_HASH_BYTES + HASH_BYTES];
    if (front.size > 0) memcpy(key, front.data, front.size);
    hash_of(key + front.size, "comity-end", fact.value, bytes_of(NULL, 0));
    fact.key = bytes_of(key, front.size + MARK_BYTES);
    const enum err err = memory_put(engine, batch, &fact);
    if (err != OK) engine_fail(engine, "the end of an object cannot be stored: %s", err_text(err));
}

static bool key_put(struct end_table *table, const uint8_t *key) {
    for (size_t i = 0; i < table->key_count; i++)
        if (memcmp(table->keys[i], key, END_KEY_BYTES) == 0) return false;
    if (table->key_count == END_KEYS_MAX) return false;
    memcpy(table->keys[table->key_count++], key, END_KEY_BYTES);
    return true;
}

size_t ends_key(struct engine *engine, struct store_batch *batch) {
    struct end_table *table = end_table_of(engine);
    uint8_t key[END_KEY_BYTES];
    if (table->key_count > 0) return 0;
    random_bytes(&engine->random, key, sizeof key);
    key_put(table, key);
    fact_put(engine, batch, (struct memory_fact){.kind = MEMORY_END_KEY, .value = bytes_of(key, sizeof key)}, bytes_of(NULL, 0));
    return 0;
}

void ends_hash(const struct engine *engine, size_t key, struct object_name name, uint8_t out[static END_HASH_BYTES]) {
    uint8_t text[AGENCY_ID_BYTES + ITEM_ID_BYTES_MAX];
    const size_t size = name.id.size < ITEM_ID_BYTES_MAX ? name.id.size : ITEM_ID_BYTES_MAX;
    assert(key < end_table_of(engine)->key_count);
    memcpy(text, name.author, AGENCY_ID_BYTES);
    if (size > 0) memcpy(text + AGENCY_ID_BYTES, name.id.data, size);
    crypto_shorthash_siphashx24(out, text, AGENCY_ID_BYTES + size, end_table_of(engine)->keys[key]);
}

static void old_hash(uint8_t out[static END_HASH_BYTES], uint64_t id_mark) {
    memset(out, 0, END_HASH_BYTES);
    put_be64(out, id_mark);
}

/* Hashes the item's text without its times. */
static void content_hash(struct engine *engine, uint8_t out[static HASH_BYTES], const struct item *item) {
    struct buf plain = {0};
    restated_plain(&plain, item->text);
    if (plain.failed) engine_fail(engine, NO_MEMORY);
    hash_of(out, "comity-returning", bytes_of_buf(&plain), bytes_of(NULL, 0));
    buf_free(&plain);
}

static uint64_t said_under(const struct engine *engine, size_t key, const uint8_t content[static HASH_BYTES]) {
    uint8_t said[crypto_shorthash_BYTES];
    crypto_shorthash(said, content, HASH_BYTES, end_table_of(engine)->keys[key]);
    return get_be64(said);
}

uint64_t ends_said(struct engine *engine, struct store_batch *batch, const struct item *item) {
    uint8_t content[HASH_BYTES];
    content_hash(engine, content, item);
    return said_under(engine, ends_key(engine, batch), content);
}

/* --- asking --- */

struct ends ends_of(struct engine *engine, struct object_name name) {
    const struct end_table *table = end_table_of(engine);
    uint8_t hash[END_HASH_BYTES];
    size_t count = 0;
    if (table->count == 0) return (struct ends){0};
    for (size_t key = 0; key < table->key_count; key++) {
        ends_hash(engine, key, name, hash);
        count = table_find(engine, hash, count);
    }
    if (table->old && memcmp(name.author, engine->agency_id, AGENCY_ID_BYTES) == 0) {
        old_hash(hash, store_id_mark(engine->store, name.id));
        count = table_find(engine, hash, count);
    }
    return (struct ends){table->found, count};
}

static bool says_the_same(struct engine *engine, const struct end *end, const struct item *item) {
    uint8_t content[HASH_BYTES];
    content_hash(engine, content, item);
    for (size_t key = 0; key < end_table_of(engine)->key_count; key++)
        if (said_under(engine, key, content) == end->said) return true;
    return store_id_mark(engine->store, bytes_of(content, sizeof content)) == end->said;
}

bool ends_bar_content(struct engine *engine, struct object_name name, const struct item *item, bool generated) {
    const struct ends ends = ends_of(engine, name);
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->said != 0 && standing_in_force(ends, end) && (generated || says_the_same(engine, end, item))) return true;
    return false;
}

bool ends_bar(struct engine *engine, const struct item *item, bool generated) {
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    const struct object_name name = {author, item->id};
    const struct ends ends = ends_of(engine, name);
    const struct version version = {.modified_ms = item->modified_ms, .written_ms = END_ALL};
    return ends.count > 0 && (standing_removal(ends, &version, true) || ends_bar_content(engine, name, item, generated));
}

/* --- adding --- */

static bool row_keep(struct engine *engine, struct store_batch *batch, const uint8_t *hash, const struct end *end) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    if (!table_put(engine, batch, hash, end)) return false;
    if (end_write(&value, end) != OK) engine_fail(engine, NO_MEMORY);
    row_name(engine, key, hash, end);
    store_batch_meta(batch, key, bytes_of_buf(&value));
    buf_free(&value);
    return true;
}

void ends_add(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end) {
    uint8_t hash[END_HASH_BYTES];
    ends_hash(engine, ends_key(engine, batch), name, hash);
    row_keep(engine, batch, hash, end);
}

static bool erasing_takes_two(const struct engine *engine) {
    return policy_names_has(&engine->policy.two_persons, bytes_of_text("erase"));
}

void ends_share(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct bytes hint) {
    const bool of_one = !author_is_ours(engine, name.author) && !erasing_takes_two(engine);
    uint8_t hash[END_HASH_BYTES];
    struct buf value = {0};
    ends_hash(engine, ends_key(engine, batch), name, hash);
    (of_one ? row_keep : table_put)(engine, batch, hash, end);
    if (end_write(&value, end) != OK) engine_fail(engine, NO_MEMORY);
    const struct memory_fact fact = {
        .kind = of_one ? MEMORY_END_OF_ONE : MEMORY_END, .value = bytes_of_buf(&value), .until_ms = until_of(end), .hint = hint};
    fact_put(engine, batch, fact, bytes_of(hash, sizeof hash));
    buf_free(&value);
}

bool ends_learn(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct end_table *table = end_table_of(engine);
    struct end end;
    if (fact->kind == MEMORY_END_KEY) {
        const bool added = fact->value.size == END_KEY_BYTES && key_put(table, fact->value.data);
        table->changes += added;
        return added && table->count > 0;
    }
    if (fact->key.size < END_HASH_BYTES || !end_read(&end, fact->value)) return false;
    if (fact->kind == MEMORY_END_OF_ONE) return !erasing_takes_two(engine) && row_keep(engine, batch, fact->key.data, &end);
    return table_put(engine, batch, fact->key.data, &end) && end.kind != END_AGAIN;
}

/* A time after all that is known of the object, whatever the clocks of other nodes said. */
static uint64_t after_all(struct engine *engine, struct ends ends) {
    uint64_t at_ms = engine_wall_ms(engine);
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].at_ms > at_ms && ends.list[i].at_ms < END_ALL - 1) at_ms = ends.list[i].at_ms;
    return at_ms + 1;
}

struct end ends_now(struct engine *engine, struct object_name name, enum end_kind kind, uint64_t modified_ms) {
    const bool own = author_is_ours(engine, name.author);
    /* A partner cannot undo an erasure by sending the same version again. */
    const uint64_t at_ms = kind == END_ERASED && !own ? END_ALL : after_all(engine, ends_of(engine, name));
    return (struct end){.kind = kind, .modified_ms = modified_ms, .written_ms = END_ALL, .at_ms = at_ms};
}

void ends_lift(struct engine *engine, struct store_batch *batch, struct object_name name) {
    const uint64_t at_ms = after_all(engine, ends_of(engine, name));
    const struct end again = {.kind = END_AGAIN, .written_ms = engine_wall_ms(engine), .at_ms = at_ms};
    ends_share(engine, batch, name, &again, bytes_of(NULL, 0));
}

void ends_old_put(struct engine *engine, uint64_t id_mark, const struct end *end) {
    uint8_t hash[END_HASH_BYTES];
    old_hash(hash, id_mark);
    end_table_of(engine)->old = true;
    table_put(engine, NULL, hash, end);
}

/* --- start and end --- */

struct loading {
    struct engine *engine;
    enum err err;
};

static bool fact_load(void *context, const struct memory_fact *fact) {
    ends_learn(context, NULL, fact);
    return true;
}

static bool row_load(void *context, const char *key, struct bytes value) {
    struct loading *loading = context;
    const char *hex = key + strlen(META_END);
    uint8_t hash[END_HASH_BYTES];
    struct end end;
    if (strlen(hex) < 2 * sizeof hash || !hex_decode(hash, sizeof hash, bytes_of(hex, 2 * sizeof hash)) || !end_read(&end, value))
        loading->err = ERR_CORRUPT;
    else
        table_put(loading->engine, NULL, hash, &end);
    return loading->err == OK;
}

enum err ends_load(struct engine *engine) {
    struct loading loading = {engine, OK};
    enum err err = memory_each(engine, MEMORY_END_KEY, bytes_of(NULL, 0), fact_load, engine);
    if (err == OK) err = memory_each(engine, MEMORY_END, bytes_of(NULL, 0), fact_load, engine);
    if (err == OK) err = store_meta_each(engine->store, META_END, row_load, &loading);
    if (err == OK) err = loading.err;
    return err == OK ? old_recalls_load(engine) : err;
}

void ends_free(struct engine *engine) {
    struct end_table *table = end_table_of(engine);
    free(table->rows);
    free(table->found);
    sodium_memzero(table, sizeof *table);
}
