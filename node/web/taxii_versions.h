/* taxii_versions: applies match[version] to the copies of one object that pass all other filters (TAXII 2.1, 3.4.1). The engine
   knows an author's first and last version overall; this module finds them within a filtered subset. Pure. */
#ifndef NODE_TAXII_VERSIONS_H
#define NODE_TAXII_VERSIONS_H

#include "node/identity/trust_files.h"
#include "node/web/taxii_filter.h"

/* A copy of one version of the object. A version that was published again is in the store more than once. */
struct taxii_copy {
    uint64_t cursor, modified_us; /* modified_us 0: the object has no timestamp */
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool chosen;
};

/* Sorts the copies and marks those that the filter selects; each author has a first and a last version. `once`: of several copies
   of a version, select only the first. */
void taxii_versions_choose(struct taxii_copy *copies, size_t count, const struct taxii_filter *filter, bool once);

#endif
