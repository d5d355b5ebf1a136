/* fingerprint: turns a value seen in a log into a 64-bit number that only the holder of that day's key can compute. The numbers of
   IPv4 addresses are below FINGERPRINT_HASHED and keep the addresses' order, so that a network is a range; all other values are
   hashed. The lowest byte is zero, so that a count can be stored there. Pure. */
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

/* The range of fingerprints, from `first` to `last`, to look up for a queried value; a network covers many. The function that
   computes it returns false for values that are not remembered from logs: texts, and IPv6 networks other than /48 and /64. */
struct fingerprint_range {
    uint64_t first, last;
};
bool fingerprint_range(struct fingerprint_range *out, const uint8_t key[static FINGERPRINT_KEY_BYTES], struct observable value);

#endif
