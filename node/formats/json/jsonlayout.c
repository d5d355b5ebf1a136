#include "node/formats/json/jsonlayout.h"

#include <stdlib.h>
#include <string.h>

#define LAYOUTS   4
#define PARTS_MAX 256
#define TEXT_MAX  16384

struct layout {
    struct buf text; /* empty: none, or its text is being parsed */
    struct jsonlayout_part parts[PARTS_MAX];
    size_t count;
    uint64_t number;
};

struct jsonlayouts {
    struct layout *recent[LAYOUTS]; /* the one used last is the first; the last one is being made. Null: not needed yet */
    struct bytes text;              /* being parsed; empty: its layout cannot be kept */
    struct jsonlayout_part found[PARTS_MAX];
};

struct jsonlayouts *jsonlayouts_new(void) {
    return calloc(1, sizeof(struct jsonlayouts));
}

void jsonlayouts_free(struct jsonlayouts *all) {
    for (size_t i = 0; all && i < LAYOUTS; i++) {
        if (all->recent[i]) buf_free(&all->recent[i]->text);
        free(all->recent[i]);
    }
    free(all);
}

/* --- does a text have this layout? --- */

#define EACH_BYTE(byte) (0x0101010101010101u * (byte))

/* Has one of eight bytes to be escaped in a string, or does it begin an escape? Quotation marks aside. */
static bool word_escapes(uint64_t word) {
    uint64_t slash = word ^ EACH_BYTE('\\');
    uint64_t below = (word - EACH_BYTE(0x20)) & ~word, equal = (slash - EACH_BYTE(1)) & ~slash;
    return ((below | equal) & EACH_BYTE(0x80)) != 0;
}

static bool escapes(const uint8_t *at, size_t size) {
    uint64_t word;
    if (size < sizeof word) {
        for (size_t i = 0; i < size; i++)
            if (at[i] < 0x20 || at[i] == '\\') return true;
        return false;
    }
    for (size_t i = 0; i + sizeof word < size; i += sizeof word) {
        memcpy(&word, at + i, sizeof word);
        if (word_escapes(word)) return true;
    }
    memcpy(&word, at + size - sizeof word, sizeof word);
    return word_escapes(word);
}

/* Compares what stands between the strings. */
static bool fits(const struct layout *layout, struct bytes text, struct jsonlayout_part *found) {
    size_t from = 0, at = 0; /* behind the last string: there, and in `text` */
    if (!layout || layout->text.size == 0) return false;
    for (size_t i = 0; i < layout->count; i++) {
        found[i] = layout->parts[i];
        size_t before = found[i].at - from;
        found[i].at = (uint32_t)(at + before);
        if (found[i].kind != JSONLAYOUT_STRING) continue;
        if (before >= text.size - at || memcmp(layout->text.data + from, text.data + at, before) != 0) return false;
        from += before + found[i].size, at += before;
        const uint8_t *end = memchr(text.data + at, '"', text.size - at);
        if (!end) return false;
        found[i].size = (uint32_t)(end - text.data - at);
        if (escapes(text.data + at, found[i].size)) return false;
        at += found[i].size;
    }
    return bytes_equal(bytes_of(layout->text.data + from, layout->text.size - from), bytes_of(text.data + at, text.size - at));
}

static void move_to_front(struct jsonlayouts *all, size_t index) {
    struct layout *layout = all->recent[index];
    memmove(all->recent + 1, all->recent, index * sizeof *all->recent);
    all->recent[0] = layout;
}

const struct jsonlayout_part *jsonlayout_find(struct jsonlayouts *all, struct bytes text, size_t *count, uint64_t *number) {
    for (size_t i = 0; i < LAYOUTS && text.size <= TEXT_MAX; i++) {
        if (!fits(all->recent[i], text, all->found)) continue;
        move_to_front(all, i);
        *count = all->recent[0]->count, *number = all->recent[0]->number;
        return all->found;
    }
    return NULL;
}

/* --- learning a layout --- */

void jsonlayout_begin(struct jsonlayouts *all, struct bytes text) {
    struct layout **made = &all->recent[LAYOUTS - 1];
    if (!*made) *made = calloc(1, sizeof **made);
    all->text = *made && text.size <= TEXT_MAX ? text : bytes_of(NULL, 0);
    if (!*made) return;
    (*made)->count = 0;
    buf_clear(&(*made)->text);
}

void jsonlayout_add(struct jsonlayouts *all, enum jsonlayout_kind kind, unsigned what, struct bytes part) {
    struct layout *layout = all->recent[LAYOUTS - 1];
    struct bytes text = all->text;
    if (text.size == 0) return;
    if (!part.data) part.data = text.data;
    if (layout->count == PARTS_MAX || part.data < text.data || part.data + part.size > text.data + text.size) {
        all->text.size = 0; /* too long, or the parser decoded this part elsewhere */
        return;
    }
    layout->parts[layout->count++] = (struct jsonlayout_part){kind, what, (uint32_t)(part.data - text.data), (uint32_t)part.size};
}

void jsonlayout_keep(struct jsonlayouts *all, uint64_t number) {
    struct layout *layout = all->recent[LAYOUTS - 1];
    if (all->text.size == 0) return;
    layout->number = number;
    buf_put(&layout->text, all->text);
    if (layout->text.size > 0) move_to_front(all, LAYOUTS - 1);
}
