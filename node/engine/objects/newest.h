/* newest: caches the newest version of each object, for a query that meets many versions of few objects. versions_superseded reads
   all versions for each version, so an object with a thousand versions costs a million reads. This cache reads them once. */
#ifndef NODE_NEWEST_H
#define NODE_NEWEST_H

#include "node/engine/objects/object.h"

#define QUERY_NEWEST_MAX 1024 /* most objects in the cache; further ones are looked up with versions_superseded */

struct newest {
    uint64_t mark; /* hash of the object's id; 0: free slot */
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t modified_ms, cursor;
    bool passed_on;
};

/* Cache of each object's newest version. Valid for one query, within one round of the engine's loop. Call query_newest_begin
   first. */
struct query_newest {
    struct newest list[2 * QUERY_NEWEST_MAX];
    size_t count;
};

void query_newest_begin(struct query_newest *newest);
/* Is there a later version of this object by the same agency? The pointers in view->item may be invalid afterwards, because its
   page may leave the cache. */
bool query_newest_other(struct query_newest *newest, struct engine *engine, const struct object_view *view);

#endif
