/* documents: an object as a cluster stores it. A document has nothing that differs between an agency's nodes but the author's local
   name, so a change of nodes rewrites little. Pure. */
#ifndef NODE_SINK_DOCUMENTS_H
#define NODE_SINK_DOCUMENTS_H

#include "node/formats/json/jsontree.h"
#include "node/live/mirror_message.h"

struct sink_object {
    const struct mirror_put *put;
    const char *key;             /* the object's name in the cluster (sink_key_of), in hexadecimal */
    const struct jsontree *tree; /* has the object's text at `root` */
    uint32_t root;
};

/* Is it no indicator, or one with the verdict "block" or "detect" at this time? */
bool document_wanted(const struct mirror_put *put, uint64_t now_ms);
/* Is it marked as personal data, or does it describe a person? */
bool document_personal(const struct sink_object *object);

/* Writes an object as one JSON document for a stream. Only values that may be acted on alone are listed. */
void document_message(struct buf *out, const struct sink_object *object);
/* In the Elastic Common Schema, without "@timestamp". */
void document_ecs(struct buf *out, const struct sink_object *object);
/* Elastic's rules skip a field with several values. So document_ecs has the first value of each field below threat.indicator, and
   the further document with the number N has the Nth after it. False, and nothing is written: no field has so many. */
bool document_ecs_part(struct buf *out, const struct sink_object *object, size_t number);
/* The member "mappings" of an index for these documents. */
extern const char document_ecs_mappings[];

/* Writes a document that an index returned as document_ecs wrote it. */
void document_ecs_again(struct buf *out, const struct jsontree *tree, uint32_t source);

#endif
