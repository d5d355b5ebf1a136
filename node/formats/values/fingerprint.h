/* fingerprint: an observed value as a 64-bit number that only the holder of the day's key can compute. IPv4 addresses keep their
   order below FINGERPRINT_HASHED, so that networks can be queried; everything else is hashed. The lowest byte is zero, and free for
   a count. Pure. */
#ifndef NODE_FINGERPRINT_H
#define NODE_FINGERPRINT_H

#include "gossip/records/item.h"

#define FINGERPRINT_KEY_BYTES 16
#define FINGERPRINT_HASHED    (1ull << 63)
#define FINGERPRINTS_MAX      8 /* the most fingerprints that one observed value can have */

/* Computes the fingerprints of an observed value in normal form (node/formats/values/observable.h): its own, and those of the
   parent domains and networks by which it may be queried. Returns their number. */
size_t fingerprints_of(uint64_t out[static FINGERPRINTS_MAX], const uint8_t key[static FINGERPRINT_KEY_BYTES],
                       struct observable value);

/* The range of fingerprints for a queried value, from `first` to `last`. False if such values are not remembered: texts, and IPv6
   networks other than /48 and /64. */
struct fingerprint_range {
    uint64_t first, last;
};
bool fingerprint_range(struct fingerprint_range *out, const uint8_t key[static FINGERPRINT_KEY_BYTES], struct observable value);

#endif
