/* zipped: a ZIP archive of some texts, not compressed, for tests of Office files. */
#ifndef TESTS_ZIPPED_H
#define TESTS_ZIPPED_H

#include "crypto/bytes.h"

#include <zlib.h>

struct zipped_part {
    const char *name;
    struct bytes text;
    uint32_t claimed; /* not 0: the archive says that the text is deflated, and unpacks to this size */
};

static inline void zipped_number(struct buf *out, uint64_t value, size_t bytes) {
    for (; bytes > 0; bytes--, value >>= 8) buf_put_u8(out, (uint8_t)value);
}

static inline void zipped_entry(struct buf *out, const struct zipped_part *part) {
    zipped_number(out, 20, 4);
    zipped_number(out, part->claimed ? 8 : 0, 6);
    zipped_number(out, crc32(0, part->text.data, (unsigned)part->text.size), 4);
    zipped_number(out, part->text.size, 4);
    zipped_number(out, part->claimed ? part->claimed : part->text.size, 4);
    zipped_number(out, strlen(part->name), 4);
}

/* `out` is empty. */
static inline void zipped_put(struct buf *out, const struct zipped_part *parts, size_t count) {
    struct buf directory = {0};
    for (const struct zipped_part *part = parts; part < parts + count; part++) {
        buf_put_raw(&directory, "PK\1\2\0\0", 6);
        zipped_entry(&directory, part);
        zipped_number(&directory, 0, 10);
        zipped_number(&directory, out->size, 4);
        buf_put_text(&directory, part->name);
        buf_put_text(out, "PK\3\4");
        zipped_entry(out, part);
        buf_put_text(out, part->name);
        buf_put(out, part->text);
    }
    const size_t start = out->size;
    buf_put(out, bytes_of_buf(&directory));
    buf_put_raw(out, "PK\5\6\0\0\0\0", 8);
    zipped_number(out, count << 16 | count, 4);
    zipped_number(out, directory.size, 4);
    zipped_number(out, start, 6);
    buf_free(&directory);
}

#endif
