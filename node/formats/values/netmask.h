/* netmask: the length of a network, from the ways in which people write it beside the address. Pure. */
#ifndef NODE_NETMASK_H
#define NODE_NETMASK_H

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/address.h"

/* Of "255.255.255.192" or "/26"; if `bare`, also of "26". -1: it is none. */
static inline int netmask_length(struct bytes text, bool bare) {
    const size_t slash = bytes_begins(text, "/");
    uint8_t address[ADDRESS_IPV6_BYTES];
    uint64_t length;
    if (slash) text = bytes_of(text.data + 1, text.size - 1);
    if ((slash || bare) && fields_number(&length, text, 128)) return (int)length;
    if (!bytes_begins(text, "255.") || memchr(text.data, '/', text.size) || !address_ipv4(address, text)) return -1;
    const uint32_t rest = ~get_be32(address);
    return (rest & (rest + 1)) == 0 ? 32 - __builtin_popcount(rest) : -1;
}

#endif
