/* Parses address ranges, netmasks and wildcards; implements reading_networks of reading.h. */
#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/values/address.h"
#include "node/base/texts.h"
#include "node/formats/values/reading.h"

#include <string.h>

struct range {
    size_t bytes; /* size of an address: 4 or 16 */
    uint8_t first[16], last[16];
};

/* Parses one IP address without a prefix length into `out`. Returns its size in bytes, 4 or 16; 0: the text is no such address. */
static size_t address_read(uint8_t out[static 16], struct bytes text) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    text = bytes_trimmed(text);
    if (text.size == 0 || memchr(text.data, '/', text.size)) return 0;
    size_t size = address_ipv4(address, text) ? 4 : address_ipv6(address, text) ? 16 : 0;
    if (size > 0) memcpy(out, address, size);
    return size;
}

/* Reads the "31" of 192.0.2.16-31: the range's last octet. */
static bool octet_read(uint8_t *out, struct bytes text) {
    unsigned number = 0;
    text = bytes_trimmed(text);
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9' || i == 3) return false;
        number = number * 10 + (text.data[i] - '0');
    }
    *out = (uint8_t)number;
    return text.size > 0 && number <= 255;
}

static bool dashed(struct range *out, struct bytes text) {
    static const char *const dashes[] = {"-", "\xe2\x80\x93", "\xe2\x80\x94", " to "};
    for (size_t i = 0; i < countof(dashes); i++) {
        const uint8_t *dash = memmem(text.data, text.size, dashes[i], strlen(dashes[i]));
        if (!dash) continue;
        const uint8_t *behind = dash + strlen(dashes[i]);
        struct bytes second = bytes_of(behind, (size_t)(text.data + text.size - behind));
        out->bytes = address_read(out->first, bytes_of(text.data, (size_t)(dash - text.data)));
        if (out->bytes == 0) return false;
        if (address_read(out->last, second) == out->bytes) return true;
        memcpy(out->last, out->first, 3);
        return out->bytes == 4 && octet_read(&out->last[3], second);
    }
    return false;
}

/* Reads a netmask (255.255.255.0), or a wildcard mask as in routers' access lists (0.0.0.255). */
static bool mask_read(uint32_t *hosts, const uint8_t mask[static 4]) {
    uint32_t bits = get_be32(mask);
    *hosts = mask[0] == 255 ? ~bits : bits;
    return (mask[0] == 255 || (mask[0] == 0 && bits != 0)) && (*hosts & (*hosts + 1)) == 0;
}

static bool masked(struct range *out, struct bytes text, const char **reason) {
    uint8_t mask[16];
    uint32_t hosts;
    const uint8_t *gap = text.data;
    while (gap<text.data + text.size && * gap> ' ' && *gap != '/') gap++;
    if (gap == text.data + text.size) return false;
    out->bytes = address_read(out->first, bytes_of(text.data, (size_t)(gap - text.data)));
    if (out->bytes != 4 || address_read(mask, bytes_of(gap + 1, (size_t)(text.data + text.size - gap - 1))) != 4 ||
        !mask_read(&hosts, mask))
        return false;
    put_be32(out->last, get_be32(out->first) | hosts);
    if ((get_be32(out->first) & hosts) != 0) *reason = "host bits are set after the network part that the netmask names";
    return true;
}

/* Reads "192.0.2.*". */
static bool starred(struct range *out, struct bytes text) {
    char address[16] = "";
    size_t stars = 0, dots = 0;
    if (text.size >= sizeof address || text.size < 3 || text.data[text.size - 1] != '*') return false;
    for (size_t i = 0; i < text.size; i++) {
        bool star = text.data[i] == '*';
        if (text.data[i] == '.') dots++;
        if (stars > 0 && !star && text.data[i] != '.') return false;
        stars += star;
        address[i] = star ? '0' : (char)text.data[i];
    }
    out->bytes = dots == 3 && stars < 4 ? address_read(out->first, bytes_of_text(address)) : 0;
    memcpy(out->last, out->first, 4);
    if (out->bytes == 4) memset(out->last + 4 - stars, 255, stars);
    return out->bytes == 4;
}

/* --- the fewest networks --- */

/* The network's last address: all bits after `prefix` are set. */
static void last_of(uint8_t *out, const uint8_t *first, size_t bytes, size_t prefix) {
    for (size_t i = 0; i < bytes; i++) {
        unsigned keep = prefix >= 8 * (i + 1) ? 0 : prefix <= 8 * i ? 0xff : 0xffu >> (prefix - 8 * i);
        out[i] = (uint8_t)(first[i] | keep);
    }
}

/* Increments the address; false if it was the highest. */
static bool next(uint8_t *address, size_t bytes) {
    for (size_t i = bytes; i-- > 0;)
        if (++address[i] != 0) return true;
    return false;
}

static size_t networks_put(struct observable *out, struct range *range, struct arena *arena) {
    size_t count = 0, bits = 8 * range->bytes;
    bool more = true;
    while (more && memcmp(range->first, range->last, range->bytes) <= 0 && count < READING_NETWORKS_MAX) {
        uint8_t last[16], network[ADDRESS_IPV6_BYTES];
        size_t prefix = bits;
        while (prefix > 0 && (range->first[(prefix - 1) / 8] >> (7 - (prefix - 1) % 8) & 1) == 0) {
            last_of(last, range->first, range->bytes, prefix - 1);
            if (memcmp(last, range->last, range->bytes) > 0) break;
            prefix--;
        }
        memcpy(network, range->first, range->bytes);
        network[range->bytes] = (uint8_t)prefix;
        out[count] = (struct observable){range->bytes == 4 ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6,
                                         arena_copy(arena, bytes_of(network, range->bytes + 1))};
        if (out[count++].value.size == 0) return 0;
        last_of(range->first, range->first, range->bytes, prefix);
        more = next(range->first, range->bytes);
    }
    return count;
}

size_t reading_networks(struct observable out[static READING_NETWORKS_MAX], struct bytes text, struct arena *arena,
                        const char **reason) {
    struct range range = {0};
    text = observable_refang(reading_plain(text, arena), arena);
    *reason = NULL;
    if (!dashed(&range, text) && !masked(&range, text, reason) && !starred(&range, text)) return 0;
    if (memcmp(range.first, range.last, range.bytes) > 0) *reason = "the range ends before it begins";
    size_t count = *reason ? 0 : networks_put(out, &range, arena);
    if (count == 0 && !*reason) *reason = "out of memory";
    return count;
}
