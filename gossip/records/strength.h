/* strength: the kinds of keys besides X25519 that protect a recipient's copy (slot) of an epoch's secret, as a set of bits. An
   epoch has only the bits that all its slots have, because any one slot opens it. PROTOCOL.md 5.18 */
#ifndef GOSSIP_STRENGTH_H
#define GOSSIP_STRENGTH_H

/* Bits for the kinds of keys that protect an epoch's secret. They are stored on disk; do not renumber them. */
#define STRENGTH_X25519 0u
#define STRENGTH_ML_KEM 1u
/* strength bit: the epoch's secret is also protected by a key pre-shared with the reader's agency; between nodes of one agency,
   that key is the agency's own secret */
#define STRENGTH_PRESHARED 2u
#define STRENGTH_ALL       (STRENGTH_ML_KEM | STRENGTH_PRESHARED)

static inline bool strength_covers(unsigned strength, unsigned needed) { return (strength & needed) == needed; }

static inline const char *strength_name(unsigned strength) {
    static const char *const names[] = {"X25519", "X25519 and ML-KEM-1024", "X25519 and a pre-shared key",
                                        "X25519, ML-KEM-1024 and a pre-shared key"};
    return names[strength & STRENGTH_ALL];
}

#endif
