#include "node/engine/holdings/own_records/case_keys.h"

#include "crypto/bisect.h"
#include "gossip/statements/share.h"
#include "node/base/hashtable.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/text_keys.h"
#include "node/formats/values/search_key.h"

#include <sodium.h>
#include <stdlib.h>

#define ENTRIES       64
#define ALL           UINT64_MAX
#define PLACES        2048
#define COMMON_PLACES (8 * PLACES)
#define COMMON_MIN    8           /* entries that share a piece of text, such as the name of a member */
#define TEXT_BYTES    (16 * 1024) /* a longer record would fill its filter, and is always compared */
#define TURN_SIEVES   4

struct case_sieve {
    uint64_t unkeyed;                  /* entries that are always compared */
    uint64_t places[PLACES];           /* a key sets its entry's bit in four of these */
    uint8_t common[COMMON_PLACES / 8]; /* one filter for all, of the keys that many have */
};

/* --- keys --- */

static unsigned place_of(uint64_t hash, unsigned number) { return (uint16_t)(hash >> 16 * number); }

static uint64_t hash_places(const struct case_sieve *sieve, uint64_t hash) {
    uint64_t entries = ALL;
    bool common = true;
    for (unsigned i = 0; i < 4; i++) {
        const unsigned place = place_of(hash, i) % COMMON_PLACES;
        if (entries != 0) entries &= sieve->places[place % PLACES];
        common = common && (sieve->common[place / 8] >> place % 8 & 1);
    }
    return common ? ALL : entries | sieve->unkeyed;
}

static uint64_t key_places(void *sieve, struct bytes key) { return hash_places(sieve, hashtable_hash(key)); }

/* The kind 0 stands for an id. */
static uint64_t value_hash(struct observable value) {
    return hashtable_hash(value.value) + 0x9e3779b97f4a7c15u * (value.kind + 1u);
}

static uint64_t sought_where(struct case_sieve *sieve, const struct subject_meanings *meanings) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    uint64_t entries = text_keys_where(&meanings->wanted, key_places, sieve);
    for (const struct observable *value = meanings->list; value < meanings->list + meanings->count; value++) {
        entries |= hash_places(sieve, value_hash(*value));
        if (value->kind != 0) entries |= hash_places(sieve, value_hash(search_key_for_identity(*value, room)));
    }
    return entries;
}

/* --- making a sieve --- */

struct making {
    struct case_sieve *sieve;
    uint64_t entries;        /* that have the keys at hand */
    struct hashtable pieces; /* struct piece */
    struct buf scratch;
};

struct piece {
    uint64_t hash;
    uint64_t entries; /* 0: its keys are made */
};

static void hash_add(struct making *making, uint64_t hash) {
    const bool common = __builtin_popcountll(making->entries) >= COMMON_MIN;
    for (unsigned i = 0; i < 4; i++) {
        const unsigned place = place_of(hash, i) % COMMON_PLACES;
        if (common) making->sieve->common[place / 8] |= (uint8_t)(1u << place % 8);
        if (!common) making->sieve->places[place % PLACES] |= making->entries;
    }
}

static void key_add(void *making, struct bytes key) { hash_add(making, hashtable_hash(key)); }
static void seed_add(void *making, struct bytes seed) { text_keys_expand(seed, key_add, making); }
static void term_add(void *making, struct bytes term) { hash_add(making, value_hash((struct observable){OBSERVABLE_TEXT, term})); }

static void particular_add(void *making, const struct particular *particular) {
    particular_terms_of(particular, term_add, making);
    if (particular->kind != PARTICULAR_PERSON) return;
    text_keys_of(particular->name, true, seed_add, making);
    text_keys_person(particular->name, particular->born, seed_add, making);
}

/* The first pass notes which entries have each piece of text, and the second makes its keys, once. False: out of memory. */
static bool pieces_add(struct making *making, const struct item *item, uint64_t entry, bool first_pass) {
    const bool record = person_record_type(item->type);
    for (struct bytes words = ledger_words(item, &making->scratch); words.size > 0;) {
        const struct bytes text = text_keys_piece(&words);
        struct piece *piece = hashtable_put(&making->pieces, sizeof *piece, hashtable_hash(text) + record);
        if (!piece) return false;
        making->entries = piece->entries;
        piece->entries = first_pass ? piece->entries | entry : 0;
        if (!first_pass && making->entries != 0) text_keys_of(text, record, seed_add, making);
    }
    return !making->scratch.failed;
}

static bool values_add(struct making *making, const struct item *item, uint64_t entry) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    making->entries = entry;
    hash_add(making, value_hash((struct observable){.value = item->id}));
    for (size_t i = 0; i < item->observable_count; i++)
        hash_add(making, value_hash(search_key_for_identity(item->observables[i], room)));
    return particular_persons(item, particular_add, making);
}

static void sieve_fill(struct case_sieve *sieve, const struct case_entry entries[static ENTRIES]) {
    struct making making = {.sieve = sieve};
    struct item item;
    for (int pass = 0; pass < 2; pass++)
        for (size_t i = 0; i < ENTRIES; i++) {
            const struct case_row *row = &entries[i].row;
            const uint64_t entry = 1ull << i;
            if (!entries[i].encoded || !case_row_has_item(row) || row->body.size == 0) continue;
            const bool keyed = row->kind != CASE_ROW_CASE && row->body.size <= TEXT_BYTES && item_decode(&item, row->body) == OK &&
                               !bytes_equal_text(item.type, SHARE_TYPE) && pieces_add(&making, &item, entry, pass == 0) &&
                               (pass == 0 || values_add(&making, &item, entry));
            if (!keyed) sieve->unkeyed |= entry;
        }
    hashtable_free(&making.pieces);
    buf_free(&making.scratch);
}

/* --- the sieves of the table --- */

static struct case_sieve **sieves_of(const struct case_rows *rows) { return (struct case_sieve **)(void *)rows->sieves.data; }
static size_t sieve_count(const struct case_rows *rows) { return rows->sieves.size / sizeof(struct case_sieve *); }

void case_keys_work(struct engine *engine) {
    struct case_rows *rows = case_rows_of(engine);
    for (size_t made = 0; rows->sieved < rows->count / ENTRIES; rows->sieved++) {
        if (rows->sieved == sieve_count(rows))
            buf_put_raw(&rows->sieves, &(struct case_sieve *){NULL}, sizeof(struct case_sieve *));
        if (rows->sieves.failed) return;
        struct case_sieve **sieve = &sieves_of(rows)[rows->sieved];
        if (*sieve) continue;
        if (made++ == TURN_SIEVES) {
            engine_wake_at(engine, 0);
            return;
        }
        *sieve = calloc(1, sizeof **sieve);
        if (*sieve) sieve_fill(*sieve, rows->entries + ENTRIES * rows->sieved);
    }
}

void case_keys_drop(struct case_rows *rows, size_t entry) {
    const size_t number = entry / ENTRIES;
    if (number >= sieve_count(rows) || !sieves_of(rows)[number]) return;
    sodium_memzero(sieves_of(rows)[number], sizeof(struct case_sieve));
    free(sieves_of(rows)[number]);
    sieves_of(rows)[number] = NULL;
    if (number < rows->sieved) rows->sieved = number;
}

void case_keys_free(struct case_rows *rows) {
    for (size_t i = 0; i < sieve_count(rows); i++) case_keys_drop(rows, i * ENTRIES);
    buf_free(&rows->sieves);
    rows->sieves = (struct buf){0};
    rows->sieved = 0;
}

/* --- searching --- */

/* A bit for this entry and each later one of its sieve that may match; the lowest is its own. */
static uint64_t entries_from(const struct case_rows *rows, struct case_search *search, size_t entry) {
    const size_t number = entry / ENTRIES;
    if (search->sieve_end != (number + 1) * ENTRIES) {
        struct case_sieve *sieve = search->sought && number < sieve_count(rows) ? sieves_of(rows)[number] : NULL;
        search->entries = sieve ? sought_where(sieve, &search->sought->meanings) : ALL;
        search->sieve_end = (number + 1) * ENTRIES;
    }
    return search->entries >> entry % ENTRIES;
}

bool case_search_next(const struct engine *engine, struct case_search *search, uint64_t *after, struct case_row *out) {
    const struct case_rows *rows = case_rows_of(engine);
    for (size_t at = BISECT(i, 0, rows->count, rows->entries[i].number <= *after); at < rows->count; at++) {
        const uint64_t entries = entries_from(rows, search, at);
        if (entries == 0) at = search->sieve_end - 1;
        if (!(entries & 1)) continue;
        const struct case_entry *entry = &rows->entries[at];
        if (!entry->encoded || entry->row.body.size == 0) continue;
        if (search->all ? !case_row_has_item(&entry->row) : entry->row.kind != CASE_ROW_RECORD) continue;
        if (search->case_id && memcmp(entry->row.case_id, search->case_id, CASE_ID_BYTES) != 0) continue;
        *after = entry->number;
        *out = entry->row;
        return true;
    }
    if (search->all && !search->case_id) return case_row_next(engine, NULL, CASE_ROW_TAG, after, out);
    *after = rows->next - 1;
    return false;
}
