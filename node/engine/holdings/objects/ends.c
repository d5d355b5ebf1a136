#include "node/engine/holdings/objects/ends.h"

#include "crypto/hash.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/restated.h"
#include "node/store/read_failures.h"
#include "node/engine/base/memory/memory.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SLOT_WAYS      4    /* an object may have any of so many neighbouring slots */
#define SLOT_ENDS_KEPT 2    /* room for more is given back when the slot gets another object */
#define SWEEP_ROWS     2048 /* in one round */
#define MARK_BYTES     8
#define NO_MEMORY      "out of memory for the ends of objects"

LAYOUT_WITH(end, 5, NULL, U8(kind, END_RECALLED, END_UNSEEN), U64(modified_ms), U64(written_ms), U64(at_ms), U64(said),
            U8(spared, TLP_NONE, TLP_RED));

/* --- the filter --- */

enum end_home { HOME_FACT, HOME_ROW, HOME_OLD };

static uint64_t *filter_word(const struct end_table *table, const uint8_t *hash) {
    return &table->filter[get_be64(hash) % END_FILTER_WORDS];
}

/* Three bits of the word, others for each home. An old hash has only its first 8 bytes. */
static uint64_t filter_bits(const uint8_t *hash, enum end_home home) {
    const uint64_t rest = get_be64(hash) / END_FILTER_WORDS >> (6 * home);
    return UINT64_C(1) << (rest & 63) | UINT64_C(1) << (rest >> 14 & 63) | UINT64_C(1) << (rest >> 25 & 63);
}

static bool filter_has(const struct end_table *table, const uint8_t *hash, enum end_home home) {
    const uint64_t bits = filter_bits(hash, home);
    return table->filter && (*filter_word(table, hash) & bits) == bits;
}

static bool table_open(struct engine *engine) {
    struct end_table *table = end_table_of(engine);
    if (!table->slots) table->slots = calloc(END_SLOTS, sizeof *table->slots);
    if (!table->filter && table->slots) table->filter = calloc(END_FILTER_WORDS, sizeof *table->filter);
    if (!table->filter) engine_fail(engine, NO_MEMORY);
    return table->filter != NULL;
}

static void filter_put(struct engine *engine, const uint8_t *hash, enum end_home home) {
    struct end_table *table = end_table_of(engine);
    if (!table_open(engine)) return;
    *filter_word(table, hash) |= filter_bits(hash, home);
    table->count++;
}

/* --- this node's own rows --- */

static struct row_key end_key(const struct engine *engine, const uint8_t *hash, const struct end *end) {
    SCOPED struct buf value = {0};
    (void)end_write(&value, end);
    const uint64_t mark = store_id_mark(engine->store, bytes_of_buf(&value));
    return ROW_KEY(ROW_END, hash, mark);
}

/* The time at which the end is forgotten; 0: never. */
static uint64_t until_of(const struct end *end) { return end->kind == END_LEFT ? end->at_ms + END_LEFT_KEPT_MS : 0; }

/* Rows go the way of facts, so that they can be read at once. A null `value` deletes the row. */
static void row_set(struct engine *engine, struct store_batch *batch, const char *name, const struct bytes *value) {
    if (!unwritten_set(&memory_of(engine)->unwritten, batch, name, value)) engine_fail(engine, NO_MEMORY);
}

static enum err end_rows_each(struct engine *engine, const char *prefix, const char *from, store_visit_meta *visit, void *context) {
    return unwritten_from(&memory_of(engine)->unwritten, engine->store, prefix, from, visit, context);
}

static void until_note(struct end_table *table, const struct end *end) {
    if (until_of(end) != 0 && (table->until_ms == 0 || until_of(end) < table->until_ms)) table->until_ms = until_of(end);
}

/* --- the ends under one hash --- */

static bool list_includes(const struct end_list *list, const struct end *end) {
    for (size_t i = 0; i < list->count; i++)
        if (standing_includes(&list->ends[i], end)) return true;
    return false;
}

static enum err list_append(struct end_list *list, const struct end *end) {
    const bool first = list->capacity == 0; /* most objects have one end */
    struct end *grown = first ? malloc(sizeof *grown) : array_room(list->ends, list->count, &list->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    list->capacity += first;
    list->ends = grown;
    list->ends[list->count++] = *end;
    return OK;
}

static enum err list_put(struct end_list *list, const struct end *end) {
    size_t kept = 0;
    if (list_includes(list, end)) return OK;
    for (size_t i = 0; i < list->count; i++)
        if (!standing_includes(end, &list->ends[i])) list->ends[kept++] = list->ends[i];
    list->count = kept;
    return list_append(list, end);
}

struct reading {
    struct end_list *list;
    const struct memory_fact *but;
    enum err err;
};

static bool fact_take(void *context, const struct memory_fact *fact) {
    struct reading *reading = context;
    struct end end;
    if (reading->but && bytes_equal(reading->but->key, fact->key)) return true;
    if (end_read(&end, fact->value)) reading->err = list_put(reading->list, &end);
    return reading->err == OK;
}

static bool row_take(void *context, const char *key, struct bytes value) {
    struct reading *reading = context;
    struct end end;
    (void)key;
    reading->err = end_read(&end, value) ? list_put(reading->list, &end) : ERR_CORRUPT;
    return reading->err == OK;
}

static enum err list_read(struct engine *engine, struct end_list *list, const uint8_t *hash, const struct memory_fact *but) {
    const struct end_table *table = end_table_of(engine);
    struct reading reading = {list, but, OK};
    struct end old;
    enum err err = OK;
    if (get_be64(hash + 8) == 0 && filter_has(table, hash, HOME_OLD)) {
        err = old_recall_get(engine, get_be64(hash), &old);
        err = err == OK ? list_put(list, &old) : err == ERR_NOT_FOUND ? OK : err;
    }
    if (err == OK && filter_has(table, hash, HOME_FACT))
        err = memory_each(engine, MEMORY_END, bytes_of(hash, END_HASH_BYTES), fact_take, &reading);
    if (err == OK && reading.err == OK && filter_has(table, hash, HOME_ROW)) {
        const struct row_key prefix = ROW_RANGE(ROW_END, hash).prefix;
        err = end_rows_each(engine, prefix.text, prefix.text, row_take, &reading);
    }
    return err != OK ? err : reading.err;
}

/* Gets the slot with the ends under this hash. If they have to be read, the fact `but` is left out; it may be null. */
static enum err slot_get(struct engine *engine, struct end_slot **out, const uint8_t *hash, const struct memory_fact *but) {
    if (!table_open(engine)) return ERR_MEMORY;
    struct end_table *table = end_table_of(engine);
    struct end_slot *ways = &table->slots[get_be64(hash) % (END_SLOTS / SLOT_WAYS) * SLOT_WAYS], *slot = NULL;
    for (*out = ways; *out < ways + SLOT_WAYS; ++*out) {
        if ((*out)->whole && memcmp((*out)->hash, hash, END_HASH_BYTES) == 0) return OK;
        if (!(*out)->whole) slot = *out;
    }
    *out = slot = slot ? slot : &ways[table->misses++ % SLOT_WAYS];
    if (slot->list.capacity > SLOT_ENDS_KEPT) {
        free(slot->list.ends);
        slot->list = (struct end_list){0};
    }
    slot->list.count = 0;
    memcpy(slot->hash, hash, END_HASH_BYTES);
    const enum err err = list_read(engine, &slot->list, hash, but);
    slot->whole = err == OK;
    return err;
}

/* Makes an end known that is being stored at `home`, or is stored there as `fact`. False: a known end includes it. The rows of
   those that it includes are deleted with `batch`, which may be null. If the known ones cannot be read it counts as new, which does
   no harm. */
static bool table_put(struct engine *engine, struct store_batch *batch, const uint8_t *hash, const struct end *end,
                      enum end_home home, const struct memory_fact *fact) {
    struct end_table *table = end_table_of(engine);
    struct end_slot *slot;
    const bool known = slot_get(engine, &slot, hash, fact) == OK, included = known && list_includes(&slot->list, end);
    for (size_t i = 0; known && !included && i < slot->list.count && filter_has(table, hash, HOME_ROW); i++) {
        if (!standing_includes(end, &slot->list.ends[i])) continue;
        row_set(engine, batch, end_key(engine, hash, &slot->list.ends[i]).text, NULL);
    }
    if (known && list_put(&slot->list, end) != OK) slot->whole = false;
    if (!included || home == HOME_FACT) filter_put(engine, hash, home);
    table->changes += !included;
    return !included;
}

/* Appends the ends under this hash to those that were found before. */
static enum err table_find(struct engine *engine, const uint8_t *hash) {
    struct end_table *table = end_table_of(engine);
    struct end_slot *slot;
    if (!filter_has(table, hash, HOME_FACT) && !filter_has(table, hash, HOME_ROW) && !filter_has(table, hash, HOME_OLD)) return OK;
    enum err err = slot_get(engine, &slot, hash, NULL);
    for (size_t i = 0; err == OK && i < slot->list.count; i++) err = list_append(&table->found, &slot->list.ends[i]);
    return err;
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
    SCOPED struct buf plain = {0};
    restated_plain(&plain, item->text);
    if (plain.failed) engine_fail(engine, NO_MEMORY);
    hash_of(out, "comity-returning", bytes_of_buf(&plain), bytes_of(NULL, 0));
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
    struct end_table *table = end_table_of(engine);
    uint8_t hash[END_HASH_BYTES];
    enum err err = OK;
    if (table->count == 0) return (struct ends){0};
    table->found.count = 0;
    for (size_t key = 0; err == OK && key < table->key_count; key++) {
        ends_hash(engine, key, name, hash);
        err = table_find(engine, hash);
    }
    if (err == OK && table->old && memcmp(name.author, engine->agency_id, AGENCY_ID_BYTES) == 0) {
        old_hash(hash, store_id_mark(engine->store, name.id));
        err = table_find(engine, hash);
    }
    table->changes += err != OK;
    return err == OK ? (struct ends){table->found.ends, table->found.count, OK}
                     : (struct ends){.err = store_read_note(engine->store, err)};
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
    return ends.err != OK;
}

bool ends_bar(struct engine *engine, const struct item *item, bool generated) {
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    const struct object_name name = {author, item->id};
    const struct ends ends = ends_of(engine, name);
    const struct version version = {.modified_ms = item->modified_ms, .written_ms = END_ALL};
    if (ends.err != OK) return true;
    return ends.count > 0 && (standing_removal(ends, &version, true) || ends_bar_content(engine, name, item, generated));
}

bool ends_erased(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *item) {
    if (author_is_ours(engine, author)) return false;
    const struct version version = {.modified_ms = item->modified_ms};
    const struct end *end = standing_removal(ends_of(engine, (struct object_name){author, item->id}), &version, false);
    return end && end->kind == END_ERASED;
}

/* --- adding --- */

static bool row_keep(struct engine *engine, struct store_batch *batch, const uint8_t *hash, const struct end *end) {
    SCOPED struct buf value = {0};
    if (!table_put(engine, batch, hash, end, HOME_ROW, NULL)) return false;
    if (end_write(&value, end) != OK) engine_fail(engine, NO_MEMORY);
    const struct bytes row = bytes_of_buf(&value);
    row_set(engine, batch, end_key(engine, hash, end).text, &row);
    until_note(end_table_of(engine), end);
    return true;
}

static void own_tell(struct engine *engine, struct store_batch *batch, struct object_name name) {
    if (end_table_of(engine)->own_ends && memcmp(name.author, engine->agency_id, AGENCY_ID_BYTES) == 0)
        end_table_of(engine)->own_ends(engine, batch, name.id);
}

void ends_add(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end) {
    uint8_t hash[END_HASH_BYTES];
    own_tell(engine, batch, name);
    ends_hash(engine, ends_key(engine, batch), name, hash);
    row_keep(engine, batch, hash, end);
}

static bool erasing_takes_two(const struct engine *engine) {
    return policy_names_has(&engine->policy.two_persons, bytes_of_text("erase"));
}

static void share_until(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                        struct bytes hint, uint64_t until_ms) {
    const bool of_one = !author_is_ours(engine, name.author) && !erasing_takes_two(engine);
    uint8_t hash[END_HASH_BYTES];
    SCOPED struct buf value = {0};
    own_tell(engine, batch, name);
    ends_hash(engine, ends_key(engine, batch), name, hash);
    if (of_one)
        row_keep(engine, batch, hash, end);
    else
        table_put(engine, batch, hash, end, HOME_FACT, NULL);
    if (end_write(&value, end) != OK) engine_fail(engine, NO_MEMORY);
    const struct memory_fact fact = {
        .kind = of_one ? MEMORY_END_OF_ONE : MEMORY_END, .value = bytes_of_buf(&value), .until_ms = until_ms, .hint = hint};
    fact_put(engine, batch, fact, bytes_of(hash, sizeof hash));
}

void ends_share(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct bytes hint) {
    share_until(engine, batch, name, end, hint, until_of(end));
}

void ends_keep(struct engine *engine, struct store_batch *batch, struct object_name name, struct end end) {
    share_until(engine, batch, name, &end, bytes_of(NULL, 0), 0);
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
    return table_put(engine, batch, fact->key.data, &end, HOME_FACT, fact) && end.kind != END_AGAIN;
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
    /* An end that another node makes at this very moment is dated later, and prevails. */
    const uint64_t at_ms = after_all(engine, ends_of(engine, name)) - 1;
    const struct end again = {.kind = END_AGAIN, .written_ms = engine_wall_ms(engine), .at_ms = at_ms};
    ends_share(engine, batch, name, &again, bytes_of(NULL, 0));
}

void ends_old_note(struct engine *engine, uint64_t id_mark) {
    uint8_t hash[END_HASH_BYTES];
    old_hash(hash, id_mark);
    end_table_of(engine)->old = true;
    filter_put(engine, hash, HOME_OLD);
}

/* --- rows whose time is over; facts end by themselves --- */

struct sweep {
    struct engine *engine;
    uint64_t now_ms;
    unsigned left;
};

static bool sweep_visit(void *context, const char *key, struct bytes value) {
    struct sweep *sweep = context;
    struct end_table *table = end_table_of(sweep->engine);
    struct end end;
    if (sweep->left-- == 0) {
        (void)snprintf(table->swept, sizeof table->swept, "%s", key);
        return false;
    }
    if (!end_read(&end, value) || until_of(&end) == 0) return true;
    if (until_of(&end) < sweep->now_ms)
        row_set(sweep->engine, NULL, key, NULL);
    else
        until_note(table, &end);
    return true;
}

static void slots_empty(struct engine *engine) {
    struct end_table *table = end_table_of(engine);
    for (size_t i = 0; table->slots && i < END_SLOTS; i++) table->slots[i].whole = false;
    table->facts_ended = memory_of(engine)->ended;
}

/* A sweep begins a day after the first row's time, so there is at most one a day. */
void ends_work(struct engine *engine) {
    struct end_table *table = end_table_of(engine);
    char from[sizeof table->swept];
    if (table->facts_ended != memory_of(engine)->ended) slots_empty(engine);
    if (table->swept[0] == 0 && table->until_ms == 0) return;
    struct sweep sweep = {engine, clock_earliest_ms(engine), SWEEP_ROWS};
    if (table->swept[0] == 0 && table->until_ms + DAY_MS >= sweep.now_ms) return;
    if (table->swept[0] == 0) table->until_ms = 0;
    memcpy(from, table->swept, sizeof from);
    table->swept[0] = 0;
    if (end_rows_each(engine, ROW_END->prefix, from, sweep_visit, &sweep) != OK) table->until_ms = sweep.now_ms;
    slots_empty(engine);
    engine_wake_at(engine, 0);
}

/* --- start and end --- */

struct loading {
    struct engine *engine;
    enum err err;
};

static bool key_load(void *context, const struct memory_fact *fact) {
    ends_learn(context, NULL, fact);
    return true;
}

static bool fact_load(void *context, const struct memory_fact *fact) {
    if (fact->key.size >= END_HASH_BYTES) filter_put(context, fact->key.data, HOME_FACT);
    return true;
}

static bool row_load(void *context, const char *key, struct bytes value) {
    struct loading *loading = context;
    struct stored_row row;
    struct end end;
    if (!row_key_parse(&row, ROW_END, key) || !end_read(&end, value)) {
        loading->err = ERR_CORRUPT;
        return false;
    }
    filter_put(loading->engine, row.id, HOME_ROW);
    until_note(end_table_of(loading->engine), &end);
    return true;
}

enum err ends_load(struct engine *engine) {
    struct loading loading = {engine, OK};
    enum err err = memory_each(engine, MEMORY_END_KEY, bytes_of(NULL, 0), key_load, engine);
    if (err == OK) err = memory_each(engine, MEMORY_END, bytes_of(NULL, 0), fact_load, engine);
    if (err == OK) err = end_rows_each(engine, ROW_END->prefix, ROW_END->prefix, row_load, &loading);
    if (err == OK) err = loading.err;
    return err == OK ? old_recalls_load(engine) : err;
}

void ends_free(struct engine *engine) {
    struct end_table *table = end_table_of(engine);
    for (size_t i = 0; table->slots && i < END_SLOTS; i++) free(table->slots[i].list.ends);
    free(table->slots);
    free(table->filter);
    free(table->found.ends);
    sodium_memzero(table, sizeof *table);
}
