#define _GNU_SOURCE /* makes the C library declare memrchr */
#include "node/formats/values/fingerprint.h"

#include "node/formats/values/address.h"
#include "node/formats/values/search_key.h"

#include <sodium.h>
#include <string.h>

/* an IPv4 address is shifted left by this many bits in its 64-bit fingerprint; the top bit stays free to distinguish addresses from
   hashes */
#define IPV4_SHIFT 31

static uint64_t hashed(const uint8_t *key, enum observable_kind kind, struct bytes value) {
    uint8_t text[1 + ITEM_VALUE_BYTES_MAX], hash[crypto_shorthash_BYTES];
    size_t size = value.size < ITEM_VALUE_BYTES_MAX ? value.size : ITEM_VALUE_BYTES_MAX;
    text[0] = (uint8_t)kind;
    memcpy(text + 1, value.data, size);
    crypto_shorthash(hash, text, 1 + size, key);
    return (get_be64(hash) | FINGERPRINT_HASHED) & ~0xffull;
}

static uint64_t ipv6(const uint8_t *key, const uint8_t *address, unsigned length) {
    uint8_t value[ADDRESS_IPV6_BYTES] = {0};
    memcpy(value, address, length / 8);
    value[ADDRESS_IPV6_BYTES - 1] = (uint8_t)length;
    return hashed(key, OBSERVABLE_IPV6, bytes_of(value, sizeof value));
}

/* Fingerprints the name and its parent domains that have a dot, so that a listed domain also finds its subdomains. */
static size_t names(uint64_t *out, const uint8_t *key, struct bytes name) {
    size_t count = 0;
    while (count < FINGERPRINTS_MAX) {
        const uint8_t *dot = memchr(name.data, '.', name.size);
        if (!dot && count > 0) break;
        out[count++] = hashed(key, OBSERVABLE_DOMAIN, name);
        if (!dot) break;
        name = bytes_of(dot + 1, (size_t)(name.data + name.size - dot) - 1);
    }
    return count;
}

size_t fingerprints_of(uint64_t out[static FINGERPRINTS_MAX], const uint8_t key[static FINGERPRINT_KEY_BYTES],
                       struct observable value) {
    static const unsigned lengths[] = {128, 64, 48};
    struct fingerprint_range own;
    if (value.kind == OBSERVABLE_DOMAIN) return names(out, key, value.value);
    if (value.kind == OBSERVABLE_IPV6) {
        for (size_t i = 0; i < 3; i++) out[i] = ipv6(key, value.value.data, lengths[i]);
        return 3;
    }
    if (!fingerprint_range(&own, key, value)) return 0;
    out[0] = own.first;
    return 1;
}

bool fingerprint_range(struct fingerprint_range *out, const uint8_t key[static FINGERPRINT_KEY_BYTES], struct observable value) {
    if (value.kind == OBSERVABLE_IPV4) {
        unsigned length = value.value.data[4];
        uint64_t first = get_be32(value.value.data);
        out->first = first << IPV4_SHIFT;
        out->last = (first | (0xffffffffull >> length)) << IPV4_SHIFT;
        return true;
    }
    if (value.kind == OBSERVABLE_IPV6) {
        unsigned length = value.value.data[ADDRESS_IPV6_BYTES - 1];
        out->first = out->last = ipv6(key, value.value.data, length);
        return length == 128 || length == 64 || length == 48;
    }
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    out->first = out->last = hashed(key, value.kind, search_key_of(value, room).value);
    return value.kind != OBSERVABLE_TEXT;
}
