/* taxii_versions: match[version] among the copies of one object that are left when all other filters were applied (TAXII 2.1,
   3.4.1). The engine tells which version is an author's first or last; where only a part of them is asked for, that is for here.
   Pure. */
#ifndef NODE_TAXII_VERSIONS_H
#define NODE_TAXII_VERSIONS_H

#include "node/identity/trust_files.h"
#include "node/web/taxii_filter.h"

/* A copy of some version of the object. Published again, one version stands in the store more than once. */
struct taxii_copy {
    uint64_t cursor, modified_us; /* 0: it has no time */
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool chosen;
};

/* Sorts the copies, and says which ones the filter asks for: each author has a first and a last version. `once`: of
   a version that is there several times, only the copy that came first. */
void taxii_versions_choose(struct taxii_copy *copies, size_t count, const struct taxii_filter *filter, bool once);

#endif
