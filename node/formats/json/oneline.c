#include "node/formats/json/oneline.h"

#define EACH(byte) (UINT64_C(0x0101010101010101) * (byte))

/* True if any of these eight bytes is a control character. */
static bool any_control(const uint8_t *at) {
    uint64_t word;
    memcpy(&word, at, sizeof word);
    return ((word - EACH(' ')) & ~word & EACH(0x80)) != 0;
}

void oneline(struct buf *out, size_t start) {
    if (out->failed) return;
    for (size_t at = start; at < out->size;) {
        size_t end = at + 8 < out->size ? at + 8 : out->size;
        if (end - at == 8 && !any_control(out->data + at)) {
            at = end;
            continue;
        }
        for (; at < end; at++)
            if (out->data[at] < ' ') out->data[at] = ' ';
    }
}
