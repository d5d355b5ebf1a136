/* parts: what is recalled and erased together with an object: the content of a file, and the attachments and copy of a request.
   Only objects of the same author count, or a partner could have anything erased by listing it. */
#ifndef NODE_PARTS_H
#define NODE_PARTS_H

#include "node/engine/objects/ends.h"
#include "node/engine/ownlog/inflight.h"

/* Zero-initialise. A part may have parts itself, so the list grows while it is worked off. */
struct parts {
    struct buf ids; /* MessagePack strings, once for each author */
    uint32_t count;
    struct inflight names;
};

void parts_add(struct parts *parts, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *whole);
bool parts_have(const struct parts *parts, struct object_name name);
void parts_free(struct parts *parts);

#endif
