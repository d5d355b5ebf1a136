#include "node/web/web_socket.h"

#include "crypto/hash.h"
#include "node/base/clock.h"
#include "node/base/endpoint.h"
#include "node/web/web_limiter.h"

#include <arpa/inet.h>
#include <errno.h>
#include <microhttpd.h>
#include <sys/socket.h>
#include <unistd.h>

#define BACKLOG 128
#define PLACES  8 /* that one key may have: of those the longest unused is taken */

int web_listen(const char *endpoint) {
    char host[ENDPOINT_HOST_MAX];
    struct sockaddr_in six_not = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    uint16_t port;
    if (endpoint_split(bytes_of_text(endpoint), host, &port) != OK) return -1;
    bool ipv4 = inet_pton(AF_INET, host, &six_not.sin_addr) == 1;
    if (!ipv4 && inet_pton(AF_INET6, host, &six.sin6_addr) != 1) return -1;
    six_not.sin_port = six.sin6_port = htons(port);
    const struct sockaddr *address = ipv4 ? (const struct sockaddr *)&six_not : (const struct sockaddr *)&six;
    socklen_t size = ipv4 ? sizeof six_not : sizeof six;
    int fd = socket(ipv4 ? AF_INET : AF_INET6, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), on = 1;
    if (fd < 0) return -1;
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(fd, address, size) == 0 && listen(fd, BACKLOG) == 0) return fd;
    int number = errno;
    close(fd);
    errno = number;
    return -1;
}

uint64_t web_sockaddr_key(const struct sockaddr *from, const char *purpose) {
    uint8_t hash[HASH_BYTES];
    struct bytes address = bytes_of(NULL, 0);
    if (from && from->sa_family == AF_INET) address = bytes_of(&((const struct sockaddr_in *)(const void *)from)->sin_addr, 4);
    if (from && from->sa_family == AF_INET6) {
        const struct in6_addr *six = &((const struct sockaddr_in6 *)(const void *)from)->sin6_addr;
        /* A network of /64; but a listener on [::] sees all IPv4 clients in one such network. */
        address = IN6_IS_ADDR_V4MAPPED(six) ? bytes_of(six->s6_addr + 12, 4) : bytes_of(six->s6_addr, 8);
    }
    hash_of(hash, purpose, address, bytes_of(NULL, 0));
    return get_be64(hash);
}

uint64_t web_connection_key(struct MHD_Connection *connection) {
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    return web_sockaddr_key(info ? info->client_addr : NULL, "comity-web-address");
}

void web_door_notify(struct web_door *door, struct MHD_Connection *connection, void **guest, bool closed) {
    if (closed) {
        web_limiter_leave(door, *guest); /* its descriptor is closed after this */
        *guest = NULL;
        return;
    }
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
    if (info) *guest = web_limiter_enter(door, info->connect_fd, web_connection_key(connection), clock_monotonic_ms());
}

static struct web_client *client_find(struct web_client *clients, uint64_t key, unsigned rate, uint64_t now_ms) {
    struct web_client *places = &clients[key % (WEB_CLIENTS_MAX / PLACES) * PLACES], *oldest = places;
    for (size_t i = 0; i < PLACES; i++) {
        if (places[i].key == key && places[i].used_ms > 0) return &places[i];
        if (places[i].used_ms < oldest->used_ms) oldest = &places[i];
    }
    *oldest = (struct web_client){.key = key, .used_ms = now_ms, .tokens = 2.0 * rate};
    return oldest;
}

bool web_rate_take(struct web_client *clients, uint64_t key, unsigned rate) {
    const uint64_t now_ms = clock_monotonic_ms();
    struct web_client *client = client_find(clients, key, rate, now_ms);
    client->tokens += (double)(now_ms - client->used_ms) * rate / 1000.0;
    if (client->tokens > 2.0 * rate) client->tokens = 2.0 * rate;
    client->used_ms = now_ms;
    const bool taken = client->tokens >= 1.0;
    if (taken) client->tokens -= 1.0;
    return taken;
}
