#define _GNU_SOURCE /* memmem, memrchr */
#include "node/export/export_url.h"

#include "node/base/texts.h"
#include "node/formats/values/address.h"

#include <string.h>

/* Decodes the percent escape at `at`; -1 if there is none. */
static int escaped(struct bytes text, size_t at) {
    if (text.size - at < 3 || text.data[at] != '%') return -1;
    int high = hex_digit_value(text.data[at + 1]), low = hex_digit_value(text.data[at + 2]);
    return high < 0 || low < 0 ? -1 : high << 4 | low;
}

/* --- host and port --- */

static bool port_read(unsigned *port, struct bytes text) {
    *port = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9' || *port > UINT16_MAX) return false;
        *port = *port * 10 + (unsigned)(text.data[i] - '0');
    }
    return *port <= UINT16_MAX;
}

static void host_put(struct export_url *out, struct bytes host) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    char text[ADDRESS_TEXT_BYTES];
    memcpy(out->host, host.data, host.size);
    out->host_size = host.size;
    if (host.data[0] != '[' || !address_ipv6(address, bytes_of(host.data + 1, host.size - 2)) || address[16] != 128) return;
    address_text(text, bytes_of(address, sizeof address));
    out->host_size = strlen(text) + 2;
    out->host[0] = '[';
    memcpy(out->host + 1, text, strlen(text));
    out->host[out->host_size - 1] = ']';
}

/* Parses user:password@host:port. */
static bool authority_read(struct export_url *out, struct bytes text) {
    const uint8_t *end = text.data + text.size, *user = memrchr(text.data, '@', text.size), *at = user ? user + 1 : text.data;
    const uint8_t *bracket = at < end && *at == '[' ? memchr(at, ']', (size_t)(end - at)) : NULL;
    if (at == end || (*at == '[' && !bracket)) return false;
    const uint8_t *behind = bracket ? bracket : at, *colon = memchr(behind, ':', (size_t)(end - behind));
    size_t size = (size_t)((colon ? colon : end) - at);
    if (size == 0) return false;
    host_put(out, bytes_of(at, size));
    out->port = 0;
    if (colon && !port_read(&out->port, bytes_of(colon + 1, (size_t)(end - colon - 1)))) return false;
    if (out->port == (out->secure ? 443u : 80u)) out->port = 0;
    return true;
}

/* --- path and query --- */

static void sent_put(struct export_url *out, struct bytes text) {
    static const char digits[] = "0123456789ABCDEF";
    for (size_t i = 0; i < text.size; i++) {
        uint8_t c = text.data[i];
        if (c > ' ' && c < 0x7f) {
            out->sent[out->sent_size++] = c;
            continue;
        }
        out->sent[out->sent_size++] = '%';
        out->sent[out->sent_size++] = (uint8_t)digits[c >> 4];
        out->sent[out->sent_size++] = (uint8_t)digits[c & 15];
    }
}

/* The number of dots in a path segment that has only dots ("%2e" counts as one); 0 for any other segment. */
static size_t dots_of(struct bytes segment) {
    size_t dots = 0;
    for (size_t i = 0; i < segment.size; dots++) {
        if (segment.data[i] != '.' && escaped(segment, i) != '.') return 0;
        i += segment.data[i] == '.' ? 1 : 3;
    }
    return dots;
}

/* Removes "." and ".." segments, as clients do before a request (RFC 3986 5.2.4). `path` is empty or begins with a slash. */
static void path_put(struct export_url *out, struct bytes path) {
    for (size_t at = 0, end; at < path.size; at = end) {
        for (end = at + 1; end < path.size && path.data[end] != '/'; end++) continue;
        struct bytes segment = bytes_of(path.data + at + 1, end - at - 1);
        size_t dots = dots_of(segment);
        if (dots == 2)
            while (out->sent_size > 0 && out->sent[--out->sent_size] != '/') continue;
        if (dots != 1 && dots != 2)
            sent_put(out, bytes_of(path.data + at, end - at));
        else if (end == path.size)
            out->sent[out->sent_size++] = '/';
    }
    if (out->sent_size == 0) out->sent[out->sent_size++] = '/';
}

static void decode(struct export_url *out, size_t path_size) {
    struct bytes sent = bytes_of(out->sent, out->sent_size);
    uint8_t before = 0;
    out->steady = true;
    for (size_t i = 0; i < sent.size;) {
        int byte = escaped(sent, i);
        uint8_t c = byte < 0 ? sent.data[i] : (uint8_t)byte;
        bool odd = c == 0 || c == '\\' || c >= 0x80 || (c == '/' && (byte >= 0 || before == '/')) || (c == 'u' && before == '%');
        if (i < path_size && odd) out->steady = false;
        out->decoded[out->decoded_size++] = before = c;
        i += byte < 0 ? 1 : 3;
    }
}

enum export_reason export_url_read(struct export_url *out, struct bytes url) {
    const uint8_t *end = url.data + url.size, *mark = url.size > 3 ? memmem(url.data, url.size, "://", 3) : NULL;
    struct bytes scheme = bytes_of(url.data, mark ? (size_t)(mark - url.data) : 0);
    out->secure = bytes_equal_text(scheme, "https");
    out->sent_size = out->decoded_size = 0;
    if (!mark || url.size > ITEM_VALUE_BYTES_MAX || !(out->secure || bytes_equal_text(scheme, "http"))) return EXPORT_SCHEME;
    const uint8_t *at = mark + 3, *path = at, *fragment = memchr(at, '#', (size_t)(end - at));
    if (fragment) end = fragment;
    while (path < end && *path != '/' && *path != '?') path++;
    if (path == at || !authority_read(out, bytes_of(at, (size_t)(path - at)))) return EXPORT_NAME;
    const uint8_t *query = memchr(path, '?', (size_t)(end - path));
    path_put(out, bytes_of(path, (size_t)((query ? query : end) - path)));
    size_t path_size = out->sent_size;
    if (query) sent_put(out, bytes_of(query, (size_t)(end - query)));
    decode(out, path_size);
    return EXPORT_FITS;
}
