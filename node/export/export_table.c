#include "node/export/export_table.h"

#include "node/export/export_value.h"
#include "crypto/bisect.h"

#include <assert.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define ORDER_FIRST  1024
#define AUTHORS_MAX  65535
#define RECORD_BYTES 7 /* in front of a value: how far behind the beginning of its block it stands (4), kinds (1), size (2) */
#define AHEAD        8 /* rows that are fetched from memory while others are written */

/* An object: its id and its records stand in `data`. */
struct export_held {
    uint64_t cursor, modified_ms, arrived_ms, valid_until_ms;
    uint64_t from_ms, until_ms; /* in force, of a format that blocks; until_ms 0: for ever */
    uint32_t bytes;             /* of all of it */
    uint16_t author, value_count;
    uint8_t id_bytes, label;  /* label: TLP, and PAP from the fifth bit on */
    uint16_t condition_bytes; /* its conditions of use stand behind its id, */
    uint8_t pair_bytes;       /* and behind them the rest of its pair */
    uint8_t data[];
};

/* --- records --- */

struct record {
    const struct export_held *held;
    struct observable value;
    enum tlsprint print; /* in the byte of the kind, from the fifth bit on */
};

static struct record record_of(const uint8_t *at) {
    uint32_t back;
    uint16_t size;
    memcpy(&back, at, sizeof back);
    memcpy(&size, at + 5, sizeof size);
    return (struct record){(const struct export_held *)(const void *)(at - back),
                           {(enum observable_kind)(at[4] & 0xf), bytes_of(at + RECORD_BYTES, size)},
                           (enum tlsprint)(at[4] >> 4)};
}

static struct bytes id_of(const struct export_held *held) { return bytes_of(held->data, held->id_bytes); }
static struct bytes conditions_of(const struct export_held *held) {
    return bytes_of(held->data + held->id_bytes, held->condition_bytes);
}
static struct bytes pair_of(const struct export_held *held) {
    return bytes_of(held->data + held->id_bytes + held->condition_bytes, held->pair_bytes);
}
static const uint8_t *records_of(const struct export_held *held) { return pair_of(held).data + held->pair_bytes; }

/* The order of export_rows_sort, and where that leaves it to who came first, by cursor. */
static int record_compare(const uint8_t *a, const uint8_t *b) {
    if (a == b) return 0;
    struct record x = record_of(a), y = record_of(b);
    if (x.value.kind != y.value.kind) return x.value.kind < y.value.kind ? -1 : 1;
    int order = bytes_compare(x.value.value, y.value.value);
    if (order == 0) order = bytes_compare(pair_of(x.held), pair_of(y.held));
    if (order != 0) return order;
    if (x.held->arrived_ms != y.held->arrived_ms) return x.held->arrived_ms > y.held->arrived_ms ? -1 : 1;
    order = bytes_compare(id_of(x.held), id_of(y.held));
    if (order != 0 || x.held->cursor == y.held->cursor) return order;
    return x.held->cursor < y.held->cursor ? -1 : 1;
}

static enum tlp tlp_of(const struct export_held *held) { return (enum tlp)(held->label & 0xf); }
static enum pap pap_of(const struct export_held *held) { return (enum pap)(held->label >> 4); }

static bool in_force(const struct export_held *held, uint64_t now_ms) {
    return now_ms >= held->from_ms && (held->until_ms == 0 || now_ms < held->until_ms);
}

/* Is it not in force for ever, since it arrived? */
static bool timed(const struct export_held *held) { return held->until_ms != 0 || held->from_ms > held->arrived_ms; }

/* --- the table --- */

void export_table_init(struct export_table *table, const struct export_options *options,
                       const uint8_t key[static EXPORT_TABLE_KEY_BYTES]) {
    *table = (struct export_table){.options = options};
    memcpy(table->key, key, EXPORT_TABLE_KEY_BYTES);
}

/* Wipes the block, because its content may have been withdrawn. */
static void held_free(struct export_held *held) {
    if (held) sodium_memzero(held, held->bytes);
    free(held);
}

static void tombstones_free(struct export_table *table) {
    for (size_t i = 0; i < table->tombstone_count; i++) held_free(table->gone[i]);
    table->tombstone_count = 0;
}

struct placed {
    uint64_t hash;
    struct export_held *held;
};

void export_table_clear(struct export_table *table) {
    for (struct placed *place = NULL; (place = hashtable_each(&table->places, place));) held_free(place->held);
    hashtable_clear(&table->places);
    tombstones_free(table);
    table->count = table->sorted = table->timed = table->conditioned = 0;
    memset(table->labels, 0, sizeof table->labels);
    table->changed = true;
}

void export_table_free(struct export_table *table) {
    export_table_clear(table);
    hashtable_free(&table->places);
    free(table->order);
    free(table->gone);
    for (size_t i = 0; i < table->author_count; i++) free((void *)(uintptr_t)table->authors[i].data);
    free(table->authors);
    *table = (struct export_table){0};
}

/* --- authors: pages are of one each, so the last one is asked first --- */

/* False: unknown. */
static bool author_find(const struct export_table *table, struct bytes name, size_t *out) {
    *out = table->author_last;
    if (*out < table->author_count && bytes_equal(table->authors[*out], name)) return true;
    for (*out = 0; *out < table->author_count; ++*out)
        if (bytes_equal(table->authors[*out], name)) return true;
    return false;
}

static enum err author_of(struct export_table *table, struct bytes name, size_t *out) {
    bool known = author_find(table, name, out);
    table->author_last = *out;
    if (known) return OK;
    if (table->author_count == AUTHORS_MAX) return ERR_LIMIT;
    struct bytes *grown = realloc(table->authors, (table->author_count + 1) * sizeof *grown);
    if (!grown) return ERR_MEMORY;
    table->authors = grown;
    uint8_t *copy = malloc(name.size + 1);
    if (!copy) return ERR_MEMORY;
    if (name.size > 0) memcpy(copy, name.data, name.size);
    table->authors[table->author_count++] = bytes_of(copy, name.size);
    return OK;
}

/* --- places of objects --- */

static uint64_t place_hash(const struct export_table *table, size_t author, struct bytes id) {
    uint8_t text[2 + UINT8_MAX], hash[crypto_shorthash_BYTES];
    assert(crypto_shorthash_KEYBYTES == EXPORT_TABLE_KEY_BYTES && id.size <= UINT8_MAX);
    put_be16(text, (uint16_t)author);
    memcpy(text + 2, id.data, id.size);
    crypto_shorthash(hash, text, 2 + id.size, table->key);
    return get_be64(hash);
}

static struct placed *place_find(const struct export_table *table, struct bytes author, struct bytes id) {
    size_t number;
    if (table->places.count == 0 || id.size == 0 || id.size > UINT8_MAX || !author_find(table, author, &number)) return NULL;
    const uint64_t hash = place_hash(table, number, id);
    for (struct placed *place = NULL; (place = hashtable_next(&table->places, hash, place));)
        if (place->held->author == number && bytes_equal(id_of(place->held), id)) return place;
    return NULL;
}

/* --- coming and going --- */

/* The removed object's values stay in the sort order until the order is next updated. */
static enum err held_take(struct export_table *table, struct placed *place) {
    struct export_held **grown = array_room(table->gone, table->tombstone_count, &table->tombstone_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    table->gone = grown;
    table->conditioned -= place->held->condition_bytes > 0;
    if (timed(place->held))
        table->timed--;
    else
        table->labels[tlp_of(place->held)][pap_of(place->held)]--;
    table->gone[table->tombstone_count++] = place->held;
    hashtable_remove(&table->places, place);
    table->changed = true;
    return OK;
}

static enum err order_add(struct export_table *table, const uint8_t *record) {
    if (table->count == table->capacity) {
        size_t capacity = table->capacity ? table->capacity + table->capacity / 2 : ORDER_FIRST;
        const uint8_t **grown = realloc(table->order, capacity * sizeof *grown);
        if (!grown) return ERR_MEMORY;
        table->order = grown, table->capacity = capacity;
    }
    table->order[table->count++] = record;
    return OK;
}

static struct bytes value_written(const struct export_table *table, struct observable value,
                                  uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    return table->options->format->blocking ? export_value_sent(value, room).value : value.value;
}

/* Null with *err OK: no value of it fits. */
static struct export_held *held_make(const struct export_table *table, const struct answer *answer, size_t author,
                                     struct bytes conditions, enum err *err) {
    const struct item *item = &answer->item;
    bool fits[ITEM_OBSERVABLES_MAX];
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes pair = export_pair_in(table->options->format, &answer->blockable);
    size_t count = 0, bytes = sizeof(struct export_held) + item->id.size + conditions.size + pair.size;
    for (size_t i = 0; i < item->observable_count; i++) {
        fits[i] = export_value_fits(table->options, answer, i);
        if (fits[i]) count++, bytes += RECORD_BYTES + value_written(table, item->observables[i], room).size;
    }
    *err = OK;
    if (count == 0) return NULL;
    struct export_held *held = malloc(bytes);
    if (!held) *err = ERR_MEMORY;
    if (!held) return NULL;
    *held = (struct export_held){.cursor = answer->cursor,
                                 .modified_ms = item->modified_ms,
                                 .arrived_ms = answer->arrived_ms,
                                 .valid_until_ms = item->valid_until_ms,
                                 .from_ms = table->options->format->blocking ? answer->blockable.from_ms : 0,
                                 .until_ms = table->options->format->blocking ? answer->blockable.until_ms : 0,
                                 .bytes = (uint32_t)bytes,
                                 .author = (uint16_t)author,
                                 .value_count = (uint16_t)count,
                                 .id_bytes = (uint8_t)item->id.size,
                                 .condition_bytes = (uint16_t)conditions.size,
                                 .pair_bytes = (uint8_t)pair.size,
                                 .label = (uint8_t)(answer->tlp | markrefs_label_of(item, answer->tlp).pap << 4)};
    memcpy(held->data, item->id.data, item->id.size);
    uint8_t *at = held->data + item->id.size;
    if (conditions.size > 0) memcpy(at, conditions.data, conditions.size);
    at += conditions.size;
    if (pair.size > 0) memcpy(at, pair.data, pair.size);
    at += pair.size;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct bytes value = value_written(table, item->observables[i], room);
        uint32_t back = (uint32_t)(at - (uint8_t *)held);
        uint16_t size = (uint16_t)value.size;
        if (!fits[i]) continue;
        memcpy(at, &back, sizeof back);
        at[4] = (uint8_t)(item->observables[i].kind | (table->options->format->takes ? answer->blockable.prints[i] << 4 : 0));
        memcpy(at + 5, &size, sizeof size);
        if (size > 0) memcpy(at + RECORD_BYTES, value.data, size);
        at += RECORD_BYTES + size;
    }
    return held;
}

static const uint8_t *record_next(const uint8_t *record) { return record + RECORD_BYTES + record_of(record).value.value.size; }

enum err export_table_put(struct export_table *table, const struct answer *answer, bool apart) {
    const struct item *item = &answer->item;
    size_t author;
    enum err err = item->id.size == 0 || item->id.size > UINT8_MAX ? ERR_RANGE : OK;
    struct placed *place = err == OK && !apart ? place_find(table, answer->author, item->id) : NULL;
    if (place) err = held_take(table, place);
    if (err != OK || !export_object_fits(table->options, answer)) return err;
    err = author_of(table, answer->author, &author);
    if (err == OK && !hashtable_reserve(&table->places, sizeof *place, table->places.count + 1)) err = ERR_MEMORY;
    struct buf conditions = {0};
    if (export_conditions_told(table->options->format)) export_conditions_line(&conditions, item->marks);
    if (err == OK) err = conditions.size <= UINT16_MAX ? buf_result(&conditions) : ERR_RANGE;
    struct export_held *held = err == OK ? held_make(table, answer, author, bytes_of_buf(&conditions), &err) : NULL;
    buf_free(&conditions);
    if (!held) return err;
    table->conditioned += held->condition_bytes > 0;
    place = hashtable_add(&table->places, sizeof *place, place_hash(table, author, item->id));
    place->held = held;
    if (timed(held))
        table->timed++;
    else
        table->labels[tlp_of(held)][pap_of(held)]++;
    if (!timed(held) && held->from_ms > table->from_latest_ms) table->from_latest_ms = held->from_ms;
    table->changed = true;
    const uint8_t *record = records_of(held);
    for (size_t i = 0; err == OK && i < held->value_count; i++, record = record_next(record)) err = order_add(table, record);
    return err;
}

enum err export_table_take(struct export_table *table, struct bytes author, struct bytes id) {
    struct placed *place = place_find(table, author, id);
    return place ? held_take(table, place) : OK;
}

uint64_t export_table_cursor(const struct export_table *table, struct bytes author, struct bytes id) {
    const struct placed *place = place_find(table, author, id);
    return place ? place->held->cursor : 0;
}

/* --- the order --- */

/* The sort key of a new value. The head decides almost every comparison without touching the records (export_rows.c). */
struct place {
    uint64_t high, low;
    const uint8_t *record;
};

static struct place place_make(const uint8_t *at) {
    struct record record = record_of(at);
    uint8_t head[16] = {(uint8_t)record.value.kind};
    struct bytes value = record.value.value;
    if (value.size > 0) memcpy(head + 1, value.data, value.size < sizeof head - 1 ? value.size : sizeof head - 1);
    return (struct place){get_be64(head), get_be64(head + 8), at};
}

static int place_compare(const void *a, const void *b) {
    const struct place *x = a, *y = b;
    if (x->high != y->high) return x->high < y->high ? -1 : 1;
    if (x->low != y->low) return x->low < y->low ? -1 : 1;
    return record_compare(x->record, y->record);
}

/* How many of the first `count` stand before it. */
static size_t order_before(const struct export_table *table, size_t count, const uint8_t *record) {
    return BISECT(i, 0, count, record_compare(table->order[i], record) < 0);
}

/* Inserts each new value among the sorted ones, the last one first. Each existing entry moves once, by the number of values still
   to be inserted. */
static void fresh_merge(struct export_table *table, const struct place *fresh, size_t count) {
    size_t end = table->sorted;
    for (size_t i = count; i-- > 0;) {
        size_t at = order_before(table, end, fresh[i].record);
        memmove(table->order + at + i + 1, table->order + at, (end - at) * sizeof *table->order);
        table->order[at + i] = fresh[i].record;
        end = at;
    }
    table->sorted = table->count;
}

static enum err fresh_sort(struct export_table *table) {
    size_t count = table->count - table->sorted;
    if (count == 0) return OK;
    struct place *fresh = malloc(count * sizeof *fresh);
    if (!fresh) return ERR_MEMORY;
    for (size_t i = 0; i < count; i++) fresh[i] = place_make(table->order[table->sorted + i]);
    qsort(fresh, count, sizeof *fresh, place_compare);
    fresh_merge(table, fresh, count);
    free(fresh);
    return OK;
}

static int number_compare(const void *a, const void *b) {
    const size_t *x = a, *y = b;
    return *x < *y ? -1 : *x > *y;
}

/* Closes the gaps; `gaps` are in order. */
static void gaps_close(struct export_table *table, const size_t *gaps, size_t count) {
    for (size_t i = 0; i < count; i++) {
        size_t from = gaps[i] + 1, to = i + 1 < count ? gaps[i + 1] : table->count;
        memmove(table->order + gaps[i] - i, table->order + from, (to - from) * sizeof *table->order);
    }
    table->count -= count;
    table->sorted = table->count;
}

static enum err tombstone_sweep(struct export_table *table) {
    size_t room = 0, count = 0;
    for (size_t i = 0; i < table->tombstone_count; i++) room += table->gone[i]->value_count;
    if (room == 0) return OK;
    size_t *gaps = malloc(room * sizeof *gaps);
    if (!gaps) return ERR_MEMORY;
    for (size_t i = 0; i < table->tombstone_count; i++) {
        const uint8_t *record = records_of(table->gone[i]);
        for (size_t j = 0; j < table->gone[i]->value_count; j++, record = record_next(record)) {
            size_t at = order_before(table, table->count, record);
            while (at < table->count && table->order[at] != record) at++; /* the same object may have come again */
            assert(at < table->count);
            gaps[count++] = at;
        }
    }
    qsort(gaps, count, sizeof *gaps, number_compare);
    gaps_close(table, gaps, count);
    free(gaps);
    tombstones_free(table);
    return OK;
}

/* --- writing --- */

struct reading {
    struct export_table *table;
    size_t at;
    uint64_t now_ms;
};

/* Is it written? And when will that change? */
static bool written(struct reading *reading, const struct export_held *held) {
    uint64_t now_ms = reading->now_ms, *turns_ms = &reading->table->turns_ms;
    uint64_t next_ms = now_ms < held->from_ms ? held->from_ms : now_ms < held->until_ms ? held->until_ms : 0;
    if (next_ms != 0 && (*turns_ms == 0 || next_ms < *turns_ms)) *turns_ms = next_ms;
    return in_force(held, now_ms);
}

static bool row_next(void *context, struct export_row *row) {
    struct reading *reading = context;
    const struct export_table *table = reading->table;
    while (reading->at < table->count) {
        if (reading->at + AHEAD < table->count) __builtin_prefetch(table->order[reading->at + AHEAD]);
        const uint8_t *at = table->order[reading->at++];
        struct record record = record_of(at);
        const struct export_held *held = record.held;
        if (!written(reading, held)) continue;
        reading->table->shown += at == records_of(held); /* once for each object */
        *row = (struct export_row){.value = record.value,
                                   .pair = pair_of(held),
                                   .print = record.print,
                                   .id = id_of(held),
                                   .author = table->authors[held->author],
                                   .conditions = conditions_of(held),
                                   .tlp = tlp_of(held),
                                   .pap = pap_of(held),
                                   .modified_ms = held->modified_ms,
                                   .arrived_ms = held->arrived_ms,
                                   .valid_until_ms = held->valid_until_ms};
        return true;
    }
    return false;
}

static const struct export_held *held_in(const struct export_table *table, size_t slot) {
    const struct placed *place = hashtable_at(&table->places, slot);
    const struct placed *ahead = slot + AHEAD < table->places.capacity ? hashtable_at(&table->places, slot + AHEAD) : NULL;
    if (ahead) __builtin_prefetch(ahead->held);
    return place ? place->held : NULL;
}

/* The strictest of what is written. */
static struct markrefs_label label_of(const struct export_table *table, uint64_t now_ms) {
    struct markrefs_label label = {TLP_NONE, PAP_NONE};
    const bool set_back = now_ms < table->from_latest_ms; /* the clock: then any object may be not yet in force */
    for (unsigned tlp = TLP_NONE; !set_back && tlp <= TLP_RED; tlp++)
        for (unsigned pap = PAP_NONE; pap <= PAP_RED; pap++) {
            if (table->labels[tlp][pap] == 0) continue;
            label.tlp = (enum tlp)tlp;
            if (pap > label.pap) label.pap = (enum pap)pap;
        }
    for (size_t i = 0; (set_back || table->timed > 0) && i < table->places.capacity; i++) {
        const struct export_held *held = held_in(table, i);
        if (!held || !in_force(held, now_ms)) continue;
        label.tlp = tlp_stricter(label.tlp, tlp_of(held));
        if (pap_of(held) > label.pap) label.pap = pap_of(held);
    }
    return label;
}

static void conditions_gather(const struct export_table *table, uint64_t now_ms, struct export_conditions *out) {
    for (size_t i = 0; table->conditioned > 0 && i < table->places.capacity; i++) {
        const struct export_held *held = held_in(table, i);
        if (held && in_force(held, now_ms)) export_conditions_add(out, conditions_of(held));
    }
}

enum err export_table_write(struct export_table *table, struct export *work) {
    struct export_conditions conditions = {0};
    struct reading reading = {.table = table, .now_ms = export_options_of(work)->now_ms};
    enum err err = fresh_sort(table);
    if (err == OK) err = tombstone_sweep(table);
    table->turns_ms = table->shown = 0;
    if (err != OK) return err;
    conditions_gather(table, reading.now_ms, &conditions);
    return export_write_rows(
        work, &(struct export_source){&reading, table->count, label_of(table, reading.now_ms), &conditions, row_next});
}
