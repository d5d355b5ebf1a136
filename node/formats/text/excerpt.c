#include "node/formats/text/excerpt.h"

#include "gossip/codec/pack.h"

#include <string.h>

const char *excerpt(char *out, size_t most, struct bytes text) {
    size_t size = text.size < most ? text.size : most;
    while (size > 0 && size < text.size && (text.data[size] & 0xc0) == 0x80) size--;
    for (size_t i = 0; i < size; i++) out[i] = text.data[i] < ' ' || text.data[i] == 0x7f ? '?' : (char)text.data[i];
    memcpy(out + size, size < text.size ? "..." : "", size < text.size ? 4 : 1);
    pack_utf8_mend(out);
    return out;
}
