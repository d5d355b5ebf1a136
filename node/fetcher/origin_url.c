#include "node/fetcher/origin_url.h"

#include "crypto/units.h"
#include "node/base/fields.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static size_t host_size(const char *host) {
    if (*host != '[') return strspn(host, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
    const size_t size = 1 + strspn(host + 1, "abcdefABCDEF0123456789:.");
    return host[size] == ']' ? size + 1 : 0;
}

static bool is_loopback(const char *host) {
    return strcmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0 ||
           (strncmp(host, "127.", 4) == 0 && !host[strspn(host, "0123456789.")]);
}

const char *origin_url_read(struct origin_url *out, const char *url) {
    *out = (struct origin_url){.secure = strncasecmp(url, "https://", 8) == 0};
    if (!out->secure && strncasecmp(url, "http://", 7) != 0) return "it must begin with https:// or http://";
    for (const char *at = url; *at; at++)
        if (*at <= ' ' || *at > '~' || *at == '\\' || *at == '#')
            return "write blanks, backslashes, '#' and non-ASCII characters as %XX";
    const size_t host_at = out->secure ? 8 : 7, host_end = host_at + host_size(url + host_at);
    const uint64_t usual = out->secure ? 443 : 80;
    uint64_t port = usual;
    out->path_at = host_at + strcspn(url + host_at, "/?");
    out->query_at = strcspn(url, "?");
    if (memchr(url, '@', out->path_at)) return "it names a user: put user and password into a file, and give --credentials";
    if (host_end == host_at || host_end - host_at > DOMAIN_BYTES_MAX || (host_end < out->path_at && url[host_end] != ':'))
        return "its host is not valid";
    if (host_end < out->path_at &&
        (!fields_number(&port, bytes_of(url + host_end + 1, out->path_at - host_end - 1), 65535) || port == 0))
        return "its port is not valid";
    for (size_t i = 0; i < host_end; i++) out->text[i] = (char)tolower(url[i]);
    out->loopback = is_loopback(out->text + host_at);
    if (port != usual) snprintf(out->text + host_end, sizeof out->text - host_end, ":%u", (unsigned)port);
    return NULL;
}

const char *origin_url_host(const struct origin_url *origin) { return origin->text + (origin->secure ? 8 : 7); }

bool origin_url_among(const struct origin_url *origin, const char *hosts) {
    const char *host = origin_url_host(origin);
    for (const char *end; (end = strchr(hosts, ',')) != NULL; hosts = end + 1)
        if ((size_t)(end - hosts) == strlen(host) && strncmp(hosts, host, strlen(host)) == 0) return true;
    return false;
}

const char *origin_url_hosts_add(char *hosts, size_t room, const char *host) {
    char url[ORIGIN_URL_BYTES + 16];
    struct origin_url origin;
    if (snprintf(url, sizeof url, "%s%s", strstr(host, "://") ? "" : "https://", host) >= (int)sizeof url) return "it is too long";
    const char *problem = origin_url_read(&origin, url);
    const size_t size = strlen(hosts);
    if (problem || origin_url_among(&origin, hosts)) return problem;
    if (size + strlen(origin_url_host(&origin)) + 2 > room) return "the list has too many such hosts";
    snprintf(hosts + size, room - size, "%s,", origin_url_host(&origin));
    return NULL;
}
