#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/values/url_form.h"

#include "node/base/texts.h"
#include "node/formats/values/address.h"

#include <string.h>

struct parts {
    struct bytes front; /* the URL's part before the host: scheme, "://", user and password */
    struct bytes host;
    struct bytes port; /* the port with its colon; empty: none */
    struct bytes path;
    struct bytes rest; /* query and fragment */
    const char *usual_port;
};

static const struct {
    const char *scheme, *port;
} schemes[] = {{"http", ":80"}, {"https", ":443"}, {"ftp", ":21"}, {"ws", ":80"}, {"wss", ":443"}};

static const char *usual_port(struct bytes scheme) {
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
        if (bytes_equal_text(scheme, schemes[i].scheme)) return schemes[i].port;
    return NULL;
}

static struct bytes between(const uint8_t *from, const uint8_t *to) { return bytes_of(from, (size_t)(to - from)); }

static bool split(struct parts *out, struct bytes url) {
    const uint8_t *end = url.data + url.size, *mark = url.size > 3 ? memchr(url.data, ':', url.size - 3) : NULL;
    if (!mark || !(out->usual_port = usual_port(between(url.data, mark)))) return false;
    const uint8_t *host = mark + 3, *at = host, *port = NULL, *path_end;
    for (; at < end && *at != '/' && *at != '?' && *at != '#'; at++) {
        if (*at == '@') {
            host = at + 1;
            port = NULL;
        }
        if (*at == ']') port = NULL;
        if (*at == ':') port = at;
    }
    for (path_end = at; path_end < end && *path_end != '?' && *path_end != '#';) path_end++;
    out->front = between(url.data, host);
    out->host = between(host, port ? port : at);
    out->port = between(port ? port : at, at);
    out->path = between(at, path_end);
    out->rest = between(path_end, end);
    return true;
}

/* --- escapes --- */

static bool unreserved(int c) {
    return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '-' || c == '.' || c == '_' || c == '~';
}

/* True if every '%' begins a valid escape. If not, the caller decodes nothing, because decoding other escapes could turn a stray
   '%' into a new escape. */
static bool escapes_sound(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] == '%' &&
            (text.size - i < 3 || hex_digit_value(text.data[i + 1]) < 0 || hex_digit_value(text.data[i + 2]) < 0))
            return false;
    return true;
}

static size_t escapes_put(uint8_t *out, struct bytes text) {
    static const char digits[] = "0123456789ABCDEF";
    size_t size = 0;
    for (size_t i = 0; i < text.size; i++) {
        unsigned byte = text.data[i];
        if (byte == '%') {
            /* Decode the escape %XX. escapes_sound() has already checked that both characters after the '%' are hexadecimal
               digits. */
            byte = ((unsigned)hex_digit_value(text.data[i + 1]) << 4 | (unsigned)hex_digit_value(text.data[i + 2])) & 255;
            i += 2;
            if (unreserved((int)byte)) {
                out[size++] = (uint8_t)byte;
                continue;
            }
        } else if (byte < 0x80) {
            out[size++] = (uint8_t)byte;
            continue;
        }
        out[size++] = '%';
        out[size++] = (uint8_t)digits[byte >> 4];
        out[size++] = (uint8_t)digits[byte & 15];
    }
    return size;
}

/* --- "." and ".." (RFC 3986 5.2.4) --- */

/* Resolves "." and ".." in place. The path must begin with a slash. */
static size_t dots_resolve(uint8_t *path, size_t size) {
    size_t kept = 0;
    for (size_t at = 0, end; at < size; at = end) {
        for (end = at + 1; end < size && path[end] != '/';) end++;
        size_t segment = end - at - 1, last = end == size;
        bool one = segment == 1 && path[at + 1] == '.', two = segment == 2 && path[at + 1] == '.' && path[at + 2] == '.';
        if (two)
            while (kept > 0 && path[--kept] != '/') continue;
        if (one || two) {
            if (last) path[kept++] = '/';
            continue;
        }
        memmove(path + kept, path + at, end - at);
        kept += end - at;
    }
    if (kept == 0) path[kept++] = '/';
    return kept;
}

/* --- the whole URL --- */

static size_t host_put(uint8_t *out, struct bytes host) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    char text[ADDRESS_TEXT_BYTES];
    if (host.size > 2 && host.data[0] == '[' && address_ipv6(address, bytes_of(host.data + 1, host.size - 2)) &&
        address[ADDRESS_IPV6_BYTES - 1] == 128) {
        address_text(text, bytes_of(address, sizeof address));
        struct bytes written = bytes_of_text(text);
        out[0] = '[';
        memcpy(out + 1, written.data, written.size);
        out[written.size + 1] = ']';
        return written.size + 2;
    }
    memcpy(out, host.data, host.size);
    return host.size;
}

/* Counts the non-ASCII bytes, which clients send as escapes (RFC 3987 3.1). */
static size_t letters_beyond(struct bytes text) {
    size_t count = 0;
    for (size_t i = 0; i < text.size; i++) count += text.data[i] >= 0x80;
    return count;
}

/* True if the URL is already in normal form, as almost all are. */
static bool plain(const struct parts *parts) {
    bool port = parts->port.size == 1 || bytes_equal_text(parts->port, parts->usual_port);
    return !port && parts->path.size > 0 && parts->host.size > 0 && parts->host.data[0] != '[' &&
           !memmem(parts->path.data, parts->path.size, "/.", 2) &&
           !memchr(parts->path.data, '%', parts->path.size + parts->rest.size) &&
           letters_beyond(bytes_of(parts->path.data, parts->path.size + parts->rest.size)) == 0;
}

struct bytes url_form(struct bytes url, struct arena *arena) {
    struct parts parts;
    if (!split(&parts, url) || plain(&parts)) return url;
    uint8_t *out = arena_take(arena, url.size + 2 * letters_beyond(url) + ADDRESS_TEXT_BYTES);
    if (!out) return bytes_of(NULL, 0);
    size_t size = parts.front.size;
    memcpy(out, parts.front.data, size);
    size += host_put(out + size, parts.host);
    if (parts.port.size > 1 && !bytes_equal_text(parts.port, parts.usual_port)) {
        memcpy(out + size, parts.port.data, parts.port.size);
        size += parts.port.size;
    }
    uint8_t *path = out + size;
    struct bytes behind = bytes_of(parts.path.data, parts.path.size + parts.rest.size);
    bool sound = escapes_sound(behind);
    size_t path_size = sound ? escapes_put(path, parts.path) : parts.path.size;
    if (!sound && path_size > 0) memcpy(path, parts.path.data, path_size);
    size += dots_resolve(path, path_size);
    if (sound)
        size += escapes_put(out + size, parts.rest);
    else if (parts.rest.size > 0) {
        memcpy(out + size, parts.rest.data, parts.rest.size);
        size += parts.rest.size;
    }
    /* If ".." has removed the stray '%', the other escapes can be put into their normal form after all. */
    if (!sound && escapes_sound(between(path, out + size))) return url_form(bytes_of(out, size), arena);
    return bytes_equal(bytes_of(out, size), url) ? url : bytes_of(out, size);
}
