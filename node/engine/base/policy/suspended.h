/* suspended: the partners' standings, and the partners that get no new objects: because an operator has suspended them, or because
   a node that was stolen pinned them. They keep their links, and still receive revocations and recalls.
   node/engine/sharing/siblings/suspensions.c keeps this list current. */
#ifndef NODE_SUSPENDED_H
#define NODE_SUSPENDED_H

#include "gossip/policy/policy.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/base/policy/follows.h"

#include <string.h>

#define STANDING_PINNED_BY_THIEF 0x80u /* in this list only, beside the bits of enum policy_standing */

struct suspended_partners {
    struct buf rows;  /* each an agency's id and one byte of bits; an agency may have several */
    struct buf since; /* each a suspended agency's id and the time of its suspension (8 bytes) */
    struct buf bonds; /* the ids of agreements and groups that are suspended (node/engine/sharing/siblings/bonds.h) */
};
MODULE_STATE(suspended_partners);

/* Has a stolen node bound the agency by this agreement or group, and no person has confirmed that? */
static inline bool bond_suspended(const struct engine *engine, const uint8_t id[static HASH_BYTES]) {
    const struct buf *bonds = &suspended_partners_of(engine)->bonds;
    for (size_t at = 0; at < bonds->size; at += HASH_BYTES)
        if (memcmp(bonds->data + at, id, HASH_BYTES) == 0) return true;
    return false;
}

static inline unsigned partner_bits(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct buf *rows = &suspended_partners_of(engine)->rows;
    unsigned bits = 0;
    for (size_t at = 0; at < rows->size; at += AGENCY_ID_BYTES + 1)
        if (memcmp(rows->data + at, agency_id, AGENCY_ID_BYTES) == 0) bits |= rows->data[at + AGENCY_ID_BYTES];
    return bits;
}

static inline unsigned partner_standing(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return partner_bits(engine, agency_id) & ~STANDING_PINNED_BY_THIEF;
}

static inline bool partner_pinned_by_thief(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return (partner_bits(engine, agency_id) & STANDING_PINNED_BY_THIEF) != 0;
}

/* For either reason, or because the group that pinned it lists it no more (follows.h). */
static inline bool partner_suspended(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return (partner_bits(engine, agency_id) & (STANDING_SUSPENDED | STANDING_PINNED_BY_THIEF)) != 0 ||
           follows_tie(engine, agency_id).unlisted;
}

/* Is it suspended by an operator or as a thief's pin, and was it so at this time already? */
static inline bool partner_suspended_at(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                        uint64_t time_ms) {
    const struct buf *since = &suspended_partners_of(engine)->since;
    for (size_t at = 0; at < since->size; at += AGENCY_ID_BYTES + 8)
        if (memcmp(since->data + at, agency_id, AGENCY_ID_BYTES) == 0 && get_be64(since->data + at + AGENCY_ID_BYTES) < time_ms)
            return true;
    return false;
}

/* "expelled" or "suspended": how the agency's alerts and requests are shown. Null: it is in good standing. */
static inline const char *partner_shunned(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return follows_tie(engine, agency_id).expelled ? "expelled" : partner_suspended(engine, agency_id) ? "suspended" : NULL;
}

static inline const char *partner_standing_name(unsigned standing) {
    return standing & STANDING_SUSPENDED ? "suspended" : standing & STANDING_THIRD_COUNTRY ? "third-country" : "member";
}

#endif
