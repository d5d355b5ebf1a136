/* features: what a node understands beyond the small node of PROTOCOL.md 1.1, and its current time, as it announces them in HELLO.
   PROTOCOL.md 6.8 */
#ifndef GOSSIP_FEATURES_H
#define GOSSIP_FEATURES_H

#include "crypto/bytes.h"
#include "crypto/units.h"

#include <string.h>

/* The features field of the HELLO message begins with these 8 bytes. 64 bits follow: the upper half has the minutes since 1970 by
   the sender's clock (0: not reported), and the lower half the feature bits. Any other content announces nothing. */
#define FEATURES_MARK        "comity+f"
#define FEATURES_MARK_BYTES  8
#define FEATURES_FIELD_BYTES 16

/* All that release 0.7.0 announces. It tests each of these bits, so none may be dropped or reused. */
#define FEATURES_FULL 0x7faedff3u
/* Two of them count by themselves, because they concern only the link. */
#define FEATURE_CHARTERS (1u << 6) /* chains with a charter, and the forms of TRUST and TAGS that go with them */
#define FEATURE_SAY      (1u << 7) /* statements over the link, so that no log shows who has answered */
/* The last bit: level 1 or later. The node's LEVEL entry has the number, and each further release raises that. */
#define FEATURE_LEVEL (1u << 31)
#define FEATURES_HERE (FEATURES_FULL | FEATURE_LEVEL)
#define LEVEL_HERE    1
/* With FEATURE_LEVEL: the caller is a copy of the node whose keys it has, and only brings a chain. PROTOCOL.md 6.10 */
#define FEATURE_COURIER (1u << 2)

static inline bool features_full(uint32_t features) { return (features & FEATURES_FULL) == FEATURES_FULL; }

static inline bool features_courier(uint32_t features) { return (features & FEATURE_LEVEL) && (features & FEATURE_COURIER); }

static inline void features_write(uint8_t out[static FEATURES_FIELD_BYTES], uint32_t features, uint64_t now_ms) {
    uint64_t minutes = now_ms / MINUTE_MS;
    memcpy(out, FEATURES_MARK, FEATURES_MARK_BYTES);
    put_be32(out + FEATURES_MARK_BYTES, minutes <= UINT32_MAX ? (uint32_t)minutes : 0);
    put_be32(out + FEATURES_MARK_BYTES + 4, features);
}

static inline bool features_told(const uint8_t field[static FEATURES_FIELD_BYTES]) {
    return memcmp(field, FEATURES_MARK, FEATURES_MARK_BYTES) == 0;
}

static inline uint32_t features_read(const uint8_t field[static FEATURES_FIELD_BYTES]) {
    return features_told(field) ? get_be32(field + FEATURES_MARK_BYTES + 4) : 0;
}

/* The sender's time, as the middle of the reported minute; 0: not reported. */
static inline uint64_t features_time_ms(const uint8_t field[static FEATURES_FIELD_BYTES]) {
    uint64_t minutes = features_told(field) ? get_be32(field + FEATURES_MARK_BYTES) : 0;
    return minutes ? minutes * MINUTE_MS + MINUTE_MS / 2 : 0;
}

#endif
