#define _GNU_SOURCE /* memmem, memrchr */
#include "node/formats/values/wrapped_links.h"

#include "node/formats/values/valueset.h"

#include <sodium.h>
#include <strings.h>

#define LAYERS_MAX     4
#define LINK_BYTES_MAX 16384

static const struct {
    const char *host;      /* the filter's server is this one, or below it */
    const char *parameter; /* that has the link; null: it is the last part of the path */
} filters[] = {{"safelinks.protection.outlook.com", "url="},
               {"safelinks.protection.office365.us", "url="},
               {"urldefense.proofpoint.com", "u="},
               {"urldefense.com", "u="},
               {"urldefense.us", "u="},
               {"linkprotect.cudasvc.com", "a="},
               {"secure-web.cisco.com", NULL},
               {"trendmicro.com", "url="},
               {"fireeye.com", "u="}};

static const uint8_t *end_of(struct bytes text) { return text.data + text.size; }
static struct bytes between(const uint8_t *start, const uint8_t *end) { return bytes_of(start, (size_t)(end - start)); }
static const uint8_t *find(struct bytes text, const char *part) { return memmem(text.data, text.size, part, strlen(part)); }

static bool below(struct bytes host, const char *name) {
    const size_t size = strlen(name);
    return host.size >= size && strncasecmp((const char *)end_of(host) - size, name, size) == 0 &&
           (host.size == size || end_of(host)[-(ptrdiff_t)size - 1] == '.');
}

static struct bytes parameter_of(struct bytes link, const char *name) {
    for (const uint8_t *at = link.data; (at = find(between(at, end_of(link)), name)) != NULL; at++) {
        if (!strchr("?&;", at[-1])) continue;
        const uint8_t *end = memchr(at, '&', (size_t)(end_of(link) - at));
        return between(at + strlen(name), end ? end : end_of(link));
    }
    return bytes_of(link.data, 0);
}

/* Proofpoint's second version writes "-" for "%", and "_" for "/". */
static void escapes_undo(struct buf *out, struct bytes text, bool proofpoint) {
    for (size_t at = 0; at < text.size; at++) {
        uint8_t c = text.data[at];
        if (c == (proofpoint ? '-' : '%') && text.size - at > 2 && hex_decode(&c, 1, bytes_of(text.data + at + 1, 2)))
            at += 2;
        else
            c = proofpoint && text.data[at] == '_' ? '/' : text.data[at];
        if (c <= ' ')
            buf_put_format(out, "%%%02X", c);
        else
            buf_put_u8(out, c);
    }
}

/* Its third is "/v3/__LINK__;CHARACTERS!...". A "*" stands for the next of these characters, which are in base64, and "**A" for
   two, "**B" for three and so on. */
static bool stars_undo(struct buf *out, struct bytes rest) {
    static const char runs[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    uint8_t characters[LINK_BYTES_MAX];
    const uint8_t *end = find(rest, "__;"), *stop = end ? find(between(end, end_of(rest)), "!") : NULL;
    size_t size = 0, used = 0;
    if (!stop || sodium_base642bin(characters, sizeof characters, (const char *)end + 3, (size_t)(stop - end) - 3, "=", &size, NULL,
                                   sodium_base64_VARIANT_URLSAFE_NO_PADDING) != 0)
        return false;
    for (const uint8_t *at = rest.data; at < end; at++) {
        const char *run = end - at > 2 && at[0] == '*' && at[1] == '*' ? strchr(runs, at[2]) : NULL;
        if (*at != '*') buf_put_u8(out, *at);
        for (size_t count = run ? (size_t)(run - runs) + 2 : *at == '*'; count > 0; count--) {
            if (used == size) return false;
            do {
                buf_put_u8(out, characters[used++]);
            } while (used < size && (characters[used] & 0xc0) == 0x80);
        }
        at += run ? 2 : 0;
    }
    return true;
}

/* Replaces `out` by the link inside. False: there is none. */
static bool layer_undo(struct buf *out, struct bytes link) {
    const struct bytes host = valueset_url_host(link);
    buf_clear(out);
    for (size_t i = 0; i < countof(filters); i++) {
        if (!below(host, filters[i].host)) continue;
        const struct bytes path = between(end_of(host), end_of(link));
        const uint8_t *slash = memrchr(link.data, '/', link.size);
        if (find(path, "/v3/__") == path.data) {
            if (!stars_undo(out, between(path.data + strlen("/v3/__"), end_of(link)))) return false;
        } else {
            escapes_undo(out, filters[i].parameter ? parameter_of(link, filters[i].parameter) : between(slash + 1, end_of(link)),
                         find(path, "/v2/url") == path.data);
        }
    }
    return out->size > 8 && find(bytes_of(out->data, 8), "://");
}

void wrapped_links_undo(struct buf *out, struct bytes text) {
    struct buf layers[2] = {0};
    for (const uint8_t *start; text.size > 0 && (start = find(text, "https://")) != NULL;) {
        const uint8_t *end = start;
        while (end < end_of(text) && *end > ' ' && !strchr("\"<>", *end)) end++;
        struct bytes link = between(start, end);
        for (size_t i = 0; i < LAYERS_MAX && link.size <= LINK_BYTES_MAX && layer_undo(&layers[i % 2], link); i++)
            link = bytes_of_buf(&layers[i % 2]);
        buf_put(out, between(text.data, start));
        buf_put(out, link);
        out->failed |= layers[0].failed || layers[1].failed;
        text = between(end, end_of(text));
    }
    buf_put(out, text);
    buf_free(&layers[0]);
    buf_free(&layers[1]);
}
