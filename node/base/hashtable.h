/* hashtable: the one hash table, with open addressing. A *row* is a struct of the user's that begins with its key, a uint64_t:

       struct seen { uint64_t key, count; };
       struct seen *seen = hashtable_put(&table, sizeof *seen, hashtable_hash(name));
       if (seen) seen->count++;

   The key is a hash, and the table trusts it. So where foreign data decides it, it must be a keyed one, such as hashtable_hash or
   store_id_mark, and the user bounds `count`. The key 0 marks a free slot, and is taken as 1. Adding or removing moves rows.

   Tables have up to millions of rows of 8 to 24 bytes, which lie in the table itself, in huge pages. uthash adds 56 bytes to each
   row, and GLib's table holds pointers and ends the process when memory runs out.

   node/engine/base/runtime/multimap.h is for a key that may have thousands of values, and crypto/bisect.h for a sorted array. */
#ifndef NODE_HASHTABLE_H
#define NODE_HASHTABLE_H

#include "crypto/bytes.h"

/* Zero-initialise; release with hashtable_free. */
struct hashtable {
    uint8_t *slots;
    size_t count, capacity; /* capacity: 0, or a power of two of which at most three quarters are used */
    uint32_t row_bytes;
    uint32_t spare_bits; /* the lowest bits of a row's first word that are no part of its key: 32 in an index, else 0 */
};

void hashtable_free(struct hashtable *table);
void hashtable_clear(struct hashtable *table); /* keeps the memory */
/* Makes room, so that adding cannot fail until there are `count` rows. */
bool hashtable_reserve(struct hashtable *table, size_t row_bytes, size_t count) MUST_USE;

/* Adds a row that is zero but for its key, also if others have that key. Null: out of memory. */
void *hashtable_add(struct hashtable *table, size_t row_bytes, uint64_t key) MUST_USE;
/* The row with this key, which is added if there is none. */
void *hashtable_put(struct hashtable *table, size_t row_bytes, uint64_t key) MUST_USE;
/* The next row with this key behind `after`; null: the first. */
void *hashtable_next(const struct hashtable *table, uint64_t key, const void *after);
static inline void *hashtable_find(const struct hashtable *table, uint64_t key) { return hashtable_next(table, key, NULL); }
/* Another row may take its slot, so a walk that removes looks at the same slot again. */
void hashtable_remove(struct hashtable *table, void *row);
/* The row in a slot below `capacity`; null: it is free. */
void *hashtable_at(const struct hashtable *table, size_t slot);
/* The next row behind `after`, in no order; null: the first. */
void *hashtable_each(const struct hashtable *table, const void *after);
void hashtable_prefetch(const struct hashtable *table, uint64_t key);

/* A set is a table of bare keys. ERR_EXISTS: it has the key already. ERR_MEMORY. */
enum err hashtable_note(struct hashtable *set, uint64_t key);

/* An index finds the elements of the user's array by a hash. It keeps only half of each hash, so the user compares what it gets:
       for (const void *at = NULL; hashtable_index_next(&index, hash, &at, &i);) if (same(list[i], wanted)) return &list[i]; */
bool hashtable_index_add(struct hashtable *index, uint64_t hash, size_t element) MUST_USE;
bool hashtable_index_next(const struct hashtable *index, uint64_t hash, const void **at, size_t *element);

/* SipHash, under a random key that lasts as long as the process. */
uint64_t hashtable_hash(struct bytes bytes);

/* FNV-1a, for fingerprints that are the same in every run. It has no key, so it must place no foreign data in a table. */
#define FNV_START 0xcbf29ce484222325u
static inline uint64_t fnv_add(uint64_t hash, struct bytes bytes) {
    for (size_t i = 0; i < bytes.size; i++) hash = (hash ^ bytes.data[i]) * 0x100000001b3u;
    return hash;
}

#endif
