#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/table/blockrule.h"

#include "node/base/texts.h"

#include <stdlib.h>

static const uint8_t *find(struct bytes text, const char *needle) {
    return text.size > 0 ? memmem(text.data, text.size, needle, strlen(needle)) : NULL;
}

static struct bytes behind(struct bytes text, const uint8_t *at, size_t more) {
    return bytes_of(at + more, (size_t)(text.data + text.size - at) - more);
}

static int digit(uint8_t c) { return c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1; }

/* Decodes the inside of content:"...", where |0d 0a| are bytes. Returns the text after it. */
static struct bytes content_read(struct buf *out, struct bytes text) {
    bool bytes = false;
    size_t i = 0;
    for (; i < text.size && text.data[i] != '"'; i++) {
        if (text.data[i] == '|')
            bytes = !bytes;
        else if (!bytes)
            buf_put_u8(out, text.data[i]);
        else if (i + 1 < text.size && digit(text.data[i]) >= 0 && digit(text.data[i + 1]) >= 0) {
            buf_put_u8(out, (uint8_t)(digit(text.data[i]) * 16 + digit(text.data[i + 1])));
            i++;
        }
    }
    return bytes_of(text.data + i, text.size - i);
}

/* The parts of an HTTP request that one Suricata rule matches. */
struct request {
    /* the contents that the rule matches in http.host, http.host.raw, http.uri and http.uri.raw */
    struct buf host, header, path, sent;
    /* The upper bound that the Suricata rule sets on the length of the Host header. It leaves room for the scheme's default port
       after the host, so room for ":443" shows that the rule was made from an https URL. */
    size_t header_below;
};

static void request_read(struct request *request, struct bytes rule) {
    static const char *const names[] = {" http.host.raw;", " http.host;", " http.uri.raw;", " http.uri;"};
    struct buf *const parts[] = {&request->header, &request->host, &request->sent, &request->path}, *part = NULL;
    while (rule.size > 0) {
        size_t i = 0;
        while (i < 4 && !bytes_begins(rule, names[i])) i++;
        if (i < 4) part = parts[i];
        if (part && bytes_begins(rule, "content:\"")) rule = content_read(part, bytes_of(rule.data + 9, rule.size - 9));
        if (part == &request->header && bytes_begins(rule, "bsize:<"))
            request->header_below = strtoul((const char *)rule.data + 7, NULL, 10);
        rule = bytes_of(rule.data + 1, rule.size - 1);
    }
}

static void path_put(struct buf *out, struct bytes path) {
    for (size_t i = 0; i < path.size; i++)
        if (path.data[i] <= ' ' || path.data[i] >= 0x7f || strchr("%\"<>", path.data[i]))
            buf_put_format(out, "%%%02X", path.data[i]);
        else
            buf_put_u8(out, path.data[i]);
}

static bool url_read(struct buf *out, struct bytes rule) {
    struct request request = {0};
    request_read(&request, rule);
    struct bytes host = bytes_of_buf(request.header.size > 0 ? &request.header : &request.host);
    bool secure = request.header_below == host.size + sizeof ":443",
         good = host.size > 0 && request.path.size + request.sent.size > 0;
    buf_put_text(out, secure ? "https://" : "http://");
    buf_put(out, host);
    if (request.sent.size > 0)
        buf_put(out, bytes_of_buf(&request.sent));
    else
        path_put(out, bytes_of_buf(&request.path));
    buf_free(&request.host);
    buf_free(&request.header);
    buf_free(&request.path);
    buf_free(&request.sent);
    return good;
}

bool blockrule_read(struct blockrule *out, struct bytes line, bool *known) {
    const uint8_t *message = find(line, "(msg:\"Comity "), *end, *name;
    buf_clear(&out->value);
    out->label = bytes_of(NULL, 0);
    if (!message) return false;
    struct bytes rest = behind(line, message, strlen("(msg:\"Comity "));
    if (!(end = find(rest, "\";"))) return false;
    const uint8_t *comma = memrchr(rest.data, ',', (size_t)(end - rest.data));
    if (comma) out->label = bytes_of(comma + 1, (size_t)(end - comma - 1));
    /* skip only the quote that closes the rule's msg, so that `rest` begins at the semicolon after it */
    rest = behind(rest, end, 1);
    *known = bytes_begins(line, "alert tls ");
    if (bytes_begins(line, "alert ip $HOME_NET any -> ")) {
        const char *at = (const char *)line.data + strlen("alert ip $HOME_NET any -> ");
        const uint8_t *blank = memchr(at, ' ', (size_t)(line.data + line.size - (const uint8_t *)at));
        out->kind = OBSERVABLE_TEXT;
        buf_put_raw(&out->value, at, (size_t)(blank - (const uint8_t *)at));
    } else if ((name = find(rest, "dotprefix; content:\"."))) {
        out->kind = OBSERVABLE_DOMAIN;
        (void)content_read(&out->value, behind(rest, name, strlen("dotprefix; content:\".")));
    } else {
        out->kind = OBSERVABLE_URL;
        return url_read(&out->value, rest);
    }
    return out->value.size > 0;
}
