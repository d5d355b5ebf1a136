/* belongings: what is recalled and erased together with an object. If A recalls a file, its content has to go too, and so do the
   attachments and copy of a request, and the files of a topic's post. Only objects of the same author count, or a partner could
   have anything erased by listing it as its own.

   An erasure also takes what names the erased object as its own whole: the file or note that was made to answer a request, and the
   relationship that ties a file to something, with that file or with the person; a request, alert or task about the person's
   record; and a task's results.

   exchange/traces.h has the copies in other rows that end with it. */
#ifndef NODE_BELONGINGS_H
#define NODE_BELONGINGS_H

#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/ownlog/inflight.h"

struct inquiry;
struct walk;

/* Zero-initialise. A part may have parts itself, so the list grows while it is worked off. */
struct belongings {
    struct buf ids; /* MessagePack strings, once for each author */
    uint32_t count;
    struct inflight names;
    struct buf wholes; /* MessagePack strings: ids under which the index may have references from further parts */
    struct inflight erased;
};

void belongings_add(struct belongings *belongings, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES],
                    const struct item *whole);
/* Adds what this agency and its lists have of the MISP event with this head. The caller sets up the walk, which may
   be limited to a turn, and this ends it. Views end. */
enum err belongings_event(struct belongings *belongings, struct walk *walk, struct bytes head);
bool belongings_have(const struct belongings *belongings, struct object_name name);
/* belongings_add for a version that is erased. */
void belongings_erased(struct belongings *belongings, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES],
                       const struct item *whole);
/* Is the item listed as a part, or does it name a whole that is erased? Views of the store end; those of a walk stay. */
bool belongings_erase_takes(const struct belongings *belongings, struct engine *engine,
                            const uint8_t author[static AGENCY_ID_BYTES], const struct item *item);
void belongings_free(struct belongings *belongings);

/* Call when an own request is accepted: its attachments must still be known when its text is gone. */
enum err belongings_remember(struct engine *engine, struct store_batch *batch, const struct inquiry *request);
/* If it is the item id of an own request, appends the ids of its copy and attachments as MessagePack strings. */
enum err belongings_remembered(const struct engine *engine, struct bytes id, struct buf *out);

#endif
