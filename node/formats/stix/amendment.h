/* amendment: an own record as a user corrects it in a form. The form has the record's fields, and nothing else; whatever else the
   record says must outlast the correction. Pure. */
#ifndef NODE_AMENDMENT_H
#define NODE_AMENDMENT_H

#include "gossip/records/item.h"
#include "node/formats/json/document_map.h"

/* Adds a row {field, value} for each thing that the record says about a person or a value. `field` is a person_field_word, or
   "value" for an address, domain, URL or hash. A row may come twice. */
void amendment_fields(struct document_rows *out, const struct item *record);

/* Completes `typed`, the object that was read from the form, with the rest of `before`. A person keeps the id, by which alerts and
   published copies know the record. A value has a new id, and keeps its description and roles. `typed` then points into `room` and
   `before`. False: a text is no JSON object, or memory ran out. */
bool amendment_complete(struct item *typed, const struct item *before, struct buf *room) MUST_USE;

#endif
