#include "node/cmd/cli/screen.h"

#include <unistr.h>
#include <uniwidth.h>

#define GAP        2  /* between cells */
#define ROOM_LEAST 24 /* for a cell that goes on below itself */

size_t screen_width_of(struct bytes text) {
    size_t width = 0;
    for (size_t at = 0; at < text.size;) {
        ucs4_t letter;
        at += (size_t)u8_mbtouc(&letter, text.data + at, text.size - at);
        const int columns = uc_width(letter, "UTF-8");
        while (letter == '\033' && at < text.size && text.data[at++] != 'm') continue;
        if (letter != '\033') width += columns < 0 ? 1 : (size_t)columns;
    }
    return width;
}

static size_t run_of(struct bytes line, size_t at, bool blanks) {
    size_t end = at;
    while (end < line.size && (line.data[end] == ' ') == blanks) end++;
    return end - at;
}

static size_t indent_of(struct bytes line, size_t width) {
    const size_t lead = run_of(line, 0, true);
    size_t indent = lead > 0 && line.size > lead + 1 && memcmp(line.data + lead, "* ", 2) == 0 ? lead + 2 : lead;
    for (size_t at = lead, column = lead; at < line.size;) {
        const size_t word = run_of(line, at, false), gap = run_of(line, at + word, true);
        column += screen_width_of(bytes_of(line.data + at, word)) + gap;
        at += word + gap;
        if (column + ROOM_LEAST > width) break;
        if (gap >= GAP) indent = column;
    }
    return indent + ROOM_LEAST > width ? 0 : indent;
}

void screen_wrap(struct buf *out, struct bytes line, size_t width) {
    const bool fits = width == 0 || screen_width_of(line) <= width;
    const size_t indent = fits ? 0 : indent_of(line, width);
    for (size_t at = 0, column = 0; at < line.size;) {
        const size_t gap = run_of(line, at, true);
        const struct bytes word = bytes_of(line.data + at + gap, run_of(line, at + gap, false));
        const size_t columns = screen_width_of(word);
        const size_t start = columns <= width && indent + columns > width ? width - columns : indent; /* a long word moves left */
        const bool breaks = !fits && word.size > 0 && column > 0 && column + gap > start && column + gap + columns > width;
        buf_put_format(out, "%s%*s", breaks ? "\n" : "", (int)(breaks ? start : gap), "");
        for (size_t i = 0; i < word.size; i++) buf_put_u8(out, word.data[i] == SCREEN_GLUE ? ' ' : word.data[i]);
        column = (breaks ? start : column + gap) + columns;
        at += gap + word.size;
    }
}

unsigned screen_overflow(const size_t *widths, size_t count, size_t width) {
    unsigned below = 0;
    while (width > 0) {
        size_t total = 0, shown = 0, widest = 0, last = 0;
        for (size_t i = 0; i < count; i++) {
            if (widths[i] == 0 || below >> i & 1) continue;
            total += widths[i] + (shown > 0 ? GAP : 0);
            if (shown == 1 || widths[i] >= widths[widest]) widest = i;
            shown++;
            last = i;
        }
        if (shown < 2 || total <= width || (widest == last && total - widths[last] + ROOM_LEAST <= width)) break;
        below |= 1u << widest;
    }
    return below;
}
