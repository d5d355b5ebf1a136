#include "node/formats/text/link.h"

#include <ctype.h>
#include <strings.h>

#define LINK_BYTES_MAX 8192

static bool opens(const char *text, const char *start) { return strncasecmp(text, start, strlen(start)) == 0; }

/* Without blanks around it and line ends inside it, and with slashes for backslashes before the query. */
static void clean(char out[static LINK_BYTES_MAX], struct bytes text) {
    size_t size = 0;
    bool query = false;
    while (text.size > 0 && text.data[text.size - 1] <= ' ') text.size--;
    for (size_t at = 0; at < text.size && size < LINK_BYTES_MAX - 4; at++) {
        const char c = (char)text.data[at];
        query = query || c == '?' || c == '#';
        if (c == ' ' && size > 0) size = (size_t)(stpcpy(out + size, "%20") - out);
        if ((uint8_t)c > ' ') out[size++] = c == '\\' && !query ? '/' : c;
    }
    out[size] = 0;
}

static size_t scheme_size(const char *text) {
    size_t size = 0;
    while (isalpha((uint8_t)text[size]) ||
           (size > 0 && (isdigit((uint8_t)text[size]) || (text[size] && strchr("+-.", text[size])))))
        size++;
    return size > 0 && text[size] == ':' ? size + 1 : 0;
}

static bool is_web(const char *text) { return opens(text, "http:") || opens(text, "https:") || opens(text, "ftp:"); }

/* Appends a path to the one that ends `out` and begins at `root` there, without the segments "." and "..". */
static void path_put(struct buf *out, size_t root, const char *path) {
    while (*path && *path != '?' && *path != '#' && !out->failed) {
        const size_t size = strcspn(path, "/?#"), slash = path[size] == '/';
        const bool dots = size > 0 && size <= 2 && strspn(path, ".") == size;
        if (!dots) buf_put_raw(out, path, size + slash);
        if (dots && size == 2 && out->size > root + 1) do
                out->size--;
            while (out->data[out->size - 1] != '/');
        path += size + slash;
    }
    buf_put_text(out, path);
}

enum link_said link_resolve(struct buf *out, struct bytes base, struct bytes target) {
    char link[LINK_BYTES_MAX] = "", from[LINK_BYTES_MAX] = "";
    clean(link, target);
    clean(from, base);
    const size_t scheme = scheme_size(link);
    const bool share = opens(link, "file://") && isalnum((uint8_t)link[7]);
    if (!link[0] || link[0] == '#' || (scheme > 0 && !is_web(link) && !share && !opens(link, "mailto:"))) return LINK_NONE;
    if (opens(link, "mailto:") || share) {
        buf_put_text(out, link);
    } else if (scheme > 0 || opens(link, "//")) {
        const char *named = scheme > 0 ? link : is_web(from) ? from : "https:";
        buf_put_format(out, "%.*s//%s", (int)scheme_size(named), named, link + scheme + strspn(link + scheme, "/"));
    } else if (!is_web(from)) {
        return LINK_RELATIVE;
    } else {
        const size_t host = scheme_size(from) + strspn(from + scheme_size(from), "/"), root = host + strcspn(from + host, "/?#");
        size_t end = link[0] == '/' ? root : strcspn(from, "?#");
        while (link[0] != '?' && end > root && from[end - 1] != '/') end--;
        const size_t start = out->size;
        buf_put_raw(out, from, end);
        if (end == root) buf_put_u8(out, '/');
        path_put(out, start + root, link + (link[0] == '/'));
    }
    return LINK_WRITTEN;
}
