#include "node/live/live.h"

#include "crypto/agency.h"
#include "gossip/codec/schema_table.h"

static bool sound(const void *record) {
    const struct live_settings *settings = record;
    return settings->keys.size == (settings->listen[0] ? 2 * CURVE_KEY_BYTES : 0);
}

LAYOUT_WITH(live_settings, 0, sound, IS8(1), U8(log_level), U8(pub_label_max, TLP_CLEAR, TLP_AMBER_STRICT), CHARS32(listen),
            CHARS32(pub), CHARS32(dir), BIN32(keys));
