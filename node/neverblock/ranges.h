/* ranges: networks of IPv4 and IPv6 in one order, to find one that shares an address with another. Pure. */
#ifndef NODE_NEVERBLOCK_RANGES_H
#define NODE_NEVERBLOCK_RANGES_H

#include "node/formats/values/address.h"

#define RANGES_ADDRESS_BYTES 16
#define RANGES_ADDRESS_BITS  128

/* A network, IPv4 as its mapped IPv6 form (::ffff:a.b.c.d). */
struct range {
    uint8_t address[RANGES_ADDRESS_BYTES];
    uint32_t parent; /* the narrowest network around it, or UINT32_MAX */
    uint16_t list;
    uint8_t bits;
};

struct ranges {
    struct range *rows; /* by address, the wider one first; no network twice */
    size_t count;
};

/* Of an observable's value, whose host bits are zero. An IPv6 address that stands for an IPv4 one is that one. */
void range_of(struct range *out, struct bytes network);
/* Back again: a view into `value`. */
struct bytes range_network(uint8_t value[static ADDRESS_IPV6_BYTES], const struct range *range);

/* After the rows were filled in: sorts them, drops doubles (the list with the lower number stays), and links each to the one around
   it. */
void ranges_finish(struct ranges *ranges);
/* A network that shares an address with this one; null: none. */
const struct range *ranges_find(const struct ranges *ranges, const struct range *asked);

#endif
