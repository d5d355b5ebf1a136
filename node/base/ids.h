/* ids: short lists of ids of one size, which stand back to back. */
#ifndef NODE_IDS_H
#define NODE_IDS_H

#include "crypto/agency.h"
#include "crypto/bytes.h"

static inline bool ids_have(struct bytes ids, const uint8_t *id, size_t size) {
    for (size_t at = 0; at + size <= ids.size; at += size)
        if (memcmp(ids.data + at, id, size) == 0) return true;
    return false;
}

static inline bool ids_have_agency(struct bytes ids, const uint8_t *id) { return ids_have(ids, id, AGENCY_ID_BYTES); }
static inline bool ids_have_node(struct bytes ids, const uint8_t *id) { return ids_have(ids, id, NODE_ID_BYTES); }

#endif
