/* notices: records which agency recalled an object, when and why, so that a lookup of the object can report it. The newest recalls
   of single objects are kept, for a year. Meta key "secret/notice/NUMBER". */
#ifndef NODE_NOTICES_H
#define NODE_NOTICES_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/holdings/objects/recall_text.h"

struct engine;
struct item;
struct page_head;
struct store_batch;

struct object_notice {
    struct bytes id;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the object's author */
    enum recall_cause cause;
    uint64_t time_ms;
    struct bytes reason; /* empty for an erasure: the reason may name the person whose data was erased */
    struct bytes values; /* of an own object that was not erased: the marks of its first values (recalled.h), 8 bytes each */
};
SCHEMA_FOR(object_notice);

enum err notices_load(struct engine *engine);
/* Stores a recall notice that has arrived. */
void notices_take(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                  const struct recall_notice *notice);
/* Finds the newest recall notice about this object; false: there is none. The pointers in `out` are valid until the next notice
   arrives. */
bool notices_find(const struct engine *engine, struct bytes id, struct object_notice *out);
/* Notes the values of an own object that leaves its page, if it has one of the newest notices. */
void notices_values_note(struct engine *engine, struct store_batch *batch, const struct item *item);
/* Visits the notices of this agency's objects, the newest first. With a `value`, as observable_text writes it, only those of
   objects that had it. */
typedef void notices_visit(void *context, const struct object_notice *notice);
void notices_own_each(const struct engine *engine, struct bytes value, notices_visit *visit, void *context);
/* Has the author of the object with this store_id_mark said that it is erased? */
bool notices_erased(const struct engine *engine, uint64_t id_mark);

#endif
