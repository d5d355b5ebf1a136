/* suspended: the partners that get no new objects, because they were pinned by a node that was stolen. They keep their links, and
   still receive revocations and recalls. node/engine/sharing/suspensions.c keeps this list current. */
#ifndef NODE_SUSPENDED_H
#define NODE_SUSPENDED_H

#include "crypto/agency.h"
#include "node/engine/runtime/state.h"

#include <string.h>

struct suspended_partners {
    struct buf ids; /* the suspended partners' agency ids, concatenated */
};
MODULE_STATE(suspended_partners);

static inline bool partner_suspended(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct buf *ids = &suspended_partners_of(engine)->ids;
    for (size_t at = 0; at < ids->size; at += AGENCY_ID_BYTES)
        if (memcmp(ids->data + at, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

#endif
