#include "node/sink/holdings.h"

#include <sodium.h>
#include <stdlib.h>

#define CAPACITY_FIRST 1024

static uint64_t keyed(const uint8_t secret[static crypto_shorthash_KEYBYTES], struct bytes text) {
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash(hash, text.data, text.size, secret);
    return get_be64(hash);
}

void holdings_free(struct holdings *holdings) {
    free(holdings->rows);
    *holdings = (struct holdings){0};
}

/* The row of this key, or the free one in which it belongs. */
static struct holding *place_of(const struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]) {
    for (uint64_t at = keyed(holdings->secret, bytes_of(key, SINK_KEY_BYTES));; at++) {
        struct holding *row = &holdings->rows[at & (holdings->capacity - 1)];
        if (!row->used || memcmp(row->key, key, SINK_KEY_BYTES) == 0) return row;
    }
}

struct holding *holdings_find(const struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]) {
    struct holding *row = holdings->count > 0 ? place_of(holdings, key) : NULL;
    return row && row->used ? row : NULL;
}

static bool grow(struct holdings *holdings) {
    struct holdings grown = {.count = holdings->count,
                             .capacity = holdings->capacity > 0 ? 2 * holdings->capacity : CAPACITY_FIRST};
    grown.rows = calloc(grown.capacity, sizeof *grown.rows);
    if (!grown.rows) return false;
    randombytes_buf(grown.secret, sizeof grown.secret);
    for (size_t i = 0; i < holdings->capacity; i++)
        if (holdings->rows[i].used) *place_of(&grown, holdings->rows[i].key) = holdings->rows[i];
    free(holdings->rows);
    *holdings = grown;
    return true;
}

struct holding *holdings_add(struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]) {
    if (holdings->count >= holdings->capacity / 4 * 3 && !grow(holdings)) return NULL;
    struct holding *row = place_of(holdings, key);
    if (row->used) return row;
    memcpy(row->key, key, SINK_KEY_BYTES);
    row->used = true;
    holdings->count++;
    return row;
}

void sink_key_of(uint8_t out[static SINK_KEY_BYTES], struct bytes agency, struct bytes id) {
    crypto_generichash_state state;
    crypto_generichash_init(&state, NULL, 0, SINK_KEY_BYTES);
    crypto_generichash_update(&state, agency.data, agency.size);
    crypto_generichash_update(&state, id.data, id.size);
    crypto_generichash_final(&state, out, SINK_KEY_BYTES);
}

void sink_key_of_part(uint8_t out[static SINK_KEY_BYTES], const uint8_t key[static SINK_KEY_BYTES], uint32_t number) {
    uint8_t digits[4];
    put_be32(digits, number);
    sink_key_of(out, bytes_of(key, SINK_KEY_BYTES), bytes_of(digits, sizeof digits));
}

bool sink_key_parse(uint8_t out[static SINK_KEY_BYTES], struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] >= 'A' && text.data[i] <= 'F') return false;
    return hex_decode(out, SINK_KEY_BYTES, text);
}

uint64_t sink_digest(struct bytes document) {
    static uint8_t secret[crypto_shorthash_KEYBYTES];
    static bool made;
    if (!made) randombytes_buf(secret, sizeof secret);
    made = true;
    return keyed(secret, document);
}
