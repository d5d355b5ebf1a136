#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/url_form.h"

#include "node/base/texts.h"

#include <stdio.h>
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
    for (size_t i = 0; i < countof(schemes); i++)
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

/* --- the comparable form --- */

static bool number_read(uint64_t *out, struct bytes text, unsigned base) {
    *out = 0;
    for (size_t i = 0; i < text.size; i++) {
        const int digit = hex_digit_value(text.data[i]);
        if (digit < 0 || (unsigned)digit >= base || *out > UINT32_MAX) return false;
        *out = *out * base + (unsigned)digit;
    }
    return *out <= UINT32_MAX;
}

bool url_numeric_host(uint8_t out[static ADDRESS_IPV4_BYTES], struct bytes host) {
    uint64_t address = 0, number;
    for (unsigned bits = 32; bits > 0 && host.size > 0 && host.data[0] != '.'; bits -= 8) {
        const uint8_t *end = host.data + host.size, *dot = memchr(host.data, '.', host.size);
        const struct bytes part = between(host.data, dot ? dot : end);
        const bool hex = part.size > 1 && part.data[0] == '0' && (part.data[1] | 0x20) == 'x';
        if (!number_read(&number, hex ? bytes_of(part.data + 2, part.size - 2) : part, hex ? 16 : part.data[0] == '0' ? 8 : 10))
            return false;
        /* The last number fills all the bytes that are left. */
        if (number >> (dot ? 8 : bits) != 0) return false;
        if (!dot) {
            put_be32(out, (uint32_t)(address | number));
            out[4] = 32;
            return true;
        }
        address |= number << (bits - 8);
        host = between(dot + 1, end);
    }
    return false;
}

/* Appends to the text, and returns the copy. */
static struct bytes comparable_put(struct url_comparable *out, struct bytes text) {
    uint8_t *at = out->room + out->text.size;
    if (text.size > 0) memcpy(at, text.data, text.size);
    out->text.size += text.size;
    return bytes_of(at, text.size);
}

/* Appends a scheme or a name in lower case. Returns the copy; empty if it has other characters than letters, digits and `marks`. */
static struct bytes word_put(struct url_comparable *out, struct bytes text, const char *marks) {
    uint8_t *at = out->room + out->text.size;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t c = text.data[i], small = c | 0x20;
        const bool letter = small >= 'a' && small <= 'z';
        if (!letter && !(c >= '0' && c <= '9') && !(c && strchr(marks, c))) return bytes_of(NULL, 0);
        at[i] = letter ? small : c;
    }
    out->text.size += text.size;
    return bytes_of(at, text.size);
}

static bool site_put(struct url_comparable *out, struct bytes host) {
    char address[ADDRESS_TEXT_BYTES], bracketed[ADDRESS_TEXT_BYTES + 2];
    uint8_t plain_host[3 * 256];
    /* Escapes hide a name from people, not from browsers. */
    if (host.size <= sizeof plain_host / 3 && memchr(host.data, '%', host.size) && escapes_sound(host))
        host = bytes_of(plain_host, escapes_put(plain_host, host));
    const bool six = host.size > 2 && host.data[0] == '[' && host.data[host.size - 1] == ']';
    while (host.size > 0 && host.data[host.size - 1] == '.') host.size--;
    if (six ? !address_ipv6(out->address, bytes_of(host.data + 1, host.size - 2)) : !url_numeric_host(out->address, host)) {
        out->host = word_put(out, host, "-_.");
        out->site = (struct observable){OBSERVABLE_DOMAIN, out->host};
        return out->host.size > 0;
    }
    out->site = six ? (struct observable){OBSERVABLE_IPV6, bytes_of(out->address, ADDRESS_IPV6_BYTES)}
                    : (struct observable){OBSERVABLE_IPV4, bytes_of(out->address, ADDRESS_IPV4_BYTES)};
    address_text(address, out->site.value);
    if (six) snprintf(bracketed, sizeof bracketed, "[%s]", address);
    out->host = comparable_put(out, bytes_of_text(six ? bracketed : address));
    if (six && memcmp(out->address, (const uint8_t[12]){[10] = 0xff, 0xff}, 12) == 0) {
        out->address[ADDRESS_IPV6_BYTES - 1] = 32;
        out->site = (struct observable){OBSERVABLE_IPV4, bytes_of(out->address + 12, ADDRESS_IPV4_BYTES)};
    }
    return true;
}

/* Appends host:port of user:password@host:port. */
static bool authority_put(struct url_comparable *out, struct bytes text, const char *default_port) {
    const uint8_t *end = text.data + text.size, *user = memrchr(text.data, '@', text.size), *host = user ? user + 1 : text.data;
    const uint8_t *colon = memrchr(host, ':', (size_t)(end - host));
    uint64_t port = 0;
    char written[8];
    if (colon && end[-1] == ']') colon = NULL;
    if (colon && (!number_read(&port, between(colon + 1, end), 10) || port > UINT16_MAX)) return false;
    if (memchr(text.data, ' ', text.size)) return false;
    if (!site_put(out, between(host, colon ? colon : end))) return false;
    out->port = (unsigned)port;
    if (out->port == 0) return true;
    snprintf(written, sizeof written, ":%u", (uint16_t)port);
    if (default_port && strcmp(written, default_port) == 0)
        out->port = 0;
    else
        (void)comparable_put(out, bytes_of_text(written));
    return true;
}

/* Appends a path or query with the escapes that every client adds. On quotes, braces and the like they differ. */
static void escaped_put(struct url_comparable *out, struct bytes text, bool path) {
    static const char digits[] = "0123456789ABCDEF";
    uint8_t *at = out->room + out->text.size;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t c = text.data[i];
        if (path && c == '%' && text.size - i > 2 && text.data[i + 1] == '2' && (text.data[i + 2] | 0x20) == 'e') {
            *at++ = '.';
            i += 2;
        } else if (c > ' ' && c < 0x7f) {
            *at++ = path && c == '\\' ? '/' : c;
        } else {
            *at++ = '%';
            *at++ = (uint8_t)digits[c >> 4];
            *at++ = (uint8_t)digits[c & 15];
        }
    }
    out->text.size = (size_t)(at - out->room);
}

/* Puts the escapes from `start` on into their normal form. They only get shorter, since all is ASCII by now. */
static void escapes_settle(struct url_comparable *out, size_t start) {
    const struct bytes text = bytes_of(out->room + start, out->text.size - start);
    if (memchr(text.data, '%', text.size) && escapes_sound(text)) out->text.size = start + escapes_put(out->room + start, text);
}

static void request_put(struct url_comparable *out, struct bytes request) {
    const uint8_t *end = request.data + request.size, *query = memchr(request.data, '?', request.size);
    const size_t start = out->text.size;
    escaped_put(out, between(request.data, query ? query : end), true);
    out->text.size = start + dots_resolve(out->room + start, out->text.size - start);
    if (query) escaped_put(out, between(query, end), false);
    escapes_settle(out, start);
    out->request = bytes_of(out->room + start, out->text.size - start);
}

bool url_comparable(struct url_comparable *out, struct bytes url) {
    const uint8_t *mark = url.size > 3 && url.size <= ITEM_VALUE_BYTES_MAX ? memmem(url.data, url.size, "://", 3) : NULL;
    if (!mark) return false;
    out->text = bytes_of(out->room, 0);
    out->scheme = word_put(out, between(url.data, mark), "+-.");
    if (out->scheme.size == 0) return false;
    (void)comparable_put(out, bytes_of(mark, 3));
    const char *default_port = usual_port(out->scheme);
    const uint8_t *end = url.data + url.size, *path = mark + 3, *fragment = memchr(path, '#', (size_t)(end - path));
    if (!fragment) fragment = end;
    out->server = !default_port;
    while (path < fragment && *path != '/' && *path != '?' && (out->server || *path != '\\')) path++;
    if (!authority_put(out, between(mark + 3, path), default_port)) return false;
    if (out->server)
        out->request = comparable_put(out, between(path, fragment));
    else
        request_put(out, between(path, fragment));
    size_t slashes = 0;
    while (slashes < out->request.size && out->request.data[slashes] == '/') slashes++;
    const size_t rest = out->request.size - slashes;
    out->front = !out->server && (rest == 0 || (rest == 1 && out->request.data[slashes] == '?'));
    out->fragment = end - fragment > 1;
    return true;
}

void url_fold(struct url_comparable *url) {
    const uint8_t *escape = memchr(url->request.data, '%', url->request.size);
    if (!escape) return;
    size_t size = (size_t)(escape - url->room);
    for (size_t i = size; i < url->text.size; i++) {
        uint8_t byte;
        const bool folds = url->room[i] == '%' && url->text.size - i > 2 && hex_decode(&byte, 1, bytes_of(url->room + i + 1, 2)) &&
                           byte != 0 && strchr("\"'<>[]^`{|}", byte);
        url->room[size++] = folds ? byte : url->room[i];
        i += folds ? 2 : 0;
    }
    url->text.size = size;
}
