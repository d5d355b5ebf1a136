#include "node/formats/text/when.h"

#include "crypto/units.h"
#include "node/base/moment.h"

#include <string.h>

#define SPAN_MAX 100000 /* units: beyond any deadline, and no overflow */

bool when_parse(uint64_t *out_ms, struct bytes text, uint64_t now_ms) {
    uint64_t count = 0, unit_ms;
    if (moment_parse(out_ms, text)) return true;
    if (text.size < 2) return false;
    for (size_t i = 0; i + 1 < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') return false;
        count = count * 10 + (uint64_t)(text.data[i] - '0');
        if (count > SPAN_MAX) return false;
    }
    switch (text.data[text.size - 1]) {
    case 'm': unit_ms = 60 * 1000ull; break;
    case 'h': unit_ms = 3600 * 1000ull; break;
    case 'd': unit_ms = DAY_MS; break;
    case 'w': unit_ms = 7 * DAY_MS; break;
    case 's': unit_ms = 1000; break;
    default: return false;
    }
    *out_ms = now_ms + count * unit_ms;
    return count > 0;
}

bool when_or_day_parse(uint64_t *out_ms, struct bytes text, uint64_t now_ms, bool until) {
    const struct bytes midnight = bytes_of_text("T00:00:00Z");
    uint8_t whole[MOMENT_TEXT_BYTES];
    if (when_parse(out_ms, text, now_ms)) return true;
    if (text.size + midnight.size > sizeof whole) return false;
    memcpy(whole, text.data, text.size);
    memcpy(whole + text.size, midnight.data, midnight.size);
    if (!moment_parse(out_ms, bytes_of(whole, text.size + midnight.size))) return false;
    if (until) *out_ms += DAY_MS;
    return true;
}
