#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/valueset.h"

#include "node/base/huge_pages.h"
#include "node/formats/values/search_key.h"
#include "node/formats/text/term.h"
#include "node/formats/text/identifier_scan.h"

#include <stdlib.h>
#include <string.h>

#define BITS_FIRST 32768

static uint64_t hash_of(const struct valueset *set, unsigned kind, struct bytes value) {
    uint64_t hash = valueset_begin(set);
    for (size_t i = value.size; i-- > 0;) hash = valueset_byte(hash, value.data[i]);
    return valueset_end(hash, kind);
}

static void bit_set(struct valueset *set, uint64_t hash) {
    const size_t bit = (hash >> 20) & set->bit_mask;
    set->bits[bit / 64] |= 1ull << bit % 64;
}

static bool bits_make(struct valueset *set, size_t count) {
    uint64_t *bits = huge_pages_new(count / 8);
    if (!bits) return false;
    huge_pages_free(set->bits, (set->bit_mask + 1) / 8);
    set->bits = bits;
    set->bit_mask = count - 1;
    for (const uint64_t *hash = NULL; (hash = hashtable_each(&set->hashes, hash));) bit_set(set, *hash);
    return true;
}

bool valueset_init(struct valueset *set, uint64_t seed) {
    *set = (struct valueset){.seed = seed};
    return bits_make(set, BITS_FIRST);
}

void valueset_free(struct valueset *set) {
    free(set->endings);
    hashtable_free(&set->hashes);
    huge_pages_free(set->bits, (set->bit_mask + 1) / 8);
    set->bits = NULL;
    urlindex_free(&set->urls);
}

static bool put(struct valueset *set, unsigned kind, struct bytes value) {
    const uint64_t hash = hash_of(set, kind, value);
    if (16 * set->hashes.count > set->bit_mask && !bits_make(set, 4 * (set->bit_mask + 1))) return false;
    if (hashtable_note(&set->hashes, hash) == ERR_MEMORY) return false;
    bit_set(set, hash);
    set->kinds[kind] = true;
    return true;
}

struct bytes valueset_url_host(struct bytes url) {
    const uint8_t *end = url.data + url.size, *start = memmem(url.data, url.size, "//", 2);
    if (!start) return bytes_of(NULL, 0);
    start += 2;
    const uint8_t *stop = start;
    while (stop < end && !strchr("/?#", *stop)) stop++;
    const uint8_t *at = memrchr(start, '@', (size_t)(stop - start));
    if (at) start = at + 1;
    if (start < stop && *start == '[') {
        const uint8_t *closed = memchr(start, ']', (size_t)(stop - start));
        return closed ? bytes_of(start + 1, (size_t)(closed - start) - 1) : bytes_of(NULL, 0);
    }
    const uint8_t *port = memchr(start, ':', (size_t)(stop - start));
    return bytes_of(start, (size_t)((port ? port : stop) - start));
}

bool valueset_add(struct valueset *set, struct observable value) {
    if (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6) {
        unsigned length = value.value.data[value.value.size - 1];
        *(value.kind == OBSERVABLE_IPV4 ? &set->ipv4 : &set->ipv6[length / 64]) |= 1ull << length % 64;
    }
    if (value.kind == OBSERVABLE_URL) {
        struct bytes host = valueset_url_host(value.value);
        const uint8_t *behind = host.data + host.size, *end = value.value.data + value.value.size;
        if (host.size > 0 && behind < end && *behind == ']') behind++;
        if (!put(set, VALUESET_URL_HOST, host)) return false;
        if (host.size > 0 && behind < end && *behind == ':' && !put(set, VALUESET_URL_PORT, host)) return false;
    }
    return put(set, value.kind, value.value);
}

static bool beginnings_add(struct valueset *set, struct bytes url) {
    const uint8_t *query = memchr(url.data, '?', url.size);
    const uint8_t *path = url.size > 8 && memcmp(url.data, "https://", 8) == 0 ? memchr(url.data + 8, '/', url.size - 8) : NULL;
    if (path && !urlindex_add(&set->urls, hash_of(set, VALUESET_ORIGIN, bytes_of(url.data, (size_t)(path - url.data) + 1)), url))
        return false;
    return !query || urlindex_add(&set->urls, hash_of(set, VALUESET_PATH, bytes_of(url.data, (size_t)(query - url.data))), url);
}

size_t valueset_urls(const struct valueset *set, enum valueset_beginning which, struct bytes beginning,
                     struct bytes out[static URLINDEX_FOUND_MAX]) {
    return urlindex_find(&set->urls, hash_of(set, which, beginning), out);
}

static bool term_add(struct valueset *set, enum term_kind kind, struct bytes term) {
    const uint8_t *value = (const uint8_t *)memrchr(term.data, ':', term.size) + 1;
    const size_t size = (size_t)(term.data + term.size - value);
    if (!set->endings && !(set->endings = calloc(VALUESET_ENDING_WORDS, sizeof *set->endings))) return false;
    set->terms |= 1u << kind;
    if (kind != TERM_PERSON) identifier_endings_add(set->endings, VALUESET_ENDING_WORDS, bytes_of(value, size));
    if (kind == TERM_PERSON && size > 4 &&
        !(put(set, VALUESET_BORN, bytes_of(value, size)) && put(set, VALUESET_BORN, bytes_of(value, 4))))
        return false;
    return put(set, OBSERVABLE_TEXT, term);
}

bool valueset_add_with_search_key(struct valueset *set, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const enum term_kind term = value.kind == OBSERVABLE_TEXT ? term_kind_of(value.value) : TERM_NONE;
    if (term != TERM_NONE) return term_add(set, term, value.value);
    const struct observable sought = search_key_of(value, room);
    if (value.kind == OBSERVABLE_URL && !valueset_has(set, sought.kind, sought.value) && !beginnings_add(set, sought.value))
        return false;
    return valueset_add(set, value) && (bytes_equal(sought.value, value.value) || valueset_add(set, sought));
}

struct valueset valueset_asking(valueset_asks *asks, void *context) {
    static uint64_t all_bits = UINT64_MAX;
    struct valueset set = {.bits = &all_bits, .bit_mask = 63, .terms = ~0u, .asks = asks, .context = context};
    for (size_t kind = 0; kind <= VALUESET_BORN; kind++) set.kinds[kind] = true;
    return set;
}

bool valueset_has(const struct valueset *set, unsigned kind, struct bytes value) {
    if (set->asks)
        return kind >= OBSERVABLE_KIND_COUNT || set->asks(set->context, (struct observable){(enum observable_kind)kind, value});
    return set->kinds[kind] && valueset_has_hash(set, hash_of(set, kind, value));
}

bool valueset_has_address(const struct valueset *set, struct observable address) {
    uint8_t masked[17];
    const size_t bytes = address.value.size - 1;
    const uint64_t *lengths = address.kind == OBSERVABLE_IPV4 ? &set->ipv4 : set->ipv6;
    if (set->asks) return set->asks(set->context, address);
    memcpy(masked, address.value.data, bytes);
    /* Only the prefix lengths that the set has are tried, longest first, so that each clears more of the address. */
    for (size_t word = bytes / 8 + 1; word-- > 0;)
        for (uint64_t left = lengths[word]; left != 0;) {
            const size_t bit = 63 - (size_t)__builtin_clzll(left), length = 64 * word + bit;
            left -= 1ull << bit;
            for (size_t i = length / 8; i < bytes; i++) masked[i] &= (uint8_t)(i == length / 8 ? 0xff00 >> length % 8 : 0);
            masked[bytes] = (uint8_t)length;
            if (valueset_has_hash(set, hash_of(set, address.kind, bytes_of(masked, bytes + 1)))) return true;
        }
    return false;
}
