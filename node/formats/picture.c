#include "node/formats/picture.h"

#include <string.h>

static bool has_at(struct bytes content, size_t at, const char *text) {
    return content.size >= at + strlen(text) && memcmp(content.data + at, text, strlen(text)) == 0;
}

static bool is_png(struct bytes content) { return has_at(content, 0, "\x89PNG\r\n\x1a\n"); }
static bool is_jpeg(struct bytes content) { return has_at(content, 0, "\xff\xd8\xff"); }

const char *picture_type(struct bytes content) { return is_png(content) ? "image/png" : is_jpeg(content) ? "image/jpeg" : NULL; }

/* A segment is 0xff, a marker, and a length that counts itself. The frame's header has precision 1, height 2, width 2. */
static uint64_t jpeg_pixels(struct bytes content) {
    for (size_t at = 2; at + 9 <= content.size && content.data[at] == 0xff;) {
        const uint8_t *segment = content.data + at, marker = segment[1];
        const bool frame = marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
        if (frame) return (uint64_t)get_be16(segment + 5) * get_be16(segment + 7);
        /* These have no length, or come after the frame's header. Skipping one could show us another header than a decoder. */
        if (marker < 0xc0 || (marker >= 0xd0 && marker <= 0xda)) return 0;
        at += marker == 0xff ? 1 : 2u + get_be16(segment + 2);
    }
    return 0;
}

uint64_t picture_pixels(struct bytes content) {
    if (is_jpeg(content)) return jpeg_pixels(content);
    if (!is_png(content) || !has_at(content, 12, "IHDR") || content.size < 24) return 0;
    return (uint64_t)get_be32(content.data + 16) * get_be32(content.data + 20);
}
