/* ranges: a sorted set of IPv4 and IPv6 networks, for finding one that overlaps a given network. Pure. */
#ifndef NODE_NEVERBLOCK_RANGES_H
#define NODE_NEVERBLOCK_RANGES_H

#include "node/formats/values/address.h"

#define RANGES_ADDRESS_BYTES 16
#define RANGES_ADDRESS_BITS  128

/* A network, IPv4 as its mapped IPv6 form (::ffff:a.b.c.d). */
struct range {
    uint8_t address[RANGES_ADDRESS_BYTES];
    uint32_t parent; /* index of the narrowest network that contains this one; UINT32_MAX: none does */
    uint16_t list;
    uint8_t bits;
};

struct ranges {
    struct range *rows; /* the networks, sorted by address and then widest first, without duplicates */
    size_t count;
};

/* Converts the value of an address or network observable, whose host bits are zero, to a struct range. An IPv6 address that embeds
   an IPv4 address is treated as that IPv4 address. */
void range_of(struct range *out, struct bytes network);
/* Converts a struct range back to the value of an address or network observable (the inverse of range_of); returns a view into
   `value`. */
struct bytes range_network(uint8_t value[static ADDRESS_IPV6_BYTES], const struct range *range);

/* Call after filling in the networks (`rows`). Sorts them, drops duplicates (keeping the one from the never-block list with the
   lower number), and links each to the network that contains it. */
void ranges_finish(struct ranges *ranges);
/* Returns a network that overlaps this one, or null. */
const struct range *ranges_find(const struct ranges *ranges, const struct range *asked);

#endif
