#include "node/net/proxy.h"

#include "node/base/endpoint.h"
#include "node/net/address_kind.h"

#include <arpa/inet.h>
#include <string.h>
#include <strings.h>

static bool host_matches(const char *host, const char *pattern, size_t pattern_bytes) {
    const size_t size = strlen(host);
    if (pattern_bytes > size || (pattern[0] != '.' && pattern_bytes != size)) return false;
    return strncasecmp(host + size - pattern_bytes, pattern, pattern_bytes) == 0;
}

bool proxy_bypassed(const char *except, const char *endpoint) {
    static const char between[] = " ,[]";
    char host[ENDPOINT_HOST_MAX];
    uint16_t port;
    if (endpoint_split(bytes_of_text(endpoint), host, &port) != OK) return false;
    for (const char *at = except + strspn(except, between); *at; at += strspn(at, between)) {
        const size_t size = strcspn(at, between);
        if (host_matches(host, at, size)) return true;
        at += size;
    }
    return false;
}

unsigned proxy_target_kind(struct bytes endpoint) {
    char host[ENDPOINT_HOST_MAX];
    struct in_addr address;
    uint16_t port;
    if (endpoint_split(endpoint, host, &port) != OK || port == 0) return ADDRESS_NOWHERE;
    if (endpoint_literal(endpoint, false)) return address_kind(endpoint);
    for (size_t size = strlen(host); size > 0 && host[size - 1] == '.';) host[--size] = 0;
    if (!host[0] || inet_aton(host, &address) != 0) return ADDRESS_NOWHERE;
    /* "localhost" and all names under it mean this machine (RFC 6761, 6.3) */
    const bool local = strcasecmp(host, "localhost") == 0 || host_matches(host, ".localhost", strlen(".localhost"));
    return local ? ADDRESS_LOOPBACK : ADDRESS_PUBLIC;
}
