#include "node/neverblock/ranges.h"

#include "crypto/bisect.h"

#include <stdlib.h>

#define NONE UINT32_MAX

/* The IPv6 prefixes that embed an IPv4 address: IPv4-mapped (RFC 4291 2.5.5.2) and NAT64 (RFC 6052 2.1). */
static const uint8_t mapped[12] = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
static const uint8_t nat64[12] = {0, 0x64, 0xff, 0x9b};

void range_of(struct range *out, struct bytes network) {
    *out = (struct range){.parent = NONE, .bits = network.data[network.size - 1]};
    if (network.size == ADDRESS_IPV4_BYTES) {
        memcpy(out->address, mapped, sizeof mapped);
        memcpy(out->address + sizeof mapped, network.data, 4);
        out->bits = (uint8_t)(out->bits + 96);
        return;
    }
    memcpy(out->address, network.data, RANGES_ADDRESS_BYTES);
    if (out->bits >= 96 && memcmp(out->address, nat64, sizeof nat64) == 0) memcpy(out->address, mapped, sizeof mapped);
}

struct bytes range_network(uint8_t value[static ADDRESS_IPV6_BYTES], const struct range *range) {
    bool four = range->bits >= 96 && memcmp(range->address, mapped, sizeof mapped) == 0;
    size_t skip = four ? sizeof mapped : 0, bytes = RANGES_ADDRESS_BYTES - skip;
    memcpy(value, range->address + skip, bytes);
    value[bytes] = (uint8_t)(range->bits - 8 * skip);
    return bytes_of(value, bytes + 1);
}

/* True if the network `inner` lies inside the network `outer`. `inner` must not be wider than `outer`. */
static bool range_holds(const struct range *outer, const struct range *inner) {
    size_t whole = outer->bits / 8;
    unsigned rest = outer->bits % 8;
    if (inner->bits < outer->bits || memcmp(outer->address, inner->address, whole) != 0) return false;
    return rest == 0 || ((outer->address[whole] ^ inner->address[whole]) & (0xff << (8 - rest)) & 0xff) == 0;
}

static int range_compare(const void *a, const void *b) {
    const struct range *x = a, *y = b;
    int order = memcmp(x->address, y->address, RANGES_ADDRESS_BYTES);
    if (order == 0) order = (x->bits > y->bits) - (x->bits < y->bits);
    return order;
}

static int range_sort(const void *a, const void *b) {
    const struct range *x = a, *y = b;
    int order = range_compare(a, b);
    return order ? order : (x->list > y->list) - (x->list < y->list);
}

/* Sorts the networks, drops duplicates, and links each to the network that contains it. */
void ranges_finish(struct ranges *ranges) {
    size_t kept = 0;
    if (ranges->count == 0) return;
    qsort(ranges->rows, ranges->count, sizeof *ranges->rows, range_sort);
    for (size_t i = 0; i < ranges->count; i++) {
        struct range *row = &ranges->rows[kept];
        if (kept > 0 && range_compare(&ranges->rows[kept - 1], &ranges->rows[i]) == 0) continue;
        *row = ranges->rows[i];
        uint32_t around = kept > 0 ? (uint32_t)kept - 1 : NONE;
        while (around != NONE && !range_holds(&ranges->rows[around], row)) around = ranges->rows[around].parent;
        row->parent = around;
        kept++;
    }
    ranges->count = kept;
}

/* Returns a stored network that overlaps `asked`, or null. Networks are nested or disjoint, so only these can overlap: the last
   network that sorts before `asked`, the networks containing that one, and the next network in order. */
const struct range *ranges_find(const struct ranges *ranges, const struct range *asked) {
    const size_t low = BISECT(i, 0, ranges->count, range_compare(&ranges->rows[i], asked) <= 0);
    for (uint32_t at = low > 0 ? (uint32_t)low - 1 : NONE; at != NONE; at = ranges->rows[at].parent)
        if (range_holds(&ranges->rows[at], asked)) return &ranges->rows[at];
    return low < ranges->count && range_holds(asked, &ranges->rows[low]) ? &ranges->rows[low] : NULL;
}
