#include "node/net/address_kind.h"

#include "node/base/endpoint.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

struct range {
    uint32_t first;
    unsigned bits;
    enum address_kind kind;
};

static const struct range ranges[] = {
    {0x7f000000, 8, ADDRESS_LOOPBACK}, {0x0a000000, 8, ADDRESS_PRIVATE},     {0xac100000, 12, ADDRESS_PRIVATE},
    {0xc0a80000, 16, ADDRESS_PRIVATE}, {0x64400000, 10, ADDRESS_PRIVATE},    {0xc6120000, 15, ADDRESS_PRIVATE},
    {0x00000000, 8, ADDRESS_NOWHERE},  {0xa9fe0000, 16, ADDRESS_LINK_LOCAL}, {0xe0000000, 3, ADDRESS_NOWHERE},
};

static unsigned kind_ipv4(uint32_t address) {
    for (size_t i = 0; i < countof(ranges); i++)
        if (((address ^ ranges[i].first) >> (32 - ranges[i].bits)) == 0) return ranges[i].kind;
    return ADDRESS_PUBLIC;
}

static unsigned kind_ipv6(const struct in6_addr *address) {
    static const uint8_t nat64[12] = {0, 0x64, 0xff, 0x9b};
    const uint8_t *bytes = address->s6_addr;
    if (IN6_IS_ADDR_LOOPBACK(address)) return ADDRESS_LOOPBACK;
    if (IN6_IS_ADDR_UNSPECIFIED(address) || IN6_IS_ADDR_MULTICAST(address)) return ADDRESS_NOWHERE;
    if (IN6_IS_ADDR_V4MAPPED(address) || IN6_IS_ADDR_V4COMPAT(address) || memcmp(bytes, nat64, sizeof nat64) == 0)
        return kind_ipv4(get_be32(bytes + 12));
    /* a 6to4 address: classify the IPv4 address in it */
    if (bytes[0] == 0x20 && bytes[1] == 0x02) return kind_ipv4(get_be32(bytes + 2));
    if (IN6_IS_ADDR_LINKLOCAL(address)) return ADDRESS_LINK_LOCAL;
    return (bytes[0] & 0xfe) == 0xfc || IN6_IS_ADDR_SITELOCAL(address) ? ADDRESS_PRIVATE : ADDRESS_PUBLIC;
}

/* Converts an endpoint to a socket address; false for a host name. */
static bool address_read(struct bytes endpoint, struct sockaddr_storage *out, socklen_t *size,
                         char host[static ENDPOINT_HOST_MAX]) {
    struct sockaddr_in *ipv4 = (struct sockaddr_in *)(void *)out;
    struct sockaddr_in6 *ipv6 = (struct sockaddr_in6 *)(void *)out;
    uint16_t port;
    memset(out, 0, sizeof *out);
    host[0] = 0;
    if (endpoint_split(endpoint, host, &port) != OK) return false;
    if (inet_pton(AF_INET, host, &ipv4->sin_addr) == 1) {
        ipv4->sin_family = AF_INET;
        ipv4->sin_port = htons(port);
        *size = sizeof *ipv4;
        return true;
    }
    if (inet_pton(AF_INET6, host, &ipv6->sin6_addr) != 1) return false;
    ipv6->sin6_family = AF_INET6;
    ipv6->sin6_port = htons(port);
    *size = sizeof *ipv6;
    return true;
}

bool address_of_endpoint(struct bytes endpoint, struct sockaddr_storage *out, socklen_t *size) {
    char host[ENDPOINT_HOST_MAX];
    return address_read(endpoint, out, size, host);
}

static unsigned kind_of(const struct sockaddr_storage *address) {
    if (address->ss_family == AF_INET)
        return kind_ipv4(ntohl(((const struct sockaddr_in *)(const void *)address)->sin_addr.s_addr));
    return kind_ipv6(&((const struct sockaddr_in6 *)(const void *)address)->sin6_addr);
}

unsigned address_kind(struct bytes endpoint) {
    struct sockaddr_storage address;
    socklen_t size;
    char host[ENDPOINT_HOST_MAX];
    if (address_read(endpoint, &address, &size, host)) return kind_of(&address);
    return strcasecmp(host, "localhost") == 0 ? ADDRESS_LOOPBACK : 0;
}

unsigned address_kind_from(struct bytes endpoint) {
    struct sockaddr_storage address;
    socklen_t size;
    char host[ENDPOINT_HOST_MAX];
    unsigned kind = 0;
    if (!address_read(endpoint, &address, &size, host)) return 0;
    /* To learn which local address would be used to reach the endpoint, connect a datagram socket. That only looks up the route,
       and sends nothing. */
    int fd = socket(address.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return 0;
    if (connect(fd, (const struct sockaddr *)&address, size) == 0) {
        size = sizeof address;
        if (getsockname(fd, (struct sockaddr *)&address, &size) == 0) kind = kind_of(&address);
    }
    close(fd);
    return kind;
}
