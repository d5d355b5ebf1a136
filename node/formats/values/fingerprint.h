/* fingerprint: an observed value as a number of 64 bits, which only the holder of a day's key can make. Networks can be asked for:
   IPv4 addresses stand in their own order below FINGERPRINT_HASHED, all else is hashed. The lowest byte is zero: the user's room
   for a count. Pure. */
#ifndef NODE_FINGERPRINT_H
#define NODE_FINGERPRINT_H

#include "gossip/records/item.h"

#define FINGERPRINT_KEY_BYTES 16
#define FINGERPRINT_HASHED    (1ull << 63)
#define FINGERPRINTS_MAX      8 /* of one observed value */

/* Of a value that was met, in normal form (node/formats/values/observable.h): its own, and those of the names and networks above it
   by which it may be asked for. Returns how many. */
size_t fingerprints_of(uint64_t out[static FINGERPRINTS_MAX], const uint8_t key[static FINGERPRINT_KEY_BYTES],
                       struct observable value);

/* Where a value stands that is asked for: from `first` to `last`. False: such values are not remembered (texts; IPv6 networks but
   /48 and /64). */
struct fingerprint_range {
    uint64_t first, last;
};
bool fingerprint_range(struct fingerprint_range *out, const uint8_t key[static FINGERPRINT_KEY_BYTES], struct observable value);

#endif
