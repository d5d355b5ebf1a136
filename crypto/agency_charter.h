/* agency_charter: the body of a charter: the nodes of an agency as its root keys list them, beside the chain's other records. For
   crypto/, and for whoever shows one before it is signed. PROTOCOL.md 3.9 */
#ifndef CRYPTO_AGENCY_CHARTER_H
#define CRYPTO_AGENCY_CHARTER_H

#include "crypto/agency.h"

#define AGENCY_CHARTER_VERSION 2

struct agency_charter {
    enum agency_record kind;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint32_t index;           /* of the record that it stands behind, */
    uint8_t hash[HASH_BYTES]; /* and the hash of that record's body */
    uint64_t time_ms;
    uint32_t generation; /* of the ROOT in force */
    struct agency_node nodes[AGENCY_NODES_MAX];
    size_t node_count;
};

/* Is this record (without its length) a charter? */
static inline bool agency_is_charter(struct bytes record) {
    return record.size > 1 && record.data[0] == AGENCY_CHARTER_VERSION && record.data[1] == AGENCY_CHARTER;
}

/* Reads a body from the cursor, which is left behind it. Keys are not looked at; node ids are filled in. */
enum err agency_charter_read(struct agency_charter *out, struct cursor *cursor) MUST_USE;

#endif
