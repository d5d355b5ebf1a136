/* strength: the secrets that go into a slot's key besides X25519, as a set of bits. An epoch has the bits that all its slots have,
   because any one slot opens it. PROTOCOL.md 5.18 */
#ifndef GOSSIP_STRENGTH_H
#define GOSSIP_STRENGTH_H

#include <stdbool.h>

/* These numbers are stored. */
#define STRENGTH_X25519    0u
#define STRENGTH_ML_KEM    1u
#define STRENGTH_PRESHARED 2u /* for a node of the author's agency: the agency's secret */
#define STRENGTH_ALL       (STRENGTH_ML_KEM | STRENGTH_PRESHARED)

static inline bool strength_covers(unsigned strength, unsigned needed) { return (strength & needed) == needed; }

static inline const char *strength_name(unsigned strength) {
    static const char *const names[] = {"X25519", "X25519 and ML-KEM-1024", "X25519 and a pre-shared key",
                                        "X25519, ML-KEM-1024 and a pre-shared key"};
    return names[strength & STRENGTH_ALL];
}

#endif
