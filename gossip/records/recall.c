#include "gossip/records/recall.h"

#include "crypto/bisect.h"
#include "crypto/layout.h"

#include <stdlib.h>
#include <string.h>

bool recall_ahead(uint64_t time_ms, uint64_t now_ms) { return time_ms > now_ms + RECALL_AHEAD_MS; }

void recall_mark(struct recall *recall, uint32_t item) {
    recall->map[item / 8] |= (uint8_t)(1u << item % 8);
    if (recall->map_bytes <= item / 8) recall->map_bytes = (uint16_t)(item / 8 + 1);
}

bool recall_marked(const struct recall *recall, uint32_t item) {
    return item / 8 < recall->map_bytes && (recall->map[item / 8] >> item % 8 & 1);
}

size_t recall_count(const struct recall *recall) {
    size_t count = 0;
    for (size_t i = 0; i < recall->map_bytes; i++)
        for (unsigned bits = recall->map[i]; bits; bits &= bits - 1) count++;
    return count;
}

uint32_t recall_index_behind(const struct recall *recall, uint32_t item) {
    uint32_t stays = 1;
    for (uint32_t i = 0; i < item; i++) stays += !recall_marked(recall, i);
    return stays;
}

FIXED_LAYOUT(body_layout, recall, ALWAYS(1, 1, ERR_FORMAT), ALWAYS(0, 1, ERR_FORMAT), NUMBER(block, 8), NUMBER(replacement, 8),
             NUMBER(map_bytes, 2));

void recall_write(struct buf *out, const struct recall *recall) {
    layout_write(out, body_layout(), recall);
    buf_put_raw(out, recall->map, recall->map_bytes);
}

enum err recall_read(struct recall *out, uint64_t seq, struct bytes body) {
    struct cursor cursor = cursor_of(body);
    *out = (struct recall){0};
    enum err err = layout_read(out, body_layout(), &cursor);
    struct bytes map = cursor_take(&cursor, out->map_bytes);
    if (err != OK || !cursor_done(&cursor)) return ERR_FORMAT;
    if (map.size == 0 || map.size > RECALL_MAP_BYTES_MAX || map.data[map.size - 1] == 0) return ERR_FORMAT;
    if (out->block == 0 || out->block >= seq) return ERR_FORMAT;
    if (out->replacement != 0 && (out->replacement <= out->block || out->replacement >= seq)) return ERR_FORMAT;
    memcpy(out->map, map.data, map.size);
    return OK;
}

void recalled_free(struct recalled *recalled) {
    free(recalled->rows);
    *recalled = (struct recalled){0};
}

/* Index of the first row with at least this number. */
static size_t row_at(const struct recalled *recalled, uint64_t block) {
    return BISECT(i, 0, recalled->count, recalled->rows[i].block < block);
}

bool recalled_has(const struct recalled *recalled, uint64_t block) {
    size_t at = row_at(recalled, block);
    return at < recalled->count && recalled->rows[at].block == block;
}

bool recalled_add(struct recalled *recalled, uint64_t block, uint64_t by) {
    size_t at = row_at(recalled, block);
    if (at < recalled->count && recalled->rows[at].block == block) return true;
    struct recalled_row *grown = array_room(recalled->rows, recalled->count, &recalled->capacity, sizeof *grown);
    if (!grown) return false;
    recalled->rows = grown;
    memmove(recalled->rows + at + 1, recalled->rows + at, (recalled->count - at) * sizeof *recalled->rows);
    recalled->rows[at] = (struct recalled_row){block, by};
    recalled->count++;
    return true;
}

void recalled_truncate(struct recalled *recalled, uint64_t seq) {
    size_t kept = 0;
    for (size_t i = 0; i < recalled->count; i++)
        if (recalled->rows[i].by < seq) recalled->rows[kept++] = recalled->rows[i];
    recalled->count = kept;
}
