/* file_object: a STIX file object that `comity publish --file` made. Its content is split over artifact objects, which it lists.
   Whatever keeps or removes the file has to do the same with these parts. Pure. */
#ifndef NODE_FILE_OBJECT_H
#define NODE_FILE_OBJECT_H

#include "gossip/records/item.h"

#define FILE_OBJECT_PARTS_KEY "x_comity_parts"
#define FILE_OBJECT_PARTS_MAX 256

/* Appends the ids of the item's parts as MessagePack strings, and returns their number; 0 for any other object. Only ids of
   artifacts count. */
uint32_t file_object_parts(struct buf *ids, const struct item *item);

#endif
