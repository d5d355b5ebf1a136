/* agency_charter: the body of a charter, the list of an agency's nodes that its root keys sign beside the chain's other records.
   Used by crypto/, and to display a charter before it is signed. PROTOCOL.md 3.9 */
#ifndef CRYPTO_AGENCY_CHARTER_H
#define CRYPTO_AGENCY_CHARTER_H

#include "crypto/agency.h"

#define AGENCY_CHARTER_VERSION 2

struct agency_charter {
    enum agency_record kind;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint32_t index;           /* index of the chain record that the charter follows */
    uint8_t hash[HASH_BYTES]; /* hash of the body of the chain record that the charter follows */
    uint64_t time_ms;
    uint32_t generation; /* generation number of the root keys in force */
    struct agency_node nodes[AGENCY_NODES_MAX];
    size_t node_count;
};

/* True if this chain record, given without its length prefix, is a charter (the root-signed list of the agency's nodes). */
static inline bool agency_is_charter(struct bytes record) {
    return record.size > 1 && record.data[0] == AGENCY_CHARTER_VERSION && record.data[1] == AGENCY_CHARTER;
}

/* Reads a charter's body and advances the cursor past it. Keys are not validated; node ids are filled in. */
enum err agency_charter_read(struct agency_charter *out, struct cursor *cursor);

#endif
