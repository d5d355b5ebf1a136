/* taxii_versions: applies match[version] to the copies of one object that pass all other filters (TAXII 2.1, 3.4.1). The engine
   knows an author's first and last version overall; this module finds them within a filtered subset. Pure. */
#ifndef NODE_TAXII_VERSIONS_H
#define NODE_TAXII_VERSIONS_H

#include "node/identity/trust_files.h"
#include "node/web/taxii_filter.h"

/* A copy of one version of the object. A version that was published again is in the store more than once. */
struct taxii_copy {
    /* cursor: the copy's number in the store's arrival order; modified_us: the version's timestamp, 0 if it has none */
    uint64_t cursor, modified_us;
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool chosen;
};

/* Sorts the stored copies of one object, and sets `chosen` on those whose version the TAXII filter asks for. "First" and "last"
   version are determined separately for each author. `once`: if a version is stored several times, choose only its first copy. */
void taxii_versions_choose(struct taxii_copy *copies, size_t count, const struct taxii_filter *filter, bool once);

#endif
