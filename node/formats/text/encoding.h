/* encoding: converts an input's text to UTF-8 with line feeds, whatever program saved it. Handles UTF-16 of either byte order, with
   or without a byte order mark, and lines that end in a carriage return alone. Pure. */
#ifndef NODE_ENCODING_H
#define NODE_ENCODING_H

#include "crypto/bytes.h"

/* The state of one input's conversion to UTF-8. Zero-initialise it. */
struct encoding {
    enum { ENCODING_PLAIN, ENCODING_UTF16_LITTLE, ENCODING_UTF16_BIG } form;
    bool carriage;    /* the input's lines end in a carriage return alone, without a line feed */
    uint8_t kept[3];  /* the incomplete character at the end of the last piece */
    size_t kept_size; /* number of bytes in `kept` */
    struct buf text;
};

void encoding_free(struct encoding *encoding);

/* Detects the encoding from the input's first bytes; a byte order mark stays in the text. False: more bytes are needed. */
bool encoding_find(struct encoding *encoding, struct bytes head) MUST_USE;

/* Detects whether the input's lines end with a carriage return alone instead of a line feed. `text` is the start of the input in
   UTF-8; `last` says that no more follows. */
void encoding_find_lines(struct encoding *encoding, struct bytes text, bool last);

/* Converts the next piece of the input to UTF-8. Returns the piece itself if nothing changes, otherwise a view that is valid until
   the next call. Invalid sequences become U+FFFD. */
struct bytes encoding_read(struct encoding *encoding, struct bytes piece);

/* Appends Windows-1252 text as UTF-8; spreadsheets save in that encoding by default. False if it has undefined bytes. */
bool encoding_windows(struct buf *out, struct bytes text) MUST_USE;

/* The text as UTF-8: the text itself, or its conversion from Windows-1252 in `room`, which is cleared first. Text in neither
   encoding is returned unchanged. */
struct bytes encoding_utf8(struct buf *room, struct bytes text);

#endif
