#include "node/engine/base/ledger/text_draft.h"

#include "node/base/hashtable.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define PIECE_SLOTS    8192
#define WAITING_MAX    32
#define LIKE_BYTES_MIN 128
#define LIKE_BYTES_MAX 4096
#define SEEDS_MIN      (192 * 1024)

struct seed {
    uint64_t hash;
    uint64_t slices;
};

struct key {
    uint64_t hash, seed_hash;
};

struct text_draft {
    struct store *store;
    /* Of the hashes by which seeds and pieces are recognised. An author who could make two collide would hide a word. */
    uint8_t secret[XXH3_SECRET_SIZE_MIN];
    unsigned slice;
    size_t slice_first_key;
    uint64_t unkeyed;
    struct hashtable seeds;
    struct key *keys;
    size_t key_count, key_capacity;
    uint64_t seed_hash; /* of the seed whose keys are being made */
    /* Seeds wait here while their slots are fetched from memory, which takes longer than all else that is done with a known one. */
    struct {
        uint64_t hash;
        size_t end; /* in `waiting_text` */
    } waiting[WAITING_MAX];
    size_t waiting_count;
    struct buf waiting_text;
    uint64_t pieces[PIECE_SLOTS];
    uint64_t grams[GRAMS];        /* the slices of each */
    uint8_t like[LIKE_BYTES_MAX]; /* an earlier text of this slice */
    size_t like_bytes;
};

struct text_draft *text_draft_new(struct store *store) {
    struct text_draft *draft = calloc(1, sizeof *draft);
    if (!draft) return NULL;
    draft->store = store;
    for (size_t at = 0; at < sizeof draft->secret; at += 8)
        put_be64(draft->secret + at, store_id_mark(store, bytes_of((const uint8_t[]){0xfe, (uint8_t)at}, 2)));
    if (hashtable_reserve(&draft->seeds, sizeof(struct seed), SEEDS_MIN)) return draft;
    free(draft);
    return NULL;
}

void text_draft_free(struct text_draft *draft) {
    if (!draft) return;
    hashtable_free(&draft->seeds);
    free(draft->keys);
    buf_free(&draft->waiting_text);
    free(draft);
}

static uint64_t hash_of_text(const struct text_draft *draft, struct bytes text) {
    return XXH3_64bits_withSecret(text.data, text.size, draft->secret, sizeof draft->secret);
}

bool text_draft_repeats(struct text_draft *draft, struct bytes piece, bool record) {
    const uint64_t hash = hash_of_text(draft, piece), mark = hash + 2 * (uint64_t)draft->slice + record;
    uint64_t *slot = &draft->pieces[(hash >> 40) % PIECE_SLOTS];
    const bool repeats = *slot == mark;
    *slot = mark;
    return repeats;
}

/* --- seeds --- */

static void key_add(void *context, struct bytes key) {
    struct text_draft *draft = context;
    const bool fits =
        draft->key_count < TEXT_DRAFT_KEYS_MAX && draft->key_count - draft->slice_first_key < TEXT_DRAFT_SLICE_KEYS_MAX;
    struct key *keys = fits ? array_room(draft->keys, draft->key_count, &draft->key_capacity, sizeof *keys) : NULL;
    if (!keys) {
        draft->unkeyed |= 1ull << draft->slice;
        return;
    }
    draft->keys = keys;
    keys[draft->key_count++] = (struct key){store_id_mark(draft->store, key), draft->seed_hash};
}

static void seed_add(struct text_draft *draft, uint64_t hash, struct bytes seed) {
    const uint64_t bit = 1ull << draft->slice;
    struct seed *known = hashtable_find(&draft->seeds, hash);
    if (known) {
        known->slices |= bit;
        return;
    }
    const size_t keys_before = draft->key_count;
    draft->seed_hash = hash;
    if (!(draft->unkeyed & bit)) text_keys_expand(seed, key_add, draft);
    if (!(draft->unkeyed & bit) && (known = hashtable_add(&draft->seeds, sizeof *known, hash))) {
        known->slices = bit;
        return;
    }
    draft->unkeyed |= bit;
    draft->key_count = keys_before; /* a later slice must not find the seed with half of its keys */
}

static void waiting_add(struct text_draft *draft) {
    if (draft->waiting_text.failed) draft->unkeyed |= 1ull << draft->slice;
    for (size_t i = 0, at = 0; i < draft->waiting_count && !draft->waiting_text.failed; at = draft->waiting[i++].end)
        seed_add(draft, draft->waiting[i].hash, bytes_of(draft->waiting_text.data + at, draft->waiting[i].end - at));
    draft->waiting_count = 0;
    buf_clear(&draft->waiting_text);
}

void text_draft_seed(void *context, struct bytes seed) {
    struct text_draft *draft = context;
    const uint64_t hash = hash_of_text(draft, seed);
    hashtable_prefetch(&draft->seeds, hash);
    buf_put(&draft->waiting_text, seed);
    draft->waiting[draft->waiting_count].hash = hash;
    draft->waiting[draft->waiting_count].end = draft->waiting_text.size;
    if (++draft->waiting_count == WAITING_MAX) waiting_add(draft);
}

void text_draft_slice(struct text_draft *draft, unsigned slice) {
    if (slice == draft->slice) return;
    waiting_add(draft);
    draft->slice_first_key = draft->key_count;
    draft->slice = slice;
    draft->like_bytes = 0;
}

bool text_draft_crowded(const struct text_draft *draft) { return draft->unkeyed >> draft->slice & 1; }

void text_draft_grams(struct text_draft *draft, struct bytes text) {
    grams_note(draft->grams, text, bytes_of(draft->like, draft->like_bytes), 1ull << draft->slice);
    if (text.size < LIKE_BYTES_MIN || text.size > LIKE_BYTES_MAX) return;
    memcpy(draft->like, text.data, text.size);
    draft->like_bytes = text.size;
}

uint64_t text_draft_unkeyed(struct text_draft *draft) {
    waiting_add(draft);
    return draft->unkeyed;
}

static uint64_t seed_places(const struct text_draft *draft, uint64_t seed_hash) {
    const struct seed *seed = hashtable_find(&draft->seeds, seed_hash);
    return seed ? seed->slices : 0;
}

uint64_t text_draft_places(struct text_draft *draft, struct bytes key) {
    unsigned gram;
    uint64_t slices = 0;
    waiting_add(draft);
    if (gram_of_key(&gram, key)) return draft->grams[gram];
    if (!text_keys_of_word(key)) return seed_places(draft, hash_of_text(draft, key));
    const uint64_t hash = store_id_mark(draft->store, key);
    for (size_t i = 0; i < draft->key_count; i++)
        if (draft->keys[i].hash == hash) slices |= seed_places(draft, draft->keys[i].seed_hash);
    return slices;
}

void text_draft_shelve(struct text_draft *draft, struct buf shelves[static TEXT_INDEX_SHELVES]) {
    waiting_add(draft);
    for (size_t i = 0; i < draft->key_count; i++)
        text_index_rows_put(shelves, draft->keys[i].hash, seed_places(draft, draft->keys[i].seed_hash));
    for (unsigned gram = 0; gram < GRAMS; gram++) {
        uint8_t room[GRAM_KEY_BYTES];
        if (draft->grams[gram]) text_index_rows_put(shelves, store_id_mark(draft->store, gram_key(room, gram)), draft->grams[gram]);
    }
}
