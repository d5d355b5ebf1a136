#include "node/formats/json/document_open.h"

#include "gossip/codec/pack.h"

#include <string.h>

#define UNCLOSED 0xc1 /* the one byte that begins no value in MessagePack */

static bool is_text(uint8_t first) { return (first >= 0xa0 && first <= 0xbf) || (first >= 0xd9 && first <= 0xdb); }

/* Passes over a scalar, or over the head of an array or map. Returns how many values that array or map holds. */
static uint64_t head_skip(struct pack_reader *reader) {
    struct cursor *cursor = &reader->cursor;
    const uint8_t first = *cursor->at;
    if ((first & 0xf0) == 0x80 || first == 0xde || first == 0xdf) return 2 * (uint64_t)pack_read_map(reader);
    if ((first & 0xf0) == 0x90 || first == 0xdc || first == 0xdd) return pack_read_array(reader);
    if (is_text(first)) { /* not pack_read_str: whether a text is UTF-8 is its reader's question */
        const size_t width = first < 0xd9 ? 0 : (size_t)1 << (first - 0xd9);
        size_t size = first < 0xd9 ? first & 0x1fu : 0;
        (void)cursor_u8(cursor);
        for (size_t i = 0; i < width; i++) size = size << 8 | cursor_u8(cursor);
        (void)cursor_take(cursor, size);
    } else if (first >= 0xc4 && first <= 0xc6) {
        (void)pack_read_bin(reader);
    } else if (first == 0xc2 || first == 0xc3) {
        (void)pack_read_bool(reader);
    } else if (!pack_skip_nil(reader)) {
        (void)pack_read_uint(reader);
    }
    return 0;
}

static bool pairs_count(struct bytes pairs, uint32_t *count) {
    struct pack_reader reader = pack_reader_of(pairs);
    for (*count = 0; reader.cursor.left > 0; ++*count) {
        if (!is_text(*reader.cursor.at)) return false;
        for (uint64_t owed = 2; owed > 0; owed--) {
            if (reader.cursor.left == 0) return false;
            owed += head_skip(&reader);
            if (pack_failed(&reader)) return false;
        }
    }
    return true;
}

size_t document_open(struct buf *out) {
    const size_t map = out->size;
    buf_put_u8(out, UNCLOSED);
    return map;
}

void document_close(struct buf *out, size_t map) {
    const size_t end = out->size;
    uint32_t count;
    uint8_t head[5];
    if (out->failed || map >= end || out->data[map] != UNCLOSED ||
        !pairs_count(bytes_of(out->data + map + 1, end - map - 1), &count)) {
        out->failed = true;
        return;
    }
    /* The head is written behind the pairs, and then takes the place of the mark. The mark's byte is given back first, so that a
       document which just fits its bound is not refused. */
    memmove(out->data + map, out->data + map + 1, end - map - 1);
    out->size = end - 1;
    pack_write_map(out, count);
    if (out->failed) return;
    const size_t head_size = out->size - (end - 1);
    memcpy(head, out->data + end - 1, head_size);
    memmove(out->data + map + head_size, out->data + map, end - map - 1);
    memcpy(out->data + map, head, head_size);
}
