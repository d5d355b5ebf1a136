/* references: which objects a STIX object refers to by id: the strings of every property whose name ends in _ref or _refs, at any
   depth, but for markings. Pure. */
#ifndef NODE_REFERENCES_H
#define NODE_REFERENCES_H

#include "gossip/codec/schema.h"

#define REFERENCES_MAX 65536 /* an object of the largest size has fewer */

/* As whoever publishes tells the engine of it, in a list behind the object (CONTROL_ITEM_REFERS). `inside`: the same input has that
   object. */
struct reference {
    struct bytes id;
    bool inside;
};
SCHEMA_FOR(reference);

struct references;
struct references *references_new(void); /* null without memory */
void references_free(struct references *references);

/* Could it refer to an object beside its markings and who created it? A quick look at minified or other JSON, which may say yes too
   often. */
bool references_likely(struct bytes text);

/* `creator`: the property says who made the object (created_by_ref), or who changed it. */
typedef void references_visit(void *context, struct bytes id, bool creator);
/* `text` is one sound JSON value. ERR_MEMORY, or what jsonwalk_run says. */
enum err references_each(struct references *references, struct bytes text, references_visit *visit, void *context) MUST_USE;

#endif
