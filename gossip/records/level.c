#include "gossip/records/level.h"

enum { FLAG_CARRIES = 1, FLAG_LISTED = 2 };

bool level_read(struct level *out, struct bytes body) {
    struct cursor cursor = cursor_of(body);
    const uint32_t features = cursor_u32(&cursor);
    if (cursor.failed) return false;
    *out = (struct level){.features = features};
    if (!(features & FEATURE_LEVEL) || cursor.left == 0) return true;
    out->number = cursor_u8(&cursor);
    if (cursor.left < 2) return true;
    const uint8_t flags = cursor_u8(&cursor), count = cursor_u8(&cursor);
    out->carries = flags & FLAG_CARRIES;
    out->listed = flags & FLAG_LISTED;
    while (out->carrier_count < count && out->carrier_count < LEVEL_CARRIERS_MAX && cursor.left >= NODE_ID_BYTES)
        cursor_copy(&cursor, out->carriers[out->carrier_count++], NODE_ID_BYTES);
    return true;
}

void level_write(struct buf *out, const struct level *level) {
    buf_put_u32(out, level->features);
    if (!(level->features & FEATURE_LEVEL)) return;
    buf_put_u8(out, level->number);
    buf_put_u8(out, (level->carries ? FLAG_CARRIES : 0) | (level->listed ? FLAG_LISTED : 0));
    buf_put_u8(out, level->carrier_count);
    buf_put_raw(out, level->carriers, (size_t)level->carrier_count * NODE_ID_BYTES);
}

bool level_equal(const struct level *one, const struct level *other) {
    bool equal = one->features == other->features && one->number == other->number && one->carries == other->carries &&
                 one->listed == other->listed && one->carrier_count == other->carrier_count;
    for (size_t i = 0; equal && i < one->carrier_count; i++) equal = level_names(other, one->carriers[i]);
    return equal;
}

bool level_names(const struct level *level, const uint8_t node_id[static NODE_ID_BYTES]) {
    for (size_t i = 0; i < level->carrier_count; i++)
        if (memcmp(level->carriers[i], node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}
