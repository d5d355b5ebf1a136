#include "node/base/hashtable.h"

#include "node/base/huge_pages.h"

#include <assert.h>
#include <sodium.h>
#include <sys/auxv.h>

#define CAPACITY_MIN 16
#define INDEX_BITS   32

/* Rows may be packed, so their words are copied. */
static uint64_t word_of(const void *row) {
    uint64_t word;
    memcpy(&word, row, sizeof word);
    return word;
}

static uint64_t key_of(const struct hashtable *table, uint64_t word) {
    const uint64_t key = word >> table->spare_bits;
    return key != 0 ? key : 1;
}

/* The product spreads keys whose low bits are flags or counters. */
static size_t home_of(const struct hashtable *table, uint64_t key) {
    return (size_t)(((key ^ key >> 32) * 0x9e3779b97f4a7c15u) >> 32) & (table->capacity - 1);
}

static uint8_t *row_at(const struct hashtable *table, size_t slot) {
    return table->slots + (slot & (table->capacity - 1)) * table->row_bytes;
}

static size_t slot_of(const struct hashtable *table, const void *row) {
    return (size_t)((const uint8_t *)row - table->slots) / table->row_bytes;
}

/* From `slot` on, the first row with this key, or else the first free one. No row has the key 0. */
static uint8_t *probe(const struct hashtable *table, size_t slot, uint64_t key) {
    for (;; slot++) {
        const uint64_t word = word_of(row_at(table, slot));
        if (word == 0 || word >> table->spare_bits == key) return row_at(table, slot);
    }
}

void hashtable_free(struct hashtable *table) {
    huge_pages_free(table->slots, table->capacity * table->row_bytes);
    *table = (struct hashtable){0};
}

void hashtable_clear(struct hashtable *table) {
    if (table->count > 0) memset(table->slots, 0, table->capacity * table->row_bytes);
    table->count = 0;
}

bool hashtable_reserve(struct hashtable *table, size_t row_bytes, size_t count) {
    assert(row_bytes >= sizeof(uint64_t) && (table->capacity == 0 || row_bytes == table->row_bytes));
    if (count <= table->capacity / 4 * 3) return true;
    if (count > UINT32_MAX / 2) return false;
    struct hashtable grown = {NULL, table->count, CAPACITY_MIN, (uint32_t)row_bytes, table->spare_bits};
    while (count > grown.capacity / 4 * 3) grown.capacity *= 2;
    if (!(grown.slots = huge_pages_new(grown.capacity * row_bytes))) return false;
    for (size_t slot = 0; slot < table->capacity; slot++) {
        const uint8_t *row = hashtable_at(table, slot);
        if (row) memcpy(probe(&grown, home_of(&grown, key_of(table, word_of(row))), 0), row, row_bytes);
    }
    hashtable_free(table);
    *table = grown;
    return true;
}

void *hashtable_add(struct hashtable *table, size_t row_bytes, uint64_t key) {
    if (!hashtable_reserve(table, row_bytes, table->count + 1)) return NULL;
    const uint64_t kept = key_of(table, key), word = kept << table->spare_bits;
    table->count++;
    return memcpy(probe(table, home_of(table, kept), 0), &word, sizeof word);
}

void *hashtable_put(struct hashtable *table, size_t row_bytes, uint64_t key) {
    void *row = hashtable_find(table, key);
    return row ? row : hashtable_add(table, row_bytes, key);
}

void *hashtable_next(const struct hashtable *table, uint64_t key, const void *after) {
    if (table->count == 0) return NULL;
    key = key_of(table, key);
    uint8_t *row = probe(table, after ? slot_of(table, after) + 1 : home_of(table, key), key);
    return word_of(row) != 0 ? row : NULL;
}

/* The rows behind it move back into the hole, unless that would put one before its home. */
void hashtable_remove(struct hashtable *table, void *row) {
    const size_t mask = table->capacity - 1;
    size_t hole = slot_of(table, row);
    for (size_t slot = hole + 1; word_of(row_at(table, slot)) != 0; slot++) {
        const size_t home = home_of(table, key_of(table, word_of(row_at(table, slot))));
        if (((slot - home) & mask) < slot - hole) continue;
        memcpy(row_at(table, hole), row_at(table, slot), table->row_bytes);
        hole = slot;
    }
    memset(row_at(table, hole), 0, table->row_bytes);
    table->count--;
}

void *hashtable_at(const struct hashtable *table, size_t slot) {
    return word_of(row_at(table, slot)) != 0 ? row_at(table, slot) : NULL;
}

void *hashtable_each(const struct hashtable *table, const void *after) {
    for (size_t slot = after ? slot_of(table, after) + 1 : 0; slot < table->capacity; slot++)
        if (hashtable_at(table, slot)) return row_at(table, slot);
    return NULL;
}

void hashtable_prefetch(const struct hashtable *table, uint64_t key) {
    if (table->slots) __builtin_prefetch(row_at(table, home_of(table, key_of(table, key))), 1);
}

enum err hashtable_note(struct hashtable *set, uint64_t key) {
    if (hashtable_find(set, key)) return ERR_EXISTS;
    return hashtable_add(set, sizeof key, key) ? OK : ERR_MEMORY;
}

bool hashtable_index_add(struct hashtable *index, uint64_t hash, size_t element) {
    index->spare_bits = INDEX_BITS;
    uint64_t *row = element <= UINT32_MAX ? hashtable_add(index, sizeof *row, hash) : NULL;
    if (row) *row |= element;
    return row != NULL;
}

bool hashtable_index_next(const struct hashtable *index, uint64_t hash, const void **at, size_t *element) {
    if ((*at = hashtable_next(index, hash, *at))) *element = (uint32_t)word_of(*at);
    return *at != NULL;
}

/* The kernel gives each program 16 random bytes. Using them takes no system call, and no state that threads would share. */
uint64_t hashtable_hash(struct bytes bytes) {
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash(hash, bytes.size > 0 ? bytes.data : hash, bytes.size,
                     (const uint8_t *)getauxval(AT_RANDOM)); /* NOLINT(performance-no-int-to-ptr) */
    return word_of(hash);
}
