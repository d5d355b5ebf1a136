#define _GNU_SOURCE /* makes the C library declare memmem */

#include "node/formats/values/item_keys.h"

#include "node/base/texts.h"
#include "node/formats/values/stixid.h"
#include "node/formats/values/valueset.h"

#include <string.h>

#define KEY_BYTES       256 /* a longer key is cut */
#define ID_CHARS        8   /* the fewest digits by which people name an object */
#define GRAM_BYTES      4
#define GRAMS_ASKED_MAX 8
#define BLOCK_BYTES     8

/* A key's first byte. Those of text_keys.h are small letters. */
enum kind {
    TYPE = 'T',
    VALUELESS = 'V',
    VALUE_KIND = 'K',
    NETWORK = 'N',
    DOMAIN = 'D',
    ID = 'I',
    MARK = 'M',
    GRAM = 'G',
    ESCAPED = 'E'
};

struct key {
    uint8_t bytes[KEY_BYTES];
    size_t size;
};

static struct bytes text_key(struct key *key, enum kind kind, struct bytes text) {
    key->bytes[0] = (uint8_t)kind;
    for (key->size = 1; key->size <= text.size && key->size < KEY_BYTES; key->size++)
        key->bytes[key->size] = ascii_lower(text.data[key->size - 1]);
    return bytes_of(key->bytes, key->size);
}

static struct bytes number_key(struct key *key, enum kind kind, uint64_t number) {
    key->bytes[0] = (uint8_t)kind;
    put_be64(key->bytes + 1, number);
    return bytes_of(key->bytes, 9);
}

static uint64_t key_where(struct key_index index, struct bytes key) { return index.places(index.context, key); }

/* --- networks --- */

/* An address has a key for each of these prefixes, counted in bytes. A search asks for the longest one around its network. */
static const uint8_t IPV4_LEVELS[] = {3, 2, 1, 0}, IPV6_LEVELS[] = {14, 8, 6, 4, 2, 0};

/* The levels that a network fills, from the longest, up to a zero. Null: the value is no network. */
static const uint8_t *levels_of(struct observable value) {
    const bool four = value.kind == OBSERVABLE_IPV4 && value.value.size == 4 + 1;
    if (!four && (value.kind != OBSERVABLE_IPV6 || value.value.size != 16 + 1)) return NULL;
    const uint8_t *level = four ? IPV4_LEVELS : IPV6_LEVELS;
    while (8 * *level > value.value.data[value.value.size - 1]) level++;
    return level;
}

static struct bytes network_key(struct key *key, struct observable value, size_t level) {
    key->bytes[0] = NETWORK;
    key->bytes[1] = (uint8_t)value.kind;
    memcpy(key->bytes + 2, value.value.data, level);
    return bytes_of(key->bytes, 2 + level);
}

/* --- ids --- */

static struct bytes id_key(struct key *key, struct bytes text) {
    return text_key(key, ID, bytes_of(text.data, text.size < ID_CHARS ? text.size : ID_CHARS));
}

/* What follows the type; empty: there is no "--". */
static struct bytes behind_type(struct bytes id) {
    const uint8_t *dashes = id.size > 0 ? memmem(id.data, id.size, "--", 2) : NULL;
    return dashes ? bytes_of(dashes + 2, (size_t)(id.data + id.size - dashes) - 2) : bytes_of(NULL, 0);
}

/* --- the keys of an item --- */

static void value_keys(struct observable value, text_key_visit *visit, void *context) {
    struct key key;
    visit(context, number_key(&key, VALUE_KIND, value.kind));
    for (const uint8_t *level = levels_of(value); level && *level > 0; level++) visit(context, network_key(&key, value, *level));
    if (value.kind != OBSERVABLE_DOMAIN && value.kind != OBSERVABLE_URL) return;
    const struct bytes name = value.kind == OBSERVABLE_URL ? valueset_url_host(value.value) : value.value;
    if (value.kind == OBSERVABLE_URL) visit(context, text_key(&key, DOMAIN, name));
    for (size_t at = 1; at < name.size; at++)
        if (name.data[at - 1] == '.') visit(context, text_key(&key, DOMAIN, bytes_of(name.data + at, name.size - at)));
}

static bool has_escape(struct bytes text) {
    if (text.size == 0) return false;
    const uint8_t *end = text.data + text.size;
    for (const uint8_t *at = text.data; (at = memchr(at, '\\', (size_t)(end - at))); at++)
        if (end - at > 4 && memcmp(at + 1, "u00", 3) == 0 && at[4] >= '2' && at[4] <= '7') return true;
    return false;
}

void item_keys(const struct item *item, text_key_visit *visit, void *context) {
    struct key key;
    const struct bytes behind = behind_type(item->id), uuid = stixid_uuid(item->id);
    visit(context, text_key(&key, TYPE, item->type));
    if (item->observable_count == 0) visit(context, text_key(&key, VALUELESS, item->type));
    if (has_escape(item->text)) visit(context, number_key(&key, ESCAPED, 0));
    visit(context, id_key(&key, item->id));
    if (behind.size > 0) visit(context, id_key(&key, behind));
    if (uuid.size > 0 && uuid.data != behind.data) visit(context, id_key(&key, uuid));
    for (size_t i = 0; i < item->observable_count; i++) value_keys(item->observables[i], visit, context);
}

void mark_key(uint64_t mark, text_key_visit *visit, void *context) { visit(context, number_key(&(struct key){0}, MARK, mark)); }

/* --- where an item may be --- */

uint64_t type_where(struct key_index index, struct bytes type) { return key_where(index, text_key(&(struct key){0}, TYPE, type)); }

uint64_t valueless_where(struct key_index index, struct bytes type) {
    return key_where(index, text_key(&(struct key){0}, VALUELESS, type));
}

uint64_t escaped_where(struct key_index index) { return key_where(index, number_key(&(struct key){0}, ESCAPED, 0)); }

uint64_t kind_where(struct key_index index, enum observable_kind kind) {
    return key_where(index, number_key(&(struct key){0}, VALUE_KIND, kind));
}

uint64_t mark_where(struct key_index index, uint64_t mark) { return key_where(index, number_key(&(struct key){0}, MARK, mark)); }

uint64_t inside_where(struct key_index index, struct observable outer) {
    struct key key;
    const uint8_t *level = levels_of(outer);
    if (outer.kind == OBSERVABLE_DOMAIN) return key_where(index, text_key(&key, DOMAIN, outer.value));
    return level && *level > 0 ? key_where(index, network_key(&key, outer, *level)) : kind_where(index, outer.kind);
}

uint64_t id_where(struct key_index index, struct bytes beginning) {
    const struct bytes behind = behind_type(beginning), digits = behind.size >= ID_CHARS ? behind : beginning;
    return digits.size >= ID_CHARS ? key_where(index, id_key(&(struct key){0}, digits)) : KEYS_EVERYWHERE;
}

/* --- grams --- */

struct gram_reader {
    uint32_t bytes;    /* the last four */
    unsigned count;    /* of all that were read */
    unsigned not_last; /* a bit for each of the last bytes that is no hexadecimal digit or hyphen */
};

/* Reads one more byte. False: no gram ends with it. */
static inline bool gram_next(struct gram_reader *reader, uint8_t byte, unsigned *gram) {
    const unsigned small = byte | ((unsigned)(byte - 'A') < 26u) << 5;
    const bool digit = (small - '0' < 10u) | (small - 'a' < 6u) | (small == '-');
    reader->bytes = reader->bytes << 8 | small;
    reader->not_last = reader->not_last << 1 | !digit;
    *gram = (reader->bytes * 0x9e3779b1u) / (UINT32_MAX / GRAMS + 1);
    return (++reader->count >= GRAM_BYTES) & (reader->not_last % (1u << GRAM_BYTES) != 0);
}

/* Has `like` the bytes of the grams that end in the block at `at`, as far from its start or from its end? */
static bool block_known(struct bytes text, size_t at, struct bytes like) {
    enum { SIZE = GRAM_BYTES - 1 + BLOCK_BYTES };
    if (at == 0 || at + BLOCK_BYTES > text.size) return false;
    const size_t from = at - (GRAM_BYTES - 1), left = text.size - from;
    return (from + SIZE <= like.size && memcmp(text.data + from, like.data + from, SIZE) == 0) ||
           (left <= like.size && memcmp(text.data + from, like.data + like.size - left, SIZE) == 0);
}

void grams_note(uint64_t grams[static GRAMS], struct bytes text, struct bytes like, uint64_t sets) {
    struct gram_reader reader = {0};
    for (size_t block = 0, at = 0; block < text.size; block += BLOCK_BYTES) {
        if (block_known(text, block, like)) continue;
        if (at < block) {
            reader = (struct gram_reader){0};
            at = block - (GRAM_BYTES - 1);
        }
        for (; at < block + BLOCK_BYTES && at < text.size; at++) {
            unsigned gram;
            const bool ends = gram_next(&reader, text.data[at], &gram);
            grams[gram] |= sets * ends;
        }
    }
}

struct bytes gram_key(uint8_t room[static GRAM_KEY_BYTES], unsigned gram) {
    room[0] = GRAM;
    put_be16(room + 1, (uint16_t)gram);
    return bytes_of(room, GRAM_KEY_BYTES);
}

bool gram_of_key(unsigned *gram, struct bytes key) {
    const bool is_gram = key.size == GRAM_KEY_BYTES && key.data[0] == GRAM;
    *gram = is_gram ? get_be16(key.data + 1) % GRAMS : 0;
    return is_gram;
}

uint64_t substring_where(struct key_index index, struct bytes part) {
    struct gram_reader reader = {0};
    uint8_t room[GRAM_KEY_BYTES];
    uint64_t sets = KEYS_EVERYWHERE;
    unsigned gram;
    for (size_t i = 0, asked = 0; i < part.size && sets != 0 && asked < GRAMS_ASKED_MAX; i++) {
        if (!gram_next(&reader, part.data[i], &gram)) continue;
        sets &= key_where(index, gram_key(room, gram));
        asked++;
    }
    return sets;
}
