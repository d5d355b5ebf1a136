#include "node/formats/text/encoding.h"

#include "gossip/codec/pack.h"

#define REPLACEMENT 0xfffd

void encoding_free(struct encoding *encoding) {
    buf_free(&encoding->text);
    *encoding = (struct encoding){0};
}

bool encoding_find(struct encoding *encoding, struct bytes head) {
    const uint8_t *at = head.data;
    if (head.size < 2 || (head.size == 2 && at[0] == 0xef)) return false; /* UTF-8's byte order mark has three bytes */
    if (at[0] == 0xff && at[1] == 0xfe) encoding->form = ENCODING_UTF16_LITTLE;
    if (at[0] == 0xfe && at[1] == 0xff) encoding->form = ENCODING_UTF16_BIG;
    if (encoding->form != ENCODING_PLAIN || (at[0] && at[1])) return true;
    if (head.size < 4) return false;
    /* The input has no byte order mark, so recognise UTF-16 by its zero bytes: UTF-8 text has none, but in UTF-16 every other byte
       of ASCII characters is zero. */
    if (at[0] && at[2] && !at[3]) encoding->form = ENCODING_UTF16_LITTLE;
    if (at[1] && at[3] && !at[2]) encoding->form = ENCODING_UTF16_BIG;
    return true;
}

void encoding_find_lines(struct encoding *encoding, struct bytes text, bool last) {
    const uint8_t *carriage = text.size > 0 ? memchr(text.data, '\r', text.size) : NULL;
    /* a carriage return that is the last byte so far proves nothing, because a line feed may follow in the next chunk */
    bool followed = carriage && (last || carriage + 1 < text.data + text.size);
    encoding->carriage = followed && !memchr(text.data, '\n', text.size);
}

static void put_character(struct buf *out, uint32_t character) {
    if (character < 0x80) {
        buf_put_u8(out, (uint8_t)character);
    } else if (character < 0x800) {
        buf_put_u8(out, (uint8_t)(0xc0 | character >> 6));
        buf_put_u8(out, (uint8_t)(0x80 | (character & 0x3f)));
    } else if (character < 0x10000) {
        buf_put_u8(out, (uint8_t)(0xe0 | character >> 12));
        buf_put_u8(out, (uint8_t)(0x80 | (character >> 6 & 0x3f)));
        buf_put_u8(out, (uint8_t)(0x80 | (character & 0x3f)));
    } else {
        buf_put_u8(out, (uint8_t)(0xf0 | character >> 18));
        buf_put_u8(out, (uint8_t)(0x80 | (character >> 12 & 0x3f)));
        buf_put_u8(out, (uint8_t)(0x80 | (character >> 6 & 0x3f)));
        buf_put_u8(out, (uint8_t)(0x80 | (character & 0x3f)));
    }
}

static uint32_t unit_at(const struct encoding *encoding, const uint8_t *at) {
    return encoding->form == ENCODING_UTF16_LITTLE ? at[0] | (uint32_t)at[1] << 8 : at[1] | (uint32_t)at[0] << 8;
}

/* Decodes one UTF-16 character from the `left` bytes at `at`, and appends it to encoding->text as UTF-8. Returns the number of
   bytes read; 0 if the character is incomplete. */
static size_t character_take(struct encoding *encoding, const uint8_t *at, size_t left) {
    if (left < 2) return 0;
    uint32_t first = unit_at(encoding, at);
    if (first >= 0xd800 && first < 0xdc00) {
        if (left < 4) return 0;
        uint32_t second = unit_at(encoding, at + 2);
        if (second >= 0xdc00 && second < 0xe000) {
            put_character(&encoding->text, 0x10000 + ((first - 0xd800) << 10) + (second - 0xdc00));
            return 4;
        }
    }
    put_character(&encoding->text, first >= 0xd800 && first < 0xe000 ? REPLACEMENT : first);
    return 2;
}

static void utf16_read(struct encoding *encoding, struct bytes piece) {
    uint8_t joined[8];
    size_t at = 0, taken;
    while (encoding->kept_size > 0 && at < piece.size) {
        memcpy(joined, encoding->kept, encoding->kept_size);
        joined[encoding->kept_size++] = piece.data[at++];
        /* An unpaired UTF-16 surrogate is recognised only once the character after it is complete, so one more byte can yield two
           characters. */
        size_t used = 0;
        while ((taken = character_take(encoding, joined + used, encoding->kept_size - used)) > 0) used += taken;
        encoding->kept_size -= used;
        memcpy(encoding->kept, joined + used, encoding->kept_size);
    }
    while ((taken = character_take(encoding, piece.data + at, piece.size - at)) > 0) at += taken;
    if (encoding->kept_size > 0 || at == piece.size) return;
    encoding->kept_size = piece.size - at;
    memcpy(encoding->kept, piece.data + at, encoding->kept_size);
}

struct bytes encoding_read(struct encoding *encoding, struct bytes piece) {
    if (encoding->form == ENCODING_PLAIN && !encoding->carriage) return piece;
    buf_clear(&encoding->text);
    if (encoding->form == ENCODING_PLAIN)
        buf_put(&encoding->text, piece);
    else
        utf16_read(encoding, piece);
    for (size_t i = 0; encoding->carriage && i < encoding->text.size; i++)
        if (encoding->text.data[i] == '\r') encoding->text.data[i] = '\n';
    return bytes_of_buf(&encoding->text);
}

bool encoding_windows(struct buf *out, struct bytes text) {
    /* The code points of Windows-1252's bytes 0x80 to 0x9f. All other bytes equal their Unicode code points. */
    static const uint16_t characters[32] = {0x20ac, 0,      0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
                                            0x2039, 0x0152, 0,      0x017d, 0,      0,      0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
                                            0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0,      0x017e, 0x0178};
    for (size_t i = 0; i < text.size; i++) {
        uint32_t character = text.data[i];
        if (character >= 0x80 && character < 0xa0) character = characters[character - 0x80];
        if (character == 0 && text.data[i] != 0) return false;
        put_character(out, character);
    }
    return true;
}

struct bytes encoding_utf8(struct buf *room, struct bytes text) {
    if (pack_utf8_valid(text)) return text;
    buf_clear(room);
    return encoding_windows(room, text) && !room->failed ? bytes_of_buf(room) : text;
}
